"""Serves an ASGI application on the same port as the web UI."""

import asyncio
from collections.abc import AsyncIterator
from functools import partial

import structlog
from aiohttp import web
from starlette.applications import Starlette
from starlette.types import ASGIApp, Message

from countersign.errors import ApiError
from countersign.server.app import add_api

log = structlog.get_logger()
_TIMEOUT = 900.0
"""Seconds for a whole call. Tools wait for ten minutes at most."""


def mount(app: web.Application, asgi: Starlette) -> None:
    """Serve the routes of ``asgi`` beside the page."""

    async def lifespan(_: web.Application) -> AsyncIterator[None]:
        async with asgi.router.lifespan_context(asgi):
            yield

    paths = {getattr(route, "path", "") for route in asgi.routes}
    add_api(app, paths, partial(_respond, asgi))
    app.cleanup_ctx.append(lifespan)


async def _respond(asgi: ASGIApp, request: web.Request) -> web.StreamResponse:
    """Let the application answer. aiohttp cancels it if the client disconnects."""
    response = web.StreamResponse()
    is_read = False

    async def receive() -> Message:
        nonlocal is_read
        if is_read:
            await asyncio.Event().wait()  # Nothing else comes, until it is cancelled.
        chunk = await request.content.readany()
        is_read = request.content.at_eof()
        return {"type": "http.request", "body": chunk, "more_body": not is_read}

    async def send(message: Message) -> None:
        if message["type"] == "http.response.start":
            response.set_status(message["status"])
            for name, value in message["headers"]:
                response.headers.add(name.decode("latin-1"), value.decode("latin-1"))
            await response.prepare(request)
        else:
            await response.write(message.get("body", b""))

    scope = {
        "type": "http",
        "asgi": {"version": "3.0"},
        "http_version": "1.1",
        "method": request.method,
        "scheme": request.scheme,
        "path": request.path,
        "query_string": request.query_string.encode(),
        "headers": [(name.lower(), value) for name, value in request.raw_headers],
    }
    try:
        async with asyncio.timeout(_TIMEOUT):
            await asgi(scope, receive, send)
    except ApiError as error:  # Starlette has answered with status 500.
        log.warning("the API server cannot say who sends a request", error=str(error))
    return response
