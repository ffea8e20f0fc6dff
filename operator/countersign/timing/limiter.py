"""Limits how many tasks run concurrently, and how often something is done.

When the operator starts, and after an outage, there are thousands of objects to process. If it
processed all at once, renewals of its Lease would be delayed until the Lease is lost, and the
connections would fill the memory.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass


@dataclass
class _Key:
    semaphore: asyncio.Semaphore
    users: int = 0


class KeyedLimiter:
    """A semaphore with a limit in total and a lower one for each key, for example a namespace."""

    def __init__(self, *, in_all: int, of_each: int) -> None:
        self._total = asyncio.Semaphore(in_all)
        self._of_each = of_each
        self._keys: dict[str, _Key] = {}

    def __len__(self) -> int:
        """The number of keys in use."""
        return len(self._keys)

    @asynccontextmanager
    async def of(self, key: str) -> AsyncIterator[None]:
        """Wait until both limits allow one more, and count it until the end of the block."""
        entry = self._keys.setdefault(key, _Key(asyncio.Semaphore(self._of_each)))
        entry.users += 1
        try:
            async with entry.semaphore, self._total:
                yield
        finally:
            entry.users -= 1
            if not entry.users:
                del self._keys[key]


class RateLimiter:
    """Allows each key so many actions in a period, which is a minute by default.

    Keys share a fixed number of counters, so that many keys do not fill the memory.
    """

    def __init__(self, limit: int, *, period: float = 60, counters: int = 4096) -> None:
        """``period`` is in seconds."""
        self._limit, self._period = limit, period
        self._counts = [0] * counters
        self._current = 0

    def allows(self, key: str, now: float) -> bool:
        """Count one more action of a key, at a time in seconds; returns whether it is allowed."""
        if (current := int(now // self._period)) != self._current:
            self._current, self._counts = current, [0] * len(self._counts)
        counter = hash(key) % len(self._counts)
        self._counts[counter] += 1
        return self._counts[counter] <= self._limit
