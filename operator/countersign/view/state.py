"""The label of a request: its phase, and what has become of it, as in ``Failed, rolled back``.

The CSV export and MCP have these labels as released strings. People read ``summary.py`` instead.
"""

from enum import Enum

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import Cause
from countersign.api.conditions import DRY_RUN, ConditionType
from countersign.api.outcome import ChangeState
from countersign.api.phase import Phase
from countersign.api.progress import RollbackOutcome
from countersign.evidence.results.outcome import outcome_of


class Aftermath(Enum):
    """What a label adds to the phase. The values are the words for it."""

    UNDONE = "undone"
    PARTLY_UNDONE = "partly undone"
    REVERTED = "reverted"
    OVERWRITTEN = "overwritten"
    ROLLED_BACK = "rolled back"
    PARTLY_ROLLED_BACK = "partly rolled back"
    ROLLBACK_FAILED = "rollback failed"
    CHANGE_KEPT = "change kept"
    KEPT_EARLY = "kept early"
    HELD = "held"
    PERSISTED = "persisted"
    HOLD_PARTLY_LOST = "hold partly lost"
    HOLD_SUPERSEDED = "hold superseded"
    HOLD_EXPIRED = "hold expired"
    HOLD_ENDED = "hold ended"
    DID_NOT_HELP = "did not help"
    URL_FAILING = "URL failing"


_OF_ROLLBACK = {
    RollbackOutcome.COMPLETE: Aftermath.ROLLED_BACK,
    RollbackOutcome.PARTIAL: Aftermath.PARTLY_ROLLED_BACK,
    RollbackOutcome.FAILED: Aftermath.ROLLBACK_FAILED,
}
_OF_HOLD = {
    "Held": Aftermath.HELD,
    "Persisted": Aftermath.PERSISTED,
    "Superseded": Aftermath.HOLD_SUPERSEDED,
    "Expired": Aftermath.HOLD_EXPIRED,
    "Ended": Aftermath.HOLD_ENDED,
}


def aftermath_of(request: ApprovalRequest) -> Aftermath | None:
    """Return what has become of a request; None if its phase says it all."""
    status = request.status
    if request.undone_by:
        return Aftermath.UNDONE if status.undone_by else Aftermath.PARTLY_UNDONE
    if status.condition(ConditionType.REVERTED) is not None:
        return Aftermath.REVERTED
    if request.phase.terminal and request.later_request is not None:
        return Aftermath.OVERWRITTEN
    if request.phase is Phase.FAILED:
        return _after_failure(request)
    return _after_success(request) if request.phase is Phase.SUCCEEDED else None


def _after_success(request: ApprovalRequest) -> Aftermath | None:
    if request.why_it_did_not_help is not None:
        return Aftermath.DID_NOT_HELP
    if request.progress and request.progress.still_failing_urls:
        return Aftermath.URL_FAILING
    if (hold := request.status.hold) is not None:
        is_partly_lost = hold.state == "Held" and request.has_lost_hold
        return Aftermath.HOLD_PARTLY_LOST if is_partly_lost else _OF_HOLD[hold.state]
    return Aftermath.KEPT_EARLY if request.finished_early_by else None


def _after_failure(request: ApprovalRequest) -> Aftermath | None:
    progress, rollback = request.progress, request.rollback_outcome
    if progress is None or rollback is None:
        return Aftermath.CHANGE_KEPT if progress and progress.changes_stay_on_purpose else None
    has_written = any(entry.changed for entry in progress.rollback_entries)
    was_overwritten = outcome_of(request).change == ChangeState.OVERWRITTEN
    if rollback is RollbackOutcome.COMPLETE and was_overwritten and not has_written:
        return Aftermath.REVERTED if revert_of(request) else Aftermath.OVERWRITTEN
    return _OF_ROLLBACK[rollback]


def revert_of(request: ApprovalRequest) -> str | None:
    """Return how another writer has reverted the change, during the request or afterward."""
    if reverted := request.status.condition(ConditionType.REVERTED):
        return reverted.message
    progress = request.progress
    if progress is None or (failure := progress.failure) is None:
        return None
    # Releases up to 0.7.0 gave a deleted target the same reason. Only after a revert does the
    # rollback find the old values in place.
    has_old_values = not set(progress.overwritten).isdisjoint(progress.rolled_back)
    is_known = failure.cause is not None or has_old_values
    return failure.explanation if is_known and failure.may_be(Cause.REVERTED) else None


def label_of(request: ApprovalRequest) -> str:
    """Return the released label, such as ``Succeeded, did not help``."""
    if is_finished_dry_run(request):
        return "planned only"
    aftermath = aftermath_of(request)
    return f"{request.phase}, {aftermath.value}" if aftermath else str(request.phase)


def is_finished_dry_run(request: ApprovalRequest) -> bool:
    """Whether it is a dry run that has ended with its plan."""
    approved = request.status.condition(ConditionType.APPROVED)
    return approved is not None and approved.reason == DRY_RUN
