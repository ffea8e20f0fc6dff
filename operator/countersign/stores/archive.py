"""The interface of archives, which keep whole requests after their deletion from the cluster."""

from abc import ABC, abstractmethod
from collections.abc import AsyncIterator, Collection, Sequence
from datetime import datetime

from countersign.cluster.interface import JsonObject

PAGE = 500
"""The most requests that are read at once."""
CLUSTER = "archivedFrom"
"""The field of an archived request that has the name of its cluster, if that was known.

It is beside ``metadata`` and not an annotation, because requesters can write those.
"""


class Archive(ABC):
    """Every method raises ``StoreError`` if the archive is unavailable."""

    place: str
    """Its location, for messages."""

    @abstractmethod
    async def save(self, requests: Sequence[JsonObject]) -> list[str]:
        """Store requests, and return the UIDs of those that are new. The others are replaced.

        They are safe when this returns.
        """

    @abstractmethod
    def pages(
        self, namespace: str | None, start: datetime, end: datetime
    ) -> AsyncIterator[list[JsonObject]]:
        """The requests of a namespace or of all (None) that ended in this time, in any order.

        There may be others among them.
        """

    @abstractmethod
    async def holds(self, uids: Collection[str]) -> set[str]:
        """Those of the UIDs whose requests are there."""

    @abstractmethod
    async def close(self) -> None:
        """Close all connections."""


def ended_at(request: JsonObject) -> datetime:
    """When a request has ended; when it was created if it has not."""
    conditions = (request.get("status") or {}).get("conditions") or ()
    ended = (each["lastTransitionTime"] for each in conditions if each["type"] == "Finished")
    return datetime.fromisoformat(next(ended, request["metadata"]["creationTimestamp"]))
