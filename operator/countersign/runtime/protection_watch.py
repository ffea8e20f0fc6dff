"""Reports with an Event and a notification that the protection of a namespace was weakened.

The previous state is only in memory, so a change while no operator is the leader is not reported.
"""

from __future__ import annotations

import asyncio
from collections.abc import Sequence

import structlog

from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import JsonObject, ObjectPath, ServiceAccount
from countersign.cluster.reflector import Reflector
from countersign.errors import ApiError, is_transient
from countersign.notifications.events import protection_event
from countersign.notifications.notifier import Notifier
from countersign.notifications.protection import ProtectionState, weakening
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
        instance: str,
        namespaces: Sequence[str] = (),
    ) -> None:
        """``instance`` names this replica in Events. Empty ``namespaces`` means all."""
        self._connection = connection
        self._clock = clock
        self._notifier = notifier
        self._instance = instance
        self._namespaces = namespaces
        self._protected: dict[str, ProtectionState] = {}
        """By UID, because a namespace can be created again."""
        self._events: asyncio.Queue[JsonObject] = asyncio.Queue()
        self._listed = asyncio.Event()

    async def run(self) -> None:
        """Watch until cancelled."""
        reflector = Reflector(self._connection, ObjectPath("v1", "namespaces", None))
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(reflector.run(self))
            while True:
                await self._post(await self._events.get())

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

    def changed(self, item: JsonObject) -> None:
        after = ProtectionState.of(item)
        if self._namespaces and after.name not in self._namespaces:
            return
        before = self._protected.pop(after.uid, None)
        if after.is_protected:
            self._protected[after.uid] = after
        if before is None or (message := weakening(before, after, self._clock.now())) is None:
            return
        log.warning("protection was weakened", namespace=after.name, step=str(message.step))
        self._events.put_nowait(protection_event(after, message, instance=self._instance))
        if self._notifier is not None:
            self._notifier.notify(message)

    def gone(self, item: JsonObject) -> None:
        self._protected.pop(item["metadata"]["uid"], None)

    def lost(self, error: ApiError) -> None:
        """Do nothing if the watch breaks, so that the next list is compared with the last state."""

    async def _post(self, event: JsonObject) -> None:
        namespace = event["metadata"]["namespace"]
        call = Call("POST", ObjectPath(event["apiVersion"], "events", namespace).url, event)
        for attempt in range(1, _ATTEMPTS + 1):
            try:
                await self._connection.request(call)
            except ApiError as error:
                if is_transient(error) and attempt < _ATTEMPTS:
                    await asyncio.sleep(delay(attempt, first=1.0))
                    continue
                if not error.conflict:  # A conflict means that an earlier attempt succeeded.
                    log.warning("event could not be posted", namespace=namespace, error=str(error))
            return
