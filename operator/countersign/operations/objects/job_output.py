"""Reads the output of a Job from the log of its most recent pod."""

from __future__ import annotations

from dataclasses import replace

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import listed
from countersign.cluster.pods import Pod, list_pods
from countersign.errors import ApiError
from countersign.operations.model.outcome import Progress
from countersign.operations.objects.output import tail
from countersign.text.untrusted import clip

_MESSAGE_LIMIT = 300


async def with_job_output(
    api: Api, progress: Progress, job: ObjectPath, live: JsonObject
) -> Progress:
    """Add the end of the last pod's log, or the reason why it cannot be read."""
    try:
        if (pod := await last_pod_of(api, live)) is None:
            message = f"{progress.message}; its pods were deleted, so their logs are unavailable"
            return replace(progress, message=message)
        where = ObjectPath("v1", "pods", job.namespace, pod.name)
        text = await api.logs(where, telling_container(pod))
    except ApiError as error:
        reason = f"its log cannot be read: {clip(str(error), _MESSAGE_LIMIT)}"
        return replace(progress, message=f"{progress.message}; {reason}")
    return replace(progress, output=tail(text))


async def last_pod_of(api: Api, job: JsonObject) -> Pod | None:
    """Return the most recent pod of a Job; None if it has none. Raises ``ApiError``."""
    labels = f"batch.kubernetes.io/controller-uid={job['metadata']['uid']}"
    pods = await list_pods(api, job["metadata"]["namespace"], labels=labels)
    return max(pods, key=lambda pod: str(pod.created), default=None)


def telling_container(pod: Pod) -> str | None:
    """The container that has failed, else the one that is running, else the first one."""
    # Sidecars are init containers that are killed at the end, so the others come first.
    containers = sorted(pod.containers, key=lambda container: container.is_init)
    failed = [container.name for container in containers if container.has_failed]
    running = [container.name for container in containers if container.state == "running"]
    declared = [str(c.get("name")) for c in listed(pod.spec.to_json(), "containers")]
    return next(iter(declared if pod.phase == "Succeeded" else failed or running or declared), None)
