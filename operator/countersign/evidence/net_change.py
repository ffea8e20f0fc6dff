"""The net change of several steps: each field's value before the first and after the last one."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from countersign.operations.bases.delete_operation import DeleteOperation
from countersign.operations.bases.dry_run_operation import DryRunOperation
from countersign.operations.bases.patch_operation import PatchOperation
from countersign.operations.delete_resource import DeleteResource
from countersign.operations.model.change import Change, keys_of
from countersign.operations.model.first_format import MORE_CHANGES
from countersign.operations.model.operation import Polled
from countersign.operations.model.plan import Plan, PlanStep
from countersign.operations.scale import Scale


def net_steps(plan: Plan, applied: Collection[int]) -> dict[int, PlanStep]:
    """The applied steps by index, each with the changes that no later one replaces."""
    steps = {index: plan.steps[index] for index in sorted(applied)}
    ordered = list(steps.values())
    return {
        index: _net(step, ordered[:position], ordered[position + 1 :])
        for position, (index, step) in enumerate(steps.items())
    }


def watched_steps(plan: Plan, applied: Collection[int]) -> dict[int, PlanStep]:
    """Those of ``net_steps`` whose targets show whether they last."""
    return {index: step for index, step in net_steps(plan, applied).items() if _is_watched(step)}


def writes(step: PlanStep) -> bool:
    return isinstance(step.operation, PatchOperation | DryRunOperation)


def _net(step: PlanStep, earlier: Sequence[PlanStep], later: Sequence[PlanStep]) -> PlanStep:
    overriding = [other for other in later if other.changes and _reaches(other, step)]
    preceding = [other for other in earlier if other.target.key == step.target.key]
    if not overriding and not preceding:
        return step
    replaced = [change for other in overriding for change in other.in_full]
    if any(isinstance(other.operation, DeleteOperation) for other in (step, *overriding)):
        kept = () if overriding else step.in_full
    elif any(change.field == MORE_CHANGES for change in replaced):
        kept = ()
    else:
        first = {keys_of(c.field): c.before for s in reversed(preceding) for c in s.in_full}
        paths = {keys_of(change.field) for change in replaced}
        parents = {parent for path in paths for parent in _prefixes(path)}
        kept = tuple(
            _from(first.get(path, change.before), change)
            for change, path in ((change, keys_of(change.field)) for change in step.in_full)
            if path not in parents and paths.isdisjoint(_prefixes(path))
        )
    return step.model_copy(update={"changes": kept, "all_changes": ()})


def _prefixes(path: tuple[str, ...]) -> list[tuple[str, ...]]:
    return [path[:length] for length in range(1, len(path) + 1)]


def _from(before: str | None, change: Change) -> Change:
    return change if before == change.before else change.model_copy(update={"before": before})


def _reaches(later: PlanStep, step: PlanStep) -> bool:
    """Whether a later step changes the target of a step, or deletes it with its namespace."""
    if later.target.kind == "Namespace" and later.target.name == step.target.namespace:
        return isinstance(later.operation, DeleteOperation)
    is_change = writes(later) or isinstance(later.operation, DeleteOperation)
    return is_change and later.target.key == step.target.key


def _is_watched(step: PlanStep) -> bool:
    operation = step.operation
    # A custom kind is scaled through its subresource, and can keep its replicas in any field.
    is_custom_scale = (
        isinstance(operation, Scale) and operation.one.group_kind not in operation.kinds
    )
    has_fields = writes(step) and not isinstance(operation, Polled) and not is_custom_scale
    return bool(step.changes) and (has_fields or isinstance(operation, DeleteResource))
