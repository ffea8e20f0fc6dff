"""What a pipeline does with the objects and fields that its files no longer have."""

import json
from copy import deepcopy

import pytest

from tests.support.cluster.pipeline import (
    answer_until_end,
    approvable,
    ended,
    label_as_released,
    run_pipeline,
    started_pipeline,
)
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.steps import env_of
from tests.support.cluster.team import temporary_team
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, cron_job, workload


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        yield team
        delete_policies(team)


@pytest.fixture
def without_cron_job(team, tmp_path):
    """A pipeline has released a CronJob, which its files now lack."""
    said = run_pipeline(team, tmp_path, workload("Deployment"), cron_job(), config_map())
    assert said.status == 0, said
    (tmp_path / "release/CronJob.json").unlink()


def text_of(said):
    return " ".join(f"{said.out} {said.err}".split())


@pytest.mark.extended
@pytest.mark.parametrize("options", [(), ("--server-side",)], ids=["Helm 3", "Helm 4"])
def test_the_first_run_after_helm_removes_its_fields_and_ends_its_warnings(team, tmp_path, options):
    web = workload("Deployment")
    of_helm = deepcopy(web)
    of_helm["spec"]["template"]["spec"]["containers"][0]["env"] = [{"name": "DEBUG", "value": "1"}]
    for body in (config_map(a="1", b="2"), of_helm):
        body["metadata"]["labels"] = {"app.kubernetes.io/managed-by": "Helm", "tier": "old"}
        body["metadata"]["annotations"] = {"meta.helm.sh/release-name": "shop"}
        verb = "apply" if options else "create"
        team.kubectl(verb, *options, "--field-manager=helm", "-f", "-", input=json.dumps(body))
    team.kubectl("set", "env", "deployment/web", "HOTFIX=on")
    team.settled()
    said = run_pipeline(team, tmp_path, config_map(a="1"), web)
    assert (said.status, "Helm manages" in said.err) == (0, False), said
    assert team.get("Deployment", "web")["metadata"]["labels"] == {
        "app": "web",
        "app.kubernetes.io/managed-by": "Helm",
        "countersign.dev/release": "web",
    }
    assert env_of(team.get("Deployment", "web")) == {"HOTFIX": "on"}
    assert team.get("ConfigMap", "settings")["data"] == {"a": "1"}
    assert text_of(said).count("Needs 1") == 1, said
    team.propose("hotfix", action="kubectl set image deployment/web main=example/web:9")
    assert "Helm" not in str(team.planned("hotfix")["plan"].get("notices"))


@pytest.mark.usefixtures("without_cron_job")
def test_a_deletion_needs_an_approver_and_is_proposed_until_one_answers(team, tmp_path):
    (tmp_path / "release/ConfigMap.json").unlink()
    apply_policy(team, autoApprove={"riskAtMost": "high"})
    late = run_pipeline(team, tmp_path, approves=False, expires="3s")
    assert (late.status, "helm.sh/resource-policy=keep" in late.err) == (1, True), late
    assert team.find("CronJob", "report")

    said = run_pipeline(team, tmp_path)
    assert (said.status, team.find("CronJob", "report")) == (0, None), said
    assert team.find("ConfigMap", "settings")


@pytest.mark.extended
def test_a_workload_that_goes_with_its_key_is_not_restarted_first(team, tmp_path):
    web, worker = workload("Deployment"), workload("StatefulSet", "worker")
    reference = {"configMapKeyRef": {"name": "settings", "key": "QUEUE"}}
    [container] = worker["spec"]["template"]["spec"]["containers"]
    container["env"] = [{"name": "QUEUE", "valueFrom": reference}]
    assert run_pipeline(team, tmp_path, config_map(QUEUE="a", B="b"), web, worker).status == 0
    (tmp_path / "release/StatefulSet.json").unlink()
    said = run_pipeline(team, tmp_path, config_map(B="b"))
    assert (said.status, "Added" in said.err) == (0, False), said
    assert team.find("StatefulSet", "worker") is None
    assert run_pipeline(team, tmp_path, approves=False).status == 0


@pytest.mark.extended
@pytest.mark.usefixtures("without_cron_job")
def test_a_denied_deletion_is_green_and_remembered(team, tmp_path):
    def deny(name):
        assert People(team).run("alice", "deny", name, "-m", "We need it.", "--yes").status == 0

    with started_pipeline(team, tmp_path) as run:
        answer_until_end(team, run, deny)
        said = ended(run)
    assert (said.status, "so its objects stay" in text_of(said)) == (0, True), said
    again = run_pipeline(team, tmp_path, approves=False)
    assert (again.status, "an approver has denied" in text_of(again)) == (0, True), again
    assert team.find("CronJob", "report")


@pytest.mark.extended
@pytest.mark.usefixtures("without_cron_job")
def test_a_run_that_has_the_object_again_cancels_its_deletion(team, tmp_path):
    with started_pipeline(team, tmp_path):
        [name] = eventually(lambda: approvable(team), what="the deletion")
        team.when(name, lambda status: "missingSignatures" in status, "to wait for approvers")
    said = run_pipeline(team, tmp_path, cron_job(), approves=False)
    assert (said.status, team.ended(name)["phase"]) == (0, "Cancelled"), said


@pytest.mark.usefixtures("without_cron_job")
def test_a_requester_who_cannot_view_deletes_only_what_exists(team, tmp_path):
    team.delete("RoleBinding", "test-users-view")
    eventually(lambda: not team.by("agent").may("get", "pods", namespace=team.namespace), what="it")
    team.delete("CronJob", "report")
    said = run_pipeline(team, tmp_path, approves=False)
    assert (said.status, "no longer have" in text_of(said)) == (0, False), said
    team.create(cron_job())
    label_as_released(team, cron_job())
    said = run_pipeline(team, tmp_path)
    assert (said.status, team.find("CronJob", "report")) == (0, None), said
