"""Stores records in PostgreSQL or SQLite. Nothing is ever deleted."""

from collections.abc import AsyncIterator, Sequence
from datetime import UTC, datetime
from itertools import batched
from typing import Any

from sqlalchemy import Column, func, select

from countersign.api.status import KnowledgeReference, TimelineEvent
from countersign.stores.records import (
    SPANS,
    Execution,
    ExecutionFilter,
    Frequency,
    KnowledgeEntry,
    Occurrence,
    Records,
    decode,
    key_of,
)
from countersign.stores.search import Query
from countersign.stores.sql import queries
from countersign.stores.sql.connections import SqlConnections
from countersign.stores.sql.engine import database
from countersign.stores.sql.rows import (
    add_entry,
    add_executions,
    add_rows,
    occurrence_row,
    replace_row,
    save_entry,
    save_events,
    save_execution,
)
from countersign.stores.sql.schema import EVENTS, EXECUTIONS, KNOWLEDGE, OCCURRENCES
from countersign.stores.store import Store, StoreOptions

_COPIED_AT_ONCE = _CHECKED_AT_ONCE = 100
_COPIES = "copied from another store"
"""The record whose events are the completed copies. A table would need a migration."""


def open_store(options: StoreOptions) -> SqlStore:
    return SqlStore(database(options.url), migrates=options.migrate)


class SqlStore(SqlConnections, Store):
    """The knowledge base in a database."""

    # --- Writing ------------------------------------------------------------------------------

    async def save(
        self,
        entry: KnowledgeEntry,
        execution: Execution | None = None,
        timeline: Sequence[TimelineEvent] = (),
    ) -> KnowledgeReference:
        async with self._writing() as connection:
            await save_entry(connection, entry)
            if execution is not None:
                await save_execution(connection, execution)
            await save_events(connection, entry.id, timeline)
        location = f"table {KNOWLEDGE.name}, id {entry.id}"
        return KnowledgeReference(store="sql", entry=entry.id, location=location)

    async def add_events(self, entry_id: str, timeline: Sequence[TimelineEvent]) -> None:
        async with self._writing() as connection:
            await save_events(connection, entry_id, timeline)

    async def add_occurrence(self, occurrence: Occurrence) -> None:
        async with self._writing() as connection:
            await replace_row(connection, OCCURRENCES, occurrence_row(occurrence))

    async def has_copied(self, source: str) -> bool:
        """Whether ``copy`` has completed for a source."""
        found = select(EVENTS.c.number).where(EVENTS.c.record == _COPIES, EVENTS.c.digest == source)
        async with self._reading() as connection:
            return await connection.scalar(found) is not None

    async def copy(self, source: str, records: Records) -> None:
        """Add the records of another store, but replace none. This can be interrupted and repeated.

        ``source`` is a checksum of that store.
        """
        async with self._writing() as connection:  # Trust must not see only a part.
            for executions in batched(records.executions, _COPIED_AT_ONCE, strict=False):
                await add_executions(connection, executions)
            await add_rows(connection, OCCURRENCES, [*map(occurrence_row, records.occurrences)])
        for entries in batched(records.entries, _COPIED_AT_ONCE, strict=False):
            async with self._writing() as connection:
                for entry in entries:
                    await add_entry(connection, entry)
        for timelines in batched(records.timelines, _COPIED_AT_ONCE, strict=False):
            async with self._writing() as connection:
                for entry_id, events in timelines:
                    await save_events(connection, entry_id, events)
        done = {"record": _COPIES, "digest": source, "time": datetime.now(UTC), "document": "{}"}
        async with self._writing() as connection:
            await add_rows(connection, EVENTS, [done])

    # --- Reading ------------------------------------------------------------------------------

    async def timeline(self, entry_id: str) -> list[TimelineEvent]:
        of_record = select(EVENTS.c.document).where(EVENTS.c.record == key_of(entry_id))
        async with self._reading() as connection:
            found = await connection.scalars(of_record.order_by(EVENTS.c.time, EVENTS.c.number))
            return list(filter(None, (decode(TimelineEvent, entry_id, each) for each in found)))

    async def executions(self, wanted: ExecutionFilter) -> list[Execution]:
        async with self._reading() as connection:
            found = await queries.selected(
                connection, Execution, queries.executions(wanted), wanted.limit
            )
            return wanted.select(found)

    async def oldest_execution(self) -> datetime | None:
        async with self._reading() as connection:
            found: datetime | None = await connection.scalar(
                select(func.min(EXECUTIONS.c.finished_at))
            )
        # SQLite does not store the time zone.
        return found.replace(tzinfo=found.tzinfo or UTC) if found else None

    async def count_unreadable(self) -> int:
        found: set[str] = set()
        for model, ids in (
            (KnowledgeEntry, KNOWLEDGE.c.id),
            (Execution, EXECUTIONS.c.id),
            (TimelineEvent, EVENTS.c.record),
        ):
            async for id_, document in self._documents(ids):
                if id_ != _COPIES and decode(model, id_, document) is None:
                    found.add(id_)
        return len(found)

    async def _documents(self, ids: Column[Any]) -> AsyncIterator[tuple[str, str]]:
        """Yield the IDs and documents of a whole table, without a long transaction."""
        [key] = ids.table.primary_key
        columns = key.label("position"), ids.label("owner"), ids.table.c.document
        page = first = select(*columns).order_by(key).limit(_CHECKED_AT_ONCE)
        while True:
            async with self._reading() as connection:
                rows = (await connection.execute(page)).all()
            if not rows:
                return
            for row in rows:
                yield row.owner, row.document
            page = first.where(key > rows[-1].position)

    async def frequency(self, anomaly: str, now: datetime) -> Frequency:
        at = OCCURRENCES.c.at
        counts = [func.count().filter(at > now - span).label(name) for name, span in SPANS.items()]
        of_anomaly = select(*counts).where(
            OCCURRENCES.c.anomaly == key_of(anomaly), at <= now, at > now - max(SPANS.values())
        )
        async with self._reading() as connection:
            return Frequency(**(await connection.execute(of_anomaly)).mappings().one())

    async def get(self, entry_id: str) -> KnowledgeEntry | None:
        by_id = select(KNOWLEDGE.c.document).where(KNOWLEDGE.c.id == key_of(entry_id))
        async with self._reading() as connection:
            found = await connection.scalar(by_id)
            return decode(KnowledgeEntry, entry_id, found) if found is not None else None

    async def search(self, query: Query) -> list[KnowledgeEntry]:
        async with self._reading() as connection:
            return await queries.search(connection, query)
