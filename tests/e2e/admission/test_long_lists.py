"""An old request stays in every list, even if there are more newer ones than any limit."""

import io
import uuid
from collections.abc import AsyncIterator
from contextlib import redirect_stderr, redirect_stdout

import mcp
import pytest
from mcp.server.mcpserver import Context

from countersign.cli.plugin.app import invoke
from countersign.client import proposals
from countersign.client.api import Client, connect
from countersign.mcp.tools import create_server
from countersign.server import history, inbox
from countersign.server.filters import Filter
from countersign.server.pages import User
from devcluster import Cluster
from tests.support.cluster.agents import Agent
from tests.support.cluster.caller import Caller
from tests.support.cluster.roles import bind_team_roles
from tests.support.objects.builders import item

NEWER = 510
"""The API server sends 500 at a time, the page shows 200, tools and history 20."""
FIRST = "kubectl rollout restart deployment/needle"


@pytest.fixture(scope="module")
def namespace(cluster: Cluster) -> str:
    """The oldest request waits for Alice, the others for no signature."""
    name = f"long-{uuid.uuid4().hex[:8]}"
    admin, agent = Caller(cluster), Caller(cluster, "agent")
    admin.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}).accepted()
    bind_team_roles(cluster, name)
    for number in range(NEWER + 1):
        body = item(name=f"r-{number:03}")
        body["metadata"] = {"name": body["metadata"]["name"]}
        body["spec"] = {"action": FIRST if number == 0 else "kubectl delete pod hay"}
        (agent if number else Caller(cluster, "bob")).create(body, name).accepted()
        if number == 0:
            status = {"status": body["status"]}
            admin.merge("ApprovalRequest", name, "r-000", status, sub="status").accepted()
    return name


@pytest.fixture
async def alice(cluster: Cluster, namespace: str) -> AsyncIterator[Client]:
    async with connect(str(cluster.kubeconfig), "alice", namespace) as client:
        yield client


@pytest.mark.extended
async def test_the_page_finds_the_oldest_request(alice: Client, namespace: str) -> None:
    user, link = User(alice, await alice.who()), f'href="/requests/{namespace}/r-000"'
    assert link in await inbox.inbox(user)
    assert link in await history.history(user, Filter(q=f"NEEDLE {namespace}"))
    assert link in await history.history(user, Filter(person="bob"))
    newest = await history.history(user, Filter())
    assert link not in newest
    assert "?page=2" in newest


@pytest.mark.extended
async def test_agents_find_the_oldest_request(alice: Client) -> None:
    async def client_of(_: Context) -> Client:
        return alice

    async with mcp.Client(create_server(client_of)) as connection:
        agent = Agent(connection)
        found = await agent.call("list_requests", text="needle")
        assert [each["name"] for each in found] == [f"{alice.namespace}/r-000"]
        assert len(await agent.call("list_requests")) == 20


async def test_the_same_proposal_is_found_however_old_it_is(alice: Client) -> None:
    same = await proposals.find_same(alice, {"metadata": {}, "spec": {"action": FIRST}})
    assert same is not None
    assert same.metadata.name == "r-000"


def test_the_plugin_finds_the_oldest_request(cluster: Cluster, namespace: str) -> None:
    for command in (["list", "--to-sign"], ["list"]):
        out = io.StringIO()
        place = ("--kubeconfig", str(cluster.kubeconfig), "--context=alice", f"-n={namespace}")
        with redirect_stdout(out), redirect_stderr(io.StringIO()):
            assert invoke([*command, *place, "-o=name"]) == 0
        assert f"{namespace}/r-000\n" in out.getvalue()
