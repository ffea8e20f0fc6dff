"""What a dry run has changed in an object, and the operation that restores it."""

from __future__ import annotations

import json
import re
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part, strings
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.change import Change
from countersign.operations.model.operation import Operation
from countersign.operations.objects.differences import LAST_APPLIED, compare, differences, is_data
from countersign.operations.objects.secrets import contains_secret

PATCH_LIMIT = 16_384
_SET_BY_SERVER = ("managedFields", "resourceVersion", "generation", "uid", "creationTimestamp")
_TEMPLATE = ("spec", "template")
REVISION = "deployment.kubernetes.io/revision"
TEMPLATE_GENERATION = "deprecated.daemonset.template.generation"
"""The API server counts the templates of a DaemonSet in this annotation."""
_ALLOCATES = re.compile(r"spec\.(?:clusterIPs?|healthCheckNodePort|ports\[[^\]]+\]\.nodePort)")
_ALLOCATED = "what the API server allocates"


def changes_between(kind: str, live: JsonObject, after: JsonObject) -> tuple[Change, ...]:
    """The fields that differ, without those that every write changes.

    The status is included, because a write can change it if the kind has no status subresource.
    """
    before, then = (_without_empty(_comparable(each)) for each in (live, after))
    return differences(before, then, kind, str(part(live, "metadata").get("resourceVersion", "")))


def without_placeholders(changes: tuple[Change, ...], written: str) -> tuple[Change, ...]:
    """The changes of a Service, without ports and addresses that are not in ``written``.

    A dry run allocates none, so it returns placeholders.
    """

    def shown(change: Change) -> Change:
        after = change.after or ""
        if not _ALLOCATES.fullmatch(change.field) or after.strip('[]"') in written:
            return change
        signed = (change.field, change.before, change.after)
        return change.model_copy(update={"after": _ALLOCATED, "signed": signed})

    return tuple(map(shown, changes))


def as_patch(operation: Operation, form: str, text: str) -> Operation | None:
    """A ``Patch`` of the same target; None if the text is too long."""
    if len(text) > PATCH_LIMIT:
        return None
    patch = {"type": form, "patch": text}
    return Operation.model_validate({"type": "Patch", "target": operation.target, "patch": patch})


def undo_of(operation: Operation, live: JsonObject, after: JsonObject) -> Operation | None:
    """The operation that restores the changed fields, and only those.

    This is a merge patch or the rollback of a Deployment. None if neither can do it, or if the
    patch would contain a value that must not be shown in a request (see ``differences``).
    """
    patch = _merge_patch(_comparable(after), _comparable(live))
    if patch is None:
        return _rollback(operation, live, after)
    text = json.dumps(patch, ensure_ascii=False, separators=(",", ":"))
    data = [patch[field] or {} for field in patch if is_data(operation.one.kind, field)]
    shows_data = any(value is not None for values in data for value in values.values())
    if shows_data or LAST_APPLIED in text or contains_secret(patch):
        return None
    return as_patch(operation, "merge", text)


def _rollback(operation: Operation, live: JsonObject, after: JsonObject) -> Operation | None:
    """A rollback to the current revision, if nothing but the pod template changes."""
    revision = strings(live, "metadata", "annotations").get(REVISION, "")
    changed = {each.path[:2] for each in compare(_comparable(live), _comparable(after))}
    if operation.one.kind != "Deployment" or changed != {_TEMPLATE} or not revision.isdecimal():
        return None
    back = {"type": "RollbackRollout", "rollbackRollout": {"revision": int(revision)}}
    return Operation.model_validate({**back, "target": operation.target})


def _comparable(live: JsonObject) -> JsonObject:
    """The object without the stamp and the metadata that the API server maintains."""
    metadata = part(live, "metadata")
    kept = {key: value for key, value in metadata.items() if key not in _SET_BY_SERVER}
    annotations = metadata.get("annotations") or {}
    kept["annotations"] = {key: value for key, value in annotations.items() if key != STAMP}
    kept["labels"] = metadata.get("labels") or {}
    return {**live, "metadata": kept}


def _without_empty(live: JsonObject) -> JsonObject:
    """Remove empty ``labels`` and ``annotations``, which the API server does not keep."""
    metadata = live["metadata"]
    empty = {field for field in ("annotations", "labels") if not metadata[field]}
    return {**live, "metadata": {key: metadata[key] for key in metadata.keys() - empty}}


def _merge_patch(before: JsonObject, after: JsonObject) -> JsonObject | None:
    """The JSON merge patch (RFC 7386) from ``before`` to ``after``.

    None if it would have to set a null, which it cannot, or to replace a whole list, and with it
    elements that have not changed.
    """
    patch: JsonObject = {key: None for key in before if key not in after}
    for key, value in after.items():
        old = before.get(key)
        if key in before and old == value:
            continue
        if isinstance(old, list):
            return None
        if isinstance(old, dict) and isinstance(value, dict):
            # A null that stays does not matter. Older API servers have one in each pod template.
            inner = _merge_patch(old, value)
        else:
            inner = None if _has_null_member(value) else value
        if inner is None:
            return None
        patch[key] = inner
    return patch


def _has_null_member(value: Any) -> bool:
    """Whether a value is null or a map that contains a null; in a list, null has no meaning."""
    if not isinstance(value, dict):
        return value is None
    return any(map(_has_null_member, value.values()))
