"""Completes a plan for storage: its summary, its digest, and the limit of its size."""

from datetime import timedelta

from countersign.api.duration import format_duration
from countersign.errors import RejectedError
from countersign.operations.impact.affected_workloads import can_fail_after_a_change
from countersign.operations.model.change import MAX_PLAN_BYTES
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_digest import plan_digest
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.safeguards import Safeguards
from countersign.text.untrusted import clip_before


def sealed(plan: Plan) -> Plan:
    """Return the plan with its digest and summary. Raises ``RejectedError`` if it is too large."""
    approved = plan.safeguards if plan.is_sequence else None
    digest = plan_digest(plan.steps, plan.revision, approved)
    summary = _with_hold_prefix(_summary(plan), plan.safeguards)
    return _within_size_limit(plan.model_copy(update={"digest": digest, "summary": summary}))


def _summary(plan: Plan) -> str:
    """Summarize a plan in one line, with its safeguards."""
    steps = plan.steps
    text, changing = "; ".join(step.summary for step in steps), sum(bool(s.changes) for s in steps)
    if plan.is_ordered:
        text = f"{len(steps)} steps: {text}"
    elif len(steps) > 1:
        count = f"{len(steps)}" if changing == len(steps) else f"{changing} of {len(steps)}"
        text = f"{count} objects: {text}"
    can_restore = any(step.rollback and not step.creates_job for step in steps)
    end = "; rolls back on failure" if can_restore and can_fail_after_a_change(plan) else ""
    return clip_before(text, end + plan.safeguards.checks_summary)


def _with_hold_prefix(summary: str, safeguards: Safeguards) -> str:
    """Prefix a plan's summary with the duration of its hold, if the plan has one."""
    if not safeguards.hold_seconds:
        return summary
    duration = format_duration(timedelta(seconds=safeguards.hold_seconds))
    # At the start, so that shortening the summary removes neither this nor what is at its end.
    text = f"With a hold of {duration}: {summary}"
    return text if len(text) <= VALUE_LIMIT else f"{text[: VALUE_LIMIT - 201]}…{text[-200:]}"


def _within_size_limit(plan: Plan) -> Plan:
    """Return the plan, without the full values of its changes if it is too large to store.

    Raises ``RejectedError`` if it is still too large.
    """
    shortened = plan.model_copy(update={"steps": tuple(map(_shortened, plan.steps))})
    for version in (plan, shortened):
        written = version.model_dump_json(by_alias=True, exclude_none=True)
        if len(written.encode()) <= MAX_PLAN_BYTES:
            return version
    message = "The plan is too large for one request. Split it into several requests."
    raise RejectedError("Invalid", message)


def _shortened(step: PlanStep) -> PlanStep:
    """Return a smaller copy of a step, without the full values of its changes."""
    dangers = tuple({(each.reason, each.variant): each for each in step.dangers or ()}.values())
    return step.model_copy(update={"all_changes": (), "dangers": dangers, "shown": None})
