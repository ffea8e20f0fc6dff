"""Measures what accumulates: the requests in etcd, and the time that the knowledge base covers."""

import asyncio
import json
from dataclasses import dataclass, field
from datetime import UTC

import structlog

from countersign.cluster.connection import Connection, count
from countersign.cluster.interface import ObjectPath
from countersign.errors import ApiError, StoreError
from countersign.runtime.census import take_census
from countersign.runtime.namespace_index import NamespaceIndex
from countersign.schema.resources import (
    API_VERSION,
    INDEX_CENSUS_KEY,
    INDEX_OLDEST_KEY,
    INDEX_STORE_KEY,
    PLURAL,
)
from countersign.stores.store import Store
from countersign.telemetry.metrics import PrometheusMeter
from countersign.timing.clock import Clock

log = structlog.get_logger()
_INTERVAL_SECONDS = 300.0
_CENSUS_SECONDS = 900.0
_FEW_REQUESTS = 500
"""With more, the first census waits, so that it does not slow down a start or a failover."""
_CENSUS_PAUSE_FACTOR = 100
"""The more is stored, the rarer is a census, so that it takes at most a hundredth of the time."""


@dataclass
class StorageWatch:
    """Sets the metrics of stored requests, and publishes in the index what ``status`` shows.

    ``status`` cannot find that itself: most users can read neither the store nor all requests, and
    it would take minutes.
    """

    connection: Connection
    meter: PrometheusMeter
    store: Store
    store_name: str
    index: NamespaceIndex
    clock: Clock
    _request_bytes: int = field(default=0, init=False)

    async def keep_taking_censuses(self) -> None:
        """Take one soon, and then from time to time, until canceled."""
        loop = asyncio.get_running_loop()
        stored = await self._count_requests()
        if stored is None or stored > _FEW_REQUESTS:
            await asyncio.sleep(_INTERVAL_SECONDS)
        while True:
            started = loop.time()
            try:
                await self.publish_census()
            except Exception:  # It reads anything that was ever stored. A bug must not end it.
                log.exception("failed to check the stored objects")
            taken = loop.time() - started
            await asyncio.sleep(max(_CENSUS_SECONDS, taken * _CENSUS_PAUSE_FACTOR))

    async def publish_census(self) -> None:
        census = await take_census(self.connection, self.store, self.clock)
        self.index.announce({INDEX_CENSUS_KEY: json.dumps(census.to_json())})
        is_complete = "requests" not in census.incomplete
        # A part is a lower bound. It must not end the alert, but can start it: the API server
        # ends a list that takes minutes.
        if is_complete or census.request_bytes > self._request_bytes:
            self._request_bytes = census.request_bytes
            self.meter.stores_bytes(census.request_bytes)

    async def keep_measuring(self) -> None:
        """Measure now and every five minutes, until canceled."""
        while True:
            await self.measure()
            await asyncio.sleep(_INTERVAL_SECONDS)

    async def measure(self) -> None:
        """Measure what is cheap."""
        await self._count_requests()
        try:
            oldest = await self.store.oldest_execution()
        except (ApiError, StoreError) as error:
            log.warning("failed to find the oldest execution", error=str(error))
        else:
            since = oldest.astimezone(UTC).date().isoformat() if oldest else ""
            self.index.announce({INDEX_STORE_KEY: self.store_name, INDEX_OLDEST_KEY: since})

    async def _count_requests(self) -> int | None:
        """Set the metric to the number of requests. Returns that number, if it is known."""
        try:
            stored = await count(self.connection, ObjectPath(API_VERSION, PLURAL, None))
        except ApiError as error:
            log.warning("failed to count the stored requests", error=str(error))
            return None
        self.meter.stores(stored)
        return stored
