"""Takes the measurements of a plan's metric checks from Prometheus, and records them."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from countersign.api.causes import Cause, Problem
from countersign.api.check_progress import CheckProgress, values_outside
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.watch.decision import SETTLED, Failed, Finding
from countersign.lifecycle.execution.watch.polls import PATIENCE
from countersign.lifecycle.execution.watch.sampler import Sampler
from countersign.lifecycle.execution.watch.stages import Observation, SparingMetrics
from countersign.lifecycle.execution.watch.status_reports import report_stage
from countersign.network.prometheus import Query, QueryError, Series
from countersign.operations.model.checks import PlannedCheck
from countersign.schema.models import format_seconds

_PAUSE = timedelta(seconds=5)
"""The time between retries, and between status writes if measurements are more frequent."""
_BATCH = 20
"""The most measurements of a check between two status writes."""
_NOT_CONFIGURED = "the operator has no Prometheus address (COUNTERSIGN_PROMETHEUS_URL)"


def begin_metric_checks(journal: Journal, since: datetime) -> None:
    """Record from when the checks are measured. Those of an earlier attempt continue."""
    fresh = tuple(CheckProgress(state="Running") for _ in journal.plan.safeguards.checks)
    journal.update(observed_since=since, checks=journal.progress.checks or fresh)


@dataclass
class MetricChecks(Sampler):
    """Measures each check at fixed times after the start of the stage.

    Every query names its time, and none is skipped. So a time in which no operator ran, or in which
    Prometheus could not be reached, is judged by what Prometheus has stored for it.
    """

    execution: Execution
    stage: Observation | SparingMetrics
    _baselines: dict[str, Series] = field(default_factory=dict)
    """By query."""

    async def sample(self) -> Finding:
        """Run the checks to their ends, because their queries share one connection."""
        if (prometheus := self.execution.sources.prometheus) is None:
            await self._note(
                done.given_up(_NOT_CONFIGURED) if done.state == "Running" else done
                for _, done in self._pairs
            )
        elif self._is_running:
            async with prometheus.connected() as query:
                await self._measure(query)
        return Failed(problem) if (problem := self._failure()) else SETTLED

    @property
    def _pairs(self) -> list[tuple[PlannedCheck, CheckProgress]]:
        """Each planned check, together with what it has measured so far."""
        journal = self.execution.journal
        return list(zip(journal.plan.safeguards.checks, journal.progress.checks, strict=True))

    @property
    def _is_running(self) -> bool:
        """Whether to measure on: a check is still running, and none shows harm."""
        is_running = any(done.state == "Running" for _, done in self._pairs)
        return is_running and not any(self._shows_harm(*pair) for pair in self._pairs)

    def _shows_harm(self, check: PlannedCheck, done: CheckProgress) -> bool:
        is_excused = isinstance(self.stage, SparingMetrics) and self.stage.excuses_missing_baseline
        return done.shows_harm(check) and not (done.no_baseline and is_excused)

    async def _note(self, measured: Iterable[CheckProgress]) -> None:
        """Adopt the new progress of the checks, and write it to the status if it has changed."""
        if (checks := tuple(measured)) != self.execution.journal.progress.checks:
            self.execution.journal.update(checks=checks)
            await report_stage(self.execution, self.stage)

    async def _measure(self, query: Query) -> None:
        """Take each measurement when it is due, until all checks have ended or one shows harm."""
        started = self.execution.clock.now()
        while True:
            rounds = await asyncio.gather(
                *(self._catch_up(query, *pair, started) for pair in self._pairs)
            )
            await self._note(done for done, _ in rounds)
            if not self._is_running:
                return
            again = min(time for done, time in rounds if done.state == "Running")
            await asyncio.sleep(max(0.0, (again - self.execution.clock.now()).total_seconds()))

    async def _catch_up(
        self, query: Query, check: PlannedCheck, done: CheckProgress, started: datetime
    ) -> tuple[CheckProgress, datetime]:
        """Take the due measurements of one check. Returns its progress, and when to continue."""
        end = check.end(self.stage.since)
        for _ in range(_BATCH):
            time, now = check.time_of(done.taken, self.stage.since), self.execution.clock.now()
            if done.state != "Running" or time > now:
                return done, max(time, min(now + _PAUSE, end))
            try:
                series = await query(check.query, time)
                is_outside = bool(values_outside(check, series))
                baselines = await self._baseline(query, check, time) if is_outside else {}
                done = done.with_values(check, time, series, baselines)
            except QueryError as error:
                if not error.may_recover:
                    done = done.without_data(check, str(error))
                elif now >= max(end, started) + PATIENCE:
                    done = done.given_up(str(error))
                else:
                    return done.with_problem(str(error)), self.execution.clock.now() + _PAUSE
        return done, self.execution.clock.now()

    async def _baseline(self, query: Query, check: PlannedCheck, measured_at: datetime) -> Series:
        """Return the values of a query from before the request; none if they cannot be had.

        Raises ``QueryError`` while a retry may help. That postpones a rollback, so it soon stops.
        """
        journal = self.execution.journal
        if journal.plan.may_spare_steps and check.query not in self._baselines:
            try:
                began = journal.progress.steps[0].started_at
                self._baselines[check.query] = await query(check.query, began)
            except QueryError as error:
                if error.may_recover and self.execution.clock.now() < measured_at + PATIENCE / 2:
                    raise
        return self._baselines.get(check.query, {})

    def _failure(self) -> Problem | None:
        """Return the gravest problem of the checks: harm, another failure, or missing data."""
        for check, done in self._pairs:
            if self._shows_harm(check, done):
                time = format_seconds(done.measured_at or self.stage.since)
                message = (
                    f"Check {check.label} measured {done.value} at {time}; "
                    f"the value must be {check.threshold}."
                )
                return Problem(Cause.METRIC_FAILED, message)
        for check, done in self._pairs:
            if done.state == "Failed" or done.improved:
                message = f"Check {check.label} was not {check.threshold} in all measurements."
                return Problem(Cause.METRIC_FAILED, message, has_helped=True)
        for check, done in self._pairs:
            if done.state != "Passed":
                message = (
                    f"Check {check.label} lacks data, so the outcome is unknown: {done.problem}."
                )
                return Problem(Cause.METRIC_UNKNOWN, message)
        return None
