"""Requests the URLs during a rollout, so that a bad release can stop before it reaches all pods.

``evidence/pods/blame.py`` decides whether the new pods explain a failing page.
docs/reference/verdicts.md has the same conditions.
"""

import asyncio
from collections.abc import Iterator
from contextlib import suppress

from countersign.api.approval_request_spec import DEFAULT_TIMEOUT
from countersign.api.causes import Cause, Problem
from countersign.api.progress import RolloutReach
from countersign.errors import ApiError
from countersign.evidence.checks.urls import SERIES
from countersign.evidence.pods.baseline import Snapshot
from countersign.evidence.pods.blame import (
    MOST_FAILURES_IN_BASELINE,
    EarlyRound,
    blamed_rollout,
    share_of_new_pods,
)
from countersign.evidence.pods.changed_workloads import ChangedWorkload, changed_workloads
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import EarlySeries, Execution
from countersign.lifecycle.execution.observation.health_watch import new_evidence
from countersign.lifecycle.execution.observation.url_watch import UrlWatch
from countersign.lifecycle.execution.watch.loop import Loop, watch
from countersign.lifecycle.execution.watch.stages import Stage
from countersign.operations.impact.affected_workloads import untouched_workloads
from countersign.operations.impact.early_rounds import steps_with_early_rounds
from countersign.operations.objects.rollout_status import updated_and_total_pods

_STUCK = f"it made no progress for {DEFAULT_TIMEOUT.total_seconds():g} s while a URL was failing"
_Rollouts = dict[int, tuple[ChangedWorkload, Snapshot | None]]
"""The workload of each rolling update, by the index of its step. None if it could not be read."""


class EarlyRounds:
    """The rounds of URL checks while one step is verified. Most steps have none."""

    def __init__(self, execution: Execution, step: StepRef) -> None:
        self._execution, self._journal, self._step = execution, execution.journal, step
        self._last_change = steps_with_early_rounds(execution.journal.plan.steps)
        """The indexes of the steps that count as one change, such as the objects of a file."""

    async def prepare(self) -> None:
        """Before the change starts, find out whether earlier changes have left the URLs working."""
        is_its_start = self.stage is Stage.LAST_ROLLOUT and self._step.index == self._last_change[0]
        if not (is_its_start and self._has_earlier_changes) or self._journal.entry(self._step):
            return

        async def make_rounds() -> None:
            await asyncio.gather(*(url.note_state_before_rollout() for url in self._candidates()))

        await watch(self._execution, Stage.OTHER, make_rounds())

    @property
    def stage(self) -> Stage:
        """The stage in which the step is verified."""
        if self._step.is_rollback:
            return Stage.OTHER
        return Stage.LAST_ROLLOUT if self._step.index in self._last_change else Stage.VERIFICATION

    def loops(self) -> Iterator[Loop]:
        """Yield the loop of each URL that was working when the last change started."""
        for url in self._candidates():
            if url.progress.worked_before_rollout or not self._has_earlier_changes:
                yield self._until_worse(url)

    @property
    def _has_earlier_changes(self) -> bool:
        applied = self._journal.progress.possibly_applied
        return any(index < self._last_change[0] for index in applied)

    def _candidates(self) -> list[UrlWatch]:
        """Return the URLs that can have early rounds, because all was well before the request."""
        plan, progress = self._journal.plan, self._journal.progress
        untouched = untouched_workloads(plan)
        records = (record for record in self._journal.workloads if record.name not in untouched)
        baselines = [record.baseline for record in records if record.baseline]
        if not baselines or any(pods.fault or pods.ready < pods.desired for pods in baselines):
            return []
        urls = zip(plan.safeguards.url_checks, progress.url_checks, strict=False)
        return [
            UrlWatch(self._execution, index)
            for index, (check, url) in enumerate(urls)
            if url.baseline and url.baseline.failures <= MOST_FAILURES_IN_BASELINE
            if not check.initial_delay_seconds
        ]

    async def _until_worse(self, url: UrlWatch) -> Problem:
        """Make rounds until this is canceled. The first bad ones in a row decide, and only once."""
        # The series goes on from the verification of one object of a file to that of the next.
        early = self._execution.early_series.setdefault(url.index, EarlySeries(url.later_series()))
        while (harm := url.harm) is None:
            latest = await url.report_round(early.series)
            if url.progress.not_blamed_on_new_pods:
                if self._is_stuck(url, early):
                    return Problem(Cause.TIMEOUT, _STUCK)
            elif latest is not None and not url.is_bad(early.series):
                early.bad_rounds.clear()
            elif latest is not None:
                rollouts = await self._read_rollouts()
                early.bad_rounds.append(EarlyRound(latest, _shares(rollouts)))
                if len(early.bad_rounds) >= SERIES:
                    self._decide(url, early, rollouts)
        return harm

    def _decide(self, url: UrlWatch, early: EarlySeries, rollouts: _Rollouts) -> None:
        """Record that the URL is worse, and how far the rollout has got, or leave that to later."""
        blamed = blamed_rollout(early.bad_rounds, url.progress.rounds[0].failures)
        if blamed is None:
            url.update(not_blamed_on_new_pods=True)
            return
        url.conclude(early.series)
        _, snapshot = rollouts[blamed]
        if snapshot and snapshot.live and (counts := updated_and_total_pods(snapshot.live)):
            reach = RolloutReach(updated=min(counts[0], snapshot.desired), desired=snapshot.desired)
            self._journal.note(StepRef(blamed), reached=reach)

    def _is_stuck(self, url: UrlWatch, early: EarlySeries) -> bool:
        """Keep a long timeout, which the requester chooses, from prolonging an outage."""
        entry, now = self._journal.entry(self._step), self._journal.clock.now()
        timeout = self._journal.request.verification.time_for(
            self._journal.plan.steps[self._step.index]
        )
        progressed = (entry.verifying_since if entry else None) or now
        is_overdue = timeout > DEFAULT_TIMEOUT and now - progressed >= DEFAULT_TIMEOUT
        return is_overdue and url.is_worse(early.series)

    async def _read_rollouts(self) -> _Rollouts:
        """Read the workloads now, because the last poll can be several pods behind."""
        plan, progress = self._journal.plan, self._journal.progress
        evidence, rollouts = new_evidence(self._execution.cluster, self._journal), _Rollouts()
        steps = {index for index in self._last_change if plan.steps[index].rolling_update}
        for change in changed_workloads(plan, progress.in_effect):
            if (index := max(steps.intersection(change.indexes), default=None)) is None:
                continue
            snapshot, now = None, self._journal.clock.now()
            with suppress(ApiError):
                snapshot = await evidence.snapshot(change.workload, change.entries, now)
            if snapshot is None or snapshot.desired:  # An idle worker answers no request.
                rollouts[index] = change, snapshot
        return rollouts


def _shares(rollouts: _Rollouts) -> dict[int, float | None]:
    return {
        index: None if snapshot is None else share_of_new_pods(change, snapshot)
        for index, (change, snapshot) in rollouts.items()
    }
