"""The limits of holds: the longest one, and those that can be approved automatically."""

from collections.abc import Iterator
from datetime import timedelta

from pydantic import Field

from countersign.api.duration import Duration, format_duration
from countersign.operations.model.plan import Plan
from countersign.policy.requirement import Blocker, Denial, Requirement, Review
from countersign.policy.requirements.exemptions import AutoApproveConditions, Objection

DEFAULT_MAX_HOLD = timedelta(hours=24)


class MaxHold(Requirement):
    """Denies requests whose hold is too long."""

    max_hold: Duration | None = Field(
        default=None,
        description="The longest spec.hold, for example 4h. A request with a longer one is "
        "denied, and 0s denies all holds. If no policy that matches all objects of a request sets "
        "it, the maximum is 24h.",
    )

    def blockers(self, review: Review) -> Iterator[Blocker]:
        if self.max_hold is not None:
            yield from too_long(review.plan, review.policy, self.max_hold)


def too_long(plan: Plan, policy: str, longest: timedelta) -> Iterator[Denial]:
    """The denial of a plan whose hold exceeds a policy's maximum."""
    if (plan.safeguards.hold_seconds or 0) > longest.total_seconds():
        comment = f"The longest hold allowed is {format_duration(longest)} (maxHold)."
        yield Denial(policy=policy, comment=comment, message=f"Policy {policy}: {comment}")


def against_hold(plan: Plan, automatic: AutoApproveConditions | None) -> Iterator[Objection]:
    """Why a policy does not approve the hold of a plan automatically."""
    allowed = (automatic.hold_at_most if automatic else None) or timedelta()
    if (plan.safeguards.hold_seconds or 0) > allowed.total_seconds():
        yield Objection("its autoApprove.holdAtMost does not allow this hold")
