"""One approval for several steps, and for their rollback."""

import json
from datetime import datetime

import pytest

from tests.support.cluster.policies import apply_policy
from tests.support.cluster.steps import changes, env_of, planned_steps, states, steps
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.eventually import is_rolled_out
from tests.support.objects.workloads import config_map, workload

DOWN, UP = (f"kubectl scale deployment/web --replicas={each}" for each in (0, 2))
QUEUE = "kubectl set env deployment/web QUEUE=orders"
_STUCK = {"progressDeadlineSeconds": 1, "template": {"spec": {"nodeSelector": {"no": "node"}}}}
FAILS = f"kubectl patch deployment/web -p '{json.dumps({'spec': _STUCK})}'"
"""Its rollout fails by itself, so the other steps need no short timeout."""
ROLLBACK = {"rollbackOnFailure": True, "observeFor": "0s"}


def spec(team: Team) -> JsonObject:
    return team.get("Deployment", "web")["spec"]


def env(team: Team) -> dict[str, str]:
    return env_of(team.get("Deployment", "web"))


def observed(team: Team, name: str, **fields: object) -> None:
    """Propose and approve a request, and wait until its observation has started."""
    team.propose(name, **fields)
    team.planned(name)
    team.approve(name)
    observed_since(team, name)


def observed_since(team: Team, name: str) -> datetime:
    status = team.when(
        name, lambda now: "result" in now or "observedSince" in now.get("progress", {})
    )
    return datetime.fromisoformat(status["progress"]["observedSince"])


@pytest.mark.extended
@pytest.mark.oldest
def test_scale_down_change_and_scale_up(web: Team) -> None:
    patch = """kubectl patch deployment/web -p '{"spec":{"replicas":1,"minReadySeconds":0}}'"""
    web.propose("fix", **steps(DOWN, QUEUE, UP, patch))
    status = web.planned("fix")
    assert changes(status) == [[("1", "0")], [(None, "orders")], [("0", "2")], [("2", "1")]]
    assert (status["riskLevel"], status["operation"]) == ("high", "Steps")
    web.approve("fix")
    status = web.ended("fix")
    assert status["phase"] == "Succeeded", status["message"]
    assert states(status) == [(each, "Succeeded") for each in range(4)]
    assert condition(status, "Verified")["status"] == "True"
    assert (spec(web)["replicas"], env(web)) == (1, {"QUEUE": "orders"})


def test_change_a_config_map_and_restart(web: Team) -> None:
    web.create(config_map(mode="old"))
    patch = """kubectl patch configmap/settings -p '{"data":{"mode":"new"}}'"""
    status = web.executed("fix", **steps(patch, "kubectl rollout restart deployment/web"))
    assert status["phase"] == "Succeeded", status["message"]
    assert web.get("ConfigMap", "settings")["data"] == {"mode": "new"}
    assert web.revisions() == 2


def test_a_failure_stops_the_rest(web: Team) -> None:
    status = web.executed("fix", **steps(QUEUE, FAILS, UP, rollbackOnFailure=False))
    assert status["phase"] == "Failed"
    assert states(status) == [(0, "Succeeded"), (1, "Failed")]
    assert (spec(web)["replicas"], env(web)) == (1, {"QUEUE": "orders"})


@pytest.mark.core
@pytest.mark.oldest
def test_a_failure_rolls_back_without_a_second_approval(web: Team) -> None:
    before = spec(web)
    create = {
        "type": "Apply",
        "apply": {"manifest": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: new}"},
    }
    probe = """kubectl patch deploy/web -p '{"spec":{"template":{"spec":{"containers":[{"name":"main","args":["x"]}]}}}}'"""
    fields = steps(UP, QUEUE, probe, FAILS, **ROLLBACK)
    fields["steps"].insert(0, {"operation": create})
    status = web.executed("fix", **fields)
    assert [each["summary"] for each in planned_steps(status) if "rollback" not in each] == []
    assert status["phase"] == "Failed"
    assert states(status, "rollback") == [(each, "Succeeded") for each in (4, 3, 2, 1, 0)], status
    assert "the change was rolled back" in status["message"].lower()
    assert spec(web) == before
    assert web.find("ConfigMap", "new") is None


def test_a_rollback_leaves_a_later_change_alone(web: Team) -> None:
    """The revert of the first step triggers the rollback."""
    image = "kubectl set image deployment/web main=example/web:2"
    observed(web, "fix", **steps(UP, QUEUE, image, observeFor="2m"))
    web.kubectl("set", "env", "deployment/web", "QUEUE=mine")
    web.kubectl("scale", "deployment/web", "--replicas=1")
    status = web.ended("fix")
    assert states(status, "rollback") == [(2, "Succeeded"), (1, "Failed"), (0, "Succeeded")], status
    assert "Another writer has overwritten" in status["message"]
    assert "step 3 was rolled back" in status["message"].lower()
    assert (spec(web)["replicas"], env(web)) == (1, {"QUEUE": "mine"})


@pytest.mark.extended
def test_a_user_who_scales_to_zero_during_the_observation_keeps_that(web: Team) -> None:
    """Zero is the value that the first step has set, but not the one from before the request."""
    observed(web, "fix", **steps(DOWN, QUEUE, UP, rollbackOnFailure=True, observeFor="15s"))
    web.kubectl("scale", "deployment/web", "--replicas=0")
    status = web.ended("fix")
    assert (status["phase"], condition(status, "Verified")) == ("Succeeded", {})
    assert [each.get("verified") for each in status["progress"]["steps"]] == [None] * 3
    assert (spec(web)["replicas"], env(web)) == (0, {"QUEUE": "orders"})


@pytest.mark.extended
def test_an_autoscaler_or_a_later_release_triggers_no_rollback(team: Team) -> None:
    """The pods that they add are not available when the observation ends."""
    team.add(workload("Deployment", "scaled"), workload("Deployment", "released"))
    for name in ("scaled", "released"):
        action = f"kubectl set env deployment/{name} QUEUE=orders"
        team.propose(name, **steps(action, rollbackOnFailure=True, observeFor="20s"))
    for name in ("scaled", "released"):
        team.planned(name)
        team.approve(name)
    for name in ("scaled", "released"):
        observed_since(team, name)
    quota = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "full"}}
    team.create({**quota, "spec": {"hard": {"pods": "2"}}})
    team.becomes("ResourceQuota", "full", lambda live: live["status"].get("used"), "to count")
    team.patch("Deployment", "scaled", {"spec": {"replicas": 3}}, sub="scale", manager="autoscaler")
    team.kubectl("set", "image", "deployment/released", "main=example/web:2")
    for name in ("scaled", "released"):
        status, live = team.ended(name), team.get("Deployment", name)
        assert (status["phase"], env_of(live)) == ("Succeeded", {"QUEUE": "orders"}), status
        assert condition(status, "Verified") == {}
        assert not is_rolled_out(live)


def test_a_later_step_that_is_stale_needs_a_new_approval_before_anything_runs(web: Team) -> None:
    web.deploy("db", replicas=1)
    web.propose("fix", **steps(QUEUE, "kubectl scale deployment/db --replicas=2"))
    web.planned("fix")
    web.patch("Deployment", "db", {"spec": {"replicas": 3}})
    web.approve("fix")
    assert changes(web.planned("fix", revision=2))[1] == [("3", "2")]
    assert env(web) == {}


def test_steps_that_cannot_be_planned_are_rejected(web: Team) -> None:
    web.create(config_map())
    pod = web.every("Pod")[0]["metadata"]["name"]
    restart, delete = "kubectl rollout restart deployment/web", f"kubectl delete pod/{pod}"
    rejected = {
        "replaces": (restart, delete),
        "deletes": (delete, f"kubectl label pod/{pod} a=b"),
        "restarts": (restart, restart),
        "changes": ("kubectl label configmap/settings a=b", "kubectl delete configmap/settings"),
    }
    for name, actions in rejected.items():
        web.propose(name, **steps(*actions))
    for name in rejected:
        status = web.ended(name)
        assert condition(status, "Planned")["reason"] == "Unsupported"
        assert status["message"].startswith("Action 2: ")
        assert f"an earlier step {name}" in status["message"]


@pytest.mark.extended
def test_a_policy_adds_the_rollback_also_to_a_plan_that_is_waiting(web: Team) -> None:
    web.propose("fix", action=FAILS)
    first = web.planned("fix")["plan"]
    assert "rollbackRequired" not in first["safeguards"]
    apply_policy(web, rollbackOnFailure=True, observeFor="1s")
    plan = web.planned("fix", revision=2)["plan"]
    assert plan["safeguards"] == {"rollback": True, "rollbackRequired": True, "observeSeconds": 1}
    web.approve("fix")
    assert states(web.ended("fix"), "rollback") == [(0, "Succeeded")]
    assert "nodeSelector" not in spec(web)["template"]["spec"]
    status = web.executed("good", action=UP)
    assert (status["phase"], status["plan"]["revision"]) == ("Succeeded", 1)
    assert "Observed for 1s" in status["progress"]["observation"]
