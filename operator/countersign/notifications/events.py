"""The Events that warn of what went wrong after an execution, and of weakened protection."""

from collections.abc import Iterator
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import ConditionType
from countersign.api.events import EventDraft, event_regarding
from countersign.api.hold import HoldCause, HoldStatus
from countersign.api.review import ReviewState, ReviewStatus
from countersign.notifications.protection import ProtectionNotification, ProtectionState
from countersign.notifications.request_updates import is_withdrawn
from countersign.view.review import review_sentence


def warnings_since(before: ApprovalRequest, after: ApprovalRequest) -> tuple[EventDraft, ...]:
    """The Events to post when follow-up tasks have changed the status of a request."""
    earlier = {event.step for event in later_warnings(before)}
    return tuple(event for event in later_warnings(after) if event.step not in earlier)


def later_warnings(request: ApprovalRequest) -> Iterator[EventDraft]:
    """The Events for what has gone wrong since a request succeeded."""
    status = request.status
    if (reverted := status.condition(ConditionType.REVERTED)) is not None:
        yield EventDraft("reverted", "Warning", "Reverted", reverted.message)
    elif request.why_it_did_not_help is not None and is_withdrawn(request):
        # An undo or a score writes the answer elsewhere, but the same task follows each No.
        yield EventDraft("did-not-help", "Warning", "DidNotHelp", request.why_it_did_not_help)
    if status.hold is not None:
        yield from _hold_warnings(status.hold)
    if status.review is not None and (reason := _review_warning(status.review)):
        yield EventDraft(f"review-{reason.lower()}", "Warning", reason, review_sentence(request))


def _review_warning(review: ReviewStatus) -> str | None:
    """Return the reason of the Event for a review that went wrong; None for any other."""
    if review.state is ReviewState.OPEN:
        return "ReviewOverdue" if review.overdue else None
    reasons = {ReviewState.OBJECTED: "ReviewObjected", ReviewState.NOT_REVIEWED: "NotReviewed"}
    return reasons.get(review.state)


def _hold_warnings(hold: HoldStatus) -> Iterator[EventDraft]:
    """Yield an Event for each held change that was overwritten or released.

    A release is reported because it may precede the merge, so the change can be lost.
    """
    for held in hold.objects:
        if held.is_lost or held.reason == HoldCause.RELEASED:
            step = f"hold-{held.step}-{held.losses or 1 if held.is_lost else 'released'}"
            state = "Superseded" if held.state == "Held" else held.state
            yield EventDraft(step, "Warning", f"Hold{state}", hold.message)


def protection_event(
    namespace: ProtectionState, message: ProtectionNotification, *, instance: str
) -> dict[str, Any]:
    """The Event that protection was weakened. It is stored in the namespace itself."""
    sentences = []
    if message.mode != message.previous_mode:
        sentences.append(f"Protection changed from {message.previous_mode} to {message.mode}.")
    if message.added_writers:
        sentences.append(f"New writers: {', '.join(message.added_writers)}.")
    note = " ".join([*sentences, "The API server's audit log shows the user."])
    reason = message.step.title().replace("-", "")
    draft = EventDraft(f"protection-{namespace.version}", "Warning", reason, note)
    regarding = {
        "apiVersion": "v1",
        "kind": "Namespace",
        "namespace": namespace.name,  # Without it, the Event would have to be in ``default``.
        "name": namespace.name,
        "uid": namespace.uid,
    }
    name = f"{namespace.name}-{draft.step}"
    return event_regarding(name, regarding, draft, message.time, instance)
