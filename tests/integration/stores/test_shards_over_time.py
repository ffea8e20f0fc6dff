"""The ConfigMaps of the knowledge base stay within their limits over many executions."""

from collections.abc import AsyncIterator, Iterable
from typing import Any

from countersign.errors import ApiError
from countersign.stores.configmap.records import SHARD_BYTES
from countersign.stores.configmap.shards import ConfigMaps
from countersign.stores.configmap.store import ConfigMapStore
from tests.support.objects.builders import after
from tests.support.objects.store_records import entry, execution, happening

SHARDS = 4
KEPT = SHARDS * 31
SAVED = 10 * KEPT
NEWEST = 50
_PER_SHARD = KEPT // SHARDS


class MemoryConfigMaps(ConfigMaps):
    """ConfigMaps in memory. They copy nothing: FakeApiServer would take minutes here."""

    def __init__(self) -> None:
        self.objects: dict[str, Any] = {}
        self.requests = 0
        self.written: set[str] = set()

    async def patch(self, namespace: str, name: str, body: Any) -> Any:
        self.requests += 1
        if name not in self.objects:
            raise ApiError(f'configmaps "{name}" not found', code=404, reason="NotFound")
        self.written.add(name)
        data = self.objects[name]["data"] | body["data"]
        live = {key: value for key, value in data.items() if value is not None}
        self.objects[name] = self.objects[name] | {"data": live}
        return self.objects[name]

    async def create(self, namespace: str, body: Any) -> Any:
        self.requests += 1
        return self.objects.setdefault(body["metadata"]["name"], body)

    async def list(self, namespace: str, selector: str) -> Iterable[Any]:
        self.requests += 1
        return self.objects.values()

    async def each(self, namespace: str, selector: str) -> AsyncIterator[Any]:
        for item in ():  # Under a limit, nothing is compressed.
            yield item

    def size(self, name: str) -> int:
        data = self.objects[name]["data"]
        return sum(len(key) + len(text.encode()) for key, text in data.items())


async def test_ten_times_what_is_kept_leaves_shards_in_their_bounds_and_the_newest_there() -> None:
    config_maps = MemoryConfigMaps()
    store = ConfigMapStore(config_maps, namespace="system", shards=SHARDS, entries=KEPT)
    timeline = [happening(number, f"Step {number} of the execution") for number in range(7)]
    content = "Restarted after a crash. 重啟後恢復。 " * 20
    for number in range(SAVED):
        # Each is older than the one before, except the last ones.
        at = after(-number).replace(year=2027 if number >= SAVED - NEWEST else 2025)
        saved = entry(number, content=content, created_at=at)
        await store.save(saved, execution(number), timeline)
        for name in config_maps.written:
            assert config_maps.size(name) <= SHARD_BYTES
        config_maps.written.clear()

    assert len(config_maps.objects) == SHARDS
    kept = await store.latest(SAVED)
    # Every shard keeps its share, except for the tenth that each pruning frees.
    assert SHARDS * (_PER_SHARD - _PER_SHARD // 10) <= len(kept) <= KEPT
    assert [each.created_at.year for each in kept[:NEWEST]] == [2027] * NEWEST
    # A save is one request. Every few saves, one more request prunes.
    assert config_maps.requests / SAVED < 2.5


async def test_texts_as_long_as_they_may_be_are_pruned_by_their_bytes() -> None:
    config_maps = MemoryConfigMaps()
    store = ConfigMapStore(config_maps, namespace="system", shards=2, entries=1000)
    long = "記憶體 " * 3000
    for number in range(200):
        await store.save(entry(number, content=long))
        assert max(map(config_maps.size, config_maps.objects)) <= SHARD_BYTES
    kept = await store.latest(200)
    assert 20 < len(kept) < 200
