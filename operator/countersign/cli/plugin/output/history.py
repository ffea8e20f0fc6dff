"""The table of ``history``."""

from collections.abc import Iterator, Sequence
from datetime import UTC, datetime, timedelta

from countersign.cli.plugin.output.lines import (
    Line,
    Row,
    headed_columns,
    indented,
    outcome_cells,
    phase,
)
from countersign.cli.plugin.output.tables import OUTCOME_COLUMNS, described, fitted, summary
from countersign.client.times import age
from countersign.cluster.interface import JsonObject
from countersign.stores.archive import ended_at
lazy from countersign.api.approval_request import ApprovalRequest
lazy from countersign.client.transport.decoding import read
lazy from countersign.view.headline import no_help
lazy from countersign.view.outcome import outcome_sentence
lazy from countersign.view.review import decision_sentence, review_sentence
lazy from countersign.view.title import net_summary

_COLUMNS = ("WHEN", "NAME", "PHASE", "REQUESTED-BY", "SIGNED-BY", "TOOK")
_PEOPLE = ("REQUESTED-BY", "SIGNED-BY")
"""Columns that become a line of their own if the terminal is too narrow."""
_AUTOMATIC = "(automatic)"
_SIGNED = {_AUTOMATIC: ", approved automatically"}
"""The text of that line if no one has approved."""


def history_table(
    items: Sequence[JsonObject], now: datetime, *, namespaces: bool, width: int | None = None
) -> list[Line]:
    """Format past requests, each with what it was to change, and why it did not succeed."""
    requests = [read(each) for each in items]
    times = [_when(ended_at(each), now) for each in items]
    rows = [{"WHEN": when, **_row(each)} for when, each in zip(times, requests, strict=True)]
    names = [*(["NAMESPACE"] if namespaces else []), *_COLUMNS, *OUTCOME_COLUMNS]
    fitting, note = fitted(names, rows, width, (*OUTCOME_COLUMNS, *_PEOPLE, "TOOK"))
    is_narrow = any(each not in fitting for each in _PEOPLE)
    lacks_outcome = any(each not in fitting for each in OUTCOME_COLUMNS)
    if is_narrow or lacks_outcome:  # These facts then get lines of their own.
        own_lines = (*_PEOPLE, *(OUTCOME_COLUMNS if lacks_outcome else ()))
        fitting, note = fitted(
            [each for each in names if each not in own_lines], rows, 0, ("TOOK",)
        )
    heading, *lines = headed_columns(fitting, rows)
    table = [heading]
    for cells, row, request in zip(lines, rows, requests, strict=True):
        table += [cells, summary(described(request))]
        table += (indented("  ", text) for text in net_summary(request))
        if lacks_outcome and (outcome := outcome_sentence(request)):
            table.append(indented("  ", outcome))
        if is_narrow or lacks_outcome:
            table.append(indented("  ", _people(request, row)))
        table += (indented("  ", text) for text in _aftermath(request))
        if emergency := f"{decision_sentence(request)} {review_sentence(request)}".strip():
            table.append(indented("  ", emergency))
    return [*table, *note]


def _people(request: ApprovalRequest, row: Row) -> str:
    """The requester and the approvers in one line, for a table that has no room for them."""
    signed = _SIGNED.get(str(row["SIGNED-BY"])) or "".join(
        f", {'approved' if entry.decision == 'Approve' else 'denied'} by {entry.signer}"
        for entry in request.spec.signatures
    )
    return f"requested by {row['REQUESTED-BY']}{signed}"


def _aftermath(request: ApprovalRequest) -> Iterator[str]:
    """Yield which requests undid this one, that it did not help, and why it did not succeed."""
    is_fully_undone = bool(request.status.undone_by)
    if request.undone_by:
        undone = "undone" if is_fully_undone else "partly undone"
        yield f"{undone} by {', '.join(request.undone_by)}"
    if not is_fully_undone and (evidence := no_help(request)):
        yield evidence
    if request.phase != "Succeeded" and request.status.message and not request.undone_by:
        yield request.status.message


def _when(moment: datetime, now: datetime) -> str:
    """Format a time as its age, or as a date in UTC if it is at least a day ago."""
    if now - moment < timedelta(days=1):
        return f"{age(moment, now)} ago"
    return f"{moment.astimezone(UTC):%Y-%m-%d}"


def _row(request: ApprovalRequest) -> Row:
    approval, result = request.status.approval, request.status.result
    signers = [
        each.signer if each.decision == "Approve" else f"{each.signer} (denied)"
        for each in request.spec.signatures
    ]
    without_signers = _AUTOMATIC if approval and approval.mode == "Automatic" else "-"
    return {
        "NAMESPACE": request.metadata.namespace,
        "NAME": request.metadata.name,
        "PHASE": phase(request),
        **outcome_cells(request),
        "REQUESTED-BY": request.spec.requested_by or "",
        "SIGNED-BY": ", ".join(signers) or without_signers,
        "TOOK": _duration(result.duration_milliseconds) if result else "-",
    }


def _duration(milliseconds: int) -> str:
    return f"{milliseconds}ms" if milliseconds < 1000 else f"{milliseconds / 1000:.1f}s"  # noqa: PLR2004 - a second
