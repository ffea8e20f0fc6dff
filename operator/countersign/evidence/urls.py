"""Compares the answers of a URL with its baseline, and words the result.

Counts are the failed requests of a round. docs/reference/verdicts.md has the same table.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import NamedTuple, get_args

from countersign.api.progress import ExecutionProgress
from countersign.api.url_progress import UrlProgress, UrlResult
from countersign.operations.model.checks import ROUND_SIZE
from countersign.operations.model.plan import Plan

SERIES = 3
"""How many rounds in a row make a URL worse or better."""
_FAILING = ROUND_SIZE // 2
_HIGHEST_COMPARABLE = 14
"""With a higher baseline, even a round of only failures can be chance."""
_NAMED = 3


class CheckedUrl(NamedTuple):
    """A URL check of a request that has started."""

    name: str
    progress: UrlProgress
    is_after_rollback: bool = False
    """Whether its latest round has followed the rollback."""

    @property
    def is_down(self) -> bool:
        """Whether its latest round is worse than the baseline, or half of its requests failed."""
        return self.progress.latest >= _FAILING or self.is_worse

    @property
    def is_worse(self) -> bool:
        """Whether its latest round is worse than the baseline. One round decides nothing."""
        return is_bad_round(self.progress.baseline, self.progress.latest)

    @property
    def was_down(self) -> bool:
        """Whether half of its requests failed before the first step."""
        return self.progress.baseline >= _FAILING

    @property
    def worst_failures(self) -> int | None:
        """The failures of its worst round; None if no round was worse than the baseline."""
        worst = max(later.failures for later in self.progress.rounds)
        return worst if is_bad_round(self.progress.baseline, worst) else None

    def worse_until(self, end: datetime) -> timedelta:
        """Return the time from each round that was worse to the next count, in whole seconds."""
        rounds = self.progress.rounds
        ends = (*(later.at for later in rounds[1:]), max(end, rounds[-1].at))
        seconds = sum(
            (until - each.at).total_seconds()
            for each, until in zip(rounds, ends, strict=True)
            if is_bad_round(self.progress.baseline, each.failures)
        )
        return timedelta(seconds=round(seconds))

    @property
    def seems_wrong(self) -> bool:
        """Whether it failed like a wrong URL before and after the change, which proves nothing."""
        progress = self.progress
        is_same_error = progress.error == progress.baseline_error
        is_as_before = self.is_down and self.was_down and not self.is_worse
        return is_as_before and is_same_error and bool(progress.may_be_wrong)

    def counts(self, when: str = "") -> str:
        """Return, for example, ``cart: 0 of 20 requests succeeded before, 20 of 20 now``."""
        progress = self.progress
        when = when or ("after the rollback" if self.is_after_rollback else "now")
        text = f"{ROUND_SIZE - progress.baseline} of {ROUND_SIZE} requests succeeded before"
        if progress.was_requested_again:
            text += f", {ROUND_SIZE - progress.latest} of {ROUND_SIZE} {when}"
        if progress.error:
            text += f"; error: {progress.error}"
        if progress.other_request and progress.result in ("Worse", "Better"):
            text += f". Request {progress.other_request} also made a change in that time"
        return f"{self.name}: {text}."


def is_bad_round(baseline: int, failures: int) -> bool:
    return baseline <= _HIGHEST_COMPARABLE and failures >= min(2 * baseline + 4, ROUND_SIZE)


def is_repaired_round(baseline: int, failures: int) -> bool:
    return baseline >= _FAILING and failures <= 1


def result_of(baseline: int, rounds: Sequence[int]) -> UrlResult:
    """Judge the rounds that one process has made in a row."""
    series = rounds[-SERIES:] if len(rounds) >= SERIES else ()
    if series and all(is_bad_round(baseline, failures) for failures in series):
        return "Worse"
    if rounds[-1] >= _FAILING:
        return "StillFailing"
    if series and all(is_repaired_round(baseline, failures) for failures in series):
        return "Better"
    return "Same"


def checked_urls(plan: Plan, progress: ExecutionProgress | None) -> list[CheckedUrl]:
    """Return the URLs that have a baseline, the one that decides the result first."""
    if progress is None:
        return []
    rollbacks = [entry.started_at for entry in progress.rollback_entries]
    urls = (
        CheckedUrl(check.name, url, bool(rollbacks) and url.rounds[-1].at >= max(rollbacks))
        for check, url in zip(plan.safeguards.url_checks, progress.url_checks, strict=False)
    )
    order = get_args(UrlResult)
    return sorted(urls, key=lambda url: order.index(url.progress.result or "Same"))


def proving_urls(urls: Sequence[CheckedUrl]) -> list[CheckedUrl]:
    """Return the URLs that prove that a request has helped."""
    if any(url.progress.result not in ("Better", "Same") for url in urls):
        return []
    return [u for u in urls if u.progress.result == "Better" and not u.progress.other_request]


def counts_of(urls: Sequence[CheckedUrl], when: str = "") -> str:
    """Return the counts of the first few URLs that were requested after the change."""
    requested = [url for url in urls if url.progress.was_requested_again]
    return " ".join(url.counts(when) for url in requested[:_NAMED])
