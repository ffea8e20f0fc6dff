"""Loads what a decision depends on, and calls the pure functions of ``policy/decide.py``."""

from collections.abc import Callable
from dataclasses import replace
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.status import ApprovalMode
from countersign.lifecycle.approval.approvers import ApproverFinder
from countersign.lifecycle.approval.chat_approvals import RelayedEntries
from countersign.lifecycle.approval.policy_cache import PolicyCache
from countersign.lifecycle.approval.signature_checks import SignatureChecker
from countersign.lifecycle.approval.undone_requests import UndoneRequests
from countersign.lifecycle.ports import TrustSource
from countersign.operations.model.plan import Plan
from countersign.policy.assessment import PolicyContext
from countersign.policy.decide import decide, reconsider
from countersign.policy.decision import Approve, Deny, PolicyDecision, Wait
from countersign.timing.clock import Clock


class Decider:
    """Decides what happens next to requests."""

    def __init__(
        self,
        policies: PolicyCache,
        clock: Clock,
        trust: TrustSource | None,
        approvers: ApproverFinder,
        undone: UndoneRequests,
        checker: SignatureChecker,
        relayed: RelayedEntries | None = None,
    ) -> None:
        """Without ``trust``, policies that require trust fall back to manual approval."""
        self.policies = policies
        self.approvers = approvers
        self.undone = undone
        self._checker = checker
        self._clock = clock
        self._trust = trust
        self._relayed = relayed

    async def decide(self, request: ApprovalRequest) -> PolicyDecision:
        """Decide what happens next to a request, under the current policies.

        The assessment of a decision to wait or to approve has today's checks of the approvals.
        """
        decision = await self._decide(request, decide)
        if not isinstance(decision, Wait | Approve) or decision.assessment is None:
            return decision
        now, waits = decision.assessment.now, isinstance(decision, Wait)
        checked = await self._checker.checked(request, now, waits=waits)
        return decision if checked is None else await self._decide(checked, decide)

    async def reconsider(self, request: ApprovalRequest) -> Wait | Deny | None:
        """Decide again on an approved request. Returns None if it may begin, else why not."""
        checked = await self._checker.checked(request, self._clock.now(), waits=False)
        return await self._decide(checked or request, reconsider)

    async def context(self, request: ApprovalRequest, plan: Plan | None = None) -> PolicyContext:
        """Load the policies and the other facts for deciding on a request, except its trust.

        ``plan`` is a new plan that the request's status does not have yet.
        """
        checks = None if request.phase.terminal else self._relayed
        relayed = await checks.check(request, self._clock.now()) if checks else {}
        context = replace(await self.policies.context(request, plan), relayed=relayed)
        if request.spec.undoes is None or request.phase.terminal:
            return context
        if not any(each.require.undo_alone for each in context.policies):
            return context
        return replace(context, undone=await self.undone.evidence(request))

    async def _decide[T](
        self,
        request: ApprovalRequest,
        function: Callable[[ApprovalRequest, PolicyContext, datetime], T],
    ) -> T:
        """Call a decision function, and again with each fact that its result turns out to need."""
        result = function(request, await self.context(request), self._clock.now())
        plan, trust = request.status.plan, None
        if isinstance(result, Wait) and result.needs_trust and self._trust and plan:
            trust = await self._trust.look_up(request, plan)
            # Read again, because policies may have changed in the meantime.
            context = replace(await self.context(request), trust=trust)
            result = function(request, context, self._clock.now())
        mode = result.approval.mode if isinstance(result, Approve) else None
        if not (mode is ApprovalMode.AUTOMATIC and request.metadata.returns_if_deleted):
            return result
        use = await self._checker.used.claim_automatic(request, self._clock.now())
        context = replace(await self.context(request), trust=trust, automatic_use=use)
        return function(request, context, self._clock.now())
