"""Repeats the dry runs of an approved plan, to find out whether it needs a new approval."""

from datetime import datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Api, Cluster
from countersign.errors import RejectedError, StaleError
from countersign.lifecycle.planning.dry_runs.leftovers import leftovers_of
from countersign.lifecycle.planning.dry_runs.new_users import UsersOutsideUndo
from countersign.lifecycle.planning.dry_runs.stamped_requests import StampedRequests
from countersign.lifecycle.planning.effects.risks import Rater, Rating
from countersign.lifecycle.planning.rollback.rollback_plan import RollbackPlanner
from countersign.lifecycle.planning.steps.plan_builder import PlanBuilder
from countersign.operations.model.plan import Plan
from countersign.operations.model.risk import Risk

_RISK_IS_CURRENT = timedelta(minutes=1)
"""How long after planning the risk is not assessed again, which takes several requests."""


async def why_stale(
    cluster: Cluster,
    rater: Rater,
    earlier: StampedRequests,
    request: ApprovalRequest,
    plan: Plan,
    now: datetime,
) -> str | None:
    """Return why a plan needs a new approval, such as a higher risk; None if it does not.

    A fresh plan for one object keeps its risk, unless a safeguard was asked for. Raises
    ``ApiError``.
    """
    api = cluster.acting_as(request.service_account)
    why = await _why_undo_is_stale(api, plan) if request.spec.undoes else None
    if why := why or await _why_release_needs_name(api, request, plan):
        return why
    # During a step it would be too late to find out, if an earlier one has made its change.
    must_match = len(plan.steps) > 1 or plan.is_sequence
    is_fresh = now - plan.planned_at < _RISK_IS_CURRENT
    if request.status.risk_level is None or (is_fresh and not must_match):
        return None
    rollbacks = RollbackPlanner.of(cluster, request, plan.safeguards)
    builder = PlanBuilder(api, rollbacks, is_sequence=plan.is_sequence)
    try:
        for step in plan.steps:
            await builder.add_again(request, step, must_match=must_match)
        if not builder.drafts or (is_fresh and len(plan.steps) == 1 and plan.one_action):
            return None
        impact = await rater.impact(api, builder, is_verified=rollbacks.is_verified)
        rating = await rater.rate(request, builder, impact, earlier)
    except StaleError as error:
        return str(error)
    except RejectedError as error:
        # Otherwise, the execution meets the same error and reports it.
        return str(error) if must_match else None
    return _why_riskier(plan, request.status.risk_level, rating) or _new_deletion(plan, builder)


async def _why_release_needs_name(api: Api, request: ApprovalRequest, plan: Plan) -> str | None:
    """Another application with the same arguments may have been approved first."""
    try:
        await leftovers_of(api, request, (step.operation for step in plan.steps))
    except RejectedError as error:
        return str(error)
    return None


async def _why_undo_is_stale(api: Api, plan: Plan) -> str | None:
    users = UsersOutsideUndo(api, (step.operation for step in plan.steps))
    for step in plan.steps:
        if step.operation != step.operation.as_reverse():  # An earlier release has planned it.
            return f"Deleting {step.described} as planned would also delete its Secret."
        if why := await users.against(step.operation):
            return why
    return None


def _why_riskier(plan: Plan, planned: Risk, now: Rating) -> str | None:
    why = "; ".join(now.reasons)
    if plan.critical_for_reading_files and now.risk is Risk.CRITICAL and not now.only_reads_files:
        return f"The risk is now critical for another reason: {why}."
    if now.risk.rank > planned.rank:
        return f"The risk was {planned} when it was planned, and is {now.risk} now: {why}."
    return None


def _new_deletion(plan: Plan, builder: PlanBuilder) -> str | None:
    """Name data that the steps would now delete, although the plan does not list it."""
    named = {*step.deletes for step in plan.steps}
    # A deletion names its target, also in plans of earlier releases.
    named |= {step.described for step in plan.steps if step.is_deletion}
    deleted = (*draft.deletes for _, draft in builder.drafts)
    return next(
        (f"It would now also delete {name}." for name in deleted if name not in named), None
    )
