"""What a plan predicts is what Kubernetes then does."""

import json

import pytest

from tests.support.cases.objects import apply
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, pod, workload

CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}


def claims(team: Team) -> set[str]:
    names = team.kubectl("get", "pvc", "-o", "jsonpath={.items[*].metadata.name}").stdout.split()
    return {f"PersistentVolumeClaim {team.namespace}/{name}" for name in names}


def test_scaling_down_deletes_exactly_the_claims_that_the_plan_names(team: Team) -> None:
    team.deploy(
        "db",
        kind="StatefulSet",
        podManagementPolicy="Parallel",
        persistentVolumeClaimRetentionPolicy={"whenScaled": "Delete"},
        volumeClaimTemplates=[{"metadata": {"name": "disk"}, "spec": CLAIM}],
    )
    team.becomes("StatefulSet", "db", lambda live: live["status"]["replicas"] == 3, "to have pods")
    before = claims(team)
    status = team.executed(
        "scale", action="kubectl scale statefulset/db --replicas=1", verify={"enabled": False}
    )
    [step] = status["plan"]["steps"]
    assert (status["riskLevel"], status.get("undo"), len(step["deletes"])) == ("critical", None, 2)
    assert step["state"].startswith("0 of 3 replicas are ready")
    assert status["plan"]["managedBy"] == []
    assert set(step["deletes"]) < before
    eventually(lambda: claims(team) == before - set(step["deletes"]), what="the claims to be gone")


def test_removing_the_last_finalizer_of_a_terminating_claim_is_a_deletion(team: Team) -> None:
    team.kubectl("create", "role", "claims", "--verb=get,list,watch,patch", "--resource=pvc")
    binding = team.binding("RoleBinding", "claims")
    binding["roleRef"]["kind"] = "Role"
    metadata = {"name": "db", "finalizers": ["example.com/keep"]}
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata}
    team.create(claim | {"spec": CLAIM}, binding)
    team.kubectl("delete", "pvc", "db", "--wait=false")
    team.becomes(
        "PersistentVolumeClaim",
        "db",
        lambda live: live["metadata"]["finalizers"] == metadata["finalizers"],
        "to wait only for its own finalizer",
    )
    body = json.dumps({"metadata": {"finalizers": None}})
    status = team.executed("patch", action=f"kubectl patch pvc db -p '{body}'")
    [step] = status["plan"]["steps"]
    assert step["deletes"] == [f"PersistentVolumeClaim {team.namespace}/db"]
    assert (status["riskLevel"], status.get("undo")) == ("critical", None)
    assert claims(team) == set()


@pytest.mark.extended
def test_an_unchanged_object_adds_no_risk_and_a_later_rollout_needs_no_restart(team: Team) -> None:
    web, other = workload("Deployment"), pod("other")
    for spec in (web["spec"]["template"]["spec"], other["spec"]):
        spec["containers"][0]["envFrom"] = [{"configMapRef": {"name": "settings"}}]
    ports = {"ports": [{"port": 80}]}
    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": ports}
    first = team.executed("first", operation=apply(config_map(color="red"), web, service))
    assert first["phase"] == "Succeeded", first["message"]
    team.create(other)
    web["spec"]["template"]["spec"]["containers"][0]["image"] = "example/web:2"
    team.propose("second", operation=apply(config_map(color="blue"), web, service))
    status = team.planned("second")
    assert status["riskLevel"] == "medium", status["plan"]["riskReasons"]
    affected = status["plan"]["blastRadius"]["affected"]
    assert {each["name"]: each.get("needsRestart", False) for each in affected} == {
        f"Deployment {team.namespace}/web": False,
        f"Pod {team.namespace}/other": True,
    }


def test_plans_warn_of_helm_and_of_a_label_that_releases_a_replica_set(team: Team) -> None:
    manifest = json.dumps(workload("Deployment"))
    team.kubectl("apply", "--server-side", "--field-manager=helm", "-f", "-", input=manifest)
    team.settled()
    [replica_set] = team.every("ReplicaSet")
    team.propose("scale", action="kubectl scale deployment/web --replicas=2")
    team.propose("label", action=f"kubectl label rs/{replica_set['metadata']['name']} app-")
    scale, label = team.planned("scale")["plan"], team.planned("label")
    assert "--force-conflicts" in scale["warnings"][0]
    assert scale["steps"][0]["state"] == "1 of 1 replicas are ready."
    assert label["riskLevel"] == "medium"
    assert "creates another ReplicaSet" in label["plan"]["warnings"][0]
    assert "unknown" in label["plan"]["blastRadius"]


def test_an_image_for_the_pods_of_a_writer_is_a_higher_risk(team: Team) -> None:
    team.add(workload("Deployment"))
    action, namespace = "kubectl set image deployment/web main=example/web:2", team.namespace
    team.propose("before", action=action)
    assert team.planned("before")["riskLevel"] == "medium"
    team.kubectl("label", "namespace", namespace, "countersign.dev/protection=refuse")
    team.kubectl("annotate", "namespace", namespace, f"countersign.dev/writers={namespace}/default")
    eventually(
        lambda: any(each["reason"] == "WriterAdded" for each in team.every("Event")),
        what="the operator to know the writer",
    )
    team.kubectl("label", "namespace", namespace, "--overwrite", "countersign.dev/protection=audit")
    team.propose("after", action=action)
    status = team.planned("after")
    assert status["riskLevel"] == "high"
    assert f"{namespace}/default, a writer" in status["plan"]["riskReasons"][-1]
