"""How far each step of a plan of format 3 has come, and whether its change is still applied."""

from __future__ import annotations

from countersign.api.approval_request import ApprovalRequest
from countersign.api.progress import ExecutionProgress, StepProgress
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.view.model import StepState, StepStatus

_LABELS: dict[StepState, Phrase] = {
    "Waiting": Phrase("Waiting"),
    "NotRun": Phrase("Not run"),
    "Running": Phrase("Running"),
    "Verifying": Phrase("Applied, being verified"),
    "Unverified": Phrase("Applied, not verified"),
    "Succeeded": Phrase("Succeeded"),
    "Failed": Phrase("Failed"),
    "RollingBack": Phrase("Rolling back"),
    "RolledBack": Phrase("Rolled back"),
    "RollbackFailed": Phrase("Rollback failed"),
    "Undone": Phrase("Undone"),
}
_FORWARD: dict[str, StepState] = {
    "Started": "Running",
    "Applied": "Verifying",
    "Succeeded": "Succeeded",
    "Failed": "Failed",
}
_BACKWARD: dict[str, StepState] = {"Succeeded": "RolledBack", "Failed": "RollbackFailed"}
_BOTH = Phrase("{state}, {note}")


def step_status(request: ApprovalRequest, index: int, language: Language) -> StepStatus | None:
    """The status of a step; None until the execution has started."""
    progress = request.status.progress
    if progress is None:
        return None
    step, back = progress.of_step(index), progress.of_rollback(index)
    has_stopped = request.phase.terminal or progress.failure is not None
    if step is None:
        state: StepState = "NotRun" if has_stopped else "Waiting"
        return StepStatus(state, language.word(_LABELS[state]), applied=False)
    state, applied = _FORWARD[step.state], _applied(progress, step, back)
    if has_stopped and not step.has_ended:
        state = "Unverified" if step.state == "Applied" else "Failed"
    if back is not None:
        state = _BACKWARD.get(
            back.state, "RollbackFailed" if request.phase.terminal else "RollingBack"
        )
    if applied and is_undone(request, index):
        state, applied = "Undone", False
    label = _LABELS[state]
    if note := _note(request, step, state, applied=applied):
        label = _BOTH.of(state=label, note=note)
    if state == "RolledBack" and step.state == "Failed":
        label = Phrase("Failed, rolled back")
    failed = (each for each in (step, back) if each is not None and each.state == "Failed")
    errors = tuple(language.translate(each.message) for each in failed if each.message)
    return StepStatus(state, language.word(label), applied, errors)


def is_undone(request: ApprovalRequest, index: int) -> bool:
    """Whether another request has undone a step."""
    status = request.status
    if any(each.step == index for each in status.undone_steps):
        return True
    has_undo = status.plan is not None and status.plan.steps[index].undo is not None
    return has_undo and status.undone_by is not None


def _applied(
    progress: ExecutionProgress, step: StepProgress, back: StepProgress | None
) -> bool | None:
    if step.step in progress.rolled_back:
        return False
    return None if back is not None and back.changed is None else step.changed


def _note(
    request: ApprovalRequest, step: StepProgress, state: StepState, *, applied: bool | None
) -> Phrase | None:
    """What the state does not already imply about the target."""
    if state not in ("Succeeded", "Failed", "RollbackFailed"):
        return None
    if applied is None:
        return Phrase("unknown whether applied")
    if not applied:
        is_restored = state == "RollbackFailed" and step.may_have_changed
        return Phrase("old values restored") if is_restored else Phrase("changed nothing")
    progress, plan = request.status.progress, request.status.plan
    if progress is not None and progress.failure is not None:
        return Phrase("still applied")
    # A command has its exit status instead of a verification.
    is_verifiable = plan is not None and plan.steps[step.step].operation.repeatable
    return Phrase("not verified") if is_verifiable and not step.verified else None
