"""Finds the kubectl commands that messages suggest, including messages that are already stored."""

from __future__ import annotations

import re

RELEASE = "kubectl countersign release "
"""The beginning of the command that ends a hold."""
_COMMAND = re.compile(r"(?:(?<=[:.!] )|(?<= \())kubectl (?:(?![.,;)](?:\s|$)).)+")
"""A command after a colon, a sentence or a parenthesis, without the punctuation after it."""


def command_spans(text: str) -> list[tuple[int, int]]:
    """Return the start and end of each command that follows a colon, and so can be copied whole."""
    spans = (found.span() for found in _COMMAND.finditer(text))
    return [(start, end) for start, end in spans if text.endswith(": ", 0, start)]


def without_commands(text: str) -> str:
    """Remove the sentences and remarks that suggest a command. The first sentence always stays."""
    for found in reversed(list(_COMMAND.finditer(text))):
        before, rest = text[: found.start()], text[found.start() :]
        if before.endswith("("):
            if rest.startswith("kubectl countersign ") and ")" in rest:
                text = before.removesuffix(" (") + rest.partition(")")[2]
            continue
        start = max(before.rfind(". "), before.rfind("! ")) + 1
        end = f"{rest} ".find(". ") + 1
        if not end and rest.startswith("kubectl countersign undo "):  # It ends without a period.
            end = len(rest)
        if start and end and ":" not in before[start:].removesuffix(": "):
            text = before[:start] + rest[end:]
    return text
