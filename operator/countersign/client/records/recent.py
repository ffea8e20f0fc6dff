"""Reads recent requests without reading the old ones, of which there can be thousands.

The API server cannot sort, and a field selector cannot compare times. So finished requests are
listed one day at a time, by ``status.completedOn``.
"""

from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import pairwise
from typing import Any

from countersign.api.approval_request_status import COMPLETED_ON, WITHOUT_COMMANDS
from countersign.client.api import Client, in_phases
from countersign.client.records.history import Latest
from countersign.client.transport.gather import gather
from countersign.cluster.connection import Call, count
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed, part
from countersign.schema.resources import API_VERSION, PLURAL

RECENT_DAYS = 7
"""A request is recent while it is open, and for this many days after the day it finished."""
_FEW = 500
"""So many requests are fewer bytes in one list than some days of them are in several, because the
API server compresses only large responses."""
_DAYS_READ = (0, 1, 2, 4, 8, 16, 32)
"""How many days ``add_latest`` has read after each round trip."""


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
    query = (("fieldSelector", _completed_except_on(_days(client))), ("limit", str(number)))
    url = ObjectPath(API_VERSION, PLURAL, namespace).url
    old = await client.connection.request(Call("GET", url, query=query))
    if part(old, "metadata").get("continue"):
        return found  # These are the first ones by name, not the newest.
    return Recent(_newest([*found.items, *filter(wanted, listed(old, "items"))], number), False)


async def add_latest(client: Client, namespace: str | None, latest: Latest[Any]) -> None:
    """Add the requests of a namespace or of all (None), until no older one can be among them."""
    phases = in_phases(latest.selection.phases)

    async def add(fields: str = "") -> None:
        await latest.add(client.pages(namespace, phases, fields))

    if latest.limit is None or await _has_few(client, namespace):
        return await add()
    await add(f"{COMPLETED_ON}=")  # First, so that a request that finishes meanwhile is not missed.
    days = _days(client, _DAYS_READ[-1])
    for start, end in pairwise(_DAYS_READ):
        await gather(*(add(f"{COMPLETED_ON}={day}") for day in days[start:end]))
        # Every request that has not been read has ended before these days.
        if latest.start.date() >= days[end - 1]:
            return None
        # Each list makes the API server look at all requests, so do not search long for a rare one.
        expected = len(latest.found) * len(days) / end
        if end > RECENT_DAYS and expected < latest.limit:
            break
    return await add(_completed_except_on(days[:end]))


async def _has_few(client: Client, namespace: str | None) -> bool:
    number = await count(client.connection, ObjectPath(API_VERSION, PLURAL, namespace))
    return number is not None and number <= _FEW


def merged(client: Client, lists: Collection[Recent], number: int) -> Recent:
    """The newest ``number`` requests of several namespaces."""
    items = _newest((*each.items for each in lists), number)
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


def _completed_except_on(days: Iterable[date]) -> str:
    return ",".join(f"{COMPLETED_ON}!={each}" for each in ("", *days))


def _days(client: Client, number: int = RECENT_DAYS + 1) -> list[date]:
    """The latest days in UTC, by default the recent ones, today first."""
    today = client.now().date()
    return [today - timedelta(days=each) for each in range(number)]


def _newest(items: Iterable[JsonObject], number: int) -> list[JsonObject]:
    """Return the ``number`` newest requests, newest first. Of duplicates, the last one counts."""
    unique = {(each["metadata"]["name"], each["metadata"]["namespace"]): each for each in items}
    order = sorted(unique, key=lambda key: (_created(unique[key]), key), reverse=True)
    return [unique[key] for key in order[:number]]


def _created(item: JsonObject) -> str:
    return str(item["metadata"]["creationTimestamp"])
