"""The fields that a hold leaves out because their values cannot last, or are not from Git.

Planning decides this for each step, and stores it in ``notHeld``.
"""

import re
from collections.abc import Iterable
from functools import reduce

from countersign.cluster.interface import JsonObject
from countersign.operations.holds.changes import field_changes
from countersign.operations.holds.marks import Marks
from countersign.operations.holds.values import path_of, text_at
from countersign.operations.model.change import REPLICAS
from countersign.operations.model.field_path import FieldPath, Keys, entry_path, field_path

_KUSTOMIZE_HASH = re.compile(r".+-[2456789bcdfghkmt]{10}")
"""Kustomize appends ten hexadecimal digits, with g, h, k, m and t in place of 0, 1, 3, a and e."""
_CONFIG_MAP = ("data", "binaryData", "immutable", "metadata")
_REASONS = {
    REPLICAS: "an autoscaler controls the replicas",
    **dict.fromkeys(_CONFIG_MAP, "its name is generated, so a commit replaces the ConfigMap"),
}
_INTERIM = "an earlier step has set it, so its value in Git is unknown"
_MOST_INTERIM, _LONGEST_FIELD = 28, 253
"""What fits into ``notHeld`` beside the other fields."""


def excluded_fields(
    live: JsonObject, after: JsonObject, *, has_autoscaler: bool
) -> tuple[str, ...]:
    """Return the fields in which a step replaces values that are not to be held."""
    fields: tuple[str, ...] = (REPLICAS,) if has_autoscaler else ()
    if live.get("kind") == "ConfigMap" and _KUSTOMIZE_HASH.fullmatch(live["metadata"]["name"]):
        fields += _CONFIG_MAP
    changes = field_changes(live, after) if fields else ()
    replaced = [change.keys for change in changes if not change.is_added]
    return tuple(field for field in fields if any(_is_in(keys, field) for keys in replaced))


def interim_fields(
    first: JsonObject, live: JsonObject, after: JsonObject, marks: Marks
) -> tuple[str, ...]:
    """Return the fields in which a step replaces a value that an earlier step set and did not hold.

    ``first`` is the object before the request. Holding such a field would hold back a commit with
    the value in between, which Git never had. The last key is in brackets, unlike in ``_REASONS``.
    """
    held = {line.path for line in marks.fields if line.is_intact(live)}
    fields = (
        entry_path(reduce(field_path, change.keys[:-1], "").lstrip("."), change.keys[-1])
        for change in (() if first is live else field_changes(live, after))
        if not change.is_added and (path := path_of(change.keys)) not in held
        if text_at(live, path) != text_at(first, path)
    )
    return tuple(field for field in fields if len(field) <= _LONGEST_FIELD)[:_MOST_INTERIM]


def cannot_last(keys: Keys, excluded: Iterable[str]) -> bool:
    """Whether a path is left out because another writer is expected to change it."""
    return why_excluded(keys, excluded) not in ("", _INTERIM)


def why_excluded(keys: Keys, excluded: Iterable[str]) -> str:
    """Return why a path is not held; empty if it is in none of the ``excluded`` fields."""
    return next((_REASONS.get(field, _INTERIM) for field in excluded if _is_in(keys, field)), "")


def _is_in(keys: Keys, field: str) -> bool:
    return FieldPath(keys).starts_with(FieldPath.parse(field))
