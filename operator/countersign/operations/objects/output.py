"""Prepares the output of programs for the status of a request.

It is shortened, and passwords and invisible characters are removed, because users who can read the
request may not have permission to read what the program reads.
"""

import re

from countersign.cluster.interface import OUTPUT_LIMIT
from countersign.operations.objects.secrets import without_secrets
from countersign.schema.models import STATUS_FIELDS
from countersign.text.untrusted import ending, is_unseen, translate

_COLOR = re.compile(r"\x1b\[[0-9;]{0,32}m")
_FIELD = re.compile(rf"(?<=\n)[^\w\n]*(?:{STATUS_FIELDS})\s*:")


def printable(text: str) -> str:
    """Remove passwords and colors, replace invisible characters, and normalize line breaks.

    Lines that look like a field of the request in ``kubectl describe`` are prefixed with ``|``.
    """
    seen = translate(
        _COLOR.sub("", text).replace("\r\n", "\n").replace("\r", "\n"),
        lambda each: "�" if is_unseen(each) and each not in "\n\t" else each,
    )
    return _FIELD.sub(r"| \g<0>", without_secrets(seen))


def tail(text: str, limit: int = OUTPUT_LIMIT) -> str:
    """Return the end of the output."""
    return ending(printable(text).strip("\n"), limit)


def labelled(stdout: str, stderr: str, limit: int = OUTPUT_LIMIT) -> str:
    """Combine both streams under headings. Each gets at least half of the space if it needs it."""
    if not stderr.strip():
        return tail(stdout, limit)
    if not stdout.strip():
        return _under("stderr", stderr, limit)
    errors = _under("stderr", stderr, limit // 2)
    return f"{_under('stdout', stdout, limit - len(errors) - 1)}\n{errors}"


def _under(heading: str, text: str, limit: int) -> str:
    head = f"--- {heading} ---\n"
    return head + tail(f"\n{text}", limit - len(head))
