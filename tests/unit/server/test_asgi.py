"""An ASGI application next to the web UI."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from http import HTTPStatus

import pytest
from aiohttp import web
from aiohttp.test_utils import TestClient, TestServer
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import StreamingResponse
from starlette.routing import Route
from structlog.testing import capture_logs

from countersign.errors import ApiError
from countersign.server import asgi


async def test_the_asgi_application_responds_until_the_server_stops(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    life = []

    @asynccontextmanager
    async def lifespan(_: Starlette) -> AsyncIterator[None]:
        life.append("begins")
        yield
        life.append("ends")

    async def echo(request: Request) -> StreamingResponse:
        content = iter([await request.body()])
        return StreamingResponse(content, HTTPStatus.CREATED, {"Mcp-Session-Id": "7"})

    async def fail(_: Request) -> StreamingResponse:
        raise ApiError("no leader")

    routes = [Route("/echo", echo, methods=["POST"]), Route("/fail", fail)]
    app = web.Application()
    asgi.mount(app, Starlette(routes=routes, lifespan=lifespan))
    async with TestClient(TestServer(app)) as client:
        assert life == ["begins"]
        answer = await client.post("/echo", data=b"x" * 100_000)
        assert (answer.status, await answer.text()) == (HTTPStatus.CREATED, "x" * 100_000)
        assert answer.headers["Mcp-Session-Id"] == "7"
        with capture_logs() as logs:
            assert (await client.get("/fail")).status == 500
        assert [each["error"] for each in logs] == ["no leader"]
        # Unfinished requests time out.
        monkeypatch.setattr(asgi, "_TIMEOUT", 0.01)
        unfinished = {"Content-Length": "9"}
        async with client.post("/echo", headers=unfinished) as answer:
            assert answer.status == 504
    assert life == ["begins", "ends"]
