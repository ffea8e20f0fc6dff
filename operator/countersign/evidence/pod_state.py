"""What the status of one pod shows: whether it is starting, has been ready, or keeps crashing."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import NamedTuple

from countersign.cluster.pods import Exit, Pod
from countersign.text.untrusted import clip

RECOVERY = timedelta(seconds=30)
"""How long a pod that stops being ready has to become ready again."""
CRASH_LOOP = "CrashLoopBackOff"
IMAGE_PULL = "ImagePullBackOff"
NOT_READY = "running, but not ready"
UNSTEADY = "not ready a moment ago"
UNSCHEDULABLE = "Unschedulable"

_STABLE_RUN = timedelta(minutes=10)
"""A container that runs for longer is not in a crash loop. The kubelet resets its back-off too."""
_REASON_LIMIT = 64


class Crash(NamedTuple):
    """How long a container ran before it crashed, and why it did."""

    ran: timedelta
    reason: str


def is_after(time: datetime | None, moment: datetime) -> bool:
    """Whether a time is known, and later than ``moment``."""
    return time is not None and time > moment


def is_created_since(pod: Pod, moment: datetime) -> bool:
    """Whether a pod was created at a moment or later. Its own time has only whole seconds."""
    return pod.created is None or pod.created >= moment.replace(microsecond=0)


def is_evidence(pod: Pod) -> bool:
    """Whether a pod shows how its workload is doing. One that is leaving or lost does not."""
    return pod.is_active and not pod.is_disrupted


def last_start(pod: Pod) -> datetime | None:
    """Return when the latest of the running containers started; None if none runs."""
    return max((c.started for c in pod.containers if c.started), default=None)


def startup_time(pod: Pod) -> timedelta | None:
    """Return the time from the start of its containers to the last change of its readiness."""
    changed, start = pod.readiness_changed, last_start(pod)
    return None if changed is None or start is None else changed - start


def has_lost_readiness(pod: Pod) -> bool:
    """Whether its running containers were ready, and are not anymore."""
    if pod.phase == "Pending" or pod.is_ready:
        return False
    return (startup_time(pod) or timedelta()) > timedelta()


def has_been_ready_for(pod: Pod, duration: timedelta, now: datetime) -> bool:
    times = filter(None, (pod.readiness_changed, last_start(pod)))
    return pod.is_ready and all(now - time >= duration for time in times)


def is_starting(pod: Pod, now: datetime, usual: timedelta = timedelta()) -> bool:
    """Whether a pod is on its way to becoming ready for the first time.

    Its containers get the time that their probes allow, or the ``usual`` time if that is longer.
    One crash does not end that.
    """
    if pod.is_ready or has_lost_readiness(pod) or _obstacle(pod):
        return False
    if any(container.restarts > 1 for container in pod.containers):
        return False
    start = None if pod.phase == "Pending" else last_start(pod)
    return start is None or now - start <= max(pod.spec.startup_budget, usual)


def last_crash(pod: Pod, now: datetime) -> Crash | None:
    """Return the crash of a container that is down, or may crash again; None if there is none.

    A running container stops counting once it has run clearly longer than it did before the crash.
    It does not count at all if that run or the present one is longer than ten minutes.
    """
    recent = []
    for container in pod.containers:
        if (ended := container.last_exit) is None or ended.finished is None:
            continue
        # A container that could not be started has the start time zero.
        started = None if ended.reason == "StartError" else ended.started
        ran = ended.finished - (started or ended.finished)
        running = now - (container.started or now)
        is_stable = container.started is not None and max(ran, running) > _STABLE_RUN
        if not is_stable and running < clearly_longer(ran):
            recent.append(Crash(ran, exit_reason(ended)))
    return max(recent, default=None)


def clearly_longer(duration: timedelta) -> timedelta:
    """Return a time that allows for the variation of a start or of a crash."""
    return 1.5 * duration + timedelta(seconds=5)


def crashes(pod: Pod, before: Pod | None = None) -> int:
    """The most restarts of a container that is down after a crash, since the version ``before``."""
    earlier = {c.name: c.restarts for c in before.containers} if before else {}
    down = (c for c in pod.containers if c.waiting.reason == CRASH_LOOP or c.has_failed)
    return max((c.restarts - earlier.get(c.name, 0) for c in down), default=0)


def exits(pod: Pod) -> list[Exit]:
    """Return how each container that has crashed or restarted last ended."""
    return [container.last_exit for container in pod.containers if container.last_exit]


def exit_reason(ended: Exit) -> str:
    reason = clip(ended.reason or "Error", _REASON_LIMIT)
    return f"exit code {ended.code}" if reason in ("Error", "Completed") else reason


def fault_of(pod: Pod, now: datetime, usual: timedelta = timedelta()) -> str | None:
    """Return why a pod is failing; None if it is healthy or starting.

    The result has only reasons and exit codes, because messages can contain secrets. It does not
    change while the kubelet alternates between an attempt and its back-off.
    """
    if crash := last_crash(pod, now):
        return f"crashing: {crash.reason}"
    if not pod.is_ready:
        return _obstacle(pod) or (None if is_starting(pod, now, usual) else NOT_READY)
    is_late = (startup_time(pod) or timedelta()) > pod.spec.startup_budget + RECOVERY
    return UNSTEADY if is_late and not has_been_ready_for(pod, RECOVERY, now) else None


def _obstacle(pod: Pod) -> str | None:
    """Return what keeps a container from running; None if nothing is known to."""
    for container in pod.containers:
        if container.is_blocked:
            reason = container.waiting.reason
            return IMAGE_PULL if reason == "ErrImagePull" else clip(reason, _REASON_LIMIT)
        if container.has_failed:
            return CRASH_LOOP
    return UNSCHEDULABLE if pod.unscheduled and pod.unscheduled.reason == UNSCHEDULABLE else None
