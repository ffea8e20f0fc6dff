"""Reads long lists page by page, and finds a name that does not exist in other places."""

from collections.abc import AsyncIterator, Callable, Coroutine, Iterable
from difflib import get_close_matches
from itertools import islice
from typing import Any

from countersign.client.errors import NotFoundError
from countersign.client.transport.gather import gather
from countersign.cluster import connection as api
from countersign.cluster.connection import METADATA_ONLY, Call, Connection
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed, part
from countersign.errors import ApiError
from countersign.schema.resources import API_VERSION, INCIDENT_PLURAL, PLAYBOOK_PLURAL, PLURAL
from countersign.text.suggestions import connection_options, in_cluster, suggested

METADATA_OF_ONE = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"
_LIMIT = (("limit", "500"),)
"""The most objects in a response, as kubectl requests them."""
_SUGGESTIONS = 3


async def pages(
    connection: Connection, call: Call, *, managed_fields: bool = False
) -> AsyncIterator[list[JsonObject]]:
    """The objects that a call lists, without ``managedFields`` unless they are asked for."""
    async for page in api.pages(connection, call):
        items = listed(page, "items")
        for item in items if not managed_fields else ():  # Saves a quarter of the memory.
            item["metadata"].pop("managedFields", None)
        yield items


async def newest(
    found: AsyncIterator[list[JsonObject]],
    wanted: Callable[[JsonObject], bool],
    number: int | None,
    order: Callable[[JsonObject], Any] | None = None,
    matches: Callable[[JsonObject], bool] = lambda _: True,
) -> list[JsonObject]:
    """The newest of the wanted objects, oldest first, or the last ones in another order.

    ``wanted`` sees every object. ``matches`` is a further, slow condition, which is spared the
    objects that newer ones displace. Memory never holds more than the result and one page.
    """
    kept: list[JsonObject] = []
    async for page in found:
        known = set(map(id, kept))
        candidates = sorted([*kept, *filter(wanted, page)], key=order or _created)
        matching = (item for item in reversed(candidates) if id(item) in known or matches(item))
        kept = [*islice(matching, number or None)][::-1]
    return kept


def awaits_users(item: JsonObject) -> bool:
    """Whether a request is Pending, or has finished and waits for its review."""
    status = part(item, "status")
    return status.get("phase", "Pending") == "Pending" or has_open_review(item)


def has_open_review(item: JsonObject) -> bool:
    return part(item, "status", "review").get("state") == "Open"


def oldest_first(lists: Iterable[list[JsonObject]]) -> list[JsonObject]:
    """Merge several lists of objects into one, sorted by creation time."""
    return sorted((*items for items in lists), key=_created)


def _created(item: JsonObject) -> tuple[str, str]:
    metadata = item.get("metadata") or {}
    return str(metadata.get("creationTimestamp")), str(metadata.get("name"))


# --- Names ----------------------------------------------------------------------------------------


async def names(connection: Connection, plural: str, namespace: str) -> list[str]:
    """The names of all objects of a kind in a namespace, oldest first."""
    url = ObjectPath(API_VERSION, plural, namespace).url
    call = Call("GET", url, accept=METADATA_ONLY)
    found = await newest(pages(connection, call), lambda _: True, None)
    return [str(each["metadata"]["name"]) for each in found]


async def no_such_request(connection: Connection, namespace: str, name: str) -> NotFoundError:
    """An error that suggests the same name in other namespaces or similar ones in this one."""
    same, others, incidents, playbooks = await gather(
        _if_allowed(_namespaces_with(connection, name)),
        *(
            _if_allowed(names(connection, each, namespace))
            for each in (PLURAL, INCIDENT_PLURAL, PLAYBOOK_PLURAL)
        ),
    )
    if same:
        places = [f"{each}/{name}" for each in same[:_SUGGESTIONS]]
        advice = f"Did you mean {' or '.join(places)}?"
    elif (other := name.lower()) in (*incidents, *playbooks):
        kind = "incident" if other in incidents else "playbook"
        command = f"kubectl describe {kind} {other} -n {namespace}{connection_options.get()}"
        advice = f"To see the {kind}: {command}."
    elif similar := get_close_matches(name, others, _SUGGESTIONS):
        advice = f"Did you mean {' or '.join(similar)}?"
    else:
        advice = f"To list requests: {suggested('list -A')}."
    where = f"namespace {namespace}{in_cluster()}"
    return NotFoundError(f"There is no request {name} in {where}. {advice}")


async def _namespaces_with(connection: Connection, name: str) -> list[str]:
    """The namespaces with a request of this name."""
    query = (*_LIMIT, ("fieldSelector", f"metadata.name={name}"))
    url = ObjectPath(API_VERSION, PLURAL, None).url
    answer = await connection.request(Call("GET", url, query=query, accept=METADATA_ONLY))
    return [str(each["metadata"]["namespace"]) for each in answer.get("items") or []]


async def _if_allowed(names: Coroutine[Any, Any, list[str]]) -> list[str]:
    try:
        return await names
    except ApiError:
        return []
