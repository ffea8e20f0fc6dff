"""The command ``changes``."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Annotated, Literal

import typer

from countersign.cli.plugin.formats import write_json
from countersign.cli.plugin.options import ClusterOptions, command, period
from countersign.cli.plugin.output.lines import Line, columns, line
from countersign.cli.plugin.output.screen import Screen
from countersign.client.times import age
lazy from countersign.client.protection.direct_changes import DirectChange, find_direct_changes
lazy from countersign.cluster.interface import JsonObject

_FIELDS = 3
"""The fields that are shown of each change, without ``-o wide``."""
_WIDTH = 80
_LIMITS = (
    "This list comes from managedFields. It cannot show deleted objects, removed fields, exec "
    "sessions, or changes that were overwritten later. AGE is a program's last change to the "
    "object, not to each field; scaling records no time. Programs choose their own names. For "
    "user names you need the API server's audit log (docs/guides/audit.md)."
)


@command
async def changes(
    where: ClusterOptions,
    since: Annotated[
        str | None,
        typer.Option(
            metavar="AGE", help="Omit changes older than this, for example 12h, 7d or 2026-10-01."
        ),
    ] = None,
    ignore: Annotated[
        list[str] | None,
        typer.Option(
            metavar="PROGRAM", help="Omit changes by this field manager. May be repeated."
        ),
    ] = None,
    output: Annotated[
        Literal["wide", "json"] | None,
        typer.Option(
            "--output",
            "-o",
            help="Output format. Both list all objects and all changed fields.",
            show_choices=True,
        ),
    ] = None,
) -> None:
    """List the changes that were made without a request.

    \b
      kubectl countersign changes -n shop --since 7d
      kubectl countersign changes -n shop --ignore argocd-controller

    Shows which program last wrote which fields of each object, from managedFields. Deletions and
    overwritten changes are not recorded there, and user names are only in the API server's audit
    log. This command only reads, and the namespace does not have to be protected.
    """
    screen = Screen()
    async with where.connect() as client:
        found = await find_direct_changes(client, client.namespace)
        namespace, now = client.namespace, client.now()
    start, _ = period(since, None, now)
    shown = [
        each
        for each in found.changes
        if each.program not in (ignore or ()) and (each.time is None or each.time >= start)
    ]
    folded = [each for each in shown if each.is_setup] if output is None else []
    shown = [each for each in shown if each not in folded]
    if output == "json":
        write_json(screen, {"changes": [*map(_as_json, shown)], "unread": found.unread})
    elif shown:
        screen.print_lines(_table(shown, now, None if output == "wide" else _FIELDS))
    elif not folded:
        limit = ", among the kinds that you can list" if found.unread else ""
        screen.info(f"No direct changes found in namespace {namespace}{limit}.")
    if folded:
        programs = ", ".join(sorted({each.program for each in folded}))
        screen.info(
            f"Not shown: {len(folded)} of Countersign's own service accounts, roles and bindings, "
            f"set up by {programs} (-o wide)."
        )
    if found.unread:
        screen.info(("! ", "bold red"), f"Could not list: {', '.join(found.unread)}.")
    if output != "json":
        screen.info((_LIMITS, "dim"))


def _table(found: Sequence[DirectChange], now: datetime, limit: int | None) -> Iterator[Line]:
    rows = [
        [each.object, each.program, age(each.time, now) if each.time else "unknown"]
        for each in found
    ]
    names = ("OBJECT", "PROGRAM", "AGE")
    room = _WIDTH - sum(3 + max(len(row[at]) for row in (names, *rows)) for at in (1, 2))
    for row in rows:
        if limit and len(row[0]) > room:  # It gets its own line, and does not widen the others.
            row[0] = ""
    heading, *lines = columns([[(each, "bold") for each in names], *rows])
    yield heading
    for change, cells, text in zip(found, rows, lines, strict=True):
        if not cells[0]:
            yield line(change.object)
        yield text
        fields = change.fields[:limit]
        yield from (line((f"  {each}", "dim")) for each in fields)
        if more := len(change.fields) - len(fields):
            yield line((f"  and {more} more (-o wide)", "dim"))


def _as_json(change: DirectChange) -> JsonObject:
    time = change.time.strftime("%Y-%m-%dT%H:%M:%SZ") if change.time else None
    return {
        "object": change.object,
        "program": change.program,
        "time": time,
        "fields": change.fields,
    }
