"""A request that is cancelled while it is executed."""

from __future__ import annotations

import asyncio

import pytest

from countersign.api.phase import Phase
from countersign.timing.stopping import Stop
from tests.support.fakes.api_server import unavailable
from tests.support.harnesses.reconciler import SCALE, OperatorHarness, approved_steps
from tests.support.objects.builders import after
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
            "kubectl rollout undo deployment/web --namespace=shop",
        ),
    ],
)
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
    continues = f"Kubernetes continues to apply the change ({back} undoes it)"
    assert f"Applied, but it was {BY_ALICE}; {continues}" in harness.message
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
    assert harness.message == f"No further changes are made: it was {BY_ALICE}."
    assert harness.replicas == 3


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
    assert "The change was applied anyway" in harness.message


@in_virtual_time
async def test_the_outcome_of_a_canceled_command_is_unknown() -> None:
    harness = await approved_steps("Exec")
    harness.executor.hangs = True
    stop = Stop()
    asyncio.get_running_loop().call_later(10, stop.because, BY_ALICE)
    await harness.reconciler.execute(harness.request, stop)
    assert harness.condition("Executed") == "False/OutcomeUnknown"
    assert f"it was {BY_ALICE}" in harness.message
    assert harness.clock.now() == after(10)
