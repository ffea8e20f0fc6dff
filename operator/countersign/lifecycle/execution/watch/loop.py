"""``watch``: runs the work of a stage and its sources of evidence, until ``decide`` ends it."""

import asyncio
from collections.abc import Coroutine, Iterable, Iterator
from dataclasses import dataclass, fields
from typing import Any, cast

import structlog

from countersign.api.causes import Problem
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.watch.decision import Done, Ending, SourceState, decide
from countersign.lifecycle.execution.watch.stages import DECIDES, REPORTS, ROLES, Role, Stage
from countersign.timing.stopping import Stop

log = structlog.get_logger()
type Loop = Coroutine[Any, Any, Problem | Done[object] | None]
"""Takes samples and notes them in the journal, until it has a problem, or no more to tell.

It also ends as soon as it sees that the request has to wait for a later one.
"""


@dataclass(frozen=True)
class Sources:
    """The loops that a stage has for the columns of the table. Those that are off never start."""

    pods: Iterable[Loop] | None = None
    metrics: Iterable[Loop] | None = None
    urls: Iterable[Loop] | None = None
    controllers: Iterable[Loop] | None = None

    def with_role(self, stage: Stage, role: Role) -> Iterator[Loop]:
        for name in (f.name for f in fields(self) if getattr(ROLES[stage], f.name) is role):
            if (loops := getattr(self, name)) is None:
                raise ValueError(f"the stage {stage.name} lacks its {name}")
            yield from loops


async def watch[T](
    execution: Execution,
    stage: Stage,
    work: Coroutine[Any, Any, T] | None = None,
    sources: Sources = Sources(),
    *,
    stop: Stop | None = None,
    helpers: Iterable[Loop] = (),
) -> Ending[T]:
    """Run a stage, and return how it has ended. Raises ``TakenOverError``.

    ``work`` is what the stage itself waits for. Its ``helpers`` run beside it, like the sources
    that only report. By default, a cancellation ends it even if that asks for a rollback.
    """
    signal = stop or execution.stop
    own = [_until_done(work)] if work else []
    deciding = [*map(asyncio.create_task, (*own, *sources.with_role(stage, DECIDES)))]
    reporting = [*map(asyncio.create_task, (*sources.with_role(stage, REPORTS), *helpers))]
    stopping = asyncio.create_task(signal.wait())
    try:
        while True:
            running = (task for task in deciding if not task.done())
            await asyncio.wait((*running, stopping), return_when=asyncio.FIRST_COMPLETED)
            is_replaced = bool(execution.journal.progress.awaited_steps)
            states = [*map(_state_of, deciding)]
            if ending := decide(stage, states, is_stopped=signal.is_set(), is_replaced=is_replaced):
                return cast("Ending[T]", ending)
    finally:
        signal.only_watching.clear()
        for task in (*deciding, *reporting, stopping):
            task.cancel()
        await asyncio.gather(*deciding, *reporting, stopping, return_exceptions=True)
        for task in reporting:  # Not even a bug in one of these may fail the request.
            if not task.cancelled() and (error := task.exception()):
                log.warning("a report has ended early", error=str(error))


async def _until_done(work: Coroutine[Any, Any, object]) -> Done[object]:
    return Done(await work)


def _state_of(task: asyncio.Task[Problem | Done[object] | None]) -> SourceState:
    return (task.result() or "settled") if task.done() else "running"
