"""What the measured impact cannot show about an action.

Patch, Apply, Label, Annotate and DeleteResource work on any kind. Their impact is unknown unless
this module lists the kind and the change as measured.
"""

from countersign.cluster.interface import JsonObject
from countersign.cluster.metadata import controller_of, custom_owner_of
from countersign.cluster.objects import number, part
from countersign.operations.bases.dry_run_changes import without_record
from countersign.operations.model.affected_pods import POD_CONTROLLERS, loses_label, of_unknown_kind
from countersign.operations.model.change import Change, touches
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.version_marks import is_version_mark, without_version_marks

_MEASURED = POD_CONTROLLERS | {
    *("Pod", "Job", "CronJob"),
    *("ConfigMap", "PersistentVolumeClaim", "Secret", "ServiceAccount"),
}
_MEASURED_DELETIONS = _MEASURED | {"Namespace", "Node", "Service"}
_MEASURED_CREATIONS = (_MEASURED | {"Namespace", "Service"}) - {"Pod", "Job"}
"""A new object of these kinds changes no running pod. A Pod or Job is created to run a task."""


def unmeasured(operation: Operation, draft: Draft) -> str:
    """Name what is not known, as a noun phrase; empty if all was measured."""
    target = operation.one
    if not without_record(draft.changes):
        return ""
    if not operation.is_predictable:
        return "the effect of the code that it runs"
    if is_only_a_template(operation, draft):
        return f"whether another workload uses the pod template of {target.described}"
    if operation.kinds is not None or _is_measured(operation, draft):
        return ""
    if target.is_custom:
        return of_unknown_kind(target).unknown
    return f"the effect of {target.described} on pods and their traffic"


def is_only_a_template(operation: Operation, draft: Draft) -> bool:
    """Whether the template of a Deployment without replicas changes, as for an Argo Rollout."""
    if operation.one.group_kind != "Deployment" or draft.live is None or draft.after is None:
        return False
    before, after = part(draft.live, "spec"), part(draft.after, "spec")
    return number(after, "replicas", 1) == 0 and before.get("template") != after.get("template")


def _is_measured(operation: Operation, draft: Draft) -> bool:
    kind, live = operation.one.group_kind, draft.live
    if live is None:
        return kind in _MEASURED_CREATIONS
    if operation.is_deletion:
        return kind in _MEASURED_DELETIONS
    # Each release of a chart changes its version labels, so selectors do not use them.
    has_only_new_version = kind != "Pod" and all(map(_is_own_version_mark, draft.changes))
    is_routine = has_only_new_version and controller_of(live) is None
    return is_routine or _is_measured_edit(kind, live, draft)


def _is_measured_edit(kind: str, live: JsonObject, draft: Draft) -> bool:
    may_be_command = custom_owner_of(live) and touches(draft.changes, "metadata.annotations")
    if may_be_command or touches(draft.changes, "metadata.ownerReferences"):
        return False  # Its owner's controller, or the garbage collector, may delete it.
    if kind == "Service":  # A load balancer's controller reads its annotations.
        return all(change.is_spec for change in without_version_marks(draft.changes))
    if kind == "Pod":  # Services and network policies may select it by a new label.
        return not touches(draft.changes, "metadata.labels")
    is_released = controller_of(live) is not None and loses_label(draft.changes)
    return kind in _MEASURED and not is_released


def _is_own_version_mark(change: Change) -> bool:
    return change.is_metadata and is_version_mark(change)
