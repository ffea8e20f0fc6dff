"""Signs requests and withdraws signatures."""

import hashlib
from enum import StrEnum
from http import HTTPStatus

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.client.api import Client, command_on
from countersign.client.approvers import against_own_approval, how_to_correct, signature_of
from countersign.client.errors import ClientError, NotFoundError
from countersign.client.person import Person
from countersign.cluster.interface import JsonObject, PatchType
from countersign.errors import ApiError
from countersign.schema.resources import API_VERSION, KIND
from countersign.text.untrusted import one_line

ALONE = (
    "A team can allow the users on call to approve their own requests in an emergency "
    "(docs/guides/on-call.md)."
)
"""What to do if no other approver is available."""
_MAX_MANAGER = 128
"""Bytes. The API server rejects longer field managers."""
_WITHDRAWAL_ATTEMPTS = 5
_REJECTIONS = (HTTPStatus.FORBIDDEN, HTTPStatus.UNPROCESSABLE_ENTITY, HTTPStatus.CONFLICT)


class Decision(StrEnum):
    """The decision of a signature. BREAK_GLASS approves in an emergency, without others."""

    APPROVE = "Approve"
    DENY = "Deny"
    BREAK_GLASS = "BreakGlass"

    @property
    def field_value(self) -> str:
        """The value of the field ``decision`` of a signature."""
        return "Deny" if self is Decision.DENY else "Approve"


# --- Approve and deny -----------------------------------------------------------------------------


def if_alone(request: ApprovalRequest | None) -> str:
    """Return what a requester can do if no other approver is available. None is not planned yet."""
    own = request.status.own_approval if request is not None else None
    if own is not None and own.groups and own.why_not is None:
        groups = " or ".join(own.groups)
        return f"In an emergency, members of {groups} can approve their own with --break-glass."
    if request is not None and (count := request.status.required_signatures or 1) > 1:
        who = f"other users who may approve {request.status.risk_level} risk"
        return f"It needs {count} {who}, so you cannot finish it alone."
    return ALONE if own is None else "Break-glass is not possible for this plan either."


async def check_own_approval(client: Client, request: ApprovalRequest, person: Person) -> None:
    """Raise ``ClientError`` if the user has proposed a request, and cannot break the glass."""
    if not request.is_proposed_by(person.name):
        return
    if (why := await against_own_approval(client, request, person)) is not None:
        raise ClientError(
            f"You ({person.name}) proposed {request.key} and cannot approve it alone: {why}. "
            "Another user must approve it."
        )


def digest_to_sign(
    request: ApprovalRequest,
    person: Person,
    expected: str | None,
    decision: Decision = Decision.APPROVE,
) -> str:
    """The digest of the current plan. Raises ``ClientError`` if the user cannot sign it.

    ``expected`` is the digest of the plan that the user has already seen, if any. A requester
    passes only with break-glass, which ``check_own_approval`` checks further.
    """
    _must_be_pending(request, "signed")
    plan = request.current_plan
    if plan is None:
        raise ClientError(
            f"{request.key} has no plan yet.",
            hint=f"Wait for it: {command_on(request, 'wait', '--for planned')}.",
        )
    may_be_own = decision is Decision.BREAK_GLASS and request.status.own_approval is not None
    if request.is_proposed_by(person.name) and not may_be_own:
        raise ClientError(
            f"You ({person.name}) proposed {request.key} and cannot approve or deny it. Another "
            f"user must. {if_alone(request)}",
            hint=f"To cancel it: {command_on(request, 'cancel')}.",
        )
    if request.spec.dry_run:
        raise ClientError(f"{request.key} is a dry run and cannot be approved or denied.")
    if request.is_authored_by(person.name) and decision is not Decision.DENY:
        raise ClientError(
            f"You ({person.name}) are the author of {request.key} and cannot approve it. Another "
            "user must.",
            hint=f"To deny it: {command_on(request, 'deny')}.",
        )
    if (entry := signature_of(request, person.name)) is not None and entry.is_from_git:
        raise ClientError(
            f"{entry.recorded_by} has recorded your decision on {request.key} from Git, and would "
            f"write it again. {how_to_correct(plan.digest)}."
        )
    if expected is not None and plan.digest != expected:
        raise _changed(request)
    return plan.digest


def lacks_comment(request: ApprovalRequest, decision: Decision, comment: str | None) -> bool:
    """Whether the signature would not count, because a policy requires a comment."""
    is_bare = decision is Decision.APPROVE and not (comment or "").strip()
    return is_bare and request.needs_comment


async def sign(
    client: Client,
    request: ApprovalRequest,
    person: Person,
    decision: Decision,
    digest: str,
    comment: str | None,
) -> JsonObject:
    """Sign the plan with this digest. Returns the request."""
    body = signature_body(request, person, decision, digest, comment)
    try:
        return await client.patch(request.key, body, PatchType.APPLY, manager=field_manager(person))
    except ApiError as error:
        if error.code not in _REJECTIONS:
            raise
        # If the request has changed, that explains more than the server's message.
        latest = await client.request(request.key)
        if latest.metadata.uid != request.metadata.uid:
            raise ClientError(
                f"{request.key} was deleted and recreated since it was shown, so nothing was "
                "submitted.",
                hint=f"Review the new one: {command_on(request, 'show')}.",
            ) from error
        if latest.phase is not Phase.PENDING:
            raise ClientError(
                f"{request.key} was decided in the meantime and is {latest.phase}. Nothing was "
                "submitted."
            ) from error
        if latest.status.plan is None or latest.status.plan.digest != digest:
            raise _changed(request) from error
        raise


def signature_body(
    request: ApprovalRequest, person: Person, decision: Decision, digest: str, comment: str | None
) -> JsonObject:
    """The server-side apply patch with the user's signature.

    It contains the groups, because API servers without MutatingAdmissionPolicy do not add them.
    """
    entry: JsonObject = {"signer": person.name, "decision": decision.field_value, "plan": digest}
    if groups := _groups_for(request, person):
        entry["groups"] = list(groups)
    if comment is not None:
        entry["comment"] = one_line(comment)
    if decision is Decision.BREAK_GLASS:
        entry["breakGlass"] = True
    metadata = request.metadata
    return {
        "apiVersion": API_VERSION,
        "kind": KIND,
        # The UID prevents signing a later request of the same name.
        "metadata": {"name": metadata.name, "namespace": metadata.namespace, "uid": metadata.uid},
        "spec": {"signatures": [entry]},
    }


def _groups_for(request: ApprovalRequest, person: Person) -> tuple[str, ...]:
    return person.within(request.status.policy_groups).groups_to_sign_with


def field_manager(person: Person) -> str:
    """The field manager for signatures: the user name, as the manual recommends.

    With a shared one, each signature would remove the others.
    """
    if len(person.name.encode()) <= _MAX_MANAGER and person.name.isprintable():
        return person.name
    return "countersign-" + hashlib.sha256(person.name.encode()).hexdigest()[:32]


def is_signed(
    request: ApprovalRequest, person: Person, decision: Decision, digest: str, comment: str | None
) -> bool:
    """Whether the user has already signed with this decision, digest and comment."""
    entry = signature_of(request, person.name)
    if entry is None or entry.recorded_by is not None:
        return False
    # A policy can have named another of the user's groups since.
    counted = {*_groups_for(request, person)} & {*request.status.policy_groups}
    return (
        entry.decision == decision.field_value
        and counted <= {*entry.groups}
        and entry.plan == digest
        and bool(entry.break_glass) == (decision is Decision.BREAK_GLASS)
        and (comment is None or entry.comment == one_line(comment))
    )


def outdated(request: ApprovalRequest, person: Person) -> str | None:
    """The warning that the user has approved an outdated plan; None if it is not."""
    plan, entry = request.current_plan, signature_of(request, person.name)
    if request.phase is not Phase.PENDING or plan is None or entry is None:
        return None
    if entry.why_not_for(plan) is None:
        return None
    return (
        "The request has a new plan, so your approval does not count. Review the new plan and "
        "approve again."
    )


def why_ineffective(before: ApprovalRequest, after: ApprovalRequest, person: Person) -> str | None:
    """Why the user's approval has not done what it was for; None if it has.

    ``before`` is the request without that approval, and ``after`` once the operator has counted it.
    """
    entry = signature_of(after, person.name)
    if entry is None or entry.decision == "Deny" or after.phase is not Phase.PENDING:
        return None
    if entry.break_glass:
        # With a valid one, nothing is missing, even if the request waits for a freeze to end.
        is_waiting = bool(after.status.missing_signatures)
        return "Your break-glass approval has not approved it." if is_waiting else None
    if why := after.why_ignored(entry):
        return f"Your approval does not count: {why}."
    missing = before.status.missing_signatures
    if not missing or signature_of(before, person.name) is not None:
        return None
    is_wanted = any(each.accepts(person.name, entry.groups) for each in missing)
    overrides = any({*block.override_groups} & {*entry.groups} for block in before.status.blocks)
    return None if is_wanted or overrides else "Your approval is not one of those that it needs."


# --- Withdraw -------------------------------------------------------------------------------------


async def withdraw(client: Client, name: str) -> JsonObject:
    """Remove the user's signature. Returns the request."""
    person = await client.who()
    for attempt in range(1, _WITHDRAWAL_ATTEMPTS + 1):
        request = await client.request(name)
        try:
            return await client.patch(name, withdrawal(request, person), PatchType.JSON)
        except ApiError as error:
            if not has_moved(error) or attempt == _WITHDRAWAL_ATTEMPTS:
                raise
    raise AssertionError("the last attempt returns or raises")


def withdrawal(request: ApprovalRequest, person: Person) -> list[JsonObject]:
    """The JSON patch that removes the user's signature if its index has not changed."""
    _must_be_pending(request, "withdrawn from")
    for at, each in enumerate(request.spec.signatures):
        if each.signer == person.name:
            path = f"/spec/signatures/{at}"
            return [
                {"op": "test", "path": "/metadata/uid", "value": request.metadata.uid},
                {"op": "test", "path": f"{path}/signer", "value": person.name},
                {"op": "remove", "path": path},
            ]
    raise NotFoundError(
        f"You ({person.name}) have not approved {request.key}: there is nothing to withdraw."
    )


def has_moved(error: ApiError) -> bool:
    """Whether a ``test`` of the JSON patch failed, because the signature's index has changed."""
    failed = "the server rejected our request due to an error in our request"
    return error.code == HTTPStatus.UNPROCESSABLE_ENTITY and failed in str(error)


def _must_be_pending(request: ApprovalRequest, what: str) -> None:
    if request.phase is not Phase.PENDING:
        is_open = request.awaits_review
        raise ClientError(
            f"{request.key} is {request.phase}: it has been decided, and can no longer be {what}.",
            hint=f"It waits for a review: {command_on(request, 'show')}." if is_open else "",
        )


def _changed(request: ApprovalRequest) -> ClientError:
    return ClientError(
        f"The plan of {request.key} has changed since it was shown, so nothing was submitted.",
        hint=f"Review the new one: {command_on(request, 'show')}.",
    )
