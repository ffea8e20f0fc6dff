"""Whether the objects of a wait are in the state that it waits for."""

from collections.abc import AsyncIterator, Sequence
from dataclasses import replace
from datetime import datetime

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import is_leaving, name_of, owner_of
from countersign.cluster.objects import listed, number, part
from countersign.cluster.pods import Pod
from countersign.errors import AbsentError, ForbiddenError
from countersign.evidence.pods.changed_workloads import scales_down
from countersign.evidence.pods.pod_state import is_created_since
from countersign.operations.impact.affected_workloads import workload_of
from countersign.operations.model.affected_pods import POD_CONTROLLERS
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import Target
from countersign.operations.model.wait import Wait, awaited
from countersign.operations.objects.json_path import has_value
from countersign.operations.objects.rollout_status import rollout_progress
from countersign.schema.object_key import ObjectKey

_READINESS = ("ready=true", "available=true", "containersready=true")
_READY_PODS = (".status.readyReplicas", ".status.availableReplicas", ".status.numberReady")
StartedSteps = Sequence[tuple[PlanStep, datetime]]
"""The steps that have run so far, in order, each with its start."""


async def why_waiting(api: Api, wait: Wait, steps: StartedSteps) -> str | None:
    """Return what a wait is still waiting for, as a clause; None if its condition holds.

    Raises ``ApiError``.
    """
    for target in wait.targets:
        if reason := await _why_waiting_for(api, wait, target, steps):
            return reason
    return None


async def _why_waiting_for(api: Api, wait: Wait, target: Target, steps: StartedSteps) -> str | None:
    """Return why one target of a wait is not in the awaited state; None if it is."""
    has_match = False
    async for live in matching(api, target):
        if wait.until == "exists":  # As for kubectl, it does until its finalizers are gone.
            return None
        if _is_ignored(wait, target, live):
            continue
        has_match = True
        if wait.until == "deleted":
            reason = _why_not_deleted(target, live, steps)
        else:
            reason = _why_not_reached(wait, target, live)
        if reason:
            return reason
    if wait.until == "exists":
        return f"{awaited(target)} does not exist"
    return None if has_match or wait.until == "deleted" else f"nothing matches {awaited(target)}"


async def awaited_workloads(api: Api, wait: Wait) -> set[ObjectKey | None]:
    """Return the workloads whose readiness a wait is for. None stands for anything else."""
    is_readiness = (wait.condition or "").lower() in _READINESS or wait.json_path in _READY_PODS
    if wait.until != "rolledOut" and not is_readiness:
        return {None}
    workloads: set[ObjectKey | None] = set()
    for target in wait.targets:
        workloads |= {_workload(target, live) async for live in matching(api, target)} or {None}
    return workloads


def _workload(target: Target, live: JsonObject) -> ObjectKey | None:
    """Return an object as a workload, or for a pod, the workload that owns it."""
    namespace, name = name_of(live)
    return owner_of(live) if target.kind == "Pod" else ObjectKey(namespace, target.kind, name)


async def matching(api: Api, target: Target) -> AsyncIterator[JsonObject]:
    """Yield the objects that a target names or selects now. Raises ``ApiError``."""
    resource = await api.resource(target.kind, target.api_version)
    path, fields = ObjectPath(resource.api_version, resource.plural, target.namespace), ""
    if target.selector is None:
        try:
            named = await api.get(replace(path, name=target.name or ""))
        except AbsentError:
            return
        except ForbiddenError:
            pass
        else:
            yield named
            return
        # Every built-in role can list pods and Services, but not get them.
        fields = f"metadata.name={target.name}"
    async for live in api.select(path, labels=target.selector or "", fields=fields):
        yield live


def _is_ignored(wait: Wait, target: Target, live: JsonObject) -> bool:
    """Whether a wait skips an object, because it is being deleted or is a pod that has ended.

    It does not if it waits for exactly that, or names the pod.
    """
    if is_leaving(live):
        return wait.until != "deleted"
    if target.kind != "Pod" or target.selector is None or wait.value in ("Succeeded", "Failed"):
        return False
    is_reached = bool(wait.condition) and not _why_not_reached(wait, target, live)
    return not is_reached and Pod.of(live).has_ended


def _why_not_deleted(target: Target, live: JsonObject, steps: StartedSteps) -> str | None:
    """Return that an object still exists; None if it only replaces one that a step deleted."""
    named = target.model_copy(update={"name": live["metadata"]["name"]})
    return None if is_replacement(steps, named, live) else f"{awaited(target)} still exists"


def _why_not_reached(wait: Wait, target: Target, live: JsonObject) -> str | None:
    """Return why an object is not in the awaited state; None if it is.

    The message has only what the requester wrote, who may be unable to read the object.
    """
    if wait.condition is None:
        is_done = rollout_progress(target.kind, live).state == "done"
        return None if is_done else f"{awaited(target)} is not rolled out"
    if wait.json_path:
        is_met = has_value(live, wait.json_path, wait.value)
    else:
        is_met = _has_condition(live, *wait.condition.split("=", 1))
    return None if is_met else f"{awaited(target)} does not have {wait.condition}"


def _has_condition(live: JsonObject, type_: str, wanted: str) -> bool:
    """Whether an object has a condition with this status, for its present generation."""
    status = part(live, "status")
    conditions = (c for c in listed(status, "conditions") if _is_word(c.get("type"), type_))
    condition = next(conditions, {})
    # Like kubectl, ignore a condition that is known to be about an earlier spec.
    generation = number(live["metadata"], "generation")
    observed = number(status, "observedGeneration", generation)
    is_current = number(condition, "observedGeneration", observed) >= generation
    return bool(condition) and is_current and _is_word(condition.get("status"), wanted)


def _is_word(value: object, word: str) -> bool:
    """Whether a value is this word, in any case."""
    return str(value).lower() == word.lower()


def is_replacement(steps: StartedSteps, target: Target, live: JsonObject) -> bool:
    """Whether a target has a deleted object's name, or is a new pod of a workload that lost pods.

    The latest step on an object decides: what a request deletes and creates again replaces nothing.
    """
    if is_leaving(live):
        return False
    workload = owner_of(live) if target.kind == "Pod" else None
    for step, started in reversed(steps):
        if step.key == target.key:
            return step.is_deletion and step.target.uid != live["metadata"]["uid"]
        if workload is not None and _removes_pods_of(step, workload):
            if is_created_since(Pod.of(live), started) and not scales_down(step):
                return True
            if workload_of(step) is not None:  # It has removed earlier replacements as well.
                return False
    return False


def _removes_pods_of(step: PlanStep, workload: ObjectKey) -> bool:
    """Whether a step can make pods of a workload leave, by a deletion, a rollout or a drain."""
    if step.workload:
        return step.workload == workload
    if not (step.pods or step.operation.empties_node):
        return False
    if (target := workload_of(step)) is not None:
        return target == workload
    return workload.kind in POD_CONTROLLERS  # A drain evicts whatever is on the node by then.
