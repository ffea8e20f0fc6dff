"""How the reverse of a step depends on the other steps of its plan. Steps are named by index."""

from collections.abc import Collection, Iterable, Mapping

from countersign.operations.model.change import Change, sets
from countersign.operations.model.field_path import Keys
from countersign.operations.model.first_format import MORE_CHANGES
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import FUTURE_UID, ObjectReference
from countersign.schema.object_key import ObjectKey

_WITH_KIND = ("backendrefs", "issuerref", "parentrefs", "roleref", "subjects", "targetref")
"""The endings of fields that name both the kind and the name of another object."""


def is_created(step: PlanStep) -> bool:
    """Whether the request creates the step's target, so that its reverse is a deletion."""
    return step.target.uid in (None, FUTURE_UID)


def blocking_steps(plan: Plan, index: int) -> list[int]:
    """The later steps after which a step cannot be reversed anymore."""
    step = plan.steps[index]
    changes_data = any(change.path.is_within("data|binaryData") for change in step.in_full)

    def blocks(later: PlanStep) -> bool:
        may_freeze = (
            changes_data and later.target.identity == step.target.identity and not is_created(step)
        )
        return _deletes(later, step) or (may_freeze and sets(later.in_full, "immutable", "true"))

    return [at for at, later in enumerate(plan.steps) if at > index and blocks(later)]


def referring_steps(plan: Plan, index: int, among: Iterable[int]) -> list[int]:
    """The steps whose changes refer to the target of a step, and so need what it has written."""
    step, steps = plan.steps[index], plan.steps
    return [
        at
        for at in among
        if steps[at].target.identity != step.target.identity and _refers(steps[at], step)
    ]


def reversible(plan: Plan, applied: Collection[int], failed: Collection[int] = ()) -> list[int]:
    """Those of the applied steps that may be reversed, last step first.

    A step stays if it has no reverse, or if one that stays needs it. So do those in ``failed``.
    """
    candidates = _with_reverse(plan, applied)
    staying = {*applied} - candidates | {*failed}
    staying -= {index for index in staying if _is_deleted(plan, index, applied)}
    return sorted(candidates - with_needed(plan, candidates, staying), reverse=True)


def with_needed(plan: Plan, among: Collection[int], staying: Iterable[int]) -> set[int]:
    """Return the steps that stay, and those ``among`` the others that they need."""
    needed = kept = set(staying)
    while needed := {index for index in {*among} - kept if referring_steps(plan, index, needed)}:
        kept = kept | needed
    return kept


def needed_steps(plan: Plan, applied: Collection[int], failed: Collection[int] = ()) -> list[int]:
    """The steps that stay only because another one that stays needs them."""
    return sorted(_with_reverse(plan, applied) - {*failed, *reversible(plan, applied, failed)})


def restarts(
    plan: Plan, applied: Collection[int], restored: Collection[int]
) -> dict[int, Operation]:
    """One restart for each workload whose pods have started with values that are ``restored``."""
    by_workload: dict[ObjectKey, int] = {}
    for index in sorted(applied):
        step = plan.steps[index]
        if not {*restored}.isdisjoint(step.restart_after or ()):
            by_workload.setdefault(step.workload or step.key, index)
    return {index: plan.steps[index].restart for index in by_workload.values()}


def _with_reverse(plan: Plan, applied: Collection[int]) -> set[int]:
    return {
        index
        for index in applied
        if plan.steps[index].undo and {*applied}.isdisjoint(blocking_steps(plan, index))
    }


def _is_deleted(plan: Plan, index: int, applied: Collection[int]) -> bool:
    return any(at > index and _deletes(plan.steps[at], plan.steps[index]) for at in applied)


def _deletes(later: PlanStep, step: PlanStep) -> bool:
    if not later.changes or later.operation.type not in ("DeleteResource", "DeletePod", "EvictPod"):
        return False
    is_namespace = (later.target.kind, later.target.name) == ("Namespace", step.target.namespace)
    return is_namespace or later.target.identity == step.target.identity


def _refers(other: PlanStep, step: PlanStep) -> bool:
    target = step.target
    if target.kind == "Namespace":
        return is_created(step) and other.target.namespace == target.name
    if target.namespace and other.target.namespace not in (None, target.namespace):
        return False
    values = _possible_references(other.in_full, target)
    keys = {values[path] for path in values if _is_key_of(target, path)}
    return (
        any(change.field == MORE_CHANGES for change in other.in_full[-1:])
        or names_object(other.in_full, target)
        or (bool(keys) and any(c.path[-1] in keys for c in step.in_full if _adds_key(c)))
    )


def names_object(changes: Iterable[Change], target: ObjectReference) -> bool:
    """Whether the new value of any field refers to an object by its name."""
    values = _possible_references(changes, target)
    return any(_names(target, path, values) for path in values)


def _possible_references(
    changes: Iterable[Change], target: ObjectReference
) -> dict[Keys, str | None]:
    """Return the new values that can be part of a reference; a plan can have thousands more."""
    return {
        change.path: change.after
        for change in changes
        if change.after == target.name or change.path.matches("**.*.kind|key")
    }


def _adds_key(change: Change) -> bool:
    return change.before is None and change.path.is_within("data")


def _is_key_of(target: ObjectReference, path: Keys) -> bool:
    return path[-1:] == ("key",) and target.kind.lower() in "".join(path[-2:-1]).lower()


def _names(target: ObjectReference, path: Keys, values: Mapping[Keys, str | None]) -> bool:
    """Whether a field refers to an object, as ``configMapRef.name`` or ``secretName`` does."""
    if values[path] != target.name:  # The name of a list's element is part of the path.
        return path[-2:] == (target.name, "kind") and values[path] == target.kind
    fields = ["", *(key.lower() for key in path if key != target.name and not key.isdecimal())]
    field = fields[-2] if fields[-1] in ("name", "claimname") else fields[-1]
    if field.endswith(_WITH_KIND):
        return values.get((*path[:-1], "kind"), target.kind) == target.kind
    return target.kind.lower() in field
