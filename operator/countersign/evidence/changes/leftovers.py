"""What a failed request leaves behind: stopped workloads, a command, and steps that must stay."""

from countersign.api.causes import Cause, Failure
from countersign.api.progress import ExecutionProgress, StepProgress
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.reverse.dependencies import needed_steps
from countersign.schema.object_key import ObjectKey

_WITHOUT_AN_END = (
    Cause.COMMAND_UNKNOWN,
    Cause.UNTESTED,
    Cause.TIMEOUT,
    Cause.WAIT_FAILED,
    Cause.UNREADABLE,
)
"""The causes of a failed step that do not show that its command, test or Job has ended."""


def stopped_workloads(plan: Plan, progress: ExecutionProgress) -> list[ObjectKey]:
    """Return the targets that the steps in effect leave with zero replicas."""
    applied = (plan.steps[at] for at in progress.in_effect if at not in progress.overwritten)
    last_scaled = {step.key: step for step in applied if step.replicas}
    return [name for name, step in last_scaled.items() if step.scales_to_zero]


def command_may_still_run(plan: Plan, progress: ExecutionProgress) -> bool:
    """Whether the failed step is a command, a test or a Job that is not known to have ended."""
    failure, left = progress.failure, {*progress.possibly_applied} - {*progress.rolled_back}
    if failure is None or failure.step is None or failure.step not in left:
        return False
    step = plan.steps[failure.step]
    if not step.runs_program or not failure.may_be(*_WITHOUT_AN_END):
        return False
    # The failure can be that of a wait after the step, which says nothing about the step itself.
    return not _has_exited(step, progress.of_step(failure.step), failure)


def _has_exited(step: PlanStep, entry: StepProgress | None, failure: Failure) -> bool:
    """Whether the operator has seen the end of the command, test or Job of a failed step."""
    if step.is_test or step.operation.argv:
        return failure.wait is not None  # Its waits start only after it has exited with 0.
    return entry is not None and bool(entry.job_ended)


def staying_steps(plan: Plan, progress: ExecutionProgress) -> list[int]:
    """Return the steps whose changes remain in effect after the rollback.

    They were spared because they helped, their rollback has failed, or their workload has not
    recovered, so that pods with their change may still be running.
    """
    broken = {state.workload for state in progress.recovery or () if state.recovered is False}
    return [*progress.spared_steps] + [
        entry.step
        for entry in progress.rollback
        if (entry.state == "Failed" and not entry.changed) or plan.steps[entry.step].key in broken
    ]


def steps_still_needed(plan: Plan, progress: ExecutionProgress) -> list[int]:
    """Return the steps that are not rolled back, because a step that stays applied needs them."""
    if progress.failure is None or not progress.failure.roll_back:
        return []
    needed = needed_steps(plan, progress.possibly_applied, staying_steps(plan, progress))
    return [index for index in needed if progress.of_rollback(index) is None]


def unverified_steps(plan: Plan, progress: ExecutionProgress) -> list[int]:
    """Return the steps that changed something, but were not seen to take effect.

    Commands are left out, because they have their exit status instead.
    """
    changed = (entry.step for entry in progress.steps if entry.changed and not entry.verified)
    return [index for index in changed if plan.steps[index].operation.repeatable]
