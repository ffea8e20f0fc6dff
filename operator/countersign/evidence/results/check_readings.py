"""The readings of a request's URLs, metrics, tests and controllers."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import CANCELLATIONS, Cause
from countersign.api.check_progress import CheckProgress
from countersign.api.controller_report import ControllerReport
from countersign.api.outcome import Health
from countersign.api.progress import ExecutionProgress
from countersign.evidence.checks.controllers import controlled_steps
from countersign.evidence.checks.urls import CheckedUrl, checked_urls
from countersign.operations.model.checks import PlannedCheck
from countersign.operations.model.plan import Plan

_RECENT = timedelta(seconds=30)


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
    """An autoscaler or a custom resource. Without a ``report``, none is current."""

    step: int
    health: Health
    report: ControllerReport | None = None


@dataclass(frozen=True)
class CheckReader:
    """Judges the checks of a request that runs, or has just ended."""

    request: ApprovalRequest
    plan: Plan
    progress: ExecutionProgress

    @property
    def unmeasured(self) -> Health:
        """The health of something without a measurement. A running request can still take one."""
        return Health.UNKNOWN if self.request.phase.terminal else Health.PROGRESSING

    def _is_reversed_since(self, time: datetime) -> bool:
        """Whether a rollback or another writer has changed a target after a measurement."""
        if any(entry.started_at >= time for entry in self.progress.rollback_entries):
            return True
        # A later request can write again at any time.
        return bool(self.request.awaited_request) or self._is_overwritten_since(time)

    def _is_overwritten_since(self, time: datetime) -> bool:
        end = self.request.ended_at  # What has happened after the end is later news.
        times = (step.at for step in self.request.status.overwritten_steps)
        return any(at > time for at in times if end is None or at <= end)

    # --- URLs -------------------------------------------------------------------------------------

    def urls(self) -> Iterator[UrlReading]:
        return map(self._url, checked_urls(self.plan, self.progress))

    def _url(self, url: CheckedUrl) -> UrlReading:
        is_current = self._is_current(url)
        return UrlReading(
            url.name,
            url.progress,
            url.is_after_rollback,
            health=self._health_of_url(url) if is_current else self.unmeasured,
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
        if url.is_after_rollback or self.request.awaited_request:  # The rounds go on in that wait.
            return not self._is_overwritten_since(time)
        is_outdated = self._is_reversed_since(time) or self._was_ended_long_after(time)
        return not (self.request.is_rolling_back or is_outdated)

    def _was_ended_long_after(self, time: datetime) -> bool:
        """Whether a user has ended the request without a last round, and the latest one is old."""
        failure, end = self.progress.failure, self.request.ended_at
        is_ended_by_user = self.progress.kept_by or (failure and failure.may_be(*CANCELLATIONS))
        return bool(is_ended_by_user) and end is not None and end - time > _RECENT

    def _health_of_url(self, url: CheckedUrl) -> Health:
        progress = url.progress
        if not url.is_down:
            # A doubt needs three rounds. Until then, a running request claims no health either.
            has_lost_a_quarter = 4 * progress.latest.failures >= progress.latest.size > 0
            is_too_early = has_lost_a_quarter and not self.request.phase.terminal
            return self.unmeasured if progress.is_in_doubt or is_too_early else Health.HEALTHY
        if url.seems_wrong:
            return Health.UNKNOWN
        # Releases up to 0.7.0 did not store the error that would tell a wrong URL from an outage.
        had_failures = progress.baseline is not None and progress.baseline.failures > 0
        if had_failures and progress.baseline_error is None and not url.is_worse:
            return Health.UNKNOWN
        return Health.FAILING

    # --- Metrics and tests ------------------------------------------------------------------------

    def metrics(self) -> Iterator[CheckReading]:
        measured = dict(enumerate(self.progress.checks))
        for index, check in enumerate(self.plan.safeguards.checks):
            done = measured.get(index, CheckProgress(state="Running"))
            if done.measured_at is not None:
                yield self._metric(check, done, done.measured_at)
            elif self.progress.rolled_back:  # It may have been failing all along.
                yield CheckReading(check.name, self.unmeasured, is_metric=True, is_outdated=True)
            elif self.progress.in_effect or (measured and not self.progress.rollback):
                health = self.unmeasured if done.state == "Running" else Health.UNKNOWN
                yield CheckReading(check.name, health, is_metric=True)

    def _metric(self, check: PlannedCheck, measured: CheckProgress, at: datetime) -> CheckReading:
        failed_before = measured.baseline is not None and not check.allows(float(measured.baseline))
        reading = CheckReading(check.name, self.unmeasured, True, failed_before=failed_before)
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

    def tests(self) -> Iterator[CheckReading]:
        failure = self.progress.failure
        for index in (index for index, step in enumerate(self.plan.steps) if step.is_test):
            name, entry = self.plan.steps[index].target.name, self.progress.of_step(index)
            if entry is None:
                if not self.progress.rollback:
                    yield CheckReading(name, self.unmeasured)
            elif self._is_reversed_since(entry.started_at):
                yield CheckReading(name, self.unmeasured, is_outdated=True)
            elif entry.state == "Succeeded":
                yield CheckReading(name, Health.HEALTHY)
            elif (
                failure is not None and failure.step == index and failure.may_be(Cause.TEST_FAILED)
            ):
                yield CheckReading(name, Health.FAILING)
            else:
                yield CheckReading(name, self.unmeasured)

    # --- Controllers ------------------------------------------------------------------------------

    def controllers(self) -> Iterator[ControllerReading]:
        reports = {report.step: report for report in self.request.status.controller_reports}
        if self.request.phase.terminal:  # Releases before 0.9.0 have read none.
            return map(self._controller, reports.values())
        return (
            self._controller(reports[at])
            if at in reports
            else ControllerReading(at, self.unmeasured)
            for at in controlled_steps(self.plan, self.progress)
        )

    def _controller(self, report: ControllerReport) -> ControllerReading:
        is_rolled_back = report.step in self.progress.rolled_back
        is_overwritten = any(s.step == report.step for s in self.request.status.overwritten_steps)
        if is_rolled_back != bool(report.after_rollback):  # The rollback has outdated it.
            return ControllerReading(report.step, self.unmeasured)
        if is_overwritten and not is_rolled_back:  # The report may be about another's change.
            return ControllerReading(report.step, self.unmeasured)
        if report.health in (Health.HEALTHY, Health.FAILING, Health.UNKNOWN):
            return ControllerReading(report.step, Health(report.health), report)
        return ControllerReading(report.step, self.unmeasured, report)
