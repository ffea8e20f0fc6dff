"""Plans the rollback of a step when the time comes.

Approvers approve the step's undo operation. Its changes are determined when the rollback starts,
and it runs only if they restore what the request has changed, and nothing else.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable

from countersign.cluster.interface import FIELD_MANAGER, Api, JsonObject
from countersign.cluster.objects import listed, part
from countersign.errors import ApiError, StaleError
from countersign.evidence.drift import drift
from countersign.operations.bases.stamp import is_stamped
from countersign.operations.impact.data_loss import with_data_loss
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.outcome import StepContext
from countersign.operations.model.plan import Plan, PlanStep
from countersign.operations.model.risk import Risk
from countersign.operations.objects.differences import EMPTIED
from countersign.operations.patch import Patch
from countersign.operations.reverse.json_patch import changed_since


async def plan_rollback(
    api: Api, undo: Operation, plan: Plan, index: int, left: Collection[int], context: StepContext
) -> PlanStep | None:
    """The step that rolls back the one with this index; None if nothing is left to restore.

    ``left`` are later steps that the rollback did not have to, or could not, restore. ``context``
    is that of the step. Raises ``StaleError`` if the rollback would overwrite a later change, and
    what ``Operation.plan`` raises.
    """
    step, is_deletion = plan.steps[index], "delete" in undo.verbs
    try:
        draft = await undo.plan(api)
    except ApiError as error:
        if error.not_found and is_deletion:
            return None
        raise
    live = draft.live or {}
    if step.target.uid is not None:
        step.planned.check_same_object(live)
    if not draft.changes:
        return None
    if is_deletion:
        is_own = step.target.uid is not None or is_stamped(live, context)
        changed = _set_by_others(live) if is_own else "metadata.uid"
    else:
        changed = _changed_since(plan, index, left, undo, draft)
    if changed is not None:
        raise StaleError(changed_since(changed, step.described))
    # Only a plan of critical risk can have announced that its rollback deletes claims.
    deletes = () if is_deletion else with_data_loss(undo, draft).deletes
    if deletes and step.risk is not Risk.CRITICAL:
        raise StaleError(f"It would now also delete {deletes[0]}.")
    return PlanStep.of(undo, draft)


async def plan_restart(api: Api, restart: Operation) -> PlanStep | None:
    """The restart after the rollback of a ConfigMap; None if the workload has no pods."""
    draft = await restart.plan(api)
    return None if part(draft.live, "spec").get("replicas") == 0 else PlanStep.of(restart, draft)


def _changed_since(
    plan: Plan, index: int, left: Collection[int], undo: Operation, draft: Draft
) -> str | None:
    """A field that the undo would overwrite although its value is not from this request.

    If a field of a step that is ``left`` has the value of this step again, another client has
    chosen that value.
    """
    step = plan.steps[index]

    def fields(indexes: Iterable[int]) -> set[str]:
        same = (plan.steps[at] for at in indexes if plan.steps[at].target.key == step.target.key)
        return {change.field for other in same for change in other.in_full}

    restored = [c for c in draft.changes if not undo.in_words(c) and c.before != EMPTIED]
    names, chosen = [change.field for change in restored], fields(left)
    if isinstance(undo, Patch) and undo.edits:  # Each has the step's value as its condition.
        return next((name for name in names if name in chosen), None)
    own = fields(range(len(plan.steps))) - chosen
    if other := next((name for name in names if name not in own), None):
        return other
    if draft.after is None:  # The scale of a custom kind is not part of the object.
        made = {change.field: change.after for change in step.in_full}
        return next((c.field for c in restored if c.before != made.get(c.field)), None)
    return next((d.field for d in drift(step, draft.live or {}) if d.how != "reverted"), None)


def _set_by_others(live: JsonObject) -> str | None:
    """A top-level field, other than the metadata and the status, that another manager has set."""
    fields = (
        key.removeprefix("f:")
        for entry in listed(part(live, "metadata"), "managedFields")
        if entry.get("manager") != FIELD_MANAGER
        for key in part(entry, "fieldsV1")
    )
    return next((name for name in fields if name not in ("metadata", "status")), None)
