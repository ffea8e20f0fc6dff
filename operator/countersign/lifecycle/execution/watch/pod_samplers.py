"""Samples the changed workloads, and the targets too if the stage looks for other writers."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from countersign.api.causes import Cause, Problem
from countersign.evidence.baseline import (
    with_starting_pods,
    without_trouble,
)
from countersign.evidence.changed_workloads import ChangedWorkload, changed_workloads, due_after
from countersign.evidence.reader import Evidence
from countersign.evidence.verdicts import conclusion
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.watch.decision import OPEN, SETTLED, Failed, Finding
from countersign.lifecycle.execution.watch.later_request_samplers import OverlappingTargets
from countersign.lifecycle.execution.watch.observed_targets import ObservedTargets
from countersign.lifecycle.execution.watch.polls import (
    INTERVAL,
    PATIENCE,
    new_evidence,
    period_of,
    poll,
    poll_targets,
    stay_up_of,
)
from countersign.lifecycle.execution.watch.sampler import Sampler
from countersign.lifecycle.execution.watch.stages import (
    FinalPoll,
    Observation,
    Overlap,
    Stage,
    Verification,
    Waiting,
)
from countersign.operations.model.operation import Polled
from countersign.operations.model.plan import VALUE_LIMIT
from countersign.text.untrusted import clip

_FIRST_POLL = timedelta(seconds=1.5)
"""Just before a verification first reports its progress, which then includes the result."""


def pod_sampler(execution: Execution, stage: Stage) -> Sampler:
    """Return the sampler for a stage in which the pods are not off."""
    match stage:
        case Verification(step) | Waiting(step):
            return _PodsDuringStep(execution, step.index)
        case FinalPoll(since):
            return _EarlierSteps(execution, since)
        case Observation():
            return ObservedTargets(execution, stage)
        case Overlap():
            return OverlappingTargets(execution, stage)
        case _:
            raise TypeError(stage)


class _PodsDuringStep(Sampler):
    """Polls the workloads whose steps have started, and fails as soon as one is worse."""

    def __init__(self, execution: Execution, index: int) -> None:
        self._execution, self._index = execution, index
        plan, progress = execution.journal.plan, execution.journal.progress
        self._workloads = [
            change
            for change in changed_workloads(plan, progress.in_effect)
            if due_after(plan, change.indexes[-1], change.entries[-1]) < len(progress.steps)
        ]

    async def start(self) -> Finding:
        await asyncio.sleep(_FIRST_POLL.total_seconds())
        is_verified = self._execution.journal.request.verification.enabled
        return OPEN if self._workloads and is_verified else SETTLED

    async def sample(self) -> Finding:
        execution, journal, index = self._execution, self._execution.journal, self._index
        evidence = new_evidence(execution.cluster, journal, execution.latest_poll.quiet)
        period = replace(period_of(journal, journal.clock.now()), is_running=True)
        await poll(evidence, journal, self._workloads, period)
        excused = {c.workload.described for c in self._workloads if not _is_due(journal, c, index)}
        journal.note_workloads(
            without_trouble(r) if r.name in excused else r for r in journal.workloads
        )
        _note_completed(journal, evidence)
        for change, comparison in evidence.comparisons.items():
            if comparison.result == "worse" and change.workload.described not in excused:
                return Failed(Problem(Cause.UNHEALTHY, comparison.message), change.workload)
        if (entry := journal.progress.of_step(index)) and entry.waiting_since:
            await journal.report_health()  # A verification does that with its own progress.
        await asyncio.sleep(INTERVAL.total_seconds())
        return OPEN


def _note_completed(journal: Journal, evidence: Evidence) -> None:
    """Mark the pod counts of workloads whose steps are complete as usable for the outcome."""
    complete = {entry.step for entry in journal.progress.steps if entry.state == "Succeeded"}
    is_tried = {
        change.workload.described: comparison.is_tried
        for change, comparison in evidence.comparisons.items()
        if complete.issuperset(change.indexes)
    }
    journal.note_workloads(
        with_starting_pods(record, is_tried=is_tried[record.name])
        if record.name in is_tried
        else record
        for record in journal.workloads
    )


def _is_due(journal: Journal, change: ChangedWorkload, index: int) -> bool:
    """Whether a workload has to be healthy while the step with this index runs.

    It does not have to be while it waits for a later step, or while the request has stopped another
    workload that it will start again. Nothing has to be healthy while a Job runs, because a Job is
    not interrupted halfway.
    """
    plan, progress = journal.plan, journal.progress
    entry, operation = progress.of_step(index), plan.steps[index].operation
    is_task = isinstance(operation, Polled) and not operation.empties_node
    if is_task and entry and entry.state == "Applied":
        return False
    started = len(progress.steps)
    if any((plan.steps[at].verified_after or 0) >= started for at in change.indexes):
        return False
    stopped = {step.described for step in plan.steps[:started] if step.scales_to_zero}
    is_stopped = any(step.replicas and step.described in stopped for step in plan.steps[started:])
    return index in change.indexes or not is_stopped


@dataclass
class _EarlierSteps(Sampler):
    """Judges the earlier steps once the last one has ended. Only an error repeats that poll.

    The pods are judged as in a verification, because no observation period was approved.
    """

    execution: Execution
    since: datetime

    async def sample(self) -> Finding:
        execution, journal = self.execution, self.execution.journal
        changes = changed_workloads(journal.plan, journal.progress.in_effect)
        earlier = [c for c in changes if c.writes and c.indexes[0] < len(journal.plan.steps) - 1]
        earlier = [] if stay_up_of(journal) else earlier  # They are about to be observed.
        seen = await poll_targets(execution, "observation", earlier, self.since, without_last=True)
        if journal.progress.awaited_steps:
            return OPEN
        if failure := seen.failure():
            return Failed(failure)
        if seen.may_recover and execution.clock.now() <= self.since + PATIENCE:
            await asyncio.sleep(INTERVAL.total_seconds())
            return OPEN
        if seen.evidence.has_unread_steps and (failure := seen.unreadable()):
            return Failed(failure)
        verified = [entry.step for entry in journal.progress.steps if entry.verified]
        findings = seen.record_evidence()
        for entry in journal.progress.steps:
            if entry.step in verified and not entry.verified:
                why = conclusion(findings).message
                journal.note(StepRef(entry.step), message=clip(why, VALUE_LIMIT))
        return SETTLED
