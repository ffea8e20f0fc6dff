"""Lays out the plan of a request: what exactly would change, and what that affects."""

from collections.abc import Iterable, Iterator

from countersign.cli.plugin.output.lines import TONES, Line, field, indented, line
from countersign.view.model import ImpactRow, NetChange, NetObject, RequestView, StepView

_COLOURS = {"before": "red", "after": "green", "gap": "dim", "same": ""}


def net_lines(net: NetChange) -> Iterator[Line]:
    """The net change. Dangerous lines begin with ``!``, for terminals without colors."""
    yield from _objects(net.objects)
    yield from (indented("  ", text) for text in (net.more, *net.routine) if text)


def _objects(objects: Iterable[NetObject]) -> Iterator[Line]:
    for changed in objects:
        yield indented("  ", changed.heading)
        for change in changed.lines:
            start, style = ("  ! ", "bold red") if change.is_dangerous else ("    ", "")
            parts = ((part.text, style or _COLOURS[part.kind]) for part in change.parts)
            mark = change.with_mark.removeprefix(change.text)
            yield line((start, style), *parts, (mark, style), hang=6)


def setback_lines(view: RequestView, indent: str = "") -> Iterator[Line]:
    """Yield the warning that stands above the changes. Its command is not wrapped."""
    if (notice := view.setback) is not None:
        text = notice.text + (notice.command and ":")
        yield indented((f"{indent}! ", "bold red"), (text, "bold red"))
        yield from [line(f"{indent}  ", (notice.command, "cyan"))] if notice.command else ()


def warning_count(view: RequestView, indent: str = "") -> Iterator[Line]:
    """Yield a line that counts the warnings, because they can be several screens away."""
    if count := view.warning_count:
        yield line(indent, (f"The plan has {count} warning{'s' * (count > 1)}.", "yellow"))


def plan_lines(view: RequestView, *, wide: bool = False) -> Iterator[Line]:
    """Yield the details of a plan that its title and net change omit; with ``wide``, all.

    Warnings come last, so that they are still on the screen after a long diff.
    """
    told = set() if wide else view.net_change.told_targets
    compared = () if wide else [step.target for step in view.steps if step.shorter]
    yield from _objects(
        own for own in view.net_change.rest if own.target in told or own.target in compared
    )
    for step in view.steps if wide else view.shown_steps:
        if step.target not in told or step.is_worth_listing:
            yield from _step(step, has_fields=step.target not in told)
    yield from _impact(view) if wide or view.shows_impact else ()
    for section in view.sections:
        for number, text in enumerate((*(section.routine if wide else ()), *section.own_lines)):
            yield from field("" if number else f"  {section.title} ", text)
    for notice in view.notices:
        yield from field("  Warning", (notice.text + (notice.command and ":"), "yellow"))
        if notice.command:  # It is not wrapped, so that it can be copied.
            yield line("    ", (notice.command, "cyan"))
    for unknown in view.unknown:
        yield from field("  Unknown", (unknown, "yellow"))


def _step(step: StepView, *, has_fields: bool) -> Iterator[Line]:
    """Yield the lines of a step: waits, state, summary, errors, rollback, and perhaps fields."""
    status, label = step.status, (step.label, "bold")
    state = (f" ({status.label})", TONES[status.tone]) if status and step.label else ""
    yield from (line("  ", text, hang=4) for text in step.waits_before)
    yield line("  ", label, state, step.label and ": ", (step.summary, "cyan"), hang=4)
    yield from (
        indented("    ", (error, "red")) for error in (status.other_errors if status else ())
    )
    yield from _fields(step) if has_fields else ()
    if step.changes_nothing:
        yield line("    ", ("nothing to change", "dim"))
    yield from (indented("    ", text) for text in (step.rollback, *step.waits) if text)


def _fields(step: StepView) -> Iterator[Line]:
    for text in step.manifest.split("\n") if step.manifest else ():
        yield line("    ", f"+ {text}", hang=6)
    for row in step.rows:
        if not step.manifest:
            yield line("    ", row.field, hang=6)
            yield from (
                line("    ", (each.signed, _COLOURS[each.kind]), hang=6) for each in row.diff
            )
        if row.mark:
            mark = f"{row.field}: {row.mark}" if step.manifest else row.mark
            yield indented("    ! ", (mark, "red"))


def _impact(view: RequestView) -> Iterator[Line]:
    for note, rows in view.impact_by_note.items():
        text = rows[0].described
        if len(rows) > 1:
            text = "; ".join(ImpactRow(row.workload, row.pods).described for row in rows)
            text = f"Each {note}: {text}" if note else text
        yield from field("  Impact", (text, "red" if rows[0].is_severe else ""))
    if view.services:
        yield from field("  Impact", f"Services: {', '.join(view.services)}")
