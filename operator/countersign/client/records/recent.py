"""Reads recent requests without reading the old ones, of which there can be thousands.

The API server cannot sort, and a field selector cannot compare times. So finished requests are
listed one day at a time, by ``status.completedOn``.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass
from datetime import date, timedelta

from countersign.api.approval_request_status import COMPLETED_ON, WITHOUT_COMMANDS
from countersign.client.api import Client
from countersign.client.transport.gather import gather
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed, part
from countersign.schema.resources import API_VERSION, PLURAL

RECENT_DAYS = 7
"""A request is recent while it is open, and for this many days after the day it finished."""


@dataclass(frozen=True)
class Recent:
    """Requests, the newest first. ``is_cut`` is whether older ones may be missing."""

    items: list[JsonObject]
    is_cut: bool


async def recent(
    client: Client, namespace: str | None, wanted: Callable[[JsonObject], bool], number: int
) -> list[JsonObject]:
    """Up to ``number`` wanted recent requests of a namespace or of all (None), the newest first."""
    return (await _recent(client, namespace, wanted, number, in_parallel=True)).items


async def changes_since(
    client: Client,
    namespace: str | None,
    wanted: Callable[[JsonObject], bool],
    number: int,
    first_day: date,
) -> list[JsonObject]:
    """Like ``recent``, without listed commands and requests that finished before a day."""
    kept: list[JsonObject] = []
    for day in ("", *(each for each in _days(client) if each >= first_day)):
        fields = f"{COMPLETED_ON}={day}"
        async for page in client.pages(namespace, fields, WITHOUT_COMMANDS):
            kept = _newest([*kept, *filter(wanted, page)], number)
    return kept


def is_recent(client: Client, day: date) -> bool:
    """Whether the requests that finished on a day, in UTC, are recent."""
    return day >= _days(client)[-1]


async def newest(
    client: Client, namespace: str | None, wanted: Callable[[JsonObject], bool], number: int
) -> Recent:
    """Like ``recent``, but with the old requests if there are at most ``number`` of them."""
    found = await _recent(client, namespace, wanted, number, in_parallel=False)
    if not found.is_cut:
        return found
    others = ",".join(f"{COMPLETED_ON}!={each}" for each in ("", *_days(client)))
    query = (("fieldSelector", others), ("limit", str(number)))
    url = ObjectPath(API_VERSION, PLURAL, namespace).url
    old = await client.connection.request(Call("GET", url, query=query))
    if part(old, "metadata").get("continue"):
        return found  # These are the first ones by name, not the newest.
    return Recent(_newest([*found.items, *filter(wanted, listed(old, "items"))], number), False)


def merged(client: Client, lists: Collection[Recent], number: int) -> Recent:
    """The newest ``number`` requests of several namespaces."""
    items = _newest((item for each in lists for item in each.items), number)
    # What a list has left out was created before the recent days, so newer requests hide the gap.
    is_full = len(items) == number and _created(items[-1]) >= _days(client)[-1].isoformat()
    return Recent(items, is_cut=any(each.is_cut for each in lists) and not is_full)


async def _recent(
    client: Client,
    namespace: str | None,
    wanted: Callable[[JsonObject], bool],
    number: int,
    *,
    in_parallel: bool,
) -> Recent:
    """Collect the ``number`` newest wanted requests that are open or were completed recently.

    With ``in_parallel``, all days are read at once, which is faster if few requests match.
    Otherwise, they are read one by one until enough requests are found.
    """
    kept: list[JsonObject] = []

    async def add(day: date | str) -> None:
        async for page in client.pages(namespace, f"{COMPLETED_ON}={day}"):
            kept[:] = _newest([*kept, *filter(wanted, page)], number)

    await add("")  # First, so that a request that finishes meanwhile is not missed.
    for days in [_days(client)] if in_parallel else [[day] for day in _days(client)]:
        await gather(*map(add, days))
        # Every request that has not been read was created before these days.
        if len(kept) == number and _created(kept[-1]) >= days[-1].isoformat():
            return Recent(kept, is_cut=False)
    return Recent(kept, is_cut=True)


def _days(client: Client) -> list[date]:
    """The recent days in UTC, today first."""
    today = client.now().date()
    return [today - timedelta(days=each) for each in range(RECENT_DAYS + 1)]


def _newest(items: Iterable[JsonObject], number: int) -> list[JsonObject]:
    """Return the ``number`` newest requests, newest first. Of duplicates, the last one counts."""
    unique = {(each["metadata"]["name"], each["metadata"]["namespace"]): each for each in items}
    order = sorted(unique, key=lambda key: (_created(unique[key]), key), reverse=True)
    return [unique[key] for key in order[:number]]


def _created(item: JsonObject) -> str:
    return str(item["metadata"]["creationTimestamp"])
