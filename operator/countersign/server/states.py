"""The words for a request's phase, its health and the state of its change."""

from __future__ import annotations

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import ChangeState, Health
from countersign.api.phase import Phase
from countersign.server.words import page_text
from countersign.view.state import is_finished_dry_run

HEALTH: dict[str, str] = {
    Health.PROGRESSING: "Progressing",
    Health.FAILING: "Failing",
    Health.UNKNOWN: "Unknown",
    Health.HEALTHY: "Healthy",
}
CHANGE: dict[str, str] = {
    ChangeState.NONE: "Not applied",
    ChangeState.APPLIED: "Applied",
    ChangeState.PARTIAL: "Partly applied",
    ChangeState.ROLLED_BACK: "Rolled back",
    ChangeState.UNDONE: "Undone",
    ChangeState.OVERWRITTEN: "Overwritten",
    ChangeState.UNKNOWN: "May be applied",
}


def phase_text(request: ApprovalRequest) -> str:
    """Return the phase, unless it would suggest that a request has run although it has not."""
    if is_finished_dry_run(request):
        return page_text("planned only")
    if request.phase is Phase.FAILED and request.status.plan is None:
        return page_text("Failed to plan")
    return page_text(request.phase.value)


def health_text(health: str) -> str:
    """Return the word for a health. A value of a later release is shown as it is stored."""
    return page_text(HEALTH.get(health, health))


def change_text(change: str) -> str:
    return page_text(CHANGE.get(change, change))
