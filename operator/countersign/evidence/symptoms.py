"""Explains why pods are not ready, from their status and from Warning Events.

Texts that a program has written are left out, because they may contain secrets.
"""

from __future__ import annotations

import copy
import re
from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from countersign.cluster import pods
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, number, part
from countersign.evidence import pod_state
from countersign.operations.objects.secrets import without_secrets
from countersign.schema.models import format_seconds
from countersign.text.untrusted import clip_words, one_line

_MESSAGE_LIMIT = 150
_PREAMBLE = re.compile(
    r'^(?:\(combined from similar events\): )?(?:Error creating: pods "[^"]*" is forbidden: )?'
)
_WITH_OUTPUT = frozenset({"FailedPostStartHook", "FailedPreStopHook", "ProbeWarning", "Unhealthy"})
"""Events with these reasons contain the output of a program after a colon."""
_PROBE_RESULT = re.compile(
    r"(?:connection refused|connection reset by peer|no route to host|i/o timeout"
    r"|context deadline exceeded|HTTP probe failed with statuscode: [0-9]{3})"
)
"""What the kubelet reports about HTTP, TCP and gRPC probes. Only these words are kept."""
_REPEATS_STATUS = re.compile(r"Back-off (?:restarting|pulling) .*|Error: \w+", re.DOTALL)
_FAILED_MOUNT, _KILLING = "FailedMount", "Killing"
_CREATING = {"ContainerCreating", "PodInitializing"}
_USUAL_MOUNT = timedelta(seconds=3)
_MISSING_SOURCE = re.compile(r'(?:configmap|secret) "[^"]*" not found|non-existent \w+ key')
_KILLED_BY_PROBE = re.compile(r"Container (?P<name>\S+) failed (?P<probe>liveness|startup) probe")


def describe_pod(pod: JsonObject, warnings: Iterable[JsonObject]) -> str:
    """Why a pod is not ready: its status, and its latest Event if that adds something."""
    name, status = pods.name_of(pod)[1], symptom(pod)
    about = (each for each in warnings if _is_about(each, "Pod", name))
    latest = next(
        (e for e in about if not (status and _REPEATS_STATUS.fullmatch(str(e.get("message"))))),
        None,
    )
    if latest is None or _cause(latest.get("message"))[-_MESSAGE_LIMIT // 2 :] in status:
        return status or "not ready"
    return ", ".join(filter(None, (status, describe_event(latest))))


def reasons_to_look_up(pod: JsonObject, now: datetime) -> set[str]:
    """Return the reasons of the Events that can explain more than the status of a pod does."""
    if not pod_state.is_evidence(pod):
        return set()
    sandbox = pod_state.condition(pod, "PodReadyToStartContainers").get("status")
    waits = (part(c, "state", "waiting").get("reason") for c in pod_state.containers(pod))
    is_new = pod_state.is_after(pod["metadata"], "creationTimestamp", now - _USUAL_MOUNT)
    if sandbox == "False" and not is_new and {*waits} <= _CREATING:
        return {_FAILED_MOUNT}
    probes = {name for container in listed(part(pod, "spec"), "containers") for name in container}
    may_be_killed = not probes.isdisjoint(("livenessProbe", "startupProbe"))
    return {_KILLING} if may_be_killed and pod_state.time_to_crash(pod, now) is not None else set()


def with_causes(pod: JsonObject, events: Sequence[JsonObject]) -> JsonObject:
    """Return a pod whose container statuses have the causes that only its Events report.

    A pod that refers to a missing ConfigMap or Secret looks as if it were starting, and a container
    that a probe has stopped looks as if it had exited.
    """
    pod = copy.deepcopy(pod)
    for event in events:
        message = str(event.get("message"))
        killed = _KILLED_BY_PROBE.match(message) if event.get("reason") == _KILLING else None
        is_missing = event.get("reason") == _FAILED_MOUNT and _MISSING_SOURCE.search(message)
        for container in pod_state.containers(pod):
            state = part(container, "state")
            ended = part(state, "terminated") or part(container, "lastState", "terminated")
            if is_missing and part(state, "waiting").get("reason") in _CREATING:
                state["waiting"]["reason"] = _FAILED_MOUNT
            is_last_run = ended and last_seen(event) >= str(ended.get("startedAt"))
            if killed and killed["name"] == container.get("name") and is_last_run:
                ended["reason"] = f"{killed['probe']} probe failed"
    return pod


def cannot_start(pod: JsonObject) -> bool:
    """Whether the status of a pod that is not ready shows a failure, rather than a slow start."""
    status = part(pod, "status")
    containers = pod_state.containers(pod)
    has_problem = any(map(_container_problem, containers)) or bool(_scheduling_problem(status))
    return has_problem and not pods.is_ready(pod)


def symptom(pod: JsonObject) -> str:
    """What its status reports about a pod that is not ready; may be empty."""
    if pods.is_leaving(pod):
        metadata = part(pod, "metadata")
        start = metadata.get("deletionTimestamp")  # It is the end of the grace period.
        if grace := number(metadata, "deletionGracePeriodSeconds"):
            start = format_seconds(datetime.fromisoformat(str(start)) - timedelta(seconds=grace))
        since = f"it has been terminating since {start}"
        finalizers = ", ".join(map(str, metadata.get("finalizers") or ()))
        return f"{since}, held by finalizers {finalizers}" if finalizers else since
    status = part(pod, "status")
    if status.get("phase") == "Failed" and status.get("reason"):
        return _join(str(status["reason"]), status.get("message"))  # Evicted, for example.
    containers = pod_state.containers(pod)
    problems = filter(None, map(_container_problem, containers))
    return next(problems, "") or _scheduling_problem(status) or _not_ready(containers)


def _container_problem(container: JsonObject) -> str:
    """Why a container does not run, or an empty text."""
    name = f"container {container.get('name')}"
    waiting = part(container, "state", "waiting")
    ended = part(container, "state", "terminated")
    last = part(container, "lastState", "terminated")
    reason = str(waiting.get("reason") or "")
    if reason == "CrashLoopBackOff" or (last and not container.get("ready") and not ended):
        restarts = number(container, "restartCount")
        times = "once" if restarts == 1 else f"{restarts} times"
        return f"{name}: {reason or 'it restarts'}, restarted {times}, last {_exit(last)}"
    if reason and reason not in ("ContainerCreating", "PodInitializing"):
        return _join(f"{name}: {reason}", waiting.get("message"))
    if ended and number(ended, "exitCode") != 0:
        return f"{name}: {_exit(ended)}"
    return ""


def _exit(terminated: JsonObject) -> str:
    """Exit code and reason. The message may be the end of a log, which may contain secrets."""
    if not terminated:
        return "end unknown"
    reason = terminated.get("reason")
    if reason == "StartError":  # The program has not run, so the message is the runtime's.
        reason = _join(reason, terminated.get("message"))
    code = f"exit code {number(terminated, 'exitCode')}"
    return f"{code} ({reason})" if reason else code


def _scheduling_problem(status: JsonObject) -> str:
    for condition in listed(status, "conditions"):
        if condition.get("type") == "PodScheduled" and condition.get("status") == "False":
            return _join(str(condition.get("reason")), condition.get("message"))
    return ""


def _not_ready(containers: list[JsonObject]) -> str:
    for container in containers:
        if part(container, "state", "running") and not container.get("ready"):
            return f"container {container.get('name')} is running but not ready"
    return ""


def _join(reason: str, message: object) -> str:
    """Add a message of Kubernetes. Its cause is at its end, so that is what is kept."""
    if not message:
        return reason
    return f"{reason}: {shorten(_cause(message), _MESSAGE_LIMIT)}"


def _cause(message: object) -> str:
    """Leave out why preemption does not help and, if the rest is long, its usual beginning."""
    text = one_line(without_secrets(str(message))).partition(" preemption: ")[0]
    return _PREAMBLE.sub("", text) if len(text) > _MESSAGE_LIMIT else text


def shorten(text: str, limit: int) -> str:
    """One line of at most ``limit`` characters: the first words and, twice as many, the last."""
    line = one_line(text)
    if len(line) <= limit:
        return line
    start = clip_words(line, limit // 3 + 1)
    end = line[len(start) - limit :]
    return start + end[max(end.find(" ", 0, len(end) // 2), 0) :]


def describe_event(event: JsonObject) -> str:
    reason, message = str(event.get("reason")), str(event.get("message"))
    if reason in _WITH_OUTPUT:
        message, _, output = message.partition(":")
        if reason == "Unhealthy" and (result := _PROBE_RESULT.search(output)):
            message = f"{message}: {result[0]}"
    return _join(reason, message)


def _is_about(event: JsonObject, kind: str, name: str) -> bool:
    about = part(event, "involvedObject")
    return (about.get("kind"), about.get("name")) == (kind, name)


def is_about_workload(event: JsonObject, kind: str, name: str) -> bool:
    """Whether an Event is about a workload, or about a ReplicaSet of a Deployment."""
    about = str(part(event, "involvedObject").get("name"))
    is_replica_set = _is_about(event, "ReplicaSet", about) and about.rpartition("-")[0] == name
    return _is_about(event, kind, name) or (kind == "Deployment" and is_replica_set)


def last_seen(event: JsonObject) -> str:
    times = (
        event.get("lastTimestamp"),
        event.get("eventTime"),
        part(event, "series").get("lastObservedTime"),
        part(event, "metadata").get("creationTimestamp"),
    )
    return max(str(time or "") for time in times)
