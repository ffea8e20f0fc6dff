"""Decides, between a failure and its rollback, which changes stay because they have helped.

Only a plan that states this rule gets here. See decision 26 for what a requester can gain by it.
"""

from __future__ import annotations

import asyncio
from dataclasses import dataclass
from typing import Any

from countersign.api.check_progress import CheckProgress
from countersign.api.progress import Improvement
from countersign.errors import ApiError, RejectedError, is_transient
from countersign.evidence.changed_workloads import ChangedWorkload, changed_workloads
from countersign.evidence.improvement import Gain, dependencies_of, gain_of, is_harmed, unused_steps
from countersign.evidence.reading import Evidence
from countersign.evidence.waits import awaited_workloads
from countersign.lifecycle.execution.health_watch import INTERVAL, new_evidence, period_of, poll
from countersign.lifecycle.execution.metric_checks import CHECK_FAILED, PATIENCE, Measuring
from countersign.lifecycle.execution.step import Execution
from countersign.network.prometheus import Prometheus
from countersign.timing.stopping import StoppedError, unless_stopped

_MESSAGE = "A failure has occurred. Checking whether the change has helped before rolling it back."


async def weigh(execution: Execution, prometheus: Prometheus | None) -> None:
    """Record the workloads that have improved, and the steps that stay for them.

    Nothing stays after a cancellation, a failed metric check, or a failed wait for another object.
    Raises ``TakenOverError``.
    """
    journal, stop = execution.journal, execution.stop
    failure, improved = journal.progress.failure, tuple[Improvement, ...]()
    baselines = (record.baseline for record in journal.workloads)
    lacked_pods = any(b is not None and b.ready < b.desired for b in baselines)
    if lacked_pods and failure and failure.reason != CHECK_FAILED and not stop.is_set():
        try:
            improved = await unless_stopped(_Weighing(execution, prometheus).result(), stop)
        except StoppedError:
            improved = ()
        finally:
            stop.only_watching.clear()
    journal.update(improved=improved)


@dataclass(frozen=True)
class _Weighing:
    execution: Execution
    prometheus: Prometheus | None

    async def result(self) -> tuple[Improvement, ...]:
        improved = await self._improvements()
        if not any(workload.kept_steps for workload in improved):
            return improved
        if not await self._is_wait_about({workload.workload for workload in improved}):
            return _not_kept(improved)
        if not self.execution.journal.plan.safeguards.checks:
            return improved
        return await self._improvements() if await self._pass_checks() else _not_kept(improved)

    async def _improvements(self) -> tuple[Improvement, ...]:
        """Poll until the gain of each workload is steady or gone, unless waiting does harm."""
        journal, clock = self.execution.journal, self.execution.clock
        plan, start = journal.plan, clock.now()
        changes = changed_workloads(plan, journal.progress.in_effect)
        since = max((entry.started_at for entry in journal.progress.steps), default=start)
        while True:
            evidence, period = (
                new_evidence(self.execution.cluster, journal),
                period_of(journal, since),
            )
            await poll(evidence, journal, changes, period)
            gains = {
                change: gain_of(plan, change, snapshot, period, evidence.records[name])
                for change in changes
                if (snapshot := evidence.snapshots.get(change.workload)) is not None
                if evidence.health[change].state != "released"
                if (name := change.workload.described)
            }
            harmed = [c for c in changes if _is_harmed(evidence, c, gains.get(c, Gain()))]
            is_urgent = any(record.short_since for record in evidence.records.values())
            is_open = any(gain.is_possible and not gain.is_steady for gain in gains.values())
            is_open = is_open and clock.now() < start + period.limit
            is_unread = any(map(is_transient, evidence.errors)) and clock.now() < start + PATIENCE
            if is_urgent or not (is_open or is_unread):
                better = [c for c, gain in gains.items() if gain.is_visible]
                return self._with_steps(evidence, better, harmed)
            await self._record()
            await asyncio.sleep(INTERVAL.total_seconds())

    def _with_steps(
        self, evidence: Evidence, better: list[ChangedWorkload], harmed: list[ChangedWorkload]
    ) -> tuple[Improvement, ...]:
        """A workload keeps its steps only if none of them is involved in harm to another."""
        plan, applied = self.execution.journal.plan, self.execution.journal.progress.in_effect

        def steps_of(change: ChangedWorkload) -> set[int]:
            snapshot = evidence.snapshots.get(change.workload)
            needed = dependencies_of(plan, applied, change, snapshot.live if snapshot else None)
            return {index for index in needed if plan.steps[index].rollback}

        harmful = {index for change in harmed for index in steps_of(change)}
        return tuple(
            Improvement(
                workload=record.name,
                ready_before=record.baseline.ready,
                ready=record.ready,
                desired=record.desired,
                kept_steps=() if steps & harmful else tuple(sorted(steps)),
            )
            for change in better
            if (
                steps := steps_of(change)
                - unused_steps(plan, change, evidence.snapshots[change.workload])
            )
            if (record := evidence.records[change.workload.described]).baseline is not None
        )

    async def _is_wait_about(self, improved: set[str]) -> bool:
        """Whether a wait that has failed, if any, was for the readiness of improved workloads."""
        journal = self.execution.journal
        failure = journal.progress.failure
        if failure is None or failure.step is None or failure.wait is None:
            return True
        wait = (journal.plan.steps[failure.step].waits or ())[failure.wait]
        api = self.execution.cluster.acting_as(journal.request.service_account)
        try:
            awaited = await awaited_workloads(api, wait)
        except (ApiError, RejectedError):
            return False
        return bool(awaited) and all(w is not None and w.described in improved for w in awaited)

    async def _pass_checks(self) -> bool:
        """Measure the plan's checks, which an early failure must not let a change avoid."""
        journal, clock = self.execution.journal, self.execution.clock
        checks, since = journal.plan.safeguards.checks, journal.progress.observed_since
        since = since or clock.now()
        measured = journal.progress.checks or tuple(CheckProgress(state="Running") for _ in checks)
        await self._record(observed_since=since, checks=measured)
        measuring = Measuring(checks, measured, since, self._record, clock, self.prometheus)
        failure = await measuring.complete()
        return failure is None or not failure.roll_back

    async def _record(self, **fields: Any) -> None:
        self.execution.journal.update(**fields)
        await self.execution.journal.report(_MESSAGE)
        self.execution.stop.only_watching.set()


def _is_harmed(evidence: Evidence, change: ChangedWorkload, gain: Gain) -> bool:
    """A workload that cannot be read counts as harmed."""
    if change not in evidence.health:
        return True
    record = evidence.records.get(change.workload.described)
    return record is not None and not gain.is_visible and is_harmed(record)


def _not_kept(improved: tuple[Improvement, ...]) -> tuple[Improvement, ...]:
    return tuple(workload.model_copy(update={"kept_steps": ()}) for workload in improved)
