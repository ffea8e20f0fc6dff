"""Reads ``metadata.managedFields``, where the API server records who has set which fields.

A set of fields is a tree. Its keys are ``f:NAME`` for a field, ``k:JSON`` for the element of a list
with these keys, ``v:JSON`` for the element with this value, and ``.`` for the node itself.
"""

import json
from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part
from countersign.operations.model.change import compact, escaped_like_go

MANAGER = "countersign"
HORIZONTAL_POD_AUTOSCALER = "kube-controller-manager"
_DEFAULT_KEYS = {"protocol": "TCP"}
"""Keys that a manifest may omit."""


def all_fields(live: JsonObject) -> JsonObject:
    """Return one ``fieldsV1`` tree with every field of an object that any manager owns."""
    return _union(entries_of(live))


def applied_fields(live: JsonObject) -> JsonObject:
    """The fields that kubectl or Countersign has set with server-side apply."""
    return _union(
        each
        for each in entries_of(live)
        if each.get("operation") == "Apply" and each.get("manager") in ("kubectl", MANAGER)
    )


def fields_of(live: JsonObject, managers: Collection[str]) -> tuple[JsonObject, JsonObject]:
    """Return the fields that some managers own, and those that any other one owns."""
    entries = entries_of(live)
    own = [each for each in entries if each.get("manager") in managers]
    return _union(own), _union(each for each in entries if each not in own)


def taken_fields(live: JsonObject, after: JsonObject) -> Iterator[tuple[str, str]]:
    """Yield the manager and path of each field that a write takes from another program."""
    for manager in sorted({str(each.get("manager")) for each in entries_of(live)} - {MANAGER}):
        before, kept = (
            _union(each for each in entries_of(version) if str(each.get("manager")) == manager)
            for version in (live, after)
        )
        yield from ((manager, path) for path in _missing(before, kept, ""))


def omits_any(value: Any, fields: JsonObject) -> bool:
    """Whether a part of a manifest lacks any field or list element of a set."""
    if isinstance(value, list):
        present = [(element, element_entry(fields, element)) for element in value]
        found = [(element, entry) for element, entry in present if entry is not None]
        expected = sum(key.startswith("k:") for key in fields)
        return len(found) < expected or any(omits_any(*pair) for pair in found)
    named = {key[2:]: below for key, below in fields.items() if key.startswith("f:")}
    own = value if isinstance(value, dict) else {}
    return any(name not in own or omits_any(own[name], below) for name, below in named.items())


def without_possible_defaults(fields: JsonObject) -> JsonObject:
    """Reduce a set of fields to the elements of lists and the keys of ``data``.

    A manager that does not apply server-side, such as Helm 3, also owns the defaults that the API
    server has added. Those are never such elements or keys.
    """
    kept: JsonObject = {}
    for key, below in fields.items():
        inner = below if key == "f:data" else without_possible_defaults(below)
        if inner or key.startswith("k:"):
            kept[key] = inner
    return kept


def is_kubectl(manager: str) -> bool:
    """Whether a field manager is a command of kubectl, such as ``kubectl-edit``."""
    return manager.partition("-")[0] == "kubectl"


def is_autoscaled(live: JsonObject) -> bool:
    """Whether an autoscaler has set the present number of replicas.

    Autoscalers write the scale subresource, and so does ``kubectl scale``.
    """
    owning = (
        entry for entry in entries_of(live) if "f:replicas" in part(entry, "fieldsV1", "f:spec")
    )
    latest = sorted(owning, key=lambda entry: str(entry.get("time")))[-1:]
    return any(
        entry.get("manager") == HORIZONTAL_POD_AUTOSCALER
        or (
            entry.get("subresource") == "scale"
            and not str(entry.get("manager")).startswith("kubectl")
        )
        for entry in latest
    )


def list_keys(fields: JsonObject) -> tuple[str, ...] | None:
    """The fields that identify an element: none for a set, and None for an atomic list."""
    for key in fields:
        if key.startswith(("k:", "v:")):
            return tuple(json.loads(key[2:])) if key.startswith("k:") else ()
    return None


def element_key(element: Any, keys: Sequence[str]) -> str | None:
    """What identifies an element of a list, as JSON; None if it lacks a key."""
    if not keys:
        return compact(element)
    if not isinstance(element, dict):
        return None
    values = {key: element.get(key, _DEFAULT_KEYS.get(key)) for key in keys}
    return None if None in values.values() else compact(values)


def element_fields(fields: JsonObject) -> dict[str, JsonObject]:
    """The fields of each element of a list, by ``element_key``."""
    return {
        compact(json.loads(key[2:])): each
        for key, each in fields.items()
        if key.startswith(("k:", "v:"))
    }


def element_entry(fields: JsonObject, element: Any) -> JsonObject | None:
    """Return the fields of one element of a list; None if ``fields`` does not contain it."""
    keys = list_keys(fields)
    if keys is None or not isinstance(element, dict) or not (key := element_key(element, keys)):
        return None
    return fields.get(f"k:{key}", fields.get(f"k:{escaped_like_go(key)}"))


def entries_of(live: JsonObject) -> list[JsonObject]:
    return list(listed(part(live, "metadata"), "managedFields"))


def _union(entries: Iterable[JsonObject]) -> JsonObject:
    union: JsonObject = {}
    for each in entries:
        _add(union, part(each, "fieldsV1"))
    return union


def _add(union: JsonObject, fields: JsonObject) -> None:
    for key in fields:
        _add(union.setdefault(key, {}), part(fields, key))


def _missing(before: JsonObject, kept: JsonObject, path: str) -> Iterator[str]:
    for key, below in before.items():
        here = path + (f".{key[2:]}" if key.startswith("f:") else f"[{key[2:]}]")
        if below.keys() - {"."}:
            yield from _missing(below, kept.get(key, {}), here)
        elif key != "." and key not in kept:
            yield here
