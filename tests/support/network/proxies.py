"""Proxies in front of an API server, as companies have them. They listen on loopback only."""

import asyncio
import threading
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager, suppress
from urllib.parse import urlsplit

Reader, Writer = asyncio.StreamReader, asyncio.StreamWriter
Handshake = Callable[[Reader, Writer], Awaitable[None]]


@contextmanager
def proxy_to(server: str, handshake: Handshake) -> Iterator[int]:
    """Run a proxy that leads to a server whatever host is asked for. Yields its port."""
    place, loop = urlsplit(server), asyncio.new_event_loop()

    async def take(reader: Reader, writer: Writer) -> None:
        with suppress(OSError, asyncio.IncompleteReadError):
            await handshake(reader, writer)
            answers, questions = await asyncio.open_connection(place.hostname, place.port)
            await asyncio.gather(_pump(reader, questions), _pump(answers, writer))

    listening = loop.run_until_complete(asyncio.start_server(take, "127.0.0.1", 0))
    thread = threading.Thread(target=loop.run_forever)
    thread.start()
    try:
        yield listening.sockets[0].getsockname()[1]
    finally:
        loop.call_soon_threadsafe(listening.close)
        asyncio.run_coroutine_threadsafe(_end_others(), loop).result(10)
        loop.call_soon_threadsafe(loop.stop)
        thread.join()
        loop.close()


async def _end_others() -> None:
    others = asyncio.all_tasks() - {asyncio.current_task()}
    for each in others:
        each.cancel()
    await asyncio.gather(*others, return_exceptions=True)


async def _pump(reader: Reader, writer: Writer) -> None:
    try:
        while piece := await reader.read(1 << 16):
            writer.write(piece)
            await writer.drain()
    finally:
        writer.close()


async def http_connect(reader: Reader, writer: Writer) -> None:
    """``CONNECT host:port HTTP/1.1``."""
    assert (await reader.readuntil(b"\r\n\r\n")).startswith(b"CONNECT ")
    writer.write(b"HTTP/1.1 200 OK\r\n\r\n")


async def socks5(reader: Reader, writer: Writer) -> None:
    """RFC 1928 without authentication, as `ssh -D` offers it."""
    _, methods = await reader.readexactly(2)
    await reader.readexactly(methods)
    writer.write(b"\x05\x00")
    kind = (await reader.readexactly(4))[3]
    length = {1: 4, 4: 16}.get(kind) or (await reader.readexactly(1))[0]
    await reader.readexactly(length + 2)
    writer.write(b"\x05\x00\x00\x01" + bytes(6))
