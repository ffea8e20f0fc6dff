"""Names and numbers as Kubernetes writes them."""

from typing import Any

from countersign.cluster.interface import ServiceAccount
from countersign.cluster.kinds import resource_name
from countersign.cluster.metadata import owner_of
from countersign.cluster.objects import int_or_percent
from countersign.schema.object_key import ObjectKey
from tests.support.for_each import for_each


@for_each(
    ("user", "account"),
    [
        ("system:serviceaccount:shop:web", ServiceAccount("shop", "web")),
        ("system:serviceaccount:shop", None),
        ("oidc:shop:web", None),
    ],
)
def test_only_some_users_are_service_accounts(user: str, account: ServiceAccount | None) -> None:
    assert ServiceAccount.of_user(user) == account


@for_each(
    ("kind", "name"),
    [
        ("Job", "jobs.batch"),
        ("Pod", "pods"),
        ("Certificate.cert-manager.io", "certificates.cert-manager.io"),
        ("Policy.example.com", "policies.example.com"),
        ("StorageClass.example.com", "storageclasses.example.com"),
    ],
)
def test_the_resource_of_a_kind_is_its_plural_with_the_group(kind: str, name: str) -> None:
    assert resource_name(kind) == name


@for_each(
    ("value", "up", "down"),
    [(3, 3, 3), ("50%", 3, 2), ("100%", 5, 5), ("5x%", None, None), ("3", None, None)],
)
def test_a_percentage_of_replicas_is_rounded(value: Any, up: int | None, down: int | None) -> None:
    assert (int_or_percent(value, 5, up=True), int_or_percent(value, 5, up=False)) == (up, down)


@for_each(
    ("kind", "name", "workload"),
    [
        ("ReplicaSet", "web-7d1f", ("Deployment", "web")),
        ("ReplicaSet", "web", ("ReplicaSet", "web")),
        ("StatefulSet", "web-7d1f", ("StatefulSet", "web-7d1f")),
    ],
)
def test_a_pod_of_a_deployment_has_a_replica_set_in_between(
    kind: str, name: str, workload: tuple[str, str]
) -> None:
    owner = {"kind": kind, "name": name, "controller": True}
    metadata = {"namespace": "shop", "ownerReferences": [owner]}
    pod = {"metadata": metadata | {"labels": {"pod-template-hash": "7d1f"}}}
    assert owner_of(pod) == ObjectKey("shop", *workload)
