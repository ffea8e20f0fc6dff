"""Runs the verification of a step under the watch, and reports its progress if it takes a while."""

import asyncio
from datetime import timedelta

import structlog

from countersign.api.causes import Cause, Problem
from countersign.evidence.judging.verification import Verifier
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal, TakenOverError
from countersign.lifecycle.execution.messages import verifying_message
from countersign.lifecycle.execution.observation.early_rounds import EarlyRounds
from countersign.lifecycle.execution.observation.health_watch import WorseWorkload, pods_during_step
from countersign.lifecycle.execution.steps.stuck_pods import replace_stuck_pods
from countersign.lifecycle.execution.watch.decision import Done, Interruption
from countersign.lifecycle.execution.watch.loop import Sources, watch
from countersign.operations.model.operation import Polled
from countersign.operations.model.outcome import Outcome, Progress
from countersign.timing.stopping import Stop

log = structlog.get_logger()
_REPORT_AFTER = 2.0
"""Seconds. Most rollouts are complete before, which saves a write of the status."""
_PROGRESS_SECONDS = 5.0
"""How often the progress is written, if it has changed."""
_EXPLAIN_AFTER = timedelta(seconds=30)
"""After so long without progress, its reasons are looked up, which takes several requests."""


async def verify_and_report(
    verifier: Verifier, outcome: Outcome, execution: Execution, ref: StepRef, stop: Stop
) -> Progress | Problem:
    """Verify a step, and return how that has ended, or the problem of a URL that got worse."""
    journal, early = execution.journal, EarlyRounds(execution, ref)
    timeout = journal.request.verification.time_for(verifier.step)
    work = verifier.wait(outcome, timeout.total_seconds())
    pods = [] if ref.is_rollback else [pods_during_step(execution, ref.index)]
    sources = Sources(pods=pods, urls=early.loops())
    helpers = _report(verifier, outcome, journal, ref, stop), replace_stuck_pods(execution, ref)
    match await watch(execution, early.stage, work, sources, stop=stop, helpers=helpers):
        case Done(progress):
            return await verifier.concluded(progress, outcome)
        case WorseWorkload() as harm:
            return await verifier.harmed(outcome, harm.workload, harm.message)
        case Problem(cause=Cause.TIMEOUT) as stuck:
            timed_out = Progress("underway", f"{stuck.message}: {verifier.seen}")
            return await verifier.explained(timed_out, outcome, continues=True)
        case Problem() as worse_url:
            return worse_url
        case Interruption():
            return await verifier.interrupted(outcome, stop.reason)


async def _report(
    verifier: Verifier, outcome: Outcome, journal: Journal, ref: StepRef, stop: Stop
) -> None:
    """Write the verification's progress to the status whenever it changes, until canceled.

    If there is no progress for some time, the message also gives the reason. Once the status
    records the change, another process can resume the verification.
    """
    # A journal that is written ahead has just said that the verification begins.
    await asyncio.sleep(_PROGRESS_SECONDS if journal.writes_ahead else _REPORT_AFTER)
    clock, written = journal.clock, None
    progressed, seen, state = clock.now(), verifier.seen, verifier.seen
    while True:
        if verifier.seen != seen:
            progressed, seen, state = clock.now(), verifier.seen, verifier.seen
        elif clock.now() - progressed >= _EXPLAIN_AFTER:
            state = (await verifier.explained(Progress("underway", seen), outcome)).message
            progressed = clock.now()
        try:
            if state == written:
                await journal.report_health()
            elif await journal.report(verifying_message(journal.plan, ref, state)):
                written = state
                if not isinstance(verifier.step.operation, Polled):
                    stop.only_watching.set()
        except TakenOverError as error:
            log.warning("failed to write the progress", error=str(error))
        await asyncio.sleep(_PROGRESS_SECONDS)
