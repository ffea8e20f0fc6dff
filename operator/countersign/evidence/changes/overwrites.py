"""Decides whether a step was overwritten, and whether a later approved request has done it.

Any writer can forge a stamp or the name of a field manager, so neither is proof. The proof is the
later request itself: only the operator writes its approval, its plan and its progress.
"""

from collections.abc import Iterable
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import WRITER_LIMIT, OverwrittenStep
from countersign.api.phase import MOVING
from countersign.api.step_states import Step
from countersign.cluster.interface import FIELD_MANAGER, JsonObject
from countersign.evidence.changes.drift import confirmed_fields
from countersign.evidence.changes.effect import Effect, State
from countersign.operations.bases.stamp import request_of, stamps_on
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.plan_step import PlanStep
from countersign.text.untrusted import clip, one_line

_STILL_APPLIED: tuple[State, ...] = ("in-effect", "ended", "consumed")
"""The change is in place, or it has run its course as intended."""


def has_lost_values(effect: Effect) -> bool:
    """Whether a step's change is no longer fully in place, other than as intended."""
    return effect.state not in _STILL_APPLIED


def overwritten_step(
    own: ApprovalRequest, index: int, effect: Effect, later: ApprovalRequest | None, now: datetime
) -> OverwrittenStep | None:
    """Return the status entry of a step that has lost values to ``later``, or to another writer.

    The result is None if a scale has only been continued in the same direction, as autoscalers
    often do. It then still counts as applied.
    """
    if later is None and effect.state == "scaled-further":
        return None
    is_named = later is None and effect.manager not in ("", FIELD_MANAGER)
    return OverwrittenStep(
        step=index,
        at=now,
        request=later.metadata.name if later else None,
        is_undo=(later is not None and later.spec.undoes == own.metadata.name) or None,
        manager=clip(one_line(effect.manager), WRITER_LIMIT) if is_named else None,
        partly=effect.is_partial or None,
    )


def overwriting_request(
    own: ApprovalRequest,
    step: PlanStep,
    effect: Effect,
    live: JsonObject | None,
    others: Iterable[ApprovalRequest],
) -> ApprovalRequest | None:
    """Return the later request that has overwritten a step of ``own``; None for any other writer.

    Later requests must account for every field that the step has lost. Otherwise, one approved
    change would hide a revert by someone else. ``live`` is the target, or None if it is deleted.
    """
    unexplained, found = set(effect.lost_fields), None
    for other in (other for other in others if _is_later(other, own)):
        for later in other.steps:
            if later.planned.target.uid != step.target.uid or not _has_run(other, later, live):
                continue
            if live is None and later.planned.is_deletion:
                return other
            set_by_it = confirmed_fields(later.planned, live) if live else set()
            if explained := {path for path in unexplained if any(map(path.starts_with, set_by_it))}:
                unexplained, found = unexplained - explained, other
    return None if unexplained else found


def changes_only(later: ApprovalRequest, step: PlanStep, fields: Iterable[FieldPath]) -> bool:
    """Whether a later request changes nothing but these fields on the target of a step."""
    same = (other.planned for other in later.steps if other.planned.target.uid == step.target.uid)
    return {change.path for other in same for change in other.in_full} <= set(fields)


def _is_later(other: ApprovalRequest, own: ApprovalRequest) -> bool:
    """Whether a request was approved after ``own``."""
    approved_at, own_time = other.status.approved_at, own.status.approved_at
    if approved_at is None or own_time is None or other.metadata.uid == own.metadata.uid:
        return False
    return approved_at >= own_time


def _has_run(request: ApprovalRequest, step: Step, live: JsonObject | None) -> bool:
    """Whether a step of another request has made its change.

    A request records that only afterward. Until then, it is enough that the step may be running,
    and that the target has its stamp or is gone.
    """
    # A third request may have replaced its values and been rolled back, which it has yet to notice.
    is_replaced = step.forward is not None and step.forward.changed and step.rollback is None
    if step.applied or is_replaced:
        return True
    # A request with steps records each start. A single action can run without any record.
    is_unrecorded = request.phase in MOVING and (
        not request.reports_each_step or step.state == "Running"
    )
    return is_unrecorded and (
        live is None or request.metadata.uid in map(request_of, stamps_on(live))
    )
