"""Decides whether the error of a step is retried, and otherwise records the step's failure."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import timedelta

from countersign.api.approval_request_spec import DEFAULT_TIMEOUT, Retry
from countersign.api.causes import Cause, Problem, cause_of_error
from countersign.api.conditions import STOPPED
from countersign.errors import (
    OUTCOME_UNKNOWN,
    ApiError,
    CountersignError,
    RejectedError,
    StaleError,
    is_transient,
)
from countersign.evidence.judging.diagnosis.next_step import continuation
from countersign.lifecycle.api_errors import explanation
from countersign.lifecycle.execution import messages
from countersign.lifecycle.execution.observation.other_writers import read_if_replaced
from countersign.lifecycle.execution.status import retry_delay
from countersign.lifecycle.execution.steps.crash_recovery import CrashRecovery
from countersign.lifecycle.execution.steps.running_step import RunningStep
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.schema.notices import CHECK_TARGET, Notice
from countersign.text.untrusted import clip_words

_ROLLBACK_RETRY = Retry(delay=timedelta(seconds=10))


class RetryError(CountersignError):
    """Raised after a transient ``error``, to end the attempt and retry after ``delay``.

    ``title`` is for the timeline, as in ``Retry 1/2``. ``has_started`` is whether a step has begun.
    """

    def __init__(
        self, error: Exception, delay: timedelta, title: str, *, has_started: bool
    ) -> None:
        self.error, self.delay, self.title, self.has_started = error, delay, title, has_started


class StepFailures:
    """Records in the journal why one step, or its rollback, has failed."""

    def __init__(self, step: RunningStep, crash_recovery: CrashRecovery) -> None:
        self._step, self._crash_recovery = step, crash_recovery
        self._execution, self._journal, self._ref = step.execution, step.journal, step.ref

    @asynccontextmanager
    async def recording_errors(self) -> AsyncIterator[None]:
        """Turn the API errors and rejections of a ``with`` block into a retry or a failure.

        ``StaleError`` passes through while the request can still be planned again.
        """
        try:
            yield
        except StaleError as error:
            if self._step.can_return_to_pending and not await self._crash_recovery.may_have_begun():
                raise
            self._execution.error = error
            # It makes no difference whether a later request sets a field before the step or after.
            replaced = not self._ref.is_rollback and await read_if_replaced(
                self._execution, self._ref.index
            )
            await self.fail("Stale", str(error), is_harmless=bool(replaced))
        except (ApiError, RejectedError) as error:
            self._execution.error = error
            await self._after_error(error)

    async def _after_error(self, error: ApiError | RejectedError) -> None:
        """Raise ``RetryError`` if a retry is left and can help. Otherwise, record a failure."""
        journal, entry, request = (self._journal, self._step.entry, self._journal.request)
        may_repeat = entry is None or self._step.operation.repeatable
        # Without a response, a command may or may not have run, and it must never run twice.
        if not may_repeat and isinstance(error, ApiError) and error.code is None:
            return self.fail_with_unknown_outcome(str(error))
        retries = (entry.retries if entry else None) or 0
        number = (retries if self._ref.is_rollback else len(request.status.attempts)) + 1
        title = f"Retry {number}/{request.spec.retry.limit}"
        delay = retry_delay(error, number, request.spec.retry)
        if self._ref.is_rollback:
            title, delay = f"Retry {number}", self._rollback_delay(error)
        if may_repeat and delay is not None:
            if has_started := entry is not None or self._ref.is_rollback:
                self._step.note(retries=retries + 1)
                await journal.checkpoint(messages.error_message(journal.plan, self._ref, error))
            raise RetryError(error, delay, title, has_started=has_started)
        reason, message = explanation(request, self._step.operation, error)
        if may_repeat and is_transient(error):
            reason = "RetriesExhausted"
            message = f"Gave up after {number - 1} retries: {error}"
        if reason == messages.COMMAND_FAILED:  # It has run.
            self._step.note(changed=True)
        return await self.fail(reason, message)

    def _rollback_delay(self, error: Exception) -> timedelta | None:
        """Return the time until the next attempt of a rollback; None if there is none.

        ``spec.retry`` does not apply, because a requester must not be able to weaken a rollback.
        """
        entry, now = self._step.entry, self._journal.clock.now()
        period = max(self._journal.request.verification.timeout, DEFAULT_TIMEOUT)
        is_over = entry is not None and entry.retries and now >= entry.started_at + period
        return None if is_over else retry_delay(error, 1, _ROLLBACK_RETRY)

    async def fail(self, reason: str, message: str, *, is_harmless: bool = False) -> None:
        """Record that the step has failed, and whether it has changed its target nevertheless."""
        if self._ref.is_rollback or self._journal.may_have_started(self._ref):
            changed = await self._crash_recovery.has_changed(self._ref, self._step.planned_if_known)
            self._step.note(changed=changed or (None if reason == OUTCOME_UNKNOWN else changed))
            if not self._ref.is_rollback and (changed or not self._step.planned.changes):
                await self._crash_recovery.record_steps_after(self._ref.index)
        cause = cause_of_error(reason)
        problem = Problem(cause, message, error_reason=reason, is_harmless=is_harmless)
        if self._step.operation.is_test and reason != STOPPED:  # The error is only about its pod.
            problem = Problem(Cause.UNTESTED, message)
        self.record(problem)

    def fail_with_unknown_outcome(self, why: str) -> None:
        """Fail a command that may have run, or may still be running."""
        advice = "Check the target, and create a new request if it is still needed."
        if self._journal.progress.output:
            advice = "Check its output so far and the pod before you propose it again."
        self._execution.error = RejectedError(OUTCOME_UNKNOWN, why)
        self._step.note(changed=None)
        notices = (Notice.of(CHECK_TARGET, advice),)
        self.record(Problem(Cause.COMMAND_UNKNOWN, why, advice=notices))

    def record_harm_of_rollout(self, problem: Problem) -> None:
        """Fail a step whose first new pods have made a URL worse."""
        self._step.note(verified=False)
        advice = continuation(self._journal.plan, self._step.planned)
        self.record(replace(problem, advice=tuple(advice)))

    def record(self, problem: Problem) -> None:
        """Mark the step as failed in the journal. Unless it is a rollback, the request fails."""
        message, entry = clip_words(problem.message, VALUE_LIMIT), self._step.entry
        was_prevented = problem.cause is Cause.STOPPED and not self._ref.is_rollback
        # A step that was canceled before it did anything has not run, so it has not failed either.
        if entry is not None and not (was_prevented and entry.has_done_nothing):
            self._step.note(state="Failed", message=message)
        if not self._ref.is_rollback:
            self._journal.fail(replace(problem, message=message, step=self._ref.index))
