"""Automatic approval, an exemption from the quorum.

All policies that require signatures have to allow it.
"""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal

from pydantic import Field

from countersign.api.approval_request import ApprovalRequest
from countersign.api.duration import Duration
from countersign.api.signature import CheckResult
from countersign.operations.model.plan import Plan
from countersign.operations.model.risk import Risk
from countersign.policy.facts import PastApproval, RequestFacts, earlier_approvals
from countersign.policy.match import ActionMatch
from countersign.policy.requirement import MAX_HISTORY, Requirement, Review
from countersign.policy.requirements.limits import below_rate_at
from countersign.policy.requirements.time_windows import TimeWindow, in_zone
from countersign.schema.models import format_seconds, schema

_HOUR = timedelta(hours=1)
_COMPARE_AGAIN = timedelta(seconds=30)
_NOT_LOOKED_UP = (
    "trust is not available here; the operator looks it up when all other conditions are met, "
    "and reports the result in the request's message"
)


class AutoApproveConditions(ActionMatch):
    """The conditions for automatic approval."""

    risk_at_most: Literal[Risk.LOW, Risk.MEDIUM, Risk.HIGH] = Field(
        description="Highest effective risk that is approved automatically: low, medium or "
        "high. Critical risk always requires manual approval."
    )
    confidence_at_least: float | None = Field(
        default=None,
        description="Minimum spec.confidence. If set, requests without a confidence are not "
        "approved automatically. If unset, confidence is ignored.",
        ge=0,
        le=1,
    )
    trust_at_least: float | None = Field(
        default=None,
        description="Minimum trust, from 0 to 1, in the approved Playbook that the request "
        "follows or, if it names none, in the operation on its targets. Trust is a lower "
        "bound of the success rate, in which older executions count less "
        "(docs/concepts/trust.md). If trust is unknown, manual approval is required.",
        ge=0,
        le=1,
    )
    hold_at_most: Duration | None = Field(
        default=None,
        description="The longest spec.hold that is approved automatically, for example 1h. If "
        "unset, a request with a hold requires manual approval.",
    )
    limit_per_hour: int | None = Field(
        default=None,
        description="Maximum number of automatic approvals per hour among the requests that "
        "the policy matches. A request counts once for each object that it changes. Further "
        "requests require manual approval.",
        ge=1,
        le=1000,
    )
    during: tuple[TimeWindow, ...] = Field(
        default=(),
        description="Time windows in which requests are approved automatically. At other "
        "times, manual approval is required. If unset, there is no restriction.",
        min_length=1,
        max_length=16,
        json_schema_extra=schema(list_type="map", list_map_keys=["name"]),
    )


@dataclass(frozen=True)
class Objection:
    """Why a request is not approved automatically, and when that may change.

    If ``until`` is the present time, the trust has to be read first.
    """

    message: str
    until: datetime | None = None


class FromHistory(Objection):
    """An objection despite the policies, because of what other requests have done."""


class NotCompared(FromHistory):
    """The plan could not be compared with other requests. A new plan may be."""


class AutoApprove(Requirement):
    """Approves harmless requests automatically."""

    auto_approve: AutoApproveConditions | None = Field(
        default=None, description="Conditions for automatic approval. Disabled if unset."
    )

    def objections(self, review: Review) -> Iterator[Objection]:
        if (wanted := self.auto_approve) is None:
            yield Objection("it requires approval and has no autoApprove")
            return
        if not all(map(wanted.matches_action, review.facts.at_overall_risk)):
            yield Objection("its autoApprove is for other operations or requesters")
        yield from against_copies(review.request)
        risk = review.facts.risk
        if risk.rank > wanted.risk_at_most.rank:
            yield Objection(f"the risk is {risk}, more than {wanted.risk_at_most}")
        if wanted.confidence_at_least is not None:
            yield from _doubts(review.request.spec.confidence, wanted.confidence_at_least)
        if wanted.limit_per_hour is not None:
            yield from _limit_reached(review, wanted.limit_per_hour)
        if wanted.during:
            yield from _outside(wanted.during, review.now)
        if wanted.trust_at_least is not None:
            if review.trust is None:
                yield Objection(_NOT_LOOKED_UP, review.now)
            elif (why := review.trust.objection(wanted.trust_at_least)) is not None:
                yield Objection(why, review.trust.retry_at)

    def history(self, age: timedelta = MAX_HISTORY) -> timedelta:
        if self.auto_approve is None:
            return timedelta()
        return max(min(age, MAX_HISTORY), _HOUR)


def against_copies(request: ApprovalRequest) -> Iterator[Objection]:
    """Why it is uncertain that the requester proposed this particular request."""
    submitter, metadata = request.spec.submitted_by, request.metadata
    if submitter is not None:
        yield Objection(f"it was submitted by {submitter}, perhaps from a backup")
    elif metadata.is_copy:
        yield Objection("it is a copy of an earlier request, perhaps from a backup")


def _doubts(confidence: float | None, least: float) -> Iterator[Objection]:
    if confidence is None:
        yield Objection(f"the request has no confidence, and {least:g} is required")
    elif confidence < least:
        yield Objection(f"the confidence is {confidence:g}, less than {least:g}")


def _limit_reached(review: Review, limit: int) -> Iterator[Objection]:
    automatic = (each for each in review.earlier_under_policy() if each.automatic)
    size = review.facts.size
    if size > limit:
        yield Objection(f"it changes {size} objects, and its limit is {limit} per hour")
    elif (until := below_rate_at(limit, _HOUR, automatic, review.now, size)) is not None:
        reached = f"{limit} approved automatically within the last hour, which is its limit"
        if size > 1:
            reached = f"{size} more objects would exceed its limit of {limit} per hour"
        yield Objection(f"{reached}; the next is possible at {format_seconds(until)}", until)


def _outside(windows: Collection[TimeWindow], now: datetime) -> Iterator[Objection]:
    if any(each.active_until(now) for each in windows):
        return
    starts = [(begins, each) for each in windows if (begins := each.next_start(now))]
    if not starts:
        yield Objection("all time windows of its autoApprove have ended")
        return
    begins, window = min(starts, key=lambda start: start[0])
    when = f"{format_seconds(begins)}{in_zone(begins, window.time_zone)}"
    yield Objection(f"its autoApprove begins at {when} (window {window.name})", begins)


def against_setback(plan: Plan, now: datetime) -> FromHistory | None:
    """Why ``autoApprove`` does not apply to a plan that may reverse a decision of the team."""
    if plan.setback is not None:
        return FromHistory(plan.setback.summary)
    if plan.is_not_compared:
        return NotCompared("Earlier requests could not be listed.", now + _COMPARE_AGAIN)
    return None


def against_return_from_git(use: CheckResult | None) -> FromHistory | None:
    """Why a request that a deployment tool has created may not be meant to run again."""
    if use == "Used":
        return FromHistory(
            "An earlier request with this name and these actions was approved automatically, and "
            "deleted. To run them again, give the request a new name."
        )
    if use == "MemoryFull":
        return FromHistory("Too many requests from Git are remembered in this namespace.")
    return None


def repetition(
    request: ApprovalRequest,
    facts: RequestFacts,
    past: Collection[PastApproval],
    first_version: int,
    now: datetime,
) -> FromHistory | None:
    """Why a request is not approved automatically although its policies allow it.

    Otherwise an agent that proposes the same again and again would have it done as often.
    """
    proposed_at = request.metadata.creation_timestamp
    if (request.status.approved_at or now) - proposed_at > MAX_HISTORY:
        return FromHistory(
            "It was proposed more than a week ago, so the change may already have been made."
        )
    for each in earlier_approvals(past, request):
        if each.repeats(facts, proposed_at, first_version):
            message = (
                f"{each.facts.namespace}/{each.facts.name}, approved at "
                f"{format_seconds(each.approved_at)}, does the same. Cancel this request if it "
                "is a duplicate."
            )
            return FromHistory(message)
    return None
