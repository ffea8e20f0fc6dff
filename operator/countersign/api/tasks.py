"""The follow-up tasks of an ApprovalRequest in its status, where they are called effects."""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum

from pydantic import Field

from countersign.api.helped import Helped
from countersign.api.hold import HoldStatus
from countersign.api.outcome import OverwrittenStep
from countersign.api.review import ReviewStatus
from countersign.api.status import KnowledgeReference
from countersign.api.workloads import WorkloadRecord
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.schema.models import Model, Time

MAX_TASKS = 32
KNOWLEDGE = "knowledge"
INCIDENT = "incident"
PLAYBOOK = "playbook"
REVERT_CHECK = "revert-check"
"""The check whether a request helped. Stored requests use this name."""
RECOVERY = "recovery"
"""Done once the workloads that were failing at the end of a failed request have their pods."""
WITHDRAWAL = "withdrawal"
LEARNING = "learning"
UNDO = "undo"
HOLD = "hold"
REVIEW = "review"
MESSAGE = "message-"
"""Prefix of tasks that send a message; the rest is the name of the message."""


class TaskState(StrEnum):
    """The state of a follow-up task."""

    PENDING = "Pending"
    DONE = "Done"
    SKIPPED = "Skipped"
    DEAD = "Dead"

    @property
    def settled(self) -> bool:
        """Whether the task is no longer pending."""
        return self is not TaskState.PENDING


class TaskStatus(Model):
    """A follow-up task, for example a knowledge entry or a message."""

    state: TaskState = Field(
        description="State of the task. Pending tasks are retried, Skipped tasks had nothing to "
        "do, and Dead tasks were abandoned."
    )
    message: str | None = Field(
        default=None,
        description="The task's result, or why it is not done.",
        max_length=VALUE_LIMIT,
    )
    since: Time = Field(description="When the state last changed.")


@dataclass(frozen=True)
class TaskResult:
    """The result of a follow-up task."""

    state: TaskState
    message: str | None = None
    knowledge: KnowledgeReference | None = None
    """The location of the knowledge entry, if the task has written it."""
    helped: Helped | None = None
    """Whether the request helped, if the task has checked that."""
    hold: HoldStatus | None = None
    """The state of the hold, if the task follows one."""
    workloads: tuple[WorkloadRecord, ...] | None = None
    """The health of the workloads, if the task has looked at them."""
    overwritten_steps: tuple[OverwrittenStep, ...] | None = None
    """The steps that other writers have overwritten, if the task has looked at their targets."""
    review: ReviewStatus | None = None
    """The state of the review, if the task follows one."""


def pending(tasks: Mapping[str, TaskStatus]) -> tuple[str, ...]:
    """Return the names of the follow-up tasks that are pending."""
    return tuple(name for name, each in tasks.items() if not each.state.settled)
