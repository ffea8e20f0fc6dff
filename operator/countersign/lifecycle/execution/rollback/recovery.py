"""Waits for the workloads after a rollback, and records whether they have recovered."""

import asyncio
from dataclasses import dataclass, field, replace
from datetime import timedelta

from countersign.api.progress import Recovery
from countersign.api.workloads import Baseline, WorkloadRecord
from countersign.cluster.pods import Pod
from countersign.errors import ApiError, RejectedError, is_transient
from countersign.evidence.pods.baseline import (
    Snapshot,
    stay_up_time,
    with_snapshot,
    without_trouble,
)
from countersign.evidence.pods.blocking_pods import blocking_pods, deletion_of
from countersign.evidence.pods.changed_workloads import changed_workloads, scales_down
from countersign.evidence.pods.pod_state import is_created_since
from countersign.evidence.pods.recovery import (
    has_old_fault,
    is_as_before,
    outdated_pods,
    pods_of_reversed_template,
    pods_with_the_change,
    ready_pods,
    recovery_of,
    service_recovery,
)
from countersign.evidence.pods.services import ServiceSnapshot
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.observation.health_watch import new_evidence
from countersign.lifecycle.execution.rollback_order import recovering
from countersign.lifecycle.execution.steps.stuck_pods import delete_stuck_pod
from countersign.lifecycle.execution.watch.loop import watch
from countersign.lifecycle.execution.watch.stages import Stage
from countersign.operations.impact.affected_workloads import existing_workloads, workload_of
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan_format import MAX_NAMES, VALUE_LIMIT
from countersign.parsing.render import render
from countersign.schema.object_key import ObjectKey
from countersign.text.untrusted import clip

_FIRST_PAUSE, _LONGEST_PAUSE = 0.5, 5.0
_MESSAGE_LIMIT = 400


async def recover(execution: Execution) -> None:
    """Wait for the workloads after a rollback, and record whether each has recovered.

    Raises ``TakenOverError``.
    """
    journal, stop = execution.journal, execution.stop.of_rollback
    waits = [_Wait(execution, workload) for workload in recovering(journal.plan, journal.progress)]
    if journal.request.verification.enabled:
        names = waits[0].workload if len(waits) == 1 else f"{len(waits)} workloads"
        journal.update(recovering_since=journal.progress.recovering_since or journal.clock.now())
        await journal.checkpoint(f"Rolling back: waiting for {names} to recover.")
        stop.only_watching.set()
        await watch(execution, Stage.OTHER, _until_all_end(waits), stop=stop)
        for wait in waits:
            wait.message = wait.message if wait.has_ended else f"it was {stop.reason}"
    journal.update(recovery=tuple(wait.result for wait in waits))


async def _until_all_end(waits: list[_Wait]) -> None:
    await asyncio.gather(*(wait.until_end() for wait in waits))


@dataclass
class _Wait:
    """The wait for one workload to recover, and what it has found so far."""

    execution: Execution
    workload: ObjectKey
    recovered: bool | None = None
    message: str = "verification is off"
    as_before: bool = False
    has_ended: bool = False
    command: str | None = None
    changed_pods: int = 0
    deleted: list[str] = field(default_factory=list)

    @property
    def result(self) -> Recovery:
        """The workload's entry for ``recovery`` in the journal."""
        return Recovery(
            workload=self.workload,
            recovered=self.recovered,
            as_before=(self.recovered is False and self.as_before) or None,
            message=None if self.recovered else clip(self.message, _MESSAGE_LIMIT),
            changed_pods=self.changed_pods or None,
            command=self.command if len(self.command or "") <= VALUE_LIMIT else None,
            deleted_pods=tuple(self.deleted[:MAX_NAMES]) or None,
        )

    async def until_end(self) -> None:
        """Poll the workload until it has recovered, cannot recover, or the timeout has passed.

        If the rollback has changed nothing, there is nothing to wait for, so one poll is enough.
        """
        journal, clock = self.execution.journal, self.execution.clock
        has_changed = any(entry.changed for entry in journal.progress.rollback_entries)
        has_changed = has_changed or bool(journal.progress.overwritten)
        since = journal.progress.recovering_since or clock.now()
        progress, pause = await self._poll(), _FIRST_PAUSE
        if self.deleted:  # The new pod needs time, even if an absent operator has used it all up.
            since = clock.now()
        end = since + (journal.request.verification.timeout if has_changed else timedelta())
        while progress.state == "underway" and clock.now() < end:
            await asyncio.sleep(min(pause, (end - clock.now()).total_seconds()))
            progress, pause = await self._poll(), min(_LONGEST_PAUSE, pause * 1.5)
        is_unknown = progress.state == "unverified" or progress.inconclusive
        self.recovered = None if is_unknown else progress.state == "done"
        self.message, self.has_ended = progress.message, True

    async def _poll(self) -> Progress:
        """Read the workload once, update its record, and return how far it has recovered."""
        journal = self.execution.journal
        entries = existing_workloads(journal.plan)[self.workload]
        evidence = new_evidence(self.execution.cluster, journal)
        try:
            snapshot = await evidence.snapshot(self.workload, entries, journal.clock.now())
        except ApiError as error:
            unread = Progress("unverified", f"it could not be read: {error}", inconclusive=True)
            return replace(unread, state="underway") if is_transient(error) else unread
        if snapshot is None:
            return Progress("unverified", "it is deleted")
        baseline = self._note(snapshot).baseline
        if isinstance(snapshot, ServiceSnapshot):
            progress = service_recovery(snapshot, baseline)
            self.as_before = progress.state == "degraded"
            return progress
        return await self._judge(
            snapshot, baseline, is_moved=all(e.how == "Eviction" for e in entries)
        )

    async def _judge(
        self, snapshot: Snapshot, baseline: Baseline | None, *, is_moved: bool
    ) -> Progress:
        """Return how far the workload has recovered, and delete the pods that block its rollout.

        ``is_moved`` means that its pods were only evicted, so none of them runs a change.
        """
        journal = self.execution.journal
        began = journal.approved_at if is_moved else journal.rollback_began
        stay_up = stay_up_time(baseline, journal.request.verification.timeout)
        wanted = baseline.desired if baseline and self._stays_scaled_down else snapshot.desired
        progress, self.as_before = recovery_of(snapshot, wanted, began, stay_up), False
        self.command, self.changed_pods = None, 0
        if progress.state == "done":
            return self._doubt(snapshot, baseline, is_moved=is_moved) or progress
        self.as_before = is_as_before(snapshot, baseline)
        if self.as_before and baseline and has_old_fault(snapshot, baseline, began):
            progress = Progress("degraded", ready_pods(snapshot))
        self._note_remaining_pods(snapshot)
        stuck = blocking_pods(snapshot.live or {}, snapshot.all_pods)
        if undeleted := [pod for pod in stuck if not await self._delete(pod)]:
            self.command = render(deletion_of(undeleted))
            return progress
        return replace(progress, state="underway") if stuck else progress

    def _note_remaining_pods(self, snapshot: Snapshot) -> None:
        """Count the pods that still have the change. They may be why others are not ready."""
        journal = self.execution.journal
        remaining = [
            *pods_of_reversed_template(
                change, snapshot, journal.approved_at, journal.rollback_began
            )
            for change in changed_workloads(journal.plan, journal.progress.rolled_back)
            if change.workload == self.workload
        ]
        self.changed_pods = len(remaining)
        # Those that serve can be all that keeps the workload up.
        if useless := [pod for pod in remaining if pod not in snapshot.serving]:
            self.command = render(deletion_of(useless))

    @property
    def _stays_scaled_down(self) -> bool:
        """Whether a step that has scaled this workload down is still in effect."""
        journal = self.execution.journal
        steps = (journal.plan.steps[index] for index in journal.progress.in_effect)
        return any(scales_down(step) and workload_of(step) == self.workload for step in steps)

    def _doubt(
        self, snapshot: Snapshot, baseline: Baseline | None, *, is_moved: bool
    ) -> Progress | None:
        """Return why a workload with enough ready pods has not recovered; None if it has."""
        journal, pods, changed = self.execution.journal, snapshot.all_pods, None
        if baseline and baseline.ready and not snapshot.desired:
            return Progress("unverified", ready_pods(snapshot))  # Someone has stopped it.
        if (live := snapshot.live) is not None and not is_moved:
            changed = pods_with_the_change(self.workload.kind, live, pods, journal.approved_at)
        return changed or outdated_pods(journal.plan, journal.progress, pods)

    def _note(self, snapshot: Snapshot) -> WorkloadRecord:
        """Add a poll to the workload's record. No pod counts as running the change anymore."""
        journal, name = self.execution.journal, self.workload
        records = {record.name: record for record in journal.workloads}
        records[name] = record = without_trouble(with_snapshot(records.get(name), snapshot))
        journal.note_workloads(records.values())
        return record

    async def _delete(self, pod: Pod) -> bool:
        """Delete a stuck pod if the request has created it, and if the plan includes that.

        Returns False if the pod is left for a user to delete.
        """
        journal = self.execution.journal
        steps = (journal.plan.steps[index] for index in journal.progress.possibly_applied)
        approved = {step.workload or step.key for step in steps if step.deletes_stuck_pods}
        if self.workload not in approved or not is_created_since(pod, journal.approved_at):
            return False
        try:
            if await delete_stuck_pod(self.execution.cluster, journal, pod):
                self.deleted.append(pod.name)
        except ApiError, RejectedError:
            return False
        return True
