"""A rollback or an undo leaves the Secret of an object that it deletes.

`tests/e2e/steps/test_secret_owners.py` has the real garbage collector.
"""

import json

import pytest

from countersign.client.proposing.undo_operations import undo_operations
from countersign.cluster.kinds import Resource
from countersign.i18n.language import Language, Locale
from countersign.operations.delete_resource import DeleteResource
from countersign.view.request import view_of
from countersign.view.result.message import result_text
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import request
from tests.support.virtual_time import LoopClock, in_virtual_time

SEALED, EXTERNAL = "bitnami.com/v1alpha1 SealedSecret", "external-secrets.io/v1 ExternalSecret"
FAILS = {"action": "kubectl wait --for=delete deployment/web --timeout=1s"}
STAYS = "shop/db was deleted, but any Secret that it wrote stays, with its values."


async def approved(what, *later, finalizers=(), **spec):
    """Approve a request that creates an object. `harness.policies_sent` are those of deletions."""
    version, kind = what.split()
    metadata = {"name": "db", "finalizers": list(finalizers)}
    body = {"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}
    create = {"operation": {"type": "Apply", "apply": {"manifest": json.dumps(body)}}}
    steps = {"steps": [create, *later], "rollback_on_failure": True, "observe_for": "1s"}
    harness = ReconcilerHarness(clock=LoopClock(), action=None, **steps)
    harness.cluster.custom = [Resource(kind, version, f"{kind.lower()}s")]
    delete, harness.policies_sent = harness.cluster.delete, []

    async def recording(path, options, *arguments, dry_run=False):
        if not dry_run:
            harness.policies_sent.append(options.get("propagationPolicy"))
            harness.cluster.objects[path]["metadata"]["finalizers"] = []
        return await delete(path, options, *arguments, dry_run=dry_run)

    harness.cluster.delete = recording
    await harness.approve()
    return harness


def propose_undo(harness):
    original = harness.request
    harness.incident_repository.put(original)
    [operation] = undo_operations(original)
    harness.request = request(name="undo", uid="u", operation=operation, undoes="restart-web")


@pytest.fixture
def as_in_0_7_0(monkeypatch):
    """Until the returned function is called, reverse steps are planned as they were."""
    monkeypatch.setattr(DeleteResource, "as_reverse", lambda self: self)
    return monkeypatch.undo


@pytest.mark.slow
@pytest.mark.parametrize(
    ("what", "is_owner"),
    [
        (SEALED, True),
        (EXTERNAL, True),
        ("secrets.hashicorp.com/v1beta1 VaultStaticSecret", True),
        ("cert-manager.io/v1 Certificate", True),
        ("postgresql.cnpg.io/v1 Cluster", False),
    ],
)
@in_virtual_time
async def test_a_rollback_deletes_only_the_owner_of_a_secret_without_its_dependents(what, is_owner):
    harness = await approved(what, FAILS)
    assert ("Its Secret stays" in str(view_of(harness.request))) == is_owner
    await harness.reconcile()
    assert harness.policies_sent == ["Orphan" if is_owner else "Background"]
    assert (STAYS in harness.message) == is_owner
    assert "wrote" not in result_text(harness.request, Language(Locale.ZH_TW))


@pytest.mark.parametrize(
    ("what", "target"),
    [(EXTERNAL, {"deletionPolicy": "Delete"}), ("onepassword.com/v1 OnePasswordItem", {})],
)
@in_virtual_time
async def test_the_plan_has_no_rollback_for_an_owner_that_deletes_its_secret_itself(what, target):
    harness = await approved(what, FAILS, target=target)
    assert harness.request.status.plan.steps[0].summary.endswith("; this cannot be undone")
    await harness.reconcile()
    assert (harness.phase, harness.policies_sent) == ("Failed", [])


@in_virtual_time
async def test_an_external_secret_stays_if_it_has_got_the_policy_to_delete_its_secret():
    harness = await approved(EXTERNAL, finalizers=["example.org/cleanup"])
    await harness.reconcile()
    [live] = (live for path, live in harness.cluster.objects.items() if path.name == "db")
    live["spec"] = {"target": {"deletionPolicy": "Delete"}}
    propose_undo(harness)
    await harness.reconcile()
    assert (harness.phase, "has deletionPolicy Delete" in harness.message) == ("Failed", True)


@pytest.mark.slow
@pytest.mark.parametrize(("what", "is_deleted"), [(EXTERNAL, True), (SEALED, False)])
@pytest.mark.parametrize("way", ["rollback", "undo"])
@in_virtual_time
async def test_an_owner_stays_if_its_finalizer_may_delete_the_secret(way, what, is_deleted):
    later = [FAILS] if way == "rollback" else []
    harness = await approved(what, *later, finalizers=["example.org/cleanup"])
    await harness.reconcile()
    if way == "undo":
        propose_undo(harness)
        await (harness.approve() if is_deleted else harness.reconcile())
        await harness.reconcile()
    assert harness.policies_sent == ["Orphan"] * is_deleted
    assert (STAYS in harness.message) == is_deleted
    assert ("has a finalizer, so its controller may delete" in harness.message) != is_deleted


@in_virtual_time
async def test_a_rollback_that_an_earlier_release_has_planned_leaves_the_secret(as_in_0_7_0):
    harness = await approved(SEALED, FAILS)
    as_in_0_7_0()
    await harness.reconcile()
    assert (harness.policies_sent, STAYS in harness.message) == (["Orphan"], True)


@pytest.mark.slow
@in_virtual_time
async def test_the_undo_of_a_request_of_an_earlier_release_leaves_the_secret(as_in_0_7_0):
    harness = await approved(SEALED)
    await harness.reconcile()
    propose_undo(harness)
    as_in_0_7_0()
    await harness.approve()
    await harness.reconcile()
    assert (harness.policies_sent, STAYS in harness.message) == (["Orphan"], True)


@pytest.mark.slow
@in_virtual_time
async def test_an_undo_that_an_earlier_release_has_planned_needs_a_new_approval(as_in_0_7_0):
    harness = await approved(SEALED)
    await harness.reconcile()
    propose_undo(harness)
    await harness.approve()
    as_in_0_7_0()
    await harness.reconcile()
    assert (harness.policies_sent, harness.condition("Planned")) == ([], "False/Stale")
    await harness.reconcile()
    assert harness.request.status.plan.steps[0].operation.spares_secret


@pytest.mark.parametrize(
    ("what", "annotation", "risk"),
    [
        (SEALED, "sealedsecrets.bitnami.com/managed", "high"),
        (SEALED, "sealedsecrets.bitnami.com/cluster-wide", "critical"),
        ("example.org/v1 Worker", "sealedsecrets.bitnami.com/managed", "critical"),
    ],
)
@in_virtual_time
async def test_the_annotation_that_the_guide_recommends_adds_no_risk_but_a_wide_scope_does(
    what, annotation, risk
):
    harness = await approved(what, template={"metadata": {"annotations": {annotation: "true"}}})
    assert harness.request.status.risk_level == risk
    assert "pod annotation" not in str(view_of(harness.request).net_change)
    assert f"Secret annotation {annotation}" in str(view_of(harness.request).net_change)
