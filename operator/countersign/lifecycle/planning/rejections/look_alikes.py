"""Rejects letters that look like Latin ones, where they would point approvers to something else."""

import re
from collections.abc import Iterable, Iterator

from countersign.errors import RejectedError
from countersign.operations.model.change import Change
from countersign.operations.model.images import may_choose_repository
from countersign.parsing.characters import hosts_in, look_alike
from countersign.text.untrusted import clip, code_point

_NAMING_KEY = re.compile(r"(?:name|namespace|hosts?|hostnames)$", re.IGNORECASE)
_ESCAPE = re.compile(r"\\[nrt]")
"""In a file's text, the letter of an escape is no part of the next word."""


def reject_look_alikes(changes: Iterable[Change]) -> None:
    """Raise ``RejectedError`` if a new name, image or host has a letter such as a Cyrillic а.

    Any other text can mix alphabets, as messages and patterns in many languages do.
    """
    for name in (*_names_in(change) for change in changes):
        if found := look_alike(name):
            raise RejectedError(
                "Invalid",
                f'"{clip(name, 64)}" contains {code_point(found)}, which looks like another '
                "letter. Retype the value.",
            )


def _names_in(change: Change) -> Iterator[str]:
    if change.after is None or change.after.isascii():
        return
    is_name = not change.path.is_within("data") and _NAMING_KEY.search(change.path[-1])
    if is_name or change.is_image or may_choose_repository(change.path, None, change.after):
        yield change.after
    yield from hosts_in(_ESCAPE.sub(" ", change.after))
