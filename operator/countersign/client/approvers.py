"""Determines whether the user's own signature would count, and why not."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import MOVING
from countersign.api.signature import Signature
from countersign.client.api import Client
from countersign.client.person import Person, Tier, may_approve_own
from countersign.client.since_planned import targets_and_notice
from countersign.client.transport.decoding import read_or_none
from countersign.client.transport.gather import gather
from countersign.cluster.access import is_allowed
from countersign.cluster.interface import JsonObject
from countersign.operations.model.risk import Risk
from countersign.schema.resources import GROUP, OWN_REQUESTS_ROLE, PLURAL
from countersign.view.offers import UNDO, Permissions, offers

_PROPOSED, _APPROVED = "you proposed it", "you have already approved it"
_AUTHOR = "you are its author"
_SERVICE_ACCOUNT = "system:serviceaccount:"
APPROVER_ROLE = "countersign-approver-"
"""The beginning of the name of an approver's role; its risk follows."""
PROPOSE = {"verb": "create", "group": GROUP, "resource": PLURAL}


@dataclass(frozen=True)
class OwnSignature:
    """Whether the user's signature would count for a request.

    ``objection`` is why not; it is None if it would. ``breaks_glass`` is whether it would be
    enough in an emergency, and ``may_cancel`` whether the user may cancel the request, or stop it.
    ``notice`` is what the user should know first that the request does not show.
    """

    user: str
    objection: str | None
    breaks_glass: bool = False
    may_cancel: bool = True
    notice: str | None = None
    may_keep: bool = False
    """Whether the user may approve its risk, and is neither its requester nor its author."""
    may_review: bool = False
    why_not_alone: str | None = None
    """Why a requester on call cannot approve this request of their own."""

    @property
    def approves_own(self) -> bool:
        """Whether the user has proposed the request, and can approve it with break-glass."""
        return self.breaks_glass and self.objection == _PROPOSED

    @property
    def only_denies(self) -> bool:
        """Whether the user could decide on the request, but is its author."""
        return self.objection == _AUTHOR

    @property
    def explanation(self) -> str | None:
        """The ``objection`` for the user, if they cannot approve the request in any way."""
        if self.why_not_alone:
            return f"{self.objection}; break-glass is not possible either: {self.why_not_alone}"
        return None if self.approves_own else self.objection

    def permissions(self, *, may_propose: bool = False) -> Permissions:
        return Permissions(
            self.user,
            approve=self.objection is None,
            cancel=self.may_cancel,
            propose=may_propose,
            keep=self.may_keep,
            review=self.may_review,
            approve_own=self.approves_own,
        )


async def own_signature(
    client: Client,
    request: ApprovalRequest,
    break_glass_groups: Collection[str] = (),
    person: Person | None = None,
) -> OwnSignature:
    """Find out whether the user's signature would count. Raises ``ApiError``.

    ``person`` is the user, if that is known.
    """

    async def who() -> Person:
        return person or await client.who()

    tier = tier_of(request)
    me, allowed, (targets, notice) = await gather(
        who(), allowed_tiers(client, tier.namespace), targets_and_notice(client, request)
    )
    lasting = None
    if targets.obstacle:
        lasting = targets.obstacle
    elif request.is_proposed_by(me.name):
        lasting = _PROPOSED
    elif tier not in allowed:
        lasting = missing_role(tier, allowed)
    if lasting is not None:
        # Anyone who can approve in the namespace can stop an execution.
        is_approver = bool(allowed) if request.phase in MOVING else tier in allowed
        may_cancel = is_approver or request.is_proposed_by(me.name)
        own = OwnSignature(me.name, lasting, may_cancel=may_cancel, notice=notice)
        if lasting != _PROPOSED or not is_on_call(request, me):
            return own
        if (entry := signature_of(request, me.name)) and request.why_ignored(entry) is None:
            return replace(own, objection=_APPROVED)
        why_not = await against_own_approval(client, request, me)
        return replace(own, breaks_glass=why_not is None, why_not_alone=why_not)
    in_group = not set(me.groups).isdisjoint(break_glass_groups)
    is_other = not request.is_authored_by(me.name)
    breaks_glass = is_other and in_group and await client.may_break_glass(tier)
    why_not = objection(request, me)
    own = OwnSignature(me.name, why_not, breaks_glass, notice=notice, may_keep=is_other)
    return replace(own, may_review=against_review(request, me) is None)


def is_on_call(request: ApprovalRequest, person: Person) -> bool:
    """Whether a request lacks approvals, and a policy lets the user's group approve its own."""
    own = request.status.own_approval if request.status.missing_signatures else None
    return own is not None and own.is_for(person.groups)


async def against_own_approval(
    client: Client, request: ApprovalRequest, person: Person
) -> str | None:
    """Return why a requester cannot approve alone, with break-glass; None if they can."""
    if (own := request.status.own_approval) is None:
        return "no policy has breakGlass.ownRequests"
    if own.why_not is not None:
        return own.why_not
    if person.name.startswith(_SERVICE_ACCOUNT):
        return "service accounts never can"
    if not own.is_for(person.groups):
        return f"policies allow that only to {' or '.join(own.groups) or 'no common group'}"
    if not await may_approve_own(client.connection, tier_of(request)):
        return f"that requires the role {OWN_REQUESTS_ROLE}, and no role with all verbs"
    return None


def against_review(request: ApprovalRequest, person: Person) -> str | None:
    """Why the user cannot review a request, apart from RBAC; None if they can."""
    status = request.status
    if request.spec.review is not None:
        return f"{request.spec.review.reviewer} has already reviewed it"
    if not request.phase.terminal:
        return f"it is {request.phase}, and only a finished request can have a review"
    if not request.awaits_review or status.approval is None:
        return "its review is closed" if status.review else "it needs no review"
    if request.is_proposed_by(person.name):
        return _PROPOSED
    if person.name in status.approval.signers:
        return "you approved it"
    return "service accounts cannot review" if person.name.startswith(_SERVICE_ACCOUNT) else None


async def permissions_on(client: Client, request: ApprovalRequest) -> Permissions:
    """Ask only for the permissions that the offers of a request depend on. Raises ``ApiError``."""
    possible = {*offers(request)}
    create = {**PROPOSE, "namespace": request.metadata.namespace}

    async def may_undo() -> bool:
        return UNDO in possible and await is_allowed(client.connection, create)

    if possible <= {UNDO} and not request.awaits_review:
        return Permissions(propose=await may_undo())
    own, may_propose = await gather(own_signature(client, request), may_undo())
    return own.permissions(may_propose=may_propose)


async def allowed_tiers(client: Client, namespace: str) -> set[Tier]:
    """Return the tiers of a namespace that the user may approve, in one round trip."""
    return await client.may_sign(Tier(str(risk), namespace) for risk in Risk)


def missing_role(tier: Tier, allowed: Collection[Tier]) -> str:
    """Explain that the user may not approve a tier, which ones they may, and what to ask for."""
    *lower, highest = [str(risk) for risk in Risk if Tier(risk, tier.namespace) in allowed] or [""]
    known = " and ".join(filter(None, (", ".join(lower), highest)))
    rejection = (
        f"approve {known} risk, but not {tier.risk}" if known else f"not approve {tier.risk} risk"
    )
    return f"you may {rejection}; that requires the role {APPROVER_ROLE}{tier.risk}"


async def approvable(
    client: Client, requests: Iterable[ApprovalRequest], person: Person
) -> list[ApprovalRequest]:
    """Return the requests that lack an approval or a review that the user can give."""
    wanted = [
        request
        for request in requests
        if objection(request, person) is None or against_review(request, person) is None
    ]
    allowed = await client.may_sign(set(map(tier_of, wanted)))
    return [request for request in wanted if tier_of(request) in allowed]


async def to_sign(client: Client, items: Sequence[JsonObject], person: Person) -> list[JsonObject]:
    """Like ``approvable``, for requests as the API server returns them."""
    requests = await approvable(client, filter(None, map(read_or_none, items)), person)
    uids = {request.metadata.uid for request in requests}
    return [item for item in items if item["metadata"].get("uid") in uids]


def objection(request: ApprovalRequest, person: Person) -> str | None:
    """Why a signature of this user would not count, apart from RBAC; None if it would."""
    plan, entry = request.current_plan, signature_of(request, person.name)
    missing = request.status.missing_signatures
    if request.is_proposed_by(person.name):
        return _PROPOSED
    is_decided = request.spec.cancelled or request.uncounted_denial
    if plan is None or not missing or request.spec.dry_run or is_decided:
        return "it is not waiting for approval"
    if request.is_authored_by(person.name):
        return _AUTHOR
    if entry is not None and (why := request.why_ignored(entry)) and entry.is_from_git:
        return f"your approval in Git does not count, because {why}. {how_to_correct(plan.digest)}"
    if entry is not None and request.why_ignored(entry) is None:
        return _APPROVED
    is_wanted = any(each.accepts(person.name, person.groups) for each in missing)
    return None if is_wanted else "it needs approval from other users"


def how_to_correct(digest: str) -> str:
    """Explain to an approver how to change an entry that a GitOps controller has recorded."""
    return f"Correct your entry there, with plan: {digest}, or remove it and then approve directly"


def tier_of(request: ApprovalRequest) -> Tier:
    return Tier(str(request.status.risk_level or "critical"), request.metadata.namespace)


def signature_of(request: ApprovalRequest, name: str) -> Signature | None:
    return next((each for each in request.spec.signatures if each.signer == name), None)
