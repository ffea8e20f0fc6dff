"""Measures how late the event loop runs, as it does when the process waits for a CPU."""

import asyncio
from typing import Self

_TICK_SECONDS = 0.1


class LoopDelay:
    """Adds up how late a frequent timer fires while a ``with`` block runs."""

    def __init__(self) -> None:
        self._loop = asyncio.get_running_loop()
        self._earlier, self._due = 0.0, self._loop.time()
        self._timer: asyncio.TimerHandle | None = None

    def __enter__(self) -> Self:
        self._tick()
        return self

    def __exit__(self, *_: object) -> None:
        if self._timer is not None:
            self._timer.cancel()

    @property
    def seconds(self) -> float:
        """The delay so far. It includes that of a timer that is due, but has not fired yet."""
        return self._earlier + max(0.0, self._loop.time() - self._due)

    def _tick(self) -> None:
        self._earlier = self.seconds
        self._due = self._loop.time() + _TICK_SECONDS
        self._timer = self._loop.call_at(self._due, self._tick)
