"""The review of a break-glass approval: what the reviewer writes, and what the operator records."""

from datetime import timedelta
from enum import StrEnum
from typing import Literal

from pydantic import ConfigDict, Field

from countersign.api.signature import USER_NAME_LIMIT
from countersign.schema.models import ONE_LINE, LeanModel, Model, Time, rule, schema

REVIEW_PERIOD = timedelta(days=30)
"""For how long a review stays open after its request has finished."""
Verdict = Literal["Accept", "Object"]
_RULES = [
    rule(
        "self.verdict != 'Object' || (has(self.comment) && self.comment.trim() != '')",
        "An objection requires a comment.",
    ),
    rule("self == oldSelf", "A review cannot be changed."),
]


class Review(Model):
    """Another approver's verdict on a break-glass approval."""

    model_config = ConfigDict(
        json_schema_extra=lambda json_schema: json_schema.update(schema(validations=_RULES))
    )

    reviewer: str = Field(
        description="Your own user name. Kubernetes 1.36 and later fill it in.",
        min_length=1,
        max_length=USER_NAME_LIMIT,
    )
    verdict: Verdict = Field(
        description="Whether you accept the change or object to it. Neither changes the result "
        "or the cluster."
    )
    comment: str | None = Field(
        default=None,
        description="The reason for the verdict, in one line. An objection requires it.",
        max_length=1024,
        json_schema_extra=ONE_LINE,
    )


class ReviewState(StrEnum):
    """What has become of a review."""

    OPEN = "Open"
    ACCEPTED = "Accepted"
    OBJECTED = "Objected"
    NOT_REVIEWED = "NotReviewed"


class ReviewStatus(LeanModel):
    """The state of a review."""

    state: ReviewState = Field(
        description="Open until spec.review is written. NotReviewed after 30 days without one, "
        "or if no admission policy has checked who wrote it."
    )
    due_at: Time = Field(description="When the review is due.")
    overdue: bool = Field(default=False, description="True if it was still open at dueAt.")
    closed_at: Time | None = Field(
        default=None, description="When the operator saw the review, or stopped waiting for one."
    )
