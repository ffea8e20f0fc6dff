"""Writes records as rows."""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import Table, delete
from sqlalchemy.ext.asyncio import AsyncConnection

from countersign.api.status import TimelineEvent
from countersign.stores.records import (
    Execution,
    KnowledgeEntry,
    Occurrence,
    content_hash,
    encode,
    key_of,
)
from countersign.stores.search import indexed_terms
from countersign.stores.sql.connections import INSERT
from countersign.stores.sql.schema import (
    EVENTS,
    EXECUTIONS,
    KNOWLEDGE,
    TAGS,
    TARGETS,
    TERMS,
    VOCABULARY,
)
from countersign.text.untrusted import one_line


async def save_entry(connection: AsyncConnection, entry: KnowledgeEntry) -> None:
    """Insert or replace an entry, its tags and its terms."""
    number = await replace_row(connection, KNOWLEDGE, _entry_row(entry), "number")
    for table in (TAGS, TERMS):
        await connection.execute(delete(table).where(table.c.entry == number))
    await _index(connection, number, entry)


async def add_entry(connection: AsyncConnection, entry: KnowledgeEntry) -> None:
    """Insert an entry with its tags and terms, unless one has its ID."""
    insert = INSERT[connection.dialect.name](KNOWLEDGE).values(**_entry_row(entry))
    number = await connection.scalar(insert.on_conflict_do_nothing().returning(KNOWLEDGE.c.number))
    if number is not None:
        await _index(connection, number, entry)


def _entry_row(entry: KnowledgeEntry) -> dict[str, Any]:
    return {
        "id": key_of(entry.id),
        "created_at": entry.created_at,
        "namespace": one_line(entry.namespace),
        "category": one_line(entry.category),
        "document": encode(entry, ascii_only=True),
    }


async def _index(connection: AsyncConnection, number: int, entry: KnowledgeEntry) -> None:
    tags = [{"entry": number, "tag": tag} for tag in dict.fromkeys(map(one_line, entry.tags))]
    terms = [
        {"entry": number, "term": term, "weight": weight}
        for term, weight in sorted(indexed_terms(entry).items())
    ]
    await add_rows(connection, TAGS, tags)
    await add_rows(connection, TERMS, terms)
    await add_rows(connection, VOCABULARY, [{"term": each["term"]} for each in terms])


async def save_execution(connection: AsyncConnection, execution: Execution) -> None:
    await replace_row(connection, EXECUTIONS, _execution_row(execution))
    await connection.execute(delete(TARGETS).where(TARGETS.c.execution == key_of(execution.id)))
    await add_rows(connection, TARGETS, _target_rows(execution))


async def add_executions(connection: AsyncConnection, executions: Sequence[Execution]) -> None:
    """Insert the executions whose IDs are new."""
    await add_rows(connection, EXECUTIONS, [*map(_execution_row, executions)])
    await add_rows(connection, TARGETS, [*_target_rows(each) for each in executions])


def _execution_row(execution: Execution) -> dict[str, Any]:
    return {
        "id": key_of(execution.id),
        "finished_at": execution.finished_at,
        "namespace": key_of(execution.namespace),
        "operation": key_of(execution.operation),
        "playbook": key_of(execution.playbook) if execution.playbook is not None else None,
        "anomaly": key_of(execution.anomaly) if execution.anomaly is not None else None,
        "document": encode(execution, ascii_only=True),
    }


def _target_rows(execution: Execution) -> list[dict[str, str]]:
    targets = dict.fromkeys(map(key_of, execution.targets))
    return [{"target": each, "execution": key_of(execution.id)} for each in targets]


def occurrence_row(occurrence: Occurrence) -> dict[str, Any]:
    return {
        "id": key_of(occurrence.id),
        "anomaly": key_of(occurrence.anomaly),
        "namespace": key_of(occurrence.namespace),
        "at": occurrence.at,
    }


async def save_events(
    connection: AsyncConnection, record: str, timeline: Sequence[TimelineEvent]
) -> None:
    rows = [
        {
            "record": key_of(record),
            "digest": content_hash(event),
            "time": event.time,
            "document": encode(event, ascii_only=True),
        }
        for event in timeline
    ]
    await add_rows(connection, EVENTS, rows)


async def replace_row(
    connection: AsyncConnection, table: Table, row: Mapping[str, Any], returning: str = "id"
) -> Any:
    """Insert a row, or replace the one with the same id. Returns the column ``returning``."""
    changed = {name: value for name, value in row.items() if name != "id"}
    insert = INSERT[connection.dialect.name](table).values(**row)
    upsert = insert.on_conflict_do_update(index_elements=["id"], set_=changed)
    return await connection.scalar(upsert.returning(table.c[returning]))


async def add_rows(connection: AsyncConnection, table: Table, rows: Sequence[Any]) -> None:
    """Insert the rows that do not exist yet."""
    if rows:
        insert = INSERT[connection.dialect.name](table)
        await connection.execute(insert.on_conflict_do_nothing(), rows)
