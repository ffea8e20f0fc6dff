"""Whether an object replaces one that a request has removed. A wait ignores such objects."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from countersign.cluster import pods
from countersign.cluster.interface import JsonObject
from countersign.evidence.changed_workloads import is_created_since, scales_down, workload_of
from countersign.operations.model.affected_pods import POD_CONTROLLERS
from countersign.operations.model.plan import PlanStep
from countersign.operations.model.target import Target

StartedSteps = Sequence[tuple[PlanStep, datetime]]
"""The steps that have run so far, in order, each with its start."""


def is_replacement(steps: StartedSteps, target: Target, live: JsonObject) -> bool:
    """Whether a target has a deleted object's name, or is a new pod of a workload that lost pods.

    The latest step on an object decides: what a request deletes and creates again replaces nothing.
    """
    if pods.is_leaving(live):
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


def _removes_pods_of(step: PlanStep, workload: pods.Workload) -> bool:
    if step.workload:
        return step.workload == workload.described
    if not (step.pods or step.operation.empties_node):
        return False
    if (target := workload_of(step)) is not None:
        return target == workload
    return workload.kind in POD_CONTROLLERS  # A drain, for example, names no workloads.
