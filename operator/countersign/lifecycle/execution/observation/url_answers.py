"""Turns the answers of a round into what the status stores about a URL."""

from datetime import datetime

from countersign.api.url_progress import Round, UrlProgress
from countersign.evidence.checks.urls import SERIES, is_bad_round, is_unsteady
from countersign.lifecycle.execution.context import UrlSeries
from countersign.network.url_rounds import Answers

_ROUNDS_OF_THE_CHANGE = 2
"""A limit that begins in so many rounds is blamed on the change.

The first round alone is not enough. It is short, and follows the last step so closely that old pods
can still answer it, and that a new limit has not used up its burst.
"""


def baseline_of(answers: Answers, now: datetime) -> UrlProgress:
    """Return the first measurement of a URL. An incomplete round is no baseline."""
    progress = UrlProgress(
        requested_at=now,
        rounds=(_round_of(answers.without_rate_limit, now),),
        no_baseline=answers.meets_rate_limit or answers.is_delayed or None,
        operator_delayed=answers.is_delayed or None,
        login_status=answers.login_status,
    )
    progress = _with_error(progress, answers)
    return progress.model_copy(update={"baseline_error": progress.error})


def may_blame_rate_limit(progress: UrlProgress) -> bool:
    """Whether the status 429 would count as a failure in the next round.

    A limit that begins with the change is probably a part of it, and an outage for users too. At
    any other time, the requests of the check itself may have used up a quota.
    """
    return not progress.no_baseline and progress.rate_limit_is_failure is not False


def needs_full_round(progress: UrlProgress) -> bool:
    """Whether the baseline or the previous round had failures, so that two requests are too few."""
    baseline = progress.baseline
    return bool(progress.latest.failures or (baseline and baseline.failures))


def with_answers(
    progress: UrlProgress, answers: Answers, now: datetime, number: int
) -> tuple[UrlProgress, Round | None]:
    """Return the progress with the error of a later round, and that round if it counts.

    ``number`` is the position of the round in its series, starting with 1.
    """
    is_decisive = answers.meets_rate_limit or number >= _ROUNDS_OF_THE_CHANGE
    if progress.rate_limit_is_failure is None and is_decisive:
        is_failure = may_blame_rate_limit(progress) and answers.meets_rate_limit
        progress = progress.model_copy(update={"rate_limit_is_failure": is_failure})
    return with_counted_answers(progress, answers, now)


def with_counted_answers(
    progress: UrlProgress, answers: Answers, now: datetime
) -> tuple[UrlProgress, Round | None]:
    """The same, without deciding whether the change has brought a rate limit.

    An incomplete round counts only if its known failures already make it bad.
    """
    known = answers if progress.rate_limit_is_failure else answers.without_rate_limit
    latest, is_complete = _round_of(known, now), known == answers and not answers.is_delayed
    if is_complete or is_bad_round(progress, latest):
        return _with_error(progress, known).model_copy(update={"requested_at": now}), latest
    return progress, None


def with_gaps(progress: UrlProgress, series: UrlSeries) -> UrlProgress:
    """Return the progress with the reasons why the latest round of a series may not be typical."""
    is_delayed = series.lacks_rounds and series.delayed > 0
    has_lost_baseline = progress.no_baseline and progress.operator_delayed
    is_often_limited = series.rounds.count(None) - series.delayed >= SERIES
    fails_often = is_unsteady(series.counted) or is_unsteady(
        [*series.earlier_rounds, *series.counted]
    )
    reasons = {
        "rate_limited": (series.lacks_rounds and not is_delayed) or None,
        "often_limited": is_often_limited or series.earlier_doubts.often_limited or None,
        "unsteady": fails_often or series.earlier_doubts.unsteady or None,
        "operator_delayed": is_delayed or has_lost_baseline or None,
    }
    return progress.model_copy(update=reasons)


def _round_of(answers: Answers, now: datetime) -> Round:
    return Round(
        at=now,
        failures=len(answers.failed),
        requests=answers.requests,
        only_server_errors=answers.has_only_server_errors or None,
    )


def _with_error(progress: UrlProgress, answers: Answers) -> UrlProgress:
    if (failure := answers.commonest) is None:
        return progress.with_error(None)
    return progress.with_error(failure.text, failure.status, may_be_wrong=failure.may_be_wrong_url)
