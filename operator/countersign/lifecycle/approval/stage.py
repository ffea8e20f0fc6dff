"""Carries out the decisions of ``policy/decide.py`` on requests that have not started.

This stage plans a request, waits for its approvals, and approves it or ends it without an approval.
``transitions.py`` builds each status, and the reconciler writes it.
"""

from collections.abc import Awaitable, Callable
from dataclasses import replace
from datetime import datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.phase import Phase
from countersign.api.status import ApprovalMode, Approvers
from countersign.cluster.interface import Cluster
from countersign.errors import ApiError, CountersignError, RefusedError, RejectedError, StaleError
from countersign.lifecycle.approval import transitions
from countersign.lifecycle.approval.decider import Decider
from countersign.lifecycle.approval.other_requests import OtherRequests
from countersign.lifecycle.approval.transitions import Transition, event_draft
from countersign.lifecycle.planning.dry_runs.actions import parse_operations
from countersign.lifecycle.planning.planner import PlanDraft, Planner
from countersign.lifecycle.planning.rejections.missing_permissions import with_advice
from countersign.lifecycle.planning.rejections.self_protection import (
    check_role_bindings,
    namespace_objection,
    remaining_steps,
)
from countersign.lifecycle.planning.steps.action_planner import Wanted
from countersign.lifecycle.ports import Followups
from countersign.operations.model.no_rollback import DETAIL_LIMIT, NoRollback, Obstacle
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan import Plan
from countersign.operations.model.risk import Risk
from countersign.operations.model.safeguards import DEFAULT_ROLLBACK
from countersign.policy.approval_policy import earliest
from countersign.policy.assessment import Assessment, PolicyContext, assess
from countersign.policy.decide import decide, suspension, waits_for_approvers
from countersign.policy.decision import (
    Approve,
    Cancel,
    Deny,
    Expire,
    FinishDryRun,
    MakePlan,
    Reject,
    Wait,
)
from countersign.policy.facts import facts_of
from countersign.policy.freshness import date_changes
from countersign.policy.requirements.exemptions import NotCompared
from countersign.telemetry.metrics import PrometheusMeter
from countersign.text.untrusted import clip
from countersign.timing.clock import Clock
from countersign.timing.stopping import Stop, StoppedError, unless_stopped

RETRY_AFTER = timedelta(seconds=30)
"""The delay after planning has failed, and after an internal error."""
_CHECK_AGAIN = timedelta(seconds=30)
"""Chat links and permissions are not watched, so a request that needs one is decided again."""
_APPROVERS_RETRY = timedelta(minutes=10)
_PLAN_DELAY_SECONDS = 1.0
"""How long a plan waits for the names of approvers. Later they are written on their own."""
_RECORDED_REASONS = ("TargetNotFound", "DryRunBlocked")
"""Planning failures that get a knowledge entry: the action is valid, but the cluster prevents it.

Invalid actions get none, because they may contain a password.
"""


class HeldBackError(CountersignError):
    """Raised if policies have become stricter between the approval and the first change."""

    def __init__(self, decision: Wait | Deny) -> None:
        self.decision = decision


class ApprovalStage:
    """Applies decisions up to the approval, and checks the approval again before execution."""

    def __init__(
        self,
        cluster: Cluster,
        planner: Planner,
        decider: Decider,
        others: OtherRequests,
        followups: Followups,
        meter: PrometheusMeter,
        clock: Clock,
    ) -> None:
        self._cluster = cluster
        self._planner = planner
        self._decider = decider
        self._others = others
        self._followups = followups
        self._meter = meter
        self._clock = clock

    async def carry_out(
        self,
        request: ApprovalRequest,
        decision: MakePlan | Reject | Wait | Approve | Deny | Expire | Cancel | FinishDryRun,
    ) -> Transition:
        """Carry out a decision on a pending request, and return the status to write."""
        now = self._clock.now()
        match decision:
            case MakePlan(revision=revision):
                return await self._plan(request, revision)
            case Reject(reason=reason, message=message):
                return self._reject(request, reason, message)
            case Wait(assessment=Assessment() as assessment) if await self._can_compare(assessment):
                return await self._plan(request, assessment.plan.revision + 1)
            case Wait():
                self._followups.remind(request)
                return await self._wait(request, decision, now)
            case Approve():
                return self._approve(request, decision, now)
            case Deny() | Expire() | Cancel() | FinishDryRun():
                status = transitions.ended_unapproved(request, decision, now)
                return self._end_unapproved(status, str(status.phase))

    async def _can_compare(self, assessment: Assessment) -> bool:
        """Whether only a failed list of requests has prevented an automatic approval, and works."""
        if not any(isinstance(objection, NotCompared) for objection in assessment.objections):
            return False
        if assessment.approval is not None:
            return False  # A new plan would lose the approvals of a scheduled request.
        request, past = assessment.request, assessment.context.past
        return await self._others.can_compare(request, assessment.plan, past, assessment.now)

    async def _plan(self, request: ApprovalRequest, revision: int) -> Transition:
        """Plan a request, and return the transition that stores the plan.

        A request that cannot be planned is rejected. After a transient error, planning is retried
        later.
        """
        now, operation = self._clock.now(), None
        try:
            operations = parse_operations(request)
            operation = operations[0] if len(operations) == 1 else None
            undone = await self._decider.undone.undone_types(request, operations)
            if request.spec.steps is None:
                status = request.status.model_copy(update={"undone_operation": undone[0]})
                request = request.with_status(status)
            wanted = list(zip(operations, undone, strict=True))
            plan, risk, context = await self._permitted_plan(request, wanted, revision, now)
            _check_same_revisions(request.status.plan, plan)
        except RejectedError as error:
            return self._reject(request, error.reason, str(error), operation)
        except ApiError as error:
            return Transition(transitions.planning_later(request, str(error), RETRY_AFTER, now))
        plan = await self._others.compared(request, plan, context.past, now)
        plan = await self._others.with_carried_approvals(request, plan, risk)
        self._meter.decided("Planned")
        status = transitions.planned(request, plan, risk, context, now)
        transition = await self._after_plan(request.with_status(status), plan, context, now)
        return replace(transition, background_events=(transitions.planned_event(plan, risk, now),))

    async def _after_plan(
        self, planned: ApprovalRequest, plan: Plan, context: PolicyContext, now: datetime
    ) -> Transition:
        """Return the transition that first stores a new plan.

        A dry run, or a request that a policy denies, ends in the same write. A request that waits
        for approvals gets the names of its possible approvers.
        """
        if planned.spec.dry_run:
            # In the same write, so that a dry run never appears to wait for approval.
            status = transitions.ended_unapproved(planned, FinishDryRun(), now)
            return self._end_unapproved(status, str(status.phase))
        next_decision = decide(planned, context, now)
        if isinstance(next_decision, Deny) and next_decision.by_policy:
            # Also in the same write, so that no one is asked to approve it.
            return await self.carry_out(planned, next_decision)
        if not waits_for_approvers(next_decision):
            return Transition(transitions.deciding(planned, plan, now))
        approvers = await self._decider.approvers.find(next_decision, _PLAN_DELAY_SECONDS)
        return Transition(planned.status.model_copy(update={"approvers": approvers}))

    async def _permitted_plan(
        self, request: ApprovalRequest, wanted: list[Wanted], revision: int, now: datetime
    ) -> tuple[Plan, Risk, PolicyContext]:
        """Make a plan, and reject it if the request is not permitted to make those changes.

        Raises ``RejectedError``, with advice on what to grant, if the executor service account
        lacks permissions. A plan that would change Countersign's own role bindings, or which
        policies apply to a namespace, is rejected too.
        """
        try:
            plan, risk, context = await self._safeguarded_plan(request, wanted, revision, now)
        except RejectedError as error:
            if error.reason != "Forbidden":
                raise
            message = await with_advice(self._cluster, request, wanted, str(error))
            raise RejectedError(error.reason, message) from error
        check_role_bindings(plan.steps)
        objection = await namespace_objection(self._cluster, request, plan.steps, context.policies)
        if objection is not None:
            raise RejectedError("Invalid", objection)
        return plan, risk, context

    async def _safeguarded_plan(
        self, request: ApprovalRequest, wanted: list[Wanted], revision: int, now: datetime
    ) -> tuple[Plan, Risk, PolicyContext]:
        """Add safeguards to a draft until the plan has all that its policies require.

        A rollback can raise the risk, and so bring in other policies.
        """
        planner = self._planner
        safeguards = request.spec.safeguards(planner.observe_seconds)
        draft = await planner.draft(request, wanted, revision, now, safeguards)
        while True:
            plan, risk = await planner.with_safeguards(draft, safeguards)
            context = await self._decider.context(request, plan)
            found = assess(request, plan, context, now, risk)
            if found.safeguards == plan.safeguards:
                break
            safeguards = found.safeguards
            # A policy can turn the verification on, which changes the waits and the impact.
            if request.spec.verify.under(safeguards).enabled != draft.is_verified:
                draft = await planner.draft(request, wanted, revision, now, safeguards)
        is_undecided = request.spec.rollback_on_failure is None and not safeguards.rollback
        if is_undecided and plan.no_rollback is None:
            plan = await self._with_default_rollback(draft, found)
        return await planner.finish(draft, plan), risk, context

    async def _with_default_rollback(self, draft: PlanDraft, found: Assessment) -> Plan:
        """Return the assessed plan with a rollback, or with the reason against that.

        The default must not change whether, or by whom, a request can be approved.
        """
        request, plain = found.request, found.plan
        safeguards = plain.safeguards.combined(DEFAULT_ROLLBACK)
        obstacle: NoRollback | None
        try:
            plan, risk = await self._planner.with_safeguards(draft, safeguards)
        except (RefusedError, RejectedError) as error:
            detail = clip(str(error), DETAIL_LIMIT)
            obstacle = NoRollback(reason=Obstacle.NOT_PLANNED, detail=detail)
        else:
            obstacle = plan.no_rollback
            if obstacle is None and risk != found.facts.risk:
                obstacle = NoRollback(reason=Obstacle.HIGHER_RISK)
            policies = found.context.matching(facts_of(request, plan, risk))
            if obstacle is None and policies != found.policies:
                obstacle = NoRollback(reason=Obstacle.POLICY)
            if obstacle is None:
                return plan
        return plain.model_copy(update={"no_rollback": obstacle})

    async def _wait(self, request: ApprovalRequest, wait: Wait, now: datetime) -> Transition:
        """Return the transition for a request that stays pending, and when to decide again.

        The status reports what the request waits for, and who can approve it.
        """
        approvers = request.status.approvers
        if (
            _lacks_approvers(approvers)
            or transitions.waiting(request, wait, now, approvers) is not None
        ):
            approvers = await self._decider.approvers.find(wait)
        status = transitions.waiting(request, wait, now, approvers)
        unknown = bool(request.status.missing_signatures) and _lacks_approvers(approvers)
        retry_at = now + _APPROVERS_RETRY if unknown else None
        automatic = wait.assessment is not None and wait.assessment.may_be_automatic
        is_relayed = any(entry.chat_link for entry in request.spec.signatures)
        results = {check.result for check in (status or request.status).signature_checks}
        check_at = now + _CHECK_AGAIN if is_relayed or results & {"Revoked", "MemoryFull"} else None
        window_at = wait.assessment.blocks_change_at if wait.assessment is not None else None
        again = earliest((wait.until, window_at, retry_at, check_at, *date_changes(request, now)))
        return Transition(status, requeue_at=again, automatic=automatic)

    def _reject(
        self,
        request: ApprovalRequest,
        reason: str,
        message: str,
        operation: Operation | None = None,
    ) -> Transition:
        """Return the transition that fails a request because it cannot be planned."""
        now = self._clock.now()
        status = transitions.rejected(request, reason, message, operation, now)
        if reason in _RECORDED_REASONS and not request.spec.dry_run:
            status = self._followups.after_rejection(request.with_status(status))
        return self._end_unapproved(status, reason)

    def _end_unapproved(self, status: ApprovalRequestStatus, reason: str) -> Transition:
        """Count a request that ends unapproved in the metrics, and add its final Event."""
        self._meter.decided(reason)
        well = reason in (Phase.CANCELLED, Phase.SUCCEEDED)
        return Transition(status, events=(event_draft("end", reason, status, well=well),))

    def _approve(self, request: ApprovalRequest, approve: Approve, now: datetime) -> Transition:
        """Return the transition that approves a request, and count the approval toward limits."""
        self._meter.decided("Approved")
        status = transitions.approved(request, approve, now)
        self._decider.policies.approved(request, status)
        return Transition(
            status,
            automatic=approve.approval.mode is ApprovalMode.AUTOMATIC,
            background_events=(transitions.approved_event(approve, status),),
        )

    # --- Right before a step -------------------------------------------------------------------

    async def check_policies(
        self, request: ApprovalRequest, has_begun: Callable[[], Awaitable[bool]]
    ) -> None:
        """Raise ``HeldBackError`` if policies have become stricter since the approval.

        That is ignored if ``has_begun`` finds that an interrupted attempt has made a change.
        """
        decision = await self._decider.reconsider(request)
        if decision is not None and not await has_begun():
            raise HeldBackError(decision)

    async def check_plan(
        self, request: ApprovalRequest, plan: Plan, has_begun: Callable[[], Awaitable[bool]]
    ) -> None:
        """Raise ``StaleError`` if a plan needs a new approval, for example for a higher risk.

        That is ignored if ``has_begun`` finds that an interrupted attempt has made a change.
        """
        now, past = self._clock.now(), self._decider.policies.snapshot().past
        stale = await self._planner.why_stale(request, plan, now)
        stale = stale or await self._others.why_stale(request, plan, past, now)
        stale = stale or await self._why_namespace_is_stale(request, plan)
        if stale is not None and not await has_begun():
            raise StaleError(stale)

    async def _why_namespace_is_stale(self, request: ApprovalRequest, plan: Plan) -> str | None:
        """Return why the plan's changes to a Namespace are no longer allowed; None if they are."""
        policies = (await self._decider.policies.context(request)).policies
        try:
            return await namespace_objection(self._cluster, request, plan.steps, policies)
        except RejectedError as error:
            return str(error)

    async def suspension(self, request: ApprovalRequest, stop: Stop) -> str | None:
        """Return why a running request must pause before its next step; None if it need not.

        Either a policy suspends the request, or a remaining step would change the rules that apply
        to a namespace. The call waits until the policies are loaded. A cancellation ends that wait,
        and the result is then None.
        """
        try:
            context = await unless_stopped(self._decider.policies.context(request), stop)
        except StoppedError:
            return None
        return suspension(request, context, self._clock.now()) or await namespace_objection(
            self._cluster, request, remaining_steps(request), context.policies, is_running=True
        )


def _check_same_revisions(before: Plan | None, plan: Plan) -> None:
    for old, new in zip(before.steps if before is not None else (), plan.steps, strict=False):
        new.operation.check_same_revision(new.described, old.changes, new.changes)


def _lacks_approvers(approvers: Approvers | None) -> bool:
    """Whether no users or groups are known who could give all the missing approvals."""
    return approvers is None or bool(approvers.without_right) or not approvers.described
