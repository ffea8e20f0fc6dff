"""Fits the result of a request into a card and a row, and finds what became of each object."""

from dataclasses import dataclass
from itertools import accumulate
from math import ceil

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import Health
from countersign.evidence.changes.change_state import change_state_of
from countersign.evidence.results.outcome import outcome_of
from countersign.view.result.model import Measure, ResultView
from countersign.view.summary import Summary

_LINES, _LABEL_COLUMNS = 6, 12
"""The room for the table on a phone. More lines would push the change off the first screen."""


@dataclass(frozen=True)
class Rows:
    """The rows of a result's table that the card shows, and those that it folds."""

    shown: tuple[Measure, ...]
    folded: tuple[Measure, ...]


def rows_of(result: ResultView) -> Rows:
    """Split a long table, so that the worst rows are shown. Both parts keep their order."""
    if sum(map(_lines, result.table)) <= _LINES:
        return Rows(result.table, ())
    worst_first = sorted(result.table, key=lambda row: row.urgency)
    ends = accumulate(map(_lines, worst_first))
    fitting = max(1, sum(end < _LINES for end in ends))  # The fold takes a line too.
    shown = tuple(row for row in result.table if row in worst_first[:fitting])
    return Rows(shown, tuple(row for row in result.table if row not in shown))


def _lines(row: Measure) -> int:
    """Estimate the height of a row on a phone. A count and its note take two lines."""
    return max(2, ceil(len(row.label) / _LABEL_COLUMNS))


def symbol_of(summary: Summary) -> str:
    """Return the name of a request's icon, which also has its color."""
    request = summary.request
    if request.progress is None:
        return "none" if request.phase.terminal else "waiting"
    is_back = outcome_of(request).health == Health.HEALTHY and summary.rollback
    return "back" if is_back and summary.tone == "warn" else summary.tone


def worst_count(result: ResultView) -> str:
    """Return the lowest count that is not as it should be, with its label; empty if none is."""
    row = min(result.table, key=lambda row: row.urgency, default=None)
    if row is None or row.now is None or row.now.tone not in ("bad", "warn"):
        return ""
    return f"{row.label} {row.now.value}"


def object_states(request: ApprovalRequest) -> dict[str, str]:
    """Return the state of the change by target, such as ``Deployment shop/web``.

    Tests change nothing that could stay in place, so they have no entry.
    """
    by_target: dict[str, list[int]] = {}
    for step in request.steps:
        if step.planned.changes and not step.planned.is_test:
            by_target.setdefault(step.planned.described, []).append(step.index)
    return {target: change_state_of(request, indexes) for target, indexes in by_target.items()}
