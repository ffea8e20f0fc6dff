"""Parses the actions of a request into operations, waits and read-only commands."""

from collections.abc import Iterator
from contextlib import contextmanager

from countersign.api.approval_request import ApprovalRequest
from countersign.errors import RejectedError
from countersign.operations.model.operation import Operation
from countersign.parsing.rejection import Foreign, Rejection
from countersign.parsing.request_secrets import exposed_secret
from countersign.parsing.runbook import Action, parse_steps


def parse_operations(request: ApprovalRequest) -> list[Operation]:
    """Parse a request's actions, and return its operations with their namespaces filled in.

    Raises ``RejectedError`` if an action is invalid, or if the request exposes a secret.
    """
    if exposed := exposed_secret(request):
        raise RejectedError("Invalid", exposed)
    meanings = (action.meaning for action in parse_actions(request))
    namespace = request.metadata.namespace
    return [
        meaning.in_namespace(namespace) for meaning in meanings if isinstance(meaning, Operation)
    ]


def parse_actions(request: ApprovalRequest) -> list[Action]:
    """Parse each step of a request into operations, waits and read-only commands.

    Raises ``RejectedError`` if a step cannot be parsed or is not supported.
    """
    actions = parse_steps([step.operation or step.action or "" for step in request.spec.all_steps])
    for action in actions:
        with in_action(request, action.entry + 1):
            if isinstance(action.meaning, Rejection):
                raise RejectedError("Unparseable", action.meaning.message)
            if isinstance(action.meaning, Foreign):
                raise RejectedError("Unsupported", action.meaning.message)
    return actions


@contextmanager
def in_action(request: ApprovalRequest, number: int) -> Iterator[None]:
    """Prefix a ``RejectedError`` from the block with ``Action N:``, if there are several.

    The message says "action" and not "step", because a plan has one step for each object of an
    action.
    """
    try:
        yield
    except RejectedError as error:
        if len(request.spec.all_steps) == 1:
            raise
        raise RejectedError(error.reason, f"Action {number}: {error}") from error
