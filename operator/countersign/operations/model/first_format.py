"""Shortens the changes of a step for its field ``changes``. Do not change what this returns.

The approvals of a stored plan of format 1 cover exactly these texts. Other plans have the changes
in full as well, unless they are too large for that.

Every difference is included and unambiguous: a shortened text ends with a digest of the whole text,
and a shortened list with a digest of the rest.
"""

import re
from collections.abc import Sequence
from itertools import takewhile

from countersign.operations.model.change import HIDDEN, Change, digest_of
from countersign.text.untrusted import clip

MAX_CHANGES = 64
VALUE_LIMIT = 1024
FIELD_LIMIT = 512
NEW_OBJECT = "(new object)"
MORE_CHANGES = "…"
"""The field of the last change in a plan that is too large to list them all."""
_SHORTENED_AS_A_WHOLE = {"Annotate", "SetEnv"}
"""Operations whose texts are not reduced to the lines that change."""
_ENDS_WITH_DIGEST = re.compile(r" \(sha256:[0-9a-f]+\)$")


def first_format(changes: Sequence[Change], operation: str) -> tuple[Change, ...]:
    """Return the changes of an operation of this type as ``changes`` has them."""
    by_lines = operation not in _SHORTENED_AS_A_WHOLE
    written = [_written(each, by_lines=by_lines) for each in changes]
    if written and (operation == "RollbackRollout" or written[0].field == NEW_OBJECT):
        written = [written[0], *_limited(written[1:])]
    return tuple(_limited(written))


def is_shortened(text: str | None) -> bool:
    """Whether a text ends with a digest in place of its rest, as in old and very large plans."""
    return _ENDS_WITH_DIGEST.search(text or "") is not None


def _written(change: Change, *, by_lines: bool) -> Change:
    before, after = change.before, change.after
    if (change.signed or ())[2:] == (HIDDEN,):  # Later versions show what the requester wrote.
        after = HIDDEN
    if by_lines and before is not None and after is not None and "\n" in before + after:
        before, after = _changed_lines(before, after)
    return Change(
        field=_shorten(change.field, FIELD_LIMIT),
        before=None if before is None else _shorten(before),
        after=None if after is None else _shorten(after),
    )


def _limited(changes: list[Change]) -> list[Change]:
    """Limit the changes to ``MAX_CHANGES``; the last one then has a digest of all others."""
    if len(changes) <= MAX_CHANGES:
        return changes
    kept, rest = changes[: MAX_CHANGES - 1], changes[MAX_CHANGES - 1 :]
    digest = digest_of([change.to_json() for change in rest])
    return [*kept, Change(field=MORE_CHANGES, after=f"{len(rest)} more changes ({digest})")]


def _shorten(text: str, limit: int = VALUE_LIMIT) -> str:
    """Return the text; only its start and a digest if it is long or has control characters."""
    return text if clip(text, limit) == text else _with_digest(text, text, limit)


def _with_digest(text: str, whole: str, limit: int) -> str:
    digest = f" (sha256:{digest_of(whole)[7:23]})"
    return clip(text, limit - len(digest)) + digest


def _changed_lines(before: str, after: str) -> tuple[str, str]:
    """Shorten two texts to the lines from the first to the last difference."""
    was, will = before.split("\n"), after.split("\n")
    start = _common(was, will)
    end = _common(was[start:][::-1], will[start:][::-1])
    first, second = (
        _lines(whole, lines[start : len(lines) - end], start)
        for whole, lines in ((before, was), (after, will))
    )
    return first, second


def _common(first: list[str], second: list[str]) -> int:
    """The length of the common prefix."""
    equal = takewhile(lambda pair: pair[0] == pair[1], zip(first, second, strict=False))
    return len(list(equal))


def _lines(whole: str, lines: list[str], start: int) -> str:
    return _with_digest(f"line {start + 1}: {' ⏎ '.join(lines)}", whole, VALUE_LIMIT)
