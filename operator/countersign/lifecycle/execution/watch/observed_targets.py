"""Samples the targets and their pods during the observation."""

from __future__ import annotations

import asyncio
from datetime import timedelta

from countersign.api.causes import Cause, Problem
from countersign.api.duration import format_duration
from countersign.evidence.changed_workloads import ChangedWorkload
from countersign.evidence.leftovers import command_may_still_run, stopped_workloads
from countersign.evidence.pod_state import STEADY
from countersign.evidence.reader import QuietWorkloads
from countersign.evidence.verdicts import STILL_IN_EFFECT, When, conclusion, nothing_serves
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.watch.decision import OPEN, SETTLED, Failed, Finding
from countersign.lifecycle.execution.watch.polls import (
    INTERVAL,
    PATIENCE,
    TargetPoll,
    observed_workloads,
    poll_targets,
)
from countersign.lifecycle.execution.watch.sampler import Sampler
from countersign.lifecycle.execution.watch.stages import Observation
from countersign.lifecycle.execution.watch.status_reports import report_stage
from countersign.operations.model.plan import VALUE_LIMIT
from countersign.text.untrusted import clip

_REVERT_INTERVAL = timedelta(seconds=2)


async def poll_observed(
    execution: Execution, stage: Observation, quiet: QuietWorkloads | None = None
) -> TargetPoll:
    """Read and judge the targets and the observed workloads once."""
    workloads, execution.latest_poll.at = (
        workloads_of_observation(execution, stage),
        execution.clock.now(),
    )
    when: When = "watch" if _expects_revert(execution, stage) or not workloads else "observation"
    return await poll_targets(execution, when, workloads, stage.since, quiet=quiet)


def workloads_of_observation(execution: Execution, stage: Observation) -> list[ChangedWorkload]:
    """Return the workloads to poll; none if the observation only watches for a revert."""
    has_period = stage.periods.health_period or stage.periods.stay_up
    return observed_workloads(execution.journal) if has_period else []


def _expects_revert(execution: Execution, stage: Observation) -> bool:
    """Whether it is still the time in which a controller is expected to revert the change."""
    return execution.clock.now() < stage.since + stage.periods.revert_watch


class ObservedTargets(Sampler):
    """Polls until the period ends or shows harm.

    It goes on for up to one more verification timeout while it is too early to judge a workload,
    and for a minute while a target may become readable.
    """

    def __init__(self, execution: Execution, stage: Observation) -> None:
        self._execution, self._journal, self._stage = execution, execution.journal, stage
        self._end = stage.since + stage.periods.period
        late = max(self._end, execution.clock.now())  # Another process may have taken over.
        self._last_retry = late + PATIENCE
        self._deadline = max(late, self._end + self._journal.request.verification.timeout) + STEADY
        self._failure: Problem | None = None
        """The first failure that is no harm."""

    async def start(self) -> Finding:
        if stranded := self._stranded():
            return Failed(stranded)
        if not self._stage.periods.period:
            return SETTLED
        if workloads_of_observation(self._execution, self._stage):
            await self._poll()  # It also keeps the digests of workloads that no step has written.
            if not self._journal.progress.awaited_steps:
                await report_stage(self._execution, self._stage)
        return OPEN

    async def sample(self) -> Finding:
        reaches_end = await self._sleep_until_next_poll()
        seen, now = await self._poll(), self._execution.clock.now()
        if self._journal.progress.awaited_steps:
            return OPEN
        if (failure := seen.failure()) is not None and failure.is_harm:
            return Failed(failure)
        is_over = reaches_end and now >= self._end
        may_become_readable = seen.may_recover and now <= self._last_retry
        unreadable = None if may_become_readable else seen.unreadable()
        self._failure = self._failure or failure or unreadable
        # After a failure that is no harm, the other steps can yet do harm, and be rolled back.
        if self._failure is not None and (is_over or not self._may_still_roll_back(seen)):
            return Failed(self._failure)
        is_too_early = any(comparison.is_open for comparison in seen.evidence.comparisons.values())
        if is_over and is_too_early and now < self._deadline:
            await self._report_prolongation()
        elif is_over and not may_become_readable:
            return await self._conclude(seen)
        await self._journal.report_health()
        return OPEN

    async def _poll(self) -> TargetPoll:
        return await poll_observed(self._execution, self._stage, self._execution.latest_poll.quiet)

    def _stranded(self) -> Problem | None:
        """Return a problem if a step has stopped a workload, and the step to start it did not run.

        The workload has to stay stopped while a command may still be running, such as a migration.
        """
        plan, progress = self._journal.plan, self._journal.progress
        if self._execution.stop.is_set() or command_may_still_run(plan, progress):
            return None
        to_start = {step.described for step in plan.steps[len(progress.steps) :] if step.scales_up}
        for name in sorted(to_start.intersection(stopped_workloads(plan, progress))):
            message = f"{name} has no pods, because the step that starts it did not run."
            return Problem(Cause.UNHEALTHY, message)
        return None

    async def _sleep_until_next_poll(self) -> bool:
        """Sleep for one interval, or until the end. Returns whether that reaches the end."""
        pause = _REVERT_INTERVAL if _expects_revert(self._execution, self._stage) else INTERVAL
        left = self._end - self._execution.clock.now()
        await asyncio.sleep((min(pause, left) if left > timedelta() else pause).total_seconds())
        if left <= pause:  # The result must not rest on pods that were read earlier.
            self._execution.latest_poll.quiet.clear()
        return left <= pause

    def _may_still_roll_back(self, seen: TargetPoll) -> bool:
        """Whether a step on an observed workload is still in effect, so that it could do harm."""
        overwritten = set(self._journal.progress.overwritten)
        return any(not overwritten.issuperset(c.indexes) for c in seen.evidence.comparisons)

    async def _report_prolongation(self) -> None:
        """Write to the status, once, that the observation takes longer than planned."""
        if self._journal.progress.observed_until is not None:
            self._journal.update(observed_until=None)
            await report_stage(self._execution, self._stage)

    async def _conclude(self, seen: TargetPoll) -> Finding:
        """Record the observation's result, or fail if no workload has serving pods."""
        for change, down in nothing_serves(seen.evidence.comparisons).items():
            # If only a ConfigMap has changed and no pod has read it, the outage says nothing about
            # the change.
            is_tried = down.is_tried or change.writes or not change.configuration
            return Failed(Problem(Cause.UNHEALTHY if is_tried else Cause.UNTRIED, down.message))
        finding = conclusion([*seen.record_evidence(), STILL_IN_EFFECT])
        observed = f"Observed for {format_duration(self._stage.periods.period)}: {finding.message}"
        self._journal.update(observation=clip(observed, VALUE_LIMIT))
        if self._journal.plan.safeguards.has_checks:
            # Checks can take longer, and a new leader must not observe the targets again.
            await report_stage(self._execution, self._stage)
        return SETTLED
