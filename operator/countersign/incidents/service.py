"""Keeps the status of incidents up to date: statistics of the anomaly, rating and closing.

``tasks.py`` writes the part of the status that is about repairs.
"""

from collections.abc import Awaitable
from contextlib import suppress
from functools import partial

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import (
    Disposition,
    Incident,
    IncidentPhase,
    IncidentResponse,
    IncidentStatus,
)
from countersign.errors import AbsentError, ApiError, ConflictError, StoreError
from countersign.incidents.anomalies import anomaly_key
from countersign.incidents.backends import Backends
from countersign.incidents.knowledge import incident_entry
from countersign.incidents.playbooks import playbook_by_hand
from countersign.incidents.repair import ExecutedRequest, retry_conflicts, save_playbook
from countersign.incidents.responder import Approvals, Responder
from countersign.incidents.status import (
    approves_playbook,
    closed,
    is_rated_low,
    opened,
    rated,
    repaired_by_hand,
    resolving_repair,
    without_repair,
)
from countersign.incidents.withdrawal import withdrawn
from countersign.stores.records import ExecutionFilter, Occurrence

log = structlog.get_logger()
_RESTORED = IncidentStatus(
    phase=IncidentPhase.CLOSED,
    response=IncidentResponse(message="This is a copy of an earlier incident, so it is closed."),
)
"""A restore drops the status. If a copy were open, it would be repaired again."""


class IncidentService:
    """Reconciles incidents."""

    def __init__(self, backends: Backends, approvals: Approvals) -> None:
        self._backends = backends
        self._incident_repository = backends.repository
        self._store = backends.store
        self._clock = backends.clock
        self._responder = Responder(backends, approvals)

    async def reconcile_by_name(self, namespace: str, name: str) -> None:
        """Read an incident, and bring its status up to date like ``reconcile``."""
        incident = await self._incident_repository.incident(namespace, name)
        if incident is not None:
            await self.reconcile(incident)

    async def reconcile(self, incident: Incident) -> None:
        """Bring the status of an incident up to date.

        Raises ``ApiError`` or ``StoreError`` if this should be retried. If only the store is down,
        the phase is written nevertheless.
        """
        if incident.metadata.is_copy and incident.status.phase in (None, IncidentPhase.CLOSED):
            if incident.status.phase is None:
                await _unless_changed(self._incident_repository.write_incident(incident, _RESTORED))
            return
        if incident.metadata.original is None:  # The watch event of this write does the rest.
            await _unless_changed(self._incident_repository.mark_original(incident))
            return
        status, failure = closed(incident.spec, incident.status), None
        try:
            status = await self._rated(incident, status)
            if status.anomaly is None:
                status = await self._counted(incident, status)
        except (ApiError, StoreError) as error:
            failure = error
            status = status.model_copy(update={"phase": status.phase or incident.phase})
        if incident.status.phase is None and status.phase is IncidentPhase.OPEN:
            response = await self._responder.respond(incident)
            status = status.model_copy(update={"response": response})
        await _unless_changed(self._incident_repository.write_incident(incident, status))
        if failure is not None:
            raise failure

    async def _rated(self, incident: Incident, status: IncidentStatus) -> IncidentStatus:
        """Apply a new rating to playbook, knowledge entry and status.

        The status is last, because afterwards the rating is not new anymore.
        """
        found = rated(incident.spec, status)
        if is_rated_low(incident.spec, status) and status.dispositions:
            found = await self._withdrawn(incident, found)
        if found.outcome == status.outcome:
            return status
        if approves_playbook(found) and not approves_playbook(status):
            await self._approve_playbook(incident)
        by_hand = repaired_by_hand(incident.spec, found)
        if by_hand:
            await self._save_playbook_by_hand(incident)
        if found.knowledge is None and not by_hand:
            return found
        updated = incident.model_copy(update={"status": found})
        written = await self._store.save(
            incident_entry(
                updated, self._clock.now(), self._backends.language, self._backends.cluster_name
            )
        )
        return found.model_copy(update={"knowledge": written})

    async def _withdrawn(self, incident: Incident, status: IncidentStatus) -> IncidentStatus:
        """Withdraw the latest repair because of a low score. Returns the incident's status."""
        repair, about = status.dispositions[-1], incident.metadata
        if (request := await self._request(incident, repair)) is not None:
            score = incident.spec.effectiveness_score
            message = f"A user rated the repair of incident {about.name} {score} of 5."
            changed = withdrawn(request, "LowScore", message, self._clock.now())
            await self._incident_repository.mark_undone(request, changed, self._clock.now())
        return without_repair(incident.spec, status, repair.uid)

    async def _request(self, incident: Incident, repair: Disposition) -> ApprovalRequest | None:
        """The request of a repair. Ratings have no effect on requests in other namespaces."""
        found = await self._incident_repository.request(incident.metadata.namespace, repair.request)
        return found if found is not None and found.metadata.uid == repair.uid else None

    async def _save_playbook_by_hand(self, incident: Incident) -> None:
        """Create a draft of a playbook if the notes describe what was done, step by step."""
        extracted = playbook_by_hand(incident, self._clock.now())
        if extracted is None:
            return
        with suppress(ConflictError):  # It exists from an earlier, identical repair.
            await self._incident_repository.create_playbook(incident.metadata.namespace, *extracted)

    async def _approve_playbook(self, incident: Incident) -> None:
        """Approve the playbook of the repair, unless the request or the playbook was deleted."""
        latest = resolving_repair(incident.status)
        request = await self._request(incident, latest) if latest is not None else None
        if request is None or not request.counts_as_success:
            return
        executed = ExecutedRequest(request, self._backends)
        result = await retry_conflicts(partial(save_playbook, create=False), executed)
        log.info("a repair was rated", incident=incident.metadata.name, playbook=result.message)

    async def _counted(self, incident: Incident, status: IncidentStatus) -> IncidentStatus:
        """Record the occurrence of the anomaly, and add statistics to the status."""
        metadata, now = incident.metadata, self._clock.now()
        key = anomaly_key(incident.spec)
        occurrence = Occurrence(
            id=metadata.uid,
            anomaly=key,
            namespace=metadata.namespace,
            at=min(metadata.creation_timestamp, now),
        )
        await self._store.add_occurrence(occurrence)
        frequency = await self._store.frequency(key, now)
        repairs = await self._store.executions(ExecutionFilter(anomaly=key))
        return opened(incident.model_copy(update={"status": status}), frequency, repairs, now)


async def _unless_changed(write: Awaitable[Incident]) -> None:
    """Ignore that the incident was changed or deleted meanwhile. A watch event follows that."""
    with suppress(ConflictError, AbsentError):
        await write
