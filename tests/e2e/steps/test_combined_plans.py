"""Each step is planned as the earlier ones leave its target, and the plan is assessed as a whole."""

import json

import pytest

from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.steps import env_of, planned_steps, steps
from tests.support.objects.workloads import autoscaler, config_map, disruption_budget, pod, workload


def kubectl(*commands, **spec):
    return steps(*(f"kubectl {command}" for command in commands), **spec)


def apply(manifest):
    parameters = {"manifest": json.dumps(manifest), "clientSide": True}
    return {"operation": {"type": "Apply", "apply": parameters}}


def dry_run(team, name, *commands, **spec):
    team.propose(name, **kubectl(*commands, dryRun=True, **spec))
    return team.ended(name)


def succeeds(team, **spec):
    status = team.executed("repair", **spec)
    assert (status["phase"], status["plan"]["revision"]) == ("Succeeded", 1), status["message"]
    return status


def test_a_step_is_validated_against_what_the_earlier_ones_leave(team):
    web = workload("Deployment")
    web["spec"]["template"]["spec"]["containers"][0]["resources"] = {"limits": {"memory": "1Gi"}}
    team.add(web)
    memory = "set resources deployment/web --{}=memory={}".format
    valid = dry_run(team, "valid", memory("limits", "4Gi"), memory("requests", "2Gi"))
    invalid = dry_run(team, "invalid", memory("limits", "600Mi"), memory("requests", "800Mi"))
    assert len(planned_steps(valid)) == 2
    assert "plan" not in invalid
    assert "memory limit" in invalid["message"]


def test_a_selector_sees_the_labels_of_earlier_steps(team):
    team.add(pod("kept"), pod("marked"))
    relabel = ("label pod kept app-", "label pod marked app=kept --overwrite")
    status = dry_run(team, "plan", *relabel, "delete pods -l app=kept")
    assert [step["target"]["name"] for step in planned_steps(status)[2:]] == ["marked"]


def test_a_later_step_changes_an_object_that_an_earlier_one_creates(team):
    later = kubectl("set env deployment/web A=1", "scale deployment/web --replicas=2")["steps"]
    status = succeeds(team, steps=[apply(workload("Deployment")), *later])
    assert env_of(team.get("Deployment", "web")) == {"A": "1"}
    assert "Step 2 is not validated" in status["plan"]["warnings"][0]


def test_an_object_is_deleted_and_created_again_with_an_immutable_field(team):
    team.create(config_map(pool="5") | {"immutable": True})
    delete = {"action": "kubectl delete configmap/settings"}
    status = succeeds(team, steps=[delete, apply(config_map(pool="9"))])
    assert team.get("ConfigMap", "settings")["data"] == {"pool": "9"}
    assert "undo" not in planned_steps(status)[1]  # It would leave no object at all.


def test_two_steps_change_hidden_values_of_one_config_map(team):
    team.create(config_map(pool="5", mode="safe"))
    patch = """patch configmap/settings -p '{{"data": {{"{}": "9"}}}}'""".format
    succeeds(team, **kubectl(patch("pool"), patch("mode")))
    assert team.get("ConfigMap", "settings")["data"] == {"pool": "9", "mode": "9"}


@pytest.mark.extended
def test_a_rollout_is_undone_after_a_scale_but_not_after_a_new_template(team):
    team.add(workload("Deployment"))
    team.kubectl("set", "env", "deployment/web", "A=1")
    team.settled()
    undo = "rollout undo deployment/web"
    rejected = dry_run(team, "rejected", "set env deployment/web A=2", undo)
    assert "an earlier step creates a revision" in rejected["message"]
    succeeds(team, **kubectl("scale deployment/web --replicas=2", undo))
    assert env_of(team.get("Deployment", "web")) == {}


def test_splitting_a_change_does_not_lower_its_risk_or_impact(team):
    budget = disruption_budget("web")
    budget["spec"]["minAvailable"] = 4
    team.add(workload("Deployment", replicas=6), budget)
    team.becomes(
        "PodDisruptionBudget", "web", lambda b: b["status"].get("currentHealthy") == 6, "to count"
    )
    scale = "scale deployment/web --replicas={}".format

    def assessed(name, *commands, **spec):
        status = dry_run(team, name, *commands, **spec)
        return status["riskLevel"], status["plan"]["blastRadius"]

    down = assessed("down", scale(2))
    assert assessed("down-twice", scale(4), scale(2)) == down
    assert down[1]["disruptionBudgets"]
    assert assessed("up-twice", scale(59), scale(580))[0] == assessed("up", scale(580))[0] == "high"
    names = " ".join(live["metadata"]["name"] for live in team.every("Pod")[:3])
    deletions = (f"delete pod {names}", "rollout restart deployment/web")
    assert assessed("at-once", *deletions, verify={"enabled": False})[1]["disruptionBudgets"]
    assert not assessed("in-turn", *deletions)[1]["disruptionBudgets"]
    between = assessed("between", scale(0), "set env deployment/web A=1", scale(6))
    assert "unknown" not in between[1]


@pytest.mark.extended
def test_the_pods_that_use_a_config_map_are_observed(team):
    web = workload("Deployment")
    pod = web["spec"]["template"]["spec"]
    pod["volumes"] = [{"name": "c", "configMap": {"name": "settings"}}]
    pod["containers"][0]["volumeMounts"] = [{"name": "c", "mountPath": "/etc/web"}]
    team.add(config_map(), web)
    patch = """patch configmap/settings -p '{"data": {"new": "1"}}'"""
    team.propose("repair", **kubectl(patch, observeFor="2m"))
    team.planned("repair")
    team.approve("repair")
    team.when("repair", lambda status: status.get("progress", {}).get("observedSince"))
    state = {"waiting": {"reason": "CrashLoopBackOff"}}
    container = {"name": "main", "image": "web", "imageID": "", "ready": False, "restartCount": 3}
    crashing = {"status": {"containerStatuses": [container | {"state": state}]}}
    crashing["status"]["conditions"] = [{"type": "Ready", "status": "False"}]
    name = team.every("Pod")[0]["metadata"]["name"]
    team.patch("Pod", name, crashing, sub="status")
    team.when("repair", lambda status: "to recover" in status["message"])
    team.delete("Pod", name)  # A simulated container does not restart.
    assert team.ended("repair")["progress"]["rollback"][0]["state"] == "Succeeded"


@pytest.mark.usefixtures("cluster_wide_roles")
def test_two_objects_are_not_approved_automatically_under_a_limit_of_one(team):
    team.add(workload("Deployment"), workload("Deployment", "api"))
    apply_policy(team, autoApprove={"riskAtMost": "high", "limitPerHour": 1})
    try:
        team.propose("two", action="kubectl rollout restart deployment/web deployment/api")
        assert team.planned("two")["phase"] == "Pending"
        assert "it changes 2 objects" in People(team).run("alice", "explain", "two").out
        team.propose("one", **kubectl("set env deployment/web A=1", "set env deployment/web B=1"))
        assert team.ended("one")["phase"] == "Succeeded"
    finally:
        delete_policies(team)


def test_the_warning_about_an_autoscaler_has_the_bounds_that_the_steps_leave(team):
    scaler = autoscaler("web", 1, 2)
    scaler["spec"]["scaleTargetRef"]["name"] = "web"
    team.add(workload("Deployment"), scaler)
    widen = """patch hpa/web -p '{"spec": {"maxReplicas": 10}}'"""
    status = dry_run(team, "plan", widen, "scale deployment/web --replicas=6")
    assert "keeps 1 to 10 replicas" in status["plan"]["warnings"][0]
    team.clean_up()
