"""Answers "is it failing?" from what a request has recorded of its pods, URLs, metrics and tests.

The answer only reports. Whether a change is rolled back is decided in ``verdicts.py``, by comparing
with the state before. Here, it makes no difference whether something failed before the request too.
docs/reference/outcome.md has the same rules.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import Cause
from countersign.api.outcome import ChangeState, Health
from countersign.api.phase import Phase
from countersign.api.progress import ExecutionProgress, Recovery
from countersign.api.workloads import FinalPodCounts, WorkloadRecord
from countersign.evidence.change_state import change_state_of
from countersign.evidence.changed_workloads import (
    ChangedWorkload,
    all_affected,
    changed_workloads,
    existing_workloads,
    with_arrivals,
)
from countersign.evidence.comparison import needed_pods
from countersign.evidence.leftovers import stopped_workloads
from countersign.evidence.pod_state import NOT_READY
from countersign.evidence.urls import CheckedUrl, checked_urls
from countersign.operations.model.plan import Plan


def health_of(request: ApprovalRequest) -> Health | None:
    """Judge a request's latest measurements as Healthy, Progressing, Failing or Unknown.

    The result is None if nothing has run, or if there is nothing to measure. To show the health,
    use ``outcome_of``, which also knows what has happened since a request ended.
    """
    plan, progress = request.status.plan, request.progress
    if plan is None or progress is None:
        return None
    if not _has_run(progress) or not _is_measured(request, plan):
        return None
    plan = with_arrivals(plan, (record.name for record in request.status.workloads))
    measurements = _Measurements(request, plan, progress)
    parts = {*measurements.of_workloads(), *measurements.of_urls(), *measurements.of_checks()}
    if not request.phase.terminal:
        # A repair starts with a failing workload. That is progress until the pods have had their
        # time, unless the request has made it worse.
        is_worse = is_worse_than_before(request)
        is_settling = Health.PROGRESSING in parts or not measurements.are_steps_over
        if Health.FAILING in parts and (is_worse or not is_settling):
            return Health.FAILING
        if is_settling or is_worse:
            return Health.PROGRESSING
    if Health.FAILING in parts:
        return Health.FAILING
    return Health.HEALTHY if parts == {Health.HEALTHY} else Health.UNKNOWN


def is_worse_than_before(request: ApprovalRequest) -> bool:
    """Whether a running request has failed, or its pods or URLs show that it is about to."""
    return request.trouble is not None or bool(worse_urls(request))


def worse_urls(request: ApprovalRequest) -> list[CheckedUrl]:
    """Return the URLs whose latest round is worse, while that can still fail a running request."""
    plan, progress = request.status.plan, request.progress
    if plan is None or progress is None:
        return []
    if request.phase.terminal or progress.failure is not None or request.awaited_request:
        return []
    if request.has_planned_downtime:  # Its pages are meant to go down.
        return []
    return [url for url in checked_urls(plan, progress) if url.is_worse]


def objections_to_finishing_early(request: ApprovalRequest) -> Iterator[str]:
    """Yield the signs of harm that prevent an approver from ending the observation as a success."""
    plan, progress = request.status.plan, request.progress
    if plan is None or progress is None:
        return
    for record in request.status.workloads:
        if record.trouble or (record.desired and not record.ready):
            yield record.trouble or f"{record.described}."
    yield from (url.counts() for url in worse_urls(request))
    for check, measured in zip(plan.safeguards.checks, progress.checks, strict=False):
        if measured.state == "Failed" or measured.improved:
            yield f"Check {check.label} has failed."


def final_pod_counts(request: ApprovalRequest) -> tuple[FinalPodCounts, ...]:
    """Return the pod counts that are known to be current for a request that has just ended.

    Those are the counts from a poll after the workload's steps or after its rollback, and those of
    a workload whose failure has ended the request without a rollback.
    """
    if (progress := request.progress) is None:
        return ()
    recoveries = {recovery.workload: recovery for recovery in progress.recovery or ()}
    failure = progress.failure
    symptom = failure.symptom if failure else None
    has_failed_for_pods = failure is not None and failure.may_be(Cause.UNHEALTHY, Cause.TIMEOUT)

    def is_current(record: WorkloadRecord) -> bool:
        if record.name in recoveries:
            return recoveries[record.name].recovered is not None
        is_cause = symptom is not None and symptom.workload == record.name
        is_short = has_failed_for_pods and record.ready < record.desired
        is_failing = is_cause or is_short or record.trouble is not None
        return record.starting is not None or (is_failing and not progress.rollback)

    def final(record: WorkloadRecord) -> FinalPodCounts:
        fields = {name: getattr(record, name) for name in FinalPodCounts.model_fields}
        return FinalPodCounts(**fields)

    return tuple(final(record) for record in request.status.workloads if is_current(record))


def _has_run(progress: ExecutionProgress) -> bool:
    """Whether any step has succeeded, or may have changed something."""
    return any(entry.may_have_changed or entry.state == "Succeeded" for entry in progress.steps)


def _is_measured(request: ApprovalRequest, plan: Plan) -> bool:
    """Whether a plan has workloads or checks that can show its health. A planned stop has none."""
    has_workload = bool(changed_workloads(plan, range(len(plan.steps))) or existing_workloads(plan))
    has_check = plan.safeguards.has_checks or any(step.is_test for step in plan.steps)
    return (has_workload or has_check) and not request.has_planned_downtime


@dataclass(frozen=True)
class _Measurements:
    """Judges each workload, URL, metric check and test of a request that has started."""

    request: ApprovalRequest
    plan: Plan
    progress: ExecutionProgress

    @property
    def are_steps_over(self) -> bool:
        """Whether the request is only observing, with no step or rollback to come."""
        return self.progress.observed_since is not None and not self.request.is_rolling_back

    @property
    def _unmeasured(self) -> Health:
        """The health of something without a measurement. A running request can still take one."""
        return Health.UNKNOWN if self.request.phase.terminal else Health.PROGRESSING

    # --- Workloads --------------------------------------------------------------------------------

    def of_workloads(self) -> Iterator[Health]:
        """Yield the health of each workload, and Unknown if some could not be judged."""
        plan, progress = self.plan, self.progress
        if self._has_left_a_workload_stopped:
            yield Health.FAILING
        if self._has_blind_spot:
            yield Health.UNKNOWN
        records = {record.name: record for record in self.request.status.workloads}
        recoveries = {recovery.workload: recovery for recovery in progress.recovery or ()}
        for name, recovery in recoveries.items():
            yield self._after_rollback(recovery, records.pop(name, None))
        existing = existing_workloads(plan)
        for change in changed_workloads(plan, progress.possibly_applied):
            name = change.workload.described
            is_reversed = set(change.indexes) <= set(progress.rolled_back)
            record = records.pop(name, None)
            if name not in recoveries and (change.workload in existing or not is_reversed):
                yield self._of_changed_workload(change, record)
        # The steps for these workloads have not run, so only their baselines are known.
        if any(record.lacked_pods for record in records.values()):
            yield Health.UNKNOWN

    @property
    def _has_left_a_workload_stopped(self) -> bool:
        """Whether a failure has come between the steps that stop and start a workload."""
        later = self.plan.steps[len(self.progress.steps) :]
        to_start = {step.described for step in later if step.scales_up}
        reversed_steps = (self.plan.steps[index] for index in self.progress.rolled_back)
        to_start |= {step.described for step in reversed_steps if step.scales_up}
        is_stopped = not to_start.isdisjoint(stopped_workloads(self.plan, self.progress))
        return is_stopped and self.progress.failure is not None

    @property
    def _has_blind_spot(self) -> bool:
        """Whether something that the pod counts do not show can be broken."""
        applied, failure = self.progress.possibly_applied, self.progress.failure
        is_unobserved = any(e.unobserved for at, e in all_affected(self.plan) if at in applied)
        is_interrupted = self.request.phase is Phase.FAILED and failure is None
        is_lost = failure is not None and failure.cause in (Cause.TARGET_DELETED, Cause.UNREADABLE)
        is_outdated = is_lost and not self.progress.recovery
        return is_unobserved or is_interrupted or is_outdated or bool(self.progress.outages)

    def _after_rollback(self, recovery: Recovery, record: WorkloadRecord | None) -> Health:
        """Judge a workload by the wait that followed the rollback."""
        if recovery.recovered:
            return Health.HEALTHY
        if recovery.recovered is None or record is None:
            return Health.UNKNOWN
        return Health.FAILING if record.ready < self._needed(record) else Health.HEALTHY

    def _of_changed_workload(
        self, change: ChangedWorkload, record: WorkloadRecord | None
    ) -> Health:
        """Judge a workload that no rollback has waited for, by its pod counts or verification."""
        if change.is_stopped and not change.is_only("Traffic"):
            return Health.HEALTHY  # It has no pods, as planned.
        # Pods stay as they were counted until their rollout replaces them, but a Service follows
        # its rollback immediately.
        is_reversed = not set(change.indexes).isdisjoint(self.progress.rolled_back)
        if is_reversed and (self.request.phase.terminal or change.is_only("Traffic")):
            return self._unmeasured
        if record is not None and record.starting is not None:
            return self._of_counted_pods(record, record.starting)
        # The pods were last counted while a step was running, or by a release before 0.8.0.
        entries = [self.progress.of_step(index) for index in change.indexes]
        is_verified = all(entry and entry.verified for entry in entries)
        if is_verified and self.request.phase is Phase.SUCCEEDED:
            return Health.HEALTHY
        if record is None or record.untried:
            return self._unmeasured
        has_failed = record.trouble is not None or self._has_failed_for_pods
        is_outdated = not has_failed and (is_verified or not self.request.phase.terminal)
        is_short = record.ready < self._needed(record) and (has_failed or record.fault)
        return Health.FAILING if is_short and not is_outdated else self._unmeasured

    @property
    def _has_failed_for_pods(self) -> bool:
        """Whether the request has failed because of unhealthy pods or a timeout."""
        failure = self.progress.failure
        return failure is not None and failure.may_be(Cause.UNHEALTHY, Cause.TIMEOUT)

    def _of_counted_pods(self, record: WorkloadRecord, starting: int) -> Health:
        """Judge a workload by a poll after its last step."""
        needed = self._needed(record)
        if record.ready + starting < needed:
            return Health.FAILING
        if record.ready < needed:
            return self._of_starting_pods(record)
        return Health.UNKNOWN if record.untried or not record.desired else Health.HEALTHY

    def _of_starting_pods(self, record: WorkloadRecord) -> Health:
        """Judge a workload that lacks only pods that still have time to start.

        It is Progressing while the request runs. At the end, it is Failing if it is down or its
        faults have failed the request, Healthy if it has only grown, and otherwise Unknown.
        """
        if not self.request.phase.terminal:
            return Health.PROGRESSING
        is_down = not record.ready and not self.request.status.overwritten_steps
        if is_down or (record.fault and self._has_failed_for_pods):
            return Health.FAILING
        # An autoscaler often adds pods to a workload that has just been repaired.
        had = max(1, record.baseline.desired) if record.baseline else record.desired
        has_only_grown = record.ready >= had and self.request.phase is Phase.SUCCEEDED
        return Health.HEALTHY if has_only_grown and not record.untried else Health.UNKNOWN

    def _needed(self, record: WorkloadRecord) -> int:
        """Return how many pods a workload needs. A Service needs one, even if it selects none."""
        is_required = self.plan.has_rollback and bool(self.plan.safeguards.rollback_required)
        has_unready_pod = record.fault == NOT_READY
        desired = record.desired or int(record.fault is not None or record.trouble is not None)
        return needed_pods(desired, has_unready_pod=has_unready_pod, is_required=is_required)

    # --- URLs, metrics and tests ------------------------------------------------------------------

    def of_urls(self) -> Iterator[Health]:
        """Yield the health of each URL check."""
        urls = checked_urls(self.plan, self.progress)
        if len(urls) < len(self.plan.safeguards.url_checks):
            yield self._unmeasured
        yield from map(self._of_url, urls)

    def _of_url(self, url: CheckedUrl) -> Health:
        """Judge a URL by its latest round, if that has followed the change or the rollback."""
        if self.request.awaited_request:
            is_current = False
        elif self.progress.rollback and self.request.phase.terminal:
            is_current = url.is_after_rollback
        else:
            is_current = url.progress.was_requested_again or not self.progress.possibly_applied
        if not is_current:
            return self._unmeasured
        if not url.is_down:
            return self._unmeasured if url.progress.is_unchecked else Health.HEALTHY
        # Releases up to 0.7.0 did not store the error that would tell a wrong URL from an outage.
        is_undecidable = url.progress.baseline_error is None and not url.is_worse
        baseline = url.progress.baseline
        was_down = is_undecidable and baseline is not None and baseline.failures > 0
        return Health.UNKNOWN if url.seems_wrong or was_down else Health.FAILING

    def of_checks(self) -> Iterator[Health]:
        """Yield the health of each metric check and test, unless the change is no longer in place.

        They are not repeated after a rollback, so their results would be outdated.
        """
        if self._is_reversed:
            return
        measured = self.progress.checks
        if len(measured) < len(self.plan.safeguards.checks) and self.progress.possibly_applied:
            yield self._unmeasured
        for planned, check in zip(self.plan.safeguards.checks, measured, strict=False):
            is_passing = check.passed and not check.missing and not self.request.phase.terminal
            has_recovered = check.state == "Failed" and not check.missing
            if check.shows_harm(planned) or check.is_outside(planned):
                yield Health.FAILING
            elif check.state == "Passed" or is_passing or has_recovered:
                yield Health.HEALTHY
            else:
                yield self._unmeasured if check.state == "Running" else Health.UNKNOWN
        tests = (index for index, step in enumerate(self.plan.steps) if step.is_test)
        yield from map(self._of_test, tests)

    def _of_test(self, index: int) -> Health:
        """Judge the test step with this index."""
        entry, failure = self.progress.of_step(index), self.progress.failure
        if failure is not None and failure.step == index and failure.may_be(Cause.TEST_FAILED):
            return Health.FAILING
        return Health.HEALTHY if entry and entry.state == "Succeeded" else self._unmeasured

    @cached_property
    def _is_reversed(self) -> bool:
        """Whether the whole change was rolled back or overwritten."""
        return change_state_of(self.request) in (ChangeState.ROLLED_BACK, ChangeState.OVERWRITTEN)
