"""Keeps the newest version of each request in memory, and decides when to reconcile it.

New versions come from watch events and from the responses to our own writes. A work queue takes
every transition except one: it leaves an approved request to Kopf's daemon, which calls
``execute``.
"""

from collections.abc import Iterable, Mapping
from contextlib import AbstractAsyncContextManager, nullcontext, suppress
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

import structlog
from pydantic import ValidationError

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import cancelled
from countersign.api.conditions import ConditionType
from countersign.api.events import EventDraft
from countersign.api.metadata import Metadata
from countersign.api.phase import MOVING, Phase
from countersign.errors import AbsentError, ApiError, ConflictError, RefusedError, is_transient
from countersign.lifecycle.approval.policy_cache import PolicyCache
from countersign.lifecycle.execution.context import interruption
from countersign.lifecycle.followups.outbox import Outbox
from countersign.lifecycle.reconciler import Reconciler
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from countersign.runtime.attempts import Attempts, FailedAttempt
from countersign.runtime.tracked import TrackedRequest
from countersign.runtime.unanswered import UnansweredRequests
from countersign.runtime.workqueue import WorkQueue
from countersign.schema.models import first_problem
from countersign.telemetry.unreadable import warn_unreadable_item
from countersign.text.untrusted import clip_before
from countersign.timing.clock import Clock
from countersign.timing.limiter import KeyedLimiter
from countersign.timing.stopping import Stop

log = structlog.get_logger()
_LEFT_ALONE = (
    ". This version of the operator cannot read the request and leaves it unchanged. Upgrade "
    "the operator."
)
_RETRY_SECONDS = 2.0
_COMMAND_START = 200
"""The number of characters in which a command has its verb."""
_MAX_DECISIONS, _MAX_PLANS, _MAX_READS, _MAX_PER_NAMESPACE = 16, 64, 16, 4
"""Requests that are processed concurrently. Planning has its own limit because it may be slow."""


@dataclass(frozen=True)
class _Unreadable:
    """A request that has fields which this version cannot read."""

    metadata: Metadata


class RequestController:
    """Reconciles each request when it changes or when it is due."""

    def __init__(
        self,
        reconciler: Reconciler,
        status_writer: KubernetesStatusWriter,
        outbox: Outbox,
        policy_cache: PolicyCache,
        clock: Clock,
        *,
        sweep: float,
    ) -> None:
        """Set up the controller. It rereads a request whose event is ``sweep`` seconds late."""
        self._reconciler = reconciler
        self._status_writer = status_writer
        self._outbox = outbox
        self._policy_cache = policy_cache
        self._clock = clock
        self._sweep = sweep
        self._entries: dict[str, TrackedRequest] = {}  # By UID.
        self.unanswered = UnansweredRequests(clock)
        self._queue = WorkQueue(self._process, retry_after=sweep)
        self._attempts = Attempts(reconciler, self._queue, clock, sweep=sweep)
        self._draining = False
        self._decisions = KeyedLimiter(in_all=_MAX_DECISIONS, of_each=_MAX_PER_NAMESPACE)
        self._plans = KeyedLimiter(in_all=_MAX_PLANS, of_each=_MAX_PER_NAMESPACE)
        self._reads = KeyedLimiter(in_all=_MAX_READS, of_each=_MAX_PER_NAMESPACE)
        outbox.messages.on_results = self._reconcile_again

    def observe(self, event: str | None, body: Mapping[str, Any]) -> None:
        """Handle an event of the watch. Complete requests leave the watch as ``DELETED``."""
        metadata = Metadata.model_validate(body["metadata"])
        if (entry := self._entries.get(metadata.uid)) is None:
            entry = TrackedRequest(metadata.uid, metadata.namespace, metadata.name)
            self._entries[metadata.uid] = entry
        if event == "DELETED":
            entry.removed = body
            if entry.stop is not None:
                entry.stop.because("deleted")
        elif 0 < metadata.version <= entry.version:
            return
        else:
            entry.latest, entry.version = body, metadata.version
            spec = body.get("spec") or {}
            if entry.stop is not None and spec.get("cancelled") is True:
                _cancel(entry.stop, body)
            if spec.get("holdEnded") and (released := _parse_or_none(body)) is not None:
                self._outbox.released(released)
        self._queue.add(metadata.uid)

    def requeue(self, uids: Iterable[str]) -> None:
        """Reconcile requests because their policies have changed."""
        for uid in uids:
            if uid in self._entries:
                self._queue.add(uid)

    def _reconcile_again(self, request: ApprovalRequest) -> None:
        """Reconcile a version that is in memory for another reason, unless there is a newer one."""
        entry = self._entries.get(request.metadata.uid)
        if entry is None:
            return
        if entry.latest is None and entry.version == request.metadata.version:
            entry.latest = request
        self._queue.add(request.metadata.uid)

    async def execute(self, uid: str) -> FailedAttempt | None:
        """Execute a request. Returns an attempt to retry, or None if nothing is left to do."""
        if (entry := self._entries.get(uid)) is None or self._draining:
            return None
        return await self._attempts.until_failure(entry)

    async def drain(self, seconds: float) -> None:
        """Stop, but first give running attempts some seconds to finish and write their outcome."""
        self._draining = True
        for entry in self._entries.values():
            entry.close()
        await self._queue.close()
        await self._attempts.drain(seconds)

    # --- Reconciling --------------------------------------------------------------------------

    async def _process(self, uid: str) -> float | None:
        """Reconcile the newest version of a request; returns when to do so again, in seconds."""
        if (entry := self._entries.get(uid)) is None:
            return None
        try:
            async with entry.lock:
                entry.ready.clear()
                if entry.latest is None and entry.removed is None:
                    if (seconds := self._seconds_until_removal(entry)) > 0:
                        return seconds
                    await self._read(entry)
                if entry.removed is not None:
                    await self._remove(entry, entry.removed)
                    return None
                async with self._limit(entry):
                    latest, entry.latest = entry.latest, None
                    request = await self._parse(latest)
                    return await self._reconcile(entry, request) if request else None
        except ApiError as error:
            if isinstance(error, ConflictError | AbsentError):
                return self._sweep  # An event with the newer version will come before that.
            log.warning("reconciliation failed; retrying", request=entry.key, error=str(error))
            return _RETRY_SECONDS if is_transient(error) else self._sweep

    async def _reconcile(self, entry: TrackedRequest, request: ApprovalRequest) -> float | None:
        entry.removal_due = None
        self.requeue(self._policy_cache.add_request(request))
        self.unanswered.update(request)
        stop = interruption(request)
        has_work_left = stop is None or not stop.of_rollback.is_set()
        if request.phase in MOVING and not entry.backing_off and has_work_left:
            entry.hand_over(request)
            return None
        entry.stop = stop  # A later decision has to reach the attempt that winds the request up.
        try:
            result = await self._reconciler.reconcile(request, stop)
        finally:
            entry.stop = None
        if entry.accept(request, result):
            self._queue.add(entry.uid)
            return None
        if request.status.completed_on is not None:
            entry.removal_due = self._clock.now() + timedelta(seconds=self._sweep)
            return self._sweep
        return result.seconds_until_next(self._clock.now(), self._sweep)

    def _limit(self, entry: TrackedRequest) -> AbstractAsyncContextManager[None]:
        """Limit how many pending requests are processed and in memory as models concurrently."""
        if isinstance(entry.latest, ApprovalRequest):
            return nullcontext()  # The request has just made its previous transition.
        status = (entry.latest or {}).get("status") or {}
        if status.get("phase", Phase.PENDING) != Phase.PENDING:
            return nullcontext()
        planned = any(
            (each["type"], each["status"]) == (ConditionType.PLANNED, "True")
            for each in status.get("conditions") or ()
        )
        queue = f"{entry.namespace}/commands" if _mentions_exec(entry.latest) else entry.namespace
        return (self._decisions if planned else self._plans).of(queue)

    async def _parse(
        self, latest: Mapping[str, Any] | ApprovalRequest | None
    ) -> ApprovalRequest | None:
        """The request as a model; None if it cannot be read.

        Another version of the operator may have written it, for example during an upgrade. So it
        is left as it is for an operator that can read it, and an Event reports that.
        """
        if not isinstance(latest, Mapping):
            return latest
        try:
            return ApprovalRequest.model_validate(latest)
        except ValidationError as error:
            unreadable = _Unreadable(Metadata.model_validate(latest["metadata"]))
            warn_unreadable_item("ApprovalRequest", latest, error)
            note = clip_before(first_problem(error), _LEFT_ALONE)
            await self._outbox.post_events(
                unreadable, EventDraft("unreadable", "Warning", "Unreadable", note)
            )
            return None

    async def _read(self, entry: TrackedRequest) -> None:
        """Read a request that is due, but of which no new version has come."""
        live: Mapping[str, Any] = {}
        async with self._reads.of(entry.namespace):
            with suppress(AbsentError):
                live = await self._status_writer.read(entry.namespace, entry.name)
        if not live or live["metadata"]["uid"] != entry.uid:
            entry.removed = {}
        elif (live.get("status") or {}).get("completedOn"):
            entry.removed = live
        else:
            entry.latest = entry.latest or live

    # --- Complete and deleted requests --------------------------------------------------------

    def _seconds_until_removal(self, entry: TrackedRequest) -> float:
        """How long to wait for the DELETED event of a complete request; 0 for any other request.

        Events that came during the execution wake the work queue afterward. Reading the request
        then would find nothing new.
        """
        if entry.removal_due is None:
            return 0
        return (entry.removal_due - self._clock.now()).total_seconds()

    async def _remove(self, entry: TrackedRequest, last: Mapping[str, Any]) -> None:
        """Forget a request that is complete or was deleted; ``last`` is its last known version."""
        if last and (complete := await self._read_completed(last)) is not None:
            if (request := _parse_or_none(complete)) is not None:
                self.requeue(self._policy_cache.add_request(request))
        else:
            self._reconciler.deleted(_parse_or_none(last), entry.unwritten)
        self._entries.pop(entry.uid).close()
        self._policy_cache.remove_request(entry.uid)
        self.unanswered.remove(entry.uid)
        self._reconciler.forget(entry.uid)

    async def _read_completed(self, last: Mapping[str, Any]) -> Mapping[str, Any] | None:
        """The complete request; None if it was deleted."""
        try:
            return await self._status_writer.completed(last)
        except RefusedError as error:
            log.warning("failed to look up a removed request", error=str(error))
            return None  # Doing its follow-up tasks twice does no harm.


def _mentions_exec(body: Mapping[str, Any] | None) -> bool:
    """Whether a request probably runs a command, without the cost of parsing it.

    Commands wait in a queue of their own, because anyone can run many that a policy lists.
    """
    spec = (body or {}).get("spec") or {}
    first = (spec.get("steps") or [spec])[0]
    text = first.get("action") or (first.get("operation") or {}).get("type") or ""
    return "exec" in text[:_COMMAND_START].lower().split()


def _parse_or_none(body: Mapping[str, Any]) -> ApprovalRequest | None:
    try:
        return ApprovalRequest.model_validate(body)
    except ValidationError as error:
        if body:
            warn_unreadable_item("ApprovalRequest", body, error)
        return None


def _cancel(stop: Stop, body: Mapping[str, Any]) -> None:
    """Stop a running attempt, even if its request has become unreadable."""
    try:
        interruption(ApprovalRequest.model_validate(body), stop)
    except ValidationError:
        stop.because(cancelled(body["spec"].get("cancelledBy"), body["spec"].get("cancelComment")))
