"""The journal: the record of which steps an execution has started, applied and rolled back.

The engine notes everything that it does or finds in the journal, and ``next_action`` reads it to
choose what comes next. It is stored in ``status.progress``.

A sequence *writes ahead*: it stores the journal before and after each step. A plain plan adds the
journal to the writes that it makes anyway, and after a crash the stamps on its targets show the
rest.
"""

import asyncio
import secrets
from collections.abc import Iterable
from datetime import datetime
from typing import Any

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.causes import Problem
from countersign.api.phase import Phase
from countersign.api.progress import ExecutionProgress, StepProgress
from countersign.api.status_draft import StatusDraft
from countersign.api.status_updates import read_as
from countersign.api.workloads import WorkloadRecord
from countersign.cluster.interface import OUTPUT_LIMIT, ServiceAccount
from countersign.errors import AbsentError, ApiError, ConflictError, CountersignError, is_transient
from countersign.evidence.pods.baseline import bounded, without_starting_pods
from countersign.evidence.pods.changed_workloads import (
    changed_workloads,
    pod_spec_digest,
    with_arrivals,
)
from countersign.evidence.results.failure_symptom import symptom_of
from countersign.lifecycle.execution import status
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from countersign.operations.impact.affected_workloads import workload_of
from countersign.operations.model.operation import Operation
from countersign.operations.model.outcome import Outcome, StepContext
from countersign.operations.model.plan_format import MAX_STEPS
from countersign.operations.model.plan_step import PlanStep
from countersign.timing.clock import Clock
from countersign.view.result.message import running_message

log = structlog.get_logger()
_RETRY_SECONDS = 2.0
_MAX_CONFLICTS = 8
"""After so many conflicts of one write, the attempt ends, and the next one starts after a pause."""


class TakenOverError(CountersignError):
    """Raised if the journal cannot be written, usually because another attempt has changed it."""


class GoneError(TakenOverError):
    """The request has been deleted, so no other attempt will continue it."""


class Journal:
    """Tracks the progress of each step during one attempt, and writes it to the status."""

    def __init__(
        self, request: ApprovalRequest, status_writer: KubernetesStatusWriter, clock: Clock
    ) -> None:
        if request.status.plan is None or request.status.approved_at is None:
            raise ValueError("an approved request has no status.plan or no status.approvedAt")
        self.request, self.clock = request, clock
        self.approved_at = request.status.approved_at
        self._status_writer = status_writer
        # With a name of its own, two attempts can never both believe that they wrote a record.
        writer = secrets.token_hex(8)
        earlier = request.progress or ExecutionProgress(writer=writer)
        self.progress = earlier.model_copy(update={"writer": writer})
        # The pods have to be polled again before their counts pass for current ones.
        records = filter(self._is_current, request.status.workloads)
        self.workloads = tuple(map(without_starting_pods, records))
        """The health of the workloads, which every write of the status includes."""
        self.overwritten_steps = request.status.overwritten_steps
        self.controller_reports = request.status.controller_reports
        plan = request.status.plan.with_uids(self.progress.created)
        self.plan = with_arrivals(plan, (record.name for record in self.workloads))
        self.writes_ahead = plan.is_sequence
        """Whether the start of each step is written before its change is made."""
        self.began_at = clock.now()
        self.interrupted = {e.step: e.started_at for e in earlier.steps if e.changed is None}
        """When earlier attempts started the steps of which it is unknown what they have done."""
        self._own = [request.status.progress]
        """The records that the API server can have without another attempt having written."""
        self._reporting = asyncio.Lock()
        self._reported: tuple[str, object] | None = None

    def _is_current(self, record: WorkloadRecord) -> bool:
        """Whether a workload's baseline is from this approval, and not from an earlier one."""
        return record.baseline is None or record.baseline.at >= self.approved_at

    # --- Reading ------------------------------------------------------------------------------

    def entry(self, ref: StepRef) -> StepProgress | None:
        """Return the journal's entry for a step or its rollback; None if it has not started."""
        return ref.entry_in(self.progress)

    def may_have_started(self, ref: StepRef) -> bool:
        """Whether this attempt or an earlier one may have started a step.

        Unless the journal is written ahead, any step may have started without a record.
        """
        return self.entry(ref) is not None or not self.writes_ahead

    @property
    def has_begun(self) -> bool:
        """Whether a step has changed its target, or a step with changes is past its start."""
        return any(
            entry.changed or (entry.state != "Started" and self.plan.steps[entry.step].changes)
            for entry in self.progress.steps
        )

    @property
    def rollback_began(self) -> datetime:
        """When the first step of the rollback started; now, if none has."""
        starts = (entry.started_at for entry in self.progress.rollback_entries)
        return min(starts, default=self.clock.now())

    def operation(self, ref: StepRef) -> Operation:
        """Return the operation to run for a step: the planned one, its reverse, or a restart."""
        step, forward = self.plan.steps[ref.index], self.progress.of_step(ref.index)
        if ref.is_restart:
            return step.restart
        if not ref.is_rollback or step.undo is None:
            return step.operation
        undo = step.undo.with_copy(forward.copy_uid) if forward and forward.copy_uid else step.undo
        # Releases up to 0.7.0 have planned to delete the owner of a Secret with its dependents.
        return undo.as_reverse().in_namespace(self.request.metadata.namespace)

    def account(self, ref: StepRef) -> ServiceAccount:
        """Return the service account that a step, or its rollback, runs as."""
        reverse = self.operation(ref) if ref.is_rollback else None
        return self.request.account_for(self.plan.steps[ref.index], reverse)

    def context(self, ref: StepRef) -> StepContext:
        """Return the stamp, the times and the hold that an operation needs for a step."""
        entry, now = self.entry(ref), self.clock.now()
        position, started = None, self.approved_at
        if self.writes_ahead:
            # The position is part of the stamp, and has to grow with each write. A rollback comes
            # after all steps and goes backward through them, and the restarts come last.
            position = 2 * MAX_STEPS - ref.index if ref.is_rollback else ref.index
            position = 2 * MAX_STEPS + 1 if ref.is_restart else position
            started = entry.started_at if entry else now
        return StepContext(
            self.request.metadata.uid,
            started if ref.is_restart else self.approved_at,  # A restart needs a time of its own.
            applied=bool(entry and entry.changed),
            age=now - started,
            position=position,
            hold_until=None if self.request.spec.hold_ended else self.request.hold_until,
            not_held=self.plan.steps[ref.index].not_held or (),
        )

    @property
    def current(self) -> ApprovalRequest:
        """A copy of the request with everything in the journal, even if it is not written yet."""
        fields = {
            "progress": self.progress,
            "workloads": self.workloads,
            "overwritten_steps": self.overwritten_steps,
            "controller_reports": self.controller_reports,
        }
        return self.request.with_status(self.request.status.model_copy(update=fields))

    # --- Changing the record, which the next write includes -----------------------------------

    def update(self, **fields: Any) -> None:
        """Set fields of the record in memory. The next write of the status includes them."""
        self.progress = self.progress.model_copy(update=fields)

    def note(self, ref: StepRef, **fields: Any) -> None:
        """Set fields in the entry of a step or of its rollback, and create the entry if needed."""
        started = StepProgress(step=ref.index, state="Started", started_at=self.clock.now())
        entries = {entry.step: entry for entry in getattr(self.progress, ref.part) or ()}
        entries[ref.index] = entries.get(ref.index, started).model_copy(update=fields)
        order = sorted(entries, reverse=ref.is_rollback)
        self.update(**{ref.part: tuple(entries[index] for index in order)})

    def note_target(self, index: int, outcome: Outcome) -> None:
        """Record the UID of an object that a step has created, and a workload's new pod spec.

        Later polls compare the target with them, to notice that another writer has replaced it or
        released another version.
        """
        step, live = self.plan.steps[index], outcome.live
        if live is None or not step.operation.writes_fields:
            return
        if step.target.uid is None:
            self.note(StepRef(index), uid=live["metadata"].get("uid"))
            self.plan = self.plan.with_uids(self.progress.created)
        if (workload := workload_of(step)) is not None:
            known, own = self.progress.pod_specs, {workload: pod_spec_digest(live)}
            # A step that leaves the pods alone, or was recorded before, adopts no later release.
            entry = self.progress.of_step(index)
            is_new = entry is None or entry.state == "Started"
            is_ours = is_new and outcome.changed and step.changes_template
            self.update(pod_specs=known | own if is_ours else own | known)

    def note_workloads(self, records: Iterable[WorkloadRecord]) -> None:
        """Replace the records of all workloads, shortened to what the status can hold."""
        self.workloads = bounded(records)

    def add_output(self, output: str) -> None:
        """Append what a command or a Job has printed. Only the end of a long output is stored."""
        if output:
            whole = "\n".join(filter(None, (self.progress.output, output)))
            self.update(output=whole[-OUTPUT_LIMIT:])

    def end_observation(self) -> None:
        """Record that nothing is left to observe after a failure."""
        if (failure := self.progress.failure) is not None:
            self.update(failure=failure.model_copy(update={"observe": None}))

    def fail(self, problem: Problem) -> None:
        """Record a failure, and whether to roll back, to observe first, or to leave the changes.

        The first failure stays the request's cause. A later one is recorded as observed harm, and
        can only start the rollback.
        """
        response = problem.response(self.plan)
        failure = self.progress.failure or problem.failure
        if self.progress.failure is not None and problem.is_harm:
            failure = failure.model_copy(update={"harm": problem.failure.message})
        symptom = problem.symptom or symptom_of(problem, self.plan, self.progress, self.workloads)
        decision = {
            "symptom": symptom or failure.symptom,
            "roll_back": failure.roll_back or response == "roll back",
            "observe": (response == "observe" and self._can_find_harm) or None,
        }
        self.update(failure=failure.model_copy(update=decision))

    @property
    def _can_find_harm(self) -> bool:
        """Whether a step can still be rolled back, and pods or checks could show harm."""
        plan, left = self.plan, {*self.progress.in_effect} - {*self.progress.overwritten}
        has_evidence = plan.safeguards.has_checks or changed_workloads(plan, left)
        return bool(has_evidence) and any(plan.steps[index].rollback for index in left)

    # --- Writing. ``message`` becomes the status message. These raise ``TakenOverError``. -----

    async def record_start(self, step: PlanStep, message: str) -> None:
        """Record that a step is about to start, unless its stamp will tell a later attempt."""
        if self.writes_ahead or not step.operation.repeatable:
            # Until its first write succeeds, the request can still get a new plan.
            is_first = self.request.phase is Phase.APPROVED and not self.has_begun
            may_go_back = is_first and step.operation.writes_fields and not self.interrupted
            await self._write(message, is_start=True, stays_approved=may_go_back)

    async def record(self, message: str) -> None:
        """Write the journal before a step's change, because no stamp would have what it has."""
        await self._write(message, stays_approved=self.request.phase is Phase.APPROVED)

    async def checkpoint(self, message: str) -> None:
        """Write the journal, unless the next report or the final status is early enough."""
        if self.writes_ahead:
            await self._write(message)

    async def report(self, message: str) -> bool:
        """Write what the request is doing, and its health. Returns whether that was written.

        While the request is observed or in trouble, ``message`` goes only into the conditions, and
        the status message is the result so far.
        """
        async with self._reporting:
            news, is_written = self._news, False
            can_go_back = self.request.phase is Phase.APPROVED and not self.has_begun
            try:
                # In the phase Executing, a later step could no longer get a new plan.
                if not (can_go_back and len(self.plan.steps) > 1):
                    await self._write(message, is_report=True)
                    is_written = True
            except TakenOverError as error:
                if self.writes_ahead:
                    raise
                # It goes on, because only this attempt may know what a deleted request has done.
                log.warning("failed to write the progress", error=str(error))
            self._reported = message, news
            return is_written

    async def announce(self, message: str, *, waiting_for_request: str | None = None) -> None:
        """Write what the next step waits for, without moving the request to Executing."""
        if self.request.phase is not Phase.APPROVED:
            return await self.checkpoint(message)
        draft = StatusDraft(self.request, self.clock.now())
        draft.fields["waiting_for_request"] = waiting_for_request
        waiting = draft.done(message)
        try:
            self.request = await self._status_writer.save_if_unchanged(self.request, waiting)
        except ApiError as error:
            log.warning("failed to write the progress", error=str(error))
        return None

    @property
    def _news(self) -> object:
        """The findings whose change is worth a status write."""
        pods = tuple(map(without_starting_pods, self.workloads))
        urls = tuple(
            (url.latest.failures, url.doubts, url.not_blamed_on_new_pods)
            for url in self.progress.url_checks
        )
        return pods, urls, self.overwritten_steps, self.controller_reports

    async def report_health(self) -> None:
        """Write the last status message again if such findings have changed."""
        if self._reported is not None and self._reported[1] != self._news:
            await self.report(self._reported[0])

    def end_reports(self) -> None:
        """Keep ``report_health`` from repeating the last status message, which is now outdated."""
        self._reported = None

    async def _write(
        self,
        message: str,
        *,
        is_report: bool = False,
        is_start: bool = False,
        stays_approved: bool = False,
    ) -> None:
        """Write the journal with a precondition, so that only one attempt can continue.

        The write is retried while the API server is down, because only this process knows what it
        has done.
        """
        self._own.append(self.progress)
        conflicts, is_current = 0, True
        while True:
            try:
                if not is_current:
                    await self._read(is_start=is_start)
                running = self._running(message, is_report=is_report)
                if stays_approved:
                    running = status.starting(self.current, message, self.clock.now())
                self.request = await self._status_writer.save_if_unchanged(self.request, running)
            except ApiError as error:
                conflicts, is_current = conflicts + isinstance(error, ConflictError), False
                if conflicts == _MAX_CONFLICTS or not is_transient(error):
                    ending = GoneError if isinstance(error, AbsentError) else TakenOverError
                    raise ending(str(error)) from error
                if not isinstance(error, ConflictError):
                    log.warning("progress could not be written", error=str(error))
                    await asyncio.sleep(_RETRY_SECONDS)
            else:
                self._own = [self.request.status.progress]
                return

    def _running(self, message: str, *, is_report: bool) -> ApprovalRequestStatus:
        """Return the status to write. The message of a report is the result so far, if any."""
        running = status.running(self.current, self.plan, self.progress, message, self.clock.now())
        if not is_report:
            return running
        result = running_message(self.request.with_status(running))
        return running.model_copy(update={"message": result})

    async def _read(self, *, is_start: bool) -> None:
        """Reload the request, and raise ``TakenOverError`` unless this attempt may continue it."""
        metadata = self.request.metadata
        answer = await self._status_writer.read(metadata.namespace, metadata.name)
        latest = read_as(ApprovalRequest, "request", answer)
        is_same = latest.metadata.uid == metadata.uid
        is_approved = latest.status.approved_at == self.request.status.approved_at
        if not (is_same and is_approved) or latest.phase.terminal:
            raise TakenOverError("the request has ended or was replaced")
        if latest.status.progress not in self._own:
            raise TakenOverError("another attempt has continued the request")
        if is_start and latest.phase is Phase.APPROVED and latest.spec.cancelled:
            # The watch may not have delivered that yet. The next attempt knows, and runs nothing.
            raise TakenOverError("the request was canceled before its first step")
        self.request = latest


def awaits_first_record(request: ApprovalRequest) -> bool:
    """Whether a request will write its journal ahead, but has not recorded a change yet.

    A write of its status then needs a precondition, because another replica may have started the
    request in the meantime.
    """
    plan = request.status.plan
    return plan is not None and plan.is_sequence and request.phase is Phase.APPROVED
