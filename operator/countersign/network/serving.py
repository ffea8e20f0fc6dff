"""Serves a web application on a port: the health probes, or the web UI."""

import errno
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from aiohttp import web

from countersign.errors import ConfigError


@asynccontextmanager
async def serving(app: web.Application, host: str, port: int, *, advice: str) -> AsyncIterator[int]:
    """Serve during the block. Yields the port, which is a free one if ``port`` is 0.

    An empty ``host`` selects all addresses, and skips IPv6 if the kernel lacks it. ``::`` would be
    IPv6 only, because asyncio sets IPV6_V6ONLY.

    Raises ``ConfigError`` if the address cannot be used; ``advice`` explains how to choose another
    one.
    """
    runner = web.AppRunner(app, access_log=None, handle_signals=False, handler_cancellation=True)
    await runner.setup()
    try:
        try:
            await web.TCPSite(runner, host, port).start()
        except OSError as error:
            why = "address already in use" if error.errno == errno.EADDRINUSE else error
            address = f"{host}:{port}" if host else f"port {port}"
            raise ConfigError(f"Cannot listen on {address}: {why}. {advice}") from error
        yield runner.addresses[0][1]
    finally:
        await runner.cleanup()
