"""Each store opens what the first release has written, and answers as that did."""

import asyncio
import sqlite3
from collections.abc import Callable
from contextlib import closing
from urllib.parse import urlsplit

import pytest

from countersign.stores.configmap.shards import ConfigMaps
from countersign.stores.configmap.store import ConfigMapStore
from countersign.stores.records import ExecutionFilter, KnowledgeEntry
from countersign.stores.search import Query, indexed_terms
from countersign.stores.sql.engine import database
from countersign.stores.sql.store import SqlStore
from countersign.stores.store import Store
from tests.support.fakes.api_server import FakeApiServer
from tests.support.objects.store_records import entry
from tests.support.releases.released import FIRST
from tests.support.releases.stored import FOLDER, stored
from tests.support.services.databases import Server

ANSWERS = {
    "certifcate expird": ["inc-606", "inc-606", "inc-602", "inc-602"],
    "CrashLoop gateway": ["inc-602", "inc-602", "inc-612", "inc-612"],
    "記憶體不足": ["inc-621", "inc-621"],
    "连接池 超时": ["inc-624", "inc-624"],
}
"""The incidents that the entries found are about. Each has one of its own, and one of its repair."""
EXECUTED = {
    "label-images": True,
    "pool-payments": True,
    "memory-images": True,
    "nowhere-reports": False,
    "errors-gateway": True,
    "certificate-login": True,
    "crash-gateway": True,
    "oom-orders": True,
}


def sql(name: str) -> str:
    return "".join((FOLDER / FIRST / f"{each}.sql").read_text() for each in (name, "rows"))


@pytest.fixture
def old_sqlite(sqlite: str) -> str:
    with closing(sqlite3.connect(sqlite.removeprefix("sqlite:///"))) as connection:
        connection.executescript(sql("sqlite"))
    return sqlite


@pytest.fixture
def old_postgresql(postgresql: str, server: Server) -> str:
    asyncio.run(server.execute(sql("postgresql"), database=urlsplit(postgresql).path[1:]))
    return postgresql


@pytest.fixture
def old_configmaps() -> ConfigMaps:
    api = FakeApiServer()
    for each in stored("configmaps"):
        api.put(each)
    return ConfigMaps(api)


@pytest.fixture(params=["configmaps", "sqlite", "postgresql"])
def opened(request: pytest.FixtureRequest) -> Callable[[], Store]:
    """What opens a store of each kind."""
    old = request.getfixturevalue(f"old_{request.param}")
    if isinstance(old, ConfigMaps):
        return lambda: ConfigMapStore(old, namespace="countersign-system", shards=32, entries=1000)
    return lambda: SqlStore(database(old))


async def test_the_same_words_find_the_same_entries(store: Store) -> None:
    found = {text: await store.search(Query(text)) for text in ANSWERS}
    assert {text: [each.related_incident for each in found[text]] for text in found} == ANSWERS


async def test_every_record_is_read(store: Store) -> None:
    assert len(await store.latest(100)) == 15
    executions = await store.executions(ExecutionFilter())
    assert {each.request: each.success for each in executions} == EXECUTED
    assert {len(await store.timeline(each.id)) for each in executions} == {4}
    seen = [await store.frequency(str(each.anomaly), each.finished_at) for each in executions]
    assert [each.last_hour for each in seen] == [
        1,
        1,
        1,
        0,
        1,
        1,
        1,
        1,
    ]  # Its incident is left out.


async def test_new_records_are_written_beside_the_old_ones(store: Store) -> None:
    await store.save(entry(1, title="zebra"))
    assert await store.search(Query("zebra")) == [entry(1, title="zebra")]
    assert len(await store.latest(100)) == 16


def test_an_entry_has_the_terms_that_databases_have_in_their_index() -> None:
    """Changing the terms requires a migration that reindexes, or searches miss old entries."""
    with closing(sqlite3.connect(":memory:")) as connection:
        connection.executescript(sql("sqlite"))
        for number, document in connection.execute(
            "SELECT number, document FROM countersign_knowledge"
        ):
            rows = connection.execute(
                "SELECT term, weight FROM countersign_knowledge_term WHERE entry = ?", (number,)
            )
            assert dict(rows) == indexed_terms(KnowledgeEntry.model_validate_json(document))
