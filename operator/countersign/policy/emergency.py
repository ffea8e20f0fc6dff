"""Decides whether one user can approve a request alone, with break-glass.

That user is an approver or, under ``ownRequests``, the requester. Each policy that has a say on who
approves must allow it. docs/reference/threats.md has the reasons for the limits on requesters.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import chain

from countersign.api.approval_request import ApprovalRequest
from countersign.api.signature import Signature
from countersign.api.status import Approval, ApprovalMode, OwnApproval
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.operations.reverse.outlook import steps_without_rollback
from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.facts import RequestFacts
from countersign.policy.freshness import REVOKED
from countersign.policy.own_changes import missing_entries, why_not_covered
from countersign.policy.requirements.break_glass import BreakGlassConditions
from countersign.policy.requirements.exemptions import against_copies
from countersign.policy.safeguard_gaps import gap_in_rollback
from countersign.text.untrusted import clip

_NO_POLICY = "no policy that matches all objects has breakGlass"
_ADVICE_LIMIT = VALUE_LIMIT // 2
"""A longer text could be cut where it is a part of another one."""


@dataclass(frozen=True)
class Emergency:
    """The break-glass rules for a request. ``matching`` are all policies that match it."""

    request: ApprovalRequest
    plan: Plan
    facts: RequestFacts
    matching: Sequence[ParsedPolicy]

    @cached_property
    def policies(self) -> tuple[ParsedPolicy, ...]:
        """The policies that all have to allow a break-glass approval for it to count.

        The result is empty, and break-glass impossible, if none of them matches all objects.
        """
        deciding = [
            policy
            for policy in self.matching
            if policy.require.requires_approvers() or policy.require.break_glass
        ]
        return () if all(policy.partial for policy in deciding) else tuple(deciding)

    @property
    def groups(self) -> tuple[str, ...]:
        """The groups that all policies allow to break the glass."""
        return _common_groups([policy.require.break_glass for policy in self.policies])

    def approval(self, approvals: Sequence[Signature]) -> Approval | None:
        """Return the first valid break-glass approval; None if there is none.

        ``approvals`` count toward the quorum. They come before the requester's own entry, because
        two users have then seen the plan.
        """
        entries = (*approvals, *filter(None, [self.own_entry]))
        entry = next((entry for entry in entries if not self.objection_to(entry)), None)
        if entry is None:
            return None
        rules = filter(None, (policy.require.break_glass for policy in self.policies))
        periods = [each.review_within for each in rules if each.review_within is not None]
        return Approval(
            mode=ApprovalMode.BREAK_GLASS,
            signers=(entry.signer,),
            reason=entry.comment,
            own_request=self.request.is_proposed_by(entry.signer) or None,
            review_within=min(periods, default=None),
        )

    def why_ineffective(self, approvals: Sequence[Signature]) -> str:
        """Return sentences on why the attempted break-glass approvals do not apply."""
        return " ".join(
            f"{entry.signer}'s break-glass does not apply: {self.objection_to(entry)}."
            for entry in (*approvals, *filter(None, [self.own_entry]))
            if entry.break_glass
        )

    def objection_to(self, entry: Signature) -> str:
        """Return why a signature is not a valid break-glass approval; empty if it is one."""
        is_deliberate = entry.break_glass and (entry.comment or "").strip()
        if not is_deliberate or entry.recorded_by is not None or entry.plan != self.plan.digest:
            return "it must be added by the approver, with a comment and the plan digest"
        if not self.policies:
            return _NO_POLICY
        if self.request.check_of(entry) == "Revoked":
            return REVOKED
        if self.request.is_proposed_by(entry.signer) and self._against_requester:
            return self._against_requester
        return ", ".join(
            f"policy {policy.name} {why}"
            for policy in self.policies
            if (why := policy.require.against_break_glass(entry)) is not None
        )

    # --- The requester's own approval -------------------------------------------------------------

    @cached_property
    def own_approval(self) -> OwnApproval | None:
        """Who can approve the request as its requester; None if no policy has ``ownRequests``."""
        rules = (policy.require.break_glass for policy in self.matching)
        if not (offering := [each for each in rules if each and each.own_requests]):
            return None
        if why_not := self._against_requester:
            return OwnApproval(groups=_common_groups(offering), why_not=clip(why_not, VALUE_LIMIT))
        return OwnApproval(groups=self.groups)

    @cached_property
    def own_entry(self) -> Signature | None:
        """The requester's attempt to break the glass; None unless a policy has ``ownRequests``."""
        spec = self.request.spec
        own = (entry for entry in spec.signatures if entry.signer == spec.requested_by)
        entry = next(
            (each for each in own if each.break_glass and each.decision == "Approve"), None
        )
        return entry if entry is not None and self.own_approval is not None else None

    @cached_property
    def _against_requester(self) -> str:
        """The first reason why the requester cannot approve this plan; empty if there is none."""
        return next(self._objections_to_requester(), "")

    def _objections_to_requester(self) -> Iterator[str]:
        spec = self.request.spec
        if not self.policies:
            yield _NO_POLICY
        yield from filter(None, map(self._against_own_request, self.policies))
        yield from (objection.message for objection in against_copies(self.request))
        if spec.required_signatures is not None:
            yield "the request itself requires other approvers (spec.requiredSignatures)"
        if spec.author is not None and spec.author == spec.requested_by:
            yield "it names its requester as the author, who cannot approve (spec.author)"
        if spec.not_passwords:
            yield "another user has to confirm that it contains no password"
        # Only a plan that records the requirement is rolled back if its requester cancels it.
        if not self.plan.safeguards.rollback_required:
            yield "its plan is older than the policy that requires a rollback, so propose it again"
        gap = gap_in_rollback(self.plan, self.plan.safeguards, spec.verify)
        yield from self._against_steps(with_advice=gap is None)
        if gap:
            yield f"its safeguards do not cover all of it. {gap.removesuffix('.')}"

    @property
    def has_only_own_changes(self) -> bool:
        """Whether a requester could approve such changes alone, if they had proposed them."""
        objections = chain(map(self._against_own_request, self.policies), self._against_steps())
        return bool(self.policies) and not (any(objections) or steps_without_rollback(self.plan))

    def _against_steps(self, *, with_advice: bool = False) -> Iterator[str]:
        """Each policy has to cover each step with its own entries."""
        for policy in self.policies:
            for number, step in enumerate(self.plan.steps, start=1):
                if why := why_not_covered(step, policy.require.own_fields):
                    text = f"step {number} needs an approver, because {why}"
                    yield self._with_advice(text, policy) if with_advice else text

    def _with_advice(self, text: str, policy: ParsedPolicy) -> str:
        missing = missing_entries(self.plan.steps, policy.require.own_fields)
        entries = ", ".join(entry.as_yaml for entry in missing)
        advised = (
            f"{text}. To allow that, an administrator can add {entries} to ownRequests.also in "
            f"policy {policy.name}"
        )
        return advised if entries and len(advised) <= _ADVICE_LIMIT else text

    def _against_own_request(self, policy: ParsedPolicy) -> str | None:
        """Return why a policy does not let requesters approve this request; None if it does."""
        rules, risk = policy.require.break_glass, self.facts.risk
        # The CRD requires these fields together, but nothing here depends on its version.
        is_guarded = rules and rules.review_within and policy.require.rollback_on_failure
        if rules is None or rules.own_requests is None or not is_guarded:
            return f"policy {policy.name} has no breakGlass.ownRequests"
        if risk.rank > (highest := rules.own_requests.risk_at_most).rank:
            return f"the risk is {risk}, and policy {policy.name} allows at most {highest}"
        return None


def _common_groups(rules: Sequence[BreakGlassConditions | None]) -> tuple[str, ...]:
    groups = [set(each.groups if each else ()) for each in rules]
    return tuple(sorted(set.intersection(*groups))) if groups else ()
