"""The operator measures what is stored, and publishes how far back its knowledge reaches."""

import asyncio
import json
import math
from typing import Any

import pytest

from countersign.errors import ApiError, StoreError
from countersign.runtime.namespace_index import NamespaceIndex
from countersign.runtime.storage_watch import StorageWatch
from countersign.telemetry.metrics import PrometheusMeter
from tests.support.fakes.connection import Server
from tests.support.fakes.memory_store import MemoryStore
from tests.support.for_each import for_each
from tests.support.objects.builders import item
from tests.support.objects.store_records import entry, execution
from tests.support.virtual_time import FakeClock, in_virtual_time


@for_each(
    ("page", "stored"),
    [
        ({"items": []}, 0),
        ({"items": [{}], "metadata": {"continue": "x", "remainingItemCount": 41}}, 42),
        ({"items": [{}], "metadata": {"continue": "x"}}, None),
        (ApiError("connection refused"), None),
    ],
)
async def test_requests_are_counted_from_one_item(page: Any, stored: int | None) -> None:
    live = {"metadata": {"resourceVersion": "1"}, "data": {}}
    server: Any = Server(page, live, {"items": []}, {})
    meter, store, index = PrometheusMeter(), MemoryStore(), NamespaceIndex(server, "system")
    await store.save(entry(1), execution(1))
    await StorageWatch(server, meter, store, "configmap", index, FakeClock()).measure()
    assert [call.query for call in server.calls] == [(("limit", "1"),)]
    value = meter.registry.get_sample_value("countersign_stored_requests")
    assert (None if value is None or math.isnan(value) else value) == stored
    await index.publish()
    since = f"{execution(1).finished_at:%Y-%m-%d}"
    assert server.calls[-1].body["data"]["knowledgeSince"] == since


# --- The census -----------------------------------------------------------------------------------

EMPTY: dict[str, Any] = {"items": []}
ODD = {"metadata": {"namespace": "shop", "name": "odd"}, "spec": {"state": "hunter2"}}


class CountingStore(MemoryStore):
    def __init__(self, unreadable: int | None = 0, seconds: float = 0) -> None:
        super().__init__()
        self.unreadable, self.seconds = unreadable, seconds
        self.counted_at: list[float] = []

    async def count_unreadable(self) -> int:
        self.counted_at.append(asyncio.get_running_loop().time())
        await asyncio.sleep(self.seconds)
        if self.unreadable is None:
            raise StoreError("down")
        return self.unreadable


def watching(server: Any, store: MemoryStore) -> StorageWatch:
    index = NamespaceIndex(server, "system")
    return StorageWatch(server, PrometheusMeter(), store, "configmap", index, FakeClock())


async def published(watch: StorageWatch, *answers: Any) -> dict[str, Any]:
    """The census in the index, after the API server has given these answers to it."""
    server: Any = watch.connection
    server.answers = [*answers, {"metadata": {"resourceVersion": "1"}}, EMPTY, {}]
    await watch.publish_census()
    await watch.index.publish()
    return dict(json.loads(server.calls[-1].body["data"]["census"]))


def measured(watch: StorageWatch) -> float | None:
    return watch.meter.registry.get_sample_value("countersign_stored_requests_bytes")


def sized(size: int) -> dict[str, Any]:
    """A request with so many bytes."""
    found = item(name="large") | {"padding": "é"}
    missing = size - len(json.dumps(found, ensure_ascii=False, separators=(",", ":")).encode())
    return found | {"padding": "é" + "x" * missing}


async def test_the_index_gets_bytes_and_numbers_and_only_the_log_gets_names(
    caplog: pytest.LogCaptureFixture,
) -> None:
    server = Server()
    watch = watching(server, CountingStore(3))
    first = {"items": [sized(3_000)], "metadata": {"continue": "x"}}
    second = {"items": [sized(1_000_000)]}
    census = await published(watch, first, second, {"items": [ODD]}, {"items": [ODD, ODD]})
    del census["at"]
    assert census == {
        "requests": 2,
        "requestBytes": 1_003_000,
        "unreadable": {"incidents": 1, "playbooks": 2, "knowledge": 3},
    }
    assert measured(watch) == 1_003_000
    assert {dict(call.query)["limit"] for call in server.calls[:4]} == {"10"}
    assert [each.split()[:2] for each in caplog.messages] == [
        ["Incident", "shop/odd"],
        ["Playbook", "shop/odd"],
    ]


async def test_an_incomplete_census_is_marked_and_can_only_raise_the_metric() -> None:
    watch, error = watching(Server(), CountingStore(None)), ApiError("expired", code=410)
    await published(watch, error, EMPTY, EMPTY)
    assert math.isnan(measured(watch) or 0)
    for size, expected in ((5_000, 5_000), (4_000, 5_000)):
        page = {"items": [sized(size)], "metadata": {"continue": "x"}}
        census = await published(watch, page, error, EMPTY, EMPTY)
        assert (census["incomplete"], measured(watch)) == (["requests", "knowledge"], expected)
    await published(watch, EMPTY, EMPTY, EMPTY)
    assert measured(watch) == 0


@pytest.mark.parametrize(
    ("requests", "seconds", "times"),
    [(500, 0, [0, 900, 1800]), (500, 20, [0, 2020]), (501, 0, [300, 1200, 2100])],
)
@in_virtual_time
async def test_a_large_census_is_rarer_and_is_no_part_of_the_start(
    requests: int, seconds: float, times: list[float]
) -> None:
    store = CountingStore(seconds=seconds)
    counted = {"metadata": {"continue": "x", "remainingItemCount": requests}}
    watch = watching(Server(counted, *[EMPTY] * 40), store)
    with pytest.raises(TimeoutError):
        await asyncio.wait_for(watch.keep_taking_censuses(), 2500)
    assert store.counted_at == times
