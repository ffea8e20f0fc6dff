"""The open incidents: their alerts, the requests for them, and the playbooks that fit."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident, IncidentPhase
from countersign.api.playbook import Playbook
from countersign.client.api import gather, read, read_or_none
from countersign.client.namespaces import read_permitted
from countersign.client.playbooks import Repair, fits, incident_of, repair_body
from countersign.client.proposals import propose_once
from countersign.client.transport import listing
from countersign.client.transport.decoding import Found, readable
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.schema.resources import (
    API_VERSION,
    INCIDENT_PLURAL,
    PLAYBOOK_PLURAL,
)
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
    """The page of all open incidents. ``problem`` explains why nothing was proposed."""
    menu, found, playbooks = await gather(
        pages.menu(user),
        _read(user, INCIDENT_PLURAL, Incident),
        _read(user, PLAYBOOK_PLURAL, Playbook),
    )
    opened = [each for each in found if each.phase is IncidentPhase.OPEN][:_NEWEST]
    names = {(each.metadata.namespace, each.metadata.name) for each in opened}
    requests = await _requests(user, names) if names else []
    namespaces = {namespace for namespace, _ in names}
    return pages.render(
        "incidents.html",
        user,
        menu,
        here="incidents",
        problem=problem,
        may_propose_in=await user.may_propose_in(namespaces),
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


async def _requests(user: User, names: set[tuple[str, str]]) -> list[ApprovalRequest]:
    """The requests for some incidents, the newest first."""

    def wanted(item: JsonObject) -> bool:
        request = read_or_none(item)
        if request is None:
            return False
        return incident_of(request) in names

    permitted = await pages.listed(user, wanted)
    return [read(each) for each in reversed(listing.oldest_first(permitted.results.values()))]


async def _read(user: User, plural: str, model: type[Found]) -> list[Found]:
    """The objects that the user may list, the newest first."""

    async def read_in(namespace: str | None) -> list[JsonObject]:
        call = Call("GET", ObjectPath(API_VERSION, plural, namespace).url)
        return [item async for page in listing.pages(user.client.connection, call) for item in page]

    permitted = await read_permitted(user.client, read_in, user.permissions, plural)
    return readable(model, reversed(listing.oldest_first(permitted.results.values())))


async def propose(user: User, namespace: str, incident: str, form: Mapping[str, str]) -> str:
    """Propose a step of a playbook for an incident. Returns the request's key."""
    client, step = user.client.within(namespace), form.get("step", "")
    repair = Repair(form.get("playbook"), incident, int(step) if step.isdecimal() else None)
    proposal = await propose_once(client, await repair_body(client, repair, {}))
    return read(proposal.item).key
