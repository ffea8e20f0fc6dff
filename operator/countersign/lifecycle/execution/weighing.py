"""Decides, between a failure and its rollback, which changes stay because they have helped.

Only a plan that states this rule gets here. See decision 26 for what a requester can gain by it.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from countersign.api.check_progress import CheckProgress
from countersign.api.progress import Improvement
from countersign.errors import ApiError, RejectedError, is_transient
from countersign.evidence.changed_workloads import ChangedWorkload, changed_workloads
from countersign.evidence.improvement import Gain, dependencies_of, gain_of, is_harmed, unused_steps
from countersign.evidence.pod_state import RECOVERY
from countersign.evidence.reading import Evidence
from countersign.evidence.waits import awaited_workloads
from countersign.lifecycle.execution.health_watch import INTERVAL, new_evidence, period_of, poll
from countersign.lifecycle.execution.metric_checks import CHECK_FAILED, PATIENCE, Measuring
from countersign.lifecycle.execution.step import Execution
from countersign.network.prometheus import Prometheus
from countersign.operations.model.plan import Plan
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
    lacked_pods = any(b is not None and b.ready < max(b.desired, 1) for b in baselines)
    if lacked_pods and failure and failure.reason != CHECK_FAILED and not stop.is_set():
        try:
            improved = await unless_stopped(_Weighing(execution, prometheus).result(), stop)
        except StoppedError:
            improved = ()
        finally:
            stop.only_watching.clear()
    journal.update(improved=improved)


@dataclass(frozen=True)
class _Comparison:
    """One poll of the changed workloads, compared with their baselines."""

    plan: Plan
    applied: tuple[int, ...]
    evidence: Evidence
    gains: dict[ChangedWorkload, Gain]

    @property
    def is_urgent(self) -> bool:
        """Whether a workload is short of pods, so that its rollback must not wait."""
        return any(record.short_since for record in self.evidence.records.values())

    @property
    def is_open(self) -> bool:
        return any(gain.is_possible and not gain.is_steady for gain in self.gains.values())

    def improvements(self) -> Iterator[Improvement]:
        """A workload keeps its steps only if none of them is involved in harm to another.

        If there is no time to see whether its new pods stay up, they count as they are, but not
        against a rollback that a policy requires.
        """
        harmful = {at for c in self.gains if self._is_harmed(c) for at in self._steps_of(c)}
        is_required = self.plan.safeguards.rollback_required
        for change, gain in (item for item in self.gains.items() if item[1].is_visible):
            record = self.evidence.records[change.workload.described]
            snapshot = self.evidence.snapshots[change.workload]
            steps = self._steps_of(change) - unused_steps(self.plan, change, snapshot)
            counts = (
                gain.is_steady and gain.is_earned
                if is_required
                else gain.is_steady or self.is_urgent
            )
            is_kept = counts and not steps & harmful
            if steps and record.baseline is not None:
                yield Improvement(
                    workload=record.name,
                    ready_before=record.baseline.ready,
                    ready=record.ready,
                    desired=record.desired,
                    kept_steps=tuple(sorted(steps)) if is_kept else (),
                )

    def _is_harmed(self, change: ChangedWorkload) -> bool:
        """A workload that cannot be read counts as harmed."""
        if change not in self.evidence.health:
            return True
        record = self.evidence.records.get(change.workload.described)
        return record is not None and not self.gains[change].is_visible and is_harmed(record)

    def _steps_of(self, change: ChangedWorkload) -> set[int]:
        snapshot = self.evidence.snapshots.get(change.workload)
        needed = dependencies_of(self.plan, self.applied, change, snapshot)
        return {index for index in needed if self.plan.steps[index].rollback}


@dataclass(frozen=True)
class _Weighing:
    execution: Execution
    prometheus: Prometheus | None

    async def result(self) -> tuple[Improvement, ...]:
        comparison = await self._settled()
        improved = tuple(comparison.improvements())
        if not any(workload.kept_steps for workload in improved):
            return improved
        if not await self._is_wait_about({workload.workload for workload in improved}):
            return _not_kept(improved)
        if not self.execution.journal.plan.safeguards.checks:
            return improved
        if comparison.is_urgent or not await self._pass_checks():
            return _not_kept(improved)
        return tuple((await self._settled()).improvements())

    async def _settled(self) -> _Comparison:
        """Poll until the gain of each workload is steady or gone, unless waiting does harm."""
        clock, start = self.execution.clock, self.execution.clock.now()
        end = start + self.execution.journal.request.verification.timeout + RECOVERY
        while True:
            comparison, now = await self._compare(), clock.now()
            is_unread = (
                any(map(is_transient, comparison.evidence.errors)) and now < start + PATIENCE
            )
            if comparison.is_urgent or not (is_unread or (comparison.is_open and now < end)):
                return comparison
            await self._record()
            await asyncio.sleep(INTERVAL.total_seconds())

    async def _compare(self) -> _Comparison:
        journal = self.execution.journal
        plan, applied = journal.plan, journal.progress.in_effect
        gains = dict.fromkeys(changed_workloads(plan, applied), Gain())
        period = period_of(journal, journal.progress.steps[-1].started_at)
        evidence = new_evidence(self.execution.cluster, journal)
        await poll(evidence, journal, list(gains), period)
        for change, health in evidence.health.items():
            if health.state != "released":
                snapshot = evidence.snapshots[change.workload]
                record = evidence.records[change.workload.described]
                gains[change] = gain_of(plan, change, snapshot, period, record)
        return _Comparison(plan, applied, evidence, gains)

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


def _not_kept(improved: tuple[Improvement, ...]) -> tuple[Improvement, ...]:
    return tuple(workload.model_copy(update={"kept_steps": ()}) for workload in improved)
