"""Writes ``status.progress`` before and after each step, so that any operator can continue."""

from __future__ import annotations

import asyncio
import secrets
from datetime import timedelta
from typing import Any

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.changes import read_as
from countersign.api.conditions import ConditionType
from countersign.api.progress import ExecutionProgress, StepProgress
from countersign.api.status import Attempt
from countersign.api.status_draft import StatusDraft
from countersign.errors import ApiError, CountersignError, is_transient
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from countersign.timing.clock import Clock

log = structlog.get_logger()
_RETRY_SECONDS = 2.0


class TakenOverError(CountersignError):
    """The record cannot be written: another attempt has changed it, or the request is gone."""


class RetryStepError(CountersignError):
    """A step met a transient error. ``number`` counts the retries of this step."""

    def __init__(self, attempt: Attempt, delay: timedelta, number: int) -> None:
        self.attempt, self.delay, self.number = attempt, delay, number


class Journal:
    """The progress of one attempt. ``request`` is the latest version that it has written."""

    def __init__(
        self, request: ApprovalRequest, status_writer: KubernetesStatusWriter, clock: Clock
    ) -> None:
        self.request = request
        self._status_writer = status_writer
        self._clock = clock
        # With a name of its own, two attempts can never both believe that they wrote a record.
        writer = secrets.token_hex(8)
        stored = request.status.progress or ExecutionProgress(writer=writer)
        self.progress = stored.model_copy(update={"writer": writer})
        self._own = [request.status.progress]
        """The records that the API server can have without another attempt having written."""

    def update(self, **fields: Any) -> None:
        """Change the record. The next ``save`` writes it."""
        self.progress = self.progress.model_copy(update=fields)

    def note(self, entry: StepProgress, *, is_rollback: bool) -> None:
        """Add or replace the state of a step or of its rollback."""
        name = "rollback" if is_rollback else "steps"
        entries = {each.step: each for each in getattr(self.progress, name)} | {entry.step: entry}
        self.update(**{name: tuple(entries.values())})

    async def save(self, message: str) -> None:
        """Write the record, unless another attempt has. Raises ``TakenOverError``.

        It waits while the API server is down, because only this process knows what has happened.
        """
        self._own.append(self.progress)
        is_current = True
        while True:
            try:
                if not is_current:
                    await self._read()
                status = self._status(message)
                self.request = await self._status_writer.save_if_unchanged(self.request, status)
            except ApiError as error:
                if not (error.conflict or is_transient(error)):
                    raise TakenOverError(str(error)) from error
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

    def _status(self, message: str) -> ApprovalRequestStatus:
        draft = StatusDraft(self.request, self._clock.now())
        if self.progress.observed_since is None:
            reason = "RollingBack" if self.progress.rollback else "Running"
            draft.set(ConditionType.EXECUTED, "Unknown", reason, message)
        else:
            reason = "RollingBack" if self.progress.rollback else "Observing"
            draft.set(ConditionType.EXECUTED, "True", "Applied", "The change has been applied.")
            draft.set(ConditionType.VERIFIED, "Unknown", reason, message)
        draft.fields |= {"progress": self.progress, "next_attempt_at": None}
        return draft.done(message)
