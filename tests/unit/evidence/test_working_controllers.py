"""A controller that does its job has reverted nothing, so the rest of a request stays."""

import json

import pytest

from countersign.api.phase import Phase
from countersign.cluster.kinds import Resource
from countersign.operations.bases.stamp import STAMP
from countersign.view.request import view_of
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import SCALE, ReconcilerHarness
from tests.support.objects.builders import roll_out, workload
from tests.support.virtual_time import LoopClock, in_virtual_time

OWNER = {"apiVersion": "example.com/v1", "kind": "Shop", "name": "main", "controller": True}
ANNOTATE = "kubectl annotate deployment/worker example.com/restart=true"
ARGO_CD = [{"manager": "argocd-controller", "fieldsV1": {"f:spec": {"f:paused": {}}}}]


def worker(**metadata):
    live = workload(name="worker")
    live["metadata"] |= {"uid": "first", "ownerReferences": [OWNER], **metadata}
    return live


async def after_scaling(action, **metadata):
    steps = [{"action": SCALE}, {"action": action}]
    harness = ReconcilerHarness(
        clock=LoopClock(), action=None, steps=steps, rollback_on_failure=True
    )
    path = harness.cluster.put(worker(**metadata))
    await harness.approve()
    harness.later(1, roll_out)
    return harness, path


def assert_kept_and_observed(harness):
    assert (harness.phase, harness.replicas) == (Phase.SUCCEEDED, 5), harness.message
    assert harness.condition("Verified") is None
    assert harness.result.alarms == (), harness.message
    assert harness.result.caveats == ("Nothing shows whether step 2 has taken effect.",)
    assert "Observed for 2m" in harness.details


@pytest.mark.slow
@for_each("action", ["kubectl delete deployment/worker", ANNOTATE])
@in_virtual_time
async def test_an_owner_can_create_the_target_again(action):
    harness, _ = await after_scaling(action)
    harness.later(10, lambda _: harness.cluster.put(worker(uid="second")))
    await harness.reconcile()
    assert_kept_and_observed(harness)


@pytest.mark.slow
@for_each("metadata", [{}, {"managedFields": ARGO_CD}])
@in_virtual_time
async def test_a_controller_can_remove_an_annotation(metadata):
    harness, path = await after_scaling(ANNOTATE, **metadata)
    harness.later(10, lambda live: live["metadata"]["annotations"].pop("example.com/restart"), path)
    await harness.reconcile()
    assert_kept_and_observed(harness)


@pytest.mark.slow
@for_each(
    ("before", "metadata"),
    [({}, {"managedFields": ARGO_CD}), ({"example.com/restart": "false", STAMP: "other"}, {})],
)
@in_virtual_time
async def test_a_sync_that_replaces_the_object_and_an_old_value_are_still_reverts(before, metadata):
    harness, path = await after_scaling(f"{ANNOTATE} --overwrite", annotations=before, **metadata)
    harness.later(10, lambda live: live["metadata"].update(annotations=dict(before)), path)
    await harness.reconcile()
    assert (harness.phase, harness.replicas) == (Phase.FAILED, 3)
    assert "example.com/restart] was changed back" in harness.message


@for_each(
    ("owner", "risk", "effect"),
    [
        (OWNER, "medium", "Impact unknown."),
        (OWNER | {"controller": False}, "medium", "Impact unknown."),
        (OWNER | {"apiVersion": "v1", "kind": "ConfigMap"}, "low", "Restarts no pods."),
    ],
)
async def test_an_annotation_can_be_a_command_for_a_custom_owner(owner, risk, effect):
    harness = ReconcilerHarness(action=ANNOTATE)
    harness.cluster.put(worker(ownerReferences=[owner]))
    await harness.reconcile()
    assert (harness.request.status.risk_level, view_of(harness.request).effect) == (risk, effect)


async def test_the_name_of_a_sealed_key_does_not_raise_the_risk_above_that_of_a_secret():
    sealed = {
        "apiVersion": "bitnami.com/v1alpha1",
        "kind": "SealedSecret",
        "metadata": {"name": "db"},
    }
    sealed["spec"] = {"encryptedData": {"client-secret": "AgB+" * 90}}
    apply = {"type": "Apply", "apply": {"manifest": json.dumps(sealed)}}
    harness = ReconcilerHarness(action=None, operation=apply)
    harness.cluster.custom.append(Resource("SealedSecret", "bitnami.com/v1alpha1", "sealedsecrets"))
    await harness.reconcile()
    assert harness.request.status.risk_level == "high", harness.message
