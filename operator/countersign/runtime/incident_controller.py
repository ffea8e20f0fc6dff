"""Reconciles incidents when they are created or changed."""

from collections.abc import Mapping
from typing import Any

from pydantic import ValidationError

from countersign.api.incident import Incident
from countersign.incidents.service import IncidentService
from countersign.runtime.workqueue import WorkQueue
from countersign.telemetry.unreadable import warn_unreadable
from countersign.timing.limiter import KeyedLimiter

_MAX_CONCURRENT, _MAX_PER_NAMESPACE = 16, 4


class IncidentController:
    """Passes the newest version of each incident to ``IncidentService``."""

    def __init__(self, incident_service: IncidentService, *, retry_after: float) -> None:
        """Set up the controller. It retries an incident ``retry_after`` seconds after an error."""
        self._incident_service = incident_service
        self._latest: dict[str, Mapping[str, Any]] = {}  # By namespace/name, until reconciled.
        self._queue = WorkQueue(self._reconcile, retry_after=retry_after)
        self._limiter = KeyedLimiter(in_all=_MAX_CONCURRENT, of_each=_MAX_PER_NAMESPACE)

    def observe(self, kind: str | None, body: Mapping[str, Any]) -> None:
        """Handle an event of the watch."""
        key = f"{body['metadata']['namespace']}/{body['metadata']['name']}"
        if kind == "DELETED":
            self._latest.pop(key, None)
            self._queue.forget(key)
        else:
            self._latest[key] = dict(body)
            self._queue.add(key)

    async def close(self) -> None:
        await self._queue.close()

    async def _reconcile(self, key: str) -> None:
        namespace, _, name = key.partition("/")
        async with self._limiter.of(namespace):
            if (body := self._latest.pop(key, None)) is None:
                await self._incident_service.reconcile_by_name(namespace, name)
                return
            try:
                incident = Incident.model_validate(body)
            except ValidationError as error:
                warn_unreadable("Incident", key, error)
                return
            await self._incident_service.reconcile(incident)
