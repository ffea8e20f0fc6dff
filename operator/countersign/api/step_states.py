"""The steps of a request with their states."""

from dataclasses import dataclass
from typing import Literal

from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.conditions import SUSPENDED, ConditionType
from countersign.api.outcome import OverwrittenStep
from countersign.api.progress import ExecutionProgress, StepProgress
from countersign.api.upgrade import derived_progress
from countersign.operations.model.plan_step import PlanStep
from countersign.schema.caching import once_per_model

StepState = Literal[
    "Waiting",
    "NotRun",
    "Running",
    "Verifying",
    "Unverified",
    "Succeeded",
    "Failed",
    "RollingBack",
    "RolledBack",
    "RollbackFailed",
    "Undone",
]


@dataclass(frozen=True)
class Step:
    """A planned step with its current state.

    ``forward`` is the record of its execution, and ``rollback`` the record of its rollback.
    """

    index: int
    planned: PlanStep
    state: StepState | None = None
    """None until the execution has started."""
    applied: bool | None = False
    """Whether it made a change that was neither rolled back nor undone. None if that is unknown,
    also because another writer has changed the target since."""
    forward: StepProgress | None = None
    rollback: StepProgress | None = None
    overwritten: OverwrittenStep | None = None

    @property
    def saves_old_values(self) -> bool:
        """Whether the step copies old values to a ConfigMap before it runs."""
        source = self.planned.undo.values_from if self.planned.undo else None
        return source is not None and not source.revision

    @property
    def lacks_copy(self) -> bool:
        """Whether its old values could not be saved, or were deleted because of a password."""
        needs_values = self.planned.undo is not None and self.planned.undo.values_from is not None
        return needs_values and not (self.forward and self.forward.copy_uid)

    @property
    def is_restored_by_others(self) -> bool:
        """Whether the step's rollback had nothing to do, as another writer had reverted it."""
        is_reverted = self.forward is not None and bool(self.forward.overwritten)
        has_written = self.rollback is not None and bool(self.rollback.changed)
        return self.state == "RolledBack" and is_reverted and not has_written

    @property
    def number(self) -> int:
        """The step's number as users see it in the plan and in the result, from 1."""
        return self.index + 1

    @property
    def errors(self) -> tuple[str, ...]:
        """The error messages of the step and of its rollback, for whichever has failed."""
        entries = filter(None, (self.forward, self.rollback))
        return tuple(
            entry.message for entry in entries if entry.state == "Failed" and entry.message
        )


@once_per_model
def steps_of(status: ApprovalRequestStatus) -> tuple[Step, ...]:
    """Return each step of the plan with its state; empty without a plan."""
    planned, progress = status.plan.steps if status.plan else (), progress_of(status)
    if progress is None:
        return tuple(Step(index, step) for index, step in enumerate(planned))
    return tuple(
        _step_with_state(status, progress, index, step) for index, step in enumerate(planned)
    )


def _step_with_state(
    status: ApprovalRequestStatus, progress: ExecutionProgress, index: int, planned: PlanStep
) -> Step:
    """Combine a planned step with the records of its execution, rollback and undo."""
    forward, rollback = progress.of_step(index), progress.of_rollback(index)
    if forward is not None and forward.copy_uid and planned.undo is not None:
        planned = planned.model_copy(update={"undo": planned.undo.with_copy(forward.copy_uid)})
    has_ended = status.phase is not None and status.phase.terminal
    has_stopped = has_ended or progress.failure is not None
    if forward is None or forward.has_done_nothing:
        return Step(index, planned, "NotRun" if has_stopped else "Waiting")
    state = _forward_state(
        forward, has_stopped=has_stopped, is_suspended=bool(suspension_of(status))
    )
    overwritten = next((other for other in status.overwritten_steps if other.step == index), None)
    is_replaced = forward.overwritten or (overwritten is not None and not overwritten.partly)
    applied = None if is_replaced else forward.changed and not forward.removed
    if rollback is not None:
        unfinished: StepState = "RollbackFailed" if has_ended else "RollingBack"
        ended: StepState = "RolledBack" if rollback.state == "Succeeded" else "RollbackFailed"
        state = ended if rollback.has_ended else unfinished
        if index in progress.rolled_back:
            applied = False
        elif rollback.changed is None:
            applied = None
    is_undone = any(undone.step == index for undone in status.undone_steps)
    is_undone_with_all = bool(status.undone_by and planned.undo)
    if index in progress.in_effect and (is_undone or is_undone_with_all):
        state, applied = "Undone", False
    return Step(index, planned, state, applied, forward, rollback, overwritten)


def _forward_state(entry: StepProgress, *, has_stopped: bool, is_suspended: bool) -> StepState:
    """Return the state that users see for a started step, ignoring any rollback or undo."""
    if entry.state == "Started":
        if has_stopped:
            return "Failed"
        return "Waiting" if is_suspended else "Running"
    if entry.state == "Applied" or entry.waiting_since is not None:
        return "Unverified" if has_stopped else "Verifying"
    return entry.state


def suspension_of(status: ApprovalRequestStatus) -> str | None:
    """Return the message on why a running request is paused between steps; else None."""
    executed = status.condition(ConditionType.EXECUTED)
    return executed.message if executed is not None and executed.reason == SUSPENDED else None


@once_per_model
def progress_of(status: ApprovalRequestStatus) -> ExecutionProgress | None:
    """Return the record of a request's execution; None until that has started."""
    return status.progress or derived_progress(status)
