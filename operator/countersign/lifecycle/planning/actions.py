"""Reads the actions of a request: its operations, and the waits and read-only lines among them."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from countersign.api.approval_request import ApprovalRequest
from countersign.errors import RejectedError
from countersign.operations.model.operation import Operation
from countersign.parsing import parse
from countersign.parsing.rejection import Foreign, Rejection
from countersign.parsing.request_secrets import exposed_secret
from countersign.parsing.runbook import Action, parse_steps


def parse_operations(request: ApprovalRequest) -> list[Operation]:
    """The operations of a request, with all namespaces. Raises ``RejectedError``."""
    if exposed := exposed_secret(request):
        raise RejectedError("Invalid", exposed)
    meanings = (action.meaning for action in parse_actions(request))
    namespace = request.metadata.namespace
    return [
        meaning.in_namespace(namespace) for meaning in meanings if isinstance(meaning, Operation)
    ]


def parse_actions(request: ApprovalRequest) -> list[Action]:
    """Return what the entries of ``spec.all_steps`` mean. Raises ``RejectedError``."""
    spec = request.spec
    written = [step.operation or step.action or "" for step in spec.all_steps]
    actions = [Action(parse(spec.action), spec.action)] if spec.action else parse_steps(written)
    for action in actions:
        with in_action(request, action.entry + 1):
            if isinstance(action.meaning, Rejection):
                raise RejectedError("Unparseable", action.meaning.message)
            if isinstance(action.meaning, Foreign):
                raise RejectedError("Unsupported", action.meaning.message)
    return actions


@contextmanager
def in_action(request: ApprovalRequest, number: int) -> Iterator[None]:
    """Name the action in a ``RejectedError``, if the request has several.

    It is not called a step, because its plan would have one step for each of its objects.
    """
    try:
        yield
    except RejectedError as error:
        if len(request.spec.all_steps) == 1:
            raise
        raise RejectedError(error.reason, f"Action {number}: {error}") from error
