"""What controllers that are not writers may do in a protected namespace."""

import pytest

from tests.e2e.protection.conftest import REJECTED, Account, Define, protect, unprotected
from tests.support.cluster.caller import FORMS, JsonObject
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.for_each import for_each
from tests.support.objects.workloads import config_map, pod

pytestmark = pytest.mark.oldest


@pytest.mark.core
def test_pods_elect_a_leader(shop: Team, inside: Account) -> None:
    path = f"/apis/coordination.k8s.io/v1/namespaces/{shop.namespace}/leases"
    lease = {"metadata": {"name": "leader"}}
    for caller in (inside.with_token, inside.impersonated, shop.by("admin")):
        caller.ask("POST", path, lease).refused(REJECTED)
    inside.as_pod.ask("POST", path, lease).accepted()


def test_a_custom_resource_with_the_name_of_an_exempt_one_is_protected(
    shop: Team, inside: Account, define: Define
) -> None:
    for kind in ("Lease", "ServiceAccount"):
        path = define("cloud.example.com", kind)
        metadata = {"name": "countersign-executor"}
        body = {"apiVersion": "cloud.example.com/v1", "kind": kind, "metadata": metadata}
        inside.as_pod.ask("POST", path, body).refused(REJECTED)


@pytest.fixture(scope="module")
def full(shop: Team) -> Team:
    """The protected namespace with a Pod, a Service and a PersistentVolumeClaim named data."""
    about = {"apiVersion": "v1", "metadata": {"name": "data"}}
    service = {"type": "LoadBalancer", "ports": [{"port": 80}]}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    with unprotected(shop):
        shop.add(
            pod("data"),
            {**about, "kind": "Service", "spec": service},
            {**about, "kind": "PersistentVolumeClaim", "spec": claim},
        )
    return shop


@pytest.mark.core
def test_only_pods_report_a_status(full: Team, inside: Account, outside: Account) -> None:
    for number, account in enumerate((inside, outside), 1):
        change = {"status": {"loadBalancer": {"ingress": [{"ip": f"192.0.2.{number}"}]}}}
        for caller in (account.with_token, account.impersonated, full.by("admin")):
            answer = caller.merge("Service", full.namespace, "data", change, sub="status")
            answer.refused("A status cannot be proposed.")
        account.as_pod.merge("Service", full.namespace, "data", change, sub="status").accepted()


_NO_OWNER = {"apiVersion": "v1", "kind": "ConfigMap", "name": "none", "uid": "0"}


@pytest.mark.core
@for_each(
    ("kind", "name", "metadata"),
    [
        ("Pod", "data", {"labels": {"app": "other"}}),
        ("Service", "data", {"annotations": {"example.com/internal": "false"}}),
        ("Service", "data", {"finalizers": ["example.com/forever"]}),
        ("Deployment", "web", {"annotations": {"metallb.io/ip-allocated-from-pool": "a"}}),
        ("Deployment", "web", {"annotations": None}),
        ("Deployment", "web", {"ownerReferences": [_NO_OWNER]}),
        ("PersistentVolumeClaim", "data", {"ownerReferences": [_NO_OWNER]}),
    ],
)
def test_metadata_cannot_be_changed_through_the_status(
    full: Team, outside: Account, kind: str, name: str, metadata: JsonObject
) -> None:
    for caller in (outside.as_pod, outside.with_token):
        answer = caller.merge(kind, full.namespace, name, {"metadata": metadata}, sub="status")
        answer.refused(REJECTED)


@pytest.mark.core
@for_each(
    ("kind", "annotation"),
    [
        ("Pod", "k8s.v1.cni.cncf.io/network-status"),
        ("Service", "metallb.io/ip-allocated-from-pool"),
        ("PersistentVolumeClaim", "volume.kubernetes.io/node-expansion-not-required"),
    ],
)
def test_some_controllers_report_in_annotations(
    full: Team, outside: Account, kind: str, annotation: str
) -> None:
    change = {"metadata": {"annotations": {annotation: "true"}}}
    stored = outside.as_pod.merge(kind, full.namespace, "data", change, sub="status").accepted()
    assert annotation in stored["metadata"]["annotations"]


@pytest.mark.core
def test_a_network_plugin_annotates_pods_without_being_one(
    full: Team, inside: Account, outside: Account
) -> None:
    target = ("Pod", full.namespace, "data")
    address = {"metadata": {"annotations": {"cni.projectcalico.org/podIP": "192.0.2.9/32"}}}
    inside.with_token.merge(*target, address, sub="status").refused(REJECTED)
    outside.with_token.merge(*target, address).refused(REJECTED)
    failed = {**address, "status": {"phase": "Failed"}}
    outside.with_token.merge(*target, failed, sub="status").refused(REJECTED)
    outside.with_token.merge(*target, address, sub="status").accepted()


def test_only_a_writer_promotes_an_argo_rollout(
    shop: Team, inside: Account, outside: Account, define: Define
) -> None:
    path = define("argoproj.io", "Rollout", status=True)
    body = {"apiVersion": "argoproj.io/v1", "kind": "Rollout", "metadata": {"name": "web"}}
    with unprotected(shop):
        shop.by("admin").ask("POST", path, body).accepted()
    promote = ("PATCH", f"{path}/web/status", {"status": {"promoteFull": True}}, FORMS["merge"])
    for caller in (inside.as_pod, inside.with_token, outside.as_pod):
        caller.ask(*promote).refused(REJECTED)
    for status, verb in (({"promoteFull": True}, "promote --full"), ({"abort": True}, "abort")):
        answer = shop.by("admin").ask("PATCH", promote[1], {"status": status}, FORMS["merge"])
        answer.refused(f"propose 'kubectl argo rollouts {verb} web -n {shop.namespace}'")
    protect(shop, writers=f"{outside.namespace}/{outside.name}")
    eventually(lambda: not outside.as_pod.ask(*promote).is_refusal, what="the writer to pass")
    protect(shop)


def held(name: str) -> JsonObject:
    """A ConfigMap with two finalizers."""
    body = config_map(name)
    body["metadata"]["finalizers"] = ["example.com/a", "example.com/b"]
    return body


@pytest.mark.core
def test_a_pod_removes_its_finalizer_from_an_object_that_is_being_deleted(
    shop: Team, inside: Account
) -> None:
    where = shop.namespace
    with unprotected(shop):
        shop.create(held("deleted"), held("kept"))
        shop.by("admin").delete("ConfigMap", where, "deleted").accepted()
    one = {"metadata": {"finalizers": ["example.com/b"]}}
    inside.as_pod.merge("ConfigMap", where, "kept", one).refused(REJECTED)
    for caller in (inside.with_token, inside.impersonated, shop.by("admin")):
        caller.merge("ConfigMap", where, "deleted", one).refused(REJECTED)
    for more in (
        {**one, "data": {"a": "b"}},
        {"metadata": {**one["metadata"], "labels": {"a": "b"}}},
    ):
        inside.as_pod.merge("ConfigMap", where, "deleted", more).refused(REJECTED)
    inside.as_pod.merge("ConfigMap", where, "deleted", one).accepted()
    inside.as_pod.merge("ConfigMap", where, "deleted", {"metadata": {"finalizers": []}}).accepted()
    assert shop.find("ConfigMap", "deleted") is None


def test_anyone_removes_finalizers_in_a_terminating_namespace(shop: Team) -> None:
    team = Team.new(shop.cluster, None)
    admin, where = team.by("admin"), team.namespace
    with unprotected(team):
        team.create(held("last"))
    admin.delete("Namespace", "", where).accepted()
    team.becomes("ConfigMap", "last", lambda live: "deletionTimestamp" in live["metadata"], "to go")
    admin.merge("ConfigMap", where, "last", {"data": {"a": "b"}}).refused(REJECTED)
    admin.merge("ConfigMap", where, "last", {"metadata": {"finalizers": None}}).accepted()
    eventually(lambda: team.find("Namespace", where) is None, what="the namespace to be gone")
