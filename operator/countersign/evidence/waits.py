"""Whether the objects of a wait are in the state that it waits for."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from http import HTTPStatus

from countersign.cluster import pods
from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import listed, number, part
from countersign.cluster.pods import Workload, is_leaving, name_of
from countersign.errors import ApiError
from countersign.evidence.changed_workloads import is_created_since, scales_down, workload_of
from countersign.operations.model.affected_pods import POD_CONTROLLERS
from countersign.operations.model.plan import PlanStep
from countersign.operations.model.target import Target
from countersign.operations.model.wait import Wait, awaited
from countersign.operations.objects.json_path import has_value
from countersign.operations.objects.rollout_status import rollout_progress
from countersign.text.untrusted import clip

_MAX_OBJECTS = 500
_READINESS = ("ready=true", "available=true", "containersready=true")
_READY_PODS = (".status.readyReplicas", ".status.availableReplicas", ".status.numberReady")
StartedSteps = Sequence[tuple[PlanStep, datetime]]
"""The steps that have run so far, in order, each with its start."""


async def why_waiting(api: Api, wait: Wait, steps: StartedSteps) -> str | None:
    """The first thing that a wait after these steps is still waiting for. Raises ``ApiError``."""
    for target in wait.targets:
        objects = await matching(api, target)
        if len(objects) > _MAX_OBJECTS:
            return f"more than {_MAX_OBJECTS} objects match {awaited(target)}"
        if wait.exists:  # As for kubectl, an object exists until its finalizers are gone.
            if objects:
                continue
            return f"{awaited(target)} does not exist"
        objects = _without_ended_pods(wait, target, objects)
        if wait.until == "deleted":
            reasons = (_why_not_deleted(target, live, steps) for live in objects)
        elif objects := [live for live in objects if not is_leaving(live)]:
            reasons = (_why_not_reached(wait, target, live) for live in objects)
        else:
            return f"nothing matches {awaited(target)}"
        if reason := next(filter(None, reasons), None):
            return reason
    return None


async def awaited_workloads(api: Api, wait: Wait) -> set[Workload | None]:
    """Return the workloads whose readiness a wait is for, and None for anything else."""
    is_readiness = (wait.condition or "").lower() in _READINESS or wait.json_path in _READY_PODS
    if wait.until != "rolledOut" and not is_readiness:
        return {None}
    workloads: set[Workload | None] = set()
    for target in wait.targets:
        objects = await matching(api, target)
        workloads |= {None} if not objects else set()
        for live in objects:
            namespace, name = name_of(live)
            own = Workload(namespace, target.kind, name)
            workloads.add(pods.workload_of(live) if target.kind == "Pod" else own)
    return workloads


async def matching(api: Api, target: Target) -> list[JsonObject]:
    """The objects that a target names or selects now. Raises ``ApiError``."""
    resource = await api.resource(target.kind, target.api_version)
    path = ObjectPath(resource.api_version, resource.plural, target.namespace, target.name or "")
    if target.selector is not None:
        return await api.select(path, labels=target.selector, limit=_MAX_OBJECTS + 1)
    try:
        return [await api.get(path)]
    except ApiError as error:
        if error.not_found:
            return []
        if error.code != HTTPStatus.FORBIDDEN:
            raise
    # Every built-in role can list pods and Services, but not get them.
    return await api.select(replace(path, name=""), fields=f"metadata.name={target.name}")


def _without_ended_pods(wait: Wait, target: Target, objects: list[JsonObject]) -> list[JsonObject]:
    """Ignore selected pods that have ended, such as evicted ones, unless the wait is for that."""
    if target.kind != "Pod" or target.selector is None or wait.value in ("Succeeded", "Failed"):
        return objects
    return [
        pod
        for pod in objects
        if not pods.has_ended(pod)
        or is_leaving(pod)
        or (wait.condition and not _why_not_reached(wait, target, pod))
    ]


def _why_not_deleted(target: Target, live: JsonObject, steps: StartedSteps) -> str | None:
    named = _named(target, live)
    return None if is_replacement(steps, named, live) else f"{named.described} still exists"


def _why_not_reached(wait: Wait, target: Target, live: JsonObject) -> str | None:
    name = _named(target, live).described
    if wait.condition is None:
        progress = rollout_progress(target.kind, live)
        return None if progress.state == "done" else f"{name}: {progress.message}"
    if wait.json_path:  # The requester may not be permitted to read the actual value.
        is_met = has_value(live, wait.json_path, wait.value)
        return None if is_met else f"{name} does not have {wait.condition}"
    type_, _, wanted = wait.condition.partition("=")
    status = part(live, "status")
    conditions = (c for c in listed(status, "conditions") if _is_word(c.get("type"), type_))
    if (condition := next(conditions, None)) is None:
        return f"{name} has no condition {type_}"
    # Like kubectl, ignore a condition that is known to be about an earlier spec.
    generation = number(live["metadata"], "generation")
    observed = number(status, "observedGeneration", generation)
    if number(condition, "observedGeneration", observed) < generation:
        return f"the controller of {name} has not observed its latest change"
    if _is_word(condition.get("status"), wanted):
        return None
    return f"{name} has the condition {type_}={clip(str(condition.get('status')), 32)}"


def _is_word(value: object, word: str) -> bool:
    return str(value).lower() == word.lower()


def _named(target: Target, live: JsonObject) -> Target:
    return target.model_copy(update={"name": live["metadata"]["name"]})


def is_replacement(steps: StartedSteps, target: Target, live: JsonObject) -> bool:
    """Whether a target has a deleted object's name, or is a new pod of a workload that lost pods.

    The latest step on an object decides: what a request deletes and creates again replaces nothing.
    """
    if is_leaving(live):
        return False
    workload = pods.workload_of(live) if target.kind == "Pod" else None
    for step, started in reversed(steps):
        if step.described == target.described:
            return step.is_deletion and step.target.uid != live["metadata"]["uid"]
        if workload is not None and _removes_pods_of(step, workload):
            if is_created_since(live, started) and not scales_down(step):
                return True
            if workload_of(step) is not None:  # It has removed earlier replacements as well.
                return False
    return False


def _removes_pods_of(step: PlanStep, workload: Workload) -> bool:
    if step.workload:
        return step.workload == workload.described
    if not (step.pods or step.operation.empties_node):
        return False
    if (target := workload_of(step)) is not None:
        return target == workload
    return workload.kind in POD_CONTROLLERS  # A drain evicts whatever is on the node by then.
