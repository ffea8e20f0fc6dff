"""Creates requests, and cancels or undoes them."""

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import cache
from http import HTTPStatus
from typing import Any

from pydantic import ValidationError

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import (
    DESCRIPTION_LIMIT,
    MAX_REQUEST_STEPS,
    ApprovalRequestSpec,
    RequestStep,
)
from countersign.api.approval_request_status import COMPLETED_ON
from countersign.api.phase import MOVING, OPEN, Phase
from countersign.client.admission_phrases import MISSING_USER_FIELDS
from countersign.client.api import Client, command_on, in_phases
from countersign.client.errors import ClientError
from countersign.client.groups import as_approver_of
from countersign.client.person import Person, Tier
from countersign.client.transport.decoding import read_or_none
from countersign.client.transport.gather import gather
from countersign.client.transport.listing import newest
from countersign.cluster.interface import JsonObject, PatchType
from countersign.errors import ApiError
from countersign.incidents.links import QUALIFIED_NAME, locate_incident
from countersign.operations.model.operation import Operation
from countersign.operations.model.safeguards import rollback_after
from countersign.operations.model.wait import Wait
from countersign.parsing import Foreign, Rejection
from countersign.parsing.request_secrets import secret_problem
from countersign.schema.resources import API_VERSION, KIND
from countersign.text.suggestions import suggested
from countersign.text.untrusted import clip, one_line
lazy from countersign.client.proposing.undo_operations import caveats, undo_operations
lazy from countersign.parsing.runbook import parse_steps

_MAX_PREFIX = 48
"""Leaves space for suffixes, which names of other objects add to that of the request."""
_TERMS = {
    "service_account_name",
    "author",
    "not_before",
    "expires_after",
    "required_signatures",
    "risk_level",
    "retry",
    "verify",
    "rollback_on_failure",
    "hold",
    "undoes",  # A policy can approve an undo without approvers.
}
"""When, how and as whom the action is approved and run. The other fields give the reason."""


async def propose(client: Client, body: JsonObject) -> JsonObject:
    """Create a request in the chosen namespace, that of the body, or the default one.

    Raises ``ClientError``, and sends nothing, if it contains a password or the data of a Secret.
    """
    spec, namespace = body["spec"], namespace_of(client, body)
    if problem := _description_problem(spec) or secret_problem(spec):
        raise ClientError(f"Nothing was sent: {problem}")
    body["metadata"]["namespace"] = namespace
    try:
        return await client.create(namespace, body)
    except ApiError as error:
        missing = [
            field
            for field, message in MISSING_USER_FIELDS.items()
            if message in str(error) and field not in spec
        ]
        if not missing:
            raise
    spec[missing[0]] = (await client.who()).name
    return await client.create(namespace, body)


def _description_problem(spec: JsonObject) -> str | None:
    if (length := len(str(spec.get("description", "")))) <= DESCRIPTION_LIMIT:
        return None
    return (
        f"The description has {length} characters, and the limit is {DESCRIPTION_LIMIT}. Shorten "
        "it, for example to the subject of your commit, and give the rest as a link."
    )


@dataclass(frozen=True)
class Proposal:
    """A request that was created, or an open one of the same user that proposes the same.

    ``other`` is an open request of another user that proposes the same action, and ``denied`` the
    latest one that an approver denied today.
    """

    item: JsonObject
    created: bool
    other: ApprovalRequest | None = None
    denied: ApprovalRequest | None = None


async def propose_once(client: Client, body: JsonObject) -> Proposal:
    """Create a request, unless the user has proposed the same action and it has not ended.

    A request with a name is always created.
    """
    same, denied = await gather(_open_requests_like(client, body), denied_like(client, body))
    if same and "name" not in body["metadata"]:
        me = (await client.who()).name
        for item in same:
            if item["spec"].get("requestedBy") == me and _same_terms(item["spec"], body["spec"]):
                return Proposal(item, created=False)
    other = read_or_none(same[0]) if same else None
    try:
        return Proposal(await propose(client, body), created=True, other=other, denied=denied)
    except ApiError as error:
        if error.code != HTTPStatus.CONFLICT or "name" not in body["metadata"]:
            raise
        namespace, name = namespace_of(client, body), body["metadata"]["name"]
        raise ClientError(
            f"The request {namespace}/{name} already exists, and nothing new was proposed. Choose "
            "another name, or omit it.",
            hint=f"To follow the existing one: {suggested(f'wait {name} -n {namespace}')}.",
        ) from error


async def find_same(client: Client, body: JsonObject) -> ApprovalRequest | None:
    """The latest open request that proposes the same action; None if the user may not look."""
    same = await _open_requests_like(client, body)
    return read_or_none(same[0]) if same else None


async def _open_requests_like(client: Client, body: JsonObject) -> list[JsonObject]:
    """The open requests that propose the same action, the latest first."""
    return await _requests_like(client, body, in_phases(OPEN))


async def denied_like(client: Client, body: JsonObject) -> ApprovalRequest | None:
    """The latest request that proposes the same action and that an approver denied today, in UTC.

    A policy's denial does not count: the new request may have what was missing, such as a ticket.
    """
    today = f"{COMPLETED_ON}={datetime.now(UTC).date()}"
    denied = await _requests_like(client, body, f"{in_phases([Phase.DENIED])},{today}")
    requests = (each for each in map(read_or_none, denied) if each and each.phase is Phase.DENIED)
    return next((each for each in requests if not each.denied_by_policy), None)


async def _requests_like(client: Client, body: JsonObject, fields: str) -> list[JsonObject]:
    """The selected requests that propose the same action, the latest first."""
    namespace = namespace_of(client, body)
    if body["spec"].get("dryRun"):
        return []
    # Most namespaces have no such request, and loading the parser takes long.
    wanted = cache(lambda: operations_of(body["spec"], namespace))

    def is_same(item: JsonObject) -> bool:
        if not may_run(item) or wanted() is None:
            return False
        return operations_of(item["spec"], namespace) == wanted()

    try:
        return [*reversed(await newest(client.pages(namespace, fields), is_same, None))]
    except ApiError:
        return []


def may_run(item: JsonObject) -> bool:
    """Whether an open request is neither a dry run nor being cancelled."""
    return not item["spec"].get("dryRun") and not item["spec"].get("cancelled")


def _same_terms(*specs: JsonObject) -> bool:
    """Whether two requests have the same ``_TERMS`` and observation period, perhaps by default."""
    try:
        first, second = (ApprovalRequestSpec.model_validate(each) for each in specs)
    except ValidationError:
        return False
    is_same = first.model_dump(include=_TERMS) == second.model_dump(include=_TERMS)
    periods = {rollback_after(each.observe_for) for each in (first, second)}
    return is_same and len(periods) == 1


def operations_of(spec: JsonObject, namespace: str) -> list[Operation | Wait] | None:
    """The operations and waits that a request proposes, in order; None if one is not valid."""
    written = spec.get("steps") or [spec]
    try:
        steps = [RequestStep.model_validate(each) for each in written]
    except ValidationError, TypeError:
        return None
    actions = parse_steps([step.operation or step.action or "" for step in steps])
    parsed = [action.meaning for action in actions]
    if any(isinstance(step, Rejection | Foreign) for step in parsed):
        return None
    return [step.in_namespace(namespace) for step in parsed if isinstance(step, Operation | Wait)]


def namespace_of(client: Client, body: JsonObject) -> str:
    """Where a request is created."""
    named: str | None = body["metadata"].get("namespace")
    return client.chosen_namespace or named or client.namespace


def request_body(
    operation: Operation, spec: Mapping[str, Any], name: str | None = None
) -> JsonObject:
    """The body of a new request. Empty values of ``spec`` are left out.

    Without a name, the API server generates one, such as restart-web-x7k2p.
    """
    metadata = {"name": name} if name else {"generateName": f"{name_prefix(operation)}-"}
    namespaces = {each.namespace for each in operation.all_targets}
    if len(namespaces) == 1 and (namespace := namespaces.pop()):
        metadata["namespace"] = namespace
    return {
        "apiVersion": API_VERSION,
        "kind": KIND,
        "metadata": metadata,
        "spec": without_empty(spec),
    }


def name_prefix(operation: Operation) -> str:
    """The beginning of a generated name, such as ``restart-web``."""
    verb = re.sub(r"(?<!^)(?=[A-Z])", "-", operation.type).lower().removesuffix("-rollout")
    names = [each.name for each in operation.all_targets if each.name]
    words = re.sub(r"[^a-z0-9]+", "-", f"{verb}-{names[0] if names else ''}".lower())
    return words[:_MAX_PREFIX].strip("-")


def without_empty(values: Mapping[str, Any]) -> JsonObject:
    return {key: value for key, value in values.items() if value not in (None, "")}


# --- Cancel and undo ------------------------------------------------------------------------------


async def cancel(
    client: Client,
    name: str,
    comment: str | None = None,
    *,
    roll_back: bool = False,
    keep: bool = False,
    shown: ApprovalRequest | None = None,
) -> JsonObject:
    """Cancel a request, or stop its execution. Returns it.

    With ``roll_back``, the operator then runs the approved rollback. With ``keep``, it leaves
    the changes in place. Both also work after a plain cancellation. With the version that the user
    was ``shown``, it cancels no other request of that name, and none that has started since.
    """
    spec: JsonObject = {"cancelled": True} | ({"rollBack": True} if roll_back else {})
    if comment is not None:
        spec["cancelComment"] = one_line(comment)
    if keep and roll_back:
        raise ClientError("A change cannot be both kept and rolled back. Choose one.")
    if keep or roll_back:
        request = await client.request(name)
        (_check_can_keep if keep else _check_can_roll_back)(request)
        spec |= {"keep": True} if keep else {}
        if keep or request.spec.cancelled:
            spec["cancelledBy"] = (await client.who()).name
        if request.spec.cancelled:  # The earlier comment may be another user's.
            spec.setdefault("cancelComment", None)
    else:
        spec |= await _canceling_user(client, name)
    body = {"spec": spec} | ({"metadata": _precondition(shown)} if shown else {})
    try:
        return await client.patch(name, body, PatchType.MERGE)
    except ApiError as error:
        if error.code == HTTPStatus.UNPROCESSABLE_ENTITY:
            request = await client.request(name)
            if request.phase.terminal:
                message = f"{request.key} is {request.phase} and can no longer be cancelled."
                raise ClientError(message) from error
        raise


def _precondition(shown: ApprovalRequest) -> JsonObject:
    """A running request changes all the time, but its cancellation keeps its meaning."""
    version = {"resourceVersion": shown.metadata.resource_version}
    return {"uid": shown.metadata.uid} | (version if shown.phase is Phase.PENDING else {})


async def _canceling_user(client: Client, name: str) -> JsonObject:
    """The user's name, if the rollback depends on it. Kubernetes before 1.36 does not add it."""
    with suppress(ApiError, ClientError):  # Nothing must keep a request from being stopped.
        request = await client.request(name)
        if request.response_if_canceled_by(None) == "roll back" and not request.spec.cancelled:
            return {"cancelledBy": (await client.who()).name}
    return {}


def _check_can_keep(request: ApprovalRequest) -> None:
    if request.phase not in MOVING or request.response_to_cancellation == "leave":
        raise ClientError(f"{request.key} is not running. Nothing was done.")


def _check_can_roll_back(request: ApprovalRequest) -> None:
    undo = command_on(request, "undo")
    if request.phase.terminal or request.response_to_cancellation not in (None, "observe"):
        state = request.phase if request.phase.terminal else "already being stopped"
        raise ClientError(f"{request.key} is {state}. To reverse what it leaves applied: {undo}")
    if not request.has_rollback_left:
        raise ClientError(
            f"The plan of {request.key} has no rollback, so nothing was done. Cancel it without "
            f"one, and then propose the reverse change: {undo}"
        )


async def undo(
    client: Client, request: ApprovalRequest, reason: str | None, name: str | None = None
) -> list[JsonObject]:
    """Propose to undo a request. Returns the new requests, which is usually one."""
    return [each.item for each in await undo_once(client, request, reason, name)]


async def undo_once(
    client: Client,
    request: ApprovalRequest,
    reason: str | None,
    name: str | None = None,
    *,
    links: Sequence[JsonObject] = (),
) -> list[Proposal]:
    """Propose the operations that undo a request, unless the user has done so before.

    They become the steps of one request. If there are too many, several requests are created, which
    are called NAME-1, NAME-2 and so on. Without ``links``, they have those of the request,
    because a policy may require its ticket.
    """
    operations = undo_operations(request)
    approval = request.status.approval
    is_sole = approval is not None and len(approval.signers) == 1
    tier = Tier(str(request.status.risk_level), request.metadata.namespace)
    person = await as_approver_of(client, await client.who(), tier) if is_sole else None
    spec = undo_spec(request, reason, person)
    spec |= {"links": list(links)} if links else {}
    starts = range(0, len(operations), MAX_REQUEST_STEPS)
    parts = [operations[at : at + MAX_REQUEST_STEPS] for at in starts]
    proposals = []
    for number, part in enumerate(parts, 1):
        own_name = f"{name}-{number}" if name and len(parts) > 1 else name
        proposals.append(await propose_once(client, _undo_body(request, part, spec, own_name)))
    return proposals


def undo_spec(request: ApprovalRequest, reason: str | None, person: Person | None) -> JsonObject:
    """The spec of an undo without its operations.

    ``undoAlone`` needs the groups of the sole approver, which Kubernetes before 1.36 does not add.
    """
    sentences = (reason or f"Undoes {request.key}.", clip(caveats(request)))
    signers = request.status.approval.signers if request.status.approval else ()
    groups = person.groups_to_sign_with if person and signers == (person.name,) else ()
    spec = {
        "description": " ".join(filter(None, sentences)),
        "links": [link.to_json() for link in request.spec.links],
        "serviceAccountName": request.spec.service_account_name,
        "incident": _local_incident(request),
        "undoes": request.metadata.name,
        "requesterGroups": list(groups),
    }
    return {field: value for field, value in spec.items() if value}


def _undo_body(
    request: ApprovalRequest, operations: Sequence[Operation], spec: JsonObject, name: str | None
) -> JsonObject:
    steps = [{"operation": each.to_json()} for each in operations]
    body = request_body(operations[0], spec | ({"steps": steps} if len(steps) > 1 else steps[0]))
    prefix = f"undo-{request.metadata.name}"[:_MAX_PREFIX].rstrip("-.")
    own_name = {"name": name} if name else {"generateName": f"{prefix}-"}
    body["metadata"] = {**own_name, "namespace": request.metadata.namespace}
    return body


def _local_incident(request: ApprovalRequest) -> str | None:
    """Return the incident that a request names; None if that is in another namespace.

    An undo leaves out such a link, so that its requester needs no permissions there.
    """
    named, own = request.spec.incident or "", request.metadata.namespace
    is_elsewhere = QUALIFIED_NAME.fullmatch(named) and locate_incident(named, own)[0] != own
    return None if is_elsewhere else request.spec.incident
