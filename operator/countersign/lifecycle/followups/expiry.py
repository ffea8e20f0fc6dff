"""Ends what a request leaves for some days: the saved values of ConfigMaps, and its setback.

This is not a follow-up task, because a pending task would leave the request incomplete for days.
"""

import asyncio
from collections.abc import Sequence
from itertools import product

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.status import OldValuesStatus
from countersign.errors import CountersignError, RefusedError
from countersign.incidents.backends import Backends
from countersign.lifecycle.followups.outbox import StatusWriter
from countersign.operations.reverse.saved_values import SavedValues
from countersign.text.untrusted import clip

log = structlog.get_logger()


class Expiry:
    """Looks for what has expired in the given namespaces, or in all if none are given."""

    def __init__(
        self, backends: Backends, status_writer: StatusWriter, namespaces: Sequence[str] = ()
    ) -> None:
        self._backends = backends
        self._status_writer = status_writer
        self._namespaces: Sequence[str | None] = namespaces or (None,)

    async def run(self, interval: float) -> None:
        """Call ``sweep`` every ``interval`` seconds, until canceled."""
        is_upgraded = False
        while True:
            is_upgraded = is_upgraded or await self.finish_upgrade()
            await asyncio.sleep(interval)
            await self.sweep()

    async def finish_upgrade(self) -> bool:
        """Give their conditions to the requests that an earlier leader has completed without them.

        They still have the CRD's default ``observedGeneration``, for which Helm and Flux would wait
        forever, and complete requests are not watched. Returns whether all were written.
        """
        try:
            for namespace in self._namespaces:
                for request in await self._backends.repository.unobserved_requests(namespace):
                    if request.status.completed_on is not None:
                        await self._status_writer.save_if_unchanged(request, request.status)
        except CountersignError as error:
            log.warning("failed to add the conditions of earlier requests", error=str(error))
            return False
        return True

    async def sweep(self) -> None:
        """Delete the saved values that have expired, and mark the memories that have."""
        repository = self._backends.repository
        jobs = (
            (repository.keeping_old_values, self.expire),
            (repository.requests_with_setbacks, self._forget),
        )
        for namespace, (select, end) in product(self._namespaces, jobs):
            try:
                for request in await select(namespace):
                    await end(request)
            except CountersignError as error:
                log.warning("failed to look for what has expired", error=str(error))

    async def _forget(self, request: ApprovalRequest) -> None:
        """Take a request out of the list that each plan makes, once its setback has expired."""
        memory = request.status.memory
        if memory is not None and self._backends.clock.now() >= memory.until:
            expired = memory.model_copy(update={"state": "Expired"})
            status = request.status.model_copy(update={"memory": expired})
            await self._status_writer.save_if_unchanged(request, status)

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
        except RefusedError as error:
            return old_values.model_copy(update={"error": clip(str(error))})
        return OldValuesStatus(state="Deleted", until=old_values.until)
