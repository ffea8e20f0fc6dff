"""Reads untrusted JSON and YAML, and rejects what is too large.

``read_file`` reads what users write as kubectl does. ``documents`` reads the manifest or patch of a
request, and accepts only plain YAML: approvers review that text, so they have to see the value that
is sent. It rejects anchors, tags, and unquoted scalars that YAML 1.1, YAML 1.2 and kubectl read
differently (``no``, ``1e3``, ``12:30``). As an exception, ``0644`` is octal, as for kubectl,
because that is how file modes are written.

libyaml only returns events, so tags cannot construct objects, and a limit stops the parser.
"""

import json
import math
import re
from collections.abc import Sequence
from contextlib import suppress
from functools import lru_cache
from typing import Any, NamedTuple, NoReturn

import yaml

from countersign.text.files import FILE_LIMIT, MANIFEST_LIMIT
from countersign.text.scalars import integer_of, is_ambiguous, value_of
from countersign.text.untrusted import clip

MAX_DEPTH = 48
MAX_DOCUMENTS = 32
MAX_VALUES = 10_000
"""The most keys, scalars, lists and maps of a manifest or patch."""
MAX_FILE_VALUES = 50_000
"""The same for a file, which can have hooks that are left out, or the status of an export."""
_SHOWN = 40
_ODD_BREAKS = ("\x85", "\u2028", "\u2029")
_JSON_START = re.compile(r"[ \t\r\n]*(?=[{\[])")
_SURROGATE = re.compile("[\ud800-\udfff]")
_MERGE_KEY = "<<"
_TAG = "tag:yaml.org,2002:"
_TYPES: dict[str, tuple[type, ...]] = {
    f"{_TAG}str": (str,),
    f"{_TAG}int": (int,),
    f"{_TAG}float": (float, int),
    f"{_TAG}bool": (bool,),
    f"{_TAG}null": (type(None),),
    f"{_TAG}map": (dict,),
    f"{_TAG}seq": (list,),
}
"""The tags of the types that JSON has."""
_REMEDIES = {
    "\t": "replace the tab with spaces",
    "\xa0": "replace the non-breaking space with a plain one",
    "```": "remove the backticks around the text",
}
"""For characters that are invisible, or were copied from a chat."""
_TOO_DEEP = f"it is nested deeper than {MAX_DEPTH} levels; reduce the nesting"


class DocumentError(ValueError):
    """The text is rejected; the message shows where and what to write instead."""


class TooLargeError(DocumentError):
    """The text has too many characters or values."""


class FileContent(NamedTuple):
    """The documents of a file that are not empty. They have only the types of JSON."""

    documents: list[Any]
    ambiguity: str | None
    """The first thing that parsers read differently, as an error message that may quote it."""


def read_file(text: str) -> FileContent:
    """Read a file as kubectl does. Raises ``DocumentError``.

    The error never quotes the file, which may be secret. Unlike kubectl, this rejects a key that is
    repeated with another value.
    """
    _check_length(text, FILE_LIMIT)
    reader = _Reader(text, is_strict=False)
    return FileContent(reader.read(), reader.ambiguity)


def documents(text: str) -> tuple[Any, ...]:
    """Return the documents of a manifest or patch, at least one. Raises ``DocumentError``."""
    _check_length(text, MANIFEST_LIMIT)
    is_json = _JSON_START.match(text)  # It is fast to read, and would displace YAML in the cache.
    found = _Reader(text, is_strict=True).read() if is_json else json.loads(_as_json(text))
    if not found:
        raise DocumentError("it is empty; write at least one document")
    if len(found) > MAX_DOCUMENTS:
        raise DocumentError(
            f"it contains more than {MAX_DOCUMENTS} documents; split it into several requests"
        )
    return tuple(found)


def document(text: str) -> Any:
    """Return the only document. Raises ``DocumentError``."""
    found = documents(text)
    if len(found) > 1:
        raise DocumentError(f"it contains {len(found)} documents; write one")
    return found[0]


@lru_cache(16)
def _as_json(text: str) -> str:
    """Many checks read the same manifest, and each may change what it gets, so this keeps JSON."""
    return json.dumps(_Reader(text, is_strict=True).read())


def _check_length(text: str, limit: int) -> None:
    if len(text) > limit:
        raise TooLargeError(f"it is longer than {limit} characters; shorten it")


class _Reader:
    """Builds the values of one text, and counts them as it goes."""

    def __init__(self, text: str, *, is_strict: bool) -> None:
        self.ambiguity: str | None = None
        self._text = text
        self._is_strict = is_strict
        self._most_values = MAX_VALUES if is_strict else MAX_FILE_VALUES
        self._values = self._copied_characters = 0
        self._anchors: dict[str, list[Any]] = {}
        """The value of each anchor, in a list that is empty while that value is being read."""

    def read(self) -> list[Any]:
        try:
            found = _parse_json(self._text)
        except DocumentError as error:
            self._ambiguous(str(error))
            found = []  # As YAML, a file gets an error that names the line and quotes nothing.
        return [self._copy(each, 0) for each in found] or self._parse_yaml()

    def _ambiguous(self, message: str) -> None:
        if self._is_strict:
            raise DocumentError(message)
        self.ambiguity = self.ambiguity or message

    def _count(self, depth: int) -> None:
        self._values += 1
        if depth > MAX_DEPTH:
            raise DocumentError(_TOO_DEEP)
        if self._values > self._most_values:
            raise TooLargeError(f"it has more than {self._most_values} values; split it")

    def _copy(self, value: Any, depth: int) -> Any:
        """Count and check a value that does not come from events: JSON, or that of an alias."""
        self._count(depth)
        if isinstance(value, str):
            self._copied_characters += len(value)
            if not value.isascii() and _SURROGATE.search(value):
                raise DocumentError(
                    "it contains an unpaired surrogate; use a complete Unicode character"
                )
            return value
        if isinstance(value, dict):
            return {self._copy(k, depth + 1): self._copy(v, depth + 1) for k, v in value.items()}
        if isinstance(value, list):
            return [self._copy(each, depth + 1) for each in value]
        if isinstance(value, float) and not math.isfinite(value):
            raise DocumentError("it contains a number that is not finite; put it in quotes")
        return value

    def _parse_yaml(self) -> list[Any]:
        if any(each in self._text for each in _ODD_BREAKS):
            self._ambiguous(
                "it has line breaks that are specific to YAML 1.1; use standard line breaks"
            )
        self._events = yaml.parse(self._text, Loader=yaml.CSafeLoader)
        starts = (each for each in self._events if isinstance(each, yaml.DocumentStartEvent))
        try:
            return [each for each in map(self._document, starts) if each is not None]
        except (yaml.YAMLError, UnicodeError) as error:
            raise _unreadable(self._text, getattr(error, "problem_mark", None)) from None

    def _document(self, start: yaml.DocumentStartEvent) -> Any:
        if start.version is not None or start.tags:
            self._ambiguous(_fault(start, "a directive"))
        self._anchors.clear()
        return self._node(next(self._events), 0)

    def _node(self, event: Any, depth: int) -> Any:
        """Build the value that begins with ``event``."""
        if event.anchor is None:
            return self._value(event, depth)
        if self._is_strict:
            what = "an anchor or alias"
            raise DocumentError(
                f"line {_line(event)} contains {what}; write the value in each place, or let the "
                "plugin expand it by proposing the file with -f"
            )
        if isinstance(event, yaml.AliasEvent):
            return self._alias(event, depth)
        # As for kubectl, the anchor that begins last counts, even inside another one's value.
        anchored = self._anchors[event.anchor] = []
        anchored.append(self._value(event, depth))
        return anchored[0]

    def _alias(self, event: Any, depth: int) -> Any:
        if not (anchored := self._anchors.get(event.anchor)):
            raise DocumentError(
                f"line {_line(event)} has an alias without a complete anchor before it in the "
                "same document; write the value there"
            )
        with suppress(TooLargeError):
            value = self._copy(anchored[0], depth)
            if self._copied_characters <= FILE_LIMIT:
                return value
        raise DocumentError(
            f"the aliases up to line {_line(event)} expand to too much data; use fewer, or split "
            "the file"
        )

    def _value(self, event: Any, depth: int) -> Any:
        self._count(depth)
        if event.tag is not None:
            self._ambiguous(_fault(event, "a tag"))
        if isinstance(event, yaml.ScalarEvent):
            value = self._scalar(event)
        elif isinstance(event, yaml.MappingStartEvent):
            value = self._mapping(depth + 1)
        else:
            value = []
            while not isinstance(item := next(self._events), yaml.SequenceEndEvent):
                value.append(self._node(item, depth + 1))
        if event.tag is not None and type(value) not in _TYPES.get(event.tag, ()):
            raise DocumentError(_fault(event, "a tag"))
        return value

    def _scalar(self, event: yaml.ScalarEvent) -> Any:
        text = event.value
        if event.tag == f"{_TAG}str" or not (event.tag or event.implicit[0]):
            return text
        if is_ambiguous(text):
            self._ambiguous(
                f"line {_line(event)}: {_quoted(text)} is ambiguous without quotes; put it in "
                "quotes if it is a string, or else use true, false or a plain decimal number"
            )
        try:
            return value_of(text)
        except OverflowError:
            raise DocumentError(
                f"line {_line(event)} contains too large a number; put it in quotes"
            ) from None

    def _mapping(self, depth: int) -> dict[str, Any]:
        """Build a map. As in kubectl, the later entry wins, even if it is merged.

        The YAML specification would keep an entry that is written before the ``<<``.
        """
        mapping: dict[str, Any] = {}
        written: dict[str, Any] = {}
        while not isinstance(event := next(self._events), yaml.MappingEndEvent):
            if not self._is_strict and _is_merge_key(event):
                mapping |= _merged(event, self._node(next(self._events), depth))
                continue
            key = self._key(event, depth)
            value = mapping[key] = self._node(next(self._events), depth)
            if not _is_same(written.setdefault(key, value), value):
                what = _quoted(key) if self._is_strict else "a key"
                raise DocumentError(
                    f"line {_line(event)} contains {what} a second time; specify it once"
                )
        return mapping

    def _key(self, event: yaml.Event, depth: int) -> str:
        if isinstance(key := self._node(event, depth), str):
            return key
        message = _fault(event, "a key that is not a string (put it in quotes)")
        if not isinstance(key, int):
            raise DocumentError(message)
        self._ambiguous(message)
        return json.dumps(key)  # For kubectl, 0x10 is the key "16", and yes is "true".


def _is_merge_key(event: yaml.Event) -> bool:
    """Some versions of yq write a tag before each merge key."""
    if not isinstance(event, yaml.ScalarEvent) or event.value != _MERGE_KEY:
        return False
    return event.implicit[0] or event.tag == f"{_TAG}merge"


def _merged(key: yaml.Event, value: Any) -> dict[str, Any]:
    """Return the entries that a merge key adds. In a list of maps, the first one wins."""
    maps = value if isinstance(value, list) else [value]
    if not all(isinstance(each, dict) for each in maps):
        raise DocumentError(
            f"line {_line(key)} merges something that is not a map; write {_MERGE_KEY} only "
            "before a map or a list of maps"
        )
    return {**each for each in reversed(maps)}


def _parse_json(text: str) -> list[Any]:
    """Read one JSON value or several in a row; none if the text is not JSON, and may be YAML."""
    decoder = json.JSONDecoder(
        object_pairs_hook=_members, parse_int=_integer, parse_constant=_no_number
    )
    values: list[Any] = []
    position, end = 0, len(text.rstrip())
    while position < end:
        if (start := _JSON_START.match(text, position)) is None:
            return []
        try:
            value, position = decoder.raw_decode(text, start.end())
        except json.JSONDecodeError:
            return []
        except RecursionError:
            raise DocumentError(_TOO_DEEP) from None
        values.append(value)
    return values


def _members(pairs: Sequence[tuple[str, Any]]) -> dict[str, Any]:
    members: dict[str, Any] = {}
    for name, value in pairs:
        if not _is_same(members.setdefault(name, value), value):
            raise DocumentError(f"{_quoted(name)} appears twice; specify it once")
    return members


def _is_same(first: Any, second: Any) -> bool:
    """Whether a repeated key is unambiguous. Helm charts often render a label twice."""
    if first is second:
        return True
    return json.dumps(first, sort_keys=True) == json.dumps(second, sort_keys=True)


def _no_number(text: str) -> NoReturn:
    raise DocumentError(f"{text} is not a number; use a finite number")


def _integer(text: str) -> int:
    try:
        return integer_of(text)
    except OverflowError:
        raise DocumentError(f"{_quoted(text)} is too large a number; put it in quotes") from None


def _unreadable(text: str, mark: yaml.Mark | None) -> DocumentError:
    """Return the error for a syntax error, whose cause can also be in the line before it."""
    if "\0" in text:  # Windows PowerShell's >> appends UTF-16, whatever the file has so far.
        line = text.count("\n", 0, text.index("\0")) + 1
        return DocumentError(f"line {line} contains a NUL character; write all lines in UTF-8")
    if mark is None:
        return DocumentError("some character cannot be read; write plain YAML or JSON")
    near = "\n".join(text.splitlines()[max(mark.line - 1, 0) : mark.line + 1])
    remedies = (remedy for character, remedy in _REMEDIES.items() if character in near)
    remedy = next(remedies, "write plain YAML or JSON")
    return DocumentError(f"line {mark.line + 1}, column {mark.column + 1} cannot be read; {remedy}")


def _fault(event: yaml.Event, what: str) -> str:
    return (
        f"line {_line(event)} contains {what}; write plain YAML without anchors, tags and "
        "repeated keys"
    )


def _line(event: yaml.Event) -> int:
    return event.start_mark.line + 1 if event.start_mark else 0


def _quoted(text: str) -> str:
    return f'"{clip(text, _SHOWN)}"'
