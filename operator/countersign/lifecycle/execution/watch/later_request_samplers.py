"""Samples the targets and URLs of a request while it waits for a later one.

The rounds always go into the health. A URL decides nothing only if it can roll back the later
request instead. Otherwise, no request would end an outage that this one has caused.
"""

from __future__ import annotations

import asyncio
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import MOVING
from countersign.errors import ApiError, is_transient
from countersign.evidence.reader import Evidence
from countersign.evidence.urls import (
    can_become_worse,
)
from countersign.lifecycle.execution.context import Execution, UrlSeries
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.watch.decision import OPEN, Done, Failed, Finding
from countersign.lifecycle.execution.watch.other_writers import LONGEST_WAIT
from countersign.lifecycle.execution.watch.polls import (
    INTERVAL,
    PATIENCE,
    observed_workloads,
    poll_targets,
)
from countersign.lifecycle.execution.watch.sampler import Sampler
from countersign.lifecycle.execution.watch.stages import Overlap
from countersign.lifecycle.execution.watch.url_check import UrlCheck, may_be_down_on_purpose
from countersign.operations.impact.affected_workloads import workload_of
from countersign.operations.model.checks import Page
from countersign.operations.objects.rollout_status import rollout_progress


class OverlappingTargets(Sampler):
    """Polls the targets, the pods of the other steps, and the later requests until those end."""

    def __init__(self, execution: Execution, stage: Overlap) -> None:
        self._execution, self._journal, self._stage = execution, execution.journal, stage
        self._last_read: dict[str, datetime] = {}
        self._reported: tuple[str, ...] = ()

    async def start(self) -> Finding:
        return await self._read_later_requests()

    async def sample(self) -> Finding:
        await asyncio.sleep(INTERVAL.total_seconds())
        execution, journal, latest = self._execution, self._journal, self._execution.latest_poll
        is_observed = execution.clock.now() < self._stage.observed_until
        workloads = [
            change
            for change in observed_workloads(journal)
            if is_observed and set(change.indexes).isdisjoint(journal.progress.awaited_steps)
        ]
        since = self._stage.since
        seen = await poll_targets(execution, "observation", workloads, since, quiet=latest.quiet)
        latest.is_rolled_out = _is_rolled_out(journal, seen.evidence)
        if is_still_judged(journal) and (problem := seen.failure()):
            if problem.is_harm:
                return Failed(problem)
            journal.fail(problem)  # The wait goes on, so this cannot be left to its end.
        await journal.report_health()
        return await self._read_later_requests()

    async def _read_later_requests(self) -> Finding:
        wait, latest = self._journal.progress.later_requests, self._execution.latest_poll
        if wait is None:
            raise ValueError("a request waits for a later one that it has not recorded")
        requests = [await self._read(name) for name in wait.running]
        latest.later_requests = [request for _, request in requests]
        running = [request for is_running, request in requests if is_running]
        if not running or self._execution.clock.now() >= wait.since + LONGEST_WAIT:
            return Done(None)
        if None not in running:  # An unreadable request is assumed to check what it did before.
            latest.pages_of_later_requests.clear()
        latest.pages_of_later_requests.update(*map(_pages_that_roll_back, filter(None, running)))
        if self._reported != wait.running:
            self._reported = wait.running
            await self._execution.report(f"Waiting until request {wait.running[0]} has ended.")
        return OPEN

    async def _read(self, name: str) -> tuple[bool, ApprovalRequest | None]:
        """Return whether to go on waiting for a later request, and the request if it was read."""
        now, namespace = self._execution.clock.now(), self._journal.request.metadata.namespace
        try:
            later = await self._execution.sources.requests.request(namespace, name)
        except ApiError as error:
            is_recent = now < self._last_read.setdefault(name, now) + PATIENCE
            return is_transient(error) and is_recent, None
        self._last_read[name] = now
        return later is not None and later.phase in MOVING and not later.suspension, later


class OverlappingRounds(Sampler):
    """The rounds of one URL. Only those since it may decide can make it worse."""

    def __init__(self, url: UrlCheck, since: datetime) -> None:
        self._url, self._since = url, since
        self._series, self._is_judged = UrlSeries(), False

    async def start(self) -> Finding:
        self._url.excuse_rate_limit()  # The rounds of both requests may use up a quota.
        await self._url.wait_for_delay(self._since)
        self._series = self._url.later_series()
        return OPEN

    async def sample(self) -> Finding:
        was_judged, self._is_judged = self._is_judged, self._may_decide
        if not self._is_judged:
            await self._url.report_round(self._series)
            return OPEN
        if not was_judged:
            self._series = UrlSeries(next_start=self._series.next_start)
        await self._url.judge_round(self._series)
        if self._may_decide and self._url.is_worse(self._series):
            self._url.conclude(self._series)
            return self._url.finding
        return OPEN

    @property
    def _may_decide(self) -> bool:
        url, journal = self._url, self._url.execution.journal
        latest = url.execution.latest_poll
        if url.check.page in latest.pages_of_later_requests or may_be_down_on_purpose(journal):
            return False
        return latest.is_rolled_out and url.finding is OPEN and is_still_judged(journal)


def is_still_judged(journal: Journal) -> bool:
    """Whether a request has not failed, or its rollback still depends on what is observed."""
    failure = journal.progress.failure
    return failure is None or bool(failure.observe)


def _is_rolled_out(journal: Journal, evidence: Evidence) -> bool:
    plan, progress = journal.plan, journal.progress
    has_later_change = any(step.stays_applied for step in plan.steps[len(progress.steps) :])
    unverified = (entry.step for entry in progress.steps if entry.state == "Applied")
    rollouts = [index for index in unverified if workload_of(plan.steps[index])]
    return not has_later_change and all(
        (live := evidence.targets.get(index)) is not None
        and rollout_progress(plan.steps[index].target.kind, live).state == "done"
        for index in rollouts
    )


def _pages_that_roll_back(request: ApprovalRequest) -> set[Page]:
    """Return the URLs whose failure would roll back a running request."""
    plan, progress = request.status.plan, request.progress
    if plan is None or progress is None:
        return set()
    if not plan.has_rollback or request.has_planned_downtime:
        return set()
    measured = zip(plan.safeguards.url_checks, progress.url_checks, strict=False)
    return {check.page for check, url in measured if can_become_worse(url)}
