"""Reads the applied steps of a running request once, and records the result in the journal."""

import asyncio
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from countersign.api.causes import Cause, Problem, Symptom
from countersign.errors import ApiError
from countersign.evidence.changes.net_change import watched_steps
from countersign.evidence.judging.reader import Evidence, QuietWorkloads
from countersign.evidence.judging.verdicts import (
    Finding,
    When,
    changed_later,
    conclusion,
    findings_of,
    progress_of,
    verifies,
    with_advice,
)
from countersign.evidence.pods.baseline import with_snapshot, with_starting_pods, without_trouble
from countersign.evidence.pods.changed_workloads import ChangedWorkload, changed_workloads
from countersign.evidence.pods.neighbors import lost_neighbors, outage_message
from countersign.evidence.pods.pod_state import STEADY
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.observation.health_watch import (
    INTERVAL,
    new_evidence,
    period_of,
    poll,
    stay_up_of,
)
from countersign.lifecycle.execution.observation.metric_checks import PATIENCE
from countersign.lifecycle.execution.observation.other_writers import (
    note_other_writers,
    record_failed_verification,
)
from countersign.lifecycle.execution.watch.decision import Ending
from countersign.lifecycle.execution.watch.loop import Sources, watch
from countersign.lifecycle.execution.watch.stages import Stage
from countersign.operations.impact.affected_workloads import (
    all_affected,
    existing_workloads,
    untouched_workloads,
)
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan_format import MAX_AFFECTED, MAX_NAMES, VALUE_LIMIT
from countersign.schema.object_key import ObjectKey
from countersign.text.untrusted import clip


@dataclass(frozen=True)
class TargetPoll:
    """What one poll has shown of a request's targets and pods, and what follows from it.

    ``when`` is how far the request has come, on which it depends whether another writer's change
    fails the request.
    """

    journal: Journal
    evidence: Evidence
    when: When

    @property
    def may_recover(self) -> bool:
        """Whether a target could not be read, and a retry may help."""
        return self.evidence.transient_error is not None

    @property
    def changed(self) -> dict[int, Progress]:
        """How each step ends whose target another writer has changed, by the step's index.

        That is still open for a step that waits for a later request.
        """
        awaited, effects = self.journal.progress.awaited_steps, self.evidence.effects.items()
        judged = {i: progress_of(effect, self.when) for i, effect in effects if i not in awaited}
        return {index: progress for index, progress in judged.items() if progress is not None}

    def failure(self) -> Problem | None:
        """Return the gravest problem, such as a worse workload or an overwritten step, or None.

        It also marks the overwritten steps as failed in the journal.
        """
        failures = [
            Problem(Cause.UNHEALTHY, comparison.message)
            for comparison in self.evidence.comparisons.values()
            if comparison.result == "worse"
        ]
        failures += (failure for _, failure in self.record_overwritten())
        return max(failures, key=_gravity, default=None)

    def unreadable(self) -> Problem | None:
        """Return the problem if a target could not be read; otherwise None."""
        if not self.evidence.errors:
            return None
        error = self.evidence.errors[0]
        message = f"The targets could not be read, so the outcome is unknown: {error}"
        return Problem(Cause.UNREADABLE, message)

    def record_overwritten(self) -> Iterator[tuple[int, Problem]]:
        """Record the steps that have lost their planned values, and yield the failure of each."""
        for index, progress in self.changed.items():
            if progress.state == "unverified":
                continue
            ref, advised = StepRef(index), with_advice(self.journal.plan, progress)
            problem = record_failed_verification(self.journal, ref, advised)
            self.journal.note(ref, state="Failed", message=clip(problem.message, VALUE_LIMIT))
            yield index, replace(problem, message=self._about(index, problem.message))

    def record_evidence(self) -> list[Finding]:
        """Update in the journal which steps count as verified, and return the findings."""
        journal, changed = self.journal, self.changed
        unverified = set(changed)
        for change, comparison in self.evidence.comparisons.items():
            if not verifies(comparison):
                unverified.update(change.indexes)
            elif comparison.result == "whole" and journal.request.verification.enabled:
                self._record_pods_have_run(change)
        for index in unverified:
            journal.note(StepRef(index), verified=None, message=None)
        findings = [changed_later(f"{self._about(i, p.message)}.") for i, p in changed.items()]
        return [*findings, *findings_of(self.evidence.comparisons)]

    def _record_pods_have_run(self, change: ChangedWorkload) -> None:
        """Count earlier steps as verified once a later, verified one has started pods with them.

        Scaling up or resuming starts pods with a new template, and a restart with a new ConfigMap.
        """
        plan, progress = self.journal.plan, self.journal.progress
        own = [i for i in change.indexes if plan.steps[i].key == change.workload]
        changes = changed_workloads(plan, progress.in_effect)
        for index in change.configuration:
            users = (other for other in changes if index in other.configuration)
            if all(index < max(user.templates, default=0) for user in users):
                own.append(index)  # Every workload that uses it has got new pods afterward.
        entries = [entry for index in sorted(own) if (entry := progress.of_step(index))]
        if entries and entries[-1].verified:
            for entry in (entry for entry in entries if not entry.verified):
                self.journal.note(StepRef(entry.step), verified=True, message=None)

    def _about(self, index: int, message: str) -> str:
        """Start a message with the step's target, if the plan has several steps."""
        steps = self.journal.plan.steps
        return message if len(steps) == 1 else f"{steps[index].described}: {message}"


def _gravity(failure: Problem) -> tuple[bool, bool]:
    """Return a key that ranks harm highest. A later request is lowest, so it hides no revert."""
    return failure.is_harm, failure.cause is not Cause.LATER_REQUEST


async def poll_targets(
    execution: Execution,
    when: When,
    workloads: Sequence[ChangedWorkload],
    since: datetime,
    *,
    without_last: bool = False,
    quiet: QuietWorkloads | None = None,
    may_wait: bool = True,
) -> TargetPoll:
    """Read the targets of the applied steps and some workloads, and return what they show.

    ``since`` is when the steps were complete. ``without_last`` leaves out the plan's last step,
    which has just been verified. The journal gets the pod counts and the other writers. See
    ``note_other_writers`` for ``may_wait``.
    """
    journal, request = execution.journal, execution.journal.request
    evidence = new_evidence(execution.cluster, journal, quiet)
    steps = watched_steps(journal.plan, journal.progress.in_effect)
    if without_last:
        steps.pop(len(journal.plan.steps) - 1, None)
    outcomes = execution.outcomes.items()
    written = {ref.index: outcome.written for ref, outcome in outcomes if not ref.is_rollback}
    await evidence.add_effects(journal.plan, steps, request.metadata.uid, written)
    await note_other_writers(
        journal, execution.later_requests, evidence.effects, evidence.targets, may_wait=may_wait
    )
    await poll(evidence, journal, workloads, period_of(journal, since))
    journal.update(pod_specs=evidence.pod_specs | journal.progress.pod_specs)
    return TargetPoll(journal, evidence, when)


async def poll_once_more(
    execution: Execution,
    since: datetime,
    quiet: QuietWorkloads | None = None,
    *,
    may_wait: bool = True,
) -> None:
    """Read the targets and pods after a long wait, so that the outcome is true at the end.

    What this finds rolls nothing back, because the approved observation is over.
    """
    changes = changed_workloads(execution.journal.plan, execution.journal.progress.in_effect)
    workloads = [change for change in changes if change.is_observed]
    await poll_targets(execution, "observation", workloads, since, quiet=quiet, may_wait=may_wait)


async def recheck(execution: Execution, *, is_final: bool) -> None:
    """Check that the earlier steps are still in effect, and record a failure if one is not.

    ``is_final`` means that the last step has ended. Otherwise, the request resumes after a
    suspension.
    """
    if not is_final:
        return await _after_suspension(execution)
    sources = Sources(pods=[_after_last_step(execution)])
    ending: Ending[None] = await watch(execution, Stage.FINAL_POLL, sources=sources)
    return execution.journal.fail(ending) if isinstance(ending, Problem) else None


async def _after_last_step(execution: Execution) -> Problem | None:
    """Judge the earlier steps once the last one has ended, and record the evidence.

    The pods are judged as in a verification, because no observation period was approved.
    """
    journal, since = execution.journal, execution.clock.now()
    changes = changed_workloads(journal.plan, journal.progress.in_effect)
    earlier = [c for c in changes if c.writes and c.indexes[0] < len(journal.plan.steps) - 1]
    earlier = [] if stay_up_of(journal) else earlier  # They are about to be observed.
    while True:
        seen = await poll_targets(execution, "observation", earlier, since, without_last=True)
        if journal.progress.awaited_steps:
            return None
        failure = seen.failure()
        if failure or not seen.may_recover or execution.clock.now() > since + PATIENCE:
            break
        await asyncio.sleep(INTERVAL.total_seconds())
    if failure := failure or (seen.unreadable() if seen.evidence.has_unread_steps else None):
        return failure
    verified = [entry.step for entry in journal.progress.steps if entry.verified]
    findings = seen.record_evidence()
    for entry in journal.progress.steps:
        if entry.step in verified and not entry.verified:
            why = conclusion(findings).message
            journal.note(StepRef(entry.step), message=clip(why, VALUE_LIMIT))
    return None


async def _after_suspension(execution: Execution) -> None:
    """Judge the applied steps after a suspension, and record those that were overwritten.

    A target that cannot be read is skipped: without the suspension, it would not be read.
    """
    journal = execution.journal
    seen = await poll_targets(execution, "watch", (), execution.clock.now(), may_wait=False)
    if execution.stop.is_set():  # The request ends because it was canceled.
        for index, progress in seen.changed.items():
            journal.note(StepRef(index), overwritten=progress.overwritten or None)
        return
    seen.record_evidence()
    failures = [replace(failure, step=index) for index, failure in seen.record_overwritten()]
    if failures:
        journal.fail(max(failures, key=_gravity))


async def record_lost_neighbors(execution: Execution) -> None:
    """Record the other workloads that have lost all ready pods during a successful request."""
    journal = execution.journal
    if journal.progress.failure or not journal.progress.in_effect or execution.stop.is_set():
        return
    api = execution.cluster.acting_as(journal.request.service_account)
    try:
        lost = await lost_neighbors(api, journal.workloads)
    except ApiError:
        return  # The later check looks again.
    journal.update(outages=tuple(lost[:MAX_NAMES]) or None)


async def unobserved_outage(execution: Execution) -> Problem | None:
    """Return the harm if an affected workload beyond the observed ones has no ready pod left."""
    journal, lost = execution.journal, list[ObjectKey]()
    entries = [entry for _, entry in all_affected(journal.plan) if entry.unobserved == "TooMany"]
    if not entries:
        return None
    names = {entry.name for entry in entries}
    lists_all = all(len(step.affects or ()) < MAX_AFFECTED for step in journal.plan.steps)
    api = execution.cluster.acting_as(journal.request.service_account)
    for pause in (timedelta(), STEADY):  # As for any workload, the loss has to last.
        await asyncio.sleep(pause.total_seconds())
        try:
            found = await lost_neighbors(api, journal.workloads, names)
        except ApiError:
            return None  # The health is unknown anyway, because they are not observed.
        affected = (name for name in found if name in names or not lists_all)
        if not (lost := [name for name in affected if not pause or name in lost]):
            return None
    journal.update(outages=tuple(lost[:MAX_NAMES]) or None)
    return Problem(Cause.UNHEALTHY, outage_message(lost), symptom=Symptom(workload=lost[0]))


async def count_untouched_workloads(execution: Execution) -> None:
    """Count the pods of those that lacked some before. The change may have helped them."""
    journal, now = execution.journal, execution.clock.now()
    evidence = new_evidence(execution.cluster, journal)
    for workload in untouched_workloads(journal.plan):
        record = evidence.records.get(workload)
        if record is None or workload in existing_workloads(journal.plan):
            continue
        with suppress(ApiError):
            if snapshot := await evidence.snapshot(workload, (), now):
                evidence.records[record.name] = with_starting_pods(with_snapshot(record, snapshot))
                journal.note_workloads(evidence.records.values())


def note_verified_workloads(execution: Execution) -> None:
    """Record the pods that the verifications have last seen, unless a later poll has counted them.

    A request that is not observed would otherwise end with counts from before its rollout ended.
    """
    journal = execution.journal
    if journal.progress.rollback or journal.progress.recovery:
        return
    records = {record.name: record for record in journal.workloads}
    changes = changed_workloads(journal.plan, journal.progress.in_effect)
    overwritten = set(journal.progress.overwritten)  # Those have changed since their verification.
    for workload in (c.workload for c in changes if overwritten.isdisjoint(c.indexes)):
        snapshot, record = (
            execution.verified_workloads.get(workload),
            records.get(workload),
        )
        is_recent = snapshot is not None and execution.clock.now() - snapshot.now < STEADY
        was_counted_since = record is not None and record.starting is not None
        if snapshot and is_recent and not was_counted_since:
            seen = without_trouble(with_snapshot(record, snapshot))
            records[workload] = with_starting_pods(seen)
    journal.note_workloads(records.values())
