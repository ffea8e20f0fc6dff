"""Decides what happens next to a request: plan, wait, approve, deny, expire or execute.

These functions are pure. ``lifecycle/approval/stage.py`` carries out the decisions on pending
requests.
"""

from collections.abc import Sequence
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import SUSPENDED, ConditionType
from countersign.api.phase import Phase
from countersign.api.status import Approval, ApprovalMode
from countersign.policy.approval_policy import earliest
from countersign.policy.assessment import Assessment, PolicyContext, assess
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
from countersign.policy.expiry import own_deadline
from countersign.policy.requirement import Denial
from countersign.policy.requirements.exemptions import FromHistory, Objection
from countersign.schema.models import format_seconds
from countersign.schema.resources import SIGNATURES_MISSING
from countersign.text.untrusted import clip

_CRD_OUTDATED = (
    "The API server dropped the plan from the status: the installed CRD is older than the "
    "operator. Apply the manifests of this version, then create a new request."
)


def decide(request: ApprovalRequest, context: PolicyContext, now: datetime) -> PolicyDecision:
    """Choose the next transition of a request from its phase, its approvals and the policies."""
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
    """Decide again on an approved request, because policies may have become stricter.

    Returns None if the execution may begin, and otherwise the decision to wait or to deny.
    """
    plan = request.current_plan
    if plan is None:
        return Wait("NotPlanned", "There is no plan to execute.")
    assessment = assess(request, plan, context, now)
    if assessment.needs_new_plan:
        return Wait(
            "NotPlanned", "A policy now requires a rollback or a check that the plan lacks."
        )
    decision = _decide_planned(assessment, None)
    return None if isinstance(decision, Approve) else decision


def suspension(request: ApprovalRequest, context: PolicyContext, now: datetime) -> str | None:
    """Return the message of a policy that suspends the request; None if none does.

    Other requirements of policies no longer apply once a request has begun.
    """
    plan = request.status.plan
    blockers = assess(request, plan, context, now).blockers if plan is not None else ()
    return next(
        (clip(blocker.message) for blocker in blockers if blocker.reason == SUSPENDED), None
    )


def _decide_pending(
    request: ApprovalRequest, context: PolicyContext, now: datetime
) -> PolicyDecision:
    """Decide on a pending request: cancel it, expire it, plan it, or judge its approvals."""
    if request.spec.cancelled:
        return Cancel()
    plan = request.status.plan
    assessment = assess(request, plan, context, now) if plan is not None else None
    expires = assessment.expires_at if assessment is not None else own_deadline(request)
    if expires is not None and now >= expires:
        planned = assessment if request.current_plan is not None else None
        return Expire(at=expires, was_delayed=planned is not None and planned.approval is not None)
    if assessment is None or request.current_plan is None:
        return _decide_unplanned(request, now, expires)
    if request.spec.dry_run:
        return FinishDryRun()
    if assessment.needs_new_plan and not assessment.quorum.denials:
        return _plan_when_due(request, assessment.plan.revision + 1, now, expires)
    return _decide_planned(assessment, expires)


def _decide_unplanned(
    request: ApprovalRequest, now: datetime, expires: datetime | None
) -> Wait | Reject | MakePlan:
    """Decide on a request that has no current plan: normally, make the next revision.

    If the condition Planned is True although the plan is missing, the installed CRD is outdated,
    and the request is rejected.
    """
    planned = request.status.condition(ConditionType.PLANNED)
    if planned is not None and planned.status == "True":
        return Reject("SchemaOutdated", _CRD_OUTDATED)
    previous = request.status.plan
    return _plan_when_due(request, previous.revision + 1 if previous else 1, now, expires)


def _plan_when_due(
    request: ApprovalRequest, revision: int, now: datetime, expires: datetime | None
) -> Wait | MakePlan:
    """Return the decision to plan now, or to wait if ``status.nextAttemptAt`` is still ahead."""
    retry_at = request.status.next_attempt_at
    if retry_at is not None and now < retry_at:
        planned = request.status.condition(ConditionType.PLANNED)
        reason, message = (planned.reason, planned.message) if planned else ("Retrying", "")
        return Wait(reason, message, earliest((retry_at, expires)))
    return MakePlan(revision=revision)


def _decide_planned(assessment: Assessment, expires: datetime | None) -> Wait | Deny | Approve:
    """Decide whether a request with a current plan is denied, has to wait, or is approved.

    Denials and blockers come first, then missing approvals, then delays such as freeze windows.
    """
    if assessment.quorum.denials:
        denial = assessment.quorum.denials[0]
        return Deny(denial.signer, denial.comment, assessment=assessment)
    if assessment.blockers:
        blocker = assessment.blockers[0]
        if isinstance(blocker, Denial):
            denials = [other for other in assessment.blockers if isinstance(other, Denial)]
            policies = ", ".join(dict.fromkeys(each.policy for each in denials))
            comment = " ".join(dict.fromkeys(each.comment for each in denials))
            return Deny(policies, comment, by_policy=True, assessment=assessment)
        return Wait(blocker.reason, blocker.message, expires, assessment)
    if assessment.approval is None:
        return _wait_for_approvers(assessment, expires)
    if assessment.delays:
        last = max(assessment.delays, key=lambda each: each.until)
        warning = _expiry_warning(assessment)
        longest = max((last, *assessment.freezes), key=lambda each: each.until)
        message = f"{described(assessment.approval)}; {longest.message}.{warning}"
        return Wait(last.reason, message, earliest((last.until, expires)), assessment)
    return Approve(assessment.approval, assessment)


def _wait_for_approvers(assessment: Assessment, expires: datetime | None) -> Wait:
    """Return the decision to wait for approvers, with a message on what is missing.

    If an automatic approval may become possible later, the decision includes the time to check
    again. If it depends on a trust score that has not been looked up, the decision asks for that.
    """
    times = [each.until for each in assessment.objections if each.until is not None]
    retry_at = max(times) if len(times) == len(assessment.objections) else None
    quorum = assessment.quorum
    message = f"{quorum.message} {assessment.emergency.why_ineffective(quorum.approvals)}".strip()
    message += delay_notice(assessment)
    if retry_at is not None and retry_at <= assessment.now and assessment.context.trust is None:
        return Wait(SIGNATURES_MISSING, message, expires, assessment, needs_trust=True)
    is_from_history = isinstance(next(iter(assessment.objections), None), FromHistory)
    is_unexpected = is_from_history or assessment.against_commands
    if retry_at is not None or assessment.context.trust is not None or is_unexpected:
        message += objection_notice(assessment.objections)
    return Wait(SIGNATURES_MISSING, message, earliest((retry_at, expires)), assessment)


def objection_notice(objections: Sequence[Objection]) -> str:
    """Return the sentences on why a request is not approved automatically; empty without any."""
    why = " ".join(objection.message for objection in objections)
    return why and f" Not approved automatically: {why}"


def delay_notice(assessment: Assessment) -> str:
    """Return a sentence that warns approvers if the request would not run right away.

    The causes are a freeze or a time window, or a delay that lasts until the request has expired.
    Without such a cause, the result is empty.
    """
    warning = _expiry_warning(assessment)
    delays = [delay for delay in assessment.delays if warning or delay.block]
    if not delays:
        return ""
    last = max((*delays, *assessment.freezes), key=lambda delay: delay.until)
    return f" Once approved, it {last.message}.{warning}"


def _expiry_warning(assessment: Assessment) -> str:
    """Return a warning if the request expires before its delays end; otherwise empty."""
    expires = assessment.expiry.once_approved
    if expires is None or not assessment.expires_before_start:
        return ""
    return (
        f" The request expires at {format_seconds(expires)} and will not run unless this wait "
        "ends earlier."
    )


def waits_for_approvers(decision: PolicyDecision) -> bool:
    """Whether a decision means that the request waits for nothing but manual approval."""
    return (
        isinstance(decision, Wait)
        and decision.reason == SIGNATURES_MISSING
        and not decision.needs_trust
    )


def described(approval: Approval) -> str:
    """Describe how a request was approved, for status messages."""
    match approval.mode:
        case ApprovalMode.SIGNATURES:
            return "Has the required approvals"
        case ApprovalMode.AUTOMATIC:
            return "Needs no approval"
        case ApprovalMode.BREAK_GLASS:
            return f"Break-glass by {', '.join(approval.signers)}"
