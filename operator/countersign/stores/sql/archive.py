"""The archive in a database."""

import json
from collections.abc import AsyncIterator, Collection, Sequence
from datetime import datetime

from sqlalchemy import select

from countersign.cluster.interface import JsonObject
from countersign.stores.archive import PAGE, Archive, ended_at
from countersign.stores.sql.connections import INSERT, SqlConnections
from countersign.stores.sql.engine import database
from countersign.stores.sql.schema import REQUESTS


def open_archive(url: str, *, migrate: bool = True) -> SqlArchive:
    """Open the archive in the knowledge database, without connecting to it yet."""
    return SqlArchive(database(url), migrates=migrate)


class SqlArchive(SqlConnections, Archive):
    """Requests in a table, by their UIDs."""

    place = f"the table {REQUESTS.name}"

    async def save(self, requests: Sequence[JsonObject]) -> list[str]:
        rows = [
            {
                "id": each["metadata"]["uid"],
                "ended_at": ended_at(each),
                "namespace": each["metadata"]["namespace"],
                "document": json.dumps(each, separators=(",", ":")),
            }
            for each in requests
        ]
        if not rows:
            return []
        uids = [each["metadata"]["uid"] for each in requests]
        async with self._writing() as connection:
            held = set(
                await connection.scalars(select(REQUESTS.c.id).where(REQUESTS.c.id.in_(uids)))
            )
            insert = INSERT[connection.dialect.name](REQUESTS)
            changed = {"document": insert.excluded.document}
            upsert = insert.on_conflict_do_update(index_elements=["id"], set_=changed)
            await connection.execute(upsert, rows)
        return [uid for uid in uids if uid not in held]

    async def pages(
        self, namespace: str | None, start: datetime, end: datetime
    ) -> AsyncIterator[list[JsonObject]]:
        wanted = select(REQUESTS.c.document).where(REQUESTS.c.ended_at.between(start, end))
        if namespace is not None:
            wanted = wanted.where(REQUESTS.c.namespace == namespace)
        async with self._reading() as connection:
            found = await connection.stream_scalars(wanted)
            async for page in found.partitions(PAGE):
                yield [json.loads(each) for each in page]

    async def holds(self, uids: Collection[str]) -> set[str]:
        async with self._reading() as connection:
            return set(
                await connection.scalars(select(REQUESTS.c.id).where(REQUESTS.c.id.in_(uids)))
            )
