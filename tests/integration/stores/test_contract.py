"""What every store promises, the one in memory as well."""

import pytest

from countersign.stores.search import Query
from countersign.stores.store import Store
from tests.support.fakes.memory_store import MemoryStore
from tests.support.harnesses.store_answers import answers, fill
from tests.support.objects.store_records import BASE, entry


async def test_every_store_answers_like_the_one_in_memory(store: Store) -> None:
    memory = MemoryStore()
    for each in (store, memory):
        await fill(each)
    assert await answers(store) == await answers(memory)


async def test_saving_an_entry_again_replaces_it(store: Store) -> None:
    first = await store.save(entry(1))
    again = await store.save(entry(1, content="longer"))
    assert again == first
    assert await store.latest(10) == [entry(1, content="longer")]


async def test_the_answer_reports_where_the_entry_is(store: Store) -> None:
    reference = await store.save(entry(1))
    assert reference.entry == entry(1).id
    assert reference.store in ("memory", "configmap", "sql")
    assert reference.location


async def test_an_empty_store_has_no_latest_entries(store: Store) -> None:
    assert await store.latest(5) == []


async def test_no_entry_is_lost_among_many(store: Store) -> None:
    for number in range(20):
        await store.save(entry(number))
    assert len(await store.latest(100)) == 20
    assert all([await store.get(entry(number).id) == entry(number) for number in range(20)])


# --- Search ---------------------------------------------------------------------------------------


@pytest.fixture
async def base(store: Store) -> Store:
    """A store with a few entries in both languages."""
    for each in BASE:
        await store.save(each)
    return store


async def test_a_weak_match_within_a_filter_is_found_beside_many_better_ones_outside(
    store: Store,
) -> None:
    for number in range(150):
        await store.save(entry(number, title="latency", namespace="elsewhere"))
    weak = entry(150, content="latency")
    await store.save(weak)
    assert await store.search(Query("latency", namespace="shop")) == [weak]


async def test_successes_are_found_in_either_language_whatever_they_were_written_in(
    store: Store,
) -> None:
    success = entry(1, tags=("success",), content="**Result**: done")
    failure = entry(2, tags=("failure",), content="**執行結果**: 逾時")
    await store.save(success)
    await store.save(failure)
    for words, found in {"成功": success, "success": success, "失敗": failure}.items():
        assert await store.search(Query(words)) == [found]


async def test_listed_commands_are_found_only_by_their_tag(store: Store) -> None:
    repair = entry(1, title="disk full")
    command = entry(2, title="disk usage", tags=("listed_command",))
    await store.save(repair)
    await store.save(command)
    for text in ("", "disk"):
        assert await store.search(Query(text)) == [repair]
        assert await store.search(Query(text, tags=("listed_command",))) == [command]


HOSTILE = [
    '"',
    "'",
    "%",
    "_",
    "\\",
    "*",
    "NEAR(a b)",
    "a AND",
    "OR",
    "title:x",
    "'; DROP TABLE knowledge; --",
    "a | b & !c",
    "\x00",
    "\ud800",
    "|",
    "(",
    "x" * 5000,
    "重" * 2000,
    " ".join(f"w{number}" for number in range(2000)),
]


@pytest.mark.parametrize("text", HOSTILE, ids=lambda text: repr(text[:12]))
async def test_no_query_can_break_a_store(base: Store, text: str) -> None:
    assert isinstance(await base.search(Query(text)), list)
    assert await base.search(Query(tags=(text,))) == []
    assert len(await base.latest(10)) == len(BASE)


async def test_an_entry_with_any_text_is_kept_and_found(store: Store) -> None:
    hostile = entry(1, title="\x00\x1b[2J '\"%_| latency", content="\x00 {} \ufffe 重啟")
    await store.save(hostile)
    assert await store.get(hostile.id) == hostile
    assert await store.search(Query("latency")) == [hostile]
    assert await store.search(Query("重啟")) == [hostile]
