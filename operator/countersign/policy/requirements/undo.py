"""Lets the sole approver of a request undo it without another approval.

This is an automatic approval, because requesters cannot approve their own requests.
"""

from collections.abc import Iterable, Iterator
from datetime import timedelta

from pydantic import Field

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.duration import Duration, format_duration
from countersign.api.phase import Phase
from countersign.api.status import ApprovalMode, UndoneStep
from countersign.api.step_states import Step
from countersign.operations.bases.dry_run_changes import without_record
from countersign.operations.model.change import HIDDEN, Change, digest_of, is_hidden
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import ObjectReference, Target
from countersign.operations.objects.differences import EMPTIED
from countersign.operations.reverse.dependencies import is_created
from countersign.operations.reverse.hidden_edits import OUTLINE
from countersign.policy.facts import TargetRef
from countersign.policy.requirement import MAX_HISTORY, Requirement, Review, Undone
from countersign.policy.requirements.exemptions import against_copies
from countersign.policy.requirements.limits import up_to_a_week
from countersign.schema.models import LeanModel, schema
from countersign.schema.object_key import ObjectKey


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
        """Return how far back approvals are needed to know whether a request was undone before."""
        del age
        return self.undo_alone.within if self.undo_alone is not None else timedelta()


def _objections(within: timedelta, review: Review, undone: Undone) -> Iterator[str]:
    other, request = undone.request, review.request
    proposer, key = request.spec.requested_by or "", other.key
    yield from (each.message for each in against_copies(request))
    if why := _against_approval(other, proposer):
        yield why
    if not undone.may_approve and not request.spec.requester_groups:
        yield f"the request does not list the groups of {proposer} (spec.requesterGroups)"
    elif not undone.may_approve:
        yield f"{proposer} can no longer approve {other.status.risk_level} risk"
    decided_at = request.status.approved_at or review.now
    if other.ended_at is None or decided_at - other.ended_at > within:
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


def _against_approval(other: ApprovalRequest, proposer: str) -> str | None:
    """Return why the approval of a request does not let a user undo it alone; else None."""
    approval = other.status.approval
    if approval is not None and approval.mode is ApprovalMode.BREAK_GLASS:
        return f"{other.key} had a break-glass approval, to which undoAlone does not apply"
    is_sole = (
        approval and approval.mode is ApprovalMode.SIGNATURES and approval.signers == (proposer,)
    )
    if is_sole and other.status.required_signatures == 1:
        return None
    return f"this undo needs an approval, because {proposer} did not approve {other.key} alone"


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


def _key(target: TargetRef | ObjectReference | Target) -> tuple[str, str | None, str | None]:
    return target.kind, target.namespace, target.name


def _steps_undone(other: ApprovalRequest, undo: ApprovalRequest) -> set[int]:
    """The indexes of the steps of a request that ``undo`` has undone.

    Steps can share a target, but their undo has them in reverse order. It has either all of them,
    or only steps that no other request has undone.
    """
    candidates = other.undo_of(other.undoable_steps)
    if len(undo.steps) < len(candidates):
        taken = {step.step for step in other.status.undone_steps if step.by != undo.metadata.name}
        candidates.sort(key=lambda pair: pair[0].index in taken)
    # A step that succeeded without a change found the old value in place already.
    done = {
        step.index for step in (undo.steps if undo.phase is Phase.SUCCEEDED else undo.changed_steps)
    }
    undone: set[int] = set()
    for reverse in undo.steps:
        target = _key(reverse.planned.target)
        if pair := next((pair for pair in candidates if _key(pair[1].one) == target), None):
            candidates.remove(pair)
            undone |= _covered(other, *pair) if reverse.index in done else set()
    return undone


def _covered(request: ApprovalRequest, step: Step, undo: Operation) -> set[int]:
    """Return the indexes of the request's steps that ``undo``, an undo of ``step``, reverses.

    Deleting a created object undoes all steps on that object. A restart undoes only a restart.
    """
    if is_created(step.planned):
        return _steps_on([step.planned.target], request)
    return {step.index} if undo.is_restart == step.planned.operation.is_restart else set()


def undone_status(other: ApprovalRequest, undo: ApprovalRequest) -> ApprovalRequestStatus:
    """The status of a request after ``undo`` has undone some or all of its steps."""
    name = undo.metadata.name
    at = undo.ended_at
    by = {each.step: each for each in other.status.undone_steps}
    by |= {step: UndoneStep(step=step, by=name, at=at) for step in _steps_undone(other, undo)}
    is_whole = other.status.undone_by is not None or len(by) == len(other.changed_steps)
    update = {
        "undone_steps": tuple(by[step] for step in sorted(by)),
        "undone_by": name if is_whole else None,
    }
    return other.status.model_copy(update=update)


def is_recorded_undo(operations: Iterable[Operation], other: ApprovalRequest) -> bool:
    """Whether these are operations, one for each object, that undo another request.

    Its status has them. Nothing else may be done in the name of an undo.
    """
    wanted = [undo_key(each) for each in operations]
    if other.status.plan is not None and other.status.plan.is_ordered:
        # A part of the steps, or another order, could leave a state that no one has approved. What
        # an earlier undo has left completes it.
        return bool(wanted) and any(wanted == [key for key, _ in undo] for undo in _undos(other))
    recorded = {key for key, _ in recorded_undo(other)}
    return bool(wanted) and len(set(wanted)) == len(wanted) and set(wanted) <= recorded


def undo_key(operation: Operation) -> str:
    """Return a digest of what an operation on one object does as part of an undo."""
    return digest_of(operation.as_reverse().to_json())


def recorded_undo(other: ApprovalRequest) -> list[tuple[str, PlanStep]]:
    """The ``undo_key`` of each operation that can be part of a request's undo, with its step."""
    return [*undo for undo in _undos(other)]


def _undos(request: ApprovalRequest) -> Iterator[list[tuple[str, PlanStep]]]:
    """Yield each list of operations that counts as the undo of a request, as keys with steps.

    These are the whole undo and what is left of it, also as the plan lists them for each step.
    """
    last_first, namespace = request.changed_steps[::-1], request.metadata.namespace
    plain = [(s, s.planned.undo.in_namespace(namespace)) for s in last_first if s.planned.undo]
    for undo in (
        request.undo_of(request.undoable_steps),
        request.undo_of(request.left_to_undo),
        plain,
        [pair for pair in plain if pair[0].state != "Undone"],
    ):
        yield [(undo_key(operation), step.planned) for step, operation in undo]


def changes_back(plan: Plan, other: ApprovalRequest) -> bool:
    """Whether a plan undoes another request, whose values are still there."""
    if not is_recorded_undo((step.operation for step in plan.steps), other):
        return False
    undo = other.undo_of(other.undoable_steps)
    if len({step.index for step, _ in undo}) < len(other.changed_steps):
        return False  # Without the steps that have no undo, the others lead to a new state.
    if len(plan.steps) < len(undo) and any(op.is_restart for _, op in undo[-1:]):
        return False
    recorded = recorded_undo(other)
    for step in plan.steps:
        key = undo_key(step.operation)
        _, done = recorded.pop(next(at for at, each in enumerate(recorded) if each[0] == key))
        if done.target.uid is None or step.target.uid != done.target.uid or not _fits(step, done):
            return False
    return True


def changed_since(plan: Plan, other: ApprovalRequest) -> list[ObjectKey]:
    """Return the targets in which the plan of an undo is seen to overwrite a later change."""
    made = {
        (step.planned.key, change.path, change.after)
        for step in other.changed_steps
        for change in step.planned.in_full
    }
    fields = {(target, field) for target, field, _ in made}
    later = (
        step.key
        for step in plan.steps
        for change in step.in_full
        if not (step.operation.is_restart or step.operation.in_words(change))
        and _is_shown(change.before)
        and (step.key, change.path) in fields
        and (step.key, change.path, change.before) not in made
    )
    return list(dict.fromkeys(later))


def _is_shown(value: str | None) -> bool:
    return value != EMPTIED and not is_hidden(value)


def _fits(step: PlanStep, done: PlanStep) -> bool:
    """Whether a step changes only fields that still have the values that ``done`` has set."""
    operation, made = step.operation, {change.path: change for change in done.in_full}
    if operation.is_restart:
        return True
    if operation.edits:  # Edits have this as a precondition, unless they only have an outline.
        restores_data = operation.values_from is not None and step.target.kind == "ConfigMap"
        is_exact = not any(OUTLINE in edit for edit in operation.edits)
        return is_exact and not (restores_data and _hides_values(step))
    if not operation.restores_revision:
        return all(_finds(c, made.get(c.path)) for c in step.in_full if c.before != EMPTIED)
    # A rollback names a revision, whose template may have been edited: check what it restores too.
    fields = [change for change in step.in_full if not operation.in_words(change)]
    return bool(fields) and all(
        _finds(change, made.get(change.path))
        and change.after == made[change.path].before
        and not is_hidden(change.after)
        for change in fields
    )


def _hides_values(step: PlanStep) -> bool:
    return any(HIDDEN in (change.before, change.after) for change in without_record(step.in_full))


def _finds(change: Change, made: Change | None) -> bool:
    """Whether a change starts from the value that another one has set."""
    return made is not None and change.before == made.after and not is_hidden(change.before)
