"""Answers the queries of metric checks on virtual time. `tests/chart` has the real Prometheus."""

from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from datetime import datetime

from countersign.network.prometheus import Query, Series
from tests.support.virtual_time import START, LoopClock

CHECK = {"name": "errors", "query": 'e{app="$(name)"}', "atMost": 0.01, "duration": "1m"}
Values = Callable[[float], list[float]]


def since_the_change(harness, values: list[float]) -> Values:
    """Return a metric that passes until a request's first step starts, and then has these values."""

    def at(second: float) -> list[float]:
        started = harness.request.progress.steps[0].started_at
        return values if second > (started - START).total_seconds() else [0]

    return at


class StoredMetrics:
    """Stands in for ``Prometheus``. ``values`` takes the seconds since the start."""

    def __init__(self, values: Values) -> None:
        self.values = values
        self.answered: list[float] = []

    @asynccontextmanager
    async def connected(self) -> AsyncIterator[Query]:
        yield self._query

    async def _query(self, query: str, time: datetime) -> Series:
        assert query == 'e{app="web"}'
        assert time <= LoopClock().now()
        found = self.values(seconds := (time - START).total_seconds())
        self.answered.append(seconds)
        return {frozenset({("pod", str(number))}): value for number, value in enumerate(found)}
