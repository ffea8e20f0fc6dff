"""``watch``: runs a stage with the sources that the table names, until ``decide`` ends it."""

from __future__ import annotations

import asyncio
from collections.abc import Coroutine, Iterable, Iterator
from dataclasses import dataclass
from typing import Any, TypeVar, cast

from countersign.lifecycle.execution.context import Execution, LatestPoll
from countersign.lifecycle.execution.watch.controller_reports import Controllers
from countersign.lifecycle.execution.watch.decision import (
    OPEN,
    Decision,
    Done,
    Finding,
    Samples,
    Source,
    decide,
)
from countersign.lifecycle.execution.watch.metric_checks import MetricChecks
from countersign.lifecycle.execution.watch.pod_samplers import pod_sampler
from countersign.lifecycle.execution.watch.sampler import Sampler
from countersign.lifecycle.execution.watch.stages import (
    OFF,
    Observation,
    SparingMetrics,
    Stage,
    roles_in,
)
from countersign.lifecycle.execution.watch.url_samplers import url_samplers
from countersign.timing.stopping import Stop

T = TypeVar("T")


async def watch(
    execution: Execution,
    stage: Stage,
    work: Coroutine[Any, Any, T] | None = None,
    *,
    stop: Stop | None = None,
    helpers: Iterable[Coroutine[Any, Any, None]] = (),
) -> Decision[T]:
    """Run a stage, and return how it has ended. Raises ``TakenOverError``.

    ``work`` is what the stage itself waits for, and its ``helpers`` run for as long as it does. By
    default, a cancellation ends the stage even if it asks for a rollback.
    """
    signal, execution.latest_poll = stop or execution.stop, LatestPoll()
    samplers: list[tuple[Source, Sampler]] = [("work", _Work(work))] if work else []
    samplers += _samplers(execution, stage)
    findings: list[tuple[Source, Finding]] = [(source, OPEN) for source, _ in samplers]

    def decision() -> Decision[object] | None:
        is_replaced = bool(execution.journal.progress.awaited_steps)
        return decide(stage, Samples(tuple(findings), signal.is_set(), is_replaced))

    async def follow(index: int) -> None:
        source, sampler = samplers[index]
        findings[index] = source, await sampler.start()
        while findings[index][1] is OPEN and decision() is None:
            findings[index] = source, await sampler.sample()

    loops = map(follow, range(len(samplers)))
    tasks: list[asyncio.Task[Any]] = [*map(asyncio.create_task, (*loops, *helpers, signal.wait()))]
    try:
        running, ending = set(tasks), None if samplers else decision()
        while ending is None:
            ended, running = await asyncio.wait(running, return_when=asyncio.FIRST_COMPLETED)
            for task in ended:
                task.result()
            ending = decision()
        return cast("Decision[T]", ending)
    finally:
        signal.only_watching.clear()
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


def _samplers(execution: Execution, stage: Stage) -> Iterator[tuple[Source, Sampler]]:
    """Yield a sampler for each source that is not off. Of two failures, the earlier one counts."""
    roles = roles_in(stage)
    if roles.pods is not OFF:
        yield "pods", pod_sampler(execution, stage)
    if roles.metrics is not OFF:
        yield "metrics", MetricChecks(execution, cast("Observation | SparingMetrics", stage))
    if roles.urls is not OFF:
        yield from (("urls", sampler) for sampler in url_samplers(execution, stage))
    if roles.controllers is not OFF:
        yield "controllers", Controllers(execution, stage)


@dataclass
class _Work(Sampler):
    """A stage's own work. It starts even after a cancellation, so that it can look once."""

    work: Coroutine[Any, Any, object]

    async def start(self) -> Finding:
        return await self.sample()

    async def sample(self) -> Finding:
        return Done(await self.work)
