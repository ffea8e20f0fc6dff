"""Observes the targets after the last step: reverts, serving pods, metrics and URLs."""

import asyncio
from datetime import datetime, timedelta
from typing import Any

from countersign.api.causes import Cause, Problem
from countersign.api.check_progress import CheckProgress
from countersign.api.duration import format_duration
from countersign.evidence.changes.leftovers import command_may_still_run, stopped_workloads
from countersign.evidence.judging.reader import QuietWorkloads
from countersign.evidence.judging.verdicts import STILL_IN_EFFECT, When, conclusion, nothing_serves
from countersign.evidence.pods.changed_workloads import changed_workloads
from countersign.evidence.pods.pod_state import STEADY
from countersign.lifecycle.execution.actions import Observe, StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.observation.controller_reports import follow_controllers
from countersign.lifecycle.execution.observation.early_finish import finish_early
from countersign.lifecycle.execution.observation.health_watch import INTERVAL
from countersign.lifecycle.execution.observation.metric_checks import PATIENCE, MetricChecks
from countersign.lifecycle.execution.observation.poll_targets import (
    TargetPoll,
    poll_once_more,
    poll_targets,
    unobserved_outage,
)
from countersign.lifecycle.execution.observation.url_watch import url_watches
from countersign.lifecycle.execution.watch.decision import Ending, Interruption
from countersign.lifecycle.execution.watch.loop import Sources, watch
from countersign.lifecycle.execution.watch.stages import Stage
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.schema.models import format_seconds
from countersign.text.untrusted import clip

_REVERT_INTERVAL = timedelta(seconds=2)
_STILL_CURRENT = timedelta(seconds=1)


class Observation:
    """Watches the targets and checks after the last step, or after an unknown outcome."""

    def __init__(self, execution: Execution, action: Observe) -> None:
        self._execution, self._action = execution, action
        self._journal, self._clock = execution.journal, execution.clock
        self._plan, self._stop = execution.journal.plan, execution.present_stop
        self._since = execution.journal.progress.observed_since or execution.clock.now()
        applied = execution.journal.progress.in_effect
        is_observed = action.health_period or action.stay_up
        changes = changed_workloads(self._plan, applied) if is_observed else ()
        self._workloads = [change for change in changes if change.is_observed]
        self._urls = url_watches(execution)
        self._is_prolonged = False
        self._quiet = QuietWorkloads()
        self._last_read: datetime | None = None

    async def run(self) -> None:
        """Observe, and note the result or the failure in the journal. Raises ``TakenOverError``."""
        execution, journal = self._execution, self._journal
        metric_checks = MetricChecks.of(execution, self._since, self._record)
        journal.update(observed_since=self._since, checks=metric_checks.measured)
        is_recorded_by_first_poll = self._workloads and not self._plan.safeguards.has_checks
        if not is_recorded_by_first_poll:
            await self._record()
        sources = Sources(
            pods=[self._poll_targets()],
            metrics=[metric_checks.run()],
            urls=(url.observe(self._since, self._record) for url in self._urls),
            controllers=[follow_controllers(execution)],
        )
        ending: Ending[None] = await watch(
            execution, Stage.OBSERVATION, sources=sources, stop=self._stop
        )
        if self._plan.safeguards.has_checks and not isinstance(ending, Interruption):
            await self._poll_after_checks()
        if journal.progress.awaited_steps and not self._stop.is_set():
            _reopen_failed_checks(journal)
            return
        is_stopped = ending is Interruption.STOPPED
        failure = await self._stopped(f"it was {execution.stop.reason}") if is_stopped else ending
        if isinstance(failure, Problem):
            journal.fail(failure)
        if not is_stopped:  # After a plain cancellation, the observation goes on.
            journal.end_observation()

    async def _poll_after_checks(self) -> None:
        """Read the targets once more if URL or metric checks have outlasted the observation period.

        A later request may be why a check has failed. The pods of a quiet workload are read only if
        the workload has changed.
        """
        now = self._clock.now()
        if self._last_read is not None and now - self._last_read < _STILL_CURRENT:
            return
        if not self._journal.request.verification.enabled:
            return
        quiet = {name: known._replace(until=now + INTERVAL) for name, known in self._quiet.items()}
        await poll_once_more(self._execution, self._since, quiet)

    @property
    def _is_over(self) -> bool:
        """Whether the polling of the targets, and every metric and URL check, has its result."""
        progress = self._journal.progress
        are_metrics_over = all(check.state != "Running" for check in progress.checks)
        are_urls_over = all(url.result is not None for url in progress.url_checks)
        return progress.observation is not None and are_metrics_over and are_urls_over

    async def _stopped(self, why: str) -> Problem | None:
        """End the observation of a canceled request, and return its failure, if that is one.

        A success requires every approved safeguard, unless an approver finishes a healthy request
        early. The watch for reverts is no safeguard, so a request that only had that still
        succeeds.
        """
        if self._action.health_period or self._plan.safeguards.has_checks:
            if self._execution.stop.finished_early_by is None or self._journal.progress.failure:
                return Problem(Cause.STOPPED, why)
            self._quiet.clear()
            objection = await finish_early(self._execution, await self._read(), self._action.period)
            return Problem(Cause.STOPPED, f"{why}. {objection}") if objection else None
        for index in (*change.indexes for change in self._workloads):
            self._journal.note(StepRef(index), verified=None, message=None)
        self._journal.update(observation=f"The observation ended early: {why}.")
        return None

    async def _record(self, **fields: Any) -> None:
        """Set fields in the journal, and write to the status until when the request is observed.

        After that write, another operator process could take over the observation. Nothing is
        written once the observation is over.
        """
        ends = [check.end(self._since) for check in self._plan.safeguards.checks]
        ends += (url.end(self._since) for url in self._urls)
        end = max((self._since + self._action.period, *ends))
        self._journal.update(**fields)
        is_open_ended = self._is_prolonged and not self._journal.progress.observation
        self._journal.update(observed_until=None if is_open_ended else end)
        if self._is_over:  # The engine writes the journal next.
            return
        state = f"Observing until {format_seconds(end)}."
        if is_open_ended:
            state = "Observing for longer, until the pods show whether they stay ready."
        await self._execution.report(state)

    async def _poll_targets(self) -> Problem | None:
        """Poll the targets until the period ends or shows harm, and return the failure, if any.

        The polling goes on for up to one more verification timeout while it is too early to judge a
        workload, and for a minute while a target may become readable.
        """
        if (stranded := self._stranded()) or not self._action.period:
            return stranded
        end, failed = self._since + self._action.period, None
        late = max(end, self._clock.now())  # Another process may have taken over.
        deadline = max(late, end + self._journal.request.verification.timeout) + STEADY
        if self._workloads:
            await self._read()  # It also keeps the digests of workloads that no step has written.
            if self._journal.progress.awaited_steps:
                return None
            await self._record()
        while True:
            reaches_end = await self._sleep_until_next_poll(end)
            seen, now = await self._read(), self._clock.now()
            if self._journal.progress.awaited_steps:
                return None
            # Harm ends the observation immediately. After any other failure it goes on, because the
            # steps that are still in effect can yet do harm, and would then be rolled back.
            if (failure := seen.failure()) is not None and failure.is_harm:
                return failure
            is_over = reaches_end and now >= end
            may_become_readable = seen.may_recover and now <= late + PATIENCE
            failed = failed or failure or (None if may_become_readable else seen.unreadable())
            if failed is not None and (is_over or not self._may_still_roll_back(seen)):
                return failed
            if is_over and now < deadline and _is_undecided(seen):
                await self._report_prolongation()
            elif is_over and not may_become_readable:
                return await self._conclude(seen)
            await self._journal.report_health()

    def _stranded(self) -> Problem | None:
        """Return a problem if a step has stopped a workload, and the step to start it did not run.

        The workload has to stay stopped while a command may still be running, such as a migration.
        """
        plan, progress = self._plan, self._journal.progress
        if self._stop.is_set() or command_may_still_run(plan, progress):
            return None
        to_start = {step.key for step in plan.steps[len(progress.steps) :] if step.scales_up}
        for name in sorted(to_start.intersection(stopped_workloads(plan, progress))):
            message = f"{name} has no pods, because the step that starts it did not run."
            return Problem(Cause.UNHEALTHY, message)
        return None

    async def _sleep_until_next_poll(self, end: datetime) -> bool:
        """Sleep for one interval, or until ``end``. Returns whether that reaches the end."""
        pause = _REVERT_INTERVAL if self._is_watch else INTERVAL
        left = end - self._clock.now()
        await asyncio.sleep((min(pause, left) if left > timedelta() else pause).total_seconds())
        if left <= pause:  # The result must not rest on pods that were read earlier.
            self._quiet.clear()
        return left <= pause

    def _may_still_roll_back(self, seen: TargetPoll) -> bool:
        """Whether a step on an observed workload is still in effect, so that it could do harm."""
        overwritten = set(self._journal.progress.overwritten)
        return any(not overwritten.issuperset(c.indexes) for c in seen.evidence.comparisons)

    async def _report_prolongation(self) -> None:
        """Write to the status, once, that the observation takes longer than planned."""
        if not self._is_prolonged:
            self._is_prolonged = True
            await self._record()

    @property
    def _is_watch(self) -> bool:
        """Whether it is still the time in which a controller is expected to revert the change."""
        return self._clock.now() < self._since + self._action.revert_watch

    async def _read(self) -> TargetPoll:
        """Read and judge the targets and the observed workloads once."""
        self._last_read, is_watch = self._clock.now(), self._is_watch or not self._workloads
        when: When = "watch" if is_watch else "observation"
        return await poll_targets(
            self._execution, when, self._workloads, self._since, quiet=self._quiet
        )

    async def _conclude(self, seen: TargetPoll) -> Problem | None:
        """Record the observation's result, or return a failure if no workload has serving pods."""
        for change, down in nothing_serves(seen.evidence.comparisons).items():
            # If only a ConfigMap has changed and no pod has read it, the outage says nothing about
            # the change.
            if down.is_tried or change.writes or not change.configuration:
                return Problem(Cause.UNHEALTHY, down.message)
            return Problem(Cause.UNTRIED, down.message)
        if outage := await unobserved_outage(self._execution):
            return outage
        finding = conclusion([*seen.record_evidence(), STILL_IN_EFFECT])
        period = format_duration(self._action.period)
        observed = clip(f"Observed for {period}: {finding.message}", VALUE_LIMIT)
        if self._plan.safeguards.has_checks:
            # Checks can take longer, and a new leader must not observe the targets again.
            await self._record(observation=observed)
        else:
            self._journal.update(observation=observed)
        return None


def _reopen_failed_checks(journal: Journal) -> None:
    """Take back the failures of URL and metric checks, which the later request may have caused."""
    urls = (
        url.model_copy(update={"result": None}) if url.result == "Worse" else url
        for url in journal.progress.url_checks
    )
    checks = (
        CheckProgress(state="Running") if check.state == "Failed" else check
        for check in journal.progress.checks
    )
    journal.update(url_checks=tuple(urls), checks=tuple(checks), observed_until=None)


def _is_undecided(seen: TargetPoll) -> bool:
    """Whether it is too early to judge one of the workloads."""
    return any(comparison.is_open for comparison in seen.evidence.comparisons.values())
