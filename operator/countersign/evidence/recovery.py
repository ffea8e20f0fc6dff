"""Has a workload recovered after a rollback? Its rollout is complete, and no pod shows a fault."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from countersign.api.progress import ExecutionProgress, Recovery
from countersign.cluster import pods
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.cluster.pods import Workload
from countersign.evidence.changed_workloads import (
    ChangedWorkload,
    is_created_since,
    pod_spec_digest,
)
from countersign.evidence.health import CRASH_LOOP_RESTARTS, FAULTS, Period, crashes, health_of
from countersign.evidence.new_pods import WorkloadPods
from countersign.operations.model.change import touches
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan import Plan
from countersign.operations.objects.conventions import NOT_SEEN
from countersign.operations.objects.rollout_status import (
    has_only_updated_pods,
    keeps_pods,
    rollout_progress,
)

_QUIET = timedelta(seconds=10)
"""How long after its last crash a container counts as recovered."""


def recovery_of(
    workload: Workload,
    live: JsonObject,
    own_pods: Sequence[JsonObject],
    began: datetime,
    now: datetime,
) -> Progress:
    """It is ``degraded`` if all pods created since the rollback ``began`` keep crashing."""
    change = ChangedWorkload(workload, (), affects_all_pods=True)
    rollout = rollout_progress(workload.kind, live)
    if rollout is NOT_SEEN:
        return replace(rollout, inconclusive=True)
    period = Period(began, now - _QUIET, now, timedelta(), is_verified=False)
    health = health_of(change, live, own_pods, period, pod_spec_digest(live))
    if health.state not in FAULTS:
        return Progress("done" if rollout.state == "done" else "underway", rollout.message)
    new = WorkloadPods.of(change, live, own_pods, began).new
    is_final = bool(new) and all(crashes(pod) >= CRASH_LOOP_RESTARTS for pod in new)
    facts = [rollout.message] if rollout.state != "done" else []
    message = ". ".join((*facts, health.message.removesuffix(".")))
    return Progress("degraded" if is_final else "underway", message)


def pods_with_the_change(
    kind: str, live: JsonObject, own_pods: Sequence[JsonObject], approved_at: datetime
) -> Progress | None:
    """The failure if the request has started pods that Kubernetes does not replace by itself."""
    kept = keeps_pods(kind, live)
    if kept is None or kind == "ReplicaSet" or has_only_updated_pods(live):
        return None
    if not any(is_created_since(pod, approved_at) and not pods.is_leaving(pod) for pod in own_pods):
        return None
    return Progress("degraded", "; ".join(("pods with the change still run", *kept)))


def outdated_pods(
    plan: Plan, progress: ExecutionProgress, own_pods: Sequence[JsonObject]
) -> Progress | None:
    """The result if pods started while a ConfigMap had the values that are now rolled back."""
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
        if any(
            is_created_since(pod, start)
            and not (is_created_since(pod, restore.started_at) or pods.is_leaving(pod))
            and step.target.name in pods.references(part(pod, "spec"), "ConfigMap")
            for pod in own_pods
        ):
            message = f"pods that started with the new values of {step.described} still run"
            return Progress("unverified", f"{message}; restart them")
    return None


def recovery_sentences(
    plan: Plan, progress: ExecutionProgress, workloads: Sequence[Recovery]
) -> tuple[str, ...]:
    """The state of the workloads after a rollback. The first sentence has the worst."""
    if not workloads:
        return ()
    broken = [state for state in workloads if state.recovered is False]
    worst = broken or [state for state in workloads if state.recovered is None]
    first = (worst or workloads)[0]
    why = f": {first.message.rstrip('.')}." if first.message else "."
    if not worst:
        count = len(workloads)
        text = (
            f"{count} workloads have recovered" if count > 1 else f"{first.workload} has recovered"
        )
        left = {*progress.possibly_applied} - {*progress.rolled_back}
        is_whole = not any(plan.steps[index].operation.leaves_a_change for index in left)
        text += "." if is_whole else ", but not all changes were rolled back."
    elif broken:
        text = f"{first.workload} has not recovered{why}"
    else:
        text = f"It is unknown whether {first.workload} has recovered{why}"
    others = [f"The same applies to {len(worst) - 1} more."] if len(worst) > 1 else []
    deleted = ", ".join(name for state in workloads for name in state.deleted_pods or ())
    return (text, *others, *([f"Stuck pods were deleted: {deleted}."] if deleted else []))
