"""Compares a live object with the plan that changed it: its UID and the planned values."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, Literal

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.errors import RejectedError
from countersign.operations.model.change import APPROVAL_TIME, HIDDEN, Change, compact, is_hidden
from countersign.operations.model.field_path import Element, FieldPath
from countersign.operations.model.first_format import NEW_OBJECT, is_shortened
from countersign.operations.model.operation import Operation, Unmet
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.objects.differences import ABSENT, EMPTIED, text_of
from countersign.operations.objects.fields import value_at
from countersign.operations.objects.revisions import TEMPLATE_RECORDS
from countersign.operations.objects.spelling import can_be_respelled, means_the_same

UID = FieldPath(("metadata", "uid"))

_SHARED_MAPS = (("metadata", "annotations"), ("metadata", "labels"))
How = Literal["replaced", "reverted", "changed"]


@dataclass(frozen=True)
class Drift:
    """A field that does not have its planned value.

    ``replaced``: another object has the target's name, and the field is ``UID``.
    ``reverted``: the field has its value from before the plan.
    ``changed``: it has a third value, or the plan hides the old one.
    """

    path: FieldPath
    how: How


def drift(step: PlanStep, live: JsonObject, written: JsonObject | None = None) -> tuple[Drift, ...]:
    """Return the fields in which ``live`` differs from what a step has planned, as far as known.

    ``written`` is the API server's response to the write, if you have it. It shows the values that
    the plan hides, that admission has changed, and those of a new object. Without it, hidden values
    only have to exist, and a new object is not compared.

    Operations that write no fields of their target, such as a deletion, have no drift.
    """
    if not step.operation.writes_fields:
        return ()
    uid = step.target.uid or part(written, "metadata").get("uid")
    if uid is not None and part(live, "metadata").get("uid") != uid:
        return (Drift(UID, "replaced"),)
    is_new = any(change.field == NEW_OBJECT for change in step.in_full)
    if written is None:
        return () if is_new else tuple(_differing(step, live))
    drifts = {difference.path: difference for difference in _differing(step, live)}
    for stored in _differing(step, written):
        if is_new or stored.how == "changed":  # The API server has stored it differently.
            drifts.pop(stored.path, None)
            if not _has(live, stored.path, value_at(written, stored.path)):
                drifts[stored.path] = Drift(stored.path, "changed")
    for path in (change.path for change in step.in_full if is_hidden(change.after)):
        if not _has(live, path, value_at(written, path)):
            drifts.setdefault(path, Drift(path, "changed"))
    return tuple(drifts.values())


def compared_fields(step: PlanStep) -> set[FieldPath]:
    """Return the fields of a step in which ``drift`` can find a difference."""
    return {change.path for change in step.in_full if _is_compared(step.operation, change)}


def confirmed_fields(step: PlanStep, live: JsonObject) -> set[FieldPath]:
    """Return the fields that are known to have exactly the values that a step has planned.

    A value that the plan hides counts only if the operation itself can compare it.
    """
    operation = step.operation
    if not operation.writes_fields:
        return set()
    drifted = {difference.path for difference in _differing(step, live)}
    changes = [change for change in step.in_full if change.path not in drifted]
    if not changes or operation.unmet(step.in_full, live) is not None:
        return {change.path for change in changes}
    visible = (change for change in changes if _is_compared(operation, change))
    return {change.path for change in visible if _has_new_value(live, change)}


def _is_compared(operation: Operation, change: Change) -> bool:
    """Whether a planned change can be compared with the target, and is no mere description."""
    is_description = operation.in_words(change) and change.after != APPROVAL_TIME
    return not is_description and _is_comparable(change)


def _differing(step: PlanStep, live: JsonObject) -> Iterator[Drift]:
    """Yield the planned fields that have another value in one version of the target."""
    operation, planned = step.operation, step.in_full
    try:
        unmet = operation.unmet(planned, live)
    except RejectedError:  # The operation is no longer possible, so the object has changed.
        yield from (Drift(change.path, "changed") for change in planned)
        return
    for change in planned:
        if unmet is not None:
            how = _compare_unmet(change, live, unmet)
        else:
            how = _compare(operation, change, live) if _is_compared(operation, change) else None
        if how is not None:
            yield Drift(change.path, how)


def _compare_unmet(change: Change, live: JsonObject, unmet: Unmet) -> How | None:
    """Return how a field differs from the plan, or None, by the operation's own comparison.

    ``unmet`` is the answer of ``Operation.unmet``, which knows, for example, that 1Gi is 1024Mi.
    """
    container = change.path.container
    if container and value_at(live, container) is ABSENT:
        return "changed"
    # If admission has rewritten the requested value, the plan has the result.
    if change.path not in unmet or unmet[change.path] == change.after != HIDDEN:
        return None
    return "reverted" if unmet[change.path] == change.before != HIDDEN else "changed"


def _is_comparable(change: Change) -> bool:
    """Whether a change names a field of the target and its whole value."""
    path = change.path
    if not path.is_field or path.is_within("status") or path[-1] in TEMPLATE_RECORDS:
        return False
    if isinstance(path[-1], Element) and path[-1] == "order":
        return False
    if change.after == "{}" and path[-2:] in _SHARED_MAPS:  # It claims no key of a controller.
        return False
    return change.before != EMPTIED and not is_shortened(change.after)


def _compare(operation: Operation, change: Change, live: JsonObject) -> How | None:
    """Compare a field with the old and the new value of a change; None if it has the new one."""
    value = value_at(live, change.path)
    if _has_new_value(live, change):
        return None
    if change.before in _texts(value):
        return "reverted"
    is_unknown = is_hidden(change.after) or change.after == APPROVAL_TIME
    is_unknown = is_unknown or operation.is_generated(change)
    return None if is_unknown and value is not ABSENT else "changed"


def _has_new_value(live: JsonObject, change: Change) -> bool:
    """Whether a field has its planned value, in any form that a controller may have given it."""
    if change.after in _texts(value_at(live, change.path)):
        return True
    if change.after is None or not can_be_respelled(live, change.path):
        return False
    try:
        planned = json.loads(change.after)
    except ValueError:  # A plan quotes only the strings that look like other values.
        planned = change.after
    return _has(live, change.path, planned)


def _has(live: JsonObject, path: FieldPath, written: Any) -> bool:
    """Whether a field has a value that was written, or one that means the same."""
    value = value_at(live, path)
    if can_be_respelled(live, path):
        return means_the_same(written, value)
    return bool(written == value)


def _texts(value: Any) -> set[str | None]:
    """Return all the ways in which a plan can write a value as text."""
    if value is ABSENT or value is None:
        return {None, "null", "false"}
    if isinstance(value, (dict, list)):
        return {compact(value)}
    return {text_of(value), value} if isinstance(value, str) else {text_of(value)}
