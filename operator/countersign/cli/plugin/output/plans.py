"""Lays out the plan of a request: what exactly would change, and what that affects."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.cli.plugin.output.lines import Line, field, indented, line
from countersign.client.times import age
from countersign.view.model import RequestView, StepView

_COLOURS = {"before": "red", "after": "green", "gap": "dim", "same": ""}
_TONES = {"good": "green", "bad": "red", "warn": "yellow", "busy": "cyan", "": ""}


def headline(view: RequestView) -> Iterator[Line]:
    """The title and the effect of a request that has a plan."""
    if view.effect:
        yield line((view.title, "bold"), hang=2)
        undo = (view.undo, "" if view.can_undo else "yellow")
        yield line(view.effect, " ", undo, hang=2)
        yield line()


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
    for step in view.steps:
        yield from _step(step)
    yield from _impact(view)
    for section in view.sections:
        for number, text in enumerate(section.lines):
            yield from field("" if number else f"  {section.title} ", text)
    for warning in view.warnings:
        yield from field("  Warning", (warning, "bold yellow"))
    for unknown in view.unknown:
        yield from field("  Unknown", (unknown, "yellow"))


def step_progress(step: StepView) -> Iterator[Line]:
    """The status of a step, and why it failed. Nothing before the execution has started."""
    if (status := step.status) is not None:
        label = (status.label, _TONES[status.tone])
        yield line(f"  Step {step.number} (", label, f"): {step.title}", hang=4)
        yield from (indented("    ", each) for each in status.errors)


def _step(step: StepView) -> Iterator[Line]:
    yield line("  ", (step.label and f"{step.label}: ", "bold"), (step.summary, "cyan"), hang=4)
    for row in step.rows:
        yield line("    ", row.field, hang=6)
        for each in row.diff:
            yield line("    ", (each.signed, _COLOURS[each.kind]), hang=6)
        if row.mark:
            yield indented("    ! ", (row.mark, "bold yellow"))
    if not step.rows:
        yield line("    ", ("nothing to change", "dim"))


def _impact(view: RequestView) -> Iterator[Line]:
    for row in view.impact:
        yield from field("  Impact", (row.described, "red" if row.is_severe else ""))
    if view.services:
        yield from field("  Impact", f"Services: {', '.join(view.services)}")
