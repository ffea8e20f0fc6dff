"""The follow-up task that waits for the review of a break-glass approval."""

from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.review import REVIEW_PERIOD, ReviewState, ReviewStatus
from countersign.api.tasks import REVIEW, TaskResult, TaskState, pending
from countersign.incidents.repair import ExecutedRequest

REVIEW_POLICY = "countersign-review"
"""The admission policy that checks who writes ``spec.review``."""
_STATES = {"Accept": ReviewState.ACCEPTED, "Object": ReviewState.OBJECTED}


def review_needed(request: ApprovalRequest) -> TaskResult | None:
    """Return a pending task if the approval of a request that has just ended needs a review."""
    approval, ended_at = request.status.approval, request.ended_at
    if approval is None or approval.review_within is None or ended_at is None:
        return None
    due_at = ended_at + approval.review_within
    return TaskResult(TaskState.PENDING, review=ReviewStatus(state=ReviewState.OPEN, due_at=due_at))


async def follow_review(executed: ExecutedRequest) -> TaskResult:
    """Record the review, or that it is overdue. The task stays pending while the review is open."""
    request, now = executed.request, executed.now
    if (status := request.status.review) is None:
        return TaskResult(TaskState.SKIPPED, "The installed CRD has no status.review.")

    def closed(state: ReviewState, task_state: TaskState, message: str | None = None) -> TaskResult:
        review = status.model_copy(update={"state": state, "closed_at": now})
        return TaskResult(task_state, message, review=review)

    if (review := request.spec.review) is not None:
        # If the admission policy did not exist when the request was created, anyone may have
        # written the field.
        if await executed.repository.is_checked_by(REVIEW_POLICY, request):
            return closed(_STATES[review.verdict], TaskState.DONE)
        why = f"spec.review is ignored, because the request predates the policy {REVIEW_POLICY}."
        return closed(ReviewState.NOT_REVIEWED, TaskState.DEAD, why)
    if now >= _closes_at(request):
        why = f"No one has reviewed it within {REVIEW_PERIOD.days} days."
        return closed(ReviewState.NOT_REVIEWED, TaskState.DEAD, why)
    return TaskResult(
        TaskState.PENDING, review=status.model_copy(update={"overdue": now >= status.due_at})
    )


def next_review_check(request: ApprovalRequest) -> datetime | None:
    """Return when an open review becomes overdue or is closed; None if none is open."""
    status = request.status.review
    if status is None or not request.awaits_review or REVIEW not in pending(request.status.tasks):
        return None
    return _closes_at(request) if status.overdue else status.due_at


def _closes_at(request: ApprovalRequest) -> datetime:
    return request.status.tasks[REVIEW].since + REVIEW_PERIOD
