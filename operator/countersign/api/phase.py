"""The phases of an ApprovalRequest. ``phase_of`` derives them from its conditions."""

from enum import StrEnum


class Phase(StrEnum):
    """The phase of an ApprovalRequest. ``docs/concepts/overview.md`` explains them."""

    PENDING = "Pending"
    APPROVED = "Approved"
    EXECUTING = "Executing"
    SUCCEEDED = "Succeeded"
    FAILED = "Failed"
    DENIED = "Denied"
    EXPIRED = "Expired"
    CANCELLED = "Cancelled"

    @property
    def terminal(self) -> bool:
        """Whether the phase is final."""
        return self in ENDED


MOVING = (Phase.APPROVED, Phase.EXECUTING)
"""The phases of requests that are being executed, or are about to be."""
OPEN = (Phase.PENDING, *MOVING)
ENDED = tuple(each for each in Phase if each not in OPEN)
TRANSITIONS = {
    Phase.PENDING: (
        Phase.APPROVED,
        Phase.DENIED,
        Phase.EXPIRED,
        Phase.CANCELLED,
        Phase.FAILED,
        Phase.SUCCEEDED,
    ),
    Phase.APPROVED: (Phase.EXECUTING, Phase.SUCCEEDED, Phase.FAILED, Phase.PENDING),
    Phase.EXECUTING: (Phase.SUCCEEDED, Phase.FAILED),
}


def may_follow(old: Phase | None, new: Phase) -> bool:
    """Whether the phase of a request can change from one to another."""
    return old is None or old == new or new in TRANSITIONS.get(old, ())
