"""Copies requests for the knowledge base, without the texts that can quote a hidden value.

The parser, the API server, the kubelet and programs quote values in any form: shortened, escaped or
encoded. So their messages are left out as a whole. What the operator states about a request from
its own fields stays, such as the reason of a failure, the counts of pods and the rollback.
"""

from collections.abc import Iterable
from typing import Any

from pydantic import BaseModel

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import CANCELLATIONS, Cause, Failure
from countersign.api.conditions import Condition, ConditionType
from countersign.api.helped import Helped
from countersign.api.hold import HoldStatus
from countersign.api.progress import StepProgress
from countersign.api.status import TimelineEvent
from countersign.incidents.shared_actions import may_be_quoted, shared_command, shared_operation
from countersign.operations.model.change import HIDDEN
from countersign.operations.model.operation import Operation
from countersign.parsing.request_secrets import public_request

_LEFT_OUT = "Only the request has the details, because they can quote a value."
_QUOTING_FIELDS = ("message", "harm", "happened", "error", "detail", "trouble")
_OUTPUT_FIELDS = ("output", "stdout", "stderr")
_OWN_REASONS = ("TargetNotFound", "Forbidden")
"""The messages with these reasons name only objects, accounts and permissions."""
_OWN_CAUSES = (
    *CANCELLATIONS,
    *(Cause.URL_WORSE, Cause.METRIC_FAILED, Cause.METRIC_UNKNOWN),
    *(Cause.REVERTED, Cause.TARGET_DELETED, Cause.OVERTAKEN, Cause.LATER_REQUEST),
)
_BEFORE_SUMMARIES = " These steps cannot be undone: "
"""The plugin ends the description of an undo with them, and that of a command has its words."""


def shared_request(request: ApprovalRequest) -> ApprovalRequest:
    """Return a copy for the knowledge base, which is only good for writing texts about it.

    It still has the action, for which there is ``shared_action``.
    """
    spec, status = (public := public_request(request)).spec, public.status
    update: dict[str, Any] = {}
    if spec.left_out:
        update["left_out"] = tuple(
            lines.model_copy(update={"command": lines.command and shared_command(lines.command)})
            for lines in spec.left_out
        )
    if spec.undoes:
        update["description"] = spec.description.partition(_BEFORE_SUMMARIES)[0]
    if may_be_quoted(request):
        own = {"timeline": shared_events(request, status.timeline), "message": _message(public)}
        status = _without_quotes(status).model_copy(update=own)
    return public.model_copy(update={"spec": spec.model_copy(update=update), "status": status})


def shared_events(
    request: ApprovalRequest, events: Iterable[TimelineEvent]
) -> tuple[TimelineEvent, ...]:
    """Return events of a request's timeline, without the descriptions that can quote a value."""
    if not may_be_quoted(request):
        return tuple(events)
    steps = request.status.plan.steps if request.status.plan else ()
    # A policy quotes the command that it does not list.
    has_command = any(step.operation.argv for step in steps)
    kept = ("propose", "record") if has_command else ("propose", "record", "sign", "decide")
    return tuple(
        event
        if event.type in kept or (event.type, event.status) == ("exec", "success")
        else event.model_copy(update={"description": ""})
        for event in events
    )


def _message(request: ApprovalRequest) -> str | None:
    """Return ``status.message``, which is the result of a request that has not started."""
    planned = request.status.condition(ConditionType.PLANNED)
    if planned is None or planned.status != "False":
        return _LEFT_OUT
    is_own = planned.reason in _OWN_REASONS
    return request.status.message if is_own else f"{planned.reason}: {_LEFT_OUT}"


def _without_quotes(value: Any) -> Any:
    """Return a part of a status without the messages of others, and without output."""
    if isinstance(value, Operation):  # The title of a step can have its command.
        return shared_operation(value) if value.argv else value
    if type(value) is tuple:  # An ObjectKey is a tuple too.
        return tuple(map(_without_quotes, value))
    if not isinstance(value, BaseModel) or _has_own_words(value):
        return value
    update = {name: _without_quotes(item) for name, item in value if item}
    update |= {name: HIDDEN for name in _QUOTING_FIELDS if name in update}
    update |= {name: "" for name in _OUTPUT_FIELDS if name in update}
    if isinstance(value, Failure):
        update |= {"message": f"{value.reason}: {_LEFT_OUT}", "diagnosis": None, "harm": None}
    elif " " in update.get("cause", ""):  # A note has a sentence there, and a result has a name.
        update["cause"] = HIDDEN
    return value.model_copy(update=update)


def _has_own_words(part: BaseModel) -> bool:
    """Whether the operator writes the message of this part from names and numbers alone."""
    match part:
        case StepProgress():
            return part.state == "Succeeded"
        case Failure():
            is_own = part.cause in _OWN_CAUSES or part.reason in _OWN_REASONS
            return is_own and part.harm is None
        case Condition():
            return part.type is ConditionType.REVERTED
        case _:
            return isinstance(part, Helped | HoldStatus)
