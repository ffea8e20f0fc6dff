"""Gives up the fields that a rollback or undo has restored on the objects of a Helm release.

Helm 4 applies server-side, and rejects an upgrade that changes a field with another owner. The
judge reads the owners, so this runs after the verdict. It changes nothing but ``managedFields``.
"""

from collections.abc import Iterator, Sequence
from copy import deepcopy

from countersign.cluster.interface import FIELD_MANAGER, Api, JsonObject, PatchType
from countersign.cluster.objects import part
from countersign.errors import ApiError, ConflictError, RejectedError
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.operations.bases.patch_operation import TRIES
from countersign.operations.bases.stamp import path_of, stamps_on
from countersign.operations.model.change import Change
from countersign.operations.model.plan import Plan
from countersign.operations.model.target import ObjectReference
from countersign.operations.objects.fields import disown
from countersign.operations.objects.gitops import is_applied_by_helm
from countersign.operations.objects.managed_fields import entries_of
from countersign.schema.notices import Notice


async def release_helm_fields(execution: Execution) -> list[Notice]:
    """Give up the ownership of the restored fields on Helm's objects, and return any warnings.

    There is a warning for each object on which that has failed.
    """
    journal, warnings = execution.journal, []
    for ref, changes in _restored(journal):
        target, outcome = journal.plan.steps[ref.index].target, execution.outcomes.get(ref)
        api = execution.cluster.acting_as(journal.account(ref))
        # After a restart, this process has not seen the object yet.
        live = await _read(api, target) if outcome is None else outcome.live
        if not _is_of_helm(journal.plan, target, live):
            continue
        try:
            await _release(api, target, changes, journal.request.metadata.uid)
        except ApiError, RejectedError:
            text = f"A helm upgrade that changes {target.described} may need --force-conflicts."
            warnings.append(Notice.of("Helm", text, target.key))
    return warnings


async def _read(api: Api, target: ObjectReference) -> JsonObject | None:
    """Return a target as it is now; None if it does not exist or cannot be read."""
    try:
        return await api.get(await path_of(api, target))
    except ApiError, RejectedError:
        return None


def _is_of_helm(plan: Plan, target: ObjectReference, live: JsonObject | None) -> bool:
    """Whether Helm applies an object. If that cannot be read, the plan's warnings decide."""
    if live is not None:
        return is_applied_by_helm(live)
    return ("Helm", target.key) in ((n.reason, n.target) for n in plan.notices or ())


def _restored(journal: Journal) -> Iterator[tuple[StepRef, Sequence[Change]]]:
    """Yield each rollback, and each step of an undo, that has written fields, with its changes."""
    steps, progress = journal.plan.steps, journal.progress
    for entry in progress.rollback:
        if entry.changed and entry.reversal and steps[entry.step].target.uid:
            yield StepRef(entry.step, is_rollback=True), entry.reversal.changes
    for index in progress.in_effect if journal.request.spec.undoes else ():
        if steps[index].operation.writes_fields:
            yield StepRef(index), steps[index].in_full


async def _release(api: Api, target: ObjectReference, changes: Sequence[Change], uid: str) -> None:
    """Remove the changed fields from the operator's entry in an object's ``managedFields``."""
    path = await path_of(api, target)
    for tries_left in reversed(range(TRIES)):
        live = await api.get(path)
        if not (is_applied_by_helm(live) and stamps_on(live)[0].startswith(uid)):
            return  # A later request owns what it has written.
        entries = deepcopy(entries_of(live))
        for entry in (entry for entry in entries if entry.get("manager") == FIELD_MANAGER):
            for change in (change for change in changes if change.path.is_field):
                disown(part(entry, "fieldsV1"), live, change.path)
        if entries == entries_of(live):
            return
        own = {"managedFields": entries, "resourceVersion": live["metadata"]["resourceVersion"]}
        try:  # An apply would delete the fields that it no longer lists.
            await api.patch(path, {"metadata": own}, form=PatchType.MERGE)
        except ConflictError:
            if not tries_left:
                raise
        else:
            return
