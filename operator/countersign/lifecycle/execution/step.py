"""Takes one step, or its rollback, from wherever the record left it to its end."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from countersign.api.progress import Reversal, StepProgress
from countersign.api.status import Attempt
from countersign.cluster.interface import OUTPUT_LIMIT, Api, Printed
from countersign.errors import OUTCOME_UNKNOWN, ApiError, RejectedError, StaleError, is_transient
from countersign.evidence.verification import Verifier
from countersign.lifecycle.api_errors import explanation
from countersign.lifecycle.execution.journal import Journal, RetryStepError
from countersign.lifecycle.execution.run import REASONS, ExecutedStep, Run
from countersign.lifecycle.execution.status import STOPPED, retry_delay, unknown_advice
from countersign.lifecycle.execution.steps import StepRunner
from countersign.lifecycle.followups.hold import hold_until
from countersign.lifecycle.planning.reversal import own_fields, plan_reversal
from countersign.operations.bases.delete_operation import DeleteOperation
from countersign.operations.impact.data_loss import with_data_loss
from countersign.operations.model.operation import Operation
from countersign.operations.model.outcome import Outcome, Progress, StepContext, Trace
from countersign.operations.model.plan import MAX_STEPS, VALUE_LIMIT, PlanStep
from countersign.operations.model.risk import Risk
from countersign.operations.objects.output import labelled
from countersign.text.untrusted import clip, clip_before
from countersign.timing.clock import Clock

_TRACED = {Trace.DONE: True, Trace.NONE: False, Trace.GONE: None}


@dataclass
class SequenceStep:
    """A step of a plan, or its rollback. ``api`` acts as the executor service account."""

    run: Run
    journal: Journal
    runner: StepRunner
    clock: Clock
    api: Api
    index: int
    is_rollback: bool = False

    async def complete(self, *, only_apply: bool = False) -> str | None:
        """Returns the reason of its failure, or None. The caller saves the last state.

        With ``only_apply``, a second call verifies the step.
        Raises ``RetryStepError`` and ``TakenOverError``.
        """
        was_started = self._entry is not None
        step: PlanStep | None = None
        try:
            if self.run.stop.is_set():
                return await self._stopped() if was_started else STOPPED
            if (step := await self._start()) is None:
                self._note(state="Succeeded", changed=False, message="Nothing is left to restore")
                return None
            if was_started and not step.operation.repeatable:
                return self._unknown("the operator was stopped while it ran")
            outcome = await self._apply(step, was_started=was_started)
            return None if only_apply else await self._conclude(step, outcome)
        except StaleError as error:
            return await self._fail(step, "Stale", str(error))
        except (ApiError, RejectedError) as error:
            return await self._after_error(step, error)

    async def _start(self) -> PlanStep | None:
        """Record that the step starts, and return what it does."""
        step = self._step
        if step is None:
            if (step := await self._plan_rollback()) is None:
                return None
            reversal = Reversal(
                target=step.target, changes=step.changes, changes_digest=step.changes_digest
            )
            self._note(reversal=reversal)
        self._note()
        await self.journal.save(f"{self._title}: {step.summary}.")
        return step

    async def _plan_rollback(self) -> PlanStep | None:
        steps, undo = self.run.plan.steps, self._undo
        step, context = steps[self.index], self._stamp_at(self.index)
        own = own_fields(steps, self.index, left=self._not_restored())
        if (draft := await plan_reversal(self.api, undo, step, own, context)) is None:
            return None
        # Only a plan of critical risk can have announced that its rollback deletes claims.
        deletes = with_data_loss(undo, draft).deletes if step.target.uid else ()
        if deletes and step.risk is not Risk.CRITICAL:
            raise StaleError(f"It would now also delete {deletes[0]}.")
        return PlanStep.of(undo, draft)

    def _not_restored(self) -> list[int]:
        """The later steps that made a change, and whose rollback has not written anything."""
        progress = self.journal.progress
        restored = {each.step for each in progress.rollback if each.changed}
        changed = (each.step for each in progress.steps if each.changed)
        return [each for each in changed if each > self.index and each not in restored]

    async def _apply(self, step: PlanStep, *, was_started: bool) -> Outcome:
        context, entry = self._stamp, self._entry
        try:
            outcome = await self.runner.execute(self.run, self.api, step, context)
        finally:
            self._add_output(labelled(context.printed.stdout, context.printed.stderr))
        changed = outcome.changed or bool(entry and entry.changed)
        was_interrupted = was_started and entry is not None and entry.state == "Started"
        if was_interrupted and step.changes and isinstance(step.operation, DeleteOperation):
            # A deletion leaves no stamp. It is in effect, so it has to be observed and reported.
            changed = True
        self._note(state="Applied", changed=changed)
        return outcome

    async def _conclude(self, step: PlanStep, outcome: Outcome) -> str | None:
        """Verify a step that was applied. Returns the reason of its failure, or None."""
        progress = None
        # A command has nothing to verify, and must never be recorded as unfinished after it ran.
        if self.run.request.spec.verify.enabled and step.operation.repeatable:
            await self.journal.save(f"{self._title}: applied, and being verified.")
            progress = await self._verify(step, outcome)
        executed = ExecutedStep(step, outcome, progress)
        self._add_output(progress.output if progress else "")
        self._note(
            state="Succeeded" if executed.success else "Failed",
            verified=(progress is not None and progress.state == "done") or None,
            message=clip(executed.message, VALUE_LIMIT) or None,
        )
        return None if executed.success or progress is None else REASONS[progress.state]

    async def _verify(self, step: PlanStep, outcome: Outcome) -> Progress:
        run = self.run
        verifier = Verifier(self.api, run.plan, step, self._stamp, run.request.metadata)

        async def announce(seen: str, _: datetime) -> None:
            if seen:
                await self.journal.save(f"{self._title}: applied; {seen}.")

        return await self.runner.verify(run, verifier, outcome, announce)

    # --- Failures ---------------------------------------------------------------------------------

    async def _after_error(self, step: PlanStep | None, error: ApiError | RejectedError) -> str:
        request, now = self.run.request, self.clock.now()
        operation = step.operation if step else self._undo
        if not operation.repeatable and isinstance(error, ApiError) and error.code is None:
            return self._unknown(str(error))
        number = (self._entry.retries or 0 if self._entry else 0) + 1
        delay = retry_delay(error, number, request.spec.retry) if operation.repeatable else None
        if delay is not None:
            self._note(retries=number)
            await self.journal.save(f"{self._title}: {error}")
            text = clip(str(error), VALUE_LIMIT)
            attempt = Attempt(started_at=now, finished_at=now, error=text, transient=True)
            raise RetryStepError(attempt, delay, number)
        reason, message = explanation(request, operation, error)
        if is_transient(error) and operation.repeatable:
            reason = "RetriesExhausted"
            message = f"Gave up after {request.spec.retry.limit} retries: {error}"
        if reason == "CommandFailed":  # It has run.
            self._note(changed=True)
        return await self._fail(step, reason, message)

    async def _fail(self, step: PlanStep | None, reason: str, message: str) -> str:
        changed = await self._changed(step)
        if reason == OUTCOME_UNKNOWN:
            changed = changed or None
        self._note(state="Failed", changed=changed, message=clip(message, VALUE_LIMIT))
        return reason

    def _unknown(self, why: str) -> str:
        advice = unknown_advice(has_printed=bool(self.journal.progress.output))
        self._note(state="Failed", changed=None, message=clip_before(why, advice))
        return OUTCOME_UNKNOWN

    async def _stopped(self) -> str:
        """Record what an earlier attempt has done, and end what continues by itself."""
        step, run = self._step, self.run
        if step is None:
            return await self._fail(None, STOPPED, f"it was {run.stop.reason}")
        if not step.operation.repeatable:
            return self._unknown("the operator was stopped while it ran")
        verifier = Verifier(self.api, run.plan, step, self._stamp, run.request.metadata)
        return await self._fail(step, STOPPED, await verifier.stop(run.stop.reason))

    async def _changed(self, step: PlanStep | None) -> bool | None:
        """Whether the step has changed its target in spite of an error; None if unknown."""
        if self._entry is not None and self._entry.changed:
            return True
        if step is None or not step.changes:
            return False
        try:
            return _TRACED[await step.operation.trace(self.api, step.planned, self._stamp)]
        except (ApiError, RejectedError):
            return None

    # --- The record -------------------------------------------------------------------------------

    @property
    def _entry(self) -> StepProgress | None:
        progress = self.journal.progress
        return (progress.of_rollback if self.is_rollback else progress.of_step)(self.index)

    def _note(self, **fields: Any) -> None:
        new = StepProgress(step=self.index, state="Started", started_at=self.clock.now())
        entry = (self._entry or new).model_copy(update=fields)
        self.journal.note(entry, is_rollback=self.is_rollback)

    def _add_output(self, output: str) -> None:
        if output:
            whole = "\n".join(filter(None, (self.journal.progress.output, output)))
            self.journal.update(output=whole[-OUTPUT_LIMIT:])

    @property
    def _step(self) -> PlanStep | None:
        """What is executed; None for a rollback that has not been planned yet."""
        step = self.run.plan.steps[self.index]
        if not self.is_rollback:
            return step
        if self._entry is None or (reversal := self._entry.reversal) is None:
            return None
        return step.model_copy(
            update={"operation": self._undo, "all_changes": (), "undo": None, **dict(reversal)}
        )

    @property
    def _undo(self) -> Operation:
        step = self.run.plan.steps[self.index]
        return (step.undo or step.operation).in_namespace(self.run.request.metadata.namespace)

    @property
    def _stamp(self) -> StepContext:
        """The position counts up through the steps, and on through their rollback."""
        return self._stamp_at(2 * MAX_STEPS - self.index if self.is_rollback else self.index)

    def _stamp_at(self, position: int) -> StepContext:
        entry, now = self._entry, self.clock.now()
        return replace(
            self.run.context,
            position=position,
            hold_until=hold_until(self.run.request),
            applied=bool(entry and entry.changed),
            age=now - (entry.started_at if entry else now),
            printed=Printed(),
        )

    @property
    def _title(self) -> str:
        number, count = self.index + 1, len(self.run.plan.steps)
        if self.is_rollback:
            return f"Rolling back step {number} of {count}"
        return f"Step {number} of {count}"
