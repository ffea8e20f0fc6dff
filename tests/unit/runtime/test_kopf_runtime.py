"""Kopf's settings and its connection."""

import asyncio
import getpass
from collections.abc import AsyncIterator
from typing import Any

import aiohttp
import kopf
import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer
from kopf._cogs.clients import watching
from kopf._cogs.clients.auth import APIContext
from kopf._cogs.structs import references
from kubernetes.aio.client import Configuration

from countersign.runtime import kopf_runtime
from countersign.runtime.kopf_runtime import kopf_settings, log_in, start_kopf
from countersign.schema.resources import GROUP, PLURAL, VERSION
from countersign.settings import Settings
from tests.support.fakes.api_server.clients import body_of
from tests.support.for_each import for_each
from tests.support.objects.builders import planned
from tests.support.virtual_time import in_virtual_time


async def test_kopf_starts_as_a_user_without_a_name(monkeypatch: pytest.MonkeyPatch) -> None:
    def unknown() -> str:
        raise OSError("No username set in the environment")

    monkeypatch.setattr(getpass, "getuser", unknown)
    stop, ready = asyncio.Event(), asyncio.Event()
    tasks = await start_kopf(kopf.OperatorRegistry(), Settings(), stop=stop, ready=ready)
    for task in tasks:
        task.cancel()
    await asyncio.gather(*tasks, return_exceptions=True)


async def test_kopf_sends_the_current_token_and_does_not_see_401(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def answer(request: web.Request) -> web.Response:
        return web.Response(status=200 if request.headers["Authorization"] == "Bearer new" else 401)

    async def in_pod() -> Configuration:
        return configuration

    async def read_token(of: Configuration) -> None:
        of.api_key["BearerToken"] = f"Bearer {token}"

    app = web.Application()
    app.router.add_get("/version", answer)
    async with TestServer(app) as server:
        configuration = Configuration(host=str(server.make_url("")).rstrip("/"))
        configuration.refresh_api_key_hook = read_token
        monkeypatch.setattr(kopf_runtime, "load_configuration", in_pod)
        context, token = APIContext(await log_in()), "old"
        with pytest.raises(aiohttp.ClientConnectionError, match="401 Unauthorized"):
            await context.session.get(f"{context.server}/version")
        token = "new"
        async with context.session.get(f"{context.server}/version") as found:
            assert found.status == 200
        await context.close()


async def test_kopf_uses_the_same_proxy_as_our_connection(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def answer(request: web.Request) -> web.Response:
        return web.Response(text=request.host)

    async def behind_proxy() -> Configuration:
        return configuration

    app = web.Application()
    app.router.add_get("/version", answer)
    async with TestServer(app) as proxy:
        configuration = Configuration(host="http://api.example")
        configuration.proxy = str(proxy.make_url(""))
        monkeypatch.setattr(kopf_runtime, "load_configuration", behind_proxy)
        context = APIContext(await log_in())
        async with context.session.get(f"{context.server}/version") as found:
            assert await found.text() == "api.example"
        assert context.session.connector is not None
        assert context.session.connector.limit == 0  # Each watch keeps a connection.
        await context.close()


def test_kopf_writes_nothing_and_reconnects_soon() -> None:
    settings = kopf_settings(Settings())
    assert not settings.posting.enabled
    assert settings.scanning.disabled
    assert max(settings.networking.error_backoffs) == 5
    assert sum(settings.networking.error_backoffs) > 50


def test_kopf_keeps_no_copies_of_objects() -> None:
    storage = kopf_settings(Settings()).persistence.diffbase_storage
    body, patch = kopf.Body(body_of(planned())), kopf.Patch()
    assert not dict(storage.build(body=body))
    storage.store(body=body, patch=patch, essence=kopf.BodyEssence({}))
    assert storage.fetch(body=body) is None
    assert not patch


@for_each(("sweep", "silent"), [(60, 70), (20, 30), (5, 10), (2, 4)])
def test_a_silent_watch_is_renewed_soon_after_a_sweep(sweep: float, silent: float) -> None:
    settings = kopf_settings(Settings(sweep_seconds=sweep))
    assert settings.watching.client_timeout == silent


@in_virtual_time
async def test_no_timeout_ends_the_task_that_handles_the_events_of_a_watch(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def stream(**_: Any) -> AsyncIterator[Any]:
        for name in ("first", "second"):
            yield {"type": "ADDED", "object": {"metadata": {"name": name}}}

    monkeypatch.setattr(watching.api, "stream", stream)
    events = watching.watch_objs(
        settings=kopf_settings(Settings()),
        resource=references.Resource(GROUP, VERSION, PLURAL, namespaced=True),
        namespace=None,
        operator_pause_waiter=asyncio.Future(),
    )
    seen = []
    async for event in events:
        seen.append(event["object"]["metadata"]["name"])
        await asyncio.sleep(3600)  # Kopf waits here for the workers of the requests.
    assert seen == ["first", "second"]
