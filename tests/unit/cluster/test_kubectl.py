"""Answers that come through `kubectl proxy`."""

import asyncio
import json
import os
import signal
import sys
import tempfile
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from pathlib import Path

import psutil
import pytest

from countersign.cluster.connection import Call
from countersign.cluster.transport.connecting import connect_as_user
from countersign.cluster.transport.kubeconfig import KubeconfigError
from countersign.cluster.transport.kubectl import KubectlConnection
from countersign.cluster.transport.kubectl_proxy import Proxy, kubectl_proxy
from countersign.cluster.transport.kubectl_start import KubectlProcesses
from countersign.errors import ApiError
from devcluster.credentials.kubeconfig import render
from tests.support.eventually import eventually
from tests.support.for_each import for_each

GET = Call("GET", "/api")
CREDENTIALS = 'Get "https://x/api": getting credentials: exec: executable login failed'


def answer(code: int, *body: bytes, header: str = "X: y") -> bytes:
    """An answer whose body comes in pieces."""
    head = f"HTTP/1.1 {code} x\r\nTransfer-Encoding: chunked\r\n{header}\r\n\r\n"
    pieces = (b"%x\r\n%s\r\n" % (len(each), each) for each in (*body, b""))
    return head.encode() + b"".join(pieces)


@asynccontextmanager
async def proxy(*answers: bytes) -> AsyncIterator[KubectlConnection]:
    """A connection through a `kubectl proxy` that gives these answers."""
    left = list(answers)

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.readuntil(b"\r\n\r\n")
        writer.write(left.pop(0))
        writer.close()

    # The path of a socket has at most 104 bytes on macOS, which pytest's folders exceed.
    with tempfile.TemporaryDirectory() as folder:
        socket = str(Path(folder, "api"))
        async with await asyncio.start_unix_server(serve, socket):
            yield KubectlConnection(Proxy(socket, "https://x", "shop"), timeout=5, patience=5)
    assert left == []


async def test_an_answer_is_read_to_its_end() -> None:
    async with proxy(answer(200, b'{"a"', b": 1}")) as connection:
        assert await connection.request(GET) == {"a": 1}


async def test_a_line_can_begin_in_one_piece_and_end_in_another() -> None:
    pieces = (b'{"a": ', b'1}\n{"b"', b": 2}")
    async with (
        proxy(answer(200, *pieces)) as connection,
        connection.stream(GET) as events,
    ):
        assert [event async for event in events] == [{"a": 1}, {"b": 2}]


async def test_once_kubectl_has_renewed_the_credentials_a_request_is_repeated() -> None:
    async with proxy(answer(401), answer(200, b"{}")) as connection:
        assert await connection.request(GET) == {}


@for_each(
    ("text", "header", "error"),
    [
        (CREDENTIALS, "X: y", ("exec: executable login failed", 401, "LoginFailed")),
        ("dial tcp: refused\n", "X: y", ("GET /api: dial tcp: refused", None, None)),
        ("etcd is gone", "Audit-Id: 1", ("etcd is gone", 500, None)),
    ],
)
async def test_kubectl_errors_are_distinguished_from_api_server_errors(
    text: str, header: str, error: tuple[str, int | None, str | None]
) -> None:
    async with proxy(answer(500, text.encode(), header=header)) as connection:
        with pytest.raises(ApiError) as caught:
            await connection.request(GET)
    assert (str(caught.value), caught.value.code, caught.value.reason) == error


# --- The program ----------------------------------------------------------------------------------


CONFIG = json.dumps(
    {
        "clusters": [{"cluster": {"server": "https://x"}}],
        "contexts": [{"context": {"user": "alice"}}],
    }
)
VIEW = f"""if [ "$1" = config ]; then echo '{CONFIG}'; exit; fi"""
LISTEN = """
import signal, socket, sys
listening = socket.socket(socket.AF_UNIX)
listening.bind(sys.argv[3].partition("=")[2])
listening.listen()
print("Starting to serve", flush=True)
signal.alarm(120)
signal.pause()
"""
"""What `kubectl proxy` does first."""


def kubectl(folder: Path, script: str) -> str:
    program = folder / "kubectl"
    program.write_text(f"#!/bin/sh\n{script}\n")
    program.chmod(0o700)
    return str(program)


def is_running(file: Path) -> bool:
    """Whether the process whose number is in a file has not ended."""
    if not (file.exists() and (text := file.read_text().strip())):
        return False
    number = int(text)
    with suppress(psutil.Error, OSError):  # In a container, nothing may collect an ended process.
        if psutil.Process(number).status() == psutil.STATUS_ZOMBIE:
            return False
    try:
        os.kill(number, 0)
    except ProcessLookupError:
        return False
    return True


async def test_a_kubectl_error_is_reported_with_its_original_message(tmp_path: Path) -> None:
    program = kubectl(tmp_path, "echo 'error: context \"x\" does not exist' >&2; exit 1")
    with pytest.raises(KubeconfigError, match='kubeconfig: context "x" does not exist'):
        async with kubectl_proxy(KubectlProcesses(program, ["--context=x"])):
            pytest.fail("it has not started")


async def test_kubectl_runs_as_long_as_it_is_needed_and_shows_only_what_is_for_users(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    program = kubectl(
        tmp_path,
        f"""{VIEW}
        echo "I1222 10:00:00.000000    17 proxy.go:1] a request" >&2
        echo "Enter the code 1234" >&2
        echo $$ > {tmp_path}/pid
        echo "Starting to serve"
        exec sleep 60""",
    )
    async with kubectl_proxy(KubectlProcesses(program)) as running:
        assert (running.server, running.namespace) == ("https://x", "default")
        assert is_running(tmp_path / "pid")
    assert not Path(running.socket).parent.exists()
    eventually(lambda: not is_running(tmp_path / "pid"), what="kubectl to end")
    assert capsys.readouterr().err == "Enter the code 1234\n"


async def test_a_kubectl_that_a_wrapper_has_started_is_ended_too(tmp_path: Path) -> None:
    child = f"""{sys.executable} -IS -c '{LISTEN}' "$@" & echo $! > {tmp_path}/pid; wait"""
    program = kubectl(tmp_path, f"{VIEW}\n{child}")
    async with asyncio.timeout(30), kubectl_proxy(KubectlProcesses(program)):
        eventually(lambda: is_running(tmp_path / "pid"), what="kubectl to run")
    eventually(lambda: not is_running(tmp_path / "pid"), what="kubectl to end")


async def test_a_process_that_a_login_leaves_is_neither_waited_for_nor_ended(
    tmp_path: Path,
) -> None:
    leave = f"sleep 120 & echo $! > {tmp_path}/$1"
    program = kubectl(tmp_path, f"{leave}\n{VIEW}\necho Starting to serve; exec sleep 120")
    async with asyncio.timeout(30), kubectl_proxy(KubectlProcesses(program)) as running:
        assert running.server == "https://x"
    for left in (tmp_path / "config", tmp_path / "proxy"):
        assert is_running(left)
        os.kill(int(left.read_text()), signal.SIGKILL)


async def test_a_proxy_that_does_not_start_is_reported_with_its_error(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The kubeconfig would allow a direct connection, which could act as another user."""
    kubectl(tmp_path, f"{VIEW}\necho 'error: bind: invalid argument' >&2; exit 1")
    monkeypatch.setenv("PATH", str(tmp_path))
    config = tmp_path / "config"
    config.write_text(render({"server": "https://x"}, {"alice": {"token": "a"}}, current="alice"))
    with pytest.raises(
        KubeconfigError, match=r"failed to start: bind: invalid argument\. .*TMPDIR"
    ):
        async with connect_as_user(str(config), timeout=5, patience=5):
            pytest.fail("it has connected")
