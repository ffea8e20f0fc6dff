"""Explains what a request needs, from the policies and objects that the user may read."""

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import WITHOUT_COMMANDS
from countersign.api.conditions import ConditionType
from countersign.api.metadata import OBJECT_NAME
from countersign.client.api import Client
from countersign.client.permitted import PermittedReader
from countersign.client.transport.decoding import read_or_none
from countersign.client.transport.gather import gather
from countersign.cluster.interface import ObjectPath
from countersign.cluster.objects import listed, strings
from countersign.errors import ForbiddenError
from countersign.operations.model.plan import Plan
from countersign.policy.approval_policy import POLICY_PLURAL, ParsedPolicy, parse_policies
from countersign.policy.assessment import Assessment, PolicyContext, assess
from countersign.policy.explain import (
    Explanation,
    explain,
    recorded_obstructions,
    recorded_policies,
)
from countersign.policy.facts import (
    PastApproval,
    facts_of,
    history_selectors,
    only_runs_commands,
    past_approval,
)
from countersign.policy.match import NamespaceLabels
from countersign.policy.requirement import TrustScore, Undone
from countersign.schema.resources import API_VERSION, PLURAL


@dataclass(frozen=True)
class RequestExplanation:
    """What a request still needs, and a sentence for each thing that could not be read."""

    explanation: Explanation
    unseen: tuple[str, ...]
    policies: tuple[ParsedPolicy, ...] = ()
    """Those of the explanation's policies that the user may read."""


async def explain_request(
    client: Client, request: ApprovalRequest, now: datetime, trust: TrustScore | None = None
) -> RequestExplanation:
    """Explain what a request still needs. Raises ``ApiError``."""
    reader = PermittedReader(client)
    policies = await _policies(reader)
    namespaces, past = await gather(
        _namespaces(reader, request, policies), _past(reader, request, policies, now)
    )
    undone = await _undone(reader, request, policies)
    context = PolicyContext(policies, namespaces, past, trust, undone)
    explanation = explain(request, context, now)
    if reader.unseen and explanation.rights is not None:
        explanation = explanation.model_copy(update=_as_recorded(request, explanation))
    applied = {(own.name, own.digest) for own in explanation.policies}
    applying = tuple(policy for policy in policies if (policy.name, policy.digest) in applied)
    return RequestExplanation(explanation, tuple(reader.unseen), applying)


async def whole_context(client: Client, request: ApprovalRequest) -> PolicyContext | None:
    """Read the policies, namespace labels and earlier approvals that decide on a new request.

    The context also has the request that it undoes. Returns None if the user lacks the permissions
    to tell which policies match.
    """
    reader = PermittedReader(client)
    policies = await _policies(reader)
    others = PermittedReader(client)
    namespaces, past, undone = await gather(
        _namespaces(reader, request, policies),
        _past(others, request, policies, client.now()),
        _undone(others, request, policies),
    )
    return None if reader.unseen else PolicyContext(policies, namespaces, past, undone=undone)


async def assessment_of(client: Client, request: ApprovalRequest, plan: Plan) -> Assessment:
    """A request with the policies that match it, without earlier approvals. Raises ``ApiError``."""
    reader = PermittedReader(client)
    policies = await _policies(reader)
    context = PolicyContext(policies, await _namespaces(reader, request, policies))
    return assess(request, plan, context, client.now())


async def policies_in(client: Client, namespace: str) -> list[ParsedPolicy] | None:
    """The policies that can match a request in a namespace; None if the user may not read them.

    A policy keeps its namespace selector only if the user may not read the namespace's labels.
    """
    reader = PermittedReader(client)
    if (policies := await reader.policies()) is None:
        return None
    live = await reader.get(ObjectPath("v1", "namespaces", None, namespace))
    if live is None:
        return list(policies)
    labels = NamespaceLabels({namespace: strings(live, "metadata", "labels")})
    return [
        replace(policy, match=policy.match.model_copy(update={"namespace_selector": None}))
        for policy in policies
        if policy.match is not None and labels.selected(policy.namespace_selector, namespace)
    ]


async def labels_of(client: Client, namespaces: Iterable[str]) -> NamespaceLabels:
    """Read the labels of those of the namespaces that the user may read."""
    names = [name for name in namespaces if re.fullmatch(OBJECT_NAME, name)]
    paths = (ObjectPath("v1", "namespaces", None, name) for name in names)
    found = await gather(*map(PermittedReader(client).get, paths))
    pairs = zip(names, found, strict=True)
    return NamespaceLabels({name: strings(own, "metadata", "labels") for name, own in pairs if own})


def _as_recorded(request: ApprovalRequest, partial: Explanation) -> dict[str, object]:
    """Return the fields of an ``Explanation`` to replace with what the request's status reports.

    The user's own explanation is ``partial``, while the operator could read everything.
    """
    status, recorded = request.status, recorded_obstructions(request)
    others = (blocker for blocker in partial.obstructions if not (recorded and blocker.block))
    approved = status.condition(ConditionType.APPROVED)
    return {
        "next_step": approved.reason if approved and recorded else partial.next_step,
        "obstructions": (*recorded, *others),
        "message": status.message,
        "policies": recorded_policies(request),
        "signed": status.signed,
        "met": (),
        "missing": status.missing_signatures,
        "comment_required": request.needs_comment,
    }


async def _policies(reader: PermittedReader) -> tuple[ParsedPolicy, ...]:
    found = await reader.get(ObjectPath(API_VERSION, POLICY_PLURAL, None))
    if not found:
        reader.unseen.append(
            "You may not read ApprovalPolicies, so future freeze windows and limits that they "
            "require are missing here."
        )
    return parse_policies(listed(found, "items"))


async def _namespaces(
    reader: PermittedReader, request: ApprovalRequest, policies: Collection[ParsedPolicy]
) -> NamespaceLabels:
    """The labels of all namespaces that the request affects, if a policy selects by them."""
    if not any(each.selects_namespaces for each in policies):
        return NamespaceLabels()
    plan = request.status.plan
    others = sorted(facts_of(request, plan).other_namespaces) if plan is not None else []
    known, absent = {}, []
    for name in (request.metadata.namespace, *others):
        missing = f"namespace {name}: policies that select it by a label are missing here"
        found = await reader.get(ObjectPath("v1", "namespaces", None, name), missing)
        if found == {}:  # The request may create it.
            absent.append(name)
        else:
            known[name] = strings(found, "metadata", "labels")
    return NamespaceLabels(known, absent=absent)


async def _undone(
    reader: PermittedReader, request: ApprovalRequest, policies: Collection[ParsedPolicy]
) -> Undone | None:
    """Read the request that ``request`` undoes; None unless a policy has ``undoAlone``.

    The result assumes that its approvers still have their permission: only the operator may ask.
    """
    name = request.spec.undoes
    if name is None or not any(each.require.undo_alone for each in policies):
        return None
    path = ObjectPath(API_VERSION, PLURAL, request.metadata.namespace, name)
    found = read_or_none(await reader.get(path, f"request {name}") or {})
    return Undone(found, may_approve=True) if found is not None else None


async def _past(
    reader: PermittedReader,
    request: ApprovalRequest,
    policies: Collection[ParsedPolicy],
    now: datetime,
) -> tuple[PastApproval, ...]:
    """Earlier approvals, if a policy limits how often something is approved."""
    age = now - request.metadata.creation_timestamp
    period = max((each.require.history(age) for each in policies), default=None)
    if not period:
        return ()
    counts_commands = any(each.command_history for each in policies)
    commands = (
        "" if counts_commands and only_runs_commands(request.status.plan) else WITHOUT_COMMANDS
    )
    try:
        return await _approved(reader.client, None, period, now, commands)
    except ForbiddenError:
        reader.unseen.append(
            "You may not read requests in all namespaces, so cooldowns and rate limits are "
            "calculated from this namespace only."
        )
        return await _approved(reader.client, request.metadata.namespace, period, now, commands)


async def _approved(
    client: Client, namespace: str | None, period: timedelta, now: datetime, commands: str
) -> tuple[PastApproval, ...]:
    """Earlier approvals in a namespace or in all (None)."""
    found: dict[str, PastApproval] = {}
    for fields in history_selectors(period, now):
        async for page in client.pages(namespace, fields, commands):
            read = (read_or_none(each) for each in page)
            pasts = (past_approval(each, now) for each in read if each is not None)
            found |= {each.facts.uid: each for each in pasts if each is not None}
    return tuple(found.values())
