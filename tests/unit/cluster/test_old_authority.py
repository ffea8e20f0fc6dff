"""Old clusters keep a certificate authority without key identifiers.

Python rejects these since version 3.13.
"""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import yaml
from aiohttp import web
from kopf._cogs.clients.auth import APIContext

from countersign.cluster.connection import Call
from countersign.cluster.transport.credentials import load_context
from countersign.cluster.transport.https import HttpsConnection
from countersign.cluster.transport.kubeconfig import Context, with_token
from countersign.runtime.kopf_runtime import log_in
from tests.support.services.old_authority import old_authority


async def version(_: web.Request) -> web.Response:
    return web.json_response({"minor": "31"})


@pytest.fixture
async def kubeconfig(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Path]:
    """A kubeconfig for an old cluster."""
    ca, tls = old_authority(tmp_path)
    file = tmp_path / "kubeconfig"
    monkeypatch.setenv("KUBECONFIG", str(file))
    app = web.Application()
    app.router.add_get("/version", version)
    runner = web.AppRunner(app)
    await runner.setup()
    await web.TCPSite(runner, "127.0.0.1", 0, ssl_context=tls).start()
    port = runner.addresses[0][1]
    cluster = {"server": f"https://127.0.0.1:{port}", "certificate-authority": str(ca)}
    context = Context("old", "shop", cluster, {})
    file.write_text(yaml.safe_dump(with_token(context, "shop", "me", "t0ken")))
    yield file
    await runner.cleanup()


async def test_we_connect_to_an_old_cluster(kubeconfig: Path) -> None:
    connection = HttpsConnection((await load_context()).configuration, timeout=5)
    try:
        assert await connection.request(Call("GET", "/version")) == {"minor": "31"}
    finally:
        await connection.close()


async def test_kopf_connects_to_an_old_cluster(kubeconfig: Path) -> None:
    context = APIContext(await log_in())
    try:
        async with context.session.get(f"{context.server}/version") as answer:
            assert await answer.json() == {"minor": "31"}
    finally:
        await context.close()
