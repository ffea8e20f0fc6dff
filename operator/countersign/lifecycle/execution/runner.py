"""Runs the steps in order, observes the result, and rolls back after a failure."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from countersign.api.progress import Failure
from countersign.cluster.interface import Cluster
from countersign.errors import OUTCOME_UNKNOWN
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.observation import Observation
from countersign.lifecycle.execution.result import outcome_message, still_to_roll_back
from countersign.lifecycle.execution.run import Run
from countersign.lifecycle.execution.status import STOPPED
from countersign.lifecycle.execution.step import SequenceStep
from countersign.lifecycle.execution.steps import StepRunner
from countersign.network.prometheus import Prometheus
from countersign.operations.model.plan import VALUE_LIMIT, Plan
from countersign.text.untrusted import clip
from countersign.timing.clock import Clock

_NO_ROLLBACK = (STOPPED, OUTCOME_UNKNOWN)
"""A user who cancels wants nothing more to happen. A command of unknown outcome may still run."""


@dataclass(frozen=True)
class SequenceRunner:
    """Executes plans of format 3. It has no state of its own: everything is in the journal."""

    cluster: Cluster
    steps: StepRunner
    clock: Clock
    revert_watch: float
    prometheus: Prometheus | None

    async def run(self, run: Run, journal: Journal) -> None:
        """Continue until the request has an outcome, which the journal then has saved.

        Raises ``RetryStepError`` and ``TakenOverError``.
        """
        if journal.progress.failure is None:
            observation = Observation(
                run, journal, self.clock, run.api, self.revert_watch, self.prometheus
            )
            failure = await self._forward(run, journal) or await observation.complete()
            if failure is not None and not run.plan.safeguards.rollback:
                failure = failure.model_copy(update={"roll_back": False})
            journal.update(failure=failure)
        if journal.progress.failure is not None and journal.progress.failure.roll_back:
            await self._back(run, journal)
        await journal.save(outcome_message(run.request, run.plan, journal.progress))

    async def _forward(self, run: Run, journal: Journal) -> Failure | None:
        for index, only_apply in _turns(run.plan):
            entry = journal.progress.of_step(index)
            if entry and (entry.has_ended or (only_apply and entry.state == "Applied")):
                continue
            if reason := await self._step(run, journal, index).complete(only_apply=only_apply):
                entry = journal.progress.of_step(index)
                message = (entry.message if entry else None) or f"it was {run.stop.reason}"
                return Failure(
                    reason=reason,
                    message=clip(message, VALUE_LIMIT),
                    step=index,
                    roll_back=reason not in _NO_ROLLBACK,
                )
        return None

    async def _back(self, run: Run, journal: Journal) -> None:
        """Roll back each step that can be. One that fails does not keep the others from it."""
        for index in still_to_roll_back(run.plan, journal.progress):
            if await self._step(run, journal, index, is_rollback=True).complete() == STOPPED:
                return

    def _step(
        self, run: Run, journal: Journal, index: int, *, is_rollback: bool = False
    ) -> SequenceStep:
        account = run.request.account_for(run.plan.steps[index], is_rollback=is_rollback)
        api = self.cluster.acting_as(account)
        return SequenceStep(run, journal, self.steps, self.clock, api, index, is_rollback)


def _turns(plan: Plan) -> Iterator[tuple[int, bool]]:
    """The index of each step, and whether it is only applied and gets a second turn later."""
    for index, step in enumerate(plan.steps):
        yield index, step.verified_after is not None
        yield from ((each, False) for each in plan.awaiting(index))
