"""Reads the variables and commands that a plan hides, with the user's own permissions."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Any

from countersign.client.api import Client
from countersign.client.targets import live_objects
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.errors import RejectedError
from countersign.operations.model.change import Change, is_hidden
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.template_version import TemplateVersion
from countersign.operations.objects.differences import ABSENT, compare, text_of
from countersign.operations.objects.fields import value_at
from countersign.operations.objects.revisions import kept_in
from countersign.operations.reverse.edits import Edit, is_recorded
from countersign.operations.reverse.hidden_edits import keys_of_edit
from countersign.operations.reverse.revision_values import RevisionValues
from countersign.operations.reverse.saved_values import SavedValues

type _Texts = dict[FieldPath, str | None]
"""Values as a plan would write them, by the keys of their fields."""


def has_hidden_settings(step: PlanStep) -> bool:
    hides = any(is_hidden(change.before) or is_hidden(change.after) for change in step.in_full)
    return hides and step.target.kind not in ("ConfigMap", "Secret")


async def read(
    client: Client, step: PlanStep, earlier: Sequence[PlanStep]
) -> Iterator[tuple[FieldPath, str, str]]:
    """Return the field, the side (before or after) and the text of each value that can be read.

    ``earlier`` are the steps before it on the same object, whose results cannot be read yet.
    """
    live = await live_objects.read(client, step.target)
    if not live or part(live, "metadata").get("uid") != step.target.uid:
        return iter(())
    before = await _saved(client, step, step.undo, live) or _present(step, earlier, live)
    after = await _saved(client, step, step.operation, live) or await _taken(client, step, live)
    return (*_revealed(change, before, after) for change in step.in_full)


def _revealed(
    change: Change, before: _Texts, after: _Texts
) -> Iterator[tuple[FieldPath, str, str]]:
    """Yield the hidden sides of a change that are known.

    The old side alone would make each hidden word of the new one look like a change.
    """
    old, new = (texts.get(change.path) for texts in (before, after))
    if is_hidden(change.after):
        if new is None:
            return
        yield change.path, "after", new
    if is_hidden(change.before) and old is not None:
        yield change.path, "before", old


def _present(step: PlanStep, earlier: Sequence[PlanStep], live: JsonObject) -> _Texts:
    """Return the present values of a step's fields, if they are still those that it replaces."""
    version = step.template_version
    if version is None or not version.is_current(TemplateVersion.of(live)):
        return {}
    written = {change.path for other in earlier for change in other.in_full}
    paths = {change.path for change in step.in_full} - written
    return {keys: _text(value_at(live, keys)) for keys in paths if keys[:1] == ("spec",)}


async def _saved(
    client: Client, step: PlanStep, undo: Operation | None, live: JsonObject
) -> _Texts:
    """Return the values that an undo restores from a copy or a revision."""
    edits: Sequence[Edit] | None = None
    if (copied := SavedValues.of(undo)) and copied.reference.uid:
        name = {"api_version": "v1", "kind": "ConfigMap", "name": copied.reference.name}
        copy = await live_objects.read(client, step.target.model_copy(update=name))
        if copy and part(copy, "metadata").get("uid") == copied.reference.uid:
            edits = copied.with_values(copy)
    elif (kept := RevisionValues.of(undo)) and kept.reference.uid:
        keepers = await live_objects.read_revisions(client, step.target, live)
        with suppress(RejectedError):
            edits = kept.with_values(kept_in(step.target.kind, live, keepers or ()))
    saved = (edit for edit in edits or () if "saved" in edit and not is_recorded(edit["path"]))
    leaves = (compare(ABSENT, edit["value"], keys_of_edit(edit["path"])) for edit in saved)
    return {leaf.path: _text(leaf.after) for own in leaves for leaf in own}


async def _taken(client: Client, step: PlanStep, live: JsonObject) -> _Texts:
    """Return the new values that a step takes from its target, or from one of its revisions."""
    operation, keepers = step.operation, None
    if operation.restores_revision and not operation.delegates:
        keepers = await live_objects.read_revisions(client, step.target, live)
    with suppress(RejectedError):
        changes = operation.changes_of(live, keepers or ())
        if step.planned.is_signed(changes):
            return {change.path: change.actual[1] for change in changes if change.actual}
    return {}


def _text(value: Any) -> str | None:
    return value if isinstance(value, str) else text_of(value)
