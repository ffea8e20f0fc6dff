"""What is known of an object that a request deletes."""

import pytest

from countersign.errors import ApiError
from countersign.operations.delete_pod import DeletePodParameters
from countersign.operations.model.outcome import Trace
from tests.support.fakes.api_server import unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.operation import OperationHarness, on, pod

DELETE = on("DeletePod", "Pod", "web-abc-1")


async def test_a_missing_or_terminating_object_is_a_trace_of_its_deletion() -> None:
    harness = OperationHarness(DELETE, pod())
    step = await harness.plan()
    assert await harness.trace(step) is Trace.NONE
    harness.cluster.lingering = True
    await harness.execute(step)
    assert await harness.trace(step) is Trace.GONE
    progress = step.operation.progress(step.planned, harness.live)
    assert (progress.state, progress.message) == ("underway", "it is being deleted")
    harness.cluster.vanish(harness.path)
    assert await harness.trace(step) is Trace.GONE
    harness.cluster.put(pod())
    assert await harness.trace(step) is Trace.GONE
    harness.cluster.faults["get"].append(unavailable())
    with pytest.raises(ApiError, match="unavailable"):
        await harness.trace(step)


async def test_the_successor_of_a_deleted_object_is_not_watched() -> None:
    harness = OperationHarness(DELETE, pod(node=""))
    step = await harness.plan()
    harness.cluster.faults["get"] += [lambda: None, lambda: harness.cluster.put(pod())]
    outcome = await harness.execute(step)
    assert (outcome.changed, outcome.watched) == (True, None)
    assert harness.path in harness.cluster.objects


@for_each(("seconds", "is_sooner"), [(29, True), (30, False)])
async def test_a_terminating_object_is_deleted_again_only_to_end_it_sooner(
    seconds: int, is_sooner: bool
) -> None:
    parameters = DeletePodParameters(grace_period_seconds=seconds)
    of = on("DeletePod", "Pod", "web-abc-1", parameters=parameters)
    ending = pod(deletionTimestamp="x", deletionGracePeriodSeconds=30)
    assert bool((await OperationHarness(of, ending).plan()).changes) is is_sooner


async def test_a_response_that_confirms_the_deletion_needs_no_further_read() -> None:
    of = on("DeleteResource", "ConfigMap", "web")
    live = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "web"}}
    harness = OperationHarness(of, live)
    assert (await harness.execute(await harness.plan())).changed
    assert harness.cluster.calls == ["get", "delete"]
