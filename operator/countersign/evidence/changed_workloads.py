"""The workloads that are observed after a plan has been executed."""

from __future__ import annotations

from collections.abc import Iterator

from countersign.cluster.pods import Workload
from countersign.operations.bases.delete_operation import PodOperation
from countersign.operations.bases.dry_run_operation import DryRunOperation
from countersign.operations.bases.patch_operation import PatchOperation
from countersign.operations.bases.pod_template import WORKLOADS
from countersign.operations.model.plan import Plan, PlanStep


def workloads_of(plan: Plan) -> tuple[Workload, ...]:
    """The workloads whose pods a plan changes."""
    return tuple(dict.fromkeys(_workloads(plan)))


def _workloads(plan: Plan) -> Iterator[Workload]:
    for step in plan.steps:
        target = step.target
        changes_spec = any(not each.field.startswith("metadata.") for each in step.changes)
        is_workload = target.kind in WORKLOADS and target.api_version == "apps/v1"
        if is_workload and changes_spec and writes(step) and step.operation.type != "PauseRollout":
            yield Workload(target.namespace or "", target.kind, target.name)
    if any(isinstance(each.operation, PodOperation) for each in plan.steps) and plan.blast_radius:
        for each in plan.blast_radius.affected:
            kind, _, key = each.name.partition(" ")
            namespace, _, name = key.partition("/")
            if kind in WORKLOADS:
                yield Workload(namespace, kind, name)


def writes(step: PlanStep) -> bool:
    return isinstance(step.operation, (PatchOperation, DryRunOperation))
