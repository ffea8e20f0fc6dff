"""Does what a form of a request's page has shown, or nothing."""

from collections.abc import Mapping
from datetime import UTC, datetime
from http import HTTPStatus

from countersign.api.approval_request import ApprovalRequest
from countersign.client import proposals, reviews, signing
from countersign.client.errors import ClientError
from countersign.client.signing import Decision
from countersign.client.targets.holds import end_hold
from countersign.client.transport.decoding import read
from countersign.cluster.interface import PatchType
from countersign.errors import ApiError
from countersign.server import words
from countersign.server.forms import standing_of
from countersign.server.pages import RejectedFormError, User
from countersign.server.words import page_text
from countersign.view.summary import summary_of

_DECISIONS = {
    "approve": Decision.APPROVE,
    "deny": Decision.DENY,
    "break-glass": Decision.BREAK_GLASS,
}
_ATTEMPTS = 3
_FAILED_PRECONDITION = (HTTPStatus.CONFLICT, HTTPStatus.UNPROCESSABLE_ENTITY)


async def act(user: User, name: str, action: str, form: Mapping[str, str]) -> str:
    """Perform the action of a form, and return the request to show next.

    Each write has preconditions. If one fails, the form is compared with the request again. Raises
    ``ClientError`` and ``ApiError``.
    """
    for attempt in range(1, _ATTEMPTS + 1):
        request = await user.client.request(name)
        if not (await standing_of(user, request, datetime.now(UTC))).has_shown(action, form):
            raise RejectedFormError(_what_has_happened(request, form))
        try:
            return await _perform(user, request, action, form.get("comment", "").strip() or None)
        except ApiError as error:
            if error.code not in _FAILED_PRECONDITION or action == "undo" or attempt == _ATTEMPTS:
                raise
    raise AssertionError("the last attempt returns or raises")


def _what_has_happened(request: ApprovalRequest, form: Mapping[str, str]) -> str:
    uid, digest, *_ = f"{form.get('shown', '')}  ".split(" ")
    if uid != request.metadata.uid:
        return page_text(
            "Your decision was not recorded, because the request was deleted and created again."
        )
    if (plan := request.status.plan) is not None and digest != plan.digest:
        return page_text(
            "Your decision was not recorded, because the plan has changed since it was shown."
        )
    return page_text(
        "Your decision was not recorded, because the request has changed. It was then: {state}.",
        state=summary_of(request, words.current()).state,
    )


async def _perform(user: User, request: ApprovalRequest, action: str, comment: str | None) -> str:
    client, name = user.client, request.key
    match action:
        case "approve" | "deny" | "break-glass":
            await _sign(user, request, _DECISIONS[action], comment)
        case "accept":
            await reviews.review(client, request, user.person, "Accept", comment)
        case "object":
            await reviews.review(client, request, user.person, "Object", comment)
        case "withdraw":
            await client.patch(name, signing.withdrawal(request, user.person), PatchType.JSON)
        case "cancel" | "roll-back" | "keep":
            roll_back, keep = action == "roll-back", action == "keep"
            await proposals.cancel(
                client, name, comment, roll_back=roll_back, keep=keep, shown=request
            )
        case "release":
            await end_hold(client, name, request.metadata.uid)
        case _:
            return read((await proposals.undo(client, request, comment))[0]).key
    return name


async def _sign(
    user: User, request: ApprovalRequest, decision: Decision, comment: str | None
) -> None:
    if decision is Decision.BREAK_GLASS and comment is None:
        raise ClientError("Break-glass requires a reason, so nothing was submitted.")
    digest = signing.digest_to_sign(request, user.person, None, decision)
    if signing.lacks_comment(request, decision, comment):
        raise ClientError(
            "A policy requires a comment, so nothing was submitted. Explain why you approve."
        )
    body = signing.signature_body(request, user.person, decision, digest, comment)
    # Another approval in between would decide whether this one starts the request.
    body["metadata"]["resourceVersion"] = request.metadata.resource_version
    manager = signing.field_manager(user.person)
    await user.client.patch(request.key, body, PatchType.APPLY, manager=manager)
