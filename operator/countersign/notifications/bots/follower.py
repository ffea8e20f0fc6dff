"""Keeps one message for each request and bot up to date.

The watch only reports which requests have changed. Each is read again right before it is drawn, so
neither a retry nor a restart can show an older state, or remind of a decided request.
"""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta

import structlog
from pydantic import ValidationError

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import COMPLETED_ON
from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.reflector import Reflector
from countersign.errors import ApiError, CountersignError
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.notifications.bots.bot import Bot, Card, ChatError, ContentError, MessageGoneError
from countersign.notifications.bots.cards import card_of, present, replies, shortened
from countersign.notifications.bots.services import create_bot
from countersign.notifications.bots.threads import ChatThread, Threads
from countersign.notifications.config import NotificationConfig
from countersign.notifications.message import Notification
from countersign.schema.resources import API_VERSION, PLURAL
from countersign.settings import Settings
from countersign.telemetry.metrics import PrometheusMeter
from countersign.timing.backoff import delay
from countersign.timing.clock import Clock

log = structlog.get_logger()
_LONGEST_PAUSE, _LONGEST_RETRY_AFTER = 60.0, 3600.0
_CLOCK_SKEW = timedelta(minutes=1)


@dataclass(frozen=True)
class _Subject:
    uid: str
    namespace: str
    name: str


class Follower:
    """The messages of all bots. It has a watch of its own, and nothing waits for it."""

    def __init__(
        self,
        config: NotificationConfig,
        settings: Settings,
        connection: Connection,
        clock: Clock,
        meter: PrometheusMeter,
    ) -> None:
        """Raises ``ConfigError``."""
        self.config, self.settings, self.clock, self.meter = config, settings, clock, meter
        self.connection = connection
        self.threads = Threads(connection, settings.namespace)
        language = Language(settings.locale, settings.time_zone)
        self._queues = [
            _BotQueue(name, create_bot(name, each, language), self)
            for name, each in config.bots.items()
        ]
        self._changed: dict[str, JsonObject] = {}
        self._wake = asyncio.Event()

    async def run(self) -> None:
        """Run until it is canceled."""
        while True:
            try:
                await self.threads.load()
                break
            except ApiError as error:
                log.warning("failed to read the IDs of chat messages; retrying", error=str(error))
                await asyncio.sleep(_LONGEST_PAUSE / 10)
        namespaces: Sequence[str | None] = self.settings.watch_namespaces or (None,)
        paths = (ObjectPath(API_VERSION, PLURAL, each) for each in namespaces)
        watches = (Reflector(self.connection, each, fields=f"{COMPLETED_ON}=") for each in paths)
        try:
            await asyncio.gather(
                self._note_changes(),
                *(each.run(self) for each in watches),
                *(each.work() for each in self._queues),
            )
        finally:
            for each in self._queues:
                await each.bot.close()

    def replaced(self, items: list[JsonObject]) -> None:
        for thread in self.threads.known.values():  # Some may have left the watch unnoticed.
            for queue in self._queues:
                if queue.name == thread.bot and not thread.is_final:
                    queue.add(_Subject(thread.uid, thread.namespace, thread.name))
        for each in items:
            self.changed(each)

    def changed(self, item: JsonObject) -> None:
        self._changed[item["metadata"]["uid"]] = item
        self._wake.set()

    gone = changed

    def lost(self, error: ApiError) -> None:
        """Nothing is drawn from the watch, so there is no state to drop."""

    async def _note_changes(self) -> None:
        """Store which messages to post, even while a chat service is down."""
        while True:
            await self._wake.wait()
            self._wake.clear()
            while self._changed:
                item = self._changed.pop(next(iter(self._changed)))
                subject = _Subject(
                    **{key: item["metadata"][key] for key in _Subject.__match_args__}
                )
                try:
                    message = self.message(ApprovalRequest.model_validate(item))
                    for queue in self._queues if message else ():
                        await queue.begin(subject, message)
                except Exception as error:  # noqa: BLE001 - the queues try again
                    log.warning("failed to record a chat message", error=_described(error))
                for queue in self._queues:
                    queue.add(subject)

    def message(self, request: ApprovalRequest) -> Notification | None:
        return present(request, self.config, self.settings.cluster_name, self.clock.now())

    async def read(self, subject: _Subject) -> ApprovalRequest | None:
        """The request as it is now; None if it was deleted."""
        path = ObjectPath(API_VERSION, PLURAL, subject.namespace, subject.name)
        try:
            found = await self.connection.request(Call("GET", path.url))
        except ApiError as error:
            if not error.not_found:
                raise
            return None
        is_same = found["metadata"]["uid"] == subject.uid
        return ApprovalRequest.model_validate(found) if is_same else None


class _BotQueue:
    """Updates the messages of one bot, one at a time."""

    def __init__(self, name: str, bot: Bot, follower: Follower) -> None:
        self.name, self.bot, self._follower = name, bot, follower
        self._threads, self._clock = follower.threads, follower.clock
        self._due: dict[_Subject, None] = {}
        self._wake = asyncio.Event()
        self._timers: dict[str, asyncio.TimerHandle] = {}
        self._shown: dict[str, int] = {}
        """The hash of each unfinished request's card."""
        self._unposted: set[str] = set()
        """Requests for which certainly no message has been sent."""

    def add(self, subject: _Subject) -> None:
        self._due[subject] = None
        self._wake.set()

    def _thread(self, subject: _Subject) -> ChatThread | None:
        thread = self._threads.known.get(f"{self.name}.{subject.uid}")
        return thread if thread is not None and thread.chat == self.bot.config.chat else None

    async def begin(self, subject: _Subject, message: Notification | None) -> None:
        """Follow a request from now on, if a route selects it."""
        routes = (each for each in self._follower.config.routes if self.name in each.channels)
        if message and not self._thread(subject) and any(each.matches(message) for each in routes):
            self._unposted.add(subject.uid)
            about = {"bot": self.name, "chat": self.bot.config.chat, "since": self._clock.now()}
            await self._save(ChatThread.model_validate(about | vars(subject)))

    async def work(self) -> None:
        failures = 0
        while True:
            await self._wake.wait()
            self._wake.clear()
            while self._due:
                del self._due[subject := next(iter(self._due))]
                try:
                    with suppress(ValidationError):  # Another version has written the request.
                        await self._update(subject)
                    failures = 0
                except Exception as error:  # noqa: BLE001 - a bug must not end the worker
                    failures += 1
                    self._due[subject] = None  # Behind the others, so that it blocks none.
                    self._follower.meter.notified(self.name, "retried")
                    log.warning("chat message failed", bot=self.name, error=_described(error))
                    asked = error.retry_after if isinstance(error, ChatError) else 0.0
                    pause = delay(failures, first=1.0, longest=_LONGEST_PAUSE)
                    await asyncio.sleep(min(asked, _LONGEST_RETRY_AFTER) or pause)

    async def _update(self, subject: _Subject) -> None:
        if (timer := self._timers.pop(subject.uid, None)) is not None:
            timer.cancel()
        request = await self._follower.read(subject)
        message = self._follower.message(request) if request else None
        await self.begin(subject, message)
        if (thread := self._thread(subject)) is None:
            return
        if message is not None:
            thread = await self._show(thread, card_of(message, self.bot), message)
            thread = await self._reply(subject, thread, message)
        elif request is None and thread.message and not thread.is_final:
            deleted = self.bot.language.word(Phrase("The request was deleted."))
            with suppress(MessageGoneError):
                card = Card.saying(deleted, f"{thread.namespace}/{thread.name}")
                await self.bot.edit(thread.message, card)
        is_final = request is None or request.status.completed_on is not None
        if is_final:
            self._shown.pop(thread.uid, None)
            self._unposted.discard(thread.uid)
        if is_final != thread.is_final:
            await self._save(thread, is_final=is_final)

    async def _show(self, thread: ChatThread, card: Card, message: Notification) -> ChatThread:
        if self._shown.get(thread.uid) == hash(card):
            return thread
        self._shown.pop(thread.uid, None)  # After an error, it is unknown what is shown.
        try:
            shown = await self._edit_or_post(thread, card)
        except ContentError:
            shown = await self._edit_or_post(thread, shortened(card, self.bot.language))
        if shown != thread.message:  # A new message notifies by itself.
            news = replies(message, self.name, self._follower.config, self.bot.language)
            told = (*thread.replies, *(each.name for each in news if each.due is None))
            thread = await self._save(thread, message=shown, replies=told)
        self._shown[thread.uid] = hash(card)
        self._follower.meter.notified(self.name, "delivered")
        return thread

    async def _edit_or_post(self, thread: ChatThread, card: Card) -> str:
        known = thread.message
        if known is None and thread.uid not in self._unposted:
            known = await self.bot.find(thread.uid, thread.since - _CLOCK_SKEW)
        if known is not None:
            with suppress(MessageGoneError):
                await self.bot.edit(known, card)
                return known
        self._unposted.discard(thread.uid)
        return await self.bot.post(card)

    async def _reply(
        self, subject: _Subject, thread: ChatThread, message: Notification
    ) -> ChatThread:
        """Send the first reply that is due, and come back for the next one."""
        now = self._clock.now()
        found = replies(message, self.name, self._follower.config, self.bot.language)
        left = (each for each in found if each.name not in thread.replies)
        if (reply := min(left, key=lambda each: each.due or now, default=None)) is None:
            return thread
        seconds = ((reply.due or now) - now).total_seconds()
        if seconds <= 0:
            await self.bot.post(reply.card, thread.message)
            thread = await self._save(thread, replies=(*thread.replies, reply.name))
        loop = asyncio.get_running_loop()
        self._timers[subject.uid] = loop.call_later(max(seconds, 0), self.add, subject)
        return thread

    async def _save(self, thread: ChatThread, **changes: object) -> ChatThread:
        thread = thread.model_copy(update=changes)
        await self._threads.save(thread, self._clock.now())
        return thread


def _described(error: Exception) -> str:
    """Texts of other libraries could contain secrets."""
    return str(error) if isinstance(error, CountersignError) else type(error).__name__
