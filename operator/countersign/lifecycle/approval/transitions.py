"""Builds the next status of a request for each transition before its execution.

These functions are pure. ``stage.py`` chooses among them, and the reconciler writes the result.
"""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any, Literal

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import MAX_DENIALS, ApprovalRequestStatus, PolicyDenial
from countersign.api.conditions import DRY_RUN, NO_CHANGE, STALE, ConditionType
from countersign.api.events import EventDraft
from countersign.api.phase import Phase
from countersign.api.status import ApprovalMode, Approvers
from countersign.api.status_draft import StatusDraft
from countersign.api.timeline import with_event
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan import Plan
from countersign.operations.model.risk import Risk
from countersign.operations.model.target import Target
from countersign.operations.model.workloads import OF_RELEASES
from countersign.parsing.request_secrets import exposed_secret
from countersign.policy.assessment import Assessment, PolicyContext, assess
from countersign.policy.decide import delay_notice, objection_notice
from countersign.policy.decision import Approve, Cancel, Deny, Expire, FinishDryRun, Wait
from countersign.policy.facts import earlier_approvals
from countersign.policy.requirement import Denial
from countersign.policy.requirements.limits import flapping
from countersign.policy.requirements.quorum import Quorum
from countersign.schema.models import format_seconds
from countersign.schema.resources import DECIDING, SIGNATURES_MISSING
from countersign.text.suggestions import suggested
from countersign.text.untrusted import clip, clip_before
from countersign.timing import backoff

_ALONE = "alone"
_APPROVED_REASONS = {
    ApprovalMode.SIGNATURES: "QuorumReached",
    ApprovalMode.AUTOMATIC: "AutoApproved",
    ApprovalMode.BREAK_GLASS: "BreakGlass",
}
"""Reasons of the condition Approved."""
_WILL_BE_DELETED = "This request is deleted in ten minutes, unless a deployment tool manages it."
_NO_CHANGE_NOW = " Nothing would change now: cancel the request unless it is meant to run later."
_TARGET_LIMIT = 512
_PLANS_WITHOUT_DELAY = 3
_MAX_PLAN_DELAY = 3600.0
"""Seconds."""


@dataclass(frozen=True)
class Transition:
    """The result of reconciling once: a new status with its Events, or when to try again.

    Writing a status causes a watch event, so the request is then reconciled again in any case.
    ``automatic`` is True if a policy approves the request, or may do so later.
    """

    status: ApprovalRequestStatus | None = None
    events: tuple[EventDraft, ...] = ()
    requeue_at: datetime | None = None
    automatic: bool = False
    saved: ApprovalRequest | None = None
    """The latest version of the request, if the step itself has written one."""
    background_events: tuple[EventDraft, ...] = ()
    """Events that nothing waits for, because they are on the way to an execution."""


def event_draft(
    step: str, reason: str, status: ApprovalRequestStatus, *, well: bool = False
) -> EventDraft:
    """Return an Event that carries a status's message.

    ``step`` makes the Event's name unique. Its type is Normal if things went ``well``, and
    otherwise Warning.
    """
    type_: Literal["Normal", "Warning"] = "Normal" if well else "Warning"
    return EventDraft(step=step, type=type_, reason=reason, note=status.message or reason)


def planned_event(plan: Plan, risk: Risk, now: datetime) -> EventDraft:
    """Return the Event for a new plan. The risk comes first, because a long summary is cut."""
    note = f"Risk: {risk}. {plan.summary.removesuffix('.')}."
    return EventDraft(f"planned-{plan.revision}", "Normal", "Planned", note, time=now)


def approved_event(approve: Approve, status: ApprovalRequestStatus) -> EventDraft:
    """Return the Event for an approval, with the message of the status that records it."""
    mode, step = approve.approval.mode, f"approved-{approve.assessment.plan.revision}"
    reason = "Approved" if mode is ApprovalMode.SIGNATURES else _APPROVED_REASONS[mode]
    event = event_draft(step, reason, status, well=mode is not ApprovalMode.BREAK_GLASS)
    return replace(event, time=status.approved_at)


# --- Planning -------------------------------------------------------------------------------------


def planned(
    request: ApprovalRequest, plan: Plan, risk: Risk, context: PolicyContext, now: datetime
) -> ApprovalRequestStatus:
    """Return the status of a request with a new plan that can be approved."""
    draft = StatusDraft(request, now)
    assessment = assess(request, plan, context, now, risk)
    # Signatures are counted in the next step.
    quorum = Quorum(assessment.quorum.required, missing=assessment.quorum.missing)
    past = () if assessment.is_listed_command else tuple(earlier_approvals(context.past, request))
    targets = zip(assessment.facts.targets, plan.steps, strict=True)
    warning = plan.setback and plan.setback.summary
    if warning is None:
        changed = [target for target, step in targets if step.changes and not step.hook]
        warning = flapping(changed, past, now)
        plan = plan.model_copy(update={"flapping": warning})
    summary = f"{plan.summary}. {warning}" if warning else plan.summary
    reason = "Planned" if plan.changes_anything else NO_CHANGE
    draft.set(ConditionType.PLANNED, "True", reason, plan.summary)
    waits = (
        quorum.message + delay_notice(assessment) + objection_notice(assessment.against_commands)
    )
    draft.set(ConditionType.APPROVED, "False", SIGNATURES_MISSING, waits)
    if plan.revision == 1:
        draft.fields["timeline"] = with_event(
            draft.fields["timeline"],
            "propose",
            "success",
            "Proposed",
            request.spec.description,
            now=request.metadata.creation_timestamp,
            actor=request.spec.requested_by or "unknown",
            role="requester",
        )
    draft.add_event("plan", "warning" if warning else "success", "Planned", summary, role="planner")
    draft.fields |= _assessed_fields(assessment) | {
        "plan": plan,
        "undo": _complete_undo(plan),
        "operation": plan.type,
        "target": _target_column(*_changed_targets(plan)),
        "risk_level": risk,
        "required_signatures": quorum.required,
        "signed": quorum.signed,
        "next_attempt_at": None,
    }
    advice = "" if plan.changes_anything else _NO_CHANGE_NOW
    return draft.done(f"{summary.removesuffix('.')}.{advice} {waits}")


def _complete_undo(plan: Plan) -> Operation | None:
    """Return the undo of a plan with one step, unless it needs a copy that does not exist yet."""
    undo = plan.steps[0].undo if len(plan.steps) == 1 else None
    return None if undo is None or undo.values_from else undo


def deciding(planned: ApprovalRequest, plan: Plan, now: datetime) -> ApprovalRequestStatus:
    """Return the status of a newly planned request whose policies are still being evaluated."""
    draft = StatusDraft(planned, now)
    message = "Evaluating policies."
    draft.set(ConditionType.APPROVED, "False", DECIDING, message)
    return draft.done(f"{plan.summary}. {message}")


def rejected(
    request: ApprovalRequest, reason: str, message: str, operation: Operation | None, now: datetime
) -> ApprovalRequestStatus:
    """Return the failed status of a request that cannot be planned.

    ``operation`` is None if the action could not be parsed, or if there are several.
    """
    draft = StatusDraft(request, now)
    message = _marked_if_temporary(draft, message)
    if operation is not None:
        draft.fields["operation"] = operation.type
        draft.fields["target"] = _target_column(*operation.all_targets)
    draft.set(ConditionType.PLANNED, "False", reason, message)
    if request.phase is not Phase.PENDING:  # A copy that was restored with its status.
        draft.set(ConditionType.APPROVED, "False", reason, message)
    if reason == "Unparseable":
        draft.add_event("exec", "error", "Cannot parse the operation", message, role="planner")
    else:
        draft.add_event("plan", "error", "Cannot be planned", message, role="planner")
    draft.fields |= {"next_attempt_at": None, "undo": None}
    return draft.done(message)


def planning_later(
    request: ApprovalRequest,
    message: str,
    delay: timedelta,
    now: datetime,
    *,
    reason: str = "Retrying",
) -> ApprovalRequestStatus:
    """Return the status after a transient error in planning, which is retried after ``delay``."""
    draft = StatusDraft(request, now)
    text = f"Planning failed, retrying at {format_seconds(now + delay)}: {message}"
    draft.set(ConditionType.PLANNED, "Unknown", reason, text)
    draft.fields["next_attempt_at"] = now + delay
    return draft.done(text)


def _changed_targets(plan: Plan) -> list[Target]:
    """Return the targets that a plan changes, with workloads first; all if it changes none."""
    steps = [step for step in plan.steps if step.changes] or plan.steps
    targets = dict.fromkeys(step.operation.one for step in steps)
    return sorted(targets, key=lambda target: target.kind not in OF_RELEASES)


def _target_column(*targets: Target) -> str | None:
    """Name the targets for ``kubectl get``: ``Deployment/web``, or ``Deployment/web +2``."""
    if not targets:
        return None
    first, *others = targets
    return clip_before(first.short, f" +{len(others)}" if others else "", _TARGET_LIMIT)


# --- Deciding -------------------------------------------------------------------------------------


def waiting(
    request: ApprovalRequest, wait: Wait, now: datetime, approvers: Approvers | None = None
) -> ApprovalRequestStatus | None:
    """Return the status of a request that waits, such as for approvals; None if it is up to date.

    ``observedGeneration`` of the condition shows which signatures have been counted.
    """
    if wait.assessment is None:
        return None
    quorum = wait.assessment.quorum
    old = request.status.condition(ConditionType.APPROVED)
    fields = _assessed_fields(wait.assessment) | {"approvers": approvers}
    same = all(getattr(request.status, name) == value for name, value in fields.items())
    new_condition = (wait.reason, clip(wait.message), request.metadata.generation)
    if same and old and (old.reason, old.message, old.observed_generation) == new_condition:
        return None
    draft = StatusDraft(request, now)
    draft.set(ConditionType.APPROVED, "False", wait.reason, wait.message)
    signers = tuple(each.signer for each in quorum.approvals)
    is_news = quorum.signed != request.status.signed or _signers_changed(request, signers)
    if is_news and fields["signed"] != _ALONE:
        signed = f"Approvals {quorum.signed}"
        if signers:
            draft.add_event("sign", "success", signed, wait.message, actor=signers, role="signer")
        else:  # The last signature was withdrawn, or does not count anymore.
            draft.add_event("sign", "warning", "No approvals", wait.message, role="policy")
    draft.fields |= fields
    return draft.done(wait.message)


def _signers_changed(request: ApprovalRequest, signers: tuple[str, ...]) -> bool:
    """Whether the current approvers differ from those that the timeline last recorded.

    That can be so even if their number is the same. The audit export takes the time of each
    approval from the timeline.
    """
    for event in reversed(request.status.timeline):
        if event.type == "plan":
            return bool(signers)
        if event.type == "sign" and event.signers is not None:
            return set(event.signers) != set(signers)
        if event.type == "sign":  # It has no signers, or an operator up to 0.2.0 wrote it.
            return event.actor_role != "signer" and bool(signers)
    return False


def _signed(assessment: Assessment) -> str:
    """Return the value of ``status.signed``. A requester's own approval is not in the quorum."""
    approval = assessment.approval
    return _ALONE if approval is not None and approval.own_request else assessment.quorum.signed


def _assessed_fields(assessment: Assessment) -> dict[str, Any]:
    """Return the fields of the status that depend on the approvals and the policies."""
    return {
        "signed": _signed(assessment),
        "required_signatures": assessment.quorum.required,
        "missing_signatures": assessment.missing,
        "ignored_signatures": assessment.quorum.ignored,
        "signature_checks": assessment.request.status.signature_checks,
        "own_approval": assessment.emergency.own_approval,
        "blocks": assessment.blocks,
        "policies": assessment.references,
        "approvers": None,
        "expires_at": assessment.expires_at,
        "lifetime": assessment.expiry.lifetime,
        "policy_groups": assessment.named_groups,
        "quorum_reached_at": assessment.expiry.quorum_reached_at,
        "expires_before_start": assessment.expires_before_start or None,
    }


def approved(request: ApprovalRequest, approve: Approve, now: datetime) -> ApprovalRequestStatus:
    """Return the status of an approved request. The replica that writes it executes the request."""
    draft = StatusDraft(request, now)
    approval = approve.approval
    signers = ", ".join(approval.signers)
    changes = approve.policy_changes
    match approval.mode:
        case ApprovalMode.SIGNATURES:
            message = f"Approved by {signers}. {changes}".strip()
            draft.add_event(
                "sign", "success", "Approved", message, actor=approval.signers, role="signer"
            )
        case ApprovalMode.AUTOMATIC:
            message = f"Approved automatically ({approval.reason}). {changes}".strip()
            why = f"{approval.reason}. {changes}".strip()
            draft.add_event("decide", "success", "Approved automatically", why, role="policy")
        case ApprovalMode.BREAK_GLASS:
            message = f"Approved with break-glass by {signers}: {approval.reason}"
            if approval.own_request:
                message = f"Proposed and approved by {signers} alone: {approval.reason}"
            draft.add_event(
                "sign",
                "warning",
                "Emergency approval",
                message,
                actor=approval.signers,
                role="signer",
            )
    draft.set(ConditionType.APPROVED, "True", _APPROVED_REASONS[approval.mode], message)
    draft.fields |= {"approved_at": now, "approval": approval, "next_attempt_at": None}
    draft.fields |= _assessed_fields(approve.assessment)
    draft.fields["own_approval"] = None
    if approval.mode is ApprovalMode.AUTOMATIC:
        draft.fields["signed"] = "automatic"
    return draft.done(message)


def ended_unapproved(
    request: ApprovalRequest, decision: Deny | Expire | Cancel | FinishDryRun, now: datetime
) -> ApprovalRequestStatus:
    """Return the final status of a request that is denied, expired, canceled or a dry run."""
    draft = StatusDraft(request, now)
    actor: dict[str, Any] = {}
    match decision:
        case Deny(by=by, comment=comment, by_policy=by_policy):
            who = f"policy {by}" if by_policy else by
            reason, message = "Denied", f"Denied by {who}" + (f": {comment}" if comment else ".")
            actor = (
                {"actor": by, "role": "policy"} if by_policy else {"actor": (by,), "role": "signer"}
            )
            if decision.assessment is not None:
                draft.fields["signed"] = decision.assessment.quorum.signed
                draft.fields["policies"] = decision.assessment.references
                draft.fields["denials"] = _denials(decision.assessment) if by_policy else ()
        case Expire(at=at, was_delayed=True):
            reason = "Expired"
            message = (
                f"Expired at {format_seconds(at)}. No approval was missing, but the request could "
                "not start in time. Create a new request."
            )
        case Expire(at=at):
            reason = "Expired"
            message = f"Not approved before {format_seconds(at)}; create a new request."
        case Cancel():
            spec = request.spec
            reason, message = "Cancelled", f"{spec.cancellation}; nothing was done."
            if spec.cancelled_by:
                role = "requester" if spec.cancelled_by == spec.requested_by else "signer"
                actor = {"actor": spec.cancelled_by, "role": role}
        case FinishDryRun():
            reason, message = DRY_RUN, "Planned only (spec.dryRun); nothing was done."
    draft.set(ConditionType.APPROVED, "False", reason, message)
    draft.add_event("decide", "success", reason, message, **actor)
    draft.fields |= _cleared_approval_fields() | {"undo": None}
    return draft.done(_marked_if_temporary(draft, message))


def _marked_if_temporary(draft: StatusDraft, message: str) -> str:
    """Mark a request that has run nothing for deletion, if it does harm by staying.

    Returns the message with which it ends.
    """
    request = draft.request
    # A copy from a backup may be the only record of a request that has run.
    if request.status.plan is None and not request.is_copy and exposed_secret(request):
        draft.fields["temporary"] = "Password"
        return f"{message} {_WILL_BE_DELETED}"
    draft.fields["temporary"] = "DryRun" if request.spec.dry_run else None
    return message


def stale(request: ApprovalRequest, message: str, now: datetime) -> ApprovalRequestStatus:
    """Return the status of a request whose target has changed: it needs a new plan and approval.

    If that happens often, planning backs off. A webhook that writes the time into the target would
    otherwise cause an endless loop for automatically approved requests.
    """
    draft = StatusDraft(request, now)
    text = (
        f"{message} The operator tries to plan it again. That needs new approvals, unless only a "
        "rollback has changed the target."
    )
    delay = _plan_delay(request.status.plan)
    if delay:
        text += f" That starts at {format_seconds(now + delay)}."
    draft.set(ConditionType.PLANNED, "False", STALE, text)
    draft.set(ConditionType.APPROVED, "False", STALE, text)
    draft.drop(ConditionType.EXECUTED)
    draft.add_event("plan", "warning", "Plan is stale", text, role="planner")
    draft.fields |= _cleared_approval_fields() | {"attempts": ()}
    draft.fields["next_attempt_at"] = now + delay if delay else None
    return draft.done(text)


def _plan_delay(plan: Plan | None) -> timedelta:
    """Return how long to wait before a stale plan is replaced.

    The first three plans are replaced immediately. Then the delay grows from 30 seconds to 1 hour.
    """
    if plan is None or plan.revision <= _PLANS_WITHOUT_DELAY:
        return timedelta()
    delayed = plan.revision - _PLANS_WITHOUT_DELAY
    return timedelta(seconds=backoff.delay(delayed, longest=_MAX_PLAN_DELAY))


def set_by_hand(request: ApprovalRequest, now: datetime) -> ApprovalRequestStatus:
    """Return the status that resets a request to Pending after another client set Approved."""
    draft = StatusDraft(request, now)
    name = request.metadata
    approve = suggested(f"approve {name.name} -n {name.namespace}")
    text = f"Setting status.phase does not approve a request. To approve it, run: {approve}"
    draft.set(ConditionType.APPROVED, "False", DECIDING, text)
    draft.add_event("decide", "warning", "Not approved", text, role="policy")
    return draft.done(text)


def held_back(
    request: ApprovalRequest, decision: Wait | Deny, now: datetime
) -> ApprovalRequestStatus:
    """Return the status that sends an approved request back to Pending.

    This happens if policies have become stricter before the request started. Its signatures stay.
    """
    draft = StatusDraft(request, now)
    if isinstance(decision, Wait):
        reason, message = decision.reason, decision.message
    else:
        reason, message = "PolicyChanged", f"Denied by {decision.by}."
    draft.set(ConditionType.APPROVED, "False", reason, message)
    text = f"The request was approved, but has not started: {message}"
    draft.add_event("decide", "warning", "Held back", text, role="policy")
    draft.fields |= _cleared_approval_fields()
    if decision.assessment is not None:
        draft.fields |= _assessed_fields(decision.assessment)
    return draft.done(message)


def _denials(assessment: Assessment) -> tuple[PolicyDenial, ...]:
    """Return the reasons why policies deny a request, for ``status.denials``."""
    entries = (blocker.entry for blocker in assessment.blockers if isinstance(blocker, Denial))
    return tuple(entries)[:MAX_DENIALS]


def _cleared_approval_fields() -> dict[str, Any]:
    """Return the status fields that describe an approval or the wait for one, all emptied."""
    return {
        "missing_signatures": (),
        "approvers": None,
        "own_approval": None,
        "approved_at": None,
        "progress": None,
        "workloads": (),
        "approval": None,
        "next_attempt_at": None,
    }
