"""Agents propose through the server in the cluster, with tokens of their service accounts."""

import itertools
import time
from collections.abc import Iterator
from dataclasses import dataclass

import httpx2
import jwt
import pytest
from mcp import Client
from mcp.client.streamable_http import streamable_http_client
from mcp_types import ElicitRequestParams, ElicitResult

from devcluster import Cluster
from devcluster.system.ports import free_port
from tests.support.cluster.agents import Agent, other_calls, report
from tests.support.cluster.server_clients import create_account, token
from tests.support.cluster.server_process import start_server
from tests.support.cluster.team import Team

PING = {"jsonrpc": "2.0", "id": 1, "method": "ping"}
ACCEPT = {"Accept": "application/json, text/event-stream"}
RESTART = "kubectl rollout restart deployment/web"


@dataclass(frozen=True)
class Replicas:
    """Two servers behind one address: each request goes to the next one in turn."""

    ports: tuple[int, int]

    @property
    def address(self) -> str:
        return f"http://127.0.0.1:{self.ports[0]}"

    @property
    def url(self) -> str:
        """The MCP server's."""
        return f"{self.address}/mcp"

    def http(self, token: str = "") -> httpx2.AsyncClient:
        ports = itertools.cycle(self.ports)

        async def balance(request: httpx2.Request) -> None:
            request.url = request.url.copy_with(port=next(ports))

        headers = {"Authorization": f"Bearer {token}"} if token else {}
        return httpx2.AsyncClient(headers=headers, event_hooks={"request": [balance]}, timeout=60)


@pytest.fixture(scope="module")
def server(cluster: Cluster) -> Iterator[Replicas]:
    cluster.kubectl("apply", "-k", "manifests/server/callers")
    replicas = Replicas((free_port(), free_port()))
    settings = {"COUNTERSIGN_SERVER_MCP": "true", "COUNTERSIGN_SERVER_URL": replicas.address}
    running = [start_server(cluster, port, **settings) for port in replicas.ports]
    yield replicas
    for each in running:
        each.terminate(grace=5.0)


@pytest.fixture
def web(team: Team) -> Team:
    """A namespace with a Deployment."""
    team.deploy(replicas=1)
    team.settled()
    return team


@pytest.mark.oldest
@pytest.mark.parametrize(
    ("mode", "offers"), [("auto", 1), pytest.param("legacy", 0, marks=pytest.mark.extended)]
)
async def test_an_agent_uses_every_tool_through_any_replica(
    web: Team, server: Replicas, mode: str, offers: int
) -> None:
    fixer, offered = create_account(web, "fixer", "countersign-proposer"), []
    report(web)

    async def open_page(_: object, params: ElicitRequestParams) -> ElicitResult:
        offered.append(getattr(params, "url", ""))
        return ElicitResult(action="accept")

    async with (
        server.http(token(web, "fixer", "--audience", server.url)) as http,
        Client(
            streamable_http_client(server.url, http_client=http),
            mode=mode,
            elicitation_callback=open_page,
        ) as client,
    ):
        agent = Agent(client)
        proposed = await agent.call("propose_action", action=RESTART, reason="It leaks memory.")
        name = proposed["name"]
        refused = await agent.refused("propose_action", action=RESTART, reason="", cluster="x")
        assert "propose_action has no argument cluster" in refused
        for _ in range(3):
            waited = await agent.call("wait_for_request", name=name, seconds=1)
        assert waited["phase"] == "Pending"
        for tool, arguments in other_calls(name).items():
            assert await agent.call(tool, **arguments) or tool == "search_knowledge"
        assert "nothing to undo" in await agent.refused("undo_request", name=name, reason="?")
        assert agent.called | {"undo_request"} == {
            each.name for each in (await client.list_tools()).tools
        }
    assert offered == [f"{server.address}/requests/{name}"] * offers
    web.ended(name.partition("/")[2])
    request = web.request(name.partition("/")[2])
    assert (request["spec"]["requestedBy"], request["status"]["phase"]) == (fixer, "Cancelled")


@pytest.mark.oldest
async def test_only_a_valid_token_that_was_issued_for_this_server_is_accepted(
    team: Team, server: Replicas
) -> None:
    key = jwt.Key.load((team.cluster.state / "service-account.key").read_text(), "ES256")
    valid = token(team, "default", "--audience", server.url)
    claims = jwt.decode(valid, options={"verify_signature": False})
    others = {
        "none": "",
        "for the API server": token(team, "default"),
        "for another server": token(team, "default", "--audience", server.address),
        "expired": jwt.encode(claims | {"exp": int(time.time()) - 60}, key, "ES256"),
        "forged": jwt.encode(claims, jwt.Key.load("another key" * 5, "HS256"), "HS256"),
        "of a person": team.cluster.token("alice"),
    }

    async def status(bearer: str) -> int:
        async with server.http(bearer) as http:
            answer = await http.post(server.url, json=PING, headers=ACCEPT)
            return answer.status_code

    assert await status(valid) == 200
    assert await status(jwt.encode(claims, key, "ES256")) == 200
    assert {name: await status(each) for name, each in others.items()} == dict.fromkeys(others, 401)
    assert await status("x" * 9000) == 400


async def test_other_web_pages_are_rejected_and_the_servers_own_is_served(server: Replicas) -> None:
    async with server.http() as http:
        assert (await http.post(f"{server.address}/logout")).status_code == 403
        assert (await http.get(server.address)).status_code == 401
