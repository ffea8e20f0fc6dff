"""Tells the causes of a release from what only accompanies them: its Jobs and its restarts.

The steps are those of ``shown_plan``.
"""

from enum import IntEnum, auto

from countersign.operations.impact.dangerous_changes import dangers_of_step
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.risk import Risk
from countersign.view.changes.fields import SETTINGS
from countersign.view.changes.rows import version_marks_of
from countersign.view.changes.shown import again, only_follows_config_maps


class Role(IntEnum):
    """What a step is for, in the order of a summary."""

    CAUSE = auto()
    JOB = auto()
    HOOK = auto()
    RESTART = auto()


def role_of(step: PlanStep, plan: Plan) -> Role:
    """Return the role of a step. The deletion that makes way for a Job has the role of that Job."""
    if step.target.kind != "Job":
        return Role.RESTART if _only_restarts(step, plan) else Role.CAUSE
    same = (other for other in plan.steps if other.target.identity == step.target.identity)
    created = [other for other in same if other.creates_job or again(other)]
    # Otherwise, an annotation would be enough to keep control of a node out of the title.
    if not created or any(map(_is_critical, created)):
        return Role.CAUSE
    return Role.HOOK if all(own.hook for own in created) else Role.JOB


def changes_setting(step: PlanStep) -> bool:
    """Whether a step changes the data or the variables of an object that exists."""
    is_edit = step.target.uid is not None and step.target.kind != "Job"
    return is_edit and any(change.path.is_within(*SETTINGS) for change in step.in_full)


def _only_restarts(step: PlanStep, plan: Plan) -> bool:
    if only_follows_config_maps(step, plan):
        return True
    if not step.changes_template or step.replaces_stuck_pods:
        return False
    marks = version_marks_of(step)
    return not step.operation.leaves_a_change or all(c.path in marks for c in step.in_full)


def _is_critical(step: PlanStep) -> bool:
    return any(danger.rule.at_least is Risk.CRITICAL for danger in dangers_of_step(step))
