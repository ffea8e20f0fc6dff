"""Finds the steps of a plan that cannot complete until a later step has run.

A claim is not removed while a pod uses it, and pods do not start without their service account.
The order stays as proposed: a pod that is deleted first could be replaced, and use the claim again.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from countersign.cluster import pods
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part
from countersign.operations.bases.delete_operation import DeleteOperation
from countersign.operations.model.operation import Draft, Operation

Drafted = tuple[Operation, Draft]
_CLAIM = "PersistentVolumeClaim"
_NEEDED_BY_PODS = ("ServiceAccount", "ConfigMap", "Secret", _CLAIM)


def verified_after(drafts: Sequence[Drafted]) -> list[int | None]:
    """For each step, the index of the last step that it waits for; None if there is none."""
    found: list[int | None] = [None] * len(drafts)
    for index in reversed(range(len(drafts))):
        later = range(index + 1, len(drafts))
        awaited = (found[each] or each for each in later if _waits(drafts[index], drafts[each]))
        found[index] = max(awaited, default=None)
    return found


def _waits(step: Drafted, later_step: Drafted) -> bool:
    (operation, draft), (later_operation, later) = step, later_step
    if not draft.changes or not later.changes:
        return False
    is_deleted, target = isinstance(later_operation, DeleteOperation), draft.target
    if isinstance(operation, DeleteOperation) and target.kind == "PersistentVolume":
        return is_deleted and part(later.live, "spec").get("volumeName") == target.name
    if target.namespace != later.target.namespace:
        return False
    if isinstance(operation, DeleteOperation):
        is_scaled = any(each.field == "spec.replicas" for each in later.changes)
        return target.kind == _CLAIM and (is_deleted or is_scaled) and _mounts(later, target.name)
    kind = later.target.kind
    rolls_out = any(each.field.startswith("spec.template") for each in draft.changes)
    is_missing = (
        (rolls_out or draft.live is None) and later.live is None and kind in _NEEDED_BY_PODS
    )
    return is_missing and later.target.name in pods.references(_pod_spec(draft.after), kind)


def _mounts(draft: Draft, claim: str) -> bool:
    """Whether a pod, or the pods of a workload, use a claim."""
    templates = listed(part(draft.live, "spec"), "volumeClaimTemplates")
    prefixes = (f"{pods.name_of(each)[1]}-{draft.target.name}-" for each in templates)
    is_own = any(re.fullmatch(f"{re.escape(each)}[0-9]+", claim) for each in prefixes)
    return is_own or claim in pods.references(_pod_spec(draft.live), _CLAIM)


def _pod_spec(live: JsonObject | None) -> JsonObject:
    is_pod = (live or {}).get("kind") == "Pod"
    return part(live, "spec") if is_pod else part(live, "spec", "template", "spec")
