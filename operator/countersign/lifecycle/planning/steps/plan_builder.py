"""Dry-runs the steps of a plan one by one, and collects the results.

In a sequence, each dry run sees the simulated results of the earlier steps.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import DEFAULT_TIMEOUT
from countersign.cluster.interface import Api
from countersign.cluster.metadata import owner_of
from countersign.cluster.pods import Pod
from countersign.errors import RejectedError
from countersign.lifecycle.planning.dry_runs.dependencies import (
    Drafted,
    unavailable_workloads,
    verified_after,
)
from countersign.lifecycle.planning.dry_runs.dry_run import dry_run
from countersign.lifecycle.planning.dry_runs.earlier_steps import (
    changing,
    check_draft,
    check_operation,
    replaced_pods,
    replica_warnings,
    why_not_validated,
)
from countersign.lifecycle.planning.dry_runs.prerequisites import ApiAfterEarlierSteps
from countersign.lifecycle.planning.rollback.rollback_plan import RollbackPlanner, StepRollback
from countersign.operations.bases.simulation import Simulation
from countersign.operations.bases.stamp import path_of
from countersign.operations.impact.assessment import Assessor
from countersign.operations.impact.duration import allowed_seconds
from countersign.operations.impact.early_rounds import is_rolling_update
from countersign.operations.model.affected_pods import POD_CONTROLLERS
from countersign.operations.model.change import Change, is_hidden
from countersign.operations.model.hook_phase import HookPhase
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.plan_format import MAX_STEPS, SEQUENCE_FORMAT, VALUE_LIMIT
from countersign.operations.model.plan_step import Danger, PlanStep
from countersign.operations.model.target import FUTURE_UID, Identity
from countersign.operations.model.template_version import TemplateVersion
from countersign.operations.reverse.secret_owners import why_secret_could_be_deleted
from countersign.schema.notices import VERIFIED_TOGETHER, Notice
from countersign.schema.object_key import ObjectKey
from countersign.text.untrusted import clip_before

_SPLIT_ADVICE = "If an earlier step makes this change possible, propose it in a separate request."
_OVERRIDE_ADVICE = (
    "To give the pod a security context or resources, use --overrides. "
    "docs/reference/actions.md#tests has an example for restricted Pod Security."
)
_ACTION_PREFIX_LENGTH = len("Action 10: ")


@dataclass(frozen=True)
class _DraftedStep:
    """A step after its dry run.

    If earlier steps change the same target, ``combined`` is one change from the target's present
    state to the state after this step. ``rollback`` is the change that reverts the step. Both count
    toward the risk, so that splitting a change never lowers it.
    """

    operation: Operation
    dry_run: Draft
    rollback: StepRollback
    undone_operation: str | None = None
    combined: Draft | None = None
    not_validated: str | None = None
    needs_earlier_step: bool = False
    hook: HookPhase | None = None

    @property
    def draft(self) -> Draft:
        """The result of the step's dry run, with the undo that was planned for it."""
        return self.rollback.draft

    @property
    def assessed(self) -> list[Drafted]:
        """The changes that count toward the step's risk: its own, the combined, its rollback."""
        drafts = [
            (self.operation, each) for each in (self.draft, self.combined) if each is not None
        ]
        return [*drafts, *self.rollback.assessed]

    def dangers(self, assessor: Assessor) -> tuple[Danger, ...]:
        """Return the step's dangerous changes, including those that earlier steps make so."""
        dangers = assessor.dangers(self.operation, self.draft) if self.draft.changes else []
        if self.combined is not None:
            own = {change.path for change in self.draft.changes}
            together = assessor.dangers(self.operation, self.combined)
            dangers += (danger for danger in together if danger.path in own)
        return tuple(dict.fromkeys(danger.stored for danger in dangers))


class PlanBuilder:
    """Collects the steps of a plan. ``view`` is the cluster as the next step will find it."""

    def __init__(
        self,
        api: Api,
        rollbacks: RollbackPlanner,
        steps: Sequence[_DraftedStep] = (),
        *,
        is_sequence: bool = True,
    ) -> None:
        self._api = api
        self._rollbacks = rollbacks
        self._api_after_earlier_steps = ApiAfterEarlierSteps(api)
        self._simulation = Simulation(self._api_after_earlier_steps) if is_sequence else None
        self._steps = list(steps)
        self._manifests: list[range] = []
        self._gates: set[int] = set()
        self.view: Api = self._simulation or self._api_after_earlier_steps

    async def add(
        self, request: ApprovalRequest, operation: Operation, undone_operation: str | None = None
    ) -> None:
        """Dry-run an operation on one object, plan its rollback, and append it as a step.

        Raises ``RejectedError`` if the step cannot be planned, and ``ApiError`` if a retry may
        help.
        """
        if self._simulation is None:
            draft, assumed = await self._dry_run(request, operation)
            rollback = await self._rollbacks.plan((), operation, draft, None, len(self._steps))
            self._steps.append(
                _DraftedStep(
                    operation, draft, rollback, undone_operation, None, assumed, bool(assumed)
                )
            )
            return
        if len(self._steps) == MAX_STEPS:
            message = f"The steps change more than {MAX_STEPS} objects. Use several requests."
            raise RejectedError("Invalid", message)
        earlier, combined = self.drafts, None
        check_operation(earlier, operation)
        deleted = (d for other, d in earlier if other.is_deletion and other.one == operation.one)
        old = next(deleted, None) if operation.writes_fields and not operation.manifest else None
        if old is not None:
            self._simulation.keep_terminating(await path_of(self._api, old.target))
        draft, assumed = await self._dry_run(request, operation)
        if old is not None and draft.target.uid == old.target.uid:
            draft = replace(draft, undo=None)
        check_draft(earlier, operation, draft)
        same = changing(earlier, draft)
        present = self._simulation.present(await path_of(self._api, draft.target))
        if same and present is not None and draft.live is not None:
            combined = replace(draft, live=present, changes=_changes_from_original(same, draft))
        if same:  # The state of the target is reported once, by the first step.
            draft = replace(draft, state=None)
        not_validated = assumed or why_not_validated(earlier, operation, draft)
        rollback = await self._rollbacks.plan(
            earlier, operation, draft, _replacing_workload(operation, draft), len(earlier)
        )
        self._simulation.next_step(is_lasting=not operation.is_test)
        self._steps.append(
            _DraftedStep(
                operation, draft, rollback, undone_operation, combined, not_validated, bool(assumed)
            )
        )

    async def with_rollbacks(self, rollbacks: RollbackPlanner) -> PlanBuilder:
        """Return the same dry runs with other rollbacks. Raises as ``add`` does."""
        if rollbacks.is_wanted == self._rollbacks.is_wanted:
            return self
        steps: list[_DraftedStep] = []
        for index, step in enumerate(self._steps):
            earlier = [(other.operation, other.draft) for other in steps]
            workload = _replacing_workload(step.operation, step.dry_run)
            own = await rollbacks.plan(earlier, step.operation, step.dry_run, workload, index)
            steps.append(replace(step, rollback=own))
        return PlanBuilder(self._api, rollbacks, steps)

    def mark_as_hook(self, first: int, hook: HookPhase | None) -> None:
        """Record that the steps from index ``first`` on belong to a hook."""
        self._steps[first:] = (replace(step, hook=hook) for step in self._steps[first:])

    def verify_together(self, first: int) -> None:
        """Group the steps from index ``first`` on, to be verified only once all are written."""
        self._manifests.append(range(first, len(self._steps)))

    def add_gate(self) -> None:
        """Let the next step start only after all steps so far have been verified."""
        self._gates.add(len(self._steps))

    async def _dry_run(
        self, request: ApprovalRequest, operation: Operation
    ) -> tuple[Draft, str | None]:
        """Dry-run an operation, and return its draft with the reason why it is not validated.

        The reason is None unless the API server rejects the step now, but may accept it after an
        earlier step.
        """
        earlier = self.drafts
        self._api_after_earlier_steps.earlier, self._api_after_earlier_steps.assumed = earlier, None
        try:
            draft = await dry_run(request, operation, self.view)
        except RejectedError as error:
            if error.reason != "DryRunBlocked" or not (earlier or operation.is_test):
                raise
            advice = _OVERRIDE_ADVICE if operation.is_test else _SPLIT_ADVICE
            message = clip_before(
                str(error).rstrip("."), f". {advice}", VALUE_LIMIT - _ACTION_PREFIX_LENGTH
            )
            raise RejectedError(error.reason, message) from error
        if request.spec.undoes is not None:
            draft = replace(draft, is_reverse=True)
            is_deleted = operation.is_deletion and draft.changes
            if is_deleted and (why := why_secret_could_be_deleted(draft.target, draft.live)):
                raise RejectedError("Invalid", why)
        if _hides_old_setting(draft):
            stored = self._simulation and self._simulation.present(
                await path_of(self._api, draft.target)
            )
            version = TemplateVersion.of(stored or draft.live or {})
            draft = replace(draft, template_version=version)
        return draft, self._api_after_earlier_steps.assumed

    @property
    def combined(self) -> list[Drafted]:
        """For each step whose target earlier steps change too, the total change to that target."""
        return [(step.operation, step.combined) for step in self._steps if step.combined]

    @property
    def drafts(self) -> list[Drafted]:
        """The operation and the dry run's result of each step so far."""
        return [(each.operation, each.draft) for each in self._steps]

    @property
    def hook_jobs(self) -> set[Identity]:
        """The Jobs that the steps run as hooks."""
        hooks = (step.draft.target for step in self._steps if step.hook)
        return {target.identity for target in hooks if target.kind == "Job"}

    @property
    def assessed(self) -> list[Drafted]:
        """All changes that count toward the plan's risk, including those of its rollback."""
        return [*each.assessed for each in self._steps]

    @property
    def warnings(self) -> Iterator[Notice]:
        """The warnings about the steps, such as their side effects."""
        for number, step in enumerate(self._steps, start=1):
            target = step.draft.target.key
            yield from (Notice.of("SideEffect", text, target) for text in step.draft.warnings)
            if step.not_validated:
                text = f"Step {number} is not validated, because {step.not_validated}."
                if step.needs_earlier_step:
                    text += " The API server rejects it now, and may still do so then."
                yield Notice.of("NotValidated", text, target)
        yield from replica_warnings(self.drafts)
        yield from self._repair_warnings()

    @property
    def rollback_warnings(self) -> list[Notice]:
        """The warnings that the rollback is incomplete, or deletes data."""
        return [*step.rollback.warnings for step in self._steps]

    def _repair_warnings(self) -> Iterator[Notice]:
        """Yield a warning for each unavailable workload whose steps are verified together."""
        drafts = self.drafts
        awaited = verified_after(drafts, unavailable_workloads(drafts))
        for name in sorted(unavailable_workloads(drafts)):
            own = (at for (_, d), at in zip(drafts, awaited, strict=True) if d.target.key == name)
            if (last := max(filter(None, own), default=None)) is not None:
                yield Notice.of(
                    VERIFIED_TOGETHER,
                    f"{name} is not fully available, so the steps that change it are verified "
                    f"together after step {last + 1}.",
                    name,
                )

    @property
    def _verified_after(self) -> list[int | None]:
        """For each step, the index of the later step after which it is verified, or None."""
        drafts = self.drafts
        return verified_after(drafts, unavailable_workloads(drafts), self._manifests, self._gates)

    @property
    def replaced_in_turn(self) -> list[int]:
        """The indexes of the steps that delete a pod, and are verified by its ready replacement."""
        steps = zip(self.drafts, self._verified_after, strict=True)
        return [
            index
            for index, (drafted, later) in enumerate(steps)
            if later is None and _replacing_workload(*drafted)
        ]

    def plan_steps(self, assessor: Assessor) -> tuple[PlanStep, ...]:
        """Convert the collected dry runs to the steps of a plain plan."""
        steps = []
        for step, awaited in zip(self._steps, self._verified_after, strict=True):
            operation, draft = step.operation, step.draft
            fields = {
                "verified_after": awaited,
                "workload": _replacing_workload(operation, draft),
                "hook": step.hook,
                "dangers": step.dangers(assessor),
                "reaches_node": assessor.reaches_node(operation, draft),
                "removes_password": step.rollback.removes_password or None,
                "needs_earlier_step": step.needs_earlier_step or None,
            }
            planned = PlanStep.of(operation, draft).model_copy(update=fields)
            if (allowed := allowed_seconds(planned, draft)) > DEFAULT_TIMEOUT.total_seconds():
                planned = planned.model_copy(update={"allowed_seconds": allowed})
            steps.append(planned)
        return tuple(steps)

    def as_sequence(self, steps: Sequence[PlanStep], assessor: Assessor) -> tuple[PlanStep, ...]:
        """Add to the ``plan_steps`` what a sequence stores, such as their rollbacks."""
        result = []
        for planned, step in zip(steps, self._steps, strict=True):
            draft, rollback = step.draft, step.rollback
            has_rollback = self._rollbacks.is_wanted and draft.undo and draft.changes
            fields: dict[str, object] = {
                "format": SEQUENCE_FORMAT,
                "risk": assessor.assess(step.assessed).risk,
                "pods": replaced_pods(step.operation, draft),
                "rolling_update": is_rolling_update(draft) or None,
                "rollback": bool(has_rollback) or None,
                "restart_after": rollback.restart_after or None,
                "deletes_stuck_pods": rollback.deletes_stuck_pods or None,
                "removes_password": rollback.removes_password or None,
                "undone_operation": step.undone_operation,
            }
            if draft.undo != planned.undo:  # A removed password is saved only for a rollback.
                fields |= {
                    "undo": draft.undo,
                    "summary": PlanStep.of(step.operation, draft).summary,
                }
            result.append(planned.model_copy(update=fields))
        return tuple(result)

    async def add_again(
        self, request: ApprovalRequest, step: PlanStep, *, must_match: bool
    ) -> None:
        """Repeat the dry run of an approved step, and append it. Raises the errors of ``add``.

        If it ``must_match``, this raises ``StaleError`` for other changes than the approved ones.
        """
        # In a plain plan, no later step depends on a deletion, so it may find nothing to delete.
        # Nor does it matter whether the last run of a hook has expired meanwhile.
        may_be_gone = step.is_deletion and (self._simulation is None or step.clears_hook)
        try:
            await self.add(request, step.operation)
        except RejectedError as error:
            if may_be_gone and error.reason == "TargetNotFound":
                return
            raise
        self.mark_as_hook(len(self._steps) - 1, step.hook)
        draft = self._steps[-1].draft
        is_other = draft.target.uid != step.target.uid or not draft.changes
        if may_be_gone and is_other and self._simulation is None:
            self._steps.pop()
        elif must_match:
            step.planned.check_same_object(draft.live)
            step.operation.check_replanned(step.planned, draft.changes)
            step.planned.check_same_template(draft.template_version)


def _changes_from_original(earlier: Sequence[Draft], draft: Draft) -> tuple[Change, ...]:
    """Return a step's changes, with the old values from before any step changed its target."""
    first = {change.path: change.before for other in reversed(earlier) for change in other.changes}
    return tuple(
        c.model_copy(update={"before": first.get(c.path, c.before)}) for c in draft.changes
    )


def _hides_old_setting(draft: Draft) -> bool:
    """Whether a step replaces a hidden value in the spec of an object that exists already."""
    hides = any(change.is_spec and is_hidden(change.before) for change in draft.changes)
    return hides and draft.target.uid != FUTURE_UID


def _replacing_workload(operation: Operation, draft: Draft) -> ObjectKey | None:
    """Return the workload that will replace the pod that a step deletes; otherwise None."""
    live = draft.live
    if not (operation.is_deletion and draft.changes and live):
        return None
    owner = owner_of(live) if draft.target.kind == "Pod" else None
    is_replaced = owner is not None and owner.kind in POD_CONTROLLERS and not Pod.of(live).has_ended
    return owner if owner and is_replaced else None
