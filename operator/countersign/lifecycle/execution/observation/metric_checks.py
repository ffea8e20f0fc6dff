"""Takes the measurements of a plan's metric checks from Prometheus, and records them."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from countersign.api.causes import Cause, Problem
from countersign.api.check_progress import CheckProgress, values_outside
from countersign.lifecycle.execution.context import Execution
from countersign.network.prometheus import Prometheus, Query, QueryError, Series
from countersign.operations.model.checks import PlannedCheck
from countersign.schema.models import format_seconds
from countersign.timing.clock import Clock

PATIENCE = timedelta(minutes=1)
"""How long transient errors are still retried after the end, or after a later takeover."""
_PAUSE = timedelta(seconds=5)
"""The time between retries, and between status writes if measurements are more frequent."""
_BATCH = 20
"""The most measurements of a check between two status writes."""
_NOT_CONFIGURED = "the operator has no Prometheus address (COUNTERSIGN_PROMETHEUS_URL)"
type Record = Callable[..., Awaitable[None]]
"""Writes fields of ``status.progress``. Raises ``TakenOverError``."""


@dataclass
class MetricChecks:
    """Measures each check at fixed times after ``since``, when the last step ended.

    Every query names its time, and none is skipped. So a time in which no operator ran, or in which
    Prometheus could not be reached, is judged by what Prometheus has stored for it.
    """

    checks: tuple[PlannedCheck, ...]
    measured: tuple[CheckProgress, ...]
    since: datetime
    record: Record
    clock: Clock
    prometheus: Prometheus | None
    baseline_time: datetime | None = None
    """When the first step started; None if the plan may not spare a change that has helped."""
    excuses_missing_baseline: bool = False
    """Whether a failure in series without a baseline is no harm, because pods prove the repair."""
    _baselines: dict[str, Series] = field(default_factory=dict)
    """By query."""

    @classmethod
    def of(cls, execution: Execution, since: datetime, record: Record) -> MetricChecks:
        """Return the checks of a request, which continue with what its journal has measured."""
        plan, progress = execution.journal.plan, execution.journal.progress
        checks, prometheus = plan.safeguards.checks, execution.sources.prometheus
        measured = progress.checks or tuple(CheckProgress(state="Running") for _ in checks)
        started = progress.steps[0].started_at if plan.may_spare_steps else None
        return cls(checks, measured, since, record, execution.clock, prometheus, started)

    async def run(self) -> Problem | None:
        """Run the checks; return their failure, or None if all pass. Raises ``TakenOverError``."""
        if self.prometheus is None:
            await self._note(
                done.given_up(_NOT_CONFIGURED) if done.state == "Running" else done
                for done in self.measured
            )
        elif self._is_running:
            async with self.prometheus.connected() as query:
                await self._measure(query)
        return self._failure()

    @property
    def _pairs(self) -> list[tuple[PlannedCheck, CheckProgress]]:
        """Each planned check, together with what it has measured so far."""
        return list(zip(self.checks, self.measured, strict=True))

    @property
    def _is_running(self) -> bool:
        """Whether to measure on: a check is still running, and none shows harm."""
        is_running = any(each.state == "Running" for each in self.measured)
        return is_running and not any(self._shows_harm(*pair) for pair in self._pairs)

    def _shows_harm(self, check: PlannedCheck, done: CheckProgress) -> bool:
        return done.shows_harm(check) and not (done.no_baseline and self.excuses_missing_baseline)

    async def _note(self, measured: Iterable[CheckProgress]) -> None:
        """Adopt the new progress of the checks, and write it to the status if it has changed."""
        before, self.measured = self.measured, tuple(measured)
        if self.measured != before:
            await self.record(checks=self.measured)

    async def _measure(self, query: Query) -> None:
        """Take each measurement when it is due, until all checks have ended or one shows harm."""
        started = self.clock.now()
        while True:
            rounds = await asyncio.gather(
                *(self._catch_up(query, *pair, started) for pair in self._pairs)
            )
            await self._note(done for done, _ in rounds)
            if not self._is_running:
                return
            again = min(time for done, time in rounds if done.state == "Running")
            await asyncio.sleep(max(0.0, (again - self.clock.now()).total_seconds()))

    async def _catch_up(
        self, query: Query, check: PlannedCheck, done: CheckProgress, started: datetime
    ) -> tuple[CheckProgress, datetime]:
        """Take the due measurements of one check. Returns its progress, and when to continue."""
        end = check.end(self.since)
        for _ in range(_BATCH):
            time, now = check.time_of(done.taken, self.since), self.clock.now()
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
                    return done.with_problem(str(error)), self.clock.now() + _PAUSE
        return done, self.clock.now()

    async def _baseline(self, query: Query, check: PlannedCheck, measured_at: datetime) -> Series:
        """Return the values of a query from before the request; none if they cannot be had.

        Raises ``QueryError`` while a retry may help. That postpones a rollback, so it soon stops.
        """
        if self.baseline_time is not None and check.query not in self._baselines:
            try:
                self._baselines[check.query] = await query(check.query, self.baseline_time)
            except QueryError as error:
                if error.may_recover and self.clock.now() < measured_at + PATIENCE / 2:
                    raise
        return self._baselines.get(check.query, {})

    def _failure(self) -> Problem | None:
        """Return the gravest problem of the checks: harm, another failure, or missing data."""
        for check, done in self._pairs:
            if self._shows_harm(check, done):
                time = format_seconds(done.measured_at or self.since)
                message = (
                    f"Check {check.label} measured {done.value} at {time}; "
                    f"the value must be {check.threshold}."
                )
                return Problem(Cause.METRIC_FAILED, message)
        for check, done in self._pairs:
            if done.state == "Failed" or done.as_before:
                message = f"Check {check.label} was not {check.threshold} in all measurements."
                return Problem(Cause.METRIC_FAILED, message, is_harmless=True)
        for check, done in self._pairs:
            if done.state != "Passed":
                message = (
                    f"Check {check.label} lacks data, so the outcome is unknown: {done.problem}."
                )
                return Problem(Cause.METRIC_UNKNOWN, message)
        return None
