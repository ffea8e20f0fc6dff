"""Takes a request from one phase to the next.

A request is planned, approved, executed and verified; then its follow-up tasks are done. Each call
of ``reconcile`` makes one transition and writes the status, until there is nothing to do. Only
``execute`` starts steps. ``policy/decide.py`` chooses the transition, and
``approval/transitions.py`` computes its status.
"""

import asyncio
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import cache, partial

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.conditions import phase_of
from countersign.api.phase import MOVING, Phase
from countersign.api.upgrade import needs_readiness
from countersign.api.url_progress import ROUND_SIZE
from countersign.cluster.interface import Cluster
from countersign.errors import ApiError, is_transient
from countersign.lifecycle.approval import transitions
from countersign.lifecycle.approval.decider import Decider
from countersign.lifecycle.approval.other_requests import OtherRequests
from countersign.lifecycle.approval.stage import RETRY_AFTER, ApprovalStage
from countersign.lifecycle.approval.transitions import Transition, event_draft
from countersign.lifecycle.execution import status as execution_status
from countersign.lifecycle.execution.context import CheckSources, interruption
from countersign.lifecycle.execution.engine import Engine
from countersign.lifecycle.execution.journal import awaits_first_record
from countersign.lifecycle.followups.outbox import Outbox
from countersign.lifecycle.followups.tasks import with_tasks
from countersign.lifecycle.planning.effects.risks import IsWriter
from countersign.lifecycle.planning.holds.other_holds import OtherHolds
from countersign.lifecycle.planning.planner import Planner
from countersign.lifecycle.ports import RequestReader
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from countersign.network.prometheus import Prometheus
from countersign.network.url_rounds import UrlRounds
from countersign.notifications.events import warnings_since
from countersign.operations.model.checks import Page, PlannedUrlCheck
from countersign.operations.model.safeguards import OBSERVE_SECONDS
from countersign.parsing.request_secrets import public_text
from countersign.policy.decision import Done, Execute, Record, Reject
from countersign.telemetry.logs import hiding
from countersign.telemetry.metrics import PrometheusMeter
from countersign.timing.clock import Clock
from countersign.timing.stopping import Stop

log = structlog.get_logger()
_RETRY_WRITE_SECONDS = 2.0
_RESTORED = Reject(
    "Restored",
    "This is a copy of an earlier request, for example from a backup, so it does not run. If the "
    "change is still needed, propose it again without the metadata and approvals of this one.",
)


@dataclass(frozen=True)
class Unwritten:
    """An outcome that the API server did not store, perhaps because the request was deleted."""

    before: ApprovalRequest
    after: ApprovalRequest


@dataclass(frozen=True)
class Reconciled:
    """The result of reconciling: the request with its new status, or when to try again."""

    saved: ApprovalRequest | None = None
    requeue_at: datetime | None = None
    unwritten: Unwritten | None = None

    def seconds_until_next(self, now: datetime, sweep: float) -> float | None:
        """Return the seconds until the request has to be reconciled again; None if never.

        A status write causes a watch event. ``sweep`` is the delay in case that event is lost.
        """
        if self.saved is not None or self.unwritten is not None:
            return sweep
        return (self.requeue_at - now).total_seconds() if self.requeue_at else None


class Reconciler:
    """Reconciles requests. Everything that has to survive a restart is in the objects."""

    def __init__(  # noqa: PLR0913 - its parts, and five settings
        self,
        cluster: Cluster,
        clock: Clock,
        status_writer: KubernetesStatusWriter,
        outbox: Outbox,
        meter: PrometheusMeter,
        decider: Decider,
        requests: RequestReader,
        *,
        parallel: int = 32,
        is_writer: IsWriter | None = None,
        keep_old_values: int = 0,
        observe: int = OBSERVE_SECONDS,
        revert_watch: float = 20.0,
        prometheus: Prometheus | None = None,
        url_rounds: Callable[..., UrlRounds] = UrlRounds,
    ) -> None:
        """Create the reconciler. ``parallel`` limits how many changes are made concurrently.

        ``keep_old_values``: seconds for which new plans keep copies of ConfigMaps; 0 for no limit.
        ``observe``: seconds to observe a change, unless its request or a policy names a period.
        ``revert_watch``: seconds to keep watching a change that a controller may overwrite.
        """
        self._status_writer = status_writer
        self._outbox = outbox
        self._clock = clock
        self._decider = decider
        other_holds = OtherHolds(cluster, requests)
        rounds_of = _shared_rounds(url_rounds)
        planner = Planner(
            cluster,
            requests,
            is_writer,
            rounds_of=rounds_of,
            has_prometheus=prometheus is not None,
            keep_old_values=keep_old_values,
            observe=observe,
        )
        others = OtherRequests(cluster, requests)
        self._approval = ApprovalStage(cluster, planner, decider, others, outbox, meter, clock)
        self._engine = Engine(
            cluster,
            clock,
            status_writer,
            outbox,
            meter,
            self._approval,
            other_holds,
            parallel=parallel,
            revert_watch=revert_watch,
            sources=CheckSources(
                prometheus,
                rounds_of=rounds_of,
                requests=requests,
                approvals=lambda: decider.policies.snapshot().past,
            ),
        )

    async def reconcile(self, request: ApprovalRequest, stop: Stop | None = None) -> Reconciled:
        """Make the next transition of a request. To execute it takes a ``stop``, or a cancellation.

        Raises ``ApiError`` if a decision could not be written, with code 409 if the request has
        changed since it was read.
        """
        with _logging_about(request):
            return await self._advance(request, stop)

    async def execute(self, request: ApprovalRequest, stop: Stop) -> Reconciled:
        """Make one attempt to execute an approved request. It ends early when ``stop`` is set."""
        with _logging_about(request):
            return await self._advance(request, stop)

    async def _advance(self, request: ApprovalRequest, stop: Stop | None) -> Reconciled:
        """Compute the next status of a request, write it, and post the Events that go with it."""
        self._outbox.messages.send(request)
        request = await self._ready_for_kubectl(request)
        # A copy is left as it is, because the write would replace the UID that gives it away.
        if needs_readiness(request.status) and not request.is_copy:
            request = await self._status_writer.save_if_unchanged(request, request.status)
        try:
            transition = await self._next_transition(request, stop)
        except ApiError:
            raise
        except Exception as error:
            log.exception("internal error while processing a request")
            transition = await self._after_internal_error(request, error)
        request = transition.saved or request
        status = await self._outbox.before_write(request, transition.status)
        if status is None:
            return Reconciled(requeue_at=transition.requeue_at)
        if request.phase not in MOVING:
            if _needs_mark(request, status, is_automatic=transition.automatic):
                request = await self._status_writer.mark_original(request)
            saved = await self._status_writer.save_if_unchanged(request, status)
        elif awaits_first_record(request):
            try:
                saved = await self._status_writer.save_if_unchanged(request, status)
            except ApiError as error:
                log.info("status could not be written", error=str(error))
                later = self._clock.now() + timedelta(seconds=_RETRY_WRITE_SECONDS)
                return Reconciled(requeue_at=later)
        else:
            try:
                saved = await self._save_outcome(request, status)
            except ApiError as error:
                log.warning("outcome could not be written", error=str(error))
                return Reconciled(unwritten=Unwritten(request, request.with_status(status)))
        self._outbox.messages.send(saved)
        await self._post_events(saved, transition)
        log.info("request status updated", to=str(saved.phase), message=saved.status.message)
        return Reconciled(saved)

    async def _post_events(self, saved: ApprovalRequest, transition: Transition) -> None:
        """Post the Events of a transition whose status has been written."""
        for event in transition.background_events:
            self._outbox.post_in_background(saved, event)
        # With a time, an Event such as Stale is listed between the plans, and not after the result.
        time = None if saved.phase.terminal else self._clock.now()
        events = (replace(event, time=time) for event in transition.events)
        await self._outbox.post_events(saved, *events)

    def deleted(self, last: ApprovalRequest | None, unwritten: Unwritten | None) -> None:
        """Do the follow-up tasks of a request that was deleted, such as its knowledge entry.

        ``last`` is its last known version, and ``unwritten`` an outcome that came too late for it.
        """
        before: ApprovalRequest | None = None
        if unwritten is not None and (last is None or not last.phase.terminal):
            before, last = unwritten.before, unwritten.after
        if last is not None and last.phase in MOVING and last.progress is not None:
            before, last = before or last, self._interrupted(last)
        if last is not None and last.phase.terminal:
            self._outbox.deleted(last, before=before)

    def forget(self, uid: str) -> None:
        """Drop what is held in memory about a request that was deleted or is complete."""
        self._engine.forget(uid)
        self._outbox.forget(uid)

    # --- Transitions --------------------------------------------------------------------------

    async def _ready_for_kubectl(self, request: ApprovalRequest) -> ApprovalRequest:
        """Fix the field managers of a request that was created with ``kubectl apply``.

        Otherwise, an approver's server-side apply would try to remove the rest of its spec.
        """
        if request.phase is Phase.PENDING and request.metadata.client_side_appliers:
            try:
                return await self._status_writer.disown_last_applied(request)
            except ApiError as error:  # No decision depends on it. The next call tries again.
                log.info("field managers could not be updated", error=str(error))
        return request

    async def _next_transition(self, request: ApprovalRequest, stop: Stop | None) -> Transition:
        """Compute the next status of a request.

        An approved request is executed only if the caller passes a ``stop``, or if it was canceled
        or deleted and has to be wound up.
        """
        if request.is_copy and not request.phase.terminal:
            return await self._approval.carry_out(request, _RESTORED)
        if request.phase in MOVING and phase_of(request.status.conditions) is Phase.PENDING:
            status = transitions.set_by_hand(request, self._clock.now())
            event = event_draft(
                f"by-hand-{request.metadata.resource_version}", "NotApproved", status
            )
            return Transition(status, events=(event,))
        if request.phase in MOVING:  # Deciding could wait for policies that are not known yet.
            stop = interruption(request, stop) or stop
            return Transition() if stop is None else await self._engine.attempt(request, stop)
        match await self._decider.decide(request):
            case Record():
                return await self._follow_up(request)
            case Execute() | Done():  # An approved request has already been handled above.
                return Transition()
            case decision:
                return await self._approval.carry_out(request, decision)

    async def _follow_up(self, request: ApprovalRequest) -> Transition:
        """Run the due follow-up tasks of a request that has ended, and return its next status."""
        after = request.with_status(await self._outbox.run_tasks(request))
        events = warnings_since(request, after)
        return Transition(after.status, events, self._outbox.next_run(after))

    async def _after_internal_error(self, request: ApprovalRequest, error: Exception) -> Transition:
        """Return the next status after a bug: a running request fails, and any other is retried."""
        now = self._clock.now()
        # The engine handles bugs within an attempt, because it has the newer status. This is for
        # those before or after one. It is unknown what was executed.
        if request.phase in MOVING:
            return await self._engine.finish(request, execution_status.broken(error, now))
        if request.phase is Phase.PENDING and request.status.plan is None:
            message = f"{type(error).__name__}: {error}"
            status = transitions.planning_later(
                request, message, RETRY_AFTER, now, reason="InternalError"
            )
            return Transition(status)
        return Transition(requeue_at=now + RETRY_AFTER)

    # --- Outcomes -----------------------------------------------------------------------------

    async def _save_outcome(
        self, request: ApprovalRequest, status: ApprovalRequestStatus
    ) -> ApprovalRequest:
        """Write the status after an attempt, and retry while the API server is down.

        Only this process knows the outcome, so it must not give up.
        """
        while True:
            try:
                return await self._status_writer.save_status(request, status)
            except ApiError as error:
                if not is_transient(error):
                    raise
                log.warning("failed to write the outcome; retrying", error=str(error))
            await asyncio.sleep(_RETRY_WRITE_SECONDS)

    def _interrupted(self, request: ApprovalRequest) -> ApprovalRequest:
        """Return a request that was deleted during its execution as ``OutcomeUnknown``."""
        summary = request.status.plan.summary if request.status.plan else "The action"
        now, why = self._clock.now(), "the request was deleted before it finished"
        status = execution_status.finished(
            request, execution_status.outcome_unknown(summary, why, now), now
        )
        return request.with_status(with_tasks(request.with_status(status), now))


def _needs_mark(
    request: ApprovalRequest, status: ApprovalRequestStatus, *, is_automatic: bool
) -> bool:
    """Whether to write the request's UID into an annotation before writing its status.

    A copy from a backup has another UID, so it is recognized and does not run. Most requests save
    that write: an approval with a digest also identifies a copy, and a request that only waits for
    approvers has nothing that a copy could reuse.
    """
    spec = request.spec
    if request.metadata.original or spec.dry_run or any(entry.plan for entry in spec.signatures):
        return False
    is_rejected = status.phase in (Phase.DENIED, Phase.EXPIRED, Phase.FAILED)
    return is_automatic or is_rejected or bool(spec.signatures)


@contextmanager
def _logging_about(request: ApprovalRequest) -> Iterator[None]:
    """Name the request in each log line, and leave out the values under ``spec.notPasswords``."""
    names = {"request": request.key, "uid": request.metadata.uid, "phase": str(request.phase)}
    with structlog.contextvars.bound_contextvars(**names), hiding(partial(public_text, request)):
        yield


def _shared_rounds(create: Callable[..., UrlRounds]) -> Callable[[PlannedUrlCheck], UrlRounds]:
    """Return a function that gives all checks with the same page and timeout one sender."""

    @cache
    def of_page(page: Page, seconds: int) -> UrlRounds:
        return create(page.url, seconds, ROUND_SIZE, dict(page.headers), page.expected_status)

    return lambda check: of_page(check.page, check.timeout_seconds)
