"""Keeps the private values of variables and commands out of the edits of a reverse patch.

An edit is stored in the request. So an old value is marked as ``saved``, and comes from a revision
or a copy. A private value that the change has brought back is replaced by ``wasOutline``.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from countersign.cluster.interface import FIELD_MANAGER, JsonObject
from countersign.operations.model.change import compact, digest_of, texts
from countersign.operations.model.field_path import Element
from countersign.operations.objects.differences import ABSENT
from countersign.operations.objects.fields import managers
from countersign.operations.objects.hiding import Hiding, differences
from countersign.operations.reverse.edits import Edit, Path, in_object, value_of

OUTLINE = "wasOutline"


def without_private_values(
    edits: Iterable[Edit], old: JsonObject, new: JsonObject, hiding: Hiding
) -> Iterator[Edit]:
    """Yield the edits from ``new`` back to ``old`` in a form that may be stored.

    ``hiding`` is that of the change. A saved value still is in its edit, for the caller to remove.
    """
    unwritten = Hiding(hiding.versions)  # Comparing old values with written ones confirms guesses.
    for edit in _with_whole_lists(list(edits), old, new, hiding, unwritten):
        keys, stored = keys_of_edit(edit["path"]), dict(edit)
        if edit["op"] == "restore" and unwritten.has_private(edit.get("value"), keys):
            stored["saved"] = True
        if edit["op"] == "restore" and hiding.has_private(edit.get("was"), keys):
            stored[OUTLINE] = _outline(stored.pop("was"), keys)
        yield stored


def with_conditions(edits: Sequence[Edit], live: JsonObject) -> list[Edit]:
    """Give each edit with an outline the present value as its condition, if that fits.

    It fits if it looks the same in a plan, and no other program has written the field.
    """
    return [_with_condition(edit, live) if OUTLINE in edit else edit for edit in edits]


def _with_condition(edit: Edit, live: JsonObject) -> Edit:
    keys, present = keys_of_edit(edit["path"]), value_of(live, edit["path"])
    is_ours = {*managers(live, keys)} <= {FIELD_MANAGER}
    fits = is_ours and present is not None and _outline(present, keys) == edit[OUTLINE]
    return edit | ({"was": present} if fits else {"wasDigest": ""})


def _outline(value: Any, keys: tuple[str, ...]) -> str:
    """Return a digest of only what a plan would show of a value."""
    for key in reversed(keys):
        value = [{"name": key, **value}] if isinstance(key, Element) else {key: value}
    return digest_of(texts(differences(value, {})))


def keys_of_edit(path: Path) -> tuple[str, ...]:
    """Return the path of an edit as that of a difference. An element without a name gets none."""
    return tuple(
        Element(key.get("name", "")) if isinstance(key, dict) else key for key in in_object(path)
    )


def _with_whole_lists(
    edits: Sequence[Edit], old: JsonObject, new: JsonObject, hiding: Hiding, unwritten: Hiding
) -> Iterator[Edit]:
    """Restore a list as a whole if a part of it could be named only by private values."""
    paths = (_private_list(edit, hiding, unwritten) for edit in edits)
    lists = {compact(path): path for path in paths if path}

    def is_within_a_list(path: Path) -> bool:
        return any(compact(path[:length]) in lists for length in range(1, len(path)))

    for edit in edits:
        if not (compact(edit["path"]) in lists or is_within_a_list(edit["path"])):
            yield edit
    for path in (path for path in lists.values() if not is_within_a_list(path)):
        values = {"was": value_of(new, path, ABSENT), "value": value_of(old, path, ABSENT)}
        yield {"op": "restore", "path": path} | {k: v for k, v in values.items() if v is not ABSENT}


def _private_list(edit: Edit, hiding: Hiding, unwritten: Hiding) -> Path | None:
    """Return the path of a list whose elements an edit selects or splices by private values."""
    path: Path = edit["path"]
    for depth, key in enumerate(path):
        if isinstance(key, dict) and unwritten.has_private(key, keys_of_edit(path[: depth + 1])):
            return path[:depth]
    if edit["op"] != "splice":
        return None
    keys = keys_of_edit(path)
    is_private = unwritten.has_private(edit["value"], keys) or hiding.has_private(edit["was"], keys)
    return path if is_private else None
