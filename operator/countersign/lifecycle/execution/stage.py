"""One attempt to execute an approved request.

The first attempt, a retry and an attempt after a restart take the same path: the request's status
and its targets show what has been done before.
"""

from __future__ import annotations

import asyncio
from dataclasses import replace
from datetime import datetime, timedelta

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import cancelled
from countersign.api.phase import Phase
from countersign.api.status import Attempt
from countersign.cluster.interface import Cluster
from countersign.errors import ApiError, RejectedError, StaleError, is_transient
from countersign.lifecycle.api_errors import explanation
from countersign.lifecycle.approval import transitions
from countersign.lifecycle.approval.stage import ApprovalStage, HeldBackError
from countersign.lifecycle.approval.transitions import Transition, event_draft
from countersign.lifecycle.execution import status as execution_status
from countersign.lifecycle.execution.journal import Journal, RetryStepError, TakenOverError
from countersign.lifecycle.execution.result import ending_of
from countersign.lifecycle.execution.run import Run
from countersign.lifecycle.execution.runner import SequenceRunner
from countersign.lifecycle.execution.status import Ending, retry_delay
from countersign.lifecycle.execution.steps import StepRunner
from countersign.lifecycle.followups.outbox import Outbox
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from countersign.network.prometheus import Prometheus
from countersign.operations.model.outcome import StepContext
from countersign.operations.model.plan import VALUE_LIMIT, Plan
from countersign.policy.decision import Deny, Wait
from countersign.telemetry.metrics import PrometheusMeter
from countersign.text.untrusted import clip, clip_before
from countersign.timing.clock import Clock
from countersign.timing.stopping import Stop

log = structlog.get_logger()
_REQUEUE_AFTER_CONFLICT = timedelta(seconds=1)
_TIMER_TOLERANCE = timedelta(milliseconds=500)
"""A retry may start this much too early, because clocks and timers are not exact."""
_MAYBE_APPLIED = (
    " An earlier attempt may have been applied: check the target, and create a new request if "
    "the action is still needed."
)
_APPLIED_ANYWAY = ". The change was applied anyway, at least in part: check the target."
_NOT_KNOWN = ". It is unknown whether the change was applied: check the target."


class ExecutionStage:
    """Executes requests."""

    def __init__(  # noqa: PLR0913 - its parts, and three settings
        self,
        cluster: Cluster,
        clock: Clock,
        status_writer: KubernetesStatusWriter,
        outbox: Outbox,
        meter: PrometheusMeter,
        approval: ApprovalStage,
        *,
        parallel: int,
        revert_watch: float,
        prometheus: Prometheus | None,
    ) -> None:
        """See ``StepRunner`` for ``parallel`` and ``revert_watch``."""
        self._approval = approval
        self._cluster = cluster
        self._status_writer = status_writer
        self._outbox = outbox
        self._clock = clock
        self._meter = meter
        self._steps = StepRunner(approval, status_writer, clock, parallel, revert_watch)
        self._sequences = SequenceRunner(cluster, self._steps, clock, revert_watch, prometheus)

    async def attempt(self, request: ApprovalRequest, stop: Stop) -> Transition:
        """Execute a request, or finish what an earlier attempt has begun, until ``stop`` is set."""
        started, due = self._clock.now(), request.status.next_attempt_at
        if due is not None and due - started > _TIMER_TOLERANCE and not stop.is_set():
            return Transition()  # For example after a restart. Kopf waits until it is due.
        run = self._new_run(request, stop)
        if request.phase is Phase.EXECUTING and not (run.plan.repeatable or run.plan.is_sequence):
            why = "the operator was stopped while it ran"
            ending = execution_status.outcome_unknown(run.plan.summary, why, started)
            return await self.finish(request, ending)
        return await self._attempt(run, started)

    async def _attempt(self, run: Run, started: datetime) -> Transition:
        try:
            if run.plan.is_sequence:
                if not run.stop.is_set():
                    await self._approval.check(run.request, run.plan, run.was_begun)
                return await self._continue_sequence(run, started)
            if not run.plan.repeatable:
                await self._approval.check(run.request, run.plan, run.was_begun)
                if (begun := await self._record_start(run.request, started)) is None:
                    return Transition(requeue_at=started + _REQUEUE_AFTER_CONFLICT)
                run.request = begun
            await self._steps.run(run)
        except HeldBackError as error:
            return self._hold_back(run, error.decision)
        except StaleError as error:
            return await self._stale(run, error)
        except (ApiError, RejectedError) as error:
            return await self._failed(run, error, started)
        attempt = Attempt(started_at=started, finished_at=self._clock.now())
        return await self.finish(run.request, run.ending(attempt))

    async def _continue_sequence(self, run: Run, started: datetime) -> Transition:
        """Continue a plan of format 3 from its record."""
        journal = Journal(run.request, self._status_writer, self._clock)
        try:
            await self._sequences.run(run, journal)
        except TakenOverError as error:
            log.info("leaving the request to another attempt", reason=str(error))
            return Transition(requeue_at=self._clock.now() + _REQUEUE_AFTER_CONFLICT)
        except RetryStepError as retry:
            done = self._retry(journal.request, run.plan, retry.attempt, retry.delay, retry.number)
        else:
            attempt = Attempt(started_at=started, finished_at=self._clock.now())
            ending = ending_of(journal.request, run.plan, journal.progress, attempt)
            done = await self.finish(journal.request, ending)
        return replace(done, saved=journal.request)

    async def finish(self, request: ApprovalRequest, ending: Ending) -> Transition:
        """Write the knowledge entry and post the Event; returns the final status.

        Neither can change the outcome. The other follow-up tasks start when the status is written.
        """
        now = self._clock.now()
        status = execution_status.finished(request, ending, now)
        finished = request.with_status(status)
        reason = "Succeeded" if ending.success else "Failed"
        event = event_draft("end", reason, status, well=ending.success)
        status, _ = await asyncio.gather(
            self._outbox.run_knowledge_task(finished), self._outbox.post_events(request, event)
        )
        plan, approved_at = request.status.plan, request.status.approved_at
        if plan is not None and approved_at is not None:
            seconds = (self._clock.now() - approved_at).total_seconds()
            self._meter.finished(plan.type, str(status.phase), seconds)
        return Transition(status)

    async def _record_start(
        self, request: ApprovalRequest, now: datetime
    ) -> ApprovalRequest | None:
        """Write that an operation begins, so that it never runs twice; None if this fails."""
        try:
            return await self._status_writer.save_if_unchanged(
                request, execution_status.beginning(request, now)
            )
        except ApiError as error:
            log.info("failed to record the start of the execution", error=str(error))
            return None

    def _new_run(self, request: ApprovalRequest, stop: Stop) -> Run:
        plan, approved_at = request.status.plan, request.status.approved_at
        if plan is None or approved_at is None:
            raise ValueError("an approved request has no status.plan or no status.approvedAt")
        applied = execution_status.was_applied(request)
        context = StepContext(request.metadata.uid, approved_at, applied)
        return Run(request, self._cluster.acting_as(request.service_account), plan, context, stop)

    # --- When it does not succeed -------------------------------------------------------------

    def _hold_back(self, run: Run, decision: Wait | Deny) -> Transition:
        self._meter.decided("HeldBack")
        status = transitions.held_back(run.request, decision, self._clock.now())
        event = event_draft(f"held-{int(run.context.approved_at.timestamp())}", "HeldBack", status)
        return Transition(status, events=(event,))

    async def _stale(self, run: Run, error: StaleError) -> Transition:
        """The target has changed since the plan: make a new one if nothing has been done yet."""
        self._meter.decided("Stale")
        request, now, text = run.request, self._clock.now(), str(error)
        if request.phase is Phase.EXECUTING or run.has_begun:
            attempt = Attempt(started_at=now, finished_at=now, error=clip(text, VALUE_LIMIT))
            applied = await run.applied_steps() or ()
            ending = run.failure("Stale", text, attempt, advice=_MAYBE_APPLIED, applied=applied)
            return await self.finish(request, ending)
        status = transitions.stale(request, text, now)
        return Transition(
            status, events=(event_draft(f"stale-{run.plan.revision}", "Stale", status),)
        )

    async def _failed(
        self, run: Run, error: ApiError | RejectedError, started: datetime
    ) -> Transition:
        """Schedule a retry, or finish the request if none is left or it cannot help."""
        request, plan, now = run.request, run.plan, self._clock.now()
        text, transient = clip(str(error), VALUE_LIMIT), is_transient(error)
        attempt = Attempt(started_at=started, finished_at=now, error=text, transient=transient)
        # In format 3, this is only reached before the first step.
        may_repeat = plan.repeatable or plan.is_sequence
        if not may_repeat and isinstance(error, ApiError) and error.code is None:
            return await self.finish(
                request, execution_status.outcome_unknown(plan.summary, text, now, run.printed)
            )
        number = len(request.status.attempts) + 1
        delay = retry_delay(error, number, request.spec.retry) if may_repeat else None
        if delay is None:
            return await self.finish(request, await self._give_up(run, error, attempt))
        return self._retry(request, plan, attempt, delay, number)

    def _retry(
        self, request: ApprovalRequest, plan: Plan, attempt: Attempt, delay: timedelta, number: int
    ) -> Transition:
        self._meter.retried(plan.type)
        status = execution_status.retrying(request, attempt, delay, number, self._clock.now())
        count = len(request.status.attempts) + 1
        event = event_draft(f"retry-{plan.revision}-{count}", "Retrying", status)
        return Transition(status, events=(event,))

    async def _give_up(self, run: Run, error: ApiError | RejectedError, attempt: Attempt) -> Ending:
        reason, message = explanation(run.request, run.remaining[0].operation, error)
        if attempt.transient and run.plan.repeatable:
            retries = run.request.spec.retry.limit
            reason, message = "RetriesExhausted", f"Gave up after {retries} retries: {error}"
        applied = await run.applied_steps()
        if applied is None:
            message = clip_before(message.removesuffix("."), _NOT_KNOWN)
        elif applied:
            message = clip_before(message.removesuffix("."), _APPLIED_ANYWAY)
        return run.failure(reason, message, attempt, applied=applied or ())


def interruption(request: ApprovalRequest) -> Stop | None:
    """A stop that is already set, if nothing more of an approved request may run.

    An attempt with it only records what earlier ones have done. That needs no daemon: Kopf's may be
    waiting for a retry, and it starts none for an object that is being deleted.
    """
    stop = Stop()
    if request.spec.cancelled:
        stop.because(cancelled(request.spec.cancelled_by, request.spec.cancel_comment))
    elif request.metadata.deletion_timestamp is not None:
        stop.because("deleted")
    return stop if stop.is_set() else None
