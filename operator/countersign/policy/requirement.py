"""The interface of everything that a policy can require.

The requirements themselves are in
- ``quorum.py``: who has to approve, and which signatures count,
- ``exemptions.py`` and ``commands.py``: automatic approval,
- ``break_glass.py``: who can approve alone in an emergency,
- ``freeze_windows.py`` and ``limits.py``: when a request with all its approvals has to wait,
- ``justification.py``: the description and the links that a request must have,
- ``safeguards.py``: what a plan has to include,
- ``restrictions.py``: expiry, denial and the kill switch.

``PolicyRequire`` in ``approval_policy.py`` lists them all.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from math import floor
from typing import Any

from pydantic import ConfigDict, Field
from pydantic.config import JsonDict
from pydantic.json_schema import SkipJsonSchema

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import Block, PolicyDenial
from countersign.api.signature import Signature
from countersign.api.status import MissingSignatures
from countersign.operations.model.plan import Plan
from countersign.operations.model.safeguards import NO_SAFEGUARDS, Safeguards
from countersign.policy.facts import PastApproval, RequestFacts, earlier_approvals
from countersign.schema.models import LeanModel, Model, Time, schema
from countersign.text.untrusted import clip

MAX_HISTORY = timedelta(days=7)
"""The longest time for which earlier approvals are known."""
MAX_GROUPS = 16
GROUP_NAME: JsonDict = {"type": "string", "minLength": 1, "maxLength": 256}


def with_rules(*rules: dict[str, str]) -> ConfigDict:
    """A model's configuration that adds CEL rules to its schema in the CRD."""
    return ConfigDict(json_schema_extra=lambda made: made.update(schema(validations=[*rules])))


class Blocker(Model):
    """Why a request cannot be approved now, even with all signatures."""

    reason: str = Field(description="Reason of the condition Approved.")
    message: str
    until: Time | None = Field(default=None, description="When the wait ends, if known.")
    block: SkipJsonSchema[Block | None] = Field(default=None, exclude=True)
    """Its entry in ``status.blocks``, if it has one."""


class Delay(Blocker):
    """A blocker that ends at a known time."""

    until: Time


class Denial(Blocker):
    """A blocker that never ends, so the request is denied."""

    reason: str = "Denied"
    policy: str
    comment: str = Field(description="The policy's message.")
    missing: SkipJsonSchema[PolicyDenial | None] = Field(default=None, exclude=True)
    """What the requester has to add, if that is the reason."""

    @property
    def entry(self) -> PolicyDenial:
        """Its entry in ``status.denials``."""
        return self.missing or PolicyDenial(policy=self.policy, message=clip(self.comment))


@dataclass(frozen=True)
class TrustScore:
    """The trust in an operation, from 0 to 1; ``about`` names the playbook or the operation.

    If the trust is unknown, it is None and ``about`` explains why. ``retry_at`` is when to read it
    again.
    """

    trust: float | None
    about: str
    retry_at: datetime | None = None

    def objection(self, least: float) -> str | None:
        """Why the trust is not sufficient; None if it is."""
        if self.trust is None:
            return f"the trust is not known: {self.about}"
        if self.trust < least:
            return f"the trust in {self.about} is {rounded(self.trust)}, less than {least:g}"
        return None


def rounded(trust: float) -> str:
    """Two digits, rounded down, so that 0.699 is not shown as 0.70."""
    return f"{floor(trust * 100) / 100:.2f}"


@dataclass(frozen=True)
class Undone:
    """The request that another one undoes.

    ``may_approve`` is whether the requester of the undo may still approve the risk of this one.
    """

    request: ApprovalRequest
    may_approve: bool


@dataclass(frozen=True)
class Review:
    """What a requirement depends on: a request, the name of a policy, and the time.

    ``approvals`` are the valid signatures, and ``past`` the approvals of all requests. ``matches``
    returns whether the policy applies to one. ``trust`` is None unless it was read, as is
    ``undone``, the request that this one undoes.
    """

    policy: str
    request: ApprovalRequest
    plan: Plan
    facts: RequestFacts
    approvals: tuple[Signature, ...]
    past: Collection[PastApproval]
    matches: Callable[[RequestFacts], bool]
    trust: TrustScore | None
    undone: Undone | None
    now: datetime
    is_listed_command: bool = False

    def earlier(self) -> Iterator[PastApproval]:
        """Requests that were approved before this one. Listed commands limit only each other."""
        return earlier_approvals(
            self.past, self.request, with_listed_commands=self.is_listed_command
        )

    def earlier_under_policy(self) -> Iterator[PastApproval]:
        """Requests that were approved before this one and that the policy applies to."""
        return (each for each in self.earlier() if self.matches(each.facts))


class Requirement(LeanModel):
    """Something that a policy can require. Its fields become fields of ``spec.require``.

    Subclasses override the methods that they need. A request has to satisfy the requirements of
    every policy that matches it.
    """

    @classmethod
    def __pydantic_init_subclass__(cls, **kwargs: Any) -> None:
        """Check at import that a subclass overrides a method and that its fields are optional."""
        super().__pydantic_init_subclass__(**kwargs)
        if not any(callable(each) for name, each in vars(cls).items() if not name.startswith("_")):
            raise TypeError(f"{cls.__name__} checks nothing: override a method of Requirement")
        for name, field in cls.model_fields.items():
            if field.is_required() or not field.description:
                raise TypeError(f"{cls.__name__}.{name} needs a default and a description")

    def rejects(self, signature: Signature) -> str | None:
        """Why an approval does not count ("it must have a comment"); None if it does."""
        del signature
        return None

    def missing(self, policy: str, approvals: Sequence[Signature]) -> Iterable[MissingSignatures]:
        """The signatures that are missing in addition to ``approvals``."""
        del policy, approvals
        return ()

    def requires_approvers(self) -> bool:
        """Whether manual approval is required, unless the policy itself allows an exemption."""
        return any(self.missing("", ()))

    def blockers(self, review: Review) -> Iterable[Blocker]:
        """Why the request cannot be approved now, even with all signatures."""
        del review
        return ()

    def delays(self, review: Review) -> Iterable[Delay]:
        """Why an approved request has to wait."""
        del review
        return ()

    def safeguards(self, facts: RequestFacts) -> Safeguards:
        """What the plan of a request has to include."""
        del facts
        return NO_SAFEGUARDS

    def deadline(self, start: datetime) -> datetime | None:
        """When a request expires whose time counts from ``start``."""
        del start
        return None

    def next_start(self, now: datetime) -> datetime | None:
        """When it will next begin to delay requests, if that is known."""
        del now
        return None

    def history(self, age: timedelta = MAX_HISTORY) -> timedelta:
        """For how long it has to know earlier approvals, to decide on requests of this age."""
        del age
        return timedelta()
