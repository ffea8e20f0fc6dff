"""The conditions in the status of an ApprovalRequest. Its phase is derived from them."""

from collections.abc import Sequence
from datetime import datetime
from enum import StrEnum
from typing import Literal

from pydantic import Field

from countersign.api.phase import Phase
from countersign.schema.models import Model, Time
from countersign.text.untrusted import MESSAGE_LIMIT, clip

Status = Literal["True", "False", "Unknown"]


class ConditionType(StrEnum):
    """The types of conditions, in the order in which they become True.

    ``Finished`` is True as soon as the phase is final, also if a request is denied or fails.
    ``Reverted`` is set only if the request's change was reverted. The last three sum up the others
    for tools such as Helm and Flux; ``readiness.py`` sets them.
    """

    PLANNED = "Planned"
    APPROVED = "Approved"
    EXECUTED = "Executed"
    VERIFIED = "Verified"
    REVERTED = "Reverted"
    FINISHED = "Finished"
    RECORDED = "Recorded"
    READY = "Ready"
    RECONCILING = "Reconciling"
    STALLED = "Stalled"


class TypelessCondition(Model):
    """The fields of ``metav1.Condition`` except ``type``."""

    status: Status = Field(description="Status of the condition.")
    reason: str = Field(
        description="Machine-readable reason for the status, in CamelCase.",
        max_length=64,
        pattern=r"^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$",
    )
    message: str = Field(
        default="", description="Human-readable explanation.", max_length=MESSAGE_LIMIT
    )
    last_transition_time: Time = Field(description="When the status last changed.")
    observed_generation: int | None = Field(
        default=None, description="The metadata.generation that the condition is based on.", ge=0
    )


class Condition(TypelessCondition):
    """One condition of a request."""

    type: ConditionType = Field(description="Type of the condition.")


def with_condition(
    conditions: Sequence[Condition],
    kind: ConditionType,
    status: Status,
    reason: str,
    message: str,
    *,
    now: datetime,
    generation: int | None,
) -> tuple[Condition, ...]:
    """Return the conditions with one added or replaced.

    The transition time of that condition changes only if its status does.
    """
    previous = condition(conditions, kind)
    since = previous.last_transition_time if previous and previous.status == status else now
    new = Condition(
        type=kind,
        status=status,
        reason=reason,
        message=clip(message),
        last_transition_time=since,
        observed_generation=generation,
    )
    kept = {item.type: item for item in conditions} | {kind: new}
    return tuple(kept[each] for each in ConditionType if each in kept)


def condition(conditions: Sequence[Condition], kind: ConditionType) -> Condition | None:
    """Return the condition of a type; None if it has not been set."""
    return next((item for item in conditions if item.type == kind), None)


STALE = "Stale"
OBSERVING = "Observing"
"""Reason of the condition ``Verified`` between the last step and the end of the request."""
STOPPED = "Stopped"
"""Reason of the condition if the request was canceled while it was executed."""
SUSPENDED = "Suspended"
"""Reason of Approved, or of Executed for a request that has begun, while a policy suspends it."""
FREEZE_WINDOW = "FreezeWindow"
"""Reason of Approved while a request with all its approvals waits for the end of a freeze."""
DRY_RUN = "DryRun"
NO_CHANGE = "NoChange"
_PHASE_BY_REASON = {
    "Denied": Phase.DENIED,
    "Expired": Phase.EXPIRED,
    "Cancelled": Phase.CANCELLED,
    DRY_RUN: Phase.SUCCEEDED,
}
"""The final phases of requests that have not been approved, by the reason of ``Approved``."""


def phase_of(conditions: Sequence[Condition]) -> Phase:
    """Return the phase that follows from the conditions."""
    approved = condition(conditions, ConditionType.APPROVED)
    if approved is not None and approved.status == "True":
        return _phase_after_approval(conditions)
    if approved is not None and approved.reason in _PHASE_BY_REASON:
        return _PHASE_BY_REASON[approved.reason]
    planned = condition(conditions, ConditionType.PLANNED)
    failed = planned is not None and planned.status == "False" and planned.reason != STALE
    return Phase.FAILED if failed else Phase.PENDING


def _phase_after_approval(conditions: Sequence[Condition]) -> Phase:
    """Return the phase of an approved request, from its conditions Executed and Verified."""
    executed = condition(conditions, ConditionType.EXECUTED)
    if executed is None:
        return Phase.APPROVED
    for step in (executed, condition(conditions, ConditionType.VERIFIED)):
        if step is not None and step.status != "True":
            return Phase.FAILED if step.status == "False" else Phase.EXECUTING
    return Phase.SUCCEEDED
