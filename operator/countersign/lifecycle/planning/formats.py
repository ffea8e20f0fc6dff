"""Chooses the format of a plan, which keeps older operators from executing it differently."""

from __future__ import annotations

from countersign.evidence.changed_workloads import observes_consumers
from countersign.evidence.net_change import is_terminating
from countersign.lifecycle.planning.plan_builder import PlanBuilder
from countersign.operations.impact.affected_workloads import existing_workloads
from countersign.operations.model.plan import (
    BASELINE_FORMAT,
    PAGES_AND_FILES_FORMAT,
    TESTS_FORMAT,
    URLS_AND_STATEMENTS_FORMAT,
    WAITS_FORMAT,
    Plan,
    plan_digest,
)
from countersign.operations.reverse.dependencies import referring_steps


def with_format(
    plan: Plan, builder: PlanBuilder, *, needs_format_6: bool, has_statement: bool
) -> Plan:
    """Return the plan in the oldest format that supports its features, with a matching digest."""
    if not plan.is_sequence:
        return plan
    later_format = TESTS_FORMAT if needs_format_6 else _later_format(plan, builder)
    if plan.safeguards.url_checks or has_statement:  # 0.6.0 could approve that automatically.
        later_format = URLS_AND_STATEMENTS_FORMAT
    if builder.needs_format_8 or any(url.describes_page for url in plan.safeguards.url_checks):
        later_format = PAGES_AND_FILES_FORMAT
    if later_format is None:
        return plan
    steps = tuple(step.model_copy(update={"format": later_format}) for step in plan.steps)
    digest = plan_digest(steps, plan.revision, plan.safeguards)
    return plan.model_copy(update={"steps": steps, "digest": digest})


def _later_format(plan: Plan, builder: PlanBuilder) -> int | None:
    """Return the format that a plan with steps needs; None if format 3 is enough.

    A rollback gets format 5 even if the workloads are healthy, because that can change.
    """
    is_indirect = any(
        entry.how in ("Eviction", "Traffic", "Unblocking")
        for entries in existing_workloads(plan).values()
        for entry in entries
    )
    if plan.replaces_stuck_pods or (plan.safeguards.rollback and is_indirect):
        return BASELINE_FORMAT
    if (plan.has_rollback and existing_workloads(plan)) or _has_new_waits(plan):
        return BASELINE_FORMAT
    if any(step.not_held for step in plan.steps):
        return BASELINE_FORMAT
    return WAITS_FORMAT if builder.needs_format_4 or _has_new_safeguards(plan) else None


def _has_new_waits(plan: Plan) -> bool:
    """Whether release 0.4.0 would skip or misread a check or a timeout of this plan."""
    for index, step in enumerate(plan.steps):
        if step.waits_before or step.timeout_seconds:
            return True
        if any(wait.goal != wait.until for wait in step.waits or ()):
            return True
        if any(is_terminating(step, earlier) for earlier in plan.steps[:index]):
            return True
    return False


def _has_new_safeguards(plan: Plan) -> bool:
    """Whether release 0.3.0 would not wait, verify, observe or roll back as this plan states."""
    safeguards = plan.safeguards
    if plan.has_waits:
        return True
    if safeguards.verify or safeguards.rollback_required or observes_consumers(plan):
        return True
    indexes = range(len(plan.steps))
    return bool(safeguards.rollback) and any(_has_new_rollback(plan, index) for index in indexes)


def _has_new_rollback(plan: Plan, index: int) -> bool:
    """Whether the rollback of the step at ``index`` needs a feature that release 0.3.0 lacks."""
    step = plan.steps[index]
    replaces_pods = step.restart_after or step.deletes_stuck_pods
    if replaces_pods or (step.undo and step.undo.edits):
        return True
    return bool(step.rollback and referring_steps(plan, index, range(len(plan.steps))))
