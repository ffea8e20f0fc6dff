"""The queue of a channel, which sends one message at a time and retries failures.

After a failure the whole channel pauses, with exponential backoff. A message that fails twice moves
behind the others, so that one that the service cannot process does not block them.
"""

import asyncio
import random
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from http import HTTPStatus
from math import inf
from typing import Any, Literal, Protocol

import structlog

from countersign.notifications.protection import Message
from countersign.timing.backoff import delay

log = structlog.get_logger()
GIVE_UP_AFTER = 2 * 3600.0
"""Seconds for which transient failures are retried."""
LONGEST_PAUSE = 300.0
"""Maximum seconds between two attempts, in addition to the server's ``Retry-After``."""
LONGEST_RETRY_AFTER = 3600.0
"""Maximum seconds of ``Retry-After`` that are respected."""
_FIRST_PAUSE = 1.0
_TRANSIENT = (HTTPStatus.REQUEST_TIMEOUT, HTTPStatus.TOO_EARLY, HTTPStatus.TOO_MANY_REQUESTS)

Result = Literal["delivered", "retried", "dead", "overflow", "abandoned"]


@dataclass(frozen=True)
class DeliveryResult:
    """The result of an attempt: an HTTP status code, or a problem. It contains no secrets."""

    code: int | None
    problem: str = ""
    retry_after: float = 0.0
    """Seconds."""
    unavailable: bool = False
    """Whether the code does not come from the service itself, as while it is being rolled out."""

    @property
    def delivered(self) -> bool:
        return self.code in range(200, 300)

    @property
    def transient(self) -> bool:
        """Whether to try again."""
        return (
            self.code is None
            or self.unavailable
            or self.code in _TRANSIENT
            or self.code >= HTTPStatus(500)
        )

    def __str__(self) -> str:
        return f"HTTP {self.code}" if self.code is not None else self.problem


class Channel(Protocol):
    """Sends messages to one URL."""

    async def send(self, message: Message) -> DeliveryResult:
        """Make one attempt to deliver a message."""
        ...


@dataclass(frozen=True)
class Timing:
    """Time and randomness, which tests replace."""

    sleep: Callable[[float], Awaitable[object]] = asyncio.sleep
    random: Callable[[], float] = random.random
    monotonic: Callable[[], float] = time.monotonic


@dataclass
class _Queued:
    """A message in the queue. Times are from ``Timing.monotonic``."""

    message: Message
    since: float
    due: float
    failures: int = 0
    failing_since: float = inf
    deferred: int = 0
    """Messages with a lower number are sent first."""


class ChannelQueue:
    """At most ``limit`` messages, sent one at a time."""

    def __init__(
        self,
        name: str,
        channel: Channel,
        report: Callable[[str, Message, Result], None],
        *,
        limit: int,
        timing: Timing,
    ) -> None:
        """``report`` receives the channel's name, the message and the result of each attempt."""
        self.last_error: str | None = None
        """Why the latest attempt has failed; None if it has succeeded."""
        self._name = name
        self._channel = channel
        self._report = report
        self._limit = limit
        self._timing = timing
        self._queued: dict[str, _Queued] = {}
        self._changed = asyncio.Event()
        self._idle = asyncio.Event()
        self._idle.set()
        self._pausing = False
        self._failures = 0
        self._failing_since = inf
        self._worker: asyncio.Task[None] | None = None

    def put(self, message: Message) -> None:
        """Add a message, or give it up if the queue is full."""
        if len(self._queued) >= self._limit:
            self._give_up(message, "overflow", f"{self._limit} messages are already queued")
            return
        now = self._timing.monotonic()
        self._queued[message.id] = _Queued(message, since=now, due=now)
        if not self._pausing:
            self._idle.clear()
        self._changed.set()

    def start(self) -> None:
        self._worker = asyncio.create_task(self._work(), name=f"notifications to {self._name}")

    async def idle(self) -> None:
        """Wait until everything is sent or the channel pauses."""
        await self._idle.wait()

    async def stop(self) -> None:
        """Stop immediately. The next process sends the remaining messages."""
        if self._worker is not None:
            self._worker.cancel()
            await asyncio.gather(self._worker, return_exceptions=True)
        for each in self._queued.values():
            self._report(self._name, each.message, "abandoned")
        if self._queued:
            log.warning("notifications are not sent", channel=self._name, count=len(self._queued))

    async def _work(self) -> None:
        while True:
            queued = await self._next()
            self._idle.clear()
            try:
                response = await self._channel.send(queued.message)
            except Exception as error:  # noqa: BLE001 - a bug must not end the worker
                # Its text is left out, because it may contain the URL.
                response = DeliveryResult(None, f"internal error ({type(error).__name__})")
            self.last_error = None if response.delivered else str(response)
            if response.transient:
                await self._pause_after(queued, response)
                continue
            self._failures, self._failing_since = 0, inf
            del self._queued[queued.message.id]
            for each in self._queued.values():
                each.deferred = 0
            if response.delivered:
                log.info("notification sent", channel=self._name, message_id=queued.message.id)
                self._report(self._name, queued.message, "delivered")
            else:
                self._give_up(queued.message, "dead", f"{response}: not retrying")

    async def _next(self) -> _Queued:
        """Wait for the next message that is due."""
        while True:
            self._changed.clear()
            now = self._timing.monotonic()
            due = [each for each in self._queued.values() if each.due <= now]
            if due:
                return min(due, key=lambda each: each.deferred)
            self._idle.set()
            if not self._queued:  # No new task: Kopf would wait for it at the end.
                await self._changed.wait()
                continue
            seconds = min(each.due for each in self._queued.values()) - now
            waiting: list[asyncio.Future[Any]] = [
                asyncio.ensure_future(self._changed.wait()),
                asyncio.ensure_future(self._timing.sleep(seconds)),
            ]
            try:
                await asyncio.wait(waiting, return_when=asyncio.FIRST_COMPLETED)
            finally:
                for each in waiting:
                    each.cancel()

    async def _pause_after(self, queued: _Queued, response: DeliveryResult) -> None:
        """Delay the message and pause the channel, by exponential backoff with full jitter."""
        now = self._timing.monotonic()
        self._failures += 1
        queued.failures += 1
        self._failing_since = min(self._failing_since, now)
        queued.failing_since = min(queued.failing_since, now)
        if queued.failures > 1:
            queued.deferred = 1 + max(each.deferred for each in self._queued.values())
        self._give_up_old(response, now)
        # With the same jitter, the message is due when the pause ends.
        asked, jitter = min(response.retry_after, LONGEST_RETRY_AFTER), self._timing.random()
        queued.due = now + asked + jitter * _longest_pause(queued.failures)
        seconds = asked + jitter * _longest_pause(self._failures)
        if queued.message.id in self._queued:
            self._report(self._name, queued.message, "retried")
        log.info(
            "notification channel is failing; backing off",
            channel=self._name,
            message_id=queued.message.id,
            why=str(response),
            waiting=len(self._queued),
            seconds=round(seconds, 1),
        )
        self._pausing = True
        self._idle.set()
        await self._timing.sleep(seconds)
        self._pausing = False

    def _give_up_old(self, response: DeliveryResult, now: float) -> None:
        """Give up messages that have failed for two hours, or waited while all others failed."""
        limit = now - GIVE_UP_AFTER
        channel_down = self._failing_since <= limit
        for each in list(self._queued.values()):
            if each.failing_since <= limit or (channel_down and each.since <= limit):
                del self._queued[each.message.id]
                hours = f"{GIVE_UP_AFTER / 3600:g} h"
                self._give_up(each.message, "dead", f"{response}, and has been for {hours}")

    def _give_up(self, message: Message, result: Result, why: str) -> None:
        log.error(
            "notification abandoned",
            channel=self._name,
            message_id=message.id,
            request=message.key,
            step=str(message.step),
            why=why,
        )
        self._report(self._name, message, result)


def _longest_pause(failures: int) -> float:
    return delay(failures, first=_FIRST_PAUSE, longest=LONGEST_PAUSE)
