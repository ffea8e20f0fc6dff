"""Takes the measurements of a plan's metric checks from Prometheus, and records them."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import TypeAlias

from countersign.api.causes import Cause, Problem
from countersign.api.check_progress import CheckProgress
from countersign.network.prometheus import Prometheus, Query, QueryError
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
Record: TypeAlias = Callable[..., Awaitable[None]]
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
        """Whether to measure on: a check is still running, and none has failed."""
        states = {each.state for each in self.measured}
        return "Running" in states and "Failed" not in states

    async def _note(self, measured: Iterable[CheckProgress]) -> None:
        """Adopt the new progress of the checks, and write it to the status if it has changed."""
        before, self.measured = self.measured, tuple(measured)
        if self.measured != before:
            await self.record(checks=self.measured)

    async def _measure(self, query: Query) -> None:
        """Take each measurement when it is due, until all checks have ended or one has failed."""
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
                done = done.with_values(check, time, await query(check.query, time))
            except QueryError as error:
                if not error.may_recover:
                    done = done.without_data(check, str(error))
                elif now >= max(end, started) + PATIENCE:
                    done = done.given_up(str(error))
                else:
                    return done.with_problem(str(error)), self.clock.now() + _PAUSE
        return done, self.clock.now()

    def _failure(self) -> Problem | None:
        """Return the problem of the first check that has failed, or else of one that lacks data."""
        for check, done in self._pairs:
            if done.state == "Failed":
                time = format_seconds(done.measured_at or self.since)
                message = (
                    f"Check {check.label} measured {done.value} at {time}; "
                    f"the value must be {check.threshold}."
                )
                return Problem(Cause.METRIC_FAILED, message)
        for check, done in self._pairs:
            if done.state != "Passed":
                message = (
                    f"Check {check.label} lacks data, so the outcome is unknown: {done.problem}."
                )
                return Problem(Cause.METRIC_UNKNOWN, message)
        return None
