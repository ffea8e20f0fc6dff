"""Plans of several steps, and operations that cannot be repeated."""

import asyncio
from typing import Any

import pytest
from structlog.testing import capture_logs

from countersign.api.phase import Phase
from countersign.errors import ApiError, RejectedError, StaleError
from countersign.operations.exec import ExecParameters
from countersign.operations.model.change import Change
from countersign.operations.model.operation import MAX_TARGETS
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan_format import MAX_STEPS
from countersign.operations.model.target import Target
from tests.support.fakes.api_server import conflict, unavailable
from tests.support.harnesses.operation import pod
from tests.support.harnesses.reconciler import (
    NAMES,
    PODS,
    SCALE,
    ReconcilerHarness,
    Steps,
    approved_steps,
)
from tests.support.objects.builders import after, with_status
from tests.support.virtual_time import LoopClock, in_virtual_time

# --- Several steps --------------------------------------------------------------------------------


@in_virtual_time
async def test_a_plan_has_a_step_for_each_object() -> None:
    harness = Steps()
    await harness.reconcile()
    plan = harness.request.status.plan
    assert plan is not None
    assert [step.target.name for step in plan.steps] == list(PODS)
    assert [step.operation.one.name for step in plan.steps] == list(PODS)
    assert harness.request.status.target == "Pod/a +2"
    assert harness.request.targets == "Pod/a, b, c"
    assert plan.summary.startswith("3 objects: Do it to Pod a; ")


@in_virtual_time
async def test_steps_run_in_order_and_each_has_a_result() -> None:
    harness = await approved_steps()
    await harness.reconcile()
    assert harness.executor.ran == list(PODS)
    assert harness.phase is Phase.SUCCEEDED
    assert harness.outcomes == [(name, "Succeeded") for name in NAMES]
    assert harness.journal.count("knowledge") == 1


@pytest.mark.slow
@in_virtual_time
async def test_a_failed_step_stops_the_others() -> None:
    harness = await approved_steps()
    harness.executor.fails["b"] = RejectedError("Invalid", "No.")
    await harness.reconcile()
    assert harness.executor.ran == ["a"]
    assert harness.phase is Phase.FAILED
    assert harness.outcomes == list(zip(NAMES, ("Succeeded", "Failed", "NotRun"), strict=True))
    assert harness.request.status.result.note.cause == "No."
    assert harness.request.status.result is not None
    assert harness.request.status.result.changed
    assert [step.state for step in harness.request.status.progress.steps] == ["Succeeded", "Failed"]


@in_virtual_time
async def test_a_step_that_fails_its_verification_stops_the_others() -> None:
    harness = await approved_steps()
    harness.executor.ends = {"b": Progress("degraded", "it crashes")}
    await harness.reconcile()
    assert harness.executor.ran == ["a", "b"]
    assert harness.condition("Verified") == "False/Degraded"
    assert harness.outcomes == list(zip(NAMES, ("Succeeded", "Failed", "NotRun"), strict=True))
    assert "It crashes." in harness.message


@in_virtual_time
async def test_a_retry_continues_with_the_step_that_has_failed() -> None:
    harness = await approved_steps()
    harness.executor.fails["b"] = unavailable()
    step = await harness.reconcile()
    assert harness.phase is Phase.EXECUTING
    assert step.requeue_at is not None
    harness.executor.fails.clear()
    await harness.until(step.requeue_at)
    await harness.reconcile()
    assert harness.executor.ran == ["a", "b", "c"]
    assert harness.phase is Phase.SUCCEEDED


@in_virtual_time
async def test_a_plan_that_becomes_stale_before_any_change_needs_new_signatures() -> None:
    harness = Steps()
    harness.executor.unchanged.add("a")
    await harness.approve()
    harness.executor.fails["b"] = StaleError("Pod shop/b has changed.")
    await harness.reconcile()
    assert harness.phase is Phase.PENDING
    assert harness.condition("Planned") == "False/Stale"


@in_virtual_time
async def test_a_plan_that_becomes_stale_after_a_change_fails() -> None:
    harness = await approved_steps()
    harness.executor.fails["b"] = StaleError("Pod shop/b has changed.")
    await harness.reconcile()
    assert harness.phase is Phase.FAILED
    assert harness.condition("Executed") == "False/Stale"
    assert harness.outcomes == list(zip(NAMES, ("Succeeded", "Failed", "NotRun"), strict=True))


def meant(harness: Steps, *targets: Target, **parameters: Any) -> None:
    """Let the request select other objects."""
    operation = harness.type(targets=targets, **parameters)
    spec = harness.request.spec.model_copy(update={"operation": operation})
    harness.request = harness.request.model_copy(update={"spec": spec})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("count", "planned"), [(MAX_STEPS, "True/Planned"), (MAX_STEPS + 1, "False/Invalid")]
)
@in_virtual_time
async def test_too_many_objects_are_rejected(count: int, planned: str) -> None:
    harness = Steps()
    for number in range(count):
        labels = {"app": "web"}
        metadata = {"name": f"pod-{number}", "namespace": "shop", "labels": labels}
        harness.cluster.put({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {}})
    meant(harness, Target(kind="Pod", selector="app=web"))
    await harness.reconcile()
    assert harness.condition("Planned") == planned
    assert (f"more than {MAX_STEPS} objects" in harness.message) == (count > MAX_STEPS)


@pytest.mark.slow
@in_virtual_time
async def test_a_plan_that_is_too_large_is_rejected() -> None:
    harness = Steps()
    harness.executor.changes = tuple(
        Change(field=f"data.{number}", before="x" * 1000, after="y" * 1000) for number in range(64)
    )
    meant(harness, *(Target(kind="Pod", name=f"pod-{number}") for number in range(MAX_TARGETS)))
    await harness.reconcile()
    assert (harness.phase, harness.condition("Planned")) == (Phase.FAILED, "False/Invalid")
    assert "too large" in harness.message


@in_virtual_time
async def test_a_selector_that_finds_nothing_is_rejected() -> None:
    harness = Steps()
    meant(harness, Target(kind="Pod", selector="app=web"))
    await harness.reconcile()
    assert harness.condition("Planned") == "False/TargetNotFound"
    assert "No Pod in namespace shop matches app=web." in harness.message


# --- What cannot be repeated ----------------------------------------------------------------------


@in_virtual_time
async def test_the_start_of_a_command_is_written_before_it_runs() -> None:
    harness = await approved_steps("Exec")
    harness.executor.output, harness.executor.notes = "Tue", "exit status 0"
    await harness.reconcile()
    assert harness.journal[0] == "status Executing"
    assert harness.executor.ran == ["a"]
    assert harness.phase is Phase.SUCCEEDED
    assert harness.request.status.result is not None
    assert harness.request.status.result.output == "Tue"
    assert (harness.message, harness.details) == ("The command has run.", "Exit status 0.")


@pytest.mark.parametrize("is_canceled", [False, True])
@in_virtual_time
async def test_a_command_waits_until_its_start_is_written(is_canceled: bool) -> None:
    harness = await approved_steps("Exec")
    harness.status_writer.error = unavailable()
    attempt = asyncio.create_task(harness.reconcile())
    await asyncio.sleep(60)
    assert harness.executor.ran == []
    harness.status_writer.error = None
    spec = harness.request.spec.model_copy(update={"cancelled": is_canceled})
    harness.request = harness.request.model_copy(update={"spec": spec})
    await attempt
    assert harness.executor.ran == ([] if is_canceled else ["a"])


@in_virtual_time
async def test_a_command_does_not_run_if_its_start_keeps_conflicting() -> None:
    harness = await approved_steps("Exec")
    harness.status_writer.error = error = conflict()
    with capture_logs() as logs:
        step = await harness.reconcile()
    assert logs[-1]["reason"] == str(error)
    assert harness.executor.ran == []
    assert (step.status, step.requeue_at) == (None, after(1))


@in_virtual_time
async def test_a_command_that_has_begun_is_not_repeated() -> None:
    harness = await approved_steps("Exec")
    await harness.reconcile()
    begun = harness.status_writer.saved[0]
    harness.request = with_status(harness.request, begun)  # The operator was killed in between.
    assert harness.phase is Phase.EXECUTING
    harness.executor.ran.clear()
    await harness.reconcile()
    assert harness.executor.ran == []
    assert harness.condition("Executed") == "False/OutcomeUnknown"
    assert harness.phase is Phase.FAILED


@in_virtual_time
async def test_the_outcome_of_a_command_is_unknown_after_a_lost_response() -> None:
    harness = await approved_steps("Exec")
    harness.executor.fails["a"] = ApiError("connection reset")
    step = await harness.reconcile()
    assert step.requeue_at is None
    assert harness.condition("Executed") == "False/OutcomeUnknown"


@in_virtual_time
async def test_the_outcome_of_a_command_is_unknown_after_its_timeout() -> None:
    harness = await approved_steps("Exec", verify={"timeout": "90s"})
    harness.executor.hangs = True
    began = harness.clock.now()
    step = await harness.reconcile()
    assert (harness.clock.now() - began).total_seconds() == 90
    assert step.requeue_at is None
    assert harness.condition("Executed") == "False/OutcomeUnknown"
    assert "did not finish within 90 s" in harness.message


@pytest.mark.parametrize(
    "error",
    [unavailable(), RejectedError("CommandFailed", "exit status 3"), StaleError("Another pod.")],
    ids=["refused by the server", "failed", "stale"],
)
@in_virtual_time
async def test_a_command_is_never_retried(error: Exception) -> None:
    harness = await approved_steps("Exec")
    harness.executor.fails["a"] = error
    step = await harness.reconcile()
    assert step.requeue_at is None
    assert harness.phase is Phase.FAILED
    assert harness.condition("Executed") != "False/OutcomeUnknown"


@in_virtual_time
async def test_a_command_runs_on_one_object_per_request() -> None:
    harness = Steps("Exec")
    pods = (Target(kind="Pod", name=name) for name in PODS[:2])
    meant(harness, *pods, exec=ExecParameters(command=("date",)))
    await harness.reconcile()
    assert harness.condition("Planned") == "False/Unsupported"


@pytest.mark.slow
@in_virtual_time
async def test_a_command_of_unknown_outcome_does_not_trigger_the_rollback() -> None:
    actions = (SCALE, "kubectl exec web-abc-1 -- migrate")
    harness = ReconcilerHarness(
        clock=LoopClock(),
        action=None,
        steps=[{"action": action} for action in actions],
        rollback_on_failure=True,
        verify={"enabled": False},
    )
    harness.cluster.put(pod())
    harness.cluster.endings.append(ApiError("connection reset"))
    await harness.approve()
    await harness.reconcile()
    assert (harness.condition("Executed"), harness.replicas) == ("False/OutcomeUnknown", 5)
