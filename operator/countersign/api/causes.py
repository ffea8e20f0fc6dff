"""Decides whether a failure rolls a request back. Other code only reports its cause.

docs/reference/rollback.md has the same table.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum, auto
from typing import Literal

from countersign.api.progress import Failure
from countersign.operations.model.plan import VALUE_LIMIT
from countersign.operations.model.safeguards import Safeguards
from countersign.schema.notices import Diagnosis, Notice
from countersign.text.untrusted import clip


class Cause(Enum):
    """Why a request cannot succeed."""

    FAILED = auto()
    """A step, a test or a check has failed, or a workload is worse than before."""
    UNKNOWN = auto()
    """The outcome of a command or a check is unknown, or a target cannot be read."""
    OVERTAKEN = auto()
    """A later release or an autoscaler has taken the place of a change."""
    UNTESTED = auto()
    """A test has no result, which its requester can bring about."""
    INTERNAL_ERROR = auto()
    """A bug in the operator has interrupted a verification or the observation."""
    CANCELED_BY_REQUESTER = auto()
    STOPPED = auto()
    """An approver has canceled the request, or a user has deleted it."""
    ROLLBACK_REQUESTED = auto()


Response = Literal["roll back", "observe", "keep"]
"""To ``observe`` is to finish the approved observation and checks, and to roll back on harm."""

_RESPONSES: dict[Cause, tuple[Response, Response]] = {
    # With an optional rollback, and with one that a policy requires.
    Cause.FAILED: ("roll back", "roll back"),
    Cause.UNKNOWN: ("observe", "observe"),
    Cause.OVERTAKEN: ("observe", "observe"),
    Cause.UNTESTED: ("observe", "roll back"),
    Cause.INTERNAL_ERROR: ("observe", "roll back"),
    Cause.CANCELED_BY_REQUESTER: ("keep", "roll back"),
    Cause.STOPPED: ("keep", "keep"),
    Cause.ROLLBACK_REQUESTED: ("roll back", "roll back"),
}


def response_to(cause: Cause, safeguards: Safeguards) -> Response:
    """Return what follows a failure under the safeguards that were approved."""
    if not safeguards.rollback:
        return "keep"
    optional, required = _RESPONSES[cause]
    return required if safeguards.rollback_required else optional


@dataclass(frozen=True)
class Problem:
    """The report of a failure. Except for ``cause``, it has the fields of ``Failure``."""

    cause: Cause
    reason: str
    message: str
    step: int | None = None
    wait: int | None = None
    advice: tuple[Notice, ...] = ()

    @property
    def is_harm(self) -> bool:
        """Whether it decides the outcome, so that nothing else has to be awaited."""
        return self.cause is Cause.FAILED

    @property
    def failure(self) -> Failure:
        """Its record for the status, before the decision on the rollback."""
        message = clip(self.message, VALUE_LIMIT)
        return Failure(
            reason=self.reason,
            message=message,
            diagnosis=Diagnosis(cause=message, advice=self.advice) if self.advice else None,
            step=self.step,
            wait=self.wait,
            roll_back=False,
        )
