"""Decides in each stage which rounds a URL gets, and when it has had enough."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime

from countersign.evidence.readings import readings_of
from countersign.evidence.urls import (
    has_just_relapsed,
    is_repaired_round,
    may_become_unsteady,
)
from countersign.lifecycle.execution.context import Execution, TrailingWaits, UrlSeries
from countersign.lifecycle.execution.watch.decision import OPEN, SETTLED, Failed, Finding
from countersign.lifecycle.execution.watch.early_rounds import EarlyRounds, urls_with_early_rounds
from countersign.lifecycle.execution.watch.later_request_samplers import OverlappingRounds
from countersign.lifecycle.execution.watch.polls import poll_targets
from countersign.lifecycle.execution.watch.sampler import Sampler
from countersign.lifecycle.execution.watch.stages import (
    REPORTS,
    FinalWait,
    LastRollout,
    LastRounds,
    Observation,
    Overlap,
    SparingUrls,
    Stage,
    roles_in,
)
from countersign.lifecycle.execution.watch.status_reports import end_of_url_check, report_stage
from countersign.lifecycle.execution.watch.url_check import UrlCheck, url_checks

_MOST_EXTRA_ROUNDS = 9
"""For how many rounds a URL that gives no clear answer can prolong a request."""


def url_samplers(execution: Execution, stage: Stage) -> list[Sampler]:
    """Return a sampler for each URL that gets rounds in a stage in which the URLs are not off."""
    urls = url_checks(execution)
    match stage:
        case LastRollout(step):
            return [EarlyRounds(url, step) for url in urls_with_early_rounds(execution)]
        case FinalWait():
            waits = execution.trailing_waits or TrailingWaits(stage.since)
            execution.trailing_waits = waits
            return [_JudgedRounds(url, stage, waits.series[url.index]) for url in urls]
        case Observation():
            return [_JudgedRounds(url, stage, _series_after_waits(url)) for url in urls]
        case Overlap(since):
            return [OverlappingRounds(url, since) for url in urls]
        case SparingUrls():
            return [_FewestRounds(url) for url in urls]
        case LastRounds(since):
            return [_LastRounds(url, since) for url in outdated_urls(execution)]
        case _:
            raise TypeError(stage)


def outdated_urls(execution: Execution) -> list[UrlCheck]:
    """Return the URLs that need another round before the request ends."""
    current = {url.name for url in readings_of(execution.journal.current).urls if url.is_current}
    return [url for url in url_checks(execution) if url.needs_last_round(current)]


def _series_after_waits(url: UrlCheck) -> UrlSeries:
    """Return a new series that takes over the rounds of the final waits for its doubts, once."""
    waits = url.execution.trailing_waits
    earlier = waits.series.pop(url.index, None) if waits else None
    return UrlSeries(earlier_rounds=earlier.counted if earlier else ())


@dataclass
class _JudgedRounds(Sampler):
    """Requests a URL after the last change, until it is worse or its observation is over."""

    url: UrlCheck
    stage: FinalWait | Observation
    series: UrlSeries
    extra_rounds: int = 0

    async def start(self) -> Finding:
        if self.url.finding is OPEN:
            await self.url.wait_for_delay(self.stage.since)
        return await self._finding(has_news=self.url.finding is SETTLED)

    async def sample(self) -> Finding:
        url, series, execution = self.url, self.series, self.url.execution
        has_news = await url.judge_round(series)
        if url.is_bad(series) and roles_in(self.stage).other_writers is REPORTS:
            # Nothing else would notice that a later request may be why it fails.
            await poll_targets(execution, "observation", (), self.stage.since)
        if execution.journal.progress.awaited_steps:
            return OPEN
        is_over = self._is_due_to_end and not self._takes_extra_round()
        if is_over or url.is_worse(series):
            url.conclude(series)
        return await self._finding(has_news=has_news or is_over)

    async def _finding(self, *, has_news: bool) -> Finding:
        if has_news and not isinstance(self.url.finding, Failed):
            await report_stage(self.url.execution, self.stage)
        return self.url.finding

    @property
    def _is_due_to_end(self) -> bool:
        if not isinstance(self.stage, Observation):
            return False
        journal = self.url.execution.journal
        end = end_of_url_check(journal.plan, self.url.check, self.stage.since)
        return journal.clock.now() >= end and self.series.is_long_enough

    def _takes_extra_round(self) -> bool:
        """Count one if it can still tell more. After three lost rounds, none is expected to."""
        url, series = self.url, self.series
        has_relapsed = has_just_relapsed(series.counted) and not series.lacks_rounds
        is_undecided = url.is_bad(series) or has_relapsed or _may_raise_doubt(url, series)
        self.extra_rounds += 1
        return is_undecided and self.extra_rounds <= _MOST_EXTRA_ROUNDS


@dataclass
class _FewestRounds(Sampler):
    """Makes only as many rounds as it takes to tell whether a URL is worse or better."""

    url: UrlCheck
    series: UrlSeries = field(default_factory=lambda: UrlSeries(needed=1))

    async def sample(self) -> Finding:
        url, series = self.url, self.series
        await url.judge_round(series)
        latest = series.rounds[-1]
        is_repaired = latest is not None and is_repaired_round(url.progress, latest)
        if (is_repaired or _is_unclear(url, series)) and not series.is_long_enough:
            return OPEN
        url.conclude(series)
        return url.finding


class _LastRounds(Sampler):
    """Makes rounds until they show the present state of a URL. One good round is enough.

    The old version also needs ``initialDelay`` to answer after a rollback. A rate limit that begins
    only now is not blamed on the change.
    """

    def __init__(self, url: UrlCheck, since: datetime) -> None:
        self._url, self._since = url, since
        self._is_rolled_back = bool(url.execution.journal.progress.rollback)
        self._earlier = [] if self._is_rolled_back else [url.progress.latest]
        # Unless an observation has just ended, two requests are too few to call the page healthy.
        is_new_state = self._is_rolled_back or url.progress.result is None
        self._series = UrlSeries(needed=1, has_full_rounds=is_new_state)

    async def start(self) -> Finding:
        await self._url.sleep_for_delay(self._since)
        if self._is_rolled_back:
            self._url.note(self._url.progress.without_doubts())
        self._url.excuse_rate_limit()
        return OPEN

    async def sample(self) -> Finding:
        url, series = self._url, self._series
        await url.judge_round(series)
        has_relapsed = has_just_relapsed([*self._earlier, *series.counted])
        is_open = (_is_unclear(url, series) or has_relapsed) and not series.is_long_enough
        can_tell_more = is_open or _may_raise_doubt(url, series)
        return OPEN if can_tell_more and len(series.rounds) <= _MOST_EXTRA_ROUNDS else SETTLED


def _is_unclear(url: UrlCheck, series: UrlSeries) -> bool:
    """Whether the latest round is bad, or the operator's delay has left none that counts."""
    return url.is_bad(series) or (series.delayed > 0 and not series.counted)


def _may_raise_doubt(url: UrlCheck, series: UrlSeries) -> bool:
    is_pointless = series.lacks_rounds or url.progress.is_in_doubt
    return may_become_unsteady(series.counted) and not is_pointless
