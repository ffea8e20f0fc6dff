"""Waits for the workloads after a rollback, and records whether they have recovered."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field, replace
from datetime import timedelta

from countersign.api.progress import Recovery
from countersign.api.workloads import WorkloadRecord
from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.pods import Workload
from countersign.errors import ApiError, RejectedError, StaleError, is_transient
from countersign.evidence.baseline import Snapshot, stay_up_time
from countersign.evidence.changed_workloads import is_created_since
from countersign.evidence.diagnosis import readable_pods
from countersign.evidence.forced_rollback import blocking_pods, deletion_of
from countersign.evidence.history import with_snapshot
from countersign.evidence.recovery import (
    has_old_fault,
    is_no_worse,
    outdated_pods,
    pods_with_the_change,
    recovery_of,
)
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.rollback_order import recovering
from countersign.lifecycle.execution.step import Execution
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan import MAX_NAMES, PlanStep
from countersign.parsing.render import render
from countersign.text.untrusted import clip
from countersign.timing.stopping import StoppedError, unless_stopped

_FIRST_PAUSE, _LONGEST_PAUSE = 0.5, 5.0
_MESSAGE_LIMIT = 400


async def recover(execution: Execution) -> None:
    """Wait for all workloads concurrently. Raises ``TakenOverError``."""
    journal, stop = execution.journal, execution.stop.of_rollback
    waits = [_Wait(execution, workload) for workload in recovering(journal.plan, journal.progress)]
    if journal.request.verification.enabled:
        names = waits[0].workload.described if len(waits) == 1 else f"{len(waits)} workloads"
        journal.update(recovering_since=journal.progress.recovering_since or journal.clock.now())
        await journal.checkpoint(f"Rolling back: waiting for {names} to recover.")
        stop.only_watching.set()
        try:
            await unless_stopped(_until_all_end(waits), stop)
        except StoppedError:
            for wait in waits:
                wait.message = wait.message if wait.has_ended else f"it was {stop.reason}"
        finally:
            stop.only_watching.clear()
    journal.update(recovery=tuple(wait.result for wait in waits))


async def _until_all_end(waits: list[_Wait]) -> None:
    await asyncio.gather(*(wait.until_end() for wait in waits))


@dataclass
class _Wait:
    execution: Execution
    workload: Workload
    recovered: bool | None = None
    message: str = "verification is off"
    as_before: bool = False
    has_ended: bool = False
    deleted: list[str] = field(default_factory=list)

    @property
    def result(self) -> Recovery:
        return Recovery(
            workload=self.workload.described,
            recovered=self.recovered,
            as_before=(self.recovered is False and self.as_before) or None,
            message=None if self.recovered else clip(self.message, _MESSAGE_LIMIT),
            deleted_pods=tuple(self.deleted[:MAX_NAMES]) or None,
        )

    async def until_end(self) -> None:
        """If the rollback has changed nothing, there is nothing to wait for."""
        journal, clock = self.execution.journal, self.execution.clock
        has_changed = any(entry.changed for entry in journal.progress.rollback_entries)
        since = journal.progress.recovering_since or clock.now()
        end = since + (journal.request.verification.timeout if has_changed else timedelta())
        pause = _FIRST_PAUSE
        while (progress := await self._look()).state == "underway" and clock.now() < end:
            await asyncio.sleep(min(pause, (end - clock.now()).total_seconds()))
            pause = min(_LONGEST_PAUSE, pause * 1.5)
        is_unknown = progress.state == "unverified" or progress.inconclusive
        self.recovered = None if is_unknown else progress.state == "done"
        self.message, self.has_ended = progress.message, True

    async def _look(self) -> Progress:
        journal, (namespace, kind, name) = self.execution.journal, self.workload
        api = self.execution.cluster.acting_as(journal.request.service_account)
        try:
            live = await api.get(ObjectPath("apps/v1", f"{kind.lower()}s", namespace, name))
        except ApiError as error:
            unread = Progress("unverified", f"it could not be read: {error}", inconclusive=True)
            return replace(unread, state="underway") if is_transient(error) else unread
        own_pods, began = await readable_pods(api, kind, live), journal.rollback_began
        snapshot = Snapshot(self.workload, live, own_pods, self.execution.clock.now())
        baseline = self._note(snapshot).baseline
        stay_up = stay_up_time(baseline, journal.request.verification.timeout)
        progress, self.as_before = recovery_of(snapshot, began, stay_up), False
        if progress.state == "done":
            return (
                pods_with_the_change(kind, live, own_pods, journal.approved_at)
                or outdated_pods(journal.plan, journal.progress, own_pods)
                or progress
            )
        self.as_before = is_no_worse(snapshot, baseline, began)
        if has_old_fault(snapshot, baseline, began):
            state = snapshot.state
            fault = f" ({state.fault})" if state.fault else ""
            progress = Progress("degraded", f"{state.ready} of {state.desired} pods ready{fault}")
        stuck = blocking_pods(live, own_pods)
        if left := [pod for pod in stuck if not await self._delete(pod)]:
            advice = f"{progress.message}. If its pods stay as they are, delete them: "
            return replace(progress, message=advice + render(deletion_of(left)))
        return replace(progress, state="underway") if stuck else progress

    def _note(self, snapshot: Snapshot) -> WorkloadRecord:
        """Add a poll to the workload's record. No pod counts as running the change anymore."""
        journal, name = self.execution.journal, self.workload.described
        records = {record.name: record for record in journal.workloads}
        record = with_snapshot(records.get(name), snapshot)
        records[name] = record.model_copy(update={"trouble": None, "short_since": None})
        journal.note_workloads(records.values())
        return record

    async def _delete(self, pod: JsonObject) -> bool:
        """Delete a stuck pod if the request has created it, and its plan includes that."""
        journal = self.execution.journal
        approved = (
            index
            for index in journal.progress.possibly_applied
            if (step := journal.plan.steps[index]).deletes_stuck_pods
            and (step.workload or step.described) == self.workload.described
        )
        if (index := next(approved, None)) is None:
            return False
        if not is_created_since(pod, journal.approved_at):
            return False
        deletion = deletion_of([pod])
        deletion = deletion.on(deletion.all_targets[0])
        account = replace(journal.request.service_account, operation=deletion.type)
        api: Api = self.execution.cluster.acting_as(replace(account, undone_operation=None))
        try:
            draft = await deletion.plan(api)
            if draft.target.uid != pod["metadata"]["uid"]:
                return True
            context = journal.context(StepRef(index, is_rollback=True))
            outcome = await deletion.execute(api, PlanStep.of(deletion, draft).planned, context)
        except (ApiError, RejectedError, StaleError):
            return False
        self.deleted += [draft.target.name] if outcome.changed else []
        return True
