"""A step that cannot complete before a later one is verified after it."""

from countersign.lifecycle.planning.dry_runs.dependencies import verified_after
from countersign.operations.model.change import Change
from countersign.operations.model.operation import Draft
from countersign.operations.model.target import ObjectReference
from tests.support.harnesses.operation import on

CLAIM = "PersistentVolumeClaim"


def drafted(kind, name, field="object", *, namespace="shop", is_new=False, **spec):
    """A deletion, or a change of a field."""
    operation = on(
        "DeleteResource" if field == "object" else "RestartRollout",
        kind if field == "object" else "Deployment",
        name,
    )
    target = ObjectReference(api_version="v1", kind=kind, namespace=namespace, name=name)
    live = {"kind": kind, "spec": spec}
    changes = (Change(field=field),)
    return operation, Draft(target, changes, "", None if is_new else live, after=live)


def test_a_volume_and_its_claim_wait_for_the_pod_that_uses_them() -> None:
    volume = drafted("PersistentVolume", "x", namespace=None)
    claim = drafted(CLAIM, "db", volumeName="x")
    pod = drafted("Pod", "db", volumes=[{"persistentVolumeClaim": {"claimName": "db"}}])
    assert verified_after([volume, claim, pod, drafted("Pod", "other")]) == [2, 2, None, None]
    assert verified_after([pod, claim, volume]) == [None, None, None]


def test_a_claim_waits_for_the_stateful_set_that_has_created_it() -> None:
    templates = [{"metadata": {"name": "data"}}]
    scale = drafted("StatefulSet", "db", "spec.replicas", volumeClaimTemplates=templates)
    claims = [drafted(CLAIM, name) for name in ("data-db-0", "data-db-old-0")]
    assert verified_after([*claims, scale]) == [2, None, None]


def test_only_a_rollout_waits_for_an_object_that_its_pods_need() -> None:
    template = {"spec": {"serviceAccountName": "web"}}
    scale, rollout = (
        drafted("Deployment", "web", field, template=template)
        for field in ("spec.replicas", "spec.template.spec")
    )
    account = drafted("ServiceAccount", "web", "metadata", is_new=True)
    assert verified_after([scale, rollout, account]) == [None, 2, None]
    assert verified_after([rollout, drafted("ServiceAccount", "web", "metadata")]) == [None, None]
