"""The open incidents: their alerts, the requests for them, and the playbooks that fit."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from http import HTTPStatus

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident, IncidentPhase
from countersign.api.playbook import Playbook
from countersign.client.api import Client, gather, read, read_or_none
from countersign.client.errors import ClientError
from countersign.client.playbooks import Repair, fits, incident_of, repair_body
from countersign.client.proposals import propose_once
from countersign.client.transport import listing
from countersign.client.transport.decoding import Found, read_as
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.errors import ApiError
from countersign.schema.resources import API_VERSION, INCIDENT_PLURAL, PLAYBOOK_PLURAL
from countersign.server import pages
from countersign.server.entries import Entry, outcome
from countersign.server.pages import User

_NEWEST = 50
"""The most incidents on the page."""


@dataclass(frozen=True)
class Repairable:
    """An open incident with what has been proposed for it, and the playbooks that fit it."""

    incident: Incident
    requests: Sequence[Entry]
    playbooks: Sequence[Playbook]


async def incidents(user: User, problem: str = "") -> str:
    """The page of all open incidents. ``problem`` says why nothing was proposed."""
    client = user.client
    menu, found, playbooks = await gather(
        pages.menu(user),
        _read(client, INCIDENT_PLURAL, Incident),
        _read(client, PLAYBOOK_PLURAL, Playbook),
    )
    opened = [each for each in found if each.phase is IncidentPhase.OPEN][:_NEWEST]
    names = {(each.metadata.namespace, each.metadata.name) for each in opened}
    requests = await _requests(client, names) if names else []
    return pages.render(
        "incidents.html",
        user,
        menu,
        here="incidents",
        problem=problem,
        incidents=[_with_repairs(each, requests, playbooks) for each in opened],
    )


def _with_repairs(
    incident: Incident, requests: Sequence[ApprovalRequest], playbooks: Sequence[Playbook]
) -> Repairable:
    place, name = incident.metadata.namespace, incident.metadata.name
    own = [outcome(each) for each in requests if incident_of(each) == (place, name)]
    fitting = [
        each for each in playbooks if each.metadata.namespace == place and fits(each, incident)
    ]
    fitting.sort(key=lambda each: each.status.trust, reverse=True)
    return Repairable(incident, own, fitting)


async def _requests(client: Client, names: set[tuple[str, str]]) -> list[ApprovalRequest]:
    """The requests for some incidents, the newest first."""

    def wanted(item: JsonObject) -> bool:
        request = read_or_none(item)
        if request is None:
            return False
        return incident_of(request) in names

    items, _ = await pages.listed(client, wanted)
    return [read(each) for each in reversed(items)]


async def _read(client: Client, plural: str, model: type[Found]) -> list[Found]:
    """The newest objects first, of all namespaces or else of the user's."""
    for namespace in (None, client.namespace):
        call = Call("GET", ObjectPath(API_VERSION, plural, namespace).url)
        try:
            items = await listing.newest(
                listing.pages(client.connection, call), lambda _: True, None
            )
        except ApiError as error:
            if error.code != HTTPStatus.FORBIDDEN:
                raise
        else:
            return list(_readable(items, model))
    return []


def _readable(items: Sequence[JsonObject], model: type[Found]) -> Sequence[Found]:
    found = []
    for each in reversed(items):
        try:
            found.append(read_as(model, each))
        except ClientError:  # Another version has written it.
            continue
    return found


async def propose(user: User, namespace: str, incident: str, form: Mapping[str, str]) -> str:
    """Propose a step of a playbook for an incident. Returns the request's key."""
    client, step = user.client.within(namespace), form.get("step", "")
    repair = Repair(form.get("playbook"), incident, int(step) if step.isdecimal() else None)
    proposal = await propose_once(client, await repair_body(client, repair, {}))
    return read(proposal.item).key
