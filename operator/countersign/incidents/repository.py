"""Reads and writes Incidents and Playbooks."""

from collections.abc import Iterable, Mapping
from datetime import date, datetime
from typing import Literal

from pydantic import ValidationError

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import (
    COMPLETED_ON,
    OBSERVED_GENERATION,
    OLD_VALUES_STATE,
    SETBACK_STATE,
    UNOBSERVED,
    ApprovalRequestStatus,
)
from countersign.api.incident import Incident, IncidentStatus
from countersign.api.playbook import Playbook, PlaybookSpec, PlaybookState, PlaybookStatus
from countersign.api.status_updates import (
    changed_fields,
    original_mark,
    precondition,
    read_as,
    status_changes,
)
from countersign.cluster.admission import was_checked
from countersign.cluster.connection import METADATA_ONLY, Call, Connection, pages
from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from countersign.cluster.objects import listed, part
from countersign.errors import AbsentError, ForbiddenError
from countersign.evidence.related_requests import Subjects, related, related_keys, subjects_of
from countersign.evidence.results.outcome import status_patch
from countersign.incidents.firing_label import FIRING, read_label
from countersign.operations.model.plan import Plan
from countersign.schema.models import Model
from countersign.schema.resources import (
    API_VERSION,
    INCIDENT_PLURAL,
    PLAYBOOK_KIND,
    PLAYBOOK_PLURAL,
    PLURAL,
)
from countersign.telemetry.unreadable import warn_unreadable_item
from countersign.view.result.message import with_present_message

_PLURALS: Mapping[type[Model], str] = {
    ApprovalRequest: PLURAL,
    Incident: INCIDENT_PLURAL,
    Playbook: PLAYBOOK_PLURAL,
}
_WITH_SETBACKS = ("fieldSelector", f"{SETBACK_STATE}=Active")
_FEW = 16
"""So many requests cost little more in one list than their metadata does."""


class IncidentRepository:
    """Reads and writes Incidents and Playbooks. Raises ``ApiError``.

    Methods that read return None if an object does not exist or is invalid. Methods that write
    change only the fields that differ, and raise a 409 if the object has changed since it was read.
    """

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._subjects: dict[str, dict[tuple[str, str], Subjects]] = {}
        """For a namespace with many setbacks: those of each request, by its name and version."""

    async def request(self, namespace: str, name: str) -> ApprovalRequest | None:
        return await self._read(ApprovalRequest, namespace, name)

    async def incident(self, namespace: str, name: str) -> Incident | None:
        return await self._read(Incident, namespace, name)

    async def last_reported(self, incident: Incident) -> datetime | None:
        """Return when the incident's alerts were last recorded as firing, if they still do."""
        path = _path(Incident, incident.metadata.namespace, incident.metadata.name)
        live = await self._connection.request(Call("GET", path.url))
        return read_label(str(part(part(live, "metadata"), "labels").get(FIRING)))

    async def playbook(self, namespace: str, name: str) -> Playbook | None:
        return await self._read(Playbook, namespace, name)

    async def is_checked_by(self, policy: str, request: ApprovalRequest) -> bool:
        """Whether an admission policy has been in effect since the request was created.

        It has not if the policy or its binding is missing, or if reading them is forbidden.
        """
        rules = await self._admission("validatingadmissionpolicies", policy)
        binding = await self._admission("validatingadmissionpolicybindings", policy)
        return was_checked(policy, request.metadata.creation_timestamp, rules, binding)

    async def list_playbooks(self, namespace: str, state: PlaybookState) -> list[Playbook]:
        """Return the playbooks of a namespace that are in this state."""
        found = await self._list(Playbook, namespace)
        return [each for each in found if each.spec.state is state]

    async def incomplete_requests(self, namespace: str) -> list[ApprovalRequest]:
        """Return the requests of a namespace that have not ended, or have follow-up tasks left."""
        return await self._list(ApprovalRequest, namespace, ("fieldSelector", f"{COMPLETED_ON}="))

    async def completed_requests(self, namespace: str, day: date) -> list[ApprovalRequest]:
        """Return the requests of a namespace that became complete on a day, in UTC."""
        selector = ("fieldSelector", f"{COMPLETED_ON}={day}")
        return await self._list(ApprovalRequest, namespace, selector)

    async def request_names(self, namespace: str) -> dict[str, str]:
        """Return the names of a namespace's requests by their UIDs, which no selector can match."""
        call = Call("GET", _path(ApprovalRequest, namespace).url, accept=METADATA_ONLY)
        return {
            item["metadata"]["uid"]: item["metadata"]["name"]
            async for page in pages(self._connection, call)
            for item in listed(page, "items")
        }

    async def keeping_old_values(self, namespace: str | None) -> list[ApprovalRequest]:
        """Return the requests whose saved values are to be deleted, in one namespace or in all."""
        selector = ("fieldSelector", f"{OLD_VALUES_STATE}=Kept")
        return await self._list(ApprovalRequest, namespace, selector)

    async def requests_with_setbacks(self, namespace: str | None) -> list[ApprovalRequest]:
        """Return the requests with which new plans are compared, in one namespace or in all."""
        return await self._list(ApprovalRequest, namespace, _WITH_SETBACKS)

    async def setbacks_for(self, namespace: str, plan: Plan) -> list[ApprovalRequest]:
        """Return the requests with setbacks that can matter to a plan."""
        if (names := await self._few_related(namespace, plan)) is not None:
            found = [await self.request(namespace, name) for name in names]
            return [request for request in found if request is not None]
        items = await self._items(ApprovalRequest, namespace, _WITH_SETBACKS)
        many = items if len(items) > _FEW else ()
        self._subjects[namespace] = {_version(item): subjects_of(item) for item in many}
        return _valid(ApprovalRequest, related(items, plan.steps))

    async def _few_related(self, namespace: str, plan: Plan) -> list[str] | None:
        """Name these from a list of metadata; None if they are many, or if any has changed."""
        if not (known := self._subjects.get(namespace)):
            return None
        url = _path(ApprovalRequest, namespace).url
        call = Call("GET", url, query=(_WITH_SETBACKS,), accept=METADATA_ONLY)
        versions = list(map(_version, listed(await self._connection.request(call), "items")))
        if not all(version in known for version in versions):
            return None
        keys = related_keys({version: known[version] for version in versions}, plan.steps)
        return [name for name, _ in keys] if len(keys) <= _FEW else None

    async def unobserved_requests(self, namespace: str | None) -> list[ApprovalRequest]:
        """Return the requests that still have the CRD's default status field."""
        selector = ("fieldSelector", f"{OBSERVED_GENERATION}={UNOBSERVED}")
        return await self._list(ApprovalRequest, namespace, selector)

    async def open_requests(self, namespace: str) -> list[ApprovalRequest]:
        """Return the requests of a namespace that have not ended."""
        requests = await self.incomplete_requests(namespace)
        return [request for request in requests if not request.phase.terminal]

    async def mark_undone(
        self, request: ApprovalRequest, status: ApprovalRequestStatus, now: datetime
    ) -> ApprovalRequest:
        """Write the status of a finished request that was undone, or whose success is withdrawn."""
        return await self._write(
            request, "status", status_patch(request, with_present_message(request, status), now)
        )

    async def create_playbook(self, namespace: str, name: str, spec: PlaybookSpec) -> Playbook:
        body = {
            "apiVersion": API_VERSION,
            "kind": PLAYBOOK_KIND,
            "metadata": {"name": name, "namespace": namespace},
            "spec": spec.to_json(),
        }
        answer = await self._connection.request(Call("POST", _path(Playbook, namespace).url, body))
        return read_as(Playbook, PLAYBOOK_KIND, answer)

    async def extend_playbook(self, playbook: Playbook, spec: PlaybookSpec) -> Playbook:
        """Write the changed fields of a playbook's spec, and return the updated playbook."""
        return await self._write(playbook, "spec", changed_fields(playbook.spec, spec))

    async def write_playbook(self, playbook: Playbook, status: PlaybookStatus) -> Playbook:
        """Write the changed fields of a playbook's status, and return the updated playbook."""
        return await self._write(playbook, "status", status_changes(playbook, status))

    async def write_incident(self, incident: Incident, status: IncidentStatus) -> Incident:
        """Write the changed fields of an incident's status, and return the updated incident."""
        return await self._write(incident, "status", status_changes(incident, status))

    async def mark_original(self, incident: Incident) -> Incident:
        """Write the annotation that identifies the copies of an incident."""
        path = _path(Incident, incident.metadata.namespace, incident.metadata.name)
        call = Call("PATCH", path.url, original_mark(incident.metadata), PatchType.MERGE)
        return read_as(Incident, "incident", await self._connection.request(call))

    async def _admission(self, plural: str, name: str) -> JsonObject:
        path = ObjectPath("admissionregistration.k8s.io/v1", plural, None, name)
        try:
            return await self._connection.request(Call("GET", path.url))
        except AbsentError, ForbiddenError:
            return {}

    async def _list[Readable: (ApprovalRequest, Incident, Playbook)](
        self, model: type[Readable], namespace: str | None, *query: tuple[str, str]
    ) -> list[Readable]:
        return _valid(model, await self._items(model, namespace, *query))

    async def _items(
        self, model: type[Model], namespace: str | None, *query: tuple[str, str]
    ) -> list[JsonObject]:
        call = Call("GET", _path(model, namespace).url, query=query)
        return listed(await self._connection.request(call), "items")

    async def _read[Readable: (ApprovalRequest, Incident, Playbook)](
        self, model: type[Readable], namespace: str, name: str
    ) -> Readable | None:
        path = _path(model, namespace, name)
        try:
            answer = await self._connection.request(Call("GET", path.url))
        except AbsentError:
            return None
        return _parse(model, answer)

    async def _write[Writable: (ApprovalRequest, Incident, Playbook)](
        self, written: Writable, field: Literal["spec", "status"], changes: JsonObject
    ) -> Writable:
        if not changes:
            return written
        model, metadata = type(written), written.metadata
        subresource = "status" if field == "status" else ""
        path = _path(model, metadata.namespace, metadata.name, subresource)
        body = {"metadata": precondition(metadata), field: changes}
        answer = await self._connection.request(Call("PATCH", path.url, body, PatchType.MERGE))
        return read_as(model, model.__name__, answer)


def _version(item: JsonObject) -> tuple[str, str]:
    return item["metadata"]["name"], item["metadata"]["resourceVersion"]


def _valid[Readable: (ApprovalRequest, Incident, Playbook)](
    model: type[Readable], items: Iterable[JsonObject]
) -> list[Readable]:
    found = (_parse(model, each) for each in items)
    return [each for each in found if each is not None]


def _parse[Readable: (ApprovalRequest, Incident, Playbook)](
    model: type[Readable], answer: JsonObject
) -> Readable | None:
    try:
        return model.model_validate(answer)
    except ValidationError as error:
        warn_unreadable_item(model.__name__, answer, error)
        return None


def _path(
    model: type[Model], namespace: str | None, name: str = "", subresource: str = ""
) -> ObjectPath:
    return ObjectPath(API_VERSION, _PLURALS[model], namespace, name, subresource)
