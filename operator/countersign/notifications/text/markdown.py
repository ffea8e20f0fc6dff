"""Writes untrusted text into the Markdown dialects of Slack and Discord, so that it stays text."""

import re
from collections.abc import Iterable

_MARKUP = re.compile(r"[\\`*_~|<>&\[\]@#]|:\S|\.\w+/")
"""Formatting, mentions and entities; emoji codes and URLs; links without a scheme."""


def literal(text: str) -> str:
    """Put each word that could be read as markup into a code span. ``text`` is one line."""
    words = text.split(" ")
    return " ".join(f"`{_in_code(each)}`" if _MARKUP.search(each) else each for each in words)


def code_block(lines: Iterable[str], syntax: str = "") -> str:
    return "\n".join((f"```{syntax}", *map(_in_code, lines), "```"))


def _in_code(text: str) -> str:
    """Replace backticks, because they would end the code."""
    return text.replace("`", "ˋ")
