"""Quotes the words of a command as a person would, so that a shell reads the same words."""

import re
import shlex
from collections.abc import Iterable

from countersign.text.untrusted import one_line

_SPECIAL_IN_DOUBLE_QUOTES = re.compile(r'["$`\\]')
_HISTORY = re.compile(r"!(?![ =])")
"""An interactive shell expands this even in double quotes, where no escape removes it."""
_ESCAPES = {"\\": "\\\\", "'": "\\'", "\n": "\\n", "\t": "\\t"}


def quoted(word: str) -> str:
    """Return a word for a shell. One with an apostrophe, such as SQL, gets double quotes."""
    if "'" not in word or _HISTORY.search(word):
        return shlex.quote(word)
    return '"' + _SPECIAL_IN_DOUBLE_QUOTES.sub(r"\\\g<0>", word) + '"'


def command_text(words: Iterable[str]) -> str:
    """Join the words of a command. Line breaks in a word stay as they are."""
    return " ".join(map(quoted, words))


def command_on_one_line(words: Iterable[str]) -> str:
    r"""Like ``command_text``, for places that join lines and spaces: ``$'a\nb'``."""
    return " ".join(quoted(word) if _survives(word) else _escaped(word) for word in words)


def _survives(word: str) -> bool:
    return "  " not in word and one_line(f"'{word}'") == f"'{word}'"


def _escaped(word: str) -> str:
    def of(character: str, previous: str) -> str:
        if character in _ESCAPES or _survives(previous + character):
            return _ESCAPES.get(character, character)
        return "".join(f"\\x{byte:02x}" for byte in character.encode(errors="surrogateescape"))

    pairs = zip(word, f"x{word}", strict=False)
    return "$'" + "".join(of(each, " " * (before == " ")) for each, before in pairs) + "'"
