"""``ui`` and ``mcp``, which serve until they are stopped."""

import asyncio
import io
import json
import os
import signal
import socket
import webbrowser
from collections.abc import Iterator

import httpx
import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from tests.support.fakes.api_over_http import StoringApi
from tests.support.for_each import for_each

pytestmark = pytest.mark.slow


@pytest.fixture
def sigterm() -> Iterator[None]:
    """Restore the SIGTERM handler after the test."""
    before = signal.getsignal(signal.SIGTERM)
    yield
    signal.signal(signal.SIGTERM, before)


@pytest.mark.usefixtures("api", "sigterm")
def test_the_web_ui_is_opened_in_a_browser_and_served_until_sigterm(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    opened = []

    def open_(url: str) -> None:
        opened.append(httpx.get(url, trust_env=False).headers["Location"])
        signal.raise_signal(signal.SIGTERM)

    monkeypatch.setenv("BROWSER", "firefox")
    monkeypatch.setattr(webbrowser, "open", open_)
    assert invoke(["ui"]) == Exit.DONE
    said = capsys.readouterr()
    assert opened == ["/"]
    assert said.out.startswith("Web UI: http://127.0.0.1:")
    assert said.err == "Press Ctrl-C to stop it.\n"


@pytest.mark.usefixtures("api")
def test_a_port_that_is_taken_is_rejected_in_one_line(capsys: pytest.CaptureFixture[str]) -> None:
    with socket.create_server(("127.0.0.1", 0)) as other:
        port = other.getsockname()[1]
        assert invoke(["ui", f"--port={port}"]) == Exit.REFUSED
    assert capsys.readouterr().err == (
        f"error: Cannot listen on 127.0.0.1:{port}: address already in use. Choose another --port, "
        "or leave it out.\n"
    )


class Interrupted(io.StringIO):
    """Standard error, where the user presses Ctrl-C as soon as something is written."""

    def write(self, text: str) -> int:
        signal.raise_signal(signal.SIGINT)
        return super().write(text)


@pytest.mark.usefixtures("api", "sigterm")
@for_each(("options", "display"), [(["--no-browser"], ":0"), ([], "")])
def test_no_browser_is_opened_without_a_window_for_it(
    options: list[str], display: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("BROWSER", raising=False)
    monkeypatch.delenv("WAYLAND_DISPLAY", raising=False)
    monkeypatch.setenv("DISPLAY", display)
    monkeypatch.setattr(webbrowser, "open", lambda _: pytest.fail("it was opened"))
    monkeypatch.setattr("sys.stderr", Interrupted())
    assert invoke(["ui", *options]) == Exit.DONE


HELLO = {
    "jsonrpc": "2.0",
    "id": 1,
    "method": "initialize",
    "params": {
        "protocolVersion": "2025-06-18",
        "capabilities": {},
        "clientInfo": {"name": "agent", "version": "1"},
    },
}
WARNING = "Warning: alice may approve requests, and an agent must not. Give the agent an identity"


@for_each(("at_terminal", "is_windows"), [(False, False), (True, False), (True, True)])
def test_agents_are_served_until_their_input_ends(
    at_terminal: bool, is_windows: bool, api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    reading, writing = os.pipe()
    if at_terminal:
        writing, reading = os.openpty()
    with (
        os.fdopen(reading) as stdin,
        os.fdopen(writing, "w") as agent,
        pytest.MonkeyPatch.context() as patch,
    ):
        print(json.dumps(HELLO), file=agent, flush=True)
        if at_terminal:
            print("\x04", end="", file=agent, flush=True)  # Ctrl-D.
        else:
            agent.close()
        patch.setattr("sys.stdin", stdin)
        if is_windows:
            patch.setattr(asyncio.SelectorEventLoop, "add_reader", not_there)
        assert invoke(["mcp"]) == Exit.DONE
    out, err = capsys.readouterr()
    assert json.loads(out)["result"]["instructions"].startswith(WARNING)
    said = "This MCP server is meant to be started by an AI agent" if at_terminal else WARNING
    assert err.startswith(said)


def not_there(*_: object) -> None:
    raise NotImplementedError


@pytest.mark.usefixtures("api")
def test_ctrl_c_ends_the_server_for_agents(monkeypatch: pytest.MonkeyPatch) -> None:
    keyboard, stdin = os.openpty()
    with os.fdopen(keyboard, "w"), os.fdopen(stdin) as terminal:
        monkeypatch.setattr("sys.stdin", terminal)
        monkeypatch.setattr("sys.stderr", Interrupted())
        assert invoke(["mcp"]) == Exit.DONE
