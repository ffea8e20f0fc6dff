"""Reads untrusted JSON and YAML, and rejects what is ambiguous or too large.

Approvers review the text, so they have to see the value that is sent. An unquoted YAML scalar is
rejected if YAML 1.1, YAML 1.2 and kubectl read it differently (``no``, ``1e3``, ``12:30``). As an
exception, ``0644`` is octal, as for kubectl, because that is how file modes are written. The YAML
parser only returns events, so that tags cannot construct objects.
"""

from __future__ import annotations

import json
import math
import re
from collections.abc import Callable, Iterator, Sequence
from typing import Any, NoReturn

import yaml

from countersign.operations.model.change import compact
from countersign.operations.model.parameters import MANIFEST_LIMIT
from countersign.text.untrusted import clip

MAX_DEPTH = 48
MAX_NODES = 10_000
MAX_DOCUMENTS = 32
_SHOWN = 40
_LARGEST = 2**63
# libyaml's parser is twenty times as fast.
_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_ODD_BREAKS = ("\x85", "\u2028", "\u2029")
_WORDS: dict[str, bool | None] = {
    **dict.fromkeys(("", "~", "null", "Null", "NULL"), None),
    **dict.fromkeys(("true", "True", "TRUE"), True),
    **dict.fromkeys(("false", "False", "FALSE"), False),
}
_JSON_START = re.compile(r"[ \t\r\n]*(?=[{\[])")
_INTEGER = re.compile(r"[-+]?(0|[1-9][0-9]*)", re.ASCII)
_DECIMAL = re.compile(r"[-+]?(0|[1-9][0-9]*)\.[0-9]+([eE][-+]?[0-9]+)?", re.ASCII)
_EXPONENT = re.compile(r"[0-9]+[eE][0-9]+")
_OCTAL = re.compile(r"0o?[0-7]{1,20}")
_AMBIGUOUS = re.compile(
    r"(?i:y|n|yes|no|on|off|<<|[-+]?\.(inf|nan))"  # Words of YAML 1.1.
    r"|[-+]?0[xXoObB][0-9a-fA-F_]+"
    r"|[-+]?[0-9][0-9_]*(\.[0-9_]*)?([eE][-+]?[0-9]+)?"  # 089, 1_000, 1e3, 1.
    r"|[-+]?\.[0-9][0-9_]*([eE][-+]?[0-9]+)?"
    r"|[-+]?[0-9][0-9_]*(:[0-5]?[0-9])+(\.[0-9_]*)?",  # Sexagesimal numbers.
    re.ASCII,
)

Rewrite = Callable[[Iterator[yaml.Event]], Iterator[yaml.Event]]


class DocumentError(ValueError):
    """The text is rejected; the message shows where and what to write instead."""


def documents(
    text: str, limit: int = MANIFEST_LIMIT, most: int = MAX_DOCUMENTS, rewrite: Rewrite = iter
) -> tuple[Any, ...]:
    """Return all documents that are not empty, at least one. Raises ``DocumentError``.

    ``limit`` is the maximum number of characters, and ``most`` that of documents. ``rewrite``
    changes the events of YAML before they are judged. Only the client uses it, to expand anchors.
    """
    if len(text) > limit:
        raise DocumentError(f"it is longer than {limit} characters; shorten it")
    try:
        found = _parse_json(text, most) or _parse_yaml(text, rewrite)
    except RecursionError as error:
        raise DocumentError(
            f"it is nested deeper than {MAX_DEPTH} levels; reduce the nesting"
        ) from error
    if not found:
        raise DocumentError("it is empty; write at least one document")
    if len(found) > most:
        raise DocumentError(
            f"it contains more than {most} documents; split it into several requests"
        )
    nodes = [MAX_NODES]
    for each in found:
        _check(each, MAX_DEPTH, nodes)
    return tuple(found)


def document(text: str) -> Any:
    """Return the only document. Raises ``DocumentError``."""
    found = documents(text)
    if len(found) > 1:
        raise DocumentError(f"it contains {len(found)} documents; write one")
    return found[0]


def _parse_json(text: str, most: int) -> list[Any] | None:
    """One JSON value or several in a row. Return None if the text is not JSON, and may be YAML."""
    decoder = json.JSONDecoder(
        object_pairs_hook=_members, parse_int=_integer, parse_constant=_no_number
    )
    values: list[Any] = []
    position, end = 0, len(text.rstrip())
    while position < end and len(values) <= most:
        if (start := _JSON_START.match(text, position)) is None:
            return None
        try:
            value, position = decoder.raw_decode(text, start.end())
        except json.JSONDecodeError:
            return None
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
    return first is second or compact(first) == compact(second)


def _no_number(text: str) -> NoReturn:
    raise DocumentError(f"{text} is not a number; use a finite number")


def _integer(text: str) -> int:
    if len(text) > len(str(-_LARGEST)) or not -_LARGEST <= int(text) < _LARGEST:
        raise DocumentError(f"{_quoted(text)} is too large a number; put it in quotes")
    return int(text)


def _parse_yaml(text: str, rewrite: Rewrite) -> list[Any]:
    if any(each in text for each in _ODD_BREAKS):
        raise DocumentError(
            "it has line breaks that are specific to YAML 1.1; use standard line breaks"
        )
    try:
        events = rewrite(yaml.parse(text, Loader=_LOADER))
        return [each for each in _read_events(events) if each is not None]
    except yaml.YAMLError as error:
        mark = getattr(error, "problem_mark", None)
        where = f"line {mark.line + 1}, column {mark.column + 1}" if mark else "some character"
        raise DocumentError(f"{where} cannot be read; write plain YAML or JSON") from error


def _read_events(events: Iterator[yaml.Event]) -> Iterator[Any]:
    for event in events:
        if isinstance(event, yaml.DocumentStartEvent):
            if event.version is not None or event.tags:
                raise _fault(event, "a directive")
            yield _node(next(events), events)


def _node(event: yaml.Event, events: Iterator[yaml.Event]) -> Any:
    """Build the value that begins with ``event``."""
    if isinstance(event, yaml.AliasEvent) or getattr(event, "anchor", None) is not None:
        what = "an anchor or alias"
        raise DocumentError(
            f"line {line_of(event)} contains {what}; write the value in each place, or let the "
            "plugin expand it by proposing the file with -f"
        )
    if getattr(event, "tag", None) is not None:
        raise _fault(event, "a tag")
    if isinstance(event, yaml.MappingStartEvent):
        return _mapping(events)
    if isinstance(event, yaml.SequenceStartEvent):
        sequence = []
        while not isinstance(event := next(events), yaml.SequenceEndEvent):
            sequence.append(_node(event, events))
        return sequence
    if not isinstance(event, yaml.ScalarEvent):
        raise _fault(event, "something other than a value")
    return _plain(event) if event.implicit[0] else event.value


def _mapping(events: Iterator[yaml.Event]) -> dict[str, Any]:
    mapping: dict[str, Any] = {}
    while not isinstance(event := next(events), yaml.MappingEndEvent):
        key = _node(event, events)
        if not isinstance(key, str):
            raise _fault(event, "a key that is not a string (put it in quotes)")
        value = _node(next(events), events)
        if not _is_same(mapping.setdefault(key, value), value):
            raise _fault(event, f"{_quoted(key)} a second time")
    return mapping


def _plain(event: yaml.ScalarEvent) -> str | int | float | bool | None:
    text = event.value
    if text in _WORDS:
        return _WORDS[text]
    if _INTEGER.fullmatch(text):
        return _integer(text)
    if _DECIMAL.fullmatch(text):
        return float(text)
    if _EXPONENT.fullmatch(text) and math.isinf(float(text)):
        return str(text)  # It overflows, so kubectl reads it as a string and writes it unquoted.
    if _OCTAL.fullmatch(text):
        return int(text, 8)
    if _AMBIGUOUS.fullmatch(text):
        raise DocumentError(
            f"line {line_of(event)}: {_quoted(text)} is ambiguous without quotes; put it in quotes "
            "if it is a string, or else use true, false or a plain decimal number"
        )
    return str(text)


def _fault(event: yaml.Event, what: str) -> DocumentError:
    return DocumentError(
        f"line {line_of(event)} contains {what}; write plain YAML without anchors, tags and "
        "repeated keys"
    )


def line_of(event: yaml.Event) -> int:
    return event.start_mark.line + 1 if event.start_mark else 0


def _check(value: Any, depth: int, nodes: list[int]) -> None:
    """Check depth and number of values, and reject values that JSON does not have."""
    nodes[0] -= 1
    if depth < 0 or nodes[0] < 0:
        raise DocumentError(
            f"it is nested deeper than {MAX_DEPTH} levels or has over {MAX_NODES} values"
        )
    if isinstance(value, float) and not math.isfinite(value):
        raise DocumentError("it contains a number that is not finite; put it in quotes")
    if isinstance(value, str) and _has_surrogate(value):
        raise DocumentError("it contains an unpaired surrogate; use a complete Unicode character")
    children: list[Any] = value if isinstance(value, list) else []
    if isinstance(value, dict):
        children = [*value.keys(), *value.values()]
    for child in children:
        _check(child, depth - 1, nodes)


def _has_surrogate(text: str) -> bool:
    return not text.isascii() and any("\ud800" <= each <= "\udfff" for each in text)


def _quoted(text: str) -> str:
    return f'"{clip(text, _SHOWN)}"'
