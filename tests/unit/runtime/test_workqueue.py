"""The work queue."""

import asyncio

from structlog.testing import capture_logs

from countersign.runtime.workqueue import WorkQueue
from tests.support.virtual_time import in_virtual_time

RETRY_AFTER = 60.0


class Worker:
    """Records its calls, takes some time, and returns or raises given answers."""

    def __init__(self, *answers: float | Exception | None, takes: float = 0) -> None:
        self.called: list[tuple[float, str]] = []
        self.answers = list(answers)
        self.takes = takes
        self.queue = WorkQueue(self.reconcile, retry_after=RETRY_AFTER)

    async def reconcile(self, key: str) -> float | None:
        self.called.append((asyncio.get_running_loop().time(), key))
        await asyncio.sleep(self.takes)
        answer = self.answers.pop(0) if self.answers else None
        if isinstance(answer, Exception):
            raise answer
        return answer

    async def until(self, seconds: float) -> list[tuple[float, str]]:
        await asyncio.sleep(seconds - asyncio.get_running_loop().time())
        return self.called


@in_virtual_time
async def test_different_keys_are_reconciled_at_the_same_time() -> None:
    worker = Worker(takes=10)
    for key in ("a", "b"):
        worker.queue.add(key)
    assert await worker.until(1) == [(0, "a"), (0, "b")]


@in_virtual_time
async def test_a_key_that_is_added_while_it_is_reconciled_is_reconciled_once_more_afterwards() -> (
    None
):
    worker = Worker(takes=10)
    worker.queue.add("a")
    await worker.until(1)
    for _ in range(3):
        worker.queue.add("a")
    assert await worker.until(100) == [(0, "a"), (10, "a")]


@in_virtual_time
async def test_a_key_is_reconciled_again_when_it_asks_for_that() -> None:
    worker = Worker(30, -1, None)
    worker.queue.add("a")
    assert await worker.until(1000) == [(0, "a"), (30, "a"), (30, "a")]


@in_virtual_time
async def test_adding_a_key_earlier_replaces_its_scheduled_time() -> None:
    worker = Worker(30, None)
    worker.queue.add("a")
    await worker.until(10)
    worker.queue.add("a")
    assert await worker.until(1000) == [(0, "a"), (10, "a")]


@in_virtual_time
async def test_a_key_that_is_forgotten_does_not_come_back_by_itself() -> None:
    worker = Worker(30)
    worker.queue.add("a")
    await worker.until(1)
    worker.queue.forget("a")
    worker.queue.forget("unknown")
    assert await worker.until(1000) == [(0, "a")]


@in_virtual_time
async def test_a_key_that_is_forgotten_while_it_is_reconciled_is_not_reconciled_again() -> None:
    worker = Worker(takes=10)
    worker.queue.add("a")
    await worker.until(1)
    worker.queue.add("a")
    worker.queue.forget("a")
    assert await worker.until(1000) == [(0, "a")]


@in_virtual_time
async def test_after_an_exception_a_key_is_tried_again_and_others_go_on() -> None:
    worker = Worker(ValueError("a defect"))
    with capture_logs() as lines:
        worker.queue.add("a")
        worker.queue.add("b")
        assert await worker.until(100) == [(0, "a"), (0, "b"), (RETRY_AFTER, "a")]
    assert [(line["key"], line["error"]) for line in lines] == [("a", "a defect")]


@in_virtual_time
async def test_closing_a_queue_cancels_its_work_and_starts_no_more() -> None:
    worker = Worker(takes=1000)
    worker.queue.add("a")
    await worker.until(1)
    await worker.queue.close()
    assert asyncio.get_running_loop().time() == 1
    assert asyncio.all_tasks() == {asyncio.current_task()}
    worker.queue.add("late")
    assert await worker.until(1000) == [(0, "a")]
