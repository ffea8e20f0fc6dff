"""Compares the answers of a URL with its baseline, and describes the result.

A round is judged by how many of its requests failed. One that has a failure has twenty requests,
unless a rate limit or the operator's own delay has cut it short. The baseline is the round before
the first step. docs/contributing/rules/judging.md has the same rules.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import dropwhile
from typing import get_args

from countersign.api.progress import ExecutionProgress
from countersign.api.url_progress import ROUND_SIZE, Round, UrlProgress, UrlResult
from countersign.operations.model.plan import Plan

SERIES = 3
"""How many rounds in a row make a URL worse or better."""
_FAILING = ROUND_SIZE // 2
_HIGHEST_COMPARABLE = 14
"""With a higher baseline, even a round of only failures can be chance."""
_UNSTEADY_FAILURES = 10
_NAMED = 3


@dataclass(frozen=True)
class CheckedUrl:
    """The name of a URL check, and how the URL has answered since the request started."""

    name: str
    progress: UrlProgress
    is_after_rollback: bool = False
    """Whether its latest round has followed the rollback."""

    @property
    def is_down(self) -> bool:
        """Whether the latest round is worse than the baseline, or at least half of it failed."""
        return is_down_round(self.progress.latest) or self.is_worse

    @property
    def is_worse(self) -> bool:
        """Whether the latest round is worse than the baseline. One round alone fails no request."""
        return is_bad_round(self.progress, self.progress.latest)

    @property
    def was_down(self) -> bool:
        """Whether at least half of the requests failed before the first step."""
        return was_down(self.progress)

    @property
    def worst_round(self) -> Round | None:
        """The round with the most failures; None if no round was worse than the baseline."""
        bad = (later for later in self.progress.rounds if is_bad_round(self.progress, later))
        return max(bad, key=lambda later: later.failures, default=None)

    def worse_until(self, end: datetime) -> timedelta:
        """Return for how long the URL was worse than its baseline, up to the time ``end``."""
        rounds = self.progress.rounds
        ends = (*(later.at for later in rounds[1:]), max(end, rounds[-1].at))
        seconds = sum(
            (min(until, each.until or until) - each.at).total_seconds()
            for each, until in zip(rounds, ends, strict=True)
            if is_bad_round(self.progress, each)
        )
        return timedelta(seconds=round(seconds))

    @property
    def unmeasured_start(self) -> timedelta:
        """For how long the URL may have been worse before a round showed it, in whole seconds.

        Most steps run without rounds. If the first round after the baseline is worse, the outage
        can have begun at any time in between.
        """
        baseline, *later = self.progress.rounds
        if not later or not is_bad_round(self.progress, later[0]):
            return timedelta()
        return timedelta(seconds=round((later[0].at - baseline.at).total_seconds()))

    @property
    def seems_wrong(self) -> bool:
        """Whether the check may be wrong, because it fails as it would for a working page.

        It was down before too, and now gets a status below 500, or the same unknown host or
        untrusted certificate as before.
        """
        progress = self.progress
        is_still_down = self.is_down and self.was_down and not self.is_worse
        if not (is_still_down and progress.may_be_wrong):
            return False
        return progress.status is not None or progress.error == progress.baseline_error

    def counts(self, when: str = "") -> str:
        """Return, for example, ``cart: 0 of 20 requests succeeded before, 20 of 20 now``."""
        progress = self.progress
        when = when or ("after the rollback" if self.is_after_rollback else "now")
        baseline, latest = progress.baseline, progress.latest
        text = "a rate limit prevented the baseline"
        if progress.operator_delayed:
            text = "the operator lacked CPU time for the baseline"
        if baseline is not None:
            text = f"{baseline.successes} of {baseline.size} requests succeeded before"
        if progress.was_requested_again:
            text += f", {latest.successes} of {latest.size} {when}"
        if progress.error:
            text += f"; error: {progress.error}"
        if progress.other_request and progress.result in ("Worse", "Better"):
            text += f". Request {progress.other_request} also made a change in that time"
        return f"{self.name}: {text}."


def was_down(url: UrlProgress) -> bool:
    """Whether at least half of the requests of the baseline are known to have failed."""
    return url.baseline is not None and url.baseline.failures >= _FAILING


def is_down_round(later: Round) -> bool:
    """Whether at least half of the requests of a full round have failed."""
    return later.failures >= _FAILING


def is_unsteady(rounds: Sequence[Round]) -> bool:
    """Whether a URL has failed too often to be called healthy, whatever its baseline."""
    counted = list(dropwhile(is_down_round, rounds))  # A page may need time to come back.
    failures = [later.failures for later in counted if later.failures]
    is_often = len(failures) >= SERIES and sum(failures) >= _UNSTEADY_FAILURES
    return is_often and _has_lost_a_tenth(counted)


def may_become_unsteady(rounds: Sequence[Round]) -> bool:
    """Whether the latest round is not down, but too many recent requests have failed."""
    recent = rounds[-SERIES:]
    return _has_lost_a_tenth(recent) and not is_down_round(recent[-1])


def _has_lost_a_tenth(rounds: Sequence[Round]) -> bool:
    failures = sum(later.failures for later in rounds)
    return failures > 0 and 10 * failures >= sum(later.size for later in rounds)


def can_become_worse(url: UrlProgress) -> bool:
    """Whether a URL has a baseline against which a total failure would be more than chance."""
    total_failure = Round(at=url.latest.at, failures=ROUND_SIZE, only_server_errors=True)
    return is_bad_round(url, total_failure)


def has_just_relapsed(rounds: Sequence[Round]) -> bool:
    """Whether a URL that had worked is down, but not yet for longer than a series."""
    latest = [is_down_round(later) for later in rounds[-SERIES - 1 :]]
    return bool(latest) and latest[-1] and not all(latest)


def is_bad_round(url: UrlProgress, later: Round) -> bool:
    """Whether a round is so much worse than the baseline of a URL that chance is unlikely."""
    if url.baseline is None:
        return False
    if url.login_status is not None:  # The page has answered, although with no success.
        return bool(later.only_server_errors)
    before = url.baseline.failures
    return before <= _HIGHEST_COMPARABLE and later.failures >= min(2 * before + 4, ROUND_SIZE)


def is_repaired_round(url: UrlProgress, later: Round) -> bool:
    """Whether a URL that was down at the baseline has at most one failure in a round."""
    return was_down(url) and later.failures <= 1


def result_of(url: UrlProgress, rounds: Sequence[Round]) -> UrlResult:
    """Judge a URL by consecutive rounds that count: Worse, StillFailing, Better or Same."""
    series = rounds[-SERIES:] if len(rounds) >= SERIES else ()
    # A series is required, so that a short blip rolls nothing back.
    if series and all(is_bad_round(url, later) for later in series):
        return "Worse"
    if rounds and is_down_round(rounds[-1]):
        return "StillFailing"
    if series and all(is_repaired_round(url, later) for later in series):
        return "Better"
    return "Same"


def checked_urls(plan: Plan, progress: ExecutionProgress | None) -> list[CheckedUrl]:
    """Return the URL checks that have a baseline, sorted with the most decisive result first."""
    if progress is None:
        return []
    rollbacks = [entry.started_at for entry in progress.rollback_entries]
    urls = (
        CheckedUrl(check.name, url, bool(rollbacks) and url.rounds[-1].at > max(rollbacks))
        for check, url in zip(plan.safeguards.url_checks, progress.url_checks, strict=False)
    )
    order = get_args(UrlResult)
    return sorted(urls, key=lambda url: order.index(url.progress.result or "Same"))


def proving_urls(urls: Sequence[CheckedUrl]) -> list[CheckedUrl]:
    """Return the URLs whose improvement proves that a request has helped.

    There are none while any URL is failing or undecided. A URL proves nothing if another request
    has also made a change in that time.
    """
    if any(
        url.progress.result not in ("Better", "Same") or url.progress.is_in_doubt for url in urls
    ):
        return []
    return [u for u in urls if u.progress.result == "Better" and not u.progress.other_request]


def counts_of(urls: Sequence[CheckedUrl], when: str = "") -> str:
    """Describe how the first few URLs answered before and after the change, one sentence each."""
    requested = [url for url in urls if url.progress.was_requested_again]
    return " ".join(url.counts(when) for url in requested[:_NAMED])
