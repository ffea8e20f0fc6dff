"""Chooses the order of a rollback. With few exceptions, it restores everything before it waits.

It first chooses the steps to spare because they have helped. For the other steps, the order is:

1. The reverse of each step, which is the change that undoes it, last step first.
2. The restart of workloads whose pods have read a ConfigMap that is now restored.
3. The wait for later requests that have replaced steps, and then the same for those steps.
4. The wait for the workloads, and then for other targets.
5. The deletion of created objects that those workloads have used until then.
"""

from collections.abc import Iterator

from countersign.api.progress import ExecutionProgress
from countersign.evidence.changes.leftovers import staying_steps
from countersign.evidence.pods.changed_workloads import changed_workloads
from countersign.lifecycle.execution.actions import (
    Abort,
    Action,
    Apply,
    AwaitLaterRequests,
    ChooseSparedSteps,
    Finish,
    Recover,
    StepRef,
    Verify,
)
from countersign.operations.impact.affected_workloads import existing_workloads, workload_of
from countersign.operations.model.plan import Plan
from countersign.operations.reverse.dependencies import (
    is_created,
    referring_steps,
    restarts,
    reversible,
)
from countersign.schema.object_key import ObjectKey


def next_of_rollback(plan: Plan, progress: ExecutionProgress, *, is_stopped: bool) -> Action:
    """Choose the next action after a failure, or ``Finish`` if nothing is left to roll back."""
    remaining = still_to_roll_back(plan, progress)
    states = {ref: entry.state for ref in remaining if (entry := ref.entry_in(progress))}
    if is_stopped:
        return next(map(Abort, states), Finish())
    if remaining and plan.may_spare_steps and progress.improved is None:
        return ChooseSparedSteps()
    applied = [ref for ref in remaining if states.get(ref) == "Applied"]
    waiting = [ref for ref in remaining if ref not in applied]
    for ref in remaining:
        if ref in applied and _is_awaited(plan, ref.index):
            return Verify(ref)
        if ref in waiting and not _is_in_use(plan, progress, ref.index, waiting):
            return Apply(ref)
    last: list[Action] = [*map(Verify, applied), *map(Apply, waiting), Finish()]
    return _wait_after_restoring(plan, progress) or last[0]


def _wait_after_restoring(plan: Plan, progress: ExecutionProgress) -> Action | None:
    """Return the wait for later requests, or else for the workloads; None if both are over."""
    if progress.awaited_steps and progress.failure and progress.failure.roll_back:
        return AwaitLaterRequests()
    return Recover() if progress.recovery is None and recovering(plan, progress) else None


def still_to_roll_back(plan: Plan, progress: ExecutionProgress) -> list[StepRef]:
    """Return the steps whose rollback has not ended yet, in the order in which to do them."""
    if progress.failure is None or not progress.failure.roll_back:
        return []
    applied = progress.possibly_applied
    staying = (*staying_steps(plan, progress), *_postponed(plan, progress))
    indexes = {*reversible(plan, applied, staying)} - progress.ended_jobs
    indexes -= progress.left_to_later_requests
    indexes |= {entry.step for entry in progress.rollback}  # What has begun is finished.
    refs = [StepRef(index, is_rollback=True) for index in sorted(indexes, reverse=True)]
    refs += (
        StepRef(index, is_rollback=True, is_restart=True)
        for index in restarts(plan, applied, progress.rolled_back)
    )
    return [ref for ref in refs if not ((entry := ref.entry_in(progress)) and entry.has_ended)]


def _postponed(plan: Plan, progress: ExecutionProgress) -> Iterator[int]:
    """Yield the steps that a running request has replaced, and earlier ones with their fields."""
    for index in progress.awaited_steps:
        replaced = plan.steps[index]
        fields = {change.path for change in replaced.in_full}
        yield index
        for earlier, step in enumerate(plan.steps[:index]):
            if step.target.identity == replaced.target.identity and fields & {
                c.path for c in step.in_full
            }:
                yield earlier


def recovering(plan: Plan, progress: ExecutionProgress) -> list[ObjectKey]:
    """Return the workloads whose recovery the operator waits for after a rollback.

    Those are the changed workloads that existed before the request, without those whose steps are
    all spared.
    """
    applied = progress.possibly_applied
    if progress.failure is None or not progress.failure.roll_back:
        return []
    reversed_steps = [
        plan.steps[i] for i in applied if plan.steps[i].rollback and i not in progress.spared_steps
    ]
    if not reversed_steps:
        return []
    spared = {state.workload for state in progress.improved or () if state.kept_steps}
    restarted = (plan.steps[entry.step] for entry in progress.restarts or ())
    spared -= {step.workload or step.key for step in (*reversed_steps, *restarted)}
    existing = existing_workloads(plan)
    workloads = (change.workload for change in changed_workloads(plan, applied))
    return [w for w in workloads if w in existing and w not in spared]


def is_verified(plan: Plan, progress: ExecutionProgress, ref: StepRef) -> bool:
    """Whether the operator verifies the rollback of this step separately.

    Otherwise, the wait for the step's workload, or for the next rollback on the same object, covers
    it.
    """
    step = plan.steps[ref.index]
    if ref.is_restart:
        return False
    if is_created(step) or _is_awaited(plan, ref.index):
        return True
    earlier = (other for other in still_to_roll_back(plan, progress) if other.index < ref.index)
    is_last = all(
        plan.steps[other.index].target.identity != step.target.identity for other in earlier
    )
    return is_last and workload_of(step) not in recovering(plan, progress)


def _is_awaited(plan: Plan, index: int) -> bool:
    """Whether the rollback of a step must take effect before that of the previous step starts.

    If a plan stops one version of an application and starts another, this prevents both from
    running together during the rollback. It also applies to plans of 0.3.0 that reverse a patch
    with ``rollout undo``, which needs the controller's revisions to be up to date.
    """
    step = plan.steps[index]
    if is_created(step):
        return False
    earlier = (
        other for other in plan.steps[:index] if other.target.identity == step.target.identity
    )
    if any(other.undo and other.undo.restores_revision for other in earlier):
        return True
    stops = step.replicas is not None and step.replicas.before == 0
    return stops and index > 0


def _is_in_use(plan: Plan, progress: ExecutionProgress, index: int, waiting: list[StepRef]) -> bool:
    """Whether an object that a step created cannot be deleted yet, because others still use it."""
    if not is_created(plan.steps[index]):
        return False
    referring = referring_steps(plan, index, progress.possibly_applied)
    workloads = recovering(plan, progress) if progress.recovery is None else []
    return any(ref.index in referring and not ref.is_restart for ref in waiting) or any(
        workload_of(plan.steps[at]) in workloads for at in referring
    )
