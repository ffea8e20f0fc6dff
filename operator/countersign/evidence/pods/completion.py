"""Decides whether a step is complete: its rollout has run, and removed pods are replaced."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from countersign.api.workloads import Baseline
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import number, part
from countersign.cluster.pods import Pod
from countersign.evidence.pods import pod_state
from countersign.evidence.pods.baseline import Snapshot, usual_startup
from countersign.evidence.pods.changed_workloads import selects_nodes
from countersign.evidence.pods.pod_state import is_created_since
from countersign.operations.impact.affected_workloads import workload_of
from countersign.operations.model.change import touches
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.objects.conventions import has_new_error
from countersign.operations.objects.rollout_status import (
    available_pods,
    has_only_updated_pods,
    rollout_progress,
    updated_and_total_pods,
    wanted_pods,
)

_NOT_REPLACED = "the replacements are not ready"
_SHORTEST_READINESS = timedelta(seconds=5)
"""Without a readiness probe, even a container that crashes at startup is ready for a moment."""


def completion_of(step: PlanStep, live: JsonObject, written: JsonObject | None) -> Progress:
    """Return how far a step whose change is in effect has come, such as with its rollout.

    ``live`` is the target now, and ``written`` is the target right after the step.
    """
    progress, kind = step.operation.progress(step.planned, live), step.target.kind
    if progress.state != "underway" or written is None:
        return progress
    if workload_of(step) is None:
        return replace(progress, inconclusive=False) if has_new_error(live, written) else progress
    if selects_nodes(step):
        return progress
    # Do not wait for pods that an autoscaler or a new node has added since.
    available, wanted = available_pods(live), wanted_pods(kind, live)
    if 0 < wanted_pods(kind, written) <= available < wanted and has_only_updated_pods(live):
        return Progress("done", f"{available} of {wanted} pods are available")
    return progress


def updated_pods(live: JsonObject) -> int | None:
    """Return how many pods are certainly updated and available; None if the status is outdated."""
    if (counts := updated_and_total_pods(live)) is None:
        return None
    return max(0, available_pods(live) - (counts[1] - counts[0]))


def removal_of(
    own_pods: Sequence[Pod], began: datetime, *, is_needed: bool, is_stop: bool
) -> Progress | None:
    """Return the progress of a scale-down whose surplus pods still run; None once they are gone.

    ``is_needed`` means that a later step may rely on that. A pod whose grace period had ended
    before the request ``began`` is stuck, and counts only for a scale to zero (``is_stop``).
    """
    leaving = (pod for pod in own_pods if pod.is_leaving and not pod.has_ended)
    count = sum(is_stop or pod_state.is_after(pod.deadline, began) for pod in leaving)
    message = f"{count} surplus replicas are pending termination"
    return Progress("underway", message, inconclusive=not is_needed) if count else None


def replacement_of(
    deleted: Sequence[PlanStep], following: Sequence[PlanStep], snapshot: Snapshot, began: datetime
) -> Progress:
    """Judge whether the ``deleted`` pods of a workload have ready replacements."""
    named = {step.target.uid for step in (*deleted, *following)}
    ready = snapshot.serving
    new = sum(is_created_since(p, began) and p.uid not in named for p in ready)
    if new >= len(deleted) or (snapshot.live is not None and len(ready) >= snapshot.desired):
        return Progress("done", "")
    return Progress("underway", f"{_NOT_REPLACED}: {snapshot.state.described}")


def relocation_of(snapshot: Snapshot, baseline: Baseline | None) -> Progress:
    """Judge whether a workload whose pods had to leave a node has replaced them.

    The workload may lack as many pods as it did before the request.
    """
    state, ready, desired = snapshot.state.described, len(snapshot.serving), snapshot.desired
    if snapshot.live is None:
        desired = baseline.desired if baseline else max(desired, 1)
    if ready >= desired:
        return Progress("done", "")
    lacked = max(0, baseline.desired - baseline.ready) if baseline else 0
    is_worse, usual = ready < desired - lacked, usual_startup(baseline)
    is_starting = any(pod_state.is_starting(pod, snapshot.now, usual) for pod in snapshot.pods)
    if snapshot.state.fault and not (is_worse or is_starting):
        return Progress("unverified", f"{state}, and was unhealthy before the request")
    # Only the workload would show whether a pod is missing because it has been scaled down.
    may_be_scaled = snapshot.live is None and 0 < ready == snapshot.desired
    message = f"{_NOT_REPLACED}: {state}"
    return Progress("underway", message, inconclusive=may_be_scaled or not is_worse)


def maturity_of(snapshot: Snapshot, began: datetime) -> Progress:
    """Judge whether ready replacements have stayed ready for as long as a rollout would require."""
    least = timedelta(seconds=number(part(snapshot.live, "spec"), "minReadySeconds"))
    for pod in (pod for pod in snapshot.serving if is_created_since(pod, began)):
        needed = least if pod.spec.has_readiness_probe else max(least, _SHORTEST_READINESS)
        if needed and not pod_state.has_been_ready_for(pod, needed, snapshot.now):
            return Progress("underway", "the replacements have not been ready for long enough")
    return Progress("done", "")


def interruption_of(plan: Plan, step: PlanStep, live: JsonObject) -> Progress | None:
    """Return the step's result if another writer has paused its rollout; otherwise None."""
    spec, keeps_pods = part(live, "spec"), touches(step.in_full, "spec.paused", "spec.strategy")
    is_paused = step.target.kind == "Deployment" and spec.get("paused") and not keeps_pods
    if not (is_paused and plan.replaces_pods(step)):
        return None
    resumed = rollout_progress("Deployment", {**live, "spec": {**spec, "paused": False}})
    seen = number(part(live, "status"), "observedGeneration")
    if resumed.state == "done" or seen < number(live["metadata"], "generation"):
        return resumed
    return Progress("superseded", "its rollout was paused before it was complete")
