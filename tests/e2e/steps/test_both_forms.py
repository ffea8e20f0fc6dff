"""An action ends in the same way in ``spec.action`` and in ``spec.steps``."""

import pytest

from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.steps import steps
from tests.support.cluster.team import Team, condition
from tests.support.objects.workloads import workload

BOTH = "kubectl scale deployment/web deployment/db --replicas=2"


def approve(team: Team, name: str, **spec) -> None:
    team.propose(name, **spec)
    team.planned(name)
    team.approve(name)


def has_reason(kind: str, reason: str):
    return lambda status: condition(status, kind).get("reason") == reason


def replicas(team: Team, *names: str) -> list[int]:
    return [team.get("Deployment", name)["spec"]["replicas"] for name in names]


@pytest.mark.extended
def test_an_autoscaler_that_restores_the_replicas_fails_the_request(team: Team) -> None:
    specs = {
        "plain": lambda action: {"action": action},
        "guarded": lambda action: steps(action, rollbackOnFailure=True),
    }
    for name, spec in specs.items():
        team.add(workload("Deployment", name))
        team.kubectl("autoscale", "deployment", name, "--min=1", "--max=10")
        approve(team, name, **spec(f"kubectl scale deployment/{name} --replicas=2"))
        team.when(name, has_reason("Verified", "Observing"), "to be observed")
        back = {"spec": {"replicas": 1}}
        team.patch("Deployment", name, back, sub="scale", manager="kube-controller-manager")
        status = team.ended(name)
        assert (status["phase"], condition(status, "Verified")["reason"]) == (
            "Failed",
            "Superseded",
        )
        assert not status.get("progress", {}).get("rollback")


@pytest.mark.parametrize("spec", [{"action": BOTH}, steps(BOTH)], ids=["action", "steps"])
def test_the_emergency_stop_holds_the_next_step_until_it_is_lifted(team: Team, spec) -> None:
    team.add(workload("Deployment", "web"), workload("Deployment", "db"))
    team.patch("Deployment", "web", {"spec": {"minReadySeconds": 500}})  # Step 1 has to wait.
    team.becomes(
        "Deployment", "web", lambda live: not live["status"].get("availableReplicas"), "to wait"
    )
    approve(team, "fix", **spec)
    team.when("fix", lambda status: status["phase"] == "Executing")
    policy = apply_policy(team, suspend=True, suspendMessage="Incident 42.")
    team.patch("Deployment", "web", {"spec": {"minReadySeconds": 0}})
    status = team.when("fix", has_reason("Executed", "Suspended"), "to be suspended")
    assert status["message"] == (
        f"Applied: step 1. Waiting before step 2. Suspended by policy {policy}: Incident 42."
    )
    assert (replicas(team, "web", "db"), "progress" in status) == ([2, 1], True)
    team.assert_event("fix", "Suspended")
    delete_policies(team)
    assert (team.ended("fix")["phase"], replicas(team, "web", "db")) == ("Succeeded", [2, 2])


@pytest.mark.extended
@pytest.mark.parametrize("spec", [{"action": BOTH}, steps(BOTH)], ids=["action", "steps"])
def test_the_undo_is_offered_while_something_is_left_to_undo(team: Team, spec) -> None:
    team.add(workload("Deployment", "web"), workload("Deployment", "db"))
    users = People(team)
    assert team.executed("fix", **spec)["phase"] == "Succeeded"
    assert "countersign undo fix" in users.run("agent", "show", "fix").out
    assert "countersign undo fix" not in users.run("eve", "show", "fix").out  # A viewer.
    assert users.run("agent", "undo", "fix", "--name=back").status == 0
    team.planned("back")
    team.approve("back")
    team.when("fix", lambda status: status.get("undoneBy"), "to be undone")
    assert "countersign undo fix" not in users.run("agent", "show", "fix").out
    assert "already undone by back" in users.run("agent", "undo", "fix").err


def test_kubectl_can_wait_for_a_request_that_is_canceled_while_it_is_verified(team: Team) -> None:
    team.add(workload("Deployment", "web"))
    team.patch("Deployment", "web", {"spec": {"minReadySeconds": 500}})
    approve(team, "fix", action="kubectl scale deployment/web --replicas=2")
    team.when("fix", has_reason("Verified", "Verifying"), "to be verified")
    team.patch("ApprovalRequest", "fix", {"spec": {"cancelled": True}})
    team.ended("fix")
    team.kubectl("wait", "approval/fix", "--for=condition=Finished", "--timeout=0")
