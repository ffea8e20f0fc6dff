"""The command ``search``, also for ``countersign search``."""

import asyncio
import os
from collections.abc import AsyncIterator, Sequence
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import Annotated, Literal

import typer

from countersign.cli.plugin import formats
from countersign.cli.plugin.exits import Exit
from countersign.cli.plugin.names import TIMEOUT
from countersign.cli.plugin.options import (
    ClusterName,
    ClusterOptions,
    Context,
    Kubeconfig,
    OperatorNamespace,
    age_limit,
    command,
)
from countersign.cli.plugin.output.lines import Line, Row, Span, columns, headed_columns, line
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError, NotFoundError
from countersign.client.times import age, timestamp
from countersign.errors import CountersignError
lazy from countersign.cli.plugin.output.details import timeline
lazy from countersign.client import knowledge
lazy from countersign.client.api import Client
lazy from countersign.client.knowledge import DATABASE
lazy from countersign.stores.records import LISTED_COMMAND, KnowledgeEntry
lazy from countersign.stores.search import Query
lazy from countersign.stores.store import Store

EntryFormat = Literal["table", "wide", "json"]
_MAX_SEARCHED = 1000
"""The most entries that are searched for an abbreviated ID."""
_MIN_ID = 4
_ID_LENGTHS = (8, 13, 36)
"""Lengths to which IDs, which are UUIDs, may be abbreviated."""
_COLUMNS = ("ID", "AGE", "OUTCOME", "NAMESPACE", "TITLE")
_WIDE_COLUMNS = ("ID", "AGE", "OUTCOME", "NAMESPACE", "REQUEST", "CATEGORY", "INCIDENT", "TITLE")
_OUTCOMES: dict[str, Span] = {"success": ("success", "green"), "failure": ("failure", "red")}


def _categories(context: typer.Context, incomplete: str) -> list[str]:
    """Suggest the categories of the newest entries."""

    async def categories() -> set[str]:
        names = ("operator_namespace", "context", "kubeconfig")
        given = {name: context.params[name] for name in names if context.params.get(name)}
        async with knowledge_store(StoreLocation(**given)) as store, asyncio.timeout(TIMEOUT):
            return {each.category for each in await store.latest(200)}

    try:
        return sorted(each for each in asyncio.run(categories()) if each.startswith(incomplete))
    except CountersignError, TimeoutError:
        return []


@dataclass(frozen=True)
class SearchOptions:
    """Options for what to search, and how to show it."""

    text: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="TEXT",
            help="Search terms, in English or Chinese. Omit them to list all entries.",
        ),
    ] = None
    tag: Annotated[
        list[str] | None,
        typer.Option(metavar="TAG", help="Show only entries with this tag. May be repeated."),
    ] = None
    category: Annotated[
        str | None,
        typer.Option(
            metavar="CATEGORY",
            help="Show only entries in this alert category.",
            autocompletion=_categories,
        ),
    ] = None
    outcome: Annotated[
        Literal["success", "failure"] | None,
        typer.Option(help="Show only entries with this outcome."),
    ] = None
    namespace: Annotated[
        str | None,
        typer.Option(
            "--namespace",
            "-n",
            metavar="NAMESPACE",
            help="Search only this namespace. Defaults to all namespaces.",
        ),
    ] = None
    since: Annotated[
        str | None,
        typer.Option(
            metavar="AGE", help="Show only entries newer than this, for example 12h or 7d."
        ),
    ] = None
    limit: Annotated[
        int, typer.Option(min=1, max=1000, metavar="N", help="Maximum number of entries.")
    ] = 20
    show: Annotated[
        str | None,
        typer.Option(
            metavar="ID",
            help="Show one entry in full, with its request's timeline. Accepts an ID, an "
            "ID prefix, or the request as NAMESPACE/NAME.",
        ),
    ] = None
    output: Annotated[
        EntryFormat,
        typer.Option("--output", "-o", help="Output format.", show_choices=True),
    ] = "table"


@dataclass(frozen=True)
class StoreLocation:
    """Options for where the knowledge base is."""

    operator_namespace: OperatorNamespace = "countersign-system"
    all_namespaces: Annotated[
        bool,
        typer.Option(
            "--all-namespaces", "-A", help="Search all namespaces. This is the default without -n."
        ),
    ] = False
    context: Context = None
    kubeconfig: Kubeconfig = None
    cluster_name: ClusterName = None


@command
async def search(wanted: SearchOptions, source: StoreLocation) -> None:
    """Search the knowledge base for past changes and their outcomes.

    An entry must match at least one term. The best match comes first. Exits with status 1 if
    nothing is found.

    \b
      kubectl countersign search OOM checkout --outcome success
      kubectl countersign search 記憶體不足 --since 30d
      kubectl countersign search --show 3f2a9c1e

    Commands that a policy lists are found only with --tag listed_command.

    Reads the operator's ConfigMaps, or the database in COUNTERSIGN_STORE_URL if that is set.
    """
    async with knowledge_store(source) as store:
        await answer(Screen(), store, wanted)


def knowledge_store(source: StoreLocation) -> AbstractAsyncContextManager[Store]:
    """Open the database that the environment names, or else the operator's ConfigMaps."""
    if source.cluster_name is not None and os.environ.get(knowledge.DATABASE):
        raise ClientError(
            f"--cluster-name cannot choose a database. Remove it, or unset {knowledge.DATABASE}."
        )
    where = ClusterOptions(
        None, source.context, source.kubeconfig, cluster_name=source.cluster_name
    )

    @asynccontextmanager
    async def connect() -> AsyncIterator[Client]:
        async with (await where.located()).connect() as client:
            yield client

    return knowledge.knowledge_store(connect, source.operator_namespace)


async def answer(screen: Screen, store: Store, wanted: SearchOptions) -> None:
    """Search and show the results. Exits with status 1 if there are none."""
    if wanted.show is not None:
        if any((wanted.text, wanted.tag, wanted.category, wanted.outcome, wanted.since)):
            raise ClientError("--show cannot be combined with search terms or filters.")
        await _show(screen, store, wanted.show, wanted.output)
        return
    now = datetime.now(UTC)
    query = Query(
        text=" ".join(wanted.text or ()),
        tags=tuple(wanted.tag or ()),
        category=wanted.category,
        outcome=wanted.outcome,
        namespace=wanted.namespace,
        since=now - age_limit(wanted.since) if wanted.since else None,
        limit=wanted.limit + 1,
    )
    found = await store.search(query)
    found, more = found[: wanted.limit], len(found) > wanted.limit
    if wanted.output == "json":
        formats.write_json(screen, [each.to_json() for each in found])
    elif found:
        screen.print_lines(table(found, now, wide=wanted.output == "wide"))
    elif await store.latest(1):
        screen.info("Nothing found. To list playbooks, use kubectl get playbooks -A.")
    else:
        screen.info(
            "Nothing found: the knowledge base is empty. If the operator writes to a database, set "
            f"{DATABASE}; if it runs in another namespace, add --operator-namespace."
        )
    if more:
        screen.info(f"Showing the first {wanted.limit}. Use --limit to see more.")
    if not found:
        raise typer.Exit(Exit.UNSUCCESSFUL)


# --- One entry ------------------------------------------------------------------------------------


async def _show(screen: Screen, store: Store, name: str, form: EntryFormat) -> None:
    entry = await find_entry(store, name)
    events = await store.timeline(entry.id)
    if form == "json":
        told = [each.to_json() for each in events]
        formats.write_json(screen, {**entry.to_json(), "timeline": told})
        return
    fields = {
        "id": entry.id,
        "title": entry.title,
        "request": f"{entry.namespace}/{entry.request}",
        "cluster": entry.cluster,
        "incident": entry.related_incident,
        "category": entry.category,
        "tags": ", ".join(entry.tags),
        "written": timestamp(entry.created_at),
    }
    rows = [((name, "dim"), value) for name, value in fields.items() if value]
    screen.print_lines([*columns(rows, gap=2), line()])
    screen.markdown(entry.content)
    screen.print_lines(timeline(events))


async def find_entry(store: Store, name: str) -> KnowledgeEntry:
    """Find an entry by its ID, the beginning of its ID, or its request as NAMESPACE/NAME.

    Raises ``ClientError``. Of several entries about a request, the newest one about its execution
    is returned. That of an incident that it resolved is written later, and has no timeline.
    """
    entry = await store.get(name)
    if entry is not None:
        return entry

    def matching(entries: list[KnowledgeEntry]) -> list[KnowledgeEntry]:
        return [
            each
            for each in entries
            if name in (each.id, f"{each.namespace}/{each.request}")
            or (len(name) >= _MIN_ID and each.id.startswith(name.lower()))
        ]

    # Most entries contain their ID, so the search finds old ones too.
    found = matching(await store.search(Query(name, limit=_MAX_SEARCHED)))
    for tags in ((), (LISTED_COMMAND,)):
        found = found or matching(await store.search(Query(tags=tags, limit=_MAX_SEARCHED)))
    if not found:
        raise NotFoundError(
            f"There is no entry {name} in the knowledge base. kubectl countersign search lists the "
            "entries with their IDs."
        )
    if len(found) > 1 and "/" not in name:
        raise ClientError(f"{name} matches {len(found)} IDs. Use a longer prefix.")
    return max(found, key=lambda each: ("execution" in each.tags, each.created_at))


# --- Several entries ------------------------------------------------------------------------------


def table(entries: Sequence[KnowledgeEntry], now: datetime, *, wide: bool) -> list[Line]:
    """Format entries as a table, in which long titles are wrapped unless it is ``wide``."""
    rows: list[Row] = [
        {
            "ID": each.id if wide else short_id,
            "AGE": age(each.created_at, now),
            "OUTCOME": next((_OUTCOMES[tag] for tag in each.tags if tag in _OUTCOMES), "-"),
            "NAMESPACE": each.namespace,
            "REQUEST": each.request,
            "CATEGORY": each.category,
            "INCIDENT": each.related_incident or "-",
            "TITLE": each.title,
        }
        for each, short_id in zip(entries, short_ids(entries), strict=True)
    ]
    lines = headed_columns(_WIDE_COLUMNS if wide else _COLUMNS, rows, gap=2)
    hang = lines[0].plain.index("TITLE")
    return lines if wide else [replace(each, hang=hang) for each in lines]


def short_ids(entries: Sequence[KnowledgeEntry]) -> list[str]:
    """Abbreviate the IDs as much as possible while they are unique."""
    ids = [each.id for each in entries]
    lengths = (size for size in _ID_LENGTHS if len({each[:size] for each in ids}) == len(ids))
    length = next(lengths, None)
    return [each[:length] for each in ids]
