"""Finds passwords, tokens and the data of Secrets in requests, where any reader would see them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.operations.model.operation import Operation
from countersign.operations.objects.secrets import HIDDEN, secret_field
from countersign.parsing.render import action_text
from countersign.parsing.secret_data import (
    NO_SECRETS,
    operation_has_secret_data,
    text_has_secret_data,
)


def secret_problem(spec: Mapping[str, Any]) -> str | None:
    """Why a spec, valid or not, must not be stored; None if no secret value is found in it.

    The message never contains the value.
    """
    steps = spec.get("steps")
    parts = (each for each in steps if isinstance(each, Mapping)) if isinstance(steps, list) else ()
    return next(filter(None, map(_problem, (spec, *parts))), None)


def _problem(spec: Mapping[str, Any]) -> str | None:
    from countersign.parsing.runbook import parse_steps  # noqa: PLC0415 - it loads all operations

    action = str(spec.get("action") or "")
    meanings = (own.meaning for own in parse_steps([action])) if action else ()
    parsed = next((own.to_json() for own in meanings if isinstance(own, Operation)), None)
    in_action = operation_has_secret_data(parsed) if parsed else text_has_secret_data(action)
    if in_action or operation_has_secret_data(spec.get("operation")):
        return NO_SECRETS
    if (field := secret_field(spec) or secret_field(parsed)) is None:
        return None
    return (
        f"The request contains a password or token in {field}, which anyone who can read requests "
        "would see. Read it from a Secret instead, for example through an environment variable."
    )


def exposed_secret(request: ApprovalRequest) -> str | None:
    """The error for a stored request that contains a secret value; None if none is found."""
    fields = {"action", "operation", "steps", "left_out", "description", "links"}
    proposal = request.spec.to_json(only=fields)
    problem = secret_problem(proposal)
    return problem and f"{problem} The value in this request is exposed and must be replaced."


def public_action(request: ApprovalRequest) -> str:
    """The action as it may be sent to chats and the knowledge base."""
    return HIDDEN if exposed_secret(request) else action_text(request)
