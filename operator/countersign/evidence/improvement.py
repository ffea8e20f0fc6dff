"""Has a change helped although its request has failed? A rollback must not undo such a repair."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta

from countersign.api.workloads import Baseline, WorkloadRecord
from countersign.cluster.objects import part
from countersign.cluster.pod_spec import references
from countersign.cluster.pods import Pod
from countersign.evidence import pod_state
from countersign.evidence.baseline import Snapshot, stay_up_time, usual_startup, was_failing
from countersign.evidence.changed_workloads import ChangedWorkload, workload_of
from countersign.evidence.health import has_crashed_again, has_started_since, is_young
from countersign.evidence.history import Period
from countersign.evidence.pod_state import RECOVERY, is_created_since
from countersign.operations.model.affected_pods import USED_BY_PODS
from countersign.operations.model.plan import Plan
from countersign.operations.reverse.dependencies import with_needed


@dataclass(frozen=True)
class Gain:
    """Whether a workload has more ready pods because of the change, with decreasing certainty.

    ``is_steady`` counts the pods that have stayed up, ``is_visible`` also those that have just
    become ready, and ``is_possible`` also those that are starting.
    """

    is_steady: bool = False
    is_visible: bool = False
    is_possible: bool = False
    is_earned: bool = True
    """False if it can be due to changed probes or more replicas, as a requester could arrange."""


def gain_of(
    plan: Plan, change: ChangedWorkload, snapshot: Snapshot, period: Period, record: WorkloadRecord
) -> Gain:
    """Compare a workload with its baseline."""
    baseline = record.baseline
    if change.is_only("Traffic"):
        had_none = baseline is not None and baseline.is_unhealthy and not baseline.ready
        has_gained = had_none and snapshot.reliably_ready > 0
        return Gain(has_gained, has_gained, has_gained, is_earned=False)
    if baseline is None or (before := baseline.ready + baseline.starting) >= baseline.desired:
        return Gain()
    is_own = [_owes_to(plan, change, snapshot, pod, period, baseline) for pod in snapshot.pods]
    own = [pod for pod, owes in zip(snapshot.pods, is_own, strict=True) if owes]
    others = [pod for pod, owes in zip(snapshot.pods, is_own, strict=True) if not owes]
    healthy = sum(pod.is_ready and not pod_state.fault_of(pod, period.now) for pod in others)
    if healthy > before:
        return Gain()  # The old pods have recovered without the change.
    counts = _reliable_pods(own, snapshot, period, record, baseline)
    steady, visible, possible = (healthy + count - before for count in counts)
    has_same_probes = baseline.probes is not None and baseline.probes == snapshot.probes
    is_earned = has_same_probes and steady > snapshot.desired - baseline.desired
    return Gain(steady > 0, visible > 0, possible > 0, is_earned)


def is_harmed(record: WorkloadRecord) -> bool:
    """Whether the pods that run the change make a workload worse than it was."""
    baseline = record.baseline
    is_flapping = any(interruption.repeated for interruption in record.interruptions)
    if record.trouble is None and not is_flapping:
        return False
    return baseline is None or not baseline.is_unhealthy or record.ready < baseline.ready


def dependencies_of(
    plan: Plan, applied: Collection[int], change: ChangedWorkload, snapshot: Snapshot | None
) -> set[int]:
    """Return the applied steps that affect a workload, and those on the objects that its pods use.

    A Service also needs the steps that have started its ready pods.
    """
    if snapshot is None or snapshot.live is None:
        return with_needed(plan, applied, change.indexes)
    spec, workload = part(snapshot.live, "spec", "template", "spec"), change.workload
    new = (p for p in snapshot.pods if p.is_ready and is_created_since(p, plan.planned_at))
    owners = {workload, *(pod.workload for pod in new if pod.workload)}

    def is_needed(index: int) -> bool:
        step, target = plan.steps[index], plan.steps[index].target
        if target.kind in USED_BY_PODS and target.namespace == workload.namespace:
            return target.name in references(spec, target.kind)
        return index in change.indexes or workload_of(step) in owners

    return with_needed(plan, applied, filter(is_needed, applied))


def unused_steps(plan: Plan, change: ChangedWorkload, snapshot: Snapshot) -> set[int]:
    """Return the last changes of a workload's template, if no pod that has them is healthy.

    The pods of an earlier step keep running when the rollout of a later one gets stuck. The result
    includes the changes to ConfigMaps that only those later rollouts were meant to apply.
    """
    healthy = [pod for pod in snapshot.pods if pod.name not in snapshot.faults]
    ready = [pod for pod in healthy if pod.is_ready]
    if any(change.runs_change(snapshot.live, pod) for pod in ready):
        return set()
    used = (at for pod in ready for at in _templates_of(plan, change, snapshot, pod))
    last = max(used, default=-1)
    unused = [index for index in _template_steps(plan, change) if index > last]
    settings = (at for index in unused for at in plan.steps[index].restart_after or ())
    return {*unused, *(at for at in settings if at > last >= 0)}


def _template_steps(plan: Plan, change: ChangedWorkload) -> list[int]:
    steps = ((index, plan.steps[index]) for index in change.indexes)
    return [
        at for at, step in steps if step.changes_template and workload_of(step) == change.workload
    ]


def _templates_of(plan: Plan, change: ChangedWorkload, snapshot: Snapshot, pod: Pod) -> list[int]:
    """Return the steps whose changes to the template a pod has."""
    return [
        index
        for index in _template_steps(plan, change)
        if replace(change, writes=(plan.steps[index],)).runs_change(snapshot.live, pod)
    ]


def _owes_to(
    plan: Plan,
    change: ChangedWorkload,
    snapshot: Snapshot,
    pod: Pod,
    period: Period,
    baseline: Baseline,
) -> bool:
    """Whether a pod would not be ready without the request, as far as the operator can tell."""
    if is_created_since(pod, period.began):
        return change.runs_change(snapshot.live, pod) or bool(
            _templates_of(plan, change, snapshot, pod)
        )
    has_read = not change.needs_restart or has_started_since(pod, period)
    will_read = pod_state.last_crash(pod, period.now) is not None
    return change.changes_configuration and (has_read or will_read) and was_failing(pod, baseline)


def _reliable_pods(
    own: Sequence[Pod],
    snapshot: Snapshot,
    period: Period,
    record: WorkloadRecord,
    baseline: Baseline,
) -> tuple[int, int, int]:
    """Count the pods for each field of ``Gain``."""
    now, usual = period.now, usual_startup(baseline)
    stay_up = max(stay_up_time(baseline, period.limit), min(snapshot.stay_up, period.limit))
    needed: timedelta = max(stay_up, RECOVERY)
    repeated = {interruption.pod: interruption.repeated for interruption in record.interruptions}
    steady = visible = possible = 0
    for pod in own:
        name = pod.name
        if repeated.get(name):
            continue
        if pod_state.has_been_ready_for(pod, needed, now):
            steady += 1
        elif name in repeated or has_crashed_again(pod, period):
            continue
        elif pod.is_ready:
            visible += 1
        elif is_young(pod, period) and pod_state.is_starting(pod, now, usual):
            possible += 1
    return steady, steady + visible, steady + visible + possible
