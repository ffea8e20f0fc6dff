"""Some minutes after an execution: whether a change was reverted, as its plan warned."""

from typing import Any

import pytest

from countersign.api.phase import Phase
from countersign.stores.records import ExecutionFilter
from tests.support.fakes.api_server import forbidden
from tests.support.harnesses.reconciler import SCALE, UNWATCHED, OperatorHarness
from tests.support.objects.builders import workload
from tests.support.virtual_time import in_virtual_time, settle

AUTOSCALER = {
    "apiVersion": "autoscaling/v2",
    "kind": "HorizontalPodAutoscaler",
    "metadata": {"name": "web", "namespace": "shop"},
    "spec": {
        "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
        "minReplicas": 3,
        "maxReplicas": 4,
    },
}


async def scaled(*others: dict[str, Any], action: str = SCALE) -> OperatorHarness:
    harness = OperatorHarness(**(UNWATCHED | {"action": action}))
    for each in others:
        harness.cluster.put(each)
    await harness.carried_out()
    assert harness.phase is Phase.SUCCEEDED, harness.message
    return harness


def scale_back(harness: OperatorHarness) -> None:
    """What a GitOps controller does."""
    fields = {"f:spec": {"f:replicas": {}}}
    entry = {"manager": "argocd-controller", "time": "2026-03-01T12:01:00Z", "fieldsV1": fields}
    earlier = entry | {"manager": "kubectl-edit", "time": "2025-03-01T12:00:00Z"}

    def change(live: dict[str, Any]) -> None:
        live["spec"]["replicas"] = 3
        live["metadata"]["managedFields"] = [entry, earlier]

    harness.cluster.change(harness.path, change)


@pytest.mark.slow
@in_virtual_time
async def test_a_reverted_change_is_recorded_as_a_failure() -> None:
    harness = await scaled(AUTOSCALER)
    assert harness.condition("Recorded") == "False/Outstanding"
    scale_back(harness)
    await harness.pass_time(301)
    await settle(100)
    assert harness.phase is Phase.SUCCEEDED
    assert harness.condition("Reverted") == "True/Reverted"
    assert harness.condition("Recorded") == "True/Recorded"
    reverted = "spec.replicas of Deployment shop/web was changed again by argocd-controller."
    assert harness.request.status.timeline[-1].description == reverted
    assert ("reverted", "Warning", "Reverted") in harness.events()
    entry = await harness.entry()
    assert entry is not None
    assert reverted in entry.content
    assert "failure" in entry.tags
    [execution] = await harness.store.executions(ExecutionFilter())
    assert not execution.success


@in_virtual_time
async def test_a_new_field_that_is_removed_again_is_reverted() -> None:
    live = workload()
    live["metadata"]["ownerReferences"] = [{"kind": "Shop", "name": "web", "controller": True}]
    harness = await scaled(live, action="kubectl label deployment/web tier=web")
    harness.cluster.change(harness.path, lambda live: live["metadata"].pop("labels"))
    await harness.pass_time(301)
    await settle(100)
    reverted = "metadata.labels[tier] of Deployment shop/web was removed again."
    assert harness.request.status.timeline[-1].description == reverted


@pytest.mark.slow
@in_virtual_time
async def test_a_change_that_lasts_stays_a_success() -> None:
    harness = await scaled(AUTOSCALER)
    await harness.pass_time(299)
    assert harness.condition("Recorded") == "False/Outstanding"
    await harness.pass_time(2)
    await settle(100)
    assert harness.condition("Reverted") is None
    assert harness.condition("Recorded") == "True/Recorded"
    [execution] = await harness.store.executions(ExecutionFilter())
    assert execution.success


@in_virtual_time
async def test_without_a_warning_the_request_is_recorded_immediately() -> None:
    harness = await scaled()
    assert harness.condition("Recorded") == "True/Recorded"


@in_virtual_time
async def test_a_precondition_on_the_old_value_does_not_count_as_a_revert() -> None:
    harness = await scaled(AUTOSCALER, action=f"{SCALE} --current-replicas=3")
    await harness.pass_time(301)
    await settle(100)
    assert harness.condition("Reverted") is None
    assert harness.condition("Recorded") == "True/Recorded"


@in_virtual_time
async def test_the_check_is_skipped_if_the_target_must_not_be_read() -> None:
    harness = await scaled(AUTOSCALER)
    harness.cluster.faults["get"].extend([forbidden()] * 99)
    await harness.pass_time(301)
    await settle(100)
    assert harness.condition("Recorded") == "True/Recorded"
    check = harness.request.status.tasks["revert-check"]
    assert (check.state, (check.message or "")[:25]) == ("Skipped", "It could not be checked: ")
