"""Applies edits to an object that other writers may have changed since."""

from collections.abc import Callable, Iterable, Sequence
from copy import deepcopy
from itertools import islice
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.operations.model.change import compact, digest_of, escaped_like_go
from countersign.operations.model.field_path import field_path
from countersign.operations.objects.differences import ABSENT, is_same, manifest_in
from countersign.operations.objects.fields import is_allocated, is_time
from countersign.operations.objects.spelling import can_be_respelled, means_the_same
from countersign.operations.reverse.edits import (
    APPLIED_MANIFEST,
    OPS,
    Edit,
    Path,
    edits_between,
    selected,
)

_REPLICAS = ["spec", "replicas"]
_MAX_DEPTH = 64
_IsSame = Callable[[Any, Any], bool]
"""Whether a value that a change has written is still the present one."""


class ChangedSinceError(Exception):
    """A field has neither the value that the change wrote nor the one from before."""

    def __init__(self, path: Path) -> None:
        field = ""
        for key in path:
            is_key = isinstance(key, str)
            field = field_path(field, key) if is_key else f"{field}[{_label(key)}]"
        self.field = field.removeprefix(".")


def _label(selector: JsonObject) -> str:
    return ",".join(map(str, selector.values())) or "0"


def is_edit(edit: Any) -> bool:
    """Whether a step of a patch is a well-formed edit."""
    if not (isinstance(edit, dict) and edit.get("op") in OPS):
        return False
    path, index = edit.get("path"), edit.get("index")
    if not (isinstance(path, list) and 0 < len(path) <= _MAX_DEPTH):
        return False
    if not all(isinstance(key, (str, dict)) for key in path):
        return False
    if edit["op"] == "restore":
        return True
    has_index = isinstance(index, int) and index >= 0
    if edit["op"] == "reorder":
        return has_index and isinstance(path[-1], dict) and isinstance(edit.get("after", {}), dict)
    return has_index and all(isinstance(edit.get(member), list) for member in ("was", "value"))


def restored(live: JsonObject, edits: Sequence[Edit]) -> JsonObject:
    """The object with the edits. Raises ``ChangedSinceError``.

    Two things are left as other writers have set them instead: the replicas, which an autoscaler
    changes at any time, and what a later apply has recorded in its annotation.
    """
    result = deepcopy(live)
    for edit in deepcopy(edits):
        same = means_the_same if can_be_respelled(live, edit["path"]) else is_same
        try:
            result = _edited(result, edit, 0, same)
        except ChangedSinceError:
            is_record = edit["path"][: len(APPLIED_MANIFEST)] == APPLIED_MANIFEST
            if not (is_record or (edit["path"] == _REPLICAS and len(edits) > 1)):
                raise
    return result


def _edited(node: Any, edit: Edit, depth: int, same: _IsSame) -> Any:
    """The value that the first ``depth`` keys of the path lead to, after the edit."""
    path = edit["path"]
    if depth == len(path):
        return _spliced(node, edit) if edit["op"] == "splice" else _restored(node, edit, same)
    if path[:depth] == APPLIED_MANIFEST and not isinstance(node, dict):
        manifest = manifest_in(node)
        return node if manifest is None else _like_kubectl(_edited(manifest, edit, depth, same))
    key = path[depth]
    kind: type = dict if isinstance(key, str) else list
    if node is not ABSENT and not isinstance(node, kind):
        raise ChangedSinceError(path[:depth])
    parent: Any = kind() if node is ABSENT else node
    if not isinstance(key, str):
        _edit_element(parent, edit, depth, same)
    elif (child := _edited(parent.get(key, ABSENT), edit, depth + 1, same)) is ABSENT:
        parent.pop(key, None)
    else:
        parent[key] = child
    return parent or node


def _edit_element(elements: list[Any], edit: Edit, depth: int, same: _IsSame) -> None:
    path = edit["path"]
    indexes, is_last = selected(elements, path[depth]), depth + 1 == len(path)
    if not path[depth]:  # It was the only one, so others have been appended.
        indexes = indexes[:1]
    if len(indexes) > 1:
        raise ChangedSinceError(path[: depth + 1])
    if is_last and edit["op"] == "reorder":
        if indexes:
            moved = elements.pop(indexes[0])
            previous = selected(elements, edit["after"]) if "after" in edit else []
            elements.insert(
                previous[0] + 1 if previous else min(edit["index"], len(elements)), moved
            )
        return
    child = _edited(elements[indexes[0]] if indexes else ABSENT, edit, depth + 1, same)
    if indexes:
        elements[indexes[0] : indexes[0] + 1] = [] if child is ABSENT else [child]
    elif child is not ABSENT:
        if not is_last:
            raise ChangedSinceError(path[: depth + 1])
        elements.append(child)


def _restored(live: Any, edit: Edit, same: _IsSame) -> Any:
    path, value, was = edit["path"], edit.get("value", ABSENT), edit.get("was", ABSENT)
    if is_same(live, value):
        return live
    if "wasDigest" in edit:
        if live is not ABSENT and digest_of(live) == edit["wasDigest"]:
            return value
    elif same(was, live) or _is_as_written(live, was, path, is_new=value is ABSENT):
        return value
    elif _is_shared(live, value, was) and isinstance(path[-1], str):
        old, new = (type(live)() if side is ABSENT else side for side in (value, was))
        for inner in edits_between(old, new, path):
            live = _edited(live, inner, len(path), same)
        return ABSENT if value is ABSENT and not live else live
    raise ChangedSinceError(path)


def _is_shared(live: Any, value: Any, was: Any) -> bool:
    """Whether the change added or removed a map or list, in which others can have their entries.

    Two lists of simple values, such as arguments, are not joined.
    """
    whole = was if value is ABSENT else value
    if ABSENT not in (value, was) or type(whole) is not type(live):
        return False
    if isinstance(whole, list):
        return value is ABSENT or all(isinstance(element, dict) for element in whole)
    return isinstance(whole, dict)


def _is_as_written(live: Any, was: Any, path: Path, *, is_new: bool) -> bool:
    """Whether the values are equal, except for those that differ between a dry run and a write."""
    if is_new and is_allocated(path):
        return True
    if isinstance(live, dict) and isinstance(was, dict):
        return live.keys() == was.keys() and all(
            _is_as_written(live[key], was[key], [*path, key], is_new=is_new) for key in was
        )
    is_stamp = "annotations" in path and is_time(live) and is_time(was)
    return is_stamp or is_same(live, was)


def _spliced(live: Any, edit: Edit) -> Any:
    elements = [] if live is ABSENT else live
    if not isinstance(elements, list):
        raise ChangedSinceError(edit["path"])
    was, value = edit["was"], edit["value"]
    # The longer sequence can contain the shorter one. Other writers may have shifted both.
    sequences = sorted(filter(None, (was, value)), key=len, reverse=True)
    for starts in ([edit["index"]], range(len(elements))):
        for sequence in sequences:
            matches = _starts_of(sequence, elements, starts)
            if matches and sequence is value:
                return live
            if len(matches) == 1:
                return elements[: matches[0]] + edit["value"] + elements[matches[0] + len(was) :]
    if not was:
        return edit["value"] + elements
    if not value and len(elements) == edit.get("length") and not any(v in elements for v in was):
        return live  # In a longer list, another writer may have edited them instead.
    raise ChangedSinceError(edit["path"])


def _starts_of(sequence: list[Any], elements: list[Any], starts: Iterable[int]) -> list[int]:
    """Return the first two of the indexes ``starts`` at which ``sequence`` occurs in a list."""
    first, last = sequence[0], len(elements) - len(sequence)
    candidates = (start for start in starts if start <= last and elements[start] == first)
    parts = ((start, elements[start : start + len(sequence)]) for start in candidates)
    # The plain comparison is much faster, but takes 1 for true.
    return list(
        islice((at for at, part in parts if part == sequence and is_same(part, sequence)), 2)
    )


def _like_kubectl(manifest: JsonObject) -> str:
    """The text that kubectl writes for a manifest, so that applying it again changes nothing."""
    return escaped_like_go(compact(manifest)) + "\n"
