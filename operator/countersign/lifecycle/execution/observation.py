"""Observes the targets after the last step: reverts, restarts, availability and metrics."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from countersign.api.check_progress import CheckProgress
from countersign.api.duration import format_duration
from countersign.api.progress import Failure
from countersign.cluster.interface import Api
from countersign.errors import OUTCOME_UNKNOWN, ApiError, RejectedError, is_transient
from countersign.evidence.changed_workloads import workloads_of
from countersign.evidence.finding import Finding
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.metric_checks import PATIENCE, Measuring, Record, failure_of
from countersign.lifecycle.execution.run import Run
from countersign.lifecycle.execution.status import STOPPED
from countersign.lifecycle.followups.helped import look_again
from countersign.network.prometheus import Prometheus
from countersign.operations.model.plan import VALUE_LIMIT
from countersign.schema.models import format_seconds
from countersign.text.untrusted import clip
from countersign.timing.clock import Clock
from countersign.timing.stopping import StoppedError, unless_stopped

_INTERVAL = timedelta(seconds=5)


@dataclass
class Observation:
    """The time between the last step and the end of the request.

    Kubernetes records restarts, so those are also found if no operator ran when they happened.
    """

    run: Run
    journal: Journal
    clock: Clock
    api: Api
    revert_watch: float
    prometheus: Prometheus | None = None
    _writing: asyncio.Lock = field(default_factory=asyncio.Lock, init=False)

    async def complete(self) -> Failure | None:
        """Returns the failure, or None. Raises ``TakenOverError``."""
        progress, checks = self.journal.progress, self.run.plan.safeguards.checks
        is_due = progress.in_effect and progress.observation is None
        period = self._period if is_due else timedelta()
        if not period and not checks:
            return None
        since = progress.observed_since or self.clock.now()
        end = max((since + period, *(each.end(since) for each in checks)))
        record = partial(self._record, end)
        measured = progress.checks or tuple(CheckProgress(state="Running") for _ in checks)
        await record(observed_since=since, checks=measured)
        measuring = Measuring(checks, measured, since, record, self.clock, self.prometheus)
        watches = (partial(self._targets, since, period, record), measuring.complete)
        self.run.stop.only_watching.set()
        try:
            return await unless_stopped(_first_harm(*watches), self.run.stop)
        except StoppedError:
            return failure_of(STOPPED, f"it was {self.run.stop.reason}", roll_back=False)
        finally:
            self.run.stop.only_watching.clear()

    async def _record(self, end: datetime, **fields: Any) -> None:
        async with self._writing:
            self.journal.update(**fields)
            message = f"All steps are applied. Observing until {format_seconds(end)}."
            await self.journal.save(message)

    async def _targets(self, since: datetime, period: timedelta, record: Record) -> Failure | None:
        if not period:
            return None
        try:
            finding = await self._watch(since, since + period)
        except (ApiError, RejectedError) as error:
            message = f"The targets could not be read, so the outcome is unknown: {error}"
            return failure_of(OUTCOME_UNKNOWN, message, roll_back=False)
        if finding.answer == "No" or finding.reason == "PartlyAvailable":
            return failure_of("Degraded", finding.message, roll_back=True)
        observed = clip(f"Observed for {format_duration(period)}: {finding.message}", VALUE_LIMIT)
        if self.journal.progress.checks:
            # Checks can take longer, and a new leader must not observe the targets again.
            await record(observation=observed)
        else:
            self.journal.update(observation=observed)
        return None

    @property
    def _period(self) -> timedelta:
        plan, verify = self.run.plan, self.run.request.spec.verify
        seconds = float(plan.safeguards.observe_seconds or 0) if workloads_of(plan) else 0.0
        if verify.enabled and plan.may_be_reverted:
            seconds = max(seconds, min(self.revert_watch, verify.timeout.total_seconds()))
        return timedelta(seconds=seconds)

    async def _watch(self, since: datetime, end: datetime) -> Finding:
        """The first harm, or else what is found at the end.

        Some pods can be missing for a while because of an eviction, so that counts only at the end.
        """
        last_retry = max(end, self.clock.now()) + PATIENCE
        while True:
            now = self.clock.now()
            try:
                finding = await look_again(self.api, self.run.request, since)
            except ApiError as error:
                if not is_transient(error) or now > last_retry:
                    raise
            else:
                if finding.answer == "No" or now >= end:
                    return finding
            pause = min(_INTERVAL, end - now) if now < end else _INTERVAL
            await asyncio.sleep(pause.total_seconds())


async def _first_harm(
    *watches: Callable[[], Coroutine[Any, Any, Failure | None]],
) -> Failure | None:
    """Run the watches concurrently, and return the failure that triggers a rollback, or any other.

    An unknown outcome does not end the other watches, because they can still find harm.
    """
    tasks = [asyncio.create_task(each()) for each in watches]
    try:
        for each in asyncio.as_completed(tasks):
            if (failure := await each) is not None and failure.roll_back:
                return failure
        return next(filter(None, (each.result() for each in tasks)), None)
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
