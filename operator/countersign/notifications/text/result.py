"""The lines of a chat message about a result, which follow its headline."""

from collections.abc import Iterator

from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.notifications.text.payload import split_heading
from countersign.view.result.model import Measure, ResultView

_ROWS = 6


def opening_lines(result: ResultView, language: Language) -> Iterator[str]:
    """Yield what the headline had no room for, the account, the advice and the numbers."""
    _, rest = split_heading(result, language)
    until = ""
    if result.observation is not None:
        end = language.time(result.observation.end)
        until = language.word(Phrase("It is observed until {time}.").of(time=end))
    yield rest
    yield language.sentences((result.account, until, *result.caveats))
    yield from (language.labeled(notice.text, notice.command) for notice in result.advice)
    yield _numbers(result, language)


def _numbers(result: ResultView, language: Language) -> str:
    """Return the table in one line, with its time, because a message is read later."""
    rows = sorted(result.table, key=lambda row: row.urgency)
    parts = [_row(row) for row in rows[:_ROWS]]
    if others := len(rows[_ROWS:]):
        parts.append(language.word(Phrase("{count} more").of(count=others)))
    if parts and result.observed_at is not None:
        parts.append(language.time(result.observed_at))
    return " · ".join(parts)


def _row(row: Measure) -> str:
    """Return ``URL cart 20/20 → 0/20 (for about 38s) → 20/20``, or one count if it is constant."""
    counts = [cell for cell in (row.before, row.worst, row.now) if cell is not None]
    if row.before and row.now and not row.worst and row.before.value == row.now.value:
        counts = [row.now]
    unmeasured = [] if row.now else ["?"]
    return f"{row.label} {' → '.join((*(cell.written for cell in counts), *unmeasured))}"
