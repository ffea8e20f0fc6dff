"""The possible decisions about what to do next with a request."""

from dataclasses import dataclass, field
from datetime import datetime

from countersign.api.status import Approval
from countersign.policy.assessment import Assessment
from countersign.schema.resources import DEFAULT_POLICY


@dataclass(frozen=True)
class MakePlan:
    """Make the first plan, or a new one because the target has changed."""

    revision: int


@dataclass(frozen=True)
class Reject:
    """The request can never be planned."""

    reason: str
    message: str


@dataclass(frozen=True)
class Wait:
    """Wait until ``until``, or until the request changes if that is None.

    ``needs_trust`` means that the trust in the operation has to be read for a final decision.
    """

    reason: str
    message: str
    until: datetime | None = None
    assessment: Assessment | None = field(default=None, compare=False, repr=False)
    needs_trust: bool = False


def _change(before: str | None, now: str | None) -> str | None:
    """How a policy has changed, given its digests; None means that it does not match."""
    if now is None:
        return "no longer applies"
    if before is None:
        return "applies now"
    return "has changed" if before != now else None


@dataclass(frozen=True)
class Approve:
    """Approve the request."""

    approval: Approval
    assessment: Assessment = field(compare=False, repr=False)

    @property
    def policy_changes(self) -> str:
        """A sentence about the policies that are not those under which it waited, if any."""
        recorded = self.assessment.request.status.policies
        before, now = (
            {each.name: each.digest for each in policies if each.name != DEFAULT_POLICY}
            for policies in (recorded, self.assessment.references)
        )
        changes = [
            f"policy {name} {change}"
            for name in before | now
            if (change := _change(before.get(name), now.get(name)))
        ]
        return f"While the request was pending, {', '.join(changes)}." if changes else ""


@dataclass(frozen=True)
class Deny:
    """The request is denied by a signer or by policies, named in ``by``."""

    by: str
    comment: str | None
    by_policy: bool = False
    assessment: Assessment | None = field(default=None, compare=False, repr=False)


@dataclass(frozen=True)
class Expire:
    """The request was not approved in time.

    ``was_delayed`` means that it had the required approvals, and waited for something else.
    """

    at: datetime
    was_delayed: bool = field(default=False, compare=False)


@dataclass(frozen=True)
class Cancel:
    """The request was cancelled with ``spec.cancelled``."""


@dataclass(frozen=True)
class FinishDryRun:
    """The request only asked for a plan (``spec.dryRun``), which is there."""


@dataclass(frozen=True)
class Execute:
    """Execute an approved request, or continue its execution."""


@dataclass(frozen=True)
class Record:
    """Do the remaining follow-up tasks of a finished request."""


@dataclass(frozen=True)
class Done:
    """Nothing is left to do."""


PolicyDecision = (
    MakePlan
    | Reject
    | Wait
    | Approve
    | Deny
    | Expire
    | Cancel
    | FinishDryRun
    | Execute
    | Record
    | Done
)
