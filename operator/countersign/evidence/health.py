"""Are the pods of a change healthy? Judges those that run the planned values."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal

from countersign.cluster import pods
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, number, part
from countersign.evidence.changed_workloads import (
    ChangedWorkload,
    is_created_since,
    pod_spec_digest,
)
from countersign.operations.objects.rollout_status import (
    available_pods,
    has_only_updated_pods,
    rollout_progress,
    wanted_pods,
)

CRASH_LOOP_RESTARTS = 3
"""A container may fail once or twice while it waits for something else to start."""
RECOVERY = timedelta(seconds=30)
"""How long a pod that stops being ready has to become ready again."""
_REPLACEMENT = timedelta(seconds=10)
"""Pods that are created later than this after a step are not its own."""
_STUCK = ("CrashLoopBackOff", "ImagePullBackOff", "ErrImagePull", "CreateContainerConfigError")


@dataclass(frozen=True)
class Health:
    """What the pods of a workload show. ``verdicts.py`` has what follows from it.

    ``crash-loop``, ``harm``: a container keeps crashing; it has restarted or cannot start.
    ``unready``: a pod has not been ready for some time. ``recovering``: only for a moment.
    ``released``: another writer has changed the pod's spec. ``stopped``: it has no pods, as
    planned. ``healthy-in-part``: some pods are missing or still starting, and the others are
    healthy.

    ``is_own`` is false if the fault is in a pod that the request did not change.
    """

    state: Literal[
        "crash-loop",
        "harm",
        "unready",
        "recovering",
        "released",
        "no-evidence",
        "partly-available",
        "stopped",
        "healthy-in-part",
        "healthy",
    ]
    message: str
    is_own: bool = True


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


FAULTS = ("crash-loop", "harm", "unready", "recovering")


def health_of(
    change: ChangedWorkload,
    live: JsonObject | None,
    own_pods: Sequence[JsonObject],
    period: Period,
    pod_spec: str | None,
) -> Health:
    """Judge a workload. ``live`` is None if only its pods may be read.

    ``pod_spec`` is the digest of the pod spec that the request left. Without it, pods that came
    later may belong to another release.
    """
    name = change.workload.described
    released = Health("released", f"{name} was changed after this request.")
    if is_released(live, pod_spec):
        return released
    evidence = [pod for pod in own_pods if _counts(pod) and change.runs_change(live, pod)]
    is_known = live is not None and pod_spec is not None
    doubtful = [] if is_known else [pod for pod in evidence if _came_later(pod, period)]
    faults = [_fault(change, pod, period) for pod in evidence if pod not in doubtful]
    if worst := min(filter(None, faults), key=_gravity, default=None):
        return worst
    if doubtful:
        return released
    if change.needs_restart:
        evidence = [pod for pod in evidence if is_created_since(pod, period.began)]
    if any(map(pods.is_ready, evidence)):
        return _with_ready_pods(change, live, own_pods)
    if live is None:
        return Health("no-evidence", f"No pod of {name} runs the change.")
    return _without_pods(change, live, has_pods=bool(own_pods))


def is_released(live: JsonObject | None, pod_spec: str | None) -> bool:
    return live is not None and pod_spec not in (None, pod_spec_digest(live))


def _gravity(fault: Health) -> tuple[bool, int]:
    return not fault.is_own, FAULTS.index(fault.state)


def _with_ready_pods(
    change: ChangedWorkload, live: JsonObject | None, own_pods: Sequence[JsonObject]
) -> Health:
    kind, name = change.workload.kind, change.workload.described
    unready = sum(not pods.is_ready(pod) for pod in own_pods if _counts(pod))
    is_complete = not unready
    if live is not None:
        ready = max(sum(map(pods.is_ready, own_pods)), available_pods(live) - unready)
        is_complete = ready >= wanted_pods(kind, live)
    if is_complete:
        return Health("healthy", f"{name} is available, without new restarts.")
    message = f"{name} is only partly available, but no pod shows a fault of the change."
    return Health("healthy-in-part", message)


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


def _counts(pod: JsonObject) -> bool:
    """Whether a pod counts as evidence. One that was evicted or deleted does not."""
    is_disrupted = _condition(pod, "DisruptionTarget").get("status") == "True"
    return not (pods.is_leaving(pod) or pods.has_ended(pod) or is_disrupted)


def _fault(change: ChangedWorkload, pod: JsonObject, period: Period) -> Health | None:
    name, is_own = pods.name_of(pod)[1], change.has_changed(pod, period.began)
    if harm := _harm(pod, period.since):
        return Health("crash-loop" if crashes(pod) >= CRASH_LOOP_RESTARTS else "harm", harm, is_own)
    if pods.is_ready(pod):
        return None
    is_awaited = period.is_verified and bool(change.writes)
    may_be_starting = _came_later(pod, period) or (is_awaited and not _was_ready(pod, period))
    if may_be_starting and not _was_ready(pod, period) and _is_young(pod, period):
        return None
    is_recent = _is_after(_condition(pod, "Ready").get("lastTransitionTime"), period.now - RECOVERY)
    return Health("recovering" if is_recent else "unready", f"Pod {name} is not ready.", is_own)


def _harm(pod: JsonObject, since: datetime) -> str | None:
    """Describe a container that has restarted since the request, or that cannot start."""
    name = pods.name_of(pod)[1]
    for container in _containers(pod):
        ended = part(container, "lastState", "terminated")
        if _is_after(ended.get("finishedAt"), since):
            return f"Pod {name} restarted after the change: {ended.get('reason') or 'Error'}."
        if (reason := part(container, "state", "waiting").get("reason")) in _STUCK:
            return f"Pod {name} cannot start: {reason}."
    return None


def _was_ready(pod: JsonObject, period: Period) -> bool:
    """Whether a pod that is not ready has been. The kubelet first reports that before it starts."""
    if not (ready := _condition(pod, "Ready")) or part(pod, "status").get("phase") == "Pending":
        return False
    starts = [part(c, "state", "running").get("startedAt") for c in _containers(pod)]
    if (changed := ready.get("lastTransitionTime")) and any(starts):
        return bool(changed > max(filter(None, starts)))
    return not _is_after(pod["metadata"].get("creationTimestamp"), period.since)


def _came_later(pod: JsonObject, period: Period) -> bool:
    return _is_after(pod["metadata"].get("creationTimestamp"), period.since + _REPLACEMENT)


def _is_young(pod: JsonObject, period: Period) -> bool:
    return _is_after(pod["metadata"].get("creationTimestamp"), period.now - period.limit)


def crashes(pod: JsonObject, before: JsonObject | None = None) -> int:
    """The most restarts of a container that is down after a crash, since the version ``before``."""
    earlier = {c.get("name"): number(c, "restartCount") for c in _containers(before)}
    return max(
        (
            number(container, "restartCount") - earlier.get(container.get("name"), 0)
            for container in _containers(pod)
            if part(container, "state", "waiting").get("reason") == "CrashLoopBackOff"
            or number(part(container, "state", "terminated"), "exitCode")
        ),
        default=0,
    )


def _containers(pod: JsonObject | None) -> list[JsonObject]:
    status = part(pod, "status")
    return [*listed(status, "initContainerStatuses"), *listed(status, "containerStatuses")]


def _condition(pod: JsonObject, type_: str) -> JsonObject:
    conditions = listed(part(pod, "status"), "conditions")
    return next((condition for condition in conditions if condition.get("type") == type_), {})


def _is_after(time: object, moment: datetime) -> bool:
    return isinstance(time, str) and datetime.fromisoformat(time) > moment
