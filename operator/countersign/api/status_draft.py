"""Builds the next status of an ApprovalRequest."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.conditions import (
    Condition,
    ConditionType,
    Status,
    condition,
    phase_of,
    with_condition,
)
from countersign.api.timeline import with_event
from countersign.text.untrusted import clip_words


@dataclass
class StatusDraft:
    """The next status of a request: its conditions, and the other fields that change."""

    request: ApprovalRequest
    now: datetime
    conditions: Sequence[Condition] = ()
    fields: dict[str, Any] = field(default_factory=dict)

    def __post_init__(self) -> None:
        """Start from the request's present conditions and timeline."""
        self.conditions = self.request.status.conditions
        self.fields["timeline"] = self.request.status.timeline

    def set(self, kind: ConditionType, status: Status, reason: str, message: str) -> None:
        """Add or replace a condition."""
        self.conditions = with_condition(
            self.conditions,
            kind,
            status,
            reason,
            message,
            now=self.now,
            generation=self.request.metadata.generation,
        )

    def drop(self, kind: ConditionType) -> None:
        """Remove a condition."""
        self.conditions = tuple(each for each in self.conditions if each.type is not kind)

    def add_event(self, *args: Any, **kwargs: Any) -> None:
        """Add an event to the timeline. The arguments are those of ``timeline.with_event``."""
        self.fields["timeline"] = with_event(self.fields["timeline"], *args, now=self.now, **kwargs)

    def done(self, message: str) -> ApprovalRequestStatus:
        """Return the finished status with this message, and derive its phase and completion day.

        A final phase also sets the condition Finished. ``status.blocks`` is cleared unless the
        request is still pending with a current plan.
        """
        phase = phase_of(self.conditions)
        if phase.terminal and condition(self.conditions, ConditionType.FINISHED) is None:
            self.set(ConditionType.FINISHED, "True", str(phase), message)
        update = {
            "conditions": tuple(self.conditions),
            "phase": phase,
            "message": clip_words(message),
            "waiting_for_request": None,  # It holds only as long as the message that explains it.
            **self.fields,
        }
        status = self.request.status.model_copy(update=update)
        day = (status.completed_on or self.now.date()) if _is_complete(status) else None
        blocks = status.blocks and self.request.with_status(status).blocks
        return status.model_copy(update={"completed_on": day, "blocks": blocks})


def _is_complete(status: ApprovalRequestStatus) -> bool:
    """Whether the phase is final, the result is recorded and no follow-up task is pending."""
    recorded = condition(status.conditions, ConditionType.RECORDED)
    return (
        status.phase is not None
        and status.phase.terminal
        and (recorded is None or recorded.status == "True")
        and all(each.state.settled for each in status.tasks.values())
    )
