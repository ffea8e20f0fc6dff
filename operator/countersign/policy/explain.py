"""Explains which signatures a request needs, and what else it waits for."""

from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import Literal

from pydantic import Field

from countersign.api.approval_request import ApprovalRequest
from countersign.api.duration import format_duration
from countersign.api.phase import Phase
from countersign.api.signature import Signature
from countersign.api.status import Approvers, IgnoredSignature, MissingSignatures
from countersign.operations.model.risk import Risk
from countersign.operations.model.safeguards import Safeguards
from countersign.policy.approval_policy import earliest
from countersign.policy.assessment import Assessment, PolicyContext, assess
from countersign.policy.decide import decide, described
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
from countersign.policy.requirement import Blocker
from countersign.policy.requirements.freeze_windows import freeze_delay
from countersign.policy.requirements.restrictions import stop_blocker
from countersign.schema.models import Model, Time
from countersign.text.suggestions import suggested


class AppliedPolicy(Model):
    """A policy that matches the request."""

    name: str
    digest: str
    problem: str | None = Field(default=None, description="Why the policy is invalid, if it is.")


class Rights(Model):
    """The RBAC permission that signers need."""

    verb: Literal["approve"] = "approve"
    resource: Literal["approvalrequests"] = "approvalrequests"
    subresource: Risk
    namespace: str


class Explanation(Model):
    """What a request waits for."""

    request: str
    phase: Phase
    next_step: str = Field(description="What happens next, in one word.")
    message: str = Field(description="What happens next, as a sentence.")
    policies: tuple[AppliedPolicy, ...] = ()
    risk: Risk | None = None
    signed: str | None = Field(default=None, description="1/2.")
    signers: tuple[str, ...] = ()
    met: tuple[str, ...] = Field(default=(), description="Requirements that are met.")
    missing: tuple[MissingSignatures, ...] = ()
    approvers: Approvers | None = Field(
        default=None, description="Who can give the missing approvals, if known."
    )
    ignored: tuple[IgnoredSignature, ...] = ()
    obstructions: tuple[Blocker, ...] = Field(
        default=(), description="What blocks the request, other than missing approvals."
    )
    rights: Rights | None = None
    comment_required: bool = Field(default=False, alias="commentDemanded")
    signatures_need: tuple[str, ...] = Field(
        default=(), description="Conditions that an approval must meet to count."
    )
    not_automatic: tuple[str, ...] = Field(
        default=(), description="Why no policy approves it automatically."
    )
    break_glass_groups: tuple[str, ...] = Field(
        default=(), description="Groups whose members can give a break-glass approval."
    )
    safeguards: tuple[str, ...] = Field(
        default=(), description="The rollback and the checks that an approval covers."
    )
    expires_at: Time | None = None
    freeze_starts: Time | None = Field(
        default=None, description="When a freeze window begins that will delay it."
    )
    next_change: Time | None = Field(
        default=None, description="When the decision changes without user action, if ever."
    )


def explain(request: ApprovalRequest, context: PolicyContext, now: datetime) -> Explanation:
    """Explain what a request waits for.

    Cooldowns and rate limits are only considered if ``context`` contains earlier approvals, and
    trust only if it contains that.
    """
    step, message = _next_step(decide(request, context, now))
    approval = request.status.approval
    base = Explanation(
        request=request.key,
        phase=request.phase,
        next_step=step,
        message=request.status.message or "" if request.phase.terminal else message,
        risk=request.status.risk_level,
        policies=recorded_policies(request),
        signed=request.status.signed,
        signers=approval.signers if approval else (),
    )
    plan = request.current_plan
    if request.phase is not Phase.PENDING or plan is None:
        return base
    return base.model_copy(update=_requirements(assess(request, plan, context, now)))


def recorded_policies(request: ApprovalRequest) -> tuple[AppliedPolicy, ...]:
    """The policies in the status of a request."""
    return tuple(
        AppliedPolicy(name=each.name, digest=each.digest) for each in request.status.policies
    )


def recorded_obstructions(request: ApprovalRequest) -> tuple[Blocker, ...]:
    """The emergency stops and freeze windows in the status of a request."""
    return tuple(
        freeze_delay(block, block.until) if block.window and block.until else stop_blocker(block)
        for block in request.blocks
        if not (block.overridden or block.upcoming)
    )


def _requirements(found: Assessment) -> dict[str, object]:
    """Return the fields of an ``Explanation`` that can be known only once a request has a plan."""
    problems = {each.name: each.problem for each in found.policies}
    automatic = found.against_commands or any(map(found.exempts, found.policies))
    quorum, has_rollback = found.quorum, found.plan.has_rollback or found.needs_new_plan
    next_starts = [each.require.next_start(found.now) for each in found.policies]
    retries = [each.until for each in found.objections]
    moments = (*(each.until for each in found.delays), *retries, *next_starts, found.expires_at)
    return {
        "policies": tuple(
            AppliedPolicy(name=each.name, digest=each.digest, problem=problems.get(each.name))
            for each in found.references
        ),
        "signed": quorum.signed,
        "signers": tuple(each.signer for each in quorum.approvals),
        "met": _met(found),
        "missing": found.missing,
        "approvers": found.request.status.approvers,
        "ignored": quorum.ignored,
        "obstructions": (*found.blockers, *found.delays),
        "rights": Rights(subresource=found.facts.risk, namespace=found.request.metadata.namespace),
        "comment_required": any(each.require.comment for each in found.policies),
        "signatures_need": _signatures_need(found),
        "not_automatic": tuple(each.message for each in found.objections) if automatic else (),
        "break_glass_groups": found.emergency.groups,
        "safeguards": tuple(described_safeguards(found.safeguards, has_rollback=has_rollback)),
        "expires_at": found.expires_at,
        "freeze_starts": earliest(next_starts),
        "next_change": earliest(each for each in moments if each and each > found.now),
    }


def described_safeguards(safeguards: Safeguards, *, has_rollback: bool) -> Iterator[str]:
    """The rollback and each check, in a few words each."""
    if safeguards.rollback or safeguards.observe_seconds:
        period = format_duration(timedelta(seconds=safeguards.observe_seconds or 0))
        observation = f"an observation period of {period}"
        yield (
            f"a rollback on failure, with {observation}"
            if safeguards.rollback and has_rollback
            else observation
        )
    for each in safeguards.checks:
        duration = format_duration(timedelta(seconds=each.duration_seconds))
        yield f"check {each.label}: {each.threshold} for {duration}"
    for url_check in safeguards.url_checks:
        yield f"check {url_check.name}: {url_check.address} must answer no worse than before"


def _met(found: Assessment) -> tuple[str, ...]:
    """Describe each requirement that is met: signatures, thresholds, description and links."""
    missing = {(each.policy, each.what) for each in found.quorum.missing}
    thresholds = [
        f"{each.what} of policy {policy.name}"
        for policy in found.policies
        for each in policy.require.missing(policy.name, ())
        if each.policy and (each.policy, each.what) not in missing
    ]
    enough = [] if found.quorum.to_come else [f"{found.quorum.signed} signatures"]
    provided = [
        f"{what} for policy {policy.name}"
        for policy in found.policies
        for what in policy.require.provided(found.request.spec)
    ]
    return (*enough, *thresholds, *provided)


def _signatures_need(found: Assessment) -> tuple[str, ...]:
    """Why a signature without comment and digest would not count."""
    policies = (*found.policies, *([found.built_in] if found.built_in else []))
    empty = Signature(signer="anybody")
    reasons = (
        requirement.rejects(empty) for each in policies for requirement in each.require.requirements
    )
    return tuple(dict.fromkeys(why for why in reasons if why is not None))


_STEPS: dict[type[PolicyDecision], tuple[str, str]] = {
    Expire: ("Expire", "The request has reached its expiry time."),
    Cancel: ("Cancel", "The request was canceled."),
    MakePlan: ("Plan", "The request has no plan yet. The required approvals depend on the plan."),
    FinishDryRun: ("FinishDryRun", "The request is a dry run, and its plan is ready."),
    Execute: ("Execute", "The request is approved and in progress."),
    Record: ("Done", "The request has finished."),
    Done: ("Done", "The request has finished."),
}


def _next_step(decision: PolicyDecision) -> tuple[str, str]:
    """Return a policy decision as a reason, such as ``Approve``, and a message that explains it."""
    match decision:
        case Wait(reason=reason, message=message) | Reject(reason=reason, message=message):
            return reason, message
        case Approve(approval=approval):
            how = described(approval)
            status = suggested("status", for_anyone=True)
            return "Approve", f"{how}. If it stays pending, run: {status}."
        case Deny(by=by, comment=comment, by_policy=by_policy):
            who = f"policy {by}" if by_policy else by
            return "Deny", f"It is denied by {who}" + (f": {comment}" if comment else ".")
        case _:
            return _STEPS[type(decision)]
