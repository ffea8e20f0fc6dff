"""The differences between two JSON objects.

Approvers rely on them, so every difference is included and unambiguous: a changed order of a list
is shown, and ``"3"`` is distinguished from ``3``.
"""

import json
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.model.change import compact
from countersign.operations.model.field_path import Element, FieldPath, Keys
from countersign.operations.objects.list_entries import match_entries
from countersign.schema.models import is_our_key

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
"""The annotation with which kubectl apply stores a copy of the whole object."""
_LONGEST_JSON = 1024
EMPTIED = "…"
"""How plans write ``ITEMIZED``."""
ABSENT = sentinel("ABSENT")
"""The value of a missing field."""
ITEMIZED = sentinel("ITEMIZED")
"""The old value of a map or list that was emptied: what it had are differences of their own."""


@dataclass(frozen=True)
class Difference:
    """A field that differs and has no subfields.

    A missing value is ``ABSENT``. If a map or list was emptied, ``before`` is ``ITEMIZED``.
    """

    path: FieldPath
    before: Any
    after: Any


def compare(
    before: Any, after: Any, path: Keys = (), *, by_content: bool = False
) -> Iterator[Difference]:
    """Yield all fields that differ, in order.

    With ``by_content``, entries of lists without names are paired as in ``list_entries.py``.
    """
    if is_same(before, after):
        return
    if _both(dict, before, after):
        yield from _maps(before, after, path, by_content=by_content)
    elif _both(list, before, after) and not (_is_flat(before) and _is_flat(after)):
        yield from _lists(before, after, path, by_content=by_content)
    else:
        yield Difference(FieldPath(path), before, after)


def _both(type_: type, before: Any, after: Any) -> bool:
    """Whether the values that are present all have this type, and at least one is not empty."""
    present = [each for each in (before, after) if each is not ABSENT]
    return all(isinstance(each, type_) for each in present) and any(present)


def _maps(before: Any, after: Any, path: Keys, *, by_content: bool) -> Iterator[Difference]:
    if after == {} and path:
        yield Difference(FieldPath(path), ITEMIZED, {})
    was, will = ({} if before is ABSENT else before), ({} if after is ABSENT else after)
    for key in sorted({*was, *will} - _named_by_path(path, was, will)):
        yield from compare(
            was.get(key, ABSENT), will.get(key, ABSENT), (*path, key), by_content=by_content
        )


def _lists(before: Any, after: Any, path: Keys, *, by_content: bool) -> Iterator[Difference]:
    """Compare elements by their ``name`` if all have one, else by index or by content."""
    was, will = ([] if before is ABSENT else before), ([] if after is ABSENT else after)
    if after == []:
        yield Difference(FieldPath(path), ITEMIZED, [])
    old, new = _by_name(was), _by_name(will)
    order = None
    if old is not None and new is not None:
        order = None if _keeps_order(list(old), list(new)) else (", ".join(old), ", ".join(new))
    elif by_content:
        old, new, order = match_entries(was, will)
    else:
        old, new = _by_index(was), _by_index(will)
    if order is not None:
        yield Difference(FieldPath((*path, Element("order"))), *order)
    for name in dict.fromkeys((*old, *new)):
        values = old.get(name, ABSENT), new.get(name, ABSENT)
        yield from compare(*values, (*path, Element(name)), by_content=by_content)


def _named_by_path(path: Keys, was: Any, will: Any) -> set[str]:
    """Leave out the ``name`` of an element, which is in its path, unless it has no other field."""
    is_named = isinstance(path[-1] if path else None, Element)
    names = {str(each.get("name")) for each in (was, will) if each}
    return {"name"} if is_named and names == {path[-1]} and {*was, *will} != {"name"} else set()


def _by_name(elements: list[Any]) -> dict[str, Any] | None:
    """Return the elements of a list by their ``name``; None if one has no name.

    A repeated name is prefixed with a number, as in ``2:web``.
    """
    named: dict[str, Any] = {}
    times: Counter[str] = Counter()
    for each in elements:
        name = each.get("name") if isinstance(each, dict) else None
        if not isinstance(name, str):
            return None
        key = name
        while key in named:
            times[name] += 1
            key = f"{times[name] + 1}:{name}"
        named[key] = each
    return named


def _by_index(elements: list[Any]) -> dict[str, Any]:
    return {str(index): each for index, each in enumerate(elements)}


def _keeps_order(before: list[str], after: list[str]) -> bool:
    """Whether elements were only removed, or added at the end."""
    present = set(after)
    kept = [name for name in before if name in present]
    return after[: len(kept)] == kept


def _is_flat(value: Any) -> bool:
    """Whether a list has only simple values; such lists are shown as a whole."""
    return value is ABSENT or not any(isinstance(each, (dict, list)) for each in value)


def is_same(before: Any, after: Any) -> bool:
    """Whether two JSON values are equal; for Python, ``1 == True``."""
    if isinstance(before, dict) and isinstance(after, dict):
        return before.keys() == after.keys() and all(
            is_same(value, after[key]) for key, value in before.items()
        )
    if isinstance(before, list) and isinstance(after, list):
        return len(before) == len(after) and all(map(is_same, before, after, strict=True))
    return isinstance(before, bool) == isinstance(after, bool) and bool(before == after)


def text_of(value: Any) -> str | None:
    """Write a value as plans do; None if it is missing."""
    if value is ABSENT:
        return None
    if value is ITEMIZED:
        return EMPTIED
    if isinstance(value, str) and not _looks_like_json(value):
        return value
    return compact(value)


def unquoted(text: str | None) -> str | None:
    """The string that a value of ``differences`` stands for; other values stay as they are."""
    if text is not None and text.startswith('"'):
        with suppress(ValueError):
            return str(json.loads(text))
    return text


def _looks_like_json(text: str) -> bool:
    """Whether a string has to be quoted to distinguish it from another JSON value."""
    if len(text) > _LONGEST_JSON:
        return text.startswith(('"', "{", "["))
    try:
        json.loads(text)
    except ValueError:
        return text.startswith('"')
    return True


def is_data(kind: str, field: str) -> bool:
    """Whether a field has the content of a Secret or ConfigMap, which requests must not show."""
    return kind in ("ConfigMap", "Secret") and field in ("binaryData", "data", "stringData")


def drop_hold_marker(applied: JsonObject) -> None:
    """Remove what admission adds to the manifest in ``LAST_APPLIED`` while an object is held."""
    annotations = part(applied, "metadata", "annotations")
    for key in list(filter(is_our_key, annotations)):
        del annotations[key]


def manifest_in(annotation: Any) -> JsonObject | None:
    """The manifest that kubectl has recorded; None if the annotation has none."""
    try:
        manifest = json.loads(annotation)
    except TypeError, ValueError, RecursionError:
        return None
    return manifest if isinstance(manifest, dict) else None
