"""Finds out who has overwritten the steps of a request, while it runs and in the later check."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import OverwrittenStep
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError
from countersign.evidence.changes.effect import Effect
from countersign.evidence.changes.overwrites import (
    has_lost_values,
    overwriting_request,
    overwritten_step,
)
from countersign.lifecycle.ports import RequestReader
from countersign.operations.bases.stamp import request_of, stamps_on
from countersign.operations.model.plan_step import PlanStep

log = structlog.get_logger()


@dataclass
class LaterRequests:
    """Finds the approved requests that have overwritten one request's steps.

    It searches the request's namespace, and caches the requests that it has read.
    """

    requests: RequestReader
    _others: dict[str, ApprovalRequest] = field(default_factory=dict)
    """By UID."""
    _searched: set[str] = field(default_factory=set)
    """The stamps and the deleted targets for which the requests have been listed."""

    def named(self, name: str | None) -> ApprovalRequest | None:
        """Return the request with this name if a search has read it; otherwise None."""
        return next((r for r in self._others.values() if r.metadata.name == name), None)

    async def updated(
        self,
        request: ApprovalRequest,
        earlier: Iterable[OverwrittenStep],
        *,
        steps: Mapping[int, PlanStep],
        effects: Mapping[int, Effect],
        targets: Mapping[int, JsonObject | None],
        now: datetime,
    ) -> tuple[OverwrittenStep, ...]:
        """Return the new ``status.overwrittenSteps``, after some of the steps were read again.

        ``earlier`` is the previous list. ``effects`` says what has become of each step that was
        read, and ``targets`` has the live objects.
        """
        records = {record.step: record for record in earlier}
        for index, effect in effects.items():
            before = records.pop(index, None)
            if not has_lost_values(effect):
                continue
            later = await self._find(request, steps[index], effect, targets[index], now)
            since = before.at if before else now
            if record := overwritten_step(request, index, effect, later, since):
                records[index] = record
        return tuple(records[index] for index in sorted(records))

    async def _find(
        self,
        request: ApprovalRequest,
        step: PlanStep,
        effect: Effect,
        live: JsonObject | None,
        now: datetime,
    ) -> ApprovalRequest | None:
        """Return the approved request that has overwritten a step; None if another writer has.

        Requests are listed only if the target shows a sign of one, and only once for each such
        sign.
        """

        def match() -> ApprovalRequest | None:
            return overwriting_request(request, step, effect, live, self._others.values())

        clues = _clues(request, step, live) - self._searched
        if match() is None and clues:
            namespace, days = request.metadata.namespace, {now.date()}
            days.add((request.status.approved_at or now).date())
            try:
                self._add(await self.requests.incomplete_requests(namespace))
                for day in sorted(days, reverse=True):
                    if match() is None and not all(request_of(c) in self._others for c in clues):
                        self._add(await self.requests.completed_requests(namespace, day))
            except ApiError as error:  # The writer counts as foreign, which keeps all safeguards.
                log.warning("failed to look for a later request", error=str(error))
                return None
            self._searched |= clues
        return match()

    def _add(self, requests: Iterable[ApprovalRequest]) -> None:
        """Cache those of the requests that were approved, except for listed commands."""
        approved = (other for other in requests if other.status.approved_at is not None)
        self._others |= {r.metadata.uid: r for r in approved if not r.is_listed_command}


def _clues(request: ApprovalRequest, step: PlanStep, live: JsonObject | None) -> set[str]:
    """Return the signs that another request may have written a target: new stamps, or its deletion.

    Without any sign, no request has to be read.
    """
    if live is None:
        return {f"deleted {step.target.uid}"}
    earlier, own = (step.target.executed or "").split(","), request.metadata.uid
    return {s for s in stamps_on(live) if s and s not in earlier and request_of(s) != own}
