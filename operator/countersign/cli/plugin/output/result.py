"""Lays out the result of a request for the terminal."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta

from countersign.api.duration import format_duration
from countersign.cli.plugin.output.lines import (
    TONES,
    Line,
    Row,
    Span,
    field,
    headed_columns,
    line,
    sentences,
)
from countersign.client.times import age
from countersign.view.result.model import Cell, ObservationPeriod, ResultView

_WIDTH = 80
_METER = 20
_SAME_DAY = timedelta(hours=12)


def result_lines(result: ResultView, now: datetime) -> Iterator[Line]:
    """Yield a result without its details.

    The next step is in the first line, unless it would push the account out of the first two.
    """
    heading, next_step = " ".join(result.heading), result.next_step
    if len(heading) + len(next_step) < _WIDTH:
        heading, next_step = f"{heading} {next_step}", ""
    yield sentences((heading, f"bold {TONES[result.tone]}".strip()))
    left = time_left(result.observation, now) if result.observation else ""
    parts = (result.account, left, next_step, *result.caveats, _age(result, now))
    if account := " ".join(filter(None, parts)):
        yield sentences(account)
    for notice in result.advice:
        yield sentences(notice.text, notice.command and ": ", (notice.command, "cyan"))
    yield from _table(result, now)


def detail_lines(result: ResultView) -> Iterator[Line]:
    if result.details:
        yield from field("Details", "\n".join(result.details))


def time_left(period: ObservationPeriod, now: datetime) -> str:
    if left := period.left(now):
        return f"Observing for {format_duration(left)} more."
    return "The observation is about to end."


def meter(period: ObservationPeriod, now: datetime) -> str:
    """Draw how much of the observation has passed, with characters that every terminal has."""
    return f"[{'#' * round(_METER * period.elapsed_share(now)):-<{_METER}}]"


def _age(result: ResultView, now: datetime) -> str:
    if result.observed_at is None or not result.is_old(now):
        return ""
    return f"This result is {age(result.observed_at, now)} old, and may no longer hold."


def _table(result: ResultView, now: datetime) -> Iterator[Line]:
    """Yield the table or, if names or errors make it too wide, a line for each of its rows."""
    last = _time_heading(result.observed_at, now)
    names = ["", "BEFORE", *(["WORST"] if result.has_worst else []), last]
    rows: list[Row] = [
        {
            "": row.label,
            "BEFORE": _span(row.before),
            "WORST": _span(row.worst),
            last: _span(row.now),
        }
        for row in result.table
    ]
    table = [line("  ", *each.spans) for each in headed_columns(names, rows)] if rows else []
    if all(len(each.plain) <= _WIDTH for each in table):
        yield from table
        return
    for row in result.table:
        yield line("  ", row.in_one_line(last[:3].lower() + last[3:]), hang=4)


def _span(cell: Cell | None) -> Span:
    return (cell.written, TONES[cell.tone]) if cell else ("-", "")


def _time_heading(observed_at: datetime | None, now: datetime) -> str:
    if observed_at is None:
        return "NOW"
    time = observed_at.astimezone(UTC)
    return f"AT {time:%H:%M}Z" if now - time < _SAME_DAY else f"ON {time:%Y-%m-%d}"
