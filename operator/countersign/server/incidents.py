"""The open incidents: their alerts, the requests for them, and the playbooks that fit."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import aclosing
from dataclasses import dataclass, replace
from datetime import UTC, date

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import OPEN_INCIDENTS, Incident
from countersign.api.playbook import Playbook
from countersign.client.namespaces import read_permitted
from countersign.client.playbooks import Repair, fits, incident_of, repair_body
from countersign.client.proposals import propose_once
from countersign.client.records import recent
from countersign.client.transport import listing
from countersign.client.transport.decoding import read, read_or_none, readable
from countersign.client.transport.gather import gather
from countersign.cluster import connection
from countersign.cluster.connection import Call, selecting
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed, part
from countersign.incidents.firing_label import FIRING
from countersign.schema.resources import (
    API_VERSION,
    INCIDENT_PLURAL,
    PLAYBOOK_PLURAL,
)
from countersign.server import pages
from countersign.server.entries import Entry, entry_of
from countersign.server.pages import User

_NEWEST = 50
"""The most incidents on the page."""
_MOST_READ = 500
"""A list of open incidents is not continued beyond this number. They stay open until repaired."""
_MOST_REQUESTS = 200
"""The most requests on the page."""


@dataclass(frozen=True)
class Repairable:
    """An open incident with what has been proposed for it, and the playbooks that fit it."""

    incident: Incident
    requests: Sequence[Entry]
    playbooks: Sequence[Playbook]
    may_have_older_requests: bool


@dataclass(frozen=True)
class _Open:
    """Open incidents, oldest first. ``is_cut`` is whether there may be others."""

    items: list[JsonObject]
    is_cut: bool


async def incidents(user: User, problem: str = "") -> str:
    """The page of the newest open incidents. ``problem`` explains why nothing was proposed."""
    menu, found, playbooks = await gather(pages.menu(user), _open(user), _playbooks(user))
    shown = readable(Incident, reversed(found.items[-_NEWEST:]))
    requests = await _requests(user, shown) if shown else []
    return pages.render(
        "incidents.html",
        user,
        menu,
        here="incidents",
        problem=problem,
        may_propose_in=await user.may_propose_in({each.metadata.namespace for each in shown}),
        incidents=[_with_repairs(user, each, requests, playbooks) for each in shown],
        total=len(found.items) if len(found.items) > _NEWEST else len(shown),
        is_cut=found.is_cut,
    )


def _with_repairs(
    user: User,
    incident: Incident,
    requests: Sequence[ApprovalRequest],
    playbooks: Sequence[Playbook],
) -> Repairable:
    place, name = incident.metadata.namespace, incident.metadata.name
    own = [entry_of(each) for each in requests if incident_of(each) == (place, name)]
    fitting = [
        each for each in playbooks if each.metadata.namespace == place and fits(each, incident)
    ]
    fitting.sort(key=lambda each: each.status.trust, reverse=True)
    is_old = not recent.is_recent(user.client, _opened_on(incident))
    return Repairable(incident, own, fitting, is_old or len(requests) == _MOST_REQUESTS)


def _opened_on(incident: Incident) -> date:
    return incident.metadata.creation_timestamp.astimezone(UTC).date()


async def _open(user: User) -> _Open:
    """The open incidents that the user may list."""

    async def read_in(namespace: str | None) -> _Open:
        call = selecting(ObjectPath(API_VERSION, INCIDENT_PLURAL, namespace).url, OPEN_INCIDENTS)
        first = await _first_open(user, call)
        if not first.is_cut:
            return first
        # The API server sorts by name, so the incident that is going on now may be among the rest.
        query = (*call.query, ("labelSelector", FIRING))
        firing = await _first_open(user, replace(call, query=query))
        unique = {_key(each): each for each in (*first.items, *firing.items)}
        return _Open([*unique.values()], is_cut=True)

    permitted = await read_permitted(user.client, read_in, user.permissions, INCIDENT_PLURAL)
    lists = permitted.results.values()
    items = listing.oldest_first(each.items for each in lists)
    return _Open(items, any(each.is_cut for each in lists))


async def _first_open(user: User, call: Call) -> _Open:
    items: list[JsonObject] = []
    async with aclosing(connection.pages(user.client.connection, call)) as answers:
        async for answer in answers:
            items += listed(answer, "items")
            if len(items) >= _MOST_READ and part(answer, "metadata").get("continue"):
                return _Open(items, is_cut=True)
    return _Open(items, is_cut=False)


def _key(item: JsonObject) -> tuple[str, str]:
    return item["metadata"]["namespace"], item["metadata"]["name"]


async def _requests(user: User, shown: Sequence[Incident]) -> list[ApprovalRequest]:
    """The recent requests for some incidents, the newest first.

    No selector can find them, because a request can name its incident in its description.
    """
    names = {(each.metadata.namespace, each.metadata.name) for each in shown}
    first_day = min(map(_opened_on, shown))

    def wanted(item: JsonObject) -> bool:
        request = read_or_none(item)
        return request is not None and incident_of(request) in names

    async def read_in(namespace: str | None) -> list[JsonObject]:
        return await recent.changes_since(user.client, namespace, wanted, _MOST_REQUESTS, first_day)

    permitted = await read_permitted(user.client, read_in, user.permissions)
    newest = listing.oldest_first(permitted.results.values())[-_MOST_REQUESTS:]
    return [read(each) for each in reversed(newest)]


async def _playbooks(user: User) -> list[Playbook]:
    """The playbooks that the user may list, the newest first."""

    async def read_in(namespace: str | None) -> list[JsonObject]:
        call = Call("GET", ObjectPath(API_VERSION, PLAYBOOK_PLURAL, namespace).url)
        return [item async for page in listing.pages(user.client.connection, call) for item in page]

    permitted = await read_permitted(user.client, read_in, user.permissions, PLAYBOOK_PLURAL)
    return readable(Playbook, reversed(listing.oldest_first(permitted.results.values())))


async def propose(user: User, namespace: str, incident: str, form: Mapping[str, str]) -> str:
    """Propose a step of a playbook for an incident. Returns the request's key."""
    client, step = user.client.within(namespace), form.get("step", "")
    repair = Repair(form.get("playbook"), incident, int(step) if step.isdecimal() else None)
    proposal = await propose_once(client, await repair_body(client, repair, {}))
    return read(proposal.item).key
