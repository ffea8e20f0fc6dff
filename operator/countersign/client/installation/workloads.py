"""Finds broken pods and stuck upgrades in the Deployments of the operator, server and relay."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from countersign.client.permitted import PermittedReader
from countersign.client.transport.gather import gather
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed, matches, number, part
from countersign.cluster.pods import Pod, Problem
from countersign.text.untrusted import ending, one_line

_OURS = "app.kubernetes.io/name=countersign,app.kubernetes.io/component in (operator,server,relay)"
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
    """Read Countersign's Deployments with their broken pods; None if the user may not.

    Raises ``ApiError``.
    """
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
        _workload(live, [*map(Pod.of, listed(pods, "items"))], now)
        for live in listed(deployments, "items")
    )


def _workload(deployment: JsonObject, pods: Sequence[Pod], now: datetime) -> InstalledDeployment:
    status, selector = part(deployment, "status"), part(deployment, "spec", "selector")
    own = [pod for pod in pods if matches(selector, pod.labels)]
    failures = (
        _described(Problem.of(each))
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


def _broken(pod: Pod, now: datetime) -> Iterator[BrokenPod]:
    """Yield why a pod is broken; nothing if it is ready, still starting, or has been replaced."""
    if pod.is_ready or not pod.is_active:
        return
    for container in pod.containers:
        if container.waiting.reason == "CrashLoopBackOff" or container.has_failed:
            last = container.last_exit
            how = f": {last.reason}, exit code {last.code}" if last else ""
            yield BrokenPod(pod.name, f"its container crashes{how}", crashed=True)
            return
        if container.is_blocked:
            yield BrokenPod(pod.name, _described(container.waiting))
            return
    since = pod.readiness_changed or pod.created
    if since and now - since > _TIME_TO_START:
        reason = _described(pod.unscheduled) if pod.unscheduled else "not ready for over 2m"
        yield BrokenPod(pod.name, reason)


def _described(problem: Problem) -> str:
    message = ending(one_line(problem.message), _DETAIL).rstrip(".")
    return f"{problem.reason}: {message}" if message else problem.reason
