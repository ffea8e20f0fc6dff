"""Reads the requests with which ``evidence/setbacks.py`` compares a plan."""

from collections.abc import Collection, Iterable
from datetime import datetime, timedelta

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Cluster
from countersign.errors import ApiError, RefusedError, RejectedError
from countersign.evidence.setbacks import (
    SETBACK_PERIOD,
    compare,
    lasting_changes,
    shortened,
    values_of,
)
from countersign.lifecycle.approval.carried_approvals import with_carried_approvals
from countersign.lifecycle.planning.dry_runs.stamped_requests import StampedRequests
from countersign.lifecycle.planning.warnings.order import with_notices
from countersign.lifecycle.ports import RequestReader
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.risk import Risk
from countersign.operations.model.setback import OtherRevision, Setback
from countersign.operations.rollback_rollout import new_image
from countersign.policy.facts import PastApproval
from countersign.policy.requirements.limits import FLAPPING_WITHIN
from countersign.schema.notices import NOT_COMPARED, Notice
from countersign.text.untrusted import clip
from countersign.view.setback import setback_notice

log = structlog.get_logger()
_UNKNOWN = (
    "Earlier requests could not be listed, so it is unknown whether this was rolled back or "
    "replaced before."
)


class OtherRequests:
    """Compares plans with the requests of their own namespace, which their requesters can read."""

    def __init__(self, cluster: Cluster, requests: RequestReader) -> None:
        self._cluster = cluster
        self._requests = requests

    async def compared(
        self, request: ApprovalRequest, plan: Plan, past: Collection[PastApproval], now: datetime
    ) -> Plan:
        """Return a new plan with its warning, or with the notice that it could not be compared."""
        try:
            others = await self._list(request, plan, past, now)
        except ApiError as error:
            log.warning("failed to list earlier requests", error=str(error))
            return with_notices(plan, [Notice.of(NOT_COMPARED, _UNKNOWN)])
        found = compare(request, plan.steps, others, now)
        plan = plan.model_copy(update={"tries_again": found.tries_again or None})
        if (setback := found.setback) is None:
            return plan
        if not setback.is_outdated:
            other = await self._other_revision(request, plan, setback, others, now)
            setback = setback.model_copy(update={"other_revision": other})
        text = clip(setback_notice(request, setback).written, VALUE_LIMIT)
        return plan.model_copy(update={"setback": setback, "flapping": text})

    async def can_compare(
        self, request: ApprovalRequest, plan: Plan, past: Collection[PastApproval], now: datetime
    ) -> bool:
        """Whether the lists that failed when a plan was made work now."""
        try:
            await self._list(request, plan, past, now)
        except ApiError:
            return False
        return True

    async def with_carried_approvals(
        self, request: ApprovalRequest, plan: Plan, risk: Risk
    ) -> Plan:
        """Return a new plan, with the approvals of the last one if only a rollback has ended it."""
        stale, approved_risk = request.status.plan, request.status.risk_level
        if stale is None or approved_risk is None or risk.rank > approved_risk.rank:
            return plan
        stamped = StampedRequests(self._requests, request.metadata.namespace)
        try:
            return await with_carried_approvals(plan, stale, stamped)
        except ApiError:
            return plan

    async def why_stale(
        self, request: ApprovalRequest, plan: Plan, past: Collection[PastApproval], now: datetime
    ) -> str | None:
        """Return why an approved plan needs a warning that its approvers have not seen, or None.

        A rollback of the same change leaves the target as the plan has found it, so nothing else
        makes the plan stale. Raises ``ApiError`` if a retry may help.
        """
        planned_at = plan.planned_at.replace(microsecond=0)
        has_news = any(
            other.has_setback and (other.running or other.last_active >= planned_at)
            for other in _on_same_objects(request, plan, past)
        )
        is_beyond_cache = now - planned_at > FLAPPING_WITHIN
        if not ((has_news or is_beyond_cache) and values_of(plan.steps)):
            return None
        try:
            others = await self._requests.setbacks_for(request.metadata.namespace, plan)
        except RefusedError:
            return None if plan.is_not_compared else _UNKNOWN
        setback, seen = compare(request, plan.steps, others, now).setback, plan.setback
        if setback is None or setback.is_outdated:
            return None
        return None if seen is not None and seen.request == setback.request else setback.summary

    async def _list(
        self, request: ApprovalRequest, plan: Plan, past: Collection[PastApproval], now: datetime
    ) -> list[ApprovalRequest]:
        """List the requests with setbacks, and all later ones if one can have overtaken this."""
        namespace, proposed_at = request.metadata.namespace, request.metadata.creation_timestamp
        others = []
        if values_of(plan.steps):
            others += await self._requests.setbacks_for(namespace, plan)
        is_late = plan.revision > 1 or any(
            other.proposed_at is not None and other.proposed_at > proposed_at
            for other in _on_same_objects(request, plan, past)
        )
        if is_late and any(any(lasting_changes(step)) for step in plan.steps):
            # In this order, no request is missed that becomes complete in the meantime.
            others += await self._requests.incomplete_requests(namespace)
            first = max(proposed_at, now - SETBACK_PERIOD).date()
            for days in range((now.date() - first).days + 1):
                day = first + timedelta(days)
                others += await self._requests.completed_requests(namespace, day)
        return others

    async def _other_revision(
        self,
        request: ApprovalRequest,
        plan: Plan,
        setback: Setback,
        others: Collection[ApprovalRequest],
        now: datetime,
    ) -> OtherRevision | None:
        """For a ``rollout undo``: find the latest other revision that would get no warning."""
        step = next(step for step in plan.steps if step.key == setback.target)
        if not step.operation.restores_revision:
            return None
        api = self._cluster.acting_as(request.account_for(step))
        try:
            candidates = await step.operation.changes_by_revision(api)
        except ApiError, RejectedError:
            return None
        for number, changes in sorted(candidates.items(), reverse=True):
            steps: list[PlanStep] = [step.model_copy(update={"all_changes": changes})]
            # A revision that only a restart has replaced is the same release.
            if values_of(steps) and compare(request, steps, others, now).setback is None:
                image = new_image(changes)
                return OtherRevision(number=number, image=image and shortened(image))
        return None


def _on_same_objects(
    request: ApprovalRequest, plan: Plan, past: Iterable[PastApproval]
) -> list[PastApproval]:
    """Return the recent approvals of other requests in the namespace that share a target."""
    own = request.metadata
    targets = {(step.target.kind, step.target.namespace, step.target.name) for step in plan.steps}
    return [
        other
        for other in past
        if other.facts.namespace == own.namespace and other.facts.uid != own.uid
        if any((ref.kind, ref.namespace, ref.name) in targets for ref in other.facts.targets)
    ]
