"""Decides whether a workload has recovered after a rollback: rolled out, with all pods serving."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from countersign.api.progress import ExecutionProgress
from countersign.api.workloads import Baseline
from countersign.cluster.interface import JsonObject
from countersign.cluster.pods import Pod
from countersign.evidence.pods.baseline import Snapshot, usual_startup
from countersign.evidence.pods.changed_workloads import ChangedWorkload
from countersign.evidence.pods.pod_state import (
    CRASH_LOOP_RESTARTS,
    crashes,
    is_created_since,
    is_starting,
)
from countersign.evidence.pods.services import ServiceSnapshot
from countersign.operations.model.change import touches
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan import Plan
from countersign.operations.objects.conventions import NOT_SEEN
from countersign.operations.objects.rollout_status import (
    has_only_updated_pods,
    keeps_pods,
    rollout_progress,
)


def recovery_of(snapshot: Snapshot, wanted: int, began: datetime, stay_up: timedelta) -> Progress:
    """Judge whether the ``wanted`` number of pods have served for the time ``stay_up``.

    The result is ``degraded`` if waiting cannot help, for example because all pods that were
    created since the rollback ``began`` keep crashing.
    """
    rollout = _rollout(snapshot)
    if rollout is NOT_SEEN:
        return replace(rollout, inconclusive=True)
    if rollout.state == "done" and snapshot.desired < wanted:
        return Progress("degraded", f"{snapshot.ready} of {wanted} pods ready")
    if rollout.state == "done" and snapshot.ready_for(stay_up) >= snapshot.desired:
        return rollout
    if rollout.state == "done" and all(pod.is_ready for pod in snapshot.pods):
        return Progress("underway", "its pods have not been ready for long", inconclusive=True)
    new = [pod for pod in snapshot.pods if is_created_since(pod, began)]
    is_final = bool(new) and all(crashes(pod) >= CRASH_LOOP_RESTARTS for pod in new)
    message = ready_pods(snapshot) if snapshot.state.fault else rollout.message
    return Progress("degraded" if is_final else "underway", message)


def _rollout(snapshot: Snapshot) -> Progress:
    """Return the progress of a workload's rollout. If only its pods can be read, use those."""
    if snapshot.live is not None:
        return rollout_progress(snapshot.workload.kind, snapshot.live)
    is_done = 0 < snapshot.desired <= snapshot.ready
    return Progress("done" if is_done else "underway", ready_pods(snapshot))


def service_recovery(snapshot: ServiceSnapshot, baseline: Baseline | None) -> Progress:
    """Judge whether a Service has recovered: it has ready pods, and none is failing."""
    state = snapshot.state
    if state.ready and not state.fault:
        doubt = snapshot.doubt if any(pod.spec.known_ports for pod in snapshot.pods) else ""
        return Progress("unverified" if doubt else "done", doubt)
    if is_as_before(snapshot, baseline):
        return Progress("degraded", ready_pods(snapshot))
    has_pods = state.desired or state.fault
    return Progress("underway" if has_pods else "unverified", ready_pods(snapshot))


def ready_pods(snapshot: Snapshot) -> str:
    """Describe how many of a workload's pods are ready, for a message."""
    return snapshot.state.counts


def is_as_before(snapshot: Snapshot, baseline: Baseline | None) -> bool:
    """Whether a workload was unhealthy before the request, and no fewer pods stay up now."""
    if baseline is None or not baseline.is_unhealthy:
        return False
    return snapshot.ready_for(snapshot.stay_up) >= baseline.ready


def has_old_fault(snapshot: Snapshot, baseline: Baseline, began: datetime) -> bool:
    """Whether a workload has settled with the fault from before the request, so waiting is useless.

    No pod may be starting or leaving, and one without the change must be failing. The pods with the
    change are those created between the baseline and the time that the rollback ``began``.
    """
    usual = usual_startup(baseline)
    if any(p.is_leaving or is_starting(p, snapshot.now, usual) for p in snapshot.all_pods):
        return False
    has_surplus = snapshot.desired <= snapshot.ready < len(snapshot.pods)
    if has_surplus or _rollout(snapshot) is NOT_SEEN:
        return False
    if snapshot.cannot_create_pods and baseline.fault == snapshot.state.fault:
        return True
    return any(
        is_created_since(pod, began) or not is_created_since(pod, baseline.at)
        for pod in snapshot.pods
        if pod.name in snapshot.faults
    )


def pods_with_the_change(
    kind: str, live: JsonObject, own_pods: Sequence[Pod], approved_at: datetime
) -> Progress | None:
    """Return a failure if pods with the change still run, and Kubernetes will not replace them.

    That happens, for example, with the update strategy OnDelete.
    """
    kept = keeps_pods(kind, live)
    if kept is None or kind == "ReplicaSet" or has_only_updated_pods(live):
        return None
    if not any(is_created_since(pod, approved_at) and not pod.is_leaving for pod in own_pods):
        return None
    return Progress("degraded", "; ".join(("pods with the change still run", *kept)))


def pods_of_reversed_template(
    change: ChangedWorkload, snapshot: Snapshot, approved_at: datetime, began: datetime
) -> list[Pod]:
    """Return the pods that the request has started, and that its rollback has not replaced yet.

    A Deployment keeps them until restored pods are ready, which they can prevent, for example by
    using up the connections to a database. The rollback ``began`` at the given time.
    """
    if snapshot.live is None or has_only_updated_pods(snapshot.live):
        return []
    templates = change.templates_of(snapshot)
    return [
        pod
        for pod in snapshot.pods
        if is_created_since(pod, approved_at) and not is_created_since(pod, began)
        if templates[pod.name]
    ]


def outdated_pods(
    plan: Plan, progress: ExecutionProgress, own_pods: Sequence[Pod]
) -> Progress | None:
    """Return ``unverified`` if pods still run that started with a ConfigMap's reversed values."""
    for restore in (entry for entry in progress.rollback if entry.changed):
        step, change = plan.steps[restore.step], progress.of_step(restore.step)
        if (
            change is None
            or step.target.kind != "ConfigMap"
            or not touches(step.in_full, "data", "binaryData")
        ):
            continue
        # The time at which a pod was created has only whole seconds.
        start = change.started_at + timedelta(seconds=1)
        users = (pod for pod in own_pods if step.target.name in pod.spec.references("ConfigMap"))
        after_change = (pod for pod in users if is_created_since(pod, start) and not pod.is_leaving)
        if any(not is_created_since(pod, restore.started_at) for pod in after_change):
            message = f"pods that started with the new values of {step.described} still run"
            return Progress("unverified", f"{message}; restart them")
    return None
