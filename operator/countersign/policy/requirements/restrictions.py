"""Requirements that no signature can satisfy: expiry, denial and the kill switch."""

from collections.abc import Iterator
from datetime import datetime

from pydantic import Field

from countersign.api.approval_request_status import Block
from countersign.api.conditions import SUSPENDED
from countersign.api.duration import Duration
from countersign.policy.requirement import Blocker, Denial, Requirement, Review
from countersign.schema.models import LeanModel, rule, schema

_TEXT = 512


class Expiry(Requirement):
    """Requests expire if they are not approved in time."""

    expires_after: Duration | None = Field(
        default=None,
        description="Expire requests that are not approved within this time after their "
        "creation, for example 24h. If a request is approved in time, and its spec.notBefore is "
        "within 24 hours of its creation, the time counts from notBefore.",
        json_schema_extra=schema(
            validations=[
                rule(
                    "duration(self) > duration('0s') && duration(self) <= duration('8784h')",
                    "expiresAfter must be greater than 0 and at most 8784h.",
                )
            ]
        ),
    )

    def deadline(self, start: datetime) -> datetime | None:
        return start + self.expires_after if self.expires_after is not None else None


class ProhibitionMessage(LeanModel):
    """Why requests are denied."""

    message: str = Field(
        description="Message that explains the denial and what to do instead.",
        min_length=1,
        max_length=_TEXT,
    )


class Prohibition(Requirement):
    """Requests are denied regardless of approvals."""

    deny: ProhibitionMessage | None = Field(
        default=None, description="Deny all requests that the policy matches."
    )

    def blockers(self, review: Review) -> Iterator[Blocker]:
        if self.deny is not None:
            comment = self.deny.message
            message = f"Denied by policy {review.policy}: {comment}"
            yield Denial(policy=review.policy, comment=comment, message=message)


class KillSwitch(Requirement):
    """No request is approved, and no step starts, while the switch is on."""

    suspend: bool | None = Field(
        default=None,
        description="Kill switch. While true, no request that the policy matches starts, and those "
        "that have begun wait before their next step.",
    )
    suspend_message: str | None = Field(
        default=None,
        description="Reason for the suspension, shown in the status of requests.",
        max_length=_TEXT,
    )

    def blockers(self, review: Review) -> Iterator[Blocker]:
        if self.suspend:
            yield stop_blocker(
                Block(reason=SUSPENDED, policy=review.policy, message=self.suspend_message)
            )


def stop_blocker(block: Block) -> Blocker:
    """Describe a block that lasts until its policy is changed."""
    why = f": {block.message}" if block.message else "."
    message = f"Suspended by policy {block.policy}{why}"
    return Blocker(reason=block.reason, message=message, block=block)
