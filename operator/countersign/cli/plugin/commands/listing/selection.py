"""Selects the requests of ``list`` in one cluster, and prints them."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Annotated

import typer

from countersign.cli.plugin import formats
from countersign.cli.plugin.options import NamespaceScope, OutputOptions, Phases
from countersign.cli.plugin.output.screen import Screen
from countersign.cli.plugin.output.tables import (
    COLUMNS,
    OUTCOME_COLUMNS,
    WIDE_COLUMNS,
    Table,
    phase_of,
)
from countersign.client.transport.listing import has_open_review
from countersign.cluster.interface import JsonObject
lazy from countersign.client.api import Client
lazy from countersign.client.inbox import Urgency, inbox_of, with_obstacles
lazy from countersign.client.namespaces import read_scope
lazy from countersign.client.person import Person
lazy from countersign.client.transport.decoding import read_or_none


@dataclass(frozen=True)
class ListFilters:
    """Options that select requests."""

    mine: Annotated[bool, typer.Option("--mine", help="Show only requests that you proposed.")] = (
        False
    )
    to_sign: Annotated[
        bool,
        typer.Option(
            "--to-sign", help="Show only requests that are waiting for your approval or review."
        ),
    ] = False
    phase: Phases = None


@dataclass(frozen=True)
class Listed:
    """The matching requests of a namespace, and the version from which to watch it."""

    items: list[JsonObject]
    version: str


@dataclass(frozen=True)
class ListSelection:
    """Selects requests. ``me`` is the user, if the options ask for what is theirs."""

    client: Client
    choice: ListFilters
    phases: Collection[str]
    me: Person | None
    obstacles: dict[str, str] = field(default_factory=dict)
    """Why requests of the inbox can no longer run, by their UIDs, as of the last ``ranked``."""

    @classmethod
    async def of(
        cls, client: Client, choice: ListFilters, phases: Collection[str]
    ) -> ListSelection:
        me = await client.who() if choice.mine or choice.to_sign else None
        return cls(client, choice, phases, me)

    def matches(self, item: JsonObject) -> bool:
        mine = self.me is not None and item["spec"].get("requestedBy") == self.me.name
        is_listed = phase_of(item) in self.phases or (self.has_reviews and has_open_review(item))
        return is_listed and (mine or not self.choice.mine)

    @property
    def has_reviews(self) -> bool:
        """Whether finished requests are selected too, while their review is open."""
        return self.choice.to_sign and not self.choice.phase

    async def read(
        self, namespace: str | None, *, watch: bool, warn: Callable[[str], None] | None = None
    ) -> Mapping[str | None, Listed]:
        """The list of a namespace or of all (None), or else one for each that the user can read.

        ``warn`` gets the reason if readable namespaces may be missing. By default, it is printed.
        """

        async def read_in(name: str | None) -> Listed:
            version = await self.client.version(name) if watch else ""
            if self.has_reviews:
                return Listed(await self.client.awaiting_users(name, self.matches), version)
            return Listed(
                await self.client.requests(name, self.matches, phases=self.phases), version
            )

        return await read_scope(self.client, namespace, read_in, warn or Screen().info)

    async def to_show(self, items: list[JsonObject]) -> list[JsonObject]:
        """The matching requests; with --to-sign, those of the user's inbox, in its order."""
        return [item for _, item in await self.ranked(items)]

    async def ranked(self, items: list[JsonObject]) -> list[tuple[Urgency | None, JsonObject]]:
        """The requests of ``to_show``, each with its urgency if they are an inbox."""
        if self.me is None or not self.choice.to_sign:
            return [(None, item) for item in items]
        parsed = [(request, item) for item in items if (request := read_or_none(item))]
        by_key = {request.key: item for request, item in parsed}
        requests = (request for request, _ in parsed)
        inbox = await with_obstacles(self.client, await inbox_of(self.client, requests, self.me))
        self.obstacles.clear()
        self.obstacles.update(inbox.obstacles)
        return [(inbox.urgency(request), by_key[request.key]) for request in inbox.requests]


def nothing_found(choice: ListFilters) -> str:
    if choice.to_sign:
        return "No requests are waiting for your approval"
    return "No matching requests found" if choice.mine or choice.phase else "No open requests found"


class ListView:
    """Prints requests as a table or, for programs, as objects."""

    def __init__(
        self,
        choice: ListFilters,
        scope: NamespaceScope,
        output: OutputOptions,
        *,
        watch: bool = False,
        all_clusters: bool = False,
    ) -> None:
        self._screen, self._output, self._watch = Screen(), output, watch
        self.is_inbox = choice.to_sign and not output.for_programs
        wide = output.output == "wide"
        columns = [each for each in COLUMNS if each != "APPROVERS" or not choice.to_sign]
        self._table = Table(
            [
                *(["CLUSTER"] if all_clusters else []),
                *(["NAMESPACE"] if scope.all_namespaces else []),
                *columns,
                *(WIDE_COLUMNS if wide else []),
                *([] if choice.to_sign else OUTCOME_COLUMNS),
            ],
            None if wide else self._screen.width,
            is_inbox=self.is_inbox,
        )

    def show(self, items: Sequence[JsonObject], obstacles: Mapping[str, str]) -> None:
        if not self._output.for_programs:
            self._screen.print_lines(self._table.add(items, datetime.now(UTC), obstacles))
        elif not self._watch:
            formats.write_list(self._screen, self._output.output, items)
        else:
            for each in items:
                if self._output.output == "yaml":
                    self._screen.document("---")
                formats.write(self._screen, self._output.output, [each])

    def hint(self, *texts: str) -> None:
        for each in texts if not self._output.for_programs else ():
            self._screen.info(each)
