"""The data that an action deletes, also if the action is not a deletion."""

from dataclasses import replace

from countersign.cluster.interface import JsonObject
from countersign.cluster.metadata import name_of
from countersign.cluster.objects import listed, number, part
from countersign.operations.bases.delete_operation import DeleteOperation
from countersign.operations.impact.changed_field import stops_retaining
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.plan_format import MAX_NAMES
from countersign.operations.model.risk import Reason, Risk, sensitivity
from countersign.operations.model.target import with_article

_HOLD_DATA = frozenset(
    {"PersistentVolumeClaim", "PersistentVolume", "Namespace", "CustomResourceDefinition"}
)


def with_data_loss(operation: Operation, draft: Draft) -> Draft:
    """The draft with the objects whose data is deleted. What deletes something has no undo."""
    if not draft.changes:
        return draft
    where, is_finalized = operation.one.described, _is_finalized(draft)
    is_deleted = is_finalized or operation.is_deletion
    if is_deleted and _holds_data(operation, draft):
        draft = replace(draft, deletes=(where,))
    if is_finalized:
        warning = f"Removing the last finalizer of {where} completes its deletion."
    elif _is_reclaimed(draft):
        return replace(draft, deletes=(where,), undo=None)
    elif claims := _claims(operation, draft):
        draft = replace(draft, deletes=claims)
        warning = (
            f"The retention policy of {where} deletes the PersistentVolumeClaims of removed pods. "
            "Their data is lost, unless the reclaim policy of their volumes is Retain."
        )
    else:
        return draft
    return replace(draft, undo=None, expects_undo=True, warnings=(warning, *draft.warnings))


def deletion_risk(operation: Operation, draft: Draft) -> Reason | None:
    """The risk of deleting directly what the draft deletes as a side effect; None if nothing."""
    if _is_finalized(draft):
        return sensitivity(operation.one).delete, f"{with_article(operation.one.kind)} is deleted"
    if _is_reclaimed(draft):
        return Risk.CRITICAL, "the reclaim policy deletes the data of the volume"
    if _claims(operation, draft):
        return Risk.CRITICAL, "its PersistentVolumeClaims are deleted"
    return None


def _holds_data(operation: Operation, draft: Draft) -> bool:
    is_retained = part(draft.live, "spec").get("persistentVolumeReclaimPolicy") == "Retain"
    return operation.one.group_kind in _HOLD_DATA and not is_retained


def _is_finalized(draft: Draft) -> bool:
    """Whether an object that is being deleted loses its last finalizer, and so is removed."""
    before, after = part(draft.live, "metadata"), part(draft.after, "metadata")
    waits = "deletionTimestamp" in before and bool(before.get("finalizers"))
    return waits and draft.after is not None and not after.get("finalizers")


def _is_reclaimed(draft: Draft) -> bool:
    """Whether a PersistentVolume without a claim gets a reclaim policy that deletes its data."""
    before, after = (
        part(version, "spec").get("persistentVolumeReclaimPolicy")
        for version in (draft.live, draft.after)
    )
    is_released = part(draft.live, "status").get("phase") in ("Released", "Failed")
    return is_released and stops_retaining(before, after)


def _claims(operation: Operation, draft: Draft) -> tuple[str, ...]:
    """The claims that a StatefulSet's retention policy deletes. The last entry may be a count."""
    if operation.one.group_kind != "StatefulSet" or draft.live is None or not draft.changes:
        return ()
    namespace, name = name_of(draft.live)
    templates = listed(part(draft.live, "spec"), "volumeClaimTemplates")
    removed = _removed_ordinals(operation, draft.live, draft.after)
    names = [
        f"PersistentVolumeClaim {namespace}/{name_of(template)[1]}-{name}-{ordinal}"
        for ordinals in removed
        for ordinal in ordinals[:MAX_NAMES]
        for template in templates[:MAX_NAMES]
    ]
    count = sum(map(len, removed)) * len(templates)
    if count <= MAX_NAMES:
        return tuple(names)
    return (*names[: MAX_NAMES - 1], f"{count - MAX_NAMES + 1} more PersistentVolumeClaims")


def _removed_ordinals(
    operation: Operation, live: JsonObject, after: JsonObject | None
) -> tuple[range, ...]:
    """The ordinals of the pods whose claims are deleted."""
    now = _ordinals(live)
    if isinstance(operation, DeleteOperation):
        orphans = operation.options().get("propagationPolicy") == "Orphan"
        return (now,) if _deletes(live, "whenDeleted") and not orphans else ()
    if after is None or not _deletes(after, "whenScaled"):
        return ()
    if not _deletes(live, "whenScaled"):
        # The new policy also applies to pods that an earlier scale-down has not removed yet.
        existing = number(part(live, "status"), "replicas")
        now = range(now.start, now.start + max(len(now), existing))
    kept = _ordinals(after)
    return range(now.start, min(now.stop, kept.start)), range(max(now.start, kept.stop), now.stop)


def _ordinals(stateful_set: JsonObject) -> range:
    spec = part(stateful_set, "spec")
    start = number(part(spec, "ordinals"), "start")
    return range(start, start + number(spec, "replicas", 1))


def _deletes(stateful_set: JsonObject, when: str) -> bool:
    return part(stateful_set, "spec", "persistentVolumeClaimRetentionPolicy").get(when) == "Delete"
