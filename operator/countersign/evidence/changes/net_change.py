"""The net change of several steps: each field's value before the first and after the last one."""

from collections.abc import Collection, Iterable, Iterator, Sequence

from countersign.operations.model.change import Change
from countersign.operations.model.field_path import FieldPath, Keys
from countersign.operations.model.first_format import MORE_CHANGES
from countersign.operations.model.operation import Polled
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep


def net_steps(plan: Plan, applied: Collection[int]) -> dict[int, PlanStep]:
    """Return the applied steps by index, each with only the changes that no later step replaces.

    A step has its ``owner_step`` only if that is applied too.
    """
    steps = {index: plan.steps[index] for index in sorted(applied)}
    for index, step in steps.items():
        if step.owner_step is not None and step.owner_step not in applied:
            steps[index] = step.model_copy(update={"owner_step": None})
    ordered = list(steps.values())
    return {
        index: _net(step, ordered[:position], ordered[position + 1 :])
        for position, (index, step) in enumerate(steps.items())
    }


def watched_steps(plan: Plan, applied: Collection[int]) -> dict[int, PlanStep]:
    """Return those of ``net_steps`` whose targets can show whether the change has lasted."""
    return {index: step for index, step in net_steps(plan, applied).items() if _is_watched(step)}


def _net(step: PlanStep, earlier: Sequence[PlanStep], later: Sequence[PlanStep]) -> PlanStep:
    """Return a step without the changes that later steps replace, and with the first old values."""
    overriding = [other for other in later if other.changes and _reaches(other, step)]
    preceding = [other for other in earlier if other.target.identity == step.target.identity]
    if not overriding and not preceding:
        return step
    replaced = [*other.in_full for other in overriding]
    kept: tuple[Change, ...]
    if any(is_terminating(step, other) for other in preceding):
        kept = ()  # Its target is meant to go, which the verification of the deletion shows.
    elif any(other.is_deletion for other in (step, *overriding)):
        kept = () if overriding else step.in_full
    elif any(change.field == MORE_CHANGES for change in replaced):
        kept = ()  # The plan does not list all fields that the later steps change.
    else:
        kept = _from_first_values(_not_replaced(step.in_full, replaced), preceding)
    return step.model_copy(update={"changes": kept, "all_changes": ()})


def _not_replaced(changes: Sequence[Change], later: Sequence[Change]) -> Iterator[Change]:
    """Yield the changes whose fields neither contain a later change nor are part of one."""
    paths = {change.path for change in later}
    parents = {*_prefixes(path) for path in paths}
    for change in changes:
        if change.path not in parents and paths.isdisjoint(_prefixes(change.path)):
            yield change


def _from_first_values(
    changes: Iterable[Change], earlier: Sequence[PlanStep]
) -> tuple[Change, ...]:
    """Return the changes with the old values from before the first step that changed the field."""
    first = {c.path: c.before for step in reversed(earlier) for c in step.in_full}
    return tuple(_from(first.get(c.path, c.before), c) for c in changes)


def _prefixes(path: FieldPath) -> list[Keys]:
    """Return a field path and all its parents."""
    return [path[:length] for length in range(1, len(path) + 1)]


def _from(before: str | None, change: Change) -> Change:
    """Return a change with another old value."""
    return change if before == change.before else change.model_copy(update={"before": before})


def _reaches(later: PlanStep, step: PlanStep) -> bool:
    """Whether a later step changes the target of a step, or deletes it with its namespace."""
    if later.target.kind == "Namespace" and later.target.name == step.target.namespace:
        return later.is_deletion
    is_change = later.operation.writes_fields or later.is_deletion
    return (
        is_change
        and later.target.identity == step.target.identity
        and not is_terminating(later, step)
    )


def is_terminating(step: PlanStep, earlier: PlanStep) -> bool:
    """Whether a step changes the very object that an earlier one has deleted."""
    is_same = (step.target.identity, step.target.uid) == (
        earlier.target.identity,
        earlier.target.uid,
    )
    return earlier.is_deletion and is_same and step.operation.writes_fields


def _is_watched(step: PlanStep) -> bool:
    """Whether reading a step's target can show that its change is still in place."""
    operation = step.operation
    if operation.is_deletion:
        return bool(step.changes) and operation.leaves_a_change
    has_fields = operation.writes_fields and not operation.writes_subresource
    return step.stays_applied and has_fields and not isinstance(operation, Polled)
