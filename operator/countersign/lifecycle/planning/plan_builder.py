"""Collects the dry runs of a plan. In format 3, each sees the results of the earlier ones."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster import pods
from countersign.cluster.interface import Api
from countersign.errors import ApiError, RejectedError
from countersign.lifecycle.planning.dependencies import Drafted, verified_after
from countersign.lifecycle.planning.dry_runs import dry_run, explained
from countersign.lifecycle.planning.reversal import check_may_delete, expected_reversal
from countersign.operations.bases.dry_run_operation import DryRunOperation, with_signed_times
from countersign.operations.bases.patch_operation import DRY_RUN
from countersign.operations.bases.simulation import Simulation, unplannable
from countersign.operations.bases.stamp import path_of
from countersign.operations.delete_resource import signs_version
from countersign.operations.drain_node import DrainNode
from countersign.operations.impact.data_loss import with_data_loss
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.plan import MAX_STEPS, STEPS_FORMAT, PlanStep
from countersign.operations.model.risk import Risk
from countersign.schema.models import format_time

_MAX_STEPS = MAX_STEPS - 1
"""The stored plan also has the guard against older operators."""


@dataclass(frozen=True)
class _DraftedStep:
    """A step after its dry run.

    ``alone`` is the step as if no earlier one had changed its target, and ``reversal`` its
    rollback. Both count toward the risk, so that no order of steps lowers it.
    """

    operation: Operation
    draft: Draft
    undone_operation: str | None = None
    alone: Draft | None = None
    reversal: Drafted | None = None

    @property
    def assessed(self) -> list[Drafted]:
        drafts = [(self.operation, each) for each in (self.draft, self.alone) if each is not None]
        return drafts if self.reversal is None else [*drafts, self.reversal]

    @property
    def pods(self) -> int:
        """How many pods of its target, a workload, the step replaces or removes."""
        if self.draft.live is None or not self.draft.changes:
            return 0
        disruption = self.operation.affected_pods(self.draft.changes, self.draft.live).disruption
        return 0 if disruption is None else disruption.pods


class PlanBuilder:
    """The steps so far. ``view`` is the cluster as the next step finds it."""

    def __init__(self, api: Api, *, is_sequence: bool, rollback: bool) -> None:
        self._api = api
        self._rollback = rollback
        self._simulation = Simulation(api) if is_sequence else None
        self._steps: list[_DraftedStep] = []
        self.view: Api = self._simulation or api

    async def add(
        self, request: ApprovalRequest, operation: Operation, undone_operation: str | None = None
    ) -> None:
        """Dry-run an operation on one object. Raises ``RejectedError``, ``ApiError``."""
        draft = await dry_run(request, operation, self.view)
        step = _DraftedStep(operation, draft, undone_operation)
        if self._simulation is not None:
            self._check_can_follow(step)
            present = self._simulation.present(await path_of(self._api, draft.target))
            if present is not None and present != draft.live:
                # The state of the target is reported once, by the first step.
                step = replace(
                    step, draft=replace(draft, state=None), alone=replace(draft, live=present)
                )
            step = replace(step, reversal=await self._reversal(request, draft))
            self._simulation.next_step()
        self._steps.append(step)

    @property
    def drafts(self) -> list[Drafted]:
        return [(each.operation, each.draft) for each in self._steps]

    @property
    def assessed(self) -> list[Drafted]:
        """Everything that counts toward the risk."""
        return [drafted for each in self._steps for drafted in each.assessed]

    @property
    def warnings(self) -> Iterator[str]:
        for number, each in enumerate(self._steps, start=1):
            yield from each.draft.warnings
            if each.reversal is not None and (deleted := each.reversal[1].deletes):
                yield f"The rollback of step {number} deletes the data of {', '.join(deleted)}."

    def plan_steps(self, risk_of: Callable[[Sequence[Drafted]], Risk]) -> tuple[PlanStep, ...]:
        steps = []
        for each, awaited in zip(self._steps, verified_after(self.drafts), strict=True):
            fields: dict[str, object] = {"verified_after": awaited}
            if self._simulation is not None:
                fields |= {
                    "format": STEPS_FORMAT,
                    "risk": risk_of(each.assessed),
                    "pods": each.pods,
                    "rollback": (each.reversal is not None) or None,
                    "undone_operation": each.undone_operation,
                }
            steps.append(PlanStep.of(each.operation, each.draft).model_copy(update=fields))
        return tuple(steps)

    def check_as_planned(self, steps: Sequence[PlanStep]) -> None:
        """Raise ``StaleError`` if a step would not do what its plan says."""
        for step, (operation, draft) in zip(steps, self.drafts, strict=True):
            step.planned.check_same_object(draft.live)
            if isinstance(operation, DryRunOperation):
                step.planned.check_same_changes(with_signed_times(step.in_full, draft.changes))
            elif not isinstance(operation, DrainNode):  # Pods of a node come and go.
                step.planned.check_same_changes(draft.changes)

    async def _reversal(self, request: ApprovalRequest, draft: Draft) -> Drafted | None:
        if not self._rollback or draft.undo is None or not draft.changes:
            return None
        undo = draft.undo.in_namespace(request.metadata.namespace)
        if draft.live is None:
            try:
                await check_may_delete(self._api, draft)
            except ApiError as error:
                raise explained(request, undo, error) from error
        return undo, with_data_loss(undo, expected_reversal(draft))

    def _check_can_follow(self, step: _DraftedStep) -> None:
        draft = step.draft
        if len(self._steps) == _MAX_STEPS:
            message = f"The steps change more than {_MAX_STEPS} objects. Use several requests."
            raise RejectedError("Invalid", message)
        placeholder = format_time(DRY_RUN.approved_at)
        if any(placeholder in (each.before or "") for each in draft.changes):
            raise unplannable("an earlier step restarts the same object")
        changed = (each.draft.target.uid for each in self._steps if each.draft.changes)
        if signs_version(draft.changes) and draft.target.uid in changed:
            raise unplannable("an earlier step changes the same object")
        if draft.target.kind != "Pod" or draft.live is None:
            return
        targets = (each.draft.target for each in self._steps if each.pods)
        replaced = {pods.Workload(each.namespace or "", each.kind, each.name) for each in targets}
        if pods.workload_of(draft.live) in replaced:
            raise unplannable("an earlier step replaces or removes the pod")
