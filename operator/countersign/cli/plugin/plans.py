"""Formats a plan: what exactly would change, and what that affects."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from difflib import unified_diff

from countersign.api.approval_request import ApprovalRequest
from countersign.cli.plugin.lines import Line, Span, field, line
from countersign.client.times import age
from countersign.operations.model.change import Change
from countersign.operations.model.plan import MeasuredRadius, Plan, PlanStep

_WORKLOADS_SHOWN = 8
_SIGNS = {"-": "red", "+": "green", "@": "dim"}


def plan_lines(request: ApprovalRequest, plan: Plan, now: datetime) -> Iterator[Line]:
    yield line()
    stale = request.current_plan is None and not request.phase.terminal
    yield line(
        (f"Plan {plan.revision}", "bold"),
        f", made {age(plan.planned_at, now)} ago",
        (" - stale: a new one is being made" if stale else "", "red"),
    )
    yield line("  ", (plan.digest, "dim"))
    for warning in plan.all_warnings:
        yield line("  ", (warning, "bold yellow"), hang=4)
    for step in plan.steps:
        yield from _step(step)
    if plan.blast_radius is not None:
        for text in _blast_radius(plan.blast_radius):
            yield from field("  Impact", text)


def _step(step: PlanStep) -> Iterator[Line]:
    yield line("  ", (step.summary, "cyan"), hang=4)
    for change in step.in_full:
        yield line("    ", change.field, hang=6)
        for text in _changed_lines(change):
            yield line("    ", (text, _SIGNS.get(text[0], "")), hang=6)
    if not step.changes:
        yield line("    ", ("nothing to change", "dim"))


def _changed_lines(change: Change) -> Iterator[str]:
    """The value before and after. Of two long texts, the lines that differ and those around."""
    before, after = (
        [] if value is None else value.split("\n") for value in (change.before, change.after)
    )
    if len(before) > 1 and len(after) > 1:
        for text in list(unified_diff(before, after, lineterm="", n=2))[2:]:  # No file names.
            yield text if text.startswith("@") else f"{text[0]} {text[1:]}"
        return
    yield from (f"- {text}" for text in before)
    yield from (f"+ {text}" for text in after)


def _blast_radius(radius: MeasuredRadius) -> Iterator[Span]:
    pods = f"{radius.pods} pod{'s' * (radius.pods != 1)}" if radius.pods else "none on running pods"
    colour = "red" if radius.all_replicas else ""
    if not radius.pods or len(radius.workloads) != 1:  # A single workload has the same number.
        yield f"{pods}{', all ready replicas of a workload at once' if colour else ''}", colour
        colour = ""
    for workload in radius.workloads[:_WORKLOADS_SHOWN]:
        yield workload, colour
    if len(radius.workloads) > _WORKLOADS_SHOWN:
        yield f"and {len(radius.workloads) - _WORKLOADS_SHOWN} more workloads", ""
    if radius.services:
        yield f"Services: {', '.join(radius.services)}", ""
    if radius.disruption_budgets:
        yield f"violates PodDisruptionBudgets: {', '.join(radius.disruption_budgets)}", "red"
    if radius.unknown:
        yield f"not measured: {radius.unknown}", "yellow"
