"""Explains why a change did not take effect, from the state of pods and Warning Events.

It reads them as the executor service account, and leaves out what cannot be read. It never changes
the outcome of a request.
"""

from __future__ import annotations

import asyncio
from collections.abc import Sequence

import structlog

from countersign.cluster import pods
from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import listed, part
from countersign.cluster.pods import Workload
from countersign.errors import ApiError, RejectedError
from countersign.evidence.reading import pods_of
from countersign.evidence.symptoms import (
    describe_event,
    describe_pod,
    is_about_workload,
    last_seen,
    shorten,
    symptom,
)
from countersign.operations.model.affected_pods import PodSearch
from countersign.operations.model.plan import PlanStep

log = structlog.get_logger()

_MAX_REASONS = 3
REASONS_LIMIT = 600
"""Characters, which the reasons share."""
_PAGE_SIZE = 500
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


async def diagnose(
    api: Api, step: PlanStep, live: JsonObject, only: Sequence[JsonObject] = ()
) -> str:
    """The reasons in one line, or an empty text. Never raises ``ApiError``.

    ``live`` is the object that was watched. ``only`` limits the diagnosis to some of its pods.
    """
    try:
        async with asyncio.timeout(_TIMEOUT):
            reasons = await (_diagnose_pods(api, only) if only else _reasons(api, step, live))
    except (ApiError, RejectedError, TimeoutError) as error:
        log.info("no diagnosis", error=str(error))
        return ""
    reasons = [each for each in reasons if each]
    limit = REASONS_LIMIT // max(1, len(reasons)) - len("; ")
    return "; ".join(shorten(each, limit) for each in reasons)


async def _reasons(api: Api, step: PlanStep, live: JsonObject) -> list[str]:
    kind = str(live.get("kind") or step.target.kind)
    if step.is_deletion and not step.operation.removes_pod:
        return await _diagnose_deletion(api, step)
    if step.operation.empties_node:
        search = step.operation.affected_pods(step.in_full, live).search
        return await _diagnose_drain(api, search) if search else []
    if kind == "Pod":
        return await _diagnose_pod(api, live)
    return await _diagnose_workload(api, kind, live) if kind in _WITH_PODS else []


async def _diagnose_pod(api: Api, live: JsonObject) -> list[str]:
    namespace, name = pods.name_of(live)
    warnings, pod = await asyncio.gather(
        _warnings(api, namespace), api.get(ObjectPath("v1", "pods", namespace, name))
    )
    return _describe_pods([pod], warnings)


async def _diagnose_pods(api: Api, found: Sequence[JsonObject]) -> list[str]:
    warnings = await _warnings(api, pods.name_of(found[0])[0])
    return _describe_pods(sorted(found, key=pods.name_of), warnings)[:_MAX_REASONS]


async def _diagnose_workload(api: Api, kind: str, live: JsonObject) -> list[str]:
    namespace, name = pods.name_of(live)
    warnings, found = await asyncio.gather(
        _warnings(api, namespace), readable_pods(api, kind, live)
    )
    unready = [
        pod
        for pod in found
        if not pods.is_ready(pod) and part(pod, "status").get("phase") != "Succeeded"
    ]
    unready.sort(key=lambda pod: (not symptom(pod), pods.is_leaving(pod), pods.name_of(pod)))
    reasons = _describe_pods(unready, warnings)
    if len(reasons) > _MAX_REASONS:
        return [*reasons[:_MAX_REASONS], f"{len(reasons) - _MAX_REASONS} more"]
    warnings = [event for event in warnings if event.get("reason") not in _JOB_FAILURES]
    # If pods cannot be created, the Events are about the workload or its ReplicaSet.
    own = [describe_event(each) for each in warnings if is_about_workload(each, kind, name)]
    return [*reasons, *own[:1]][:_MAX_REASONS]


def _describe_pods(unready: list[JsonObject], warnings: list[JsonObject]) -> list[str]:
    """One reason for all pods that have the same problem."""
    names: dict[str, list[str]] = {}
    for pod in unready:
        names.setdefault(describe_pod(pod, warnings), []).append(pods.name_of(pod)[1])
    return [
        f"pod {first} and {len(others)} more: {problem}" if others else f"pod {first}: {problem}"
        for problem, (first, *others) in names.items()
    ]


async def readable_pods(api: Api, kind: str, live: JsonObject) -> list[JsonObject]:
    """The pods of a workload; empty if they cannot be listed."""
    namespace, name = pods.name_of(live)
    try:
        return await pods_of(api, Workload(namespace, kind, name), live)
    except ApiError as error:
        log.info("failed to read an object for the diagnosis", what="pods", error=str(error))
        return []


async def _diagnose_drain(api: Api, search: PodSearch) -> list[str]:
    """Name the pods that are still on the node."""
    path = ObjectPath("v1", "pods", None)
    left = [
        pod
        for pod in await _read(api, path, labels=search.labels, fields=search.fields)
        if (pods.controller_of(pod) or {}).get("kind") != "DaemonSet" and not pods.is_static(pod)
    ]
    reasons = [
        f"{'/'.join(pods.name_of(pod))} still exists"
        + (f": {symptom(pod)}" if pods.is_leaving(pod) else "")
        for pod in left[:_MAX_REASONS]
    ]
    if len(left) > _MAX_REASONS:
        reasons.append(f"{len(left) - _MAX_REASONS} more")
    return reasons


async def _diagnose_deletion(api: Api, step: PlanStep) -> list[str]:
    """Finalizers, and for a namespace what is left in it."""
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


async def _warnings(api: Api, namespace: str) -> list[JsonObject]:
    """The namespace's Warning Events, latest first."""
    path = ObjectPath("v1", "events", namespace)
    found = await _read(api, path, fields="type=Warning")
    return sorted(found, key=last_seen, reverse=True)


async def _read(
    api: Api, path: ObjectPath, *, labels: str = "", fields: str = ""
) -> list[JsonObject]:
    """List objects; empty if that fails, so that the other list can still be used."""
    try:
        return await api.select(path, labels=labels, fields=fields, limit=_PAGE_SIZE)
    except ApiError as error:
        log.info("failed to read an object for the diagnosis", what=path.plural, error=str(error))
        return []
