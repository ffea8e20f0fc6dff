"""Deletes the saved old values of ConfigMaps at the time that a request's plan has stated.

This is not a follow-up task, because a pending task would leave the request incomplete for days.
"""

from __future__ import annotations

import asyncio
from collections.abc import Sequence

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.status import OldValuesStatus
from countersign.errors import ApiError, CountersignError, is_transient
from countersign.incidents.backends import Backends
from countersign.lifecycle.followups.outbox import StatusWriter
from countersign.operations.reverse.saved_values import SavedValues
from countersign.text.untrusted import clip

log = structlog.get_logger()


class OldValuesExpiry:
    """Deletes expired saved values in the given namespaces, or in all if none are given."""

    def __init__(
        self, backends: Backends, status_writer: StatusWriter, namespaces: Sequence[str] = ()
    ) -> None:
        self._backends = backends
        self._status_writer = status_writer
        self._namespaces: Sequence[str | None] = namespaces or (None,)

    async def run(self, interval: float) -> None:
        """Delete the saved values that have expired every ``interval`` seconds, until canceled."""
        while True:
            await asyncio.sleep(interval)
            for namespace in self._namespaces:
                try:
                    requests = await self._backends.repository.keeping_old_values(namespace)
                except CountersignError as error:
                    log.warning("failed to look for expired values", error=str(error))
                    continue
                for request in requests:
                    await self.expire(request)

    async def expire(self, request: ApprovalRequest) -> None:
        """Delete a request's saved values if they have expired, and record that in its status."""
        old_values = request.status.old_values
        if old_values is None or self._backends.clock.now() < old_values.until:
            return
        try:
            if (result := await self._delete_copies(request, old_values)) != old_values:
                status = request.status.model_copy(update={"old_values": result})
                await self._status_writer.save_if_unchanged(request, status)
        except CountersignError as error:
            log.warning("failed to delete expired values", request=request.key, error=str(error))

    async def _delete_copies(
        self, request: ApprovalRequest, old_values: OldValuesStatus
    ) -> OldValuesStatus:
        """Delete the ConfigMaps with a request's saved values, and return their new status.

        This acts as the service account that wrote them, so the operator needs no permission of its
        own. A permanent error is recorded in the returned status.
        """
        try:
            for step in request.steps:
                if saved := SavedValues.of(step.planned.undo):
                    api = self._backends.cluster.acting_as(request.account_for(step.planned))
                    await saved.delete(api, request.metadata.uid)
        except ApiError as error:
            if is_transient(error):
                raise
            return old_values.model_copy(update={"error": clip(str(error))})
        return OldValuesStatus(state="Deleted", until=old_values.until)
