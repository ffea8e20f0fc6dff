"""Decides, between a failure and its rollback, which steps to spare because they have helped.

This file gathers the evidence, and ``evidence/judging/spared_steps.py`` has the rules for the
pods. Only plans with ``may_spare_steps`` get here. Decision 26 lists what a requester gains by it.
"""

import asyncio
from dataclasses import dataclass
from typing import Any

from countersign.api.causes import Cause, Failure
from countersign.api.progress import Improvement
from countersign.api.url_progress import UrlProgress
from countersign.errors import ApiError, RejectedError
from countersign.evidence.changes.leftovers import command_may_still_run
from countersign.evidence.checks.urls import checked_urls, proving_urls, was_down
from countersign.evidence.judging.spared_steps import SparedSteps
from countersign.evidence.pods.changed_workloads import changed_workloads
from countersign.evidence.pods.pod_state import STEADY
from countersign.evidence.pods.waits import awaited_workloads
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.observation.health_watch import (
    INTERVAL,
    new_evidence,
    period_of,
    poll,
)
from countersign.lifecycle.execution.observation.metric_checks import PATIENCE, MetricChecks
from countersign.lifecycle.execution.observation.url_watch import url_watches
from countersign.lifecycle.execution.watch.decision import Done
from countersign.lifecycle.execution.watch.loop import watch
from countersign.lifecycle.execution.watch.stages import Stage
from countersign.operations.impact.affected_workloads import existing_workloads, workload_of
from countersign.schema.object_key import ObjectKey

_MESSAGE = "A failure has occurred. Checking whether the change has helped before rolling it back."


async def choose_spared_steps(execution: Execution) -> None:
    """Record in the journal which workloads have improved, and which steps are spared for them.

    No step is spared after ``--roll-back``, a metric that shows harm, or a failed wait for another
    object. Raises ``TakenOverError``.
    """
    journal, stop = execution.journal, execution.stop.of_observation
    failure, improved = journal.progress.failure, tuple[Improvement, ...]()
    if failure and _may_spare_steps(journal, failure) and not stop.is_set():
        choice = _ChoiceOfSparedSteps(execution, failure)
        ending = await watch(execution, Stage.OTHER, choice.result(), stop=stop)
        improved = ending.result if isinstance(ending, Done) else ()
    journal.update(improved=improved)


def _may_spare_steps(journal: Journal, failure: Failure) -> bool:
    """Whether this kind of failure allows the rollback to spare steps at all."""
    if journal.progress.outages:  # The pods that it compares do not show this harm.
        return False
    # A worse URL rolls everything back, unless another request may be to blame.
    if worse := _worse_urls(journal):
        return all(url.other_request for url in worse)
    if not failure.may_be(Cause.TEST_FAILED, Cause.METRIC_FAILED, Cause.URL_WORSE):
        return any(record.baseline for record in journal.workloads)
    return _lacks_comparison(journal, failure) and _was_all_down(journal)


def _lacks_comparison(journal: Journal, failure: Failure) -> bool:
    """Whether a test or a metric has failed without showing that it was better before.

    It is overruled only by the end of a total outage, which the rollback would bring back.
    """
    if failure.cause == Cause.METRIC_FAILED:
        checks = zip(journal.plan.safeguards.checks, journal.progress.checks, strict=False)
        harmed = [done for check, done in checks if done.shows_harm(check)]
        return bool(harmed) and all(done.no_baseline for done in harmed)
    return failure.may_be(Cause.TEST_FAILED) and failure.step is not None


def _was_all_down(journal: Journal) -> bool:
    """Whether none of the request's workloads had a serving pod before it."""
    baselines = {record.name: record.baseline for record in journal.workloads}
    before = [baselines.get(workload) for workload in existing_workloads(journal.plan)]
    return all(baseline is not None and not baseline.ready for baseline in before)


def _worse_urls(journal: Journal) -> list[UrlProgress]:
    """Return the URL checks whose result is Worse."""
    return [url for url in journal.progress.url_checks if url.result == "Worse"]


def _urls_outweigh(journal: Journal, failure: Failure) -> bool:
    """Whether a URL that has become better would spare all steps after this failure.

    The failure must be about pods, or be harm that the observation has found. The rollback must be
    optional, and no other writer may have overwritten a step.
    """
    plan = journal.plan
    has_pods = failure.step is None or plan.steps[failure.step].affects
    is_of_pods = has_pods and failure.may_be(Cause.UNHEALTHY, Cause.TIMEOUT, Cause.WAIT_FAILED)
    is_excluded = plan.safeguards.rollback_required or journal.progress.overwritten
    return bool(is_of_pods or failure.harm) and not is_excluded


@dataclass(frozen=True)
class _ChoiceOfSparedSteps:
    """Polls the workloads and runs the plan's checks, until it is clear which steps helped."""

    execution: Execution
    failure: Failure

    async def result(self) -> tuple[Improvement, ...]:
        """Return the improved workloads, each with the steps that are spared for it, if any."""
        settled = await self._with_urls(await self._settled())
        improved = tuple(settled.improvements())
        if not any(workload.kept_steps for workload in improved):
            return improved
        journal = self.execution.journal
        is_unproven = _lacks_comparison(journal, self.failure) and not settled.has_earned_gain
        if is_unproven or not _may_spare_steps(journal, self.failure):
            return _without_spared_steps(improved)
        # Only a requester who has asked for the rollback has made a wait its condition.
        is_chosen = not journal.plan.safeguards.rollback_by_default
        if is_chosen and not await self._is_wait_about({each.workload for each in improved}):
            return _without_spared_steps(improved)
        if not journal.plan.safeguards.checks:
            return improved
        if settled.is_urgent or not await self._pass_checks(settled):
            return _without_spared_steps(improved)
        # The metric checks took time, in which the pods can have changed.
        return tuple((await self._settled()).improvements())

    async def _with_urls(self, settled: SparedSteps) -> SparedSteps:
        """Run the URL checks if they can change which steps are spared, and compare the pods again.

        Otherwise, a requester could avoid the checks by making the request fail early.
        """
        journal, urls = self.execution.journal, url_watches(self.execution)
        may_become_better = _urls_outweigh(journal, self.failure) and any(
            map(was_down, journal.progress.url_checks)
        )
        spares_steps = any(workload.kept_steps for workload in settled.improvements())
        can_matter = may_become_better or spares_steps
        if not urls or _worse_urls(journal) or not can_matter:
            return settled
        await self._record()
        since = journal.progress.observed_since or journal.clock.now()
        for url in () if settled.is_urgent else urls:
            await url.wait_for_delay(since)
        await asyncio.gather(*(url.decide_now() for url in urls))
        if harm := next(filter(None, (url.harm for url in urls)), None):
            journal.fail(harm)
        return await self._compare()

    async def _settled(self) -> SparedSteps:
        """Poll until no workload can become better anymore, and return the last comparison.

        The polling ends early if a workload has lost pods, because waiting would prolong that.
        """
        clock, start = self.execution.clock, self.execution.clock.now()
        end = start + self.execution.journal.request.verification.timeout + STEADY
        while True:
            latest, now = await self._compare(), clock.now()
            is_unread = latest.evidence.transient_error and now < start + PATIENCE
            may_change = is_unread or (latest.is_open and now < end)
            if latest.is_urgent or not may_change:
                return latest
            await self._record()
            await asyncio.sleep(INTERVAL.total_seconds())

    async def _compare(self) -> SparedSteps:
        """Poll all changed workloads once, and return which steps that poll would spare."""
        journal, index = self.execution.journal, self.failure.step
        plan, applied = journal.plan, journal.progress.in_effect
        changes = changed_workloads(plan, applied)
        evidence = new_evidence(self.execution.cluster, journal)
        since = journal.progress.observed_since or journal.clock.now()
        await poll(evidence, journal, changes, period_of(journal, since))
        is_timeout = self.failure.may_be(Cause.TIMEOUT, Cause.WAIT_FAILED)
        blamed = workload_of(plan.steps[index]) if is_timeout and index is not None else None
        # Between two crashes, a poll can miss what has failed the request.
        symptom = self.failure.symptom if plan.safeguards.rollback_by_default else None
        if blamed is None and symptom and symptom.workload:
            blamed = symptom.workload
        urls = checked_urls(plan, journal.progress) if _urls_outweigh(journal, self.failure) else []
        return SparedSteps(
            plan,
            applied,
            changes,
            evidence,
            blamed,
            command_may_still_run=command_may_still_run(plan, journal.progress),
            needs_earned_gain=bool(plan.safeguards.rollback_required or _worse_urls(journal)),
            better_url=next((url.name for url in proving_urls(urls)), None),
        )

    async def _is_wait_about(self, improved: set[ObjectKey]) -> bool:
        """Whether no wait has failed, or the failed wait was only for the improved workloads.

        A wait for anything else is a condition of the requester that has not been met.
        """
        journal, failure = self.execution.journal, self.failure
        if failure.step is None or failure.wait is None or failure.may_be(Cause.UNREADABLE):
            return True
        wait = (journal.plan.steps[failure.step].waits or ())[failure.wait]
        api = self.execution.cluster.acting_as(journal.request.service_account)
        try:
            awaited = await awaited_workloads(api, wait)
        except ApiError, RejectedError:
            return False
        return bool(awaited) and all(w is not None and w in improved for w in awaited)

    async def _pass_checks(self, settled: SparedSteps) -> bool:
        """Run the plan's metric checks, and return False if one shows harm.

        Otherwise, a requester could avoid the checks by making the request fail early.
        """
        journal = self.execution.journal
        since = journal.progress.observed_since or journal.clock.now()
        metric_checks = MetricChecks.of(self.execution, since, self._record)
        metric_checks.excuses_missing_baseline = _was_all_down(journal) and settled.has_earned_gain
        await self._record(observed_since=since, checks=metric_checks.measured)
        failure = await metric_checks.run()
        return failure is None or not failure.is_harm

    async def _record(self, **fields: Any) -> None:
        """Set fields in the journal, and write to the status that the decision is still open."""
        self.execution.journal.update(**fields)
        await self.execution.report(_MESSAGE)


def _without_spared_steps(improved: tuple[Improvement, ...]) -> tuple[Improvement, ...]:
    """Return the workloads that had gained pods, but without sparing their steps.

    The result then tells users that the rollback has taken a gain away.
    """
    gains = (w for w in improved if w.most_ready or w.ready > w.ready_before)
    return tuple(workload.model_copy(update={"kept_steps": ()}) for workload in gains)
