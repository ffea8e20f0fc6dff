"""The loop through which every plan runs.

The first attempt, a retry and an attempt after a restart take the same path: the journal and the
targets show what has been done before.
"""

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from functools import cache, partial

import structlog

from countersign.api.causes import Cause, Problem
from countersign.errors import CountersignError
from countersign.lifecycle.execution import status
from countersign.lifecycle.execution.actions import (
    Abort,
    Action,
    Apply,
    AwaitLaterRequests,
    Check,
    ChooseSparedSteps,
    Finish,
    Observe,
    Pause,
    Recheck,
    Recover,
    StepRef,
    Verify,
)
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.later_request_wait import (
    await_later_requests,
    is_taken_by_later_request,
    note_restored_request,
)
from countersign.lifecycle.execution.next_action import finished_tests, next_action
from countersign.lifecycle.execution.observation.controller_reports import await_controllers
from countersign.lifecycle.execution.observation.early_rounds import EarlyRounds
from countersign.lifecycle.execution.observation.health_watch import stay_up_of
from countersign.lifecycle.execution.observation.observer import Observation
from countersign.lifecycle.execution.observation.poll_targets import (
    count_untouched_workloads,
    note_verified_workloads,
    recheck,
    record_lost_neighbors,
)
from countersign.lifecycle.execution.observation.url_baselines import record_url_baselines
from countersign.lifecycle.execution.observation.url_checks import check_urls_at_the_end
from countersign.lifecycle.execution.rollback.partial_rollback import choose_spared_steps
from countersign.lifecycle.execution.rollback.recovery import recover
from countersign.lifecycle.execution.steps.hooks import delete_hooks_after_failure
from countersign.lifecycle.execution.steps.old_values import delete_saved_passwords
from countersign.lifecycle.execution.steps.step_runner import StepRunner
from countersign.lifecycle.execution.steps.waits import run_check, run_wait
from countersign.operations.model.wait import lasting
from countersign.timing.stopping import Stop

log = structlog.get_logger()


async def run_plan(execution: Execution, revert_watch: timedelta) -> None:
    """Run the plan until the journal has the outcome, and then take the last measurements."""
    await _take_turns(execution, revert_watch)
    await delete_hooks_after_failure(execution)
    note_verified_workloads(execution)
    await count_untouched_workloads(execution)
    note_restored_request(execution)
    await record_lost_neighbors(execution)
    await check_urls_at_the_end(execution)
    await delete_saved_passwords(execution)


async def _take_turns(execution: Execution, revert_watch: timedelta) -> None:
    """Do what ``next_action`` chooses, until the journal has the outcome."""
    journal, stop = execution.journal, execution.stop
    runner = cache(partial(StepRunner, execution))
    is_resumed, is_rechecked, has_waited = journal.request.suspension is not None, False, False
    while True:
        for test in finished_tests(journal.plan, journal.progress):
            await runner(test).remove_test()
        if stop.of_observation.is_set():
            journal.end_observation()
        action = next_action(
            journal.plan,
            journal.progress,
            journal.request.verification,
            revert_watch=revert_watch,
            is_stopped=execution.present_stop.is_set(),
            stay_up=stay_up_of(journal),
            is_resumed=is_resumed,
            is_rechecked=is_rechecked,
            has_waited=has_waited,
        )
        is_resumed = False
        if isinstance(action, Pause | Check | AwaitLaterRequests):
            # The wait for a later request can interrupt a check, or outdate its result.
            has_waited = not isinstance(action, AwaitLaterRequests)
        try:
            await _perform(execution, action, runner)
        except Exception as error:
            if isinstance(error, CountersignError) or not _record_bug(journal, action, error):
                raise
            log.exception("internal error while judging a request")
        journal.end_reports()
        if isinstance(action, Finish) and not _start_requested_rollback(journal, stop):
            return
        if isinstance(action, Recheck):
            is_rechecked = action.is_final and not journal.progress.awaited_steps


async def _perform(  # noqa: C901, PLR0912 - one case for each action
    execution: Execution, action: Action, runner: Callable[[StepRef], StepRunner]
) -> None:
    """Carry out one action. Its result goes into the journal."""
    match action:
        case Apply(step):
            if await is_taken_by_later_request(execution, step):
                return
            if await _prepare_first_change(execution, step):
                await EarlyRounds(execution, step).prepare()
                await runner(step).apply()
        case Verify(step):
            await runner(step).verify()
        case Pause():
            await run_wait(execution, action)
        case Check():
            await run_check(execution, action)
        case Abort(step):
            await runner(step).abort()
        case Recheck(is_final):
            await recheck(execution, is_final=is_final)
        case Observe():
            await Observation(execution, action).run()
        case AwaitLaterRequests():
            await await_later_requests(execution, action, execution.present_stop)
        case ChooseSparedSteps():
            await choose_spared_steps(execution)
        case Recover():
            await recover(execution)
        case Finish():
            await await_controllers(execution, execution.present_stop)


async def _prepare_first_change(execution: Execution, step: StepRef) -> bool:
    """Measure the URLs if nothing has changed yet, and return whether the step may run.

    The measurement can wait for another request. The checks before the first step are then
    repeated, and if one fails, the step must not run.
    """
    journal = execution.journal
    has_waited = await record_url_baselines(execution)
    if not (has_waited and (checks := lasting(journal.plan.steps[0].waits_before or ()))):
        return True
    await run_check(execution, Check(step, tuple(checks)))  # Their results are outdated now.
    return journal.progress.failure is None


def _record_bug(journal: Journal, action: Action, error: Exception) -> bool:
    """Record an unexpected exception in an action that only reads, so the rollback can follow.

    Returns whether the exception was recorded. It is not if the plan has no rollback, or if the
    action writes, because it is then unknown what was written.
    """
    problem = Problem(Cause.INTERNAL_ERROR, status.internal_error(error))
    match action:
        case _ if not journal.plan.has_rollback:
            return False
        case ChooseSparedSteps():
            journal.update(improved=())
        case Observe() if journal.progress.failure is not None:  # It has had a second chance.
            journal.fail(problem)
            journal.end_observation()
        case Observe() | Recheck():
            journal.fail(problem)
        case Verify(step) | Pause(step) | Check(step) if not step.is_rollback:
            journal.fail(replace(problem, step=step.index))
        case _:
            return False
    return True


def _start_requested_rollback(journal: Journal, stop: Stop) -> bool:
    """Mark the journal for a rollback if the user has canceled with ``--roll-back``.

    Returns whether the journal was changed. Such a rollback also reverses the steps that an
    automatic rollback has spared.
    """
    failure, progress = journal.progress.failure, journal.progress
    if not (stop.rolls_back and journal.plan.has_rollback):
        return False
    if progress.spared_steps:  # The workloads that were spared have to be waited for too.
        journal.update(improved=(), recovery=None, recovering_since=None)
        return True
    if failure and failure.roll_back:
        return False
    journal.fail(Problem(Cause.ROLLBACK_REQUESTED, f"it was {stop.reason}"))
    return True
