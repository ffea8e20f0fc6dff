"""A connection that is closed leaves no socket open, whatever the other side does."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path

import psutil
import pytest
from kubernetes.aio.client import Configuration

from countersign.cluster.connection import Call, Connection
from countersign.cluster.transport.https import HttpsConnection
from tests.support.services.old_authority import old_authority

_PIECE = 1 << 16


@dataclass
class Line:
    """A TCP proxy. With ``silent``, it no longer forwards anything from the server."""

    server_port: int
    silent: bool = False
    port: int = 0
    pieces: int = 0
    """The number of chunks forwarded in either direction."""
    callers: dict[asyncio.Task[None], asyncio.StreamWriter] = field(default_factory=dict)
    """Connections that the client has not closed."""
    _changed: asyncio.Condition = field(default_factory=asyncio.Condition)

    async def until(self, holds: Callable[[], bool]) -> None:
        """Wait until a condition holds."""
        async with asyncio.timeout(60), self._changed:
            await self._changed.wait_for(holds)

    async def take(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """One connection, until its caller hangs up."""
        task = asyncio.current_task()
        assert task is not None
        self.callers[task] = writer
        answers, questions = await asyncio.open_connection("127.0.0.1", self.server_port)
        back = asyncio.create_task(self._pass_back(answers, writer))
        with suppress(ConnectionError):  # Another way to hang up.
            while piece := await reader.read(_PIECE):
                await self._pass(piece, questions)
        back.cancel()
        questions.transport.abort()
        writer.transport.abort()
        del self.callers[task]
        await self._tell()

    async def _pass_back(self, answers: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        while piece := await answers.read(_PIECE):
            if not self.silent:
                await self._pass(piece, writer)

    async def _pass(self, piece: bytes, writer: asyncio.StreamWriter) -> None:
        writer.write(piece)
        self.pieces += 1
        await self._tell()

    async def _tell(self) -> None:
        async with self._changed:
            self._changed.notify_all()


@asynccontextmanager
async def line_to(server_port: int) -> AsyncIterator[Line]:
    """On a port of its own."""
    line = Line(server_port)
    async with await asyncio.start_server(line.take, "127.0.0.1", 0) as listening:
        line.port = listening.sockets[0].getsockname()[1]
        try:
            yield line
        finally:
            left = dict(line.callers)
            for writer in left.values():
                writer.transport.abort()
            await asyncio.gather(*left)


READY = Call("GET", "/readyz")
WATCH = Call("GET", "/api/v1/configmaps", query=(("watch", "true"),))


async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Answer like an API server, whose watches do not end."""
    with suppress(ConnectionError, asyncio.IncompleteReadError):
        while request := await reader.readuntil(b"\r\n\r\n"):
            length, body = (99, b'{"a": 1}\n') if b"watch" in request else (2, b"ok")
            writer.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (length, body))
    writer.transport.abort()


@dataclass
class Ways:
    """Connections through a ``Line`` proxy."""

    authority: Path
    line: Line

    def connection(self) -> Connection:
        configuration = Configuration(host=f"https://127.0.0.1:{self.line.port}")
        configuration.ssl_ca_cert = str(self.authority)
        return HttpsConnection(configuration, timeout=30)

    async def all_hung_up(self) -> None:
        await self.line.until(lambda: not self.line.callers)


@pytest.fixture
async def ways(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Ways]:
    authority, tls = old_authority(tmp_path)
    async with (
        await asyncio.start_server(answer, "127.0.0.1", 0, ssl=tls) as server,
        line_to(server.sockets[0].getsockname()[1]) as line,
    ):
        yield Ways(authority, line)


async def test_a_request_whose_response_is_not_awaited_closes_its_connection(ways: Ways) -> None:
    connection = ways.connection()
    assert await connection.text(READY) == "ok"
    ways.line.silent = True
    with pytest.raises(TimeoutError):
        async with asyncio.timeout(0.05):
            await connection.text(READY)
    assert len(ways.line.callers) == 1
    await connection.close()
    addresses = [each.raddr for each in psutil.Process().net_connections()]
    assert ("127.0.0.1", ways.line.port) not in addresses, "the program may end now"
    await ways.all_hung_up()


@pytest.mark.parametrize("turns", range(4))
@pytest.mark.parametrize("pieces", range(4))
async def test_a_canceled_request_ends(ways: Ways, pieces: int, turns: int) -> None:
    connection = ways.connection()
    asking = asyncio.create_task(connection.request(WATCH))
    await ways.line.until(lambda: ways.line.pieces >= pieces)
    ways.line.silent = True
    for _ in range(turns):
        await asyncio.sleep(0)
    asking.cancel()
    await asyncio.gather(asking, return_exceptions=True)
    await connection.close()
    await ways.all_hung_up()


async def test_a_watch_that_no_one_reads_any_more_closes_its_connection(ways: Ways) -> None:
    connection = ways.connection()
    async with connection.stream(WATCH) as events:
        await anext(events)
        ways.line.silent = True
    await ways.all_hung_up()
    await connection.close()


async def test_a_watch_that_is_still_open_closes_its_connection(ways: Ways) -> None:
    connection = ways.connection()
    async with connection.stream(WATCH) as events:
        await anext(events)
        ways.line.silent = True
        await connection.close()
        await ways.all_hung_up()
