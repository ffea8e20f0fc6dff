"""Operations that start one sync of an Argo CD Application, exactly once.

Argo CD syncs when the Application's field ``operation`` is set, reports the progress in
``status.operationState``, and adds a successful sync to ``status.history``. All three have the
user name that started the sync, which identifies the request. See decision 22.
"""

from abc import abstractmethod
from collections.abc import Sequence
from contextlib import suppress

from countersign.cluster.interface import Api, JsonObject, PatchType
from countersign.cluster.objects import listed, part
from countersign.errors import AbsentError, ApiError, ConflictError, StaleError
from countersign.operations.bases.patch_operation import TRIES
from countersign.operations.bases.stamp import STAMP, is_stamped, path_of, reference, stamp_after
from countersign.operations.model.change import Change
from countersign.operations.model.operation import Operation
from countersign.operations.model.outcome import Outcome, Progress, StepContext, Trace
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.objects import application
from countersign.operations.objects.application import Release, initiator, last_sync
from countersign.operations.objects.secrets import without_secrets
from countersign.schema.models import format_seconds
from countersign.text.untrusted import clip

REVISION = "revision"
"""The field of the change that has the approved revisions."""


def user_of(context: StepContext) -> str:
    """The user name that Argo CD shows for the sync of a request."""
    return f"countersign:{context.stamp}"


class SyncOperation(Operation):
    """Subclasses define the sync with methods without I/O."""

    verbs = ("patch",)
    starts_sync = True
    writes_fields = is_deletion = False
    delegates = True
    leaves = "Argo CD continues the sync"

    @abstractmethod
    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        """What approvers approve. Raises ``RejectedError`` if the sync is not possible."""

    @abstractmethod
    def sync(self, live: JsonObject) -> JsonObject:
        """The value of ``operation.sync``."""

    def check_as_planned(self, planned: PlannedChange, live: JsonObject) -> None:
        super().check_as_planned(planned, live)
        with planned.stale_if_rejected():
            planned.check_same_changes(self.changes(live))

    async def write(
        self, api: Api, live: JsonObject, context: StepContext, *, dry_run: bool = False
    ) -> JsonObject:
        """Start the sync, unless the Application has changed since ``live`` was read."""
        path = await path_of(api, self.one)
        target = reference(path, self.one.kind, live)
        body = {
            "metadata": {
                "uid": target.uid,
                "resourceVersion": target.resource_version,
                "annotations": {STAMP: stamp_after(context.stamp, target.executed)},
            },
            "operation": {"sync": self.sync(live), "initiatedBy": {"username": user_of(context)}},
        }
        return await api.patch(path, body, form=PatchType.MERGE, dry_run=dry_run)

    async def execute(self, api: Api, planned: PlannedChange, context: StepContext) -> Outcome:
        """Start the sync, unless an earlier attempt has done so."""
        path = await path_of(api, planned.target)
        for _ in range(TRIES):
            live = await api.get(path)
            if context.applied or _has_started(live, context):
                return Outcome(changed=True, live=live, watched=path, earlier=True)
            self.check_as_planned(planned, live)
            if _may_have_lost_trace(live, context):
                raise StaleError(
                    f"{planned.described} has started another sync since the approval."
                )
            if application.is_syncing(live):  # Argo CD would drop a second operation silently.
                raise ApiError(f"another sync of {planned.described} is in progress", code=409)
            with suppress(ConflictError):
                return Outcome(
                    changed=True, live=await self.write(api, live, context), watched=path
                )
        raise ApiError(f"{planned.described} keeps changing", code=409)

    async def trace(self, api: Api, planned: PlannedChange, context: StepContext) -> Trace:
        live = await _same_object(api, planned)
        if live is None:
            return Trace.GONE
        return Trace.DONE if _has_started(live, context) else Trace.NONE

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        """Always report the sync as underway; only ``poll`` can tell it from other syncs."""
        return Progress("underway", "the sync is in progress")

    async def poll(
        self, api: Api, planned: PlannedChange, outcome: Outcome, context: StepContext
    ) -> Progress:
        """The result of this request's sync. Other syncs of the Application do not count."""
        live, user = await _same_object(api, planned), user_of(context)
        if live is None:
            return self.gone(planned)
        state = last_sync(live)
        if initiator(part(state, "operation")) == user:
            return _of_state(planned.changes, state)
        for each in listed(part(live, "status"), "history"):
            if initiator(each) == user:
                return _succeeded(planned.changes, each)
        if initiator(part(live, "operation")) == user:
            return Progress("underway", "Argo CD has not started the sync yet")
        return Progress("superseded", "Argo CD has no record of the sync, so its result is unknown")


async def _same_object(api: Api, planned: PlannedChange) -> JsonObject | None:
    try:
        live = await api.get(await path_of(api, planned.target))
    except AbsentError:
        return None
    return live if live["metadata"]["uid"] == planned.target.uid else None


def _has_started(live: JsonObject, context: StepContext) -> bool:
    """Whether an Application shows this request's sync, by the stamp or by the user name.

    An ApplicationSet removes the stamp, but not the user name.
    """
    operations = (part(live, "operation"), part(last_sync(live), "operation"))
    records = (*operations, *listed(part(live, "status"), "history"))
    return is_stamped(live, context) or user_of(context) in map(initiator, records)


def _may_have_lost_trace(live: JsonObject, context: StepContext) -> bool:
    """Whether an owner can have removed the stamp, and a later sync the record of a failed one."""
    if not part(live, "metadata").get("ownerReferences"):
        return False
    if live.get("operation") and not last_sync(live):  # Argo CD clears it for the next sync.
        return True
    return str(last_sync(live).get("startedAt") or "") >= format_seconds(context.approved_at)


def _of_state(changes: Sequence[Change], state: JsonObject) -> Progress:
    phase = state.get("phase")
    if phase == "Succeeded":
        return _succeeded(changes, part(state, "syncResult"))
    text = "the sync failed" if phase in application.ENDED else "the sync is in progress"
    if message := clip(without_secrets(str(state.get("message") or "")), 500):
        text = f"{text}: {message}"
    return Progress("degraded" if phase in application.ENDED else "underway", text)


def _succeeded(changes: Sequence[Change], result: JsonObject) -> Progress:
    synced = Release.of(result, result).described
    if any(each.field == REVISION and each.after == synced for each in changes):
        return Progress("done", f"Argo CD has synced revision {clip(synced, 500)}")
    return Progress("degraded", f"Argo CD has synced another revision: {clip(synced, 500)}")
