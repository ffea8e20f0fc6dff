"""``status.progress.checks``: what a check on metrics has measured so far."""

from collections import Counter
from collections.abc import Mapping
from datetime import datetime
from math import inf, isfinite, isnan
from typing import Any, Literal

from pydantic import Field

from countersign.operations.model.change import digest_of
from countersign.operations.model.checks import PlannedCheck
from countersign.schema.models import Model, Time
from countersign.text.untrusted import clip

_PROBLEM_LIMIT = 256
_LAST_VALUES = 3
_MOST_SERIES = 16
type Labels = frozenset[tuple[str, str]]


class CheckProgress(Model):
    """The measurements of a check. Values are strings, because they can be infinite."""

    state: Literal["Running", "Passed", "Failed", "Unknown"] = Field(
        description="Passed if every measurement was within the threshold, Failed if one was "
        "outside it, and Unknown if data was missing. It stays Running if the request ends first."
    )
    passed: int | None = Field(
        default=None, description="How many measurements were within the threshold.", ge=0
    )
    missing: int | None = Field(
        default=None, description="How many measurements had no usable data.", ge=0
    )
    improved: int | None = Field(
        default=None,
        description="Written by releases up to 0.10.0: how many measurements were outside the "
        "threshold, but at least halfway to it from the baseline.",
        ge=0,
    )
    failed_before: int | None = Field(
        default=None,
        description="How many measurements were outside the threshold, like their baseline. They "
        "fail the check at its end, and trigger no rollback unless the last three are worse.",
        ge=0,
    )
    worse: int | None = Field(
        default=None,
        description="How many of the latest values of one series in a row were clearly worse than "
        "before.",
        ge=0,
    )
    worse_series: dict[str, int] | None = Field(
        default=None,
        description="That count for each of the worst series, by a digest of its labels.",
        max_length=_MOST_SERIES,
    )
    baseline: str | None = Field(
        default=None,
        description="For the latest value outside the threshold: the value of its series when the "
        "first step started.",
        max_length=32,
    )
    no_baseline: bool | None = Field(
        default=None, description="True if it has failed only in series that had no such value."
    )
    value: str | None = Field(
        default=None,
        description="The latest value. Of several series, it is the one closest to the threshold "
        "or farthest outside it.",
        max_length=32,
    )
    measured_at: Time | None = Field(default=None, description="The time of that value.")
    lowest: str | None = Field(default=None, description="The lowest value.", max_length=32)
    highest: str | None = Field(default=None, description="The highest value.", max_length=32)
    problem: str | None = Field(
        default=None,
        description="Why a measurement had no usable data, or why it is being retried.",
        max_length=_PROBLEM_LIMIT,
    )

    @property
    def as_before(self) -> int:
        """How many values were outside the threshold, like their baseline."""
        return (self.improved or 0) + (self.failed_before or 0)

    @property
    def taken(self) -> int:
        """How many measurements have not ended the check, which is also the next one's index."""
        return (self.passed or 0) + (self.missing or 0) + self.as_before

    def shows_harm(self, check: PlannedCheck) -> bool:
        """Whether a value has ended the check early, or its last values are clearly worse.

        Earlier values prove nothing, because a rate over some minutes keeps rising after a repair.
        If Prometheus fails, the values that it has returned until then are the last ones.
        """
        values = self.taken - (self.missing or 0)
        ends_worse = (self.worse or 0) >= min(_LAST_VALUES, max(values, 1))
        if self.state == "Unknown":
            return ends_worse
        return self.state == "Failed" and (self.taken < check.measurements or ends_worse)

    def is_outside(self, check: PlannedCheck) -> bool:
        """Whether the latest value is outside the threshold."""
        return self.value is not None and not check.allows(float(self.value))

    def with_values(
        self,
        check: PlannedCheck,
        time: datetime,
        series: Mapping[Labels, float],
        baselines: Mapping[Labels, float],
    ) -> CheckProgress:
        """Return the progress after a measurement that gave one value for each series.

        A value outside the threshold fails the check. ``baselines`` are the values from before the
        request. Values that are not usable count as missing data.
        """
        values = list(series.values())
        # An infinite value, such as that of 1/0, can fail a check, but cannot make it pass.
        numbers = [v for v in values if isfinite(v) or not (isnan(v) or check.allows(v))]
        problem = "the query returned an infinite value" if values else "the query returned no data"
        problem = "the query returned NaN" if any(map(isnan, values)) else problem
        if not numbers:
            return self.without_data(check, problem)
        known = [*numbers, *(float(each) for each in (self.lowest, self.highest) if each)]
        worst = min(numbers, key=lambda each: _margin(check, each))
        measured = _updated(
            self,
            value=_format_value(check, worst),
            measured_at=time,
            lowest=_format_value(check, min(known)),
            highest=_format_value(check, max(known)),
            problem=self.problem if self.missing else None,
        )
        if not check.allows(worst):
            return _compared(check, measured, series, baselines)
        measured = _updated(measured, worse=None, worse_series=None)
        if len(numbers) < len(values):
            return measured.without_data(check, problem)
        return _concluded(check, _updated(measured, passed=(self.passed or 0) + 1))

    def without_data(self, check: PlannedCheck, problem: str) -> CheckProgress:
        """Return the progress after a measurement without usable data.

        Later measurements can still fail the check.
        """
        return _concluded(
            check, _updated(self.with_problem(problem), missing=(self.missing or 0) + 1)
        )

    def with_problem(self, problem: str) -> CheckProgress:
        """Return the progress with a note on why a measurement gave no data. Nothing is counted."""
        return _updated(self, problem=clip(problem, _PROBLEM_LIMIT))

    def given_up(self, problem: str) -> CheckProgress:
        """Return the progress in state Unknown, because no more measurements can be taken."""
        return _updated(self.with_problem(problem), state="Unknown")


class CheckReport(PlannedCheck):
    """A check with its measurements, for programs."""

    progress: CheckProgress | None = Field(
        default=None, description="The measurements, once the last step has ended."
    )


def _updated(progress: CheckProgress, **fields: Any) -> CheckProgress:
    """Return a copy of a check's progress with these fields replaced."""
    return progress.model_copy(update=fields)


def values_outside(check: PlannedCheck, series: Mapping[Labels, float]) -> dict[Labels, float]:
    """Return the series whose values are outside the threshold."""
    return {labels: v for labels, v in series.items() if not (isnan(v) or check.allows(v))}


def _compared(
    check: PlannedCheck,
    progress: CheckProgress,
    series: Mapping[Labels, float],
    baselines: Mapping[Labels, float],
) -> CheckProgress:
    """Judge values outside the threshold by their baselines. An infinite baseline is none."""
    outside = values_outside(check, series)
    before = {labels: b for labels, b in baselines.items() if labels in outside and isfinite(b)}
    worst = before.get(min(outside, key=lambda labels: _margin(check, outside[labels])))
    progress = _updated(progress, baseline=None if worst is None else _format_value(check, worst))
    if not all(check.failed_alike(outside[labels], b) for labels, b in before.items()):
        return _updated(progress, state="Failed")
    if len(before) < len(outside):
        return _updated(progress, state="Failed", no_baseline=True)
    worse = [labels for labels, b in before.items() if check.is_clearly_worse(outside[labels], b)]
    count = (progress.failed_before or 0) + 1
    return _concluded(check, _updated(_with_worse(progress, worse), failed_before=count))


def _with_worse(progress: CheckProgress, worse: list[Labels]) -> CheckProgress:
    """Count another value for each series that is clearly worse, and start again for the others.

    If a different pod has a spike in each measurement, no series stays worse.
    """
    earlier = progress.worse_series or {}
    # The labels themselves could reveal series that the readers of a request may not see.
    digests = sorted(digest_of(sorted(labels))[-8:] for labels in worse)
    counts = Counter({digest: earlier.get(digest, 0) + 1 for digest in digests})
    highest = dict(counts.most_common(_MOST_SERIES))
    return _updated(
        progress, worse=max(highest.values(), default=None), worse_series=highest or None
    )


def _concluded(check: PlannedCheck, progress: CheckProgress) -> CheckProgress:
    """Set a check's final state once all is measured."""
    if progress.taken < check.measurements:
        return progress
    if progress.as_before:
        return _updated(progress, state="Failed")
    return _updated(progress, state="Unknown" if progress.missing else "Passed")


def _margin(check: PlannedCheck, value: float) -> float:
    """Return a value's distance to the check's nearest limit; negative outside the threshold."""
    above = inf if check.at_least is None else value - check.at_least
    below = inf if check.at_most is None else check.at_most - value
    return min(above, below)


def _format_value(check: PlannedCheck, value: float) -> str:
    """Format a value with six digits, or in full if rounding would cross the threshold."""
    short = f"{value:.6g}"
    return short if check.allows(float(short)) == check.allows(value) else repr(value)
