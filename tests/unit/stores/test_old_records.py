"""Without a limit, ConfigMaps compress their old records and lose none."""

import asyncio
import base64
import random

import pytest

from countersign.errors import ApiError
from countersign.stores.configmap import store as module
from countersign.stores.configmap.records import entry_part
from countersign.stores.configmap.shards import size_of
from countersign.stores.records import ExecutionFilter
from countersign.stores.search import Query
from tests.support.fakes.config_map_store import Harness
from tests.support.objects.store_records import entry, execution, happening, uid

ALL = ExecutionFilter(limit=1000)


@pytest.fixture
def harness(monkeypatch):
    monkeypatch.setattr(module, "UNCOMPRESSED", 4)
    return Harness(entries=None)


async def save(store, numbers, **fields):
    for number in numbers:
        await store.save(entry(number, **fields), execution(number), [happening(number)])


async def assert_has_each_once(store, count):
    numbers = range(count)[::-1]
    assert [each.id for each in await store.latest(1000)] == [*map(uid, numbers)]
    assert await store.executions(ALL) == [*map(execution, numbers)]
    for number in numbers:
        assert await store.timeline(uid(number)) == [happening(number)]


def compressed(harness):
    return [each for each in harness.server.objects.values() if "binaryData" in each]


async def test_old_records_leave_their_shard_and_are_still_found(harness):
    await save(harness.store, [0], content="The disk was full.")
    await save(harness.store, range(1, 30))
    assert uid(0) not in harness.data()
    assert len(harness.data()) <= 4 * 3
    for store in (harness.store, harness.opened()):
        await assert_has_each_once(store, 30)
        assert [each.id for each in await store.search(Query("disks"))] == [uid(0)]
        assert await store.get(uid(1)) == entry(1)


async def test_the_last_update_of_an_old_record_counts_wherever_it_is(harness):
    await save(harness.store, range(10))
    failed = execution(0, success=False)
    await harness.store.save(entry(0, content="It did not help."), failed, [happening(99)])
    for later in (range(0), range(10, 20)):
        await save(harness.opened(), later)
        store = harness.opened()
        assert (await store.get(uid(0))).content == "It did not help."
        assert (await store.executions(ALL))[-1] == failed
        assert await store.timeline(uid(0)) == [happening(0), happening(99)]
    assert uid(0) not in harness.data()


class CrashError(Exception):
    pass


@pytest.mark.parametrize("has_arrived", [False, True])
@pytest.mark.parametrize("crash_at", range(1, 19))
async def test_a_crash_at_any_request_loses_and_doubles_nothing(harness, crash_at, has_arrived):
    request, count = harness.server.request, 0

    async def crashing(call):
        nonlocal count
        count += 1
        if count != crash_at:
            return await request(call)
        if has_arrived:
            await asyncio.gather(request(call), return_exceptions=True)
        raise CrashError

    harness.server.request = crashing
    store, crashes = harness.store, 0
    for number in range(12):
        try:
            await save(store, [number])
        except CrashError:
            store, crashes = harness.opened(), crashes + 1
            await save(store, [number])  # As the operator does after its restart.
    assert crashes == 1
    await assert_has_each_once(harness.opened(), 12)


async def test_an_update_that_arrives_during_a_move_is_not_removed(harness):
    await save(harness.store, range(4))
    remove = harness.config_maps.remove_unchanged

    async def late(*arguments):
        update = {"data": entry_part(entry(0, title="updated"))}
        await harness.config_maps.patch("system", "countersign-knowledge-00", update)
        await remove(*arguments)

    harness.config_maps.remove_unchanged = late
    await save(harness.store, [4])
    assert (await harness.store.get(uid(0))).title == "updated"
    assert uid(1) not in harness.data()


async def test_a_record_is_saved_although_no_config_map_can_be_created(harness, caplog):
    await save(harness.store, range(4))

    def over_quota():
        raise ApiError("exceeded quota", code=403)

    harness.server.faults["create configmaps"] += [over_quota] * 3
    await save(harness.store, range(4, 7))
    assert "exceeded quota" in caplog.text
    assert not compressed(harness)
    await save(harness.store, range(7, 9))
    assert compressed(harness)
    await assert_has_each_once(harness.opened(), 9)


async def test_a_shard_that_has_overflowed_makes_room_for_the_retry(harness):
    await save(harness.store, range(4))
    harness.data().update(entry_part(entry(4)))

    def too_long():
        raise ApiError("Too long: may not be more than 1048576 bytes", code=422)

    harness.server.faults["patch configmaps"].append(too_long)
    with pytest.raises(ApiError, match="Too long"):
        await save(harness.store, [5])
    assert uid(0) not in harness.data()
    assert await harness.store.get(uid(0)) == entry(0)


@pytest.mark.slow
async def test_no_config_map_overflows_with_texts_that_cannot_be_compressed():
    harness, randomness = Harness(entries=None), random.Random(1)
    for number in range(90):
        await save(harness.store, [number], content=base64.b85encode(randomness.randbytes(24_000)))
    sizes = [size_of(each["binaryData"]) for each in compressed(harness)]
    assert len(sizes) > 2
    assert max(sizes) < 2**20
    assert len(await harness.store.latest(1000)) == 90


async def test_a_long_timeline_keeps_its_first_events(harness):
    events = [happening(number, description="x" * 1000) for number in range(60)]
    for event in events:
        await harness.store.add_events(uid(1), [event])
    assert compressed(harness)
    assert await harness.store.timeline(uid(1)) == events


async def test_a_damaged_batch_hides_no_other(harness):
    await save(harness.store, range(10))
    [old] = compressed(harness)
    old["binaryData"]["99999-damaged.entry"] = base64.b64encode(b"\x1f\x8b\x08 no gzip").decode()
    await assert_has_each_once(harness.opened(), 10)
