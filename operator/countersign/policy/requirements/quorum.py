"""Who must approve, which approvals count, and whether they are enough."""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from pydantic import Field

from countersign.api.approval_request import ApprovalRequest
from countersign.api.signature import MAX_SIGNATURES, Signature
from countersign.api.status import IgnoredSignature, MissingSignatures
from countersign.operations.model.plan import Plan
from countersign.policy.freshness import why_outdated
from countersign.policy.requirement import GROUP_NAME, MAX_GROUPS, Requirement, with_rules
from countersign.policy.requirements.chat import UNCHECKED
from countersign.schema.models import LeanModel, rule, schema
from countersign.text.untrusted import clip

_MAX_USERS = 32
_NO_COMMENT = "it must have a comment"


class RequiredSignatures(Requirement):
    """Requires a number of approvals."""

    signatures: int | None = Field(
        default=None,
        description="Number of required approvals. Defaults to 1 for low and medium risk, "
        "and 2 for high and critical risk.",
        ge=1,
        le=MAX_SIGNATURES,
    )

    def missing(self, policy: str, approvals: Sequence[Signature]) -> Iterator[MissingSignatures]:
        del policy
        if (count := (self.signatures or 0) - len(approvals)) > 0:
            yield MissingSignatures(count=count, what="any approver")


class Threshold(LeanModel):
    """A number of approvals from specific users or groups."""

    model_config = with_rules(
        rule(
            "(has(self.users) && self.users.size() > 0) "
            "|| (has(self.groups) && self.groups.size() > 0)",
            "Specify the users or groups whose approval is required.",
        )
    )

    name: str = Field(
        description="Name shown in messages, for example SRE.", min_length=1, max_length=63
    )
    count: int = Field(
        default=1,
        description="Number of approvals required from these users and groups.",
        ge=1,
        le=MAX_SIGNATURES,
    )
    users: tuple[str, ...] = Field(
        default=(),
        description="Users whose approvals count.",
        max_length=_MAX_USERS,
        json_schema_extra={"items": {"type": "string", "minLength": 1, "maxLength": 512}},
    )
    groups: tuple[str, ...] = Field(
        default=(),
        description="Groups whose members' approvals count.",
        max_length=MAX_GROUPS,
        json_schema_extra={"items": GROUP_NAME},
    )

    def accepts(self, signature: Signature) -> bool:
        return signature.signer in self.users or not set(self.groups).isdisjoint(signature.groups)


class Thresholds(Requirement):
    """Specific users or groups must approve, for example one SRE and one owner."""

    thresholds: tuple[Threshold, ...] = Field(
        default=(),
        alias="from",
        description="Users or groups that must be among the approvers. All thresholds must "
        "be met, and each approval counts toward only one threshold of a policy.",
        max_length=8,
        json_schema_extra=schema(list_type="map", list_map_keys=["name"]),
    )

    def missing(self, policy: str, approvals: Sequence[Signature]) -> Iterator[MissingSignatures]:
        """What is missing for each threshold, if each signature counts for only one of them.

        "One SRE and one owner" requires two users, even if one user is both.
        """
        places = [threshold for threshold in self.thresholds for _ in range(threshold.count)]
        filled = _assign(approvals, places)
        for each in self.thresholds:
            free = [n for n, place in enumerate(places) if place is each and n not in filled]
            if free:
                people = _who_can_fill(free[0], places, filled)
                users = dict.fromkeys(user for one in people for user in one.users)
                groups = dict.fromkeys(group for one in people for group in one.groups)
                yield MissingSignatures(
                    count=len(free),
                    what=each.name,
                    policy=policy,
                    users=tuple(users)[:_MAX_USERS],
                    groups=tuple(groups)[:MAX_GROUPS],
                )


def _assign(approvals: Sequence[Signature], places: Sequence[Threshold]) -> dict[int, Signature]:
    """Fill as many places as possible. Returns the signatures by the numbers of their places.

    This is a maximum bipartite matching, found with augmenting paths.
    """
    filled: dict[int, Signature] = {}

    def fill(signature: Signature, tried: set[int]) -> bool:
        for number, place in enumerate(places):
            if number in tried or not place.accepts(signature):
                continue
            tried.add(number)
            if number not in filled or fill(filled[number], tried):
                filled[number] = signature
                return True
        return False

    for each in approvals:
        fill(each, set())
    return filled


def _who_can_fill(
    free: int, places: Sequence[Threshold], filled: Mapping[int, Signature]
) -> list[Threshold]:
    """The thresholds whose users can fill a free place, also by freeing another approval."""
    found, to_check = [free], [free]
    while to_check:
        place = places[to_check.pop(0)]
        others = [n for n, each in filled.items() if n not in found and place.accepts(each)]
        found += others
        to_check += others
    return [places[number] for number in found]


class RequiredComment(Requirement):
    """Approvals need a comment."""

    comment: bool | None = Field(
        default=None, description="If true, an approval counts only if it has a comment."
    )

    def rejects(self, signature: Signature) -> str | None:
        return _NO_COMMENT if self.comment and not (signature.comment or "").strip() else None

    def requires_approvers(self) -> bool:
        return bool(self.comment)


class RequiredDigest(Requirement):
    """Approvals need the digest of the plan."""

    digest: bool | None = Field(
        default=None,
        description="If true, an approval counts only if it names the plan digest. Defaults "
        "to true for high and critical risk.",
    )

    def rejects(self, signature: Signature) -> str | None:
        return "it must name the plan digest" if self.digest and not signature.plan else None


# --- Counting -------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Quorum:
    """The valid signatures, and those that are missing or do not count."""

    required: int
    approvals: tuple[Signature, ...] = ()
    denials: tuple[Signature, ...] = ()
    missing: tuple[MissingSignatures, ...] = ()
    ignored: tuple[IgnoredSignature, ...] = ()
    unaware: frozenset[str] = frozenset()
    """The signers who learn only from the message that their approval does not count."""

    def with_reason(self, signer: str, why_ignored: str) -> Quorum:
        """Return a copy with another reason to ignore an entry; if that is empty, with none."""
        others = tuple(entry for entry in self.ignored if entry.signer != signer)
        own = (IgnoredSignature(signer=signer, why=clip(why_ignored)),) if why_ignored else ()
        return replace(self, ignored=(*others, *own))

    @property
    def signers(self) -> str:
        return ", ".join(signature.signer for signature in self.approvals)

    @property
    def to_come(self) -> int:
        """How many approvals are missing; one user can count for several policies."""
        by_policy = Counter[str]()
        for each in self.missing:
            if each.policy:
                by_policy[each.policy] += each.count
        most = max(self.required - len(self.approvals), *by_policy.values(), 0)
        return min(most, self.required)

    @property
    def signed(self) -> str:
        """Counted and required approvals, as in ``1/2``; equal only if every threshold is met."""
        return f"{self.required - self.to_come}/{self.required}"

    @property
    def message(self) -> str:
        named = [each for each in self.missing if each.policy]
        so_far = f", approved by {self.signers}" if self.signers else ""
        wanted = f": {', '.join(each.described for each in named)}" if named else ""
        # Other reasons are reported when the user approves, or when the plan becomes stale.
        ignored = "".join(
            f" {entry.signer}'s approval does not count: {entry.why}."
            for entry in self.ignored
            if entry.why == _NO_COMMENT or entry.signer in self.unaware
        )
        counted = f"{self.required - self.to_come} of {self.required}"
        return f"Waiting for approval ({counted}{so_far}){wanted}.{ignored}"


def count_signatures(
    request: ApprovalRequest,
    plan: Plan,
    required: Sequence[tuple[str, Requirement]],
    now: datetime,
    against_relayed: Callable[[Signature], str | None] = lambda _: UNCHECKED,
) -> Quorum:
    """Count the approvals for a plan: one per approver, and none from the requester or author.

    ``required`` are the names of policies and what they require. ``against_relayed`` returns why an
    entry from chat does not count, or None.
    """
    counted: dict[str, Signature] = {}
    ignored: dict[str, str] = {}
    for signature in request.spec.signatures:
        why = _why_ignored(signature, request, plan, [each for _, each in required])
        why = why or why_outdated(signature, request, now)
        if why is None and signature.chat_link is not None:
            why = against_relayed(signature)
        if why is None:
            counted.setdefault(signature.signer, signature)
        elif signature.decision == "Approve":
            ignored[signature.signer] = why
    approvals = tuple(each for each in counted.values() if each.decision == "Approve")
    people = max(_people(each) for _, each in required)
    missing = [
        each
        for policy, requirement in required
        for each in requirement.missing(policy, approvals)
        if each.policy
    ]
    others = people - len(approvals) - sum(each.count for each in missing)
    if others > 0:
        missing.append(MissingSignatures(count=others, what="any approver"))
    return Quorum(
        required=people,
        approvals=approvals,
        denials=tuple(each for each in counted.values() if each.decision == "Deny"),
        missing=tuple(missing),
        ignored=tuple(
            IgnoredSignature(signer=signer, why=clip(why))
            for signer, why in ignored.items()
            if signer not in counted
        ),
        unaware=frozenset(
            entry.signer
            for entry in request.spec.signatures
            if entry.recorded_by or request.check_of(entry) == "Revoked"
        ),
    )


def _people(requirement: Requirement) -> int:
    """The required approvals: the number, or the sum of the thresholds if that is greater."""
    missing = list(requirement.missing("policy", ()))
    named = sum(each.count for each in missing if each.policy)
    return min(MAX_SIGNATURES, max([named, *(each.count for each in missing)]))


def _why_ignored(
    signature: Signature, request: ApprovalRequest, plan: Plan, required: Sequence[Requirement]
) -> str | None:
    if request.is_proposed_by(signature.signer):
        # The admission policies reject this too, unless it is meant for ``policy/emergency.py``.
        return "requesters cannot approve their own requests"
    if (why := signature.why_not_for(plan)) is not None or signature.decision == "Deny":
        # A Deny only has to be for this plan.
        return why
    if request.is_authored_by(signature.signer):
        return "authors cannot approve their own changes"
    reasons = (each.rejects(signature) for each in required)
    return next((why for why in reasons if why is not None), None)
