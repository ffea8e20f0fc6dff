"""Protects a hook's running Job from its deletion, and deletes temporary hooks after a failure."""

from contextlib import suppress
from typing import cast

import structlog

from countersign.api.progress import StepProgress
from countersign.cluster.interface import JsonObject
from countersign.errors import AbsentError, ConflictError, RefusedError
from countersign.evidence.judging.diagnosis.failed_job import may_be_running
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.steps.running_step import RunningStep
from countersign.lifecycle.planning.steps.hooks import check_not_running
from countersign.operations.bases.stamp import path_of
from countersign.operations.objects.hooks import is_deleted_after

log = structlog.get_logger()


async def check_hook_has_stopped(step: RunningStep) -> None:
    """Raise ``RejectedError`` if the step would delete a Job that has started since the plan."""
    if step.ref.is_rollback or not (step.planned.clears_hook and step.planned.is_hook_job):
        return
    with suppress(AbsentError):
        live = await step.api.get(await path_of(step.api, step.planned.target))
        if live["metadata"]["uid"] == step.planned.target.uid:
            await check_not_running(step.api, step.operation.one, live)


async def delete_hooks_after_failure(execution: Execution) -> None:
    """Follow the delete policies of the hooks that a failed request has created.

    The planned deletions do not run after a failure, but a hook such as a NetworkPolicy that blocks
    all clients must not stay. Raises ``ApiError`` if a retry may help.
    """
    journal = execution.journal
    entries = journal.progress.steps if journal.progress.failure else ()
    created = [
        (entry, RunningStep(execution, StepRef(entry.step)))
        for entry in reversed(entries)
        if entry.uid and journal.plan.steps[entry.step].hook
    ]
    due = [(entry, step) for entry, step in created if _is_due(entry, step)]
    for entry, step in created if due else ():
        job = {"metadata": {"namespace": step.planned.target.namespace, "uid": entry.uid}}
        if step.planned.creates_job and not entry.job_ended and await may_be_running(step.api, job):
            return  # A migration that is only late may still need the other hooks.
    for entry, step in due:
        await _delete(step, str(entry.uid))


def _is_due(entry: StepProgress, step: RunningStep) -> bool:
    manifest = cast("JsonObject", step.operation.written())
    has_failed = step.planned.creates_job and entry.state != "Succeeded"
    return is_deleted_after(manifest, success=not has_failed)


async def _delete(step: RunningStep, uid: str) -> None:
    options = {"propagationPolicy": "Background", "preconditions": {"uid": uid}}
    try:
        with suppress(AbsentError, ConflictError):  # It is gone, or the name has a new object.
            await step.api.delete(await path_of(step.api, step.planned.target), options)
    except RefusedError as error:
        log.warning("failed to delete a hook", error=str(error))
        return
    failure = step.journal.progress.failure
    if not step.planned.creates_job:  # What a Job has done stays.
        step.note(removed=True)
    elif failure and failure.diagnosis and failure.step == step.ref.index:
        # The advice was to read its log.
        diagnosis = failure.diagnosis.model_copy(update={"advice": ()})
        step.journal.update(failure=failure.model_copy(update={"diagnosis": diagnosis}))
