"""Knowledge in ConfigMaps: sharding, bounds, and others who write at the same time."""

import asyncio
import json
from collections import Counter
from typing import Any

import pytest

from countersign.errors import ApiError
from countersign.stores.configmap.old_records import OldRecords
from countersign.stores.configmap.records import ENTRY_BYTES, SHARD_BYTES, keys_to_prune
from countersign.stores.records import LISTED_COMMAND, NOT_EXECUTED, encode
from tests.support.fakes.config_map_store import Harness
from tests.support.for_each import for_each
from tests.support.objects.builders import after
from tests.support.objects.store_records import entry, happening
from tests.support.virtual_time import in_virtual_time, settle

LABELS = {"app.kubernetes.io/part-of": "countersign", "countersign.dev/store": "knowledge"}


def as_text(number: int, **more: Any) -> str:
    return json.dumps(entry(number).to_json() | more)


# --- Requests -------------------------------------------------------------------------------------


async def test_saving_is_one_request_once_the_shard_is_there() -> None:
    harness = Harness()
    await harness.store.save(entry(1))
    assert harness.calls() == ["patch configmaps", "create configmaps"]
    await harness.store.save(entry(2))
    assert harness.server.calls == ["patch configmaps"]


@in_virtual_time
async def test_concurrent_writes_are_limited_in_all_and_for_each_shard() -> None:
    harness = Harness(shards=5, entries=3200)
    writing, most, patch = Counter[str](), Counter[str](), harness.config_maps.patch

    async def slow(namespace: str, name: str, body: dict[str, Any]) -> dict[str, Any]:
        for each in (name, "all"):
            writing[each] += 1
            most[each] = max(most[each], writing[each])
        await asyncio.sleep(1)
        writing.subtract((name, "all"))
        return await patch(namespace, name, body)

    harness.config_maps.patch = slow  # type: ignore[method-assign]
    await asyncio.gather(*(harness.store.save(entry(number)) for number in range(100)))
    in_all = most.pop("all")
    assert (in_all, max(most.values())) == (16, 4)
    assert len(await harness.store.latest(1000)) == 100


async def test_a_hanging_write_does_not_block_others() -> None:
    harness = Harness(shards=1, entries=100)
    patch = harness.config_maps.patch

    async def stuck(namespace: str, name: str, body: dict[str, Any]) -> dict[str, Any]:
        if entry(1).id in body["data"]:
            await asyncio.Event().wait()
        return await patch(namespace, name, body)

    harness.config_maps.patch = stuck  # type: ignore[method-assign]
    hanging = asyncio.create_task(harness.store.save(entry(1)))
    await settle()
    async with asyncio.timeout(60):
        await harness.store.save(entry(2))
    assert [each.id for each in await harness.store.latest(10)] == [entry(2).id]
    hanging.cancel()


async def test_a_new_shard_has_labels() -> None:
    harness = Harness()
    await harness.store.save(entry(1))
    [shard] = harness.server.objects.values()
    assert shard["metadata"]["labels"] == LABELS
    assert shard["metadata"]["namespace"] == "system"


async def test_a_shard_that_another_writer_creates_is_patched() -> None:
    harness = Harness()

    def another_is_first() -> None:
        metadata = {"name": "countersign-knowledge-00", "namespace": "system", "labels": LABELS}
        data = {entry(9).id: as_text(9)}
        harness.server.put({"kind": "ConfigMap", "metadata": metadata, "data": data})

    harness.server.faults["create configmaps"].append(another_is_first)
    await harness.store.save(entry(1))
    assert harness.server.calls == ["patch configmaps", "create configmaps", "patch configmaps"]
    assert set(harness.data()) == {entry(1).id, entry(9).id}


@for_each("verb", ["patch", "create"])
async def test_other_errors_are_raised_when_saving(verb: str) -> None:
    harness = Harness()

    def refuse() -> None:
        raise ApiError("no", code=403, reason="Forbidden")

    harness.server.faults[f"{verb} configmaps"].append(refuse)
    with pytest.raises(ApiError, match="no"):
        await harness.store.save(entry(1))


# --- Shards ---------------------------------------------------------------------------------------


async def test_an_entry_is_always_in_the_same_shard() -> None:
    places = []
    for _ in range(3):
        harness = Harness(shards=8)
        places.append([(await harness.store.save(entry(n))).location for n in range(10)])
    assert places[0] == places[1] == places[2]
    assert places[0][0] == f"ConfigMap system/countersign-knowledge-00, key {entry(0).id}"


async def test_entries_are_spread_over_the_shards() -> None:
    harness = Harness(shards=8, entries=1000)
    for number in range(60):
        await harness.store.save(entry(number))
    sizes = Counter(
        {path.name: len(shard["data"]) for path, shard in harness.server.objects.items()}
    )
    assert len(sizes) == 8
    assert max(sizes.values()) < 3 * 60 / 8


async def test_readers_find_records_in_any_number_of_shards() -> None:
    harness = Harness(shards=8)
    reader = harness.opened(shards=32)
    for number in range(8):
        await harness.store.save(entry(number), None, [happening(number)])
        assert await reader.get(entry(number).id) == entry(number)
        assert await reader.timeline(entry(number).id) == [happening(number)]


async def test_an_entry_is_found_once_after_the_number_of_shards_has_changed() -> None:
    harness = Harness(shards=8)
    more = harness.opened(shards=9)
    for number in range(8):
        await harness.store.save(entry(number))
        await more.save(entry(number, content="later").model_copy(update={"created_at": after(99)}))
        assert [each.content for each in await harness.store.latest(50)] == ["later"] * (number + 1)
        assert (await harness.store.get(entry(number).id) or entry(0)).content == "later"


# --- Bounds ---------------------------------------------------------------------------------------


async def test_the_oldest_entries_are_removed_if_there_are_too_many() -> None:
    harness = Harness(entries=10)
    for number in range(11):
        await harness.store.save(entry(number))
    assert sorted(harness.data()) == [entry(number).id for number in range(2, 11)]


async def test_pruning_takes_one_request_and_not_at_every_save() -> None:
    harness = Harness(entries=20)
    for number in range(60):
        await harness.store.save(entry(number))
    patches = harness.server.calls.count("patch configmaps")
    assert 60 < patches <= 60 + 60 // 2
    assert len(harness.data()) <= 20


async def test_a_shard_does_not_exceed_its_size() -> None:
    harness = Harness(entries=10_000)
    for number in range(40):
        await harness.store.save(entry(number, content="é" * 8000))
    size = sum(len(key) + len(text.encode()) for key, text in harness.data().items())
    assert size <= SHARD_BYTES
    assert entry(39).id in harness.data()


def test_nothing_is_pruned_within_the_limits() -> None:
    assert keys_to_prune({entry(n).id: as_text(n) for n in range(10)}, 10) == []
    assert keys_to_prune({}, 10) == []


def test_a_shard_can_be_full_and_then_loses_a_tenth() -> None:
    """Trailing spaces in a value are not part of the record."""
    data = {f"{n:03}": as_text(n).ljust(SHARD_BYTES // 64 - 3) for n in range(64)}
    assert keys_to_prune(data, 100) == []
    data["063"] += " "
    assert keys_to_prune(data, 100) == [f"{n:03}" for n in range(7)]


def test_the_newest_entry_is_kept_whatever_its_size() -> None:
    data = {"old": as_text(1), "new": as_text(2, content="x" * 2 * SHARD_BYTES)}
    assert keys_to_prune(data, 10) == ["old"]
    assert keys_to_prune({"new": data["new"]}, 10) == []
    assert keys_to_prune(data, 1) == ["old"]


GARBAGE = {
    "no JSON": "{",
    "nothing": "",
    "a list": "[1, 2]",
    "a number": "7",
    "null": "null",
    "an entry without a time": "{}",
    "a time that is a number": '{"createdAt": 9e99}',
    "a time that is no time, in an object that is no entry": '{"createdAt": "zzzz"}',
    "nested beyond reading": "[" * 100_000,
}


@for_each("what", GARBAGE)
def test_values_without_a_time_count_as_second_newest(what: str) -> None:
    data = {"a": as_text(1), "b": GARBAGE[what], "c": as_text(2)}
    assert keys_to_prune(data, 2) == ["a"]
    assert keys_to_prune(data, 1) == ["a", "b"]


def test_entries_of_later_versions_are_pruned_by_age() -> None:
    later = {"type": "LESSON", "content": {"text": "It is no text any more."}}
    data = {"a": as_text(1), "b": as_text(2, **later), "c": as_text(3), "d": as_text(4)}
    assert keys_to_prune(data, 3) == ["a"]
    assert keys_to_prune(data, 2) == ["a", "b"]


def test_parts_of_later_versions_are_pruned_with_their_record() -> None:
    data = {"a": as_text(1), "a.advice": "{}", "b": as_text(2), "c": as_text(3)}
    assert keys_to_prune(data, 3) == []
    assert keys_to_prune(data, 2) == ["a", "a.advice"]


def test_pruning_removes_a_tenth_at_once() -> None:
    data = {f"{n:03}": as_text(n) for n in range(101)}
    assert keys_to_prune(data, 100) == [f"{n:03}" for n in range(11)]


async def test_invalid_entries_are_skipped_and_logged_once(
    caplog: pytest.LogCaptureFixture,
) -> None:
    harness = Harness()
    await harness.store.save(entry(1))
    for number, garbage in enumerate(GARBAGE.values()):
        harness.data()[f"garbage-{number}"] = garbage
    assert await harness.store.latest(10) == [entry(1)]
    assert await harness.store.get("garbage-0") is None
    named = [message.split()[2] for message in caplog.messages]
    assert named == [f"garbage-{number}" for number in range(len(GARBAGE))]
    assert await harness.store.count_unreadable() == len(GARBAGE)


async def test_compressed_records_and_damaged_batches_are_counted_if_they_are_unreadable(
    caplog: pytest.LogCaptureFixture,
) -> None:
    harness = Harness(entries=None)
    later = {"a": as_text(1, type="LESSON"), "a.execution": "{}", "b": as_text(2), "b.advice": "?"}
    await OldRecords(harness.config_maps, "system").add(later)
    assert await harness.store.count_unreadable() == 1
    damaged = {"binaryData": {"00009-abc.entry": "AAAA"}}
    await harness.config_maps.patch("system", "countersign-knowledge-old-0001", damaged)
    assert await harness.store.count_unreadable() == 2
    assert "countersign-knowledge-old-0001/00009-abc.entry cannot be read" in caplog.messages[-1]


async def test_an_entry_that_is_too_large_is_shortened() -> None:
    harness = Harness()
    room = ENTRY_BYTES - len(encode(entry(1, content="")))
    await harness.store.save(entry(1, content="x" * room))
    assert await harness.store.get(entry(1).id) == entry(1, content="x" * room)
    await harness.store.save(entry(1, content="é" * (room // 2 + 1)))
    [text] = harness.data().values()
    assert len(text.encode()) <= ENTRY_BYTES
    kept = await harness.store.get(entry(1).id)
    assert kept is not None
    assert kept.content == "é" * (ENTRY_BYTES // 8) + "…"
    assert kept.model_copy(update={"content": entry(1).content}) == entry(1)


async def test_the_size_limit_applies_to_the_json_of_an_entry() -> None:
    harness = Harness()
    await harness.store.save(entry(1, content="\x01" * 20_000))
    [text] = harness.data().values()
    assert len(text.encode()) <= ENTRY_BYTES


async def test_an_entry_is_kept_as_text_that_users_can_read() -> None:
    harness = Harness()
    await harness.store.save(entry(1, content="重啟"))
    assert "重啟" in harness.data()[entry(1).id]


async def test_a_config_map_without_data_is_empty() -> None:
    harness = Harness()
    await harness.store.save(entry(1))
    [shard] = harness.server.objects.values()
    del shard["data"]
    assert await harness.store.get(entry(1).id) is None
    assert await harness.store.latest(5) == []
    await harness.store.save(entry(2))
    assert set(harness.data()) == {entry(2).id}


async def test_requests_that_were_not_executed_do_not_displace_executions() -> None:
    harness = Harness(entries=10)
    executed = [entry(number) for number in range(5)]
    for each in (*executed, *(entry(number, tags=(NOT_EXECUTED,)) for number in range(5, 40))):
        await harness.store.save(each)
    assert len(harness.data()) <= 10
    assert {each.id for each in executed} <= harness.data().keys()


@pytest.mark.parametrize("count", [5, 10])
async def test_listed_commands_displace_only_each_other(count: int) -> None:
    harness = Harness(entries=10)
    repairs = [entry(number) for number in range(count)]
    for each in (*repairs, *(entry(number, tags=(LISTED_COMMAND,)) for number in range(10, 40))):
        await harness.store.save(each)
    assert len(harness.data()) <= 10
    assert {each.id for each in repairs} <= harness.data().keys()
    assert (entry(39).id in harness.data()) is (count == 5)
