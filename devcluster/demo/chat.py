"""A chat for the demo: it receives what the operator sends to Discord, on this machine."""

import json
from collections.abc import Mapping
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Condition, Thread
from types import TracebackType
from typing import Any, Final, Self

_TIMEOUT: Final = 60.0  # seconds; usually 1


class Chat:
    """A context manager that keeps all messages while it is entered."""

    def __init__(self) -> None:
        self._messages: list[str] = []
        self._received = Condition()
        self._server = ThreadingHTTPServer(("127.0.0.1", 0), _handler(self))
        self._thread = Thread(target=self._server.serve_forever, kwargs={"poll_interval": 0.05})

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self._server.shutdown()
        self._thread.join()
        self._server.server_close()

    def settings(self, folder: Path) -> dict[str, str]:
        """The operator's settings to send all messages here. Writes a file into ``folder``."""
        file = folder / "notifications.yaml"
        channels = {"team": {"type": "discord", "url": {"env": "CHAT_URL"}}}
        file.write_text(json.dumps({"channels": channels, "routes": [{"channels": ["team"]}]}))
        url = f"http://127.0.0.1:{self._server.server_port}/"
        return {"COUNTERSIGN_NOTIFICATIONS": str(file), "CHAT_URL": url}

    def receive(self, body: Mapping[str, Any]) -> None:
        """Keep a message."""
        with self._received:
            self._messages += [_text(each) for each in body["embeds"]]
            self._received.notify_all()

    def wait_for(self, words: str) -> str | None:
        """Return the first message with these words. None if there is none for a minute."""

        def found() -> str | None:
            return next((each for each in self._messages if words in each), None)

        with self._received:
            self._received.wait_for(found, _TIMEOUT)
            return found()


def _text(embed: Mapping[str, Any]) -> str:
    """A message as plain text."""
    text = f"{embed['description']}\n{embed['footer']['text']}".replace("```diff\n", "")
    lines = text.replace("`", "").replace("**", "").replace(" · ", "\n").split("\n")
    return "\n".join((embed["title"], *(f"  {each}" for each in lines if each)))


def _handler(chat: Chat) -> type[BaseHTTPRequestHandler]:
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            chat.receive(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            self.send_response(HTTPStatus.NO_CONTENT)
            self.end_headers()

        def log_message(self, *_: object) -> None:
            """Nothing."""

    return Handler
