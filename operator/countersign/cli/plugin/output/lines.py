"""Lines and tables for the terminal, before they are written.

Requests contain untrusted text. An escape sequence in a description could overwrite the plan that a
user is about to approve, so invisible characters are escaped, and no markup is interpreted.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

lazy from rich.cells import cell_len

from countersign.text.untrusted import escape
lazy from countersign.api.approval_request import ApprovalRequest
lazy from countersign.evidence.results.outcome import outcome_of
lazy from countersign.view.outcome import tone_of
lazy from countersign.view.summary import summary_of

_LABEL = 14
"""Width of the labels on the left."""
Span = tuple[str, str]
"""A text and its ``rich`` style, which may be empty."""
Row = dict[str, str | Span]
"""The cells of a table row by the names of their columns. Missing cells are empty."""


@dataclass(frozen=True)
class Line:
    """A line of output. If it is wrapped, it continues at column ``hang``.

    ``says`` is for sentences of the program: they are wrapped too, and commands in them, which
    follow a colon, get lines of their own, so that they can be copied.
    """

    spans: tuple[Span, ...]
    hang: int = 0
    says: bool = False

    @property
    def plain(self) -> str:
        """The text without colors."""
        return "".join(escape(text) for text, _ in self.spans).rstrip()


def line(*parts: str | Span, hang: int = 0) -> Line:
    return Line(tuple((part, "") if isinstance(part, str) else part for part in parts), hang)


def indented(start: str | Span, *parts: str | Span) -> Line:
    """A line that continues, if it is wrapped, below the end of its start."""
    whole = line(start, *parts)
    return replace(whole, hang=len(whole.spans[0][0]))


def sentences(*parts: str | Span) -> Line:
    return replace(line(*parts), says=True)


def field(label: str, value: str | Span) -> Iterator[Line]:
    """A label and its value, which may have several lines."""
    text, style = (value, "") if isinstance(value, str) else value
    for number, each in enumerate(text.strip().splitlines() or [""]):
        yield indented(f"{'' if number else label:<{_LABEL}}", (each, style))


def escape_document(text: str) -> str:
    """Escape the lines of a text."""
    return "\n".join(escape(each) for each in text.split("\n"))


def headed_columns(names: Sequence[str], rows: Iterable[Row], *, gap: int = 3) -> list[Line]:
    """Format a table with the names of its columns, as kubectl does."""
    cells = [[row.get(name, "") for name in names] for row in rows]
    return columns([[(name, "bold") for name in names], *cells], gap=gap)


def columns(rows: Sequence[Sequence[str | Span]], *, gap: int = 3) -> list[Line]:
    """Format a table without a heading."""
    cells = [[line(each).spans[0] for each in row] for row in rows]
    cells = [[(escape(text), style) for text, style in row] for row in cells]
    widths = [max(cell_len(text) for text, _ in column) for column in zip(*cells, strict=True)]
    lines = []
    for row in cells:
        *padded, last = (
            (text + " " * (width - cell_len(text) + gap), style)
            for (text, style), width in zip(row, widths, strict=True)
        )
        lines.append(Line((*padded, (last[0].rstrip(), last[1]))))
    return lines


# --- Colours --------------------------------------------------------------------------------------

PHASES = {
    "Pending": "yellow",
    "Approved": "cyan",
    "Executing": "cyan",
    "Succeeded": "green",
    "Failed": "red",
    "Denied": "red",
    "Expired": "magenta",
    "Cancelled": "magenta",
}
TONES = {"good": "green", "bad": "red", "warn": "yellow", "busy": "cyan", "": ""}
RISKS = {"low": "green", "medium": "yellow", "high": "red", "critical": "bold red"}


def phase(request: ApprovalRequest) -> Span:
    """The state of a request, colored."""
    summary = summary_of(request)
    return summary.short_state, TONES[summary.tone] or "magenta"


def outcome_cells(request: ApprovalRequest) -> Row:
    """The cells of the columns HEALTH and CHANGE."""
    outcome = outcome_of(request)
    health = (outcome.health or "-", TONES[tone_of(outcome.health)])
    return {"HEALTH": health, "CHANGE": outcome.change}


def risk(request: ApprovalRequest) -> Span:
    """The risk of a request, colored; empty before there is a plan."""
    level = request.status.risk_level
    return ("", "") if level is None else (level.value, RISKS[level])
