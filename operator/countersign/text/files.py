"""Reads text files that users provide, as kubectl reads them.

Errors never contain a part of the file, which may be secret.
"""

from __future__ import annotations

import codecs
from itertools import chain
from pathlib import Path
from typing import Any, BinaryIO, NamedTuple

import yaml

from countersign.errors import ConfigError

FILE_LIMIT = 1 << 20
_UTF_16 = (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)
_UNWANTED = {
    "\t": "a tab, where YAML has spaces",
    "\xa0": "a non-breaking space, where YAML has plain ones",
    "```": "```, which does not belong to the file",
}
_UNREADABLE = "it is not YAML that can be read"
_TEXT = "tag:yaml.org,2002:str"
_NOT_TEXTS = ("tag:yaml.org,2002:timestamp", "tag:yaml.org,2002:value")
_TAGS = {
    f"tag:yaml.org,2002:{name}"
    for name in ("str", "int", "float", "bool", "null", "map", "seq", "merge")
}
"""The types that JSON has, and the key ``<<``."""
_INTEGER = "tag:yaml.org,2002:int"
_MERGE = "tag:yaml.org,2002:merge"
_MAX_DIGITS = 1000
"""Python cannot print a number with several thousand digits."""
_MAX_DEPTH = 100
_VALUE_SIZE = 10
"""What each value counts toward the size of an alias, in addition to its characters."""


def read_text(path: Path) -> str:
    """Read a file. Raises ``ConfigError``."""
    try:
        with path.open("rb") as file:
            return read_stream(file)
    except OSError as error:
        raise ConfigError(f"it cannot be read: {error.strerror}") from None


def read_stream(file: BinaryIO) -> str:
    """Read UTF-8, or UTF-16 with its byte-order mark, as Windows saves it.

    Raises ``ConfigError`` for any other encoding, which would have to be guessed, and for a text
    that is too long, before all of it is read.
    """
    data = file.read(FILE_LIMIT + 1)
    if len(data) > FILE_LIMIT:
        raise ConfigError("it is longer than 1 MiB")
    try:
        text = data.decode("utf-16" if data.startswith(_UTF_16) else "utf-8-sig")
    except UnicodeDecodeError as error:
        line = data[: error.start].count(b"\n") + 1
        where = f"line {line} is"
    else:
        if "\0" not in text:
            return text
        where = "it is"
    raise ConfigError(f"{where} not in UTF-8: save the file again with this encoding")


def read_yaml(text: str) -> list[Any]:
    """Read all documents of YAML or JSON that are not empty. Raises ``ConfigError``.

    The result has only the types of JSON and no cycles. Aliases add at most about 1 MiB to it.
    """
    try:
        documents = yaml.load_all(text, _Loader)
        return [each for each in documents if each is not None]
    except yaml.MarkedYAMLError as error:
        line = error.problem_mark.line + 1 if error.problem_mark else 1
        raise ConfigError(f"line {line} is not YAML{_cause(text, line)}") from None
    except yaml.YAMLError, ValueError, LookupError, OverflowError:  # Such as !!bool maybe.
        raise ConfigError(_UNREADABLE) from None


def _cause(text: str, line: int) -> str:
    """Name a character that is invisible, or was copied from a chat, in this line or before it."""
    near = "\n".join(text.splitlines()[max(line - 2, 0) : line])
    found = [name for character, name in _UNWANTED.items() if character in near]
    return f": there is {found[0]}" if found else ""


class _Extent(NamedTuple):
    """How large and how deep a value is once its aliases are expanded."""

    size: int
    levels: int


class _Loader(yaml.SafeLoader):
    """Leaves times as they are written, rejects ambiguous keys, and limits aliases and depth.

    PyYAML would make a number of 12:30, and use only the last of the keys. It shares the value of
    an alias instead of copying it, so a small file can be huge for the code that walks through it.
    """

    def __init__(self, text: str) -> None:
        super().__init__(text)
        self._extents: dict[yaml.Node, _Extent] = {}
        """The extent of each node that has been read completely."""
        self._depth = 0
        self._added_by_aliases = 0

    def compose_node(self, parent: yaml.Node | None, index: Any) -> yaml.Node:
        event = self.peek_event()  # type: ignore[no-untyped-call]
        line = f"line {event.start_mark.line + 1}"
        self._check_depth(1, line)
        if not isinstance(event, yaml.AliasEvent):
            self.anchors.pop(event.anchor, None)  # As for kubectl, an anchor can be defined again.
        self._depth += 1
        node = super().compose_node(parent, index)
        self._depth -= 1
        if isinstance(event, yaml.AliasEvent):
            self._check_alias(node, line)
        elif node.tag == _INTEGER and len(node.value) > _MAX_DIGITS:
            raise ConfigError(f"{_UNREADABLE}: {line} has a number that is too long")
        elif node.tag in _TAGS:
            self._extents[node] = self._extent(node)
        else:
            raise ConfigError(f"{line} has a YAML tag that is not supported: remove it")
        return node

    def _check_depth(self, levels: int, line: str) -> None:
        if self._depth + levels > _MAX_DEPTH:
            raise ConfigError(f"{_UNREADABLE}: {line} is nested more than {_MAX_DEPTH} levels deep")

    def _check_alias(self, node: yaml.Node, line: str) -> None:
        if node not in self._extents:
            raise ConfigError(f"{line} has an alias inside the value that it refers to")
        self._check_depth(self._extents[node].levels, line)
        self._added_by_aliases += self._extents[node].size
        if self._added_by_aliases > FILE_LIMIT:
            raise ConfigError(f"the aliases up to {line} expand to too much data: use fewer")

    def _extent(self, node: yaml.Node) -> _Extent:
        if isinstance(node, yaml.ScalarNode):
            return _Extent(_VALUE_SIZE + len(node.value), 1)
        inner = [self._extents[each] for each in _children(node)]
        return _Extent(
            _VALUE_SIZE + sum(each.size for each in inner),
            1 + max((each.levels for each in inner), default=0),
        )

    def resolve(self, kind: Any, value: Any, implicit: Any) -> str:
        tag: str = super().resolve(kind, value, implicit)
        is_time = kind is yaml.ScalarNode and ":" in value
        return _TEXT if is_time or tag in _NOT_TEXTS else tag

    def compose_mapping_node(self, anchor: Any) -> yaml.MappingNode:
        node = super().compose_mapping_node(anchor)
        known: dict[str, yaml.Node] = {}
        for key, value in node.value:
            if not isinstance(key, yaml.ScalarNode) or key.tag == _MERGE:
                continue
            # Helm charts often render a label twice, which is unambiguous if the values are equal.
            if not _is_same(known.setdefault(key.value, value), value):
                raise ConfigError(f"line {key.start_mark.line + 1} has a key for the second time")
        return node


def _is_same(first: yaml.Node, second: yaml.Node) -> bool:
    """Whether two nodes are written with the same types and values, in the same order."""
    if first is second:
        return True
    if type(first) is not type(second) or first.tag != second.tag:
        return False
    if isinstance(first, yaml.ScalarNode):
        return bool(first.value == second.value)
    ours, theirs = _children(first), _children(second)
    return len(ours) == len(theirs) and all(map(_is_same, ours, theirs, strict=True))


def _children(node: yaml.Node) -> list[yaml.Node]:
    """Return the items of a list, or the keys and values of a map."""
    return list(chain(*node.value) if isinstance(node, yaml.MappingNode) else node.value)
