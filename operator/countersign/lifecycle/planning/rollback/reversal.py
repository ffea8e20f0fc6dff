"""Plans the rollback of a step at the time when that rollback starts.

Approvers approve the step's undo operation. Its changes are determined when the rollback starts,
and it runs only if they restore what the request has changed, and nothing else.
"""

from collections.abc import Collection, Iterable

from countersign.cluster.interface import FIELD_MANAGER, Api, JsonObject
from countersign.cluster.objects import part
from countersign.errors import AbsentError, RejectedError, StaleError
from countersign.evidence.changes.drift import UID, drift
from countersign.lifecycle.planning.dry_runs.new_users import new_user
from countersign.operations.bases.stamp import is_stamped
from countersign.operations.impact.data_loss import with_data_loss
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.outcome import StepContext
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.risk import Risk
from countersign.operations.objects.differences import EMPTIED, compare
from countersign.operations.objects.fields import managers, value_at
from countersign.operations.objects.spelling import can_be_respelled, means_the_same
from countersign.operations.reverse.json_patch import changed_since
from countersign.operations.reverse.secret_owners import why_secret_could_be_deleted


class OverwrittenError(StaleError):
    """Another writer has changed what a step wrote."""


async def plan_rollback(
    api: Api, undo: Operation, plan: Plan, index: int, left: Collection[int], context: StepContext
) -> PlanStep | None:
    """Return the step that rolls back the step at ``index``; None if nothing is left to restore.

    ``left`` has the later steps that the rollback did not have to, or could not, restore.
    ``context`` belongs to the original step. Raises ``StaleError`` if the rollback would overwrite
    a later change, and the errors of ``Operation.plan``.
    """
    step, is_deletion = plan.steps[index], undo.is_deletion
    if (draft := await _dry_run(api, undo)) is None:
        return None
    live = draft.live or {}
    if step.target.uid is not None:
        step.planned.check_same_object(live)
    if not draft.changes:
        return None
    if is_deletion:
        is_own = step.target.uid is not None or is_stamped(live, context)
        changed = _work_of_others(step, live) if is_own else UID
    else:
        changed = _changed_since(plan, index, left, undo, draft)
    if changed is not None:
        raise OverwrittenError(changed_since(str(changed), step.described))
    planned = {other.workload or other.key for other in plan.steps if other.changes}
    if is_deletion and (user := await new_user(api, live, planned)):
        raise StaleError(f"{user} uses {step.described} now, so it was left as it is.")
    if is_deletion and (why := why_secret_could_be_deleted(step.target, live)):
        raise StaleError(why)
    # Only a plan of critical risk can have announced that its rollback deletes claims.
    deletes = () if is_deletion else with_data_loss(undo, draft).deletes
    if deletes and step.risk is not Risk.CRITICAL:
        raise StaleError(f"It would now also delete {deletes[0]}.")
    return PlanStep.of(undo, draft)


async def plan_restart(api: Api, restart: Operation) -> PlanStep | None:
    """Plan a workload's restart after a ConfigMap's rollback; None if it is scaled to zero."""
    draft = await restart.plan(api)
    return None if part(draft.live, "spec").get("replicas") == 0 else PlanStep.of(restart, draft)


async def _dry_run(api: Api, undo: Operation) -> Draft | None:
    """Make a dry run of an undo; None if it deletes an object that is gone."""
    try:
        return await undo.plan(api)
    except AbsentError:
        if undo.is_deletion:
            return None
        raise
    except RejectedError as error:
        if error.reason == "Conflict":
            raise OverwrittenError(str(error)) from error
        raise


def _changed_since(
    plan: Plan, index: int, left: Collection[int], undo: Operation, draft: Draft
) -> FieldPath | None:
    """Return a field that another writer has changed, and that the undo would overwrite.

    Returns None if there is no such field. If a field of a step in ``left`` has the value of this
    step again, another client has chosen that value.
    """
    step = plan.steps[index]

    def fields(indexes: Iterable[int]) -> set[FieldPath]:
        """Return the fields that the steps at these indexes change on the same target."""
        same = (
            plan.steps[at]
            for at in indexes
            if plan.steps[at].target.identity == step.target.identity
        )
        return {change.path for other in same for change in other.in_full}

    restored = [c for c in draft.changes if not undo.in_words(c) and c.before != EMPTIED]
    names, chosen = [change.path for change in restored], fields(left)
    if undo.edits:  # Each has the step's value as its condition.
        return next((name for name in names if name in chosen), None)
    own = fields(range(len(plan.steps))) - chosen
    if other := next((name for name in names if name not in own), None):
        return other
    if draft.after is None:  # The scale of a custom kind is not part of the object.
        made = {change.path: change.after for change in step.in_full}
        return next((c.path for c in restored if c.before != made.get(c.path)), None)
    return next((d.path for d in drift(step, draft.live or {}) if d.how != "reverted"), None)


def _work_of_others(step: PlanStep, live: JsonObject) -> FieldPath | None:
    """Return a field of a new object that another writer has added, or given another meaning.

    The metadata and the status do not count. A controller that only respells a value takes it too.
    """
    content = {key: value for key, value in live.items() if key not in ("metadata", "status")}
    manifest = step.operation.written()
    for field in compare({}, content):
        if {*managers(live, field.path)} <= {FIELD_MANAGER}:
            continue
        written = value_at(manifest, field.path)
        if not (can_be_respelled(live, field.path) and means_the_same(written, field.after)):
            return field.path
    return None
