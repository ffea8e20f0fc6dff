"""The server's process, before anyone has logged in."""

import asyncio
from pathlib import Path

import httpx
import pytest
from starlette.applications import Starlette
from starlette.responses import Response
from starlette.routing import Route
from structlog.testing import capture_logs

from countersign.server import cluster
from countersign.server.settings import ServerSettings
from devcluster.system.ports import free_port
from tests.support.eventually import answers, answers_until_sigterm, eventually
from tests.support.fakes.api_over_http import StoringApi, served


def settings(**given: object) -> ServerSettings:
    port = free_port()
    known = {
        "url": f"http://127.0.0.1:{port}",
        "issuer": "https://login.example.com",
        "client_id": "countersign",
        "session_key": "k" * 32,
        "host": "127.0.0.1",
        "port": port,
    }
    return ServerSettings.model_validate(known | given)


async def test_the_server_serves_users_alertmanager_and_agents_until_sigterm(
    plain_http: None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    agents = Starlette(routes=[Route("/mcp", lambda _: Response(), methods=["POST"])])
    monkeypatch.setattr(cluster, "create_mcp_app", lambda *_: agents)
    given = settings(alerts=True, mcp=True)
    asked = (("GET", "/callback"), ("POST", "/alerts"), ("POST", "/mcp"))

    def visit() -> list[int] | None:
        if not answers(f"{given.url}/healthz"):
            return None
        return [
            httpx.request(method, f"{given.url}{path}", trust_env=False).status_code
            for method, path in asked
        ]

    with served(StoringApi(), tmp_path) as kubeconfig, capture_logs() as logs:
        monkeypatch.setenv("KUBECONFIG", str(kubeconfig))
        serving = asyncio.create_task(cluster._run(given))
        found = await asyncio.to_thread(
            eventually, lambda: serving.done() or visit(), what="the server to answer"
        )
        assert found == [403, 401, 200]
        await answers_until_sigterm(serving, f"{given.url}/healthz")
    assert logs[0] == {"event": "serving the web UI", "log_level": "info", "url": given.url}
    assert not await asyncio.to_thread(answers, f"{given.url}/healthz")
