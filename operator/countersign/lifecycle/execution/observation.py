"""Observes the targets after the last step: reverts, restarts, availability and metrics."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

from countersign.api.check_progress import CheckProgress
from countersign.api.duration import format_duration
from countersign.api.progress import Failure
from countersign.cluster.pods import Workload
from countersign.errors import OUTCOME_UNKNOWN, ApiError, RejectedError, is_transient
from countersign.evidence.changed_workloads import steps_on, watched_steps, workloads_of
from countersign.evidence.expectation import Expectation, look_again
from countersign.evidence.finding import CHANGED_LATER, IN_EFFECT, Finding, conclusion
from countersign.evidence.health import workload_health
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.metric_checks import PATIENCE, Measuring, failure_of
from countersign.lifecycle.execution.next_action import Observe, StepRef
from countersign.lifecycle.execution.result import REASONS
from countersign.lifecycle.execution.status import STOPPED
from countersign.lifecycle.execution.step import Execution
from countersign.network.prometheus import Prometheus
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan import VALUE_LIMIT, Plan
from countersign.schema.models import format_seconds
from countersign.text.untrusted import clip
from countersign.timing.stopping import StoppedError, unless_stopped

_REVERT_INTERVAL, _INTERVAL = timedelta(seconds=2), timedelta(seconds=5)


@dataclass
class _Findings:
    """One look at the targets: the steps whose values have changed, and the other workloads."""

    steps: dict[int, Progress] = field(default_factory=dict)
    workloads: dict[Workload, Finding] = field(default_factory=dict)


class Observation:
    """The time between the last step and the end of the request.

    Kubernetes records restarts, so those are also found if no operator ran when they happened.
    """

    def __init__(
        self, execution: Execution, action: Observe, prometheus: Prometheus | None
    ) -> None:
        self._execution, self._action, self._prometheus = execution, action, prometheus
        self._journal, self._clock = execution.journal, execution.clock
        self._plan = execution.journal.plan
        self._since = execution.journal.progress.observed_since or execution.clock.now()
        self._writing = asyncio.Lock()

    async def complete(self) -> None:
        """Record the result, or the failure. Raises ``TakenOverError``."""
        journal, stop, checks = self._journal, self._execution.stop, self._plan.safeguards.checks
        measured = journal.progress.checks or tuple(CheckProgress(state="Running") for _ in checks)
        await self._record(observed_since=self._since, checks=measured)
        measuring = Measuring(
            checks, measured, self._since, self._record, self._clock, self._prometheus
        )
        try:
            failure = await unless_stopped(_first_harm(self._targets, measuring.complete), stop)
        except StoppedError:
            failure = self._stopped(f"it was {stop.reason}")
        finally:
            stop.only_watching.clear()
        if failure is not None:
            journal.fail(failure)

    def _stopped(self, why: str) -> Failure | None:
        """A success requires every approved safeguard. The watch for reverts is not one."""
        if self._action.safeguard or self._plan.safeguards.checks:
            return failure_of(STOPPED, why, roll_back=False)
        self._journal.update(observation=f"The observation ended early: {why}.")
        return None

    async def _record(self, **fields: Any) -> None:
        ends = (check.end(self._since) for check in self._plan.safeguards.checks)
        end = format_seconds(max((self._since + self._action.period, *ends)))
        applied = "Applied" if len(self._plan.steps) == 1 else "All steps are applied"
        async with self._writing:
            self._journal.update(**fields)
            if await self._journal.report(f"{applied}. Observing until {end}."):
                self._execution.stop.only_watching.set()

    async def _targets(self) -> Failure | None:
        """Look at the targets until the period ends, or until nothing can change the outcome."""
        if not self._action.period:
            return None
        end, superseded = self._since + self._action.period, None
        while True:
            is_watch = self._clock.now() < self._since + self._action.revert_watch
            pause = min(_REVERT_INTERVAL if is_watch else _INTERVAL, end - self._clock.now())
            await asyncio.sleep(max(0.0, pause.total_seconds()))
            is_last = self._clock.now() >= end
            try:
                findings = await self._look_patiently(
                    end, is_watch=is_watch or not self._action.safeguard
                )
            except (ApiError, RejectedError) as error:
                message = f"The targets could not be read, so the outcome is unknown: {error}"
                return superseded or failure_of(OUTCOME_UNKNOWN, message, roll_back=False)
            failure = self._failure(findings, is_last=is_last)
            if failure is not None and failure.roll_back:
                return failure
            superseded = superseded or failure
            # Another workload can still show harm, which triggers the rollback.
            if superseded is not None and (is_last or not findings.workloads):
                return superseded
            if is_last:
                await self._succeed(findings)
                return None

    async def _look_patiently(self, end: datetime, *, is_watch: bool) -> _Findings:
        """Retry after transient errors, until some time after the end of the period."""
        last_retry = max(end, self._clock.now()) + PATIENCE
        while True:
            try:
                return await self._look(is_watch=is_watch)
            except ApiError as error:
                if not is_transient(error) or self._clock.now() > last_retry:
                    raise
            await asyncio.sleep(_INTERVAL.total_seconds())

    async def _look(self, *, is_watch: bool) -> _Findings:
        plan, findings = self._plan, _Findings()
        api = self._execution.cluster.acting_as(self._journal.request.service_account)
        for index, step in watched_steps(plan, self._journal.progress.in_effect).items():
            outcome = self._execution.outcomes.get(StepRef(index))
            expectation = Expectation(plan, step, outcome.written if outcome else None)
            if progress := await look_again(api, expectation, is_watch=is_watch):
                findings.steps[index] = progress
        for workload in workloads_of(plan) if self._action.safeguard else ():
            # The pods of a workload that has other values are no evidence about this request.
            if findings.steps.keys().isdisjoint(steps_on(plan, workload)):
                findings.workloads[workload] = await workload_health(
                    api, plan, workload, self._since
                )
        return findings

    def _failure(self, findings: _Findings, *, is_last: bool) -> Failure | None:
        """The failure, preferably one that triggers the rollback. Records the overwritten steps.

        Some pods can be missing for a while because of an eviction, so that counts only at the end.
        """
        failures = [
            failure_of("Degraded", finding.message, roll_back=True)
            for finding in findings.workloads.values()
            if finding.answer == "No" or (is_last and finding.reason == "PartlyAvailable")
        ]
        failures += (
            _record_overwritten(self._journal, index, progress)
            for index, progress in findings.steps.items()
            if progress.state != "unverified"
        )
        return max(failures, key=lambda failure: failure.roll_back, default=None)

    async def _succeed(self, findings: _Findings) -> None:
        """Record the result. A step stays verified only if its evidence has lasted."""
        unverified = set(findings.steps)
        for workload, finding in findings.workloads.items():
            unverified |= set(steps_on(self._plan, workload) if finding.answer != "Yes" else ())
        for index in unverified:
            self._journal.note(StepRef(index), verified=None, message=None)
        changed = (
            Finding("Unknown", CHANGED_LATER, f"{_about(self._plan, index, progress.message)}.")
            for index, progress in findings.steps.items()
        )
        finding = conclusion([*changed, *findings.workloads.values(), IN_EFFECT])
        period = format_duration(self._action.period)
        observed = clip(f"Observed for {period}: {finding.message}", VALUE_LIMIT)
        if self._journal.progress.checks:
            # Checks can take longer, and a new leader must not observe the targets again.
            await self._record(observation=observed)
        else:
            self._journal.update(observation=observed)


async def recheck(execution: Execution) -> None:
    """Judge the applied steps as the watch for reverts does, and record the first failure.

    A target that cannot be read is skipped: without the suspension, it would not have been read.
    """
    journal, applied = execution.journal, execution.journal.progress.in_effect
    steps = journal.plan.steps[: max(applied, default=0) + 1]
    plan = journal.plan.model_copy(update={"steps": steps})
    api = execution.cluster.acting_as(journal.request.service_account)
    for index, step in watched_steps(plan, applied).items():
        try:
            progress = await look_again(api, Expectation(plan, step), is_watch=True)
        except ApiError:
            continue
        if progress is None:
            continue
        if progress.state == "unverified":
            journal.note(StepRef(index), verified=None, message=None)
        elif execution.stop.is_set():  # The request ends because it was canceled.
            journal.note(StepRef(index), overwritten=True)
        else:
            failure = _record_overwritten(journal, index, progress)
            if journal.progress.failure is None:
                journal.fail(failure.model_copy(update={"step": index}))


def _record_overwritten(journal: Journal, index: int, progress: Progress) -> Failure:
    """Record that a step no longer has its planned values. Returns the request's failure."""
    message = clip(progress.message, VALUE_LIMIT)
    journal.note(StepRef(index), state="Failed", verified=False, overwritten=True, message=message)
    cause = _about(journal.plan, index, message)
    return failure_of(REASONS[progress.state], cause, roll_back=progress.rolls_back)


def _about(plan: Plan, index: int, message: str) -> str:
    return message if len(plan.steps) == 1 else f"{plan.steps[index].described}: {message}"


async def _first_harm(
    *watches: Callable[[], Coroutine[Any, Any, Failure | None]],
) -> Failure | None:
    """Run the watches concurrently, and return the failure that triggers a rollback, or any other.

    An unknown outcome does not end the other watches, because they can still find harm.
    """
    tasks = [asyncio.create_task(watch()) for watch in watches]
    try:
        for completed in asyncio.as_completed(tasks):
            if (failure := await completed) is not None and failure.roll_back:
                return failure
        return next(filter(None, (task.result() for task in tasks)), None)
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
