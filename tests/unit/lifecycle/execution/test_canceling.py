"""A request that is cancelled while it is executed."""

import asyncio

import pytest

from countersign.api.conditions import ConditionType
from countersign.api.phase import Phase
from countersign.lifecycle.execution.context import interruption
from countersign.timing.stopping import Stop
from countersign.view.offers import advised_undo
from tests.support.fakes.api_server import unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import (
    SCALE,
    OperatorHarness,
    approved_harness,
    approved_steps,
    without_safeguards,
)
from tests.support.objects.builders import after, request
from tests.support.virtual_time import in_virtual_time, settle

pytestmark = pytest.mark.usefixtures("form")
BY_ALICE = "cancelled by alice (It is over.)"


async def cancel(harness: OperatorHarness) -> None:
    why = {
        "cancelled": True,
        "cancelled_by": "alice",
        "cancel_comment": "It is over.",
    }
    spec = harness.request.spec.model_copy(update=why)
    harness.request = harness.request.model_copy(update={"spec": spec})
    await settle(100)


@pytest.mark.parametrize(
    ("action", "back"),
    [
        (SCALE, "kubectl countersign undo restart-web -n shop"),
        (
            "kubectl rollout restart deployment/web",
            "propose -n shop 'kubectl rollout undo deployment/web --namespace=shop'",
        ),
    ],
)
@without_safeguards
@in_virtual_time
async def test_canceling_ends_the_verification_but_not_the_rollout(action: str, back: str) -> None:
    harness = OperatorHarness(action=action)
    await harness.carried_out()
    await harness.pass_time(10)
    assert harness.phase is Phase.EXECUTING
    before = harness.clock.now()
    await cancel(harness)
    assert (harness.phase, harness.condition("Verified")) == (Phase.FAILED, "False/Stopped")
    assert harness.condition("Executed") == "True/Applied"
    note = harness.request.status.result.note
    assert BY_ALICE in note.cause
    assert [notice.reason for notice in note.advice[:2]] == ["NextStep", "Continues"]
    assert back in " ".join((harness.message, advised_undo(harness.request)))
    assert harness.clock.now() == before
    assert harness.request.status.result is not None
    assert harness.request.status.result.changed


@in_virtual_time
async def test_canceling_prevents_a_retry() -> None:
    harness = OperatorHarness(action=SCALE)
    harness.cluster.faults["patch"].append(unavailable())
    await harness.carried_out()
    assert harness.phase is Phase.EXECUTING
    await cancel(harness)
    assert (harness.phase, harness.condition("Executed")) == (Phase.FAILED, "False/Stopped")
    assert BY_ALICE in harness.message
    assert harness.replicas == 3


@without_safeguards
@in_virtual_time
async def test_a_new_process_does_not_continue_a_canceled_execution() -> None:
    harness = OperatorHarness(action=SCALE)
    await harness.carried_out()
    await harness.pass_time(10)
    await harness.controller.drain(0)
    harness.status_writer.watchers = []
    await cancel(harness)
    assert harness.phase is Phase.EXECUTING
    harness.start()
    await settle(100)
    assert (harness.phase, harness.condition("Executed")) == (Phase.FAILED, "False/Stopped")
    assert harness.request.status.result.changed


@in_virtual_time
async def test_the_outcome_of_a_canceled_command_is_unknown() -> None:
    harness = await approved_steps("Exec")
    harness.executor.hangs = True
    stop = Stop()
    asyncio.get_running_loop().call_later(10, stop.because, BY_ALICE)
    await harness.reconciler.execute(harness.request, stop)
    assert harness.condition("Executed") == "False/OutcomeUnknown"
    assert BY_ALICE in harness.message
    assert harness.clock.now() == after(10)


@in_virtual_time
async def test_a_step_that_is_canceled_while_it_waits_for_a_slot_does_not_start() -> None:
    harness, stop = await approved_steps("Exec"), Stop()
    async with harness.slots_taken():
        attempt = asyncio.create_task(harness.reconciler.execute(harness.request, stop))
        await asyncio.sleep(1)
        stop.because(BY_ALICE)
    await attempt
    assert (harness.condition("Executed"), harness.executor.ran) == ("False/Stopped", [])


@in_virtual_time
async def test_a_command_that_is_canceled_after_a_restart_has_an_unknown_outcome() -> None:
    harness = await approved_steps("Exec")
    harness.executor.hangs = True
    await harness.crash_after(5)
    await cancel(harness)
    await harness.reconcile()
    assert (harness.condition("Executed"), harness.executor.ran) == ("False/OutcomeUnknown", ["a"])


@in_virtual_time
async def test_the_outcome_of_a_canceled_request_has_the_generation_of_the_cancellation() -> None:
    harness, stop = await approved_harness(), Stop()
    attempt = asyncio.create_task(harness.reconciler.execute(harness.request, stop))
    await asyncio.sleep(10)
    metadata = harness.request.metadata.model_copy(update={"generation": 41})
    harness.request = harness.request.model_copy(update={"metadata": metadata})
    stop.because(BY_ALICE)
    await attempt
    verified = harness.request.status.condition(ConditionType.VERIFIED)
    assert verified.observed_generation == harness.request.metadata.generation


@for_each(
    ("is_canceled", "deleted_at", "rolls_back"),
    [(True, None, True), (True, after(1), False), (False, after(1), False)],
)
def test_a_deleted_request_stops_without_a_rollback(is_canceled, deleted_at, rolls_back) -> None:
    running = request()
    spec = running.spec.model_copy(update={"cancelled": is_canceled, "roll_back": True})
    metadata = running.metadata.model_copy(update={"deletion_timestamp": deleted_at})
    stop = interruption(running.model_copy(update={"spec": spec, "metadata": metadata}))
    assert (stop.is_set(), stop.rolls_back) == (True, rolls_back)
