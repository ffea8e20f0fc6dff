"""Finds broken pods and stuck upgrades in the Deployments of the operator, server and relay."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from countersign.client.api import gather
from countersign.client.permitted import PermittedReader
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed, matches, number, part, strings
from countersign.text.untrusted import ending, one_line

_OURS = "app.kubernetes.io/name=countersign,app.kubernetes.io/component in (operator,server,relay)"
_STARTING = ("ContainerCreating", "PodInitializing")
_TIME_TO_START = timedelta(minutes=2)
_DETAIL = 200
"""Characters of the kubelet's message. Its end is kept, because the cause comes last."""


@dataclass(frozen=True)
class BrokenPod:
    """A pod that is not ready. If it has ``crashed``, its log shows why."""

    name: str
    reason: str
    crashed: bool = False


@dataclass(frozen=True)
class InstalledDeployment:
    """A Deployment. ``failure`` is why its controller cannot make progress, if it reports that."""

    name: str
    replicas: int
    ready: int
    upgrading: bool
    failure: str | None
    broken: tuple[BrokenPod, ...]


async def read_workloads(
    reader: PermittedReader, namespace: str
) -> tuple[InstalledDeployment, ...] | None:
    """None if the user may not read the Deployments. Raises ``ApiError``."""
    deployments, pods = await gather(
        reader.get(ObjectPath("apps/v1", "deployments", namespace), labelSelector=_OURS),
        reader.get(ObjectPath("v1", "pods", namespace), labelSelector=_OURS),
    )
    if deployments is None or pods is None:
        reader.unseen.append("You may not read Countersign's pods, so their state is unknown.")
    if deployments is None:
        return None
    now = reader.client.now()
    return tuple(
        _workload(each, listed(pods, "items"), now) for each in listed(deployments, "items")
    )


def _workload(
    deployment: JsonObject, pods: Sequence[JsonObject], now: datetime
) -> InstalledDeployment:
    status, selector = part(deployment, "status"), part(deployment, "spec", "selector")
    own = [each for each in pods if matches(selector, strings(each, "metadata", "labels"))]
    failures = (
        _described(each)
        for each in listed(status, "conditions")
        if (each.get("type"), each.get("status"))
        in (("ReplicaFailure", "True"), ("Progressing", "False"))
    )
    return InstalledDeployment(
        name=str(part(deployment, "metadata").get("name")),
        replicas=len(own),
        ready=number(status, "readyReplicas"),
        upgrading=number(status, "updatedReplicas") < number(status, "replicas"),
        failure=next(failures, None),
        broken=tuple(found for each in own for found in _broken(each, now)),
    )


def _broken(pod: JsonObject, now: datetime) -> Iterator[BrokenPod]:
    """The pod, unless it is ready, still starting, or has been replaced."""
    metadata, status = part(pod, "metadata"), part(pod, "status")
    conditions = {each.get("type"): each for each in listed(status, "conditions")}
    ready = conditions.get("Ready", {})
    has_ended = metadata.get("deletionTimestamp") or status.get("phase") in ("Succeeded", "Failed")
    if has_ended or ready.get("status") == "True":
        return
    name = str(metadata.get("name"))
    for each in (*listed(status, "initContainerStatuses"), *listed(status, "containerStatuses")):
        waiting, ended = part(each, "state", "waiting"), part(each, "state", "terminated")
        if waiting.get("reason") == "CrashLoopBackOff" or number(ended, "exitCode"):
            last = ended or part(each, "lastState", "terminated")
            how = f": {last.get('reason')}, exit code {last.get('exitCode')}" if last else ""
            yield BrokenPod(name, f"its container crashes{how}", crashed=True)
            return
        if waiting.get("reason") not in (None, *_STARTING):
            yield BrokenPod(name, _described(waiting))
            return
    since = ready.get("lastTransitionTime") or metadata.get("creationTimestamp")
    if since and now - datetime.fromisoformat(since) > _TIME_TO_START:
        scheduled = conditions.get("PodScheduled", {})
        is_pending = scheduled.get("status") == "False"
        yield BrokenPod(name, _described(scheduled) if is_pending else "not ready for over 2m")


def _described(state: JsonObject) -> str:
    """The reason and the message of a condition or a container's state."""
    message = ending(one_line(str(state.get("message") or "")), _DETAIL).rstrip(".")
    return f"{state.get('reason')}: {message}" if message else str(state.get("reason"))
