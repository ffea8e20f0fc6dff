"""Builds ``status.hold.message``: how long a hold lasts, or where and why it has ended."""

from collections.abc import Iterator

from countersign.api.approval_request import ApprovalRequest
from countersign.api.hold import HeldObject, HoldCause, HoldStatus
from countersign.api.phase import Phase
from countersign.schema.models import format_seconds
from countersign.schema.notices import NOT_HELD
from countersign.text.untrusted import clip_before

_CAUSES: dict[str | None, str] = {
    HoldCause.FIELD_EDITED: "{ended}: a user, a controller or a later request changed {field}.",
    HoldCause.FIELD_SYNCED: "{ended}: a sync brought another value for {field}.",
    HoldCause.PARTNER_SYNCED: "{ended}: a sync changed {field}, on which a held field depends.",
    HoldCause.TAKEN_OVER: "{ended}: a later hold took over {field}, and has ended.",
    HoldCause.TOO_LARGE: "{ended}: its annotations have reached their size limit.",
    HoldCause.OBJECT_DELETED: "{ended}: the object was deleted, and the change with it.",
    HoldCause.MARKS_REMOVED: "{ended}: a write removed the label or the annotation of the hold.",
    HoldCause.REQUEST_FAILED: "{ended}: the request did not succeed.",
    HoldCause.REQUEST_DELETED: "Nothing is held, because the request was deleted.",
    HoldCause.RELEASED: "The hold was ended by {user}.",
    HoldCause.UNDONE: "{ended}: the change was undone.",
}
_WITHOUT_CAUSE = {
    "Expired": "The hold has expired, so the next sync applies the values in Git.",
    "Superseded": (
        "A held field, or one that depends on it, was changed, so the hold has ended. Git's values "
        "apply from the next sync."
    ),
    "Ended": "Nothing is held: the change was undone, or the hold was removed from the object.",
}


def hold_message(request: ApprovalRequest, hold: HoldStatus, problem: str) -> str:
    """Build a hold's message: where and why it has ended, then how long the rest lasts."""
    reported = request.status.hold
    if reported is not None and hold == reported.model_copy(update={"message": hold.message}):
        return reported.message  # Otherwise, its sentences would change places.
    ended = [held for held in hold.objects if held.is_lost or held.state == "Ended"]
    earlier = reported.objects if reported else ()
    ended.sort(key=lambda held: held in earlier)  # The latest news survives the length limit.
    causes = " ".join(dict.fromkeys(" ".join(_ending_sentences(request, held)) for held in ended))
    state = _state_sentence(request, hold, has_endings=bool(ended))
    return clip_before(causes, "".join(f" {text}" for text in (state, problem) if text)).strip()


def _ending_sentences(request: ApprovalRequest, held: HeldObject) -> Iterator[str]:
    """Yield the sentences on why the hold on one object has ended, and what follows."""
    if held.reason not in _CAUSES:
        yield _WITHOUT_CAUSE[held.state]
        return
    target = request.holdable_steps[held.step].described
    whole, part = f"The hold on {target} has ended", f"Part of the hold on {target} has ended"
    yield _CAUSES[held.reason].format(
        ended=part if held.state == "Held" else whole,
        field=held.field or "<unknown>",
        user=request.spec.hold_ended_by,
    )
    if held.reason not in (HoldCause.OBJECT_DELETED, HoldCause.UNDONE):
        yield "Unless Git has the change, syncs revert it."


def _state_sentence(request: ApprovalRequest, hold: HoldStatus, *, has_endings: bool) -> str:
    """Return the sentence on a hold's overall state, such as until when it lasts.

    The result is empty if the sentences on its endings already cover that.
    """
    until = format_seconds(hold.until)
    if hold.expires_soon:
        return f"The hold expires at {until}. Merge the change, or Git reverts it."
    if hold.state == "Held":
        subject = "The other changes are" if has_endings else "The change is"
        return f"{subject} held until {until}."
    if hold.objects:
        return "" if has_endings else _persisted_sentence(request)
    is_failed = request.phase is not Phase.SUCCEEDED
    return (
        "Nothing is held, because the request did not succeed." if is_failed else "Nothing is held."
    )


def _persisted_sentence(request: ApprovalRequest) -> str:
    """Return the sentence for a hold that has ended because Git has the change."""
    plan = request.status.plan
    if plan is not None and any(notice.reason == NOT_HELD for notice in plan.all_notices):
        return (
            "Git no longer reverts the held fields. It may have reverted those that were not held."
        )
    return "Git no longer reverts the change, so the hold has ended."
