"""Has a workload recovered after a rollback? Its rollout is complete, and no pod shows a fault."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from countersign.api.progress import ExecutionProgress, Improvement, Recovery, StepProgress
from countersign.api.workloads import Baseline
from countersign.cluster.interface import JsonObject
from countersign.cluster.pods import Pod
from countersign.evidence.baseline import Snapshot, usual_startup
from countersign.evidence.changed_workloads import (
    ChangedWorkload,
)
from countersign.evidence.health import CRASH_LOOP_RESTARTS, FAULTS, health_of
from countersign.evidence.history import Period, with_snapshot
from countersign.evidence.new_pods import WorkloadPods
from countersign.evidence.pod_state import (
    crashes,
    has_been_ready_for,
    is_created_since,
    is_starting,
)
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
_NAMED = 2
"""How many improved workloads a message names."""


def recovery_of(snapshot: Snapshot, began: datetime, stay_up: timedelta) -> Progress:
    """It is ``degraded`` if all pods created since the rollback ``began`` keep crashing.

    Pods count as healthy once they have been ready for ``stay_up``.
    """
    workload, live, now = snapshot.workload, snapshot.live or {}, snapshot.now
    change = ChangedWorkload(workload, ())
    rollout = _rollout(snapshot)
    if rollout is NOT_SEEN:
        return replace(rollout, inconclusive=True)
    period = Period(began, now - _QUIET, now, timedelta(), is_verified=False)
    record = with_snapshot(None, snapshot)
    health = health_of(change, snapshot, period, record, snapshot.pod_spec)
    if health.state not in FAULTS:
        is_done = rollout.state == "done"
        if (
            is_done
            and stay_up
            and not all(has_been_ready_for(p, stay_up, now) for p in snapshot.pods)
        ):
            return Progress("underway", "its pods have not been ready for long", inconclusive=True)
        return Progress("done" if is_done else "underway", rollout.message)
    new = WorkloadPods.of(change, live, snapshot.all_pods, began).new
    is_final = bool(new) and all(crashes(pod) >= CRASH_LOOP_RESTARTS for pod in new)
    facts = [rollout.message] if rollout.state != "done" else []
    message = ". ".join((*facts, health.message.removesuffix(".")))
    return Progress("degraded" if is_final else "underway", message)


def _rollout(snapshot: Snapshot) -> Progress:
    if snapshot.live is not None:
        return rollout_progress(snapshot.workload.kind, snapshot.live)
    is_done = 0 < snapshot.desired <= snapshot.ready
    return Progress("done" if is_done else "underway", ready_pods(snapshot))


def service_recovery(snapshot: Snapshot, baseline: Baseline | None) -> Progress:
    """A Service has recovered once it has ready pods, and none is failing."""
    state = snapshot.state
    if state.ready and not state.fault:
        return Progress("done", "")
    if baseline is not None and baseline.is_unhealthy and state.ready >= baseline.ready:
        return Progress("degraded", ready_pods(snapshot))
    return Progress(
        "underway" if state.desired or state.fault else "unverified", ready_pods(snapshot)
    )


def ready_pods(snapshot: Snapshot) -> str:
    state = snapshot.state
    fault = f" ({state.fault})" if state.fault else ""
    return f"{state.ready} of {state.desired} pods ready{fault}"


def is_no_worse(snapshot: Snapshot, baseline: Baseline | None, began: datetime) -> bool:
    """Whether a workload was unhealthy before the request, and has no fewer ready pods now.

    If the restored template is broken, pods with the change keep running after the rollback
    ``began``. They count only if they stay up.
    """
    if baseline is None or not baseline.is_unhealthy:
        return False
    with_change = (p for p in snapshot.pods if p.is_ready and _has_change(p, baseline, began))
    stay_up = snapshot.stay_up
    unproven = sum(not has_been_ready_for(pod, stay_up, snapshot.now) for pod in with_change)
    return snapshot.ready - unproven >= baseline.ready


def _has_change(pod: Pod, baseline: Baseline, began: datetime) -> bool:
    return is_created_since(pod, baseline.at) and not is_created_since(pod, began)


def has_old_fault(snapshot: Snapshot, baseline: Baseline | None, began: datetime) -> bool:
    """Whether a rollback that ``began`` at that time has nothing left to wait for.

    That is the case if the workload is no worse than before, no pod is on its way in or out, and
    a pod without the change is failing.
    """
    if baseline is None or not is_no_worse(snapshot, baseline, began):
        return False
    if _rollout(snapshot) is NOT_SEEN:
        return False
    usual = usual_startup(baseline)
    if any(p.is_leaving or is_starting(p, snapshot.now, usual) for p in snapshot.all_pods):
        return False
    if snapshot.desired <= snapshot.ready < len(snapshot.pods):
        return False  # The failing pods are surplus, and about to be removed.
    if snapshot.cannot_create_pods and baseline.fault == snapshot.state.fault:
        return True
    return any(
        pod.name in snapshot.faults
        for pod in snapshot.pods
        if not _has_change(pod, baseline, began)
    )


def pods_with_the_change(
    kind: str, live: JsonObject, own_pods: Sequence[Pod], approved_at: datetime
) -> Progress | None:
    """The failure if the request has started pods that Kubernetes does not replace by itself."""
    kept = keeps_pods(kind, live)
    if kept is None or kind == "ReplicaSet" or has_only_updated_pods(live):
        return None
    if not any(is_created_since(pod, approved_at) and not pod.is_leaving for pod in own_pods):
        return None
    return Progress("degraded", "; ".join(("pods with the change still run", *kept)))


def outdated_pods(
    plan: Plan, progress: ExecutionProgress, own_pods: Sequence[Pod]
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
            and not (is_created_since(pod, restore.started_at) or pod.is_leaving)
            and step.target.name in pod.spec.references("ConfigMap")
            for pod in own_pods
        ):
            message = f"pods that started with the new values of {step.described} still run"
            return Progress("unverified", f"{message}; restart them")
    return None


def recovery_sentences(
    plan: Plan, progress: ExecutionProgress, workloads: Sequence[Recovery]
) -> tuple[str, ...]:
    """The state of the workloads after a failure. The first sentence has the worst."""
    improved = progress.improved or ()
    return (*_after_rollback(plan, progress, workloads), *map(_improvement, improved[:_NAMED]))


def _improvement(state: Improvement) -> str:
    counts = f"{state.ready} of {state.desired} pods ready"
    if state.kept_steps:
        return (
            f"The change to {state.workload} was kept: it has {counts}, and had "
            f"{state.ready_before} before the request."
        )
    return (
        f"The rollback undid a gain: with the change, {state.workload} had {counts}, instead of "
        f"{state.ready_before}."
    )


def _after_rollback(
    plan: Plan, progress: ExecutionProgress, workloads: Sequence[Recovery]
) -> tuple[str, ...]:
    if not workloads:
        return ()
    unhealthy = [state for state in workloads if state.recovered is False]
    broken = [state for state in unhealthy if not state.as_before] or unhealthy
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
    elif first.as_before:
        text = f"{first.workload} is still unhealthy, as before the request{why}"
    elif broken:
        text = f"{first.workload} has not recovered{why}"
    else:
        text = f"It is unknown whether {first.workload} has recovered{why}"
    others = [f"The same applies to {len(worst) - 1} more."] if len(worst) > 1 else []
    return (text, *others, *deleted_pods((*progress.steps, *workloads)))


def deleted_pods(records: Sequence[StepProgress | Recovery]) -> tuple[str, ...]:
    """Return a sentence that names the stuck pods that were deleted, if there are any."""
    names = dict.fromkeys(name for record in records for name in record.deleted_pods or ())
    return (f"Stuck pods were deleted: {', '.join(names)}.",) if names else ()
