"""The list of all requests, and the same as a file for auditors."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime, timedelta
from urllib.parse import urlencode

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import ENDED, MOVING, Phase
from countersign.api.status import ApprovalMode
from countersign.client.errors import ClientError
from countersign.client.namespaces import NONE_READABLE, read_permitted
from countersign.client.records import audit, recent
from countersign.client.records.archive_report import read_report
from countersign.client.records.text_search import mentions
from countersign.client.transport.decoding import is_listed_command, read_or_none
from countersign.client.transport.gather import gather
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.server import pages
from countersign.server.entries import entry_of
from countersign.server.pages import User
from countersign.view.approvals import actor
from countersign.view.summary import is_cancelled

_CANCELLED, _DRY_RUNS = "cancelled", "dry-runs"
_BREAK_GLASS, _OWN = "break-glass", "own"
OUTCOMES: dict[str, tuple[Phase, ...]] = {
    "waiting": (Phase.PENDING,),
    "running": MOVING,
    "succeeded": (Phase.SUCCEEDED,),
    "failed": (Phase.FAILED,),
    "denied": (Phase.DENIED,),
    "expired": (Phase.EXPIRED,),
    _CANCELLED: (Phase.CANCELLED, Phase.FAILED),
    _DRY_RUNS: (Phase.SUCCEEDED, Phase.FAILED),
}
DAYS = ("1", "7", "30", "90")
_PER_PAGE, _MOST_PAGES = 50, 20
"""Older requests are found by filters: all newer ones are in memory while they are looked for."""
_MOST_CHOICES = 12
"""Namespaces and users that a page offers as filters; others can be searched for."""


@dataclass(frozen=True)
class Filter:
    """Which requests are wanted; an empty text stands for all."""

    q: str = ""
    namespace: str = ""
    person: str = ""
    outcome: str = ""
    days: str = ""
    approval: str = ""
    """``break-glass``, or ``own`` for those of them that their requester has approved alone."""
    older: str = ""
    """Any value reads old requests too, as every other field does."""

    @classmethod
    def read(cls, query: Mapping[str, str]) -> Filter:
        """Read the query of a URL. Raises ``ClientError`` if a value is unknown."""
        # Others may have been added by a mail program.
        found = cls(**{name: query[name] for name in cls.__dataclass_fields__ if name in query})
        if found.outcome and found.outcome not in OUTCOMES:
            raise ClientError(f"Unknown outcome. Valid outcomes: {', '.join(OUTCOMES)}.")
        if found.approval not in ("", _BREAK_GLASS, _OWN):
            raise ClientError(f"approval must be {_BREAK_GLASS} or {_OWN}.")
        if found.days and not re.fullmatch("[0-9]{1,4}", found.days):
            raise ClientError("days must be a number.")
        return found

    def link(self, **changes: str) -> str:
        """The query of a URL for this filter, with changes."""
        chosen = vars(replace(self, **{k: v for k, v in changes.items() if k != "page"}))
        extra = {"page": changes["page"]} if "page" in changes else {}
        return "?" + urlencode({name: each for name, each in {**chosen, **extra}.items() if each})

    @property
    def phases(self) -> tuple[str, ...]:
        return tuple(map(str, OUTCOMES.get(self.outcome, ())))

    @property
    def ended_phases(self) -> list[str]:
        """The wanted phases that an export can contain."""
        return [str(each) for each in ENDED if not self.outcome or each in OUTCOMES[self.outcome]]

    def start(self, now: datetime) -> datetime:
        """The earliest time at which a wanted request was created."""
        return (
            now - timedelta(days=int(self.days)) if self.days else datetime.min.replace(tzinfo=UTC)
        )

    def wants(self, item: JsonObject, now: datetime) -> bool:
        """Whether a request is wanted. The API server has already looked at its phase."""
        if not self.may_want(item, now):
            return False
        if not self.q and self.outcome != _CANCELLED:
            return True
        request = read_or_none(item)
        return request is not None and self.wants_parsed(request)

    def may_want(self, item: JsonObject, now: datetime) -> bool:
        """Whether a request meets the conditions for which it need not be parsed."""
        metadata, spec = item["metadata"], item["spec"]
        if self.namespace not in ("", metadata["namespace"]):
            return False
        if self.outcome == _DRY_RUNS and not spec.get("dryRun"):
            return False
        if self.person and self.person not in _people(item):
            return False
        approval = part(item, "status", "approval")
        is_emergency = approval.get("mode") == ApprovalMode.BREAK_GLASS
        if not {_BREAK_GLASS: is_emergency, _OWN: approval.get("ownRequest")}.get(self.approval, 1):
            return False
        return datetime.fromisoformat(metadata["creationTimestamp"]) >= self.start(now)

    def wants_parsed(self, request: ApprovalRequest) -> bool:
        """Whether a request meets the conditions for which it has to be parsed, which is slow."""
        if self.outcome == _CANCELLED and not is_cancelled(request):
            return False
        return not self.q or mentions(request, self.q)


def _people(item: JsonObject) -> list[str]:
    """Return the requester of a request, and everyone who has approved or denied it."""
    signers = (each.get("signer", "") for each in item["spec"].get("signatures") or ())
    return [item["spec"].get("requestedBy", ""), *signers]


@dataclass
class _Choices:
    """The namespaces and users that are in the list."""

    namespaces: set[str] = field(default_factory=set)
    people: set[str] = field(default_factory=set)

    def add(self, item: JsonObject) -> None:
        self.namespaces.add(item["metadata"]["namespace"])
        self.people.update(_people(item))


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
    """A page of the wanted requests, the running and then the newest first. The first is 1.

    Listed commands would hide the changes, so only a search or a filter by user shows them. Dry
    runs appear only in a search, and under their own filter.
    """
    now, choices = datetime.now(UTC), _Choices()
    number = min(number, _MOST_PAGES)
    most = number * _PER_PAGE + 1

    def wanted(item: JsonObject) -> bool:
        choices.add(item)
        if item["spec"].get("dryRun") and not (chosen.q or chosen.outcome == _DRY_RUNS):
            return False
        is_sought = chosen.q or chosen.person or not is_listed_command(item)
        return bool(is_sought) and chosen.wants(item, now)

    async def read(namespace: str | None) -> recent.Recent:
        if chosen == Filter() and number == 1:
            return await recent.newest(user.client, namespace, wanted, most)
        items = await user.client.requests(namespace, wanted, phases=chosen.phases, newest=most)
        return recent.Recent(items[::-1], is_cut=False)

    menu, permitted, archived = await gather(
        pages.menu(user),
        read_permitted(user.client, read, user.permissions),
        _archived(user, chosen.start(now)),
    )
    result = recent.merged(user.client, permitted.results.values(), most)
    newest = result.items
    shown = newest[(number - 1) * _PER_PAGE : number * _PER_PAGE]
    found = sorted(filter(None, map(read_or_none, shown)), key=lambda own: own.phase not in MOVING)
    return pages.render(
        "history.html",
        user,
        menu,
        here="requests",
        chosen=chosen,
        rows=list(map(entry_of, found)),
        readable=permitted.namespaces,
        namespaces=_offered(choices.namespaces, chosen.namespace),
        people={each: actor(each, "").short for each in _offered(choices.people, chosen.person)},
        outcomes=list(OUTCOMES),
        periods=DAYS,
        approvals=(_BREAK_GLASS, _OWN),
        number=number,
        has_more=len(newest) > number * _PER_PAGE and number < _MOST_PAGES and not result.is_cut,
        only_days=recent.RECENT_DAYS if result.is_cut else 0,
        is_last=number == _MOST_PAGES,
        archived=archived,
    )


def _offered(names: set[str], chosen: str) -> list[str]:
    return sorted({*sorted(names)[:_MOST_CHOICES], chosen} - {""})


async def spreadsheet(user: User, chosen: Filter) -> Spreadsheet:
    """The wanted requests that have ended as CSV, with a UTF-8 byte order mark for Excel."""
    now = datetime.now(UTC)
    if not chosen.ended_phases:
        raise ClientError("The export contains only finished requests.")
    cluster = await audit.cluster_name(user.client)
    rows: list[list[str]] = []
    unreadable: list[str] = []

    def add(item: JsonObject) -> bool:
        """Keep the row, and not the request, which takes ten times as much memory."""
        if not chosen.may_want(item, now):
            return False
        if (request := read_or_none(item)) is None:
            unreadable.append(item["metadata"]["uid"])
        elif chosen.wants_parsed(request):
            rows.append(audit.row(request, cluster))
        return False

    if not (await pages.listed(user, add, phases=chosen.ended_phases)).results:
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
