"""Finds the kubectl commands in messages, so that a terminal does not wrap them."""

from __future__ import annotations

import re

_COMMAND = re.compile(r"(?<=: )kubectl (?:(?![.,;)](?:\s|$)).)+")
"""A command after a colon, without the punctuation after it."""


def command_spans(text: str) -> list[tuple[int, int]]:
    """Return the start and end of each command that follows a colon, and so can be copied whole."""
    return [match.span() for match in _COMMAND.finditer(text)]
