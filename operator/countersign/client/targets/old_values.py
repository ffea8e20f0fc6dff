"""The present and saved values of a ConfigMap, and the content of an object that a plan deletes.

Plans leave them out, because more users can read a plan than its targets.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from countersign.api.approval_request import ApprovalRequest
from countersign.client.api import Client
from countersign.client.targets import live_objects
from countersign.client.transport.gather import gather
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part, strings
from countersign.operations.model.change import HIDDEN, digest_of
from countersign.operations.model.plan import PlanStep
from countersign.operations.model.target import ObjectReference
from countersign.operations.objects.differences import differences, field_path
from countersign.operations.objects.fields import value_at
from countersign.operations.reverse.saved_values import SavedValues
from countersign.view.changes.rows import DELETED_CONTENT, saved_key
from countersign.view.changes.shown import shown_step
from countersign.view.request import OldValues

_NOT_CONTENT = ("apiVersion", "kind", "metadata", "status")


async def read(client: Client, request: ApprovalRequest) -> OldValues:
    """The values that the plan hides, as far as the user may read them.

    A ConfigMap's old values stay hidden if it has changed since the plan was made.
    """
    shown = (shown_step(step.planned) for step in request.steps)
    steps = [step for step in shown if step.is_deletion or step.target.kind == "ConfigMap"]
    found = await gather(*(_of_step(client, step) for step in steps)) if steps else ()
    values: dict[str, dict[str, str]] = {}
    for step, each in zip(steps, found, strict=True):
        if each:  # Of several steps on one object, the first has the value before the request.
            uid = step.target.uid or ""
            values[uid] = {**each, **values.get(uid, {})}
    return values


async def _of_step(client: Client, step: PlanStep) -> Mapping[str, str]:
    if step.is_deletion and not step.operation.removes_pod:
        return await _of_deleted(client, step.target)
    if saved := SavedValues.of(step.operation):
        return {
            saved_key(step, field, side): text
            for side, values in (await _saved(client, step, saved)).items()
            for field, text in values.items()
        }
    if (saved := SavedValues.of(step.undo)) and saved.reference.uid:  # The step has run.
        return (await _saved(client, step, saved))["after"]
    target, prefix = step.target, f"{HIDDEN} version "
    hidden = {
        each.field: each.before for each in step.in_full if (each.before or "").startswith(prefix)
    }
    if target.kind != "ConfigMap" or not hidden:
        return {}
    if step.shown and step.shown.replaces:
        target = target.model_copy(update={"name": step.shown.replaces})
    live = await live_objects.read(client, target)
    if set(hidden.values()) != {f"{prefix}{part(live, 'metadata').get('resourceVersion')}"}:
        return {}
    values = {field_path("data", key): value for key, value in strings(live, "data").items()}
    return {field: value for field, value in values.items() if field in hidden}


async def _saved(client: Client, step: PlanStep, saved: SavedValues) -> dict[str, dict[str, str]]:
    """The values of a ConfigMap ``before`` and ``after`` an undo that restores them from a copy."""
    reference = step.target.model_copy(update={"name": saved.reference.name})
    copy, live = await gather(*(live_objects.read(client, o) for o in (reference, step.target)))
    values: dict[str, dict[str, str]] = {"before": {}, "after": {}}
    if copy is None or part(copy, "metadata").get("uid") != saved.reference.uid:
        return values
    for edit in (edit for edit in saved.with_values(copy) if edit["path"][0] == "data"):
        present = value_at(live, edit["path"], None)
        was = present if edit.get("wasDigest") == digest_of(present) else edit.get("was")
        for side, value in (("before", was), ("after", edit.get("value"))):
            by_key = {edit["path"][1]: value} if edit["path"][1:] else value or {}
            values[side] |= {field_path("data", k): v for k, v in by_key.items() if v is not None}
    return values


async def _of_deleted(client: Client, target: ObjectReference) -> Mapping[str, str]:
    live = None if target.kind == "Secret" else await live_objects.read(client, target)
    if not live or part(live, "metadata").get("uid") != target.uid:
        return {}
    return {DELETED_CONTENT: "\n".join(_content(live))}


def _content(live: JsonObject) -> Iterator[str]:
    """The fields of an object as lines, named as in a plan and without passwords."""
    content = {key: value for key, value in live.items() if key not in _NOT_CONTENT}
    for change in differences({}, content):
        lines = (change.after or "").splitlines()
        if len(lines) > 1:
            yield f"{change.field}:"
            yield from (f"  {line}" for line in lines)
        else:
            yield f"{change.field}: {''.join(lines)}"
