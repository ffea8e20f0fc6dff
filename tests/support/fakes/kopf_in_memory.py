"""Kopf's own processing of watch events, with our handlers and settings, but without a watch."""

import asyncio

import kopf
from kopf._cogs.structs import references
from kopf._core.engines.indexing import OperatorIndexers
from kopf._core.reactor.inventory import ResourceMemories
from kopf._core.reactor.processing import process_resource_event

from countersign.runtime.handlers import handlers
from countersign.runtime.kopf_runtime import kopf_settings, without_finalizers
from countersign.runtime.namespace_index import NamespaceIndex
from countersign.schema.resources import GROUP, PLURAL, VERSION
from countersign.settings import Settings


class KopfInMemory:
    """Kopf has no credentials here, so any write that it attempts raises an error."""

    def __init__(self, controller):
        self._shared = {
            "lifecycle": kopf.lifecycles.all_at_once,
            "indexers": OperatorIndexers(),
            "registry": without_finalizers(handlers(controller, None, NamespaceIndex(None, ""))),
            "settings": kopf_settings(Settings()),
            "memories": ResourceMemories(),
            "memobase": kopf.Memo(),
            "resource": references.Resource(GROUP, VERSION, PLURAL, namespaced=True),
            "event_queue": asyncio.Queue(),
            "no_throttling": True,
        }
        self._last = {}

    def deliver(self, kind, body):
        """Process an event after the earlier ones of the same object, as Kopf's workers do."""
        uid, pressure = body["metadata"]["uid"], asyncio.Event()
        earlier, its_pressure = self._last.get(uid, (None, asyncio.Event()))
        its_pressure.set()

        async def process():
            if earlier is not None:
                await earlier
            event = {"type": kind, "object": body}
            await process_resource_event(raw_event=event, stream_pressure=pressure, **self._shared)

        self._last[uid] = asyncio.create_task(process()), pressure

    async def processed(self):
        """Wait until all events are processed, and raise what Kopf has raised."""
        await asyncio.gather(*(task for task, _ in self._last.values()))
