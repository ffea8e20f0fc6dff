"""Whether a step is complete: its rollout has run, and the pods that it removes are dealt with."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from countersign.api.workloads import Baseline
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import number, part
from countersign.cluster.pods import Pod
from countersign.evidence import pod_state
from countersign.evidence.baseline import Snapshot, usual_startup
from countersign.evidence.changed_workloads import workload_of
from countersign.evidence.pod_state import is_created_since
from countersign.operations.model.change import touches
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan import Plan, PlanStep
from countersign.operations.objects.conventions import has_new_error
from countersign.operations.objects.rollout_status import (
    available_pods,
    has_only_updated_pods,
    rollout_progress,
    wanted_pods,
)

_NOT_REPLACED = "the replacements are not ready"
_SHORTEST_READINESS = timedelta(seconds=5)
"""Without a readiness probe, even a container that crashes at startup is ready for a moment."""
_PLACEMENT = [f"spec.template.spec.{name}" for name in ("nodeSelector", "affinity", "tolerations")]


def completion_of(step: PlanStep, live: JsonObject, written: JsonObject | None) -> Progress:
    """How far a step that is in effect has come. ``written`` is its target right after it."""
    progress, kind = step.operation.progress(step.planned, live), step.target.kind
    if progress.state != "underway" or written is None:
        return progress
    if workload_of(step) is None:
        return replace(progress, inconclusive=False) if has_new_error(live, written) else progress
    if kind == "DaemonSet" and touches(step.in_full, *_PLACEMENT):
        return progress
    # Do not wait for pods that an autoscaler or a new node has added since.
    available, wanted = available_pods(live), wanted_pods(kind, live)
    if 0 < wanted_pods(kind, written) <= available < wanted and has_only_updated_pods(live):
        return Progress("done", f"{available} of {wanted} pods are available")
    return progress


def removal_of(own_pods: Sequence[Pod], *, is_needed: bool) -> Progress | None:
    """The progress of a scale-down whose pods still run; None once they are gone.

    ``is_needed`` means that a later step may rely on that.
    """
    count = sum(pod.is_leaving and not pod.has_ended for pod in own_pods)
    message = f"{count} surplus replicas are pending termination"
    return Progress("underway", message, inconclusive=not is_needed) if count else None


def replacement_of(
    deleted: Sequence[PlanStep], following: Sequence[PlanStep], snapshot: Snapshot, began: datetime
) -> Progress:
    """Judge whether the ``deleted`` pods of a workload have ready replacements."""
    named = {step.target.uid for step in (*deleted, *following)}
    ready = [pod for pod in snapshot.all_pods if pod.is_ready]
    new = sum(is_created_since(p, began) and p.uid not in named for p in ready)
    if new >= len(deleted) or (snapshot.live is not None and _ready(snapshot) >= snapshot.desired):
        return Progress("done", "")
    return Progress("underway", f"{_NOT_REPLACED}: {snapshot.state.described}")


def relocation_of(snapshot: Snapshot, baseline: Baseline | None) -> Progress:
    """Judge a workload whose pods had to leave a node. It may lack as many as before."""
    state, desired = snapshot.state.described, snapshot.desired
    if snapshot.live is None:
        desired = baseline.desired if baseline else max(desired, 1)
    if _ready(snapshot) >= desired:
        return Progress("done", "")
    lacked = max(0, baseline.desired - baseline.ready) if baseline else 0
    is_worse, usual = _ready(snapshot) < desired - lacked, usual_startup(baseline)
    is_starting = any(pod_state.is_starting(pod, snapshot.now, usual) for pod in snapshot.pods)
    if snapshot.state.fault and not (is_worse or is_starting):
        return Progress("unverified", f"{state}, and was unhealthy before the request")
    # Only the workload would show whether a pod is missing because it has been scaled down.
    may_be_scaled = snapshot.live is None and 0 < _ready(snapshot) == snapshot.desired
    message = f"{_NOT_REPLACED}: {state}"
    return Progress("underway", message, inconclusive=may_be_scaled or not is_worse)


def maturity_of(snapshot: Snapshot, began: datetime) -> Progress:
    """Judge whether ready replacements have stayed ready for as long as a rollout would require."""
    least = timedelta(seconds=number(part(snapshot.live, "spec"), "minReadySeconds"))
    for pod in (pod for pod in snapshot.pods if pod.is_ready and is_created_since(pod, began)):
        needed = least if pod.spec.has_readiness_probe else max(least, _SHORTEST_READINESS)
        if needed and not pod_state.has_been_ready_for(pod, needed, snapshot.now):
            return Progress("underway", "the replacements have not been ready for long enough")
    return Progress("done", "")


def _ready(snapshot: Snapshot) -> int:
    """Just after the last pod has gone, the status of its workload can still count it."""
    return snapshot.ready if snapshot.all_pods else 0


def interruption_of(plan: Plan, step: PlanStep, live: JsonObject) -> Progress | None:
    """The result if a planned rollout cannot run anymore; otherwise None."""
    if not _replaces_pods(plan, step):
        return None
    fields, kind, spec = (
        {change.field for change in step.in_full},
        step.target.kind,
        part(live, "spec"),
    )
    if kind != "DaemonSet" and step.replicas is None and not wanted_pods(kind, live):
        return Progress("superseded", "it was scaled to 0 before its rollout was verified")
    keeps_pods = any(field.startswith(("spec.paused", "spec.strategy")) for field in fields)
    if kind != "Deployment" or not spec.get("paused") or keeps_pods:
        return None
    resumed = rollout_progress("Deployment", {**live, "spec": {**spec, "paused": False}})
    seen = number(part(live, "status"), "observedGeneration")
    if resumed.state == "done" or seen < number(live["metadata"], "generation"):
        return resumed
    return Progress("superseded", "its rollout was paused before it was complete")


def _replaces_pods(plan: Plan, step: PlanStep) -> bool:
    """Whether the plan states that the step starts or resumes a rollout."""
    radius, target = plan.blast_radius, step.target
    if radius is None or not target.api_version.startswith("apps/"):
        return False
    if not step.starts_rollout:
        return False
    if step.pods is not None:
        return step.pods > 0
    if len(plan.steps) == 1 and not radius.affected:
        return radius.pods > 0
    return any(affected.pods for affected in radius.affected if affected.name == target.described)
