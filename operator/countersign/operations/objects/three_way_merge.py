"""Computes the change that client-side ``kubectl apply`` makes, as one JSON merge patch.

It compares three versions of an object: the manifest that was applied before, the new manifest and
the live object. Fields of the new manifest are set, fields that only the earlier one has are
removed, and all others stay.

kubectl's own migration to server-side apply rewrites ``managedFields`` first and applies afterward.
A dry run cannot predict two dependent writes, and a crash could separate them.

The keys of lists come from the object's ``managedFields``, so no schema is needed. Lists are sent
whole, so the patch needs the object's resourceVersion as a precondition.
"""

import json
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part, strings
from countersign.operations.model.change import compact
from countersign.operations.objects.accumulation import merge_patched, ordered
from countersign.operations.objects.differences import LAST_APPLIED, drop_hold_marker
from countersign.operations.objects.gitops import drop_tracking
from countersign.operations.objects.managed_fields import (
    all_fields,
    applied_fields,
    element_fields,
    element_key,
    is_autoscaled,
    list_keys,
)

_Identity = tuple[str, int]
"""The key of an element of a list, and the number of earlier elements with the same key."""


def apply_patch(manifest: JsonObject, live: JsonObject) -> JsonObject:
    """Return the merge patch that applies ``manifest`` to ``live``."""
    owned = all_fields(live)
    # Annotations are removed one by one, because kubectl's own is never part of a manifest.
    # So are labels, of which other writers have their own.
    metadata = {"annotations": {}, "labels": {}, **manifest["metadata"]}
    previous = _previous(live, owned)
    if is_autoscaled(live):  # kubectl would scale to the default of one replica.
        part(previous, "spec").pop("replicas", None)
    patch = _patch(previous, {**manifest, "metadata": metadata}, live, owned)
    strategy = part(patch, "spec", "strategy")
    if live.get("kind") == "Deployment" and strategy:
        patch["spec"]["strategy"] = _exclusive(strategy, part(live, "spec", "strategy"))
    return patch


def records_other_fields(live: JsonObject, after: JsonObject) -> bool:
    """Whether the last-applied record gains or loses a field, which a later manifest can remove.

    Its values do not matter for that. An object that has no record yet does not count.
    """
    if LAST_APPLIED not in strings(live, "metadata", "annotations"):
        return False
    owned = all_fields(live)
    old, new = (set(_fields(_previous(version, owned), owned)) for version in (live, after))
    return old != new


def _fields(value: Any, owned: JsonObject) -> Iterator[tuple[str, ...]]:
    """Yield the path of each value in a manifest, apart from nulls, empty maps and empty lists."""
    if isinstance(value, dict):
        for key, each in value.items():
            yield from ((key, *path) for path in _fields(each, part(owned, f"f:{key}")))
    elif isinstance(value, list) and (keys := list_keys(owned)) is not None:
        below = element_fields(owned)
        for (key, _), each in _by_identity(value, keys).items():
            yield from ((key, *path) for path in _fields(each, below.get(key, {})))
    elif value not in (None, []):
        yield ()


def _previous(live: JsonObject, owned: JsonObject) -> JsonObject:
    """The manifest that was applied last, without the fields that a manifest cannot remove."""
    try:
        found = json.loads(strings(live, "metadata", "annotations")[LAST_APPLIED])
    except KeyError, ValueError, RecursionError:
        fields = applied_fields(live)
        found = _selected(live, fields, owned) if fields else {}
    if not isinstance(found, dict):
        return {}
    drop_hold_marker(found)
    drop_tracking(found, live)
    removable = ("annotations", "finalizers", "labels", "ownerReferences")
    metadata = {key: value for key, value in part(found, "metadata").items() if key in removable}
    return {key: value for key, value in found.items() if key != "status"} | {"metadata": metadata}


def _selected(value: Any, fields: JsonObject, owned: JsonObject) -> Any:
    """The part of a value that is in ``fields``; all of it if it is only managed as a whole."""
    if not owned.keys() - {"."}:
        return value
    if isinstance(value, dict):
        return {
            key: _selected(each, fields[f"f:{key}"], part(owned, f"f:{key}"))
            for key, each in value.items()
            if f"f:{key}" in fields
        }
    keys = list_keys(owned)
    if not isinstance(value, list) or keys is None:
        return value
    own, everyones = element_fields(fields), element_fields(owned)
    keyed = [(element_key(each, keys), each) for each in value]
    return [_selected(each, own[key], everyones[key]) for key, each in keyed if key and key in own]


def _patch(previous: Any, wanted: JsonObject, live: Any, owned: JsonObject) -> JsonObject:
    previous, live = (each if isinstance(each, dict) else {} for each in (previous, live))
    patch: JsonObject = {key: None for key in previous if key not in wanted}
    for key, value in wanted.items():
        below = part(owned, f"f:{key}")
        if isinstance(value, dict):
            patch[key] = _patch(previous.get(key), value, live.get(key), below)
        elif isinstance(value, list):
            patch[key] = _list(key, previous.get(key), value, live.get(key), below)
        else:
            patch[key] = value
    return patch


def _exclusive(patch: JsonObject, live: JsonObject) -> JsonObject:
    """Return a merge patch that also removes every field of ``live`` that it does not set.

    This is for maps whose fields exclude each other.
    """
    return dict.fromkeys(live) | patch


def _list(field: str, previous: Any, wanted: list[Any], live: Any, owned: JsonObject) -> list[Any]:
    """Merge a list by the keys of its elements. A list without keys is replaced."""
    keys = list_keys(owned)
    if keys is None or not all(element_key(each, keys) for each in wanted):
        return wanted
    before, after, now = (_by_identity(each, keys) for each in (previous, wanted, live))
    fields = element_fields(owned)
    merged = {key: each for key, each in now.items() if key not in before}
    for key, each in after.items():
        merged[key] = each
        if keys:
            patch = _patch(before.get(key), each, now.get(key), fields.get(key[0], {}))
            if field == "volumes":
                patch = _exclusive(patch, now.get(key, {}))
            merged[key] = merge_patched(now.get(key), patch)
    others = [key for key in merged if key not in after]
    return [merged[key] for key in ordered(list(after), others, list(now))]


def _by_identity(elements: Any, keys: Sequence[str]) -> dict[_Identity, Any]:
    found: dict[_Identity, Any] = {}
    seen: Counter[str] = Counter()
    for each in elements if isinstance(elements, list) else ():
        key = element_key(each, keys) or compact(each)
        found[key, seen[key]] = each
        seen[key] += 1
    return found
