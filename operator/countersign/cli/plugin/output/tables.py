"""Tables of requests that fit the terminal.

That of ``list`` is made of JSON, because the models are slow to import.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from datetime import datetime

lazy from rich.cells import cell_len

from countersign.cli.plugin.output.lines import (
    PHASES,
    RISKS,
    Line,
    Row,
    headed_columns,
    indented,
    line,
    outcome_cells,
    phase,
)
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError
from countersign.client.times import age
from countersign.client.transport.listing import has_open_review
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.schema.resources import SIGNATURES_MISSING
lazy from countersign.api.approval_request import ApprovalRequest
lazy from countersign.cli.plugin.output.plans import setback_lines, warning_count
lazy from countersign.client.transport.decoding import read_or_none
lazy from countersign.client.waiting import message_of
lazy from countersign.view.blocks import block_sentences
lazy from countersign.view.request import view_of
lazy from countersign.view.result.build import result_of
lazy from countersign.view.review import decision_sentence, review_sentence
lazy from countersign.view.title import title

COLUMNS = ("NAME", "PHASE", "RISK", "SIGNED", "APPROVERS", "REQUESTED-BY", "AGE")
WIDE_COLUMNS = ("EXPIRES",)
OUTCOME_COLUMNS = ("HEALTH", "CHANGE")
"""They follow all others, so that scripts find those in their places."""
_OPTIONAL = ("SIGNED", "AGE", "REQUESTED-BY", "PHASE")
"""Columns that are left out if the terminal is too narrow, the most important ones first."""
_APPROVERS_SHOWN = 2


def phase_of(item: JsonObject) -> str:
    """The phase of a request; Pending if the operator has not processed it yet."""
    return (item.get("status") or {}).get("phase") or "Pending"


def chosen_phases(words: Iterable[str] | None, default: Iterable[str]) -> set[str]:
    """The phases that --phase names, in any case and also separated by commas."""
    known = {each.lower(): each for each in PHASES}
    wanted = [word.strip() for each in words or [] for word in each.split(",")]
    for each in filter(None, wanted):
        if each.lower() not in known:
            raise ClientError(f"--phase {each!r}: expected one of {', '.join(known.values())}.")
    return {known[each.lower()] for each in wanted if each} or set(default)


def described(request: ApprovalRequest) -> str:
    return title(request)


def _with_undo(text: str, undone: str | None) -> str:
    return f"Undo {undone}: {text}" if undone else text


def summary(text: str) -> Line:
    """The line with what a request does."""
    return indented("  ", (text, "cyan"))


def place(namespace: str | None) -> str:
    """Where requests were looked for, for messages: `` in namespace shop``, or nothing."""
    return f" in namespace {namespace}" if namespace else ""


def mention_covered(namespace: str | None, covered: Collection[str | None]) -> None:
    """Name the namespaces that were read, if the user asked for all (None) and got only some."""
    if namespace not in covered:
        names = ", ".join(sorted(filter(None, covered)))
        Screen().info(f"Showing only the namespaces that you can read: {names}.")


def fitted(
    names: Sequence[str], rows: Sequence[Row], width: int | None, optional: Collection[str]
) -> tuple[list[str], list[Line]]:
    """Leave out columns that do not fit the width. The first of the optional ones matter most.

    Returns the names of the others, and a line that lists what was left out, if anything.
    """
    fitting = [name for name in names if name not in optional]
    for each in optional:
        more = [name for name in names if name == each or name in fitting]
        if width is None or _width(headed_columns(more, rows)) <= width:
            fitting = more
    left_out = ", ".join(name for name in names if name not in fitting)
    note = f"Columns omitted: {left_out}. Use -o wide to see them."
    return fitting, [line((note, "dim"))] if left_out else []


def _width(lines: Iterable[Line]) -> int:
    return max(cell_len(each.plain) for each in lines)


# --- The table of ``list`` ------------------------------------------------------------------------


class Table:
    """A table of requests. More rows can be added, which have the same columns."""

    def __init__(
        self, columns: Sequence[str] = COLUMNS, width: int | None = None, *, is_inbox: bool = False
    ) -> None:
        """Start a table that leaves out columns to fit ``width``, unless that is None.

        An inbox shows the title and the dangers of a request instead of its summary.
        """
        self._columns, self._width, self._is_inbox = columns, width, is_inbox
        self._first_rows: list[Row] = []

    def add(
        self, items: Sequence[JsonObject], now: datetime, obstacles: Mapping[str, str] | None = None
    ) -> list[Line]:
        """Format more requests, the first ones with a heading.

        ``obstacles`` has the reason why a request can no longer run, by its UID.
        """
        rows = [_row(each, now) for each in items]
        if not rows:
            return []
        note: list[Line] = []
        if not self._first_rows:
            # While all requests wait for approval, these columns are the same in every row.
            has_run = any(phase_of(item) != "Pending" for item in items)
            optional = (*OUTCOME_COLUMNS, *_OPTIONAL) if has_run else (*_OPTIONAL, *OUTCOME_COLUMNS)
            self._columns, note = fitted(self._columns, rows, self._width, optional)
        heading, *lines = headed_columns(self._columns, [*self._first_rows, *rows])
        table = [] if self._first_rows else [heading]
        for row, item in zip(lines[-len(rows) :], items, strict=True):
            table += [row, *_about(item, now, is_inbox=self._is_inbox)]
            if why := (obstacles or {}).get(item["metadata"].get("uid")):
                table.append(indented("  ", (f"It can no longer run: {why}.", "yellow")))
        self._first_rows = self._first_rows or rows
        return [*table, *note]


def _about(item: JsonObject, now: datetime, *, is_inbox: bool) -> Iterator[Line]:
    """Yield the lines below a request's row: what it does, and its blocks or status message.

    The message is left out if the request only waits for approvals.
    """
    status, approved = part(item, "status"), _condition(item, "Approved")
    is_counted = approved.get("observedGeneration") == item["metadata"].get("generation")
    is_known = phase_of(item) != "Pending" or is_counted
    text, message = part(status, "plan").get("summary"), status.get("message")
    # The models are slow to import. A pending command can do without them, because its stored
    # summary reads like a title. That of a file or a patch lists the paths of fields.
    operations = (part(step, "operation") for step in part(status, "plan").get("steps") or ())
    is_free_form = any(operation.keys() & {"apply", "patch"} for operation in operations)
    if is_free_form or not (text and message and is_known):
        request = read_or_none(item)
        if request is None:
            yield indented("  ", ("(written by another version; see kubectl get -o yaml)", "dim"))
            return
        text, message = described(request), message_of(request)
    else:
        text = _with_undo(text, item["spec"].get("undoes"))
    yield from (is_inbox and _inbox_lines(item, now)) or [summary(text)]
    if has_open_review(item):
        yield from _review_lines(item)
    elif is_counted and status.get("blocks") and (blocks := _block_lines(item)):
        yield from blocks
    elif approved.get("reason") != SIGNATURES_MISSING or not is_counted:
        yield indented("  ", message)


def _block_lines(item: JsonObject) -> list[Line]:
    request = read_or_none(item)
    return [indented("  ", text) for text in block_sentences(request)] if request else []


def _review_lines(item: JsonObject) -> list[Line]:
    """Return the present result, because an undo can have outdated the message, and the review."""
    if (request := read_or_none(item)) is None:
        return []
    result = result_of(request)
    became = f"{result.state} {result.account}" if result else request.status.message or ""
    review = f"{decision_sentence(request)} {review_sentence(request)}".strip()
    return [indented("  ", became.strip()), indented("  ", (review, "yellow"))]


def _inbox_lines(item: JsonObject, now: datetime) -> list[Line]:
    """Return lines with a request's title, dangers and warnings; none if it is unreadable."""
    if (request := read_or_none(item)) is None:
        return []
    view = view_of(request, now=now)
    dangers = [indented("  ", (view.dangers, "bold red"))] if view.dangers else []
    return [summary(view.title), *setback_lines(view, "  "), *dangers, *warning_count(view, "  ")]


def _condition(item: JsonObject, kind: str) -> JsonObject:
    conditions = part(item, "status").get("conditions") or ()
    return next((each for each in conditions if each.get("type") == kind), {})


def _state_cells(item: JsonObject) -> Row:
    """The label and the outcome. A pending request has run nothing, so it needs no models."""
    name = phase_of(item)
    if name == "Pending" and "notBefore" not in item["spec"]:
        return {"PHASE": (name, PHASES[name]), "HEALTH": "-", "CHANGE": "None"}
    if (request := read_or_none(item)) is None:
        return {"PHASE": (name, PHASES.get(name, "")), "HEALTH": "Unknown", "CHANGE": "Unknown"}
    return {"PHASE": phase(request), **outcome_cells(request)}


def _row(item: JsonObject, now: datetime) -> Row:
    metadata, status = item["metadata"], part(item, "status")
    risk, expires = status.get("riskLevel") or "", "-"
    if ends := status.get("expiresAt"):
        end = datetime.fromisoformat(ends)
        expires = age(end, now) + (" ago" if end <= now else "")
    return {
        "CLUSTER": item.get("cluster") or f"({item.get('context')})",
        "NAMESPACE": str(metadata.get("namespace")),
        "NAME": metadata["name"],
        **_state_cells(item),
        "RISK": (risk, RISKS.get(risk, "")),
        "SIGNED": status.get("signed") or "",
        "APPROVERS": _approvers(status),
        "REQUESTED-BY": item["spec"].get("requestedBy") or "",
        "AGE": age(datetime.fromisoformat(metadata["creationTimestamp"]), now),
        "EXPIRES": expires,
    }


def _approvers(status: JsonObject) -> str:
    """Who can approve a request: ``sre, owners``; empty if no one has to or no one is known."""
    found = status.get("approvers")
    if not status.get("missingSignatures") or found is None:
        return ""
    names = (*(found.get("groups") or ()), *(found.get("users") or ())) or ("nobody",)
    more = f" +{len(names) - _APPROVERS_SHOWN}" if len(names) > _APPROVERS_SHOWN else ""
    return ", ".join(names[:_APPROVERS_SHOWN]) + more
