"""A result names what is gone or still runs, and calls nothing healthy that does not exist."""

from countersign.api.outcome import OverwrittenStep
from countersign.view.result.build import result_of
from tests.support.virtual_time import in_virtual_time
from tests.unit.view.test_result_table import executed, named


@in_virtual_time
async def test_failing_pods_of_another_release_are_told_beside_the_healthy_old_ones():
    harness = await executed(named("another release crashes after a good one"))
    assert "Other pods are failing (exit code 1)." in harness.message


@in_virtual_time
async def test_an_undo_that_has_not_ended_is_not_another_writer():
    harness = await executed(named("old pods stop slowly"))
    undo = OverwrittenStep(step=0, at=harness.clock.now(), request="back", is_undo=True)
    status = harness.request.status.model_copy(update={"overwritten_steps": (undo,)})
    result = result_of(harness.request.with_status(status))
    assert (result.alarms, result.next_step) == ((), "")
    assert result.account == "Request back has started to undo the change."


@in_virtual_time
async def test_only_workloads_that_had_lost_pods_are_healthy_again():
    harness = await executed(named("one ConfigMap repairs a restarted and a crashing workload"))
    assert harness.result.state == "worker and web are healthy again."
    records = harness.request.status.workloads
    well = records[0].baseline.model_copy(update={"ready": 2, "fault": None})
    records = (records[0].model_copy(update={"baseline": well}), records[1])
    status = harness.request.status.model_copy(update={"workloads": records})
    assert result_of(harness.request.with_status(status)).state == "web and worker are healthy."
