"""The actions that the engine's loop can perform. ``next_action`` chooses one in each turn."""

from dataclasses import dataclass
from datetime import timedelta

from countersign.api.progress import ExecutionProgress, StepProgress
from countersign.operations.model.wait import Wait


@dataclass(frozen=True)
class StepRef:
    """Names a step of the plan by its index, or the rollback of that step.

    ``is_restart`` names the last part of a step's rollback: the restart of the pods that the step
    had started, so that they read a restored ConfigMap.
    """

    index: int
    is_rollback: bool = False
    is_restart: bool = False

    @property
    def part(self) -> str:
        """The name of the field of ``ExecutionProgress`` that lists this step's entry."""
        return "restarts" if self.is_restart else "rollback" if self.is_rollback else "steps"

    def entry_in(self, progress: ExecutionProgress) -> StepProgress | None:
        """Return this step's entry in the record of an execution; None if it has not started."""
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
    """Run the wait at ``position`` among those that follow a step, such as ``kubectl wait``."""

    step: StepRef
    position: int


@dataclass(frozen=True)
class Check:
    """Make sure that the conditions that a step waits for still hold, just before the step.

    The journal does not store the result, so each attempt that would start the step checks again.
    """

    step: StepRef
    waits: tuple[Wait, ...]


@dataclass(frozen=True)
class Abort:
    """End a step because the request was canceled or deleted."""

    step: StepRef


@dataclass(frozen=True)
class Recheck:
    """Check that the earlier steps are still in effect, after a suspension or the last step."""

    is_final: bool = False


@dataclass(frozen=True)
class Observe:
    """Observe the targets after the last step, and measure the plan's checks.

    The periods start together: ``revert_watch`` for a controller that may overwrite the change,
    ``health_period`` for the health of the workloads, and ``stay_up`` for a fault of the baseline
    that takes time to return. Each can be zero.
    """

    revert_watch: timedelta
    health_period: timedelta
    stay_up: timedelta = timedelta()

    @property
    def period(self) -> timedelta:
        """How long the observation lasts, which is the longest of its three periods."""
        return max(self.revert_watch, self.health_period, self.stay_up)


@dataclass(frozen=True)
class AwaitLaterRequests:
    """Wait for the requests that have replaced values, because a rollback would restore those.

    The pods of the other steps are observed for the rest of the ``health_period``.
    """

    health_period: timedelta = timedelta()


@dataclass(frozen=True)
class ChooseSparedSteps:
    """Decide which steps the rollback spares, because they have helped."""


@dataclass(frozen=True)
class Recover:
    """Wait for the workloads to become healthy after the rollback."""


@dataclass(frozen=True)
class Finish:
    """Wait for the reports of other controllers, if any, and end the attempt."""


Action = (
    Apply
    | Verify
    | Pause
    | Check
    | Abort
    | Recheck
    | Observe
    | AwaitLaterRequests
    | ChooseSparedSteps
    | Recover
    | Finish
)
