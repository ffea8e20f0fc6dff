"""Measures the impact of drafted steps, and rates their risk."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import NamedTuple

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Api, ServiceAccount
from countersign.lifecycle.planning.dry_runs.stamped_requests import StampedRequests
from countersign.lifecycle.planning.effects.hook_peers import last_runs, peers_of_hooks
from countersign.lifecycle.planning.steps.plan_builder import PlanBuilder
from countersign.operations.impact.assessment import Assessor
from countersign.operations.impact.blast_radius import Impact, measure
from countersign.operations.impact.pod_code import account_of_new_code
from countersign.operations.model.risk import Risk, effective

_MAX_MEASUREMENTS = 4
"""Measuring a blast radius reads all pods of a namespace. Without a limit, any requester could make
the operator run out of memory."""
type IsWriter = Callable[[ServiceAccount], Awaitable[bool]]
"""Whether a service account is a writer of a protected namespace. Raises ``ApiError``."""


class Rating(NamedTuple):
    """The risk of a plan, which is at least ``spec.riskLevel``, with its reasons."""

    risk: Risk
    reasons: tuple[str, ...]
    only_reads_files: bool
    """Whether it is critical only because the pod of a command has read-only mounts."""
    assessor: Assessor


class Rater:
    """Serves all plans of the operator. Its methods raise ``ApiError``."""

    def __init__(self, is_writer: IsWriter | None) -> None:
        self._is_writer = is_writer
        self.measurements = asyncio.Semaphore(_MAX_MEASUREMENTS)
        """Hold it while you read many pods."""

    async def impact(self, api: Api, builder: PlanBuilder, *, is_verified: bool) -> Impact:
        """Measure the impact of the steps. Without verification, none waits for a replacement."""
        in_turn = builder.replaced_in_turn if is_verified else ()
        async with self.measurements:
            return await measure(api, builder.drafts, builder.combined, in_turn)

    async def rate(
        self,
        request: ApprovalRequest,
        builder: PlanBuilder,
        impact: Impact,
        earlier: StampedRequests,
    ) -> Rating:
        """Rate the steps together with their rollbacks."""
        drafts, jobs = builder.drafts, builder.hook_jobs
        peers = peers_of_hooks(drafts, jobs, await last_runs(drafts, jobs, earlier))
        accounts = filter(None, {account_of_new_code(*drafted) for drafted in builder.assessed})
        writers = [sa for sa in accounts if self._is_writer and await self._is_writer(sa)]
        assessor = Assessor(impact.radius, impact.using, writers, impact.has_all_pods, peers)
        assessed, reasons = assessor.assess(builder.assessed)
        if (risk := effective(assessed, request.spec.risk_level)) is not assessed:
            reasons = (*reasons, "the requester has raised it")
        is_raised = request.spec.risk_level is Risk.CRITICAL
        reads_files = not is_raised and assessor.is_critical_for_reading_files(builder.assessed)
        return Rating(risk, reasons, reads_files, assessor)
