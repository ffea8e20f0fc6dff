"""The operation that reverses a change to the fields of an object, of any kind."""

from collections.abc import Iterator, Sequence
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part, strings
from countersign.operations.model.change import compact, digest_of
from countersign.operations.model.operation import Operation
from countersign.operations.model.parameters import CopyReference
from countersign.operations.model.template_version import DEPLOYMENT_REVISION
from countersign.operations.objects.differences import (
    ABSENT,
    ITEMIZED,
    LAST_APPLIED,
    compare,
    is_data,
    manifest_in,
)
from countersign.operations.objects.fields import SET_BY_SERVER
from countersign.operations.objects.hiding import Hiding, settings_in
from countersign.operations.objects.revisions import TEMPLATE_RECORDS
from countersign.operations.objects.secrets import contains_secret
from countersign.operations.reverse.edits import (
    APPLIED_MANIFEST,
    Edit,
    Path,
    edits_between,
    in_object,
    is_recorded,
    value_of,
)
from countersign.operations.reverse.hidden_edits import (
    OUTLINE,
    keys_of_edit,
    without_private_values,
)
from countersign.schema.models import is_reserved_key
from countersign.text.files import MANIFEST_LIMIT

_LONGEST_VALUE = 128
"""A longer text that the change wrote is identified by its digest."""
_ONE_WAY = {
    "Node": ("podCIDR", "podCIDRs", "providerID"),
    "PersistentVolumeClaim": ("resources", "storageClassName", "volumeName"),
    "Pod": ("activeDeadlineSeconds", "affinity", "nodeSelector", "schedulingGates", "tolerations"),
}
"""Fields of the spec that the API server lets you change only in one direction."""


def reverse_of(
    operation: Operation,
    before: JsonObject,
    after: JsonObject,
    *,
    source: CopyReference | None = None,
) -> Operation | None:
    """A ``Patch`` that restores the fields that differ, and only those.

    ``source`` will have the old values that requests must not show. None if the API server would
    reject the reverse, if it is too long, or if it needs such a value and the source lacks it.
    """
    if operation.values_from:
        return None  # Its conditions would show the saved values.
    kind, old, new = operation.one.kind, _written(before), _written(after)
    if kind == "Secret":
        source = None
    if is_one_way(kind, old, new):
        return None
    if _hides_a_password(kind, _live_fields(old), _live_fields(new), operation.written()):
        return None
    edits = list(_storable(operation, old, new, source))
    if operation.edits:  # An undo can remove kubectl's whole record, which its request had added.
        edits = [edit for edit in edits if edit["path"] != APPLIED_MANIFEST or "saved" not in edit]
    saved = [edit["path"] for edit in edits if "saved" in edit]
    if not edits or not all(_can_supply(source, path, old) for path in saved):
        return None
    merge = _as_merge_patch(edits)
    text = compact(edits if merge is None else merge)
    patch: JsonObject = {"type": "json" if merge is None else "merge", "patch": text}
    if len(text) > MANIFEST_LIMIT or contains_secret(patch):
        return None
    patch |= {"valuesFrom": source} if saved else {}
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
            if not is_reserved_key(key) and key not in (DEPLOYMENT_REVISION, *TEMPLATE_RECORDS)
        }
    return {**live, "metadata": metadata}


def _live_fields(version: JsonObject) -> JsonObject:
    annotations = strings(version, "metadata", "annotations")
    annotations.pop(LAST_APPLIED, None)
    return {**version, "metadata": {**part(version, "metadata"), "annotations": annotations}}


def _hides_a_password(
    kind: str, before: JsonObject, after: JsonObject, written: object = None
) -> bool:
    """Whether a change has a password in a field whose old value is never saved.

    Those of ConfigMaps, Secrets, variables, commands, annotations and headers are.
    """
    hiding = Hiding((), written)
    for each in compare(before, after):
        values = (each.before, each.after)
        if is_data(kind, each.path[0]) or any(any(settings_in(v, each.path)) for v in values):
            continue
        if each.before not in (ABSENT, ITEMIZED) and contains_secret(each.before, each.path):
            return True
        is_unwritten = each.after is not ABSENT and not hiding.is_written(each.after)
        if is_unwritten and contains_secret(each.after, each.path):
            return True
    return False


def _can_supply(source: CopyReference | None, path: Path, old: JsonObject) -> bool:
    """Whether a source has the old value at a path. A revision has only the pod template."""
    if source is None or not source.revision:
        return source is not None
    own = in_object(path)
    return own[:2] == ["spec", "template"] and value_of(old, own) == value_of(old, path)


def _storable(
    operation: Operation, old: JsonObject, new: JsonObject, source: CopyReference | None
) -> Iterator[Edit]:
    """The edits without hidden values, which are marked as ``saved`` instead.

    What kubectl has recorded can differ from the object. A hidden value that only its record has
    is not restored, so that the object still can be.
    """
    kind = operation.one.kind
    records = [manifest_in(value_of(version, APPLIED_MANIFEST)) or {} for version in (old, new)]
    has_secret = _hides_a_password(kind, *records)
    hiding = Hiding((_live_fields(old), _live_fields(new), *records), operation.written())
    for edit in without_private_values(edits_between(old, new), old, new, hiding):
        path, value, was = edit["path"], edit.get("value"), edit.get("was")
        inner = in_object(path)
        is_whole_or_data = value not in (None, {}) and (not inner or is_data(kind, inner[0]))
        is_saved = is_whole_or_data or "saved" in edit
        is_unknown = OUTLINE in edit or (is_saved and not _can_supply(source, path, old))
        if is_recorded(path) and inner and (has_secret or is_unknown):
            continue
        stored = dict(edit)
        if is_saved:
            del stored["value"]
            stored["saved"] = True
        is_long = isinstance(was, str) and (len(was) > _LONGEST_VALUE or not inner)
        if is_long or (edit["op"] == "restore" and contains_secret(was, keys_of_edit(path))):
            stored["wasDigest"] = digest_of(stored.pop("was"))
        yield stored


def _as_merge_patch(edits: Sequence[Edit]) -> JsonObject | None:
    """The edits in a form that kubectl knows, if they only set simple values."""
    patch: JsonObject = {}
    for edit in edits:
        values = [edit[member] for member in ("was", "value") if member in edit]
        is_simple = all(isinstance(value, (str, int, float)) for value in values)
        has_only_keys = all(isinstance(key, str) for key in edit["path"])
        has_values = "saved" not in edit and OUTLINE not in edit
        if not (is_simple and has_only_keys and has_values) or is_recorded(edit["path"]):
            return None
        parent: Any = patch
        for key in edit["path"][:-1]:
            parent = parent.setdefault(key, {})
        parent[edit["path"][-1]] = edit.get("value")
    return patch
