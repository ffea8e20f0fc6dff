"""Gives summaries and titles the changes that the operator has prepared for people.

The steps that this returns are only for display. See ``ShownChanges``.
"""

from __future__ import annotations

from countersign.operations.model.change import Change, keys_of
from countersign.operations.model.plan import Danger, Plan, PlanStep
from countersign.operations.model.shown_changes import ShownChanges, is_in_lists, names_config_map
from countersign.operations.model.version_marks import without_version_marks


def shown_plan(plan: Plan) -> Plan:
    if not any(step.shown for step in plan.steps):
        return plan
    steps = (_with_each_reference_once(shown_step(step), plan) for step in plan.steps)
    return plan.model_copy(update={"steps": tuple(steps)})


def _with_each_reference_once(step: PlanStep, plan: Plan) -> PlanStep:
    """Each variable of a workload can name a generated ConfigMap, which is still one change."""
    changes = {c.after if _follows(c, plan) else (c.field,): c for c in step.in_full}
    return step.model_copy(update={"all_changes": tuple(changes.values())})


def _follows(change: Change, plan: Plan) -> bool:
    """Whether a change moves a reference to a generated ConfigMap of the plan."""
    return names_config_map(change) and any(
        (step.shown.replaces, step.target.name) == (change.before, change.after)
        for step in plan.steps
        if step.shown and step.shown.replaces
    )


def shown_step(step: PlanStep) -> PlanStep:
    """Return the step with its ``shown`` changes. A generated ConfigMap becomes an edit."""
    if (shown := step.shown) is None:
        return step
    update: dict[str, object] = {}
    if shown.lists:
        others = (change for change in step.in_full if not is_in_lists(change.field, shown.lists))
        changes = [*others, *shown.changes]
        update["dangers"] = tuple(_on_a_real_change(each, shown) for each in step.dangers or ())
    else:
        values = {change.field: change.after for change in step.in_full}
        named = (c.with_after(c.after or values.get(c.field)) for c in shown.changes)
        changes = [change for change in named if change.before or change.after is not None]
        fields = {change.field for change in shown.changes}
        if shown.like:
            update["dangers"] = tuple(each for each in step.dangers or () if each.field in fields)
        else:
            update["target"] = step.target.model_copy(update={"uid": shown.replaces_uid})
    return step.model_copy(update=update | {"changes": tuple(changes), "all_changes": ()})


def _on_a_real_change(danger: Danger, shown: ShownChanges) -> Danger:
    """Move a danger from an entry that has only shifted to the closest change of its list."""
    lists = [path for path in shown.lists if is_in_lists(danger.field, [path])]
    keys = keys_of(danger.field)

    def closeness(field: str) -> tuple[bool, bool, bool]:
        own = keys_of(field)
        return own == keys, own[-2:] == keys[-2:], own[-1] != "order"

    fields = (change.field for change in shown.changes if is_in_lists(change.field, lists))
    return danger.model_copy(update={"field": max(fields, key=closeness, default=danger.field)})


def name_in_title(step: PlanStep) -> str:
    """Return the name of a step's target, without the suffix of a generated ConfigMap."""
    is_generated = step.shown is not None and step.shown.replaces
    return step.target.name.rpartition("-")[0] if is_generated else step.target.name


def only_follows_config_maps(step: PlanStep, plan: Plan) -> bool:
    """Whether a step does nothing but point a workload to the plan's generated ConfigMaps."""
    changes = without_version_marks(step.in_full)
    return bool(changes) and all(_follows(change, plan) for change in changes)
