"""Finds out whether a workload has stayed healthy since a request changed it."""

from __future__ import annotations

from datetime import datetime, timedelta
from http import HTTPStatus

from countersign.cluster import pods
from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import listed, number, part, selector_query
from countersign.errors import ApiError
from countersign.evidence.changed_workloads import writes
from countersign.evidence.finding import CHANGED_LATER, Finding, deleted
from countersign.operations.bases.pod_template import WORKLOADS
from countersign.operations.model.plan import Plan
from countersign.operations.objects.rollout_status import rollout_progress

_MAX_PODS = 500
_CLOCK_TOLERANCE = timedelta(seconds=1)
_REPLACED = timedelta(seconds=10)
"""Pods that are created later are not the replacement of a deleted pod."""
_STUCK = ("CrashLoopBackOff", "ImagePullBackOff", "ErrImagePull", "CreateContainerConfigError")


async def workload_health(
    api: Api, plan: Plan, workload: pods.Workload, since: datetime
) -> Finding:
    """Judge a workload whose pods a plan has changed. Raises ``ApiError``."""
    path = ObjectPath("apps/v1", f"{workload.kind.lower()}s", workload.namespace, workload.name)
    try:
        live = await read_if_exists(api, path)
    except ApiError as error:
        if error.code != HTTPStatus.FORBIDDEN or any(
            writes(step) and step.target.kind in WORKLOADS for step in plan.steps
        ):
            raise
        return await health_of_pods(api, workload, since)
    if live is None:
        return deleted(f"{workload.kind} {workload.namespace}/{workload.name}")
    return await health(api, workload, live, since)


async def health(api: Api, workload: pods.Workload, live: JsonObject, since: datetime) -> Finding:
    """Judge a workload by its pods. ``since`` is when the request ended. Raises ``ApiError``."""
    name = f"{workload.kind} {workload.namespace}/{workload.name}"
    later = Finding("Unknown", CHANGED_LATER, f"{name} was changed after this request.")
    written = _written_since(live, since)
    if "f:template" in written:
        return later
    found = await _pods(api, workload, live)
    for pod in found:
        if harm := _harm(pod, since):
            return Finding("No", "Unhealthy", harm)
    status = part(live, "status")
    has_pods = number(status, "availableReplicas") or number(status, "numberAvailable")
    progress = rollout_progress(workload.kind, live)
    if progress.state == "done":
        return Finding("Yes", "Healthy", f"{name} is available, without new restarts.")
    if written:
        return later
    if not has_pods:
        return Finding("No", "Unhealthy", f"{name} has no available pods.")
    # A drain or an eviction also takes some pods away.
    reason = CHANGED_LATER if _may_be_scaling(live, found, since) else "PartlyAvailable"
    return Finding("Unknown", reason, f"{name} is only partly available.")


async def health_of_pods(api: Api, workload: pods.Workload, since: datetime) -> Finding:
    """Judge a workload that must not be read. Accounts that only delete pods cannot read it."""
    name = f"{workload.kind} {workload.namespace}/{workload.name}"
    found = await api.select(ObjectPath("v1", "pods", workload.namespace), limit=_MAX_PODS)
    own = [pod for pod in found if pods.workload_of(pod) == workload and _is_running(pod)]
    if any(_is_after(pod["metadata"].get("creationTimestamp"), since + _REPLACED) for pod in own):
        return Finding("Unknown", CHANGED_LATER, f"{name} was changed after this request.")
    if harm := next(filter(None, (_harm(pod, since) for pod in own)), None):
        return Finding("No", "Unhealthy", harm)
    if own and len(found) < _MAX_PODS and all(map(pods.is_ready, own)):
        return Finding("Yes", "Healthy", f"{name} is available, without new restarts.")
    return Finding("Unknown", "NotChecked", "There is no evidence of whether it helped.")


def _may_be_scaling(live: JsonObject, found: list[JsonObject], since: datetime) -> bool:
    """Whether only new pods are not ready, and an autoscaler may have added them.

    The API server does not record when the scale subresource was written.
    """
    entries = listed(part(live, "metadata"), "managedFields")
    created = (pod["metadata"].get("creationTimestamp") for pod in found if not pods.is_ready(pod))
    return any(each.get("subresource") == "scale" for each in entries) and all(
        _is_after(each, since - _CLOCK_TOLERANCE) for each in created
    )


def _is_running(pod: JsonObject) -> bool:
    return not pods.is_leaving(pod) and not pods.has_ended(pod)


def _written_since(live: JsonObject, since: datetime) -> set[str]:
    """The fields of the spec that belong to field managers that have written after a time."""
    return {
        field
        for entry in listed(part(live, "metadata"), "managedFields")
        if _is_after(entry.get("time"), since + _CLOCK_TOLERANCE)
        for field in part(part(entry, "fieldsV1"), "f:spec")
    }


async def _pods(api: Api, workload: pods.Workload, live: JsonObject) -> list[JsonObject]:
    labels = selector_query(part(part(live, "spec"), "selector"))
    if not labels:
        return []  # An empty selector would match all pods of the namespace.
    path = ObjectPath("v1", "pods", workload.namespace)
    found = await api.select(path, labels=labels, limit=_MAX_PODS)
    own = (workload, pods.workload_of(live))  # A ReplicaSet's pods belong to its Deployment.
    return [pod for pod in found if pods.workload_of(pod) in own and _is_running(pod)]


def _harm(pod: JsonObject, since: datetime) -> str | None:
    """Describe a container that has restarted since the request, or that cannot start."""
    status, name = part(pod, "status"), pods.name_of(pod)[1]
    for each in (*listed(status, "initContainerStatuses"), *listed(status, "containerStatuses")):
        ended = part(part(each, "lastState"), "terminated")
        if _is_after(ended.get("finishedAt"), since):
            return f"Pod {name} restarted after the change: {ended.get('reason') or 'Error'}."
        if (reason := part(part(each, "state"), "waiting").get("reason")) in _STUCK:
            return f"Pod {name} cannot start: {reason}."
    return None


def _is_after(time: object, moment: datetime) -> bool:
    return isinstance(time, str) and datetime.fromisoformat(time) > moment


async def read_if_exists(api: Api, path: ObjectPath) -> JsonObject | None:
    try:
        return await api.get(path)
    except ApiError as error:
        if error.not_found:
            return None
        raise
