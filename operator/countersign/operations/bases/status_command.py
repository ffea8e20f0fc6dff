"""Operations that give a command to a controller by writing the status of its object.

The API server ignores metadata in a write to the status of a custom resource, so the stamp is
written first, and the command second. Both have the resourceVersion as a precondition. The stamp
alone therefore means that the command may have been given. A later attempt gives it only if the
object is still in the approved state, which every command ends.
"""

from abc import abstractmethod
from contextlib import suppress
from dataclasses import replace

from countersign.cluster.interface import Api, JsonObject, ObjectPath, PatchType
from countersign.errors import OUTCOME_UNKNOWN, ApiError, ConflictError, RejectedError, StaleError
from countersign.operations.bases.patch_operation import DRY_RUN, TRIES
from countersign.operations.bases.stamp import (
    STAMP,
    find_stamp,
    is_stamped,
    path_of,
    reference,
    stamp_after,
    stamps_on,
)
from countersign.operations.model.change import Change
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.outcome import Outcome, StepContext, Trace
from countersign.operations.model.planned_change import PlannedChange


class StatusCommand(Operation):
    """A command in the status of the target. Subclasses define it with methods without I/O."""

    verbs = ("patch",)
    writes_fields = is_deletion = False

    @abstractmethod
    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        """The state that is approved, and what changes. Raises ``RejectedError``."""

    @abstractmethod
    def status_patch(self, live: JsonObject) -> JsonObject:
        """The fields of the status to write."""

    @abstractmethod
    def summary(self, live: JsonObject) -> str:
        """The action in one sentence, without a period."""

    @abstractmethod
    def is_current(self, live: JsonObject) -> bool:
        """Whether the status belongs to the current spec."""

    @abstractmethod
    def shows_command(self, planned: PlannedChange, live: JsonObject) -> bool:
        """Whether the object is in a state that the command leads to."""

    @abstractmethod
    def has_moved(self, live: JsonObject, context: StepContext) -> bool:
        """Whether the object may have left the approved state and returned since the approval."""

    async def plan(self, api: Api) -> Draft:
        path = await path_of(api, self.one)
        live = await api.get(path)
        target = reference(path, self.one.kind, live)
        draft = Draft(target, self.changes(live), self.summary(live), live)
        if draft.changes:
            await api.patch(path, _stamped(live, DRY_RUN), form=PatchType.MERGE, dry_run=True)
            body = {"status": self.status_patch(live)}
            await api.patch(_status(path), body, form=PatchType.MERGE, dry_run=True)
        return draft

    def check_as_planned(self, planned: PlannedChange, live: JsonObject) -> None:
        super().check_as_planned(planned, live)
        with planned.stale_if_rejected():
            changes = self.changes(live)
        planned.check_same_changes(changes)

    async def execute(self, api: Api, planned: PlannedChange, context: StepContext) -> Outcome:
        """Give the command, unless an earlier attempt may have done so."""
        path = await path_of(api, planned.target)
        live = await api.get(path)
        if planned.changes and self._was_given(planned, live, context):
            return Outcome(changed=True, live=live, watched=path, earlier=True)
        for _ in range(TRIES):
            self.check_as_planned(planned, live)
            if not planned.changes:
                return Outcome(changed=False, live=live, watched=path)
            with suppress(ConflictError):
                return Outcome(
                    changed=True, live=await self._give(api, path, live, context), watched=path
                )
            live = await api.get(path)
        raise ApiError(f"{planned.described} keeps changing", code=409)

    async def trace(self, api: Api, planned: PlannedChange, context: StepContext) -> Trace:
        found = await find_stamp(api, planned, context)
        if found is not Trace.DONE:
            return found
        live = await api.get(await path_of(api, planned.target))
        return Trace.NONE if self._is_untouched(planned, live, context) else found

    async def _give(
        self, api: Api, path: ObjectPath, live: JsonObject, context: StepContext
    ) -> JsonObject:
        if not self.is_current(live):
            message = f"the controller of {self.one.described} has not seen its latest spec yet"
            raise ApiError(message, code=503)
        if not is_stamped(live, context):
            body = _stamped(live, context)
            body["metadata"] |= _preconditions(live)
            live = await api.patch(path, body, form=PatchType.MERGE)
        body = {"metadata": _preconditions(live), "status": self.status_patch(live)}
        return await api.patch(_status(path), body, form=PatchType.MERGE)

    def _was_given(self, planned: PlannedChange, live: JsonObject, context: StepContext) -> bool:
        """Whether an earlier attempt gave the command. Raises ``RejectedError`` if unknown."""
        if context.applied:
            planned.check_same_object(live)
            return True
        if not is_stamped(live, context) or self._is_untouched(planned, live, context):
            return False
        if self.shows_command(planned, live):
            return True
        raise RejectedError(
            OUTCOME_UNKNOWN,
            f"{planned.described} has changed since an attempt was interrupted. It is unknown "
            "whether the change was applied: check the target.",
        )

    def _is_untouched(self, planned: PlannedChange, live: JsonObject, context: StepContext) -> bool:
        try:
            self.check_as_planned(planned, live)
        except StaleError:
            return False
        return not self.has_moved(live, context)


def _status(path: ObjectPath) -> ObjectPath:
    return replace(path, subresource="status")


def _stamped(live: JsonObject, context: StepContext) -> JsonObject:
    value = stamp_after(context.stamp, ",".join(stamps_on(live)))
    return {"metadata": {"annotations": {STAMP: value}}}


def _preconditions(live: JsonObject) -> JsonObject:
    return {key: live["metadata"][key] for key in ("uid", "resourceVersion")}
