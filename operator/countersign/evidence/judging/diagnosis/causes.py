"""Explains why a change did not take effect, from the state of pods and Warning Events.

It reads them as the executor service account, and leaves out what cannot be read. It never changes
the outcome of a request.
"""

import asyncio
from collections.abc import Sequence
from datetime import datetime

import structlog

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import name_of
from countersign.cluster.objects import listed, part
from countersign.cluster.pods import Pod, list_pods
from countersign.errors import ApiError, RejectedError
from countersign.evidence.judging.reader import pods_of
from countersign.evidence.pods.pod_state import is_created_since
from countersign.evidence.pods.symptoms import (
    cannot_start,
    describe_event,
    describe_pod,
    events_about,
    is_about_workload,
    last_seen,
    readable_events,
    shorten,
    symptom,
)
from countersign.operations.model.affected_pods import PodSearch
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.workloads import WORKLOADS
from countersign.schema.object_key import ObjectKey

log = structlog.get_logger()

_MAX_REASONS = 3
REASONS_LIMIT = 600
"""Characters, which the reasons share."""
_TIMEOUT = 10.0
"""Seconds."""
_WITH_PODS = frozenset(
    {"Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController", "Job"}
)
_JOB_FAILURES = (
    "BackoffLimitExceeded",
    "DeadlineExceeded",
    "FailedIndexes",
    "MaxFailedIndexesExceeded",
    "PodFailurePolicy",
)
"""Reasons of Events that repeat a Job's condition Failed, which its state already reports."""


async def diagnose(api: Api, step: PlanStep, live: JsonObject, began: datetime) -> str:
    """Explain in one line why a step has not taken effect; empty if no reason is found.

    ``live`` is the object that was watched. If pods that were created since the request ``began``
    cannot start, older pods are left out, because they were often broken already. This never raises
    ``ApiError``.
    """
    try:
        async with asyncio.timeout(_TIMEOUT):
            reasons = await _reasons(api, step, live, began)
    except (ApiError, RejectedError, TimeoutError) as error:
        log.info("no diagnosis", error=str(error))
        return ""
    reasons = [each for each in reasons if each]
    limit = REASONS_LIMIT // max(1, len(reasons)) - len("; ")
    return "; ".join(shorten(each, limit) for each in reasons)


async def _reasons(api: Api, step: PlanStep, live: JsonObject, began: datetime) -> list[str]:
    """Return the reasons for a step's failure, from the source that fits its kind of change."""
    kind = str(live.get("kind") or step.target.kind)
    if step.is_deletion and not step.operation.removes_pod:
        return await _diagnose_deletion(api, step)
    if step.operation.empties_node:
        search = step.operation.affected_pods(step.in_full, live).search
        return await _diagnose_drain(api, search) if search else []
    if kind == "Pod":
        pod = await api.get(ObjectPath("v1", "pods", *name_of(live)))
        return await _describe_pods(api, [Pod.of(pod)])
    return await _diagnose_workload(api, kind, live, began) if kind in _WITH_PODS else []


async def _diagnose_workload(api: Api, kind: str, live: JsonObject, began: datetime) -> list[str]:
    """Return why a workload's pods are not ready or cannot be created: a few reasons at most."""
    namespace, name = name_of(live)
    try:
        own_pods = await pods_of(api, ObjectKey(namespace, kind, name), live)
    except ApiError as error:
        log.info("failed to read an object for the diagnosis", what="pods", error=str(error))
        own_pods = []
    unready = [pod for pod in own_pods if not pod.is_ready and pod.phase != "Succeeded"]
    unready.sort(key=lambda pod: (not symptom(pod), pod.is_leaving, pod.name))
    new = (pod for pod in unready if pod.created and is_created_since(pod, began) and pod.is_active)
    if kind in WORKLOADS and (broken := list(filter(cannot_start, new))):
        return (await _describe_pods(api, broken))[:_MAX_REASONS]
    reasons = await _describe_pods(api, unready)
    if len(reasons) > _MAX_REASONS:
        return [*reasons[:_MAX_REASONS], f"{len(reasons) - _MAX_REASONS} more"]
    # If pods cannot be created, the Events are about the workload or its ReplicaSet.
    warnings = [
        event
        async for event in readable_events(api, namespace, "type=Warning,involvedObject.kind!=Pod")
        if is_about_workload(event, kind, name) and event.get("reason") not in _JOB_FAILURES
    ]
    latest = [describe_event(max(warnings, key=last_seen))] if warnings else []
    return [*reasons, *latest][:_MAX_REASONS]


async def _describe_pods(api: Api, unready: Sequence[Pod]) -> list[str]:
    """Describe why each pod is not ready. Pods with the same problem share one description."""
    warnings = await events_about(api, unready, "type=Warning")
    names: dict[str, list[str]] = {}
    for pod in unready:
        names.setdefault(describe_pod(pod, warnings[pod.name]), []).append(pod.name)
    return [
        f"pod {first} and {len(others)} more: {problem}" if others else f"pod {first}: {problem}"
        for problem, (first, *others) in names.items()
    ]


async def _diagnose_drain(api: Api, search: PodSearch) -> list[str]:
    """Name the pods that are still on the node."""
    left = [
        pod
        for pod in await list_pods(api, None, labels=search.labels, fields=search.fields)
        if not (pod.is_static or (pod.controller and pod.controller.kind == "DaemonSet"))
    ]
    reasons = [
        f"{pod.key} still exists" + (f": {symptom(pod)}" if pod.is_leaving else "")
        for pod in left[:_MAX_REASONS]
    ]
    if len(left) > _MAX_REASONS:
        reasons.append(f"{len(left) - _MAX_REASONS} more")
    return reasons


async def _diagnose_deletion(api: Api, step: PlanStep) -> list[str]:
    """Return what delays a deletion: finalizers, and for a namespace what is left in it."""
    target = step.target
    resource = await api.resource(target.kind, target.api_version)
    namespace = target.namespace if resource.namespaced else None
    path = ObjectPath(resource.api_version, resource.plural, namespace, target.name)
    live = await api.get(path)
    finalizers = part(live, "metadata").get("finalizers") or []
    reasons = []
    if finalizers:
        reasons.append(f"it is waiting for the finalizers {', '.join(map(str, finalizers))}")
    if target.kind == "Namespace":
        reasons += [
            str(each.get("message"))
            for each in listed(part(live, "status"), "conditions")
            if each.get("status") == "True"
        ]
    return reasons[:_MAX_REASONS]
