"""Exec: a command in a container of the real API server's, run once or never."""

import pytest

from tests.support.cluster.kubernetes import needs_commands
from tests.support.cluster.results import step_report
from tests.support.cluster.team import Team, condition
from tests.support.objects.workloads import pod

REQUEST = "do-it"
POD = {"kind": "Pod", "name": "lone"}


@pytest.fixture
def lone(team: Team) -> Team:
    """A site with one pod that runs."""
    team.create(pod("lone"))
    team.becomes("Pod", "lone", lambda live: live["status"].get("phase") == "Running", "to run")
    return team


@needs_commands
def test_a_command_runs_once_and_what_it_has_written_is_kept(lone: Team) -> None:
    command = ["sh", "-c", "echo ran >> trace-$1; cat trace-$1", "sh", lone.namespace]
    status = lone.executed(
        REQUEST, operation={"type": "Exec", "target": POD, "exec": {"command": command}}
    )
    assert status["phase"] == "Succeeded", status["message"]
    assert "exit status 0" in step_report(status)
    assert status["result"]["output"].split() == ["ran"]
    assert status["riskLevel"] in ("high", "critical")
    assert "undo" not in status


def test_text_and_typed_form_are_the_same_plan(lone: Team) -> None:
    lone.propose("text", action="kubectl exec lone -- date -u")
    lone.propose(
        "typed", operation={"type": "Exec", "target": POD, "exec": {"command": ["date", "-u"]}}
    )
    text, typed = lone.planned("text"), lone.planned("typed")
    assert text["plan"]["digest"] == typed["plan"]["digest"]
    [change] = typed["plan"]["steps"][0]["changes"]
    assert change["after"] == "date -u"


def test_a_failing_command_is_a_failure_and_not_retried(lone: Team) -> None:
    command = ["sh", "-c", "echo ran >> trace-$1; exit 3", "sh", f"{lone.namespace}-bad"]
    status = lone.executed(
        REQUEST,
        operation={"type": "Exec", "target": POD, "exec": {"command": command}},
        retry={"limit": 2, "delay": "1s"},
    )
    assert status["phase"] == "Failed"
    # kwok simulates the kubelet and does not pass on exit statuses. With a real kubelet, the
    # request ends as CommandFailed.
    assert condition(status, "Executed")["reason"] in ("CommandFailed", "OutcomeUnknown")
    assert len(status["attempts"]) == 1


def test_a_recreated_pod_is_another_target(lone: Team) -> None:
    lone.propose(REQUEST, operation={"type": "Exec", "target": POD, "exec": {"command": ["true"]}})
    lone.planned(REQUEST)
    lone.delete("Pod", "lone", gracePeriodSeconds=0)
    lone.create(pod("lone"))
    lone.becomes("Pod", "lone", lambda live: live["status"].get("phase") == "Running", "to run")
    lone.approve(REQUEST)
    status = lone.ended(REQUEST)
    assert status["phase"] == "Failed"
    assert condition(status, "Executed")["reason"] == "Stale"


def test_a_container_that_is_not_there_is_rejected_at_planning(lone: Team) -> None:
    spec = {"command": ["true"], "container": "other"}
    lone.propose(REQUEST, operation={"type": "Exec", "target": POD, "exec": spec})
    status = lone.ended(REQUEST)
    assert condition(status, "Planned")["reason"] == "Invalid"
    assert "no container other" in status["message"]


def test_a_workload_stands_for_one_of_its_pods(team: Team) -> None:
    team.deploy(replicas=2)
    team.settled()
    team.propose(REQUEST, action="kubectl exec deploy/web -- echo hello")
    plan = team.planned(REQUEST)["plan"]
    target = plan["steps"][0]["target"]
    assert target["uid"] == team.get("Pod", target["name"])["metadata"]["uid"]
    team.propose("named", action=f"kubectl exec {target['name']} -- echo hello")
    assert team.planned("named")["plan"]["digest"] == plan["digest"]
    team.approve(REQUEST)
    status = team.ended(REQUEST)
    assert (status["phase"], status["result"]["output"].split()) == ("Succeeded", ["hello"])


def test_an_approval_does_not_move_to_another_pod_of_the_workload(team: Team) -> None:
    team.deploy(replicas=2)
    team.settled()
    team.propose(REQUEST, action="kubectl exec deploy/web -- true")
    chosen = team.planned(REQUEST)["plan"]["steps"][0]["target"]["name"]
    team.delete("Pod", chosen, gracePeriodSeconds=0)
    team.approve(REQUEST)
    assert condition(team.ended(REQUEST), "Executed")["reason"] == "Stale"
