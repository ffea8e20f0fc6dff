"""The command ``history``."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Annotated, Any, Literal

import typer

from countersign.api.phase import ENDED
from countersign.cli.plugin import formats
from countersign.cli.plugin.exits import Exit
from countersign.cli.plugin.options import (
    ClusterOptions,
    Format,
    NamespaceScope,
    OutputOptions,
    Phases,
    command,
    period,
)
from countersign.cli.plugin.output.history import history_table
from countersign.cli.plugin.output.lines import phase
from countersign.cli.plugin.output.screen import Screen
from countersign.cli.plugin.output.tables import chosen_phases, mention_covered, place
from countersign.client.errors import UnreachableError
from countersign.client.times import timestamp
from countersign.cluster.interface import JsonObject
from countersign.stores.archive import CLUSTER
from countersign.text.suggestions import cluster_name
lazy from countersign.api.approval_request import ApprovalRequest
lazy from countersign.cli.plugin.output.details import event_lines
lazy from countersign.client.api import Client
lazy from countersign.client.knowledge import archived
lazy from countersign.client.namespaces import read_scope
lazy from countersign.client.records import audit
lazy from countersign.client.records.archive_report import ArchiveReport, Removed, read_report
lazy from countersign.client.records.history import Latest, Selection
lazy from countersign.client.records.recent import add_latest
lazy from countersign.client.records.unlisted import compare_with_knowledge_base
lazy from countersign.client.transport.decoding import read
lazy from countersign.parsing.kinds import is_built_in

_NAMED = 5
"""The most executions without a request that are named."""


@dataclass(frozen=True)
class HistoryFilters:
    """Options that select past requests."""

    target: Annotated[
        str | None,
        typer.Argument(
            metavar="TARGET", help="Show only requests for this object, for example deployment/web."
        ),
    ] = None
    mine: Annotated[bool, typer.Option("--mine", help="Show only requests that you proposed.")] = (
        False
    )
    phase: Phases = None
    commands: Annotated[
        bool,
        typer.Option(
            "--commands", help="Include commands that a policy lists. With -o csv, they always are."
        ),
    ] = False
    dry_runs: Annotated[
        bool,
        typer.Option(
            "--dry-runs", help="Include dry runs. In output for programs, they always are."
        ),
    ] = False
    since: Annotated[
        str | None,
        typer.Option(
            metavar="WHEN",
            help="Show only requests that ended within this time (12h, 7d, 1w), or on or "
            "after this UTC date (2026-10-01).",
        ),
    ] = None
    until: Annotated[
        str | None,
        typer.Option(
            metavar="WHEN",
            help="Show only requests that ended at least this long ago, or on or before "
            "this UTC date.",
        ),
    ] = None
    archive: Annotated[
        Path | None,
        typer.Option(
            metavar="FILE", help="Also read this file, written by countersign archive --to."
        ),
    ] = None
    limit: Annotated[
        int,
        typer.Option(
            min=1,
            metavar="N",
            help="Maximum number of requests. With -o csv, there is no limit unless you set one.",
        ),
    ] = 20

    @property
    def dated(self) -> bool:
        """Whether ``--since`` or ``--until`` is given."""
        return self.since is not None or self.until is not None


@dataclass(frozen=True)
class HistoryOutput:
    """The option for the output format, which can also be a table for auditors."""

    output: Annotated[
        Literal[Format, "csv"] | None,
        typer.Option(
            "--output",
            "-o",
            help="Output format. Use csv for an audit export (docs/guides/audit.md).",
            show_choices=True,
        ),
    ] = None


@command
async def history(
    choice: HistoryFilters,
    scope: NamespaceScope,
    where: ClusterOptions,
    output: HistoryOutput,
    invocation: typer.Context,
    *,
    timeline: Annotated[
        bool, typer.Option("--timeline", help="Show the timeline of each request.")
    ] = False,
) -> None:
    """List finished requests, newest first.

    \b
      kubectl countersign history deployment/web --since 1w
      kubectl countersign history -A --since 2026-10-01 -o csv > quarter.csv

    Shows each change, its requester, its approvers and its outcome. Archived requests are included
    if COUNTERSIGN_STORE_URL is set to their database, or --archive names their file. If archived or
    discarded requests can be missing, the command reports that, and with -o csv it exits with
    status 1. Changes made without Countersign are not listed; see kubectl countersign changes.

    Without a cluster-wide role, -A lists the namespaces that you can read.

    HEALTH shows whether the request's workloads and checks worked, and CHANGE whether its change
    was in place, when the operator last looked. Besides the phase, the PHASE column can show:

    \b
      rolled back          the request failed and rolled back all its changes
      partly rolled back   some changes were kept, or cannot be rolled back
      rollback failed      a step of the rollback failed
      change kept          the request failed, but its change helped, or a user stopped it
      kept early           an approver ended the observation with --keep
      reverted             the change was later reverted without a request
      overwritten          a later approved request changed the same values
      undone               another request undid the change
      URL failing          the request succeeded, but a URL of its policy did not answer
      did not help         a later check found that the change did not help
      planned only         the request was a dry run
    """
    screen = Screen()
    if output.output == "csv":
        source = invocation.get_parameter_source("limit")
        limit = choice.limit if source and source.name == "COMMANDLINE" else None
        rows = await _find(choice, scope, where, limit, as_rows=True)
        if rows.missing:  # The gap would not be visible in the file.
            raise UnreachableError(rows.missing)
        screen.spreadsheet([audit.COLUMNS, *rows.found])
        _mention_limits_of_export(screen, rows, dated=choice.dated)
        if rows.gaps or rows.gaps is None:
            raise typer.Exit(Exit.UNSUCCESSFUL)
        return
    shown = OutputOptions(output.output)
    choice = replace(choice, dry_runs=choice.dry_runs or shown.for_programs)
    items = await _find(choice, scope, where, choice.limit)
    if shown.for_programs:
        formats.write_list(screen, shown.output, items.found)
    elif not items.found:
        has_omitted = items.has_omitted_commands or items.has_omitted_dry_runs
        if not (items.unlisted or items.gaps or has_omitted):
            screen.info(nothing_ended(items.selection, dated=choice.dated))
    elif timeline:
        _show_timelines(screen, items.found)
    else:
        width = None if shown.output == "wide" else screen.width
        now, namespaces = datetime.now(UTC), scope.all_namespaces
        screen.print_lines(history_table(items.found, now, namespaces=namespaces, width=width))
    _mention_others(screen, items)


async def _find(
    choice: HistoryFilters,
    scope: NamespaceScope,
    where: ClusterOptions,
    limit: int | None,
    *,
    as_rows: bool = False,
) -> Latest[Any]:
    """The latest requests as JSON, or as rows of the table for auditors."""
    phases = chosen_phases(choice.phase, ENDED)
    start, end = period(choice.since, choice.until, datetime.now(UTC))
    async with where.connect() as client:
        selection = Selection(
            phases=phases,
            start=start,
            end=end,
            namespace=None if scope.all_namespaces else client.namespace,
            requester=(await client.who()).name if choice.mine else None,
            target=choice.target,
            with_listed_commands=choice.commands or as_rows,
            with_dry_runs=choice.dry_runs or as_rows,
        )
        latest = Latest(selection, await _audit_row(client) if as_rows else _item, limit)
        latest.covered = await read_scope(
            client,
            selection.namespace,
            lambda name: add_latest(client, name, latest),
            Screen().info,
        )
        # In this order, a request that is archived meanwhile is found at least once.
        report = await read_report(client.connection)
        try:
            latest.gaps = await _add_archive(latest, choice.archive, report)
        except UnreachableError as error:
            if choice.archive is not None:
                raise
            latest.missing = str(error)
        else:
            await _add_database_to_file(latest, choice.archive, report)
            await compare_with_knowledge_base(client, latest)
    return latest


async def _add_archive(
    latest: Latest[Any], file: Path | None, report: ArchiveReport | None
) -> list[Removed] | None:
    """Add the requests of a file, or else of the database. Returns what that archive lacks."""
    selection = latest.selection
    async with archived(file) as archive:
        if archive is not None:
            for namespace in latest.covered:
                pages = archive.pages(namespace, latest.start, selection.end)
                await latest.add(pages, archived=True)
        if report is None:
            return None
        return await report.gaps(
            archive,
            latest.start,
            selection.end,
            with_listed_commands=selection.with_listed_commands,
        )


async def _add_database_to_file(
    latest: Latest[Any], file: Path | None, report: ArchiveReport | None
) -> None:
    """Also read the database if a file lacks requests, as after a change of the archive's place."""
    if file is not None and latest.gaps:
        lacking = await _add_archive(latest, None, report) or ()
        latest.gaps = [each for each in latest.gaps if each in lacking]


def _item(item: JsonObject, *_: object) -> JsonObject:
    return item


async def _audit_row(client: Client) -> Callable[[JsonObject, ApprovalRequest, bool], Any]:
    here = await audit.cluster_name(client)
    # An archive can be that of another cluster, so a request without a name there gets none.
    return lambda item, request, archived: audit.row(
        request, str(item.get(CLUSTER) or "") if archived else here
    )


def _mention_limits_of_export(screen: Screen, rows: Latest[Any], *, dated: bool) -> None:
    if not (rows.found or rows.unlisted or rows.gaps):
        screen.info(nothing_ended(rows.selection, dated=dated))
    elif rows.selection.namespace:
        screen.info(f"Showing namespace {rows.selection.namespace}. Use -A for all namespaces.")
    _mention_others(screen, rows)
    if rows.gaps is None:
        screen.info(
            "It is unknown whether archived requests are missing, because you cannot read the "
            "archive's report. That requires the role countersign-namespace-reader."
        )
    if rows.not_compared:
        screen.info(f"Not checked for deleted requests: {rows.not_compared}")


def _gap(removed: Removed) -> str:
    """Describe requests that are missing, and how to include them."""
    kinds = {"requests": removed.others_until, "listed commands": removed.commands_until}
    what = " and ".join(
        f"{kind} that ended until {timestamp(until)}" for kind, until in kinds.items() if until
    )
    if removed.place is None:
        return f"This list may be incomplete: {what} were discarded without a copy."
    return (
        f"This list may be incomplete: {what} were archived to {removed.place}. To include them, "
        "add --archive with a current copy of a file, or set COUNTERSIGN_STORE_URL for a database."
    )


def _mention_others(screen: Screen, latest: Latest[Any]) -> None:
    mention_covered(latest.selection.namespace, latest.covered)
    if latest.has_more:
        screen.info(f"Showing the latest {latest.limit}. Use --limit to see more.")
    if latest.has_omitted_commands:
        screen.info("Commands that a policy lists are not shown. Use --commands to see them.")
    if latest.has_omitted_dry_runs:
        screen.info("Dry runs are not shown. Use --dry-runs to see them.")
    if latest.missing:
        screen.info(f"Archived requests are not included: {latest.missing}")
    if others := sorted(latest.archived_from - {cluster_name()}) if cluster_name() else ():
        screen.info(f"This list includes requests that were archived from {', '.join(others)}.")
    for each in latest.gaps or ():
        screen.info(_gap(each))
    if names := latest.unlisted:
        more = f" and {len(names) - _NAMED} more" if len(names) > _NAMED else ""
        screen.info(
            "Executions that only the knowledge base has, because their requests were deleted or "
            f"are in another archive: {', '.join(names[:_NAMED])}{more}. To read about them, use "
            "kubectl countersign search."
        )
    if latest.unreadable:
        screen.info(
            f"Requests omitted because this version cannot read them: {latest.unreadable}. Use "
            "the plugin version that matches the operator."
        )


def _show_timelines(screen: Screen, items: Iterable[JsonObject]) -> None:
    for number, request in enumerate(map(read, items)):
        if number:
            screen.print()
        screen.print((request.key, "bold"), "  ", phase(request))
        screen.print_lines(event_lines(request.status.timeline))


def nothing_ended(selection: Selection, *, dated: bool = False) -> str:
    """Return the message for an empty history. ``dated`` is whether a period was given."""
    target = selection.target or ""
    about = f" about {target}" if target else ""
    when = "in this period" if dated else "yet"
    advice = " Use -A for all namespaces." if selection.namespace else ""
    if dated:
        advice += " To include archived requests, set COUNTERSIGN_STORE_URL or add --archive FILE."
    kind = target.rpartition("/")[0]
    if kind and not is_built_in(kind):
        advice = f" {kind} is not a built-in Kubernetes kind; check its spelling."
    return f"No request{about} has ended {when}{place(selection.namespace)}.{advice}"
