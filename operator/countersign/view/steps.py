"""The steps of a request: the changes of each, with its number, title and status."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import TypeAlias

from countersign.api.approval_request import ApprovalRequest
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.view.changes.rows import step_view
from countersign.view.model import StepView
from countersign.view.progress import step_status
from countersign.view.rollback import rollback_limits
from countersign.view.title import step_title
from countersign.view.waits import step_waits, waits_before

OldValues: TypeAlias = Mapping[str, Mapping[str, str]]
"""Values that a plan hides, by the UID of the target and by field."""
_LABEL = Phrase("Step {number}")


def step_views(
    request: ApprovalRequest, language: Language = ENGLISH, old_values: OldValues | None = None
) -> Iterator[StepView]:
    """The view of each step. They are labeled if there are several."""
    known = {uid: dict(values) for uid, values in (old_values or {}).items()}
    steps, progress, described = request.steps, request.progress, set()
    has_failed = progress is not None and progress.failure is not None
    rollbacks = rollback_limits(request)
    own_verdicts = len(steps) == 1 or not request.is_single_action
    for step in steps:
        values = known.get(step.planned.target.uid or "", {})
        view = step_view(step.planned, language, values)
        if len(steps) == 1 and step.planned.is_deletion and view.target in step.planned.deletes:
            view = replace(view, summary=view.target)  # The title and the net change have the rest.
        yield replace(
            view,
            state=None if view.target in described else view.state,
            number=step.number,
            label=language.word(_LABEL.of(number=step.number)) if len(steps) > 1 else "",
            title=step_title(step.planned, language),
            has_rollback=bool(step.planned.rollback),
            status=step_status(step, language, has_failed=has_failed, has_own_verdict=own_verdicts),
            rollback=language.word(rollbacks[step.index]) if step.index in rollbacks else "",
            waits_before=waits_before(step.planned, language),
            waits=step_waits(step.planned, language),
        )
        if view.state:
            described.add(view.target)
        for change in step.planned.in_full:  # Later steps do not start from the present value.
            values.pop(change.field, None)


def reported_steps(request: ApprovalRequest, language: Language = ENGLISH) -> tuple[StepView, ...]:
    """The steps for records and programs, which have none for a single action."""
    return () if request.is_single_action else tuple(step_views(request, language))


def step_line(step: StepView, language: Language = ENGLISH) -> str:
    """``Step 2: Restart web``, and after the start ``Step 2 (Not run): Restart web``."""
    label = _LABEL.of(number=step.number)
    if step.status is None:
        return language.word(Phrase("{step}: {title}").of(step=label, title=step.title))
    with_status = Phrase("{step} ({status}): {title}")
    return language.word(with_status.of(step=label, status=step.status.label, title=step.title))
