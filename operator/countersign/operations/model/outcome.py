"""What an execution is given and what it returns."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from enum import Enum, auto
from typing import Literal

from countersign.cluster.interface import JsonObject, ObjectPath, Printed
from countersign.schema.notices import Notice


async def _save_nothing(_live: JsonObject) -> None:
    """Outside an execution, no undo needs the old values."""


@dataclass(frozen=True)
class StepContext:
    """What an operation knows about the request and the step that it executes.

    Its UID is written into the target's annotation ``countersign.dev/executed`` together with the
    change, so that a later attempt knows that the change was made.

    ``applied`` means that the request's status already records that. If the annotation is missing
    anyway, the change was reverted, and it is not made again. ``age`` is the time since the
    step started, or since the approval if the request does not store that. ``printed`` gets the
    output of a command, which has to outlast an interruption.
    """

    request_uid: str
    approved_at: datetime
    applied: bool = False
    age: timedelta = timedelta()
    printed: Printed = field(default_factory=Printed, compare=False)
    position: int | None = None
    """In a sequence, a number that is greater for each later write of the request."""
    hold_until: datetime | None = None
    """The deadline of the request's hold, if it has one."""
    not_held: tuple[str, ...] = ()
    """The fields that the plan excludes from the hold."""
    restores_revision: bool = False
    """Whether the held change is the rollback of a workload."""
    save_old_values: Callable[[JsonObject], Awaitable[None]] = _save_nothing
    """To be called with the version of the target that is about to be overwritten."""

    @property
    def stamp(self) -> str:
        """What is written into the annotation ``countersign.dev/executed``."""
        return self.request_uid if self.position is None else f"{self.request_uid}.{self.position}"


class Trace(Enum):
    """What an earlier attempt has left on the target of a step."""

    NONE = auto()
    """Nothing: the step was not executed."""
    DONE = auto()
    """The step was executed, or has at least begun."""
    GONE = auto()
    """The object was deleted, is being deleted or was replaced by another one of the same name. It
    is not known by whom."""


@dataclass(frozen=True)
class Outcome:
    """The result of an execution.

    ``changed``: whether this request has changed anything, now or in an earlier attempt.
    ``live``, ``watched``: the object that shows when the change is complete, and its path; None if
    there is nothing to wait for.
    ``earlier``: whether the change was made by an earlier attempt that was interrupted.
    ``output``: what a command has printed.
    """

    changed: bool
    live: JsonObject | None = None
    watched: ObjectPath | None = None
    earlier: bool = False
    message: str = ""
    output: str = ""

    @property
    def written(self) -> JsonObject | None:
        """The API server's response to the change; None if an earlier attempt made it."""
        return None if self.earlier else self.live


@dataclass(frozen=True)
class Progress:
    """Whether a change is complete, for example a rollout; ``output`` is what a test has printed.

    ``unverified``: the change is applied, and the target cannot show whether it has taken effect.
    ``reverted``: an old value is back. ``superseded``: another change has interrupted it.
    ``overtaken``: a later release or an autoscaler has taken its place.
    ``deleted``: the target is gone. ``stopped``: no one waits for it any more.
    ``test-failed``: a test has run and failed. ``untested``: it has ended without a result.
    ``held``: something else holds it up, such as a disruption budget.
    ``continues``: Kubernetes keeps trying, although the change is ``degraded``.
    ``overwritten``: the target is gone, or no longer has a planned value.
    ``inconclusive``: if it is still ``underway`` at the timeout, that is not a failure.
    ``job_failed``: it is ``degraded`` because a Job has the condition Failed.
    """

    state: Literal[
        "done", "unverified", "underway", "degraded", "reverted", "superseded", "stopped",
        "overtaken", "deleted", "test-failed", "untested",
    ]  # fmt: skip
    message: str
    output: str = ""
    held: bool = False
    continues: bool = False
    overwritten: bool = False
    inconclusive: bool = False
    job_failed: bool = False
    advice: tuple[Notice, ...] = field(default=(), compare=False)
    """What users can do about a failure."""
