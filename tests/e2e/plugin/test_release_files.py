"""What becomes of the labels, Jobs and service accounts in the files of a release."""

import json

import pytest

from tests.support.cluster.plugin import People
from tests.support.cluster.team import temporary_team
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, workload

SERVICE = {
    "apiVersion": "v1",
    "kind": "Service",
    "metadata": {"name": "web"},
    "spec": {"ports": [{"port": 80}]},
}


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        yield team


@pytest.fixture
def file(tmp_path):
    def file(name, *objects):
        (tmp_path / name).write_text("\n---\n".join(map(json.dumps, objects)))
        return str(tmp_path / name)

    return file


def propose(team, name, *arguments):
    return People(team).run("agent", "propose", *arguments, "--name", name)


def job(image):
    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": image}]}
    about = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "migrate"}}
    return about | {"spec": {"backoffLimit": 0, "template": {"spec": pod}}}


def test_only_a_change_of_labels_has_the_risk_of_labeling(team, file):
    team.create(SERVICE)
    for name, metadata, risk in (
        ("labels", {"labels": {"team": "shop"}}, "medium"),
        ("both", {"labels": {"team": "shop"}, "annotations": {"internal": "false"}}, "high"),
    ):
        changed = SERVICE | {"metadata": {"name": "web", **metadata}}
        assert propose(team, name, "-f", file("service.yaml", changed)).status == 0
        assert team.planned(name)["riskLevel"] == risk


def test_a_service_account_stays_if_it_changes_or_cannot_be_read(team, file):
    account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "web"}}
    team.create(account)

    def is_proposed(name, account):
        propose(team, name, "-f", file("all.yaml", account, config_map()), "-o", "name")
        return "ServiceAccount" in team.request(name)["spec"]["operation"]["apply"]["manifest"]

    assert is_proposed("changed", account | {"automountServiceAccountToken": True})
    assert is_proposed("new", account | {"metadata": {"name": "other"}})
    assert not is_proposed("same", account)
    team.delete("RoleBinding", "test-users-view")
    eventually(
        lambda: not team.by("agent").may("get", "serviceaccounts", namespace=team.namespace),
        what="the role to be gone",
    )
    assert is_proposed("unreadable", account)


@pytest.mark.extended
def test_a_finished_migration_is_no_reason_for_an_undo(team, file):
    team.add(web := workload("Deployment"))
    team.settled()
    web["spec"]["template"]["spec"]["nodeSelector"] = {"pool": "missing"}
    files = (file("migrate.yaml", job("example/passes")), file("web.yaml", web))
    commands = " && ".join(f"kubectl apply -f {name}" for name in files)
    propose(team, "release", commands, "--rollback-on-failure", "--verify-timeout", "10s")
    team.approve("release")
    message = team.ended("release", recorded=False)["message"]
    assert "nodeSelector" not in team.get("Deployment", "web")["spec"]["template"]["spec"]
    assert ("Job migrate" in message, "undo" in message) == (True, False), message


def test_a_job_whose_pod_kubernetes_has_deleted_says_that_its_log_is_gone(team, file):
    failing = job("example/web:1")
    failing["spec"]["template"]["spec"] |= {"restartPolicy": "OnFailure", "schedulerName": "none"}
    propose(team, "migrate", "-f", file("job.yaml", failing))
    team.approve("migrate")
    [pod] = eventually(lambda: team.every("Pod"), what="the Job's pod")
    crashed = {"name": "main", "image": "x", "imageID": "x", "ready": False, "restartCount": 1}
    patch = json.dumps({"status": {"phase": "Running", "containerStatuses": [crashed]}})
    team.kubectl("patch", "pod", pod["metadata"]["name"], "--subresource=status", "-p", patch)
    assert "its log is gone" in team.ended("migrate", recorded=False)["message"]


def test_a_job_that_was_created_again_is_not_called_deleted(team, file):
    team.create(job("example/passes"))
    failing = file("job.yaml", job("example/fails"))
    propose(team, "migrate", f"kubectl delete job/migrate && kubectl apply -f {failing}")
    team.approve("migrate")
    message = team.ended("migrate", recorded=False)["message"]
    assert ("exit code 22" in message, "deleted" in message) == (True, False), message
