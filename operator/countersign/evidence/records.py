"""Keeps the record of each workload in ``status.workloads`` current, and within its limits."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime

from countersign.api.workloads import MAX_READY_CHANGES, ReadyChange, WorkloadRecord
from countersign.evidence.baseline import Snapshot
from countersign.operations.model.plan import MAX_NAMES


def with_snapshot(record: WorkloadRecord | None, snapshot: Snapshot) -> WorkloadRecord:
    """Return the record with the present number of serving pods."""
    state = snapshot.state
    if record is None:
        return WorkloadRecord(**dict(state))
    changes = record.ready_changes
    if state.ready != record.ready:
        changes += (ReadyChange(at=snapshot.now, ready=state.ready),)
    return record.model_copy(update=dict(state) | {"ready_changes": changes})


def with_shortage(record: WorkloadRecord, now: datetime, *, is_short: bool) -> WorkloadRecord:
    """Return the record with the start of a shortage, or with one more that has ended."""
    if is_short or record.short_since is None:
        since = (record.short_since or now) if is_short else None
        return record.model_copy(update={"short_since": since})
    return record.model_copy(update={"short_since": None, "shortages": (record.shortages or 0) + 1})


def without_trouble(record: WorkloadRecord) -> WorkloadRecord:
    """Return the record of a workload whose present state does not count against the request."""
    return record.model_copy(update={"trouble": None, "short_since": None})


def bounded(records: Iterable[WorkloadRecord]) -> tuple[WorkloadRecord, ...]:
    """Return the records as the status can hold them. Changes are dropped from the middle."""
    kept = list(records)[:MAX_NAMES]
    while sum(len(record.ready_changes) for record in kept) > MAX_READY_CHANGES:
        index = max(range(len(kept)), key=lambda at: len(kept[at].ready_changes))
        changes = list(kept[index].ready_changes)
        del changes[(len(changes) - 1) // 2]
        kept[index] = kept[index].model_copy(update={"ready_changes": tuple(changes)})
    return tuple(kept)
