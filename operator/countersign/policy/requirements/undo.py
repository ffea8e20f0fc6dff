"""Lets the sole approver of a request undo it without another approval.

This is an automatic approval, because requesters cannot approve their own requests.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import timedelta

from pydantic import Field

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.conditions import ConditionType
from countersign.api.duration import Duration, format_duration
from countersign.api.phase import Phase
from countersign.api.status import ApprovalMode, UndoneStep
from countersign.api.step_states import Step
from countersign.operations.model.change import Change, digest_of
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan import Plan, PlanStep
from countersign.operations.model.target import ObjectReference
from countersign.operations.objects.secrets import HIDDEN
from countersign.operations.rollback_rollout import RollbackRollout
from countersign.policy.facts import TargetRef
from countersign.policy.requirement import MAX_HISTORY, Requirement, Review, Undone
from countersign.policy.requirements.exemptions import against_copies
from countersign.policy.requirements.limits import up_to_a_week
from countersign.schema.models import LeanModel, schema

_REVISIONS = "spec.template"
"""The first change of a rollback names the revisions in words. The changed fields follow it."""


class UndoAloneConditions(LeanModel):
    """For how long the sole approver of a request can undo it without another approval."""

    within: Duration = Field(
        description="How long after the original request finished the undo is allowed, for "
        "example 1h. At most 168h.",
        json_schema_extra=schema(validations=[up_to_a_week("within")]),
    )


class UndoAlone(Requirement):
    """The sole approver of a request can undo it without another approval."""

    undo_alone: UndoAloneConditions | None = Field(
        default=None,
        description="Allows the sole approver of a request to undo it without another "
        "approval, for a limited time. Disabled if unset.",
    )

    def against_undo(self, review: Review) -> str | None:
        """Why it does not approve an undo ("it is about …"); None if it does."""
        if self.undo_alone is None:
            return "it has no undoAlone"
        if review.undone is None:
            return "the request that it undoes cannot be read at the moment"
        return next(_objections(self.undo_alone.within, review, review.undone), None)

    def history(self, age: timedelta = MAX_HISTORY) -> timedelta:
        """Long enough to know whether the same was undone before."""
        del age
        return self.undo_alone.within if self.undo_alone is not None else timedelta()


def _objections(within: timedelta, review: Review, undone: Undone) -> Iterator[str]:
    other, request = undone.request, review.request
    proposer, key = request.spec.requested_by or "", other.key
    yield from (each.message for each in against_copies(request))
    approval, finished = other.status.approval, other.status.condition(ConditionType.FINISHED)
    if (
        approval is None
        or approval.mode is not ApprovalMode.SIGNATURES
        or approval.signers != (proposer,)
        or other.status.required_signatures != 1
    ):
        yield f"{proposer} was not the sole approver of {key}"
    if not undone.may_approve and not request.spec.requester_groups:
        yield f"the request does not list the groups of {proposer} (spec.requesterGroups)"
    elif not undone.may_approve:
        yield f"{proposer} can no longer approve {other.status.risk_level} risk"
    decided_at = request.status.approved_at or review.now
    if finished is None or decided_at - finished.last_transition_time > within:
        yield f"{key} ended more than {format_duration(within)} ago"
    if request.spec.service_account_name != other.spec.service_account_name:
        yield f"{key} ran as another service account"
    if other.spec.undoes is not None:
        yield f"{key} is an undo itself"
    if _was_undone(review, other):
        yield f"{key} was undone before"
    known = other.status.risk_level
    if known is None or review.facts.risk.rank > known.rank:
        yield f"the risk is {review.facts.risk}, and that of {key} was {known}"
    if not changes_back(review.plan, other):
        yield f"the values that {key} set have changed or are hidden"


def _was_undone(review: Review, other: ApprovalRequest) -> bool:
    """Whether another request has undone one of the same steps, or is about to."""
    own, status = review.request.metadata, other.status
    if status.undone_by not in (None, own.name):
        return True
    taken = {each.step for each in status.undone_steps if each.by != own.name}
    for each in review.earlier():
        undoes = (each.facts.namespace, each.facts.undoes)
        if undoes == (own.namespace, other.metadata.name) and not each.failed:
            taken |= _steps_on(each.facts.targets, other)
    return not taken.isdisjoint(_steps_on(review.facts.targets, other))


def _steps_on(targets: Iterable[TargetRef | ObjectReference], of: ApprovalRequest) -> set[int]:
    """The indexes of the steps in which a request has changed one of these objects."""
    wanted = set(map(_key, targets))
    return {step.index for step in of.changed_steps if _key(step.planned.target) in wanted}


def _key(target: TargetRef | ObjectReference) -> tuple[str, str | None, str | None]:
    return target.kind, target.namespace, target.name


def _steps_undone(other: ApprovalRequest, undo: ApprovalRequest) -> set[int]:
    """The indexes of the steps of a request that ``undo`` has undone.

    Steps can share a target, but their undo has them in reverse order. It has either all of them,
    or only steps that no other request has undone.
    """
    candidates = list(other.undoable_steps)
    if len(undo.steps) < len(candidates):
        taken = {step.step for step in other.status.undone_steps if step.by != undo.metadata.name}
        candidates.sort(key=lambda step: step.index in taken)
    # A step that succeeded without a change found the old value in place already.
    done = {
        step.index for step in (undo.steps if undo.phase is Phase.SUCCEEDED else undo.changed_steps)
    }
    undone = set()
    for reverse in undo.steps:
        target = _key(reverse.planned.target)
        if step := next((step for step in candidates if _key(step.planned.target) == target), None):
            candidates.remove(step)
            undone |= {step.index} if reverse.index in done else set()
    return undone


def undone_status(other: ApprovalRequest, undo: ApprovalRequest) -> ApprovalRequestStatus:
    """The status of a request after ``undo`` has undone some or all of its steps."""
    name = undo.metadata.name
    by = {each.step: each.by for each in other.status.undone_steps}
    by |= dict.fromkeys(_steps_undone(other, undo), name)
    is_whole = other.status.undone_by is not None or len(by) == len(other.changed_steps)
    update = {
        "undone_steps": tuple(UndoneStep(step=step, by=by[step]) for step in sorted(by)),
        "undone_by": name if is_whole else None,
    }
    return other.status.model_copy(update=update)


def are_undo(operations: Iterable[Operation], other: ApprovalRequest) -> bool:
    """Whether these are operations, one for each object, that undo another request.

    Its status has them. Nothing else may be done in the name of an undo.
    """
    recorded = [key for key, _ in recorded_undo(other)]
    wanted = [digest_of(each.to_json()) for each in operations]
    if other.status.plan is not None and other.status.plan.is_ordered:
        # A part of the steps, or another order, could leave a state that no one has approved. What
        # an earlier undo has left completes it.
        left = [key for key, _ in _with_digests(other, other.left_to_undo)]
        return bool(wanted) and wanted in (recorded, left)
    return bool(wanted) and len(set(wanted)) == len(wanted) and set(wanted) <= set(recorded)


def recorded_undo(other: ApprovalRequest) -> list[tuple[str, PlanStep]]:
    """The digest of each undo operation of a request with its step, last step first."""
    return _with_digests(other, other.undoable_steps)


def _with_digests(request: ApprovalRequest, steps: Iterable[Step]) -> list[tuple[str, PlanStep]]:
    namespace = request.metadata.namespace
    return [
        (digest_of(step.planned.undo.in_namespace(namespace).to_json()), step.planned)
        for step in steps
        if step.planned.undo is not None
    ]


def changes_back(plan: Plan, other: ApprovalRequest) -> bool:
    """Whether a plan undoes another request, whose values are still there."""
    if not are_undo((step.operation for step in plan.steps), other):
        return False
    recorded = recorded_undo(other)
    if len(recorded) < len(other.changed_steps):
        return False  # Without the steps that have no undo, the others lead to a new state.
    for step in plan.steps:
        key = digest_of(step.operation.to_json())
        _, done = recorded.pop(next(at for at, each in enumerate(recorded) if each[0] == key))
        if done.target.uid is None or step.target.uid != done.target.uid or not _fits(step, done):
            return False
    return True


def _fits(step: PlanStep, done: PlanStep) -> bool:
    """Whether a step changes only fields that still have the values that ``done`` has set."""
    made = {each.field: each for each in done.in_full}
    if not isinstance(step.operation, RollbackRollout):
        return all(_finds(each, made.get(each.field)) for each in step.in_full)
    # A rollback names a revision, whose template may have been edited: check what it restores too.
    fields = [each for each in step.in_full if each.field != _REVISIONS]
    return bool(fields) and all(
        _finds(each, made.get(each.field))
        and each.after == made[each.field].before
        and not (each.after or "").startswith(HIDDEN)
        for each in fields
    )


def _finds(change: Change, made: Change | None) -> bool:
    """Whether a change starts from the value that another one has set."""
    is_hidden = (change.before or "").startswith(HIDDEN)
    return made is not None and change.before == made.after and not is_hidden
