"""The MCP Inspector, a program in TypeScript, calls every tool for agents.

It is here because `make test-browser` installs the packages for Node.js.
"""

import json
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from devcluster.system.ports import free_port
from tests.support.cluster.agents import other_calls, report
from tests.support.cluster.server_clients import create_account
from tests.support.cluster.server_process import start_server
from tests.support.cluster.team import JsonObject, Team
from tests.support.services import node_js

pytestmark = pytest.mark.extended

INSPECTOR = node_js.FOLDER / "node_modules" / ".bin" / "mcp-inspector"
RESTART = "kubectl rollout restart deployment/web"


class Inspector:
    """Reads how to reach the server from a file as agents have it, anew for each call."""

    def __init__(self, server: JsonObject, folder: Path) -> None:
        self._config = folder / "mcp.json"
        self._config.write_text(json.dumps({"mcpServers": {"countersign": server}}))

    def ask(self, method: str, *options: str) -> Any:
        where = ("--config", str(self._config), "--server", "countersign", "--method", method)
        words = ["node", INSPECTOR, "--cli", *where, *options]
        done = subprocess.run(words, capture_output=True, text=True, check=False, timeout=300)
        assert done.returncode == 0, done.stderr + done.stdout
        return json.loads(done.stdout)

    def call(self, tool: str, **arguments: str) -> Any:
        pairs = [f"{name}={value}" for name, value in arguments.items()]
        options = ("--tool-arg", *pairs) if pairs else ()
        return self.ask("tools/call", "--tool-name", tool, *options)["structuredContent"]


@pytest.fixture(params=["stdio", "http"])
def server(web: Team, request: pytest.FixtureRequest) -> Iterator[JsonObject]:
    """The server's entry in the file."""
    if request.param == "stdio":
        words = ["countersign", "mcp", "--context", "agent", "--namespace", web.namespace]
        yield {"command": "kubectl", "args": words, "env": web.cluster.env}
        return
    web.cluster.kubectl("apply", "-k", "manifests/server/callers")
    create_account(web, "fixer", "countersign-proposer")
    port = free_port()
    process = start_server(web.cluster, port, COUNTERSIGN_SERVER_MCP="true")
    url = f"http://127.0.0.1:{port}/mcp"
    token = web.kubectl("create", "token", "fixer", "--audience", url).stdout.strip()
    yield {"type": "http", "url": url, "headers": {"Authorization": f"Bearer {token}"}}
    process.terminate(grace=5.0)


@pytest.mark.usefixtures("cluster_wide_roles")
def test_the_inspector_lists_and_calls_every_tool(
    web: Team, server: JsonObject, tmp_path: Path
) -> None:
    report(web)
    inspector = Inspector(server, tmp_path)
    tools = inspector.ask("tools/list", "--strict")["tools"]
    request = inspector.call("propose_action", action=RESTART, reason="Memory grows.")["name"]
    answers = {tool: inspector.call(tool, **words) for tool, words in other_calls(request).items()}
    web.executed("more", action="kubectl scale deployment/web --replicas=2")
    answers["undo_request"] = inspector.call("undo_request", name="more", reason="Too many.")
    undo = answers["undo_request"]["name"].partition("/")[2]
    assert web.request(undo)["spec"]["undoes"] == "more"
    assert {each["name"] for each in tools} == {*answers, "propose_action"}
    assert answers["wait_for_request"]["phase"] == "Cancelled"
    assert [each["name"] for each in answers["list_playbooks"]["result"]] == ["restart-web"]
