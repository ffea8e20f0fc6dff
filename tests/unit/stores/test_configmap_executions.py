"""Executions and timelines in ConfigMaps: their keys, their requests and their bounds."""

import json

import pytest

from countersign.errors import ApiError
from countersign.stores.configmap.records import (
    ENTRY_BYTES,
    PAGE_BYTES,
    TIMELINE_BYTES,
    keys_to_prune,
    timeline_part,
)
from countersign.stores.configmap.shards import size_of
from countersign.stores.records import ExecutionFilter, encode
from countersign.stores.search import Query
from tests.support.fakes.config_map_store import Harness
from tests.support.for_each import for_each
from tests.support.objects.store_records import WEB, entry, execution, happening, uid


async def filled(**options: int) -> Harness:
    harness = Harness(**options)
    await harness.store.save(entry(0), execution(0), [happening(0)])
    harness.calls()
    return harness


# --- Keys -----------------------------------------------------------------------------------------


async def test_entry_execution_and_timeline_have_separate_keys() -> None:
    harness = await filled()
    parts = sorted(harness.data())
    assert [key.removeprefix(uid(0))[:13] for key in parts] == ["", ".execution", ".timeline-4be"]
    assert json.loads(harness.data()[uid(0)]) == entry(0).to_json()
    assert json.loads(harness.data()[f"{uid(0)}.execution"]) == execution(0).to_json()


async def test_keys_are_valid_in_a_config_map() -> None:
    harness = await filled()
    for key in harness.data():
        assert len(key) <= 253
        assert set(key) <= set("abcdefghijklmnopqrstuvwxyz0123456789-.")


async def test_entries_without_execution_and_timeline_are_read() -> None:
    harness = await filled()
    for key in list(harness.data()):
        if key != uid(0):
            del harness.data()[key]
    assert await harness.store.get(uid(0)) == entry(0)
    assert await harness.store.search(Query()) == [entry(0)]
    assert await harness.opened().executions(ExecutionFilter()) == []
    assert await harness.store.timeline(uid(0)) == []


GARBAGE = ["", "{", "null", "[]", '{"time": 9e99}', "[" * 100_000]


@for_each("text", GARBAGE)
async def test_invalid_executions_and_timelines_are_skipped(text: str) -> None:
    harness = await filled()
    harness.data()[f"{uid(0)}.timeline-00"] = text
    harness.data()[f"{uid(1)}.execution"] = text
    assert await harness.store.timeline(uid(0)) == [happening(0)]
    assert await harness.opened().executions(ExecutionFilter()) == [execution(0)]
    assert await harness.store.latest(10) == [entry(0)]


# --- Requests -------------------------------------------------------------------------------------


async def test_saving_a_record_or_events_takes_one_request() -> None:
    harness = await filled()
    await harness.store.save(entry(1), execution(1), [happening(n) for n in range(20)])
    assert harness.calls() == ["patch configmaps"]
    await harness.store.add_events(uid(2), [happening(1), happening(2)])
    assert harness.calls() == ["patch configmaps"]
    await harness.store.add_events(uid(2), [])
    assert harness.calls() == []


async def test_executions_are_read_once() -> None:
    harness = await filled()
    store = harness.opened()
    await store.save(entry(1), execution(1))
    assert harness.calls() == ["patch configmaps"]
    assert await store.executions(ExecutionFilter()) == [execution(1), execution(0)]
    assert harness.calls() == ["list configmaps"] * 2  # The shards, and the compressed records.
    await store.save(entry(2), execution(2))
    assert await store.executions(ExecutionFilter(target=WEB)) == [
        execution(2),
        execution(1),
        execution(0),
    ]
    assert harness.calls() == ["patch configmaps"]


async def test_a_failed_read_is_repeated() -> None:
    harness = await filled()
    store = harness.opened()

    def refuse() -> None:
        raise ApiError("no", code=503)

    harness.server.faults["list configmaps"].append(refuse)
    with pytest.raises(ApiError):
        await store.executions(ExecutionFilter())
    assert await store.executions(ExecutionFilter()) == [execution(0)]


async def test_an_execution_that_could_not_be_written_does_not_count() -> None:
    harness = await filled()

    def refuse() -> None:
        raise ApiError("no", code=503)

    harness.server.faults["patch configmaps"].append(refuse)
    with pytest.raises(ApiError):
        await harness.store.save(entry(1), execution(1))
    assert await harness.store.executions(ExecutionFilter()) == [execution(0)]


# --- Bounds ---------------------------------------------------------------------------------------


async def test_a_record_is_pruned_with_its_execution_and_timeline() -> None:
    harness = Harness(entries=10)
    for number in range(11):
        await harness.store.save(entry(number), execution(number), [happening(number)])
    assert {key[:36] for key in harness.data()} == {uid(number) for number in range(2, 11)}
    left = [execution(number) for number in range(10, 1, -1)]
    assert await harness.store.executions(ExecutionFilter()) == left
    assert await harness.opened().executions(ExecutionFilter()) == left


async def test_a_record_that_is_pruned_by_its_own_save_does_not_count() -> None:
    harness = Harness(entries=10)
    assert await harness.store.executions(ExecutionFilter()) == []
    for number in range(11, 0, -1):
        await harness.store.save(entry(number), execution(number))
    assert uid(1) not in harness.data()
    assert len(await harness.store.executions(ExecutionFilter())) == 9


async def test_a_timeline_without_an_entry_is_as_old_as_its_last_event() -> None:
    harness = Harness(entries=10)
    await harness.store.add_events(uid(50), [happening(1), happening(99)])
    await harness.store.add_events(uid(51), [happening(0)])
    for number in range(9):
        await harness.store.save(entry(number))
    kept = {key[:36] for key in harness.data()}
    assert kept == {uid(50), *(uid(number) for number in range(1, 9))}


async def test_parts_do_not_count_as_entries() -> None:
    harness = Harness(entries=10)
    for number in range(10):
        timeline = [happening(each) for each in range(10)]
        await harness.store.save(entry(number), execution(number), timeline)
    assert len(harness.data()) == 10 * 3
    assert "delete configmaps" not in harness.calls()
    assert len(await harness.store.latest(100)) == 10


async def test_the_oldest_events_of_a_long_timeline_are_removed() -> None:
    harness = await filled()
    await harness.store.save(entry(1), execution(1))
    executions = await harness.store.executions(ExecutionFilter())
    events = [happening(number, description="x" * 1000) for number in range(60)]
    for event in events:
        await harness.store.add_events(uid(1), [event])
    assert await harness.store.executions(ExecutionFilter()) == executions
    start = f"{uid(1)}.timeline"
    ours = {key: text for key, text in harness.data().items() if key.startswith(start)}
    assert TIMELINE_BYTES * 8 // 10 < size_of(ours) <= TIMELINE_BYTES
    found = await harness.store.timeline(uid(1))
    assert found == events[-len(found) :]
    assert await harness.store.timeline(uid(0)) == [happening(0)]
    assert len(harness.calls()) < 60 * 1.5


async def test_only_events_that_fit_into_a_page_are_sent() -> None:
    harness = await filled()
    events = [happening(number, description="\x01" * 1000) for number in range(100)]
    await harness.store.save(entry(1), execution(1), events)
    assert harness.calls() == ["patch configmaps"]
    found = await harness.store.timeline(uid(1))
    assert found == events[-len(found) :]
    page = max(harness.data().values(), key=len)
    assert PAGE_BYTES * 2 // 3 < len(page.encode()) < PAGE_BYTES


async def test_a_full_page_is_kept_when_another_one_is_written() -> None:
    harness = await filled()
    events = [happening(number, description="x" * 900) for number in range(55)]
    await harness.store.save(entry(1), None, events[:50])
    first = await harness.store.timeline(uid(1))
    await harness.store.save(entry(1), None, events[50:])
    assert await harness.store.timeline(uid(1)) == [*first, *events[50:]]


async def test_the_last_page_is_kept_whatever_its_size() -> None:
    [(key, page)] = timeline_part("u", [happening(1)]).items()
    older = {"u.timeline-00": page.replace("12:00", "11:00")}
    full = page.ljust(TIMELINE_BYTES - size_of(older) - len(key))
    assert keys_to_prune(older | {key: full}, 10) == []
    assert keys_to_prune(older | {key: f"{full} "}, 10) == ["u.timeline-00"]
    assert keys_to_prune({key: full * 2}, 10) == []


async def test_an_execution_that_is_too_large_is_shortened() -> None:
    harness = await filled()
    fits = execution(1, error="x" * (ENTRY_BYTES - len(encode(execution(1, error="")))))
    await harness.store.save(entry(1), fits)
    assert await harness.opened().executions(ExecutionFilter()) == [fits, execution(0)]
    targets = tuple(f"shop/Pod/{number:0250}" for number in range(200))
    await harness.store.save(entry(1), execution(1, targets=targets, error="\x01" * 10_000))
    assert len(harness.data()[f"{uid(1)}.execution"].encode()) <= ENTRY_BYTES
    [found] = await harness.opened().executions(ExecutionFilter(target=targets[0]))
    assert found.error is not None
    assert found.success


def pages(owner: str, count: int) -> dict[str, str]:
    events = (happening(number, description="x" * 1000) for number in range(count))
    return {**timeline_part(owner, [event]) for event in events}


def test_pages_of_later_versions_are_pruned_by_age() -> None:
    every = {key: text.replace('"exec"', '"lesson"') for key, text in pages("u", 40).items()}
    dropped = keys_to_prune(every, 10)
    assert dropped == list(every)[: len(dropped)]
    left = size_of({key: text for key, text in every.items() if key not in dropped})
    assert TIMELINE_BYTES * 85 // 100 < left <= TIMELINE_BYTES * 9 // 10


def test_each_key_is_pruned_once() -> None:
    old = pages("old", 60)
    doomed = keys_to_prune(old | {"new": json.dumps(entry(99).to_json())}, 1)
    assert sorted(doomed) == sorted(old)
