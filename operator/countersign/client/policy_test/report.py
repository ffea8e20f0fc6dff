"""What ``policy test`` reports: how past requests would have gone under other policies."""

from pydantic import Field

from countersign.api.phase import Phase
from countersign.api.status import MissingSignatures
from countersign.operations.model.safeguards import Safeguards
from countersign.schema.models import Model, Time


class TestedPolicy(Model):
    """A policy of the file, and what it is about."""

    name: str
    replaces: bool = Field(description="Whether the cluster has a policy of this name.")
    requests: int = Field(description="How many of the past requests it matches.")
    selector: str | None = Field(default=None, description="Labels that a namespace has to have.")
    namespaces: int | None = Field(
        default=None, description="How many namespaces have them; None if that is not known."
    )
    warnings: tuple[str, ...] | None = Field(
        default=None, description="What is valid, but probably a mistake, a sentence each."
    )


class ReplayedRequest(Model):
    """A request that would have gone differently."""

    request: str = Field(description="namespace/name.")
    summary: str = Field(description="What it was to do.")
    ended_at: Time
    phase: Phase
    reverted: bool = Field(description="Whether the change was reverted.")
    ended_badly: bool = Field(
        description="Whether it was denied, has failed, ended as Failing or was reverted."
    )
    message: str = Field(description="How it ended, in a sentence.")
    missing: tuple[MissingSignatures, ...] = Field(
        default=(), description="The signatures that it would have needed in addition."
    )
    reason: str | None = Field(
        default=None, description="What would have stopped it: Denied, FreezeWindow, Cooldown, …"
    )
    why: str | None = Field(default=None, description="The same in a sentence.")
    until: Time | None = Field(default=None, description="When it would have gone on.")
    safeguards: Safeguards | None = Field(
        default=None, description="The safeguards that its plan would have had."
    )
    irreversible_steps: int | None = Field(
        default=None, description="How many of its changing steps could not have been rolled back."
    )


class LeftOut(Model):
    """How many requests could not be replayed, by the cause."""

    without_plan: int = 0
    trust_unknown: int = 0
    undo_unknown: int = 0
    namespace_unknown: int = 0
    unreadable: int = 0
    waiting: int = Field(default=0, description="Pending requests that the policies match.")


class ReplayReport(Model):
    """What policies would have changed."""

    since: Time
    oldest: Time | None = Field(default=None, description="When the oldest request was proposed.")
    requests: int = Field(description="How many have ended in this time.")
    policies: tuple[TestedPolicy, ...]
    other_policies: tuple[str, ...] = Field(description="Those of the cluster that took part.")
    by_labels: bool = Field(description="Whether the labels of namespaces matter, as of today.")
    without_people: tuple[ReplayedRequest, ...]
    enough_signatures: tuple[ReplayedRequest, ...] = Field(
        description="Not approved then, but the approvals that they had would have been enough."
    )
    not_denied: tuple[ReplayedRequest, ...] = Field(
        description="Denied by a policy then; no policy would have denied them."
    )
    more_signatures: tuple[ReplayedRequest, ...]
    stopped: tuple[ReplayedRequest, ...]
    more_safeguards: tuple[ReplayedRequest, ...] = Field(
        default=(), description="Their plans lacked a safeguard that the tested policies require."
    )
    own_requests: tuple[ReplayedRequest, ...] = Field(
        default=(),
        description="They needed an approver, but ownRequests covers their changes and their risk.",
    )
    left_out: LeftOut
    unseen: tuple[str, ...] = Field(description="What the user may not read, a sentence each.")
