"""``readings_of`` lists what a request has measured, and whether each measurement still holds.

The health, and the table and charts of a result come from these readings. They only report:
``verdicts.py`` decides what is rolled back. docs/reference/outcome.md has the same rules.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import Cause, Symptom
from countersign.api.check_progress import CheckProgress
from countersign.api.conditions import ConditionType
from countersign.api.controller_report import ControllerReport
from countersign.api.outcome import Health
from countersign.api.phase import Phase
from countersign.api.progress import ExecutionProgress
from countersign.evidence.changed_workloads import changed_workloads, with_arrivals
from countersign.evidence.controllers import controlled_steps
from countersign.evidence.failure_symptom import symptom_of_pods, symptom_of_url
from countersign.evidence.urls import CheckedUrl, checked_urls
from countersign.evidence.verdicts import UNHEALTHY
from countersign.evidence.workload_readings import Pods, WorkloadReading, workload_readings
from countersign.operations.impact.affected_workloads import all_affected, existing_workloads
from countersign.operations.model.checks import PlannedCheck
from countersign.operations.model.plan import Plan

__all__ = [
    "CheckReading",
    "ControllerReading",
    "Pods",
    "Readings",
    "UrlReading",
    "WorkloadReading",
    "readings_of",
]


@dataclass(frozen=True, kw_only=True)
class UrlReading(CheckedUrl):
    """The rounds of a URL check. The latest one shows the present only if it ``is_current``."""

    health: Health
    is_current: bool


@dataclass(frozen=True)
class CheckReading:
    """A metric check or a test. ``is_outdated`` means that the change was reversed after it."""

    name: str
    health: Health
    is_metric: bool = False
    is_outdated: bool = False
    failed_before: bool = False


@dataclass(frozen=True)
class ControllerReading:
    """An autoscaler, or an object of Argo or Flux. Without a ``report``, none is current."""

    step: int
    health: Health
    report: ControllerReport | None = None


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
    is_worse: bool = False
    """Whether a running request has failed, or its pods or URLs show that it is about to."""
    symptom: Symptom | None = None
    """What has made the request fail, or may still do so."""
    signs_of_harm: tuple[str, ...] = ()
    """What prevents an approver from ending the observation as a success."""


def readings_of(request: ApprovalRequest) -> Readings:
    """Return the readings of a request from its stored status."""
    plan, progress = request.status.plan, request.progress
    if plan is None or progress is None:
        return Readings(is_worse=request.trouble is not None)
    plan = with_arrivals(plan, (record.name for record in request.status.workloads))
    readings = _Reader(request, plan, progress).readings()
    if not request.phase.terminal:
        return readings
    return _with_later_news(request, _as_stored(request, readings))


@dataclass(frozen=True)
class _Reader:
    """Judges the measurements of a request that runs, or has just ended."""

    request: ApprovalRequest
    plan: Plan
    progress: ExecutionProgress

    def readings(self) -> Readings:
        urls = tuple(map(self._url, checked_urls(self.plan, self.progress)))
        worse = [url for url in urls if self._can_fail_the_request(url)]
        readings = Readings(
            workloads=workload_readings(self.request, self.plan, self.progress),
            urls=urls,
            checks=(*self._metrics(), *self._tests()),
            controllers=tuple(self._controllers()),
            is_worse=self.request.trouble is not None or bool(worse),
            symptom=self._symptom(worse),
            signs_of_harm=tuple(self._signs_of_harm(worse)),
        )
        return replace(readings, health=self._health(readings))

    def _health(self, readings: Readings) -> Health | None:
        """Return the health of the worst reading."""
        if not (readings.controllers or self._has_something_to_measure):
            return None
        found = {workload.health for workload in readings.workloads if workload.health}
        found.update(url.health for url in readings.urls)
        found.update(check.health for check in readings.checks)
        found.update(controller.health for controller in readings.controllers)
        if len(readings.urls) < len(self.plan.safeguards.url_checks):
            found.add(self._unmeasured)
        if self._has_blind_spot:
            found.add(Health.UNKNOWN)
        if not self.request.phase.terminal:
            # A repair starts with a failing workload. That is progress until the pods have had
            # their time, unless the request has made it worse.
            is_settling = Health.PROGRESSING in found or not self._is_only_observing
            if Health.FAILING in found and (readings.is_worse or not is_settling):
                return Health.FAILING
            if is_settling or readings.is_worse:
                return Health.PROGRESSING
        if Health.FAILING in found:
            return Health.FAILING
        return Health.HEALTHY if found == {Health.HEALTHY} else Health.UNKNOWN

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
        if self.progress.outages:
            return True
        if any(entry.unobserved for index, entry in all_affected(self.plan) if index in applied):
            return True
        if failure is None:
            return self.request.phase is Phase.FAILED  # It was interrupted.
        is_lost = failure.cause in (Cause.TARGET_DELETED, Cause.UNREADABLE)
        return is_lost and not self.progress.recovery

    @property
    def _is_only_observing(self) -> bool:
        return self.progress.observed_since is not None and not self.request.is_rolling_back

    @property
    def _unmeasured(self) -> Health:
        """The health of something without a measurement. A running request can still take one."""
        return Health.UNKNOWN if self.request.phase.terminal else Health.PROGRESSING

    def _is_reversed_since(self, time: datetime) -> bool:
        """Whether a rollback or another writer has changed a target after a measurement."""
        if any(entry.started_at >= time for entry in self.progress.rollback_entries):
            return True
        return self._is_overwritten_since(time)

    def _is_overwritten_since(self, time: datetime) -> bool:
        if self.request.awaited_request:  # It can write again at any time.
            return True
        later = _overwrites_after_the_end(self.request)
        times = (step.at for step in self.request.status.overwritten_steps)
        return any(at > time for at in times if at not in later)

    # --- URLs -------------------------------------------------------------------------------------

    def _url(self, url: CheckedUrl) -> UrlReading:
        is_current = self._is_current(url)
        return UrlReading(
            url.name,
            url.progress,
            url.is_after_rollback,
            health=self._health_of_url(url) if is_current else self._unmeasured,
            is_current=is_current,
        )

    def _is_current(self, url: CheckedUrl) -> bool:
        """Whether the latest round that counts has followed every write, and is a recent one."""
        time, applied = url.progress.requested_at, self.progress.possibly_applied
        if url.progress.lacks_recent_rounds:
            return False
        if applied and not url.progress.was_requested_again:
            return False
        if time is None:  # Releases before 0.9.0 stored only when the counts last changed.
            return url.is_after_rollback or not self.progress.rollback
        changes = [entry.started_at for entry in self.progress.steps if entry.step in applied]
        changes += (report.changed_at for report in self.request.status.controller_reports)
        if max(changes, default=time) > time:
            return False
        if url.is_after_rollback:
            return not self._is_overwritten_since(time)
        return not (self.request.is_rolling_back or self._is_reversed_since(time))

    def _health_of_url(self, url: CheckedUrl) -> Health:
        progress = url.progress
        if not url.is_down:
            return self._unmeasured if progress.is_in_doubt else Health.HEALTHY
        if url.seems_wrong:
            return Health.UNKNOWN
        # Releases up to 0.7.0 did not store the error that would tell a wrong URL from an outage.
        had_failures = progress.baseline is not None and progress.baseline.failures > 0
        if had_failures and progress.baseline_error is None and not url.is_worse:
            return Health.UNKNOWN
        return Health.FAILING

    def _can_fail_the_request(self, url: UrlReading) -> bool:
        if self.request.phase.terminal or self.progress.failure is not None:
            return False
        if self.request.has_planned_downtime or self.request.awaited_request:
            return False
        return url.is_worse

    # --- Metrics and tests ------------------------------------------------------------------------

    def _metrics(self) -> Iterator[CheckReading]:
        measured = dict(enumerate(self.progress.checks))
        for index, check in enumerate(self.plan.safeguards.checks):
            done = measured.get(index, CheckProgress(state="Running"))
            if done.measured_at is not None:
                yield self._metric(check, done, done.measured_at)
            elif self.progress.in_effect or (measured and not self.progress.rollback):
                health = self._unmeasured if done.state == "Running" else Health.UNKNOWN
                yield CheckReading(check.name, health, is_metric=True)

    def _metric(self, check: PlannedCheck, measured: CheckProgress, at: datetime) -> CheckReading:
        failed_before = measured.baseline is not None and not check.allows(float(measured.baseline))
        reading = CheckReading(check.name, self._unmeasured, True, failed_before=failed_before)
        if self._is_reversed_since(at):
            if failed_before and self.progress.rolled_back:  # The rollback has restored that state.
                return replace(reading, health=Health.FAILING)
            return replace(reading, is_outdated=True)
        if measured.is_outside(check):
            return replace(reading, health=Health.FAILING)
        if measured.state == "Running":
            is_passing = not (measured.missing or self.request.phase.terminal)
            return replace(reading, health=Health.HEALTHY) if is_passing else reading
        is_complete = measured.state != "Unknown" and not measured.missing
        return replace(reading, health=Health.HEALTHY if is_complete else Health.UNKNOWN)

    def _tests(self) -> Iterator[CheckReading]:
        failure = self.progress.failure
        for index in (index for index, step in enumerate(self.plan.steps) if step.is_test):
            name, entry = self.plan.steps[index].target.name, self.progress.of_step(index)
            if entry is None:
                if not self.progress.rollback:
                    yield CheckReading(name, self._unmeasured)
            elif self._is_reversed_since(entry.started_at):
                yield CheckReading(name, self._unmeasured, is_outdated=True)
            elif entry.state == "Succeeded":
                yield CheckReading(name, Health.HEALTHY)
            elif (
                failure is not None and failure.step == index and failure.may_be(Cause.TEST_FAILED)
            ):
                yield CheckReading(name, Health.FAILING)
            else:
                yield CheckReading(name, self._unmeasured)

    # --- Controllers ------------------------------------------------------------------------------

    def _controllers(self) -> Iterator[ControllerReading]:
        reports = {report.step: report for report in self.request.status.controller_reports}
        if self.request.phase.terminal:  # Releases before 0.9.0 have read none.
            return map(self._controller, reports.values())
        return (
            self._controller(reports[at])
            if at in reports
            else ControllerReading(at, self._unmeasured)
            for at in controlled_steps(self.plan, self.progress)
        )

    def _controller(self, report: ControllerReport) -> ControllerReading:
        is_rolled_back = report.step in self.progress.rolled_back
        is_overwritten = any(s.step == report.step for s in self.request.status.overwritten_steps)
        if is_rolled_back != bool(report.after_rollback):
            return ControllerReading(report.step, self._unmeasured)
        if is_overwritten and not is_rolled_back:  # The report may be about another's change.
            return ControllerReading(report.step, self._unmeasured)
        if report.health in (Health.HEALTHY, Health.FAILING, Health.UNKNOWN):
            return ControllerReading(report.step, Health(report.health), report)
        return ControllerReading(report.step, self._unmeasured, report)

    # --- Signs of harm ----------------------------------------------------------------------------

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
        for record in self.request.status.workloads:
            if record.trouble:
                yield record.trouble
            elif record.desired and not record.ready:
                yield f"{record.described}."
        yield from (url.counts() for url in worse)
        for check, measured in zip(self.plan.safeguards.checks, self.progress.checks, strict=False):
            if measured.state == "Failed" or measured.improved:
                yield f"Check {check.label} has failed."


# --- After the end --------------------------------------------------------------------------------


def _end_of(request: ApprovalRequest) -> datetime | None:
    finished = request.status.condition(ConditionType.FINISHED)
    return finished.last_transition_time if finished else None


def _overwrites_after_the_end(request: ApprovalRequest) -> list[datetime]:
    """Return when the later check has found values that another writer has replaced."""
    end = _end_of(request)
    return [step.at for step in request.status.overwritten_steps if end and step.at > end]


def _as_stored(request: ApprovalRequest, readings: Readings) -> Readings:
    """Return the readings at the end. The result keeps them, as the later check counts pods again.

    Releases before 0.8.0 did not store them there.
    """
    result, readings = request.status.result, replace(readings, at=_end_of(request))
    if result is None or (result.health is None and result.change is None):
        return readings
    final = {pods.name: pods for pods in result.workloads}
    workloads = tuple(each.counted_as(final.get(each.name)) for each in readings.workloads)
    return replace(readings, health=result.health, workloads=workloads)


def _with_later_news(request: ApprovalRequest, ended: Readings) -> Readings:
    """Add what has happened since the end. That can only lower the health.

    It never becomes Healthy, because another repair may have done that.
    """
    status, helped = request.status, request.status.helped
    reverted = status.condition(ConditionType.REVERTED)
    writes = _overwrites_after_the_end(request)
    if reverted is not None:
        writes.append(reverted.last_transition_time)
    if ended.health == Health.FAILING:
        return replace(ended, has_later_news=bool(writes or request.undone_by))
    if request.undone_by:  # The undo has measured what followed.
        times = filter(None, (undone.at for undone in status.undone_steps))
        return _outdated(ended, Health.UNKNOWN, max(times, default=None))
    if helped is not None and helped.answer == "No" and helped.reason == UNHEALTHY:
        return _failing_later(request, ended, helped.at)
    return _after_overwrite(request, ended, max(writes)) if writes else ended


def _after_overwrite(request: ApprovalRequest, ended: Readings, at: datetime) -> Readings:
    """The poll that has found another writer has counted the pods again, but nothing else."""
    counted = request.status.workloads
    is_down = any(pods.fault and pods.desired and not pods.ready for pods in counted)
    if is_down and request.status.condition(ConditionType.REVERTED):
        return _failing_later(request, ended, at)
    if ended.health != Health.HEALTHY or any((ended.urls, ended.checks, ended.controllers)):
        return _outdated(ended, Health.UNKNOWN, at)
    is_whole = bool(counted) and all(pods.ready >= pods.desired for pods in counted)
    return _outdated(ended, Health.HEALTHY if is_whole else Health.UNKNOWN, at)


def _outdated(ended: Readings, health: Health, at: datetime | None) -> Readings:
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
    )


def _failing_later(request: ApprovalRequest, ended: Readings, at: datetime) -> Readings:
    """Return the readings with the failing pods that the later check has counted."""
    counted = {record.name: record for record in request.status.workloads}
    workloads = tuple(each.counted_as(counted.get(each.name)) for each in ended.workloads)
    return replace(_outdated(ended, Health.FAILING, at), workloads=workloads)
