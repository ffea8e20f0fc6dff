"""Decides what happens next to a request."""

from __future__ import annotations

from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import SUSPENDED, ConditionType
from countersign.api.phase import Phase
from countersign.api.status import Approval, ApprovalMode
from countersign.policy.approval_policy import earliest
from countersign.policy.assessment import Assessment, PolicyContext, assess, own_deadline
from countersign.policy.decision import (
    Approve,
    Cancel,
    Deny,
    Done,
    Execute,
    Expire,
    FinishDryRun,
    MakePlan,
    PolicyDecision,
    Record,
    Reject,
    Wait,
)
from countersign.policy.requirement import Denial
from countersign.policy.requirements.exemptions import Repetition
from countersign.schema.models import format_seconds
from countersign.schema.resources import SIGNATURES_MISSING
from countersign.text.untrusted import clip

_CRD_OUTDATED = (
    "The API server dropped the plan from the status: the installed CRD is older than the "
    "operator. Apply the manifests of this version, then create a new request."
)


def decide(request: ApprovalRequest, context: PolicyContext, now: datetime) -> PolicyDecision:
    """Decide what to do next with a request."""
    if request.phase.terminal:
        return Record() if request.status.completed_on is None else Done()
    if request.phase is not Phase.PENDING:
        return Execute()
    if request.metadata.deletion_timestamp is not None:
        return Done()
    return _decide_pending(request, context, now)


def reconsider(
    request: ApprovalRequest, context: PolicyContext, now: datetime
) -> Wait | Deny | None:
    """Why an approved request must not begin now; None if it may.

    Policies may have become stricter since the approval.
    """
    plan = request.current_plan
    if plan is None:
        return Wait("NotPlanned", "There is no plan to execute.")
    found = assess(request, plan, context, now)
    if found.needs_new_plan:
        return Wait(
            "NotPlanned", "A policy now requires a rollback or a check that the plan lacks."
        )
    decision = _decide_planned(found, None)
    return None if isinstance(decision, Approve) else decision


def suspension(request: ApprovalRequest, context: PolicyContext, now: datetime) -> str | None:
    """Which policy keeps the next step of a request from starting; None if none does.

    Nothing else that policies require interrupts a request that has begun.
    """
    plan = request.status.plan
    blockers = assess(request, plan, context, now).blockers if plan is not None else ()
    return next(
        (clip(blocker.message) for blocker in blockers if blocker.reason == SUSPENDED), None
    )


def _decide_pending(
    request: ApprovalRequest, context: PolicyContext, now: datetime
) -> PolicyDecision:
    if request.spec.cancelled:
        return Cancel()
    plan = request.status.plan
    found = assess(request, plan, context, now) if plan is not None else None
    expires = found.expires_at if found is not None else own_deadline(request)
    if expires is not None and now >= expires:
        planned = found if request.current_plan is not None else None
        return Expire(at=expires, was_delayed=planned is not None and planned.approval is not None)
    if found is None or request.current_plan is None:
        return _decide_unplanned(request, now, expires)
    if request.spec.dry_run:
        return FinishDryRun()
    if found.needs_new_plan and not found.quorum.denials:
        return _plan_when_due(request, found.plan.revision + 1, now, expires)
    return _decide_planned(found, expires)


def _decide_unplanned(
    request: ApprovalRequest, now: datetime, expires: datetime | None
) -> Wait | Reject | MakePlan:
    planned = request.status.condition(ConditionType.PLANNED)
    if planned is not None and planned.status == "True":
        return Reject("SchemaOutdated", _CRD_OUTDATED)
    previous = request.status.plan
    return _plan_when_due(request, previous.revision + 1 if previous else 1, now, expires)


def _plan_when_due(
    request: ApprovalRequest, revision: int, now: datetime, expires: datetime | None
) -> Wait | MakePlan:
    retry_at = request.status.next_attempt_at
    if retry_at is not None and now < retry_at:
        planned = request.status.condition(ConditionType.PLANNED)
        reason, message = (planned.reason, planned.message) if planned else ("Retrying", "")
        return Wait(reason, message, earliest((retry_at, expires)))
    return MakePlan(revision=revision)


def _decide_planned(found: Assessment, expires: datetime | None) -> Wait | Deny | Approve:
    if found.quorum.denials:
        denial = found.quorum.denials[0]
        return Deny(denial.signer, denial.comment, assessment=found)
    if found.blockers:
        blocker = found.blockers[0]
        if isinstance(blocker, Denial):
            denials = [each for each in found.blockers if isinstance(each, Denial)]
            policies = ", ".join(dict.fromkeys(each.policy for each in denials))
            comment = " ".join(dict.fromkeys(each.comment for each in denials))
            return Deny(policies, comment, by_policy=True, assessment=found)
        return Wait(blocker.reason, blocker.message, expires, found)
    if found.approval is None:
        return _wait_for_approvers(found, expires)
    if found.delays:
        last = max(found.delays, key=lambda each: each.until)
        message = f"{described(found.approval)}; {last.message}.{_expiry_warning(found, expires)}"
        return Wait(last.reason, message, earliest((last.until, expires)), found)
    return Approve(found.approval, found)


def _wait_for_approvers(found: Assessment, expires: datetime | None) -> Wait:
    """Wait for signatures, or until all objections to automatic approval may have ended."""
    times = [each.until for each in found.objections if each.until is not None]
    retry_at = max(times) if len(times) == len(found.objections) else None
    message = f"{found.quorum.message} {found.ineffective_break_glass}".strip()
    message += delay_notice(found, expires)
    if retry_at is not None and retry_at <= found.now and found.context.trust is None:
        return Wait(SIGNATURES_MISSING, message, expires, found, needs_trust=True)
    repeated = isinstance(next(iter(found.objections), None), Repetition)
    if retry_at is not None or found.context.trust is not None or repeated:
        why = " ".join(each.message for each in found.objections)
        message = f"{message} Not approved automatically: {why}"
    return Wait(SIGNATURES_MISSING, message, earliest((retry_at, expires)), found)


def delay_notice(assessment: Assessment, expires: datetime | None) -> str:
    """Sentences to append if a freeze or the expiry would follow the approval; otherwise empty."""
    warning = _expiry_warning(assessment, expires)
    delays = [delay for delay in assessment.delays if warning or delay.block]
    if not delays:
        return ""
    last = max(delays, key=lambda delay: delay.until)
    return f" Once approved, it {last.message}.{warning}"


def _expiry_warning(found: Assessment, expires: datetime | None) -> str:
    """A sentence to append if the request expires before its delays end; otherwise empty."""
    if expires is None or all(each.until < expires for each in found.delays):
        return ""
    return (
        f" The request expires at {format_seconds(expires)} and will not run unless this wait "
        "ends earlier."
    )


def waits_for_approvers(decision: PolicyDecision) -> bool:
    """Whether only signatures are missing, whatever the trust is."""
    return (
        isinstance(decision, Wait)
        and decision.reason == SIGNATURES_MISSING
        and not decision.needs_trust
    )


def described(approval: Approval) -> str:
    """How a request was approved, for status messages."""
    match approval.mode:
        case ApprovalMode.SIGNATURES:
            return "Has the required approvals"
        case ApprovalMode.AUTOMATIC:
            return "Needs no approval"
        case ApprovalMode.BREAK_GLASS:
            return f"Break-glass by {', '.join(approval.signers)}"
