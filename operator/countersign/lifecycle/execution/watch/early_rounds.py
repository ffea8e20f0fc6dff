"""Requests the URLs during a rollout, so that a bad release can stop before it reaches all pods.

``evidence/blame.py`` decides whether the new pods explain a failing page.
docs/contributing/rules/judging.md has the same conditions.
"""

from __future__ import annotations

from contextlib import suppress

from countersign.api.approval_request_spec import DEFAULT_TIMEOUT
from countersign.api.causes import Cause, Problem
from countersign.api.progress import RolloutReach
from countersign.errors import ApiError
from countersign.evidence.baseline import (
    Snapshot,
)
from countersign.evidence.blame import (
    MOST_FAILURES_IN_BASELINE,
    EarlyRound,
    blamed_rollout,
    share_of_new_pods,
)
from countersign.evidence.changed_workloads import ChangedWorkload, changed_workloads
from countersign.evidence.urls import (
    SERIES,
)
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import EarlySeries, Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.watch.decision import OPEN, Failed, Finding
from countersign.lifecycle.execution.watch.polls import new_evidence
from countersign.lifecycle.execution.watch.sampler import Sampler
from countersign.lifecycle.execution.watch.url_check import UrlCheck
from countersign.operations.impact.early_rounds import steps_with_early_rounds
from countersign.operations.objects.rollout_status import updated_and_total_pods

_Rollouts = dict[int, tuple[ChangedWorkload, Snapshot | None]]
"""The workload of each rolling update, by the index of its step. None if it could not be read."""


def urls_to_request_first(execution: Execution, step: StepRef) -> list[UrlCheck]:
    """Return the URLs that earlier changes may have broken, if the step starts the last change."""
    journal = execution.journal
    is_its_start = steps_with_early_rounds(journal.plan.steps)[:1] == [step.index]
    if step.is_rollback or not is_its_start or journal.entry(step):
        return []
    return _healthy_before(execution) if _has_earlier_changes(journal) else []


def urls_with_early_rounds(execution: Execution) -> list[UrlCheck]:
    """Return the URLs that were working when the last change started."""
    urls = _healthy_before(execution)
    if _has_earlier_changes(execution.journal):
        return [url for url in urls if url.progress.worked_before_rollout]
    return urls


def _has_earlier_changes(journal: Journal) -> bool:
    start = steps_with_early_rounds(journal.plan.steps)[0]
    return any(index < start for index in journal.progress.possibly_applied)


def _healthy_before(execution: Execution) -> list[UrlCheck]:
    """Return the URLs that can have early rounds, because all was well before the request."""
    journal = execution.journal
    baselines = [record.baseline for record in journal.workloads if record.baseline]
    if not baselines or any(pods.fault or pods.ready < pods.desired for pods in baselines):
        return []
    urls = zip(journal.plan.safeguards.url_checks, journal.progress.url_checks, strict=False)
    return [
        UrlCheck(execution, index)
        for index, (check, url) in enumerate(urls)
        if url.baseline and url.baseline.failures <= MOST_FAILURES_IN_BASELINE
        if not check.initial_delay_seconds
    ]


class EarlyRounds(Sampler):
    """The rounds of one URL during a rollout. The first bad ones in a row decide, and only once."""

    def __init__(self, url: UrlCheck, step: StepRef) -> None:
        self._url, self._step, self._journal = url, step, url.execution.journal
        # The series goes on from the verification of one object of a file to that of the next.
        early = url.execution.early_series.setdefault(url.index, EarlySeries(url.later_series()))
        self._series, self._bad_rounds = early.series, early.bad_rounds

    async def start(self) -> Finding:
        return self._url.finding

    async def sample(self) -> Finding:
        latest = await self._url.report_round(self._series)
        if self._url.progress.not_blamed_on_new_pods:
            return self._unless_stuck()
        if latest is not None and not self._url.is_bad(self._series):
            self._bad_rounds.clear()
        elif latest is not None:
            rollouts = await self._read_rollouts()
            self._bad_rounds.append(EarlyRound(latest, _shares(rollouts)))
            if len(self._bad_rounds) >= SERIES:
                self._blame(rollouts)
        return self._url.finding

    def _blame(self, rollouts: _Rollouts) -> None:
        """Record that the URL is worse, and how far the rollout has got, or leave that to later."""
        blamed = blamed_rollout(self._bad_rounds, self._url.progress.rounds[0].failures)
        if blamed is None:
            self._url.update(not_blamed_on_new_pods=True)
            return
        self._url.conclude(self._series)
        _, snapshot = rollouts[blamed]
        if snapshot and snapshot.live and (counts := updated_and_total_pods(snapshot.live)):
            reach = RolloutReach(updated=min(counts[0], snapshot.desired), desired=snapshot.desired)
            self._journal.note(StepRef(blamed), reached=reach)

    def _unless_stuck(self) -> Finding:
        """Keep a long timeout, which the requester chooses, from prolonging an outage."""
        journal, now = self._journal, self._journal.clock.now()
        entry, step = journal.entry(self._step), journal.plan.steps[self._step.index]
        progressed = (entry.verifying_since if entry else None) or now
        is_long = journal.request.verification.timeout_of(step) > DEFAULT_TIMEOUT
        if is_long and now - progressed >= DEFAULT_TIMEOUT and self._url.is_worse(self._series):
            seconds = DEFAULT_TIMEOUT.total_seconds()
            message = f"it made no progress for {seconds:g} s while a URL was failing"
            return Failed(Problem(Cause.TIMEOUT, message))
        return OPEN

    async def _read_rollouts(self) -> _Rollouts:
        """Read the workloads now, because the last poll can be several pods behind."""
        plan, progress = self._journal.plan, self._journal.progress
        evidence, rollouts = new_evidence(self._url.execution.cluster, self._journal), _Rollouts()
        steps = {at for at in steps_with_early_rounds(plan.steps) if plan.steps[at].rolling_update}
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
