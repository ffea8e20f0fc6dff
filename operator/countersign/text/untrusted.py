"""Makes untrusted texts safe to show, and short enough for a field."""

import functools
import re
import unicodedata
from collections.abc import Callable

MESSAGE_LIMIT = 1024
_INVISIBLE_CATEGORIES = frozenset({"Cc", "Cf", "Zl", "Zp", "Cs", "Co"})
"""Unicode categories: control, format (zero width, direction), line and paragraph separators,
surrogates, private use."""
_BLANK = re.compile(
    "[\u034f\u115f\u1160\u17b4\u17b5\u180b-\u180f\u2065\u2800\u3164\ufe00-\ufe0d\uffa0\ufff0-\ufff8"
    "\U000e0000-\U000e0fff]"
)
"""Invisible characters of other categories: ignorable ones, fillers and the Braille blank.

Not the variation selectors 15 and 16, which choose the style of an emoji.
"""
NON_JOINER = "\u200c"
_ARABIC_LETTERS = (
    "\u0620-\u063f\u0641-\u064a\u066e\u066f\u0671-\u06d3\u06d5\u06ee\u06ef\u06fa-\u06fc\u06ff"
    "\u0750-\u077f"
)
_ARABIC_MARKS = "\u064b-\u065f\u0670"
SPELLING_NON_JOINER = re.compile(
    f"(?:(?<=[{_ARABIC_LETTERS}])|(?<=[{_ARABIC_LETTERS}][{_ARABIC_MARKS}]))"
    f"{NON_JOINER}(?=[{_ARABIC_LETTERS}])"
)
"""Between letters of Arabic script, it keeps them from joining, as Persian spelling requires."""


@functools.lru_cache(4096)
def is_unseen(character: str) -> bool:
    """Whether a character is invisible, or changes the position of others."""
    return (
        unicodedata.category(character) in _INVISIBLE_CATEGORIES
        or _BLANK.match(character) is not None
    )


def translate(text: str, replacement: Callable[[str], str]) -> str:
    """Replace each character, except for a non-joiner that is part of a word's spelling.

    Asks for the replacement of each different character once.
    """
    table = {ord(each): replacement(each) for each in set(text)}
    parts = SPELLING_NON_JOINER.split(text) if NON_JOINER in text else [text]
    return NON_JOINER.join(part.translate(table) for part in parts)


def one_line(text: str) -> str:
    """Return a text in one line, without invisible characters."""
    if text.isascii() and text.isprintable():
        return text.strip()
    if not text.isprintable() or _BLANK.search(text):  # Much faster than looking at characters.
        text = translate(text, lambda each: " " if is_unseen(each) else each)
    return " ".join(text.split())


def visible(text: str) -> str:
    """Replace invisible characters by spaces, but keep line breaks and tabs."""
    shown = translate(text, lambda each: " " if is_unseen(each) and each not in "\n\t" else each)
    return "\n".join(line.rstrip() for line in shown.split("\n")).strip("\n")


def escape(text: str) -> str:
    """Escape newlines, control characters and invisible characters."""
    if text.isascii() and text.isprintable():
        return text
    return translate(text, _escape_character)


def _escape_character(character: str) -> str:
    if not is_unseen(character):
        return character
    # The codec would write line breaks as letters.
    others = {"\t": "    ", "\n": r"\x0a", "\r": r"\x0d"}
    return others.get(character) or character.encode("unicode_escape").decode()


def clip(text: str, limit: int = MESSAGE_LIMIT) -> str:
    """Return a text as one line of at most ``limit`` characters. An ellipsis marks a cut."""
    line = one_line(text)
    return line if len(line) <= limit else line[: limit - 1] + "…"


def clip_words(text: str, limit: int = MESSAGE_LIMIT) -> str:
    """Like ``clip``, but it cuts between words, unless that would lose half of the room."""
    line = one_line(text)
    if len(line) <= limit or (end := line.rfind(" ", limit // 2, limit - 1)) < 0:
        return clip(line, limit)
    return f"{line[:end]} …"


def clip_bytes(text: str, limit: int) -> str:
    """Like ``clip``, for limits that count the bytes of UTF-8."""
    line = one_line(text).encode()
    if len(line) <= limit:
        return line.decode()
    return line[: limit - len("…".encode())].decode(errors="ignore") + "…"


def clip_before(text: str, words: str, limit: int = MESSAGE_LIMIT) -> str:
    """Return ``text + words`` as one line of at most ``limit`` characters. Only ``text`` is cut."""
    return clip_words(text, limit - len(words)) + words


def ending(text: str, limit: int) -> str:
    """Return the last ``limit`` characters of a text. An ellipsis marks a cut."""
    return text if len(text) <= limit else "…" + text[1 - limit :]


def code_point(character: str) -> str:
    """For example ``U+200B ZERO WIDTH SPACE``."""
    name = unicodedata.name(character, "")
    return f"U+{ord(character):04X} {name}".rstrip()


def odd_character(text: str) -> str | None:
    """The first character that no name or key has, in words."""
    for each in text:
        if not each.isascii() or not each.isprintable():
            return code_point(each)
        if not each.isalnum() and each not in "-._/":
            return "a space" if each == " " else f"the character {each}"
    return None
