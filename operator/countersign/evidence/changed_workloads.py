"""The workloads and targets that are observed after a plan has been executed."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from countersign.cluster.pods import Workload
from countersign.operations.bases.delete_operation import PodOperation
from countersign.operations.bases.dry_run_operation import DryRunOperation
from countersign.operations.bases.patch_operation import PatchOperation
from countersign.operations.bases.pod_template import WORKLOADS
from countersign.operations.delete_resource import DeleteResource
from countersign.operations.model.operation import Polled
from countersign.operations.model.plan import Plan, PlanStep
from countersign.operations.scale import Scale


def workloads_of(plan: Plan) -> tuple[Workload, ...]:
    """The workloads whose pods a plan changes."""
    return tuple(dict.fromkeys(workload for _, workload in _workloads(plan)))


def steps_on(plan: Plan, workload: Workload) -> list[int]:
    """The indexes of the steps that change the pods of a workload."""
    return [index for index, changed in _workloads(plan) if changed == workload]


def _workloads(plan: Plan) -> Iterator[tuple[int, Workload]]:
    for index, step in enumerate(plan.steps):
        target = step.target
        changes_spec = any(not change.field.startswith("metadata.") for change in step.changes)
        is_workload = target.kind in WORKLOADS and target.api_version == "apps/v1"
        if is_workload and changes_spec and writes(step) and step.operation.type != "PauseRollout":
            yield index, Workload(target.namespace or "", target.kind, target.name)
        if isinstance(step.operation, PodOperation) and plan.blast_radius:
            for affected in plan.blast_radius.affected:
                kind, _, key = affected.name.partition(" ")
                namespace, _, name = key.partition("/")
                if kind in WORKLOADS:
                    yield index, Workload(namespace, kind, name)


def watched_steps(plan: Plan, applied: Collection[int]) -> dict[int, PlanStep]:
    """The applied steps whose targets show whether they last, with the changes that should."""
    steps = enumerate(plan.lasting_steps)
    return {index: step for index, step in steps if index in applied and _can_be_watched(step)}


def _can_be_watched(step: PlanStep) -> bool:
    operation = step.operation
    # A custom kind is scaled through its subresource, and can keep its replicas in any field.
    is_custom_scale = (
        isinstance(operation, Scale) and operation.one.group_kind not in operation.kinds
    )
    has_fields = writes(step) and not isinstance(operation, Polled) and not is_custom_scale
    return bool(step.changes) and (has_fields or isinstance(operation, DeleteResource))


def writes(step: PlanStep) -> bool:
    return isinstance(step.operation, (PatchOperation, DryRunOperation))
