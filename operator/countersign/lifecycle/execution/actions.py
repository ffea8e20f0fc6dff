"""What an execution can do next."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta

from countersign.api.progress import ExecutionProgress, StepProgress
from countersign.operations.model.wait import Wait


@dataclass(frozen=True)
class StepRef:
    """A step of the plan by its index, or the rollback of that step.

    ``is_restart`` is the part of its rollback that restarts the pods that the step has started.
    """

    index: int
    is_rollback: bool = False
    is_restart: bool = False

    @property
    def part(self) -> str:
        """The field of the record that has its entry."""
        return "restarts" if self.is_restart else "rollback" if self.is_rollback else "steps"

    def entry_in(self, progress: ExecutionProgress) -> StepProgress | None:
        entries: tuple[StepProgress, ...] = getattr(progress, self.part) or ()
        return next((entry for entry in entries if entry.step == self.index), None)


@dataclass(frozen=True)
class Apply:
    """Make the change of a step, unless an earlier attempt has made it."""

    step: StepRef


@dataclass(frozen=True)
class Verify:
    """Wait until the change of a step has taken effect."""

    step: StepRef


@dataclass(frozen=True)
class Pause:
    """Run one of the waits that follow a step, or end it because the request was canceled."""

    step: StepRef
    position: int


@dataclass(frozen=True)
class Check:
    """Make sure that the waits before a step hold now.

    The record does not keep the result, so each attempt that would start the step checks again.
    """

    step: StepRef
    waits: tuple[Wait, ...]


@dataclass(frozen=True)
class Abort:
    """End a step because the request was canceled or deleted."""

    step: StepRef


@dataclass(frozen=True)
class Recheck:
    """Look at earlier steps again: after a suspension, or after the last step."""

    is_final: bool = False


@dataclass(frozen=True)
class Observe:
    """Observe the targets after the last step, and measure the plan's checks.

    The periods start together: ``revert_watch`` for a controller that may overwrite the change,
    ``safeguard`` for the health of the workloads, and ``stay_up`` for a fault of the baseline that
    takes time to return. Each can be zero.
    """

    revert_watch: timedelta
    safeguard: timedelta
    stay_up: timedelta = timedelta()

    @property
    def period(self) -> timedelta:
        return max(self.revert_watch, self.safeguard, self.stay_up)


@dataclass(frozen=True)
class ChooseSparedSteps:
    """Decide which changes the rollback spares, because they have helped."""


@dataclass(frozen=True)
class Recover:
    """Wait for the workloads after the rollback."""


@dataclass(frozen=True)
class Finish:
    """The record has the outcome."""


Action = (
    Apply
    | Verify
    | Pause
    | Check
    | Abort
    | Recheck
    | Observe
    | ChooseSparedSteps
    | Recover
    | Finish
)
