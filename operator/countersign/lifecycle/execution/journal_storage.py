"""The two ways to store the journal, and the choice between them.

A plan with steps or safeguards writes the journal to ``status.progress`` before and after each
step. A single action holds it in memory, which saves those writes. After an interruption, the
conditions of such a request and the stamps on its targets show what was done.
"""

from __future__ import annotations

import asyncio
from datetime import datetime

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.api.status_updates import read_as
from countersign.errors import ApiError, CountersignError, is_transient
from countersign.lifecycle.execution import status
from countersign.lifecycle.execution.journal import GoneError, Journal, TakenOverError
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from countersign.operations.model.plan import PlanStep
from countersign.timing.clock import Clock

log = structlog.get_logger()
_RETRY_SECONDS = 2.0


class StoredJournal(Journal):
    """Writes ``status.progress`` with a precondition, so that only one attempt can continue."""

    is_stored = True

    def __init__(
        self, request: ApprovalRequest, status_writer: KubernetesStatusWriter, clock: Clock
    ) -> None:
        super().__init__(request, status_writer, clock)
        self._own = [request.status.progress]
        """The records that the API server can have without another attempt having written."""

    @property
    def recorded(self) -> ApprovalRequest:
        return self.request

    async def record_start(self, step: PlanStep, message: str) -> None:  # noqa: ARG002
        await self.checkpoint(message)

    async def _report(self, message: str) -> bool:
        await self._write(message, is_report=True)
        return True

    async def checkpoint(self, message: str) -> None:
        await self._write(message, is_report=False)

    async def _write(self, message: str, *, is_report: bool) -> None:
        """Write the journal to the status. Raises ``TakenOverError`` if another attempt has.

        The write is retried while the API server is down, because only this process knows what it
        has done.
        """
        self._own.append(self.progress)
        is_current = True
        while True:
            try:
                if not is_current:
                    await self._read()
                running = status.running(
                    self.request, self.plan, self.progress, message, self.clock.now()
                ).model_copy(update={"progress": self.progress, **self.findings})
                if is_report:
                    running = self._with_result_so_far(running)
                self.request = await self._status_writer.save_if_unchanged(self.request, running)
            except ApiError as error:
                if not (error.conflict or is_transient(error)):
                    raise (GoneError if error.not_found else TakenOverError)(str(error)) from error
                if not error.conflict:
                    log.warning("progress could not be written", error=str(error))
                    await asyncio.sleep(_RETRY_SECONDS)
                is_current = False
            else:
                self._own = [self.request.status.progress]
                if self.request.status.progress is None:
                    raise TakenOverError("the installed CRD has no status.progress")
                return

    async def _read(self) -> None:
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
        self.request = latest


class MemoryJournal(Journal):
    """Holds the journal of a single action in memory, which saves a status write per step."""

    is_stored = False
    _first_report: datetime | None = None

    @property
    def recorded(self) -> ApprovalRequest:
        fields = self.findings
        if len(self.plan.steps) > 1:  # Otherwise the condition Executed reports it.
            fields["applied_steps"] = self.progress.in_effect
        return self.request.with_status(self.request.status.model_copy(update=fields))

    async def record_start(self, step: PlanStep, message: str) -> None:
        """Write the phase Executing before a command in a container, which leaves no stamp."""
        if step.operation.repeatable:
            return
        begun = status.running(self.request, self.plan, self.progress, message, self.clock.now())
        try:
            self.request = await self._status_writer.save_if_unchanged(self.request, begun)
        except ApiError as error:
            raise TakenOverError(str(error)) from error

    async def checkpoint(self, message: str) -> None:
        """Do nothing, because a single action stores no journal."""

    async def _report(self, message: str) -> bool:
        """Write the message and the phase, and return whether that succeeded.

        Every such write includes the phase, so the API server rejects it if the request has ended.
        """
        is_approved = self.request.phase is Phase.APPROVED
        if is_approved and not self.has_begun and len(self.plan.steps) > 1:
            return False  # A later step can still be held back or be stale.
        self._first_report = since = self._first_report or self.clock.now()
        running = status.running(self.recorded, self.plan, self.progress, message, since)
        starts = (entry.verifying_since for entry in reversed(self.progress.steps))
        waiting_since = self.progress.observed_since or next(filter(None, starts), None)
        times = {"waiting_since": waiting_since, "observed_until": self.progress.observed_until}
        running = self._with_result_so_far(running.model_copy(update=times))
        try:
            await self._status_writer.save_status(self.request, running)
        except CountersignError as error:
            log.warning("failed to write the progress", error=str(error))
            return False
        return True


def journal_of(
    request: ApprovalRequest, status_writer: KubernetesStatusWriter, clock: Clock
) -> Journal:
    """Open the journal of an approved request, with what earlier attempts have recorded."""
    kind = StoredJournal if _stores_progress(request) else MemoryJournal
    return kind(request, status_writer, clock)


def awaits_first_record(request: ApprovalRequest) -> bool:
    """Whether a request will store its journal in the status, but has not done so yet.

    A write of its status then needs a precondition, because another replica may have started the
    request in the meantime.
    """
    return _stores_progress(request) and request.status.progress is None


def _stores_progress(request: ApprovalRequest) -> bool:
    """Whether a request stores its journal: its plan is a sequence, as with a rollback."""
    return request.status.plan is not None and request.status.plan.is_sequence
