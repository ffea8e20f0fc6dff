"""Requests the URLs of a plan during and after its last change, and when the request ends."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Coroutine
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from countersign.api.causes import Cause, Problem
from countersign.api.url_progress import Round, UrlProgress
from countersign.errors import CountersignError
from countersign.evidence.leftovers import command_may_still_run, stopped_workloads
from countersign.evidence.readings import readings_of
from countersign.evidence.urls import (
    CheckedUrl,
    has_just_relapsed,
    is_bad_round,
    is_repaired_round,
    result_of,
)
from countersign.lifecycle.execution.context import Execution, TrailingWaits, UrlSeries
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.observation.url_answers import (
    may_blame_rate_limit,
    needs_full_round,
    with_answers,
    with_counted_answers,
    with_gaps,
)
from countersign.network.url_rounds import Answers
from countersign.operations.model.checks import PlannedUrlCheck
from countersign.schema.models import format_seconds
from countersign.timing.stopping import StoppedError, unless_stopped

_INTERVAL_SECONDS = 10
_PAUSE_AFTER_RATE_LIMIT_SECONDS = 60
"""Early rounds must leave a quota to the later ones, which can blame a limit on the change."""


class WorseUrlError(CountersignError):
    """A URL has become worse during a rollout or a wait, so going on would prolong an outage."""

    def __init__(self, problem: Problem) -> None:
        super().__init__(problem.message)
        self.problem = problem


async def check_urls_at_the_end(execution: Execution) -> None:
    """Request the URLs whose latest round is outdated, so that the outcome shows their state.

    These rounds decide nothing. Raises ``TakenOverError``.
    """
    journal, now = execution.journal, execution.clock.now()
    stop = execution.stop.of_rollback if journal.progress.rollback else execution.stop
    current = {url.name for url in readings_of(journal.current).urls if url.is_current}
    watches = [watch for watch in url_watches(execution) if watch.needs_last_round(current)]
    if not watches or stop.is_set():
        return
    since = now if journal.progress.rollback else journal.progress.observed_since or now

    async def make_rounds() -> None:
        await asyncio.gather(*(watch.until_settled(since) for watch in watches))

    delay = max(check.initial_delay_seconds for check in journal.plan.safeguards.url_checks)
    if (until := since + timedelta(seconds=delay)) > now:
        waiting = f"waiting until {format_seconds(until)} to request the URLs again."
        is_rollback = bool(journal.progress.rollback)
        await journal.checkpoint(
            f"Rolling back: {waiting}" if is_rollback else f"{waiting[0].upper()}{waiting[1:]}"
        )
        stop.only_watching.set()
    try:
        with suppress(StoppedError):
            await unless_stopped(make_rounds(), stop)
    finally:
        stop.only_watching.clear()


def url_watches_during_wait(
    execution: Execution, index: int, since: datetime, save: Callable[[], Awaitable[object]]
) -> list[Coroutine[Any, Any, None]]:
    """Return a coroutine for each URL that watches it during a wait after the step ``index``.

    The wait has started at ``since``. The coroutines raise ``WorseUrlError``. There are none before
    the plan's last change, because a later step may be what brings a page back, as after a
    migration.
    """
    journal = execution.journal
    has_later_change = any(step.stays_applied for step in journal.plan.steps[index + 1 :])
    if has_later_change or _may_be_down_on_purpose(journal):
        return []
    waits = execution.trailing_waits = execution.trailing_waits or TrailingWaits(since)
    return [watch.until_worse(waits, save) for watch in url_watches(execution)]


def url_watches(execution: Execution) -> list[UrlWatch]:
    """Return a watch for each URL; none if the request has changed nothing."""
    progress = execution.journal.progress
    count = len(progress.url_checks) if progress.possibly_applied else 0
    return [UrlWatch(execution, index) for index in range(count)]


@dataclass(frozen=True)
class UrlWatch:
    """Sends the rounds of requests of one URL check, and notes them in the journal.

    A decision needs a series of consecutive rounds from one process, so the rounds before a restart
    of the operator do not count.
    """

    execution: Execution
    index: int

    def end(self, since: datetime) -> datetime:
        """Return when the check is due to end, if the last step ended at ``since``."""
        period = self._journal.plan.safeguards.observe_seconds or 0
        return since + timedelta(seconds=self._check.initial_delay_seconds + period)

    async def observe(self, since: datetime, save: Callable[[], Awaitable[None]]) -> Problem | None:
        """Request the URL during the observation, and return the harm if it becomes worse.

        The check goes on past its end while the latest round is bad, until a series decides. It
        also does if a page that had recovered is down again.
        """
        if self._progress.result is None:
            await self.wait_for_delay(since)
            async for series in self._saved_rounds(UrlSeries(), save):
                is_due = self.execution.clock.now() >= self.end(since)
                is_open = self._is_bad(series) or has_just_relapsed(series.counted)
                is_over = is_due and series.is_long_enough and not is_open
                if is_over or result_of(self._progress, series.counted) == "Worse":
                    self._conclude(series)
                    break
        if self._progress.result != "Worse":
            await save()
        return self.harm

    async def until_worse(
        self, waits: TrailingWaits, save: Callable[[], Awaitable[object]]
    ) -> None:
        """Request the URL during a wait, and raise ``WorseUrlError`` once it is worse."""
        if self._progress.result is None:
            await self.wait_for_delay(waits.since)
            async for series in self._saved_rounds(waits.series[self.index], save):
                if result_of(self._progress, series.counted) == "Worse":
                    self._conclude(series)
                    break
        if (harm := self.harm) is not None:
            raise WorseUrlError(harm)

    async def note_state_before_rollout(self) -> None:
        """Make one round, and record whether the earlier changes have left the URL working.

        The round itself is not recorded, because the page may be down on purpose.
        """
        answers = await self.execution.sources.rounds_of(self._check).next_round(needs_all=False)
        _, latest = with_counted_answers(self._progress, answers, self.execution.clock.now())
        has_worked = latest is not None and not is_bad_round(self._progress, latest)
        self._note(self._progress.model_copy(update={"worked_before_rollout": has_worked}))

    async def until_worse_in_rollout(self, is_telling: asyncio.Event) -> None:
        """Request the URL during a rollout, and raise ``WorseUrlError`` once it is worse.

        A series lasts only while ``is_telling`` is set: the new pods alone explain a failure then.
        """
        source = self.execution.sources.rounds_of(self._check)
        # A quick rollout is over before a series could decide, so it gets no rounds.
        series = UrlSeries(next_start=asyncio.get_running_loop().time() + _INTERVAL_SECONDS)
        while (harm := self.harm) is None:
            await asyncio.sleep(max(0.0, series.next_start - asyncio.get_running_loop().time()))
            if not is_telling.is_set():
                series = UrlSeries()
                await is_telling.wait()
            answers = await source.next_round(needs_all=needs_full_round(self._progress))
            if not is_telling.is_set():
                continue
            now = self.execution.clock.now()
            self._add_round(series, answers, *with_counted_answers(self._progress, answers, now))
            if answers.meets_rate_limit and not self._is_bad(series):
                series.next_start += _PAUSE_AFTER_RATE_LIMIT_SECONDS
            if result_of(self._progress, series.counted) == "Worse":
                self._conclude(series)
        raise WorseUrlError(harm)

    @property
    def harm(self) -> Problem | None:
        """The problem to report if the URL's result is Worse; otherwise None."""
        if self._progress.result != "Worse":
            return None
        counts = CheckedUrl(self._check.name, self._progress).counts("with the change")
        return Problem(Cause.URL_WORSE, f"A URL got worse. {counts}")

    async def wait_for_delay(self, since: datetime) -> None:
        """Sleep until ``initialDelay`` has passed since the last step ended at ``since``.

        If waits have followed the last change, the application has had that time to start too.
        """
        waits = self.execution.trailing_waits
        await self._sleep_for_delay(min(since, waits.since) if waits else since)

    async def _sleep_for_delay(self, since: datetime) -> None:
        """Sleep until the check's ``initialDelay`` has passed since this time."""
        elapsed = (self.execution.clock.now() - since).total_seconds()
        await asyncio.sleep(max(0.0, self._check.initial_delay_seconds - elapsed))

    async def decide_now(self) -> None:
        """Make only as many rounds as it takes to tell whether the URL is worse or better."""
        async for series in self._rounds(UrlSeries(needed=1)):
            latest = series.rounds[-1]
            is_repaired = latest is not None and is_repaired_round(self._progress, latest)
            if series.is_long_enough or not (is_repaired or self._is_open(series)):
                self._conclude(series)
                return

    def needs_last_round(self, current: Collection[str]) -> bool:
        """Whether the request cannot end on its rounds so far. ``current`` are names of checks."""
        if self._journal.progress.rollback:
            return True
        if self._progress.lacks_recent_rounds:  # Another round would not count either.
            return False
        age = self.execution.clock.now() - (self._progress.requested_at or self._progress.latest.at)
        return self._check.name not in current or age.total_seconds() > _INTERVAL_SECONDS

    async def until_settled(self, since: datetime) -> None:
        """Make rounds until one is no worse than expected, but at most a series.

        The last change or the rollback has ended at ``since``. The old version also needs
        ``initialDelay`` to answer. A rate limit that begins only now is not blamed on the change.
        """
        await self._sleep_for_delay(since)
        is_rollback, before = bool(self._journal.progress.rollback), self._progress
        earlier = [] if is_rollback else [before.latest]
        if before.rate_limit_is_failure is None:
            self._note(before.model_copy(update={"rate_limit_is_failure": False}))
        async for series in self._rounds(UrlSeries(needed=1)):
            if not is_rollback:  # What the observation has shown still holds.
                doubts = {"unsteady": before.unsteady, "often_limited": before.often_limited}
                self._note(self._progress.model_copy(update=doubts))
            is_open = self._is_open(series) or has_just_relapsed([*earlier, *series.counted])
            if series.is_long_enough or not is_open:
                return

    async def _saved_rounds(
        self, series: UrlSeries, save: Callable[[], Awaitable[object]]
    ) -> AsyncIterator[UrlSeries]:
        """Yield like ``_rounds``, and call ``save`` if a round changes more than a time."""
        untimed = {"requested_at": None}
        saved = self._progress.model_copy(update=untimed)
        async for _ in self._rounds(series):
            yield series
            if saved != (latest := self._progress.model_copy(update=untimed)):
                saved = latest
                await save()

    async def _rounds(self, series: UrlSeries) -> AsyncIterator[UrlSeries]:
        """Add a round to a series every ten seconds, and yield the series after each."""
        source = self.execution.sources.rounds_of(self._check)
        while True:
            await asyncio.sleep(max(0.0, series.next_start - asyncio.get_running_loop().time()))
            answers = await source.next_round(
                needs_all=needs_full_round(self._progress),
                ignores_rate_limit=may_blame_rate_limit(self._progress),
            )
            now, number = self.execution.clock.now(), len(series.rounds) + 1
            self._add_round(series, answers, *with_answers(self._progress, answers, now, number))
            self._note(with_gaps(self._progress, series))
            yield series

    def _add_round(
        self, series: UrlSeries, answers: Answers, progress: UrlProgress, latest: Round | None
    ) -> None:
        """Add the ``latest`` round to a series, and to the journal if its counts are new."""
        earlier = series.counted
        if latest is not None and not (earlier and latest.has_counts_of(earlier[-1])):
            progress = progress.with_round(latest)
        series.rounds.append(latest)
        series.delayed += latest is None and answers.is_delayed
        series.next_start = answers.started + _INTERVAL_SECONDS
        self._note(progress)

    def _is_open(self, series: UrlSeries) -> bool:
        """Whether the latest round is bad, or the operator's delay has left none that counts."""
        return self._is_bad(series) or (series.delayed > 0 and not series.counted)

    def _is_bad(self, series: UrlSeries) -> bool:
        """Whether the latest round of a series counts, and is clearly worse than the baseline."""
        latest = series.rounds[-1]
        return latest is not None and is_bad_round(self._progress, latest)

    def _conclude(self, series: UrlSeries) -> None:
        """Record the check's result from a series, and any request that may explain it."""
        result = result_of(self._progress, series.counted)
        if result == "Worse" and _may_be_down_on_purpose(self._journal):
            result = "StillFailing"
        fields = {"result": result, "other_request": self._other_request()}
        self._note(self._progress.model_copy(update=fields))

    def _other_request(self) -> str | None:
        """Return another request with this URL that has made a change since the baseline."""
        since, uid = self._progress.rounds[0].at, self._journal.request.metadata.uid
        others = (
            f"{past.facts.namespace}/{past.facts.name}"
            for past in self.execution.sources.current_approvals(self.execution.clock.now())
            if past.facts.uid != uid and past.has_changed(self._check.page, since)
        )
        return min(others, default=None)

    def _note(self, progress: UrlProgress) -> None:
        """Replace this check's entry in the journal."""
        urls = list(self._journal.progress.url_checks)
        urls[self.index] = progress
        self._journal.update(url_checks=tuple(urls))

    @property
    def _journal(self) -> Journal:
        return self.execution.journal

    @property
    def _check(self) -> PlannedUrlCheck:
        return self._journal.plan.safeguards.url_checks[self.index]

    @property
    def _progress(self) -> UrlProgress:
        """The check's entry in the journal."""
        return self._journal.progress.url_checks[self.index]


def _may_be_down_on_purpose(journal: Journal) -> bool:
    """Whether a failing URL is expected, because the request has stopped workloads.

    That is so if approvers have agreed to a plan that does nothing else, or if a workload is
    stopped for a command that may still be running.
    """
    plan, progress = journal.plan, journal.progress
    if command_may_still_run(plan, progress) and stopped_workloads(plan, progress):
        return True
    return journal.request.has_planned_downtime
