"""Steps on nodes, Jobs and claims, and steps that depend on each other."""

import json
from collections.abc import Iterator

import pytest

from tests.support.cluster.steps import states, steps
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.objects.workloads import cron_job, node, on_node, pod, workload

CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
FORMATS = pytest.mark.parametrize("is_sequence", [False, True], ids=["format 2", "format 3"])


@pytest.fixture
def with_node(team: Team) -> Iterator[Team]:
    web = workload("Deployment")
    web["spec"]["template"]["spec"] |= on_node(team.node)
    team.add(team.binding("ClusterRoleBinding", "countersign-can-nodes"), node(team.node), web)
    yield team
    team.clean_up()


def succeeds(team: Team, name: str, **spec: object) -> JsonObject:
    status = team.executed(name, **spec)
    assert (status["phase"], status["plan"]["revision"]) == ("Succeeded", 1), status["message"]
    return status


@pytest.mark.extended
@pytest.mark.parametrize("first", ["cordon", "drain"])
def test_a_pod_is_replaced_between_a_cordon_and_an_uncordon(with_node: Team, first: str) -> None:
    team = with_node
    [old] = (each["metadata"]["name"] for each in team.every("Pod"))
    actions = [f"kubectl drain {team.node} --ignore-daemonsets"]
    if first == "cordon":
        actions = [f"kubectl cordon {team.node}", f"kubectl delete pod/{old}"]
    status = succeeds(team, "fix", **steps(*actions, f"kubectl uncordon {team.node}"))
    assert all(each["changed"] for each in status["progress"]["steps"])
    assert not team.get("Node", team.node)["spec"].get("unschedulable")
    assert team.find("Pod", old) is None


def test_two_steps_run_two_jobs_of_one_cron_job(team: Team) -> None:
    team.create(cron_job())
    run = {"operation": {"type": "RunJob", "target": {"kind": "CronJob", "name": "report"}}}
    status = succeeds(team, "twice", steps=[run, run])
    assert states(status) == [(0, "Succeeded"), (1, "Succeeded")]
    assert len(team.every("Job")) == 2


@pytest.mark.extended
def test_a_workload_is_deleted_after_two_steps_have_changed_it(web: Team) -> None:
    actions = ("scale deployment/web --replicas=0", "set env deploy/web A=b", "delete deploy/web")
    succeeds(web, "retire", **steps(*(f"kubectl {each}" for each in actions)))
    assert web.find("Deployment", "web") is None


def stateful_set(when_scaled: str) -> JsonObject:
    return workload(
        "StatefulSet",
        "db",
        replicas=0,
        volumeClaimTemplates=[{"metadata": {"name": "data"}, "spec": CLAIM}],
        persistentVolumeClaimRetentionPolicy={"whenScaled": when_scaled},
    )


def test_a_rollback_that_deletes_claims_is_critical_and_reports_so(team: Team) -> None:
    team.add(stateful_set("Delete"))
    scale = "kubectl scale statefulset/db --replicas=1"
    team.propose("plain", **steps(scale))
    team.propose("guarded", **steps(scale, rollbackOnFailure=True))
    assert team.planned("plain")["riskLevel"] != "critical"
    status = team.planned("guarded")
    assert status["riskLevel"] == "critical"
    claim = f"PersistentVolumeClaim {team.namespace}/data-db-0"
    assert f"The rollback of step 1 deletes the data of {claim}." in status["plan"]["warnings"]


def test_a_rollback_deletes_no_claims_that_the_plan_did_not_name(team: Team) -> None:
    """The claim has no volume, so the pod does not start."""
    team.add(stateful_set("Retain"))
    scale = "kubectl scale statefulset/db --replicas=1"
    team.propose("fix", **steps(scale, rollbackOnFailure=True))
    team.planned("fix")
    team.approve("fix")
    team.becomes("StatefulSet", "db", lambda live: live["spec"]["replicas"], "to be scaled")
    policy = {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}
    team.patch("StatefulSet", "db", {"spec": policy})
    cancellation = {"spec": {"cancelled": True, "rollBack": True}}
    team.patch("ApprovalRequest", "fix", cancellation, user="agent")
    status = team.ended("fix")
    assert "The rollback failed." in status["message"]
    assert "It would now also delete" in status["message"]
    assert team.get("StatefulSet", "db")["spec"]["replicas"] == 1


@pytest.mark.extended
@FORMATS
@pytest.mark.parametrize("objects", ["pod/db pvc/db", "pvc/db pod/db"])
def test_a_pod_and_its_claim_are_deleted_in_any_order(
    team: Team, objects: str, *, is_sequence: bool
) -> None:
    team.add(team.binding("RoleBinding", "edit"), node(team.node))
    body = pod("db", node=team.node)
    body["spec"]["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": "db"}}]
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "db"}}
    team.add({**claim, "spec": CLAIM}, body)
    action = f"kubectl delete {objects}"
    fields = steps(action) if is_sequence else {"action": action}
    team.propose("fix", **fields, verify={"timeout": "30s"})
    team.planned("fix")
    # Kubernetes writes such a condition when the pod is deleted, but not in all versions.
    unused = {"conditions": [{"type": "Resizing", "status": "False"}]}
    team.patch("PersistentVolumeClaim", "db", {"status": unused}, sub="status")
    team.approve("fix")
    status = team.when("fix", lambda each: "result" in each or each["plan"]["revision"] > 1)
    assert status["phase"] == "Succeeded", status["message"]
    assert condition(status, "Verified")["status"] == "True"
    assert team.find("Pod", "db") is team.find("PersistentVolumeClaim", "db") is None
    team.clean_up()


@pytest.mark.extended
@FORMATS
def test_a_workload_can_come_before_its_service_account(team: Team, *, is_sequence: bool) -> None:
    web = workload("Deployment")
    web["spec"]["template"]["spec"]["serviceAccountName"] = "web"
    account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "web"}}
    team.create(team.binding("RoleBinding", "edit"))
    apply = {
        "type": "Apply",
        "apply": {"manifest": "\n---\n".join(map(json.dumps, (web, account)))},
    }
    fields = {"steps": [{"operation": apply}]} if is_sequence else {"operation": apply}
    succeeds(team, "install", **fields, verify={"timeout": "30s"})
    assert team.get("Deployment", "web")["status"]["availableReplicas"] == 1
