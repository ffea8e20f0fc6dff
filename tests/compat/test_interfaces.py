"""Interfaces that take a running server, or a second to import. tests/unit/compat has the others."""

import re
from collections.abc import Iterator

import httpx
import pytest

from devcluster import Cluster
from devcluster.system.ports import free_port
from tests.support.cluster.server_process import start_server
from tests.support.cluster.team import Team
from tests.support.for_each import for_each
from tests.support.releases.promises import broken_promises
from tests.support.releases.stored import ROOT


def test_agents_have_the_same_tools() -> None:
    assert broken_promises("tools") == []


@pytest.fixture(scope="module")
def server(cluster: Cluster) -> Iterator[httpx.Client]:
    """`countersign server`. It is its own identity provider, because no one logs in."""
    port = free_port()
    address = f"http://127.0.0.1:{port}"
    settings = {"ISSUER": address, "MCP": "true", "ALERTS": "true"}
    process = start_server(
        cluster, port, **{f"COUNTERSIGN_SERVER_{name}": each for name, each in settings.items()}
    )
    with httpx.Client(base_url=address, headers={"Origin": address}, trust_env=False) as client:
        yield client
    process.terminate()


@for_each(
    ("method", "path", "status"),
    [
        ("GET", "/healthz", 200),
        ("GET", "/", 401),
        ("GET", "/requests", 401),
        ("GET", "/requests.csv", 401),
        ("GET", "/incidents", 401),
        ("POST", "/incidents/shop/inc-1/propose", 401),
        ("GET", "/rules", 401),
        ("GET", "/requests/shop/web", 401),
        ("GET", "/requests/shop/web/events", 401),
        ("POST", "/requests/shop/web/approve", 401),
        ("POST", "/alerts", 401),
        ("POST", "/mcp", 401),
        ("GET", "/callback", 403),
        ("POST", "/logout", 200),
        ("GET", "/no-such-page", 404),
    ],
)
def test_the_server_has_the_same_paths(
    method: str, path: str, status: int, server: httpx.Client
) -> None:
    assert server.request(method, path, json={} if method == "POST" else None).status_code == status


def test_the_documented_program_proposes_an_action(
    upgraded: Cluster, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    page = (ROOT / "docs/reference/python-client.md").read_text()
    [program] = re.findall(r"```python\n(.*?)```", page, re.DOTALL)
    team = Team.new(upgraded)
    team.deploy()
    team.settled()
    monkeypatch.setenv("KUBECONFIG", str(upgraded.kubeconfig))
    exec(program.replace('"shop"', repr(team.namespace)), {})
    assert f"{team.namespace}/restart-web-" in capsys.readouterr().out
