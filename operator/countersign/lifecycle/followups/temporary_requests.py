"""Deletes the requests that have run nothing and do harm by staying.

Dry runs would fill etcd, and a request with a password shows it to all its readers. The admission
policy ``countersign-deletion`` lets the operator delete no other request.
"""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import product

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import TEMPORARY
from countersign.api.status_updates import precondition, read_as
from countersign.cluster.connection import METADATA_ONLY, Call, Connection, pages
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed, strings
from countersign.errors import AbsentError, ApiError, ConflictError, CountersignError
from countersign.operations.objects.gitops import HELM_RELEASE, gitops_managers
from countersign.schema.resources import API_VERSION, KIND, PLURAL
from countersign.timing.clock import Clock

log = structlog.get_logger()
_LIFETIMES = {"Password": timedelta(minutes=10), "DryRun": timedelta(days=1)}
"""How long a request stays after its end, by its ``status.temporary``."""


@dataclass(frozen=True)
class TemporaryRequests:
    """Looks for them in the given namespaces, or in all if none are given."""

    connection: Connection
    clock: Clock
    namespaces: Sequence[str] = ()

    async def run(self, interval: float) -> None:
        """Call ``sweep`` every ``interval`` seconds, until canceled."""
        while True:
            await asyncio.sleep(interval)
            await self.sweep()

    async def sweep(self) -> None:
        """Delete those whose time is over. An error is logged, and the next sweep tries again."""
        for why, namespace in product(_LIFETIMES, self.namespaces or (None,)):
            try:
                await self._sweep(why, namespace)
            except CountersignError as error:
                log.warning("failed to look for temporary requests", error=str(error))

    async def _sweep(self, why: str, namespace: str | None) -> None:
        # A day's dry runs can have gigabytes, so only those that may be due are read in full.
        url, query = ObjectPath(API_VERSION, PLURAL, namespace).url, f"{TEMPORARY}={why}"
        call = Call("GET", url, query=(("fieldSelector", query),), accept=METADATA_ONLY)
        ended_by = self.clock.now() - _LIFETIMES[why]
        async for page in pages(self.connection, call):
            for item in listed(page, "items"):
                if _may_be_due(item, ended_by):
                    await self._delete_if_ended(item["metadata"], ended_by)

    async def _delete_if_ended(self, metadata: JsonObject, ended_by: datetime) -> None:
        url = ObjectPath(API_VERSION, PLURAL, metadata["namespace"], metadata["name"]).url
        try:
            stored = await self.connection.request(Call("GET", url))
            request = read_as(ApprovalRequest, "request", stored)
            if request.status.temporary and request.ended_at and request.ended_at <= ended_by:
                options = {"preconditions": precondition(request.metadata)}
                await self.connection.request(Call("DELETE", url, options))
                log.info("deleted a request", request=request.key, why=request.status.temporary)
        except ApiError as error:  # One request must not keep the others from being deleted.
            if not isinstance(error, AbsentError | ConflictError):
                log.warning("failed to delete a request", url=url, error=str(error))


def _may_be_due(item: JsonObject, ended_by: datetime) -> bool:
    """Whether a request is old enough, and no deployment tool would create it again."""
    metadata = item["metadata"]
    is_of_helm = HELM_RELEASE in strings(item, "metadata", "annotations")
    is_managed = is_of_helm or bool(gitops_managers(item | {"kind": KIND}))
    is_old = datetime.fromisoformat(metadata["creationTimestamp"]) <= ended_by
    return is_old and not is_managed and "deletionTimestamp" not in metadata
