"""Chooses what an execution does next, from the plan and the record of what it has done."""

from datetime import timedelta

from countersign.api.approval_request_spec import Verify as Verification
from countersign.api.progress import ExecutionProgress
from countersign.evidence.changes.net_change import watched_steps
from countersign.lifecycle.execution.actions import (
    Abort,
    Action,
    Apply,
    AwaitLaterRequests,
    Check,
    Finish,
    Observe,
    Pause,
    Recheck,
    StepRef,
    Verify,
)
from countersign.lifecycle.execution.rollback_order import next_of_rollback
from countersign.operations.impact.affected_workloads import workloads_of
from countersign.operations.model.plan import Plan
from countersign.operations.model.wait import lasting


def next_action(  # noqa: PLR0911, PLR0913 - one return for each kind of action
    plan: Plan,
    progress: ExecutionProgress,
    verification: Verification,
    *,
    revert_watch: timedelta,
    is_stopped: bool,
    stay_up: timedelta = timedelta(),
    is_resumed: bool = False,
    is_rechecked: bool = False,
    has_waited: bool = False,
) -> Action:
    """Choose the next action: each step, then the observation, or the rollback after a failure.

    ``revert_watch`` is how long a change is watched if a controller may overwrite it. ``stay_up``
    is how long the workloads must stay healthy, because their earlier faults took that long to
    appear.

    The flags describe the present attempt. ``is_stopped``: the request was canceled or deleted.
    ``is_resumed``: this is the first action after a suspension. ``is_rechecked``: the earlier steps
    were checked again after the last one. ``has_waited``: the attempt has completed a wait.
    """
    # Other writers had time to overwrite the earlier steps while the request was suspended.
    if is_resumed and verification.enabled:
        return Recheck()
    observe = _periods_to_observe(plan, progress, verification, revert_watch, stay_up)
    if progress.failure is not None and not progress.failure.observe:
        return next_of_rollback(plan, progress, is_stopped=is_stopped)
    if progress.awaited_steps and not is_stopped:
        return AwaitLaterRequests(observe.health_period)
    if progress.failure is not None:
        return observe
    if (action := _next_step(plan, progress)) is not None:
        if is_stopped and not isinstance(action, Pause):
            return _abort(action.step, progress)
        return action if has_waited else _check_before(action, plan, progress) or action
    # An earlier step can be overwritten while a later one runs. An observation would notice that,
    # so only a request without one needs the final recheck.
    has_earlier_steps = any(index < len(plan.steps) - 1 for index in progress.in_effect)
    is_observed = observe.health_period or progress.observed_since
    needs_recheck = not (is_rechecked or is_stopped or is_observed)
    if has_earlier_steps and verification.enabled and needs_recheck:
        return Recheck(is_final=True)
    return observe if observe.period or _has_open_checks(plan, progress) else Finish()


def finished_tests(plan: Plan, progress: ExecutionProgress) -> list[StepRef]:
    """Return the test steps that are over, but whose pods may still exist."""
    ended = (entry.step for entry in progress.steps if entry.has_ended or progress.failure)
    return [
        StepRef(at) for at in ended if plan.steps[at].is_test and at in progress.possibly_applied
    ]


def _next_step(plan: Plan, progress: ExecutionProgress) -> Apply | Verify | Pause | None:
    """Return the first thing that is left to do for the steps; None if all are complete.

    Each step is applied, verified, and followed by its waits. A step that cannot complete without a
    later one is verified after that later step.
    """
    for index, step in enumerate(plan.steps):
        entry = progress.of_step(index)
        if entry is None or entry.state == "Started":
            return Apply(StepRef(index))
        own = [index] if step.verified_after is None else []
        for due in (*own, *plan.awaiting(index)):
            if (applied := progress.of_step(due)) is not None and applied.state == "Applied":
                return Verify(StepRef(due))
        if (waited := entry.waited or 0) < len(step.waits or ()):
            return Pause(StepRef(index), waited)
    return None


def _abort(step: StepRef, progress: ExecutionProgress) -> Abort:
    """Return the action that ends a canceled request at this step, or a later unfinished one."""
    unfinished = (entry.step for entry in progress.steps if not entry.has_ended)
    return Abort(StepRef(max((step.index, *unfinished))))


def _has_open_checks(plan: Plan, progress: ExecutionProgress) -> bool:
    """Whether a URL check still lacks its result, or a metric check has not passed yet."""
    if progress.kept_by:
        return False
    if progress.possibly_applied and any(url.result is None for url in progress.url_checks):
        return True
    return sum(check.state == "Passed" for check in progress.checks) < len(plan.safeguards.checks)


def _check_before(action: Action, plan: Plan, progress: ExecutionProgress) -> Check | None:
    """Return the checks to repeat before a step is applied; None if there are none.

    Such a check is a wait whose condition is meant to last, such as ``kubectl wait``. An earlier
    attempt's result may be outdated, so each attempt that starts the step runs the checks.
    """
    if not isinstance(action, Apply):
        return None
    index, entry = action.step.index, action.step.entry_in(progress)
    waits = lasting(plan.steps[index - 1].waits or ()) if index else plan.steps[0].waits_before
    is_ahead = entry is None or entry.has_done_nothing
    return Check(action.step, tuple(waits)) if waits and is_ahead else None


def _periods_to_observe(
    plan: Plan,
    progress: ExecutionProgress,
    verification: Verification,
    revert_watch: timedelta,
    stay_up: timedelta,
) -> Observe:
    """Return the ``Observe`` action, whose durations are zero if nothing is left to observe."""
    if progress.observation is not None or not progress.in_effect:
        return Observe(timedelta(), timedelta())
    is_watched = (
        verification.enabled and plan.may_be_reverted and watched_steps(plan, progress.in_effect)
    )
    seconds = plan.safeguards.observe_seconds if workloads_of(plan) else None
    return Observe(
        revert_watch=min(revert_watch, verification.timeout) if is_watched else timedelta(),
        health_period=timedelta(seconds=seconds or 0),
        stay_up=stay_up if verification.enabled else timedelta(),
    )
