"""Finds passwords, tokens and the data of Secrets in requests, where any reader would see them.

A value that the requester has stated to be no password is accepted, but is not sent anywhere else.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import partial
from typing import Any

from pydantic import BaseModel

from countersign.api.approval_request import ApprovalRequest
from countersign.operations.model.change import HIDDEN
from countersign.operations.model.operation import Operation
from countersign.operations.objects.secrets import (
    PRIVATE_KEY,
    Password,
    comments_in,
    contains_secret,
    passwords_in,
)
from countersign.parsing.render import action_text
from countersign.parsing.secret_data import (
    NO_SECRETS,
    operation_has_secret_data,
    text_has_secret_data,
)
lazy from countersign.parsing.runbook import parse_steps

_ACTIONS = ("action", "operation", "steps")
_NAMES_SHOWN = 5
_RECOGNIZABLE = 8
"""A longer value is also hidden where a message has only its beginning."""
_MOST_SEARCHED = 64
"""With more values, a sentence is hidden as a whole, because each value slows the search."""
_READERS = "which anyone who can read requests would see"


def secret_problem(spec: Mapping[str, Any]) -> str | None:
    """Why a spec, valid or not, must not be stored; None if no secret value is found in it.

    The message never contains the value.
    """
    steps = list(_parsed_steps(spec))
    if any(_has_secret_data(step, parsed) for step, parsed in steps):
        return NO_SECRETS
    for field, value in spec.items():
        is_prose = field == "description" and value == _prose(spec)
        if field not in (*_ACTIONS, "notPasswords") and not is_prose and contains_secret(value):
            return _to_remove(field)
    names = dict.fromkeys(password.name for step in steps for password in _passwords(*step))
    in_prose = dict.fromkeys(password.name for password in passwords_in(_prose(spec)))
    if PRIVATE_KEY in names | in_prose:
        return f"The request contains a private key, {_READERS}. Keep it in a Secret."
    if shown := _not_admitted(in_prose, spec):
        return f"{_to_remove('description')} {_how_to_admit(shown)}"
    if shown := _not_admitted(names, spec):
        return (
            f"The request seems to contain a password or token in {', '.join(shown)}, {_READERS}. "
            "Read it from a Secret instead, for example through an environment variable. "
            f"{_how_to_admit(shown)}"
        )
    return None


def _to_remove(field: str) -> str:
    return f"spec.{field} seems to contain a password or token, {_READERS}. Remove it."


def _prose(spec: Mapping[str, Any]) -> str:
    """The description if it has several words, because ``public_request`` rewrites only those."""
    description = spec.get("description")
    return description if isinstance(description, str) and " " in description else ""


def _not_admitted(names: Iterable[str], spec: Mapping[str, Any]) -> list[str]:
    stated = spec.get("notPasswords")
    rejected = [name for name in names if not (isinstance(stated, list) and name in stated)]
    return rejected[:_NAMES_SHOWN]


def _how_to_admit(names: Iterable[str]) -> str:
    options = " ".join(f"--not-password={name}" for name in names)
    return f"If it is no password, add {options}, or list the name in spec.notPasswords."


def _parsed_steps(spec: Mapping[str, Any]) -> Iterator[tuple[Mapping[str, Any], Operation | None]]:
    """Yield each part of a spec that can have an action, with the operation of its text."""
    steps = spec.get("steps")
    for step in (spec, *(steps if isinstance(steps, list) else ())):
        if isinstance(step, Mapping):
            action = str(step.get("action") or "")
            meanings = (own.meaning for own in parse_steps([action])) if action else ()
            yield step, next((own for own in meanings if isinstance(own, Operation)), None)


def _has_secret_data(step: Mapping[str, Any], parsed: Operation | None) -> bool:
    if operation_has_secret_data(step.get("operation")):
        return True
    if parsed is None:
        return text_has_secret_data(str(step.get("action") or ""))
    return operation_has_secret_data(parsed.to_json())


def _passwords(step: Mapping[str, Any], parsed: Operation | None) -> Iterator[Password]:
    """Yield the passwords of a step. A patch or manifest is read as values, and not as text."""
    text = str(step.get("action") or "")
    yield from passwords_in(comments_in(text) if parsed and parsed.is_free_form else text)
    yield from passwords_in([step.get("operation"), parsed and parsed.to_json()])


def exposed_secret(request: ApprovalRequest) -> str | None:
    """The error for a stored request that contains a secret value; None if none is found."""
    fields = {*_ACTIONS, "left_out", "description", "links", "not_passwords"}
    problem = secret_problem(request.spec.to_json(only=fields))
    return problem and f"{problem} If the value is secret, it is exposed and must be replaced."


def public_action(request: ApprovalRequest) -> str:
    """The action as it may be sent to chats and the knowledge base.

    Only the plan shows whose value a JSON patch replaces in a list of variables.
    """
    steps = request.status.plan.steps if request.status.plan else ()
    changes = (*step.in_full for step in steps if step.operation.is_free_form)
    is_private = request.spec.not_passwords or exposed_secret(request)
    if is_private or any(contains_secret(c.after, c.path) for c in changes):
        return HIDDEN
    return action_text(request)


def public_text(request: ApprovalRequest, text: str) -> str:
    """Return a text without the values that the request's ``spec.notPasswords`` admits."""
    return _hiding(request)(text) if request.spec.not_passwords else text


def public_request(request: ApprovalRequest) -> ApprovalRequest:
    """Return a copy for notifications and records, with ``public_text`` in all its sentences."""
    if not request.spec.not_passwords:
        return request
    copy: ApprovalRequest = _with_sentences(request, _hiding(request))
    return copy


def _hiding(request: ApprovalRequest) -> Callable[[str], str]:
    steps = _parsed_steps(request.spec.to_json(only=set(_ACTIONS)))
    in_steps = (*_passwords(*step) for step in steps)
    values = sorted({each.value for each in (*in_steps, *passwords_in(request.spec.description))})
    if len(values) > _MOST_SEARCHED:
        return lambda _: HIDDEN
    patterns = [
        rf"{re.escape(value[:_RECOGNIZABLE])}\S*"
        if len(value) > _RECOGNIZABLE
        else rf"(?<!\w){re.escape(value)}(?!\w)"
        for value in values
    ]
    phrases = [re.escape(value) for value in values if " " in value]
    return partial(re.compile("|".join((*phrases, *patterns)) or "(?!)").sub, HIDDEN)


def _with_sentences(value: Any, rewrite: Callable[[str], str]) -> Any:
    """Rewrite the texts of a model that have several words, unlike names and enumerations."""
    if isinstance(value, BaseModel) and not isinstance(value, Operation):
        return value.model_copy(update=_with_sentences(dict(value), rewrite))
    if isinstance(value, dict):
        return {key: _with_sentences(item, rewrite) for key, item in value.items()}
    if type(value) is tuple:  # An ObjectKey is a tuple too.
        return tuple(_with_sentences(item, rewrite) for item in value)
    return rewrite(value) if isinstance(value, str) and " " in value else value
