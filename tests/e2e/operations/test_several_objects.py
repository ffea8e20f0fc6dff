"""One request about several objects: in order, and no further than the first that fails."""

from typing import Any

import pytest

from tests.support.cases.rollouts import RESTARTED_AT
from tests.support.cluster.audit_trail import AuditTrail
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.objects.workloads import workload

REQUEST = "do-them"
RESTART_THREE = "kubectl rollout restart deployment/c deployment/a deployment/b"
NOWHERE = {"nodeSelector": {"no": "such-node"}}


def grouped(name: str, group: str = "one", **spec: Any) -> JsonObject:
    """A Deployment that a selector can find."""
    body = workload("Deployment", name, **spec)
    body["metadata"]["labels"]["group"] = group
    return body


def is_restarted(team: Team, name: str) -> bool:
    template = team.get("Deployment", name)["spec"]["template"]["metadata"]
    return RESTARTED_AT in (template.get("annotations") or {})


def outcomes(status: JsonObject) -> list[tuple[str, str]]:
    targets = (step["target"] for step in status["plan"]["steps"])
    states = {each["step"]: each["state"] for each in status["progress"]["steps"]}
    return [(f"{t['kind']}/{t['name']}", states.get(at, "NotRun")) for at, t in enumerate(targets)]


def test_several_objects_are_changed_in_the_order_of_the_request(
    team: Team, audit: AuditTrail
) -> None:
    team.add(*(grouped(name) for name in "abc"))
    status = team.executed(REQUEST, action=RESTART_THREE)
    assert status["phase"] == "Succeeded", status["message"]
    assert outcomes(status) == [(f"Deployment/{name}", "Succeeded") for name in "cab"]
    asked = [a for a in audit.by_operator(f"{team.namespace}/deployments") if a.verb != "get"]
    effects = [a for a in asked if a.verb == "patch" and "dryRun" not in a.uri]
    assert [a.uri.partition("?")[0][-1] for a in effects] == ["c", "a", "b"]
    # Each step was verified before the next began.
    watched = [a.verb for a in asked if "dryRun" not in a.uri]
    assert watched == ["list", *["patch", "watch"] * 3, "list"]
    assert "undo" not in status


@pytest.mark.extended
def test_a_failed_step_stops_the_rest_and_the_status_lists_what_ran(team: Team) -> None:
    stuck = grouped("a", progressDeadlineSeconds=1)
    stuck["spec"]["template"]["spec"] |= NOWHERE
    team.add(grouped("c"), grouped("b"))
    team.create(stuck)
    status = team.executed(REQUEST, action=RESTART_THREE)
    assert status["phase"] == "Failed"
    assert condition(status, "Verified")["reason"] == "Degraded"
    assert outcomes(status) == [
        ("Deployment/c", "Succeeded"),
        ("Deployment/a", "Failed"),
        ("Deployment/b", "NotRun"),
    ]
    assert "Steps 1 and 2 are still in place." in status["result"]["note"]["state"]
    assert "step 3 did not run" in status["result"]["note"]["happened"].lower()
    assert {name: is_restarted(team, name) for name in "abc"} == {"a": True, "b": False, "c": True}


def test_a_deleted_target_fails_the_request_before_its_first_write(team: Team) -> None:
    team.add(*(grouped(name) for name in "abc"))
    team.propose(REQUEST, action=RESTART_THREE)
    team.planned(REQUEST)
    team.delete("Deployment", "a")
    team.approve(REQUEST)
    status = team.ended(REQUEST)
    assert status["phase"] == "Failed"
    assert condition(status, "Planned")["reason"] == "TargetNotFound"
    assert not any(is_restarted(team, name) for name in "bc")


@pytest.mark.extended
def test_a_target_that_changed_before_the_first_step_makes_the_plan_stale(
    team: Team,
) -> None:
    team.add(*(grouped(name) for name in "abc"))
    team.propose(REQUEST, action="kubectl scale deployment/a deployment/b --replicas=2")
    team.planned(REQUEST)
    team.patch("Deployment", "a", {"spec": {"replicas": 3}})
    team.approve(REQUEST)
    team.planned(REQUEST, revision=2)
    team.approve(REQUEST)
    assert team.ended(REQUEST)["phase"] == "Succeeded"


def test_a_selector_means_the_objects_that_were_there_when_it_was_planned(team: Team) -> None:
    team.add(grouped("a"), grouped("b"), grouped("other", group="two"))
    team.propose(REQUEST, action="kubectl rollout restart deployment -l group=one")
    status = team.planned(REQUEST)
    named = [step["target"]["name"] for step in status["plan"]["steps"]]
    assert named == ["a", "b"]
    team.add(grouped("late"))
    team.approve(REQUEST)
    assert team.ended(REQUEST)["phase"] == "Succeeded"
    restarted = {name for name in ("a", "b", "late", "other") if is_restarted(team, name)}
    assert restarted == {"a", "b"}


def test_a_selector_without_matches_ends_planning_with_the_reason(team: Team) -> None:
    team.propose(REQUEST, action="kubectl rollout restart deployment -l group=none")
    planned = condition(team.ended(REQUEST), "Planned")
    assert planned["reason"] == "TargetNotFound"
    assert "group=none" in planned["message"]


@pytest.mark.extended
def test_each_step_has_its_own_undo(team: Team) -> None:
    team.add(workload("Deployment", "one"), workload("Deployment", "two"))
    team.patch("Deployment", "two", {"spec": {"replicas": 3}})
    target = {"kind": "Deployment"}
    status = team.executed(
        REQUEST,
        operation={
            "type": "Patch",
            "targets": [{**target, "name": "one"}, {**target, "name": "two"}],
            "patch": {"type": "merge", "patch": '{"spec": {"replicas": 2}}'},
        },
    )
    assert status["phase"] == "Succeeded", status["message"]
    for number, step in enumerate(status["plan"]["steps"]):
        assert team.executed(f"undo-{number}", operation=step["undo"])["phase"] == "Succeeded"
    assert [team.get("Deployment", name)["spec"]["replicas"] for name in ("one", "two")] == [1, 3]
