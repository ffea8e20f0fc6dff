"""Keeps a request open while a later one that has replaced its values is running.

The rollback of the later request would restore this one's change, which is not proven yet. If this
request had ended by then, nothing would check that change, or roll it back.
"""

import asyncio
from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import Problem
from countersign.api.phase import MOVING
from countersign.errors import ApiError, is_transient
from countersign.evidence.changes.net_change import watched_steps
from countersign.evidence.judging.reader import QuietWorkloads
from countersign.evidence.pods.changed_workloads import changed_workloads
from countersign.lifecycle.execution.actions import AwaitLaterRequests, StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.observation.health_watch import INTERVAL
from countersign.lifecycle.execution.observation.later_request_urls import LaterRequestUrls
from countersign.lifecycle.execution.observation.metric_checks import PATIENCE
from countersign.lifecycle.execution.observation.other_writers import (
    LONGEST_WAIT,
    note_other_writers,
    read_if_replaced,
)
from countersign.lifecycle.execution.observation.poll_targets import poll_once_more, poll_targets
from countersign.lifecycle.execution.rollback_order import still_to_roll_back
from countersign.lifecycle.execution.watch.decision import Done, Ending
from countersign.lifecycle.execution.watch.loop import Sources, watch
from countersign.lifecycle.execution.watch.stages import Stage
from countersign.timing.stopping import Stop

_Later = Sequence[ApprovalRequest | None]
"""The later requests. None stands for one that could not be read."""


async def await_later_requests(
    execution: Execution, action: AwaitLaterRequests, stop: Stop
) -> None:
    """Wait until the later requests have ended, or until this one has failed for another reason.

    Raises ``TakenOverError``.
    """
    await _Wait(execution, action.health_period).run(stop)
    journal = execution.journal
    if journal.progress.failure is not None:  # A wait that was interrupted does not go on.
        for entry in journal.progress.steps:
            journal.note(StepRef(entry.step), waiting_since=None)


async def is_taken_by_later_request(execution: Execution, ref: StepRef) -> bool:
    """Whether a rollback has to postpone or skip a step, because a later request has replaced it.

    That request can have started since the last poll, so the target is read again.
    """
    journal = execution.journal
    is_reverse = ref.is_rollback and not ref.is_restart
    is_watched = ref.index in watched_steps(journal.plan, journal.progress.in_effect)
    if not (is_reverse and is_watched) or journal.entry(ref) is not None:
        return False
    if evidence := await read_if_replaced(execution, ref.index):
        later_requests = execution.later_requests
        await note_other_writers(journal, later_requests, evidence.effects, evidence.targets)
    return ref not in still_to_roll_back(journal.plan, journal.progress)


def note_restored_request(execution: Execution) -> None:
    """Record an earlier request that was waiting for this one, if all of this is rolled back."""
    journal, own = execution.journal, execution.journal.request.metadata
    if not journal.progress.rolled_back or journal.progress.spared_steps:
        return
    earlier = (
        past
        for past in execution.sources.current_approvals(execution.clock.now())
        if past.facts.namespace == own.namespace and own.name in past.waited_for
    )
    latest = max(earlier, key=lambda past: past.approved_at, default=None)
    journal.update(restored_request=latest.facts.name if latest else None)


class _Wait:
    """Polls the later requests, this request's targets and URLs, and its other steps' pods."""

    def __init__(self, execution: Execution, health_period: timedelta) -> None:
        self._execution, self._journal, self._clock = execution, execution.journal, execution.clock
        self._since = self._journal.progress.observed_since or self._clock.now()
        self._observed_until = self._since + health_period
        self._last_read: dict[str, datetime] = {}
        self._quiet = QuietWorkloads()
        self._urls = LaterRequestUrls(execution, self._since)

    async def run(self, stop: Stop) -> None:
        journal, sources = self._journal, Sources(pods=[self._poll()], urls=self._urls.loops())
        ending: Ending[_Later] = await watch(
            self._execution, Stage.OVERLAP, None, sources, stop=stop
        )
        if isinstance(ending, Problem):
            journal.fail(ending)
        elif isinstance(ending, Done) and (wait := journal.progress.later_requests):
            ended = {"running": (), "steps": (), "ended": (*wait.ended, *wait.running)}
            journal.update(later_requests=wait.model_copy(update=ended))
            await self._resume(wait.steps, ending.result)

    async def _poll(self) -> Problem | Done[object]:
        """Return the later requests when they have ended, or the harm that ends the wait."""
        journal, reported = self._journal, None
        while (wait := journal.progress.later_requests) and wait.running:
            requests = [await self._read(name) for name in wait.running]
            is_over = self._clock.now() >= wait.since + LONGEST_WAIT
            if is_over or not any(is_running for is_running, _ in requests):
                return Done([request for _, request in requests])
            self._urls.note_later_requests(each for is_running, each in requests if is_running)
            if reported != wait.running:
                reported = wait.running
                await self._execution.report(f"Waiting until request {wait.running[0]} has ended.")
            await asyncio.sleep(INTERVAL.total_seconds())
            if harm := await self._harm():
                return harm
            await journal.report_health()
        return Done([])

    async def _read(self, name: str) -> tuple[bool, ApprovalRequest | None]:
        """Return whether to go on waiting for a later request, and the request if it was read."""
        now, namespace = self._clock.now(), self._journal.request.metadata.namespace
        try:
            later = await self._execution.sources.requests.request(namespace, name)
        except ApiError as error:
            is_recent = now < self._last_read.setdefault(name, now) + PATIENCE
            return is_transient(error) and is_recent, None
        self._last_read[name] = now
        return later is not None and later.phase in MOVING and not later.suspension, later

    async def _harm(self) -> Problem | None:
        """Poll the targets, and return any harm that the later requests cannot have caused."""
        journal, progress = self._journal, self._journal.progress
        is_observed = self._clock.now() < self._observed_until
        workloads = [
            change
            for change in changed_workloads(journal.plan, progress.in_effect)
            if is_observed and change.is_observed
            if set(change.indexes).isdisjoint(progress.awaited_steps)
        ]
        seen = await poll_targets(
            self._execution, "observation", workloads, self._since, quiet=self._quiet
        )
        if progress.failure and not progress.failure.observe:
            return None
        self._urls.note_targets(seen.evidence)
        problem = self._urls.harm() or seen.failure()
        if problem is None or problem.is_harm:
            return problem
        journal.fail(problem)  # The wait goes on after any other problem.
        return None

    async def _resume(self, steps: Iterable[int], later: _Later) -> None:
        """Find out which values are in place now, and judge the change anew if that is needed.

        The ``later`` requests had replaced the ``steps``.
        """
        execution, journal = self._execution, self._journal
        await poll_targets(execution, "observation", (), self._since)
        if journal.progress.failure and not journal.progress.failure.observe:
            return
        are_values_back = bool({*steps} - {record.step for record in journal.overwritten_steps})
        was_rolled_back = any(_has_rolled_back(each) if each else are_values_back for each in later)
        for entry in (entry for entry in journal.progress.steps if entry.state == "Applied"):
            # The response to its write is outdated, so its verification has to read the target.
            execution.outcomes.pop(StepRef(entry.step), None)
            if was_rolled_back:  # Its rollout has started again.
                journal.note(StepRef(entry.step), verifying_since=None, updated_pods=None)
        if not (was_rolled_back and are_values_back):
            # The pods of the replaced steps were last counted before the wait.
            await poll_once_more(execution, self._since)
        # The rounds so far may have measured the later request.
        execution.early_series.clear()
        execution.trailing_waits = None
        # A metric check would otherwise catch up on the time in which the later request has run.
        if was_rolled_back or any(check.state == "Running" for check in journal.progress.checks):
            _forget_observation(journal)


def _has_rolled_back(request: ApprovalRequest) -> bool:
    return bool(request.progress and request.progress.rolled_back)


def _forget_observation(journal: Journal) -> None:
    """Let the observation start again. The baselines stay."""
    undecided = {"result": None, "other_request": None}
    urls = (
        url.without_doubts().model_copy(update=undecided) for url in journal.progress.url_checks
    )
    journal.update(
        observed_since=None,
        observed_until=None,
        observation=None,
        checks=(),
        url_checks=tuple(urls),
    )
