"""Names what Kubernetes deletes together with an object. The dry run does not show that."""

from collections.abc import Iterator, Sequence

from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.objects import listed, part
from countersign.cluster.pods import NOT_ENDED, Pod, list_pods
from countersign.errors import RefusedError
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.lifecycle.planning.dry_runs.granted_kinds import (
    Listed,
    granted_kinds,
    objects_of_kinds,
)
from countersign.operations.model.affected_pods import USED_BY_PODS
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.target import FUTURE_UID
from countersign.operations.reverse.secret_owners import may_own_secret, name_of_secret
from countersign.schema.notices import DEPENDENTS, Notice
from countersign.schema.object_key import ObjectKey, listing
from countersign.text.untrusted import clip

_PARTS_OF_OTHERS = frozenset(
    {"Pod", "ReplicaSet", "ControllerRevision", "EndpointSlice", "Endpoints", "Event"}
)
"""Everyone expects these to go with their owners, and the plan's impact counts the pods."""
_NAMES_LIMIT = 400


async def dependents_warnings(api: Api, drafts: Sequence[Drafted]) -> list[Notice]:
    """Return a warning for each deletion that takes other objects. Raises ``ApiError``."""
    deleted = [draft for operation, draft in drafts if _cascades(operation, draft)]
    warnings: list[Notice] = []
    for namespace in dict.fromkeys(str(draft.target.namespace) for draft in deleted):
        kinds = await granted_kinds(api, namespace, "list")
        wanted = (resource for resource in kinds if resource.kind not in _PARTS_OF_OTHERS)
        owned, _ = await objects_of_kinds(api, namespace, wanted, keep=_has_owners)
        sees_secrets = any(resource.kind == "Secret" for resource in kinds)
        for draft in (draft for draft in deleted if draft.target.namespace == namespace):
            certain = _dependents(str(draft.target.uid), owned)
            likely = [] if sees_secrets else list(_likely_secret(draft))
            pods = await _pods_that_use(api, namespace, [*certain, *likely])
            warnings += _warnings(draft.target.key, certain, likely, pods)
    return warnings


def _cascades(operation: Operation, draft: Draft) -> bool:
    is_stored = draft.target.namespace is not None and draft.target.uid != FUTURE_UID
    is_deleted = operation.deletes_dependents and is_stored and bool(draft.changes)
    return is_deleted and draft.target.kind not in ("Pod", "Job")


def _owner_uids(live: JsonObject) -> set[str]:
    return {str(owner.get("uid")) for owner in listed(part(live, "metadata"), "ownerReferences")}


def _has_owners(live: JsonObject) -> bool:
    return bool(_owner_uids(live))


def _dependents(uid: str, owned: Sequence[Listed]) -> list[ObjectKey]:
    """Kubernetes deletes an object once all its owners are gone, and then its own dependents."""
    gone, keys = {uid}, list[ObjectKey]()
    while orphans := [
        target
        for target, live in owned
        if target.uid not in gone and _owner_uids(live).issubset(gone)
    ]:
        gone.update(str(target.uid) for target in orphans)
        keys += (target.key for target in orphans)
    return keys


def _likely_secret(draft: Draft) -> Iterator[ObjectKey]:
    if may_own_secret(draft.target) and draft.live:
        yield ObjectKey(draft.target.key.namespace, "Secret", name_of_secret(draft.live))


async def _pods_that_use(api: Api, namespace: str, keys: Sequence[ObjectKey]) -> list[Pod]:
    usable = [key for key in keys if key.kind in USED_BY_PODS]

    def uses(pod: Pod) -> bool:
        return any(key.name in pod.spec.references(key.kind) for key in usable)

    try:
        return await list_pods(api, namespace, fields=NOT_ENDED, keep=uses) if usable else []
    except RefusedError:
        return []  # The plan's impact reports the missing permission.


def _warnings(
    owner: ObjectKey, certain: Sequence[ObjectKey], likely: Sequence[ObjectKey], pods: Sequence[Pod]
) -> Iterator[Notice]:
    sentences = []
    if certain:
        sentences.append(f"Deleting {owner} also deletes {clip(listing(certain), _NAMES_LIMIT)}.")
    if likely:
        sentences.append(f"Deleting {owner} may also delete {listing(likely)}.")
    if users := clip(listing(sorted({pod.workload_key for pod in pods})), _NAMES_LIMIT):
        sentences.append(f"The pods of {users} use that, so new ones may fail to start.")
    if sentences:
        yield Notice.of(DEPENDENTS, " ".join(sentences), owner)
