"""The objects whose change only the report of another controller can judge."""

from countersign.operations.flux import FLUX_KINDS
from countersign.operations.model.change import touches
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.objects.backends import ROUTES

AUTOSCALER = "HorizontalPodAutoscaler"
ROLLOUT, APPLICATION = "Rollout.argoproj.io", "Application.argoproj.io"
_SWITCHES = ("spec.suspend", "spec.paused", "status.abort")


def needs_report(step: PlanStep) -> bool:
    """Whether a step is on an autoscaler, or on an object of Argo or Flux, and needs evidence."""
    kind = step.operation.one.group_kind
    if kind not in (AUTOSCALER, ROLLOUT, APPLICATION, *FLUX_KINDS) or step.is_deletion:
        return False
    if not step.changes:  # A pipeline that applies a failed release again must not pass.
        return step.operation.is_free_form and kind != AUTOSCALER
    return step.operation.starts_sync or _gives_work(step)


def only_reports_failure(step: PlanStep) -> bool:
    """Whether a step needs a report, and succeeds even if its controller fails.

    A step on a Flux object fails with it, because its verification waits for the condition Ready.
    """
    return needs_report(step) and step.operation.one.group_kind not in FLUX_KINDS


def can_have_report(step: PlanStep) -> bool:
    """Whether a step needs a report, or changes an object that can show a fault afterward."""
    can_show_fault = step.target.is_custom or step.operation.one.group_kind in ("CronJob", *ROUTES)
    is_change = not (step.is_deletion or step.starts_job) and _gives_work(step)
    return needs_report(step) or (can_show_fault and is_change)


def is_meant_to_stay(step: PlanStep) -> bool:
    """Whether it would be bad news that a step's object is being deleted."""
    is_short_lived = step.operation.one.group_kind in ("Pod", "Job")
    releases_it = touches(step.in_full, "metadata.finalizers")
    return step.operation.writes_fields and not (is_short_lived or releases_it)


def reports_its_health(step: PlanStep) -> bool:
    """Whether a controller may report on a step's object even if the step does not change it."""
    return step.target.kind == "CronJob" or step.target.is_custom


def _gives_work(step: PlanStep) -> bool:
    """Whether a step changes something that the controller of its target has to bring about."""
    changes = [change for change in step.in_full if change.before != change.after]
    content = [change for change in changes if not change.is_metadata]
    # An abort or a suspension is meant to stop the controller.
    return not all(change.path.matches(*_SWITCHES) and change.after == "true" for change in content)
