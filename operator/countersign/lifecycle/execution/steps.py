"""Executes and verifies the steps of a plan."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import replace
from datetime import datetime, timedelta

import structlog

from countersign.cluster.interface import Api
from countersign.errors import ApiError, CountersignError, RejectedError
from countersign.evidence.verification import Verifier
from countersign.lifecycle.approval.stage import ApprovalStage
from countersign.lifecycle.execution import status as execution_status
from countersign.lifecycle.execution.run import ExecutedStep, Run
from countersign.lifecycle.execution.status import STOPPED
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from countersign.operations.model.operation import Polled
from countersign.operations.model.outcome import Outcome, Progress, StepContext
from countersign.operations.model.plan import PlanStep
from countersign.timing.clock import Clock
from countersign.timing.stopping import StoppedError, unless_stopped

log = structlog.get_logger()
_ANNOUNCE_AFTER = 2.0
"""Seconds. Most rollouts are complete before, which saves writing the phase Executing."""
_PROGRESS_SECONDS = 5.0
"""How often the progress of a verification is written, if it has changed."""
_EXPLAIN_AFTER = timedelta(seconds=30)
"""After so long without progress, its reasons are looked up, which takes several requests."""
_NOT_YET = Progress("unverified", "")

Announce = Callable[[str, datetime], Awaitable[None]]
"""Writes the progress of a verification, given also since when it is reported."""


class StepRunner:
    """Runs the steps of all requests."""

    def __init__(
        self,
        approval: ApprovalStage,
        status_writer: KubernetesStatusWriter,
        clock: Clock,
        parallel: int,
        revert_watch: float,
    ) -> None:
        """``parallel`` limits how many steps run at once. Verifications are not limited.

        ``revert_watch``: seconds to keep watching a change that a controller may overwrite.
        """
        self._revert_watch = revert_watch
        self._approval = approval
        self._status_writer = status_writer
        self._clock = clock
        self._slots = asyncio.Semaphore(parallel)

    async def run(self, run: Run) -> None:
        """Execute and verify one step after the other, until one fails.

        Raises what the operation raises; ``run`` then contains the steps before it.
        """
        verifiers = [
            Verifier(run.api, run.plan, step, run.context, run.request.metadata)
            for step in run.plan.steps
        ]
        for index, (step, verifier) in enumerate(zip(run.plan.steps, verifiers, strict=True)):
            async with self._slots:
                # Checked here, because waiting for the slot may have taken long.
                if run.stop.is_set():
                    message = (
                        f"No further changes are made: {await verifier.stop(run.stop.reason)}."
                    )
                    raise RejectedError(STOPPED, message)
                if not run.has_begun:
                    await self._approval.check(run.request, run.plan, run.was_begun)
                context = replace(run.context, age=self._clock.now() - run.context.approved_at)
                outcome = await _execute(run, run.api, step, context)
            is_verified = run.request.spec.verify.enabled
            run.executed.append(ExecutedStep(step, outcome, _NOT_YET if is_verified else None))
            if is_verified and step.verified_after is None:
                for each in (index, *run.plan.awaiting(index)):
                    if not await self._verify_executed(run, each, verifiers[each]):
                        return
        if run.request.spec.verify.enabled and run.changed and run.plan.may_be_reverted:
            await self._watch_for_reverts(run, verifiers)

    async def _verify_executed(self, run: Run, index: int, verifier: Verifier) -> bool:
        """Add its progress to a step that was executed. Returns whether it has succeeded."""
        executed = run.executed[index]
        # While nothing has changed, a later step can still be held back or be stale.
        is_announced = run.has_begun or len(run.plan.steps) == 1
        announce = self._announcer(run) if is_announced else None
        progress = await self.verify(run, verifier, executed.outcome, announce)
        run.executed[index] = replace(executed, progress=progress)
        return run.executed[index].success

    async def _watch_for_reverts(self, run: Run, verifiers: list[Verifier]) -> None:
        """Fail the steps whose changes are overwritten within the next seconds."""
        seconds = min(self._revert_watch, run.request.spec.verify.timeout.total_seconds())
        steps = list(zip(verifiers, run.executed, strict=True))
        verifiers[-1].seen = "watching whether a controller overwrites the change"
        announcement = asyncio.create_task(
            self._announce(run, verifiers[-1], Outcome(changed=True), self._announcer(run))
        )
        watches = (each.watch_for_revert(done.outcome, seconds, run.stop) for each, done in steps)
        try:
            failures = await asyncio.gather(*watches)
        finally:
            announcement.cancel()
            run.stop.only_watching.clear()
        run.executed = [
            replace(each, progress=failure or each.progress)
            for each, failure in zip(run.executed, failures, strict=True)
        ]

    async def execute(self, run: Run, api: Api, step: PlanStep, context: StepContext) -> Outcome:
        """Execute one step as soon as a slot is free. Raises what the operation raises."""
        async with self._slots:
            if run.stop.is_set():
                raise RejectedError(STOPPED, f"it was {run.stop.reason}")
            return await _execute(run, api, step, context)

    async def verify(
        self, run: Run, verifier: Verifier, outcome: Outcome, announce: Announce | None
    ) -> Progress:
        """Verify one step. If that takes a while, ``announce`` is called with its progress."""
        announcement = None
        if announce is not None:
            announcement = asyncio.create_task(self._announce(run, verifier, outcome, announce))
        try:
            seconds = run.request.spec.verify.timeout.total_seconds()
            return await verifier.verify(outcome, seconds, run.stop)
        finally:
            if announcement is not None:
                announcement.cancel()
            run.stop.only_watching.clear()

    def _announcer(self, run: Run) -> Announce:
        """A function that writes the phase Executing with the progress."""

        async def announce(message: str, since: datetime) -> None:
            status = execution_status.verifying(run.request, message, since)
            await self._status_writer.save_status(run.request, status)

        return announce

    async def _announce(
        self, run: Run, verifier: Verifier, outcome: Outcome, announce: Announce
    ) -> None:
        """Report the progress whenever it changes. If there is none for some time, report why.

        Once the status records the change, another process can resume the verification.
        """
        await asyncio.sleep(_ANNOUNCE_AFTER)
        since = progressed = self._clock.now()
        seen = message = verifier.seen
        written, operation = None, verifier.step.operation
        while True:
            if verifier.seen != seen:
                seen = message = verifier.seen
                progressed = self._clock.now()
            elif self._clock.now() - progressed >= _EXPLAIN_AFTER:
                message = await verifier.explained(seen, outcome)
                progressed = self._clock.now()
            if message != written:
                try:
                    await announce(message, since)
                    written = message
                    if operation.repeatable and not isinstance(operation, Polled):
                        run.stop.only_watching.set()
                except CountersignError as error:
                    log.warning("failed to write the progress", error=str(error))
            await asyncio.sleep(_PROGRESS_SECONDS)


async def _execute(run: Run, api: Api, step: PlanStep, context: StepContext) -> Outcome:
    execution = step.operation.execute(api, step.planned, context)
    if step.operation.repeatable:
        return await execution
    seconds = run.request.spec.verify.timeout.total_seconds()
    try:
        async with asyncio.timeout(seconds):  # A command may never end.
            return await unless_stopped(execution, run.stop)
    except TimeoutError as error:
        message = f"it did not finish within {seconds:g} s (spec.verify.timeout)"
        raise ApiError(message) from error
    except StoppedError as error:
        raise ApiError(f"it was {run.stop.reason}") from error
