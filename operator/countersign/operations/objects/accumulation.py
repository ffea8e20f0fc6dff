"""Applies patches to objects that exist only in a plan.

The API server applies a patch only to the object that it stores. The result here is a prediction:
the API server validates it in a dry run, and the execution compares the real changes with it, so a
wrong one stops the request instead of being applied.
"""

from collections.abc import Hashable, Sequence
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.operations.model.change import compact
from countersign.operations.objects.differences import ABSENT

_MERGE_KEYS = {
    **dict.fromkeys(("containers", "initContainers", "ephemeralContainers", "env"), "name"),
    **dict.fromkeys(("volumes", "imagePullSecrets", "resourceClaims", "schedulingGates"), "name"),
    **dict.fromkeys(("secrets", "webhooks", "matchConditions", "variables", "drivers"), "name"),
    "evictionResponders": "name",
    "hostAliases": "ip",
    "ownerReferences": "uid",
    "topologySpreadConstraints": "topologyKey",
    "volumeDevices": "devicePath",
    "volumeMounts": "mountPath",
    "finalizers": "",
    "podCIDRs": "",
}
_REPLACED = {
    ("MutatingAdmissionPolicy", "spec", "variables"),
    ("Namespace", "spec", "finalizers"),
    ("ServiceAccount", "imagePullSecrets"),
}
_ORDER, _DELETE = "$setElementOrder/", "$deleteFromPrimitiveList/"


class InvalidPatchError(ValueError):
    """The API server would reject the strategic merge patch."""


def merge_key(kind: str, path: Sequence[str]) -> str | None:
    """The key by which a strategic merge patch merges a list; None if it replaces the list.

    It is empty for a set of plain values. A test compares this with the API server's schemas.
    """
    if path[-1] == "ports":
        if len(path) > 1 and path[-2].lower().endswith("containers"):
            return "containerPort"
        return "port" if kind == "Service" else None
    return None if (kind, *path) in _REPLACED else _MERGE_KEYS.get(path[-1])


def merge_patched(value: Any, patch: Any) -> Any:
    """Apply a JSON merge patch (RFC 7386)."""
    if not isinstance(patch, dict):
        return patch
    old = value if isinstance(value, dict) else {}
    kept = {key: item for key, item in old.items() if key not in patch}
    return kept | {k: merge_patched(old.get(k), v) for k, v in patch.items() if v is not None}


def strategic_patched(live: JsonObject, patch: JsonObject) -> JsonObject:
    """Apply a strategic merge patch. Raises ``InvalidPatchError``."""
    return _merged_map(str(live.get("kind")), (), live, patch)


def _merged_map(kind: str, path: tuple[str, ...], value: Any, patch: JsonObject) -> JsonObject:
    directive = patch.get("$patch")
    if directive not in (None, "replace", "delete"):
        raise InvalidPatchError(f"$patch: {directive}")
    if directive == "delete":
        return {}
    old = value if isinstance(value, dict) and directive is None else {}
    retained = set(map(str, _list(patch.get("$retainKeys", list(old)))))
    merged = {key: item for key, item in old.items() if key in retained}
    for key, item in patch.items():
        if key.startswith(_DELETE):
            name = key.removeprefix(_DELETE)
            merged[name] = _except(_list(merged.get(name, [])), _list(item))
        elif key.startswith("$"):
            continue
        elif item is None:
            merged.pop(key, None)
        elif isinstance(item, dict):
            merged[key] = _merged_map(kind, (*path, key), merged.get(key), item)
        elif isinstance(item, list):
            merged[key] = _merged_list(kind, (*path, key), merged.get(key) or [], item)
        else:
            merged[key] = item
    for name in (name for name in merged if _ORDER + name in patch):
        by, order = merge_key(kind, (*path, name)) or "", _list(patch[_ORDER + name])
        merged[name] = _in_order(by, _list(merged[name]), order, old.get(name) or [])
    return merged


def _merged_list(kind: str, path: tuple[str, ...], old: Any, patch: list[Any]) -> list[Any]:
    key = merge_key(kind, path)
    if key is None:
        return patch
    if not key:
        return _in_order(key, [*_list(old), *_except(patch, old)], patch, old)
    if {"$patch": "replace"} in patch:
        return [element for element in patch if element != {"$patch": "replace"}]
    groups = _grouped(key, _list(old))
    for element in patch:
        identity = _identity(key, element)
        if element.get("$patch") == "delete":
            groups.pop(identity, None)
        else:
            same = groups.setdefault(identity, [None])
            same[0] = _merged_map(kind, path, same[0], element)
    return _in_order(key, [*same for same in groups.values()], patch, old)


def _except(values: list[Any], unwanted: list[Any]) -> list[Any]:
    identities = set(map(compact, unwanted))
    return [value for value in values if compact(value) not in identities]


def _grouped(key: str, elements: list[Any]) -> dict[str, list[Any]]:
    groups: dict[str, list[Any]] = {}
    for element in elements:
        groups.setdefault(_identity(key, element), []).append(element)
    return groups


def _list(value: Any) -> list[Any]:
    if not isinstance(value, list):
        raise InvalidPatchError("a list is in the wrong place")
    return value


def _identity(key: str, element: Any) -> str:
    if key and not (isinstance(element, dict) and key in element):
        raise InvalidPatchError(f"an element of a list has no {key}")
    return compact(element[key] if key else element)


def _in_order(key: str, merged: list[Any], patch: list[Any], old: list[Any]) -> list[Any]:
    groups = _grouped(key, merged)
    named = dict.fromkeys(_identity(key, element) for element in patch)
    order = ordered(
        [identity for identity in named if identity in groups],
        [identity for identity in groups if identity not in named],
        [_identity(key, element) for element in old],
    )
    return [*groups[identity] for identity in order]


def ordered[Key: Hashable](wanted: list[Key], others: list[Key], live: list[Key]) -> list[Key]:
    """Merge the keys of a list: ``wanted`` in the order of a patch or manifest, and ``others``.

    Each of the others stays ahead of the wanted keys that it preceded in the ``live`` list.
    """
    position = {key: index for index, key in enumerate(live)}
    result, waiting = [], others[::-1]
    for key in wanted:
        while waiting and position.get(waiting[-1], len(live)) < position.get(key, -1):
            result.append(waiting.pop())
        result.append(key)
    return result + waiting[::-1]


def carried_over(base: JsonObject, source: JsonObject, target: JsonObject) -> JsonObject:
    """``target`` with the changes from ``base`` to ``source``, unless it has changed the same."""
    merged: JsonObject = _carried_over(base, source, target)
    return merged


def _carried_over(base: Any, source: Any, target: Any) -> Any:
    if source == base:
        return target
    if target == base:
        return source
    old, ours, theirs = map(_as_map, (base, source, target))
    if old is None or ours is None or theirs is None:
        return target
    merged = {
        key: _carried_over(*(version.get(key, ABSENT) for version in (old, ours, theirs)))
        for key in {**ours, **theirs}
    }
    kept = {key: value for key, value in merged.items() if value is not ABSENT}
    if not kept and target is ABSENT:
        return ABSENT
    is_list = any(isinstance(version, list) for version in (base, source, target))
    return list(kept.values()) if is_list else kept


def _as_map(value: Any) -> JsonObject | None:
    """A map, or the elements of a list by their unique names; None for other values."""
    if value is ABSENT or isinstance(value, dict):
        return {} if value is ABSENT else value
    if not isinstance(value, list) or not all(isinstance(element, dict) for element in value):
        return None
    named = {element["name"]: element for element in value if isinstance(element.get("name"), str)}
    return named if len(named) == len(value) else None
