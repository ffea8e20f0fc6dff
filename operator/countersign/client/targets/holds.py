"""Lists holds and ends them."""

import asyncio
from collections.abc import Mapping
from dataclasses import dataclass
from http import HTTPStatus

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import COMPLETED_ON
from countersign.client.api import Client
from countersign.client.errors import ClientError
from countersign.client.transport.decoding import read, read_or_none
from countersign.client.waiting import wait_until
from countersign.cluster.connection import Call
from countersign.cluster.discovery import served
from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from countersign.cluster.kinds import BUILT_IN, Resource
from countersign.cluster.objects import listed, part
from countersign.errors import ApiError
from countersign.operations.holds.marks import HELD, holds_on
from countersign.schema.models import format_seconds
from countersign.schema.resources import GROUP

_NEVER_HELD = ("Secret", "Event", "Lease", "ControllerRevision")
_PARALLEL_LISTS = 8
_END_SECONDS = 5.0


@dataclass(frozen=True)
class HeldTarget:
    """A hold on one object. ``request`` is None if it was deleted, or is in another namespace."""

    namespace: str
    resource: str
    """``Kind/name``"""
    until: str
    request: JsonObject | None


async def holds(client: Client, namespace: str | None) -> list[JsonObject]:
    """The requests of a namespace or of all (None) that hold a change, next deadline first."""
    return requests_of(await held_targets(client, namespace))


def requests_of(targets: list[HeldTarget]) -> list[JsonObject]:
    requests = (target.request for target in targets if target.request is not None)
    return list({request["metadata"]["uid"]: request for request in requests}.values())


async def held_targets(
    client: Client, namespace: str | None, *others: str | None
) -> list[HeldTarget]:
    """List the objects on hold in some namespaces or in all (None), next deadline first.

    If the user may not list a kind, or an object is in another namespace, the hold is read from its
    request instead.
    """
    objects: list[JsonObject] = []
    kinds: dict[str | None, set[str]] = {}
    for name in (namespace, *others):
        marked, kinds[name] = await _marked(client, name)
        objects += marked
    items: list[JsonObject] = []
    for name in kinds:
        async for page in client.pages(name, f"{COMPLETED_ON}="):
            items += (item for item in page if "hold" in item["spec"])
    requests = {item["metadata"]["uid"]: item for item in items}
    targets = [
        HeldTarget(
            live["metadata"]["namespace"],
            f"{live['kind']}/{live['metadata']['name']}",
            until,
            requests.get(uid),
        )
        for live in objects
        for uid, until in holds_on(live, client.now()).items()
    ]
    for item in items:
        targets += _reported(item, kinds)
    return sorted(targets, key=lambda target: (target.until, target.namespace, target.resource))


def _reported(item: JsonObject, kinds: Mapping[str | None, set[str]]) -> list[HeldTarget]:
    """The holds of a request, except on the ``kinds`` that were listed in each namespace."""
    request = read_or_none(item)
    if request is None or not request.may_hold or (until := request.hold_until) is None:
        return []
    hold = request.status.hold
    held = {entry.step for entry in hold.objects if entry.state == "Held"} if hold else None
    started = {entry.step for entry in request.progress.steps} if request.progress else set()
    return [
        HeldTarget(t.namespace, f"{t.kind}/{t.name}", format_seconds(until), item)
        for index, step in request.holdable_steps.items()
        if index in (started if held is None else held)
        and (t := step.target).namespace
        and t.kind not in kinds.get(t.namespace, kinds.get(None, ()))
    ]


async def _marked(client: Client, namespace: str | None) -> tuple[list[JsonObject], set[str]]:
    """List the objects that have the label of a hold, and the kinds that the user could list."""
    core = (resource for resource in BUILT_IN if not resource.group)
    preferred = {(r.group, r.plural): r for r in reversed(await served(client.connection))}
    resources = [
        resource
        for resource in (*core, *preferred.values())
        if resource.namespaced and not resource.is_read_only and resource.group != GROUP
        if resource.kind not in _NEVER_HELD
    ]
    limit = asyncio.Semaphore(_PARALLEL_LISTS)

    async def labeled(resource: Resource) -> list[JsonObject] | None:
        url = ObjectPath(resource.api_version, resource.plural, namespace).url
        try:
            async with limit:
                call = Call("GET", url, query=(("labelSelector", HELD),))
                answer = await client.connection.request(call)
        except ApiError as error:
            if error.code in (None, HTTPStatus.UNAUTHORIZED):
                raise
            return None  # It is forbidden, cannot be listed, or its API is unavailable.
        return [{**live, "kind": resource.kind} for live in listed(answer, "items")]

    answers = list(zip(resources, await asyncio.gather(*map(labeled, resources)), strict=True))
    unread = {resource.kind for resource, items in answers if items is None}
    objects = [live for _, items in answers for live in items or ()]
    return objects, {resource.kind for resource in resources} - unread


async def end_hold(client: Client, name: str, uid: str | None = None) -> JsonObject:
    """Ask the operator to end the hold of a request, if it has this UID. Returns the request."""
    item = await client.get(name)
    if not read(item).may_hold:
        why = part(item, "status", "hold").get("message", "")
        raise ClientError(f"{'/'.join(client.locate(name))} holds nothing. {why}".strip())
    if item["spec"].get("holdEnded"):
        return item
    body = {"metadata": {"uid": uid or item["metadata"]["uid"]}, "spec": {"holdEnded": True}}
    return await client.patch(name, body, PatchType.MERGE)


async def after_release(client: Client, item: JsonObject) -> ApprovalRequest:
    """Wait some seconds until a hold has ended or its release has failed; return the request."""

    def is_settled(request: ApprovalRequest) -> bool:
        return not (request.may_hold and request.phase.terminal) or bool(request.hold_error)

    return await wait_until(client, read(item), is_settled, _END_SECONDS)
