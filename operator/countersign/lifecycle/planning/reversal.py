"""The rollback of a step: what it is expected to do, and what it does when the time comes.

Approvers approve the step's undo operation. Its changes are determined when the rollback starts,
and it runs only if they restore what the request has changed, and nothing else.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from countersign.cluster.interface import FIELD_MANAGER, Api, JsonObject
from countersign.cluster.objects import listed, part
from countersign.errors import ApiError, StaleError
from countersign.evidence.drift import drift
from countersign.operations.bases.stamp import is_stamped, path_of
from countersign.operations.impact.data_loss import with_data_loss
from countersign.operations.model.change import Change
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.outcome import StepContext
from countersign.operations.model.plan import Plan, PlanStep
from countersign.operations.model.risk import Risk
from countersign.text.untrusted import clip

_FIELD_LIMIT = 200


def expected_reversal(draft: Draft) -> Draft:
    """The opposite of a step, from which the risk of its rollback is assessed."""
    changes = tuple(Change(field=c.field, before=c.after, after=c.before) for c in draft.changes)
    live, after = draft.after or draft.live, draft.live if draft.after else None
    return replace(draft, changes=changes, live=live, after=after, deletes=(), warnings=())


async def check_may_delete(api: Api, draft: Draft) -> None:
    """Raise ``ApiError`` if the account could not delete an object that a step creates."""
    try:
        await api.delete(await path_of(api, draft.target), {}, dry_run=True)
    except ApiError as error:
        if not error.not_found:  # The API server checks permissions first.
            raise


async def plan_rollback(
    api: Api, undo: Operation, plan: Plan, index: int, left: Collection[int], context: StepContext
) -> PlanStep | None:
    """The step that rolls back the one with this index; None if nothing is left to restore.

    See ``_own_fields`` for ``left``, and ``_plan_reversal`` for ``context`` and the errors.
    """
    step, own = plan.steps[index], _own_fields(plan.steps, index, left=left)
    if (draft := await _plan_reversal(api, undo, step, own, context)) is None:
        return None
    # Only a plan of critical risk can have announced that its rollback deletes claims.
    deletes = with_data_loss(undo, draft).deletes if step.target.uid else ()
    if deletes and step.risk is not Risk.CRITICAL:
        raise StaleError(f"It would now also delete {deletes[0]}.")
    return PlanStep.of(undo, draft)


def _own_fields(steps: Sequence[PlanStep], index: int, *, left: Collection[int]) -> set[str]:
    """The fields of its target that the rollback of a step may restore.

    ``left`` are later steps that the rollback did not have to, or could not, restore. If one of
    their fields has the value of this step again, another client has chosen that value.
    """

    def fields(indexes: Iterable[int]) -> set[str]:
        same = (steps[each] for each in indexes if steps[each].target.uid == uid)
        return {change.field for each in same for change in each.in_full}

    uid = steps[index].target.uid
    return fields(range(len(steps))) - fields(left)


async def _plan_reversal(
    api: Api, undo: Operation, step: PlanStep, own: Collection[str], context: StepContext
) -> Draft | None:
    """Plan the undo of a step, which may restore the fields ``own``. None if none is left to.

    ``context`` is that of the step. Raises ``StaleError`` if the rollback would overwrite a later
    change, and what ``Operation.plan`` raises.
    """
    is_created = step.target.uid is None
    try:
        draft = await undo.plan(api)
    except ApiError as error:
        if error.not_found and is_created:
            return None
        raise
    live = draft.live or {}
    if not is_created:
        step.planned.check_same_object(live)
    if not draft.changes:
        return None
    if is_created:
        changed = _set_by_others(live) if is_stamped(live, context) else "metadata.uid"
    else:
        changed = _changed_since(step, own, undo, draft)
    if changed is not None:
        field = clip(changed, _FIELD_LIMIT)
        raise StaleError(f"{field} of {step.described} was changed since, so it was left as it is.")
    return draft


def _changed_since(
    step: PlanStep, own: Collection[str], undo: Operation, draft: Draft
) -> str | None:
    """A field that the undo would overwrite although its value is not from this request."""
    restored = [each for each in draft.changes if not undo.in_words(each)]
    if other := next((each.field for each in restored if each.field not in own), None):
        return other
    if draft.after is None:  # The scale of a custom kind is not part of the object.
        made = {each.field: each.after for each in step.in_full}
        return next((each.field for each in restored if each.before != made.get(each.field)), None)
    third_values = (each.field for each in drift(step, draft.live or {}) if each.how != "reverted")
    return next(third_values, None)


def _set_by_others(live: JsonObject) -> str | None:
    """A top-level field, other than the metadata and the status, that another manager has set."""
    fields = (
        key.removeprefix("f:")
        for entry in listed(part(live, "metadata"), "managedFields")
        if entry.get("manager") != FIELD_MANAGER
        for key in part(entry, "fieldsV1")
    )
    return next((each for each in fields if each not in ("metadata", "status")), None)
