"""Finds the operations that undo a finished request."""

from __future__ import annotations

from itertools import groupby

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import MAX_REQUEST_STEPS
from countersign.api.phase import Phase
from countersign.client.api import command_name
from countersign.client.errors import ClientError
from countersign.operations.model.operation import MAX_TARGETS, Operation
from countersign.operations.model.plan import PlanStep
from countersign.operations.rollback_rollout import rollback_of
from countersign.parsing.render import render

_YOURSELF = "Propose the reverse change yourself."


def undo_operations(request: ApprovalRequest) -> tuple[Operation, ...]:
    """The operations that undo a request, in the order in which they have to run.

    Raises ``ClientError`` if there are none. Of a request with steps, those without an undo are
    left out (see ``left_out``); any other request is undone whole.
    """
    plan, changed = request.status.plan, request.changed_steps
    if not request.phase.terminal:
        raise ClientError(
            f"{request.key} is {request.phase}: there is nothing to undo yet. To cancel it: "
            f"kubectl countersign cancel {command_name(request)}."
        )
    if plan is None or not changed:
        raise ClientError(_nothing_to_undo(request))
    if len(plan.steps) == 1 and not plan.is_sequence:
        if request.status.undo is None:
            raise _cannot_undo(request, plan.steps[0])
        return (request.status.undo,)
    operations = _reverse_operations(request)
    lasting = [each for each in changed if each.undo is None]
    if lasting and not (plan.is_sequence and operations):
        raise _cannot_undo(request, lasting[-1])
    # The operator does not accept a part of the reverse steps.
    if plan.is_sequence and len(operations) > MAX_REQUEST_STEPS:
        raise ClientError(
            f"Undoing {request.key} takes {len(operations)} steps, and a request can have at most "
            f"{MAX_REQUEST_STEPS}. {_YOURSELF}"
        )
    return operations


def left_out(request: ApprovalRequest) -> str:
    """A sentence about the applied steps that the undo leaves out; empty if there are none."""
    if request.status.progress is None:
        return ""
    summaries = [each.summary for each in request.changed_steps if each.undo is None]
    return f"These steps cannot be undone: {'; '.join(summaries)}." if summaries else ""


def _nothing_to_undo(request: ApprovalRequest) -> str:
    progress = request.status.progress
    if progress is not None:
        if unknown := [each.step + 1 for each in progress.steps if each.changed is None]:
            return (
                f"It is unknown whether step {unknown[0]} of {request.key} was applied, so it "
                "cannot be undone. No other change is left. Check the step's target."
            )
        if progress.rolled_back:
            return f"{request.key} was rolled back: there is nothing left to undo."
    return f"{request.key} has changed nothing: there is nothing to undo."


def _cannot_undo(request: ApprovalRequest, step: PlanStep) -> ClientError:
    ended = "" if request.phase is Phase.SUCCEEDED else " (it did not end as planned)"
    instead = _YOURSELF
    if (rollback := rollback_of(step)) is not None:
        instead = f"To go back to the revision before it, propose: {render(rollback)}"
    return ClientError(f"No operation undoes this{ended}: {step.summary}. {instead}")


def _reverse_operations(request: ApprovalRequest) -> tuple[Operation, ...]:
    """The undo of each step that has one, last step first.

    Successive operations that differ only in their target are combined.
    """
    operations = [each.undo for each in reversed(request.changed_steps) if each.undo is not None]
    combined: list[Operation] = []
    for _, group in groupby(operations, key=lambda each: each.on(operations[0].one).to_json()):
        same = list(group)
        for start in range(0, len(same), MAX_TARGETS):
            first, *others = same[start : start + MAX_TARGETS]
            if others:
                targets = tuple(each.one for each in (first, *others))
                first = first.model_copy(update={"target": None, "targets": targets})
            combined.append(first)
    return tuple(combined)
