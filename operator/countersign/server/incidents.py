"""Incidents: their alerts, the requests for them, and the playbooks that fit."""

from collections.abc import Mapping, Sequence
from contextlib import aclosing
from dataclasses import dataclass, replace
from datetime import UTC, date

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import OPEN_INCIDENTS, Disposition, Incident, IncidentPhase
from countersign.api.playbook import Playbook, PlaybookState
from countersign.client import playbooks, proposals
from countersign.client.namespaces import read_permitted
from countersign.client.permitted import PermittedReader
from countersign.client.playbooks import fits, incident_of
from countersign.client.proposals import find_same
from countersign.client.records import recent
from countersign.client.transport import listing
from countersign.client.transport.decoding import read, read_or_none, readable
from countersign.client.transport.gather import gather
from countersign.cluster import connection
from countersign.cluster.connection import Call, selecting
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed, part
from countersign.incidents.firing_label import FIRING
from countersign.schema.resources import API_VERSION, INCIDENT_PLURAL, PLAYBOOK_PLURAL, PLURAL
from countersign.server import pages
from countersign.server.entries import Entry, entry_of
from countersign.server.pages import RejectedFormError, Rejection, User
from countersign.server.repairs import Repair, repairs_of
from countersign.server.words import page_text

_NEWEST = 50
"""The most incidents on the page."""
_MOST_READ = 500
"""A list of open incidents is not continued beyond this number. They stay open until repaired."""
_MOST_REQUESTS = 200
"""The most requests on the page."""


@dataclass(frozen=True)
class Shown:
    """An incident with what has been proposed for it, and its playbooks.

    Those of an open incident are the ones that fit. Otherwise, it has used or taught them.
    """

    incident: Incident
    requests: Sequence[Entry]
    playbooks: Sequence[tuple[Playbook, Sequence[Repair]]]
    may_have_older_requests: bool


@dataclass(frozen=True)
class _Found:
    """Incidents, oldest first. ``is_cut`` is whether there may be others."""

    items: list[JsonObject]
    is_cut: bool


async def incidents(
    user: User, *, are_over: bool = False, rejection: Rejection | None = None
) -> str:
    """The page of the newest incidents that are open, or else of those that are over."""
    found = await (_over(user) if are_over else _open(user))
    shown = readable(Incident, reversed(found.items[-_NEWEST:]))
    total = len(found.items) if len(found.items) > _NEWEST else len(shown)
    address = "/incidents?over" if are_over else "/incidents"
    values = {"total": total, "is_cut": found.is_cut, "rejection": rejection}
    return await _page(user, shown, address, "over" if are_over else "open", **values)


async def incident(user: User, namespace: str, name: str) -> str:
    """The page of one incident, in any phase."""
    found = await user.client.incident(namespace, name)
    return await _page(
        user, [found], f"/incidents/{namespace}/{name}", "one", total=1, is_cut=False
    )


async def _page(
    user: User, shown: Sequence[Incident], address: str, scope: str, **values: object
) -> str:
    menu, known, requests, may_propose_in = await gather(
        pages.menu(user),
        _playbooks(user),
        _requests(user, shown),
        user.may_propose_in({each.metadata.namespace for each in shown}),
    )
    return pages.render(
        "incidents.html",
        user,
        menu,
        here="incidents",
        address=address,
        scope=scope,
        may_propose_in=may_propose_in,
        incidents=[_with_repairs(user, each, requests, known) for each in shown],
        **values,
    )


def _with_repairs(
    user: User,
    incident: Incident,
    requests: Sequence[ApprovalRequest],
    known: Sequence[Playbook],
) -> Shown:
    place, name = incident.metadata.namespace, incident.metadata.name
    own = [each for each in requests if incident_of(each) == (place, name)]
    used = {each.spec.playbook for each in own}

    def belongs(playbook: Playbook) -> bool:
        if incident.phase is IncidentPhase.OPEN:
            return fits(playbook, incident)
        return playbook.metadata.name in used or name in playbook.spec.source_incidents

    fitting = [each for each in known if each.metadata.namespace == place and belongs(each)]
    fitting.sort(key=lambda each: (each.spec.state is PlaybookState.DRAFT, -each.status.trust))
    offered: dict[object, tuple[Playbook, Sequence[Repair]]] = {}
    for playbook in fitting:  # The operator learns a draft from each use of a placeholder.
        repairs = repairs_of(playbook, incident, own)
        shown = tuple(repair.shown for repair in repairs)
        is_comparable = incident.phase is IncidentPhase.OPEN and all(shown)
        offered.setdefault(shown if is_comparable else playbook.metadata.name, (playbook, repairs))
    is_old = not recent.is_recent(user.client, _opened_on(incident))
    return Shown(
        incident,
        list(map(entry_of, own)),
        list(offered.values()),
        is_old or len(requests) >= _MOST_REQUESTS,
    )


def _opened_on(incident: Incident) -> date:
    return incident.metadata.creation_timestamp.astimezone(UTC).date()


async def _open(user: User) -> _Found:
    """The open incidents that the user may list."""

    async def read_in(namespace: str | None) -> _Found:
        call = selecting(ObjectPath(API_VERSION, INCIDENT_PLURAL, namespace).url, OPEN_INCIDENTS)
        first = await _first_open(user, call)
        if not first.is_cut:
            return first
        # The API server sorts by name, so the incident that is going on now may be among the rest.
        query = (*call.query, ("labelSelector", FIRING))
        firing = await _first_open(user, replace(call, query=query))
        unique = {_key(each): each for each in (*first.items, *firing.items)}
        return _Found([*unique.values()], is_cut=True)

    permitted = await read_permitted(user.client, read_in, user.permissions, INCIDENT_PLURAL)
    lists = permitted.results.values()
    items = listing.oldest_first(each.items for each in lists)
    return _Found(items, any(each.is_cut for each in lists))


async def _over(user: User) -> _Found:
    """The newest incidents that are resolved or closed. Memory never holds more than those."""

    def is_over(item: JsonObject) -> bool:
        return part(item, "status").get("phase") not in (None, IncidentPhase.OPEN)

    async def read_in(namespace: str | None) -> list[JsonObject]:
        call = Call("GET", ObjectPath(API_VERSION, INCIDENT_PLURAL, namespace).url)
        return await listing.newest(
            listing.pages(user.client.connection, call), is_over, _NEWEST + 1
        )

    permitted = await read_permitted(user.client, read_in, user.permissions, INCIDENT_PLURAL)
    return _Found(listing.oldest_first(permitted.results.values()), is_cut=False)


async def _first_open(user: User, call: Call) -> _Found:
    items: list[JsonObject] = []
    async with aclosing(connection.pages(user.client.connection, call)) as answers:
        async for answer in answers:
            items += listed(answer, "items")
            if len(items) >= _MOST_READ and part(answer, "metadata").get("continue"):
                return _Found(items, is_cut=True)
    return _Found(items, is_cut=False)


def _key(item: JsonObject) -> tuple[str, str]:
    return item["metadata"]["namespace"], item["metadata"]["name"]


async def _requests(user: User, shown: Sequence[Incident]) -> list[ApprovalRequest]:
    """The recent requests for some incidents and their successful repairs, the newest first.

    No selector can find them, because a request can name its incident in its description.
    """
    if not shown:
        return []
    names = {(each.metadata.namespace, each.metadata.name) for each in shown}
    first_day = min(map(_opened_on, shown))

    def wanted(item: JsonObject) -> bool:
        request = read_or_none(item)
        return request is not None and incident_of(request) in names

    async def read_in(namespace: str | None) -> list[JsonObject]:
        return await recent.changes_since(user.client, namespace, wanted, _MOST_REQUESTS, first_day)

    permitted = await read_permitted(user.client, read_in, user.permissions)
    newest = listing.oldest_first(permitted.results.values())[-_MOST_REQUESTS:]
    known = {item["metadata"]["uid"] for item in newest}
    older = await gather(
        *(
            _repair(user, each, done)
            for each in shown
            for done in each.status.dispositions[-1:]
            if done.uid not in known
        )
    )
    return [*(read(each) for each in reversed(newest)), *filter(None, older)]


async def _repair(user: User, incident: Incident, done: Disposition) -> ApprovalRequest | None:
    """Read the request that has repaired an incident; None if it is gone or the user may not."""
    namespace = done.namespace or incident.metadata.namespace
    path = ObjectPath(API_VERSION, PLURAL, namespace, done.request)
    found = read_or_none(await PermittedReader(user.client).get(path) or {})
    return found if found and found.metadata.uid == done.uid else None


async def _playbooks(user: User) -> list[Playbook]:
    """The playbooks that the user may list, the newest first."""

    async def read_in(namespace: str | None) -> list[JsonObject]:
        call = Call("GET", ObjectPath(API_VERSION, PLAYBOOK_PLURAL, namespace).url)
        return [*page async for page in listing.pages(user.client.connection, call)]

    permitted = await read_permitted(user.client, read_in, user.permissions, PLAYBOOK_PLURAL)
    return readable(Playbook, reversed(listing.oldest_first(permitted.results.values())))


async def propose(user: User, namespace: str, name: str, form: Mapping[str, str]) -> str:
    """Propose what a playbook's button has shown, unless it is proposed. Returns the request."""
    client, step = user.client.within(namespace), form.get("step", "")
    chosen = playbooks.Repair(
        form.get("playbook", ""), name, int(step) if step.isdecimal() else None
    )
    playbook, incident = await gather(
        client.playbook(namespace, chosen.playbook or "-"), client.incident(namespace, name)
    )
    is_offered = incident.phase is IncidentPhase.OPEN and fits(playbook, incident)
    repairs = repairs_of(playbook, incident, ()) if is_offered else ()
    offered = (own for own in repairs if (own.step, own.shown) == (chosen.step, form.get("shown")))
    if (repair := next(offered, None)) is None:
        raise RejectedFormError(
            page_text("Nothing was proposed, because the incident or its playbook has changed.")
        )
    body = await playbooks.repair_body(client, replace(chosen, alert=repair.alert), {})
    if same := await find_same(client, body):
        return same.key
    return read(await proposals.propose(client, body)).key
