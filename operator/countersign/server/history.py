"""The list of all requests, and the same as a file for auditors."""

import csv
import io
from dataclasses import dataclass, field
from datetime import UTC, date, datetime

from countersign.api.phase import MOVING
from countersign.client.errors import ClientError
from countersign.client.namespaces import NONE_READABLE, indexed_namespaces, read_permitted
from countersign.client.records import audit, recent
from countersign.client.records.archive_report import read_report
from countersign.client.transport.decoding import read_or_none
from countersign.client.transport.gather import gather
from countersign.client.transport.listing import oldest_first
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.server import pages
from countersign.server.entries import entry_of
from countersign.server.filters import APPROVALS, DAYS, OUTCOMES, Filter, people, short_name
from countersign.server.pages import User

_PER_PAGE, _MOST_PAGES = 50, 20
"""Older requests are found by filters: all newer ones are in memory while they are looked for."""


@dataclass
class _Choices:
    """The namespaces and users that the filters suggest. Any other one can be typed."""

    namespaces: set[str] = field(default_factory=set)
    people: set[str] = field(default_factory=set)

    def add(self, item: JsonObject) -> None:
        self.namespaces.add(item["metadata"]["namespace"])
        self.people.update(people(item))


@dataclass(frozen=True)
class Archived:
    """The last days on which listed commands and other requests ended that have left the cluster.

    The server acts only as its user, so it cannot read them from the archive.
    """

    commands_until: date | None
    others_until: date | None

    @property
    def is_missing(self) -> bool:
        return bool(self.commands_until or self.others_until)


@dataclass(frozen=True)
class Spreadsheet:
    """A CSV file. Its name shows whether it lacks requests, because its rows cannot."""

    name: str
    text: str


async def _archived(user: User, start: datetime) -> Archived | None:
    """What a list from ``start`` on can lack; None if the user cannot find out."""
    if (report := await read_report(user.client.connection)) is None:
        return None
    gaps = await report.gaps(None, start)
    commands = (each.commands_until.date() for each in gaps if each.commands_until)
    others = (each.others_until.date() for each in gaps if each.others_until)
    return Archived(max(commands, default=None), max(others, default=None))


async def history(user: User, chosen: Filter, number: int = 1) -> str:
    """A page of the wanted requests, the running and then the newest first. The first is 1."""
    now, choices = datetime.now(UTC), _Choices()
    number = min(number, _MOST_PAGES)
    most = number * _PER_PAGE + 1

    running: dict[str, JsonObject] = {}

    def wanted(item: JsonObject) -> bool:
        """Set running requests aside, so that no number of newer ones displaces them."""
        choices.add(item)
        running.pop(item["metadata"]["uid"], None)  # It can be read twice if it ends meanwhile.
        if not chosen.may_want(item, now):
            return False
        is_running = part(item, "status").get("phase") in MOVING
        if is_running and matches(item):
            running[item["metadata"]["uid"]] = item
        return not is_running

    def matches(item: JsonObject) -> bool:
        return not chosen.needs_parsing or bool((own := read_or_none(item)) and chosen.wants(own))

    async def read(namespace: str | None) -> recent.Recent:
        if chosen == Filter() and number == 1:
            return await recent.newest(user.client, namespace, wanted, most)
        items = await user.client.requests(
            namespace, wanted, phases=chosen.phases, newest=most, matches=matches
        )
        return recent.Recent(items[::-1], is_cut=False)

    menu, permitted, archived, indexed = await gather(
        pages.menu(user),
        read_permitted(user.client, read, user.permissions),
        _archived(user, chosen.start(now)),
        indexed_namespaces(user.client),
    )
    # The index also has the namespaces of other teams.
    namespaces = permitted.namespaces if permitted.namespaces is not None else indexed or ()
    result = recent.merged(user.client, permitted.results.values(), most)
    newest = [*reversed(oldest_first([list(running.values())])), *result.items]
    shown = newest[(number - 1) * _PER_PAGE : number * _PER_PAGE]
    found = filter(None, map(read_or_none, shown))
    return pages.render(
        "history.html",
        user,
        menu,
        here="requests",
        chosen=chosen,
        rows=list(map(entry_of, found)),
        readable=permitted.namespaces,
        namespaces=sorted({*choices.namespaces, *namespaces}),
        people=sorted({short_name(each) for each in choices.people if each}),
        outcomes=list(OUTCOMES),
        periods=DAYS,
        approvals=APPROVALS,
        number=number,
        has_more=len(newest) > number * _PER_PAGE and number < _MOST_PAGES and not result.is_cut,
        only_days=recent.RECENT_DAYS if result.is_cut else 0,
        is_last=number == _MOST_PAGES and len(newest) > number * _PER_PAGE,
        archived=archived,
    )


async def spreadsheet(user: User, chosen: Filter) -> Spreadsheet:
    """The rows of all pages of a list as CSV, with a UTF-8 byte order mark for Excel."""
    now = datetime.now(UTC)
    cluster = await audit.cluster_name(user.client)
    rows: list[list[str]] = []
    unreadable: list[str] = []

    def add(item: JsonObject) -> bool:
        """Keep the row, and not the request, which takes ten times as much memory."""
        if not chosen.may_want(item, now):
            return False
        if (request := read_or_none(item)) is None:
            unreadable.append(item["metadata"]["uid"])
        elif chosen.wants(request):
            rows.append(audit.row(request, cluster))
        return False

    if not (await pages.listed(user, add, phases=chosen.phases)).results:
        raise ClientError(NONE_READABLE)
    rows.sort(key=lambda cells: cells[0], reverse=True)  # When it was proposed.
    file = io.StringIO(newline="")
    file.write("\ufeff")
    csv.writer(file, quoting=csv.QUOTE_ALL).writerows([audit.COLUMNS, *rows])
    archived = await _archived(user, chosen.start(now))  # Last, in case the archive is running.
    if unreadable or (archived and archived.is_missing):
        return Spreadsheet("requests-incomplete.csv", file.getvalue())
    return Spreadsheet(
        "requests.csv" if archived else "requests-maybe-incomplete.csv", file.getvalue()
    )
