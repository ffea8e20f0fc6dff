"""Lays out the plan of a request: what exactly would change, and what that affects."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.cli.plugin.output.lines import TONES, Line, field, indented, line
from countersign.client.times import age
from countersign.view.model import ImpactRow, NetChange, RequestView, StepView

_COLOURS = {"before": "dim", "after": "", "gap": "dim", "same": ""}


def net_lines(net: NetChange) -> Iterator[Line]:
    """The net change. Dangerous lines begin with ``!``, for terminals without colors."""
    for changed in net.objects:
        yield indented("  ", changed.target)
        for change in changed.lines:
            start, style = ("  ! ", "bold red") if change.is_dangerous else ("    ", "")
            yield line((start, style), (change.with_mark, style), hang=6)
    if net.more:
        yield indented("  ", net.more)


def warning_count(view: RequestView, indent: str = "") -> Iterator[Line]:
    """Point to the warnings, which can be several screens away."""
    if count := view.warning_count:
        yield line(indent, (f"The plan has {count} warning{'s' * (count > 1)}.", "yellow"))


def plan_lines(request: ApprovalRequest, view: RequestView, now: datetime) -> Iterator[Line]:
    """The plan. Warnings come last, so that they are still on the screen after a long diff."""
    plan = request.status.plan
    if plan is None:
        return
    yield line()
    stale = request.current_plan is None and not request.phase.terminal
    yield line(
        (f"Plan {plan.revision}", "bold"),
        f", made {age(plan.planned_at, now)} ago",
        (" - stale: a new one is being made" if stale else "", "red"),
    )
    yield line("  ", (plan.digest, "dim"))
    yield from plan_body(view, request.status.message or "")


def plan_body(view: RequestView, message: str) -> Iterator[Line]:
    """The steps and what they affect. ``message`` has been shown, and is not repeated."""
    for step in view.steps:
        yield from _step(step, message)
    yield from _impact(view)
    for section in view.sections:
        for number, text in enumerate(section.own_lines):
            yield from field("" if number else f"  {section.title} ", text)
    for notice in view.notices:
        yield from field("  Warning", (notice.text + (notice.command and ":"), "yellow"))
        if notice.command:  # It is not wrapped, so that it can be copied.
            yield line("    ", (notice.command, "cyan"))
    for unknown in view.unknown:
        yield from field("  Unknown", (unknown, "yellow"))


def _step(step: StepView, message: str) -> Iterator[Line]:
    status, label = step.status, (step.label, "bold")
    state = (f" ({status.label})", TONES[status.tone]) if status and step.label else ""
    yield from (line("  ", text, hang=4) for text in step.waits_before)
    yield line("  ", label, state, step.label and ": ", (step.summary, "cyan"), hang=4)
    for error in status.errors if status else ():
        if error.removesuffix(".") not in message:
            yield indented("    ", (error, "red"))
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
    if not step.rows:
        yield line("    ", ("nothing to change", "dim"))
    yield from (indented("    ", text) for text in (step.rollback, *step.waits) if text)


def _impact(view: RequestView) -> Iterator[Line]:
    for note, rows in view.impact_by_note.items():
        text = rows[0].described
        if len(rows) > 1:
            text = "; ".join(ImpactRow(row.workload, row.pods).described for row in rows)
            text = f"Each {note}: {text}" if note else text
        yield from field("  Impact", (text, "red" if rows[0].is_severe else ""))
    if view.services:
        yield from field("  Impact", f"Services: {', '.join(view.services)}")
