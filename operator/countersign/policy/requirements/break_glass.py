"""The fields of a policy that let one user approve alone in an emergency.

``policy/emergency.py`` applies them to a request.
"""

from typing import Literal

from pydantic import Field

from countersign.api.duration import Duration
from countersign.api.signature import Signature
from countersign.operations.model.risk import Risk
from countersign.policy.requirement import GROUP_NAME, MAX_GROUPS, Requirement, with_rules
from countersign.policy.requirements.own_fields import MAX_ENTRIES, OwnFields
from countersign.schema.models import LeanModel, rule, schema

_BEFORE_THE_REVIEW_CLOSES = rule(
    "duration(self) > duration('0s') && duration(self) < duration('720h')",
    "reviewWithin must be greater than 0 and less than 720h.",
)


class OwnRequests(LeanModel):
    """The requests that their own requester can approve."""

    risk_at_most: Literal[Risk.LOW, Risk.MEDIUM, Risk.HIGH] = Field(
        description="Highest effective risk that requesters can approve themselves: low, medium "
        "or high. Critical risk always requires other users."
    )
    also: tuple[OwnFields, ...] = Field(
        default=(),
        description="Further fields that they can change alone. Every matching policy with "
        "ownRequests must name a field. No entry covers privileges, Secrets, image repositories "
        "or control of a node.",
        max_length=MAX_ENTRIES,
    )


class BreakGlassConditions(LeanModel):
    """Who may break the glass, for which requests, and what has to follow."""

    model_config = with_rules(
        rule(
            "!has(self.ownRequests) || has(self.reviewWithin)", "ownRequests requires reviewWithin."
        )
    )

    groups: tuple[str, ...] = Field(
        description="Groups whose members can give a break-glass approval.",
        min_length=1,
        max_length=MAX_GROUPS,
        json_schema_extra={"items": GROUP_NAME},
    )
    own_requests: OwnRequests | None = Field(
        default=None,
        description="Also lets them approve their own requests, if a rollback can undo the whole "
        "plan. Requires reviewWithin, rollbackOnFailure and the break-glass-own verb. Any program "
        "with their credentials can then do so too. Disabled if unset.",
    )
    review_within: Duration | None = Field(
        default=None,
        description="Requires another approver to review each break-glass approval within this "
        "time after the request has finished, for example 72h. Less than 720h.",
        json_schema_extra=schema(validations=[_BEFORE_THE_REVIEW_CLOSES]),
    )


class BreakGlass(Requirement):
    """In an emergency, one signature replaces the quorum."""

    break_glass: BreakGlassConditions | None = Field(
        default=None,
        description="Allows one approval with a reason, from a member of these groups, to "
        "replace the quorum in an emergency. The approver also needs the break-glass verb.",
    )

    @property
    def own_fields(self) -> tuple[OwnFields, ...]:
        """The entries of ``breakGlass.ownRequests.also``."""
        own = self.break_glass.own_requests if self.break_glass else None
        return own.also if own else ()

    def against_break_glass(self, signature: Signature) -> str | None:
        """Why a signature is not sufficient alone ("has no breakGlass"); None if it is."""
        if self.break_glass is None:
            return "has no breakGlass"
        if set(self.break_glass.groups).isdisjoint(signature.groups):
            return f"allows it only to {' or '.join(self.break_glass.groups)}"
        return None
