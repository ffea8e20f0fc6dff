"""Runs coroutines that can be stopped."""

import asyncio
from collections.abc import Coroutine
from functools import cached_property
from typing import Any, Literal

from countersign.errors import CountersignError
from countersign.text.untrusted import clip

Response = Literal["roll back", "observe", "leave"]
"""What becomes of unfinished work. To ``observe`` it is to roll it back only on harm."""
_REASON_LIMIT = 300
"""Characters. A long comment must not displace the text that follows it."""


class StoppedError(CountersignError):
    """The coroutine was cancelled because it was to stop."""


class Stop(asyncio.Event):
    """An event that also records why it was set."""

    reason = "stopped"
    """The rest of a sentence that begins with "It was"."""
    finished_early_by: str | None = None
    """The user who has asked to count the work so far as a success."""

    def __init__(self) -> None:
        super().__init__()
        self.only_watching = asyncio.Event()
        """Set while the work only watches a result, so that another process can take it over."""

    @cached_property
    def of_observation(self) -> Stop:
        """The stop for observing what the work has done."""
        return self._later_stop()

    @cached_property
    def of_rollback(self) -> Stop:
        """The stop for rolling back what the work has done."""
        return self._later_stop()

    def _later_stop(self) -> Stop:
        stop = Stop()
        stop.only_watching = self.only_watching
        return stop

    @property
    def rolls_back(self) -> bool:
        """Whether the work and its observation have to stop, so that the rollback runs now."""
        return self.of_observation.is_set() and not self.of_rollback.is_set()

    def because(self, reason: str, response: Response = "leave") -> None:
        """Set the signal with a reason, and the later ones that the ``response`` does not need."""
        stopped = {
            "observe": (self,),
            "roll back": (self, self.of_observation),
            "leave": (self, self.of_observation, self.of_rollback),
        }
        for stop in stopped[response]:
            stop.reason = clip(reason, _REASON_LIMIT)
            stop.set()


async def unless_stopped[T](coroutine: Coroutine[Any, Any, T], stop: asyncio.Event) -> T:
    """Await a coroutine. Once ``stop`` is set, cancel it and raise ``StoppedError``."""
    task, stopping = asyncio.create_task(coroutine), asyncio.create_task(stop.wait())
    try:
        await asyncio.wait((task, stopping), return_when=asyncio.FIRST_COMPLETED)
        if task.done():
            return task.result()
        raise StoppedError
    finally:
        task.cancel()
        stopping.cancel()
        await asyncio.gather(task, stopping, return_exceptions=True)
