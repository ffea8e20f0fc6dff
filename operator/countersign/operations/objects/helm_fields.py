"""Applies a manifest as ``helm upgrade`` does: the fields that Helm has set and it omits go.

Helm keeps its own record in a Secret, which no executor reads, so ``managedFields`` decide.
"""

from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.objects.fields import is_allocated
from countersign.operations.objects.gitops import HELM, helm_managers, is_bookkeeping
from countersign.operations.objects.managed_fields import (
    element_fields,
    element_key,
    fields_of,
    list_keys,
)
from countersign.operations.objects.three_way_merge import apply_patch

_CONTENT = ("spec", "data", "binaryData")
_METADATA = ("labels", "annotations")
_MARKS = ("meta.helm.sh/", "app.kubernetes.io/managed-by")
"""Helm adds these to each object. They stay, because a rollback could not return them to it."""
_REMOVED = sentinel("_REMOVED")
type _Path = tuple[str, ...]


def patch_in_place_of_helm(
    manifest: JsonObject, live: JsonObject, *, only_content: bool
) -> JsonObject:
    """Return the merge patch that applies a manifest, and removes what only Helm owns beyond it.

    Helm 3 also owns the API server's defaults. That restores them, so they show as no change.
    With ``only_content``, labels and annotations stay.
    """
    helms, others = fields_of(live, {HELM} if only_content else helm_managers(live))
    content = {key: fields for key, fields in helms.items() if key[2:] in _CONTENT}
    maps = {f"f:{name}": part(helms, "f:metadata", f"f:{name}") for name in _METADATA}
    maps = {name: fields for name, fields in maps.items() if fields.keys() - {"."}}
    if maps and not only_content:
        content["f:metadata"] = maps
    rest = _map_without(live, manifest, content, others, ())
    return _with_removals(apply_patch(manifest, rest), live, rest)


def _without(
    live: Any, wanted: Any, helms: JsonObject, others: JsonObject | None, path: _Path
) -> Any:
    """Return a value without Helm's parts that the manifest omits; ``_REMOVED`` if that is all.

    ``wanted`` is None if the manifest omits the value, and ``others`` if no other manager has it.
    """
    is_mark = path[0] == "metadata" and (path[-1].startswith(_MARKS) or is_bookkeeping(path[-1]))
    if path == ("spec", "replicas") or is_allocated(path) or is_mark:
        return live
    is_unwanted = wanted is None and others is None
    if not helms.keys() - {"."}:  # Helm owns it as a whole.
        return _REMOVED if is_unwanted else live
    if isinstance(live, dict):
        rest: Any = _map_without(live, wanted, helms, others or {}, path)
    elif isinstance(live, list):
        rest = _list_without(live, wanted, helms, others or {}, path)
    else:
        return live
    has_parts_that_stay = path == ("spec",) or path[0] == "metadata"
    return _REMOVED if is_unwanted and not has_parts_that_stay else rest


def _map_without(
    live: JsonObject, wanted: Any, helms: JsonObject, others: JsonObject, path: _Path
) -> JsonObject:
    rest, own = dict(live), wanted if isinstance(wanted, dict) else {}
    for key in live:
        if (name := f"f:{key}") in helms:
            rest[key] = _without(
                live[key], own.get(key), helms[name], others.get(name), (*path, key)
            )
    return {key: value for key, value in rest.items() if value is not _REMOVED}


def _list_without(
    live: list[Any], wanted: Any, helms: JsonObject, others: JsonObject, path: _Path
) -> list[Any]:
    """An element that the manifest omits stays whole if another manager has any part of it."""
    if (keys := list_keys(helms)) is None:
        return live
    own = {element_key(each, keys): each for each in wanted} if isinstance(wanted, list) else {}
    of_helm, of_others, rest = element_fields(helms), element_fields(others), []
    for element in live:
        key = element_key(element, keys) or ""
        if key in of_helm and key in own:
            identified = {name: element[name] for name in keys if name in element}
            manifest = identified | own[key] if keys else own[key]
            rest.append(_without(element, manifest, of_helm[key], of_others.get(key), path))
        elif key not in of_helm or key in of_others:
            rest.append(element)
    return rest


def _with_removals(patch: JsonObject, live: JsonObject, rest: JsonObject) -> JsonObject:
    """Add to a merge patch for ``rest`` what makes it one for ``live``."""
    whole = dict(patch)
    for key, value in live.items():
        if rest.get(key) == value:
            continue
        if isinstance(value, dict) and key in rest and patch.get(key, {}) is not None:
            whole[key] = _with_removals(part(patch, key), value, rest[key])
        else:
            whole.setdefault(key, rest.get(key))
    return whole
