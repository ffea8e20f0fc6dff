"""Leaves out the objects that every chart has, but that an executor usually may not even read.

They are compared with the requester's own permissions, so no one gains any. In doubt, one stays.
"""

from collections.abc import Iterator

from countersign.client.api import Client
from countersign.client.proposals import namespace_of, operations_of
from countersign.client.proposing.manifests import ManifestFile, combined, short_name
from countersign.client.targets.live_objects import read
from countersign.client.transport.gather import gather
from countersign.cluster.interface import JsonObject
from countersign.operations.bases.dry_run_changes import changes_between
from countersign.operations.bases.manifest import read_manifest, target_of
from countersign.operations.model.change import Change
from countersign.operations.model.operation import Operation
from countersign.operations.model.target import ObjectReference
from countersign.operations.model.version_marks import VERSION_LABELS
from countersign.operations.objects import quantities
from countersign.operations.objects.accumulation import merge_patched
from countersign.operations.objects.differences import unquoted
from countersign.operations.objects.three_way_merge import apply_patch

_RBAC = "rbac.authorization.k8s.io"
_KINDS = {
    **dict.fromkeys(("ServiceAccount", "PersistentVolumeClaim", "Namespace"), "v1"),
    **dict.fromkeys(("Role", "RoleBinding"), f"{_RBAC}/v1"),
}
"""Their API versions, by kind."""


async def leave_out_unchanged(client: Client, body: JsonObject) -> list[str]:
    """Remove such objects from the files in a request's body, and return their names."""
    namespace, left_out = namespace_of(client, body), list[str]()
    touched: set[str | None] = set()  # An earlier step may delete or change one of these kinds.
    for entry in body["spec"].get("steps") or [body["spec"]]:
        apply = entry.get("operation", {}).get("apply", {})
        if apply and not (apply.get("createOnly") or "Namespace" in touched):
            objects = read_manifest(apply["manifest"])
            candidates = [own for own in objects if own["kind"] in {*_KINDS} - touched]
            answers = await gather(*(_is_unchanged(client, own, namespace) for own in candidates))
            same = [own for own, is_same in zip(candidates, answers, strict=True) if is_same]
            if 0 < len(same) < len(objects):
                rest = ManifestFile.of("", [own for own in objects if own not in same])
                apply["manifest"] = combined([rest])
                left_out += map(short_name, same)
        touched.update(_kinds_of(entry, namespace))
    return left_out


def _kinds_of(entry: JsonObject, namespace: str) -> Iterator[str | None]:
    """Yield the kinds of the objects that an entry of ``spec.steps`` changes."""
    for operation in operations_of(entry, namespace) or ():
        parts = operation.split(namespace) if isinstance(operation, Operation) else ()
        yield from (target.kind for part in parts for target in part.all_targets)


async def _is_unchanged(client: Client, manifest: JsonObject, namespace: str) -> bool:
    """Whether the user can read an object, and applying it would change only version labels."""
    target = target_of(manifest).in_namespace(namespace)
    if manifest["apiVersion"] != _KINDS[manifest["kind"]] or target.name is None:
        return False
    place = {"kind": target.kind, "name": target.name, "namespace": target.namespace}
    live = await read(client, ObjectReference(api_version=manifest["apiVersion"], **place))
    if not live or "deletionTimestamp" in live["metadata"]:
        return False
    after = merge_patched(live, apply_patch(manifest, live))
    return all(map(_is_negligible, changes_between(manifest["kind"], live, after)))


def _is_negligible(change: Change) -> bool:
    """Whether it is a version label, or only another way to write what the API server stores."""
    keys = change.path
    if keys in {("metadata", "labels", key) for key in VERSION_LABELS}:
        return True
    if keys[:2] == ("spec", "resources") and change.before and change.after:
        return quantities.same(str(unquoted(change.before)), str(unquoted(change.after)))
    if keys[:1] in (("subjects",), ("roleRef",)) and keys[-1] == "apiGroup":
        return change.before in (None, _RBAC) and not change.after  # The kind implies it.
    return change.before is None and change.after in ("[]", "{}")
