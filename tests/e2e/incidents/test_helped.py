"""The check whether a repair helped, and the withdrawal of a success, on the real control plane."""

import json
from collections.abc import Iterator

import pytest
from mcp import Client, StdioServerParameters

from devcluster.cluster import Cluster
from tests.support.cluster.agents import Agent
from tests.support.cluster.caller import OWN
from tests.support.cluster.own_operators import without_operator
from tests.support.cluster.plugin import People
from tests.support.cluster.steps import steps
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import workload

pytestmark = [pytest.mark.usefixtures("cluster_wide_roles_in_module"), pytest.mark.extended]

SETTINGS = {"COUNTERSIGN_CHECK_HELPED": "true", "COUNTERSIGN_REVERT_CHECK_SECONDS": "3"}


@pytest.fixture(scope="module")
def checking(cluster: Cluster) -> Iterator[Cluster]:
    with without_operator(cluster):
        operator = cluster.start_operator(name="checking", env=SETTINGS)
        yield cluster
        assert operator.terminate() == 0


@pytest.fixture
def repaired(checking: Cluster) -> Team:
    """A namespace whose request ``fix`` has resolved an incident, and has helped."""
    team = Team.new(checking)
    team.deploy("web", replicas=1)
    team.settled()
    signal = {"labels": {"alertname": "TooFew"}, "endsAt": "2026-01-01T00:00:00Z"}
    about = {"apiVersion": OWN, "kind": "Incident", "metadata": {"name": "inc-1"}}
    team.create({**about, "spec": {"signals": [signal]}})
    team.executed("fix", action="kubectl scale deployment/web --replicas=2", incident="inc-1")
    assert complete(team, "fix")["helped"]["answer"] == "Yes"
    assert team.get("Incident", "inc-1")["status"]["phase"] == "Resolved"
    assert counts(team) == (1, 1)
    return team


def test_steps_on_one_object_are_judged_by_their_last_values(checking: Cluster) -> None:
    team = Team.new(checking)
    team.add(workload("Deployment"))
    scale = (f"kubectl scale deployment/web --replicas={each}" for each in (0, 2))
    assert team.executed("fix", **steps(*scale))["phase"] == "Succeeded"
    helped = complete(team, "fix")["helped"]
    assert (helped["answer"], helped["reason"]) == ("Yes", "Healthy")


def complete(team: Team, name: str) -> JsonObject:
    return team.when(name, lambda status: status.get("completedOn"), "to be complete")


def counts(team: Team) -> tuple[int, int]:
    [playbook] = team.every("Playbook")
    return playbook["status"].get("successes", 0), playbook["status"]["executions"]


def assert_withdrawn(team: Team, reason: str) -> None:
    team.when("fix", lambda status: status["helped"]["reason"] == reason, "to be withdrawn")
    assert complete(team, "fix")["helped"]["answer"] == "No"
    eventually(
        lambda: team.get("Incident", "inc-1")["status"]["phase"] == "Open",
        what="the incident to reopen",
    )
    assert counts(team) == (0, 1)
    team.assert_event("fix", "DidNotHelp")
    assert team.wide_row("fix")["HELPED"] == "No"


def test_an_undo_withdraws_the_success_and_becomes_no_playbook(repaired: Team) -> None:
    said = People(repaired).run("agent", "undo", "fix", "--name", "undo")
    assert said.status == 0, said.err
    repaired.planned("undo")
    repaired.approve("undo")
    assert complete(repaired, "undo")["phase"] == "Succeeded"
    assert_withdrawn(repaired, "Undone")


def test_a_low_score_withdraws_the_success_and_history_offers_the_undo(repaired: Team) -> None:
    score = json.dumps({"spec": {"effectivenessScore": 1}})
    repaired.kubectl("patch", "incident", "inc-1", "--type=merge", "-p", score)
    assert_withdrawn(repaired, "LowScore")
    shown = " ".join(People(repaired).run("alice", "history").out.split())
    assert "It did not help. A user rated the repair of incident inc-1 1 of 5." in shown
    assert "countersign undo fix" in People(repaired).run("agent", "show", "fix").out


def agent_of(team: Team) -> Client:
    args = ["countersign", "mcp", "--namespace", team.namespace, "--context", "agent"]
    return Client(StdioServerParameters(command="kubectl", args=args, env=People(team).env))


async def test_an_agent_gets_each_fact_once_and_waits_for_the_check(checking: Cluster) -> None:
    team = Team.new(checking)
    team.add(workload("Deployment"))
    action = [f"kubectl scale deployment/web --replicas={each}" for each in (3, 4)]
    async with agent_of(team) as client:
        agent = Agent(client)
        proposed = await agent.call(
            "propose_action", action=action, reason="Load.", incident="INC-9", brief=True
        )
        name = proposed["name"]
        assert f"There is no incident inc-9 in namespace {team.namespace}." in proposed["note"]
        full = await agent.call("show_request", name=name)
        assert [change["after"] for change in full["plan"].pop("changes")] == ["3", "4"]
        assert proposed["plan"] == full["plan"]
        assert [step["changes"][0]["after"] for step in proposed["plan"]["steps"]] == ["3", "4"]
        team.approve(name.partition("/")[2])
        done = await agent.call("wait_for_request", name=name, until="helped", brief=True)
    status = team.request(name.partition("/")[2])["status"]
    assert done["helped"]["answer"] == status["helped"]["answer"]
    assert done["helped"]["message"].startswith(status["helped"]["message"])
    assert [step["state"] for step in done["plan"]["steps"]] == ["Succeeded"] * 2
    assert "spec.replicas" not in json.dumps(done)
    assert "Load." not in json.dumps(done)


async def test_an_agent_is_offered_the_tool_to_undo_what_did_not_help(repaired: Team) -> None:
    score = json.dumps({"spec": {"effectivenessScore": 1}})
    repaired.kubectl("patch", "incident", "inc-1", "--type=merge", "-p", score)
    assert_withdrawn(repaired, "LowScore")
    async with agent_of(repaired) as client:
        full = await Agent(client).call("show_request", name="fix")
        brief = await Agent(client).call("show_request", name="fix", brief=True)
    assert full["helped"]["message"].endswith("1 of 5. To undo it, call undo_request.")
    assert "kubectl countersign undo" not in json.dumps(full)
    assert (json.dumps(brief).count("1 of 5"), json.dumps(brief).count("undo_request")) == (1, 1)
