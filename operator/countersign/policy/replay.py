"""Replays finished requests, to find out what other policies would have changed."""

from bisect import bisect_left, insort
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field, fields, replace
from datetime import datetime, timedelta
from enum import StrEnum
from heapq import heapify, heappop, heappush
from itertools import count
from operator import attrgetter

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.metadata import ORIGINAL
from countersign.api.phase import Phase
from countersign.api.status import ApprovalMode, MissingSignatures
from countersign.operations.model.plan import Plan
from countersign.operations.model.safeguards import NO_SAFEGUARDS, Safeguards
from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.assessment import Assessment, PolicyContext
from countersign.policy.facts import PastApproval, RequestFacts, facts_of, past_approval
from countersign.policy.match import NamespaceLabels
from countersign.policy.requirement import Denial
from countersign.policy.requirements.justification import visible_description
from countersign.schema.models import format_seconds

_TEXTS = {"action", "operation", "steps", "blast_radius"}
_APPROVED_AT, _LAST_ACTIVE = attrgetter("approved_at"), attrgetter("last_active")
_Target = tuple[str, str | None, str]


@dataclass(frozen=True, slots=True)
class FinishedRequest:
    """What a replay needs of a request, in a tenth of its memory.

    ``decided_at`` is when it was approved, or when it ended without an ``approval``. ``stored`` is
    its JSON without texts, steps and most of its status. Of a request that was denied, expired or
    cancelled, ``signed_at`` is when its last approval was counted, and ``denied_by_policy`` whether
    a policy denied it.
    """

    facts: RequestFacts
    digest: str
    revision: int
    proposed_at: datetime
    planned_at: datetime
    decided_at: datetime
    approval: PastApproval | None
    stored: bytes
    signed_at: datetime | None = None
    denied_by_policy: bool = False
    safeguards: Safeguards = NO_SAFEGUARDS

    def request(self, *, signed: bool) -> ApprovalRequest:
        """The request, with its signatures or before it had any."""
        found = ApprovalRequest.model_validate_json(self.stored)
        if signed or not found.spec.signatures:
            return found
        return found.model_copy(update={"spec": found.spec.model_copy(update={"signatures": ()})})

    def assessed(self, context: PolicyContext, now: datetime, *, signed: bool) -> Assessment:
        request = self.request(signed=signed)
        return Assessment(
            request, self.plan, self.facts, context, context.matching(self.facts), now
        )

    @property
    def plan(self) -> Plan:
        """Its plan without the steps, whose facts are known."""
        return Plan.model_construct(
            digest=self.digest,
            revision=self.revision,
            summary="",
            steps=(),
            planned_at=self.planned_at,
            safeguards=self.safeguards,
        )


def finished_request(
    request: ApprovalRequest, plan: Plan, ended_at: datetime, now: datetime
) -> FinishedRequest:
    """What a replay needs of a request with this plan."""
    approval, original = past_approval(request, now), request.metadata.original
    annotations = {ORIGINAL: original} if original is not None else None
    metadata = request.metadata.model_copy(update={"annotations": annotations})
    # Policies only check whether there is a description, so one character of it is enough.
    spec = request.spec.model_copy(update={"description": visible_description(request.spec)[:1]})
    status = ApprovalRequestStatus(
        approval=request.status.approval,
        signature_checks=request.status.signature_checks,
        quorum_reached_at=request.status.quorum_reached_at,
    )
    reduced = request.model_copy(update={"metadata": metadata, "spec": spec, "status": status})
    stored = reduced.model_dump_json(by_alias=True, exclude_defaults=True, exclude={"spec": _TEXTS})
    return FinishedRequest(
        facts=approval.facts if approval is not None else facts_of(request, plan),
        digest=plan.digest,
        revision=plan.revision,
        proposed_at=request.metadata.creation_timestamp,
        planned_at=plan.planned_at,
        decided_at=approval.approved_at if approval is not None else ended_at,
        approval=approval,
        stored=stored.encode(),
        signed_at=_signed_at(request),
        denied_by_policy=request.denied_by_policy,
        safeguards=NO_SAFEGUARDS if plan.safeguards == NO_SAFEGUARDS else plan.safeguards,
    )


def _signed_at(request: ApprovalRequest) -> datetime | None:
    if request.phase not in (Phase.DENIED, Phase.EXPIRED, Phase.CANCELLED):
        return None
    times = [each.time for each in request.status.timeline if each.type == "sign"]
    return times[-1] if times and request.current_plan is not None else None


class DifferenceKind(StrEnum):
    """The ways in which the outcome of a request can differ in a replay."""

    WITHOUT_PEOPLE = "WithoutPeople"
    ENOUGH_SIGNATURES = "EnoughSignatures"
    NOT_DENIED = "NotDenied"
    MORE_SIGNATURES = "MoreSignatures"
    STOPPED = "Stopped"
    TRUST_UNKNOWN = "TrustUnknown"
    UNDO_UNKNOWN = "UndoUnknown"
    NAMESPACE_UNKNOWN = "NamespaceUnknown"


@dataclass(frozen=True)
class ReplayDifference:
    """How the outcome of a request would have differed.

    ``missing`` are the signatures that it lacked. If it was stopped, ``reason`` is that of the
    condition Approved, and ``until`` is when it would have gone on, if that is known.
    """

    kind: DifferenceKind
    missing: tuple[MissingSignatures, ...] = ()
    reason: str | None = None
    message: str | None = None
    until: datetime | None = None


@dataclass(frozen=True)
class _Fate:
    """``approval`` is None if the request was not approved, ``difference`` if nothing changes."""

    approval: PastApproval | None
    difference: ReplayDifference | None = None


_Moment = tuple[datetime, int, FinishedRequest | PastApproval, bool]
"""When to evaluate a request, a unique number, and whether approvers had decided."""


class Replay:
    """Decides on requests in the order of that time, with the approvals that this leads to."""

    def __init__(self, context: PolicyContext) -> None:
        policies = tuple(map(RememberingPolicy.of, context.policies))
        self._context = replace(context, policies=policies)
        self._past = ApprovalIndex(policies, context.namespaces)

    def run(
        self, requests: Iterable[FinishedRequest], others: Iterable[PastApproval]
    ) -> Iterator[tuple[FinishedRequest, ReplayDifference]]:
        """Yield the requests that would have gone differently; the ``others`` go as they went.

        Each is evaluated at the time it was planned, without approvals. If it needs manual
        approval, it is evaluated again at the time of the approvers' decision. One that was not
        approved is also evaluated at the time of its last approval.
        """
        number = count()
        moments: list[_Moment] = [(each.approved_at, next(number), each, True) for each in others]
        for each in requests:
            moments.append((each.planned_at, next(number), each, False))
            if each.signed_at is not None:
                moments.append((each.signed_at, next(number), each, True))
            moments.append((each.decided_at, next(number), each, True))
        heapify(moments)
        settled: set[str] = set()
        while moments:
            now, _, one, people_decided = heappop(moments)
            if isinstance(one, PastApproval):
                self._past.add(one)
                continue
            if one.facts.uid in settled:
                continue
            decide = self._with_people if people_decided else self._without_people
            found = decide(one, now)
            if isinstance(found, datetime):
                heappush(moments, (found, next(number), one, False))
            elif found is not None:
                settled.add(one.facts.uid)
                if found.approval is not None:
                    self._past.add(found.approval)
                if found.difference is not None:
                    yield one, found.difference

    def _without_people(self, one: FinishedRequest, now: datetime) -> _Fate | datetime | None:
        """The outcome of a request without approvals; None if it needs manual approval.

        Returns a time if it may be approved without them then.
        """
        if self._context.unknown_namespaces(one.facts):
            return _Fate(one.approval, ReplayDifference(DifferenceKind.NAMESPACE_UNKNOWN))
        found = self._assess(one, now, signed=False)
        if found.blockers:
            return None
        if (unknown := _unknown(found)) is not None and not found.delays:
            return _Fate(one.approval, ReplayDifference(unknown))
        if found.approval is None:
            retry_at = max(each.until or one.decided_at for each in found.objections)
            return retry_at if now < retry_at < one.decided_at else None
        start = max((now, *(each.until for each in found.delays)))
        if start >= one.decided_at or _is_late(found, start):
            return None
        was_automatic = one.approval is not None and one.approval.automatic
        difference = None if was_automatic else ReplayDifference(DifferenceKind.WITHOUT_PEOPLE)
        return _Fate(_approved(one, start, found), difference)

    def _unapproved(self, one: FinishedRequest, now: datetime) -> _Fate | None:
        """The outcome of a request that was not approved; None if it is still pending."""
        if now < one.decided_at:
            found = self._assess(one, now, signed=True)
            start = max((now, *(each.until for each in found.delays)))
            is_in_time = start < one.decided_at and not _is_late(found, start)
            is_signed = found.approval and found.approval.mode is not ApprovalMode.AUTOMATIC
            if found.blockers or not is_signed or not is_in_time:
                return None
            difference = ReplayDifference(DifferenceKind.ENOUGH_SIGNATURES)
            return _Fate(_approved(one, start, found), difference)
        if one.denied_by_policy:
            found = self._assess(one, now, signed=True)
            if not any(isinstance(each, Denial) for each in found.blockers):
                return _Fate(None, ReplayDifference(DifferenceKind.NOT_DENIED))
        return _Fate(None)

    def _with_people(self, one: FinishedRequest, now: datetime) -> _Fate | None:
        """The outcome of a request after approvers have decided."""
        if one.approval is None:
            return self._unapproved(one, now)
        found = self._assess(one, now, signed=True)
        if (stopped := _stopped(found)) is not None:
            until = stopped.until
            later = _approved(one, until, found) if until is not None else None
            return _Fate(later, stopped)
        if (unknown := _unknown(found)) is not None:
            return _Fate(one.approval, ReplayDifference(unknown))
        if found.approval is None:
            return _Fate(
                None, ReplayDifference(DifferenceKind.MORE_SIGNATURES, missing=found.missing)
            )
        if found.approval.mode is ApprovalMode.AUTOMATIC and not one.approval.automatic:
            return _Fate(
                _approved(one, now, found), ReplayDifference(DifferenceKind.WITHOUT_PEOPLE)
            )
        return _Fate(replace(one.approval, is_listed_command=found.is_listed_command))

    def _assess(self, one: FinishedRequest, now: datetime, *, signed: bool) -> Assessment:
        past = self._past.relevant(one.facts, one.proposed_at, now)
        return one.assessed(replace(self._context, past=past), now, signed=signed)


def _unknown(found: Assessment) -> DifferenceKind | None:
    """Return which unknown past fact, an undo or the trust, could make approval automatic.

    Returns None if the request is approved, or if neither fact would change the decision.
    """
    if found.approval is not None:
        return None
    undoes = found.facts.undoes is not None
    if undoes and any(each.require.undo_alone for each in found.policies):
        return DifferenceKind.UNDO_UNKNOWN
    is_trust = all(each.until == found.now for each in found.objections)
    return DifferenceKind.TRUST_UNKNOWN if is_trust else None


def _stopped(found: Assessment) -> ReplayDifference | None:
    """Return the expiry, blocker or longest delay that keeps a request from starting, if any."""
    if _is_late(found, found.now) and found.expires_at is not None:
        message = f"not approved before {format_seconds(found.expires_at)}"
        return ReplayDifference(DifferenceKind.STOPPED, reason="Expired", message=message)
    if found.blockers:
        why = found.blockers[0]
        return ReplayDifference(DifferenceKind.STOPPED, reason=why.reason, message=why.message)
    if found.approval is None or not found.delays:
        return None
    last = max(found.delays, key=lambda each: each.until)
    return ReplayDifference(
        DifferenceKind.STOPPED, reason=last.reason, message=last.message, until=last.until
    )


def _is_late(found: Assessment, moment: datetime) -> bool:
    return found.expires_at is not None and moment >= found.expires_at


def _approved(one: FinishedRequest, at: datetime, found: Assessment) -> PastApproval:
    """The approval of a request at another time; its execution takes as long as it did."""
    known = one.approval or PastApproval(one.facts, at, at)
    end = at + (known.last_active - known.approved_at)
    return replace(
        known,
        approved_at=at,
        last_active=end,
        automatic=found.approval is not None and found.approval.mode is ApprovalMode.AUTOMATIC,
        is_listed_command=found.is_listed_command,
    )


@dataclass(frozen=True)
class RememberingPolicy(ParsedPolicy):
    """Remembers which requests it matches: each is asked about again for later ones."""

    matched: dict[str, bool] = field(default_factory=dict, compare=False, repr=False)

    @classmethod
    def of(cls, policy: ParsedPolicy) -> RememberingPolicy:
        return cls(**{each.name: getattr(policy, each.name) for each in fields(policy)})

    def matches(self, facts: RequestFacts, namespaces: NamespaceLabels) -> bool:
        if facts.uid not in self.matched:
            self.matched[facts.uid] = super().matches(facts, namespaces)
        return self.matched[facts.uid]


@dataclass(frozen=True)
class _Limit:
    """A limit per period on the approvals that a policy matches, or on the automatic ones."""

    policy: ParsedPolicy
    count: int
    period: timedelta
    automatic: bool = False
    approvals: list[PastApproval] = field(default_factory=list)
    """Those that it counts, by the time of the approval."""


class ApprovalIndex:
    """Finds the few earlier approvals that a decision depends on, by target and by limit.

    The operator looks at all approvals of the last days. For thousands of decisions, that would
    take hours.
    """

    def __init__(self, policies: Iterable[ParsedPolicy], namespaces: NamespaceLabels) -> None:
        self._limits = [*_limits(each) for each in policies]
        self._namespaces = namespaces
        self._of_target = defaultdict[_Target, list[PastApproval]](list)

    def add(self, approval: PastApproval) -> None:
        for target in () if approval.is_listed_command else _targets(approval.facts):
            insort(self._of_target[target], approval, key=_LAST_ACTIVE)
        for limit in self._limits:
            if limit.automatic and (approval.is_listed_command or not approval.automatic):
                continue
            if not limit.policy.can_delay(is_listed_command=approval.is_listed_command):
                continue
            if limit.policy.matches(approval.facts, self._namespaces):
                insort(limit.approvals, approval, key=_APPROVED_AT)

    def relevant(
        self, facts: RequestFacts, proposed_at: datetime, now: datetime
    ) -> Collection[PastApproval]:
        """The approvals on which a decision about a request depends."""
        found = [*self._on_targets(facts, proposed_at), *self._at_limits(facts.size, now)]
        return {each.facts.uid: each for each in found}.values()

    def _on_targets(self, facts: RequestFacts, proposed_at: datetime) -> Iterator[PastApproval]:
        """Yield each target's approvals that were active since ``proposed_at``, or its last."""
        for target in _targets(facts):
            known = self._of_target[target]
            since = bisect_left(known, proposed_at, key=_LAST_ACTIVE)
            yield from known[min(since, len(known) - 1) :]

    def _at_limits(self, size: int, now: datetime) -> Iterator[PastApproval]:
        """Yield the recent approvals under each limit that ``size`` more objects would exceed."""
        for limit in self._limits:
            start = now - limit.period
            latest = [a for a in limit.approvals[-limit.count :] if a.approved_at > start]
            if sum(approval.facts.size for approval in latest) + size > limit.count:
                yield from latest


def _limits(policy: ParsedPolicy) -> Iterator[_Limit]:
    rate, automatic = policy.require.rate_limit, policy.require.auto_approve
    if rate is not None:
        yield _Limit(policy, rate.count, rate.per)
    if automatic is not None and automatic.limit_per_hour is not None:
        yield _Limit(policy, automatic.limit_per_hour, timedelta(hours=1), automatic=True)


def _targets(facts: RequestFacts) -> set[_Target]:
    return {(each.kind, each.namespace, each.name) for each in facts.targets if not each.test_of}
