"""Lets a correction keep its approvals when the request that it corrects is rolled back.

Its approvers have agreed to the same new values, and the old ones are now those that ran before
the failed request. docs/reference/threats.md says who gains what.
"""

from collections.abc import Mapping

from countersign.lifecycle.planning.dry_runs.stamped_requests import StampedRequests
from countersign.operations.bases.dry_run_changes import without_record
from countersign.operations.model.change import Change, is_hidden
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_digest import plan_digest
from countersign.operations.model.plan_format import MAX_CARRIED
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.objects.differences import unquoted

type _Values = Mapping[FieldPath, tuple[str | None, str | None]]
"""The old and the new value of each field."""


async def with_carried_approvals(plan: Plan, stale: Plan, requests: StampedRequests) -> Plan:
    """Return the plan, with the digests of the stale one if only a rollback sets them apart.

    The caller has to compare their risks. Raises ``ApiError``.
    """
    if plan.setback is not None or plan.is_not_compared or _frame(plan) != _frame(stale):
        return plan
    is_explained = False
    for step, old in zip(plan.steps, stale.steps, strict=True):
        now, then = _values(step.in_full), _values(old.in_full)
        new_dangers = set(step.dangers or ()).difference(old.dangers or ())
        if new_dangers or step.deletes != old.deletes or now is None or then is None:
            return plan
        if now != then:
            if now != _after_rollback(then, await _restored(step, old, requests), now):
                return plan
            is_explained = True
    digests = (*(stale.approved_as or ()), stale.digest)
    is_carried = is_explained and len(digests) <= MAX_CARRIED
    return plan.model_copy(update={"approved_as": digests}) if is_carried else plan


def _frame(plan: Plan) -> object:
    """Return all that approvers have agreed to, apart from the values of the changed fields."""
    steps = [step.model_copy(update={"changes_digest": None, "undo": None}) for step in plan.steps]
    return plan_digest(steps, 1, plan.safeguards), [step.rollback for step in steps]


def _values(changes: tuple[Change, ...]) -> _Values | None:
    """Return None if a value is hidden, because it can then differ unseen."""
    values = {c.path: (unquoted(c.before), unquoted(c.after)) for c in without_record(changes)}
    return None if any(is_hidden(text) for pair in values.values() for text in pair) else values


async def _restored(step: PlanStep, old: PlanStep, requests: StampedRequests) -> _Values:
    """Return what the rollback of the request that has last written a step's target restores."""
    if step.target.executed == old.target.executed:
        return {}
    latest = await anext(requests.on(step.target), None)
    rollbacks = (other.rollback for other in latest.steps) if latest else ()
    reversals = (entry.reversal for entry in rollbacks if entry and entry.reversal)
    changes = (*own.changes for own in reversals if own.target.uid == step.target.uid)
    return _values(tuple(changes)) or {}


def _after_rollback(planned: _Values, restored: _Values, now: _Values) -> _Values:
    """Return the changes that lead to the same result as the planned ones, after a rollback.

    A file sets again what the rollback has restored, even if it was no change before.
    """
    expected = dict(planned)
    for path, (failed, good) in restored.items():
        if path in planned and planned[path][0] == failed:
            expected[path] = good, planned[path][1]
        elif path not in planned and path in now:
            expected[path] = good, failed
    return {path: values for path, values in expected.items() if values[0] != values[1]}
