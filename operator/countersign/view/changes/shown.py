"""Gives summaries and titles the changes that the operator has prepared for people.

The steps that this returns are only for display. See ``ShownChanges``.
"""

from collections.abc import Sequence

from countersign.operations.impact.dangerous_changes import dangers_of_step
from countersign.operations.model.change import Change
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.first_format import NEW_OBJECT
from countersign.operations.model.images import repository_of, split_image
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import Danger, PlanStep
from countersign.operations.model.risk import Risk
from countersign.operations.model.shown_changes import (
    Again,
    ShownChanges,
    is_in_lists,
    names_config_map,
)
from countersign.operations.model.version_marks import without_version_marks


def shown_plan(plan: Plan) -> Plan:
    if not any(step.shown or step.ends_temporary_hook for step in plan.steps):
        return plan
    steps = [_with_each_reference_once(shown_step(step), plan) for step in plan.steps]
    for index, step in enumerate(steps):
        # These deletions are a part of running a hook.
        if makes_way(plan.steps, index) == "Run" or step.ends_temporary_hook:
            steps[index] = step.model_copy(update={"changes": (), "all_changes": ()})
    return plan.model_copy(update={"steps": tuple(steps)})


def again(step: PlanStep) -> Again | None:
    """Return how a step repeats an object that it is compared with; None if it does not."""
    return step.shown.again if step.shown else None


def makes_way(steps: Sequence[PlanStep], index: int) -> Again | None:
    """For the deletion of an object that a later step is compared with, return its ``again``."""
    later = (
        step for step in steps[index + 1 :] if step.target.identity == steps[index].target.identity
    )
    return next(map(again, later), None) if steps[index].is_deletion else None


def _with_each_reference_once(step: PlanStep, plan: Plan) -> PlanStep:
    """Each variable of a workload can name a generated ConfigMap, which is still one change."""
    changes = {c.after if _follows(c, plan) else c.path: c for c in step.in_full}
    return step.model_copy(update={"all_changes": tuple(changes.values())})


def _follows(change: Change, plan: Plan) -> bool:
    """Whether a change moves a reference to a generated ConfigMap of the plan."""
    return names_config_map(change) and any(
        (step.shown.replaces, step.target.name) == (change.before, change.after)
        for step in plan.steps
        if step.shown and step.shown.replaces
    )


def shown_step(step: PlanStep) -> PlanStep:
    """Return the step with its ``shown`` changes. What replaces an object becomes an edit."""
    if (shown := step.shown) is None:
        return step
    update: dict[str, object] = {}
    if shown.lists:
        others = (
            change for change in step.in_full if not is_in_lists(change.path, shown.list_paths)
        )
        changes = [*others, *shown.changes]
        update["dangers"] = tuple(_on_a_real_change(each, shown) for each in step.dangers or ())
    else:
        values = {change.path: change.after for change in step.in_full}
        named = (c.with_after(c.after or values.get(c.path)) for c in shown.changes)
        changes = [c for c in named if (c.before, c.after) != (None, None)]
        fields = {change.path for change in shown.changes}
        if shown.like:
            update["dangers"] = tuple(each for each in step.dangers or () if each.path in fields)
        else:
            update["target"] = step.target.model_copy(update={"uid": shown.replaces_uid})
        if shown.again:
            update["dangers"] = dangers = _unfolded_dangers(step, changes)
            # The creation stays a change even if nothing differs.
            kept = {FieldPath.parse(NEW_OBJECT), *(danger.path for danger in dangers)} - fields
            changes += (change for change in step.in_full if change.path in kept)
    return step.model_copy(update=update | {"changes": tuple(changes), "all_changes": ()})


def _unfolded_dangers(step: PlanStep, changes: Sequence[Change]) -> tuple[Danger, ...]:
    """Return the dangers that the predecessor lacks, and the critical ones.

    All of them are new to a program from another repository.
    """
    images = (change for change in changes if change.is_image)
    is_other = any(repository_of(c.before or "") != repository_of(c.after or "") for c in images)
    return tuple(
        danger.stored
        for danger in dangers_of_step(step)
        if is_other
        or danger.rule.at_least is Risk.CRITICAL
        or any(danger.path.overlaps(change.path) for change in changes)
    )


def repeated_with(step: PlanStep) -> Sequence[str] | None:
    """For a hook that only repeats its last run, return its new image tags; None for any other."""
    if again(step) != "Run" or step.dangers:
        return None
    changes = [c for c in without_version_marks(step.in_full) if c.field != NEW_OBJECT]
    tags = [_new_tag(change) for change in changes]
    return list(dict.fromkeys(tags)) if all(tags) else None


def _new_tag(change: Change) -> str:
    """Return the new version of a container's image, if its repository stays; otherwise empty."""
    (old, _), (new, version) = split_image(change.before or ""), split_image(change.after or "")
    return version if change.is_image and change.path.container and old == new else ""


def _on_a_real_change(danger: Danger, shown: ShownChanges) -> Danger:
    """Move a danger from an entry that has only shifted to the closest change of its list."""
    keys = danger.path
    lists = [path for path in shown.list_paths if is_in_lists(keys, [path])]

    def closeness(change: Change) -> tuple[bool, bool, bool]:
        return change.path == keys, change.path[-2:] == keys[-2:], change.path[-1] != "order"

    changes = (change for change in shown.changes if is_in_lists(change.path, lists))
    return danger.model_copy(update={"field": max(changes, key=closeness, default=danger).field})


def name_in_title(step: PlanStep) -> str:
    """Return the name of a step's target, without the suffix of a generated ConfigMap."""
    is_generated = step.shown is not None and step.shown.replaces
    return step.target.name.rpartition("-")[0] if is_generated else step.target.name


def only_follows_config_maps(step: PlanStep, plan: Plan) -> bool:
    """Whether a step does nothing but point a workload to the plan's generated ConfigMaps."""
    changes = without_version_marks(step.in_full)
    return bool(changes) and all(_follows(change, plan) for change in changes)
