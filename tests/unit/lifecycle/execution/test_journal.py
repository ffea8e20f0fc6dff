"""What the journal gives to a step, and when it leaves the request to another attempt."""

import asyncio

import pytest

from countersign.api.progress import ExecutionProgress, StepProgress
from countersign.cluster.interface import OUTPUT_LIMIT
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.journal import Journal, TakenOverError
from countersign.timing.stopping import Stop
from tests.support.fakes.api_server import forbidden, unavailable
from tests.support.harnesses.reconciler import SCALE, approved_harness
from tests.support.objects.builders import after
from tests.support.virtual_time import in_virtual_time

STEPS = {"action": None, "steps": [{"action": SCALE}]}


def changed(model, **fields):
    return model.model_copy(update=fields)


@pytest.mark.parametrize(("is_ended", "deadline"), [(None, after(3600)), (True, None)])
@in_virtual_time
async def test_a_step_holds_its_change_unless_the_hold_was_ended(is_ended, deadline):
    harness = await approved_harness(**STEPS)
    spec, status = harness.request.spec, harness.request.status
    plan = changed(status.plan, safeguards=changed(status.plan.safeguards, hold_seconds=3600))
    request = changed(
        harness.request, spec=changed(spec, hold_ended=is_ended), status=changed(status, plan=plan)
    )
    journal = Journal(request, harness.status_writer, harness.clock)
    assert journal.context(StepRef(0)).hold_until == deadline


@pytest.mark.parametrize(
    "written_since",
    [
        {"approved_at": after(60)},
        {
            "progress": ExecutionProgress(
                writer="other", steps=(StepProgress(step=0, state="Applied", started_at=after(1)),)
            )
        },
    ],
    ids=["approved again", "continued by another attempt"],
)
@in_virtual_time
async def test_an_outdated_attempt_does_not_overwrite_the_record(written_since):
    harness = await approved_harness(**STEPS)
    journal = Journal(harness.request, harness.status_writer, harness.clock)
    harness.request = harness.request.with_status(changed(harness.request.status, **written_since))
    with pytest.raises(TakenOverError):
        await journal.checkpoint("Step 1.")
    assert harness.request.status.message == "Approved by alice, bob."


@in_virtual_time
async def test_an_operator_that_keeps_losing_a_request_pauses_for_longer_each_time():
    harness = await approved_harness(**STEPS)
    outdated, pauses = harness.request, []
    harness.request = outdated.with_status(changed(outdated.status, approved_at=after(60)))
    for _ in range(7):
        turn = (await harness.reconciler.execute(outdated, Stop())).requeue_at
        # A write of the other operator wakes this one, which must not try again yet.
        assert (await harness.reconciler.execute(outdated, Stop())).requeue_at == turn
        pauses.append((turn - harness.clock.now()).total_seconds())
        await harness.until(turn)
    assert pauses == [1, 2, 4, 8, 16, 30, 30]


@in_virtual_time
async def test_the_record_is_written_after_an_outage_but_not_after_a_permanent_error():
    harness = await approved_harness(**STEPS)
    writer = harness.status_writer
    journal = Journal(harness.request, writer, harness.clock)
    writer.error = unavailable()
    asyncio.get_running_loop().call_later(9, setattr, writer, "error", None)
    await journal.checkpoint("Step 1.")
    assert harness.message == "Step 1."
    writer.error = forbidden()
    with pytest.raises(TakenOverError):
        await asyncio.wait_for(journal.checkpoint("Step 2."), 1)


@in_virtual_time
async def test_the_record_keeps_the_end_of_the_output_of_all_steps():
    harness = await approved_harness(**STEPS)
    journal = Journal(harness.request, harness.status_writer, harness.clock)
    for output in ("x" * OUTPUT_LIMIT, "", "last"):
        journal.add_output(output)
    assert journal.progress.output == "x" * (OUTPUT_LIMIT - 5) + "\nlast"
