"""Counts for how long a workload has lacked pods, for the result. No verdict depends on it."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta

from countersign.api.duration import format_duration
from countersign.api.workloads import MissingPods, WorkloadRecord

_MEASURABLE = 5
"""Seconds. Polls cannot measure a shorter time."""


def with_missing_pods(record: WorkloadRecord, now: datetime, *, is_settled: bool) -> WorkloadRecord:
    """Return the record of a poll, with the time in which fewer pods have served than earlier.

    Until the steps are complete (``is_settled``), that takes a fault, because rollouts remove pods.
    """
    counts = [change.ready for change in record.ready_changes]
    most = max((record.baseline.ready if record.baseline else 0, *counts))
    missing = record.missing_pods or MissingPods(fewest_ready=record.ready)
    if record.ready >= min(most, record.desired):
        update: dict[str, object] = {"seconds": missing.seconds_until(now), "since": None}
    elif is_settled or record.fault or missing.since:
        fewest = min(missing.fewest_ready, record.ready)
        update = {"since": missing.since or now, "fewest_ready": fewest}
    else:
        return record
    missing = missing.model_copy(update=update)
    has_lacked_pods = missing.since is not None or missing.seconds > 0
    return record.model_copy(update={"missing_pods": missing if has_lacked_pods else None})


def missing_pods(records: Iterable[WorkloadRecord], now: datetime) -> str:
    """Report the longest time for which a workload has lacked pods; empty if none has."""
    times = (
        (missing.seconds_until(now), record.name, missing.fewest_ready)
        for record in records
        if (missing := record.missing_pods)
    )
    seconds, name, fewest = max(times, default=(0, "", 0))
    duration = format_duration(timedelta(seconds=seconds))
    text = f"Pods of {name} were unavailable for about {duration}, with as few as {fewest} ready."
    return text if seconds >= _MEASURABLE else ""
