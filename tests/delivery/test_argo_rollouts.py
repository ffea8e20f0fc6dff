"""Approved requests steer the real controller of Argo Rollouts."""

import json
from itertools import count
from pathlib import Path

import pytest

from countersign.operations.objects.argo_rollout import API_VERSION, ArgoRollout
from countersign.schema.resources import PROTECTION_LABEL, WRITERS_ANNOTATION
from devcluster import Cluster, OperatorProcess
from devcluster.delivery import ROLLOUTS_ACCOUNT
from devcluster.system.processes import Process
from tests.support.cluster.pipeline import run_pipeline
from tests.support.cluster.results import evidence, health_and_change, step_report
from tests.support.cluster.steps import states, steps
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.eventually import eventually
from tests.support.services.argo_rollouts import paused_canary, reaches, release, rollout

PLUGIN = "kubectl argo rollouts"


@pytest.fixture
def team(cluster: Cluster, operator: OperatorProcess, rollouts_controller: Process) -> Team:
    """A namespace whose executor service account has only the role for Argo Rollouts."""
    rollouts_controller.check()
    team = Team.new(cluster, account="none")
    team.create(team.binding("RoleBinding", "countersign-can-argo-rollouts"))
    return team


def succeeds(team: Team, name: str, action: str) -> JsonObject:
    status = team.executed(name, action=action, verify={"timeout": "90s"})
    assert status["phase"] == "Succeeded", status["message"]
    return status


def images(team: Team) -> list[str]:
    running = [each for each in team.every("Pod") if "deletionTimestamp" not in each["metadata"]]
    return sorted(each["spec"]["containers"][0]["image"] for each in running)


def test_a_canary_in_a_protected_namespace_is_aborted_retried_and_promoted(team: Team) -> None:
    paused_canary(team)
    writer = f"user:system:serviceaccount:{':'.join(ROLLOUTS_ACCOUNT)}"
    metadata = {"labels": {PROTECTION_LABEL: "refuse"}, "annotations": {WRITERS_ANNOTATION: writer}}
    team.patch("Namespace", team.namespace, {"metadata": metadata})
    probe = ("create", "configmap", "--from-literal=a=b")
    names = (f"probe-{each}" for each in count())
    eventually(lambda: team.kubectl(*probe, next(names), check=False).returncode, what="protection")
    abort = {"status": {"abort": True}}
    answer = team.by("admin").merge("Rollout", team.namespace, "web", abort, sub="status")
    answer.refused(f"propose '{PLUGIN} abort web -n {team.namespace}'")

    status = succeeds(team, "abort", f"{PLUGIN} abort web")
    assert "at revision 2, step 2 of 4" in status["plan"]["summary"]
    assert status["plan"]["blastRadius"]["pods"] == 1
    assert images(team) == ["example/web:1"] * 2
    assert health_and_change(status) == (None, "Applied")

    succeeds(team, "retry", f"{PLUGIN} retry rollout web")
    assert images(team) == ["example/web:1", "example/web:2"]

    status = succeeds(team, "promote", f"{PLUGIN} promote web")
    assert "it waits at revision 2, step 3 of 4" in step_report(status)
    assert health_and_change(status) == ("Unknown", "Applied")

    status = succeeds(team, "full", f"{PLUGIN} promote web --full")
    assert health_and_change(status) == ("Healthy", "Applied")
    assert images(team) == ["example/web:2"] * 2


def test_an_approval_does_not_apply_to_a_later_step_or_revision(team: Team) -> None:
    paused_canary(team)
    team.propose("promote", action=f"{PLUGIN} promote web")
    team.planned("promote")
    team.patch("Rollout", "web", {"status": {"pauseConditions": None}}, sub="status")
    reaches(team, "Paused", currentStepIndex=2)
    team.approve("promote")
    assert "revision 2, step 3 of 4" in team.planned("promote", 2)["plan"]["summary"]
    release(team, "example/web:3")
    team.approve("promote")
    status = team.planned("promote", 3)
    assert "revision 3, step 2 of 4" in status["plan"]["summary"]
    assert status["phase"] == "Pending"
    assert team.get("Rollout", "web")["status"]["currentStepIndex"] == 1


def test_a_blue_green_update_is_promoted_and_another_rollout_restarted_as_steps(team: Team) -> None:
    ports = {"selector": {"app": "web"}, "ports": [{"port": 80}]}
    team.create({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": ports})
    strategy = {"blueGreen": {"activeService": "web", "autoPromotionEnabled": False}}
    team.create(rollout("web", strategy), rollout("api", {"canary": {"maxUnavailable": 2}}))
    reaches(team, "Healthy")
    reaches(team, "Healthy", "api")
    new = release(team, "example/web:2")["status"]["currentPodHash"]
    before = {each["metadata"]["uid"] for each in team.every("Pod", "app=api")}

    status = team.executed("both", **steps(f"{PLUGIN} promote web", f"{PLUGIN} restart api"))
    assert status["phase"] == "Succeeded", status["message"]
    assert [state for _, state in states(status)] == ["Succeeded"] * 2
    assert status["plan"]["blastRadius"]["allReplicas"] is True
    assert new in team.get("Service", "web")["spec"]["selector"].values()
    running = [p for p in team.every("Pod", "app=api") if "deletionTimestamp" not in p["metadata"]]
    assert len(running) == 2
    assert before.isdisjoint(each["metadata"]["uid"] for each in running)


def test_a_deployment_behind_a_workload_ref_is_planned_with_the_pods_of_the_rollout(
    team: Team,
) -> None:
    team.create(team.binding("RoleBinding", "countersign-can-rollouts"))
    team.deploy(replicas=0)
    body = rollout(workloadRef={"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"})
    del body["spec"]["template"]
    team.create(body)
    reaches(team, "Healthy")
    status = succeeds(team, "image", "kubectl set image deployment/web main=example/web:2")
    radius = status["plan"]["blastRadius"]
    assert radius["workloads"] == [f"Rollout {team.namespace}/web: 2 pods"]
    assert "unknown" not in radius
    assert "0 pods" not in status["plan"]["summary"]
    generation = str(team.get("Deployment", "web")["metadata"]["generation"])
    reaches(team, "Paused", workloadObservedGeneration=generation)
    succeeds(team, "abort", f"{PLUGIN} abort web")
    assert images(team) == ["example/web:1"] * 2


def test_commands_for_a_paused_rollout_take_effect_when_it_is_resumed(team: Team) -> None:
    def pause(value: bool) -> None:
        team.patch("Rollout", "web", {"spec": {"paused": value}})

    old, new = "example/web:1", "example/web:2"
    paused_canary(team)
    for words, before, after in (
        ("abort", [old, new], [old, old]),
        ("retry rollout", [old, old], [old, new]),
    ):
        pause(True)
        team.becomes("Rollout", "web", lambda live: ArgoRollout(live).is_observed, "to be seen")
        status = succeeds(team, words.split()[0], f"{PLUGIN} {words} web")
        assert "spec.paused" in status["plan"]["warnings"][0]
        assert (status["result"]["changed"], condition(status, "Verified")) == (True, {})
        assert images(team) == before
        pause(False)
        eventually(lambda after=after: images(team) == after, what=f"the effect of {words}")


def test_a_paused_rollout_is_restarted(team: Team) -> None:
    team.create(rollout())
    reaches(team, "Healthy")
    team.patch("Rollout", "web", {"spec": {"paused": True}})
    reaches(team, "Paused")
    status = succeeds(team, "restart", f"{PLUGIN} restart web")
    assert not status["plan"].get("warnings")
    assert condition(status, "Verified")["status"] == "True"


def test_a_restart_evicts_nothing_while_too_few_pods_are_available(team: Team) -> None:
    team.create(rollout(minReadySeconds=500))
    reaches(team, "Progressing", readyReplicas=2)
    before = {pod["metadata"]["uid"] for pod in team.every("Pod")}
    status = team.executed("restart", action=f"{PLUGIN} restart web", verify={"timeout": "10s"})
    assert "evicts none" in status["plan"]["warnings"][0]
    assert status["phase"] == "Failed"
    assert "0 of 2 replicas are available" in evidence(status)
    assert {pod["metadata"]["uid"] for pod in team.every("Pod")} == before


def test_the_pipeline_passes_only_with_a_promoted_canary(team: Team, tmp_path: Path) -> None:
    def with_image(image: str, *later: JsonObject) -> JsonObject:
        steps = [{"setWeight": 50}, {"pause": {"duration": "3s"}}, *later]
        body = rollout(strategy={"canary": {"steps": steps}})
        body["spec"]["template"]["spec"]["containers"][0]["image"] = image
        return body

    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "example/fails"}]}
    job = {"spec": {"backoffLimit": 0, "template": {"spec": pod}}}
    about = {"apiVersion": API_VERSION, "kind": "AnalysisTemplate", "metadata": {"name": "errors"}}
    template = {**about, "spec": {"metrics": [{"name": "errors", "provider": {"job": job}}]}}
    team.kubectl("create", "-f", "-", input=json.dumps(template))
    team.create(with_image("example/web:1"))
    reaches(team, "Healthy")

    good = run_pipeline(team, tmp_path, with_image("example/web:2"))
    assert (good.status, "Rollout web is healthy." in good.out) == (0, True), good
    assert images(team) == ["example/web:2"] * 2
    assert run_pipeline(team, tmp_path, approves=False).status == 0

    paused = run_pipeline(team, tmp_path, with_image("example/web:3", {"pause": {}}))
    assert (paused.status, "with 1 of 2 pods updated" in " ".join(paused.err.split())) == (1, True)

    analysis = {"analysis": {"templates": [{"templateName": "errors"}]}}
    bad = run_pipeline(team, tmp_path, with_image("example/web:4", analysis))
    assert (bad.status, "Rollout web is degraded." in bad.err) == (1, True), bad
    again = run_pipeline(team, tmp_path, approves=False)
    assert (again.status, again.out.splitlines()[0]) == (1, "Nothing to change.")
