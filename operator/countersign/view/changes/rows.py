"""The changes of a plan as approvers read them: what needs attention comes first."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from difflib import SequenceMatcher, unified_diff
from itertools import islice
from typing import Literal, NamedTuple

from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.dry_run_changes import without_record
from countersign.operations.impact.dangerous_changes import dangers_of_step
from countersign.operations.model.change import (
    DELETED_OBJECT,
    HIDDEN,
    SCALED_REPLICAS,
    Change,
    is_hidden,
    words_of,
)
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.first_format import NEW_OBJECT
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import FUTURE_UID
from countersign.operations.model.version_marks import is_version_mark
from countersign.operations.objects.differences import is_data, unquoted
from countersign.text.quoting import command_text
from countersign.view.changes.parts import parts_of
from countersign.view.changes.shown import again
from countersign.view.manifest import yaml_of
from countersign.view.model import DiffLine, Piece, Row, StepView

COMMAND = "**.*ontainers.*.command|args"
_MARKED, _LONG = 16, 600
"""Two values are compared letter by letter if their total length is between these."""
_ALIKE = 0.6
"""From 0 to 1. If two values have less in common, highlighted letters would only confuse."""
_MOST_COMPARED = 200_000
"""Characters of a text that is compared line by line, which takes up to a second."""
_CONTEXT = 2
_DELETED_LINES, _DELETED_WIDTH = 100, 200
_POD_TEMPLATES = ("spec.template.spec", "spec.jobTemplate.spec.template.spec")


class ValueKey(NamedTuple):
    """Names a value that a plan hides. Without a ``side``, it is the one before the request."""

    path: FieldPath
    side: str = ""
    source: str | None = None


type HiddenValues = Mapping[ValueKey, str]
"""The values of one object that the viewer has read."""
DELETED_CONTENT = ValueKey(FieldPath())
"""Among the old values of an object that is deleted: the lines of its content."""


def step_view(step: PlanStep, language: Language, old_values: HiddenValues) -> StepView:
    """The changes of one object. ``old_values`` replace hidden values, by field."""
    operation = step.operation
    path = _common_path([change.path for change in step.in_full if not operation.in_words(change)])
    dangers = reversed(dangers_of_step(step))  # The most dangerous rule of a field comes last.
    notes = {danger.path: danger.rule.note for danger in dangers}
    changes = sorted(
        (
            c
            for c in step.in_full
            if not (c.path.matches(SCALED_REPLICAS) and leaves_its_pods(step))
        ),
        key=lambda c: (notes.get(c.path) is None, operation.in_words(c), c.after is not None),
    )
    rows = []
    for change in changes:
        label = (
            str(FieldPath(change.path[len(path) :]))
            if path and change.path.starts_with(path)
            else change.field
        )
        known = revealed(step, without_quotes(step, change), old_values)
        if change.path.matches(COMMAND):
            known = _as_commands(known)
        elif step.is_deletion and change.field == DELETED_OBJECT and step.target.uid != FUTURE_UID:
            known = Change(field=change.field, before=step.described)  # Not its signed version.
        elif operation.argv:
            known = known.with_after(command_text(operation.argv))
        row = _row(known, label, language, in_words=operation.in_words(change))
        note = notes.get(change.path)
        rows.append(row if note is None else replace(row, mark=language.word(note)))
    if step.is_deletion and (content := old_values.get(DELETED_CONTENT)):
        rows.append(_deleted_row(content, language))
    if has_hidden_result(step) and (patch := operation.flat_parameters().get("patch")):
        label = language.word(Phrase("patch as proposed"))
        rows.append(_row(Change(field=label, after=patch), label, language, in_words=False))
    return StepView(
        target=step.described,
        summary=_summary(step, language),
        path=str(path) if path else "",
        rows=tuple(rows),
        changes_nothing=not rows,
        folded_rows=tuple(_folded(step, rows, path)),
        new_object=_new_object(step),
        compares=step.target.uid is not None and operation.is_predictable,
        state=step.state and language.translate(step.state),
    )


def _as_commands(change: Change) -> Change:
    before, after = (
        command_text(words) if (words := words_of(value)) else value
        for value in (change.before, change.after)
    )
    return Change(field=change.field, before=before, after=after)


def _folded(step: PlanStep, rows: Sequence[Row], path: FieldPath) -> Iterator[Row]:
    """Yield the rows without version marks, and with one block of YAML for each whole part.

    A row that needs attention always stays.
    """
    is_edit = step.operation.writes_fields and step.target.uid is not None
    parts = list(parts_of(step.in_full)) if is_edit else []
    covered = {change.path for part in parts for change in part.changes} | version_marks_of(step)
    if again(step):  # Its summary states the creation.
        covered.add(FieldPath.parse(NEW_OBJECT))
    yield from (row for row in rows if row.mark or FieldPath.parse(row.field) not in covered)
    for part in parts:
        kind: Literal["before", "after"] = "before" if part.is_removed else "after"
        lines = tuple(DiffLine(kind, text) for text in yaml_of(part.content).split("\n"))
        yield Row(
            str(part.path),
            str(FieldPath(part.path[len(path) :] or part.path)),
            None,
            None,
            lines=lines,
        )


def version_marks_of(step: PlanStep) -> set[FieldPath]:
    """Return the fields of a file that only record a version, unless they are a danger."""
    marks = filter(is_version_mark, step.in_full if step.operation.manifest else ())
    if not (fields := {change.path for change in marks}):
        return fields
    return fields - {danger.path for danger in dangers_of_step(step)}


def is_routine(step: PlanStep) -> bool:
    """Whether a step applies an object in which at most its version labels or records change."""
    marks = {path for path in version_marks_of(step) if path.is_within("metadata")}
    is_plain = bool(step.operation.manifest) and not step.replaces_stuck_pods
    return is_plain and all(change.path in marks for change in without_record(step.in_full))


def saved_key(step: PlanStep, path: FieldPath, side: str) -> ValueKey:
    """Name the value of a field ``before`` or ``after`` a step, among the old values."""
    source = step.operation.values_from
    return ValueKey(path, side, source.uid if source else step.changes_digest)


def revealed(step: PlanStep, change: Change, old_values: HiddenValues) -> Change:
    """Return a change with the hidden values that the viewer has read."""
    before = old_values.get(ValueKey(change.path), change.before)
    before = old_values.get(saved_key(step, change.path, "before"), before)
    after = old_values.get(saved_key(step, change.path, "after"), change.after)
    return change.model_copy(update={"before": before, "after": after})


def _summary(step: PlanStep, language: Language) -> str:
    """Return a step's translated summary, or for a free-form change one that counts its fields.

    The stored summary of a patch lists paths, which the rows already show.
    """
    operation = step.operation
    if not (operation.is_free_form and step.changes and step.target.uid):
        return language.translate(step.summary)
    text = Phrase("Change 1 field of {name}", "Change {count} fields of {name}")
    text = text.of(count=len(step.in_full), name=step.described)
    if operation.takes_ownership:
        text = Phrase("{title}, taking ownership of fields from other managers").of(title=text)
    if step.undo is None:
        text = Phrase("{title}; this cannot be undone").of(title=text)
    return language.word(text)


def _new_object(step: PlanStep) -> str:
    """The manifest of an object that the step creates; empty if the plan hides a part of it."""
    if step.target.uid is not None or not step.changes:
        return ""
    return "" if has_hidden_result(step) else step.operation.manifest


def leaves_its_pods(step: PlanStep) -> bool:
    """Whether a step deletes an object without its dependents. The plan still lists replicas."""
    return step.operation.flat_parameters().get("cascade") == "orphan"


def has_hidden_result(step: PlanStep) -> bool:
    """Whether a plan hides a new value, such as arguments that also contain an old password."""
    return not step.operation.values_from and any(is_hidden(c.after) for c in step.in_full)


def without_quotes(step: PlanStep, change: Change, *, is_text: bool = False) -> Change:
    """Remove the quotes that distinguish a string from other JSON values, if it is clearly text."""
    if not step.operation.is_free_form:  # Others do not quote their values.
        return change
    before, after = unquoted(change.before), unquoted(change.after)
    is_file = is_data(step.target.kind, "".join(change.path[:1]))
    if is_text or is_file or has_several_lines(before, after):
        return change.model_copy(update={"before": before, "after": after})
    return change


def has_several_lines(before: str | None, after: str | None) -> bool:
    return "\n" in f"{before or ''}{after or ''}".strip("\n")


def _common_path(paths: Sequence[FieldPath]) -> FieldPath:
    """Return the container or pod template that has all these fields; empty if there is none."""
    pods = {FieldPath(path[:-1]).start(*_POD_TEMPLATES) for path in paths}
    if len(pods) != 1 or not all(pods):
        return FieldPath()
    containers = {path.container for path in paths}
    return (containers if len(containers) == 1 and all(containers) else pods).pop()


def _row(change: Change, label: str, language: Language, *, in_words: bool) -> Row:
    before, after = change.before, change.after
    if in_words and before == after:  # It states what stays as it is.
        before = None
    if has_several_lines(before, after):
        lines = tuple(compare_lines(unless_hidden(before, language) or "", after or ""))
        return Row(change.field, label, None, None, None, lines, after or "")
    if in_words:
        before, after = (each and language.translate(each) for each in (before, after))
    before, after = (unless_hidden(each, language) for each in (before, after))
    old, new = _pieces(before, after, compare=not in_words)
    return Row(change.field, label, old, new)


def _deleted_row(content: str, language: Language) -> Row:
    """Return the row with the beginning of the content of an object that is to be deleted."""
    texts = content.split("\n")
    lines = [
        DiffLine("before", text if len(text) <= _DELETED_WIDTH else f"{text[:_DELETED_WIDTH]}…")
        for text in texts[:_DELETED_LINES]
    ]
    if more := len(texts) - len(lines):
        rest = Phrase("… and {count} more line", "… and {count} more lines").of(count=more)
        lines.append(DiffLine("gap", language.word(rest)))
    label = language.word(Phrase("current content"))
    return Row(label, label, None, None, lines=tuple(lines))


def unless_hidden(value: str | None, language: Language) -> str | None:
    """Translate the placeholder that the plan format has for a value that it leaves out."""
    is_hidden = value is not None and re.fullmatch(rf"{re.escape(HIDDEN)}( version \d+)?", value)
    return language.word(Phrase("(hidden)")) if is_hidden else value


def _pieces(
    before: str | None, after: str | None, *, compare: bool
) -> tuple[tuple[Piece, ...] | None, tuple[Piece, ...] | None]:
    """Split the old and the new value into pieces, and mark the pieces that differ.

    Approvers then notice a single changed letter. Values that are very short, very long or too
    different stay in one piece, as do all values without ``compare``.
    """
    if compare and before and after and _MARKED < len(before) + len(after) < _LONG:
        matcher = SequenceMatcher(None, before, after, autojunk=False)
        if matcher.ratio() >= _ALIKE:
            parts = matcher.get_opcodes()
            return (
                tuple(Piece(before[i:j], kind != "equal") for kind, i, j, _, _ in parts if i < j),
                tuple(Piece(after[i:j], kind != "equal") for kind, _, _, i, j in parts if i < j),
            )
    return (
        None if before is None else (Piece(before),),
        None if after is None else (Piece(after),),
    )


def compare_lines(before: str, after: str) -> Iterator[DiffLine]:
    old, new = before.splitlines(), after.splitlines()
    if old == new:  # Only the line endings differ, which would be an empty diff.
        old, new = ([repr(each) for each in text.split("\n")] for text in (before, after))
    if len(before) + len(after) > _MOST_COMPARED:
        yield from (DiffLine("before", each) for each in old)
        yield from (DiffLine("after", each) for each in new)
        return
    kinds: dict[str, Literal["same", "before", "after"]]
    kinds = {" ": "same", "-": "before", "+": "after"}
    found = unified_diff(old, new, lineterm="", n=_CONTEXT)
    for each in islice(found, 3, None):  # Skip the file names and the first hunk header.
        yield DiffLine("gap", "…") if each.startswith("@@") else DiffLine(kinds[each[0]], each[1:])
