"""How many pods a rollout replaces, and whether it is complete.

It is complete by the rules of ``kubectl rollout status``.
"""

from collections.abc import Sequence

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import number, part
from countersign.operations.model.affected_pods import above_partition, continued_rollout, rollout
from countersign.operations.model.change import Change, changes_template, replica_change
from countersign.operations.model.outcome import Progress
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.objects.conventions import NOT_SEEN, status_progress

_DEADLINE = "ProgressDeadlineExceeded"
_ROLLED_OUT = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet")


def replaced_pods(kind: str, changes: Sequence[Change], live: JsonObject, after: JsonObject) -> str:
    """How many pods a change replaces, for its summary: `` (3 pods)``; empty without a rollout.

    ``after`` is the object with the change, whose status is still that of ``live``.
    """
    if kind not in _ROLLED_OUT:
        return ""
    if not changes_template(changes):
        pending = continued_rollout(kind, changes, live).pods
        return f" ({_count(pending)})" if pending else ""
    if kept := keeps_pods(kind, after):
        return f" (no pods; {kept[0]})"
    count, total = rollout(kind, after).pods, number(part(after, "spec"), "replicas")
    if kind == "StatefulSet" and above_partition(after) < total:
        return f" ({count} of {_count(total)}; its partition keeps the others)"
    if kind == "DaemonSet" and not count:
        return " (no pods; no node matches it)" if part(after, "status") else ""
    is_only_a_template = kind == "Deployment" and not count and not total  # For an Argo Rollout.
    return "" if is_only_a_template else f" ({_count(count)})"


def _count(pods: int) -> str:
    return f"{pods} {'pod' if pods == 1 else 'pods'}"


def keeps_pods(kind: str, live: JsonObject) -> tuple[str, str] | None:
    """Why a new template replaces no pods, and when they change; None if it replaces them."""
    spec = part(live, "spec")
    if kind == "Deployment" and spec.get("paused"):
        return "its rollout is paused", "no pod is replaced until it is resumed"
    if part(spec, "updateStrategy").get("type") == "OnDelete":
        return "its update strategy is OnDelete", "each pod is updated only when it is deleted"
    if kind == "ReplicaSet":
        return "a ReplicaSet keeps its pods", "each pod is updated only when it is deleted"
    return None


def rollout_progress(kind: str, live: JsonObject) -> Progress:
    """Return ``done`` if every replica is available, with the current template if it gets that."""
    status = part(live, "status")
    if number(status, "observedGeneration") < number(live["metadata"], "generation"):
        return NOT_SEEN
    wanted, replaces_pods = wanted_pods(kind, live), not keeps_pods(kind, live)
    if kind == "DaemonSet":
        return _daemon_set(status, wanted, replaces_pods=replaces_pods)
    if kind == "Deployment" and replaces_pods:
        return _deployment(status, wanted)
    if kind == "StatefulSet" and replaces_pods:
        return _stateful_set(live, status, wanted)
    return _available(status, wanted)


def wanted_pods(kind: str, live: JsonObject) -> int:
    if kind == "DaemonSet":
        return number(part(live, "status"), "desiredNumberScheduled")
    return number(part(live, "spec"), "replicas", 1)


def available_pods(live: JsonObject) -> int:
    status = part(live, "status")
    return number(status, "availableReplicas") or number(status, "numberAvailable")


def updated_and_total_pods(live: JsonObject) -> tuple[int, int] | None:
    """Return how many pods have the present template, and how many there are.

    The result is None until the workload's controller has seen the latest change.
    """
    status = part(live, "status")
    if number(status, "observedGeneration") < number(part(live, "metadata"), "generation"):
        return None
    updated = number(status, "updatedReplicas") or number(status, "updatedNumberScheduled")
    return updated, number(status, "replicas") or number(status, "currentNumberScheduled")


def partly_updated_pods(kind: str, live: JsonObject) -> int | None:
    """Return how many pods have the present template, if the strategy keeps it from the others."""
    wanted, counts = wanted_pods(kind, live), updated_and_total_pods(live)
    has_partition = kind == "StatefulSet" and above_partition(live) < wanted
    is_on_delete = part(live, "spec", "updateStrategy").get("type") == "OnDelete"
    if counts is None or counts[0] >= wanted:
        return None
    return counts[0] if has_partition or is_on_delete else None


def has_only_updated_pods(live: JsonObject) -> bool:
    """Whether the workload's controller reports pods, and that all have the present template."""
    updated, total = updated_and_total_pods(live) or (0, 0)
    return updated >= max(total, 1)


def change_progress(planned: PlannedChange, live: JsonObject) -> Progress:
    """The progress after a change of any object: that of its rollout, if it starts one."""
    kind, changes = planned.target.kind, planned.changes
    only_metadata = bool(changes) and all(each.is_metadata for each in changes)
    if only_metadata:
        return Progress("done", "")
    if kind not in _ROLLED_OUT:
        return status_progress(planned, live) if changes else Progress("done", "")
    kept, has_new_template = keeps_pods(kind, live), changes_template(changes)
    if kept and has_new_template:
        return Progress("unverified", "; ".join(kept))
    if kept and kind != "ReplicaSet" and replica_change(changes) is None:
        return Progress("done", "; ".join(kept))
    progress = rollout_progress(kind, live)
    gets_template = above_partition(live) if kind == "StatefulSet" else wanted_pods(kind, live)
    if progress.state == "done" and has_new_template and not gets_template:
        return Progress("unverified", "no pod runs it yet")
    return progress


def _deployment(status: JsonObject, wanted: int) -> Progress:
    for condition in status.get("conditions") or []:
        if condition.get("type") == "Progressing" and condition.get("reason") == _DEADLINE:
            message = f"its rollout made no progress: {condition.get('message')}"
            return Progress("degraded", message, continues=True)
    updated, total = number(status, "updatedReplicas"), number(status, "replicas")
    if updated < wanted:
        return Progress("underway", f"{updated} of {wanted} replicas are updated")
    if total > updated:
        return Progress("underway", f"{total - updated} old replicas are pending termination")
    return _available(status, wanted)


def _stateful_set(live: JsonObject, status: JsonObject, wanted: int) -> Progress:
    ready, updated = number(status, "readyReplicas"), number(status, "updatedReplicas")
    to_update = above_partition(live)
    if ready < wanted or number(status, "replicas") > wanted:
        return Progress("underway", f"{ready} of {wanted} replicas are ready")
    if part(live, "spec").get("minReadySeconds") and available_pods(live) < wanted:
        return _available(status, wanted)
    message = f"{ready} of {wanted} replicas are ready"
    if status.get("updateRevision") == status.get("currentRevision"):
        return Progress("done", message)
    if updated < to_update:
        return Progress("underway", f"{updated} of {to_update} replicas are updated")
    if updated < wanted:
        message += f"; its partition keeps {wanted - updated} of them at the old template"
    return Progress("done", message)


def _daemon_set(status: JsonObject, wanted: int, *, replaces_pods: bool) -> Progress:
    updated = number(status, "updatedNumberScheduled")
    available = number(status, "numberAvailable")
    if replaces_pods and updated < wanted:
        return Progress("underway", f"{updated} of {wanted} pods are updated")
    if available < wanted:
        return Progress("underway", f"{available} of {wanted} pods are available")
    return Progress("done", f"{available} of {wanted} pods are available")


def _available(status: JsonObject, wanted: int) -> Progress:
    available, total = number(status, "availableReplicas"), number(status, "replicas")
    if total > wanted:
        return Progress("underway", f"{total - wanted} surplus replicas are pending termination")
    if available < wanted:
        return Progress("underway", f"{available} of {wanted} replicas are available")
    return Progress("done", f"{available} of {wanted} replicas are available")
