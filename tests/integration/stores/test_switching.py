"""A switch from ConfigMaps to a database takes all records along, once."""

import pytest
from sqlalchemy import delete

from countersign.errors import StoreError
from countersign.stores import switching
from countersign.stores.configmap import store as config_map_store
from countersign.stores.opening import take_over_config_maps
from countersign.stores.records import ExecutionFilter, Occurrence
from countersign.stores.search import Query
from countersign.stores.sql import store as sql_store
from countersign.stores.sql.schema import KNOWLEDGE
from countersign.stores.store import StoreOptions
from tests.support.fakes.config_map_store import Harness
from tests.support.objects.builders import after
from tests.support.objects.store_records import entry, execution, happening, uid

COUNT = 12


@pytest.fixture
async def harness(monkeypatch):
    monkeypatch.setattr(config_map_store, "UNCOMPRESSED", 4)
    harness = Harness(entries=None)
    for number in range(COUNT):
        await harness.store.save(entry(number), execution(number), [happening(number)])
        if number == 6:
            await harness.store.save(entry(0, title="again"), execution(0, success=False))
    await harness.store.add_occurrence(Occurrence(id="a", anomaly="b", namespace="c", at=after(1)))
    return harness


@pytest.fixture
async def database(url):
    store = sql_store.open_store(StoreOptions(url=url))
    yield store
    await store.close()


async def contents(store):
    return (
        await store.latest(100),
        await store.search(Query("again")),
        await store.executions(ExecutionFilter()),
        [await store.timeline(uid(number)) for number in range(COUNT)],
        await store.frequency("b", after(2)),
    )


async def test_the_database_answers_as_the_config_maps_still_do(harness, database):
    before = await contents(harness.store)
    await take_over_config_maps(database, harness.server, "system")
    assert await contents(database) == before == await contents(harness.opened())


async def test_an_interrupted_copy_goes_on_and_replaces_no_newer_record(
    harness, database, monkeypatch
):
    add_entry, calls = sql_store.add_entry, iter(range(1000))
    newer = entry(5, title="newer"), execution(5, success=False)

    async def failing_once(connection, added):
        if next(calls) == 7:
            raise StoreError("The database is down.")
        await add_entry(connection, added)

    monkeypatch.setattr(sql_store, "add_entry", failing_once)
    monkeypatch.setattr(sql_store, "_COPIED_AT_ONCE", 3)
    monkeypatch.setattr(switching, "_RETRY_SECONDS", 0)
    await database.save(*newer)
    await take_over_config_maps(database, harness.server, "system")
    await harness.store.save(*newer)
    assert await contents(database) == await contents(harness.store)
    assert next(calls) > COUNT


async def test_a_deleted_entry_does_not_come_back_with_a_restart(harness, database):
    await take_over_config_maps(database, harness.server, "system")
    async with database._writing() as connection:
        await connection.execute(delete(KNOWLEDGE).where(KNOWLEDGE.c.id == uid(3)))
    await take_over_config_maps(database, harness.server, "system")
    assert await database.get(uid(3)) is None


async def test_records_from_a_return_to_config_maps_follow_too(harness, database):
    await take_over_config_maps(database, harness.server, "system")
    await harness.store.save(entry(50), execution(50))
    await take_over_config_maps(database, harness.server, "system")
    assert await contents(database) == await contents(harness.store)
