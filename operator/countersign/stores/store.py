"""The interface of all stores. The tests in tests/integration/stores/ run against each of them."""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from countersign.api.status import KnowledgeReference, TimelineEvent
from countersign.cluster.connection import Connection
from countersign.stores.records import (
    Execution,
    ExecutionFilter,
    Frequency,
    KnowledgeEntry,
    Occurrence,
)
from countersign.stores.search import Query


class Store(ABC):
    """Every method raises ``ApiError`` or ``StoreError`` if the store is unavailable."""

    async def prepare(self) -> None:  # noqa: B027 - only databases have a schema
        """Migrate the schema. Every other method does so too before its first use."""

    @abstractmethod
    async def save(
        self,
        entry: KnowledgeEntry,
        execution: Execution | None = None,
        timeline: Sequence[TimelineEvent] = (),
    ) -> KnowledgeReference:
        """Insert or replace an entry and its execution, and add events to its timeline."""

    @abstractmethod
    async def add_events(self, entry_id: str, timeline: Sequence[TimelineEvent]) -> None:
        """Add events that are not in the timeline yet. The entry does not have to exist."""

    @abstractmethod
    async def timeline(self, entry_id: str) -> list[TimelineEvent]:
        """Return all events of a request, oldest first."""

    @abstractmethod
    async def executions(self, wanted: ExecutionFilter) -> list[Execution]:
        """Return the executions that match, newest first."""

    @abstractmethod
    async def oldest_execution(self) -> datetime | None:
        """Return when the oldest execution finished; None if there is none."""

    @abstractmethod
    async def count_unreadable(self) -> int:
        """Read everything in small pieces, and count the records of which a part is unreadable."""

    @abstractmethod
    async def add_occurrence(self, occurrence: Occurrence) -> None:
        """Insert or replace an occurrence of an anomaly."""

    @abstractmethod
    async def frequency(self, anomaly: str, now: datetime) -> Frequency:
        """Count the occurrences of an anomaly until ``now``."""

    @abstractmethod
    async def get(self, entry_id: str) -> KnowledgeEntry | None:
        """Return an entry, or None if it does not exist."""

    @abstractmethod
    async def search(self, query: Query) -> list[KnowledgeEntry]:
        """Return the entries that match, best first; newest first if the query has no text."""

    async def latest(self, limit: int) -> list[KnowledgeEntry]:
        """Return the newest entries, newest first."""
        return await self.search(Query(limit=limit))

    @abstractmethod
    async def close(self) -> None:
        """Close all connections."""


@dataclass(frozen=True)
class StoreOptions:
    """The settings of all stores. Each store uses some of them."""

    connection: Connection | None = None
    """The connection to the API server, for ConfigMaps."""
    namespace: str = "countersign-system"
    shards: int = 32
    entries: int | None = None
    """The number of records beyond which ConfigMaps delete the oldest."""
    url: str = ""
    """The URL of the database."""
    migrate: bool = True
    """Whether to migrate an older schema; otherwise it is an error."""
