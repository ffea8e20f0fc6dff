"""Finds a field of an object, the managers that own it, and whether its value is generated.

A field is named by the keys of its path. A key in a list is the name of an element, or its index.
"""

import re
from collections.abc import Sequence
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.model.change import Change
from countersign.operations.objects.differences import ABSENT
from countersign.operations.objects.managed_fields import element_entry, entries_of, list_keys

SET_BY_SERVER = ("managedFields", "resourceVersion", "generation", "uid", "creationTimestamp")
"""The metadata fields that the API server sets in every object."""

_ALLOCATED = ("clusterIP", "clusterIPs", "healthCheckNodePort", "nodePort")
_TIME = re.compile(
    r'"?(?:[0-9]{4}-[0-9]{2}-[0-9]{2}[T ][0-9:.]{5,18}[-+Z0-9:]*|1[0-9]{9}(?:[0-9]{3}){0,3})"?'
)


def value_at(
    value: Any, keys: Sequence[str], default: Any = ABSENT, *, only_by_name: bool = False
) -> Any:
    """Return the value of a field, or ``default`` if the object does not have the field."""
    for key in keys:
        if isinstance(value, list):
            value = _element(value, key, only_by_name=only_by_name)
        else:
            value = value.get(key, ABSENT) if isinstance(value, dict) else ABSENT
    return default if value is ABSENT else value


def _element(elements: list[Any], key: str, *, only_by_name: bool) -> Any:
    """Find an element by its name, by ``2:name`` for the second of that name, or by its index."""

    def named(name: str) -> list[Any]:
        return [item for item in elements if isinstance(item, dict) and item.get("name") == name]

    if matches := named(key):
        return matches[0]
    count, colon, name = key.partition(":")
    if only_by_name or not count.isdecimal():
        return ABSENT
    candidates, index = (named(name), int(count) - 1) if colon else (elements, int(count))
    return candidates[index] if 0 <= index < len(candidates) else ABSENT


def is_only_moved(live: JsonObject, after: JsonObject | None, keys: Sequence[str]) -> bool:
    """Whether a field is in an element of a list that a change keeps as it is, at another index.

    Plans compare elements without unique names by position, so an insertion changes all later ones.
    """
    for depth in range(1, len(keys)):
        elements = value_at(after, keys[:depth])
        if isinstance(elements, list) and value_at(live, keys[: depth + 1]) in elements:
            return True
    return False


def owners(live: JsonObject, keys: Sequence[str]) -> list[JsonObject]:
    """Return the entries of ``managedFields`` that own a field or a part of it, oldest first.

    If no entry lists members of a map or list, it is taken to be atomic: its owners own everything
    in it. Only the kind's schema could tell that from a map whose members are all defaults.
    """
    owning = [(entry, part(entry, "fieldsV1")) for entry in entries_of(live)]
    value: Any = live
    for depth, key in enumerate(keys):
        if depth and not any(fields for _, fields in owning):
            break
        is_list, value = isinstance(value, list), value_at(value, (key,))
        members = (
            (entry, element_entry(fields, value) if is_list else fields.get(f"f:{key}"))
            for entry, fields in owning
        )
        owning = [(entry, fields) for entry, fields in members if fields is not None]
    return sorted((entry for entry, _ in owning), key=lambda entry: str(entry.get("time")))


def managers(live: JsonObject, keys: Sequence[str]) -> list[str]:
    """Return the names of the field managers that own a field, oldest first."""
    return [str(entry.get("manager")) for entry in owners(live, keys)]


def disown(fields: JsonObject, value: Any, keys: Sequence[str]) -> None:
    """Remove a field of ``value`` from a manager's ``fields``, with what only leads to it."""
    is_list, child = isinstance(value, list), value_at(value, keys[:1])
    below = element_entry(fields, child) if is_list else fields.get(f"f:{keys[0]}")
    if below is None:
        return
    identity = (list_keys(fields) or ()) if is_list else ()
    is_whole = not keys[1:] or keys[1] in identity  # With another key, it was another element.
    if below and not is_whole:
        disown(below, child, keys[1:])
    if is_whole or below.keys() <= {".", *(f"f:{key}" for key in identity)}:
        del fields[next(key for key in fields if fields[key] is below)]


def is_generated(change: Change, requested: str) -> bool:
    """Whether the new value of a change differs between a dry run and the write.

    That holds for what the API server allocates, and for timestamps that admission adds. A value
    that occurs in ``requested``, the text of the requester's patch or manifest, is never generated.
    """
    if change.after is None or not (is_time(change.after) or is_allocated(change.path)):
        return False
    return change.after.strip('[]"') not in requested


def is_allocated(keys: Sequence[Any]) -> bool:
    """Whether a field is an address or port that the API server allocates for a Service."""
    return bool(keys) and keys[0] == "spec" and keys[-1] in _ALLOCATED


def is_time(value: Any) -> bool:
    """Whether a value looks like a timestamp, in the notation of RFC 3339 or of Unix."""
    return isinstance(value, str) and _TIME.fullmatch(value) is not None
