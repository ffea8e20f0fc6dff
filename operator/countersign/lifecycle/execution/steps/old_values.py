"""Saves the hidden values that a step replaces, and deletes removed passwords at the end."""

import structlog

from countersign.cluster.interface import JsonObject
from countersign.errors import RefusedError, RejectedError
from countersign.lifecycle.execution import messages
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.steps.running_step import RunningStep
from countersign.operations.reverse.revision_values import RevisionValues
from countersign.operations.reverse.saved_values import SavedValues

log = structlog.get_logger()


async def save_old_values(step: RunningStep, live: JsonObject) -> None:
    """Record the copy or revision with the values. Raises ``RejectedError`` if a rollback needs it.

    It also raises a transient ``ApiError``.
    """
    journal, owner = step.journal, step.journal.request.metadata
    try:
        if copied := SavedValues.of(step.planned.undo):
            step.note(copy_uid=await copied.save(step.api, live, owner.name, owner.uid))
        elif kept := RevisionValues.of(step.planned.undo):
            step.note(copy_uid=await kept.save(step.api, live))
        else:
            return
    except RejectedError as error:
        if step.planned.rollback:
            raise
        log.warning("the step runs without an undo", error=str(error))
        return
    await journal.record(messages.starting_message(journal.plan, step.ref, step.planned))


async def delete_saved_passwords(execution: Execution) -> None:
    """Delete the copies with a password that the request has removed. No rollback needs them now.

    Raises ``ApiError`` if a retry may help. A copy that cannot be deleted expires like any other.
    """
    journal = execution.journal
    for entry in journal.progress.steps:
        step = RunningStep(execution, StepRef(entry.step))
        if not (step.planned.removes_password and (saved := SavedValues.of(step.planned.undo))):
            continue
        try:
            await saved.delete(step.api, journal.request.metadata.uid)
        except RefusedError as error:
            log.warning("failed to delete saved values", error=str(error))
        else:
            step.note(copy_uid=None)
