"""Real HTTP servers that receive notifications, and respond as a test specifies."""

import asyncio
import base64
import json
import socket
from collections import Counter
from collections.abc import Awaitable, Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from threading import Thread
from typing import Any, Self

from aiohttp import web

from tests.support.services.http_server import ConcurrentServer

KEY = base64.b64encode(b"a key of these tests' own").decode()


class Hook:
    """A context manager; ``answer`` is the code of its answers, ``received`` the ids of what it accepted."""

    def __init__(self) -> None:
        self.answer = 204
        self.received: Counter[str] = Counter()
        self.bodies: dict[str, dict[str, Any]] = {}
        self.asked = 0
        self._server = ConcurrentServer(("127.0.0.1", 0), _handler_of(self))
        self._thread = Thread(target=self._server.serve_forever, kwargs={"poll_interval": 0.05})

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._server.shutdown()
        self._thread.join()
        self._server.server_close()

    def environment(self, folder: Path) -> dict[str, str]:
        """The settings of an operator that sends every notification here."""
        url, key = {"env": "HOOK_URL"}, {"env": "HOOK_KEY"}
        channels = {"hook": {"type": "webhook", "url": url, "signingKey": key}}
        file = folder / "notifications.yaml"
        file.write_text(json.dumps({"channels": channels, "routes": [{"channels": ["hook"]}]}))
        return {
            "COUNTERSIGN_NOTIFICATIONS": str(file),
            "HOOK_URL": f"http://127.0.0.1:{self._server.server_port}/s3cr3t",
            "HOOK_KEY": f"whsec_{KEY}",
        }

    def steps(self, uid: str) -> set[str]:
        """What it received about a request: the ends of the ids."""
        return {each.partition("/")[2] for each in self.received if each.startswith(f"{uid}/")}

    def message(self, uid: str, step: str) -> dict[str, Any] | None:
        """The data of one message about a request; None where it has not come."""
        event = self.bodies.get(f"{uid}/{step}")
        return event["data"] if event is not None else None


def _handler_of(hook: Hook) -> type[BaseHTTPRequestHandler]:
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"]))
            hook.asked += 1
            if hook.answer < 300:
                name = self.headers["webhook-id"]
                hook.bodies[name] = json.loads(body)
                hook.received[name] += 1
            self.send_response(hook.answer)
            self.end_headers()

        def log_message(self, *_: object) -> None:
            """Log nothing."""

    return Handler


@dataclass
class Received:
    """One request."""

    body: bytes
    headers: Mapping[str, str]


@contextmanager
def refusing() -> Iterator[str]:
    """The address of a port that refuses connections, and that no one else can take."""
    with socket.socket() as bound:
        bound.bind(("127.0.0.1", 0))
        yield f"http://127.0.0.1:{bound.getsockname()[1]}/services/T0/B0/s3cr3t"


Act = Callable[[web.Request], Awaitable[web.StreamResponse]]


@dataclass
class Receiver:
    """Answers 200, or with what is next in ``script``; runs on 127.0.0.1 while it is entered."""

    script: list[Act] = field(default_factory=list)
    received: list[Received] = field(default_factory=list)
    url: str = ""
    endless: Callable[[], object] = object
    """Called when an answer begins that will never end."""

    async def __aenter__(self) -> Self:
        app = web.Application()
        app.router.add_route("*", "/{path:.*}", self._answer)
        self._runner = web.AppRunner(app, access_log=None, shutdown_timeout=0.01)
        await self._runner.setup()
        site = web.TCPSite(self._runner, "127.0.0.1", 0)
        await site.start()
        port = self._runner.addresses[0][1]
        self.url = f"http://127.0.0.1:{port}/services/T0/B0/s3cr3t"
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._runner.cleanup()

    async def _answer(self, request: web.Request) -> web.StreamResponse:
        self.received.append(Received(await request.read(), dict(request.headers)))
        act = self.script.pop(0) if self.script else status(200)
        if act in (say_nothing, drip):
            self.endless()
        return await act(request)


def status(code: int, **headers: str) -> Act:
    """An answer of this code; ``retry_after`` is the header Retry-After."""
    named = {name.replace("_", "-"): value for name, value in headers.items()}

    async def answer(request: web.Request) -> web.StreamResponse:
        return web.Response(status=code, headers=named, text=str(request.url))

    return answer


async def hang_up(request: web.Request) -> web.StreamResponse:
    """Close the connection without an answer."""
    assert request.transport is not None
    request.transport.close()
    return web.Response()


async def say_nothing(request: web.Request) -> web.StreamResponse:
    """Never answer."""
    await asyncio.Event().wait()
    raise AssertionError


async def drip(request: web.Request) -> web.StreamResponse:
    """Send an endless response that is not HTTP, a little at a time."""
    assert request.transport is not None
    while not request.transport.is_closing():
        request.transport.write(b"x")  # type: ignore[attr-defined]
        await asyncio.sleep(0.01)
    return web.Response()
