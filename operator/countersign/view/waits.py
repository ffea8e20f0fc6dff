"""The section about the waits between steps, and about the actions that were left out."""

from datetime import timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import LeftOutLines
from countersign.api.duration import format_duration
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.wait import Wait
from countersign.view.model import Section

_WAITS = {
    "time": Phrase("for {duration}."),
    "condition": Phrase("until {objects} has {condition} (at most {duration})."),
    "deleted": Phrase("until {objects} is deleted (at most {duration})."),
    "rolledOut": Phrase("until {objects} is rolled out (at most {duration})."),
    "exists": Phrase("until {objects} exists (at most {duration})."),
}
_REASONS = {
    "Comment": Phrase("comment"),
    "Filter": Phrase("filter; all output is recorded"),
    "Ignored": Phrase("its result is ignored"),
    "Output": Phrase("pasted output"),
    "Read": Phrase("only reads"),
    "Setting": Phrase("only affects the shell"),
    "Variable": Phrase("variable; its value is filled in"),
}


def _what(wait: Wait) -> Phrase:
    if wait.until == "exists" and not wait.seconds:
        exists = Phrase("checks that {objects} exists.", "checks that {objects} exist.")
        return exists.of(count=len(wait.targets), objects=wait.described)
    end = _WAITS[wait.until].of(
        objects=wait.described,
        condition=wait.condition or "",
        duration=format_duration(timedelta(seconds=wait.seconds)),
    )
    return Phrase("waits {end}").of(end=end)


def waits_before(step: PlanStep, language: Language) -> tuple[str, ...]:
    first = Phrase("First {what}")
    return tuple(language.word(first.of(what=_what(wait))) for wait in step.waits_before or ())


def step_waits(step: PlanStep, language: Language) -> tuple[str, ...]:
    then = Phrase("Then {what}")
    return tuple(language.word(then.of(what=_what(wait))) for wait in step.waits or ())


def waits_section(request: ApprovalRequest, language: Language) -> Section | None:
    steps = request.status.plan.steps if request.status.plan else ()
    before, after = Phrase("Before step {number}, {what}"), Phrase("After step {number}, {what}")
    lines = tuple(
        language.word(position.of(number=number, what=_what(wait)))
        for number, step in enumerate(steps, start=1)
        for position, waits in ((before, step.waits_before), (after, step.waits))
        for wait in waits or ()
    )
    return Section(language.word(Phrase("Waits")), lines, repeats=lines)


def left_out_line(entry: LeftOutLines, language: Language) -> str:
    """Return a text such as ``Line 3 (only reads): kubectl get pods``."""
    place = Phrase("Line {lines} ({reason})", "Lines {lines} ({reason})").of(
        count=1 if entry.lines.isdecimal() else 2,
        lines=entry.lines,
        reason=_REASONS.get(entry.reason, entry.reason),
    )
    with_command = Phrase("{title}: {text}").of(title=place, text=entry.command)
    return language.word(with_command if entry.command else place)


def left_out_section(request: ApprovalRequest, language: Language) -> Section | None:
    lines = tuple(left_out_line(entry, language) for entry in request.spec.left_out or ())
    return Section(language.word(Phrase("Left out")), lines)


def notes_section(request: ApprovalRequest, language: Language) -> Section | None:
    notes = request.status.plan.notes if request.status.plan else None
    return Section(language.word(Phrase("Note")), tuple(map(language.translate, notes or ())))
