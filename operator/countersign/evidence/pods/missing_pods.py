"""Counts for how long a workload has lacked pods, for the result. No verdict depends on it."""

from datetime import datetime

from countersign.api.workloads import MissingPods, WorkloadRecord


def with_missing_pods(record: WorkloadRecord, now: datetime, *, is_settled: bool) -> WorkloadRecord:
    """Update a workload's record with the time in which it had fewer ready pods than before.

    Until the steps are complete (``is_settled``), that time counts only if a pod shows a fault,
    because a normal rollout also removes pods.
    """
    counts = [change.ready for change in record.ready_changes]
    most = max((record.baseline.ready_pods if record.baseline else 0, *counts))
    missing = record.missing_pods or MissingPods(fewest_ready=record.ready_pods)
    if record.ready_pods >= min(most, record.desired):
        update: dict[str, object] = {"seconds": missing.seconds_until(now), "since": None}
    elif is_settled or record.fault or missing.since:
        fewest = min(missing.fewest_ready, record.ready_pods)
        update = {"since": missing.since or now, "fewest_ready": fewest}
    else:
        return record
    missing = missing.model_copy(update=update)
    has_lacked_pods = missing.since is not None or missing.seconds > 0
    return record.model_copy(update={"missing_pods": missing if has_lacked_pods else None})
