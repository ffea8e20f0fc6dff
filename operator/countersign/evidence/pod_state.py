"""What the status of one pod shows: whether it is starting, has been ready, or keeps crashing."""

from __future__ import annotations

from datetime import datetime, timedelta

from countersign.cluster import pods
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, number, part
from countersign.text.untrusted import clip

RECOVERY = timedelta(seconds=30)
"""How long a pod that stops being ready has to become ready again."""
CRASH_LOOP = "CrashLoopBackOff"
IMAGE_PULL = "ImagePullBackOff"
NOT_READY = "running, but not ready"
UNSTEADY = "not ready a moment ago"
UNSCHEDULABLE = "Unschedulable"

_RECENT_CRASH = timedelta(minutes=10)
"""The kubelet also forgets the crashes of a container that has run for this long."""
_LONGEST_START = 24 * 60 * 60
"""Seconds. The API server accepts probes that allow more time than a date can hold."""
_REASON_LIMIT = 64
_NORMAL_WAITS = (None, "ContainerCreating", "PodInitializing")


def containers(pod: JsonObject | None) -> list[JsonObject]:
    """Return the statuses of the init containers and of the other containers."""
    status = part(pod, "status")
    return [*listed(status, "initContainerStatuses"), *listed(status, "containerStatuses")]


def condition(pod: JsonObject, type_: str) -> JsonObject:
    conditions = listed(part(pod, "status"), "conditions")
    return next((condition for condition in conditions if condition.get("type") == type_), {})


def time_of(fields: JsonObject, name: str) -> datetime | None:
    value = fields.get(name)
    return datetime.fromisoformat(value) if isinstance(value, str) else None


def is_after(fields: JsonObject, name: str, moment: datetime) -> bool:
    """Whether a field has a time that is later than ``moment``."""
    return (time := time_of(fields, name)) is not None and time > moment


def is_evidence(pod: JsonObject) -> bool:
    """Whether a pod says something about its workload.

    It does not if it was evicted or deleted. Neither does one on a node that has stopped
    reporting: Kubernetes then marks the pod as not ready, but leaves its containers ready.
    """
    is_disrupted = condition(pod, "DisruptionTarget").get("status") == "True"
    is_unreported = (
        condition(pod, "ContainersReady").get("status") == "True"
        and all(container.get("ready") for container in containers(pod))
        and not (pods.is_ready(pod) or part(pod, "spec").get("readinessGates"))
    )
    return not (pods.is_leaving(pod) or pods.has_ended(pod) or is_disrupted or is_unreported)


def readiness_changed(pod: JsonObject) -> datetime | None:
    return time_of(condition(pod, "Ready"), "lastTransitionTime")


def last_start(pod: JsonObject) -> datetime | None:
    """Return when the latest of the running containers started; None if none runs."""
    starts = (time_of(part(c, "state", "running"), "startedAt") for c in containers(pod))
    return max(filter(None, starts), default=None)


def startup_time(pod: JsonObject) -> timedelta | None:
    """Return the time from the start of its containers to the last change of its readiness."""
    changed, start = readiness_changed(pod), last_start(pod)
    return None if changed is None or start is None else changed - start


def has_lost_readiness(pod: JsonObject) -> bool:
    """Whether its running containers were ready, and are not anymore."""
    is_running = part(pod, "status").get("phase") != "Pending"
    return (
        is_running and not pods.is_ready(pod) and (startup_time(pod) or timedelta()) > timedelta()
    )


def has_been_ready_for(pod: JsonObject, duration: timedelta, now: datetime) -> bool:
    times = filter(None, (readiness_changed(pod), last_start(pod)))
    return pods.is_ready(pod) and all(now - time >= duration for time in times)


def startup_budget(pod: JsonObject) -> timedelta:
    """Return how long the probes of a pod allow its containers to start."""

    def seconds(container: JsonObject, name: str) -> int:
        if not (probe := part(container, name)):
            return 0
        attempts = number(probe, "periodSeconds", 10) * number(probe, "failureThreshold", 3)
        return number(probe, "initialDelaySeconds") + attempts

    spec = part(pod, "spec")
    budgets = (
        seconds(c, "startupProbe") + max(seconds(c, "readinessProbe"), seconds(c, "livenessProbe"))
        for c in (*listed(spec, "initContainers"), *listed(spec, "containers"))
    )
    # A load balancer reports a readiness gate, and no field says how long it needs.
    gates = 4 * RECOVERY if spec.get("readinessGates") else timedelta()
    return timedelta(seconds=min(max(budgets, default=0), _LONGEST_START)) + gates


def is_starting(pod: JsonObject, now: datetime, usual: timedelta = timedelta()) -> bool:
    """Whether a pod is on its way to becoming ready for the first time.

    Its containers get the time that their probes allow, or the ``usual`` time if that is longer.
    One crash does not end that.
    """
    if pods.is_ready(pod) or has_lost_readiness(pod) or _obstacle(pod):
        return False
    if any(number(container, "restartCount") > 1 for container in containers(pod)):
        return False
    start = None if part(pod, "status").get("phase") == "Pending" else last_start(pod)
    return start is None or now - start <= max(startup_budget(pod), usual)


def time_to_crash(pod: JsonObject, now: datetime) -> timedelta | None:
    """Return how long a crashing container ran before its last crash; None if none is crashing.

    A container stops counting once it has run clearly longer than that, or for ten minutes.
    """
    times = []
    for container in containers(pod):
        ended, start = _last_exit(container), part(container, "state", "running")
        finished = time_of(ended, "finishedAt")
        if finished is None or _is_completed(pod, container):
            continue
        ran = finished - (time_of(ended, "startedAt") or finished)
        # A container that could not be started has the start time zero.
        ran = timedelta() if ended.get("reason") == "StartError" else ran
        running = now - (time_of(start, "startedAt") or now)
        times += [ran] if running < min(clearly_longer(ran), _RECENT_CRASH) else []
    return max(times, default=None)


def clearly_longer(duration: timedelta) -> timedelta:
    """Return a time that allows for the variation of a start or of a crash."""
    return 1.5 * duration + timedelta(seconds=5)


def crashes(pod: JsonObject, before: JsonObject | None = None) -> int:
    """The most restarts of a container that is down after a crash, since the version ``before``."""
    earlier = {c.get("name"): number(c, "restartCount") for c in containers(before)}
    return max(
        (
            number(container, "restartCount") - earlier.get(container.get("name"), 0)
            for container in containers(pod)
            if part(container, "state", "waiting").get("reason") == CRASH_LOOP
            or number(part(container, "state", "terminated"), "exitCode")
        ),
        default=0,
    )


def exits(pod: JsonObject) -> list[JsonObject]:
    """Return how each container that has crashed or restarted last ended."""
    ends = (_last_exit(c) for c in containers(pod) if not _is_completed(pod, c))
    return [ended for ended in ends if ended]


def exit_reason(ended: JsonObject) -> str:
    reason = clip(str(ended.get("reason") or "Error"), _REASON_LIMIT)
    return f"exit code {number(ended, 'exitCode')}" if reason in ("Error", "Completed") else reason


def fault_of(pod: JsonObject, now: datetime, usual: timedelta = timedelta()) -> str | None:
    """Return why a pod is failing; None if it is healthy or starting.

    The result has only reasons and exit codes, because messages can contain secrets. It does not
    change while the kubelet alternates between an attempt and its back-off.
    """
    if time_to_crash(pod, now) is not None:
        return f"crashing: {exit_reason(exits(pod)[-1])}"
    if not pods.is_ready(pod):
        return _obstacle(pod) or (None if is_starting(pod, now, usual) else NOT_READY)
    is_late = (startup_time(pod) or timedelta()) > startup_budget(pod) + RECOVERY
    return UNSTEADY if is_late and not has_been_ready_for(pod, RECOVERY, now) else None


def _obstacle(pod: JsonObject) -> str | None:
    """Return what keeps a container from running; None if nothing is known to."""
    for container in containers(pod):
        reason = part(container, "state", "waiting").get("reason")
        if reason not in _NORMAL_WAITS:
            return IMAGE_PULL if reason == "ErrImagePull" else clip(str(reason), _REASON_LIMIT)
        if number(part(container, "state", "terminated"), "exitCode"):
            return CRASH_LOOP
    scheduled = condition(pod, "PodScheduled")
    return UNSCHEDULABLE if scheduled.get("reason") == UNSCHEDULABLE else None


def _last_exit(container: JsonObject) -> JsonObject:
    return part(container, "state", "terminated") or part(container, "lastState", "terminated")


def _is_completed(pod: JsonObject, container: JsonObject) -> bool:
    """Whether it is an init container that has done its work."""
    ended = part(container, "state", "terminated")
    is_init = container in listed(part(pod, "status"), "initContainerStatuses")
    return is_init and bool(ended) and not number(ended, "exitCode")
