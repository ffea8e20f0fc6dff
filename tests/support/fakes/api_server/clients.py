"""The operator's own clients, each on a fake API server, and what tests look at."""

from collections.abc import Callable, Mapping
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.events import EventDraft
from countersign.api.incident import Incident
from countersign.api.playbook import Playbook
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.incidents.repository import IncidentRepository
from countersign.lifecycle.status_writer import KubernetesStatusWriter, request_path
from countersign.schema.resources import API_VERSION, INCIDENT_KIND, KIND, PLAYBOOK_KIND, PLURAL
from tests.support.fakes.api_server.server import FakeApiServer
from tests.support.virtual_time import FakeClock

Watcher = Callable[[str | None, JsonObject], None]
"""Called with the type and the object of each event of a watch of what is not complete."""
Key = tuple[str, str]


def body_of(of: ApprovalRequest | Incident | Playbook) -> JsonObject:
    """An object as the API server sends it."""
    kinds = {ApprovalRequest: KIND, Incident: INCIDENT_KIND, Playbook: PLAYBOOK_KIND}
    body = {"apiVersion": API_VERSION, "kind": kinds[type(of)], **of.to_json()}
    if labels := getattr(of.metadata, "labels", None):  # The models only read these.
        body["metadata"]["labels"] = labels
    return body


class FakeIncidentRepository(IncidentRepository):
    """Incidents and playbooks on a server of their own, whose ``journal`` has all writes."""

    def __init__(self, journal: list[str] | None = None) -> None:
        self.server = FakeApiServer(journal)
        super().__init__(self.server)  # type: ignore[arg-type]

    def put(self, *objects: Incident | Playbook | ApprovalRequest) -> None:
        """Write them as another client."""
        for each in objects:
            self.server.put(body_of(each))

    def delete(self, plural: str) -> None:
        """Delete all objects of a kind as another client."""
        for path in [each for each in self.server.objects if each.plural == plural]:
            self.server.vanish(path)

    @property
    def incidents(self) -> dict[Key, Incident]:
        return self._all("incidents", Incident)

    @property
    def playbooks(self) -> dict[Key, Playbook]:
        return self._all("playbooks", Playbook)

    def _all(self, plural: str, model: Any) -> dict[Key, Any]:
        return {
            (path.namespace or "", path.name): model.model_validate(live)
            for path, live in self.server.objects.items()
            if path.plural == plural
        }


class FakeStatusWriter(KubernetesStatusWriter):
    """ApprovalRequests on a server of their own; ``error`` is raised by everything while it is set.

    A request is known from when it is first written: by ``put``, or by the operator.
    """

    def __init__(self, journal: list[str] | None = None) -> None:
        self.server = FakeApiServer()
        super().__init__(self.server, FakeClock(), instance="operator-0")  # type: ignore[arg-type]
        self.posted: list[EventDraft] = []
        self.saved: list[ApprovalRequestStatus] = []
        self.error: Exception | None = None
        self.post_error: Exception | None = None
        self.save_error: Exception | None = None
        """Raised by every write of a status, except for one that claims a request."""
        self.watchers: list[Watcher] = []
        self.reads: list[str] = []
        self.journal = journal if journal is not None else []
        self._known: set[ObjectPath] = set()
        self._models: dict[str, ApprovalRequest] = {}
        """By resource version."""

    # --- What a test does to it -------------------------------------------------------------------

    def put(self, request: ApprovalRequest) -> ApprovalRequest:
        """Write the request as another client, and return the resulting object."""
        path = request_path(request)
        before = self.live(request) if path in self.server.objects else None
        self._known.add(path)
        self.server.put(body_of(request))
        version = self.server.live(path)["metadata"]["resourceVersion"]
        metadata = request.metadata.model_copy(update={"resource_version": version})
        now = self._models[version] = request.model_copy(update={"metadata": metadata})
        self._tell(before, now)
        return now

    def live(self, request: ApprovalRequest) -> ApprovalRequest:
        """The object of this name as it is now. Raises ``ApiError``."""
        path = request_path(request)
        if path not in self._known:
            return self.put(request)
        body = self.server.live(path)
        version = body["metadata"]["resourceVersion"]
        if version not in self._models:
            self._models[version] = ApprovalRequest.model_validate(body)
        return self._models[version]

    def incomplete(self) -> list[ApprovalRequest]:
        """What a watch begins with."""
        paths = [path for path in self.server.objects if path.plural == PLURAL]
        every = [ApprovalRequest.model_validate(self.server.objects[path]) for path in paths]
        return [each for each in every if each.status.completed_on is None]

    def vanish(self, request: ApprovalRequest) -> None:
        """Delete the request as another client."""
        path = request_path(request)
        last = self.live(request) if path in self.server.objects else None
        self._known.add(path)
        if last is None:
            return
        version = self.server.vanish(path)
        if last.status.completed_on is None:
            metadata = last.metadata.model_copy(update={"resource_version": str(version)})
            self._send("DELETED", last.model_copy(update={"metadata": metadata}))

    def _tell(self, before: ApprovalRequest | None, now: ApprovalRequest) -> None:
        """What is complete leaves the watch as it was before, with the version of the last write."""
        if now.status.completed_on is None:
            self._send("ADDED" if before is None else "MODIFIED", now)
        elif before is not None and before.status.completed_on is None:
            self._send("DELETED", before.model_copy(update={"metadata": now.metadata}))

    def _send(self, kind: str, request: ApprovalRequest) -> None:
        for watch in self.watchers:
            watch(kind, body_of(request))

    # --- The client -------------------------------------------------------------------------------

    async def post(self, request: ApprovalRequest, event_draft: EventDraft) -> None:
        self.journal.append(f"event {event_draft.step}")
        self._fail(self.post_error)
        self.posted.append(event_draft)
        await super().post(request, event_draft)

    async def save_status(
        self, request: ApprovalRequest, status: ApprovalRequestStatus
    ) -> ApprovalRequest:
        self._asked(status)
        self._fail(self.save_error)
        before = self.live(request)
        return self._saved_over(before, await super().save_status(request, status))

    async def save_if_unchanged(
        self, request: ApprovalRequest, status: ApprovalRequestStatus
    ) -> ApprovalRequest:
        self._asked(status)
        self._fail(self.save_error if status.progress else None)
        before = self.live(request)
        return self._saved_over(before, await super().save_if_unchanged(request, status))

    async def read(self, namespace: str, name: str) -> JsonObject:
        self.reads.append(name)
        self._fail()
        return await super().read(namespace, name)

    async def completed(self, body: Mapping[str, Any]) -> JsonObject | None:
        self._fail()
        return await super().completed(body)

    def _asked(self, status: ApprovalRequestStatus) -> None:
        self.journal.append(f"status {status.phase}")
        self._fail()
        self.saved.append(status)

    def _fail(self, special: Exception | None = None) -> None:
        if (error := special or self.error) is not None:
            raise error

    def _saved_over(self, before: ApprovalRequest, now: ApprovalRequest) -> ApprovalRequest:
        self._models[now.metadata.resource_version] = now
        if now.metadata.resource_version != before.metadata.resource_version:
            self._tell(before, now)
        return now
