"""Saves the ConfigMap values that a step replaces, and deletes removed passwords at the end."""

from __future__ import annotations

import structlog

from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError, RejectedError, is_transient
from countersign.lifecycle.execution import messages
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.steps.running_step import RunningStep
from countersign.operations.reverse.saved_values import SavedValues

log = structlog.get_logger()


async def save_old_values(step: RunningStep, live: JsonObject) -> None:
    """Copy the values, and record the copy. Raises ``RejectedError`` if a rollback needs it."""
    journal, owner = step.journal, step.journal.request.metadata
    if (saved := SavedValues.of(step.planned.undo)) is None:
        return
    try:
        step.note(copy_uid=await saved.save(step.api, live, owner.name, owner.uid))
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
        except ApiError as error:
            if is_transient(error):
                raise
            log.warning("failed to delete saved values", error=str(error))
        else:
            step.note(copy_uid=None)
