"""The MCP server over HTTP, behind aiohttp, as far as it needs no real API server."""

import pytest
from aiohttp import web
from aiohttp.test_utils import TestClient, TestServer
from structlog.testing import capture_logs

from countersign.errors import ApiError
from countersign.mcp.http import PATH, create_app
from countersign.server.asgi import mount
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each

pytestmark = pytest.mark.slow


async def test_an_error_while_checking_a_token_is_not_a_rejection() -> None:
    server, app = Server(ApiError("it is forbidden")), web.Application()
    mount(app, create_app(server.client.connection, "https://approvals.example"))
    async with TestClient(TestServer(app)) as client:
        with capture_logs() as logs:
            answer = await client.post(PATH, headers={"Authorization": "Bearer x"})
    assert answer.status == 500
    assert [each["error"] for each in logs] == ["it is forbidden"]


@for_each(
    ("user", "status"), [(None, 401), ("alice", 401), ("system:serviceaccount:shop:claude", 200)]
)
async def test_a_service_account_calls_tools_as_itself(user: str | None, status: int) -> None:
    url = "https://approvals.example"
    review = {"authenticated": user is not None, "audiences": [f"{url}{PATH}"]}
    server = Server({"status": review | {"user": {"username": user}}}, {"items": []})
    app = web.Application()
    mount(app, create_app(server.client.connection, url))
    call = {"name": "list_incidents", "arguments": {}}
    headers = {
        "Host": "approvals.example",
        "Authorization": "Bearer x",
        "Accept": "application/json, text/event-stream",
    }
    body = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": call}
    async with TestClient(TestServer(app)) as client:
        answer = await client.post(PATH, headers=headers, json=body)
        assert answer.status == status, await answer.text()
    is_caller = status == 200
    assert server.acted_as == ({"user": user} if is_caller else {})
    assert ["/namespaces/shop/" in each.path for each in server.calls[1:]] == [True] * is_caller


async def test_clients_get_no_metadata_of_an_oauth_server() -> None:
    """No OAuth server issues the tokens."""
    app = web.Application()
    mount(app, create_app(Server().client.connection, "https://Approvals.example:443"))
    headers = {"Host": "approvals.example"}
    async with TestClient(TestServer(app)) as client:
        answer = await client.post(PATH, headers=headers)
        assert (answer.status, answer.headers["WWW-Authenticate"]) == (401, 'Bearer realm="mcp"')
        for known in ("oauth-protected-resource/mcp", "oauth-authorization-server"):
            assert (await client.get(f"/.well-known/{known}", headers=headers)).status == 404
