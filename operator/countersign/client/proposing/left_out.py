"""Lists the lines of a text that its request does not run, for ``spec.leftOut``."""

from collections.abc import Iterable, Sequence
from typing import get_args

from countersign.api.approval_request_spec import LEFT_OUT_LIMIT, MAX_LEFT_OUT, LeftOutLines
from countersign.cluster.interface import JsonObject
from countersign.i18n.language import ENGLISH
from countersign.operations.objects.secrets import contains_secret
from countersign.parsing.pasted.outline import Outline
from countersign.parsing.pasted.statements import LeftOut, Reason
from countersign.parsing.secret_data import text_has_secret_data
from countersign.text.untrusted import clip
from countersign.view.waits import left_out_line

_MAX_COMMANDS = MAX_LEFT_OUT - len(get_args(Reason))


def spec_of(outline: Outline) -> JsonObject:
    """Return ``{"leftOut": …}``, the part of a spec that lists the pasted lines that do not run."""
    return {"leftOut": [entry.to_json() for entry in _entries(outline.left_out)] or None}


def notes_of(outline: Outline) -> list[str]:
    """Return a note for each left-out line that the requester may expect to run."""
    entries = (e for e in _entries(outline.left_out) if e.command or e.reason in ("Output", "Read"))
    return [f"Left out: {left_out_line(entry, ENGLISH)}" for entry in entries]


def _entries(left_out: Iterable[LeftOut]) -> list[LeftOutLines]:
    """Return an entry for each command, and one for each reason for all other lines."""
    groups: dict[tuple[str, str], list[range]] = {}
    for lines in left_out:
        command = _public(lines.command) if len(groups) < _MAX_COMMANDS else ""
        groups.setdefault((lines.reason, command), []).append(lines.lines)
    return [
        LeftOutLines(lines=_numbers(ranges), reason=reason, command=command)
        for (reason, command), ranges in groups.items()
    ]


def _public(command: str) -> str:
    """Return a command as anyone who can read the request may see it."""
    text = " ".join(command.replace("\\\n", "").split())
    shortened = clip(text, LEFT_OUT_LIMIT)
    is_secret = contains_secret(text) or contains_secret(shortened) or text_has_secret_data(text)
    return shortened if text.isascii() and text.isprintable() and not is_secret else ""


def _numbers(ranges: Sequence[range]) -> str:
    joined = [ranges[0]]
    for lines in ranges[1:]:
        start = joined.pop().start if lines.start <= joined[-1].stop else lines.start
        joined.append(range(start, lines.stop))
    text = ", ".join(f"{own[0]}-{own[-1]}" if len(own) > 1 else str(own[0]) for own in joined)
    return (
        text
        if len(text) <= LEFT_OUT_LIMIT
        else f"{text[: LEFT_OUT_LIMIT - 5].rpartition(',')[0]}, ..."
    )
