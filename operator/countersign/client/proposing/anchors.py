"""Expands YAML anchors, aliases and merge keys as kubectl does, because the operator rejects them.

This works on the parser's events, so each scalar keeps its text, its style and its line. Loading
the values and dumping them again would turn ``12:30`` into ``750``.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field

import yaml

from countersign.operations.objects.documents import MAX_NODES, DocumentError, line_of
from countersign.text.files import FILE_LIMIT

_MERGE_KEY = "<<"
_MERGE_TAG = "tag:yaml.org,2002:merge"
"""Some versions of yq write it before each merge key."""


@dataclass(frozen=True)
class _Node:
    """A scalar, or a list or map with its ``children``: the items, or the keys and values in turn.

    Aliases share a node. ``values`` and ``characters`` count what it has once they are expanded.
    """

    start: yaml.Event
    children: list[_Node] = field(default_factory=list)
    end: yaml.Event | None = None
    values: int = 1
    characters: int = 0

    @property
    def is_map(self) -> bool:
        return isinstance(self.start, yaml.MappingStartEvent)

    @property
    def pairs(self) -> Iterator[tuple[_Node, _Node]]:
        return zip(self.children[::2], self.children[1::2], strict=True)

    @property
    def text(self) -> str | None:
        return self.start.value if isinstance(self.start, yaml.ScalarEvent) else None

    def events(self) -> Iterator[yaml.Event]:
        yield self.start
        for child in self.children:
            yield from child.events()
        if self.end is not None:
            yield self.end


def expanded(events: Iterator[yaml.Event]) -> Iterator[yaml.Event]:
    """Yield the events of the same documents without anchors. Raises ``DocumentError``."""
    reader = _Reader(events)
    for event in events:
        yield event
        if isinstance(event, yaml.DocumentStartEvent):
            yield from reader.document().events()


class _Reader:
    """Reads nodes, and limits what aliases add to a file before anything is copied."""

    def __init__(self, events: Iterator[yaml.Event]) -> None:
        self._events = events
        self._anchors: dict[str, _Node] = {}
        self._added_values = self._added_characters = 0

    def document(self) -> _Node:
        self._anchors.clear()
        return self._node(next(self._events))

    def _node(self, event: yaml.Event) -> _Node:
        if isinstance(event, yaml.AliasEvent):
            return self._alias(event)
        anchor = getattr(event, "anchor", None)
        if isinstance(event, yaml.NodeEvent) and anchor is not None:
            event.anchor = None
            self._anchors.pop(anchor, None)  # An alias inside the value would refer to itself.
        if isinstance(event, yaml.ScalarEvent):
            node = _Node(event, characters=len(event.value))
        else:
            node = self._collection(event)
        if anchor is not None:
            self._anchors[anchor] = node
        return node

    def _collection(self, start: yaml.Event) -> _Node:
        children = []
        while not isinstance(event := next(self._events), yaml.CollectionEndEvent):
            children.append(self._node(event))
        if (written := _Node(start, children)).is_map:
            children = _merged(written)
        values = 1 + sum(child.values for child in children)
        return _Node(start, children, event, values, sum(child.characters for child in children))

    def _alias(self, event: yaml.AliasEvent) -> _Node:
        if (node := self._anchors.get(event.anchor or "")) is None:
            raise DocumentError(
                f"line {line_of(event)} has an alias without a complete anchor before it in the "
                "same document; write the value there"
            )
        self._added_values += node.values
        self._added_characters += node.characters
        if self._added_values > MAX_NODES or self._added_characters > FILE_LIMIT:
            raise DocumentError(
                f"the aliases up to line {line_of(event)} expand to too much data; use fewer, or "
                "split the file"
            )
        return node


def _merged(written: _Node) -> list[_Node]:
    """Return the keys and values of a map, with those of other maps in place of each ``<<``.

    As in kubectl, the later entry wins, even if it is merged. The YAML specification would keep an
    entry that is written before the ``<<``.
    """
    if not any(_is_merge_key(key) for key, _ in written.pairs):
        return written.children
    entries: dict[object, list[_Node]] = {}
    own_keys: set[str | None] = set()
    for position, (key, value) in enumerate(written.pairs):
        if _is_merge_key(key):
            for source in reversed(_maps_to_merge(key, value)):  # The first one in a list wins.
                entries |= {name.text or id(name): [name, inner] for name, inner in source.pairs}
        else:
            # A repeated key stays, so that the strict reader judges it.
            entries[position if key.text in own_keys else key.text] = [key, value]
            own_keys.add(key.text)
    return [node for entry in entries.values() for node in entry]


def _is_merge_key(key: _Node) -> bool:
    start = key.start
    is_merge = isinstance(start, yaml.ScalarEvent) and (
        start.implicit[0] or start.tag == _MERGE_TAG
    )
    return is_merge and key.text == _MERGE_KEY


def _maps_to_merge(key: _Node, value: _Node) -> list[_Node]:
    maps = value.children if isinstance(value.start, yaml.SequenceStartEvent) else [value]
    if not all(each.is_map for each in maps):
        raise DocumentError(
            f"line {line_of(key.start)} merges something that is not a map; write {_MERGE_KEY} "
            "only before a map or a list of maps"
        )
    return maps
