"""Finds the steps of a plan that cannot complete until a later step has run.

A claim is not removed while a pod uses it, and pods do not start without their service account.
The order stays as proposed: a pod that is deleted first could be replaced, and use the claim again.
"""

import re
from collections.abc import Collection, Sequence

from countersign.cluster.metadata import name_of
from countersign.cluster.objects import listed, part
from countersign.cluster.pod_spec import pod_spec_of, references
from countersign.operations.model.affected_pods import USED_BY_PODS
from countersign.operations.model.change import changes_template
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.workloads import WORKLOADS
from countersign.operations.objects.conventions import NOT_SEEN
from countersign.operations.objects.rollout_status import rollout_progress
from countersign.schema.object_key import ObjectKey

Drafted = tuple[Operation, Draft]
_CLAIM = "PersistentVolumeClaim"


def verified_after(
    drafts: Sequence[Drafted],
    repaired: Collection[ObjectKey] = (),
    manifests: Collection[range] = (),
    gates: Collection[int] = (),
) -> list[int | None]:
    """Return for each step the index of the later step after which it is verified, or None.

    The steps on a workload in ``repaired`` wait for all later steps that change it. Each range in
    ``manifests`` has the steps of one apply, all of which are written before any is verified. No
    step waits for a test, for one of the ``gates``, or beyond. Such steps, like the Job of a hook
    or the start of a wave, need the earlier ones to be complete.
    """
    last: list[int | None] = [None] * len(drafts)
    for index in reversed(range(len(drafts))):
        step = drafts[index]
        is_repair = step[1].target.key in repaired
        # Kubernetes accepts no custom resource until its definition is established.
        is_definition = step[1].target.kind == "CustomResourceDefinition"
        manifest = next((own for own in manifests if index in own and not is_definition), ())
        tests = (at for at in range(index, len(drafts)) if drafts[at][0].is_test)
        end = min((*tests, *(gate for gate in gates if gate > index), len(drafts)))
        awaited = (
            last[at] or at
            for at, later in enumerate(drafts[index + 1 : end], index + 1)
            if at in manifest
            or _needs_later_step(step, later)
            or (is_repair and _is_part_of_repair(step, later))
        )
        last[index] = max(awaited, default=None)
    return last


def unavailable_workloads(drafts: Sequence[Drafted]) -> set[ObjectKey]:
    """Return the targeted workloads whose rollout is incomplete before the first step.

    Repairing such a workload may take several steps.
    """
    first = {draft.target.key: draft for _, draft in reversed(drafts)}
    return {
        name
        for name, draft in first.items()
        if draft.live is not None and draft.target.kind in WORKLOADS
        if draft.target.api_version == "apps/v1"
        if (progress := rollout_progress(draft.target.kind, draft.live)) is not NOT_SEEN
        if progress.state != "done"
    }


def _is_part_of_repair(step: Drafted, later_step: Drafted) -> bool:
    """Whether a step changes a spec, and a later step changes that target or an object it uses.

    Scaling to zero does not count: it completes however broken the pods are, and later steps may
    rely on it.
    """
    (operation, draft), (_, later) = step, later_step
    stops = draft.replicas is not None and draft.replicas.after == 0
    changes_spec = any(change.is_spec for change in draft.changes)
    may_repair = changes_spec and not stops and not operation.is_deletion
    if not may_repair or not later.changes:
        return False
    target = later.target
    if target.namespace == draft.target.namespace and target.kind in USED_BY_PODS:
        return target.name in references(pod_spec_of(draft.after), target.kind)
    return target.identity == draft.target.identity and not all(
        c.is_metadata for c in later.changes
    )


def _needs_later_step(step: Drafted, later_step: Drafted) -> bool:
    """Whether a step cannot complete until a later step has run.

    For example, a deleted claim remains until the pods that mount it are gone, and new pods cannot
    start until a later step creates their ConfigMap.
    """
    (operation, draft), (later_operation, later) = step, later_step
    if not draft.changes or not later.changes:
        return False
    is_deleted, target = later_operation.is_deletion, draft.target
    if (
        operation.is_deletion
        and later.target.uid == target.uid
        and later.target.identity == target.identity
    ):
        return True  # The later step may remove its finalizers.
    if operation.is_deletion and target.kind == "PersistentVolume":
        return is_deleted and part(later.live, "spec").get("volumeName") == target.name
    if target.namespace != later.target.namespace:
        return False
    if operation.is_deletion:
        is_scaled = later.replicas is not None
        may_remove_pods = is_deleted or is_scaled
        return target.kind == _CLAIM and may_remove_pods and _mounts(later, target.name)
    kind = later.target.kind
    starts_pods = changes_template(draft.changes) or draft.live is None
    is_created_later = later.live is None and kind in USED_BY_PODS
    is_missing = starts_pods and is_created_later
    return is_missing and later.target.name in references(pod_spec_of(draft.after), kind)


def _mounts(draft: Draft, claim: str) -> bool:
    """Whether a step's target, a pod or a workload, uses a PersistentVolumeClaim."""
    templates = listed(part(draft.live, "spec"), "volumeClaimTemplates")
    prefixes = (f"{name_of(each)[1]}-{draft.target.name}-" for each in templates)
    is_own = any(re.fullmatch(f"{re.escape(each)}[0-9]+", claim) for each in prefixes)
    return is_own or claim in references(pod_spec_of(draft.live), _CLAIM)
