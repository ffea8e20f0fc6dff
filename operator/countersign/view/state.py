"""The state of a request in a few words, and whether that is good or bad news."""

from __future__ import annotations

from typing import TYPE_CHECKING

from countersign.api.conditions import ConditionType
from countersign.api.phase import Phase
from countersign.evidence.urls import CheckedUrl, checked_urls

if TYPE_CHECKING:
    from countersign.api.approval_request import ApprovalRequest
    from countersign.view.model import Tone

_TONES: dict[Phase, Tone] = {
    Phase.PENDING: "warn",
    Phase.APPROVED: "busy",
    Phase.EXECUTING: "busy",
    Phase.SUCCEEDED: "good",
    Phase.FAILED: "bad",
    Phase.DENIED: "bad",
}


def state_of(request: ApprovalRequest) -> tuple[str, Tone]:
    """The label is English, such as ``Succeeded, did not help``."""
    status, label = request.status, request.outcome
    if request.phase is Phase.FAILED and status.plan is None:
        return "Failed to plan", ""
    if request.is_rolling_back or is_failing(request):
        return f"{label}, {'rolling back' if request.is_rolling_back else 'failing'}", "bad"
    if request.undone_by:
        return label, "" if status.undone_by else "warn"
    is_unsolved = request.why_no_help or request.has_failing_url or request.has_lost_hold
    if is_unsolved or status.condition(ConditionType.REVERTED):
        return label, "bad"
    # A user has ended the observation, and nothing is known against the change.
    is_stopped = request.progress and request.progress.was_kept_early and not request.spec.keep
    has_tone = label.startswith(request.phase) and not is_stopped
    return label, _TONES.get(request.phase, "") if has_tone else ""


def is_failing(request: ApprovalRequest) -> bool:
    """Whether it runs, and its pods or the latest round of a URL are worse than before."""
    return request.trouble is not None or bool(worse_urls(request))


def worse_urls(request: ApprovalRequest) -> list[CheckedUrl]:
    """Return the URLs whose latest round is worse, while that can still fail a running request."""
    plan, progress = request.status.plan, request.progress
    if request.phase.terminal or plan is None or progress is None or progress.failure is not None:
        return []
    return [url for url in checked_urls(plan, progress) if url.is_worse]
