"""Splits the change of an object into the parts that a hold can keep, and those that it cannot."""

import json
from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import strings
from countersign.operations.holds.values import MAX_DEPTH, UNNAMED, members, text_of
from countersign.operations.model.field_path import Keys
from countersign.operations.objects.gitops import ARGO_CD_REPLACING, gitops_managers, is_bookkeeping

_SAME_IF_EMPTY = ("labels", "annotations", "nodeSelector", "limits", "requests", "data")
"""Maps whose keys are unrelated, and that mean the same whether they are empty or absent."""
_DISCRIMINATORS = ("type", "sessionAffinity")
"""Their value decides which of the other fields in their map are valid."""
_IDENTITIES = {
    "ports": ("name", "port", "containerPort", "protocol"),
    "volumeMounts": ("name", "mountPath"),
    "volumeDevices": ("name", "devicePath"),
}
"""Lists in which a sync finds an element by other fields than the policy does."""
_MAX_OBJECT_BYTES, _MAX_ANNOTATION_BYTES = 768 * 1024, 192 * 1024
"""The API server's limits are 1 MiB and 256 KiB, and the marks take up to 64 KiB."""
_INCOMPARABLE = "a hold cannot compare its values"


@dataclass(frozen=True)
class FieldChange:
    """A value that is replaced, added or removed. It is held as a whole or not at all.

    ``contents`` are the paths within a removed map. ``obstacle`` is why it cannot be held.
    """

    keys: Keys
    contents: tuple[Keys, ...] = ()
    obstacle: str = ""
    is_added: bool = False


def field_changes(live: JsonObject, after: JsonObject) -> Iterator[FieldChange]:
    common = _obstacle_of_object(after)
    for change in _changes(_content(live), _content(after), ()):
        if not is_bookkeeping(change.keys[-1]):
            paths = (change.keys, *change.contents)
            own = "" if all(map(_can_be_written, paths)) else _INCOMPARABLE
            yield replace(change, obstacle=common or change.obstacle or own)


def _obstacle_of_object(body: JsonObject) -> str:
    annotations = strings(body, "metadata", "annotations")
    if body.get("kind") == "Secret" or "namespace" not in body["metadata"]:
        return "Secrets and cluster-scoped objects are not held"
    was_replaced = gitops_managers(body)[-1:] == [ARGO_CD_REPLACING]  # The Application says so.
    if was_replaced or "Replace=true" in annotations.get("argocd.argoproj.io/sync-options", ""):
        return "Argo CD replaces the object (Replace=true)"
    annotated = sum(len(f"{key}{value}".encode()) for key, value in annotations.items())
    size = len(json.dumps(body, ensure_ascii=False).encode())
    if annotated > _MAX_ANNOTATION_BYTES or size > _MAX_OBJECT_BYTES:
        return "the object is close to a size limit"
    return ""


def _changes(before: Any, after: Any, keys: Keys) -> Iterator[FieldChange]:
    if before == after:
        return
    old, new = members(before), members(after)
    if before is None:
        yield FieldChange(keys, obstacle="a hold does not keep added fields", is_added=True)
    elif isinstance(before, list) and (old or {}).get(UNNAMED) != (new or {}).get(UNNAMED):
        yield FieldChange(keys, obstacle="its elements have no unique names")
    elif after is None and isinstance(before, dict) and keys[-1] not in _SAME_IF_EMPTY:
        yield _removal(before, keys)
    elif old is not None and (new is not None or after in (None, [])):
        obstacle = _obstacle_of_members(before, after, keys)
        for key in {**old, **(new or {})} if old else ():
            for change in _changes(old.get(key), (new or {}).get(key), (*keys, key)):
                yield replace(change, obstacle=obstacle or change.obstacle)
    else:
        is_plain = old is None and new is None and None not in (text_of(before), text_of(after))
        yield FieldChange(keys, obstacle="" if is_plain else _INCOMPARABLE)


def _removal(before: JsonObject, keys: Keys) -> FieldChange:
    """Return the change that holds the removal of a map, or the reason why it cannot be held.

    The whole map is compared, so that any other version of it in Git still arrives.
    """
    if keys[-2:-1] == ("volumes",):
        return FieldChange(keys, obstacle="a later commit may mount the volume")
    contents = dict(_descendants(before, keys))
    if any(text_of(value) is None for value in (before, *contents.values())):
        return FieldChange(keys, obstacle=_INCOMPARABLE)
    return FieldChange(keys, tuple(contents))


def _descendants(value: Any, keys: Keys) -> Iterator[tuple[Keys, Any]]:
    for key, member in (members(value) or {}).items():
        if key != UNNAMED:
            yield from _descendants(member, (*keys, key))
        yield (*keys, key), member


def _obstacle_of_members(before: Any, after: Any, keys: Keys) -> str:
    if isinstance(before, dict) and isinstance(after, dict) and keys:
        is_union = keys[-1] not in _SAME_IF_EMPTY
        if is_union and any(before.get(key) != after.get(key) for key in _DISCRIMINATORS):
            return "other fields depend on the type that changes"
    elif isinstance(after, list) and (fields := _IDENTITIES.get(keys[-1])):
        old, new = (
            [[e.get(field) for field in fields] for e in version if isinstance(e, dict)]
            for version in (before, after)
        )
        if any(key not in old for key in new) and any(key not in new for key in old):
            return "a sync would take the changed element for another one"
    return ""


def _can_be_written(keys: Keys) -> bool:
    return len(keys) <= MAX_DEPTH and all(key.isprintable() for key in keys)


def _content(body: JsonObject) -> JsonObject:
    metadata = {key: strings(body, "metadata", key) for key in ("labels", "annotations")}
    return {**body, "metadata": metadata, "status": None}
