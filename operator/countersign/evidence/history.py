"""Adds each poll of a workload to its record, so that a verdict rests on the whole period."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from countersign.api.workloads import (
    MAX_PODS,
    MAX_READY_CHANGES,
    Baseline,
    Interruption,
    ReadyChange,
    WorkloadRecord,
)
from countersign.cluster.pods import Pod
from countersign.evidence import pod_state
from countersign.evidence.baseline import Snapshot, usual_startup, was_failing
from countersign.evidence.changed_workloads import ChangedWorkload
from countersign.evidence.pod_state import NOT_READY, UNSCHEDULABLE, is_created_since
from countersign.operations.model.affected_pods import max_unavailable
from countersign.operations.model.plan import MAX_NAMES

_LATE_TERMINATION = timedelta(seconds=10)
"""How long after its grace period a pod still counts as terminating normally."""


@dataclass(frozen=True)
class Period:
    """The times of a request: when it ``began``, ``since`` when restarts count, and ``now``.

    ``limit`` is the time that a rollout gets. ``is_verified`` means that the steps have waited for
    the pods that they started.
    """

    began: datetime
    since: datetime
    now: datetime
    limit: timedelta
    is_verified: bool = True


def with_snapshot(record: WorkloadRecord | None, snapshot: Snapshot) -> WorkloadRecord:
    """Return the record with the present number of ready pods."""
    state = snapshot.state
    if record is None:
        return WorkloadRecord(**dict(state))
    changes = record.ready_changes
    if state.ready != record.ready:
        changes += (ReadyChange(at=snapshot.now, ready=state.ready),)
    return record.model_copy(update=dict(state) | {"ready_changes": changes})


def with_poll(
    record: WorkloadRecord | None, change: ChangedWorkload, snapshot: Snapshot, period: Period
) -> WorkloadRecord:
    """Return the record with what a poll shows about the pods that run the change."""
    record = with_snapshot(record, snapshot)
    baseline, usual = record.baseline, usual_startup(record.baseline)
    own = [
        pod
        for pod in snapshot.pods
        if change.has_changed(pod, period.began) and not was_failing(pod, baseline)
        if change.runs_change(snapshot.live, pod)
    ]
    faults = {
        pod.name: pod_state.fault_of(pod, snapshot.now, usual)
        for pod in own
        if not pod.is_ready or _has_restarted(pod, period.began)
    }
    faults = {} if has_moved_its_fault(change, snapshot, baseline) else faults
    is_short = baseline is not None and _is_short(baseline, snapshot, own)
    troubles = [f"Pod {name} is failing ({fault})." for name, fault in faults.items() if fault]
    troubles += [f"{record.described}."] if is_short else []
    # Pods that the steps have waited for were ready at the start of the period.
    ready_since = period.since if period.is_verified and change.writes else None
    update = {
        "trouble": next(iter(troubles), None),
        "short_since": (record.short_since or snapshot.now) if is_short else None,
        "interruptions": _interruptions(record.interruptions, own, period.began, ready_since),
    }
    return record.model_copy(update=update)


def has_moved_its_fault(
    change: ChangedWorkload, snapshot: Snapshot, baseline: Baseline | None
) -> bool:
    """Whether an unhealthy workload is no worse after its pods had to leave a node.

    A drain is not meant to repair every workload on the node, so it does not fail for one.
    """
    if baseline is None or not baseline.is_unhealthy or not change.is_only("Eviction"):
        return False
    return len(snapshot.pods) - len(snapshot.faults) >= baseline.ready


def bounded(records: Iterable[WorkloadRecord]) -> tuple[WorkloadRecord, ...]:
    """Return the records as the status can hold them. Changes are dropped from the middle."""
    kept = list(records)[:MAX_NAMES]
    while sum(len(record.ready_changes) for record in kept) > MAX_READY_CHANGES:
        index = max(range(len(kept)), key=lambda at: len(kept[at].ready_changes))
        changes = list(kept[index].ready_changes)
        del changes[(len(changes) - 1) // 2]
        kept[index] = kept[index].model_copy(update={"ready_changes": tuple(changes)})
    return tuple(kept)


def _is_short(baseline: Baseline, snapshot: Snapshot, own: Sequence[Pod]) -> bool:
    """Whether the change leaves fewer ready pods than before, and they are not coming back.

    A rollout may take down the pods that its strategy allows, but not all of them, and not for
    containers that cannot start.
    """
    before, usual = min(baseline.ready, snapshot.desired), usual_startup(baseline)
    unready = [pod for pod in own if not pod.is_ready]
    failing = [pod for pod in unready if not pod_state.is_starting(pod, snapshot.now, usual)]
    may_wait = all(
        pod_state.fault_of(pod, snapshot.now, usual) in (NOT_READY, UNSCHEDULABLE)
        for pod in failing
    )
    allowed = before
    if may_wait and snapshot.live is not None:
        spare = max_unavailable(snapshot.workload.kind, snapshot.live)
        allowed = before if spare >= snapshot.desired else min(before, snapshot.desired - spare)
    if failing:
        stay_up = max(pod_state.RECOVERY, timedelta(seconds=baseline.stay_up_seconds))
        unsteady = sum(  # The baseline has not counted these either.
            pod.is_ready and not pod_state.has_been_ready_for(pod, stay_up, snapshot.now)
            for pod in snapshot.pods
            if was_failing(pod, baseline)
        )
        return snapshot.ready - unsteady + len(unready) - len(failing) < allowed
    remaining = [pod for pod in snapshot.all_pods if not pod.has_ended]
    if unready or any(_is_terminating(pod, snapshot.now) for pod in remaining):
        return False
    # A StatefulSet creates its pods one at a time, so missing pods alone are not a fault.
    is_stuck = snapshot.cannot_create_pods or not snapshot.ready
    existing = sum(not pod.is_leaving for pod in remaining)
    return is_stuck and max(existing, snapshot.ready) < allowed


def _is_terminating(pod: Pod, now: datetime) -> bool:
    return pod_state.is_after(pod.deadline, now - _LATE_TERMINATION)


def _has_restarted(pod: Pod, moment: datetime) -> bool:
    return any(pod_state.is_after(ended.finished, moment) for ended in pod_state.exits(pod))


def _interruptions(
    known: Sequence[Interruption],
    own: Sequence[Pod],
    began: datetime,
    ready_since: datetime | None,
) -> tuple[Interruption, ...]:
    """Return the pods that have lost their readiness, also between two polls."""
    by_pod = {interruption.pod: interruption for interruption in known}
    for pod in own:
        name, changed = pod.name, pod.readiness_changed
        if name in by_pod and is_created_since(pod, by_pod[name].since):
            del by_pod[name]  # A StatefulSet has given the name to a new pod.
        is_ready, earlier = pod.is_ready, by_pod.get(name)
        if changed is None or changed < began or _has_restarted(pod, began):
            continue
        is_lost = pod_state.has_lost_readiness(pod)
        if earlier is None and (is_lost or _has_returned(pod, changed, ready_since)):
            by_pod[name] = Interruption(pod=name, since=changed, ready=is_ready)
        elif earlier is not None and changed != earlier.since and (is_ready or is_lost):
            is_repeated = earlier.repeated or earlier.ready or is_lost
            by_pod[name] = Interruption(
                pod=name, since=changed, ready=is_ready, repeated=is_repeated or None
            )
    return tuple(by_pod.values())[:MAX_PODS]


def _has_returned(pod: Pod, changed: datetime, ready_since: datetime | None) -> bool:
    """Whether a ready pod has become ready again, and not for the first time."""
    start = pod_state.last_start(pod)
    if ready_since is None or start is None or not pod.is_ready:
        return False
    return start <= ready_since < changed - pod.spec.startup_budget
