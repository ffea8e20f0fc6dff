"""Polls the changed workloads while a step is verified or waits, to notice harm early."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from countersign.api.causes import Cause, Problem
from countersign.cluster.interface import Cluster
from countersign.evidence.judging.reader import Evidence, QuietWorkloads
from countersign.evidence.pods.baseline import stay_up_time, with_starting_pods, without_trouble
from countersign.evidence.pods.changed_workloads import (
    ChangedWorkload,
    changed_workloads,
    due_after,
)
from countersign.evidence.pods.comparison import Period
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.operations.model.operation import Polled
from countersign.schema.object_key import ObjectKey

INTERVAL = timedelta(seconds=5)
_FIRST_POLL = timedelta(seconds=1.5)
"""Just before a verification first reports its progress, which then includes the result."""


@dataclass(frozen=True, kw_only=True)
class WorseWorkload(Problem):
    """The request has harmed a workload during a step, so going on would prolong an outage."""

    workload: ObjectKey


def new_evidence(
    cluster: Cluster, journal: Journal, quiet: QuietWorkloads | None = None
) -> Evidence:
    """Return an empty ``Evidence`` that reads as the executor and has the journal's records."""
    api = cluster.acting_as(journal.request.service_account)
    return Evidence.after(journal.workloads, api, quiet)


def period_of(journal: Journal, since: datetime) -> Period:
    """Return the times of the request that a comparison of pods needs. See ``Period``."""
    plan, verification = journal.plan, journal.request.verification
    return Period(
        journal.approved_at,
        since,
        journal.clock.now(),
        max(map(verification.timeout_of, plan.steps)),
        {entry.step: entry.started_at for entry in journal.progress.steps},
        rollback=plan.rollback_mode,
    )


async def poll(
    evidence: Evidence, journal: Journal, workloads: Sequence[ChangedWorkload], period: Period
) -> None:
    """Read some workloads, compare them with their baselines, and update the journal's records."""
    await evidence.add_comparisons(workloads, period, journal.progress.pod_specs)
    journal.note_workloads(evidence.records.values())


def stay_up_of(journal: Journal) -> timedelta:
    """Return how long the changed workloads must run to show that their earlier faults are gone."""
    limit = journal.request.verification.timeout
    times = {record.name: stay_up_time(record.baseline, limit) for record in journal.workloads}
    if not any(times.values()):
        return timedelta()
    changes = changed_workloads(journal.plan, journal.progress.in_effect)
    running = (c.workload for c in changes if c.is_observed and not c.is_stopped)
    return max((times.get(name, timedelta()) for name in running), default=timedelta())


async def pods_during_step(execution: Execution, index: int) -> Problem | None:
    """Poll the workloads whose steps have started, until one of them is worse."""
    cluster, journal = execution.cluster, execution.journal
    plan, started = journal.plan, len(journal.progress.steps)
    workloads = [
        change
        for change in changed_workloads(plan, journal.progress.in_effect)
        if due_after(plan, change.indexes[-1], change.entries[-1]) < started
    ]
    quiet = QuietWorkloads()
    await asyncio.sleep(_FIRST_POLL.total_seconds())
    while workloads and journal.request.verification.enabled:
        evidence = new_evidence(cluster, journal, quiet)
        period = replace(period_of(journal, journal.clock.now()), is_running=True)
        await poll(evidence, journal, workloads, period)
        excused = {c.workload for c in workloads if not _is_due(journal, c, index)}
        journal.note_workloads(
            without_trouble(r) if r.name in excused else r for r in journal.workloads
        )
        _note_completed(journal, evidence)
        for change, comparison in evidence.comparisons.items():
            if comparison.result == "worse" and change.workload not in excused:
                return WorseWorkload(Cause.UNHEALTHY, comparison.message, workload=change.workload)
        if (entry := journal.progress.of_step(index)) and entry.waiting_since:
            await journal.report_health()  # A verification does that with its own progress.
        await asyncio.sleep(INTERVAL.total_seconds())
    return None


def _note_completed(journal: Journal, evidence: Evidence) -> None:
    """Mark the pod counts of workloads whose steps are complete as usable for the outcome."""
    complete = {entry.step for entry in journal.progress.steps if entry.state == "Succeeded"}
    is_tried = {
        change.workload: comparison.is_tried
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
    stopped = {step.key for step in plan.steps[:started] if step.scales_to_zero}
    is_stopped = any(step.replicas and step.key in stopped for step in plan.steps[started:])
    return index in change.indexes or not is_stopped
