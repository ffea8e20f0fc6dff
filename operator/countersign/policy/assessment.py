"""Evaluates a request under the policies that match it.

An ``Assessment`` reports which approvals are missing, what blocks or delays the request, and
whether it can be approved automatically. ``decide.py`` turns that into a decision, and
``explain.py`` into an explanation for users.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from datetime import MAXYEAR, datetime
from functools import cached_property, reduce

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import MAX_BLOCKS, MAX_POLICY_GROUPS, Block
from countersign.api.signature import CheckResult, Signature
from countersign.api.status import Approval, ApprovalMode, MissingSignatures, PolicyReference
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.operations.model.risk import Risk
from countersign.operations.model.safeguards import Safeguards
from countersign.policy.approval_policy import ParsedPolicy, built_in_policy, earliest
from countersign.policy.emergency import Emergency
from countersign.policy.expiry import Expiry
from countersign.policy.facts import PastApproval, RequestFacts, facts_of
from countersign.policy.match import NamespaceLabels
from countersign.policy.requirement import Blocker, Delay, Denial, Review, TrustScore, Undone
from countersign.policy.requirements.chat import UNCHECKED, barred_operation
from countersign.policy.requirements.exemptions import (
    AutoApproveConditions,
    Objection,
    against_copies,
    against_return_from_git,
    against_setback,
    repetition,
)
from countersign.policy.requirements.holds import DEFAULT_MAX_HOLD, against_hold, too_long
from countersign.policy.requirements.quorum import Quorum, RequiredSignatures, count_signatures
from countersign.policy.safeguard_gaps import gap_in_safeguards
from countersign.schema.models import format_seconds
from countersign.schema.notices import sentence
from countersign.schema.resources import DEFAULT_POLICY
from countersign.text.untrusted import clip

_MAX_REFERENCES = 64
_MAX_MISSING = 16


@dataclass(frozen=True)
class PolicyContext:
    """Everything that a decision depends on besides the request and the time.

    ``past`` holds the approvals of earlier requests. ``trust`` is None until a decision needs it.
    ``undone`` is the request named in ``spec.undoes``, if a policy needs it. ``first_version`` is
    the resource version with which the request was created, or 0 if that is not known.
    """

    policies: tuple[ParsedPolicy, ...]
    namespaces: NamespaceLabels = field(default_factory=NamespaceLabels)
    past: Collection[PastApproval] = ()
    trust: TrustScore | None = None
    undone: Undone | None = None
    first_version: int = 0
    relayed: Mapping[str, str | None] | None = None
    """By signer, why the operator ignores an entry from chat. None outside of the operator."""
    automatic_use: CheckResult | None = None
    """For a request from Git: whether its automatic approval could be reserved for it."""

    def matching(self, facts: RequestFacts) -> tuple[ParsedPolicy, ...]:
        """Return the policies that match a request.

        A policy that matches only some of the request's objects is marked as ``partial``.
        """
        namespaces = replace(self.namespaces, live=facts.namespace)
        return tuple(
            each if each.covers(facts, namespaces) else replace(each, partial=True)
            for each in self.policies
            if each.matches(facts, namespaces)
        )

    def unknown_namespaces(self, facts: RequestFacts) -> list[str]:
        """Return the request's namespaces whose labels policies need, but are not known yet."""
        if not any(each.selects_namespaces for each in self.policies):
            return []
        namespaces = replace(self.namespaces, live=facts.namespace)
        return sorted(each for each in facts.existing_namespaces if namespaces.of(each) is None)


@dataclass(frozen=True)
class Assessment:
    """What the matching policies require of a request and its plan, as of ``now``."""

    request: ApprovalRequest
    plan: Plan
    facts: RequestFacts
    context: PolicyContext
    policies: tuple[ParsedPolicy, ...]
    now: datetime

    @cached_property
    def built_in(self) -> ParsedPolicy | None:
        """The built-in default policy for the risk; None if other policies replace all of it."""
        return built_in_policy(self.facts.risk, self.policies)

    @property
    def references(self) -> tuple[PolicyReference, ...]:
        """The name and digest of each policy that applies, for ``status.policies``."""
        default = (self.built_in.reference,) if self.built_in is not None else ()
        return (*default, *(each.reference for each in self.policies))[:_MAX_REFERENCES]

    @property
    def named_groups(self) -> tuple[str, ...]:
        """The groups that the matching policies name, for ``status.policyGroups``."""
        named = (*policy.require.named_groups for policy in self.policies)
        return tuple(dict.fromkeys(named))[:MAX_POLICY_GROUPS]

    @cached_property
    def quorum(self) -> Quorum:
        """The approvals and denials that count, compared with the approvals that are required.

        The requirements come from the request itself, the built-in policy and the matching
        policies.
        """
        own = RequiredSignatures(signatures=self.request.spec.required_signatures)
        default = (self.built_in,) if self.built_in is not None else ()
        required = [(each.name, each.require) for each in (*default, *self.policies)]
        quorum = count_signatures(
            self.request,
            self.plan,
            [("", own), *required],
            self.now,
            self._why_chat_entry_is_ignored,
        )
        if (entry := self.emergency.own_entry) is None:
            return quorum
        # The requester's own entry is never in the quorum, but it can replace it.
        return quorum.with_reason(entry.signer, self.emergency.objection_to(entry))

    @cached_property
    def barred_from_chat(self) -> str | None:
        """The name of a planned operation that cannot be approved in chat; None if all can."""
        return barred_operation(self.plan, [(each.require, each.partial) for each in self.policies])

    def _why_chat_entry_is_ignored(self, relayed: Signature) -> str | None:
        """Return why an approval or denial that was given in chat does not count; else None."""
        if self.context.relayed is None:
            approval = self.request.status.approval
            return None if approval and relayed.signer in approval.signers else UNCHECKED
        why = self.context.relayed.get(relayed.signer, UNCHECKED)
        if why is not None or relayed.decision != "Approve":
            return why
        if self.request.spec.not_passwords:
            return "chat does not show values that look like passwords"
        barred = self.barred_from_chat
        return barred and f"no policy allows approving {barred} in chat"

    @cached_property
    def safeguards(self) -> Safeguards:
        """The safeguards that the plan needs: those it has, plus those that policies require."""
        if self.is_listed_command:
            return self.plan.safeguards
        namespaces = replace(self.context.namespaces, live=self.facts.namespace)
        required = [policy.safeguards(self.facts, namespaces) for policy in self.policies]
        needs_verification = any(s.rollback or s.has_checks for s in required)
        if needs_verification and not self.request.spec.verify.enabled:
            required.append(Safeguards(verify=True))
        if any(safeguards.rollback for safeguards in required):
            required.append(Safeguards(rollback_required=True))
        return reduce(Safeguards.combined, required, self.plan.safeguards)

    @property
    def needs_new_plan(self) -> bool:
        """Whether a policy requires a safeguard that the plan lacks.

        A plan that already has the rollback is not replaced merely to record that a policy requires
        it, so its approvals stay valid.
        """
        planned = self.plan.safeguards
        as_planned = {"rollback_required": planned.rollback_required}
        return self.safeguards.model_copy(update=as_planned) != planned

    @cached_property
    def blockers(self) -> tuple[Blocker, ...]:
        """The reasons why the request cannot be approved now, even with all its approvals.

        An invalid policy and unknown namespace labels come first. Among the requirements of
        policies, denials come before the others.
        """
        found: list[Blocker] = []
        if broken := [f"{each.name} ({each.problem})" for each in self.policies if each.problem]:
            message = "Approval is blocked by an invalid policy: "
            found.append(Blocker(reason="PolicyInvalid", message=f"{message}{'; '.join(broken)}."))
        if names := ", ".join(self.context.unknown_namespaces(self.facts)):
            message = f"Waiting for the labels of namespace {names}, which policies select on."
            found.append(Blocker(reason="NamespaceUnknown", message=message))
        required = [*each.require.blockers(self._review(each)) for each in self.policies]
        if all(each.partial or each.require.max_hold is None for each in self.policies):
            required += too_long(self.plan, DEFAULT_POLICY, DEFAULT_MAX_HOLD)
        return (*found, *sorted(required, key=lambda each: not isinstance(each, Denial)))

    @cached_property
    def delays(self) -> tuple[Delay, ...]:
        """The reasons why the request would have to wait even if approved, with their ends.

        Examples are ``spec.notBefore``, freeze windows, cooldowns and rate limits.
        """
        found = [*each.require.delays(self._review(each)) for each in self._delaying_policies]
        moment = self.request.spec.not_before
        if moment is not None and self.now < moment:
            message = f"waits until {format_seconds(moment)}, as its requester has asked"
            found.insert(0, Delay(reason="NotBefore", message=message, until=moment))
        return tuple(found)

    @property
    def _delaying_policies(self) -> list[ParsedPolicy]:
        """The policies whose freeze windows, cooldowns and rate limits apply to the request.

        A command that is listed in ``approvedCommands`` is delayed only by policies that select
        operations by name.
        """
        return [
            policy
            for policy in self.policies
            if policy.can_delay(is_listed_command=self.is_listed_command)
        ]

    @cached_property
    def freezes(self) -> list[Delay]:
        """The freeze windows that the request has to wait for, starting with the last to end.

        These include a window that will have begun by ``spec.notBefore``, or by the end of another.
        """
        freezes: dict[object, Delay] = {}
        start = max(self.now, self.request.spec.not_before or self.now)
        # A weekly window can come again, when a longer one ends.
        for _ in range(MAX_BLOCKS):
            if not (active := self._freezes_at(start, self.quorum.approvals)):
                break
            freezes |= {_window_key(freeze): freeze for freeze in active}
            start = max(freeze.until for freeze in active)
        return sorted(freezes.values(), key=lambda freeze: freeze.until, reverse=True)

    @cached_property
    def _overridden_freezes(self) -> list[Block]:
        """The active freeze windows that an approval has lifted, so later approvers see them."""
        binding = self._freezes_at(self.now, self.quorum.approvals)
        lifted = (freeze for freeze in self._freezes_at(self.now, ()) if freeze not in binding)
        return [f.block.model_copy(update={"overridden": True}) for f in lifted if f.block]

    def _freezes_at(self, moment: datetime, approvals: tuple[Signature, ...]) -> list[Delay]:
        """Return the freeze windows that are active at a moment and not lifted by approvals."""
        # A freeze can end on 9999-12-31, and no later window can be computed from there.
        return [
            delay
            for policy in self._delaying_policies
            if policy.require.freeze_windows and moment.year < MAXYEAR
            for delay in policy.require.delays(
                replace(self._review(policy), now=moment, approvals=approvals)
            )
            if delay.block
        ]

    @property
    def blocks(self) -> tuple[Block, ...]:
        """The emergency stops and freeze windows that concern the request, for its status.

        Cooldowns and rate limits are left out. They change with the approvals of other requests,
        which would then cause a write to every waiting request.
        """
        active = set(map(_window_key, self._freezes_at(self.now, ())))
        upcoming = (
            freeze.block.model_copy(update={"upcoming": True})
            for freeze in self.freezes
            if freeze.block and _window_key(freeze) not in active
        )
        blockers = (*self.blockers, *(f for f in self.freezes if _window_key(f) in active))
        blocks = (blocker.block for blocker in blockers if blocker.block)
        return (*blocks, *upcoming, *self._overridden_freezes)[:MAX_BLOCKS]

    @property
    def blocks_change_at(self) -> datetime | None:
        """When a freeze window next begins or ends; None if no such time is known."""
        starts = (policy.require.next_start(self.now) for policy in self.policies)
        return earliest((*starts, *(block.until for block in self.blocks)))

    @cached_property
    def _policies_listing_commands(self) -> list[ParsedPolicy]:
        """The policies with ``approvedCommands``; empty unless the request only runs commands."""
        policies = self.policies if self.facts.commands else ()
        return [policy for policy in policies if policy.require.approved_commands]

    @cached_property
    def against_commands(self) -> tuple[Objection, ...]:
        """The reasons why the ``approvedCommands`` of policies do not approve the request.

        The result is empty if they do approve it, if no policy lists commands, or if the request
        does more than run commands.
        """
        if not self._policies_listing_commands:
            return ()
        if objection := self._against_exemption(self._policies_listing_commands):
            return (objection,)
        reasons = [
            f"Policy {policy.name}: {reason}."
            for policy in self.policies
            if policy.require.approved_commands or policy.require.requires_approvers()
            for reason in policy.require.against_commands(self.facts)
        ]
        reasons += (sentence(copy.message) for copy in against_copies(self.request))
        return tuple(map(Objection, reasons))

    @cached_property
    def is_listed_command(self) -> bool:
        """Whether the request needs no approver, as ``approvedCommands`` lists its commands."""
        return bool(self._policies_listing_commands) and not self.against_commands

    def _against_exemption(self, exempting: Collection[ParsedPolicy]) -> Objection | None:
        """Return why these policies cannot approve the request automatically; else None.

        Only reasons that hold whatever the policies' conditions are count here: no policy matches
        all of the request's objects, or the request itself calls for an approver.
        """
        if all(each.partial for each in exempting):
            which = " that matches all of its objects" if exempting else ""
            return Objection(f"No policy{which} approves this automatically.")
        if self.request.spec.required_signatures is not None:
            return Objection("The request itself requires approval (spec.requiredSignatures).")
        if self.request.spec.not_passwords:
            return Objection("An approver has to confirm that it contains no password.")
        return None

    @cached_property
    def objections(self) -> tuple[Objection, ...]:
        """The reasons why the request is not approved automatically; empty if it can be."""
        from_git = against_return_from_git(self.context.automatic_use)
        if from_git or self.is_listed_command:
            return (from_git,) if from_git else ()
        deciding = [
            each
            for each in self.policies
            if each.require.requires_approvers() or self.exempts(each)
        ]
        automatic = [each for each in deciding if self.exempts(each)]
        if self.against_commands and not automatic:
            return self.against_commands
        if objection := self._against_exemption(automatic):
            return (objection,)
        if gap := gap_in_safeguards(self.plan, self.safeguards, self.request.spec.verify):
            return (Objection(gap),)
        found = tuple(
            replace(objection, message=f"Policy {each.name}: {objection.message}.")
            for each in deciding
            for objection in (
                *each.require.objections(self._review(each)),
                *against_hold(self.plan, each.require.auto_approve),
            )
        )
        if found:
            return found
        past, first_version = self.context.past, self.context.first_version
        objection = repetition(self.request, self.facts, past, first_version, self.now)
        # With undoAlone, an approver decides, and has seen the warning.
        if any(each.require.against_undo(self._review(each)) for each in deciding):
            objection = objection or against_setback(self.plan, self.now)
        return (objection,) if objection is not None else ()

    def exempts(self, policy: ParsedPolicy) -> bool:
        """Whether a policy offers automatic approval for this kind of request.

        That is ``autoApprove``, or ``undoAlone`` for an undo. Their conditions are not checked
        here.
        """
        undoes = self.request.spec.undoes is not None
        return bool(policy.require.auto_approve or (undoes and policy.require.undo_alone))

    @property
    def may_be_automatic(self) -> bool:
        """Whether waiting can lead to automatic approval: each objection ends at a known time."""
        return all(each.until is not None for each in self.objections)

    @cached_property
    def emergency(self) -> Emergency:
        """Who can approve the request alone, with break-glass."""
        return Emergency(self.request, self.plan, self.facts, self.policies)

    @cached_property
    def approval(self) -> Approval | None:
        """How the request can be approved: by approvers, automatically or by break-glass.

        None while approvals are missing. Blockers and delays are not considered here.
        """
        signers = tuple(signature.signer for signature in self.quorum.approvals)
        if self.is_listed_command and not self.objections:
            names = ", ".join(policy.name for policy in self._policies_listing_commands)
            return Approval(
                mode=ApprovalMode.AUTOMATIC,
                signers=signers,
                reason=clip(f"approvedCommands of {names}", VALUE_LIMIT),
                listed_command=True,
            )
        if not self.quorum.missing:
            return Approval(mode=ApprovalMode.SIGNATURES, signers=signers)
        if not self.objections:
            reason = clip(self._automatic_approval_reason(), VALUE_LIMIT)
            return Approval(mode=ApprovalMode.AUTOMATIC, signers=signers, reason=reason)
        return self.emergency.approval(self.quorum.approvals)

    def _automatic_approval_reason(self) -> str:
        """Name the rules and policies that approve the request, as in ``autoApprove of dev``."""
        undoing = [
            each.name
            for each in self.policies
            if each.require.against_undo(self._review(each)) is None
        ]
        automatic = [
            _with_confidence(each.name, each.require.auto_approve)
            for each in self.policies
            if each.require.auto_approve is not None and each.name not in undoing
        ]
        reasons = {"undoAlone": undoing, "autoApprove": automatic}
        return ", ".join(f"{why} of {', '.join(names)}" for why, names in reasons.items() if names)

    @property
    def missing(self) -> tuple[MissingSignatures, ...]:
        """The approvals that the request still lacks; empty if it can be approved without them."""
        if self.approval is not None:
            return ()
        comment = any(each.require.comment for each in self.policies) or None
        missing = self.quorum.missing[:_MAX_MISSING]
        return tuple(each.model_copy(update={"comment": comment}) for each in missing)

    @cached_property
    def expiry(self) -> Expiry:
        """The deadlines that the request and its policies set."""
        is_scheduled = self.request.spec.not_before is not None
        is_scheduled_and_approved = is_scheduled and self.approval is not None
        is_blocked = bool(self.blockers or self._freezes_at(self.now, self.quorum.approvals))
        return Expiry(self.request, self.policies, self.now, is_scheduled_and_approved, is_blocked)

    @property
    def expires_at(self) -> datetime | None:
        """When the request expires; None while its lifetime does not pass."""
        return self.expiry.at

    @property
    def expires_before_start(self) -> bool:
        """Whether the request would expire while it waits, even if it were approved now."""
        return self.expiry.comes_during((*self.delays, *self.freezes))

    def _review(self, policy: ParsedPolicy) -> Review:
        """Bundle the facts that the requirements of one policy need to judge the request."""
        return Review(
            policy=policy.name,
            request=self.request,
            plan=self.plan,
            facts=self.facts,
            approvals=self.quorum.approvals,
            past=self.context.past,
            matches=lambda facts: policy.matches(facts, self.context.namespaces),
            trust=self.context.trust,
            undone=self.context.undone,
            now=self.now,
            is_listed_command=self.is_listed_command,
        )


def _window_key(freeze: Delay) -> tuple[str, str | None] | None:
    """Return the policy's and the window's name, which identify a freeze window."""
    return (freeze.block.policy, freeze.block.window) if freeze.block else None


def _with_confidence(policy: str, automatic: AutoApproveConditions) -> str:
    """Return a policy's name, followed by its ``confidenceAtLeast`` if it sets one."""
    least = automatic.confidence_at_least
    return policy + (f" (confidenceAtLeast: {least:g})" if least else "")


def assess(
    request: ApprovalRequest,
    plan: Plan,
    context: PolicyContext,
    now: datetime,
    risk: Risk | None = None,
) -> Assessment:
    """Match the policies against a request and its plan, and return the ``Assessment``.

    Pass ``risk`` for a new plan, whose risk is not in the request's status yet.
    """
    facts = facts_of(request, plan, risk)
    return Assessment(request, plan, facts, context, context.matching(facts), now)
