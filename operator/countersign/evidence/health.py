"""Are the pods of a change healthy? Judges those that run the planned values."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Literal

from countersign.api.duration import format_duration
from countersign.api.workloads import WorkloadRecord
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.cluster.pod_spec import references
from countersign.cluster.pods import Pod
from countersign.evidence import pod_state
from countersign.evidence.baseline import Snapshot, stay_up_time, usual_startup, was_failing
from countersign.evidence.changed_workloads import (
    ChangedWorkload,
)
from countersign.evidence.history import Period, has_moved_its_fault
from countersign.evidence.pod_state import (
    CRASH_LOOP,
    IMAGE_PULL,
    NOT_READY,
    RECOVERY,
    UNSCHEDULABLE,
    UNSTEADY,
    is_after,
    is_created_since,
)
from countersign.operations.objects.rollout_status import (
    available_pods,
    has_only_updated_pods,
    rollout_progress,
    wanted_pods,
)

CRASH_LOOP_RESTARTS = 3
"""A container may fail once or twice while it waits for something else to start."""
MOUNT_DELAY = timedelta(minutes=2)
"""How long pods need to react to a mounted file. The kubelet updates it every 60 to 90 seconds."""
OUTAGE = timedelta(seconds=20)
"""How long no pod may be ready while containers cannot start. A second image pull fits into it."""
_REPLACEMENT = timedelta(seconds=10)
"""Pods that are created later than this after a step are not its own."""
_STUCK = (CRASH_LOOP, "CreateContainerConfigError")
_PULLING = ("ImagePullBackOff", "ErrImagePull")

HealthState = Literal[
    "crash-loop",
    "unavailable",
    "harm",
    "unready",
    "recovering",
    "untested",
    "unserved",
    "settling",
    "released",
    "no-evidence",
    "partly-available",
    "stopped",
    "interrupted",
    "healthy-in-part",
    "healthy",
]

PLAIN_HARM: tuple[HealthState, ...] = ("crash-loop", "unavailable")
"""The faults that fail a request at any time."""
HARM: tuple[HealthState, ...] = (*PLAIN_HARM, "harm")
"""The faults that fail it as soon as they appear after the last step."""
FAULTS: tuple[HealthState, ...] = (*HARM, "unready", "recovering")


@dataclass(frozen=True)
class Health:
    """What the pods of a workload show. ``verdicts.py`` has what follows from it.

    ``crash-loop``: a container keeps crashing. ``harm``: it has restarted or cannot start.
    ``unavailable``: the workload has lost ready pods for too long, or a pod has twice.
    ``unready``: a pod has not become ready. ``recovering``: it may still become ready in time.
    ``untested``: no pod is ready, as before, and no container has started with the change.
    ``unserved``: a Service has no ready pods, as before.
    ``settling``: it is too early to tell. ``released``: another writer has changed the pod spec.
    ``partly-available``: pods are missing, or were already failing before the request.
    ``stopped``: it has no pods, as planned. ``interrupted``: a pod was not ready for a moment.
    ``healthy-in-part``: some pods are missing or still starting, and the others are healthy.

    ``is_own`` is false if the fault is in a pod that the request did not change.
    """

    state: HealthState
    message: str
    is_own: bool = True


def health_of(
    change: ChangedWorkload,
    snapshot: Snapshot,
    period: Period,
    record: WorkloadRecord,
    pod_spec: str | None,
) -> Health:
    """Judge a workload. ``record`` includes the poll that has the ``snapshot``.

    ``pod_spec`` is the digest of the pod spec that the request left. Without it, pods that came
    later may belong to another release.
    """
    live, name = snapshot.live, change.workload.described
    released = Health("released", f"{name} was changed after this request.")
    if is_released(snapshot.pod_spec, pod_spec) and not _runs_configuration(change, snapshot):
        return released
    if change.is_only("Unblocking") and snapshot.cannot_create_pods:
        return Health("no-evidence", f"{record.described}.")
    evidence = [pod for pod in snapshot.pods if change.runs_change(live, pod)]
    is_known = change.changes_configuration or (live is not None and pod_spec is not None)
    later = [not is_known and _came_later(pod, period) for pod in evidence]
    known = [pod for pod, is_later in zip(evidence, later, strict=True) if not is_later]
    new = [pod for pod in known if not was_failing(pod, record.baseline)]
    faults = [_fault(change, pod, period, record) for pod in new]
    faults += [] if any(later) else [_lost_availability(record, period)]
    if worst := min(filter(None, faults), key=_gravity, default=None):
        is_unrelated = change.is_only("Eviction") and not worst.is_own
        if is_unrelated or has_moved_its_fault(change, snapshot, record.baseline):
            return Health("partly-available", f"{record.described}.")
        return worst
    if any(later):
        return released
    return _without_new_faults(change, snapshot, evidence, period, record)


def _without_new_faults(
    change: ChangedWorkload,
    snapshot: Snapshot,
    evidence: Sequence[Pod],
    period: Period,
    record: WorkloadRecord,
) -> Health:
    live, name = snapshot.live, change.workload.described
    if as_before := _old_faults(change, snapshot, evidence, period, record):
        return as_before
    if change.needs_restart:
        evidence = [pod for pod in evidence if has_started_since(pod, period)]
    if _is_settling(change, evidence, period, record):
        return Health("settling", f"It is too early to tell whether the pods of {name} stay up.")
    if any(pod.is_ready for pod in evidence):
        return _with_ready_pods(snapshot, period, record)
    if live is None:
        return Health("no-evidence", f"No pod of {name} runs the change.")
    return _without_pods(change, live, has_pods=bool(snapshot.all_pods))


def is_released(pod_spec: str | None, of_request: str | None) -> bool:
    """Whether the digest of a pod spec is known to differ from the one that the request left."""
    return None not in (pod_spec, of_request) and pod_spec != of_request


def _runs_configuration(change: ChangedWorkload, snapshot: Snapshot) -> bool:
    """Whether the pods of another writer's release are evidence of a changed ConfigMap.

    They are, because a reloader restarts pods by changing their spec. But a ConfigMap cannot keep
    a pod from being scheduled, or its image from being pulled.
    """
    spec = part(snapshot.live, "spec", "template", "spec")
    is_used = any(used.name in references(spec, used.kind) for used in change.configuration)
    return is_used and {IMAGE_PULL, UNSCHEDULABLE}.isdisjoint(snapshot.faults.values())


def has_started_since(pod: Pod, period: Period) -> bool:
    """Whether a pod was created, or one of its running containers started, during the request."""
    start = pod_state.last_start(pod)
    return is_created_since(pod, period.began) or (start is not None and start > period.began)


def has_crashed_again(pod: Pod, period: Period) -> bool:
    """Whether a container that started with the change has ended."""
    return any(is_after(ended.started, period.since) for ended in pod_state.exits(pod))


def _gravity(fault: Health) -> tuple[bool, int]:
    return not fault.is_own, FAULTS.index(fault.state)


def _lost_availability(record: WorkloadRecord, period: Period) -> Health | None:
    """Return the harm that only several polls together show."""
    if flapping := next((i.pod for i in record.interruptions if i.repeated), None):
        return Health("unavailable", f"Pod {flapping} has stopped being ready more than once.")
    if record.short_since is None or record.baseline is None:
        return None
    is_outage = not record.ready and record.fault not in (None, NOT_READY, UNSTEADY)
    if period.now - record.short_since < (OUTAGE if is_outage else RECOVERY):
        return Health("recovering", f"{record.described}.")
    before = record.baseline.ready
    return Health("unavailable", f"{record.described}, and had {before} before the request.")


def _old_faults(
    change: ChangedWorkload,
    snapshot: Snapshot,
    evidence: Sequence[Pod],
    period: Period,
    record: WorkloadRecord,
) -> Health | None:
    """Judge the pods that were failing before the request and still are; None if there are none.

    They are no evidence against the change. But if it alters their configuration, each container
    that starts again shows whether that has helped.
    """
    failing = [
        pod
        for pod in evidence
        if was_failing(pod, record.baseline)
        if not pod.is_ready or _keeps_crashing(pod, period)
    ]
    if not failing:
        return None
    is_down = len(failing) == len(snapshot.pods)
    untried = [pod for pod in failing if not has_crashed_again(pod, period)]
    as_before = f"{record.described}. The failing pods were failing before the request."
    if change.changes_configuration and is_down and not untried:
        return Health("harm", as_before)
    if change.changes_configuration and any(_may_read(change, pod, period) for pod in untried):
        return Health("settling", as_before)
    if change.changes_configuration and is_down:
        name = change.workload.described
        return Health("untested", f"No pod of {name} is ready, as before. Restart its pods.")
    return Health("partly-available", as_before)


def _may_read(change: ChangedWorkload, pod: Pod, period: Period) -> bool:
    """Whether a failing pod may still read a changed configuration in time, without any help."""
    waited = period.now - period.since
    if pod_state.exits(pod) or pod_state.fault_of(pod, period.now) != NOT_READY:
        return waited < period.limit  # The kubelet tries to start its containers again.
    return not change.needs_restart and waited < min(MOUNT_DELAY, period.limit)


def _keeps_crashing(pod: Pod, period: Period) -> bool:
    return has_crashed_again(pod, period) and pod_state.last_crash(pod, period.now) is not None


def _is_settling(
    change: ChangedWorkload, evidence: Sequence[Pod], period: Period, record: WorkloadRecord
) -> bool:
    """Whether a pod is still starting, or has not been ready for long enough after a fault."""
    interrupted = {interruption.pod for interruption in record.interruptions}
    stay_up = stay_up_time(record.baseline, period.limit)
    for pod in evidence:
        if change.writes and _came_later(pod, period):
            continue  # An autoscaler has added it, for example.
        needed = max(stay_up, RECOVERY) if pod.name in interrupted else stay_up
        if pod.is_ready:
            if needed and not pod_state.has_been_ready_for(pod, needed, period.now):
                return True
        elif not (period.is_verified and change.writes) and not _is_extra(change, pod, period):
            return True
    return False


def _with_ready_pods(snapshot: Snapshot, period: Period, record: WorkloadRecord) -> Health:
    name, live = snapshot.workload.described, snapshot.live
    unready = sum(not pod.is_ready for pod in snapshot.pods)
    is_complete = not unready
    if live is not None:
        ready = max(sum(pod.is_ready for pod in snapshot.pods), available_pods(live) - unready)
        is_complete = ready >= snapshot.desired
    if not is_complete:
        message = f"{name} is only partly available, but no pod shows a fault of the change."
        return Health("healthy-in-part", message)
    if record.interruptions:
        pod = record.interruptions[0].pod
        return Health("interrupted", f"{name} is available, but pod {pod} was briefly not ready.")
    message = f"{name} is available, without new restarts."
    if record.baseline and timedelta(seconds=record.baseline.stay_up_seconds) > period.limit:
        seconds = int((period.now - period.began).total_seconds())
        watched = f"It was watched for {format_duration(timedelta(seconds=seconds))}"
        message += f" {watched}, and its earlier fault can take longer to return."
    return Health("healthy", message)


def _without_pods(change: ChangedWorkload, live: JsonObject, *, has_pods: bool) -> Health:
    """No ready pod is known to run the change, so only the workload's status is left."""
    kind, name = change.workload.kind, change.workload.described
    wanted, no_evidence = wanted_pods(kind, live), f"No pod of {name} runs the change."
    if not wanted and change.is_stopped:
        return Health("stopped", f"{name} has no pods, as planned.")
    if not wanted or has_pods:
        return Health("no-evidence", no_evidence)
    if not available_pods(live):
        return Health("unready", f"{name} has no available pods.")
    if rollout_progress(kind, live).state != "done":
        return Health("partly-available", f"{name} is only partly available.")
    if change.changes_template and not has_only_updated_pods(live):
        return Health("no-evidence", no_evidence)
    return Health("healthy", f"{name} is available, without new restarts.")


def _fault(
    change: ChangedWorkload, pod: Pod, period: Period, record: WorkloadRecord
) -> Health | None:
    name, is_own = pod.name, change.has_changed(pod, period.began)
    if harm := _harm(pod, period):
        is_loop = pod_state.crashes(pod) >= CRASH_LOOP_RESTARTS
        return Health("crash-loop" if is_loop else "harm", harm, is_own)
    if pod.is_ready:
        return None
    was_ready = _was_ready(pod, period)
    is_awaited = period.is_verified and bool(change.writes)
    is_starting = pod_state.is_starting(pod, period.now, usual_startup(record.baseline))
    may_be_starting = is_starting or is_awaited or _is_extra(change, pod, period)
    if may_be_starting and not was_ready and is_young(pod, period):
        return None
    message = f"Pod {name} is not ready."
    if _has_changed_recently(pod, period):
        return Health("recovering", message, is_own)
    is_lost = any(interruption.pod == name for interruption in record.interruptions)
    return Health("harm" if is_lost else "unready", message, is_own)


def _harm(pod: Pod, period: Period) -> str | None:
    """Describe a container that has restarted since the request, or that cannot start."""
    for container in pod.containers:
        ended, reason = container.previous, container.waiting.reason
        if ended is not None and is_after(ended.finished, period.since):
            return f"Pod {pod.name} restarted after the change: {pod_state.exit_reason(ended)}."
        if reason in _STUCK or (reason in _PULLING and not _has_changed_recently(pod, period)):
            return f"Pod {pod.name} could not start: {reason}."
    return None


def _has_changed_recently(pod: Pod, period: Period) -> bool:
    return is_after(pod.readiness_changed, period.now - RECOVERY)


def _was_ready(pod: Pod, period: Period) -> bool:
    """Whether a pod that is not ready has been. The kubelet first reports that before it starts."""
    if pod.readiness is None or pod.phase == "Pending":
        return False
    if pod_state.startup_time(pod) is not None:
        return pod_state.has_lost_readiness(pod)
    return not is_after(pod.created, period.since)


def _came_later(pod: Pod, period: Period) -> bool:
    return is_after(pod.created, period.since + _REPLACEMENT)


def _is_extra(change: ChangedWorkload, pod: Pod, period: Period) -> bool:
    """Whether a pod came later, and is not known to start with a changed configuration."""
    is_scheduled = pod_state.fault_of(pod, period.now) != UNSCHEDULABLE
    return _came_later(pod, period) and not (change.configuration and is_scheduled)


def is_young(pod: Pod, period: Period) -> bool:
    """Whether a pod has not yet had the time that a rollout gets."""
    return is_after(pod.created, period.now - period.limit)
