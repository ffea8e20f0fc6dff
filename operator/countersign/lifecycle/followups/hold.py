"""Follows a hold until it ends, reports it in ``status.hold``, and removes its marks."""

from datetime import datetime, timedelta
from typing import cast, get_args

from countersign.api.approval_request import ApprovalRequest
from countersign.api.hold import HeldObject, HoldCause, HoldState, HoldStatus
from countersign.api.phase import Phase
from countersign.api.tasks import HOLD, TaskResult, TaskState, pending
from countersign.cluster.interface import PatchType
from countersign.errors import AbsentError, ApiError, RejectedError, is_transient
from countersign.incidents.repair import ExecutedRequest
from countersign.lifecycle.followups.hold_message import hold_message
from countersign.operations.bases.stamp import path_of
from countersign.operations.holds import marks
from countersign.operations.holds.marks import HoldRecord
from countersign.operations.holds.values import keys_of
from countersign.operations.model.plan_step import PlanStep
from countersign.text.untrusted import clip

LOOK_EVERY = timedelta(seconds=30)
_LONGEST_WARNING = timedelta(hours=1)
_FIELD_LIMIT = 200
_PRECEDENCE: tuple[HoldState, ...] = ("Held", "Expired", "Ended", "Superseded", "Persisted")
"""A request has the first of these states that any of its objects has."""


def hold_needed(request: ApprovalRequest) -> TaskResult | None:
    """Return a pending follow-up task if the request has a hold; otherwise None."""
    return TaskResult(TaskState.PENDING) if request.hold_until is not None else None


def next_hold_check(
    request: ApprovalRequest, now: datetime, interval: timedelta
) -> datetime | None:
    """Return when to check a request's hold again; None if the hold has ended.

    That is after ``interval``, or earlier if the expiry warning or the deadline comes first.
    """
    until = request.hold_until
    if until is None or HOLD not in pending(request.status.tasks):
        return None
    return min(each for each in (now + interval, _warn_at(request, until), until) if each > now)


def as_deleted(request: ApprovalRequest) -> ApprovalRequest:
    """Return a deleted request with ``spec.holdEnded`` set, so that its hold is removed.

    Otherwise, a hold would remain that no one could see or end.
    """
    return request.model_copy(update={"spec": request.spec.model_copy(update={"hold_ended": True})})


async def follow_hold(executed: ExecutedRequest) -> TaskResult:
    """Read the held objects, end the hold where that is due, and report ``status.hold``.

    The task stays pending while any object is held.
    """
    request, now = executed.request, executed.now
    until = request.hold_until or now
    reported = request.status.hold
    known = {held.step: held for held in reported.objects} if reported else {}
    objects, problem = [], ""
    for index, step in request.holdable_steps.items():
        held = known.get(index)
        try:
            if reported is None or (held is not None and held.state == "Held"):
                was_held = held is not None or _has_left_hold(request, step)
                record = await _read_held_object(executed, step, until, was_held=was_held)
                held = _status_entry(index, record, held) if record else None
        except (ApiError, RejectedError) as error:
            if is_transient(error) or now < until:
                raise
            held = HeldObject(step=index, state="Expired")
            problem = f"Its marks could not be removed from {step.described}."
        if held is not None:
            objects.append(held)
    states = {held.state for held in objects}
    state: HoldState = next((first for first in _PRECEDENCE if first in states), "Ended")
    is_soon = state == "Held" and now >= _warn_at(request, until)
    hold = HoldStatus(
        state=state, message="", until=until, expires_soon=is_soon or None, objects=tuple(objects)
    )
    hold = hold.model_copy(update={"message": hold_message(request, hold, problem)})
    return TaskResult(TaskState.PENDING if state == "Held" else TaskState.DONE, hold=hold)


def _warn_at(request: ApprovalRequest, until: datetime) -> datetime:
    """Return when to warn that a hold expires: in its last quarter, at most an hour ahead."""
    return until - min(_LONGEST_WARNING, (until - (request.status.approved_at or until)) / 4)


def _has_left_hold(request: ApprovalRequest, step: PlanStep) -> bool:
    """Whether the execution left a hold on a step's target, even if it was lost since."""
    if request.progress is None or not step.held:
        return False
    own = [
        other
        for other in request.steps
        if other.planned.target.uid == step.target.uid and other.forward and other.forward.changed
    ]
    rolled_back = {entry.step for entry in request.progress.rollback}
    if not own or any(other.index in rolled_back for other in own):
        return False
    return not own[-1].planned.is_deletion


def _status_entry(index: int, record: HoldRecord, earlier: HeldObject | None) -> HeldObject:
    """Convert an object's hold record to its entry in the status, and count the losses.

    Anyone who can edit the object can write its record, so only known causes are copied.
    """
    held = HeldObject(
        step=index,
        state=cast("HoldState", record.state),
        reason=str(record.cause) if record.cause in set(HoldCause) else None,
        field=_field_name(record.path) or None,
        fields=tuple(map(_field_name, record.held_paths[: marks.MAX_FIELDS])) or None,
    )
    earlier = earlier or HeldObject(step=index, state="Held")
    is_known = earlier.is_lost and (held.reason, held.field) == (earlier.reason, earlier.field)
    losses = (earlier.losses or 0) + (held.is_lost and not is_known)
    return held.model_copy(update={"losses": losses or None})


def _field_name(path: str) -> str:
    """Convert the path of a held field to a dotted name that is short enough to store."""
    return clip(".".join(keys_of(path)), _FIELD_LIMIT)


async def _read_held_object(
    executed: ExecutedRequest, step: PlanStep, until: datetime, *, was_held: bool
) -> HoldRecord | None:
    """Read the hold on one object, end it there if that is due, and return its state.

    This may patch the object. Returns None if the object was never held.
    """
    request, uid = executed.request, executed.request.metadata.uid
    api = executed.cluster.acting_as(request.account_for(step))
    path = await path_of(api, step.target)
    try:
        live = await api.get(path)
    except AbsentError:
        live = None
    if live is None or live["metadata"]["uid"] != step.target.uid:
        return HoldRecord("Ended", HoldCause.OBJECT_DELETED) if was_held else None
    record, changes = marks.record_on(live, uid), marks.repairs(live)
    if (
        record
        and record.state == "Held"
        and (due := _due_ending(request, record, until, executed.now))
    ):
        record = due
        for field, values in marks.ending(live, uid, record).items():
            changes[field] = changes.get(field, {}) | values
    if changes:
        metadata = {**changes, "resourceVersion": live["metadata"]["resourceVersion"]}
        await api.patch(path, {"metadata": metadata}, form=PatchType.MERGE)
    if record is None or record.state not in get_args(HoldState):
        cause = _why_ended(request)
        if cause is None or cause is HoldCause.REQUEST_FAILED:  # A failure would leave a record.
            cause = HoldCause.MARKS_REMOVED
        return HoldRecord("Ended", cause) if was_held else None
    if record.cause == HoldCause.FIELD_EDITED and await _is_undone(executed):
        return _as_undone(record)
    return record


def _as_undone(record: HoldRecord) -> HoldRecord:
    """Return a hold's record after an undo has edited a held field, which is not a loss.

    Fields that the undo has not restored stay held.
    """
    if record.state == "Held":
        return HoldRecord("Held", held_paths=record.held_paths)
    return HoldRecord("Ended", HoldCause.UNDONE)


def _due_ending(
    request: ApprovalRequest, record: HoldRecord, until: datetime, now: datetime
) -> HoldRecord | None:
    """Return the record with which to end an object's active hold now; None if it continues."""
    if cause := _why_ended(request):
        return HoldRecord("Ended", cause)
    if not record.held_paths:
        return HoldRecord("Superseded", record.cause, record.path)
    return HoldRecord("Expired") if now >= until else None


def _why_ended(request: ApprovalRequest) -> HoldCause | None:
    """Return why the request's own state ends its hold; None if it does not.

    If a failed request leaves its changes on purpose, they stay held, because a sync would revert
    them.
    """
    if request.spec.hold_ended:
        return HoldCause.RELEASED if request.spec.hold_ended_by else HoldCause.REQUEST_DELETED
    if request.status.undone_by:
        return HoldCause.UNDONE
    changes_stay = request.progress is not None and request.progress.changes_stay_on_purpose
    return None if request.phase is Phase.SUCCEEDED or changes_stay else HoldCause.REQUEST_FAILED


async def _is_undone(executed: ExecutedRequest) -> bool:
    """Whether an undo of the request has finished, or at least has been approved.

    The request's own status records an undo only after that has finished.
    """
    request = executed.request
    return bool(request.undone_by) or any(
        other.spec.undoes == request.metadata.name and other.status.approved_at is not None
        for other in await executed.repository.incomplete_requests(executed.namespace)
    )
