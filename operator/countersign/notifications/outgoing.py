"""Sends the messages that the status of a request lists as Pending.

A message is added to the status first and sent after that has been written, so that another process
sends it if this one ends. Its result becomes part of the next status.
"""

import asyncio
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.api.tasks import MESSAGE, TaskResult, TaskState, pending
from countersign.notifications.message import message_about, message_of
from countersign.notifications.notifier import Notifier
from countersign.notifications.request_updates import news, news_since
from countersign.parsing.request_secrets import public_action
from countersign.telemetry.metrics import PrometheusMeter
from countersign.timing.clock import Clock

log = structlog.get_logger()
_BATCH_SECONDS = 1.0
"""Results are collected for this time and written together."""
_NO_CHANNEL = "No channel is configured for this notification anymore."
_OUTDATED = "Superseded by a later event."


@dataclass
class _Sending:
    """A request with messages whose results are not in its status yet."""

    request: ApprovalRequest
    """The newest version that was reconciled."""
    results: dict[str, TaskResult | None] = field(default_factory=dict)
    """The result of each message by name; None while it is being sent."""

    @property
    def settled(self) -> dict[str, TaskResult]:
        """The result of each message that is no longer being sent, by the message's name."""
        return {name: result for name, result in self.results.items() if result is not None}


class OutgoingMessages:
    """The messages of all requests. Errors are logged, and never raised."""

    def __init__(self, notifier: Notifier | None, clock: Clock, meter: PrometheusMeter) -> None:
        """Send messages through ``notifier``. If that is None, pending messages are skipped."""
        self.on_results: Callable[[ApprovalRequest], None] = lambda _: None
        """Called when a request has results to be written; ``RequestController`` sets it."""
        self._notifier = notifier
        self._clock = clock
        self._meter = meter
        self._sending: dict[str, _Sending] = {}

    def due(self, before: ApprovalRequest, after: ApprovalRequest) -> list[str]:
        """Return the names of the messages that a new status requires, and a channel receives."""
        names: list[str] = []
        if self._notifier is not None:
            with self._errors_logged():
                for item in news_since(before, after):
                    message = message_about(item, after, public_action(after), self._clock.now())
                    if self._notifier.wants(message):
                        names.append(f"{MESSAGE}{item.name}")
        return names

    def send(self, request: ApprovalRequest) -> None:
        """Send the pending messages of a request, unless they are already being sent."""
        uid, status = request.metadata.uid, request.status
        if self._notifier is not None and request.phase is not Phase.PENDING:
            self._notifier.forget(uid)
        due = [name for name in pending(status.tasks) if name.startswith(MESSAGE)]
        if not due:
            self._sending.pop(uid, None)
            return
        sending = self._sending.setdefault(uid, _Sending(request))
        sending.request = request
        sending.results = {name: sending.results[name] for name in due if name in sending.results}
        for name in sorted(due, key=lambda name: (status.tasks[name].since, name)):
            if name not in sending.results:
                self._send(sending, name)

    def results(self, request: ApprovalRequest) -> Mapping[str, TaskResult]:
        """Return the results that are to be written into the status of a request."""
        sending = self._sending.get(request.metadata.uid)
        return sending.settled if sending is not None else {}

    def unwritten(self) -> list[ApprovalRequest]:
        """Return the requests with delivery results that are not in their status yet."""
        return [sending.request for sending in self._sending.values() if sending.settled]

    def unsent(self, request: ApprovalRequest) -> bool:
        """Whether sending a pending message has failed."""
        sending = self._sending.get(request.metadata.uid)
        names = (name for name in pending(request.status.tasks) if name.startswith(MESSAGE))
        return any(sending is None or name not in sending.results for name in names)

    def remind(self, request: ApprovalRequest) -> None:
        """Schedule a reminder that a request expires soon, or cancel it if its lifetime stops."""
        if self._notifier is None:
            return
        if request.status.expires_at is None:
            self._notifier.forget(request.metadata.uid)
        with self._errors_logged():
            for item in news(request, self._notifier.lead):
                if item.due is not None:
                    action, now = public_action(request), self._clock.now()
                    self._notifier.remind(message_about(item, request, action, now), item.due)

    def forget(self, uid: str) -> None:
        """Remove a request that was deleted or is finished."""
        self._sending.pop(uid, None)
        if self._notifier is not None:
            self._notifier.forget(uid)

    def _send(self, sending: _Sending, name: str) -> None:
        with self._errors_logged():
            request, now = sending.request, self._clock.now()
            message = message_of(request, name.removeprefix(MESSAGE), public_action(request), now)
            if message is None:
                sending.results[name] = TaskResult(TaskState.SKIPPED, _OUTDATED)
            elif self._notifier is None or not self._notifier.wants(message):
                sending.results[name] = TaskResult(TaskState.SKIPPED, _NO_CHANNEL)
            else:
                self._notifier.notify(message, partial(self._settled, sending, name))
                sending.results[name] = None

    def _settled(self, sending: _Sending, name: str, given_up: tuple[str, ...]) -> None:
        """Store the result of a message. ``given_up`` has the channels that did not receive it."""
        if name not in sending.results:
            return
        if not sending.settled:  # Otherwise the request is about to be reconciled already.
            uid = sending.request.metadata.uid
            asyncio.get_running_loop().call_later(_BATCH_SECONDS, self._report, uid)
        dead = TaskResult(TaskState.DEAD, f"Abandoned: {', '.join(given_up)}.")
        sending.results[name] = dead if given_up else TaskResult(TaskState.DONE)

    def _report(self, uid: str) -> None:
        if (sending := self._sending.get(uid)) is not None and sending.settled:
            self.on_results(sending.request)

    @contextmanager
    def _errors_logged(self) -> Iterator[None]:
        try:
            yield
        except Exception as error:  # noqa: BLE001 - messages must not affect the request
            self._meter.failed_task("notification")
            # The text of the error is left out, because it may contain a URL, which is a secret.
            log.warning("message could not be sent", error=type(error).__name__)
