"""Finds past requests, the latest first."""

from collections.abc import AsyncIterator, Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.client.records.archive_report import Removed
from countersign.client.transport.decoding import is_listed_command, read_or_none
from countersign.cluster.interface import JsonObject
from countersign.parsing.kinds import may_name_kind
from countersign.stores.archive import CLUSTER, ended_at


@dataclass(frozen=True)
class Selection:
    """Which requests are wanted. ``start`` and ``end`` are about when they ended."""

    phases: Collection[str]
    start: datetime
    end: datetime
    namespace: str | None = None
    """None for all."""
    requester: str | None = None
    target: str | None = None
    """An object such as ``deploy/web``, or ``web`` of any kind."""
    with_listed_commands: bool = True
    with_dry_runs: bool = True

    def may_have(self, item: JsonObject) -> bool:
        """Whether a request is wanted, as far as that is known without its model."""
        return (
            (item.get("status") or {}).get("phase") in self.phases
            and self.namespace in (None, item["metadata"]["namespace"])
            and self.requester in (None, item["spec"].get("requestedBy"))
            and self.start <= ended_at(item) <= self.end
        )

    def has(self, request: ApprovalRequest) -> bool:
        steps = request.status.plan.steps if request.status.plan else ()
        return self.is_about((each.target.kind, each.target.name) for each in steps)

    def is_about(self, objects: Iterable[tuple[str, str]]) -> bool:
        """Whether one of these kinds and names is the wanted target, if there is one."""
        if self.target is None:
            return True
        word, _, wanted = self.target.rpartition("/")
        return any(
            name == wanted and (not word or may_name_kind(word, kind)) for kind, name in objects
        )


@dataclass
class Latest[Kept]:
    """Collects the latest of the wanted requests, at most ``limit``.

    Memory never holds more than what ``keep`` makes of these, one page, and the UIDs of all.
    """

    selection: Selection
    keep: Callable[[JsonObject, ApprovalRequest, bool], Kept]
    """Its last argument is whether the request comes from an archive."""
    limit: int | None
    covered: Collection[str | None] = ()
    """The namespaces that were read. None stands for all."""
    unreadable: int = 0
    """How many requests this version cannot read."""
    missing: str = ""
    """Why there are no archived requests, if that is an error."""
    gaps: list[Removed] | None = field(default_factory=list)
    """What was removed from the cluster and is in no archive that was read; None if unknown."""
    archived_from: set[str] = field(default_factory=set)
    """The names of the clusters of the archived requests that were found."""
    unlisted: list[str] = field(default_factory=list)
    """``namespace/name`` of the executions that only the knowledge base has, the latest first."""
    not_compared: str = ""
    """Why these are not known, if the knowledge base cannot be read."""
    has_omitted_commands: bool = False
    """Whether listed commands were left out."""
    has_omitted_dry_runs: bool = False
    seen: set[str] = field(default_factory=set)
    """The UIDs of all requests that were read, wanted or not."""
    _found: dict[str, tuple[datetime, str, int, Kept]] = field(default_factory=dict)
    """By UID, because a request can be in the cluster and in the archive."""

    async def add(self, pages: AsyncIterator[list[JsonObject]], *, archived: bool = False) -> None:
        async for page in pages:
            self._add_page(page, archived=archived)

    def _add_page(self, page: Sequence[JsonObject], *, archived: bool) -> None:
        self.seen.update(item["metadata"]["uid"] for item in page)
        # The latest come first, so that those which they displace need no model.
        for item in sorted(filter(self.selection.may_have, page), key=ended_at, reverse=True):
            if item["spec"].get("dryRun") and not self.selection.with_dry_runs:
                self.has_omitted_dry_runs = True
            elif is_listed_command(item) and not self.selection.with_listed_commands:
                self.has_omitted_commands = True
            elif ended_at(item) >= self.start:
                self._add(item, archived=archived)
        if self.limit is not None:
            self._found = dict(self._sorted()[: self.limit + 1])

    def _add(self, item: JsonObject, *, archived: bool) -> None:
        request = read_or_none(item)
        if request is None:
            self.unreadable += 1
            return
        uid, version = request.metadata.uid, request.metadata.version
        known = self._found.get(uid)
        if self.selection.has(request) and (known is None or known[2] < version):
            if archived and item.get(CLUSTER):
                self.archived_from.add(str(item[CLUSTER]))
            kept = self.keep(item, request, archived)
            self._found[uid] = (ended_at(item), request.key, version, kept)

    def _sorted(self) -> list[tuple[str, tuple[datetime, str, int, Kept]]]:
        return sorted(self._found.items(), key=lambda each: each[1][:2], reverse=True)

    @property
    def start(self) -> datetime:
        """The earliest end time that can still get a request into the result."""
        if self.limit is None or len(self._found) <= self.limit:
            return self.selection.start
        return min(ended for ended, *_ in self._found.values())

    @property
    def found(self) -> list[Kept]:
        """What was collected for each request, newest first and up to the limit."""
        return [kept for _, (*_, kept) in self._sorted()[: self.limit]]

    @property
    def has_more(self) -> bool:
        """Whether more requests were found than the limit allows."""
        return self.limit is not None and len(self._found) > self.limit
