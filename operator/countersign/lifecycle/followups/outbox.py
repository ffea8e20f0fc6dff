"""Runs the follow-up tasks of requests, and sends their messages and Events.

``status.effects`` lists what is still to be done, so that another process can continue. Errors are
logged and retried here: they cannot change the outcome of a request.
"""

import asyncio
from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Protocol

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.events import EventDraft, HasMetadata
from countersign.api.phase import MOVING
from countersign.api.tasks import (
    KNOWLEDGE,
    RECOVERY,
    REVERT_CHECK,
    REVIEW,
    TaskResult,
    TaskState,
    pending,
)
from countersign.api.timeline import translated
from countersign.errors import ApiError, CountersignError
from countersign.evidence.judging.verdicts import Finding
from countersign.incidents.backends import Backends
from countersign.incidents.repair import ExecutedRequest, retry_conflicts
from countersign.incidents.shared_requests import shared_events
from countersign.lifecycle.execution.later_requests import LaterRequests
from countersign.lifecycle.followups.helped import EarlierPreviews, preview_helped, task_result
from countersign.lifecycle.followups.hold import (
    LOOK_EVERY,
    as_deleted,
    follow_hold,
    next_hold_check,
)
from countersign.lifecycle.followups.recovery import look_for_recovery
from countersign.lifecycle.followups.review import next_review_check
from countersign.lifecycle.followups.task_status import with_message, with_results
from countersign.lifecycle.followups.tasks import TASKS, Task, with_check, with_tasks
from countersign.notifications.events import warnings_since
from countersign.notifications.notifier import Notifier
from countersign.notifications.outgoing import OutgoingMessages
from countersign.operations.impact.affected_workloads import workloads_of
from countersign.parsing.request_secrets import public_text
from countersign.policy.approval_policy import earliest
from countersign.telemetry.metrics import PrometheusMeter
from countersign.timing.backoff import FIRST_RETRY, Backoff

log = structlog.get_logger()
_BLOCKING_TIMEOUT = 10.0
"""Seconds for tasks that delay a status."""
_TASK_TIMEOUT = 30.0
"""Seconds for all other tasks."""
_TIMER_TOLERANCE = timedelta(milliseconds=500)
"""A task may run this much too early, because timers are not exact."""
_FIRST_PREVIEW, _PREVIEW_INTERVAL = timedelta(seconds=10), timedelta(seconds=30)
_MAX_DELETED = 1000
"""Maximum number of deleted requests in memory. Each has about ten kilobytes."""
MAX_UNPOSTED = 1000
"""Maximum number of Events that wait in the background. Each keeps its request in memory."""
PARALLEL_POSTS = 8
"""Events in the background leave most connections to the API server to executions."""
POST_DELAY = 1.0
"""Seconds for which such an Event lets the execution go first, unless that completes sooner."""


class StatusWriter(Protocol):
    """Writes the status of requests, and Events about them."""

    async def save_if_unchanged(
        self, request: ApprovalRequest, status: ApprovalRequestStatus
    ) -> ApprovalRequest:
        """Write a status. Raises ``ApiError`` 409 if the request has changed since it was read."""

    async def post(self, request: HasMetadata, event_draft: EventDraft) -> None:
        """Create an Event, if it does not exist yet."""


class Outbox:
    """The follow-up tasks, messages and Events of all requests."""

    def __init__(
        self,
        backends: Backends,
        status_writer: StatusWriter,
        meter: PrometheusMeter,
        *,
        notifier: Notifier | None = None,
        revert_check_delay: timedelta = timedelta(minutes=5),
        check_helped: bool = False,
    ) -> None:
        """Set up the outbox. Without ``check_helped``, check only what controllers may revert."""
        self._check_helped = check_helped
        self._backends = backends
        self._clock = backends.clock
        self._status_writer = status_writer
        self._meter = meter
        self._revert_check_delay = revert_check_delay
        self.messages = OutgoingMessages(notifier, backends.clock, meter)
        self._backoff = Backoff()
        self._previewed: dict[str, datetime] = {}
        """When the workloads of a request were last looked at before its delayed check."""
        self._looks: dict[str, EarlierPreviews] = {}
        self._deleted: dict[str, asyncio.Task[None]] = {}
        self._releases: set[asyncio.Task[None]] = set()
        self._unposted: set[asyncio.Task[None]] = set()
        self._post_slots = asyncio.Semaphore(PARALLEL_POSTS)
        self._may_post: dict[str, asyncio.Event] = {}
        """Ends the delay of a request's Events in the background, by its UID."""

    # --- Tasks after an execution -------------------------------------------------------------

    async def run_tasks(self, request: ApprovalRequest) -> ApprovalRequestStatus:
        """Run the tasks that are due. Returns the new status."""
        status = await self._run(await self._preview(request), _TASK_TIMEOUT)
        return with_results(request.with_status(status), {}, self._clock.now())

    async def after_execution(
        self, request: ApprovalRequest, *events: EventDraft
    ) -> ApprovalRequestStatus:
        """List the follow-up tasks of a request that has just ended, and return its new status.

        The knowledge entry and the Events are written here, and the other tasks start once the
        status is written. The delayed check is scheduled before the knowledge entry, so that the
        entry adds no trust yet.
        """
        request = request.with_status(with_tasks(request, self._clock.now()))
        if self._check_helped:
            request = request.with_status(with_check(request, self._clock.now()))
        entry = self._run(request, _BLOCKING_TIMEOUT, only=KNOWLEDGE)
        status, _ = await asyncio.gather(entry, self.post_events(request, *events))
        return status

    def after_rejection(self, request: ApprovalRequest) -> ApprovalRequestStatus:
        """Return the status of a request that could not be planned, with a task to record it."""
        return with_results(request, {KNOWLEDGE: TaskResult(TaskState.PENDING)}, self._clock.now())

    def remind(self, request: ApprovalRequest) -> None:
        """Remind the approvers of a pending request, if a reminder is due."""
        self.messages.remind(request)

    def released(self, request: ApprovalRequest) -> None:
        """End the hold of a request that is still running, because a user has released it.

        The task that normally does so starts only after the request has ended. Call this for each
        version of the request, because a step can write its marks at the same time.
        """
        if request.may_hold and not request.phase.terminal:
            task = asyncio.create_task(self._release(request), name=f"release of {request.key}")
            self._releases.add(task)
            task.add_done_callback(self._releases.discard)

    async def _release(self, request: ApprovalRequest) -> None:
        """Remove the marks of a request's hold. A failure is only logged."""
        try:
            async with asyncio.timeout(_TASK_TIMEOUT):
                await retry_conflicts(follow_hold, ExecutedRequest(request, self._backends))
        except (CountersignError, TimeoutError) as error:  # The task reports it later.
            log.warning("failed to end a hold", request=request.key, error=_description(error))

    def next_run(self, request: ApprovalRequest) -> datetime | None:
        """Return when to call ``run_tasks`` again, or None if nothing has to be done later."""
        now = self._clock.now()
        retry_at = now + timedelta(seconds=FIRST_RETRY) if self.messages.unsent(request) else None
        look_at = next_hold_check(
            request, now, min(LOOK_EVERY, self._revert_check_delay or LOOK_EVERY)
        )
        due = (self._due(task, request) for task in _pending(request))
        checks = (look_at, self._next_preview(request), next_review_check(request))
        return earliest((retry_at, *checks, *due))

    def _next_preview(self, request: ApprovalRequest) -> datetime | None:
        """Return when to poll the changed workloads ahead of the delayed check; None for never.

        Most faults appear early, so the intervals start short and grow.
        """
        plan, delayed = request.status.plan, [task for task in _pending(request) if task.delayed]
        if not delayed or plan is None or not workloads_of(plan):
            return None
        since = request.status.tasks[delayed[0].name].since
        last = self._previewed.get(request.metadata.uid, since)
        at = last + min(max(last - since, _FIRST_PREVIEW), _PREVIEW_INTERVAL)
        is_early = max(at, self._clock.now()) < since + self._revert_check_delay - _TIMER_TOLERANCE
        return at if is_early else None

    async def _preview(self, request: ApprovalRequest) -> ApprovalRequest:
        """Poll the workloads if that is due, and answer "did it help?" early if possible."""
        due, now = self._next_preview(request), self._clock.now()
        if due is None or due - now > _TIMER_TOLERANCE:
            return request
        self._previewed[request.metadata.uid] = now
        try:
            async with asyncio.timeout(_TASK_TIMEOUT):
                results = await self._early_results(ExecutedRequest(request, self._backends))
        except Exception as error:  # noqa: BLE001 - the check itself is retried
            log.info("failed to look at the workloads", error=_description(error))
            return request
        return request.with_status(with_results(request, results, now))

    async def _early_results(self, executed: ExecutedRequest) -> dict[str, TaskResult]:
        if not executed.request.awaits_check:
            recovery = await look_for_recovery(executed)
            return {RECOVERY: recovery} if recovery.state is TaskState.DONE else {}
        new = EarlierPreviews(LaterRequests(self._backends.repository))
        earlier = self._looks.setdefault(executed.request.metadata.uid, new)
        return {REVERT_CHECK: await preview_helped(executed, earlier)}

    def _due(self, task: Task, request: ApprovalRequest) -> datetime | None:
        """Return when to retry a failed task, or to start a delayed one; None if it is due now."""
        retry_at = self._backoff.retry_at(request.metadata.uid, task.name)
        if retry_at is None and task.delayed:
            return request.status.tasks[task.name].since + self._revert_check_delay
        return retry_at

    async def _run(
        self, request: ApprovalRequest, seconds: float, only: str | None = None
    ) -> ApprovalRequestStatus:
        """Run the due tasks, or ``only`` the one with that name, and return the new status.

        Each task gets at most ``seconds``.
        """
        now, executed = self._clock.now(), ExecutedRequest(request, self._backends)
        for task in TASKS:
            if task not in _pending(executed.request) or only not in (None, task.name):
                continue
            due = self._due(task, executed.request)
            if due is None or due - now <= _TIMER_TOLERANCE:
                results = {task.name: await self._result(task, executed, seconds)}
                status = with_results(executed.request, results, self._clock.now())
                executed.request = executed.request.with_status(status)
        return executed.request.status

    async def _result(self, task: Task, executed: ExecutedRequest, seconds: float) -> TaskResult:
        """Run one task, and return its result. After an error, the task stays pending."""
        uid = executed.request.metadata.uid
        try:
            async with asyncio.timeout(seconds):
                result = await retry_conflicts(task.run, executed)
        except Exception as error:  # noqa: BLE001 - retried later
            self._meter.failed_task(task.name)
            log.warning(
                "follow-up task failed; retrying", task=task.name, error=_description(error)
            )
            self._backoff.failed(uid, task.name, self._clock.now())
            return TaskResult(TaskState.PENDING, _description(error))
        self._backoff.succeeded(uid, task.name)
        if result.state is TaskState.SKIPPED:
            log.info("follow-up task is skipped", task=task.name, why=result.message)
        return result

    # --- Messages and Events ------------------------------------------------------------------

    async def before_write(
        self, request: ApprovalRequest, status: ApprovalRequestStatus | None
    ) -> ApprovalRequestStatus | None:
        """Complete a request's next status, and return it; None if there is nothing to write.

        This adds the results of sent messages and the messages that are now due, and translates new
        timeline events into the team's language. Events that the timeline has no room for are moved
        to the store.
        """
        status = status or request.status
        if results := self.messages.results(request):
            status = with_results(request.with_status(status), results, self._clock.now())
        if status == request.status:
            return None
        await self._keep_events(request, status)
        translate, written = self._backends.language.translate, request.status.timeline
        timeline = (
            each if each in written else translated(each, translate) for each in status.timeline
        )
        status = status.model_copy(update={"timeline": tuple(timeline)})
        return self._with_messages(request, status)

    async def _keep_events(self, request: ApprovalRequest, status: ApprovalRequestStatus) -> None:
        """Save the timeline events that the new status drops to the store."""
        dropped = [each for each in request.status.timeline if each not in status.timeline]
        if not dropped:
            return
        try:
            async with asyncio.timeout(_BLOCKING_TIMEOUT):
                await self._backends.store.add_events(
                    request.metadata.uid, shared_events(request, dropped)
                )
        except Exception as error:  # noqa: BLE001 - the request continues
            self._meter.failed_task("timeline")
            log.warning("events are lost", error=_description(error), count=len(dropped))

    def _with_messages(
        self, request: ApprovalRequest, status: ApprovalRequestStatus
    ) -> ApprovalRequestStatus:
        """Return a status with a pending task for each notification that its change calls for."""
        for name in self.messages.due(request, request.with_status(status)):
            status = with_message(request, status, name, self._clock.now())
        return status

    async def post_events(self, request: HasMetadata, *events: EventDraft) -> None:
        """Post Events. Failures are not retried."""
        for event_draft in events:
            try:
                note = event_draft.note
                if isinstance(request, ApprovalRequest):
                    note = public_text(request, note)
                await self._status_writer.post(request, replace(event_draft, note=note))
            except Exception as error:  # noqa: BLE001 - Events are not essential
                self._meter.failed_task("event")
                log.warning("event could not be posted", step=event_draft.step, error=str(error))

    def post_in_background(self, request: ApprovalRequest, event: EventDraft) -> None:
        """Post an Event without waiting for it. It is dropped if too many are waiting."""
        if len(self._unposted) >= MAX_UNPOSTED:
            self._meter.failed_task("event")
            log.warning("too many events are waiting; one is dropped", step=event.step)
            return
        may_post = self._may_post.setdefault(request.metadata.uid, asyncio.Event())
        posting = self._post_in_turn(request, event, may_post)
        task = asyncio.create_task(posting, name=f"event {event.step}")
        self._unposted.add(task)
        task.add_done_callback(self._unposted.discard)

    async def _post_in_turn(
        self, request: ApprovalRequest, event: EventDraft, may_post: asyncio.Event
    ) -> None:
        """Post an Event when a slot is free. An approved request gets a head start."""
        if request.phase in MOVING:
            with suppress(TimeoutError):
                await asyncio.wait_for(may_post.wait(), POST_DELAY)
        async with self._post_slots:
            await self.post_events(request, event)

    async def until_posted(self, seconds: float | None = None) -> None:
        """Wait for the Events in the background. After ``seconds``, the rest is dropped."""
        while self._may_post:
            self._may_post.popitem()[1].set()
        if not self._unposted:
            return
        _, late = await asyncio.wait(self._unposted, timeout=seconds)
        if late:
            log.warning("failed to post some events in time", count=len(late))
        for task in late:
            task.cancel()
        await asyncio.gather(*late, return_exceptions=True)

    def forget(self, uid: str) -> None:
        """Drop what is held in memory about a request that was deleted or is finished."""
        self.messages.forget(uid)
        self._backoff.forget(uid)
        self._previewed.pop(uid, None)
        self._looks.pop(uid, None)
        if may_post := self._may_post.pop(uid, None):
            may_post.set()

    async def flush(self, seconds: float) -> None:
        """At shutdown, post the waiting Events and record which notifications were delivered.

        Tasks of deleted requests are abandoned.
        """
        if self._deleted:
            log.warning("tasks of deleted requests are lost", requests=len(self._deleted))
        tasks = [*self._deleted.values(), *self._releases]
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        await asyncio.gather(self.until_posted(seconds), self._write_all_results(seconds))

    async def _write_all_results(self, seconds: float) -> None:
        """Record all deliveries that no status has yet, for at most this many seconds."""
        writes = map(self._write_results, self.messages.unwritten())
        try:
            async with asyncio.timeout(seconds):
                await asyncio.gather(*writes)
        except TimeoutError:
            log.warning("failed to record some deliveries; those notifications will be sent again")

    async def _write_results(self, request: ApprovalRequest) -> None:
        """Record in a request's status which of its notifications were delivered."""
        status = with_results(request, self.messages.results(request), self._clock.now())
        try:
            await self._status_writer.save_if_unchanged(request, status)
        except ApiError as error:
            log.warning("failed to record notification deliveries", error=str(error))

    # --- Deleted requests ---------------------------------------------------------------------

    def deleted(self, request: ApprovalRequest, *, before: ApprovalRequest | None = None) -> None:
        """Finish the tasks of a request that was deleted. They are only in memory.

        If the status of ``request`` could not be written, ``before`` is the request as it was last
        written.
        """
        if before is not None:
            request = request.with_status(self._with_messages(before, request.status))
        self.messages.send(request)
        uid = request.metadata.uid
        if uid in self._deleted or not _pending(request):
            return
        if len(self._deleted) >= _MAX_DELETED:
            log.error("too many deleted requests; the tasks of one are lost", request=request.key)
            return
        task = asyncio.create_task(self._finish_deleted(request), name=f"tasks of deleted {uid}")
        self._deleted[uid] = task
        task.add_done_callback(lambda _: self._deleted.pop(uid, None))

    async def _finish_deleted(self, request: ApprovalRequest) -> None:
        """Run the remaining tasks of a deleted request in memory, until all are done."""
        if request.awaits_check:
            deleted = Finding("Unknown", "NotChecked", "The request was deleted.")
            results = {REVERT_CHECK: task_result(deleted, self._clock.now(), TaskState.SKIPPED)}
            request = request.with_status(with_results(request, results, self._clock.now()))
        # No one can review a deleted request, or read that its workloads have recovered.
        left = [task.name for task in _pending(request) if task.name not in (REVIEW, RECOVERY)]
        effects = {name: request.status.tasks[name] for name in left}
        status = request.status.model_copy(update={"tasks": effects})
        request = as_deleted(request.with_status(status))
        while True:
            before, request = request, request.with_status(await self.run_tasks(request))
            self.messages.send(request.with_status(self._with_messages(before, request.status)))
            await self.post_events(request, *warnings_since(before, request))
            if not (left := [task.name for task in _pending(request)]):
                break
            log.info("tasks of a deleted request are still pending", request=request.key, left=left)
            now = self._clock.now()
            retry_at = self.next_run(request) or now + timedelta(seconds=FIRST_RETRY)
            await asyncio.sleep((retry_at - now).total_seconds())
        self.messages.forget(request.metadata.uid)
        log.info("all tasks of a deleted request are done", request=request.key)


def _pending(request: ApprovalRequest) -> list[Task]:
    """Return the pending tasks, in the order of execution. Messages are not among them."""
    names = pending(request.status.tasks)
    return [task for task in TASKS if task.name in names]


def _description(error: Exception) -> str:
    """Describe an error for the status. Texts of other libraries could contain secrets."""
    if isinstance(error, CountersignError):
        return str(error) or type(error).__name__
    return "The task timed out." if isinstance(error, TimeoutError) else type(error).__name__
