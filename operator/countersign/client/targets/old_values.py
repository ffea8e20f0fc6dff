"""The values that a plan hides, and the content of an object that it deletes.

Plans leave them out, because more users can read a plan than its targets.
"""

import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import partial

from countersign.api.approval_request import ApprovalRequest
from countersign.client.api import Client
from countersign.client.targets import live_objects, old_settings
from countersign.client.transport.gather import gather
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part, strings
from countersign.operations.model.change import HIDDEN, compact, digest_of, words_of
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import ObjectReference
from countersign.operations.objects.differences import compare, text_of, unquoted
from countersign.operations.objects.fields import value_at
from countersign.operations.objects.harmless import harmless_words, is_harmless, suggests_credential
from countersign.operations.objects.secrets import contains_secret, without_secrets
from countersign.operations.reverse.saved_values import SavedValues
from countersign.view.changes.rows import DELETED_CONTENT, HiddenValues, ValueKey, saved_key
from countersign.view.changes.shown import shown_step
from countersign.view.request import OldValues

_NOT_CONTENT = ("apiVersion", "kind", "metadata", "status")
_SETTING = re.compile(r'\s*"?([A-Za-z_.-]{1,40})"?\s*(?:=|:\s)\s*"?([^\s",;]+)"?[,;]?')
"""A line of a file such as ``workers = 4`` or ``level: info``."""


async def read(client: Client, request: ApprovalRequest, *, is_private: bool = False) -> OldValues:
    """The values that the plan hides, as far as the user may read them.

    Old values stay hidden if their object has changed since the plan, unless they were saved.
    Passwords are masked unless the output ``is_private``, as that of a terminal is.
    """
    return await _read(client, request, (lambda _, text: text) if is_private else _masked)


async def read_for_requester(
    client: Client, request: ApprovalRequest, *, is_private: bool
) -> OldValues:
    """Like ``read``, for the commands that pipelines run.

    Their logs have more readers than the objects, and no detector finds every credential. Unless
    the output ``is_private``, it gets only what is plainly harmless, or in the request anyway.
    """
    if is_private:
        return await read(client, request, is_private=True)
    changes = (*step.planned.in_full for step in request.steps)
    known = {*(unquoted(change.after) or "").splitlines() for change in changes}
    return await _read(client, request, partial(_harmless, known))


async def _read(
    client: Client, request: ApprovalRequest, shown_of: Callable[[FieldPath, str], str]
) -> OldValues:
    plan = [shown_step(step.planned) for step in request.steps]
    steps = {at: step for at, step in enumerate(plan) if _hides_values(step)}
    reads = [_of_step(client, step, plan[:at]) for at, step in steps.items()]
    found = await gather(*reads) if reads else ()
    values: dict[str, dict[ValueKey, str]] = {}
    for step, each in zip(steps.values(), found, strict=True):
        if each:  # Of several steps on one object, the first has the value before the request.
            uid = step.target.uid or ""
            shown = {key: shown_of(key.path, text) for key, text in each.items()}
            values[uid] = {**shown, **values.get(uid, {})}
    return values


def _hides_values(step: PlanStep) -> bool:
    is_config_map = step.target.kind == "ConfigMap"
    return step.is_deletion or is_config_map or old_settings.has_hidden_settings(step)


def _masked(path: FieldPath, text: str) -> str:
    """Mask the passwords in the value of a field."""
    if "\n" in text.strip():
        return without_secrets(text)
    if words := words_of(text):
        return compact(harmless_words(words)) if contains_secret(words) else text
    name = _name_of(path)
    is_credential = suggests_credential(name) and not is_harmless(name, text)
    return HIDDEN if is_credential or contains_secret(text, path) else without_secrets(text)


def _harmless(known_lines: Collection[str], path: FieldPath, text: str) -> str:
    """Hide a value, or each line of a file, unless it is known or plainly harmless."""
    if not path:  # It is the content of a whole object.
        return ""
    if "\n" in text.strip():
        lines = text.splitlines()
        if not any(line in known_lines for line in lines):  # As in an undo, no diff could be read.
            return HIDDEN
        return "\n".join(line if line in known_lines else _harmless_line(line) for line in lines)
    if words := words_of(text):
        return compact(harmless_words(words))
    return text if is_harmless(_name_of(path), text) else HIDDEN


def _harmless_line(line: str) -> str:
    setting = _SETTING.fullmatch(line)
    return line if not line.strip() or (setting and is_harmless(*setting.groups())) else HIDDEN


def _name_of(path: FieldPath) -> str:
    """Return the name of the variable or the key at a path."""
    return path[-2] if path.matches("**.*.value") else "".join(path[-1:])


async def _of_step(client: Client, step: PlanStep, earlier: Sequence[PlanStep]) -> HiddenValues:
    if step.is_deletion:
        return {} if step.operation.removes_pod else await _of_deleted(client, step.target)
    if old_settings.has_hidden_settings(step):
        same = [other for other in earlier if other.target.identity == step.target.identity]
        settings = await old_settings.read(client, step, same)
        return {saved_key(step, field, side): text for field, side, text in settings}
    return await _of_config_map(client, step)


async def _of_config_map(client: Client, step: PlanStep) -> HiddenValues:
    if saved := SavedValues.of(step.operation):
        return {
            saved_key(step, field, side): text
            for side, values in (await _saved(client, step, saved)).items()
            for field, text in values.items()
        }
    if (saved := SavedValues.of(step.undo)) and saved.reference.uid:  # The step has run.
        restored = (await _saved(client, step, saved))["after"]
        return {ValueKey(path): text for path, text in restored.items()}
    target, prefix = step.target, f"{HIDDEN} version "
    hidden = {
        each.path: each.before for each in step.in_full if (each.before or "").startswith(prefix)
    }
    if not hidden:
        return {}
    if step.shown and step.shown.replaces:
        target = target.model_copy(update={"name": step.shown.replaces})
    live = await live_objects.read(client, target)
    if set(hidden.values()) != {f"{prefix}{part(live, 'metadata').get('resourceVersion')}"}:
        return {}
    values = _by_path(strings(live, "data"))
    return {ValueKey(path): text for path, text in values.items() if path in hidden}


def _by_path(data: Mapping[str, str | None]) -> dict[FieldPath, str]:
    return {FieldPath(("data", key)): text for key, text in data.items() if text is not None}


async def _saved(
    client: Client, step: PlanStep, saved: SavedValues
) -> dict[str, dict[FieldPath, str]]:
    """The values of a ConfigMap ``before`` and ``after`` an undo that restores them from a copy."""
    reference = step.target.model_copy(update={"name": saved.reference.name})
    copy, live = await gather(*(live_objects.read(client, o) for o in (reference, step.target)))
    values: dict[str, dict[FieldPath, str]] = {"before": {}, "after": {}}
    if copy is None or part(copy, "metadata").get("uid") != saved.reference.uid:
        return values
    for edit in (edit for edit in saved.with_values(copy) if edit["path"][0] == "data"):
        present = value_at(live, edit["path"], None)
        was = present if edit.get("wasDigest") == digest_of(present) else edit.get("was")
        for side, value in (("before", was), ("after", edit.get("value"))):
            by_key = {edit["path"][1]: value} if edit["path"][1:] else value or {}
            values[side] |= _by_path(by_key)
    return values


async def _of_deleted(client: Client, target: ObjectReference) -> HiddenValues:
    live = None if target.kind == "Secret" else await live_objects.read(client, target)
    if not live or part(live, "metadata").get("uid") != target.uid:
        return {}
    return {DELETED_CONTENT: "\n".join(_content(live))}


def _content(live: JsonObject) -> Iterator[str]:
    """The fields of an object as lines, named as in a plan and without passwords."""
    content = {key: value for key, value in live.items() if key not in _NOT_CONTENT}
    for leaf in compare({}, content):
        field, lines = leaf.path, (text_of(leaf.after) or "").splitlines()
        if contains_secret(leaf.after, leaf.path):
            yield f"{field}: {HIDDEN}"
        elif len(lines) > 1:
            yield f"{field}:"
            yield from (f"  {line}" for line in lines)
        else:
            yield f"{field}: {''.join(lines)}"
