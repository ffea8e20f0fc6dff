"""Decides on requests with the present policies, and with trust if a policy asks for it."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from dataclasses import replace
from datetime import datetime, timedelta
from typing import TypeVar

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.playbook import PlaybookState
from countersign.incidents.backends import Backends
from countersign.incidents.trust import (
    follows,
    has_record,
    record_of,
    trust_by_playbook,
    trust_by_record,
)
from countersign.lifecycle.approval.approvers import ApproverFinder
from countersign.lifecycle.approval.policy_cache import PolicyCache
from countersign.lifecycle.approval.relayed import RelayedEntries
from countersign.lifecycle.approval.undone_requests import UndoneRequests
from countersign.operations.model.plan import Plan
from countersign.policy.assessment import PolicyContext
from countersign.policy.decide import decide, reconsider
from countersign.policy.decision import Deny, PolicyDecision, Wait
from countersign.policy.requirement import TrustScore
from countersign.timing.clock import Clock

log = structlog.get_logger()
T = TypeVar("T")
TRUST_RETRY_AFTER = timedelta(minutes=1)
_TRUST_TIMEOUT = 10.0
"""Seconds. Manual approval works even if the store hangs."""


class Decider:
    """Decides what happens next to requests."""

    def __init__(
        self,
        policies: PolicyCache,
        clock: Clock,
        trust: TrustProvider | None,
        approvers: ApproverFinder,
        undone: UndoneRequests,
        relayed: RelayedEntries | None = None,
    ) -> None:
        """Without ``trust``, policies that require trust fall back to manual approval."""
        self.policies = policies
        self.approvers = approvers
        self.undone = undone
        self._clock = clock
        self._trust = trust
        self._relayed = relayed

    async def decide(self, request: ApprovalRequest) -> PolicyDecision:
        return await self._decide(request, decide)

    async def reconsider(self, request: ApprovalRequest) -> Wait | Deny | None:
        """Why an approved request must not begin now; None if it may."""
        return await self._decide(request, reconsider)

    async def context(self, request: ApprovalRequest) -> PolicyContext:
        """What a decision depends on, without the trust."""
        checks = None if request.phase.terminal else self._relayed
        relayed = await checks.check(request, self._clock.now()) if checks else {}
        context = replace(await self.policies.context(request), relayed=relayed)
        if request.spec.undoes is None or request.phase.terminal:
            return context
        if not any(each.require.undo_alone for each in context.policies):
            return context
        return replace(context, undone=await self.undone.evidence(request))

    async def _decide(
        self,
        request: ApprovalRequest,
        function: Callable[[ApprovalRequest, PolicyContext, datetime], T],
    ) -> T:
        """Call ``function``, and once more with the trust if the result depends on that."""
        first = function(request, await self.context(request), self._clock.now())
        plan = request.status.plan
        if not (isinstance(first, Wait) and first.needs_trust and self._trust and plan):
            return first
        trust = await self._trust.look_up(request, plan)
        # Read again, because policies may have changed in the meantime.
        context = replace(await self.context(request), trust=trust)
        return function(request, context, self._clock.now())


class TrustProvider:
    """Calculates the trust in a request from playbooks and earlier executions."""

    def __init__(self, backends: Backends) -> None:
        self._store = backends.store
        self._incidents = backends.repository
        self._clock = backends.clock

    async def look_up(self, request: ApprovalRequest, plan: Plan) -> TrustScore:
        """The trust in a plan. Never raises: if it cannot be read, it is unknown."""
        by_playbook = request.spec.playbook is not None
        try:
            async with asyncio.timeout(_TRUST_TIMEOUT):
                if by_playbook:
                    return await self._by_playbook(request, plan)
                return await self._by_record(request, plan)
        except Exception as error:  # noqa: BLE001 - fall back to manual approval
            log.warning("trust could not be looked up", error=str(error) or type(error).__name__)
            what = "the playbook" if by_playbook else "the execution history"
            retry_at = self._clock.now() + TRUST_RETRY_AFTER
            return TrustScore(None, f"{what} cannot be read at the moment", retry_at)

    async def _by_playbook(self, request: ApprovalRequest, plan: Plan) -> TrustScore:
        name = request.spec.playbook or ""
        playbook = await self._incidents.playbook(request.metadata.namespace, name)
        return trust_by_playbook(request, plan, playbook, self._clock.now())

    async def _by_record(self, request: ApprovalRequest, plan: Plan) -> TrustScore:
        if not has_record(plan):
            what = f"{plan.type} earns trust only through a playbook, and the request follows none"
            return TrustScore(None, what)
        for playbook in await self._incidents.list_playbooks(
            request.metadata.namespace, PlaybookState.RETIRED
        ):
            if follows(request, plan, playbook):
                what = f"playbook {playbook.metadata.name}, which does the same, is Retired"
                return TrustScore(None, what)
        found = [(each, await self._store.executions(each)) for each in record_of(plan)]
        return trust_by_record(request, found, self._clock.now())
