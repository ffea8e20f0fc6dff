"""Compares the answers of a URL with its baseline, and describes the result.

A round is a fixed number of requests, and is represented by how many of them failed. The baseline
is the round before the first step. docs/reference/verdicts.md has the same rules.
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
    """The name of a URL check, and how the URL has answered since the request started."""

    name: str
    progress: UrlProgress
    is_after_rollback: bool = False
    """Whether its latest round has followed the rollback."""

    @property
    def is_down(self) -> bool:
        """Whether the latest round is worse than the baseline, or at least half of it failed."""
        return self.progress.latest >= _FAILING or self.is_worse

    @property
    def is_worse(self) -> bool:
        """Whether the latest round is worse than the baseline. One round alone fails no request."""
        return is_bad_round(self.progress.baseline, self.progress.latest)

    @property
    def was_down(self) -> bool:
        """Whether at least half of the requests failed before the first step."""
        return self.progress.baseline >= _FAILING

    @property
    def worst_failures(self) -> int | None:
        """The failures of the worst round; None if no round was worse than the baseline."""
        worst = max(later.failures for later in self.progress.rounds)
        return worst if is_bad_round(self.progress.baseline, worst) else None

    def worse_until(self, end: datetime) -> timedelta:
        """Return for how long the URL was worse than its baseline, up to the time ``end``."""
        rounds = self.progress.rounds
        ends = (*(later.at for later in rounds[1:]), max(end, rounds[-1].at))
        seconds = sum(
            (until - each.at).total_seconds()
            for each, until in zip(rounds, ends, strict=True)
            if is_bad_round(self.progress.baseline, each.failures)
        )
        return timedelta(seconds=round(seconds))

    @property
    def unmeasured_start(self) -> timedelta:
        """For how long the URL may have been worse before a round showed it, in whole seconds.

        No rounds are made during the steps. If the first round after them is worse, the outage can
        have begun at any time since the baseline.
        """
        baseline, *later = self.progress.rounds
        if not later or not is_bad_round(baseline.failures, later[0].failures):
            return timedelta()
        return timedelta(seconds=round((later[0].at - baseline.at).total_seconds()))

    @property
    def seems_wrong(self) -> bool:
        """Whether the URL may be mistyped, because it gave the same such error before and after."""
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
    """Whether a round has so many more failures than the baseline that chance is unlikely."""
    return baseline <= _HIGHEST_COMPARABLE and failures >= min(2 * baseline + 4, ROUND_SIZE)


def is_repaired_round(baseline: int, failures: int) -> bool:
    """Whether a URL that was down at the baseline has at most one failure in a round."""
    return baseline >= _FAILING and failures <= 1


def result_of(baseline: int, rounds: Sequence[int]) -> UrlResult:
    """Judge a URL by the failures of consecutive rounds: Worse, StillFailing, Better or Same."""
    series = rounds[-SERIES:] if len(rounds) >= SERIES else ()
    # A series is required, so that a short blip rolls nothing back.
    if series and all(is_bad_round(baseline, failures) for failures in series):
        return "Worse"
    if rounds[-1] >= _FAILING:
        return "StillFailing"
    if series and all(is_repaired_round(baseline, failures) for failures in series):
        return "Better"
    return "Same"


def checked_urls(plan: Plan, progress: ExecutionProgress | None) -> list[CheckedUrl]:
    """Return the URL checks that have a baseline, sorted with the most decisive result first."""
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
    """Return the URLs whose improvement proves that a request has helped.

    There are none while any URL is failing or undecided. A URL proves nothing if another request
    has also made a change in that time.
    """
    if any(url.progress.result not in ("Better", "Same") for url in urls):
        return []
    return [u for u in urls if u.progress.result == "Better" and not u.progress.other_request]


def counts_of(urls: Sequence[CheckedUrl], when: str = "") -> str:
    """Describe how the first few URLs answered before and after the change, one sentence each."""
    requested = [url for url in urls if url.progress.was_requested_again]
    return " ".join(url.counts(when) for url in requested[:_NAMED])
