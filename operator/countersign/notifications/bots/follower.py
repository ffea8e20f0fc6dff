"""Watches requests, and notifies the queue of each bot of those that have changed."""

import asyncio
from collections.abc import Sequence

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import COMPLETED_ON
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.reflector import Reflector
from countersign.errors import ApiError
from countersign.i18n.language import Language
from countersign.notifications.bots.queue import BotQueue, described
from countersign.notifications.bots.services import create_bot
from countersign.notifications.bots.source import RequestSource, Subject
from countersign.notifications.bots.threads import Threads
from countersign.notifications.health import DeliveryHealth
from countersign.schema.resources import API_VERSION, PLURAL
from countersign.settings import Settings
from countersign.telemetry.metrics import PrometheusMeter

log = structlog.get_logger()
_RETRY_SECONDS = 6.0


class Follower:
    """The messages of all bots. It has a watch of its own, and nothing waits for it."""

    def __init__(
        self,
        source: RequestSource,
        settings: Settings,
        health: DeliveryHealth,
        meter: PrometheusMeter,
    ) -> None:
        """Create a queue for each configured bot. Raises ``ConfigError`` if one cannot be used."""
        self._source = source
        self._namespaces: Sequence[str | None] = settings.watch_namespaces or (None,)
        self._threads = Threads(source.connection, settings.namespace)
        language = Language(settings.locale, settings.time_zone)
        self._queues = [
            BotQueue(name, create_bot(name, bot, language), source, self._threads, health, meter)
            for name, bot in source.config.bots.items()
        ]
        self._changed: dict[str, JsonObject] = {}
        self._wake = asyncio.Event()

    async def run(self) -> None:
        """Run until it is canceled."""
        for warning in self._source.config.warnings():
            log.warning("a setting of notifications has no effect", warning=warning)
        while True:
            try:
                await self._threads.load()
                break
            except ApiError as error:
                log.warning("failed to read the IDs of chat messages; retrying", error=str(error))
                await asyncio.sleep(_RETRY_SECONDS)
        connection, incomplete = self._source.connection, f"{COMPLETED_ON}="
        paths = (ObjectPath(API_VERSION, PLURAL, namespace) for namespace in self._namespaces)
        try:
            await asyncio.gather(
                self._note_changes(),
                *(Reflector(connection, path, fields=incomplete).run(self) for path in paths),
                *(queue.work() for queue in self._queues),
                *(queue.check_token() for queue in self._queues),
            )
        finally:
            for queue in self._queues:
                await queue.bot.close()

    def replaced(self, items: list[JsonObject]) -> None:
        for thread in self._threads.known.values():  # Some may have left the watch unnoticed.
            for queue in self._queues:
                if queue.name == thread.bot and not thread.is_final:
                    queue.add(Subject(thread.uid, thread.namespace, thread.name))
        for item in items:
            self.changed(item)

    def changed(self, item: JsonObject) -> None:
        self._changed[item["metadata"]["uid"]] = item
        self._wake.set()

    def gone(self, item: JsonObject) -> None:
        """Make every bot update its message about a request that has left the watch.

        The watch does not report the state in which the request has ended, so each bot reads it.
        """
        self.changed(item)
        for queue in self._queues:
            queue.add(Subject.of(item))

    def lost(self, error: ApiError) -> None:
        """Ignore a broken watch: messages are built from fresh reads, so no state is outdated."""

    async def _note_changes(self) -> None:
        """Store which messages to post, even while a chat service is down."""
        while True:
            await self._wake.wait()
            self._wake.clear()
            while self._changed:
                item = self._changed.pop(next(iter(self._changed)))
                subject = Subject.of(item)
                queues = self._queues
                try:
                    message = self._source.message(ApprovalRequest.model_validate(item))
                    for queue in self._queues if message else ():
                        await queue.begin(subject, message)
                    # Most bots serve another team, and need not read the request.
                    queues = [queue for queue in self._queues if queue.follows(subject)]
                except Exception as error:  # noqa: BLE001 - the queues try again
                    log.warning("failed to record a chat message", error=described(error))
                for queue in queues:
                    queue.add(subject)
