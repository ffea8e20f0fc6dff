"""What the top of a request's page says about decisions, also before the operator has seen them."""

from collections.abc import Iterator

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import MOVING, Phase
from countersign.api.review import ReviewState
from countersign.client.waiting import is_unseen
from countersign.server.words import page_text
from countersign.view.approvals import actor, counted_approvals, has_approved
from countersign.view.model import RequestView


def decisions_on(request: ApprovalRequest, user: str, view: RequestView) -> Iterator[str]:
    """Yield sentences about the user's own approval, and about what waits for the operator."""
    is_pending = request.phase is Phase.PENDING
    is_approved = is_pending and has_approved(request, user)
    if waiting := _waiting(request, user):
        yield waiting
        yield page_text("The operator has not acted on that yet.")
    elif is_approved and is_unseen(request):
        yield page_text(
            "You have approved it. The operator has not counted the latest approvals yet."
        )
    elif is_approved:
        yield page_text("You have approved it.")
        yield from view.missing[:1]
    elif is_pending and is_unseen(request) and _has_lost_approval(request):
        yield page_text("An approval was withdrawn.")
        yield page_text("The operator has not acted on that yet.")
    elif is_pending and request.current_plan and is_unseen(request):
        yield page_text("The operator has not counted the latest decisions yet.")


def _has_lost_approval(request: ApprovalRequest) -> bool:
    return counted_approvals(request) > len(request.spec.signatures)


def _waiting(request: ApprovalRequest, user: str) -> str | None:
    spec, review = request.spec, request.status.review
    if denial := request.uncounted_denial:
        name = actor(denial.signer, request.metadata.namespace).short
        by_another = page_text("{name} has denied it.", name=name)
        return page_text("You have denied it.") if denial.signer == user else by_another
    if request.phase is Phase.PENDING and spec.cancelled:
        return page_text("Its cancellation was requested.")
    if request.phase in MOVING and not request.is_rolling_back:
        return _asked_of_execution(request)
    if spec.review and review is not None and review.state is ReviewState.OPEN:
        return page_text("{name} has reviewed it.", name=spec.review.reviewer)
    if spec.hold_ended and request.may_hold and not request.hold_error:
        return page_text("The end of its hold was requested.")
    return None


def _asked_of_execution(request: ApprovalRequest) -> str | None:
    """The execution records a cancellation as its failure, and may then go on observing."""
    has_stopped = request.progress is not None and request.progress.failure is not None
    match request.response_to_cancellation:
        case "roll back":
            return page_text("Its rollback was requested.")
        case "leave" if request.spec.keep:
            return page_text("An approver has asked to keep it.")
        case "leave" | "observe" if not (has_stopped or request.is_observed):
            return page_text("Its cancellation was requested.")
        case _:
            return None
