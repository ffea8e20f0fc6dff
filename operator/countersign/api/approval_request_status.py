"""The status of an ApprovalRequest."""

from datetime import date
from typing import Literal

from pydantic import ConfigDict, Field

from countersign.api.conditions import Condition, ConditionType, condition
from countersign.api.controller_report import ControllerReport
from countersign.api.helped import Helped
from countersign.api.hold import HoldStatus
from countersign.api.outcome import OverwrittenStep, RequestOutcome
from countersign.api.phase import TRANSITIONS, Phase
from countersign.api.progress import ExecutionProgress
from countersign.api.review import ReviewStatus
from countersign.api.signature import MAX_SIGNATURES, SignatureCheck
from countersign.api.status import (
    Approval,
    Approvers,
    Attempt,
    IgnoredSignature,
    KnowledgeReference,
    Lifetime,
    MissingSignatures,
    OldValuesStatus,
    OwnApproval,
    PolicyReference,
    Result,
    SetbackPeriod,
    TimelineEvent,
    UndoneStep,
)
from countersign.api.tasks import MAX_TASKS, TaskStatus
from countersign.api.workloads import WorkloadRecord
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_format import MAX_NAMES, MAX_STEPS
from countersign.operations.model.risk import Risk
from countersign.schema.models import LeanModel, Model, Time, rule, schema

MAX_BLOCKS = 16
OLD_VALUES_STATE = "status.oldValues.state"
SETBACK_STATE = "status.memory.state"
TEMPORARY = "status.temporary"
OBSERVED_GENERATION = "status.observedGeneration"
UNOBSERVED = -1
"""The CRD's default for that field. No object has this generation, so tools wait."""
MAX_DENIALS = 16
COMPLETED_ON = "status.completedOn"
"""The field selector ``status.completedOn=`` selects the requests that are not complete."""
LISTED_COMMAND = "status.approval.listedCommand"
WITHOUT_COMMANDS = f"{LISTED_COMMAND}!=true"
"""The field selector that leaves out listed commands, which can be most of all requests."""
MAX_POLICY_GROUPS = 256
_COMPLETE = rule(
    "!has(self.completedOn) || !has(self.effects) "
    "|| self.effects.all(name, self.effects[name].state != 'Pending')",
    "completedOn cannot be set while a follow-up task is pending.",
)


def _phase_rules() -> list[dict[str, str]]:
    """Return the CRD's validation rule that allows only the phase changes in ``TRANSITIONS``."""
    clauses = []
    for old, next_phases in TRANSITIONS.items():
        quoted = ", ".join(repr(str(phase)) for phase in next_phases)
        clauses.append(f"(oldSelf == '{old}' && self in [{quoted}])")
    allowed = " || ".join(clauses)
    text = "A decision is final: this phase cannot follow the old one."
    return [rule(f"self == oldSelf || {allowed}", text)]


class Block(LeanModel):
    """An emergency stop or a freeze window that keeps a request from starting."""

    reason: str = Field(
        description="Machine-readable reason, such as Suspended or FreezeWindow.", max_length=63
    )
    policy: str = Field(description="Name of the policy.", max_length=253)
    message: str | None = Field(
        default=None, description="The suspendMessage of the policy.", max_length=512
    )
    window: str | None = Field(
        default=None, description="Name of the freeze window.", max_length=63
    )
    time_zone: str | None = Field(
        default=None, description="IANA time zone of the freeze window.", max_length=64
    )
    until: Time | None = Field(
        default=None, description="When it ends. Absent if it lasts until the policy is changed."
    )
    upcoming: bool = Field(
        default=False,
        description="True if the freeze window has not begun, but will while the request waits.",
    )
    overridden: bool = Field(
        default=False, description="True if an approval has lifted it for this request."
    )
    override_groups: tuple[str, ...] = Field(
        default=(),
        description="Groups whose members override it with any valid approval. No other approval "
        "does, not even a break-glass approval.",
        max_length=16,
        json_schema_extra={"items": {"type": "string", "maxLength": 256}},
    )


class PolicyDenial(LeanModel):
    """One reason why a policy denied a request."""

    policy: str = Field(description="Name of the policy.", max_length=253)
    message: str = Field(description="Human-readable reason.", max_length=1024)
    missing_description: bool | None = Field(
        default=None, description="True if the request lacks the required spec.description."
    )
    missing_link: str | None = Field(
        default=None, description="Name of the required link that spec.links lacks.", max_length=63
    )


class ApprovalRequestStatus(Model):
    """The state of a request, written by the operator."""

    model_config = ConfigDict(
        json_schema_extra=lambda json_schema: json_schema.update(schema(validations=[_COMPLETE]))
    )

    uid: str | None = Field(
        default=None,
        description="UID of the request. The API server rejects a status with another UID, for "
        "example that of a deleted request with the same name.",
        max_length=64,
    )
    observed_generation: int | None = Field(
        default=None,
        description="-1 until the operator has processed the request, so that Helm and Flux wait "
        "for it. Absent afterward.",
    )
    phase: Phase | None = Field(
        default=None,
        description="Current phase of the request, derived from its conditions.",
        json_schema_extra=schema(validations=_phase_rules()),
    )
    message: str | None = Field(
        default=None, description="Human-readable summary of the current state.", max_length=1024
    )
    outcome: RequestOutcome | None = Field(
        default=None,
        description="Whether production works, and whether the change is in place. Absent in "
        "requests that a release before 0.8.0 has last written.",
    )
    conditions: tuple[Condition, ...] = Field(
        default=(),
        description="The state of each stage of the request. Finished is True once the phase is "
        "final, whatever the outcome. Reconciling is True until then. Afterward, Ready is True if "
        "the request has ended well, and otherwise Stalled is.",
        max_length=16,
    )
    operation: str | None = Field(
        default=None, description="Type of the operation, for example Scale.", max_length=63
    )
    target: str | None = Field(
        default=None,
        description="The target of the operation, as Kind/name. If several objects change, it is "
        "one of them and the number of the others.",
        max_length=512,
    )
    risk_level: Risk | None = Field(
        default=None,
        description="Effective risk: the higher of spec.riskLevel and the operator's assessment.",
    )
    required_signatures: int | None = Field(
        default=None, description="Number of approvals required.", ge=0, le=MAX_SIGNATURES
    )
    signed: str | None = Field(
        default=None,
        description="Valid approvals out of those required, for example 1/2. It is automatic if a "
        "policy has approved the request, and alone if its requester has.",
        max_length=16,
    )
    missing_signatures: tuple[MissingSignatures, ...] = Field(
        default=(),
        description="The approvals that the request is still waiting for.",
        max_length=16,
    )
    ignored_signatures: tuple[IgnoredSignature, ...] = Field(
        default=(),
        description="While the request is Pending: the approvals that do not count.",
        max_length=MAX_SIGNATURES,
    )
    signature_checks: tuple[SignatureCheck, ...] = Field(
        default=(),
        description="The operator's checks of approvals that had to wait, or that have a date.",
        max_length=MAX_SIGNATURES,
    )
    approvers: Approvers | None = Field(
        default=None,
        description="Who can give the missing approvals, as far as the operator can determine.",
    )
    own_approval: OwnApproval | None = Field(
        default=None,
        description="While the request is Pending, and a policy has breakGlass.ownRequests: "
        "whether its requester can approve it. For information only.",
    )
    policy_groups: tuple[str, ...] = Field(
        default=(),
        description="The groups that the matching policies name. If you have more than 64 groups, "
        "your approval lists only these.",
        max_length=MAX_POLICY_GROUPS,
        json_schema_extra={"items": {"type": "string", "maxLength": 256}},
    )
    blocks: tuple[Block, ...] = Field(
        default=(),
        description="The emergency stops and freeze windows that keep a pending request from "
        "starting, active ones first. For information only: decisions are based on the policies.",
        max_length=MAX_BLOCKS,
    )
    denials: tuple[PolicyDenial, ...] = Field(
        default=(),
        description="Why policies denied the request. For information only.",
        max_length=MAX_DENIALS,
    )
    policies: tuple[PolicyReference, ...] = Field(
        default=(),
        description="The policies that applied when the request was decided.",
        max_length=64,
    )
    plan: Plan | None = Field(
        default=None, description="The planned changes, which approvers review."
    )
    approval: Approval | None = Field(
        default=None,
        description="How the request was approved, and by whom.",
    )
    approved_at: Time | None = Field(default=None, description="When the request was approved.")
    expires_at: Time | None = Field(
        default=None,
        description="When the request expires unless it has started. Absent while its lifetime "
        "does not pass.",
    )
    lifetime: Lifetime | None = Field(
        default=None, description="Set if neither the request nor a policy has expiresAfter."
    )
    expires_before_start: bool | None = Field(
        default=None,
        description="True if the pending request would expire before it can start, even with all "
        "approvals.",
    )
    quorum_reached_at: Time | None = Field(
        default=None,
        description="For a request that waits for spec.notBefore: when the operator counted its "
        "last required approval.",
    )
    attempts: tuple[Attempt, ...] = Field(
        default=(), description="Attempts to execute the plan.", max_length=16
    )
    next_attempt_at: Time | None = Field(
        default=None, description="When the operator retries after a transient error."
    )
    progress: ExecutionProgress | None = Field(
        default=None,
        description="The state of each step, of the observation and of the rollback.",
    )
    applied_steps: tuple[int, ...] = Field(
        default=(),
        description="Only in requests that 0.11.0 or earlier has run. See status.progress.",
        max_length=MAX_STEPS,
    )
    waiting_since: Time | None = Field(
        default=None,
        description="Only in requests that 0.11.0 or earlier has run. See status.progress.",
    )
    observed_until: Time | None = Field(
        default=None,
        description="Only in requests that 0.11.0 or earlier has run. See status.progress.",
    )
    waiting_for_request: str | None = Field(
        default=None,
        description="Before the first step: another request, as namespace/name, whose rollback "
        "this one waits for because a URL that both check is failing.",
        max_length=320,
    )
    workloads: tuple[WorkloadRecord, ...] = Field(
        default=(),
        description="The health of the workloads that the request changes, from just before its "
        "first step until the operator last looked.",
        max_length=MAX_NAMES,
    )
    controller_reports: tuple[ControllerReport, ...] = Field(
        default=(),
        description="For steps on autoscalers, Argo Rollouts, Argo CD Applications and Flux "
        "objects: their state when the operator last looked.",
        max_length=MAX_STEPS,
    )
    result: Result | None = Field(default=None, description="Result of the execution.")
    helped: Helped | None = Field(
        default=None,
        description="Whether the change helped. Set several minutes after a success, and when a "
        "repair is undone or gets a low score.",
    )
    hold: HoldStatus | None = Field(
        default=None, description="For a request with spec.hold: its state after the execution."
    )
    review: ReviewStatus | None = Field(
        default=None,
        description="For a break-glass approval under a policy with reviewWithin: the state of "
        "its review. Absent until the request has finished.",
    )
    timeline: tuple[TimelineEvent, ...] = Field(
        default=(),
        description="The most recent events of the request, oldest first.",
        max_length=20,
    )
    knowledge: KnowledgeReference | None = Field(
        default=None, description="The request's entry in the knowledge base."
    )
    tasks: dict[str, TaskStatus] = Field(
        alias="effects",
        default={},
        description="Follow-up tasks, such as notifications, and their state.",
        json_schema_extra={"maxProperties": MAX_TASKS},
    )
    completed_on: date | None = Field(
        default=None,
        description="Day (UTC) on which the request and its follow-up tasks were complete. "
        "`kubectl get approvals --field-selector status.completedOn=` lists all others.",
    )
    undo: Operation | None = Field(
        default=None,
        description="The operation that reverts a plan with one step, if there is one. Absent if "
        "it needs saved values.",
    )
    undone_operation: str | None = Field(
        default=None,
        description="Type of the operation that this request undoes, set after spec.undoes is "
        "verified. An executor service account that allows that operation also allows this undo.",
        max_length=63,
    )
    old_values: OldValuesStatus | None = Field(
        default=None,
        description="When the copies of old values expire. Absent until the request has "
        "ended, and if they do not expire.",
    )
    memory: SetbackPeriod | None = Field(
        default=None,
        description="Set if values of the request were reversed, if it reversed others, or if "
        "it has succeeded with such values. New plans of its namespace are compared with it.",
    )
    temporary: Literal["DryRun", "Password"] | None = Field(
        default=None,
        description="Why the operator deletes the request, unless Argo CD, Flux or Helm manages "
        "it: DryRun a day after its end, and Password after ten minutes.",
    )
    undone_by: str | None = Field(
        default=None,
        description="Name of the request that undid this one, or of the last one if there were "
        "several. Not set until all changed steps are undone.",
        max_length=253,
    )
    undone_steps: tuple[UndoneStep, ...] = Field(
        default=(),
        description="The steps that have been undone, and by which requests.",
        max_length=MAX_STEPS,
    )
    overwritten_steps: tuple[OverwrittenStep, ...] = Field(
        default=(),
        description="The steps whose values other writers have replaced, as far as the operator "
        "has seen until its later check.",
        max_length=MAX_STEPS,
    )

    def condition(self, kind: ConditionType) -> Condition | None:
        """Return the condition of a type; None if it has not been set."""
        return condition(self.conditions, kind)
