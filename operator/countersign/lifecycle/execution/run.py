"""What the steps of one attempt have done."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field
from typing import Literal

from countersign.api.approval_request import ApprovalRequest
from countersign.api.status import Attempt, StepResult
from countersign.cluster.interface import OUTPUT_LIMIT, Api
from countersign.errors import ApiError, RejectedError
from countersign.lifecycle.execution.status import STOPPED, Ending
from countersign.operations.model.outcome import Outcome, Progress, StepContext, Trace
from countersign.operations.model.plan import VALUE_LIMIT, Plan, PlanStep
from countersign.operations.objects.output import labelled
from countersign.text.untrusted import clip
from countersign.timing.stopping import Stop

REASONS = {
    "done": "Done",
    "degraded": "Degraded",
    "reverted": "Degraded",
    "superseded": "Superseded",
    "underway": "Timeout",
    "stopped": STOPPED,
}
"""Reasons of the condition ``Verified``, by how the verification ended."""


@dataclass(frozen=True)
class ExecutedStep:
    """A step that was executed. ``progress`` is None if it was not verified."""

    step: PlanStep
    outcome: Outcome
    progress: Progress | None

    @property
    def success(self) -> bool:
        return self.progress is None or self.progress.state in ("done", "unverified")

    @property
    def message(self) -> str:
        seen = self.progress.message if self.progress else ""
        unverified = "not verified" if self.is_unverified else ""
        return ", ".join(filter(None, (self.outcome.message, unverified, seen)))

    @property
    def is_unverified(self) -> bool:
        """Whether it has changed something, and the target cannot show the effect."""
        state = self.progress and self.progress.state
        return state == "unverified" and self.outcome.changed

    @property
    def output(self) -> str:
        return self.outcome.output or (self.progress.output if self.progress else "")


@dataclass
class Run:
    """One attempt: the plan, and the steps that were executed so far. ``stop`` ends it.

    ``api`` acts as the service account of the request.
    """

    request: ApprovalRequest
    api: Api
    plan: Plan
    context: StepContext
    stop: Stop
    executed: list[ExecutedStep] = field(default_factory=list)

    @property
    def changed(self) -> bool:
        """Whether this attempt or an earlier one has changed anything in the cluster."""
        return self.context.applied or any(each.outcome.changed for each in self.executed)

    @property
    def has_begun(self) -> bool:
        """Whether a change was made, or found: an earlier attempt may have made it."""
        return self.changed or any(each.step.changes for each in self.executed)

    @property
    def remaining(self) -> tuple[PlanStep, ...]:
        """The steps that were not executed. After an error, it came from the first of them."""
        return self.plan.steps[len(self.executed) :]

    async def was_begun(self) -> bool:
        """Whether an operator process was stopped after a change, before it wrote the status.

        A missing object may have been deleted by another client. It therefore counts only if all
        objects are gone.
        """
        if self.plan.is_sequence:
            return self.request.status.progress is not None
        changing = [step for step in self.plan.steps if step.changes]
        for step in changing:
            trace = await self._trace(step)
            if trace is not Trace.GONE:
                return trace is Trace.DONE
        return bool(changing)

    async def applied_steps(self) -> list[PlanStep] | None:
        """The remaining steps that were applied although there was an error; None if unknown."""
        applied: list[PlanStep] = []
        for step in self.remaining:
            if not step.changes:
                continue
            trace = await self._trace(step)
            if trace is None and not applied:
                return None
            if trace is not Trace.DONE:
                break  # Steps run in order, so the later ones have not run either.
            applied.append(step)
        return applied

    async def _trace(self, step: PlanStep) -> Trace | None:
        """What the target of a step shows; None if it cannot be read."""
        try:
            return await step.operation.trace(self.api, step.planned, self.context)
        except (ApiError, RejectedError):
            return None

    def ending(self, attempt: Attempt) -> Ending:
        """How an execution without an error ended.

        It is verified only if all its changes are. Otherwise it has no condition ``Verified``:
        with the status Unknown, the phase would be Executing.
        """
        failed = next((each for each in self.executed if not each.success), None)
        unverified = next((each for each in self.executed if each.is_unverified), None)
        progress, results = (failed or unverified or self.executed[-1]).progress, self._results()
        verified: bool | None = None
        reason = ""
        if progress is None:
            message = f"{self._done()}. Not verified."
        elif failed:
            start = "Applied" if self.changed else "Nothing to change"
            message = f"{start}, but {progress.message}.{_outcomes(results)}"
            verified, reason = False, REASONS[progress.state]
        else:
            done = self._done("applied, not verified" if unverified else "done")
            message = f"{'; '.join(filter(None, (done, progress.message)))}."
            if not unverified:
                verified, reason = True, REASONS["done"]
        return Ending(
            message,
            attempt,
            reason=reason,
            verified=verified,
            changed=self.changed,
            results=results,
            output=self._output,
        )

    def failure(
        self,
        reason: str,
        error: str,
        attempt: Attempt,
        *,
        advice: str = "",
        applied: Collection[PlanStep] = (),
    ) -> Ending:
        """How it ended if the first remaining step met an error.

        ``applied`` are those remaining steps that were applied although there was an error.
        """
        results = self._results(error, applied)
        return Ending(
            f"{error}{advice}{_outcomes(results)}",
            attempt,
            executed=False,
            reason=reason,
            changed=self.changed or bool(applied),
            results=results,
            output=self._output,
        )

    @property
    def _output(self) -> str:
        output = "\n".join(each.output for each in self.executed if each.output)
        return output[-OUTPUT_LIMIT:] or self.printed

    @property
    def printed(self) -> str:
        """What a command has printed, even if it has failed or has not ended."""
        return labelled(self.context.printed.stdout, self.context.printed.stderr)

    def _done(self, result: str = "done") -> str:
        text = f"{self.plan.summary}: {result if self.changed else 'nothing to change'}"
        if notes := "; ".join(
            each.outcome.message for each in self.executed if each.outcome.message
        ):
            text += f" ({notes})"
        if retries := len(self.request.status.attempts):
            text += f", succeeded after {retries} {'retry' if retries == 1 else 'retries'}"
        return text

    def _results(
        self, error: str = "", applied: Collection[PlanStep] = ()
    ) -> tuple[StepResult, ...]:
        """The result of each step; empty if the plan has only one."""
        if len(self.plan.steps) == 1:
            return ()
        results = [
            _result(
                each.step,
                "Succeeded" if each.success else "Failed",
                each.message,
                changed=each.outcome.changed,
            )
            for each in self.executed
        ]
        remaining = [
            _result(step, "NotRun", "", changed=step in applied) for step in self.remaining
        ]
        if error:
            first = self.remaining[0]
            remaining[0] = _result(first, "Failed", error, changed=first in applied)
        return (*results, *remaining)


def _result(
    step: PlanStep,
    outcome: Literal["Succeeded", "Failed", "NotRun"],
    message: str,
    *,
    changed: bool,
) -> StepResult:
    return StepResult(
        target=step.operation.one.short,
        outcome=outcome,
        message=clip(message, VALUE_LIMIT),
        changed=changed,
    )


def _outcomes(results: tuple[StepResult, ...]) -> str:
    """Which steps succeeded, failed and did not run; empty if there is only one."""
    words = {"Succeeded": "Done", "Failed": "Failed", "NotRun": "Not run"}
    return "".join(
        f" {words[outcome]}: {', '.join(names)}."
        for outcome in words
        if (names := [each.target for each in results if each.outcome == outcome])
    )
