"""Stores records in ConfigMaps named ``countersign-knowledge-00`` and so on.

Occurrences of anomalies are in ConfigMaps of their own. A write is one merge patch, which returns
the whole ConfigMap. If that has become too large, its oldest records move into a compressed one.
Only if the user has set a limit are they deleted instead.
"""

import asyncio
import hashlib
import json
import logging
from collections.abc import Mapping, Sequence
from datetime import datetime
from http import HTTPStatus
from itertools import islice

from countersign.api.status import KnowledgeReference, TimelineEvent
from countersign.cluster.objects import strings
from countersign.errors import ApiError, StoreError
from countersign.stores.configmap.executions import StoredExecution
from countersign.stores.configmap.old_records import OldRecords
from countersign.stores.configmap.records import (
    PARTS,
    entry_part,
    execution_part,
    keys_to_move,
    keys_to_prune,
    oldest_first,
    split_key,
    time_of,
    timeline_part,
    unreadable_in,
)
from countersign.stores.configmap.shards import Cache, ConfigMaps, Data, Shards
from countersign.stores.configmap.snapshot import Snapshot
from countersign.stores.records import (
    SPANS,
    Execution,
    ExecutionFilter,
    Frequency,
    KnowledgeEntry,
    Occurrence,
    Records,
    decode,
    encode,
    frequency_of,
    key_of,
)
from countersign.stores.search import Query, best_ids
from countersign.stores.store import Store, StoreOptions

_LOG = logging.getLogger(__name__)
"""Not structlog, which the plugin would have to import for each search."""
UNCOMPRESSED = 1000
"""How many records the shards have at most, unless the user has set a limit."""
ANOMALY_SHARDS = 4
MAX_OCCURRENCES = 1000
"""The most occurrences in one ConfigMap. Each has about 250 bytes."""


def open_store(options: StoreOptions) -> ConfigMapStore:
    if options.connection is None:
        raise StoreError(
            "The knowledge base is stored in ConfigMaps, which requires a cluster connection."
        )
    return ConfigMapStore(
        ConfigMaps(options.connection),
        namespace=options.namespace,
        shards=options.shards,
        entries=options.entries,
    )


class ConfigMapStore(Store):
    """Keeps all records, or about ``entries``. Executions and occurrences are cached in memory."""

    def __init__(
        self, config_maps: ConfigMaps, *, namespace: str, shards: int, entries: int | None = None
    ) -> None:
        self._config_maps = config_maps
        self._namespace = namespace
        self._has_limit = entries is not None
        self._records_per_shard = (entries or UNCOMPRESSED) // shards
        self._shards = Shards(config_maps, namespace=namespace, kind="knowledge", count=shards)
        self._old = OldRecords(config_maps, namespace)
        self._moving = asyncio.Lock()
        self._executions: Cache[StoredExecution] = Cache(self._read_executions)
        self._anomalies = Shards(
            config_maps, namespace=namespace, kind="anomalies", count=ANOMALY_SHARDS
        )
        self._occurrences: Cache[Occurrence] = Cache(self._read_occurrences)
        self._now: datetime | None = None

    async def save(
        self,
        entry: KnowledgeEntry,
        execution: Execution | None = None,
        timeline: Sequence[TimelineEvent] = (),
    ) -> KnowledgeReference:
        parts = entry_part(entry) | timeline_part(entry.id, timeline)
        if execution is not None:
            parts |= execution_part(execution)
        await self._write(entry.id, parts, execution)
        location = f"ConfigMap {self._namespace}/{self._shards.name_of(entry.id)}, key {entry.id}"
        return KnowledgeReference(store="configmap", entry=entry.id, location=location)

    async def add_events(self, entry_id: str, timeline: Sequence[TimelineEvent]) -> None:
        if timeline:
            await self._write(entry_id, timeline_part(entry_id, timeline))

    async def timeline(self, entry_id: str) -> list[TimelineEvent]:
        return (await self._snapshot("timeline")).timeline(entry_id)

    async def executions(self, wanted: ExecutionFilter) -> list[Execution]:
        return [each.whole for each in wanted.select(await self._executions.values())]

    async def oldest_execution(self) -> datetime | None:
        return min((each.finished_at for each in await self._executions.values()), default=None)

    async def count_unreadable(self) -> int:
        found: set[str] = set()
        async for data in self._shards.each():
            found |= unreadable_in(data)
        async for batch in self._old.each(PARTS):
            # It is unknown how many records a damaged batch had, so it counts as one.
            found |= unreadable_in(data) if (data := batch.data()) else {batch.name}
            await asyncio.sleep(0)  # One page has hundreds of batches.
        async for data in self._anomalies.each():
            found |= {key for key, text in data.items() if not decode(Occurrence, key, text)}
        return len(found)

    async def get(self, entry_id: str) -> KnowledgeEntry | None:
        return next((await self._snapshot("entry")).entries({entry_id}), None)

    async def search(self, query: Query) -> list[KnowledgeEntry]:
        snapshot = await self._snapshot("entry")
        ids = best_ids(snapshot.entries(), query)
        found = {each.id: each for each in islice(snapshot.entries({*ids}), len(ids))}
        return [found[each] for each in ids if each in found]

    async def close(self) -> None:
        """Does nothing: others also use the connection."""

    async def checksum(self) -> str | None:
        """Return a checksum that changes with each write; None if nothing is stored."""
        shards = [*await self._shards.read(), *await self._anomalies.read()]
        if not any(shards):
            return None
        return hashlib.sha256(json.dumps(shards, sort_keys=True).encode()).hexdigest()

    async def records(self) -> Records:
        snapshot = await self._snapshot("entry", "execution", "timeline")
        return Records(
            executions=(each for each, _ in snapshot.executions()),
            occurrences=await self._occurrences.values(),
            entries=snapshot.oldest_entries_first(),
            timelines=snapshot.timelines(),
        )

    async def _snapshot(self, *parts: str) -> Snapshot:
        """Read all shards, because their number may have changed, and some parts of old records.

        In this order, a record that is moved meanwhile is found in one place or in both.
        """
        return Snapshot(await self._shards.read(), await self._old.batches(parts))

    async def _write(
        self, owner: str, parts: Mapping[str, str], execution: Execution | None = None
    ) -> None:
        name = self._shards.name_of(owner)
        try:
            data = await self._shards.put(name, parts)
        except ApiError as error:
            if error.code == HTTPStatus.UNPROCESSABLE_ENTITY and not self._has_limit:
                await self._move_old_records(name)  # It has overflowed while those moves failed.
            raise
        if execution is not None:
            self._executions.put(execution.id, StoredExecution.of(execution, encode(execution)))
        if self._has_limit:
            pruned = keys_to_prune(data, self._records_per_shard)
            await self._shards.drop(name, pruned)
            keys = map(split_key, pruned)
            self._executions.drop(id_ for id_, part in keys if part == "execution")
        elif keys_to_move(data, self._records_per_shard):
            try:
                await self._move_old_records(name)
            except ApiError as error:  # The record is saved, and the next write tries again.
                _LOG.warning("The old records of %s could not be compressed: %s", name, error)

    async def _move_old_records(self, name: str) -> None:
        """Copy them first, and remove only what was copied, so that no failure loses any."""
        async with self._moving:
            live = await self._config_maps.get(self._namespace, name)
            data = strings(live, "data")
            if old := {key: data[key] for key in keys_to_move(data, self._records_per_shard)}:
                await self._old.add(old)
                await self._config_maps.remove_unchanged(live, old)

    async def _read_executions(self) -> Mapping[str, StoredExecution]:
        found = (await self._snapshot("execution")).executions()
        return {each.id: StoredExecution.of(each, text) for each, text in found}

    # --- Anomalies ----------------------------------------------------------------------------

    async def add_occurrence(self, occurrence: Occurrence) -> None:
        stored = occurrence.model_copy(update={"anomaly": key_of(occurrence.anomaly)})
        name = self._anomalies.name_of(stored.id)
        data = await self._anomalies.put(name, {stored.id: encode(stored)})
        self._occurrences.put(stored.id, stored)
        pruned = old_occurrences(data, self._now, MAX_OCCURRENCES)
        await self._anomalies.drop(name, pruned)
        self._occurrences.drop(pruned)

    async def frequency(self, anomaly: str, now: datetime) -> Frequency:
        self._now = now  # For pruning. An occurrence's own time may be wrong.
        wanted = key_of(anomaly)
        occurrences = await self._occurrences.values()
        return frequency_of((each.at for each in occurrences if each.anomaly == wanted), now)

    async def _read_occurrences(self) -> Mapping[str, Occurrence]:
        texts = (*data.items() for data in await self._anomalies.read())
        found = filter(None, (decode(Occurrence, key, text) for key, text in texts))
        return {each.id: each for each in found}


def old_occurrences(data: Data, now: datetime | None, max_count: int) -> list[str]:
    """Return the keys to remove: occurrences older than a week, and the oldest of a full ConfigMap.

    To save writes, this waits until there are enough to remove a tenth at once.
    """
    tenth = max_count // 10
    if len(data) <= tenth:
        return []
    times = {key: time_of(text) for key, text in data.items()}
    known = filter(None, times.values())
    outdated = sum(now is not None and now - time >= SPANS["last_week"] for time in known)
    surplus = len(data) - max_count * 9 // 10 if len(data) > max_count else 0
    return oldest_first(times)[: max(surplus, outdated if outdated > tenth else 0)]
