"""Fits the result of a request into a card and a row, and finds what became of each object."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import accumulate
from math import ceil

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import ChangeState
from countersign.api.step_states import Step
from countersign.evidence.change_state import step_state_of
from countersign.evidence.outcome import outcome_of
from countersign.view.model import Tone
from countersign.view.result.model import Measure, ResultView

_LINES, _LABEL_COLUMNS = 6, 12
"""The room for the table on a phone. More lines would push the change off the first screen."""
_URGENCY: dict[Tone, int] = {"bad": 0, "warn": 1}
_COUNT = re.compile(r"(\d+)/([1-9]\d*)")
_PRECEDENCE = (
    ChangeState.UNKNOWN,
    ChangeState.PARTIAL,
    ChangeState.OVERWRITTEN,
    ChangeState.UNDONE,
    ChangeState.ROLLED_BACK,
    ChangeState.NONE,
)
"""If the steps of an object differ, the first of these that any step has describes the object."""


@dataclass(frozen=True)
class Rows:
    """The rows of a result's table that the card shows, and those that it folds."""

    shown: tuple[Measure, ...]
    folded: tuple[Measure, ...]


def rows_of(result: ResultView) -> Rows:
    """Split a long table, so that the worst rows are shown. Both parts keep their order."""
    if sum(map(_lines, result.table)) <= _LINES:
        return Rows(result.table, ())
    worst_first = sorted(result.table, key=_rank)
    ends = accumulate(map(_lines, worst_first))
    fitting = max(1, sum(end < _LINES for end in ends))  # The fold takes a line too.
    shown = tuple(row for row in result.table if row in worst_first[:fitting])
    return Rows(shown, tuple(row for row in result.table if row not in shown))


def _lines(row: Measure) -> int:
    """Estimate the height of a row on a phone. A count and its note take two lines."""
    return max(2, ceil(len(row.label) / _LABEL_COLUMNS))


def worst_count(result: ResultView | None) -> str:
    """Return the lowest count that is not as it should be, with its label; empty if none is."""
    row = min(result.table if result else (), key=_rank, default=None)
    if row is None or row.now is None or row.now.tone not in _URGENCY:
        return ""
    return f"{row.label} {row.now.value}"


def _rank(row: Measure) -> tuple[int, float, bool]:
    """Sort by the last column, the worst first, and then by whether it was worse in between."""
    tone, value = (row.now.tone, row.now.value) if row.now else ("", "")
    counted = _COUNT.fullmatch(value)
    share = int(counted[1]) / int(counted[2]) if counted else 1.0
    return _URGENCY.get(tone, len(_URGENCY)), share, row.worst is None


def object_states(request: ApprovalRequest) -> dict[str, str]:
    """Return the state of the change by target, such as ``Deployment shop/web``.

    Tests change nothing that could stay in place, so they have no entry.
    """
    by_target: dict[str, list[Step]] = {}
    for step in request.steps:
        if step.planned.changes and not step.planned.is_test:
            by_target.setdefault(step.planned.described, []).append(step)
    if len(by_target) == 1:
        return dict.fromkeys(by_target, outcome_of(request).change)
    return {target: _state_of(request, steps) for target, steps in by_target.items()}


def _state_of(request: ApprovalRequest, steps: Sequence[Step]) -> ChangeState:
    # A restart stays applied, which does not make the rollback of the other steps partial.
    lasting = [step for step in steps if step.planned.operation.leaves_a_change]
    states = {step_state_of(request, step) for step in lasting or steps}
    if states == {ChangeState.APPLIED}:
        return ChangeState.APPLIED
    if ChangeState.APPLIED in states:
        states.add(ChangeState.PARTIAL)
    return next(state for state in _PRECEDENCE if state in states)
