"""Reads requests, and writes statuses and Events, as the operator's own service account."""

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.events import EventDraft, HasMetadata, event_object
from countersign.api.status_updates import original_mark, precondition, read_as
from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from countersign.errors import ConflictError
from countersign.evidence.results.outcome import status_patch
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.policy.approval_policy import POLICY_PLURAL
from countersign.schema.resources import API_VERSION, PLURAL
from countersign.timing.clock import Clock
from countersign.view.result.message import with_present_message

_MAX_COMPLETED = 100


def request_path(request: ApprovalRequest) -> ObjectPath:
    """Return the location of a request in the Kubernetes API."""
    metadata = request.metadata
    return ObjectPath(API_VERSION, PLURAL, metadata.namespace, metadata.name)


class KubernetesStatusWriter:
    """Writes the status of requests and policies, and Events."""

    def __init__(self, connection: Connection, clock: Clock, *, instance: str) -> None:
        """Set up the writer. ``instance`` names this replica in Events."""
        self._connection = connection
        self._clock = clock
        self._instance = instance
        self._completed: dict[str, JsonObject] = {}
        """The last requests that we have completed, by resource version."""

    async def post(self, request: HasMetadata, event_draft: EventDraft) -> None:
        """Post an Event about a request, unless one with the same name already exists."""
        body = event_object(request, event_draft, now=self._clock.now(), instance=self._instance)
        path = ObjectPath("events.k8s.io/v1", "events", request.metadata.namespace, "")
        with suppress(ConflictError):
            await self._connection.request(Call("POST", path.url, body))

    async def save_status(
        self, request: ApprovalRequest, status: ApprovalRequestStatus
    ) -> ApprovalRequest:
        """Write those fields of the status that differ, without a precondition."""
        body = {"status": self._patch(request, status)}
        return await self._save(request_path(request), body)

    async def save_if_unchanged(
        self, request: ApprovalRequest, status: ApprovalRequestStatus
    ) -> ApprovalRequest:
        """Write the status only if the request has not changed since it was read."""
        body = {
            "metadata": precondition(request.metadata),
            "status": self._patch(request, status),
        }
        return await self._save(request_path(request), body)

    def _patch(self, request: ApprovalRequest, status: ApprovalRequestStatus) -> JsonObject:
        return status_patch(request, with_present_message(request, status), self._clock.now())

    async def mark_original(self, request: ApprovalRequest) -> ApprovalRequest:
        """Write the request's own UID into its annotation ``ORIGINAL``, so copies can be detected.

        The write fails if the request has changed since it was read.
        """
        body = original_mark(request.metadata)
        call = Call("PATCH", request_path(request).url, body, PatchType.MERGE)
        return read_as(ApprovalRequest, "request", await self._connection.request(call))

    async def disown_last_applied(self, request: ApprovalRequest) -> ApprovalRequest:
        """Remove kubectl's last-applied annotation from the request's ``managedFields``.

        ``kubectl apply --server-side`` gives its own manager all fields of the manager that owns
        the annotation (``migrateToSSAIfNecessary``). An approver would own ``spec.action``, and
        each apply of only an approval would try to remove it.

        The write fails if the request has changed since it was read.
        """
        owned = f"fieldsV1/f:metadata/f:annotations/f:{LAST_APPLIED.replace('/', '~1')}"
        version = request.metadata.resource_version
        body = [
            {"op": "test", "path": "/metadata/resourceVersion", "value": version},
            *(
                {"op": "remove", "path": f"/metadata/managedFields/{index}/{owned}"}
                for index in request.metadata.client_side_appliers
            ),
        ]
        call = Call("PATCH", request_path(request).url, body, PatchType.JSON)
        return read_as(ApprovalRequest, "request", await self._connection.request(call))

    async def completed(self, body: Mapping[str, Any]) -> JsonObject | None:
        """Return the completed request behind a DELETED event; None if it was really deleted.

        The watch selects incomplete requests, so it also sends DELETED when one becomes complete.
        The event contains the object before the change, but the resource version after it. At that
        version the request exists only if it was not deleted. Raises ``ApiError``.
        """
        metadata = body["metadata"]
        version = metadata["resourceVersion"]
        if (completed := self._completed.pop(version, None)) is not None:
            return completed
        query = (
            ("fieldSelector", f"metadata.name={metadata['name']}"),
            ("resourceVersion", version),
            ("resourceVersionMatch", "Exact"),
        )
        path = ObjectPath(API_VERSION, PLURAL, metadata["namespace"])
        answer = await self._connection.request(Call("GET", path.url, query=query))
        return next(iter(answer.get("items") or ()), None)

    async def read(self, namespace: str, name: str) -> JsonObject:
        """Read a request from the API server as raw JSON. Raises ``ApiError``."""
        path = ObjectPath(API_VERSION, PLURAL, namespace, name)
        return await self._connection.request(Call("GET", path.url))

    async def write_policy_status(self, name: str, status: JsonObject) -> None:
        """Merge these fields into the status of an ApprovalPolicy."""
        path = ObjectPath(API_VERSION, POLICY_PLURAL, None, name)
        await self._patch_status(path, {"status": status})

    async def _save(self, path: ObjectPath, body: JsonObject) -> ApprovalRequest:
        """Patch a request's status, and return the saved request.

        A request that has become complete is remembered, so that ``completed`` need not read it
        again.
        """
        answer = await self._patch_status(path, body)
        saved = read_as(ApprovalRequest, "request", answer)
        if saved.status.completed_on is not None:
            self._completed[saved.metadata.resource_version] = answer
            if len(self._completed) > _MAX_COMPLETED:
                del self._completed[next(iter(self._completed))]
        return saved

    async def _patch_status(self, path: ObjectPath, body: JsonObject) -> JsonObject:
        """Send a merge patch to an object's status subresource, and return the response."""
        call = Call("PATCH", f"{path.url}/status", body, PatchType.MERGE)
        return await self._connection.request(call)
