"""Parts of an ApprovalRequest's status."""

from collections.abc import Collection, Iterable
from enum import StrEnum
from typing import Literal

from pydantic import Field
from pydantic.config import JsonDict

from countersign.api.causes import CAUSE_DESCRIPTION, Symptom
from countersign.api.command_output import CommandOutput
from countersign.api.duration import Duration
from countersign.api.progress import PodSpecs
from countersign.api.signature import MAX_SIGNATURES, USER_NAME_LIMIT
from countersign.api.workloads import FinalPodCounts
from countersign.cluster.interface import OUTPUT_LIMIT
from countersign.operations.model.plan_format import MAX_NAMES, MAX_STEPS, VALUE_LIMIT
from countersign.operations.model.workloads import ObjectKeys
from countersign.schema.models import LeanModel, Model, Time
from countersign.schema.notices import MAX_ADVICE, Notice

MAX_APPROVERS = 8
"""The most groups, and the most users, that the status names as approvers."""
APPROVERS_LIMIT = 256
"""Characters of the line that names them."""
_USERS: JsonDict = {"items": {"type": "string", "maxLength": USER_NAME_LIMIT}}
_GROUPS: JsonDict = {"items": {"type": "string", "maxLength": 256}}


class PolicyReference(Model):
    """A policy, and its version when the request was decided."""

    name: str = Field(description="Name of the policy.", max_length=253)
    digest: str = Field(description="SHA-256 digest of the policy's spec.", max_length=80)


class MissingSignatures(LeanModel):
    """Signatures that are missing, and whose would count."""

    count: int = Field(description="Number of missing approvals.", ge=1, le=MAX_SIGNATURES)
    what: str = Field(description='Name of the threshold, or "any approver".', max_length=63)
    policy: str | None = Field(
        default=None, description="The policy that defines the threshold.", max_length=253
    )
    users: tuple[str, ...] = Field(
        default=(),
        description="Users whose approvals count.",
        max_length=32,
        json_schema_extra=_USERS,
    )
    groups: tuple[str, ...] = Field(
        default=(),
        description="Groups whose members' approvals count. If users and groups are both empty, "
        "any approver counts.",
        max_length=16,
        json_schema_extra=_GROUPS,
    )
    comment: bool | None = Field(
        default=None, description="Whether a policy requires a comment with each approval."
    )

    @property
    def described(self) -> str:
        """The missing signatures as text, like ``1 for SRE (group sre)``."""
        groups = f"group{'s' if len(self.groups) > 1 else ''} {', '.join(self.groups)}"
        who = (", ".join(self.users), groups if self.groups else "")
        return f"{self.count} for {self.what} ({' or '.join(filter(None, who))})"

    def accepts(self, user: str, groups: Collection[str]) -> bool:
        """Whether an approval by this user, with these groups, would be one of those missing."""
        if self.policy is None:
            return True
        return user in self.users or not set(self.groups).isdisjoint(groups)


class IgnoredSignature(LeanModel):
    """An approval that does not count."""

    signer: str = Field(description="The user whose approval it is.", max_length=512)
    why: str = Field(description="Why it does not count.", max_length=1024)


class Lifetime(LeanModel):
    """What is left of the seven days of a request that has no other deadline."""

    seconds: int = Field(description="The time that was left at since, or is left now.", ge=0)
    since: Time | None = Field(
        default=None,
        description="From when that time passes. Absent while a freeze or a policy keeps the "
        "request from starting.",
    )


class Approvers(LeanModel):
    """Who can approve a request."""

    groups: tuple[str, ...] = Field(
        default=(),
        description="Groups whose members can approve the request, except for the requester.",
        max_length=MAX_APPROVERS,
        json_schema_extra=_GROUPS,
    )
    users: tuple[str, ...] = Field(
        default=(),
        description="Users who can approve the request and are not in one of these groups.",
        max_length=MAX_APPROVERS,
        json_schema_extra=_USERS,
    )
    without_right: tuple[str, ...] = Field(
        default=(),
        description="Users and groups whose approval a policy requires, but who lack the RBAC "
        "permission for this risk level, for example group sre. The request cannot be approved "
        "until you fix this.",
        max_length=MAX_APPROVERS,
        json_schema_extra={"items": {"type": "string", "maxLength": USER_NAME_LIMIT + 8}},
    )
    names: str = Field(
        default="",
        description="These groups and users in one line, for kubectl get.",
        max_length=APPROVERS_LIMIT,
    )

    @property
    def described(self) -> tuple[str, ...]:
        """The groups and users as texts, like ``group sre`` or ``user dave``."""
        return (
            *(f"group {each}" for each in self.groups),
            *(f"user {each}" for each in self.users),
        )

    def missing_right(self, risk: str) -> str | None:
        """Return advice on approvers who lack the permission; None if there are none."""
        if not self.without_right:
            none = f"No known approver may approve {risk} risk here. Ask a cluster administrator."
            return None if self.described else none
        who = " and ".join(self.without_right)
        return (
            f"It cannot be approved yet: {who} may not approve {risk} risk. Bind the ClusterRole "
            f"countersign-approver-{risk}, or correct the policy if the name is misspelled."
        )


class OwnApproval(LeanModel):
    """Whether the requester can approve the request alone, with break-glass."""

    groups: tuple[str, ...] = Field(
        default=(),
        description="The groups that policies let approve their own requests.",
        max_length=16,
        json_schema_extra=_GROUPS,
    )
    why_not: str | None = Field(
        default=None,
        description="Why they cannot approve this one. Absent if they can.",
        max_length=VALUE_LIMIT,
    )

    def is_for(self, groups: Iterable[str]) -> bool:
        """Whether policies let one of these groups approve its own requests."""
        return not set(self.groups).isdisjoint(groups)


class ApprovalMode(StrEnum):
    """Why a request was approved."""

    SIGNATURES = "Signatures"
    AUTOMATIC = "Automatic"
    BREAK_GLASS = "BreakGlass"


class Approval(Model):
    """How a request was approved."""

    mode: ApprovalMode = Field(
        description="How the request was approved: by approvers (Signatures), by a policy "
        "(Automatic), or by one approver in an emergency (BreakGlass)."
    )
    signers: tuple[str, ...] = Field(
        default=(),
        description="The users whose approvals counted.",
        max_length=32,
        json_schema_extra={"items": {"type": "string", "maxLength": 512}},
    )
    reason: str | None = Field(
        default=None,
        description="The reason for a break-glass approval, or the policy that approved "
        "automatically.",
        max_length=VALUE_LIMIT,
    )
    listed_command: bool | None = Field(
        default=None, description="True if the approvedCommands of policies have approved it."
    )
    own_request: bool | None = Field(
        default=None, description="True if the requester has approved it alone, with break-glass."
    )
    review_within: Duration | None = Field(
        default=None,
        description="For a break-glass approval that has to be reviewed: how soon after the "
        "request has finished.",
    )


class Attempt(Model):
    """An attempt to execute the action."""

    started_at: Time = Field(description="When the attempt started.")
    finished_at: Time | None = Field(default=None, description="When the attempt ended.")
    error: str | None = Field(
        default=None, description="The error, if the attempt failed.", max_length=VALUE_LIMIT
    )
    transient: bool | None = Field(
        default=None, description="Whether the error is transient, so that a retry might succeed."
    )


class StepResult(Model):
    """The result of a step."""

    target: str = Field(description="The object, as Kind/name.", max_length=512)
    outcome: Literal["Succeeded", "Failed", "NotRun"] = Field(description="Outcome of the step.")
    message: str = Field(
        default="", description="Human-readable result of the step.", max_length=VALUE_LIMIT
    )
    changed: bool = Field(default=False, description="Whether the object was changed.")
    unknown: bool | None = Field(
        default=None, description="True if it is unknown whether the object was changed."
    )
    overwritten: bool | None = Field(
        default=None,
        description="True if another writer has since replaced the object or a planned value.",
    )


class OldValuesStatus(Model):
    """The saved values of the ConfigMaps that a request has changed."""

    state: Literal["Kept", "Deleted"] = Field(description="Deleted once they have expired.")
    until: Time = Field(description="When they expire.")
    error: str | None = Field(
        default=None,
        description="Why they could not be deleted. The operator keeps trying.",
        max_length=VALUE_LIMIT,
    )


class SetbackPeriod(Model):
    """For how long new plans are compared with a request."""

    state: Literal["Active", "Expired"] = Field(description="Expired once that time has passed.")
    until: Time = Field(description="When it expires.")


class ResultNote(LeanModel):
    """The result in parts, like a short incident note."""

    state: str = Field(
        description="The state of production, and whatever the request has left unfinished.",
        max_length=VALUE_LIMIT,
    )
    needs_attention: bool = Field(
        default=False,
        description="True if users have to act: the health is Failing, a URL is failing, another "
        "workload has lost all its ready pods, a failed request has left something behind, or it "
        "is unknown what it has left.",
    )
    happened: str = Field(
        default="",
        description="After a failure: its cause, and what has become of the change.",
        max_length=VALUE_LIMIT,
    )
    cause: str = Field(
        default="",
        description="After a failure: the evidence from that time, such as the names of pods.",
        max_length=VALUE_LIMIT,
    )
    advice: tuple[Notice, ...] = Field(
        default=(), description="What to do, the most urgent first.", max_length=MAX_ADVICE
    )


class Result(Model):
    """The result of the action."""

    duration_milliseconds: int = Field(
        description="From the start of the last attempt to its end, in milliseconds.", ge=0
    )
    message: str = Field(description="Human-readable result.", max_length=VALUE_LIMIT)
    note: ResultNote | None = Field(
        default=None,
        description="The message in parts. Absent after an internal error, and in older results.",
    )
    cause: str | None = Field(default=None, description=CAUSE_DESCRIPTION, max_length=63)
    health: str | None = Field(
        default=None,
        description="The value of outcome.health when the request ended. Incidents, playbooks and "
        "trust depend on it.",
        max_length=63,
    )
    change: str | None = Field(
        default=None,
        description="The value of outcome.change when the request ended. Absent in results that "
        "were stored only as text: after an internal error, and before 0.8.0.",
        max_length=63,
    )
    workloads: tuple[FinalPodCounts, ...] = Field(
        default=(),
        description="The workloads whose pods were counted at the end. Unlike status.workloads, "
        "these counts never change.",
        max_length=MAX_NAMES,
    )
    symptom: Symptom | None = Field(
        default=None,
        description="Only in requests that 0.11.0 or earlier has run. See status.progress.",
    )
    observation: str | None = Field(
        default=None,
        description="Only in requests that 0.11.0 or earlier has run. See status.progress.",
        max_length=VALUE_LIMIT,
    )
    outages: ObjectKeys | None = Field(
        default=None,
        description="Only in requests that 0.11.0 or earlier has run. See status.progress.",
    )
    changed: bool = Field(description="Whether the cluster was changed.")
    overwritten: bool | None = Field(
        default=None,
        description="True if other writers had overwritten all changes when the request ended.",
    )
    output: str | None = Field(
        default=None,
        description="The last part of the output of a command or test. A Job's log is not stored.",
        max_length=OUTPUT_LIMIT,
    )
    command: CommandOutput | None = Field(
        default=None, description="The streams and exit code of the last command in a container."
    )
    steps: tuple[StepResult, ...] = Field(
        default=(),
        description="Only in requests that 0.11.0 or earlier has run. See status.progress.",
        max_length=MAX_STEPS,
    )
    pod_specs: PodSpecs = Field(default={})


class UndoneStep(Model):
    """A step of the plan that another request has undone."""

    step: int = Field(
        description="Zero-based index of the step in plan.steps.", ge=0, le=MAX_STEPS - 1
    )
    by: str = Field(description="Name of the request that undid the step.", max_length=253)
    at: Time | None = Field(default=None, description="When that request ended.")


EventType = Literal["propose", "plan", "sign", "decide", "exec", "verify", "record"]
EventStatus = Literal["success", "warning", "error"]
ActorRole = Literal["executor", "planner", "signer", "requester", "policy"]


class TimelineEvent(Model):
    """An event in the life of a request."""

    type: EventType = Field(description="The stage that the event belongs to.")
    status: EventStatus = Field(description="Severity of the event.")
    title: str = Field(description="Summary of the event.", max_length=256)
    description: str = Field(
        default="", description="Details of the event.", max_length=VALUE_LIMIT
    )
    actor: str = Field(description="The user or component that caused the event.", max_length=256)
    actor_role: ActorRole = Field(description="Role of the actor.")
    signers: tuple[str, ...] | None = Field(
        default=None,
        description="The users whose approvals counted at this time, or the user who denied the "
        "request. Not set in other events, or in older requests.",
        max_length=MAX_SIGNATURES,
        json_schema_extra={"items": {"type": "string", "maxLength": USER_NAME_LIMIT}},
    )
    time: Time = Field(description="When the event occurred.")


class KnowledgeReference(Model):
    """Where the knowledge entry of a request is."""

    store: str = Field(description="Type of the store, for example configmap.", max_length=63)
    entry: str = Field(description="Identifier of the entry.", max_length=253)
    location: str = Field(
        description="Human-readable location of the entry in the store.", max_length=512
    )
