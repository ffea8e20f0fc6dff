"""Runs the waits and checks between steps. They hold no execution slot.

Once a step has run, harm ends a wait early, so that the wait does not postpone the rollback.
"""

import asyncio
from datetime import datetime, timedelta
from functools import partial

from countersign.api.causes import Cause, Problem
from countersign.api.duration import format_duration
from countersign.errors import ApiError, RejectedError, is_transient
from countersign.evidence.pods.waits import why_waiting
from countersign.lifecycle.execution import messages
from countersign.lifecycle.execution.actions import Check, Pause, StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.observation.health_watch import WorseWorkload, pods_during_step
from countersign.lifecycle.execution.observation.metric_checks import PATIENCE
from countersign.lifecycle.execution.observation.url_checks import urls_during_final_wait
from countersign.lifecycle.execution.observation.url_watch import may_be_down_on_purpose
from countersign.lifecycle.execution.watch.decision import Done, Interruption
from countersign.lifecycle.execution.watch.loop import Sources, watch
from countersign.lifecycle.execution.watch.stages import Stage
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.operations.model.wait import Wait
from countersign.schema.models import format_seconds
from countersign.text.untrusted import clip

_INTERVAL = timedelta(seconds=2)


async def run_wait(execution: Execution, action: Pause) -> None:
    """Run one wait after a step, and record its end or the request's failure.

    Raises ``TakenOverError``.
    """
    journal, stop, ref = execution.journal, execution.stop, action.step
    step = journal.plan.steps[ref.index]
    wait = (step.waits or ())[action.position]
    entry = journal.entry(ref)
    if entry is None:
        raise ValueError("a wait follows a step that has not started")
    since = entry.waiting_since or execution.clock.now()
    end = since + timedelta(seconds=wait.seconds)
    message = messages.verifying_message(journal.plan, ref, _what(wait, end))
    interruption: Interruption | None = Interruption.STOPPED
    if not stop.is_set():
        journal.note(ref, waiting_since=since)
        await execution.report(message)
        interruption = await _wait_after_step(execution, action, since, message)
    if interruption is Interruption.REPLACED:
        return  # The wait goes on when the later request has ended.
    if interruption is Interruption.STOPPED:
        following = ref.index + 1 if ref.index + 1 < len(journal.plan.steps) else None
        journal.fail(Problem(Cause.STOPPED, f"it was {stop.reason}", following))
    journal.note(ref, waiting_since=None)
    if journal.progress.failure is None:
        journal.note(ref, waited=action.position + 1)


async def run_check(execution: Execution, action: Check) -> None:
    """Run the waits before a step, and record the request's failure if one does not complete.

    Before the first step, the request stays Approved, so all policies still apply afterward. Raises
    ``TakenOverError``.
    """
    journal, stop, index = execution.journal, execution.stop, action.step.index
    for wait in action.waits:
        since = execution.clock.now()
        end = since + timedelta(seconds=wait.seconds)
        message = f"Before step {index + 1}: {_what(wait, end)}."
        if wait.seconds:
            await journal.announce(message)
        stop.only_watching.set()
        if index:
            position = (journal.plan.steps[index - 1].waits or ()).index(wait)
            again = Pause(StepRef(index - 1), position)
            interruption = await _wait_after_step(execution, again, since, message)
        else:
            interruption = await _wait_before_first_step(execution, wait, end)
        # The next action waits for the later request, aborts the step, or handles the failure.
        if interruption or journal.progress.failure is not None:
            return


async def _wait_before_first_step(
    execution: Execution, wait: Wait, end: datetime
) -> Interruption | None:
    ending = await watch(execution, Stage.OTHER, _complete(execution, wait, end))
    if isinstance(ending, Done) and ending.result:
        execution.journal.fail(Problem(Cause.PRECONDITION_FAILED, ending.result[1], step=0))
    return ending if isinstance(ending, Interruption) else None


async def _wait_after_step(
    execution: Execution, pause: Pause, since: datetime, message: str
) -> Interruption | None:
    """Run a wait that has started at ``since``, and record its failure or any harm meanwhile."""
    journal, ref = execution.journal, pause.step
    wait = (journal.plan.steps[ref.index].waits or ())[pause.position]
    # A later step may be what brings a page back, as after a migration.
    has_later_change = any(step.stays_applied for step in journal.plan.steps[ref.index + 1 :])
    stage = Stage.WAIT if has_later_change or may_be_down_on_purpose(journal) else Stage.FINAL_WAIT
    work = _complete(execution, wait, since + timedelta(seconds=wait.seconds))
    urls = urls_during_final_wait(execution, since, partial(journal.report, message))
    sources = Sources(pods=[pods_during_step(execution, ref.index)], urls=urls)
    ending = await watch(execution, stage, work, sources)
    if isinstance(ending, Done) and ending.result:
        _fail_step(execution, ref, pause.position, *ending.result)
    elif isinstance(ending, WorseWorkload):
        _fail_step(execution, ref, None, ending.cause, ending.message)
    elif isinstance(ending, Problem):  # A worse URL is not the failure of one step.
        journal.fail(ending)
    return ending if isinstance(ending, Interruption) else None


def _fail_step(
    execution: Execution, ref: StepRef, position: int | None, cause: Cause, message: str
) -> None:
    """Mark a step and the request as failed. ``position`` is the step's failed wait, if any."""
    execution.journal.note(ref, state="Failed", verified=False, message=clip(message, VALUE_LIMIT))
    execution.journal.fail(Problem(cause, message, ref.index, position))


def _what(wait: Wait, end: datetime) -> str:
    """Describe a wait for the status message, as in ``waiting until …``."""
    until = format_seconds(end)
    if wait.until == "time":
        return f"waiting until {until}"
    return f"waiting for {wait.described}, until {until} at most"


async def _complete(execution: Execution, wait: Wait, end: datetime) -> tuple[Cause, str] | None:
    """Wait until a condition holds, or ``end``. Returns the cause and message of a failure.

    The objects are read at least once, even if the time ran out while no operator was running.
    """
    clock, journal = execution.clock, execution.journal
    if wait.until == "time":
        await asyncio.sleep(max((end - clock.now()).total_seconds(), 0))
        return None
    api = execution.cluster.acting_as(journal.request.service_account)
    steps = [(journal.plan.steps[entry.step], entry.started_at) for entry in journal.progress.steps]
    last_retry = max(end, clock.now()) + PATIENCE
    while True:
        is_last = clock.now() >= end
        try:
            if (reason := await why_waiting(api, wait, steps)) is None:
                return None
            if not wait.seconds:
                return Cause.WAIT_FAILED, f"a check failed: {reason}"
            if is_last:
                timeout = format_duration(timedelta(seconds=wait.seconds))
                return Cause.WAIT_FAILED, f"the wait timed out after {timeout}: {reason}"
        except (ApiError, RejectedError) as error:
            if not is_transient(error) or clock.now() >= last_retry:
                return Cause.UNREADABLE, f"the objects of the wait could not be read: {error}"
        left = end - clock.now()
        await asyncio.sleep((_INTERVAL if is_last else min(_INTERVAL, left)).total_seconds())
