"""The edits that take an object from its state after a change back to the one before.

They are written like a JSON patch, with three operations of their own. A path is a list of the keys
of maps, and of selectors for the elements of lists, such as ``{"name": "web"}``. It can continue
into the manifest in kubectl's ``last-applied-configuration``. An absent member is an absent value.

- ``restore``: the field has ``value`` again, if it still has what it ``was`` after the change.
- ``splice``: the same for successive elements of a list without keys, which were at ``index``.
  If it only removes elements, ``length`` is that of the list without them.
- ``reorder``: the element follows the one that ``after`` selects again, or else is at ``index``.
"""

import json
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from itertools import takewhile
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.operations.model.change import compact
from countersign.operations.objects.differences import (
    ABSENT,
    LAST_APPLIED,
    drop_hold_marker,
    is_same,
    manifest_in,
)

Edit = JsonObject
Path = list[Any]
APPLIED_MANIFEST: Path = ["metadata", "annotations", LAST_APPLIED]
OPS = ("restore", "splice", "reorder")
_MOST_COMPARED = 64
"""In a longer list without keys, elements are replaced as a whole."""
_KEYS = (
    *(("name",), ("mountPath",), ("containerPort", "protocol"), ("port", "protocol")),
    *(("host",), ("path",), ("key", "effect")),
)
"""The fields that can identify the elements of a list, in the order of preference."""


def edits_between(before: Any, after: Any, path: Sequence[Any] = ()) -> Iterator[Edit]:
    """The edits from ``after`` to ``before``. They name nothing that is the same in both."""
    path = list(path)
    if is_same(before, after):
        return
    if isinstance(before, dict) and isinstance(after, dict):
        for key in sorted({*before, *after}):
            yield from edits_between(before.get(key, ABSENT), after.get(key, ABSENT), [*path, key])
    elif isinstance(before, list) and isinstance(after, list):
        keys = next((keys for keys in _KEYS if _identify(keys, before, after)), None)
        yield from _by_keys(keys, before, after, path) if keys else _by_value(before, after, path)
    elif path == APPLIED_MANIFEST and (old := manifest_in(before)) and (new := manifest_in(after)):
        drop_hold_marker(old)
        drop_hold_marker(new)
        yield from edits_between(old, new, path)
    else:
        values = {"was": after, "value": before}
        yield {"op": "restore", "path": path} | {k: v for k, v in values.items() if v is not ABSENT}


def selected(elements: Sequence[Any], selector: JsonObject) -> list[int]:
    """The indexes of the maps that have all members of a selector."""
    return [
        index
        for index, element in enumerate(elements)
        if isinstance(element, dict)
        and all(is_same(element.get(key, ABSENT), value) for key, value in selector.items())
    ]


def is_recorded(path: Path) -> bool:
    """Whether a path is that of kubectl's recorded manifest, or leads into it."""
    return path[: len(APPLIED_MANIFEST)] == APPLIED_MANIFEST


def in_object(path: Path) -> Path:
    """Return the path of a field in the object, given its path in the recorded manifest."""
    return path[len(APPLIED_MANIFEST) :] if is_recorded(path) else path


def value_of(live: JsonObject, path: Path, default: Any = None) -> Any:
    """Return the value at the path of an edit, or ``default`` if the object has none."""
    value: Any = live
    for depth, key in enumerate(path):
        if path[:depth] == APPLIED_MANIFEST:
            value = manifest_in(value)
        if isinstance(key, dict):
            indexes = selected(value, key) if isinstance(value, list) else []
            value = value[indexes[0]] if indexes else ABSENT
        else:
            value = value.get(key, ABSENT) if isinstance(value, dict) else ABSENT
    return default if value is ABSENT else value


def _identify(keys: Sequence[str], *versions: list[Any]) -> bool:
    def has_keys(element: Any) -> bool:
        return isinstance(element, dict) and all(_is_simple(element.get(key)) for key in keys)

    return all(
        all(map(has_keys, elements)) and len(_keyed(keys, elements)) == len(elements)
        for elements in versions
    )


def _keyed(keys: Sequence[str], elements: list[Any]) -> dict[str, Any]:
    """Return the elements of a list by their values for ``keys``, written as a JSON object."""
    return {compact({key: element[key] for key in keys}): element for element in elements}


def _is_simple(value: Any) -> bool:
    return isinstance(value, (str, int))


def _by_keys(
    keys: Sequence[str], before: list[Any], after: list[Any], path: Path
) -> Iterator[Edit]:
    old, new = _keyed(keys, before), _keyed(keys, after)
    for key in {**new, **old}:
        selector = json.loads(key)
        yield from edits_between(old.get(key, ABSENT), new.get(key, ABSENT), [*path, selector])
    order = list(old)
    blocks = SequenceMatcher(None, order, list(new), autojunk=False).get_matching_blocks()
    in_place = {*range(start, start + size) for start, _, size in blocks}
    for index, key in enumerate(order):
        if index not in in_place:
            place = {"index": index} | ({"after": json.loads(order[index - 1])} if index else {})
            yield {"op": "reorder", "path": [*path, json.loads(key)], **place}


def _by_value(before: list[Any], after: list[Any], path: Path) -> Iterator[Edit]:
    """Yield the edits that turn the list ``after`` back into ``before``, for a list without keys.

    The edits cover only the range from the first to the last element that differs.
    """
    start = _common(before, after)
    end = _common(before[start:][::-1], after[start:][::-1])
    old, new = before[start : len(before) - end], after[start : len(after) - end]
    if len(old) != len(new):
        if not new and start:  # The element before them shows where they belong.
            start -= 1
            old, new = [before[start], *old], [before[start]]
        splice = {"op": "splice", "path": path, "index": start, "was": new, "value": old}
        yield splice if old else splice | {"length": len(before)}
        return
    for index, (value, was) in enumerate(zip(old, new, strict=True), start):
        if is_same(value, was):
            continue
        if (selector := _selector(before, after, index)) is not None:
            yield from edits_between(value, was, [*path, selector])
        else:
            yield {"op": "splice", "path": path, "index": index, "was": [was], "value": [value]}


def _common(first: list[Any], second: list[Any]) -> int:
    return sum(takewhile(bool, map(is_same, first, second, strict=False)))


def _selector(before: list[Any], after: list[Any], index: int) -> JsonObject | None:
    """Return the unchanged simple fields that identify the element at ``index`` in both lists.

    Returns None if the element is not a map, if another one matches too, or if the list is long.
    """
    old, new = before[index], after[index]
    if not (isinstance(old, dict) and isinstance(new, dict)) or len(before) > _MOST_COMPARED:
        return None
    kept = {k: v for k, v in old.items() if _is_simple(v) and is_same(v, new.get(k, ABSENT))}
    return kept if selected(before, kept) == selected(after, kept) == [index] else None
