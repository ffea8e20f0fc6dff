"""Commands and files that work with kubectl, and have the same effect in a request."""

import json
from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.steps import FAILING_ROLLOUT, env_of, planned_steps, steps
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, pod, workload


@pytest.fixture
def shop(cluster, operator):
    team = Team.new(cluster, "all")
    yield team
    delete_policies(team)
    team.clean_up()


def service(name: str, **port) -> JsonObject:
    spec = {"type": "NodePort", "ports": [{"port": 80, **port}]}
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": spec}


def node_port(live: JsonObject) -> int:
    return live["spec"]["ports"][0]["nodePort"]


def replacing(old: str, new: JsonObject) -> JsonObject:
    apply = {"type": "Apply", "apply": {"manifest": json.dumps(new), "clientSide": True}}
    return {"steps": [{"action": f"kubectl delete service {old}"}, {"operation": apply}]}


@pytest.mark.extended
def test_a_deletion_fails_at_its_own_timeout(shop):
    held = config_map("held")
    held["metadata"]["finalizers"] = ["example.com/backup"]
    shop.create(held)
    status = shop.executed("fix", action="kubectl delete configmap held --timeout=2s")
    assert [step["timeoutSeconds"] for step in planned_steps(status)] == [2]
    assert "did not complete within 2 s (--timeout)" in status["message"]


@pytest.mark.parametrize("flags", ["", "--timeout=0", "--timeout=9s --wait=false"])
def test_a_deletion_that_kubectl_would_not_time_out_has_no_timeout_of_its_own(shop, flags):
    shop.create(config_map("old"))
    shop.propose("fix", action=f"kubectl delete configmap old {flags}")
    assert [step.get("timeoutSeconds") for step in planned_steps(shop.planned("fix"))] == [None]


@pytest.mark.extended
def test_the_timeout_of_a_deletion_does_not_include_the_replacement(shop):
    shop.add(workload("Deployment", minReadySeconds=8))
    [old] = shop.every("Pod")
    action = f"kubectl delete pod {old['metadata']['name']} --timeout=5s"
    status = shop.executed("fix", action=action)
    assert status["phase"] == "Succeeded", status["message"]


def test_a_step_can_take_a_node_port_that_an_earlier_one_frees_but_not_automatically(shop):
    port = node_port(shop.create(service("old")))
    apply_policy(shop, autoApprove={"riskAtMost": "high"})
    shop.propose("fix", **replacing("old", service("new", nodePort=port)))
    status = shop.planned("fix")
    assert [step.get("needsEarlierStep") for step in planned_steps(status)] == [None, True]
    assert "NotValidated" in [notice["reason"] for notice in status["plan"]["notices"]]
    assert "could not validate" in People(shop).run("admin", "explain", "fix").out
    shop.approve("fix")
    status = shop.ended("fix")
    assert (status["phase"], status["approval"]["mode"]) == ("Succeeded", "Signatures")
    assert node_port(shop.get("Service", "new")) == port


def test_deleting_another_object_does_not_excuse_a_conflict(shop):
    shop.create(service("old"))
    port = node_port(shop.create(service("other")))
    shop.propose("fix", **replacing("old", service("new", nodePort=port)))
    status = shop.ended("fix", recorded=False)
    assert "plan" not in status
    assert "already allocated" in status["message"]
    assert "in a separate request" in status["message"]


def test_a_claim_can_grow_after_a_step_has_allowed_that(shop):
    name = shop.namespace
    rules = [
        {
            "apiGroups": ["", "storage.k8s.io"],
            "resources": ["*"],
            "verbs": ["get", "list", "patch", "watch"],
        }
    ]
    role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "rules": rules}
    shop.create(role | {"metadata": {"name": name}}, shop.binding("ClusterRoleBinding", name))
    disks = {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "provisioner": "example.com/disk",
    }
    spec = {"accessModes": ["ReadWriteOnce"], "storageClassName": name}
    volume = spec | {"capacity": {"storage": "1Gi"}, "hostPath": {"path": "/data"}}
    claim = spec | {"resources": {"requests": {"storage": "1Gi"}}}
    shop.create(
        disks | {"metadata": {"name": name}},
        {
            "apiVersion": "v1",
            "kind": "PersistentVolume",
            "metadata": {"name": name},
            "spec": volume,
        },
        {
            "apiVersion": "v1",
            "kind": "PersistentVolumeClaim",
            "metadata": {"name": "data"},
            "spec": claim,
        },
    )
    eventually(lambda: "Bound" in shop.kubectl("get", "pvc", "data").stdout, what="the claim")
    allow = f"""kubectl patch storageclass {name} -p '{{"allowVolumeExpansion":true}}'"""
    grow = """kubectl patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'"""
    status = shop.executed("fix", **steps(allow, grow, verify={"enabled": False}))
    assert status["phase"] == "Succeeded", status["message"]
    assert planned_steps(status)[1]["needsEarlierStep"]
    assert "2Gi" in shop.kubectl("get", "pvc", "data", "-ojsonpath={.spec}").stdout


@pytest.mark.extended
def test_names_and_counts_are_not_passwords(shop):
    shop.add(workload("Deployment"))
    actions = (
        "kubectl annotate deployment web nginx.ingress.kubernetes.io/canary-by-cookie=beta",
        "kubectl set env deployment/web TLS_SECRET=web-tls MAX_TOKEN=128000",
        """kubectl patch deployment web -p '{"metadata":{"annotations":{"max-token":"256000"}}}'""",
    )
    status = shop.executed("fix", **steps(*actions, rollbackOnFailure=True, observeFor="1s"))
    assert status["phase"] == "Succeeded", status["message"]
    assert env_of(shop.get("Deployment", "web")) == {"TLS_SECRET": "web-tls", "MAX_TOKEN": "128000"}
    assert all(step.get("undo") for step in planned_steps(status))


def test_a_patch_can_be_as_large_as_a_manifest(shop):
    shop.create(config_map("rules", text="old"))
    patch = {"type": "merge", "patch": json.dumps({"data": {"text": "rule\n" * 10_000}})}
    target = {"kind": "ConfigMap", "name": "rules"}
    status = shop.executed("fix", operation={"type": "Patch", "target": target, "patch": patch})
    assert status["phase"] == "Succeeded", status["message"]


@pytest.mark.extended
def test_a_step_that_fails_before_a_later_one_gets_the_advice_to_reorder(shop):
    shop.add(workload("Deployment"))
    shop.create(config_map())
    status = shop.executed("fix", **steps(FAILING_ROLLOUT, "kubectl label cm settings a=b"))
    assert "Reorder" in [advice["reason"] for advice in status["result"]["note"]["advice"]]
    assert "If step 1 needs a later step, reorder the steps or split" in status["message"]


@contextmanager
def denying_new(team: Team, sample: JsonObject) -> Iterator[None]:
    """An admission policy denies objects of a kind, with a message that names another kind."""
    name, group = team.namespace, "admissionregistration.k8s.io/v1"
    resources = [f"{sample['kind'].lower()}s"]
    rule = {
        "apiGroups": [""],
        "apiVersions": ["v1"],
        "operations": ["CREATE"],
        "resources": resources,
    }
    denial = {"expression": "false", "message": "no ConfigMap is allowed", "reason": "Forbidden"}
    policy = {"matchConstraints": {"resourceRules": [rule]}, "validations": [denial]}
    selector = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": name}}}
    binding = {"policyName": name, "validationActions": ["Deny"], "matchResources": selector}
    specs = {"ValidatingAdmissionPolicy": policy, "ValidatingAdmissionPolicyBinding": binding}
    for kind, spec in specs.items():
        body = {"apiVersion": group, "kind": kind, "metadata": {"name": name}, "spec": spec}
        team.kubectl("create", "-f-", input=json.dumps(body))
    attempt = ("create", "-f-", "--dry-run=server")
    try:
        eventually(
            lambda: (
                "denied" in team.kubectl(*attempt, input=json.dumps(sample), check=False).stderr
            ),
            what="the policy to take effect",
        )
        yield
    finally:
        team.kubectl("delete", ",".join(specs), name)


def assert_denied(team: Team) -> None:
    status = team.ended("fix", recorded=False)
    assert "plan" not in status
    assert "no ConfigMap is allowed" in status["message"]


def test_a_change_to_a_referenced_object_does_not_excuse_a_denial(shop):
    reader = pod("reader")
    reader["spec"]["volumes"] = [{"name": "files", "configMap": {"name": "settings"}}]
    shop.create(config_map())
    apply = {"type": "Apply", "apply": {"manifest": json.dumps(reader)}}
    with denying_new(shop, reader):
        shop.propose(
            "fix", steps=[{"action": "kubectl label cm settings a=b"}, {"operation": apply}]
        )
        assert_denied(shop)


def test_a_conflict_does_not_hide_a_denial(shop):
    port = node_port(shop.create(service("old")))
    with denying_new(shop, service("new")):
        shop.propose("fix", **replacing("old", service("new", nodePort=port)))
        assert_denied(shop)


def test_a_service_can_be_created_again_with_its_name_and_node_port(shop):
    port = node_port(shop.create(service("web")))
    status = shop.executed("fix", **replacing("web", service("web", nodePort=port, targetPort=81)))
    assert status["phase"] == "Succeeded", status["message"]


def test_a_patch_can_take_the_node_port_of_a_deleted_service(shop):
    port = node_port(shop.create(service("old")))
    shop.create(service("new"))
    patch = json.dumps({"spec": {"ports": [{"port": 80, "nodePort": port}]}})
    actions = ("kubectl delete service old", f"kubectl patch service new -p '{patch}'")
    status = shop.executed("fix", **steps(*actions))
    assert status["phase"] == "Succeeded", status["message"]
    assert node_port(shop.get("Service", "new")) == port


def quota(name: str, config_maps: int) -> JsonObject:
    spec = {"hard": {"count/configmaps": str(config_maps)}}
    return {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": name}, "spec": spec}


@pytest.mark.extended
@pytest.mark.parametrize("raised", ["full", "other"])
def test_a_step_can_use_the_quota_that_an_earlier_one_raises(shop, raised):
    shop.create(
        quota("full", 0), quota("other", 5), shop.binding("RoleBinding", "countersign-can-quotas")
    )
    shop.becomes("ResourceQuota", "full", lambda live: live["status"].get("used"), "to count")
    shop.becomes("ResourceQuota", "other", lambda live: live["status"].get("used"), "to count")
    more = f"kubectl patch quota {raised} -p '{json.dumps({'spec': quota('', 9)['spec']})}'"
    create = {"type": "Apply", "apply": {"manifest": json.dumps(config_map("new"))}}
    shop.propose("fix", steps=[{"action": more}, {"operation": create}])
    if raised == "other":
        assert "exceeded quota: full" in shop.ended("fix")["message"]
        return
    assert planned_steps(shop.planned("fix"))[1]["needsEarlierStep"]
    shop.approve("fix")
    assert shop.ended("fix")["phase"] == "Succeeded"
    assert shop.find("ConfigMap", "new")


def test_an_orphaning_deletion_is_not_shown_as_replacing_pods(shop):
    shop.add(db := workload("StatefulSet", "db", replicas=2))
    create = {"type": "Apply", "apply": {"manifest": json.dumps(db)}}
    orphan = {"action": "kubectl delete statefulset db --cascade=orphan"}
    shop.propose("fix", steps=[orphan, {"operation": create}])
    shop.planned("fix")
    shown = " ".join(People(shop).run("carol", "show", "fix").out.split())
    assert "Adopts the existing pods" in shown
    assert "Starts new pods" not in shown
    assert "replicas - 2 + 0" not in shown
