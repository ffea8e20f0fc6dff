"""Reports with an Event and a notification that the protection of a namespace was weakened."""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable, Sequence
from functools import partial

import structlog

from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import JsonObject, ObjectPath, ServiceAccount
from countersign.cluster.reflector import Reflector
from countersign.errors import ApiError, ConflictError, is_transient
from countersign.notifications.events import protection_event
from countersign.notifications.notifier import Notifier
from countersign.notifications.protection import ProtectionState, weakening
from countersign.runtime.seen_protection import SeenProtection
from countersign.timing.backoff import delay
from countersign.timing.clock import Clock

log = structlog.get_logger()
_ATTEMPTS = 8
_LIST_SECONDS = 10.0


class ProtectionWatch:
    """Watches namespaces, whichever program changes their label."""

    def __init__(
        self,
        connection: Connection,
        clock: Clock,
        notifier: Notifier | None,
        *,
        seen: SeenProtection,
        instance: str,
        namespaces: Sequence[str] = (),
    ) -> None:
        """``instance`` names this replica in Events. Empty ``namespaces`` means all."""
        self._connection = connection
        self._clock = clock
        self._notifier = notifier
        self._seen = seen
        self._instance = instance
        self._namespaces = namespaces
        self._protected: dict[str, ProtectionState] = {}
        """By UID, because a namespace can be created again."""
        self._events: deque[JsonObject] = deque()
        self._has_news = asyncio.Event()
        self._listed = asyncio.Event()

    async def run(self) -> None:
        """Watch until cancelled."""
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._watch())
            while True:
                await self._has_news.wait()
                self._has_news.clear()
                # A state is saved after its Events, so that a crash in between loses none.
                reported = dict(self._protected)
                while self._events:
                    await self._post(self._events.popleft())
                try:
                    await _patiently(partial(self._seen.save, reported))
                except ApiError as error:
                    log.warning("the protection could not be saved", error=str(error))

    async def _watch(self) -> None:
        """Compare the namespaces with what the last leader has seen, and then follow them."""
        try:
            states = await _patiently(self._seen.load)
        except (ApiError, ValueError) as error:  # The watch must still begin.
            log.warning("the last protection could not be read", error=type(error).__name__)
        else:
            self._protected = {uid: own for uid, own in states.items() if self._is_watched(own)}
        await Reflector(self._connection, ObjectPath("v1", "namespaces", None)).run(self)

    def _is_watched(self, state: ProtectionState) -> bool:
        return not self._namespaces or state.name in self._namespaces

    async def is_writer(self, account: ServiceAccount) -> bool:
        """Whether a protected namespace names the account as a writer.

        Raises a transient ``ApiError`` if the namespaces have not been listed yet.
        """
        try:
            async with asyncio.timeout(_LIST_SECONDS):
                await self._listed.wait()
        except TimeoutError:
            raise ApiError("the operator has not listed the namespaces yet") from None
        names = {str(account), f"user:{account.user}", f"namespace:{account.namespace}"}
        return any(not names.isdisjoint(each.writers) for each in self._protected.values())

    # --- Namespaces, as an EventHandler -------------------------------------------------------

    def replaced(self, items: list[JsonObject]) -> None:
        for item in items:
            self.changed(item)
        existing = {item["metadata"]["uid"] for item in items}
        self._protected = {uid: each for uid, each in self._protected.items() if uid in existing}
        self._listed.set()
        self._has_news.set()

    def changed(self, item: JsonObject) -> None:
        after = ProtectionState.of(item)
        if not self._is_watched(after):
            return
        before = self._protected.pop(after.uid, None)
        self._has_news.set()
        if after.is_protected:
            self._protected[after.uid] = after
        if before is None or (message := weakening(before, after, self._clock.now())) is None:
            return
        log.warning("protection was weakened", namespace=after.name, step=str(message.step))
        self._events.append(protection_event(after, message, instance=self._instance))
        if self._notifier is not None:
            self._notifier.notify(message)

    def gone(self, item: JsonObject) -> None:
        self._protected.pop(item["metadata"]["uid"], None)

    def lost(self, error: ApiError) -> None:
        """Do nothing if the watch breaks, so that the next list is compared with the last state."""

    async def _post(self, event: JsonObject) -> None:
        namespace = event["metadata"]["namespace"]
        call = Call("POST", ObjectPath(event["apiVersion"], "events", namespace).url, event)
        try:
            await _patiently(partial(self._connection.request, call))
        except ConflictError:
            pass  # An earlier attempt has succeeded.
        except ApiError as error:
            log.warning("event could not be posted", namespace=namespace, error=str(error))


async def _patiently[Answer](call: Callable[[], Awaitable[Answer]]) -> Answer:
    """Retry a call for a while if the API server is unavailable."""
    for attempt in range(1, _ATTEMPTS):
        try:
            return await call()
        except ApiError as error:
            if not is_transient(error):
                raise
        await asyncio.sleep(delay(attempt, first=1.0))
    return await call()
