"""The ConfigMap store on the real API server: the keys, texts and sizes that it accepts."""

import asyncio
import uuid
from collections.abc import AsyncIterator
from itertools import count, islice

import pytest

from countersign.cluster.connection import Connection
from countersign.cluster.transport.credentials import load_context
from countersign.cluster.transport.https import HttpsConnection
from countersign.stores.configmap.shards import ConfigMaps
from countersign.stores.configmap.store import ConfigMapStore
from countersign.stores.records import ExecutionFilter, Frequency
from countersign.stores.search import Query
from devcluster import Cluster
from tests.support.cluster.plugin import People
from tests.support.eventually import eventually
from tests.support.objects.builders import after
from tests.support.objects.store_records import (
    ANOMALY,
    entry,
    execution,
    happening,
    occurrence,
    uid,
)


@pytest.fixture
async def connection(cluster: Cluster) -> AsyncIterator[Connection]:
    place = await load_context(str(cluster.kubeconfig), "admin")
    connection = HttpsConnection(place.configuration, timeout=30.0)
    yield connection
    await connection.close()


async def test_the_next_operator_finds_all_records(
    cluster: Cluster, connection: Connection
) -> None:
    namespace = f"store-{uuid.uuid4().hex[:8]}"
    cluster.kubectl("create", "namespace", namespace)

    def opened() -> ConfigMapStore:
        config_maps = ConfigMaps(connection)
        return ConfigMapStore(config_maps, namespace=namespace, shards=1, entries=31)

    store = opened()
    events = [happening(number, "\x00 😀 重啟", description="x" * 200) for number in range(20)]
    await store.add_events(uid(1), events[:2])
    for number in range(40):
        await store.save(entry(number, content="\x00 \x1b 重啟"), execution(number), events)
        await store.add_occurrence(occurrence(number, after(number)))
    again = opened()
    assert await again.search(Query(limit=100)) == await store.latest(100)
    assert await again.executions(ExecutionFilter()) == await store.executions(ExecutionFilter())
    assert await again.timeline(uid(39)) == events
    assert await again.frequency(ANOMALY, after(40)) == Frequency(40, 40, 40)
    assert 27 <= len(await again.latest(100)) <= 31
    assert await again.timeline(uid(1)) == []


async def test_concurrent_saves_lose_nothing_while_old_records_are_compressed(
    cluster: Cluster, connection: Connection
) -> None:
    namespace = f"store-{uuid.uuid4().hex[:8]}"
    cluster.kubectl("create", "namespace", namespace)
    store, again = (
        ConfigMapStore(ConfigMaps(connection), namespace=namespace, shards=64) for _ in range(2)
    )
    in_one_shard = (n for n in count() if store._shards.name_of(uid(n)).endswith("-00"))
    numbers = [*islice(in_one_shard, 60)]
    for content in ("first", "\x00 \x1b 重啟"):
        saves = (
            store.save(entry(n, content=content), execution(n), [happening(n)]) for n in numbers
        )
        await asyncio.gather(*saves)
    assert await again.latest(100) == [entry(n, content=content) for n in reversed(numbers)]
    assert len(await again.executions(ExecutionFilter())) == 60
    assert await again.timeline(uid(numbers[0])) == [happening(numbers[0])]
    shard = await ConfigMaps(connection).get(namespace, "countersign-knowledge-00")
    assert len(shard["data"]) < 30 * 3


@pytest.mark.extended
def test_an_operator_that_starts_with_a_database_copies_the_records(team, tmp_path, monkeypatch):
    team.deploy()
    team.executed("before", action="kubectl rollout restart deployment/web")
    url = f"sqlite:///{tmp_path}/knowledge.db"
    with team.cluster.operators_stopped():
        env = {"COUNTERSIGN_STORE": "sql", "COUNTERSIGN_STORE_URL": url}
        operator = team.cluster.start_operator(name="switched", env=env)
        try:
            eventually(
                lambda: "copied the knowledge base" in operator.log_path.read_text(),
                what="the copy",
            )
        finally:
            operator.terminate()
    monkeypatch.setenv("COUNTERSIGN_STORE_URL", url)
    shown = People(team).run("eve", "search", "--show", f"{team.namespace}/before")
    assert "kubectl rollout restart deployment/web" in shown.out, shown.err
