"""The operator keeps a namespace's protection even where admission would not."""

import json

from countersign.operations.objects.differences import LAST_APPLIED
from countersign.schema.resources import PROTECTION_LABEL
from tests.support.harnesses.reconciler import ReconcilerHarness


def namespace(**metadata: dict[str, str]) -> dict[str, object]:
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop", **metadata}}


async def test_a_manifest_cannot_end_the_protection_by_omitting_it() -> None:
    apply = {"manifest": json.dumps(namespace(labels={"mesh": "on"})), "clientSide": True}
    harness = ReconcilerHarness(action="", operation={"type": "Apply", "apply": apply})
    labels = {PROTECTION_LABEL: "refuse"}
    applied = {LAST_APPLIED: json.dumps(namespace(labels=labels))}
    harness.cluster.put(namespace(labels=labels, annotations=applied))
    await harness.reconcile()
    assert harness.condition("Planned") == "False/Invalid"
    assert "cannot change the protection of Namespace shop" in harness.message


async def test_a_namespace_cannot_be_deleted_through_a_missing_owner() -> None:
    owner = {"apiVersion": "v1", "kind": "Node", "name": "gone", "uid": "1"}
    patch = json.dumps({"metadata": {"ownerReferences": [owner]}})
    harness = ReconcilerHarness(action=f"kubectl patch namespace shop --type=merge -p '{patch}'")
    harness.cluster.put(namespace())
    await harness.reconcile()
    assert "cannot change the owners of Namespace shop" in harness.message
