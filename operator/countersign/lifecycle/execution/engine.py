"""One attempt to execute an approved request, from its approval to its final status.

The engine starts ``run_plan``, and turns the way in which that ends into the next status.
"""

import asyncio
from dataclasses import replace
from datetime import datetime, timedelta

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.status import Attempt
from countersign.cluster.interface import Cluster
from countersign.errors import ApiError, StaleError, is_transient
from countersign.evidence.results.outcome import outcome_of
from countersign.lifecycle.approval import transitions
from countersign.lifecycle.approval.stage import ApprovalStage, HeldBackError
from countersign.lifecycle.approval.transitions import Transition, event_draft
from countersign.lifecycle.execution import messages, status
from countersign.lifecycle.execution.context import CheckSources, Execution, stop_of
from countersign.lifecycle.execution.ending import ending_of
from countersign.lifecycle.execution.journal import Journal, TakenOverError
from countersign.lifecycle.execution.loop import run_plan
from countersign.lifecycle.execution.rollback.helm_fields import release_helm_fields
from countersign.lifecycle.execution.steps.step_failures import RetryError
from countersign.lifecycle.execution.steps.step_runner import SuspendedError
from countersign.lifecycle.planning.holds.other_holds import OtherHolds
from countersign.lifecycle.ports import Followups
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from countersign.operations.model.plan_format import VALUE_LIMIT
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
            await run_plan(execution, self._revert_watch)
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
