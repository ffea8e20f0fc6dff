"""The spec of an ApprovalRequest. Only ``MUTABLE_SPEC_FIELDS`` can be changed."""

from datetime import timedelta
from typing import Any

from pydantic import ConfigDict, Field

from countersign.api.duration import Duration
from countersign.api.metadata import OBJECT_NAME
from countersign.api.review import Review
from countersign.api.signature import MAX_SIGNATURES, USER_NAME_LIMIT, Signature
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.risk import Risk
from countersign.operations.model.safeguards import (
    NO_SAFEGUARDS,
    OBSERVE_SECONDS,
    Safeguards,
    rollback_after,
)
from countersign.operations.objects.secrets import LONGEST_NAME
from countersign.schema.models import (
    ONE_LINE,
    PROSE,
    SEVERAL_LINES,
    LeanModel,
    Model,
    Time,
    rule,
    schema,
)

MUTABLE_SPEC_FIELDS = (
    "signatures",
    "cancelled",
    "cancelledBy",
    "cancelComment",
    "rollBack",
    "keep",
    "holdEnded",
    "holdEndedBy",
    "review",
)
LINK_NAME = "^[A-Za-z0-9-]+$"
"""One word, so that a label cannot read like a statement, such as "Approved by alice"."""
_URL = r"^https?://[-.:\[\]A-Za-z0-9]+([/?#][!#-;=?-\[\]^_a-~]*)?$"
"""A host without a login before it, and then only characters that are visible and no markup."""


class Link(Model):
    """A link that helps approvers review the request."""

    name: str = Field(
        description="Label of the link: one word, for example dashboard or runbook.",
        max_length=63,
        pattern=LINK_NAME,
    )
    url: str = Field(
        description="An http or https URL without a user name or password.",
        max_length=1024,
        pattern=_URL,
    )


class BlastRadius(Model):
    """The requester's estimate of the impact."""

    affected_pods: int = Field(
        default=0, description="Estimated number of affected pods.", ge=0, le=1_000_000
    )
    estimated_downtime: str = Field(
        default="N/A",
        description="Estimated downtime as free text, for example 30s or none.",
        max_length=64,
        json_schema_extra=ONE_LINE,
    )
    related_services: tuple[str, ...] = Field(
        default=(),
        description="Names of the Services that may be affected.",
        max_length=64,
        json_schema_extra={"items": {"type": "string", "maxLength": 253, **ONE_LINE}},
    )
    data_impact: str = Field(
        default="none",
        description="Estimated impact on data as free text, for example none, read-only or loss.",
        max_length=64,
        json_schema_extra=ONE_LINE,
    )


class Retry(Model):
    """How transient errors are retried."""

    limit: int = Field(
        default=2, description="Maximum number of retries after the first attempt.", ge=0, le=10
    )
    delay: Duration = Field(
        default=timedelta(seconds=30),
        description="Time between attempts. A longer Retry-After from the API server takes "
        "precedence.",
        json_schema_extra={"default": "30s"},
    )


DEFAULT_TIMEOUT = timedelta(minutes=5)


class Verify(Model):
    """Whether and how long the outcome is watched."""

    enabled: bool = Field(
        default=True,
        description="Whether to wait for the change to take effect. If false, the request "
        "succeeds as soon as the change is made. A policy that requires a rollback or a check "
        "turns verification on again.",
    )
    timeout: Duration = Field(
        default=DEFAULT_TIMEOUT,
        description="How long to wait for each target before the request fails. It starts again "
        "whenever a rollout advances. A Job's deadline or a slow probe extends it, unless it is "
        "below 5m. Also limits how long a command or test can run.",
        json_schema_extra={"default": "5m"},
    )

    def timeout_of(self, step: PlanStep) -> timedelta:
        """Return the time that the requester gives a step, also to replace the pods it removes."""
        return max(self.timeout, timedelta(seconds=step.timeout_seconds or 0))

    def time_for(self, step: PlanStep) -> timedelta:
        """Return how long a step is verified: its timeout, or what its Job or its probes allow.

        A requester who has shortened the timeout does not want to wait for those.
        """
        allowed = step.allowed_seconds if self.timeout >= DEFAULT_TIMEOUT else None
        return max(self.timeout_of(step), timedelta(seconds=allowed or 0))

    def under(self, safeguards: Safeguards) -> Verify:
        """Return these settings, with verification enabled if the safeguards require it."""
        return self.model_copy(update={"enabled": True}) if safeguards.verify else self


_WITHOUT_PLACEHOLDERS = schema(
    validations=[
        rule(
            "!(has(self.target) && has(self.target.name) && self.target.name.startsWith('$')) && "
            "!(has(self.targets) && "
            "self.targets.exists(each, has(each.name) && each.name.startsWith('$')))",
            "Specify the name of the object. Placeholders are allowed only in playbooks.",
        )
    ]
)


DESCRIPTION_LIMIT = 4096
MAX_REQUEST_STEPS = 10
AT_MOST_AN_HOUR = schema(
    validations=[rule("duration(self) <= duration('1h')", "observeFor must be at most 1h.")]
)


class RequestStep(LeanModel):
    """One step. Set exactly one of action and operation."""

    model_config = ConfigDict(
        json_schema_extra=schema(
            validations=[
                rule(
                    "has(self.action) != has(self.operation)",
                    "Set exactly one of action and operation in each step.",
                )
            ]
        )
    )

    action: str | None = Field(
        default=None,
        description="The step as one command or sentence, like spec.action. It can also be a "
        "check: kubectl get, kubectl wait, kubectl rollout status or sleep. Checks can share an "
        "entry with one change, separated by && or a semicolon.",
        max_length=4096,
        json_schema_extra=SEVERAL_LINES,
    )
    operation: Operation | None = Field(
        default=None,
        description="The step in structured form, like spec.operation.",
        json_schema_extra=_WITHOUT_PLACEHOLDERS,
    )


MAX_LEFT_OUT, LEFT_OUT_LIMIT = 24, 120


class LeftOutLines(LeanModel):
    """Lines of a pasted text that the request does not run."""

    lines: str = Field(
        description="Their numbers, for example 1-3, 7.",
        max_length=LEFT_OUT_LIMIT,
        pattern="^[-0-9, .]+$",
    )
    reason: str = Field(
        description="Why they are left out, for example Comment, Output or Read.",
        max_length=32,
        pattern="^[A-Za-z]+$",
    )
    command: str = Field(
        default="",
        description="Their text, if they are a command. Other text is not stored.",
        max_length=LEFT_OUT_LIMIT,
        json_schema_extra=ONE_LINE,
    )


def _add_rules(json_schema: dict[str, Any]) -> None:
    """Add the CRD's validation rules for the spec: immutable fields and valid combinations.

    Where possible, each field has its own rule. A rule on the whole spec takes the API server much
    longer, because it reads all fields. But only such a rule notices that a field is added or
    removed.
    """
    fields, optional = json_schema["properties"], []
    for name in ApprovalRequestSpec.immutable_fields():
        text = f"spec.{name} cannot be changed after creation; create a new request."
        own = fields[name].get("x-kubernetes-validations", ())
        fields[name].update(schema(validations=[*own, rule("self == oldSelf", text)]))
        if fields[name].get("default") in (None, "", []):  # Fields with a default are always set.
            optional.append(name)
    text = "spec.cancelled cannot be set back to false; create a new request."
    fields["cancelled"].update(schema(validations=[rule("self || !oldSelf", text)]))

    added_or_removed = {name: f"has(self.{name}) != has(oldSelf.{name})" for name in optional}
    changed = " : ".join(f"{test} ? '{name}'" for name, test in added_or_removed.items())
    no_other_fields = {
        "rule": f"!({' || '.join(added_or_removed.values())})",
        "messageExpression": f"'spec.' + ({changed} : '') + "
        "' cannot be changed after creation; create a new request.'",
    }
    one_action = rule(
        "[has(self.action), has(self.operation), has(self.steps)].exists_one(each, each)",
        "Set exactly one of action, operation and steps.",
    )
    one_way = rule(
        "!has(oldSelf.holdEnded) || has(self.holdEnded)",
        "A hold that was ended cannot be resumed; create a new request.",
    )
    reviewed = rule("!has(oldSelf.review) || has(self.review)", "A review cannot be removed.")
    rules = [one_action, one_way, reviewed, no_other_fields]
    json_schema.update(schema(validations=rules))


def cancelled(user: str | None, comment: str | None, *, verb: str = "cancelled") -> str:
    """Describe a cancellation, as in ``cancelled by alice (Not needed any more.)``."""
    by = f" by {user}" if user else ""
    return f"{verb}{by}" + (f" ({comment})" if comment else "")


class ApprovalRequestSpec(Model):
    """The proposed change. Later you can only approve, deny, cancel or review it, or end a hold."""

    model_config = ConfigDict(json_schema_extra=_add_rules)

    action: str | None = Field(
        default=None,
        description="The change, as a kubectl command or a plain sentence, for example 'kubectl "
        "rollout restart deployment/web'. The operator parses it into an operation and never "
        "passes it to a shell. It can also have checks, like an entry of steps. Set exactly one of "
        "action, operation and steps.",
        max_length=4096,
        json_schema_extra=SEVERAL_LINES,
    )
    operation: Operation | None = Field(
        default=None,
        description="The change in structured form, which is recommended for programs. Set "
        "exactly one of action, operation and steps.",
        json_schema_extra=_WITHOUT_PLACEHOLDERS,
    )
    steps: tuple[RequestStep, ...] | None = Field(
        default=None,
        description="Up to 10 changes that one approval covers. They run in this order, and each "
        "is verified before the next one starts. A failure stops the rest.",
        min_length=1,
        max_length=MAX_REQUEST_STEPS,
        json_schema_extra=schema(list_type="atomic"),
    )
    left_out: tuple[LeftOutLines, ...] | None = Field(
        default=None,
        description="The lines of a pasted text that became neither a step nor a check, as the "
        "requester's client reports them. Approvers see them, and the operator ignores them.",
        max_length=MAX_LEFT_OUT,
    )
    rollback_on_failure: bool | None = Field(
        default=None,
        description="If true, the plan includes the undo of each step that has one. A failed step "
        "or check, or a workload that is worse than before or keeps restarting, runs them in "
        "reverse order without another approval. If absent, the plan has a rollback only if that "
        "is complete and known to be safe, and otherwise says why not. If false, it has none, "
        "unless a policy requires one.",
    )
    observe_for: Duration | None = Field(
        default=None,
        description="How long to observe the affected workloads and the checked URLs after the "
        "last step. The request stays Executing until then. The default is 2m, and the maximum is "
        "1h.",
        json_schema_extra=AT_MOST_AN_HOUR,
    )
    hold: Duration | None = Field(
        default=None,
        description="Keep the changed fields for up to this time after the approval, for example "
        "4h, although Argo CD or Flux applies their previous values. Any other value from Git "
        "ends the hold. The maximum is 24h unless a policy sets maxHold. Requires "
        "Kubernetes 1.36 or later.",
        json_schema_extra=schema(
            validations=[
                rule(
                    "duration(self) >= duration('1s') && duration(self) <= duration('168h')",
                    "hold must be between 1s and 168h.",
                )
            ]
        ),
    )
    hold_ended: bool | None = Field(
        default=None,
        description="Set to true to end the hold before its deadline. The requester and users "
        "who can approve the request can set it. It cannot be unset.",
        json_schema_extra=schema(validations=[rule("self", "holdEnded can only be true.")]),
    )
    hold_ended_by: str | None = Field(
        default=None,
        description="The user who ended the hold. The API server fills it in.",
        max_length=USER_NAME_LIMIT,
    )
    description: str = Field(
        default="",
        description="Why the change is needed. Approvers see this text.",
        max_length=DESCRIPTION_LIMIT,
        json_schema_extra=PROSE,
    )
    links: tuple[Link, ...] = Field(
        default=(),
        description="Links that help approvers review the request, for example to a dashboard or "
        "a runbook.",
        max_length=8,
    )
    not_passwords: tuple[str, ...] | None = Field(
        default=None,
        description="The names of fields, variables or flags in the steps whose values look like "
        "passwords but are not, as the error names them. Approvers see this statement. The request "
        "is then never approved automatically or in chat.",
        max_length=32,
        json_schema_extra={
            "items": {"type": "string", "maxLength": LONGEST_NAME, "pattern": "^[-./_A-Za-z0-9]+$"}
        },
    )
    incident: str | None = Field(
        default=None,
        description="The Incident that this request repairs, as NAME or NAMESPACE/NAME. An "
        "incident in another namespace requires the get and update verbs on it. Defaults to the "
        "first INC-… in the request's text, in lowercase.",
        max_length=253,
        json_schema_extra=ONE_LINE,
    )
    playbook: str | None = Field(
        default=None,
        description="Name of the Playbook in the same namespace that this request follows. The "
        "playbook's trust applies only if the request has exactly its steps.",
        max_length=253,
        pattern=OBJECT_NAME,
    )
    undoes: str | None = Field(
        default=None,
        description="Name of the request in the same namespace that this request undoes. The "
        "operation must be the undo that is recorded in that request's status.",
        max_length=253,
        pattern=OBJECT_NAME,
    )
    requested_by: str | None = Field(
        default=None,
        description="User name of the requester, who cannot approve the request unless a policy "
        "has breakGlass.ownRequests. It must be your "
        "own name unless you have the request-as verb. Kubernetes 1.36 and later fill it in; on "
        "earlier versions, set it in your manifest.",
        max_length=USER_NAME_LIMIT,
    )
    author: str | None = Field(
        default=None,
        description="User name of the person behind a pipeline or an agent, such as the author of "
        "a commit. That user cannot approve the request, but keeps any permission to deny it. "
        "It is the requester's declaration, and is not verified.",
        max_length=USER_NAME_LIMIT,
        pattern=r"^\S(.*\S)?$",
    )
    requester_groups: tuple[str, ...] = Field(
        default=(),
        description="With undoes: the requester's groups at creation, which determine whether a "
        "policy's undoAlone applies. You can list only your own groups. Kubernetes 1.36 and later "
        "fill it in. Neither checked nor used if submittedBy is set.",
        max_length=64,
        json_schema_extra={"items": {"type": "string", "maxLength": 256}},
    )
    submitted_by: str | None = Field(
        default=None,
        description="The account that created the request on behalf of requestedBy, such as a "
        "GitOps controller, or that restored it from a backup. Kubernetes 1.36 and later fill it "
        "in. This account cannot approve the request, and no policy approves the request "
        "automatically.",
        max_length=USER_NAME_LIMIT,
    )
    risk_level: Risk | None = Field(
        default=None,
        description="The requester's assessment of the risk. The operator also assesses the risk "
        "and uses the higher level, so this field can only raise it.",
    )
    confidence: float | None = Field(
        default=None,
        description="The requester's confidence in the change, from 0 to 1. It affects approval "
        "only if a policy sets autoApprove.confidenceAtLeast.",
        ge=0,
        le=1,
    )
    required_signatures: int | None = Field(
        default=None,
        description="Minimum number of approvals. It can raise the number that policies require, "
        "but not lower it. If it is set, the request is never approved automatically.",
        ge=1,
        le=MAX_SIGNATURES,
    )
    blast_radius: BlastRadius | None = Field(
        default=None,
        description="The requester's estimate of the impact, which is shown to approvers. The "
        "operator's own measurement is in status.plan.blastRadius.",
    )
    expires_after: Duration | None = Field(
        default=None,
        description="Expire the request if it is not approved within this time after its "
        "creation, for example 24h. If a policy also sets a time, the shortest applies. If none "
        "is set, the request expires after seven days in which it could have started.",
    )
    not_before: Time | None = Field(
        default=None,
        description="Earliest time at which the request can run, for example "
        "2027-01-31T22:00:00Z. Use it to schedule a change. Approvers can approve earlier, but "
        "the request stays Pending until this time, and can expire while it waits.",
    )
    retry: Retry = Field(
        default=Retry(),
        description="How the operator retries the change after a transient error, such as a lost "
        "connection or a busy API server.",
    )
    verify: Verify = Field(
        default=Verify(),
        description="How the operator verifies that the change took effect, for example that a "
        "rollout completed.",
    )
    service_account_name: str = Field(
        default="countersign-executor",
        description="The executor service account: the ServiceAccount in the request's namespace "
        "whose permissions the change runs with. Any account other than the default requires the "
        "use verb on it.",
        min_length=1,
        max_length=253,
        pattern=OBJECT_NAME,
    )
    dry_run: bool = Field(
        default=False,
        description="If true, the operator only plans the change, without an approval. It deletes "
        "the request after a day, unless a tool manages it.",
    )
    cancelled: bool = Field(
        default=False,
        description="Set to true to cancel a pending request, or to start no further step of a "
        "running one. If the plan has a rollback, the changes so far are still observed, and "
        "rolled back on harm. They are rolled back immediately if you proposed the request and a "
        "policy requires that. It cannot be set back to false.",
    )
    cancelled_by: str | None = Field(
        default=None,
        description="The user who canceled the request, which Kubernetes 1.36 and later fill in. "
        "If you set rollBack or keep afterward, replace it with your own name.",
        max_length=USER_NAME_LIMIT,
    )
    cancel_comment: str | None = Field(
        default=None,
        description="Why the request was canceled, in one line. Set it in the same update as "
        "cancelled.",
        max_length=1024,
        json_schema_extra=ONE_LINE,
    )
    roll_back: bool | None = Field(
        default=None,
        description="Set to true, with cancelled or after it, to run the approved rollback now. "
        "The plan must have one.",
    )
    keep: bool | None = Field(
        default=None,
        description="Set to true, with cancelled or after it, to end the request now and leave "
        "its changes in place. That also stops a running rollback. With cancelled, a complete and "
        "healthy change succeeds unverified. Only an approver of the request's risk can set it.",
    )
    signatures: tuple[Signature, ...] = Field(
        default=(),
        description="Approvals and denials, with one entry per approver. You can add, change or "
        "remove only your own entry, and only while the request is Pending. Entries are not "
        "cryptographic signatures: admission policies verify who writes them.",
        max_length=MAX_SIGNATURES,
        json_schema_extra=schema(list_type="map", list_map_keys=["signer"]),
    )
    review: Review | None = Field(
        default=None,
        description="The review of a break-glass approval. Another user who may approve the "
        "request's risk can write it once, while status.review.state is Open.",
    )

    @property
    def cancellation(self) -> str:
        """Who canceled the request and why, as in ``Cancelled by alice (Not needed.)``."""
        text = cancelled(self.cancelled_by, self.cancel_comment)
        return text[0].upper() + text[1:]

    @property
    def all_steps(self) -> tuple[RequestStep, ...]:
        """The request's steps. A lone ``action`` or ``operation`` is returned as one step."""
        return self.steps or (RequestStep(action=self.action, operation=self.operation),)

    def safeguards(self, observe_seconds: int = OBSERVE_SECONDS) -> Safeguards:
        """The rollback and the hold that the requester asks for, given the default period."""
        own = NO_SAFEGUARDS
        if self.rollback_on_failure:
            own = rollback_after(self.observe_for, observe_seconds)
        if self.hold is None:
            return own
        return own.model_copy(update={"hold_seconds": int(self.hold.total_seconds())})

    @classmethod
    def immutable_fields(cls) -> list[str]:
        """Return the JSON names of the fields that cannot be changed."""
        names = [field.alias or name for name, field in cls.model_fields.items()]
        return [name for name in names if name not in MUTABLE_SPEC_FIELDS]
