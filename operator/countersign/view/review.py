"""Says that one user has decided on a request, and what has become of the review of that."""

from countersign.api.approval_request import ApprovalRequest
from countersign.api.review import ReviewState
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase

APPROVED_ALONE = Phrase("Proposed and approved by {names} alone.")


def decision_sentence(request: ApprovalRequest) -> str:
    """Return the sentence that the requester has approved alone; empty if they have not."""
    if not request.is_approved_by_requester:
        return ""
    return ENGLISH.word(APPROVED_ALONE.of(names=request.spec.requested_by))


def review_sentence(request: ApprovalRequest, language: Language = ENGLISH) -> str:
    """Return the state of a request's review, without the comment; empty if it has none."""
    if (status := request.status.review) is None:
        return ""
    if (review := request.review) is not None:
        sentence = Phrase("{name} has reviewed it, and objects.")
        if status.state is ReviewState.ACCEPTED:
            sentence = Phrase("{name} has reviewed it, and accepts it.")
        return language.word(sentence.of(name=review.reviewer))
    if status.state is ReviewState.NOT_REVIEWED:
        return language.word(Phrase("It was closed without a valid review."))
    if not request.awaits_review:
        return language.word(Phrase("It has a review that the operator has not counted yet."))
    sentence = Phrase("Another approver has to review this break-glass approval by {time}.")
    if status.overdue:
        sentence = Phrase("The review of this break-glass approval was due at {time}.")
    return language.word(sentence.of(time=language.time(status.due_at)))
