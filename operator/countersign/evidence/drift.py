"""Compares a live object with the plan that changed it: its UID and the planned values."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, Literal

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.errors import RejectedError
from countersign.operations.bases.dry_run_operation import DryRunOperation
from countersign.operations.bases.patch_operation import PatchOperation
from countersign.operations.model.change import APPROVAL_TIME, Change, compact, is_path, keys_of
from countersign.operations.model.first_format import NEW_OBJECT, is_shortened
from countersign.operations.model.plan import PlanStep
from countersign.operations.objects.differences import ABSENT, EMPTIED, differences
from countersign.operations.objects.revisions import TEMPLATE_GENERATION
from countersign.operations.objects.secrets import HIDDEN

UID = "metadata.uid"
_CONTAINER = re.compile(r"spec\.[\w.]*[cC]ontainers\[[^\]]+\]")
_ALLOCATED = re.compile(r"spec\.(?:clusterIPs?|healthCheckNodePort|ports\[[^\]]+\]\.nodePort)")
_TIME = re.compile(r'"?(?:[0-9]{4}-[0-9]{2}-[0-9]{2}[T ][0-9]{2}:|1[0-9]{9}(?:[0-9]{3}){0,3}"?$)')

How = Literal["replaced", "reverted", "changed"]


@dataclass(frozen=True)
class Drift:
    """A field that does not have its planned value.

    ``replaced``: another object has the target's name, and the field is ``UID``.
    ``reverted``: the field has its value from before the plan.
    ``changed``: it has a third value, or the plan hides the old one.
    """

    field: str
    how: How


def drift(step: PlanStep, live: JsonObject, written: JsonObject | None = None) -> tuple[Drift, ...]:
    """Where ``live`` differs from what a step has planned; empty if no difference is known.

    ``written`` is the API server's response to the write, if you have it. It shows the values that
    the plan hides, that admission has changed, and those of a new object. Without it, hidden values
    only have to exist, and a new object is not compared.

    Operations that write no fields of their target, such as a deletion, have no drift.
    """
    if not isinstance(step.operation, (PatchOperation, DryRunOperation)):
        return ()
    uid = step.target.uid or part(written, "metadata").get("uid")
    if uid is not None and part(live, "metadata").get("uid") != uid:
        return (Drift(UID, "replaced"),)
    is_new = any(each.field == NEW_OBJECT for each in step.in_full)
    if written is None:
        return () if is_new else tuple(_differing(step, live))
    found = {each.field: each for each in _differing(step, live)}
    for each in _differing(step, written):
        if is_new or each.how == "changed":  # The API server has stored it differently.
            found.pop(each.field, None)
            if _value(written, each.field) != _value(live, each.field):
                found[each.field] = Drift(each.field, "changed")
    for field in (each.field for each in step.in_full if each.after == HIDDEN):
        if _value(written, field) != _value(live, field):
            found.setdefault(field, Drift(field, "changed"))
    return tuple(found.values())


def _differing(step: PlanStep, live: JsonObject) -> Iterator[Drift]:
    operation, planned = step.operation, step.in_full
    has_words = any(operation.in_words(each) or each.after == APPROVAL_TIME for each in planned)
    if isinstance(operation, PatchOperation) and not has_words:
        yield from _still_to_do(operation, planned, live) if planned else ()
        return
    for change in planned:
        is_description = operation.in_words(change) and change.after != APPROVAL_TIME
        if not is_description and _is_comparable(change) and (how := _compare(change, live)):
            yield Drift(change.field, how)


def _still_to_do(
    operation: PatchOperation, planned: tuple[Change, ...], live: JsonObject
) -> Iterator[Drift]:
    """The planned fields that the operation would change again. It knows that 1Gi is 1024Mi."""
    try:
        now = {c.field: c.before for c in operation.changes(live) if _is_change(c)}
    except RejectedError:
        yield from (Drift(each.field, "changed") for each in planned)
        return
    for change in planned:
        container = _CONTAINER.match(change.field)
        if container and _value(live, container[0]) is ABSENT:
            yield Drift(change.field, "changed")
        elif change.field in now:
            is_old = now[change.field] == change.before != HIDDEN
            yield Drift(change.field, "reverted" if is_old else "changed")


def _is_change(change: Change) -> bool:
    return change.before != change.after or change.after == HIDDEN


def _is_comparable(change: Change) -> bool:
    """Whether a change names a field of the target and its whole value."""
    field = change.field
    return not (
        not is_path(field)
        or field.partition(".")[0] == "status"
        or field.endswith(("[order]", f"[{TEMPLATE_GENERATION}]"))
        or change.before == EMPTIED
        or is_shortened(change.after)
    )


def _compare(change: Change, live: JsonObject) -> How | None:
    value, after = _value(live, change.field), change.after
    texts = _texts(value)
    if after in texts:
        return None
    if change.before in texts:
        return "reverted"
    # These values differ between the dry run and the write.
    is_open = after is not None and (
        after in (HIDDEN, APPROVAL_TIME) or _TIME.match(after) or _ALLOCATED.fullmatch(change.field)
    )
    return None if is_open and value is not ABSENT else "changed"


def _texts(value: Any) -> set[str | None]:
    """The ways in which a plan can write a value."""
    if value is ABSENT or value is None:
        return {None, "null", "false"}
    if isinstance(value, (dict, list)):
        return {compact(value)}
    written = {each.after for each in differences(ABSENT, value)} - {HIDDEN}
    return written | {value} if isinstance(value, str) else written


def _value(live: JsonObject, field: str) -> Any:
    """The value at the path of a change; ``ABSENT`` if there is none."""
    value: Any = live
    for key in keys_of(field):
        if isinstance(value, list):
            value = _element(value, key)
        else:
            value = value.get(key, ABSENT) if isinstance(value, dict) else ABSENT
    return value


def _element(elements: list[Any], key: str) -> Any:
    """An element by its name, by ``2:name`` for the second of that name, or by its index."""

    def named(name: str) -> list[Any]:
        return [each for each in elements if isinstance(each, dict) and each.get("name") == name]

    if found := named(key):
        return found[0]
    count, colon, name = key.partition(":")
    if not count.isdecimal():
        return ABSENT
    candidates, index = (named(name), int(count) - 1) if colon else (elements, int(count))
    return candidates[index] if 0 <= index < len(candidates) else ABSENT
