"""Sends the rounds of requests of one URL check, and notes them in the journal."""

import asyncio
from collections.abc import Awaitable, Callable, Collection
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from countersign.api.causes import Cause, Problem
from countersign.api.url_progress import Round, UrlProgress
from countersign.evidence.changes.leftovers import command_may_still_run, stopped_workloads
from countersign.evidence.checks.urls import (
    CheckedUrl,
    has_just_relapsed,
    is_bad_round,
    is_repaired_round,
    may_become_unsteady,
    result_of,
)
from countersign.lifecycle.execution.context import Execution, UrlSeries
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

Save = Callable[[], Awaitable[object]]
"""Writes the journal to the status."""
_INTERVAL_SECONDS = 10
_MOST_EXTRA_ROUNDS = 9
"""For how many rounds a URL that gives no clear answer can prolong a request."""
_LONGEST_GAP = timedelta(minutes=1)
"""After so long without a round, the latest one no longer counts toward an outage."""
_PAUSE_AFTER_RATE_LIMIT_SECONDS = 60
"""Rounds that only report must leave a quota to those that can blame a limit on the change."""


def url_watches(execution: Execution) -> list[UrlWatch]:
    """Return a watch for each URL; none if the request has changed nothing."""
    progress = execution.journal.progress
    count = len(progress.url_checks) if progress.possibly_applied else 0
    return [UrlWatch(execution, index) for index in range(count)]


@dataclass(frozen=True)
class UrlWatch:
    """The rounds of the URL check with some index in the plan.

    A decision needs a series of consecutive rounds from one process, so the rounds before a restart
    of the operator do not count. Only a doubt that they have recorded stays.
    """

    execution: Execution
    index: int

    @property
    def check(self) -> PlannedUrlCheck:
        return self._journal.plan.safeguards.url_checks[self.index]

    @property
    def progress(self) -> UrlProgress:
        """The check's entry in the journal."""
        return self._journal.progress.url_checks[self.index]

    @property
    def harm(self) -> Problem | None:
        """The problem to report if the URL's result is Worse; otherwise None."""
        if self.progress.result != "Worse":
            return None
        counts = CheckedUrl(self.check.name, self.progress).counts("with the change")
        return Problem(Cause.URL_WORSE, f"A URL got worse. {counts}")

    # --- The observation, and the end of a request ------------------------------------------------

    def end(self, since: datetime) -> datetime:
        """Return when the check is due to end, if the last step ended at ``since``."""
        period = self._journal.plan.safeguards.observe_seconds or 0
        return since + timedelta(seconds=self.check.initial_delay_seconds + period)

    async def observe(self, since: datetime, save: Save) -> Problem | None:
        """Request the URL during the observation, and return the harm if it becomes worse.

        The check goes on past its end while further rounds can still change its result.
        """
        if self.progress.result is None:
            await self.wait_for_delay(since)
            series, extra_rounds = UrlSeries(earlier_rounds=self._take_rounds_of_waits()), 0
            while not self.is_worse(series):
                has_news = await self.judge_round(series)
                if self.execution.clock.now() >= self.end(since) and series.is_long_enough:
                    if extra_rounds == _MOST_EXTRA_ROUNDS or not self._is_undecided(series):
                        break
                    extra_rounds += 1
                if has_news and not self.is_worse(series):
                    await save()
            self.conclude(series)
        if self.progress.result != "Worse":
            await save()
        return self.harm

    def _take_rounds_of_waits(self) -> list[Round]:
        """Return the rounds of the final waits, once. A new observation starts without them."""
        waits = self.execution.trailing_waits
        series = waits.series.pop(self.index, None) if waits else None
        return series.counted if series else []

    async def decide_now(self) -> None:
        """Make only as many rounds as it takes to tell whether the URL is worse or better."""
        series = UrlSeries(needed=1)
        while not series.is_long_enough:
            await self.judge_round(series)
            latest = series.rounds[-1]
            is_repaired = latest is not None and is_repaired_round(self.progress, latest)
            if not (is_repaired or self._is_open(series)):
                break
        self.conclude(series)

    def needs_last_round(self, current: Collection[str]) -> bool:
        """Whether the request cannot end on its rounds so far. ``current`` are names of checks."""
        if self._journal.progress.rollback:
            return True
        if self.progress.lacks_recent_rounds:  # Another round would not count either.
            return False
        age = self.execution.clock.now() - (self.progress.requested_at or self.progress.latest.at)
        return self.check.name not in current or age.total_seconds() > _INTERVAL_SECONDS

    async def until_settled(self, since: datetime) -> None:
        """Make rounds until they show the present state of the URL. One good round is enough.

        The last change or the rollback has ended at ``since``. The old version also needs
        ``initialDelay`` to answer. A rate limit that begins only now is not blamed on the change.
        """
        await self._sleep_for_delay(since)
        earlier = [self.progress.latest]
        if self._journal.progress.rollback:
            earlier = []
            self._note(self.progress.without_doubts())
        self.excuse_rate_limit()
        # Unless an observation has just ended, two requests are too few to call the page healthy.
        is_new_state = bool(self._journal.progress.rollback) or self.progress.result is None
        series = UrlSeries(needed=1, has_full_rounds=is_new_state)
        for _ in range(1 + _MOST_EXTRA_ROUNDS):
            await self.judge_round(series)
            is_open = self._is_open(series) or has_just_relapsed([*earlier, *series.counted])
            if (series.is_long_enough or not is_open) and not self._may_raise_doubt(series):
                return

    async def wait_for_delay(self, since: datetime) -> None:
        """Sleep until ``initialDelay`` has passed since the last step ended at ``since``.

        If waits have followed the last change, the application has had that time to start too.
        """
        waits = self.execution.trailing_waits
        await self._sleep_for_delay(min(since, waits.since) if waits else since)

    async def _sleep_for_delay(self, since: datetime) -> None:
        """Sleep until the check's ``initialDelay`` has passed since this time."""
        elapsed = (self.execution.clock.now() - since).total_seconds()
        await asyncio.sleep(max(0.0, self.check.initial_delay_seconds - elapsed))

    # --- Single rounds ----------------------------------------------------------------------------

    async def judge_round(self, series: UrlSeries) -> bool:
        """Add a round to a series when it is due, and record the doubts that the series raises.

        Returns whether the journal has changed in more than a time.
        """
        before = self.progress
        if not series.rounds:
            series.earlier_doubts = before.doubts
        answers = await self._answers(series, ignores_rate_limit=may_blame_rate_limit(before))
        now, number = self.execution.clock.now(), len(series.rounds) + 1
        self._add_round(series, answers, *with_answers(before, answers, now, number))
        self._note(with_gaps(self.progress, series))
        return self.progress.model_copy(update={"requested_at": before.requested_at}) != before

    async def report_round(self, series: UrlSeries) -> Round | None:
        """Add a round that raises no doubt and blames no rate limit. Returns it if it counts.

        Such rounds are for times in which pods are being replaced.
        """
        has_failed_before = self.progress.was_requested_again and self.progress.latest.failures
        answers = await self._answers(series)
        now = self.execution.clock.now()
        self._add_round(series, answers, *with_counted_answers(self.progress, answers, now))
        if answers.meets_rate_limit and not self.is_bad(series):
            series.next_start += _PAUSE_AFTER_RATE_LIMIT_SECONDS
        if has_failed_before and answers.without_rate_limit.failed:
            self.excuse_rate_limit()  # Several full rounds may use up a quota.
        return series.rounds[-1]

    async def note_state_before_rollout(self) -> None:
        """Make one round, and record whether the earlier changes have left the URL working.

        The round itself is not recorded, because the page may be down on purpose.
        """
        answers = await self.execution.sources.rounds_of(self.check).next_round(needs_all=False)
        _, latest = with_counted_answers(self.progress, answers, self.execution.clock.now())
        has_worked = latest is not None and not is_bad_round(self.progress, latest)
        self.update(worked_before_rollout=has_worked)

    def excuse_rate_limit(self) -> None:
        """Record that a rate limit that begins from now on is not blamed on the change."""
        if self.progress.rate_limit_is_failure is None:
            self.update(rate_limit_is_failure=False)

    @staticmethod
    def later_series() -> UrlSeries:
        """Return a series that starts after one interval, so that a quick stage gets no round."""
        return UrlSeries(next_start=asyncio.get_running_loop().time() + _INTERVAL_SECONDS)

    async def _answers(self, series: UrlSeries, *, ignores_rate_limit: bool = False) -> Answers:
        await asyncio.sleep(max(0.0, series.next_start - asyncio.get_running_loop().time()))
        return await self.execution.sources.rounds_of(self.check).next_round(
            needs_all=series.has_full_rounds or needs_full_round(self.progress),
            ignores_rate_limit=ignores_rate_limit,
        )

    def _add_round(
        self, series: UrlSeries, answers: Answers, progress: UrlProgress, latest: Round | None
    ) -> None:
        """Add the ``latest`` round to a series, and to the journal if its counts are new."""
        if (previous := self.progress.requested_at) and (latest is None or self._has_missed_rounds):
            progress = progress.with_gap(previous + timedelta(seconds=_INTERVAL_SECONDS))
        if latest is not None and not (series.counted and latest.has_counts_of(progress.latest)):
            progress = progress.with_round(latest)
        series.rounds.append(latest)
        series.delayed += latest is None and answers.is_delayed
        series.next_start = answers.started + _INTERVAL_SECONDS
        self._note(progress)

    @property
    def _has_missed_rounds(self) -> bool:
        """Whether there was no round for long, as without an operator.

        A rollback is no such gap, because an outage is expected to last until it is complete.
        """
        now, previous = self.execution.clock.now(), self.progress.requested_at
        return now - (previous or now) > _LONGEST_GAP and not self._journal.progress.rollback

    # --- What a series shows ----------------------------------------------------------------------

    def is_bad(self, series: UrlSeries) -> bool:
        """Whether the latest round of a series counts, and is clearly worse than the baseline."""
        latest = series.rounds[-1]
        return latest is not None and is_bad_round(self.progress, latest)

    def is_worse(self, series: UrlSeries) -> bool:
        """Whether a series ends with enough bad rounds in a row to fail a request."""
        return result_of(self.progress, series.counted) == "Worse"

    def _is_open(self, series: UrlSeries) -> bool:
        """Whether the latest round is bad, or the operator's delay has left none that counts."""
        return self.is_bad(series) or (series.delayed > 0 and not series.counted)

    def _is_undecided(self, series: UrlSeries) -> bool:
        """Whether another round can still tell more. After three lost rounds, none is expected."""
        has_relapsed = has_just_relapsed(series.counted) and not series.lacks_rounds
        return self.is_bad(series) or has_relapsed or self._may_raise_doubt(series)

    def _may_raise_doubt(self, series: UrlSeries) -> bool:
        is_pointless = series.lacks_rounds or self.progress.is_in_doubt
        return may_become_unsteady(series.counted) and not is_pointless

    def conclude(self, series: UrlSeries) -> None:
        """Record the check's result from a series, and any request that may explain it."""
        result = result_of(self.progress, series.counted)
        if result == "Worse" and may_be_down_on_purpose(self._journal):
            result = "StillFailing"
        self.update(result=result, other_request=self._other_request())

    def _other_request(self) -> str | None:
        """Return another request with this URL that has made a change since the baseline.

        One that waits for this request makes no change meanwhile, even if its steps are not over.
        """
        since, own = self.progress.rounds[0].at, self._journal.request.metadata
        others = (
            f"{past.facts.namespace}/{past.facts.name}"
            for past in self.execution.sources.current_approvals(self.execution.clock.now())
            if past.facts.uid != own.uid and past.has_changed(self.check.page, since)
            if not (past.facts.namespace == own.namespace and own.name in past.waited_for)
        )
        return min(others, default=None)

    def update(self, **fields: Any) -> None:
        """Set fields of this check's entry in the journal."""
        self._note(self.progress.model_copy(update=fields))

    def _note(self, progress: UrlProgress) -> None:
        urls = list(self._journal.progress.url_checks)
        urls[self.index] = progress
        self._journal.update(url_checks=tuple(urls))

    @property
    def _journal(self) -> Journal:
        return self.execution.journal


def may_be_down_on_purpose(journal: Journal) -> bool:
    """Whether a failing URL is expected, because the request has stopped workloads.

    That is so if approvers have agreed to a plan that does nothing else, or if a workload is
    stopped for a command that may still be running.
    """
    plan, progress = journal.plan, journal.progress
    if command_may_still_run(plan, progress) and stopped_workloads(plan, progress):
        return True
    return journal.request.has_planned_downtime
