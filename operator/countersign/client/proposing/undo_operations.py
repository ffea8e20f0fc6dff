"""Finds the operations that undo a finished request."""

from itertools import groupby

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import MAX_REQUEST_STEPS
from countersign.api.phase import Phase
from countersign.client.api import command_on
from countersign.client.errors import ClientError
from countersign.client.waiting import how_to_stop
from countersign.operations.model.operation import MAX_TARGETS, Operation
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.reverse.outlook import undo_outlook
from countersign.operations.rollback_rollout import rollback_of
from countersign.parsing.render import render
from countersign.schema.models import format_seconds

_YOURSELF = "Propose the reverse change yourself."


def undo_operations(request: ApprovalRequest) -> tuple[Operation, ...]:
    """The operations that undo a request, in the order in which they have to run.

    Raises ``ClientError`` if there are none. Steps without an undo are left out: see ``caveats``.
    If all others are undone, they are undone again, because users may have repeated the change.
    """
    if not request.phase.terminal:
        cancel = f" To cancel it: {command_on(request, 'cancel')}."
        advice = cancel if request.phase is Phase.PENDING else how_to_stop(request)
        raise ClientError(
            f"{request.key} is {request.phase}: there is nothing to undo yet.{advice}"
        )
    if not request.undoable_steps:
        if lasting := _without_undo(request):
            changes = [step for step in lasting if step.operation.leaves_a_change]
            raise _cannot_undo(request, (changes or lasting)[-1])
        raise ClientError(_nothing_to_undo(request))
    if request.has_expired_undo and (expired := request.status.old_values):
        raise ClientError(
            f"{request.key} can no longer be undone: its old values expired at "
            f"{format_seconds(expired.until)}. {_YOURSELF}"
        )
    if request.has_lost_old_values:
        why = "could not be saved"
        if any(step.planned.removes_password for step in request.undoable_steps):
            why = "had a password, and were deleted when it ended"
        raise ClientError(f"{request.key} cannot be undone: its old values {why}. {_YOURSELF}")
    operations, plan = _reverse_operations(request), request.status.plan
    # The operator does not accept a part of the reverse steps.
    if plan is not None and plan.is_ordered and len(operations) > MAX_REQUEST_STEPS:
        raise ClientError(
            f"Undoing {request.key} takes {len(operations)} steps, and a request can have at most "
            f"{MAX_REQUEST_STEPS}. {_YOURSELF}"
        )
    return operations


def caveats(request: ApprovalRequest) -> str:
    """Sentences about what the undo repeats or leaves out; empty if there is nothing to add."""
    summaries = "; ".join(step.bare_summary for step in _without_undo(request))
    repeats = (
        "" if request.left_to_undo else f"It was already undone by {', '.join(request.undone_by)}."
    )
    if any(step.forward and step.forward.overwritten for step in request.left_to_undo):
        repeats = "Another writer has changed its targets since, and this can replace that change."
    return f"{repeats} These steps cannot be undone: {summaries}.".strip() if summaries else repeats


def _without_undo(request: ApprovalRequest) -> list[PlanStep]:
    """Return the applied steps that an undo leaves as they are."""
    if (plan := request.status.plan) is None:
        return []
    outlook = undo_outlook(plan, [step.index for step in request.changed_steps])
    return [plan.steps[index] for index in outlook.lasting if not plan.steps[index].clears_hook]


def _nothing_to_undo(request: ApprovalRequest) -> str:
    if unknown := [step.number for step in request.steps if step.applied is None]:
        return (
            f"It is unknown whether step {unknown[0]} of {request.key} was applied, so it "
            "cannot be undone. No other change is left. Check the step's target."
        )
    if request.rollback_outcome is not None:
        return f"{request.key} was rolled back: there is nothing left to undo."
    return f"{request.key} has changed nothing: there is nothing to undo."


def _cannot_undo(request: ApprovalRequest, step: PlanStep) -> ClientError:
    ended = "" if request.phase is Phase.SUCCEEDED else " (it did not end as planned)"
    instead = _YOURSELF
    if (rollback := rollback_of(step)) is not None:
        instead = f"To go back to the revision before it, propose: {render(rollback)}"
    return ClientError(f"No operation undoes this{ended}: {step.summary}. {instead}")


def _reverse_operations(request: ApprovalRequest) -> tuple[Operation, ...]:
    """The undo of each step that is left, last step first.

    Successive operations that differ only in their target are combined.
    """
    operations = [
        undo for _, undo in request.undo_of(request.left_to_undo or request.undoable_steps)
    ]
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
