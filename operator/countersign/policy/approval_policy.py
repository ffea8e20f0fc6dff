"""The custom resource ApprovalPolicy, and the policy that is built in.

``match.py`` selects the requests of a policy. ``PolicyRequire`` lists everything that a policy can
require of them.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import cache, cached_property, reduce
from typing import Any, Literal

from pydantic import ConfigDict, Field, ValidationError

from countersign.api.conditions import TypelessCondition
from countersign.api.signature import Signature
from countersign.api.status import MissingSignatures, PolicyReference
from countersign.operations.model.change import digest_of
from countersign.operations.model.operation import OPERATIONS
from countersign.operations.model.risk import Risk
from countersign.operations.model.safeguards import Safeguards
from countersign.policy.facts import RequestFacts
from countersign.policy.match import NamespaceLabels, NamespaceSelector, PolicyMatch
from countersign.policy.requirement import (
    MAX_HISTORY,
    Blocker,
    Delay,
    Requirement,
    Review,
    with_rules,
)
from countersign.policy.requirements.break_glass import BreakGlass
from countersign.policy.requirements.chat import ChatOperations
from countersign.policy.requirements.checks import RequiredChecks
from countersign.policy.requirements.commands import ApprovedCommands
from countersign.policy.requirements.exemptions import AutoApprove, Objection
from countersign.policy.requirements.freeze_windows import FreezeWindows
from countersign.policy.requirements.holds import MaxHold
from countersign.policy.requirements.justification import Justification
from countersign.policy.requirements.limits import Cooldown, RateLimit
from countersign.policy.requirements.quorum import (
    RequiredComment,
    RequiredDigest,
    RequiredSignatures,
    Thresholds,
)
from countersign.policy.requirements.restrictions import Expiry, KillSwitch, Prohibition
from countersign.policy.requirements.safeguards import RequiredRollback
from countersign.policy.requirements.undo import UndoAlone
from countersign.policy.requirements.url_checks import RequiredUrlChecks
from countersign.schema.models import LeanModel, Model, first_problem, rule, schema
from countersign.schema.resources import DEFAULT_POLICY
from countersign.text.untrusted import clip

POLICY_PLURAL = "approvalpolicies"
_TEXT = 512


# --- All requirements -----------------------------------------------------------------------------


def _schema_of_require(json_schema: dict[str, Any]) -> None:
    # Pydantic begins with the fields of the last base.
    json_schema["properties"] = dict(reversed(json_schema["properties"].items()))
    rules = [
        rule(
            " || ".join(f"has(self.{name})" for name in json_schema["properties"]),
            "Set at least one field in require. An empty require has no effect.",
        ),
        rule(
            "!(has(self.deny) && has(self.autoApprove))", "deny and autoApprove cannot both be set."
        ),
        rule(
            "!has(self.observeFor) || (has(self.rollbackOnFailure) && self.rollbackOnFailure)",
            "observeFor requires rollbackOnFailure.",
        ),
        rule(
            "!has(self.breakGlass) || !has(self.breakGlass.ownRequests) "
            "|| (has(self.rollbackOnFailure) && self.rollbackOnFailure)",
            "breakGlass.ownRequests requires rollbackOnFailure in the same policy.",
        ),
    ]
    json_schema.update(schema(validations=rules))


class PolicyRequire(
    RequiredSignatures,
    Thresholds,
    RequiredComment,
    RequiredDigest,
    Justification,
    Expiry,
    FreezeWindows,
    Cooldown,
    RateLimit,
    RequiredRollback,
    RequiredChecks,
    RequiredUrlChecks,
    MaxHold,
    AutoApprove,
    ApprovedCommands,
    UndoAlone,
    Prohibition,
    KillSwitch,
    BreakGlass,
    ChatOperations,
):
    """All requirements, with the fields of each. Its methods combine their results."""

    model_config = ConfigDict(json_schema_extra=_schema_of_require)

    @cached_property
    def requirements(self) -> tuple[Requirement, ...]:
        """One object for each kind of requirement, with only its own fields."""
        return tuple(
            kind(**{name: getattr(self, name) for name in kind.model_fields})
            for kind in PolicyRequire.__bases__
            if issubclass(kind, Requirement)
        )

    @property
    def named_groups(self) -> tuple[str, ...]:
        """The groups that an approval can need: of thresholds, break-glass and freeze windows."""
        return (
            *(group for threshold in self.thresholds for group in threshold.groups),
            *(self.break_glass.groups if self.break_glass else ()),
            *(group for window in self.freeze_windows for group in window.override_groups),
        )

    def rejects(self, signature: Signature) -> str | None:
        reasons = (each.rejects(signature) for each in self.requirements)
        return next((why for why in reasons if why is not None), None)

    def missing(self, policy: str, approvals: Sequence[Signature]) -> Iterator[MissingSignatures]:
        for each in self.requirements:
            yield from each.missing(policy, approvals)

    def requires_approvers(self) -> bool:
        return any(each.requires_approvers() for each in self.requirements)

    def objections(self, review: Review) -> Iterator[Objection]:
        """Yield the reasons why this policy does not approve a request or an undo automatically."""
        if review.request.spec.undoes is None or (self.auto_approve and not self.undo_alone):
            yield from super().objections(review)
        elif (why := self.against_undo(review)) is not None:
            others = tuple(super().objections(review)) if self.auto_approve else ()
            if others or self.auto_approve is None:
                # An objection without an end would still block approval after the others expire.
                lasting = all(each.until is None for each in others)
                yield from (Objection(why), *others) if lasting else others

    def blockers(self, review: Review) -> Iterator[Blocker]:
        for each in self.requirements:
            yield from each.blockers(review)

    def delays(self, review: Review) -> Iterator[Delay]:
        for each in self.requirements:
            yield from each.delays(review)

    def safeguards(self, facts: RequestFacts) -> Safeguards:
        return reduce(Safeguards.combined, (each.safeguards(facts) for each in self.requirements))

    def deadline(self, start: datetime) -> datetime | None:
        return earliest(each.deadline(start) for each in self.requirements)

    def next_start(self, now: datetime) -> datetime | None:
        return earliest(each.next_start(now) for each in self.requirements)

    def history(self, age: timedelta = MAX_HISTORY) -> timedelta:
        return max(each.history(age) for each in self.requirements)


def earliest(moments: Iterable[datetime | None]) -> datetime | None:
    """The earliest of the moments that are not None."""
    return min((each for each in moments if each is not None), default=None)


# --- The custom resource --------------------------------------------------------------------------


class ApprovalPolicySpec(LeanModel):
    """The requests that a policy matches, and what it requires of them."""

    match: PolicyMatch = Field(
        default=PolicyMatch(),
        description="Selects the requests that the policy applies to. A request must match every "
        "field that you set. If match is empty or omitted, the policy applies to all requests.",
    )
    require: PolicyRequire = Field(
        description="The requirements for matching requests. Set at least one field. If several "
        "policies match a request, the strictest requirement applies."
    )


class PolicyCondition(TypelessCondition):
    """One condition of a policy."""

    type: Literal["Accepted"] = Field(description="Type of the condition.")


class ApprovalPolicyStatus(Model):
    """What the policy does and whether it is valid, written by the operator."""

    conditions: tuple[PolicyCondition, ...] = Field(
        default=(),
        description="The Accepted condition is False if the policy is invalid. Requests that an "
        "invalid policy would match are not approved.",
        max_length=4,
    )
    namespaces: str | None = Field(
        default=None,
        description="How many namespaces the policy matches: all, none, or a number.",
        max_length=16,
    )
    automatic: str | None = Field(
        default=None,
        description="What the policy approves automatically, for example everything up to high "
        "risk.",
        max_length=256,
    )
    safeguards: str | None = Field(
        default=None,
        description="What the policy adds to plans, for example rollback; checks error-rate. "
        "Absent if it adds nothing.",
        max_length=1024,
    )


class PolicyMetadata(Model):
    """The used part of ObjectMeta."""

    name: str
    generation: int = 0


class ApprovalPolicy(Model):
    """Rules for who must approve matching requests, and when those requests can run."""

    model_config = with_rules(
        rule(
            f"self.metadata.name != '{DEFAULT_POLICY}'",
            f"The name {DEFAULT_POLICY} is reserved for the built-in policy. Use another name.",
        )
    )

    metadata: PolicyMetadata
    spec: ApprovalPolicySpec
    status: ApprovalPolicyStatus = Field(default=ApprovalPolicyStatus())


# --- Parsing --------------------------------------------------------------------------------------


@dataclass(frozen=True)
class ParsedPolicy:
    """An ApprovalPolicy. Requests that it matches are not approved if it has a ``problem``.

    ``match`` is None if it could not be parsed; the policy then matches all requests. ``partial``
    means that it matches only some objects of a request, so it cannot relax other policies.
    """

    name: str
    digest: str
    match: PolicyMatch | None
    require: PolicyRequire
    problem: str | None = None
    partial: bool = False

    @property
    def reference(self) -> PolicyReference:
        """How the policy is recorded in the status of requests."""
        return PolicyReference(name=self.name, digest=self.digest)

    @property
    def namespace_selector(self) -> NamespaceSelector | None:
        """The labels of the namespaces that it is about; None if it does not depend on them."""
        return self.match.namespace_selector if self.match is not None else None

    @property
    def selects_namespaces(self) -> bool:
        """Whether it depends on the labels of namespaces."""
        return self.namespace_selector is not None

    def can_delay(self, *, is_listed_command: bool) -> bool:
        """Whether the policy's freeze windows and limits apply to a request that it matches.

        They apply to a listed command only if the policy selects operations by name.
        """
        names_operations = self.match is not None and bool(self.match.operations)
        return names_operations or not is_listed_command

    @property
    def command_history(self) -> timedelta:
        """How far back it looks at listed commands. Those count only toward each other's limits."""
        named = self.match.operations if self.match is not None else ()
        names_commands = any(not OPERATIONS[name].is_predictable for name in named)
        return self.require.history() if names_commands else timedelta()

    def matches(self, facts: RequestFacts, namespaces: NamespaceLabels) -> bool:
        """Whether it matches at least one object of a request."""
        match = self.match
        return match is None or any(match.matches(each, namespaces) for each in facts.views)

    def safeguards(self, facts: RequestFacts, namespaces: NamespaceLabels) -> Safeguards:
        """Return the rollback and the checks that this policy requires of a matching request.

        Metric checks are planned only for the targets that the policy matches.
        """
        if self.require.checks and self.match is not None:
            targets = tuple(
                target
                for view in facts.views
                for target in view.targets
                if self.match.matches(replace(view, targets=(target,)), namespaces)
            )
            facts = replace(facts, targets=tuple(dict.fromkeys(targets)))
        return self.require.safeguards(facts)

    def covers(self, facts: RequestFacts, namespaces: NamespaceLabels) -> bool:
        """Whether it matches all objects of a request."""
        match = self.match
        return match is None or all(
            match.covers(each, namespaces) and (not facts.parts or match.matches(each, namespaces))
            for each in facts.at_overall_risk
        )


def parse_policy(body: Mapping[str, Any]) -> ParsedPolicy:
    """Parse an ApprovalPolicy. Errors are described in ``problem`` instead of raised.

    An unknown field is an error too, because it can be a safeguard of a newer release.
    """
    name = str((body.get("metadata") or {}).get("name") or "unnamed")
    spec = body.get("spec")
    spec = spec if isinstance(spec, dict) else {}
    digest = digest_of(spec)
    try:
        match = PolicyMatch.model_validate(spec.get("match") or {}, extra="forbid")
    except ValidationError as error:
        return ParsedPolicy(name, digest, None, PolicyRequire(), _described("match", error))
    try:
        require = PolicyRequire.model_validate(spec.get("require"), extra="forbid")
    except ValidationError as error:
        return ParsedPolicy(name, digest, match, PolicyRequire(), _described("require", error))
    return ParsedPolicy(name, digest, match, require)


def parse_policies(bodies: Iterable[Mapping[str, Any]]) -> tuple[ParsedPolicy, ...]:
    """Parse policies and sort them by name."""
    return tuple(sorted((parse_policy(body) for body in bodies), key=lambda each: each.name))


def _described(part: str, error: ValidationError) -> str:
    problem = first_problem(error, "spec", part)
    return clip(f"{problem}. Correct the field, or apply crds/ of the operator's version", _TEXT)


# --- The built-in policy --------------------------------------------------------------------------

_SIGNATURES = {Risk.LOW: 1, Risk.MEDIUM: 1, Risk.HIGH: 2, Risk.CRITICAL: 2}
_DIGEST_REQUIRED = frozenset({Risk.HIGH, Risk.CRITICAL})
_DIGEST = digest_of(
    {
        "signatures": {str(risk): count for risk, count in _SIGNATURES.items()},
        "digestDemanded": sorted(_DIGEST_REQUIRED),
    }
)


def built_in_policy(risk: Risk, policies: Iterable[ParsedPolicy]) -> ParsedPolicy | None:
    """Return the default policy for a risk, without the requirements that ``policies`` set.

    It sets the number of approvals and whether they need the digest, and is None if ``policies``
    set both. Only policies that match all objects of the request can replace it.
    """
    stated = [each.require for each in policies if not each.partial]
    signatures = None if any(each.signatures for each in stated) else _SIGNATURES[risk]
    has_digest = any(each.digest is not None for each in stated)
    return _built_in(signatures, None if has_digest else risk in _DIGEST_REQUIRED)


@cache
def _built_in(signatures: int | None, digest: bool | None) -> ParsedPolicy | None:  # noqa: FBT001
    if signatures is None and digest is None:
        return None
    require = PolicyRequire(signatures=signatures, digest=digest)
    return ParsedPolicy(DEFAULT_POLICY, _DIGEST, None, require)
