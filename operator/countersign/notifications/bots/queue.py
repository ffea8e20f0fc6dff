"""Updates the messages of one bot, one at a time.

Each request is read right before it is drawn, so neither a retry nor a restart can show an older
state, or remind of a decided request. A request whose update fails backs off alone.
"""

import asyncio
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta

import structlog
from pydantic import ValidationError

from countersign.errors import CountersignError
from countersign.i18n.phrase import Phrase
from countersign.notifications.bots.bot import Bot, Card, ChatError, ContentError, MessageGoneError
from countersign.notifications.bots.cards import Reply, card_of, mentions, replies, shortened
from countersign.notifications.bots.source import RequestSource, Subject
from countersign.notifications.bots.threads import ChatThread, Threads
from countersign.notifications.health import DeliveryHealth
from countersign.notifications.message import Notification
from countersign.notifications.request_updates import approval_reply
from countersign.notifications.text.content import asks_for_approval
from countersign.notifications.text.layout import ChatMessage
from countersign.telemetry.metrics import PrometheusMeter
from countersign.telemetry.unreadable import warn_unreadable
from countersign.timing.backoff import delay

log = structlog.get_logger()
_LONGEST_PAUSE, _LONGEST_RETRY_AFTER = 60.0, 3600.0
_CHECK_SECONDS = 300.0
"""How often to check the token, and the permissions and policies that the buttons depend on."""
_CLOCK_SKEW = timedelta(minutes=1)


class BotQueue:
    """The requests whose messages may be out of date."""

    def __init__(
        self,
        name: str,
        bot: Bot,
        source: RequestSource,
        threads: Threads,
        health: DeliveryHealth,
        meter: PrometheusMeter,
    ) -> None:
        self.name, self.bot = name, bot
        self._source, self._threads, self._health, self._meter = source, threads, health, meter
        self._routes = [route for route in source.config.routes if name in route.channels]
        self._due: dict[Subject, None] = {}
        self._wake = asyncio.Event()
        self._timers: dict[str, asyncio.TimerHandle] = {}
        self._failures: dict[str, int] = {}
        self._shown: dict[str, int] = {}
        """The hash of each unfinished request's card."""
        self._unposted: set[str] = set()
        """Requests for which certainly no message has been sent."""

    def add(self, subject: Subject) -> None:
        self._due[subject] = None
        self._wake.set()

    def follows(self, subject: Subject) -> bool:
        return self._thread(subject) is not None

    async def begin(self, subject: Subject, message: Notification | None) -> None:
        """Follow a request from now on, if a route selects it."""
        if message and not self.follows(subject) and any(r.matches(message) for r in self._routes):
            self._unposted.add(subject.uid)
            about = {"bot": self.name, "chat": self.bot.config.chat, "since": message.time}
            await self._save(ChatThread.begin(**about, **vars(subject)))

    async def check_token(self) -> None:
        """Test the bot's token periodically and record its health, until the task is canceled.

        This reveals a revoked token before a request needs it.
        """
        while True:
            problem = None
            try:
                await self.bot.name()
            except Exception as error:  # noqa: BLE001 - a bug must not end the other tasks
                problem = described(error)
                log.warning("the bot cannot reach its service", bot=self.name, error=problem)
            self._health.record(self.name, problem)
            await asyncio.sleep(_LONGEST_PAUSE if problem else _CHECK_SECONDS)

    async def work(self) -> None:
        """Update the chat messages of each request that is due, until the task is canceled."""
        while True:
            await self._wake.wait()
            self._wake.clear()
            while self._due:
                del self._due[subject := next(iter(self._due))]
                if (timer := self._timers.pop(subject.uid, None)) is not None:
                    timer.cancel()
                try:
                    await self._update_if_readable(subject)
                except Exception as error:  # noqa: BLE001 - a bug must not end the worker
                    await self._back_off(subject, error)
                else:
                    self._failures.pop(subject.uid, None)
                    self._health.record(self.name, None, subject.uid)

    async def _back_off(self, subject: Subject, error: Exception) -> None:
        failures = self._failures[subject.uid] = self._failures.get(subject.uid, 0) + 1
        self._meter.notified(self.name, "retried")
        self._health.record(self.name, described(error), subject.uid)
        log.warning("chat message failed", bot=self.name, error=described(error))
        self._come_back(subject, delay(failures, first=1.0, longest=_LONGEST_PAUSE))
        if isinstance(error, ChatError):  # A rate limit applies to all messages.
            await asyncio.sleep(min(error.retry_after, _LONGEST_RETRY_AFTER))

    def _come_back(self, subject: Subject, seconds: float) -> None:
        """Update a request again after this time, unless that happens sooner anyway."""
        loop, timer = asyncio.get_running_loop(), self._timers.get(subject.uid)
        if timer is not None:
            if timer.when() <= loop.time() + seconds:
                return
            timer.cancel()
        self._timers[subject.uid] = loop.call_later(seconds, self.add, subject)

    def _thread(self, subject: Subject) -> ChatThread | None:
        thread = self._threads.known.get(f"{self.name}.{subject.uid}")
        return thread if thread is not None and thread.chat == self.bot.config.chat else None

    async def _update_if_readable(self, subject: Subject) -> None:
        try:
            await self._update(subject)
        except ValidationError as error:  # Another version has written the request.
            warn_unreadable("ApprovalRequest", f"{subject.namespace}/{subject.name}", error)

    async def _update(self, subject: Subject) -> None:
        request = await self._source.read(subject)
        message = self._source.message(request) if request else None
        await self.begin(subject, message)
        if (thread := self._thread(subject)) is None:
            return
        if message is not None:
            due = list(replies(message, self.bot, self._routes, self._source.config))
            thread = await self._show(thread, await self._card(subject, message), due)
            thread = await self._reply(subject, await self._rearm(thread, message), due)
        elif request is None and thread.message and not thread.is_final:
            deleted = self.bot.language.word(Phrase("The request was deleted."))
            text = ChatMessage(deleted, self._source.cluster, f"{thread.namespace}/{thread.name}")
            with suppress(MessageGoneError):
                await self.bot.edit(thread.message, Card(text))
        is_final = request is None or request.status.completed_on is not None
        if is_final:
            self._shown.pop(thread.uid, None)
            self._unposted.discard(thread.uid)
        if is_final != thread.is_final:
            await self._save(thread, is_final=is_final)

    async def _card(self, subject: Subject, message: Notification) -> Card:
        limits = None
        if self.bot.config.approvals and asks_for_approval(message):
            limits = await self._source.limits(message.approval_request)
            self._come_back(subject, _CHECK_SECONDS)
        card = card_of(message, self.bot, limits)
        return replace(card, mentions=mentions(self._routes, message))

    async def _show(self, thread: ChatThread, card: Card, due: list[Reply]) -> ChatThread:
        if self._shown.get(thread.uid) == hash(card):
            return thread
        self._shown.pop(thread.uid, None)  # After an error, it is unknown what is shown.
        try:
            shown = await self._edit_or_post(thread, card)
        except ContentError:
            shown = await self._edit_or_post(thread, shortened(card, self.bot.language))
        if shown != thread.message:  # A new message notifies by itself.
            told = dict.fromkeys((*thread.replies, *(r.name for r in due if r.due is None)))
            thread = await self._save(thread, message=shown, replies=tuple(told))
        self._shown[thread.uid] = hash(card)
        self._meter.notified(self.name, "delivered")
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

    async def _rearm(self, thread: ChatThread, message: Notification) -> ChatThread:
        """Forget the reply that asked for approval, once a request no longer asks for any.

        If the plan loses an approval later, the bot then asks again. Returns the updated thread.
        """
        name = approval_reply(message.approval_request)
        if asks_for_approval(message) or message.phase.terminal or name not in thread.replies:
            return thread
        return await self._save(thread, replies=tuple(r for r in thread.replies if r != name))

    async def _reply(self, subject: Subject, thread: ChatThread, due: list[Reply]) -> ChatThread:
        """Send the replies that are due, and come back for the others."""
        for reply in (reply for reply in due if reply.name not in thread.replies):
            now = self._source.clock.now()
            if reply.due is not None and reply.due > now:
                self._come_back(subject, (reply.due - now).total_seconds())
                continue
            try:
                await self.bot.post(reply.card, thread.message)
            except ContentError:
                await self.bot.post(shortened(reply.card, self.bot.language), thread.message)
            thread = await self._save(thread, replies=(*thread.replies, reply.name))
        return thread

    async def _save(self, thread: ChatThread, **changes: object) -> ChatThread:
        thread = thread.model_copy(update=changes)
        await self._threads.save(thread, self._source.clock.now())
        return thread


def described(error: Exception) -> str:
    """Return the message of one of our own errors, and only the class name of any other.

    The messages of other libraries could contain secrets.
    """
    return str(error) if isinstance(error, CountersignError) else type(error).__name__
