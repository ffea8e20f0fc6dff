"""Writes actions for the knowledge base, which users of other teams can read.

The verb, the targets and the names of fields stay. The value of a variable, a command, an argument
or a ConfigMap key stays only if it is plainly harmless. An action without any other value stays as
it was written.
"""

import json
import re
import shlex
from collections.abc import Iterator, Sequence
from itertools import dropwhile
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.operations.model.change import HIDDEN
from countersign.operations.model.operation import Operation
from countersign.operations.model.wait import Wait
from countersign.operations.objects.harmless import harmless_words, is_harmless
from countersign.operations.objects.hiding import COMMAND_FIELD, VARIABLES_FIELD
from countersign.parsing import parse, shell
from countersign.parsing.kinds import is_built_in
from countersign.parsing.rejection import Foreign, ParseError
from countersign.parsing.render import action_text, render
from countersign.parsing.request_secrets import public_action
from countersign.text.documents import DocumentError, documents
lazy from countersign.parsing.runbook import parse_steps

_HAS_VALUES = re.compile(
    rf"(?:\$\w+/)?(?:{COMMAND_FIELD.pattern}|{VARIABLES_FIELD.pattern})"  # Or a patch's directive.
    r"|data|binaryData|stringData|.*/last-applied-.*"
)
"""The fields below which values are."""
_NAMES_OBJECTS = ("apiVersion", "kind", "name", "namespace", "image")
_PLACE_OF_STEP = ("op", "path", "from", "index", "length", "after")
_UNKNOWN = "[secret]"
"""The key of a list's element whose name is unknown, and can be that of a credential."""
_NAME = re.compile(r"[a-z0-9][-a-z0-9.:/@_]*")
_BEFORE_NAMES = ("ssh", "exec", "run", "-n", "--namespace", "--image")
_COMMAND_IN_LINE = re.compile(r"(?<=`)(?:kubectl|helm|ssh) [^`]+|\b(?:kubectl|helm|ssh) .+")
_SIMPLE_START = re.compile(r"(?:[^\s'\"\\<>|;&$`(]+(?:[ \t]+|$))*")


def shared_action(request: ApprovalRequest) -> str:
    """Like ``public_action``, with ``(hidden)`` for each value that is not plainly harmless."""
    if public_action(request) == HIDDEN:
        return HIDDEN
    steps = []
    for step, parts in zip(request.spec.all_steps, _parts_of_steps(request), strict=True):
        alone = request.spec.model_copy(update={"action": None, "operation": None, "steps": [step]})
        written = action_text(request.model_copy(update={"spec": alone}))
        texts = [
            _shared_part(text, meaning, is_strict=_is_strict(request)) for text, meaning in parts
        ]
        is_plain = texts == [text for text, _ in parts]
        steps.append(written if is_plain else " && ".join(texts))
    return "\n".join(steps)


def may_be_quoted(request: ApprovalRequest) -> bool:
    """Whether an error or the output of a request can quote a value that is not harmless."""
    is_strict = _is_strict(request)
    for text, meaning in (*parts for parts in _parts_of_steps(request)):
        if not isinstance(meaning, Operation):
            if _shared_part(text, meaning, is_strict=is_strict) != text:
                return True
            continue
        # A program can print its variables, and the API server can quote a whole ConfigMap.
        kinds = (target.kind for target in meaning.all_targets)
        edits_data = meaning.is_free_form and "ConfigMap" in kinds
        is_changed = shared_operation(meaning, is_strict=is_strict) != meaning
        if meaning.argv or meaning.is_test or edits_data or is_changed:
            return True
    return False


def shared_command(text: str) -> str:
    """Return one command, valid or not, without the values that are not plainly harmless."""
    return _shared_part(text, parse(text), is_strict=True)


def shared_notes(notes: str) -> str:
    """Return the notes of an incident with ``shared_command`` for each command in them."""
    lines = []
    for line in notes.splitlines():
        lines.append(_COMMAND_IN_LINE.sub(lambda found: shared_command(found[0]), line))
        if any(_words(command) is None for command in _COMMAND_IN_LINE.findall(line)):
            break  # The next lines can be a part of the command, as with <<EOF.
    return "\n".join(lines)


def _is_strict(request: ApprovalRequest) -> bool:
    """Whether values can be in any field, because the API server has not accepted their places."""
    return request.status.plan is None


def _parts_of_steps(request: ApprovalRequest) -> Iterator[list[tuple[str, object]]]:
    """Yield the commands of each step, as their text and what it was parsed as."""
    steps = [
        step.operation if step.action is None and step.operation else step.action or ""
        for step in request.spec.all_steps
    ]
    actions = parse_steps(steps)
    for entry, step in enumerate(steps):
        if isinstance(step, Operation):
            yield [(render(step) if step.all_targets or step.manifest else step.type, step)]
        else:
            own = [(each.text, each.meaning) for each in actions if each.entry == entry]
            yield [part for part in own if part[0]] or [(step, None)]


def _shared_part(text: str, meaning: object, *, is_strict: bool) -> str:
    if isinstance(meaning, Wait):
        return text
    if not isinstance(meaning, Operation):
        return _shared_text(text, is_understood=isinstance(meaning, Foreign))
    if (shared := shared_operation(meaning, is_strict=is_strict)) == meaning:
        return text
    if meaning.manifest:  # The text of a test has values, but that of any other manifest has none.
        return text if text == render(meaning) else _shared_text(text, is_understood=True)
    return render(shared)


# --- Operations -----------------------------------------------------------------------------------


def shared_operation(operation: Operation, *, is_strict: bool = False) -> Operation:
    """Return an operation that has only harmless values. It is for display, and must not be run.

    With ``is_strict``, every field of a patch or a manifest counts as a value.
    """
    update: dict[str, Any] = {}
    if operation.argv:
        update["command"] = tuple(harmless_words(operation.argv))
    elif operation.is_free_form:
        field = "manifest" if operation.manifest else "patch"
        update[field] = _shared_documents(getattr(operation.parameters, field), is_strict=is_strict)
    elif variables := operation.flat_parameters().get("env"):
        update["put"] = {k: _value(k, v) for k, v in variables.items() if v is not None}
    return operation.having(operation.parameters.model_copy(update=update))


def _shared_documents(text: str, *, is_strict: bool) -> str:
    try:
        written = documents(text)
    except DocumentError:
        return HIDDEN
    shared = tuple(
        [_patch_step(step, is_strict=is_strict) for step in document]
        if isinstance(document, list)
        else _field(document, (), is_strict=is_strict)
        for document in written
    )
    if shared == written:
        return text
    return "\n".join(json.dumps(each, separators=(",", ":"), ensure_ascii=False) for each in shared)


def _patch_step(step: Any, *, is_strict: bool) -> Any:
    """Return a step of a JSON patch, or an edit of an undo, with only harmless values."""
    path = step.get("path") if isinstance(step, dict) else None
    if not isinstance(path, str | list):
        return _field(step, (), is_strict=True)
    keys = tuple(map(_key_in_path, path.split("/")[1:] if isinstance(path, str) else path))
    if step.get("op") == "splice":  # Its values are only a part of a list.
        keys += (_UNKNOWN,)
    return {
        key: value if key in _PLACE_OF_STEP else _field(value, keys, is_strict=is_strict)
        for key, value in step.items()
    }


def _key_in_path(part: Any) -> str:
    is_index = str(part) == "-" or str(part).isdecimal()
    return _element(part) if is_index or isinstance(part, dict) else str(part)


def _element(item: Any) -> str:
    """Return the key of a list's element in a path, such as ``[LOG_LEVEL]``."""
    return f"[{item['name']}]" if isinstance(item, dict) and "name" in item else _UNKNOWN


def _field(value: Any, keys: tuple[str, ...], *, is_strict: bool) -> Any:
    """Return the value of the field with this path, with only harmless values at any depth."""
    place = tuple(dropwhile(lambda key: not _HAS_VALUES.fullmatch(key), keys))
    has_words = bool(place and COMMAND_FIELD.search(place[0]))
    if isinstance(value, dict):
        if keys[-1:] == (_UNKNOWN,):
            keys = (*keys[:-1], _element(value))
        return {k: _field(item, (*keys, str(k)), is_strict=is_strict) for k, item in value.items()}
    if isinstance(value, list):
        if has_words and not place[1:] and all(isinstance(word, str) for word in value):
            return harmless_words(value)
        return [_field(item, (*keys, _UNKNOWN), is_strict=is_strict) for item in value]
    if place and not _names_variable(place):
        name = " ".join(place)
        is_word = has_words and isinstance(value, str)
        return harmless_words([name, value])[1] if is_word else _value(name, value)
    name = keys[-1] if keys else _UNKNOWN
    return _value(name, value) if is_strict and name not in _NAMES_OBJECTS else value


def _names_variable(place: Sequence[str]) -> bool:
    """Whether a field below ``env`` has the name or the source of a variable, and not its value."""
    _, element, key, *_ = *place, "", ""
    return element.startswith("[") and (key in ("name", "valueFrom") or key.endswith("Ref"))


def _value(name: str, value: Any) -> Any:
    return value if value is None or is_harmless(name, str(value)) else HIDDEN


# --- Texts that are no operation ------------------------------------------------------------------


def _shared_text(text: str, *, is_understood: bool) -> str:
    """Return the harmless words of a text, and those that name its target.

    Unless the text was understood, it ends at the first other word, because it is unknown where
    that value ends.
    """
    start = _SIMPLE_START.match(text)
    words = _words(text) or [*(start[0] if start else "").split(), HIDDEN]
    if words[0] == "ssh":  # Its last word is a command of its own.
        words[-1:] = _words(words[-1]) or [HIDDEN]
    shared = list(_shared_words(words))
    if shared == words and _words(text):
        return text
    if HIDDEN in shared and not is_understood:
        shared = shared[: shared.index(HIDDEN) + 1]
    return shlex.join(shared)


def _shared_words(words: Sequence[str]) -> Iterator[str]:
    end = words.index("--") if "--" in words else len(words)
    shared = harmless_words(words)
    for index, (previous, word) in enumerate(zip(("", *words), words, strict=False)):
        flag, _, value = word.partition("=")
        if index < end and (_is_name(previous, word) or _is_name(flag, value)):
            yield word
        elif flag in ("--env", "--from-literal") and "=" in value:
            yield f"{flag}={harmless_words([value])[0]}"
        else:
            yield shared[index]


def _is_name(previous: str, word: str) -> bool:
    """Whether a word of a command names an object, a namespace, a host or an image."""
    kind, slash, _ = word.partition("/")
    has_kind = bool(slash) and is_built_in(kind)
    follows_kind = previous.isalpha() and len(previous) > len("cm") and is_built_in(previous)
    return bool(_NAME.fullmatch(word)) and (has_kind or follows_kind or previous in _BEFORE_NAMES)


def _words(text: str) -> list[str] | None:
    """Split a command like a shell; None unless it is one simple command."""
    try:
        return [word.text for word in shell.split(text)] or None
    except ParseError:
        return None
