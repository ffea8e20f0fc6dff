"""Finds the pod and the container that show how a Job has ended."""

from collections.abc import Iterable

from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.objects import listed
from countersign.cluster.pods import Pod, list_pods


async def last_pod_of(api: Api, job: JsonObject) -> Pod | None:
    """Return the most recent pod of a Job; None if it has none. Raises ``ApiError``."""
    return most_recent(await list_pods(api, job["metadata"]["namespace"], labels=selector_of(job)))


async def has_running_container(api: Api, job: JsonObject) -> bool:
    """Whether a Job is at work. One that cannot start, or awaits its next try, is not.

    Raises ``ApiError``.
    """
    pods = await list_pods(api, job["metadata"]["namespace"], labels=selector_of(job))
    return any(container.state == "running" for pod in pods for container in pod.containers)


def selector_of(job: JsonObject) -> str:
    """Return the labels of a Job's pods, which those of an earlier Job of its name lack."""
    return f"batch.kubernetes.io/controller-uid={job['metadata']['uid']}"


def most_recent(pods: Iterable[Pod]) -> Pod | None:
    return max(pods, key=lambda pod: str(pod.created), default=None)


def telling_container(pod: Pod) -> str | None:
    """The container that has failed, else the one that is running, else the first one."""
    # Sidecars are init containers that are killed at the end, so the others come first.
    containers = sorted(pod.containers, key=lambda container: container.is_init)
    failed = [container.name for container in containers if container.has_failed]
    running = [container.name for container in containers if container.state == "running"]
    declared = [str(c.get("name")) for c in listed(pod.spec.to_json(), "containers")]
    return next(iter(declared if pod.phase == "Succeeded" else failed or running or declared), None)
