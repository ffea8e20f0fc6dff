"""The readings of a request's workloads: their pods, if those are current, and their health.

It makes no difference here whether a workload was failing before the request too.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import Cause
from countersign.api.outcome import Health
from countersign.api.phase import Phase
from countersign.api.progress import ExecutionProgress, Recovery
from countersign.api.workloads import Baseline, FinalPodCounts, ReadyChange, WorkloadRecord
from countersign.evidence.changes.leftovers import stopped_workloads
from countersign.evidence.pods.baseline import stay_up_time, with_starting_pods
from countersign.evidence.pods.changed_workloads import ChangedWorkload, changed_workloads
from countersign.evidence.pods.comparison import needed_pods
from countersign.operations.impact.affected_workloads import existing_workloads, untouched_workloads
from countersign.operations.model.plan import Plan
from countersign.operations.model.workloads import NOT_READY
from countersign.schema.object_key import ObjectKey

Pods = WorkloadRecord | FinalPodCounts
"""The pods of a workload, with the times in which some were missing."""


@dataclass(frozen=True)
class WorkloadReading:
    """The pods of a workload before the request, and at the latest count that still holds."""

    name: ObjectKey
    health: Health | None
    """None if it does not count, for example because no step has changed it yet."""
    before: Baseline | None = None
    latest: Pods | None = None
    ready_changes: tuple[ReadyChange, ...] = ()
    is_running_the_change: bool = False
    """Whether a step on it is in effect, and has not stopped it."""
    needs_restart: bool = False
    """Whether its pods read a changed configuration only when they start."""
    is_idle: bool = False
    """Whether it has had no pods all along, so that others show whether the change works."""

    @property
    def time_to_fail(self) -> timedelta:
        """How long its pods ran before the fault from before the request returned."""
        return stay_up_time(self.before, timedelta.max)

    def counted_as(self, pods: Pods | None) -> WorkloadReading:
        """Return the reading with a count from the end of the request or later, if there is one."""
        health = Health.UNKNOWN
        if pods is not None and pods.ready >= pods.desired > 0:
            health = Health.HEALTHY
        elif pods is not None and pods.fault:
            health = Health.FAILING
        return replace(self, latest=pods, health=health if self.health else None)


def workload_readings(
    request: ApprovalRequest, plan: Plan, progress: ExecutionProgress
) -> tuple[WorkloadReading, ...]:
    """Return a reading for each workload that a running or just ended request is judged by."""
    return _Workloads(request, plan, progress).readings()


def present_healths(records: Sequence[WorkloadRecord], plan: Plan) -> dict[ObjectKey, Health]:
    """Judge workloads by one count of their pods, as in a dry run. Idle ones are left out."""
    counted = (with_starting_pods(record) for record in records if not _is_idle(record, records))
    return {record.name: _unless_canary(_of_count(record, plan), record) for record in counted}


def _of_count(record: WorkloadRecord, plan: Plan) -> Health:
    """Judge counted pods: ``Progressing`` if the missing ones still have time to start."""
    needed = _needed(record, plan)
    if record.ready + (record.starting or 0) < needed:
        return Health.FAILING
    if record.ready < needed:
        return Health.PROGRESSING
    return Health.UNKNOWN if record.untried or not record.desired else Health.HEALTHY


def _unless_canary(health: Health, record: WorkloadRecord | None) -> Health:
    """Ready pods do not show whether a canary is promoted."""
    return Health.UNKNOWN if health is Health.HEALTHY and record and record.has_canaries else health


def _is_idle(record: WorkloadRecord, others: Iterable[WorkloadRecord]) -> bool:
    """Whether a workload has had no pods all along, while one of the others has some."""
    if record.baseline is None or record.has_canaries:
        return False
    has_had_pods = not record.baseline.was_stopped or bool(record.ready_changes)
    return not (record.desired or has_had_pods) and any(other.ready for other in others)


def _needed(record: WorkloadRecord, plan: Plan) -> int:
    """Return how many pods a workload needs. A Service needs one, even if it selects none."""
    is_required = plan.has_rollback and bool(plan.safeguards.rollback_required)
    desired = record.desired or int(record.fault is not None or record.trouble is not None)
    return needed_pods(desired, has_unready_pod=record.fault == NOT_READY, is_required=is_required)


class _Workloads:
    """Finds the record, the steps and the recovery of each workload, and judges them."""

    def __init__(self, request: ApprovalRequest, plan: Plan, progress: ExecutionProgress) -> None:
        self._request, self._plan, self._progress = request, plan, progress
        self._records = {record.name: record for record in request.status.workloads}
        self._recoveries = {recovery.workload: recovery for recovery in progress.recovery or ()}
        changes = changed_workloads(plan, progress.possibly_applied)
        self._changes = {change.workload: change for change in changes}
        self._has_ended = request.phase.terminal
        self._unmeasured = Health.UNKNOWN if self._has_ended else Health.PROGRESSING
        failure = progress.failure
        self._has_failed_for_pods = bool(failure and failure.may_be(Cause.UNHEALTHY, Cause.TIMEOUT))

    def readings(self) -> tuple[WorkloadReading, ...]:
        names = (*self._records, *self._recoveries, *self._changes, *self._left_stopped())
        return tuple(map(self._reading, dict.fromkeys(names)))

    def _reading(self, name: ObjectKey) -> WorkloadReading:
        record, change = self._records.get(name), self._changes.get(name)
        health = self._health(name)
        health = health and _unless_canary(health, record)
        reading = WorkloadReading(name, health, is_idle=self._is_idle(name))
        if record is not None:
            is_shown = not self._has_ended or self._is_current(record)
            reading = replace(
                reading,
                before=record.baseline,
                latest=record if is_shown else None,
                ready_changes=record.ready_changes,
            )
        if change is not None and not set(change.indexes).isdisjoint(self._progress.in_effect):
            reading = replace(
                reading,
                is_running_the_change=not change.is_stopped,
                needs_restart=change.needs_restart,
            )
        return reading

    def _is_current(self, record: WorkloadRecord) -> bool:
        """Whether the pods were counted after the workload's last step or its rollback.

        Pods that were counted earlier are current too if they are why the request has failed.
        """
        if record.name in self._recoveries:
            return self._recoveries[record.name].recovered is not None
        if self._is_reversed(record.name):
            return False
        return record.starting is not None or self._was_failing_in_a_step(record)

    def _is_reversed(self, name: ObjectKey) -> bool:
        """Whether a rollback has outdated the count of a workload's pods."""
        change = self._changes.get(name)
        if change is None or set(change.indexes).isdisjoint(self._progress.rolled_back):
            return False
        # Pods stay as they were counted until their rollout replaces them, but a Service follows
        # its rollback immediately.
        return self._has_ended or change.is_only("Traffic")

    def _was_failing_in_a_step(self, record: WorkloadRecord) -> bool:
        """Whether a count during a step, or by a release before 0.8.0, shows why it has failed."""
        failure = self._progress.failure
        if record.trouble is not None:
            return True
        if failure and failure.symptom and failure.symptom.workload == record.name:
            return True
        if record.ready >= record.desired:
            return False
        if self._has_failed_for_pods:
            return True
        is_unfinished = record.name in self._changes and not self._is_verified(record.name)
        return self._has_ended and is_unfinished and record.fault is not None

    def _is_verified(self, name: ObjectKey) -> bool:
        entries = map(self._progress.of_step, self._changes[name].indexes)
        return all(entry and entry.verified for entry in entries)

    def _is_idle(self, name: ObjectKey) -> bool:
        """Whether a workload has had no pods all along, while another changed one has some."""
        changed = (self._records[other] for other in self._changes if other in self._records)
        return name in self._records and _is_idle(self._records[name], changed)

    def _left_stopped(self) -> list[ObjectKey]:
        """Return the workloads that a failure has left stopped, although a step starts them."""
        if self._progress.failure is None:
            return []
        steps = self._plan.steps
        not_in_effect = (*range(len(self._progress.steps), len(steps)), *self._progress.rolled_back)
        to_start = {steps[index].key for index in not_in_effect if steps[index].scales_up}
        return [name for name in stopped_workloads(self._plan, self._progress) if name in to_start]

    def _health(self, name: ObjectKey) -> Health | None:
        record, change = self._records.get(name), self._changes.get(name)
        if name in self._left_stopped():
            return Health.FAILING
        if name in self._recoveries:
            return self._after_rollback(self._recoveries[name], record)
        if change is None:
            return self._of_unchanged_workload(record) if record else None
        if self._is_idle(name) or self._is_removed(change):
            return None
        if change.is_stopped and not change.is_only("Traffic"):
            return Health.HEALTHY  # It has no pods, as planned.
        return self._of_changed_workload(name, record)

    def _of_unchanged_workload(self, record: WorkloadRecord) -> Health | None:
        if record.name not in untouched_workloads(self._plan):
            # Its steps have not run, so only its baseline is known.
            return Health.UNKNOWN if record.lacked_pods else None
        if record.starting is None:  # It lacked pods before, and is counted again at the end.
            return self._unmeasured
        health = self._of_counted_pods(record)
        is_whole = record.ready >= record.desired and not record.fault
        return Health.UNKNOWN if health is Health.HEALTHY and not is_whole else health

    def _is_removed(self, change: ChangedWorkload) -> bool:
        """Whether the request has created a workload, and its rollback has deleted it again."""
        is_reversed = set(change.indexes) <= set(self._progress.rolled_back)
        return is_reversed and change.workload not in existing_workloads(self._plan)

    def _after_rollback(self, recovery: Recovery, record: WorkloadRecord | None) -> Health:
        if recovery.recovered:
            return Health.HEALTHY
        if recovery.recovered is None or record is None:
            return Health.UNKNOWN
        return Health.FAILING if record.ready < _needed(record, self._plan) else Health.HEALTHY

    def _of_changed_workload(self, name: ObjectKey, record: WorkloadRecord | None) -> Health:
        if record is not None and self._is_current(record):
            if record.starting is not None:
                return self._of_counted_pods(record)
            if record.ready < _needed(record, self._plan) and not record.untried:
                return Health.FAILING
        if self._request.phase is Phase.SUCCEEDED and self._is_verified(name):
            return Health.HEALTHY  # Its verification has seen all pods ready.
        return self._unmeasured

    def _of_counted_pods(self, record: WorkloadRecord) -> Health:
        """Judge a workload by a poll after its last step."""
        health = _of_count(record, self._plan)
        is_still_starting = health is Health.PROGRESSING and self._has_ended
        return self._of_starting_pods(record) if is_still_starting else health

    def _of_starting_pods(self, record: WorkloadRecord) -> Health:
        """Judge a workload that lacks only pods that were still starting when the request ended."""
        if not record.ready and not self._request.status.overwritten_steps:
            return Health.FAILING
        if record.fault and self._has_failed_for_pods:
            return Health.FAILING
        # An autoscaler often adds pods to a workload that has just been repaired.
        had = max(1, record.baseline.desired) if record.baseline else record.desired
        has_only_grown = record.ready >= had and self._request.phase is Phase.SUCCEEDED
        return Health.HEALTHY if has_only_grown and not record.untried else Health.UNKNOWN
