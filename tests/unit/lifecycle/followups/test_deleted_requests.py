"""The tasks of deleted requests: a bounded number of requests is kept in memory."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager

import pytest
from structlog.testing import capture_logs

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.api.status import KnowledgeReference, TimelineEvent
from countersign.api.tasks import KNOWLEDGE, TaskState, TaskStatus
from countersign.incidents.backends import Backends
from countersign.lifecycle.followups.outbox import Outbox
from countersign.stores.records import Execution, KnowledgeEntry
from tests.support.fakes.api_server import FakeApiServer
from tests.support.fakes.api_server.clients import FakeIncidentRepository, FakeStatusWriter
from tests.support.fakes.memory_store import MemoryStore
from tests.support.fakes.reconciler_parts import FakeMeter
from tests.support.objects.builders import approved, with_status
from tests.support.virtual_time import START, LoopClock, in_virtual_time

LIMIT = 5


@pytest.fixture(autouse=True)
def low_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("countersign.lifecycle.followups.outbox._MAX_DELETED", LIMIT)


class HangingStore(MemoryStore):
    """Saves an entry once the event of its request is set."""

    def __init__(self) -> None:
        super().__init__()
        self.back = {str(number): asyncio.Event() for number in range(LIMIT + 2)}
        self.tried: list[str] = []

    async def save(
        self,
        entry: KnowledgeEntry,
        execution: Execution | None = None,
        timeline: Sequence[TimelineEvent] = (),
    ) -> KnowledgeReference:
        self.tried.append(entry.id)
        await self.back[entry.id].wait()
        return await super().save(entry, execution, timeline)


def deleted(number: int) -> ApprovalRequest:
    """A finished request, whose knowledge entry is still to be written."""
    of = approved()
    tasks = {KNOWLEDGE: TaskStatus(state=TaskState.PENDING, since=START)}
    status = of.status.model_copy(update={"phase": Phase.SUCCEEDED, "tasks": tasks})
    metadata = of.metadata.model_copy(update={"uid": str(number), "name": f"r{number}"})
    return with_status(of, status).model_copy(update={"metadata": metadata})


@asynccontextmanager
async def full_outbox(store: HangingStore) -> AsyncIterator[Outbox]:
    """With as many deleted requests as it keeps."""
    backends = Backends(FakeApiServer(), store, FakeIncidentRepository(), LoopClock())
    outbox = Outbox(backends, FakeStatusWriter(), FakeMeter())
    for number in range(LIMIT):
        outbox.deleted(deleted(number))
    await asyncio.sleep(1)
    assert len(store.tried) == LIMIT
    try:
        yield outbox
    finally:
        await outbox.flush(1)


@in_virtual_time
async def test_tasks_above_the_limit_of_deleted_requests_are_lost_and_logged() -> None:
    store = HangingStore()
    async with full_outbox(store) as outbox:
        with capture_logs() as logs:
            outbox.deleted(deleted(LIMIT))
        await asyncio.sleep(1)
        assert str(LIMIT) not in store.tried
        [line] = logs
        assert (line["log_level"], line["request"]) == ("error", f"shop/r{LIMIT}")
        assert "too many deleted requests" in line["event"]


@in_virtual_time
async def test_tasks_of_a_request_that_is_deleted_twice_run_once() -> None:
    store = HangingStore()
    async with full_outbox(store) as outbox:
        with capture_logs() as logs:
            outbox.deleted(deleted(3))
        await asyncio.sleep(1)
        assert store.tried.count("3") == 1
        assert logs == []


@in_virtual_time
async def test_completed_tasks_of_a_deleted_request_free_its_place() -> None:
    store = HangingStore()
    async with full_outbox(store) as outbox:
        store.back["3"].set()
        await asyncio.sleep(1)
        outbox.deleted(deleted(LIMIT + 1))
        await asyncio.sleep(1)
        assert store.tried[-1] == str(LIMIT + 1)
