"""A step of a running request, or its rollback, together with its entry in the journal."""

from dataclasses import dataclass
from typing import Any

from countersign.api.phase import Phase
from countersign.api.progress import StepProgress
from countersign.cluster.interface import Api
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.rollback_order import is_verified
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan_step import PlanStep


@dataclass(frozen=True)
class RunningStep:
    """Looks up what the plan and the journal say about the step that ``ref`` names."""

    execution: Execution
    ref: StepRef

    @property
    def journal(self) -> Journal:
        return self.execution.journal

    @property
    def entry(self) -> StepProgress | None:
        """The step's entry in the journal; None if the step has not started."""
        return self.journal.entry(self.ref)

    def note(self, **fields: Any) -> None:
        """Set fields in the step's entry in the journal."""
        self.journal.note(self.ref, **fields)

    @property
    def can_return_to_pending(self) -> bool:
        """Whether the request has changed nothing yet, so that it can be planned again."""
        journal = self.journal
        may_have_written = journal.has_begun or (journal.writes_ahead and journal.interrupted)
        return journal.request.phase is Phase.APPROVED and not may_have_written

    @property
    def needs_verification(self) -> bool:
        """Whether to wait for the step's effect: never for ``exec``, and always for a test."""
        journal = self.journal
        if self.ref.is_rollback and not is_verified(journal.plan, journal.progress, self.ref):
            return False
        is_enabled = journal.request.verification.enabled or self.operation.is_test
        return is_enabled and self.operation.repeatable

    @property
    def operation(self) -> Operation:
        """The operation to run, which for a rollback is the reverse of the planned one."""
        return self.journal.operation(self.ref)

    @property
    def planned_if_known(self) -> PlanStep | None:
        """The planned step, or its reverse for a rollback; None if that is not planned yet."""
        step = self.journal.plan.steps[self.ref.index]
        if not self.ref.is_rollback:
            return step
        if self.entry is None or (reversal := self.entry.reversal) is None:
            return None
        reverse: dict[str, object] = {"operation": self.operation, "all_changes": ()}
        reverse |= {"undo": None, "template_version": None}
        return step.model_copy(update=reverse | dict(reversal))

    @property
    def planned(self) -> PlanStep:
        """The planned step, or for a rollback its reverse, which must be planned by now."""
        if (step := self.planned_if_known) is None:
            raise ValueError("a rollback was applied without its changes in the record")
        return step

    @property
    def api(self) -> Api:
        """The Kubernetes API, as the service account that runs the step."""
        return self.execution.cluster.acting_as(self.journal.account(self.ref))
