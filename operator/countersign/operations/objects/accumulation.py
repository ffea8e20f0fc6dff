"""Predicts the result of a patch on an object that earlier patches have not changed yet.

The API server makes a dry run only on the object as it is. Its result is right for the fields that
the patch names. For all others, the earlier changes are carried over. The execution compares the
real changes with the prediction, so a wrong one stops the request instead of being applied.
"""

from __future__ import annotations

from typing import Any

from countersign.cluster.interface import JsonObject, PatchType
from countersign.operations.objects.differences import ABSENT

_WHOLE = object()
"""In the outline of a patch: it sets or removes everything below this place."""


class UnpredictableError(Exception):
    """The result depends on the order or the merge key of a list that was changed earlier."""


def stacked(
    present: JsonObject,
    earlier: JsonObject,
    result: JsonObject,
    patch: JsonObject | list[JsonObject],
    form: PatchType,
) -> JsonObject:
    """The result of a patch on ``earlier``, given its ``result`` on ``present``."""
    if isinstance(patch, list):
        outline = _outline_of_json_patch(patch, present, earlier)
    else:
        outline = _outline(patch, merges_lists=form is not PatchType.MERGE)
    found: JsonObject = _merge(present, earlier, result, outline)
    return found


def carried_over(base: JsonObject, changed: JsonObject, present: JsonObject) -> JsonObject:
    """``present`` with the changes that turned its older version ``base`` into ``changed``."""
    found: JsonObject = _merge(base, changed, present, ABSENT)
    return found


def _merge(present: Any, earlier: Any, result: Any, outline: Any) -> Any:
    if earlier == present or outline is _WHOLE:
        return result
    if outline is ABSENT and result == present:
        return earlier
    if isinstance(outline, list):  # A list without names is replaced, or merged by an unknown key.
        if not isinstance(result, list) or len(result) != len(outline):
            raise UnpredictableError
        return result
    values = (present, earlier, result)
    maps = [found for each in values if (found := _as_map(each)) is not None]
    if len(maps) < len(values):
        return result
    merged = {}
    for key in {**maps[1], **maps[2]}:
        below = ABSENT if outline is ABSENT else outline.get(key, ABSENT)
        value = _merge(*(each.get(key, ABSENT) for each in maps), below)  # type: ignore[call-arg]
        if value is not ABSENT:
            merged[key] = value
    if not merged and result is ABSENT:
        return ABSENT
    return list(merged.values()) if any(isinstance(each, list) for each in values) else merged


def _as_map(value: Any) -> JsonObject | None:
    """A map, or the elements of a list by their unique names; None for other values."""
    if value is ABSENT or isinstance(value, dict):
        return {} if value is ABSENT else value
    if not isinstance(value, list) or not all(isinstance(each, dict) for each in value):
        return None
    named = {each["name"]: each for each in value if isinstance(each.get("name"), str)}
    return named if len(named) == len(value) else None


def _outline(patch: Any, *, merges_lists: bool) -> Any:
    """The places that a patch names, as maps within each other."""
    if isinstance(patch, list) and not merges_lists:
        return _WHOLE
    found = _as_map(patch)
    if isinstance(patch, list) and not found:
        return patch if any(isinstance(each, dict) for each in patch) else _WHOLE
    if found is None or "$patch" in found or "$retainKeys" in found:
        return _WHOLE
    return {key: _outline(value, merges_lists=merges_lists) for key, value in found.items()}


def _outline_of_json_patch(
    patch: list[JsonObject], present: JsonObject, earlier: JsonObject
) -> JsonObject:
    outline: JsonObject = {}
    for each in patch:
        if each.get("op") in ("copy", "move"):
            raise UnpredictableError
        if each.get("op") == "test":
            continue
        *parents, last = _keys(each, present, earlier)
        place = outline
        for key in parents:
            if (place := place.setdefault(key, {})) is _WHOLE:
                break
        else:
            place[last] = _WHOLE
    return outline


def _keys(operation: JsonObject, present: Any, earlier: Any) -> list[str]:
    """The path of a JSON patch operation, with names instead of indexes.

    It ends where the earlier patches have changed nothing.
    """
    keys: list[str] = []
    parts = str(operation.get("path")).split("/")[1:]
    for position, part in enumerate(parts, start=1):
        if keys and present == earlier:
            break
        key = part.replace("~1", "/").replace("~0", "~")
        before, after = _as_map(present), _as_map(earlier)
        if before is None or after is None:
            raise UnpredictableError
        if isinstance(present, list) or isinstance(earlier, list):
            is_replaced = position == len(parts) and operation.get("op") != "remove"
            if is_replaced or not key.isdecimal() or list(before) != list(after):
                raise UnpredictableError
            key = list(before)[int(key)]
        keys.append(key)
        present, earlier = before.get(key, ABSENT), after.get(key, ABSENT)
    if not keys:
        raise UnpredictableError
    return keys
