"""What the status of one pod shows: whether it is serving, starting, leaving or failing."""

from datetime import datetime, timedelta
from typing import NamedTuple

from countersign.cluster.pods import Exit, Pod
from countersign.operations.model.workloads import (
    CANNOT_PULL,
    CRASH_LOOP,
    CRASHING,
    NOT_READY,
    UNSCHEDULABLE,
)
from countersign.text.untrusted import clip

STEADY = timedelta(seconds=30)
"""How long a change in the number of serving pods has to last before it counts."""
CRASH_LOOP_RESTARTS = 3
"""A container may fail once or twice while it waits for something else to start."""

_STABLE_RUN = timedelta(minutes=10)
"""A container that runs for longer is not in a crash loop. The kubelet resets its back-off too."""
_LATE_TERMINATION = timedelta(seconds=10)
"""How long after its grace period a pod still counts as terminating normally."""
_REASON_LIMIT = 64


class Crash(NamedTuple):
    """A recent crash of a pod: the run that it ended, and the reason.

    ``number`` counts the crashes of its container during the request. It is 0 for an earlier one.
    """

    number: int
    ran: timedelta
    started: datetime
    reason: str


def is_failing(pod: Pod, now: datetime, allowance: timedelta) -> bool:
    """Whether an unready pod shows an error, or has used up its ``allowance`` for the start."""
    has_error = has_lost_readiness(pod) or _obstacle(pod) not in (None, UNSCHEDULABLE)
    is_in_time = is_after(_running_since(pod) or pod.created, now - allowance)
    return has_error or not is_in_time


def is_evidence(pod: Pod) -> bool:
    """Whether a pod tells anything about its workload's health. A leaving or lost one does not."""
    return pod.is_active and not pod.is_disrupted


def is_leaving(pod: Pod, now: datetime) -> bool:
    """Whether a pod is terminating normally, or Kubernetes has disrupted it."""
    is_lost = pod.is_disrupted and not pod.has_ended
    return is_lost or is_after(pod.deadline, now - _LATE_TERMINATION)


def is_after(time: datetime | None, moment: datetime) -> bool:
    """Whether a time is known, and later than ``moment``."""
    return time is not None and time > moment


def is_created_since(pod: Pod, moment: datetime) -> bool:
    """Whether a pod was created at a moment or later. Its own time has only whole seconds."""
    return pod.created is None or pod.created >= moment.replace(microsecond=0)


def has_started_since(pod: Pod, moment: datetime) -> bool:
    """Whether a pod was created, or one of its containers started, after a moment."""
    starts = (last_start(pod), *(ended.started for ended in exits(pod)))
    return is_created_since(pod, moment) or any(is_after(start, moment) for start in starts)


def last_start(pod: Pod) -> datetime | None:
    """Return when the latest of the running containers started; None if none runs."""
    return max((c.started for c in pod.containers if c.started), default=None)


def startup_time(pod: Pod) -> timedelta | None:
    """Return the time from the start of its containers to the last change of its readiness."""
    changed, start = pod.readiness_changed, last_start(pod)
    return None if changed is None or start is None else changed - start


def has_lost_readiness(pod: Pod) -> bool:
    """Whether a pod's running containers were ready, and are not anymore."""
    if pod.phase == "Pending" or pod.is_ready:
        return False
    return (startup_time(pod) or timedelta()) > timedelta()


def has_just_flapped(pod: Pod, now: datetime) -> bool:
    """Whether a pod's readiness has just changed, and that was not the end of a normal start."""
    is_late = (startup_time(pod) or timedelta()) > pod.spec.startup_budget + STEADY
    return is_late and is_after(pod.readiness_changed, now - STEADY)


def has_been_ready_for(pod: Pod, duration: timedelta, now: datetime) -> bool:
    """Whether a pod has been ready, without a restart of a container, for at least this long."""
    times = filter(None, (pod.readiness_changed, last_start(pod)))
    return pod.is_ready and all(now - time >= duration for time in times)


def is_starting(pod: Pod, now: datetime, usual: timedelta = timedelta()) -> bool:
    """Whether a pod shows no error, and is within the time that its probes allow for a start.

    Its containers get the ``usual`` time if that is longer. One crash does not end the start.
    """
    if pod.is_ready or has_lost_readiness(pod) or _obstacle(pod):
        return False
    if any(container.restarts > 1 for container in pod.containers):
        return False
    start = _running_since(pod)
    return start is None or now - start <= max(pod.spec.startup_budget, usual)


def last_crash(pod: Pod, now: datetime, began: datetime | None = None) -> Crash | None:
    """Return the gravest recent crash of a pod's containers; None if there is none."""
    recent = (
        recent_crash(ended, c.started, c.restarts if c.started else c.restarts + 1, now, began)
        for c in pod.containers
        if (ended := c.last_exit)
    )
    return max(filter(None, recent), key=lambda c: (c.number != 1, c.ran), default=None)


def recent_crash(
    ended: Exit, restarted: datetime | None, count: int, now: datetime, began: datetime | None
) -> Crash | None:
    """Return a container's exit as a crash; None if the next run has shown that it is over.

    The next run has to be clearly longer than the one that crashed, and ten minutes are always
    enough. ``count`` is the number of all crashes of the container. A single crash from before the
    request ``began`` is soon forgotten. Of a run that ended later, only the time since then counts.
    """
    if ended.finished is None:
        return None
    # A container that could not be started has the start time zero.
    started = (None if ended.reason == "StartError" else ended.started) or ended.finished
    number, running = 0, now - (restarted or now)
    if began is not None and ended.finished > began:
        number, started = 1 if started <= began else count, max(started, began)
    elif count == 1 and running >= STEADY:
        return None
    ran = ended.finished - started
    is_stable = restarted is not None and max(ran, running) > _STABLE_RUN
    if is_stable or running >= clearly_longer(ran):
        return None
    return Crash(number, ran, started, exit_reason(ended))


def own_eviction(pod: Pod) -> Exit | None:
    """Return the end of a pod that the kubelet has evicted for exceeding one of its own limits.

    If its containers exit with 0, such a pod has the phase Succeeded, and no reason.
    """
    is_evicted = pod.has_ended and (pod.failure is None or pod.failure.reason == "Evicted")
    if not is_evicted or pod.is_disrupted or pod.is_leaving:
        return None
    return Exit(0, "Evicted", "", pod.created, pod.readiness_changed)


def clearly_longer(duration: timedelta) -> timedelta:
    """Return a duration plus a margin for the normal variation of starts and crashes."""
    return 1.5 * duration + timedelta(seconds=5)


def crashes(pod: Pod, before: Pod | None = None) -> int:
    """Return the highest number of restarts among a pod's containers that are down after a crash.

    With ``before``, an earlier version of the pod, only the restarts since then count.
    """
    earlier = {c.name: c.restarts for c in before.containers} if before else {}
    down = (c for c in pod.containers if c.waiting.reason == CRASH_LOOP or c.has_failed)
    return max((c.restarts - earlier.get(c.name, 0) for c in down), default=0)


def exits(pod: Pod) -> list[Exit]:
    """Return how each container that has crashed or restarted last ended."""
    return [container.last_exit for container in pod.containers if container.last_exit]


def exit_reason(ended: Exit) -> str:
    """Return why a container has ended, such as ``OOMKilled`` or ``exit code 1``."""
    reason = clip(ended.reason or "Error", _REASON_LIMIT)
    return f"exit code {ended.code}" if reason in ("Error", "Completed") else reason


def fault_of(pod: Pod, crash: Crash | None, now: datetime) -> str | None:
    """Return what is wrong with a pod; None if it is serving, or starting normally.

    The result has only reasons and exit codes, because messages can contain secrets. It does not
    change while the kubelet alternates between an attempt and its back-off.
    """
    if crash is not None:
        return f"{CRASHING}{crash.reason}"
    if pod.is_ready or is_starting(pod, now):
        return None
    return _obstacle(pod) or NOT_READY


def _running_since(pod: Pod) -> datetime | None:
    """Return when its containers started; None until its init containers have completed."""
    return None if pod.phase == "Pending" else last_start(pod)


def _obstacle(pod: Pod) -> str | None:
    """Return what keeps a container from running; None if nothing is known to."""
    for container in pod.containers:
        if container.is_blocked:
            reason = container.waiting.reason
            return CANNOT_PULL if reason == "ErrImagePull" else clip(reason, _REASON_LIMIT)
        if container.has_failed:
            return CRASH_LOOP
    return UNSCHEDULABLE if pod.unscheduled and pod.unscheduled.reason == UNSCHEDULABLE else None
