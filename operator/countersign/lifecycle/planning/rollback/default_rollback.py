"""Decides whether a request that does not ask for a rollback gets one.

No one has chosen this rollback, so it must be complete, and going back must be known to be safe.
Restoring half of a plan, or the old version of a database, can cause an outage.
"""

from collections.abc import Iterator, Sequence

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.pod_spec import keeps_files, pod_spec_of
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.operations.impact.affected_workloads import (
    all_affected,
    can_fail_after_a_change,
    has_something_to_observe,
)
from countersign.operations.model.no_rollback import DETAIL_LIMIT, NoRollback, Obstacle
from countersign.operations.model.operation import Draft
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.reverse.outlook import steps_without_rollback
from countersign.schema.notices import Notice
from countersign.text.untrusted import clip


def obstacle_to_rollback(
    request: ApprovalRequest, plan: Plan, drafts: Sequence[Draft], warnings: Sequence[Notice]
) -> NoRollback | None:
    """Return the first reason against the default rollback; None if the plan shows none.

    ``warnings`` are those of the plan's rollback. So a plan without one can still pass, and is
    asked again once it has one.
    """
    return next(_obstacles(request, plan, drafts, warnings), None)


def stored_data_warnings(request: ApprovalRequest, drafts: Sequence[Drafted]) -> Iterator[Notice]:
    """Warn of a way back that the default rollback would not risk because of stored data."""
    for operation, draft in drafts:
        goes_back = request.spec.undoes or operation.restores_revision
        if goes_back and _changes_image_with_data(draft):
            text = "The present image may have upgraded stored data, which the old one cannot read."
            yield Notice.of("SideEffect", text, draft.target.key)


def _obstacles(
    request: ApprovalRequest, plan: Plan, drafts: Sequence[Draft], warnings: Sequence[Notice]
) -> Iterator[NoRollback]:
    if request.spec.undoes or any(step.operation.restores_revision for step in plan.steps):
        yield NoRollback(reason=Obstacle.UNDO)
    for index, (step, draft) in enumerate(zip(plan.steps, drafts, strict=True)):
        if step.stays_applied and (reason := _against_step(step, draft, plan.steps[index + 1 :])):
            yield NoRollback(reason=reason, step=index)
    if has_something_to_observe(plan) and not request.spec.verify.under(plan.safeguards).enabled:
        yield NoRollback(reason=Obstacle.NOT_VERIFIED)
    if not can_fail_after_a_change(plan):
        yield NoRollback(reason=Obstacle.NOTHING_WATCHED)
    if any(entry.unobserved for _, entry in all_affected(plan)):
        yield NoRollback(reason=Obstacle.UNOBSERVED)
    for warning in warnings:
        yield NoRollback(reason=Obstacle.INCOMPLETE, detail=clip(warning.text, DETAIL_LIMIT))
    yield from _lack_of_reverse(plan)


def _lack_of_reverse(plan: Plan) -> Iterator[NoRollback]:
    """Yield the steps that would outlast the rollback, or that it would have nothing to do."""
    # A removed password is saved only by a plan that has a rollback.
    gets_reverse = [] if plan.safeguards.rollback else [s for s in plan.steps if s.removes_password]
    for index in steps_without_rollback(plan):
        if not (plan.steps[index].is_test or plan.steps[index] in gets_reverse):
            yield NoRollback(reason=Obstacle.NO_REVERSE, step=index)
    if not (gets_reverse or any(step.undo and step.changes for step in plan.steps)):
        yield NoRollback(reason=Obstacle.NO_REVERSE)


def _against_step(step: PlanStep, draft: Draft, later: Sequence[PlanStep]) -> Obstacle | None:
    """Return why it is not known to be safe to roll back a plan with this step, if so."""
    is_deletion = step.is_deletion and not step.is_hook_job  # Running the Job is the reason.
    applies = {
        Obstacle.PROGRAM: step.runs_program,
        Obstacle.NODE: step.target.kind == "Node",
        Obstacle.DELETION: is_deletion or step.operation.removes_pod,
        Obstacle.CUSTOM_KIND: step.target.is_custom,
        Obstacle.STORED_DATA: _changes_image_with_data(draft),
        Obstacle.STOP: _leaves_stopped(step, later),
    }
    return next((reason for reason, holds in applies.items() if holds), None)


def _changes_image_with_data(draft: Draft) -> bool:
    """Whether a step gives another image to pods whose files outlast them."""
    specs = (pod_spec_of(version) for version in (draft.live, draft.after))
    has_data = any(keeps_files(draft.target.kind, spec) for spec in specs)
    return has_data and any(change.is_image for change in draft.changes)


def _leaves_stopped(step: PlanStep, later: Sequence[PlanStep]) -> bool:
    """Whether a step stops a workload or suspends a CronJob, and no later one reverses that."""
    same = [other for other in later if other.target.identity == step.target.identity]
    if step.scales_to_zero:
        return not any(other.scales_up for other in same)
    switches = [c.after for s in (step, *same) for c in s.in_full if c.path.matches("spec.suspend")]
    return step.target.kind == "CronJob" and switches[-1:] == ["true"]
