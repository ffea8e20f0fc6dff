"""The operation that reverses a change to the fields of an object, of any kind."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part, strings
from countersign.operations.model.change import HIDDEN, compact, digest_of
from countersign.operations.model.operation import Operation
from countersign.operations.model.parameters import MANIFEST_LIMIT
from countersign.operations.objects.differences import (
    LAST_APPLIED,
    compare,
    differences,
    is_data,
    manifest_in,
)
from countersign.operations.objects.fields import SET_BY_SERVER
from countersign.operations.objects.revisions import NUMBER, TEMPLATE_RECORDS
from countersign.operations.objects.secrets import contains_secret
from countersign.operations.reverse.edits import (
    APPLIED_MANIFEST,
    Edit,
    Path,
    edits_between,
)
from countersign.schema.models import is_our_key

_LONGEST_VALUE = 128
"""A longer text that the change wrote is identified by its digest."""
_ONE_WAY = {
    "Node": ("podCIDR", "podCIDRs", "providerID"),
    "PersistentVolumeClaim": ("resources", "storageClassName", "volumeName"),
    "Pod": ("activeDeadlineSeconds", "affinity", "nodeSelector", "schedulingGates", "tolerations"),
}
"""Fields of the spec that the API server lets you change only in one direction."""


def reverse_of(
    operation: Operation, before: JsonObject, after: JsonObject, *, copy: str | None = None
) -> Operation | None:
    """A ``Patch`` that restores the fields that differ, and only those.

    ``copy`` names the ConfigMap that will have the old data of a ConfigMap. None if the API server
    would reject the reverse, if it is too long, or if it needs a value that requests must not show.
    """
    if operation.values_from:
        return None  # Its conditions would show the saved values.
    kind, old, new = operation.one.kind, _written(before), _written(after)
    if is_one_way(kind, old, new):
        return None
    if _hides_a_value(kind, _live_fields(old), _live_fields(new), operation.written()):
        return None
    edits = list(_storable(kind, old, new, has_copy=copy is not None))
    if operation.edits:  # An undo can remove kubectl's whole record, which its request had added.
        edits = [edit for edit in edits if edit["path"] != APPLIED_MANIFEST or "saved" not in edit]
    needs_copy = any("saved" in edit for edit in edits)
    if not edits or (needs_copy and (copy is None or kind != "ConfigMap")):
        return None
    merge = _as_merge_patch(edits)
    text = compact(edits if merge is None else merge)
    patch: JsonObject = {"type": "json" if merge is None else "merge", "patch": text}
    if len(text) > MANIFEST_LIMIT or contains_secret(patch):
        return None
    patch |= {"valuesFrom": {"name": copy}} if needs_copy else {}
    return Operation.model_validate({"type": "Patch", "target": operation.target, "patch": patch})


def is_one_way(kind: str, before: JsonObject, after: JsonObject) -> bool:
    """Whether the API server rejects the reverse of a change."""
    if is_data(kind, "data"):
        return bool(after.get("immutable")) and not before.get("immutable")
    fields = compare(part(before, "spec"), part(after, "spec"))
    changed = {difference.path[0] for difference in fields}
    return not changed.isdisjoint(_ONE_WAY.get(kind, ()))


def _written(live: JsonObject) -> JsonObject:
    """The object without what the API server, its controllers and Countersign record in it."""
    metadata = {k: v for k, v in part(live, "metadata").items() if k not in SET_BY_SERVER}
    for field in ("labels", "annotations"):
        metadata[field] = {
            key: value
            for key, value in strings(live, "metadata", field).items()
            if not is_our_key(key) and key not in (NUMBER, *TEMPLATE_RECORDS)
        }
    return {**live, "metadata": metadata}


def _live_fields(version: JsonObject) -> JsonObject:
    annotations = strings(version, "metadata", "annotations")
    annotations.pop(LAST_APPLIED, None)
    return {**version, "metadata": {**part(version, "metadata"), "annotations": annotations}}


def _hides_a_value(
    kind: str, before: JsonObject, after: JsonObject, written: object = None
) -> bool:
    """Whether a plan hides a changed value, other than the data of a ConfigMap or Secret."""
    old, new = ({k: v[k] for k in v if not is_data(kind, k)} for v in (before, after))
    changes = differences(old, new, written=written)
    return any(HIDDEN in (change.before, change.after) for change in changes)


def _storable(kind: str, old: JsonObject, new: JsonObject, *, has_copy: bool) -> Iterator[Edit]:
    """The edits without hidden values, which are marked as ``saved`` instead.

    What kubectl has recorded can differ from the object. A hidden value that only its record has
    is not restored, so that the object still can be.
    """
    records = (
        manifest_in(part(v, "metadata", "annotations").get(LAST_APPLIED)) for v in (old, new)
    )
    has_secret = _hides_a_value(kind, *(record or {} for record in records))
    for edit in edits_between(old, new):
        path, value, was = edit["path"], edit.get("value"), edit.get("was")
        inner = path[len(APPLIED_MANIFEST) :] if _is_recorded(path) else path
        is_hidden = value not in (None, {}) and (not inner or is_data(kind, inner[0]))
        if _is_recorded(path) and inner and (has_secret or (is_hidden and not has_copy)):
            continue
        stored = dict(edit)
        if is_hidden:
            del stored["value"]
            stored["saved"] = True
        is_long = isinstance(was, str) and (len(was) > _LONGEST_VALUE or not inner)
        if is_long or (edit["op"] == "restore" and contains_secret(was, path)):
            stored["wasDigest"] = digest_of(stored.pop("was"))
        yield stored


def _is_recorded(path: Path) -> bool:
    return path[: len(APPLIED_MANIFEST)] == APPLIED_MANIFEST


def _as_merge_patch(edits: Sequence[Edit]) -> JsonObject | None:
    """The edits in a form that kubectl knows, if they only set simple values."""
    patch: JsonObject = {}
    for edit in edits:
        values = [edit[member] for member in ("was", "value") if member in edit]
        is_simple = all(isinstance(value, (str, int, float)) for value in values)
        has_only_keys = all(isinstance(key, str) for key in edit["path"])
        if not (is_simple and has_only_keys) or "saved" in edit or _is_recorded(edit["path"]):
            return None
        parent: Any = patch
        for key in edit["path"][:-1]:
            parent = parent.setdefault(key, {})
        parent[edit["path"][-1]] = edit.get("value")
    return patch
