"""What a button stands for. It fits into Telegram's 64 bytes."""

import re
from dataclasses import dataclass
from typing import Literal

from countersign.api.approval_request import ApprovalRequest

ChatDecision = Literal["Approve", "Deny"]
_DIGITS = 22
_FORMAT = re.compile(r"([AD]):([-\w]{1,38}):([0-9a-f]{22})", re.ASCII)


@dataclass(frozen=True)
class Ticket:
    """A decision on a plan. Users can forge one, so it only selects what the relay checks."""

    decision: ChatDecision
    uid: str
    plan: str
    """The first 88 bits of the digest."""

    @classmethod
    def of(cls, decision: ChatDecision, request: ApprovalRequest) -> Ticket | None:
        """The ticket for the current plan; None if there is none."""
        if (plan := request.current_plan) is None:
            return None
        return cls(decision, request.metadata.uid, plan.digest.partition(":")[2][:_DIGITS])

    @classmethod
    def parse(cls, text: str) -> Ticket | None:
        found = _FORMAT.fullmatch(text)
        return cls("Approve" if found[1] == "A" else "Deny", found[2], found[3]) if found else None

    def __str__(self) -> str:
        return f"{self.decision[0]}:{self.uid}:{self.plan}"
