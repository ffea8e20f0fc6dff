"""Anomalies in ConfigMaps, and what is remembered of ConfigMaps in memory."""

import weakref
from datetime import timedelta

import pytest

from countersign.errors import ApiError
from countersign.stores.configmap.shards import Cache, ConfigMaps
from countersign.stores.configmap.store import (
    ANOMALY_SHARDS,
    MAX_OCCURRENCES,
    ConfigMapStore,
    old_occurrences,
)
from countersign.stores.records import Frequency, encode
from countersign.stores.search import Query
from tests.support.fakes.api_server import FakeApiServer
from tests.support.objects.builders import after
from tests.support.objects.store_records import ANOMALY, occurrence, uid

NOW = after(0)
WEEK = timedelta(days=7)


def store_of(server: FakeApiServer) -> ConfigMapStore:
    return ConfigMapStore(ConfigMaps(server), namespace="system", shards=1, entries=100)


def ages(number: int, *, weeks: float = 0) -> dict[str, str]:
    """Occurrences, each a second older than the one before, the first so many weeks old."""
    times = [NOW - weeks * WEEK - timedelta(seconds=n) for n in range(number)]
    return {f"{weeks}-{n:06}": encode(occurrence(n, time)) for n, time in enumerate(times, start=1)}


async def test_an_occurrence_takes_one_request_and_frequencies_are_cached() -> None:
    server = FakeApiServer()
    for number in range(40):
        await store_of(server).add_occurrence(occurrence(number, NOW))
    assert len(server.objects) == ANOMALY_SHARDS
    store = store_of(server)
    server.calls.clear()
    await store.add_occurrence(occurrence(41, NOW))
    assert server.calls == ["patch configmaps"]
    assert (await store.frequency(ANOMALY, NOW)).last_hour == 41
    assert server.calls == ["patch configmaps", "list configmaps"]
    await store.add_occurrence(occurrence(42, NOW))
    assert (await store.frequency(ANOMALY, NOW)).last_hour == 42
    assert server.calls == ["patch configmaps", "list configmaps", "patch configmaps"]


async def test_occurrences_have_config_maps_of_their_own() -> None:
    server = FakeApiServer()
    store = store_of(server)
    await store.add_occurrence(occurrence(1, NOW))
    [path] = server.objects
    assert path.name.startswith("countersign-anomalies-0")
    [config_map] = server.objects.values()
    assert config_map["metadata"]["labels"] == {
        "app.kubernetes.io/part-of": "countersign",
        "countersign.dev/store": "anomalies",
    }
    assert await store._shards.read() == []
    assert await store.search(Query()) == []


async def test_invalid_occurrences_are_skipped() -> None:
    server = FakeApiServer()
    await store_of(server).add_occurrence(occurrence(1, NOW))
    [config_map] = server.objects.values()
    config_map["data"] |= {"a": "", "b": "[", "c": '{"id": "c"}'}
    assert await store_of(server).frequency(ANOMALY, NOW) == Frequency(1, 1, 1)


async def test_pruned_occurrences_leave_the_cache() -> None:
    server = FakeApiServer()
    store = store_of(server)
    await store.frequency(ANOMALY, NOW)
    shards = {number: store._anomalies.name_of(uid(number)) for number in range(1000)}
    of_one_shard = [number for number, shard in shards.items() if shard == shards[0]]
    for number in of_one_shard[: MAX_OCCURRENCES // 10]:
        await store.add_occurrence(occurrence(number, NOW - WEEK))
    [config_map] = server.objects.values()
    assert len(config_map["data"]) == MAX_OCCURRENCES // 10
    await store.add_occurrence(occurrence(of_one_shard[-1], NOW - WEEK))
    [config_map] = server.objects.values()
    assert config_map["data"] == {}
    assert list(await store._occurrences.values()) == []


def test_occurrences_within_the_limits_are_kept() -> None:
    assert old_occurrences({}, NOW, 100) == []
    assert old_occurrences(ages(100), NOW, 100) == []
    assert old_occurrences(ages(20, weeks=0.9), NOW, 100) == []
    assert old_occurrences(ages(10, weeks=1), NOW, 100) == []
    assert old_occurrences(ages(50) | ages(10, weeks=1), NOW, 100) == []


def test_occurrences_older_than_a_week_are_removed_once_they_are_a_tenth() -> None:
    old = ages(11, weeks=1)
    assert sorted(old_occurrences(old, NOW, 100)) == sorted(old)
    assert sorted(old_occurrences(ages(50) | old, NOW, 100)) == sorted(old)


def test_without_a_current_time_no_occurrence_is_too_old() -> None:
    assert old_occurrences(ages(100, weeks=5), None, 100) == []


def test_wrong_times_of_incidents_do_not_outdate_others() -> None:
    assert old_occurrences(ages(50) | ages(50, weeks=-100), NOW, 100) == []


def test_the_oldest_tenth_of_too_many_occurrences_is_removed() -> None:
    data = ages(100) | {"unreadable": "x"}
    doomed = old_occurrences(data, None, 100)
    assert "unreadable" not in doomed
    assert len(data) - len(doomed) == 90
    assert "0-000100" in doomed
    assert "0-000001" not in doomed


# --- In memory ------------------------------------------------------------------------------------


async def test_changes_during_a_read_replace_what_was_read() -> None:
    async def read() -> dict[str, int]:
        index.put("changed", 2)
        index.put("new", 3)
        index.drop(["gone", "never"])
        return {"kept": 1, "changed": 1, "gone": 1}

    index = Cache(read)
    assert sorted(await index.values()) == [1, 2, 3]


class Kept(str):
    """A string that supports weak references, to show whether anything still holds it."""

    __slots__ = ("__weakref__",)


async def test_an_unused_cache_keeps_no_records_in_memory() -> None:
    async def read() -> dict[str, str]:
        return {"b": "old", "c": "new"}

    index = Cache[str](read)
    held = []
    for number in range(100):
        key, value = Kept(number), Kept(number)
        held += [weakref.ref(key), weakref.ref(value)]
        index.put(str(number), value)
        index.drop([key])
    del key, value
    assert [each() for each in held if each() is not None] == []
    assert sorted(await index.values()) == ["new", "old"]


async def test_after_a_failed_read_everything_is_read_again() -> None:
    fails = [True]

    async def read() -> dict[str, int]:
        if fails.pop():
            index.put("a", 1)
            index.drop(["b"])
            raise ApiError("no", code=503)
        return {"a": 2, "b": 3}

    index = Cache(read)
    with pytest.raises(ApiError):
        await index.values()
    index.put("a", 2)
    index.put("b", 3)
    fails.append(False)
    assert sorted(await index.values()) == [2, 3]


async def test_a_record_that_is_dropped_and_written_again_is_kept() -> None:
    async def read() -> dict[str, int]:
        index.drop([uid(1)])
        index.put(uid(1), 2)
        return {uid(1): 1}

    index = Cache(read)
    assert list(await index.values()) == [2]
