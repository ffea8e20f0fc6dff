"""What every store promises of executions."""

import asyncio
from collections.abc import Callable

import pytest

from countersign.stores.records import ExecutionFilter, Frequency
from countersign.stores.search import Query
from countersign.stores.store import Store
from tests.support.fakes.memory_store import MemoryStore
from tests.support.objects.builders import after
from tests.support.objects.store_records import (
    ANOMALY,
    HOSTILE,
    entry,
    every_execution,
    execution,
    happening,
    occurrence,
    uid,
)


async def test_an_execution_that_was_saved_can_be_read(store: Store) -> None:
    whole = execution(
        1, playbook="restart", incident="INC-1", anomaly=ANOMALY, success=False, error="not found"
    )
    await store.save(entry(1), whole)
    assert await every_execution(store) == [whole]


async def test_an_entry_alone_is_not_an_execution(store: Store) -> None:
    await store.save(entry(1))
    assert await every_execution(store) == []


async def test_executions_come_newest_first_and_those_of_the_same_time_in_one_order(
    store: Store,
) -> None:
    saved = [execution(number, finished_at=after(number // 2)) for number in range(6)]
    for each in (saved[2], saved[5], saved[0], saved[3], saved[4], saved[1]):
        await store.save(entry(int(each.id[-12:])), each)
    assert await every_execution(store) == saved[::-1]


async def test_executions_are_selected_by_namespace_and_period(store: Store) -> None:
    saved = [execution(number, namespace="other" if number == 2 else "shop") for number in range(5)]
    for number, each in enumerate(saved):
        await store.save(entry(number), each)
    wanted = ExecutionFilter(namespace="shop", since=after(1), until=after(3))
    assert await store.executions(wanted) == [saved[3], saved[1]]


async def test_every_text_is_found_by_itself_alone(store: Store) -> None:
    texts = [text for text in HOSTILE if text != "\ud800"]
    saved = [
        execution(number, operation=text, targets=(text,), anomaly=text, playbook=text)
        for number, text in enumerate(texts)
    ]
    for number, each in enumerate(saved):
        await store.save(entry(number), each)
    for text, each in zip(texts, saved, strict=True):
        assert await store.executions(ExecutionFilter(operation=text)) == [each]
        assert await store.executions(ExecutionFilter(target=text)) == [each]
        assert await store.executions(ExecutionFilter(anomaly=text)) == [each]
        assert await store.executions(ExecutionFilter(playbook=("shop", text))) == [each]


@pytest.mark.parametrize("text", HOSTILE, ids=lambda text: repr(text[:12]))
async def test_nothing_that_is_asked_for_can_break_a_store(store: Store, text: str) -> None:
    await store.save(entry(1), execution(1), [happening(1)])
    for choice in (
        ExecutionFilter(text),
        ExecutionFilter(target=text),
        ExecutionFilter(anomaly=text),
        ExecutionFilter(None, text),
    ):
        assert await store.executions(choice) == []
    for playbook in ((text, "restart"), ("shop", text)):
        assert await store.executions(ExecutionFilter(playbook=playbook)) == []
    assert await store.timeline(text) == []
    assert await store.get(text) is None
    assert await store.frequency(text, after(0)) == Frequency()


async def test_half_a_character_is_replaced_and_the_rest_can_be_read(store: Store) -> None:
    half = "a \ud800 b"
    event = happening(1).model_copy(update={"title": half})
    await store.save(entry(1, content=half, title=half), execution(1, error=half), [event])
    found = await store.get(uid(1))
    [done] = await every_execution(store)
    [event] = await store.timeline(uid(1))
    assert found is not None
    for text in (found.content, found.title, done.error or "", event.title):
        assert text.replace("\ud800", "\ufffd") == "a \ufffd b"
    assert len(await store.search(Query("a"))) == 1


async def test_concurrent_saves_do_not_interfere_with_each_other(store: Store) -> None:
    await asyncio.gather(
        every_execution(store),
        *(store.save(entry(n), execution(n), [happening(n)]) for n in range(20)),
        *(store.save(entry(n), execution(n), [happening(n)]) for n in range(20)),
    )
    assert await every_execution(store) == [execution(n) for n in reversed(range(20))]
    assert [await store.timeline(uid(n)) for n in range(20)] == [[happening(n)] for n in range(20)]


async def test_all_is_there_after_a_restart(opened: Callable[[], Store], store: Store) -> None:
    if isinstance(store, MemoryStore):
        pytest.skip("it forgets")
    await store.save(entry(1), execution(1), [happening(1)])
    await store.add_occurrence(occurrence(1, after(0)))
    again = opened()
    assert await every_execution(again) == [execution(1)]
    assert await again.timeline(uid(1)) == [happening(1)]
    assert await again.frequency(ANOMALY, after(1)) == Frequency(1, 1, 1)
    await again.save(entry(2), execution(2))
    assert await every_execution(again) == [execution(2), execution(1)]
    await again.close()


async def test_a_store_knows_its_oldest_execution(store: Store) -> None:
    assert await store.oldest_execution() is None
    for number in (2, 1, 3):
        await store.save(entry(number, cluster="prod-eu"), execution(number))
    assert await store.oldest_execution() == execution(1).finished_at
    assert {each.cluster for each in await store.latest(3)} == {"prod-eu"}
