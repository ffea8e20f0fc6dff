"""Catalogues of translations, in the PO format of gettext.

An entry can have placeholders:

- ``{name}`` is one word, such as a name or a number. ``{names}``, in the plural, are several words,
  such as an error or a command. They stay as they are.
- ``{object}`` is an object like ``Deployment shop/web``, ``{count}`` a number.
- ``{time}`` is a time. It is shown in the time zone of the team.
- ``{comment}`` is what a user has written, to the end of the text.
- ``{TEXT}``, in capitals, is another text of the operator, and is translated as well. At the
  beginning of an entry it has to be known.
"""

import json
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path

SEPARATORS = (". ", "; ", ": ")
"""What separates the parts of a text, the largest parts first."""
LIST = ", "
COMMENT = "{comment}"
PLACEHOLDER = re.compile(r"\{(\w+)\}")
_VALUES = {
    "comment": r".+",
    "count": r"[0-9]+",
    "image": r"\S+[/:]\S+",
    "object": r"(?!The )[A-Z]\S* \S+(?: \S+=\S+)?",
    "time": r"[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:]{8}Z",
}
_SPLITTERS = {
    each: re.compile(rf"""(?<!\w)'[^']*'|(?<!\w)"[^"]*"|[()\[\]{{}}]|{re.escape(each)}""")
    for each in (*SEPARATORS, LIST)
}
_FOLDER = Path(__file__).parent / "translations" / "zh_TW"
_STRING = r'"(?:[^"\\]|\\.)*"'
_STRINGS = rf"((?:\s*{_STRING})+)"
_ENTRY = re.compile(
    rf"^msgid{_STRINGS}\n(?:msgid_plural{_STRINGS}\nmsgstr\[0\]|msgstr){_STRINGS}", re.MULTILINE
)


@dataclass(frozen=True, slots=True)
class Translation:
    """An English text with placeholders, and its translation."""

    pattern: re.Pattern[str]
    literal: str
    """The longest part without placeholders, which rules out most entries before matching."""
    translation: str


@dataclass(frozen=True)
class Catalogue:
    """The texts of a language."""

    marks: Mapping[str, str]
    """Full stop and separators."""
    entries: Mapping[str, Sequence[Translation]]
    """All others by their ``shape``, the most specific first."""


@cache
def read_catalogue(name: str, *, translated: bool = True) -> Catalogue:
    """Read a catalogue. Without translations, a text only changes in its times."""
    texts = {text: said if translated else text for text, said in read_texts(name)}
    marks = {text: said for text, said in texts.items() if not any(map(str.isalpha, text))}
    entries = defaultdict[str, list[Translation]](list)
    for text in sorted(texts.keys() - marks.keys(), key=_by_specificity):
        # The full stop is not part of an entry: it depends on what follows.
        said, text_only = texts[text].removesuffix(marks["."]), text.removesuffix(".")
        literal = max(PLACEHOLDER.split(text_only)[::2], key=len)
        entries[shape(text_only)].append(Translation(_pattern(text_only), literal, said))
    return Catalogue(marks, entries)


def read_texts(name: str) -> Iterator[tuple[str, str]]:
    """Return the English texts of a catalogue, each with its translation."""
    for file in sorted((_FOLDER / name).glob("*.po")):
        yield from _read_file(file)


def _read_file(file: Path) -> Iterator[tuple[str, str]]:
    """Return the English texts of one file, each with its translation."""
    for match in _ENTRY.finditer(file.read_text("utf-8")):
        singular, plural, translation = (
            "".join(map(json.loads, re.findall(_STRING, lines or ""))) for lines in match.groups()
        )
        yield from ((each, translation) for each in (singular, plural) if each)


def split(text: str, separator: str) -> list[str]:
    """Split a text, but not within quotes and brackets."""
    parts, start, depth = [], 0, 0
    for match in _SPLITTERS[separator].finditer(text):
        depth += (match[0] in "([{") - (match[0] in ")]}")
        if match[0] == separator and depth <= 0:
            parts.append(text[start : match.start()])
            start = match.end()
    return [*parts, text[start:]]


def shape(text: str) -> str:
    """The separators between the parts of an entry, such as ``; ``; empty if it has one part."""
    if text.endswith(COMMENT):
        return COMMENT
    counts = ((each, len(split(text, each)) - 1) for each in SEPARATORS)
    return next((separator * count for separator, count in counts if count), "")


def _by_specificity(text: str) -> tuple[int, str]:
    """Sort the entries with the most text outside their placeholders first."""
    return -len(PLACEHOLDER.sub("", text)), text


def _pattern(text: str) -> re.Pattern[str]:
    """Return the pattern of a text with placeholders.

    What was found for one of them is not tried in another way (``?>``), so that no text takes long.
    """
    literal, *rest = PLACEHOLDER.split(text)
    pattern, names = re.escape(literal), rest[::2]
    for name, following in zip(names, map(re.escape, rest[1::2]), strict=True):
        any_value = r".+?" if name.isupper() or name.endswith("s") else r"\S+?"
        group = f"(?P<{name}>{_VALUES.get(name, any_value)}){following}"
        pattern += group if name == names[-1] else f"(?>{group})"
    return re.compile(pattern)
