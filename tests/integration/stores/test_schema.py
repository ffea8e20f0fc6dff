"""The schema of the databases."""

import asyncio

import pytest
from alembic.autogenerate import compare_metadata
from alembic.migration import MigrationContext
from sqlalchemy import text
from sqlalchemy.engine import Connection

from countersign.errors import StoreError
from countersign.stores.sql.engine import database
from countersign.stores.sql.schema import METADATA, VERSION_TABLE, migrate
from countersign.stores.sql.store import open_store
from countersign.stores.store import StoreOptions
from tests.support.objects.store_records import entry
from tests.support.services.databases import opened


async def test_replicas_that_start_concurrently_migrate_once(url: str) -> None:
    stores = [open_store(StoreOptions(url=url)) for _ in range(4)]
    try:
        await asyncio.gather(*(store.save(entry(n)) for n, store in enumerate(stores)))
        assert len(await stores[0].latest(10)) == 4
    finally:
        await asyncio.gather(*(store.close() for store in stores))


async def test_the_schema_matches_the_table_definitions(url: str) -> None:
    def differences(connection: Connection) -> list[object]:
        ours = {*METADATA.tables, VERSION_TABLE}
        options = {
            "version_table": VERSION_TABLE,
            "include_name": lambda name, kind, _: kind != "table" or name in ours,
        }
        return list(
            compare_metadata(MigrationContext.configure(connection, opts=options), METADATA)
        )

    engine = database(url).engine
    await migrate(engine)
    async with engine.connect() as connection:
        assert await connection.run_sync(differences) == []
    await engine.dispose()


async def test_a_database_of_a_newer_version_is_left_alone_and_reported_to_be_so(url: str) -> None:
    async with opened(url) as store:
        await store.save(entry(1))
        async with store._engine.begin() as connection:
            await connection.execute(text(f"UPDATE {VERSION_TABLE} SET version_num = '9999'"))
    async with opened(url) as store:
        with pytest.raises(StoreError, match="9999 of a newer version"):
            await store.save(entry(2))
