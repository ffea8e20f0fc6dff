"""Records of a later version, which an operator finds in its store after a downgrade."""

from collections.abc import AsyncIterator, Callable
from typing import Literal

import pytest

from countersign.api.status import TimelineEvent
from countersign.stores.records import Execution, ExecutionFilter, KnowledgeEntry
from countersign.stores.search import Query
from countersign.stores.store import Store
from countersign.telemetry.unreadable import forget_warnings
from tests.support.fakes.memory_store import MemoryStore
from tests.support.objects.store_records import entry, execution, happening, uid

UNREADABLE = range(1, 50, 2)


class LaterEntry(KnowledgeEntry):
    type: Literal["LESSON"] = "LESSON"  # type: ignore[assignment]


class LaterExecution(Execution):
    disposition: Literal["by_a_robot"] = "by_a_robot"  # type: ignore[assignment]


class LaterEvent(TimelineEvent):
    type: Literal["lesson"] = "lesson"  # type: ignore[assignment]


@pytest.fixture
async def mixed(opened: Callable[[], Store], store: Store) -> AsyncIterator[Store]:
    """A store, opened again, in which every second record is of a later version."""
    if isinstance(store, MemoryStore):
        pytest.skip("it writes nothing")
    for number in range(50):
        saved = entry(number, title=f"latency {number}"), execution(number), happening(number)
        if number in UNREADABLE:
            kinds = LaterEntry, LaterExecution, LaterEvent
            saved = tuple(
                kind(**each.model_dump(exclude={"type", "disposition"}))
                for kind, each in zip(kinds, saved, strict=True)
            )
        await store.save(saved[0], saved[1], [saved[2]])
    reopened = opened()
    yield reopened
    await reopened.close()


async def test_answers_have_the_best_records_that_can_be_read(mixed: Store) -> None:
    newest = [uid(number) for number in (48, 46, 44)]
    assert [each.id for each in await mixed.latest(3)] == newest
    assert [each.id for each in await mixed.executions(ExecutionFilter(limit=3))] == newest
    assert len(await mixed.search(Query("latency", limit=25))) == 25
    assert len(await mixed.search(Query("latency", limit=100))) == 25


async def test_one_of_a_later_version_is_missing_by_itself(mixed: Store) -> None:
    assert await mixed.get(uid(1)) is None
    assert await mixed.timeline(uid(1)) == []


async def test_the_log_names_each_missing_record_once(
    mixed: Store, caplog: pytest.LogCaptureFixture
) -> None:
    forget_warnings()
    for _ in range(2):
        await mixed.get(uid(1))
    [message] = caplog.messages
    assert message.startswith(f"Knowledge record {uid(1)} cannot be read")


async def test_a_record_counts_once_however_many_of_its_parts_are_unreadable(mixed: Store) -> None:
    assert await mixed.count_unreadable() == len(UNREADABLE)
    await mixed.add_events(uid(0), [LaterEvent(**happening(0).model_dump(exclude={"type"}))])
    assert await mixed.count_unreadable() == len(UNREADABLE) + 1
