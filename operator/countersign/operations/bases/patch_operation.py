"""Operations that make one patch, exactly once.

The patch contains the change and the stamp, with the target's UID and resourceVersion as
preconditions. The version is the one that was just read and compared with the plan. An operation
that needs no read uses the version that the plan was made for. Either way, the API server accepts
the patch only if no one has changed the target since, which includes an earlier attempt.

If the API server answers 409, the target is read again. With the stamp of this request, the step is
done. If the plan would be different now, it is stale. Otherwise something irrelevant has changed,
such as the status, and the patch is repeated with the new version.
"""

from abc import abstractmethod
from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime
from typing import ClassVar

from countersign.cluster.interface import Api, JsonObject, PatchType
from countersign.cluster.objects import part
from countersign.errors import ApiError, ConflictError, RejectedError, StaleError
from countersign.operations.bases.hold_marks import write
from countersign.operations.bases.stamp import (
    STAMP,
    check_hidden_values,
    check_not_reverted,
    find_stamp,
    is_stamped,
    path_of,
    reference,
    stamp_after,
)
from countersign.operations.model import affected_pods, risk
from countersign.operations.model.affected_pods import AffectedPods
from countersign.operations.model.change import APPROVAL_TIME, HIDDEN, Change, texts
from countersign.operations.model.operation import OPERATIONS, Draft, Operation, Unmet
from countersign.operations.model.outcome import Outcome, Progress, StepContext, Trace
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Reason
from countersign.operations.model.target import ObjectReference
from countersign.operations.objects.rollout_status import change_progress, replaced_pods
from countersign.operations.reverse.reverse_patch import reverse_of
from countersign.text.untrusted import clip_before

TRIES = 5
DRY_RUN = StepContext("rehearsal", datetime(2000, 1, 1, tzinfo=UTC))
"""The stamp that dry runs use."""


class PatchOperation(Operation):
    """An operation that is one patch of its target. Subclasses define it with methods without I/O.

    By default, it is assumed to change the pod template of a workload and so to start a rollout.
    """

    verbs = ("patch",)
    writes_fields = True
    is_deletion = False
    form: ClassVar[PatchType] = PatchType.STRATEGIC
    needs_live: ClassVar[bool] = True
    """Whether ``patch`` depends on the object. If not, the execution saves a request."""

    def check(self, live: JsonObject) -> None:
        """Raise ``RejectedError`` if the operation is not possible on this object."""
        self.check_parameters()

    @abstractmethod
    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        """Return the fields that will change; empty if the object is already as wanted."""

    @abstractmethod
    def patch(self, live: JsonObject, approved_at: datetime) -> JsonObject:
        """Return the patch, which has to be the same in each attempt.

        ``live`` is the target as it was read. It may be empty unless ``needs_live`` is set.
        """

    def undo(self, live: JsonObject) -> Operation | None:
        """Return the opposite operation, if one restores exactly what the patch changes.

        If this returns None, planning builds a generic ``Patch`` as the undo, which is harder to
        recognize for users and policies.
        """
        return None

    @abstractmethod
    def summary(self, live: JsonObject) -> str:
        """The action in one sentence, without a period."""

    def risk(self, live: JsonObject | None) -> Reason:
        return risk.of_rollout(self.one.kind, live)

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        return affected_pods.of_rollout(self.one.kind, changes, live)

    async def plan(self, api: Api) -> Draft:
        """Read the target and make a dry run of the patch, unless nothing would change."""
        path = await path_of(api, self.one)
        for _ in range(2):  # The planner repeats a plan that fails with 409.
            live = await api.get(path)
            self.check(live)
            draft = Draft(
                target=reference(path, self.one.kind, live),
                changes=self.changes(live),
                summary=self.summary(live),
                live=live,
                undo=self.undo(live),
            )
            if not draft.changes:
                return draft
            body = self._body(live, draft.target, DRY_RUN)
            try:
                after = await api.patch(path, body, form=self.form, dry_run=True)
            except ConflictError:
                pass
            else:
                return self._after_dry_run(draft, live, after)
        raise ApiError(f"{self.one.described} keeps changing", code=409, reason="Conflict")

    def _after_dry_run(self, draft: Draft, live: JsonObject, after: JsonObject) -> Draft:
        """Add to a draft the values that admission has rewritten, and the reverse patch."""
        changes = self._as_admitted(draft.changes, after)
        is_rewritten = texts(changes) != texts(draft.changes)
        if is_rewritten and all(each.before == each.after != HIDDEN for each in changes):
            raise RejectedError(
                "Invalid",
                f"Admission undoes this change to {self.one.described}. Check the cluster's "
                "mutating webhooks and admission policies.",
            )
        if draft.undo is None and self.leaves_a_change:
            undo, hides = reverse_of(self, live, after), any(c.actual for c in changes)
            draft = replace(draft, undo=undo, expects_undo=hides)
        end = replaced_pods(self.one.kind, changes, live, after)
        if is_rewritten:
            end += "; admission rewrites what was requested"
        return replace(draft, changes=changes, after=after, summary=clip_before(draft.summary, end))

    def _as_admitted(self, requested: tuple[Change, ...], after: JsonObject) -> tuple[Change, ...]:
        """Return the requested changes, with any values that a webhook rewrote in the dry run.

        The digest stays that of the requested values, which clients can compute without a dry run.
        """
        admitted = self.unmet(requested, after) or {}
        return tuple(
            change
            if admitted.get(change.path, HIDDEN) == HIDDEN
            else change.with_after(admitted[change.path])
            for change in requested
        )

    async def _check_admission(self, api: Api, planned: PlannedChange, live: JsonObject) -> None:
        """Raise ``StaleError`` if admission no longer rewrites the values as the plan shows."""
        requested = self.changes(live)
        if self.unmet(requested, live) is None or planned.shows(requested):
            return
        path = await path_of(api, planned.target)
        body = self._body(live, reference(path, self.one.kind, live), DRY_RUN)
        after = await api.patch(path, body, form=self.form, dry_run=True)
        if not planned.shows(self._as_admitted(requested, after)):
            raise StaleError(f"Admission now rewrites {planned.described} in another way.")

    async def execute(self, api: Api, planned: PlannedChange, context: StepContext) -> Outcome:
        """Make the patch, unless an earlier attempt has done so."""
        path = await path_of(api, planned.target)
        target, live = planned.target, None
        context = replace(context, restores_revision=self.restores_revision)
        must_read = self.needs_live or not planned.changes or context.hold_until is not None
        for _ in range(TRIES):
            if must_read:
                live = await api.get(path)
                if is_stamped(live, context):
                    return Outcome(changed=True, live=live, watched=path, earlier=True)
                check_not_reverted(planned, context, live)
                if context.position and self._is_already_so(planned, live):
                    return Outcome(changed=False, live=live, watched=path)
                self.check_as_planned(planned, live)
                check_hidden_values(planned, context, live)
                target = reference(path, self.one.kind, live)
            if not planned.changes:
                return Outcome(changed=False, live=live, watched=path)
            body = self._body(live or {}, target, context)
            try:
                if live is not None:
                    await self._check_admission(api, planned, live)
                    await context.save_old_values(live)
                after = await write(api, path, body, live, context, form=self.form)
            except ConflictError:
                must_read = True
            else:
                return Outcome(changed=True, live=after, watched=path)
        raise ApiError(f"{planned.described} keeps changing", code=409)

    async def trace(self, api: Api, planned: PlannedChange, context: StepContext) -> Trace:
        return await find_stamp(api, planned, context)

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        return change_progress(planned, live)

    def check_as_planned(self, planned: PlannedChange, live: JsonObject) -> None:
        """Raise ``StaleError`` if the object is not as it was when it was planned."""
        super().check_as_planned(planned, live)
        with planned.stale_if_rejected():
            self.check(live)
        planned.check_same_changes(self.changes(live))

    def unmet(self, planned: Sequence[Change], live: JsonObject) -> Unmet | None:
        """Return each planned field that does not have its planned value, with its present value.

        Returns None if the plan has no values to compare, as for a restart.
        """
        if not planned or any(self.in_words(c) or c.after == APPROVAL_TIME for c in planned):
            return None
        changes = self.changes(live)
        return {c.path: c.before for c in changes if c.before != c.after or c.after == HIDDEN}

    def _is_already_so(self, planned: PlannedChange, live: JsonObject) -> bool:
        """Whether the target needs no change anymore, as when a controller made it for us."""
        planned.check_same_object(live)
        with planned.stale_if_rejected():
            self.check(live)
        return not self.changes(live)

    def _body(self, live: JsonObject, target: ObjectReference, context: StepContext) -> JsonObject:
        """Return the patch, with the stamp and with the UID and version as preconditions."""
        body = self.patch(live, context.approved_at)
        metadata = body.setdefault("metadata", {})
        metadata |= {"uid": target.uid, "resourceVersion": target.resource_version}
        annotations = metadata.setdefault("annotations", {})
        annotations[STAMP] = stamp_after(context.stamp, target.executed)
        return body


class SwitchOperation(PatchOperation):
    """Sets a boolean field of the target's ``spec``."""

    needs_live = False
    switch: ClassVar[str]
    """The field's name."""
    turns_on: ClassVar[bool]
    """Its new value."""
    opposite: ClassVar[str]
    """The operation that sets the other value."""

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        if self.is_on(live) == self.turns_on:
            return ()
        before, after = str(not self.turns_on).lower(), str(self.turns_on).lower()
        return (Change(field=f"spec.{self.switch}", before=before, after=after),)

    def patch(self, live: JsonObject, approved_at: datetime) -> JsonObject:
        """Set the field, or remove it instead of setting it to false, as kubectl does."""
        return {"spec": {self.switch: self.turns_on or None}}

    def undo(self, live: JsonObject) -> Operation | None:
        if self.is_on(live) == self.turns_on:
            return None
        return OPERATIONS[self.opposite](target=self.target)

    def is_on(self, live: JsonObject) -> bool:
        return bool(part(live, "spec").get(self.switch))
