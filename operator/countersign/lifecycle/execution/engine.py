"""One attempt to execute an approved request, from its approval to its final status.

Every plan runs through the loop in ``Engine._run``. The first attempt, a retry and an attempt after
a restart take the same path: the journal and the targets show what has been done before.
"""

import asyncio
from collections.abc import Callable
from dataclasses import replace
from datetime import datetime, timedelta
from functools import cache, partial

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import cancelled
from countersign.api.causes import Cause, Problem
from countersign.api.status import Attempt
from countersign.cluster.interface import Cluster
from countersign.errors import ApiError, CountersignError, StaleError, is_transient
from countersign.evidence.results.outcome import outcome_of
from countersign.lifecycle.approval import transitions
from countersign.lifecycle.approval.stage import ApprovalStage, HeldBackError
from countersign.lifecycle.approval.transitions import Transition, event_draft
from countersign.lifecycle.execution import messages, status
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
from countersign.lifecycle.execution.context import CheckSources, Execution, stop_of
from countersign.lifecycle.execution.ending import ending_of
from countersign.lifecycle.execution.journal import Journal, TakenOverError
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
from countersign.lifecycle.execution.rollback.helm_fields import release_helm_fields
from countersign.lifecycle.execution.rollback.partial_rollback import choose_spared_steps
from countersign.lifecycle.execution.rollback.recovery import recover
from countersign.lifecycle.execution.steps.old_values import delete_saved_passwords
from countersign.lifecycle.execution.steps.step_failures import RetryError
from countersign.lifecycle.execution.steps.step_runner import StepRunner, SuspendedError
from countersign.lifecycle.execution.steps.waits import run_check, run_wait
from countersign.lifecycle.planning.holds.other_holds import OtherHolds
from countersign.lifecycle.ports import Followups
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from countersign.operations.model.plan import VALUE_LIMIT
from countersign.operations.model.wait import lasting
from countersign.policy.decision import Deny, Wait
from countersign.schema.notices import Notice
from countersign.telemetry.metrics import PrometheusMeter
from countersign.text.untrusted import clip
from countersign.timing.backoff import Backoff
from countersign.timing.clock import Clock
from countersign.timing.stopping import Stop

log = structlog.get_logger()
_TAKEOVER = "takeover"
_TIMER_TOLERANCE = timedelta(milliseconds=500)
"""A retry may start this much too early, because clocks and timers are not exact."""


class Engine:
    """Executes approved requests, one attempt at a time."""

    def __init__(  # noqa: PLR0913 - its parts, and three settings
        self,
        cluster: Cluster,
        clock: Clock,
        status_writer: KubernetesStatusWriter,
        followups: Followups,
        meter: PrometheusMeter,
        approval: ApprovalStage,
        other_holds: OtherHolds,
        *,
        parallel: int,
        revert_watch: float,
        sources: CheckSources,
    ) -> None:
        """Create the engine. ``parallel`` limits concurrent changes, but not verifications.

        ``revert_watch``: seconds to keep watching a change that a controller may overwrite.
        """
        self._approval = approval
        self._other_holds = other_holds
        self._cluster = cluster
        self._status_writer = status_writer
        self._followups = followups
        self._clock = clock
        self._meter = meter
        self._slots = asyncio.Semaphore(parallel)
        self._command_slots = asyncio.Semaphore(parallel)
        """For listed commands, which need no approver, and must not keep a repair waiting."""
        self._revert_watch = timedelta(seconds=revert_watch)
        self._sources = sources
        self._takeovers = Backoff(first=1.0, longest=30.0)
        """When to try again after another attempt has continued a request.

        If two operators both lead, each write of one wakes the other. Without a growing pause,
        they could take a request from each other forever, and neither would complete a step.
        """

    def forget(self, uid: str) -> None:
        """Drop what is held in memory about a request that was deleted or is complete."""
        self._takeovers.forget(uid)

    async def attempt(self, request: ApprovalRequest, stop: Stop) -> Transition:
        """Execute a request, or continue what an earlier attempt has begun.

        Returns the request's next status: the final one, or one that waits for a retry or for a
        policy. The attempt ends early when ``stop`` is set. Raises ``ApiError``.
        """
        started, uid = self._clock.now(), request.metadata.uid
        if (turn := self._takeovers.retry_at(uid, _TAKEOVER)) and started < turn:
            return Transition(requeue_at=turn)
        if await self._must_wait(request, stop):
            return Transition()
        journal = Journal(request, self._status_writer, self._clock)
        slots = self._command_slots if request.is_listed_command else self._slots
        execution = Execution(
            self._cluster, self._clock, self._approval, slots, self._sources, journal, stop
        )
        self._sources.running[uid] = journal
        try:
            transition = await self._run_to_transition(execution, started)
        except TakenOverError as error:
            log.info("leaving the request to another attempt", reason=str(error))
            self._takeovers.failed(uid, _TAKEOVER, self._clock.now())
            return Transition(requeue_at=self._takeovers.retry_at(uid, _TAKEOVER))
        except ApiError:
            raise
        except Exception as error:
            log.exception("internal error while executing a request")
            transition = await self.finish(journal.request, status.broken(error, self._clock.now()))
        finally:
            self._sources.running.pop(uid, None)
        return replace(transition, saved=journal.request)

    async def _run_to_transition(self, execution: Execution, started: datetime) -> Transition:
        """Run the plan, and return the final status or the one that awaits the next attempt."""
        journal = execution.journal
        try:
            await self._run(execution)
            note_verified_workloads(execution)
            await count_untouched_workloads(execution)
            note_restored_request(execution)
            await record_lost_neighbors(execution)
            await check_urls_at_the_end(execution)
            await delete_saved_passwords(execution)
        except HeldBackError as error:
            return self._hold_back(journal.request, error.decision)
        except StaleError as error:
            return self._plan_again(journal, str(error))
        except SuspendedError as error:
            return await self._suspend(journal, error)
        except RetryError as retry:
            return self._retry(journal, retry, self._attempt_record(started, retry.error))
        if isinstance(execution.error, StaleError):
            self._meter.decided("Stale")
        attempt = self._attempt_record(started, execution.error)
        warnings = [*await self._defeating_holds(execution), *await release_helm_fields(execution)]
        ending = ending_of(journal, attempt, warnings)
        await journal.checkpoint(ending.message)
        request = journal.current
        if execution.stop.is_set():
            request = await self._with_latest_generation(request)
        return await self.finish(request, ending)

    async def _defeating_holds(self, execution: Execution) -> list[Notice]:
        """Return warnings if the request has synced objects whose fields other requests hold."""
        journal = execution.journal
        steps = [(journal.operation(ref), made.live) for ref, made in execution.outcomes.items()]
        try:
            return await self._other_holds.defeating(journal.request, steps, self._clock.now())
        except ApiError as error:
            log.warning("failed to look up holds", error=str(error))
            return []

    async def _run(self, execution: Execution) -> None:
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
                revert_watch=self._revert_watch,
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
                await self._perform(execution, action, runner)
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
        self, execution: Execution, action: Action, runner: Callable[[StepRef], StepRunner]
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

    async def finish(self, request: ApprovalRequest, ending: status.Ending) -> Transition:
        """Build the final status, write the knowledge entry, and post the Event of the result.

        Neither can change the outcome. The other follow-up tasks start when the status is written.
        """
        final = status.finished(request, ending, self._clock.now())
        reason = "Succeeded" if ending.success else "Failed"
        ended = request.with_status(final)
        events = [event_draft("end", reason, final, well=not ended.needs_alarm)]
        if request.skips_required_rollback:
            events.append(event_draft("kept", "RollbackSkipped", final))
        final = await self._followups.after_execution(ended, *events)
        plan, approved_at = request.status.plan, request.status.approved_at
        if plan is not None and approved_at is not None:
            seconds = (self._clock.now() - approved_at).total_seconds()
            self._meter.finished(plan.type, str(final.phase), seconds)
            self._meter.ended_with(str(final.phase), outcome_of(ended).health)
        return Transition(final)

    async def _with_latest_generation(self, request: ApprovalRequest) -> ApprovalRequest:
        """Return the request with its present generation, which a cancellation has raised.

        ``kubectl wait`` ignores conditions of an older generation.
        """
        about = request.metadata
        try:
            latest = await self._status_writer.read(about.namespace, about.name)
        except ApiError as error:
            log.info("failed to read the canceled request", error=str(error))
            return request
        generation = {"generation": latest["metadata"].get("generation")}
        return request.model_copy(update={"metadata": about.model_copy(update=generation)})

    def _attempt_record(self, started: datetime, error: Exception | None) -> Attempt:
        """Return the entry for ``status.attempts`` of an attempt that ends now."""
        attempt = Attempt(started_at=started, finished_at=self._clock.now())
        if error is None:
            return attempt
        failed = {"error": clip(str(error), VALUE_LIMIT), "transient": is_transient(error)}
        return attempt.model_copy(update=failed)

    # --- Attempts that end without an outcome -------------------------------------------------

    async def _must_wait(self, request: ApprovalRequest, stop: Stop) -> bool:
        """Whether it is too early for an attempt: no retry is due, or a suspension still holds."""
        due, stop = request.status.next_attempt_at, stop_of(request.progress, stop)
        if due is not None and due - self._clock.now() > _TIMER_TOLERANCE:
            return not stop.is_set()
        if request.suspension is None or stop.is_set():
            return False
        return await self._approval.suspension(request, stop) == request.suspension

    def _hold_back(self, request: ApprovalRequest, decision: Wait | Deny) -> Transition:
        """Return a request that has done nothing to Pending, because policies became stricter."""
        self._meter.decided("HeldBack")
        pending = transitions.held_back(request, decision, self._clock.now())
        approved_at = request.status.approved_at or self._clock.now()
        event = event_draft(f"held-{int(approved_at.timestamp())}", "HeldBack", pending)
        return Transition(pending, events=(event,))

    def _plan_again(self, journal: Journal, why: str) -> Transition:
        """Return a request that has done nothing to Pending, because a target has changed."""
        self._meter.decided("Stale")
        stale = transitions.stale(journal.request, why, self._clock.now())
        event = event_draft(f"stale-{journal.plan.revision}", "Stale", stale)
        return Transition(stale, events=(event,))

    async def _suspend(self, journal: Journal, suspension: SuspendedError) -> Transition:
        """Store the journal, and return the status of a request that a policy has suspended."""
        message = messages.suspended_message(journal.progress, suspension.step, suspension.reason)
        await journal.checkpoint(message)
        waiting = status.suspended(journal.current, suspension.reason, message, self._clock.now())
        event = event_draft(f"suspended-{suspension.step}", "Suspended", waiting)
        return Transition(waiting, events=(event,))

    def _retry(self, journal: Journal, retry: RetryError, attempt: Attempt) -> Transition:
        """Return the status that schedules the next attempt after a transient error."""
        # A request that has not started can still get a new plan, so it must have no record.
        request, plan = journal.current if retry.has_started else journal.request, journal.plan
        self._meter.retried(plan.type)
        waiting = status.retrying(
            request,
            attempt,
            retry.delay,
            retry.title,
            self._clock.now(),
            has_started=retry.has_started,
        )
        name = f"retry-{plan.revision}-{len(request.status.attempts) + 1}"
        return Transition(waiting, events=(event_draft(name, "Retrying", waiting),))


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


def interruption(request: ApprovalRequest, stop: Stop | None = None) -> Stop | None:
    """Return a ``Stop`` signal if the request was canceled or deleted; otherwise None.

    ``stop`` is the signal of a running attempt, which is set instead of a new one. The reconciler
    uses the result to end the request itself, because Kopf's daemon may be asleep or gone.
    """
    stop, spec = stop or Stop(), request.spec
    is_deleted = request.metadata.deletion_timestamp is not None
    if response := request.response_to_cancellation:
        stop.finished_early_by = spec.cancelled_by if spec.keep and response == "leave" else None
        reason = cancelled(spec.cancelled_by, spec.cancel_comment)
        stop.because(reason, "leave" if is_deleted else response)
    elif is_deleted:
        stop.because("deleted")
    return stop if stop.is_set() else None
