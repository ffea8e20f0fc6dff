"""Finds the few earlier approvals that a decision depends on.

The operator looks at all approvals of the last days. For thousands of decisions, as in a replay,
that would take hours.
"""

from __future__ import annotations

from bisect import bisect_left, insort
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field, fields
from datetime import datetime, timedelta
from operator import attrgetter

from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.facts import PastApproval, RequestFacts
from countersign.policy.match import NamespaceLabels

_APPROVED_AT, _LAST_ACTIVE = attrgetter("approved_at"), attrgetter("last_active")
_Target = tuple[str, str | None, str]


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
    """Approvals by target, for cooldowns and repetitions, and by the limits that count them."""

    def __init__(self, policies: Iterable[ParsedPolicy], namespaces: NamespaceLabels) -> None:
        self._limits = [limit for each in policies for limit in _limits(each)]
        self._namespaces = namespaces
        self._of_target = defaultdict[_Target, list[PastApproval]](list)

    def add(self, approval: PastApproval) -> None:
        for target in _targets(approval.facts):
            insort(self._of_target[target], approval, key=_LAST_ACTIVE)
        for limit in self._limits:
            if limit.automatic and not approval.automatic:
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
        """The latest of each target, and all since the request was proposed."""
        for target in _targets(facts):
            known = self._of_target[target]
            since = bisect_left(known, proposed_at, key=_LAST_ACTIVE)
            yield from known[min(since, len(known) - 1) :]

    def _at_limits(self, size: int, now: datetime) -> Iterator[PastApproval]:
        """As many as a limit allows, if a request of this size would exceed it."""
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
    return {(each.kind, each.namespace, each.name) for each in facts.targets}
