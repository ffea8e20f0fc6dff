"""``readings_of`` lists what a request has measured, and whether each measurement still holds.

The health, and the table and charts of a result come from these readings. They only report:
``verdicts.py`` decides what is rolled back. docs/reference/outcome.md has the same rules.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import Cause, Symptom
from countersign.api.conditions import ConditionType
from countersign.api.outcome import Health
from countersign.api.phase import Phase
from countersign.api.progress import ExecutionProgress
from countersign.api.tasks import RECOVERY, TaskState
from countersign.evidence.pods.changed_workloads import changed_workloads, with_arrivals
from countersign.evidence.results.check_readings import (
    CheckReader,
    CheckReading,
    ControllerReading,
    UrlReading,
)
from countersign.evidence.results.failure_symptom import symptom_of_pods, symptom_of_url
from countersign.evidence.results.workload_readings import Pods, WorkloadReading, workload_readings
from countersign.operations.impact.affected_workloads import (
    all_affected,
    existing_workloads,
    untouched_workloads,
)
from countersign.operations.model.plan import Plan
from countersign.schema.caching import once_per_model
lazy from countersign.evidence.judging.verdicts import UNHEALTHY

__all__ = [
    "CheckReading",
    "ControllerReading",
    "Pods",
    "Readings",
    "UrlReading",
    "WorkloadReading",
    "readings_at_the_end",
    "readings_of",
]
RECENT = timedelta(hours=1)
"""For so long, what a request has left unproven counts. It has seen more than a dry run can."""


@dataclass(frozen=True)
class Readings:
    """Everything that shows whether production works, and the health that follows from it."""

    health: str | None = None
    """None if nothing has run, or if there is nothing to measure."""
    workloads: tuple[WorkloadReading, ...] = ()
    urls: tuple[UrlReading, ...] = ()
    checks: tuple[CheckReading, ...] = ()
    controllers: tuple[ControllerReading, ...] = ()
    at: datetime | None = None
    """For a request that has ended: when the health was true."""
    has_later_news: bool = False
    """Whether something has happened since the end that its result does not describe."""
    is_superseded: bool = False
    """Whether that news is only an undo or another writer, so that the readings at the end are the
    last ones of this change."""
    is_worse: bool = False
    """Whether a running request has failed, or its pods or URLs show that it is about to."""
    symptom: Symptom | None = None
    """What has made the request fail, or may still do so."""
    signs_of_harm: tuple[str, ...] = ()
    """What prevents an approver from ending the observation as a success."""
    doubts_only_neighbors: bool = False
    """Whether the request would be healthy, had no other workload lost its pods meanwhile."""


@once_per_model
def readings_of(request: ApprovalRequest) -> Readings:
    """Return the readings of a request from its stored status."""
    readings = readings_at_the_end(request)
    has_run = request.status.plan is not None and request.progress is not None
    return _with_later_news(request, readings) if has_run and request.phase.terminal else readings


@once_per_model
def readings_at_the_end(request: ApprovalRequest) -> Readings:
    """Return the readings without what has happened since the request ended, if it has."""
    plan, progress = request.status.plan, request.progress
    if plan is None or progress is None:
        return Readings(is_worse=request.trouble is not None)
    plan = with_arrivals(plan, (record.name for record in request.status.workloads))
    readings = _Reader(request, plan, progress).readings()
    return _as_stored(request, readings) if request.phase.terminal else readings


@dataclass(frozen=True)
class _Reader:
    """Judges the measurements of a request that runs, or has just ended."""

    request: ApprovalRequest
    plan: Plan
    progress: ExecutionProgress

    def readings(self) -> Readings:
        checks = CheckReader(self.request, self.plan, self.progress)
        urls = tuple(checks.urls())
        worse = [url for url in urls if self._can_fail_the_request(url)]
        readings = Readings(
            workloads=workload_readings(self.request, self.plan, self.progress),
            urls=urls,
            checks=(*checks.metrics(), *checks.tests()),
            controllers=tuple(checks.controllers()),
            is_worse=self.request.trouble is not None or bool(worse),
            symptom=self._symptom(worse),
            signs_of_harm=tuple(self._signs_of_harm(worse)),
        )
        found = self._findings(readings, checks.unmeasured)
        is_neighbor = bool(self.progress.outages) and found == {Health.HEALTHY}
        health = self._health(readings, found)
        return replace(readings, health=health, doubts_only_neighbors=is_neighbor)

    def _findings(self, readings: Readings, unmeasured: Health) -> set[Health]:
        """Return the health of each reading, and of what is not measured."""
        found = {workload.health for workload in readings.workloads if workload.health}
        found.update(url.health for url in readings.urls)
        found.update(check.health for check in readings.checks)
        found.update(controller.health for controller in readings.controllers)
        if len(readings.urls) < len(self.plan.safeguards.url_checks):
            found.add(unmeasured)
        return found | {Health.UNKNOWN} if self._has_blind_spot else found

    def _health(self, readings: Readings, found: set[Health]) -> Health | None:
        """Return the health of the worst reading."""
        if not (readings.controllers or self._has_something_to_measure):
            return None
        if self.progress.outages:  # Only the loss of an affected workload fails a request.
            is_harm = self.progress.failure and not self.progress.rolled_back
            found = found | {Health.FAILING if is_harm else Health.UNKNOWN}
        if self._is_progressing(found, is_worse=readings.is_worse):
            return Health.PROGRESSING
        if Health.FAILING in found:
            return Health.FAILING
        return Health.HEALTHY if found == {Health.HEALTHY} else Health.UNKNOWN

    def _is_progressing(self, found: set[Health], *, is_worse: bool) -> bool:
        """Whether it is too early to go by the worst reading."""
        if self.request.phase.terminal:
            return False
        if is_worse or self.request.awaited_request:
            return Health.FAILING not in found
        # A repair starts with a failing workload. That is progress until its pods have had time.
        return Health.PROGRESSING in found or not self._is_only_observing

    @property
    def _has_something_to_measure(self) -> bool:
        """Whether a step has run, and workloads or checks can show what it has done."""
        plan, steps = self.plan, self.progress.steps
        if not any(entry.may_have_changed or entry.state == "Succeeded" for entry in steps):
            return False
        if self.request.has_planned_downtime:  # Its pods are meant to go, but a URL always counts.
            return bool(plan.safeguards.url_checks)
        if plan.safeguards.has_checks or any(step.is_test for step in plan.steps):
            return True
        return bool(changed_workloads(plan, range(len(plan.steps))) or existing_workloads(plan))

    @property
    def _has_blind_spot(self) -> bool:
        """Whether something that no reading shows can be broken."""
        applied, failure = self.progress.possibly_applied, self.progress.failure
        if any(entry.unobserved for index, entry in all_affected(self.plan) if index in applied):
            return True
        if failure is None:
            return self.request.phase is Phase.FAILED  # It was interrupted.
        is_lost = failure.cause in (Cause.TARGET_DELETED, Cause.UNREADABLE)
        return is_lost and not self.progress.recovery

    @property
    def _is_only_observing(self) -> bool:
        return self.progress.observed_since is not None and not self.request.is_rolling_back

    # --- Signs of harm ----------------------------------------------------------------------------

    def _can_fail_the_request(self, url: UrlReading) -> bool:
        if self.request.phase.terminal or self.progress.failure is not None:
            return False
        if self.request.has_planned_downtime or self.request.awaited_request:
            return False
        return url.is_worse

    def _symptom(self, worse: list[UrlReading]) -> Symptom | None:
        if self.progress.failure is not None:
            return self.progress.failure.symptom
        if self.request.phase.terminal:
            return None
        troubled = (record for record in self.request.status.workloads if record.trouble)
        return symptom_of_pods(troubled) or next(map(symptom_of_url, worse), None)

    def _signs_of_harm(self, worse: list[UrlReading]) -> Iterator[str]:
        if later := self.request.awaited_request:
            yield f"Request {later} has replaced values, and has not ended yet."
        untouched = untouched_workloads(self.plan)
        for record in self.request.status.workloads:
            if record.trouble:
                yield record.trouble
            elif record.desired and not record.ready and record.name not in untouched:
                yield f"{record.described}."
        yield from (url.counts() for url in worse)
        for check, measured in zip(self.plan.safeguards.checks, self.progress.checks, strict=False):
            if measured.state == "Failed" or measured.as_before:
                yield f"Check {check.label} has failed."


# --- After the end --------------------------------------------------------------------------------


def _as_stored(request: ApprovalRequest, readings: Readings) -> Readings:
    """Return the readings at the end. The result keeps them, as the later check counts pods again.

    Releases before 0.8.0 did not store them there.
    """
    result, readings = request.status.result, replace(readings, at=request.ended_at)
    if result is None or (result.health is None and result.change is None):
        return readings
    final = {pods.name: pods for pods in result.workloads}
    workloads = tuple(each.counted_as(final.get(each.name)) for each in readings.workloads)
    return replace(readings, health=result.health, workloads=workloads)


def _with_later_news(request: ApprovalRequest, ended: Readings) -> Readings:
    """Add what has happened since the end. That can only lower the health, or make it unknown.

    It never becomes Healthy, because another repair may have done that.
    """
    status, helped = request.status, request.status.helped
    reverted = status.condition(ConditionType.REVERTED)
    writes = [step.at for step in status.overwritten_steps if ended.at and step.at > ended.at]
    if reverted is not None:
        writes.append(reverted.last_transition_time)
    if ended.health == Health.FAILING:
        if (recovery := status.tasks.get(RECOVERY)) and recovery.state is TaskState.DONE:
            return _outdated(ended, Health.UNKNOWN, recovery.since)
        has_news = bool(writes or request.undone_by)
        return replace(ended, has_later_news=has_news, is_superseded=has_news)
    is_unhealthy = helped is not None and helped.answer == "No" and helped.reason == UNHEALTHY
    if request.undone_by:  # The undo has measured what followed.
        times = filter(None, (undone.at for undone in status.undone_steps))
        undone = _outdated(ended, Health.UNKNOWN, max(times, default=None))
        return replace(undone, is_superseded=not is_unhealthy)
    if helped is not None and is_unhealthy:
        return _failing_later(request, ended, helped.at)
    return _after_overwrite(request, ended, max(writes)) if writes else ended


def _after_overwrite(request: ApprovalRequest, ended: Readings, at: datetime) -> Readings:
    """The poll that has found another writer has counted the pods again, but nothing else."""
    counted = request.status.workloads
    is_down = any(pods.fault and pods.desired and not pods.ready for pods in counted)
    if is_down and request.status.condition(ConditionType.REVERTED):
        return _failing_later(request, ended, at)
    has_other_readings = any((ended.urls, ended.checks, ended.controllers))
    lacks_pods = any(pods.ready < pods.desired for pods in counted)
    if has_other_readings or lacks_pods or not counted:
        return _outdated(ended, Health.UNKNOWN, at)
    return _outdated(ended, ended.health, at)


def _outdated(ended: Readings, health: str | None, at: datetime | None) -> Readings:
    """Return the readings for a later time, at which those from the end no longer hold."""
    return replace(
        ended,
        health=health if ended.health else None,
        workloads=tuple(each.counted_as(None) for each in ended.workloads),
        urls=tuple(replace(url, health=Health.UNKNOWN, is_current=False) for url in ended.urls),
        checks=tuple(replace(check, health=Health.UNKNOWN) for check in ended.checks),
        controllers=tuple(ControllerReading(c.step, Health.UNKNOWN) for c in ended.controllers),
        at=at,
        has_later_news=True,
        is_superseded=True,
    )


def _failing_later(request: ApprovalRequest, ended: Readings, at: datetime) -> Readings:
    """Return the readings with the failing pods that the later check has counted."""
    counted = {record.name: record for record in request.status.workloads}
    workloads = tuple(each.counted_as(counted.get(each.name)) for each in ended.workloads)
    return replace(_outdated(ended, Health.FAILING, at), workloads=workloads, is_superseded=False)
