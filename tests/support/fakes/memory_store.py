"""A store in memory, held to the same contract as the real ones."""

from collections.abc import Sequence
from datetime import datetime

from countersign.api.status import KnowledgeReference, TimelineEvent
from countersign.stores.records import (
    Execution,
    ExecutionFilter,
    Frequency,
    KnowledgeEntry,
    Occurrence,
    frequency_of,
)
from countersign.stores.search import Query
from countersign.stores.store import Store
from tests.support.objects.searching import search


class MemoryStore(Store):
    """Records in dictionaries."""

    def __init__(self) -> None:
        """Start empty."""
        self._entries: dict[str, KnowledgeEntry] = {}
        self._executions: dict[str, Execution] = {}
        self._timelines: dict[str, dict[TimelineEvent, None]] = {}
        self._occurrences: dict[str, Occurrence] = {}

    async def save(
        self,
        entry: KnowledgeEntry,
        execution: Execution | None = None,
        timeline: Sequence[TimelineEvent] = (),
    ) -> KnowledgeReference:
        self._entries[entry.id] = entry
        if execution is not None:
            self._executions[entry.id] = execution
        await self.add_events(entry.id, timeline)
        return KnowledgeReference(store="memory", entry=entry.id, location="memory")

    async def count_unreadable(self) -> int:
        return 0

    async def get(self, entry_id: str) -> KnowledgeEntry | None:
        return self._entries.get(entry_id)

    async def search(self, query: Query) -> list[KnowledgeEntry]:
        return search(self._entries.values(), query)

    async def add_events(self, entry_id: str, timeline: Sequence[TimelineEvent]) -> None:
        self._timelines.setdefault(entry_id, {}).update(dict.fromkeys(timeline))

    async def timeline(self, entry_id: str) -> list[TimelineEvent]:
        return sorted(self._timelines.get(entry_id, ()), key=lambda event: event.time)

    async def executions(self, wanted: ExecutionFilter) -> list[Execution]:
        return wanted.select(self._executions.values())

    async def oldest_execution(self) -> datetime | None:
        return min((each.finished_at for each in self._executions.values()), default=None)

    async def add_occurrence(self, occurrence: Occurrence) -> None:
        self._occurrences[occurrence.id] = occurrence

    async def frequency(self, anomaly: str, now: datetime) -> Frequency:
        times = [each.at for each in self._occurrences.values() if each.anomaly == anomaly]
        return frequency_of(times, now)

    async def close(self) -> None:
        """Nothing is open."""
