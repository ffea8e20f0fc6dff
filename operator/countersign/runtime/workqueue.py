"""A work queue like that of controller-runtime: each key is reconciled by one task at a time."""

import asyncio
from collections.abc import Awaitable, Callable, Collection
from typing import Any

import structlog

log = structlog.get_logger()


class WorkQueue:
    """Calls ``reconcile`` with each key that is added.

    A key that is added while it is being reconciled is reconciled once more afterwards. Different
    keys are reconciled concurrently; ``reconcile`` has to limit how many.
    """

    def __init__(
        self, reconcile: Callable[[str], Awaitable[float | None]], *, retry_after: float
    ) -> None:
        """``reconcile`` returns after how many seconds to requeue the key, or None.

        After an exception the key is requeued after ``retry_after`` seconds.
        """
        self._reconcile = reconcile
        self._retry_after = retry_after
        self._workers: dict[str, asyncio.Task[None]] = {}
        self._again: set[str] = set()
        self._timers: dict[str, asyncio.TimerHandle] = {}
        self._closed = False

    def add(self, key: str) -> None:
        """Reconcile a key now, or again if it is being reconciled."""
        self._cancel_timer(key)
        if self._closed:
            return
        if key in self._workers:
            self._again.add(key)
            return
        self._workers[key] = asyncio.create_task(self._work(key), name=f"reconcile {key}")

    def add_after(self, key: str, seconds: float) -> None:
        """Reconcile a key after some time, unless it is added before."""
        self._cancel_timer(key)
        loop = asyncio.get_running_loop()
        self._timers[key] = loop.call_later(max(0.0, seconds), self.add, key)

    def forget(self, key: str) -> None:
        """Do not requeue a key."""
        self._cancel_timer(key)
        self._again.discard(key)

    async def close(self) -> None:
        """Cancel all work, and accept no more."""
        self._closed = True
        await cancel_all(list(self._workers.values()))

    async def _work(self, key: str) -> None:
        try:
            seconds = await self._reconcile_or_log(key)
            while key in self._again:
                self._again.discard(key)
                seconds = await self._reconcile_or_log(key)
            if seconds is not None:
                self.add_after(key, seconds)
        finally:
            del self._workers[key]

    async def _reconcile_or_log(self, key: str) -> float | None:
        try:
            return await self._reconcile(key)
        except Exception as error:
            log.exception("reconciliation failed", key=key, error=str(error))
            return self._retry_after

    def _cancel_timer(self, key: str) -> None:
        if (timer := self._timers.pop(key, None)) is not None:
            timer.cancel()


async def cancel_all(tasks: Collection[asyncio.Task[Any]]) -> None:
    """Cancel tasks, and wait until they have ended."""
    for task in tasks:
        task.cancel()
    await asyncio.gather(*tasks, return_exceptions=True)
