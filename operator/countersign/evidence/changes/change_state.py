"""Decides whether the changes of a request are in place, from its stored status."""

from collections.abc import Collection

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import Cause
from countersign.api.outcome import ChangeState
from countersign.api.progress import ExecutionProgress, StepProgress
from countersign.api.step_states import Step
from countersign.api.upgrade import is_reverted_somewhere
from countersign.evidence.changes.drift import compared_fields
from countersign.evidence.changes.net_change import net_steps

_REVERSED = (ChangeState.OVERWRITTEN, ChangeState.UNDONE, ChangeState.ROLLED_BACK)
"""If no step is in place anymore, the first of these that any step has describes the request."""


def change_state_of(request: ApprovalRequest, only: Collection[int] | None = None) -> ChangeState:
    """Return whether none, some or all changes of a request are in place, or what reversed them.

    ``only`` limits that to the steps with these indexes, such as those on one object.
    """
    states = set(_counted_states(request, only))
    if ChangeState.UNKNOWN in states:
        return ChangeState.UNKNOWN
    if states == {ChangeState.APPLIED}:
        return ChangeState.APPLIED
    if states & {ChangeState.APPLIED, ChangeState.PARTIAL}:
        return ChangeState.PARTIAL
    return next((state for state in _REVERSED if state in states), ChangeState.NONE)


def _counted_states(request: ApprovalRequest, only: Collection[int] | None) -> list[ChangeState]:
    """Return the state of each step that counts toward the state of the whole change."""
    plan, progress = request.status.plan, request.progress
    if plan is None or progress is None:
        return []
    net = net_steps(plan, progress.in_effect)
    lasting, passing = list[ChangeState](), list[ChangeState]()
    for step in (step for step in request.steps if only is None or step.index in only):
        state = _step_state(request, step, progress)
        is_replaced_by_own_step = step.index in net and not net[step.index].changes
        is_applied = state is ChangeState.APPLIED
        if is_applied and (is_replaced_by_own_step or not step.planned.operation.leaves_a_change):
            passing.append(state)
        elif _was_to_change_something(step):
            lasting.append(state)
    # A restart leaves nothing that could stay in place, so it does not make a rollback partial.
    has_lasting_change = any(state is not ChangeState.NONE for state in lasting)
    return lasting if has_lasting_change else lasting + passing


def _was_to_change_something(step: Step) -> bool:
    """Whether a step was meant to change something, or may have done so. A test never is."""
    entry = step.forward
    if step.planned.is_test:
        return False
    if entry is None or entry.state in ("Started", "Failed"):
        return bool(step.planned.changes) or bool(entry and entry.may_have_changed)
    return entry.may_have_changed


def step_state_of(request: ApprovalRequest, step: Step) -> ChangeState:
    """Return whether the change of one step is in place."""
    progress = request.progress
    return _step_state(request, step, progress) if progress else ChangeState.NONE


def _step_state(request: ApprovalRequest, step: Step, progress: ExecutionProgress) -> ChangeState:
    """Return whether one step's change is in place, reversed, unknown, or was never made."""
    if (entry := step.forward) is None or step.planned.is_test:
        return ChangeState.NONE
    if step.state == "Undone":
        return ChangeState.UNDONE
    if _may_have_run_halfway(step, entry, progress):
        return ChangeState.UNKNOWN
    if reversal := _reversal_of(request, step, entry, progress):
        has_pods_left = reversal is ChangeState.ROLLED_BACK and step.index in paused_again(request)
        return ChangeState.PARTIAL if has_pods_left else reversal
    is_in_doubt = step.applied is None or _may_be_stale_by_own_change(request, progress)
    may_be_lost = _has_lost_hold(request, step) or _may_have_been_overwritten(
        request, step, progress
    )
    if is_in_doubt or (step.applied and may_be_lost):
        return ChangeState.UNKNOWN
    return ChangeState.APPLIED if step.applied else ChangeState.NONE


def paused_again(request: ApprovalRequest) -> list[int]:
    """Return the steps whose rollback has paused a rollout again, so that their new pods stay."""
    plan, progress = request.status.plan, request.progress
    if plan is None or progress is None:
        return []
    reversed_steps = (entry.step for entry in progress.rollback if entry.changed)
    return [index for index in reversed_steps if plan.leaves_new_pods(plan.steps[index])]


def _reversal_of(
    request: ApprovalRequest, step: Step, entry: StepProgress, progress: ExecutionProgress
) -> ChangeState | None:
    """Return what a rollback or another writer has left of a step; None if neither has acted."""
    if step.rollback is not None and step.rollback.changed:
        return ChangeState.ROLLED_BACK
    if step.overwritten is not None and not step.overwritten.partly:
        return ChangeState.OVERWRITTEN
    if step.index in progress.rolled_back:  # The rollback has found nothing left to restore.
        return ChangeState.OVERWRITTEN if step.is_restored_by_others else ChangeState.ROLLED_BACK
    if step.overwritten is not None:
        return ChangeState.PARTIAL
    if entry.overwritten or (entry.changed and is_reverted_somewhere(request.status)):
        return _state_without_details(request, step, entry)
    return None


def _may_have_run_halfway(step: Step, entry: StepProgress, progress: ExecutionProgress) -> bool:
    """Whether a command or a Job has started and did not succeed. No rollback reverses its work."""
    if not (step.planned.runs_program and entry.may_have_changed):
        return False
    failure = progress.failure
    has_only_wait_failed = failure is not None and failure.wait is not None
    has_failed = step.state in ("Failed", "Unverified") and not has_only_wait_failed
    return has_failed or step.rollback is not None


def _state_without_details(
    request: ApprovalRequest, step: Step, entry: StepProgress
) -> ChangeState:
    """Judge a step that has lost a value, or may have, if the status does not say which one."""
    is_this_step = entry.overwritten or _has_one_step(request)
    has_one_field = len(compared_fields(step.planned)) <= 1
    return ChangeState.OVERWRITTEN if is_this_step and has_one_field else ChangeState.UNKNOWN


def _may_be_stale_by_own_change(request: ApprovalRequest, progress: ExecutionProgress) -> bool:
    """Whether the only step failed as stale, which its own interrupted attempt can have caused."""
    failure = progress.failure
    return failure is not None and failure.may_be(Cause.STALE) and _has_one_step(request)


def _may_have_been_overwritten(
    request: ApprovalRequest, step: Step, progress: ExecutionProgress
) -> bool:
    """Whether a release up to 0.7.0 has observed a step, and did not verify it.

    Those releases did not record whether the reason was that another writer had changed its values.
    """
    if request.status.outcome is not None or (entry := step.forward) is None:
        return False
    is_unverified = request.verification.enabled and not entry.verified
    return progress.observation is not None and is_unverified and not step.planned.runs_program


def _has_lost_hold(request: ApprovalRequest, step: Step) -> bool:
    """Whether the hold on a step's target has ended before Git had the change."""
    if (hold := request.status.hold) is None:
        return False
    target = step.planned.target.identity
    indexes = {other.index for other in request.steps if other.planned.target.identity == target}
    own = [held for held in hold.objects if held.step in indexes]
    if not hold.objects:
        return hold.state not in ("Held", "Persisted")
    return any(held.is_lost or held.state not in ("Held", "Persisted") for held in own)


def _has_one_step(request: ApprovalRequest) -> bool:
    """Whether the request's plan has exactly one step."""
    return request.status.plan is not None and len(request.status.plan.steps) == 1
