"""A rollback gives up its fields on an object of Helm 4. ``tests/chart`` has the real Helm."""

import asyncio

import pytest

from countersign.api.progress import RollbackOutcome
from countersign.errors import ApiError
from countersign.evidence.changes.effect import effect_of
from countersign.operations.bases.stamp import STAMP
from tests.support.fakes.api_server import forbidden
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import SCALE, ReconcilerHarness
from tests.support.objects.builders import UID
from tests.support.virtual_time import LoopClock, in_virtual_time

pytestmark = pytest.mark.slow

OURS = {"f:spec": {"f:paused": {}, "f:replicas": {}}}
HELM = {"manager": "helm", "operation": "Apply", "fieldsV1": {"f:spec": {"f:selector": {}}}}
FLUX = HELM | {"manager": "helm-controller"}


async def approved(*others):
    """Scale without a controller, so that it times out. ``others`` are entries of managedFields."""
    spec = {"steps": [{"action": SCALE}], "rollback_on_failure": True}
    harness = ReconcilerHarness(clock=LoopClock(), action=None, **spec)
    ours = {"manager": "countersign", "operation": "Update", "fieldsV1": OURS}
    harness.cluster.objects[harness.path]["metadata"]["managedFields"] = [*others, ours]
    await harness.approve()
    return harness


async def rolled_back(*others, error=None):
    """Return the harness and our fields. ``error`` answers the release once."""
    harness = await approved(*others)
    faults = harness.cluster.faults["patch"]

    def until_rolled_back():
        faults.append(until_rolled_back)
        stamp = harness.cluster.objects[harness.path]["metadata"].get("annotations", {}).get(STAMP)
        if stamp and harness.replicas == 3:
            faults.clear()
            raise error

    faults += [until_rolled_back] if error else []
    await harness.reconcile()
    assert harness.replicas == 3
    live = harness.cluster.objects[harness.path]
    return harness, live["metadata"]["managedFields"][-1]["fieldsV1"]


@for_each("error", [None, ApiError("changed", code=409)])
@in_virtual_time
async def test_only_the_restored_field_is_released(error):
    harness, fields = await rolled_back(HELM, error=error)
    assert fields == {"f:spec": {"f:paused": {}}}
    assert "--force-conflicts" not in harness.message
    assert not harness.cluster.faults["patch"]


@for_each("others", [(), (HELM | {"operation": "Update"},), (HELM, FLUX)])
@in_virtual_time
async def test_other_objects_are_left_alone(others):
    assert (await rolled_back(*others))[1] == OURS


@in_virtual_time
async def test_a_failure_only_warns():
    harness, fields = await rolled_back(HELM, error=forbidden())
    assert fields == OURS
    assert harness.request.rollback_outcome == RollbackOutcome.COMPLETE
    assert harness.message.endswith("changes Deployment shop/web may need --force-conflicts.")


@in_virtual_time
async def test_a_released_field_does_not_look_reverted():
    harness, _ = await rolled_back(HELM)
    [step], live = harness.request.status.plan.steps, harness.cluster.objects[harness.path]
    assert live["metadata"]["annotations"][STAMP].startswith(UID)
    assert effect_of(step, live, request_uid=UID, is_managed=False).state == "restored"


async def until_recovering(harness):
    """Run an attempt until it has restored the replicas and waits for the pods."""
    attempt = asyncio.create_task(harness.reconcile())
    while not (harness.request.progress and harness.request.progress.recovering_since):
        assert not attempt.done(), harness.message
        await asyncio.sleep(1)
    return attempt


@in_virtual_time
async def test_a_field_stays_owned_if_a_later_request_has_written_it():
    harness = await approved(HELM)
    attempt = await until_recovering(harness)
    later = {STAMP: f"another-request {UID}"}
    harness.cluster.change(harness.path, lambda live: live["metadata"].update(annotations=later))
    await attempt
    assert (
        harness.cluster.objects[harness.path]["metadata"]["managedFields"][-1]["fieldsV1"] == OURS
    )


@for_each("is_of_helm", [False, True])
@in_virtual_time
async def test_after_a_restart_an_unreadable_object_is_warned_of_only_if_helm_was_seen(is_of_helm):
    helm = HELM | {"fieldsV1": {"f:spec": {"f:replicas": {}}}}
    harness = await approved(*[helm] * is_of_helm)
    attempt = await until_recovering(harness)
    attempt.cancel()
    await asyncio.gather(attempt, return_exceptions=True)
    harness.reconciler = harness.started()
    harness.cluster.faults["get"] += [forbidden()] * 100
    await harness.reconcile()
    assert harness.phase == "Failed"
    assert ("--force-conflicts" in harness.message) == is_of_helm
