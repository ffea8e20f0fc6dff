"""Finds out from the targets what an earlier attempt has done without recording it."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import timedelta

from countersign.cluster.interface import FIELD_MANAGER, Cluster
from countersign.errors import ApiError, RejectedError
from countersign.evidence.changes.drift import drift
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.journal import Journal
from countersign.operations.bases.stamp import is_stamped, path_of, stamps_on
from countersign.operations.model.outcome import Trace
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.objects.fields import owners
from countersign.schema.models import format_seconds

_FIRST_ATTEMPT_WITHIN = timedelta(seconds=5)
"""An attempt that begins so soon after the approval is taken for the first, which saves a read."""


@dataclass(frozen=True)
class CrashRecovery:
    """Reads the targets of steps that may have started, to see whether they were changed.

    Its methods raise no errors. What cannot be read counts as unknown.
    """

    cluster: Cluster
    journal: Journal

    async def has_begun(self) -> bool:
        """Whether an earlier attempt has made a change, but was stopped before it wrote the status.

        A missing target may have been deleted by another client. Missing targets therefore count as
        the request's work only if all of them are gone.
        """
        steps = list(self._unrecorded(0))
        for ref, step in steps:
            if (trace := await self._trace(ref, step)) is not Trace.GONE:
                return trace is Trace.DONE
        return bool(steps)

    async def may_have_begun(self) -> bool:
        """Like ``has_begun``, but also true if the first target to delete is gone.

        A request that may have deleted it must end with a record, and not wait for a new plan.
        """
        for ref, step in self._unrecorded(0):
            trace = await self._trace(ref, step)
            return trace is Trace.DONE or (trace is Trace.GONE and step.is_deletion)
        return False

    async def is_under_way(self, index: int) -> bool:
        """Whether an earlier attempt has made the next change from this step on, without a record.

        Such a step may finish despite a suspension, because it writes nothing new. Otherwise, this
        notes in the journal that the step has changed nothing, or that this is unknown.
        """
        for ref, step in self._unrecorded(index):
            trace = await self._trace(ref, step)
            if trace in (Trace.DONE, Trace.GONE):
                return True
            if trace is None or self.journal.entry(ref) is not None:
                self.journal.note(ref, changed=None if trace is None else False)
            break
        return False

    async def may_be_reverted(self, ref: StepRef, step: PlanStep) -> bool:
        """Whether another writer may have taken back an unrecorded change, with its stamp.

        The values cannot tell, and an autoscaler raises the generation. So this asks who manages
        the step's own fields, and when that manager last wrote.
        """
        journal = self.journal
        is_unrecorded = not journal.writes_ahead and journal.entry(ref) is None
        is_first = is_unrecorded and not journal.has_begun
        since = journal.interrupted.get(ref.index, journal.approved_at if is_first else None)
        if since is None or not (step.operation.writes_fields and step.target.uid):
            return False
        if is_unrecorded and journal.began_at - since < _FIRST_ATTEMPT_WITHIN:
            return False
        times = format_seconds(since), format_seconds(journal.began_at)
        api = self.cluster.acting_as(journal.account(ref))
        try:
            live = await api.get(await path_of(api, step.target))
        except ApiError, RejectedError:
            return False  # The step meets the same error.
        drifts = drift(step, live)
        if is_stamped(live, journal.context(ref)) or any(d.how != "reverted" for d in drifts):
            return False
        writes = (*owners(live, difference.path) for difference in drifts)
        others = (entry for entry in writes if entry.get("manager") != FIELD_MANAGER)
        # A writer that leaves other annotations alone would have left the stamp too.
        has_stamps = any(stamps_on(live))
        return not has_stamps and any(times[0] < str(e.get("time")) <= times[1] for e in others)

    async def has_changed(self, ref: StepRef, step: PlanStep | None) -> bool | None:
        """Whether a step has changed its target; None if that is unknown."""
        if (entry := self.journal.entry(ref)) is not None and entry.changed:
            return True
        if step is None or not step.changes:
            return False
        trace = await self._trace(ref, step)
        is_deleted = trace is Trace.GONE and step.is_deletion
        return None if trace is None or is_deleted else trace is Trace.DONE

    async def record_steps_after(self, index: int) -> None:
        """Record the later steps that an earlier attempt has applied, up to the first other one."""
        for ref, step in self._unrecorded(index + 1):
            changed = await self.has_changed(ref, step)
            if changed is not False:
                self.journal.note(ref, state="Applied" if changed else "Started", changed=changed)
            if not changed:
                return

    def _unrecorded(self, first: int) -> Iterator[tuple[StepRef, PlanStep]]:
        """Yield the steps from an index on that change something and may have started."""
        for index, step in enumerate(self.journal.plan.steps[first:], first):
            if step.changes and self.journal.may_have_started(StepRef(index)):
                yield StepRef(index), step

    async def _trace(self, ref: StepRef, step: PlanStep) -> Trace | None:
        """Return what a step's target shows of an earlier attempt; None if it cannot be read."""
        api = self.cluster.acting_as(self.journal.account(ref))
        try:
            return await step.operation.trace(api, step.planned, self.journal.context(ref))
        except ApiError, RejectedError:
            return None
