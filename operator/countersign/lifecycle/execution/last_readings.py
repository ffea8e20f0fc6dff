"""Takes the readings that the outcome needs once the result is decided. They fail no request."""

from __future__ import annotations

from datetime import timedelta

from countersign.errors import ApiError
from countersign.evidence.baseline import (
    with_snapshot,
    with_starting_pods,
    without_trouble,
)
from countersign.evidence.changed_workloads import changed_workloads
from countersign.evidence.neighbors import lost_neighbors
from countersign.evidence.pod_state import STEADY
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.watch.controller_reports import read_reports
from countersign.lifecycle.execution.watch.loop import watch
from countersign.lifecycle.execution.watch.polls import INTERVAL, poll_once_more
from countersign.lifecycle.execution.watch.stages import ControllerWait, LastRounds
from countersign.lifecycle.execution.watch.url_samplers import outdated_urls
from countersign.operations.model.plan import MAX_NAMES
from countersign.schema.models import format_seconds
from countersign.text.untrusted import clip
from countersign.timing.stopping import Stop

_NAME_LIMIT = 253


async def await_controllers(execution: Execution, stop: Stop) -> None:
    """Read the reports of other controllers, and wait while one is still progressing.

    Raises ``TakenOverError``.
    """
    if not await read_reports(execution):
        return
    began = execution.clock.now()
    await watch(execution, ControllerWait(), stop=stop)
    # The rest of the outcome must be true at the end too. Git may have reverted the change.
    if execution.clock.now() - began > INTERVAL and not execution.journal.progress.rollback:
        await poll_once_more(execution, began, may_wait=False)


async def check_urls_at_the_end(execution: Execution) -> None:
    """Request the URLs whose latest round is outdated. Raises ``TakenOverError``."""
    journal, now = execution.journal, execution.clock.now()
    is_rollback = bool(journal.progress.rollback)
    stop = execution.stop.of_rollback if is_rollback else execution.stop
    if stop.is_set() or not outdated_urls(execution):
        return
    since = now if is_rollback else journal.progress.observed_since or now
    delay = max(check.initial_delay_seconds for check in journal.plan.safeguards.url_checks)
    if (until := since + timedelta(seconds=delay)) > now:
        waiting = f"waiting until {format_seconds(until)} to request the URLs again."
        await journal.checkpoint(
            f"Rolling back: {waiting}" if is_rollback else f"{waiting[0].upper()}{waiting[1:]}"
        )
        stop.only_watching.set()
    await watch(execution, LastRounds(since), stop=stop)


async def record_lost_neighbors(execution: Execution) -> None:
    """Record the other workloads that have lost all ready pods during a successful request."""
    journal = execution.journal
    if journal.progress.failure or not journal.progress.in_effect or execution.stop.is_set():
        return
    api = execution.cluster.acting_as(journal.request.service_account)
    try:
        lost = await lost_neighbors(api, journal.workloads)
    except ApiError:
        return  # The later check looks again.
    journal.update(outages=tuple(clip(name, _NAME_LIMIT) for name in lost[:MAX_NAMES]) or None)


def note_verified_workloads(execution: Execution) -> None:
    """Record the pods that the verifications have last seen, unless a later poll has counted them.

    A request that is not observed would otherwise end with counts from before its rollout ended.
    """
    journal = execution.journal
    if journal.progress.rollback or journal.progress.recovery:
        return
    records = {record.name: record for record in journal.workloads}
    changes = changed_workloads(journal.plan, journal.progress.in_effect)
    overwritten = set(journal.progress.overwritten)  # Those have changed since their verification.
    for workload in (c.workload for c in changes if overwritten.isdisjoint(c.indexes)):
        snapshot, record = (
            execution.verified_workloads.get(workload),
            records.get(workload.described),
        )
        is_recent = snapshot is not None and execution.clock.now() - snapshot.now < STEADY
        was_counted_since = record is not None and record.starting is not None
        if snapshot and is_recent and not was_counted_since:
            seen = without_trouble(with_snapshot(record, snapshot))
            records[workload.described] = with_starting_pods(seen)
    journal.note_workloads(records.values())
