"""Applies, verifies or aborts one step or its rollback, and records the result in the journal."""

import asyncio
from collections.abc import Coroutine
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Any

import structlog

from countersign.api.causes import Problem
from countersign.api.command_output import CommandOutput
from countersign.api.conditions import STOPPED
from countersign.api.progress import Reversal
from countersign.cluster.interface import Printed
from countersign.errors import (
    OUTCOME_UNKNOWN,
    ApiError,
    CountersignError,
    RejectedError,
    StaleError,
)
from countersign.evidence.changes.effect import Effect
from countersign.evidence.changes.step_position import StepPosition, position_of
from countersign.evidence.judging.diagnosis.failed_job import (
    has_succeeded,
    may_be_running,
    with_failed_job,
)
from countersign.evidence.judging.reader import Evidence
from countersign.evidence.judging.verification import Verifier
from countersign.evidence.pods.baseline import without_starting_pods
from countersign.evidence.pods.changed_workloads import has_outgrown, with_arrivals
from countersign.lifecycle.execution import messages
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import GoneError
from countersign.lifecycle.execution.observation.other_writers import (
    note_other_writers,
    record_failed_verification,
)
from countersign.lifecycle.execution.steps.crash_recovery import CrashRecovery
from countersign.lifecycle.execution.steps.hooks import check_hook_has_stopped
from countersign.lifecycle.execution.steps.old_values import save_old_values
from countersign.lifecycle.execution.steps.running_step import RunningStep
from countersign.lifecycle.execution.steps.step_failures import StepFailures
from countersign.lifecycle.execution.steps.verification_progress import verify_and_report
from countersign.lifecycle.planning.rollback.reversal import (
    OverwrittenError,
    plan_restart,
    plan_rollback,
)
from countersign.operations.bases import pod_test
from countersign.operations.bases.stamp import path_of
from countersign.operations.impact.affected_workloads import affected_by
from countersign.operations.model.outcome import Outcome, Progress
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.objects.output import labelled
from countersign.text.untrusted import clip
from countersign.timing.stopping import StoppedError, unless_stopped

log = structlog.get_logger()
_MAYBE_REVERTED = "was written during an interruption, which may have reverted this change"
_INTERRUPTED = "the operator was stopped while it ran"


class SuspendedError(CountersignError):
    """Ends the attempt because a policy, such as an emergency stop, holds back the next step."""

    def __init__(self, step: int, reason: str) -> None:
        self.step, self.reason = step, reason


class StepRunner:
    """Runs a step or its rollback as the executor service account.

    Its methods raise ``RetryError`` and ``TakenOverError``. Errors of the API server and
    rejections become the step's failure, except for those that ``apply`` lists.
    """

    def __init__(self, execution: Execution, ref: StepRef) -> None:
        self._execution, self._ref = execution, ref
        self._journal = execution.journal
        self._stop = execution.stop.of_rollback if ref.is_rollback else execution.stop
        self._crash_recovery = CrashRecovery(execution.cluster, execution.journal)
        self._step = RunningStep(execution, ref)
        self._failures = StepFailures(self._step, self._crash_recovery)

    async def apply(self) -> None:
        """Check the policies, record the start of the step, and make its change.

        Raises ``SuspendedError``. Before the request's first change, it also raises
        ``HeldBackError`` and ``StaleError``.
        """
        entry = self._step.entry
        if entry is not None and not self._step.operation.repeatable:
            return self._failures.fail_with_unknown_outcome(_INTERRUPTED)
        async with self._failures.recording_errors(), self._execution.slots:
            if not (self._stop.is_set() or self._ref.is_rollback):
                await self._check_policies()
            if self._stop.is_set():
                return None
            planned = None if self._ref.is_rollback else self._step.planned
            if planned and await self._crash_recovery.may_be_reverted(self._ref, planned):
                raise RejectedError(OUTCOME_UNKNOWN, f"{planned.described} {_MAYBE_REVERTED}")
            has_new_baselines = await self._check_plan_and_record_baselines()
            await check_hook_has_stopped(self._step)
            if self._stop.is_set():
                return None
            if (step := await self._start()) is None:
                return self._step.note(
                    state="Succeeded", changed=False, message=messages.NOTHING_LEFT
                )
            outcome = await self._execute(step)
            was_in_place = outcome.earlier or not outcome.changed
            if has_new_baselines and step.changes and was_in_place:
                self._journal.note_workloads(())  # They may show the effect of an earlier attempt.
            was_interrupted = entry is not None and entry.changed is None
            if was_interrupted and step.changes and step.is_deletion:
                self._step.note(changed=True)  # A deletion leaves no stamp, but it is in effect.
            if not self._step.needs_verification:
                await self._conclude(outcome, None)
        return None

    async def verify(self) -> None:
        """Wait until the change has taken effect, and record the result.

        If an earlier attempt made the change, the operation runs again, and only finds its stamp.
        """
        step, journal = self._step.planned, self._journal
        async with self._failures.recording_errors():
            if (outcome := self._execution.outcomes.get(self._ref)) is None:
                async with self._execution.slots:
                    if self._stop.is_set():
                        return
                    outcome = await self._execute(step)
            progress = None
            if self._step.needs_verification:
                now, entry = journal.clock.now(), self._step.entry
                since = (entry.verifying_since if entry else None) or now
                self._step.note(verifying_since=since)
                await journal.checkpoint(messages.verifying_message(journal.plan, self._ref, ""))
                verifier = replace(
                    self._verifier(step),
                    elapsed=(now - since).total_seconds(),
                    updated_pods=entry.updated_pods if entry else None,
                    on_advance=lambda count: self._step.note(
                        updated_pods=count, verifying_since=journal.clock.now()
                    ),
                )
                ending = await verify_and_report(
                    verifier, outcome, self._execution, self._ref, self._stop
                )
                if isinstance(ending, Problem):
                    self._failures_of_blamed_step().record_harm_of_rollout(ending)
                    return
                progress = ending
                await self._note_findings(verifier, progress)
                if self._is_replaced and not self._stop.is_set():
                    return  # It is verified again when the later request has ended.
            await self._conclude(outcome, progress)

    def _failures_of_blamed_step(self) -> StepFailures:
        """The rollouts of a file run together, so a URL can blame another step than this one."""
        blamed = (StepRef(entry.step) for entry in self._journal.progress.steps if entry.reached)
        step = RunningStep(self._execution, next(blamed, self._ref))
        return StepFailures(step, self._crash_recovery)

    @property
    def _is_replaced(self) -> bool:
        """Whether a later request that is still running has replaced values of this step."""
        return not self._ref.is_rollback and self._ref.index in self._journal.progress.awaited_steps

    async def _note_findings(self, verifier: Verifier, progress: Progress) -> None:
        """Record what a step's verification has seen of its workloads and of other writers."""
        if self._ref.is_rollback:
            return
        execution, index = self._execution, self._ref.index
        for entry in affected_by(self._journal.plan, index):  # Earlier counts are outdated now.
            execution.verified_workloads.pop(entry.name, None)
            self._journal.note_workloads(
                without_starting_pods(record) if record.name == entry.name else record
                for record in self._journal.workloads
            )
        if progress.state == "done":
            execution.verified_workloads |= verifier.snapshots
        is_deleted = progress.state == "deleted"
        effect, live = (Effect("gone"), None) if is_deleted else (verifier.effect, verifier.live)
        await note_other_writers(
            self._journal, execution.later_requests, {index: effect}, {index: live}
        )

    async def abort(self) -> None:
        """End the step of a canceled request: stop its Job, if any, and record what was done."""
        entry, stopped = self._step.entry, f"it was {self._stop.reason}"
        if self._ref in self._execution.outcomes:
            return await self.verify()  # It ends immediately, with the state of the target.
        if entry is not None and not self._step.operation.repeatable:
            return self._failures.fail_with_unknown_outcome(_INTERRUPTED)
        if (
            self._journal.may_have_started(self._ref)
            and (step := self._step.planned_if_known) is not None
        ):
            stopped = (await self._verifier(step).stop(self._stop.reason)).message
        self._execution.error = RejectedError(STOPPED, stopped)
        return await self._failures.fail(STOPPED, stopped)

    async def remove_test(self) -> None:
        """Store the result of a test, and then delete its pod. If that fails, the pod stays."""
        journal, step = self._journal, self._step.planned
        with suppress(GoneError):
            await journal.checkpoint(
                messages.verifying_message(journal.plan, self._ref, "deleting its pod")
            )
        try:
            path = await path_of(self._step.api, step.target)
            await pod_test.remove(self._step.api, path, journal.context(self._ref))
        except ApiError as error:
            log.warning("failed to delete the pod of a test", error=str(error))
        else:
            self._step.note(removed=True)

    # --- Applying -----------------------------------------------------------------------------

    async def _check_policies(self) -> None:
        """Raise an error if a policy forbids the step. A running request is only suspended."""
        approval, journal = self._execution.approval, self._journal
        if self._step.can_return_to_pending:
            await approval.check_policies(journal.request, self._crash_recovery.has_begun)
            return
        reason = await approval.suspension(journal.request, self._stop)
        if reason is not None and not await self._crash_recovery.is_under_way(self._ref.index):
            raise SuspendedError(self._ref.index, reason)

    async def _check_plan_and_record_baselines(self) -> bool:
        """Raise ``StaleError`` for an outdated plan, and return whether baselines were recorded."""
        journal, step = self._journal, self._step
        # The check repeats the dry runs of all steps, so it is left to the step that writes first.
        is_first = step.can_return_to_pending and not self._ref.is_rollback
        is_start = self._ref.index == 0
        if not (is_first and (is_start if journal.writes_ahead else step.planned.changes)):
            return await self._record_baselines()
        check = self._execution.approval.check_plan(
            journal.request, journal.plan, self._crash_recovery.may_have_begun
        )
        # Both only read, so the first write need not wait for one after the other.
        results = await asyncio.gather(check, self._record_baselines(), return_exceptions=True)
        for result in results:
            if isinstance(result, BaseException):
                raise result
        return bool(results[1])

    async def _record_baselines(self) -> bool:
        """Record the pod counts of the workloads before the first step, and return whether it did.

        A rollback is decided by comparing with those counts. So if the plan has one and a read
        fails, this raises the transient error, and the attempt is retried while nothing has changed
        yet.
        """
        journal = self._journal
        is_judged = journal.request.verification.enabled or journal.plan.has_rollback
        if not is_judged or not all(entry.has_done_nothing for entry in journal.progress.steps):
            return False
        evidence = Evidence(self._execution.cluster.acting_as(journal.request.service_account))
        evicted = await evidence.workloads_to_evict(journal.plan)
        if has_outgrown(journal.plan, evicted):
            raise StaleError("The node now has more workloads than can be observed.")
        journal.plan = with_arrivals(journal.plan, evicted)
        timeout = max(map(journal.request.verification.timeout_of, journal.plan.steps))
        await evidence.add_baselines(journal.plan, journal.clock.now(), timeout)
        if journal.plan.has_rollback and (error := evidence.transient_error):
            raise error
        journal.update(pod_specs=evidence.pod_specs)
        journal.note_workloads(evidence.records.values())
        return True

    async def _start(self) -> PlanStep | None:
        """Record the step's start, and return what to run; None if a rollback has no work left.

        A rollback is planned here, from the target as it is now.
        """
        journal = self._journal
        if (step := self._step.planned_if_known) is None:
            step = await self._plan_rollback()
            if step is None:
                return None
            reversal = Reversal(
                target=step.target, changes=step.changes, changes_digest=step.changes_digest
            )
            self._step.note(reversal=reversal)
        self._step.note(changed=None)
        await journal.record_start(step, messages.starting_message(journal.plan, self._ref, step))
        return step

    async def _plan_rollback(self) -> PlanStep | None:
        """Plan the step's reverse, or the restart after it; None if nothing is left to do."""
        journal, index = self._journal, self._ref.index
        if self._ref.is_restart:
            return await plan_restart(self._step.api, self._step.operation)
        context, left = journal.context(StepRef(index)), journal.progress.not_restored(index)
        try:
            return await plan_rollback(
                self._step.api, self._step.operation, journal.plan, index, left, context
            )
        except OverwrittenError:
            journal.note(StepRef(index), overwritten=True)
            raise

    async def _execute(self, step: PlanStep) -> Outcome:
        """Run the operation, and record its outcome. A stamped change is not repeated."""
        if self._stop.is_set():
            raise RejectedError(STOPPED, f"it was {self._stop.reason}")
        save = partial(save_old_values, self._step)
        context = replace(self._journal.context(self._ref), save_old_values=save)
        output = ""
        execution = step.operation.execute(self._step.api, step.planned, context)
        try:
            outcome = await (execution if step.operation.repeatable else self._limited(execution))
            output = outcome.output
        finally:
            printed = context.printed
            self._journal.add_output(output or labelled(printed.stdout, printed.stderr))
            if step.operation.argv:
                has_run = printed != Printed()
                self._journal.update(command=CommandOutput.of(printed) if has_run else None)
        self._execution.outcomes[self._ref] = outcome
        if not self._ref.is_rollback:
            self._journal.note_target(self._ref.index, outcome)
        self._step.note(state="Applied", changed=outcome.changed or context.applied)
        return outcome

    async def _limited(self, command: Coroutine[Any, Any, Outcome]) -> Outcome:
        """Run a command in a container, and give up at the timeout or at a cancellation."""
        seconds = self._journal.request.spec.verify.timeout.total_seconds()
        try:
            async with asyncio.timeout(seconds):
                return await unless_stopped(command, self._stop)
        except TimeoutError as error:
            message = f"it did not finish within {seconds:g} s (spec.verify.timeout)"
            raise ApiError(message) from error
        except StoppedError as error:
            raise ApiError(f"it was {self._stop.reason}") from error

    async def _conclude(self, outcome: Outcome, progress: Progress | None) -> None:
        """Record whether an applied step has succeeded, given the result of any verification."""
        index = self._ref.index
        if self._ref.is_restart and self._journal.plan.steps[index].operation.is_restart:
            # Repeating a restart is its rollback.
            self._journal.note(StepRef(index, is_rollback=True), state="Succeeded", changed=True)
        progress = progress or Progress("unverified", "")
        self._journal.add_output(progress.output)
        has_ended = progress.state in ("done", "degraded", "deleted") and not progress.continues
        is_job = self._step.planned.runs_program and not self._step.planned.is_test
        if has_ended and is_job and not self._ref.is_rollback:
            self._step.note(job_ended=True)
        if progress.state in ("done", "unverified"):
            message = clip(
                "; ".join(filter(None, (outcome.message, progress.message))), VALUE_LIMIT
            )
            verified = progress.state == "done" or None
            self._step.note(state="Succeeded", verified=verified, message=message or None)
            return
        problem = record_failed_verification(self._journal, self._ref, progress)
        if progress.job_failed and outcome.live is not None:
            problem = await with_failed_job(self._step.api, problem, outcome.live)
        elif progress.state == "underway" and self._step.planned.starts_job and outcome.live:
            # A rollback would interrupt a migration, or start old pods beside it.
            is_only_late = await may_be_running(self._step.api, outcome.live)
            problem = replace(problem, is_harmless=is_only_late)
        await self._note_finished_jobs()
        self._failures.record(problem)

    async def _note_finished_jobs(self) -> None:
        """Record the Jobs of the same file that have succeeded before their turn to be verified.

        A rollback would otherwise delete a finished migration, and report it as interrupted.
        """
        journal = self._journal
        waiting = [entry.step for entry in journal.progress.steps if entry.state == "Applied"]
        for index in waiting if not self._ref.is_rollback else ():
            step = journal.plan.steps[index]
            if index != self._ref.index and await has_succeeded(self._step.api, step):
                journal.note(StepRef(index), state="Succeeded", verified=True, job_ended=True)

    def _verifier(self, step: PlanStep) -> Verifier:
        """Create the object that waits for this step to take effect."""
        journal = self._journal
        context = journal.context(self._ref)
        position = StepPosition()
        if not self._ref.is_rollback:
            position = position_of(
                journal.plan, journal.progress, journal.workloads, self._ref.index
            )
        return Verifier(self._step.api, journal.plan, step, context, journal.clock, position)
