"""Names the workload or URL that makes a request fail, while the evidence of it still exists."""

from collections.abc import Iterable, Sequence

from countersign.api.causes import Cause, Problem, Symptom
from countersign.api.progress import ExecutionProgress
from countersign.api.workloads import WorkloadRecord
from countersign.evidence.checks.urls import CheckedUrl, checked_urls
from countersign.operations.impact.affected_workloads import affected_by, workload_of
from countersign.operations.model.plan import Plan


def symptom_of(
    problem: Problem, plan: Plan, progress: ExecutionProgress, records: Sequence[WorkloadRecord]
) -> Symptom | None:
    """Return the workload or URL behind a problem, and its fault; None if the polls show none."""
    if problem.cause is Cause.URL_WORSE:
        worse = (url for url in checked_urls(plan, progress) if url.progress.result == "Worse")
        return next(map(symptom_of_url, worse), None)
    if problem.cause not in (Cause.UNHEALTHY, Cause.TIMEOUT):
        return None
    if problem.step is None:
        return symptom_of_pods(r for r in records if r.trouble or (r.fault and not r.ready))
    return _of_step(problem, plan, problem.step, records)


def _of_step(
    problem: Problem, plan: Plan, index: int, records: Sequence[WorkloadRecord]
) -> Symptom | None:
    """Return the failing workload or Service that explains a step's failure; None if none does."""
    # A step can fail for a reason of its own, such as a Job's error, while some pod has a fault.
    affected = {entry.name for entry in affected_by(plan, index)}
    step, is_harm = plan.steps[index], problem.cause is Cause.UNHEALTHY

    def is_involved(record: WorkloadRecord) -> bool:
        is_worse = record.short_since is not None or not step.runs_program
        return record.name in affected or (is_harm and is_worse)

    troubled = (record for record in records if record.trouble and is_involved(record))
    if symptom := symptom_of_pods(troubled):
        return symptom
    if is_harm and step.target.kind == "Service" and not step.is_deletion:
        return Symptom(workload=step.key)  # Its verification fails before the first poll.
    is_rollout = workload_of(step) is not None and not step.is_deletion
    if is_rollout and problem.cause is Cause.TIMEOUT:
        return symptom_of_pods(record for record in records if record.name == step.key)
    return None


def symptom_of_pods(records: Iterable[WorkloadRecord]) -> Symptom | None:
    """Return the symptom of the workload that is doing worst; None if there is no workload."""

    def gravity(record: WorkloadRecord) -> tuple[bool, bool, int]:
        lacking = record.desired - record.ready
        return record.short_since is not None, record.fault_of_new_pods is not None, lacking

    if (worst := max(records, key=gravity, default=None)) is None:
        return None
    return Symptom(
        workload=worst.name,
        fault=worst.fault_of_new_pods or worst.fault,
        in_new_pods=worst.fault_of_new_pods is not None or None,
    )


def symptom_of_url(url: CheckedUrl) -> Symptom:
    """Return a URL check and its latest error as the symptom of a failure."""
    return Symptom(url_check=url.name, fault=url.progress.error)
