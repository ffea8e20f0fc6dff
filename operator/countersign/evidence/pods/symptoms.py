"""Explains why pods are not ready, from their status and from Warning Events.

Commands, and texts that a program has written, are left out, because they may contain secrets.
"""

import re
from collections.abc import AsyncIterator, Iterable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

import structlog

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import part
from countersign.cluster.pods import Container, Exit, Pod, Problem, runtime_cause
from countersign.errors import ApiError
from countersign.evidence.pods import pod_state
from countersign.operations.model.workloads import CRASH_LOOP
from countersign.operations.objects.secrets import without_secrets
from countersign.schema.models import format_seconds
from countersign.text.untrusted import clip_words, one_line

log = structlog.get_logger()
_SELECTED_BY_NAME = 3
"""A field selector takes only one name. For more pods than this, one list of all is cheaper."""
_MESSAGE_LIMIT = 150
_PREAMBLE = re.compile(r'^Error creating: pods "[^"]*" is forbidden: ')
_OF_HOOKS = frozenset({"FailedPostStartHook", "FailedPreStopHook"})
_WITH_OUTPUT = frozenset({"ProbeWarning", "Unhealthy"})
"""Events with these reasons contain the output of a program after a colon."""
_PROBE_RESULT = re.compile(
    r"(?:connection refused|connection reset by peer|no route to host|i/o timeout"
    r"|context deadline exceeded|HTTP probe failed with statuscode: [0-9]{3})"
)
"""What the kubelet reports about HTTP, TCP and gRPC probes. Only these words are kept."""
_REPEATS_STATUS = re.compile(r"Back-off (?:restarting|pulling) .*|Error: .*", re.DOTALL)
_FAILED_MOUNT, _KILLING = "FailedMount", "Killing"
_USUAL_MOUNT = timedelta(seconds=3)
_MISSING_SOURCE = re.compile(r'(?:configmap|secret) "[^"]*" not found|non-existent \w+ key')
_KILLED_BY_PROBE = re.compile(
    r"(?:Init container|Container) (?P<name>\S+) failed (?P<probe>liveness|startup) probe"
)


def describe_pod(pod: Pod, warnings: Iterable[JsonObject]) -> str:
    """Describe why a pod is not ready, by its status and, if it adds something, an Event."""
    status, about = symptom(pod), sorted(warnings, key=last_seen, reverse=True)
    latest = next(
        (e for e in about if not (status and _REPEATS_STATUS.fullmatch(_message(e)))),
        None,
    )
    if latest is None or _cause(_message(latest))[-_MESSAGE_LIMIT // 2 :] in status:
        return status or "not ready"
    return ", ".join(filter(None, (status, describe_event(latest))))


def reason_to_look_up(pod: Pod, now: datetime) -> str | None:
    """Return the reason of the Events to read for a pod; None if its status explains enough."""
    if not pod_state.is_evidence(pod):
        return None
    is_new = pod_state.is_after(pod.created, now - _USUAL_MOUNT)
    if pod.lacks_sandbox and not is_new and all(c.is_being_created for c in pod.containers):
        return _FAILED_MOUNT
    return _KILLING if pod.spec.has_killing_probe and pod_state.last_crash(pod, now) else None


def with_causes(pod: Pod, events: Sequence[JsonObject]) -> Pod:
    """Return a pod whose containers have the causes that only its Events report.

    A pod that refers to a missing ConfigMap or Secret looks as if it were starting, and a container
    that a probe has stopped looks as if it had exited.
    """
    containers = pod.containers
    for event in events:
        if part(event, "involvedObject").get("uid") == pod.uid:
            containers = tuple(_with_cause(container, event) for container in containers)
    return replace(pod, containers=containers)


def _with_cause(container: Container, event: JsonObject) -> Container:
    """Return a container with the cause that an Event gives: a missing volume or a failed probe."""
    message, ended = str(event.get("message")), container.last_exit
    if event.get("reason") == _FAILED_MOUNT:
        is_missing = container.is_being_created and _MISSING_SOURCE.search(message)
        return container._replace(waiting=Problem(_FAILED_MOUNT)) if is_missing else container
    killed = _KILLED_BY_PROBE.match(message)
    if killed is None or killed["name"] != container.name:
        return container
    if ended is None or ended.started is None:
        return container
    if last_seen(event) < format_seconds(ended.started):  # It is about an earlier run.
        return container
    ended = ended._replace(reason=f"{killed['probe']} probe failed")
    return (
        container._replace(ended=ended) if container.ended else container._replace(previous=ended)
    )


def cannot_start(pod: Pod) -> bool:
    """Whether the status of a pod that is not ready shows a failure, rather than a slow start."""
    has_problem = any(map(_container_problem, pod.containers)) or pod.unscheduled is not None
    return has_problem and not pod.is_ready


def symptom(pod: Pod) -> str:
    """Describe why a pod is not ready, from its status alone; empty if that shows nothing."""
    if pod.deadline is not None:
        start = format_seconds(pod.deadline - timedelta(seconds=pod.grace_seconds))
        since, finalizers = f"it has been terminating since {start}", ", ".join(pod.finalizers)
        return f"{since}, held by finalizers {finalizers}" if finalizers else since
    if pod.failure is not None:
        return _join(*pod.failure)
    if problem := next(filter(None, map(_container_problem, pod.containers)), ""):
        return problem
    if pod.unscheduled is not None:
        return _join(*pod.unscheduled)
    unready = (c.name for c in pod.containers if c.state == "running" and not c.is_ready)
    return next((f"container {name} is running but not ready" for name in unready), "")


def _container_problem(container: Container) -> str:
    """Describe why a container does not run; empty if it has no problem."""
    name, (reason, message) = f"container {container.name}", container.waiting
    is_restarting = container.previous and not (container.is_ready or container.ended)
    if reason == CRASH_LOOP or is_restarting:
        times = "once" if container.restarts == 1 else f"{container.restarts} times"
        last = _exit(container.previous)
        return f"{name}: {reason or 'it restarts'}, restarted {times}, last {last}"
    if container.is_blocked:
        return _join(f"{name}: {reason}", message)
    return f"{name}: {_exit(container.ended)}" if container.has_failed else ""


def _exit(ended: Exit | None) -> str:
    """Describe how a container has ended, with its exit code and the reason."""
    if ended is None:
        return "end unknown"
    code = f"exit code {ended.code}"
    return f"{code} ({_join(ended.reason, ended.message)})" if ended.reason else code


def _join(reason: str, message: object) -> str:
    """Join a reason and a message of Kubernetes. A long message loses its middle."""
    if not message:
        return reason
    return f"{reason}: {shorten(_cause(message), _MESSAGE_LIMIT)}"


def _cause(message: object) -> str:
    """Return a message of Kubernetes without secrets, and without parts that explain nothing."""
    text = one_line(without_secrets(str(message))).partition(" preemption: ")[0]
    return _PREAMBLE.sub("", text) if len(text) > _MESSAGE_LIMIT else text


def shorten(text: str, limit: int) -> str:
    """Shorten a text to one line of at most ``limit`` characters, by cutting out its middle."""
    line = one_line(text)
    if len(line) <= limit:
        return line
    start = clip_words(line, limit // 3 + 1)
    end = line[len(start) - limit :]
    return start + end[max(end.find(" ", 0, len(end) // 2), 0) :]


def describe_event(event: JsonObject) -> str:
    """Describe an Event by its reason and message, without the command or output of a program."""
    reason, message = str(event.get("reason")), _message(event)
    # The kubelet passes on the errors of the container runtime after "Error: ".
    if reason in _OF_HOOKS or (reason == "Failed" and message.startswith("Error: ")):
        return _join(reason, runtime_cause(message))
    if reason in _WITH_OUTPUT:
        message, _, output = message.partition(":")
        if reason == "Unhealthy" and (result := _PROBE_RESULT.search(output)):
            message = f"{message}: {result[0]}"
    return _join(reason, message)


def _message(event: JsonObject) -> str:
    return str(event.get("message")).removeprefix("(combined from similar events): ")


def is_about_workload(event: JsonObject, kind: str, name: str) -> bool:
    """Whether an Event is about a workload, or about a ReplicaSet of a Deployment."""
    about = part(event, "involvedObject")
    if (kind, about.get("kind")) == ("Deployment", "ReplicaSet"):
        return str(about.get("name")).rpartition("-")[0] == name
    return (about.get("kind"), about.get("name")) == (kind, name)


def last_seen(event: JsonObject) -> str:
    """Return when an Event last occurred, as a timestamp text that sorts by time."""
    times = (
        event.get("lastTimestamp"),
        event.get("eventTime"),
        part(event, "series").get("lastObservedTime"),
        part(event, "metadata").get("creationTimestamp"),
    )
    return max(str(time or "") for time in times)


async def events_about(api: Api, pods: Sequence[Pod], fields: str) -> dict[str, list[JsonObject]]:
    """Return the Events that match a field selector, by the name of each pod of a namespace."""
    events: dict[str, list[JsonObject]] = {pod.name: [] for pod in pods}
    by_name = [f",involvedObject.name={name}" for name in events]
    for name in by_name if len(by_name) <= _SELECTED_BY_NAME else [""]:
        selector = f"{fields},involvedObject.kind=Pod{name}"
        async for event in readable_events(api, pods[0].namespace, selector):
            events.get(str(part(event, "involvedObject").get("name")), []).append(event)
    return events


async def readable_events(api: Api, namespace: str, fields: str) -> AsyncIterator[JsonObject]:
    """Yield the Events that match a field selector. They only add details, so errors are logged."""
    try:
        async for event in api.select(ObjectPath("v1", "events", namespace), fields=fields):
            yield event
    except ApiError as error:
        log.info("failed to read an object for the diagnosis", what="events", error=str(error))
