"""The section about the waits between steps, and about the actions that were left out."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.duration import format_duration
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.operations.model.plan import PlanStep
from countersign.view.model import Section

_WAITS = {
    "time": Phrase("for {duration}."),
    "condition": Phrase("until {objects} has {condition} (at most {duration})."),
    "deleted": Phrase("until {objects} is deleted (at most {duration})."),
    "rolledOut": Phrase("until {objects} is rolled out (at most {duration})."),
}


def _ends(step: PlanStep) -> Iterator[Phrase]:
    for wait in step.waits or ():
        duration = format_duration(timedelta(seconds=wait.seconds))
        condition = wait.condition or ""
        yield _WAITS[wait.until].of(objects=wait.described, condition=condition, duration=duration)


def step_waits(step: PlanStep, language: Language) -> tuple[str, ...]:
    return tuple(language.word(Phrase("Then waits {end}").of(end=end)) for end in _ends(step))


def waits_section(request: ApprovalRequest, language: Language) -> Section | None:
    steps = request.status.plan.steps if request.status.plan else ()
    lines = tuple(
        language.word(Phrase("After step {number}, {end}").of(number=number, end=end))
        for number, step in enumerate(steps, start=1)
        for end in _ends(step)
    )
    return Section(language.word(Phrase("Waits")), lines, repeats=lines)


def notes_section(request: ApprovalRequest, language: Language) -> Section | None:
    notes = request.status.plan.notes if request.status.plan else None
    return Section(language.word(Phrase("Note")), tuple(map(language.translate, notes or ())))
