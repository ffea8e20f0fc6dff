"""The agent plugin, set up as in its guide: the commands of its skill, and its MCP server."""

import json
import re
import shutil
import subprocess
from pathlib import Path

import pytest
from mcp import Client, StdioServerParameters

from countersign.cli.plugin.exits import Exit
from tests.support.cluster.agents import Agent
from tests.support.cluster.team import Team

ROOT = Path(__file__).parents[2]
SKILL = (ROOT / "agent-plugin/skills/countersign/SKILL.md").read_text()
[SERVER] = json.loads((ROOT / "agent-plugin/mcp.json").read_bytes())["mcpServers"].values()


def run(team, home, commands):
    script = commands.replace("-n shop", f"-n {team.namespace}")
    env = team.cluster.env | {"HOME": str(home)}
    return subprocess.run(
        ["bash", "-ec", script], env=env, input="", capture_output=True, text=True, check=False
    )


@pytest.fixture
def team(cluster, operator):
    """A namespace that allows only restarts."""
    team = Team.new(cluster, None)
    cluster.kubectl("countersign", "setup", "-n", team.namespace, "--allow=restart")
    yield team
    team.clean_up()


@pytest.fixture
def home(team, tmp_path):
    """A home directory with the agent's kubeconfig."""
    team.deploy(replicas=1)
    team.settled()
    guide = (ROOT / "docs/guides/agents.md").read_text()
    setup = run(team, tmp_path, re.search(r"kubectl countersign setup .*--save.*", guide)[0])
    assert setup.returncode == 0, setup.stderr
    return tmp_path


@pytest.mark.extended
def test_the_commands_of_the_skill_work_with_the_permissions_of_an_agent(team, home):
    [identity] = set(re.findall(r"`(~/\S+)`", SKILL))
    # The second block is a listed command, which tests/node/test_day.py runs.
    look, _, propose, cancel, wait, show = re.findall(r"```sh\n(.*?)```", SKILL, re.DOTALL)

    def agent(commands, request="more-memory", status=0):
        commands = commands.replace("more-memory", request)
        result = run(team, home, f"export KUBECONFIG={identity}\n{commands}")
        assert result.returncode == status, result.stderr
        return result.stdout + result.stderr

    assert "pod/web-" in agent(look)
    error = agent(propose, "not-allowed", status=1)
    assert run(team, home, re.search("kubectl countersign setup .*", error)[0]).returncode == 0
    assert "Rolls back on failure" in agent(propose)
    agent(wait.replace("90s", "1s"), status=3)
    team.sign("more-memory", decision="Deny", comment="The nodes are full.")
    agent(wait, status=1)
    assert "The nodes are full." in agent(show)

    agent(propose + cancel, "mistake")
    assert team.ended("mistake")["phase"] == "Cancelled"

    agent(propose.replace("--wait", "--wait --observe-for=0s"), "repair")
    team.approve("repair")
    agent(wait, "repair")
    [container] = team.get("Deployment", "web")["spec"]["template"]["spec"]["containers"]
    assert container["resources"]["limits"]["memory"] == "512Mi"


async def test_the_server_acts_as_the_agent_whatever_the_environment_selects(team, home):
    """The specification lets a client pass on the user's variables, or drop them."""
    program = shutil.which(SERVER["command"], path=team.cluster.env["PATH"])
    for inherited in (team.cluster.env, {"PATH": ""}):
        env = inherited | {"HOME": str(home)}
        server = StdioServerParameters(command=program, args=SERVER["args"], env=env)
        async with Client(server) as client:
            action = "kubectl rollout restart deployment/web"
            request = await Agent(client).call("propose_action", action=action, reason="It hangs.")
        assert request["requestedBy"] == f"system:serviceaccount:{team.namespace}:assistant"


@pytest.mark.extended
def test_without_valid_credentials_the_server_explains_the_renewal_and_does_not_start(team, home):
    """It must not fall back to the user's kubeconfig, which the environment selects here."""
    file = home / ".kube/countersign-agent.yaml"
    rejected = file.read_text().replace('"token": "', '"token": "expired')
    for content in (rejected, rejected[:500], "", None):
        file.unlink()
        if content is not None:
            file.write_text(content)
        result = run(team, home, " ".join([SERVER["command"], *SERVER["args"]]))
        assert result.returncode == Exit.UNREACHABLE
        assert result.stderr.endswith(f"--agent NAME --view --save {file}\n")
        assert not re.search("Log in|Set KUBECONFIG", result.stderr)
