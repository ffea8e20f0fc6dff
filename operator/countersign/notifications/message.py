"""Creates the message for an item of news, from the request alone, so that any process can send it.

Texts are untrusted. They are reduced to one line here, and each channel escapes them.
"""

from dataclasses import replace
from datetime import datetime
from enum import StrEnum
from typing import Annotated, Any

from pydantic import Field, GetPydanticSchema, computed_field

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import BlastRadius, Link
from countersign.api.conditions import ConditionType
from countersign.api.outcome import CHANGE_DESCRIPTION, HEALTH_DESCRIPTION
from countersign.api.phase import MOVING, Phase
from countersign.api.status import ApprovalMode
from countersign.evidence.results.outcome import outcome_of
from countersign.i18n.language import ENGLISH, Language
from countersign.incidents.status import incident_name, is_automatic
from countersign.notifications.request_updates import News, NewsKind, named_news
from countersign.notifications.summary import RequestSummary
from countersign.operations.model.change import HIDDEN
from countersign.operations.model.measured_radius import MeasuredRadius
from countersign.operations.objects.secrets import without_secrets
from countersign.parsing.request_secrets import public_request
from countersign.schema.models import Model, Time
from countersign.text.untrusted import clip, one_line
from countersign.view.model import NetChange, RequestView, Tone
from countersign.view.request import view_of
from countersign.view.result.build import result_of
from countersign.view.result.message import result_text
from countersign.view.result.model import ResultView
from countersign.view.review import review_sentence
from countersign.view.title import as_undo

_TITLE_LIMIT = 100
_DESCRIPTION_LIMIT = 200
_BLOCKED = ("DryRunBlocked", "TargetNotFound")
"""Reasons of ``Planned=False`` that count as blocked by the dry run."""
_WITHOUT_SCHEMA = GetPydanticSchema(lambda _, handler: handler(Any))
"""Keeps the type of a field that is never sent out of the JSON schema of webhooks."""


class NotificationStep(StrEnum):
    """The event that a message is about."""

    SIGNATURE_WANTED = "signature-wanted"
    DECIDED = "decided"
    EXECUTED = "executed"
    STALE = "stale"
    EXPIRING_SOON = "expiring-soon"


_STEPS = {
    NewsKind.SIGNATURE_WANTED: NotificationStep.SIGNATURE_WANTED,
    NewsKind.EXPIRING: NotificationStep.EXPIRING_SOON,
    NewsKind.STALE: NotificationStep.STALE,
    NewsKind.HELD_BACK: NotificationStep.DECIDED,
    NewsKind.APPROVED: NotificationStep.DECIDED,
    NewsKind.DECIDED: NotificationStep.DECIDED,
    NewsKind.EXECUTED: NotificationStep.EXECUTED,
    NewsKind.HOLD_EXPIRING: NotificationStep.EXPIRING_SOON,
    NewsKind.HOLD_LOST: NotificationStep.EXPIRING_SOON,
    NewsKind.DID_NOT_HELP: NotificationStep.EXECUTED,
    NewsKind.REVIEW_OVERDUE: NotificationStep.EXPIRING_SOON,
}


class NotificationStatus(StrEnum):
    """The outcome of an action."""

    SUCCESS = "SUCCESS"
    FAILED = "FAILED"
    DRY_RUN_BLOCKED = "DRY_RUN_BLOCKED"


class Signer(Model):
    """A user who has approved the request."""

    name: str
    comment: str | None = None


class Notification(Model):
    """A message for chat services and webhooks."""

    id: str = Field(description="<request UID>/<name of the message>. Use it to ignore duplicates.")
    step: NotificationStep
    status: NotificationStatus | None = Field(description="None if nothing succeeded or failed.")
    phase: Phase
    message: str = Field(description="The message of the request's status.")
    action_title: str
    description: str
    links: tuple[Link, ...] = Field(description="Links provided by the requester.")
    url: str | None = Field(default=None, description="URL of the request in the web UI.")
    cluster: str | None = Field(default=None, description="Name of the cluster, if it is set.")
    approval_id: str = Field(description="UID of the request.")
    request: str = Field(description="Name of the request.")
    request_namespace: str
    namespace: str = Field(description="The first of namespaces.")
    namespaces: tuple[str, ...] = Field(description="All namespaces that the action affects.")
    operation_type: str
    target: str
    signers: tuple[Signer, ...]
    required_signatures: int
    affected_pods: int
    estimated_downtime: str
    related_services: tuple[str, ...]
    data_impact: str
    duration_ms: int
    error: str | None
    risk_level: str
    proposer: str
    author: str | None = Field(default=None, description="The user in spec.author.")
    incident: str | None
    automatic: bool = Field(description="Approved by a policy.")
    break_glass: bool = Field(description="Approved by one person, in an emergency.")
    own_request: bool = Field(default=False, description="That person also proposed it.")
    review_overdue: bool = Field(
        default=False, description="Whether the message is the reminder of an overdue review."
    )
    plan: str | None = Field(description="Digest of the plan.")
    created_at: Time
    expires_at: Time | None
    time: Time = Field(description="When the message was created.")
    approval_request: Annotated[ApprovalRequest, _WITHOUT_SCHEMA] = Field(exclude=True, repr=False)
    action: str = Field(
        exclude=True, description="The complete text, or hidden if it contains a secret."
    )

    @computed_field(description=HEALTH_DESCRIPTION)  # type: ignore[prop-decorator]
    @property
    def health(self) -> str | None:
        return outcome_of(self.approval_request).health

    @computed_field(description=CHANGE_DESCRIPTION)  # type: ignore[prop-decorator]
    @property
    def change_state(self) -> str:
        return outcome_of(self.approval_request).change

    @computed_field  # type: ignore[prop-decorator]
    @property
    def view(self) -> RequestSummary:
        """What approvers are shown, in English."""
        return RequestSummary.of(self.view_in(ENGLISH))

    def view_in(self, language: Language) -> RequestView:
        """The view of the request, without anything that could quote a secret."""
        view = view_of(self.approval_request, language)
        if self.action == HIDDEN:
            view = replace(view, effect=view.consequences, dangers="")  # They can quote a command.
            title = as_undo(self.approval_request, HIDDEN, language)
            view = replace(view, net_change=NetChange(), shown_steps=())
            view = replace(view, title=title, steps=(), reported_steps=(), sections=(), checks=())
        return view

    def addressed(self, cluster: str, web_page: str | None) -> Notification:
        """The message with the name of its cluster, and the link to the web UI."""
        url = f"{web_page}/requests/{self.key}" if web_page else self.url
        return self.model_copy(update={"cluster": one_line(cluster) or None, "url": url})

    @property
    def withdraws_success(self) -> bool:
        """Whether it reports that a request which succeeded did not help."""
        return self.phase is Phase.SUCCEEDED and self.status is NotificationStatus.FAILED

    def result_in(self, language: Language) -> ResultView | None:
        """The result of the request, if that is what the message is about."""
        request = self.approval_request
        is_result = self.step is NotificationStep.EXECUTED or request.phase in MOVING
        return result_of(request, language) if is_result else None

    @property
    def tone(self) -> Tone:
        """The color of the message: that of the health, or whether it reports a failure."""
        if (result := self.result_in(ENGLISH)) is not None:
            return result.tone
        if self.status is None:
            return ""
        return "good" if self.status is NotificationStatus.SUCCESS else "bad"

    @property
    def key(self) -> str:
        """The request's namespace and name."""
        return f"{self.request_namespace}/{self.request}"


def message_of(
    request: ApprovalRequest, name: str, action: str, now: datetime
) -> Notification | None:
    """Create a message by its name. Returns None if it is outdated."""
    item = named_news(request, name)
    return message_about(item, request, action, now) if item else None


def message_about(item: News, request: ApprovalRequest, action: str, now: datetime) -> Notification:
    """Create the notification for one item of news about a request.

    An approval is reported even after the execution, with the status that the request had then.
    """
    request = public_request(request)
    if item.kind is NewsKind.APPROVED:
        request = _as_approved(request)
    message = _notification(_STEPS[item.kind], item.name, request, action, now)
    hold = request.status.hold
    if item.kind in (NewsKind.HOLD_EXPIRING, NewsKind.HOLD_LOST) and hold is not None:
        result = {"status": None, "error": None}  # That of a failed request was sent before.
        return message.model_copy(
            update={**result, "message": hold.message, "expires_at": hold.until}
        )
    if item.kind is NewsKind.REVIEW_OVERDUE:
        reminder = {"message": review_sentence(request), "review_overdue": True, "expires_at": None}
        return message.model_copy(update={"status": None, "error": None, **reminder})
    if item.kind is NewsKind.DID_NOT_HELP:
        error = one_line(request.why_it_did_not_help or "")
        return message.model_copy(update={"status": NotificationStatus.FAILED, "error": error})
    return message


def _as_approved(request: ApprovalRequest) -> ApprovalRequest:
    """Restore the status that a request had when it was approved."""
    approved = request.status.condition(ConditionType.APPROVED)
    message = approved.message if approved is not None else request.status.message
    update = {"phase": Phase.APPROVED, "message": message, "result": None, "helped": None}
    stages = (ConditionType.PLANNED, ConditionType.APPROVED)
    conditions = tuple(each for each in request.status.conditions if each.type in stages)
    status = request.status.model_copy(update=update | {"progress": None, "conditions": conditions})
    return request.model_copy(update={"status": status})


def _notification(
    step: NotificationStep, name: str, request: ApprovalRequest, action: str, now: datetime
) -> Notification:
    spec, status, plan = request.spec, request.status, request.status.plan
    result = _status(request, step)
    namespaces = _namespaces(request)
    required = status.required_signatures
    if required is None:
        required = spec.required_signatures or 0
    estimate = spec.blast_radius or BlastRadius()
    measured = (plan.blast_radius if plan else None) or MeasuredRadius()
    services = map(one_line, (*estimate.related_services, *measured.services))
    return Notification(
        id=f"{request.metadata.uid}/{name}",
        step=step,
        status=result,
        phase=request.phase,
        message=one_line(status.message or ""),
        action_title=one_line(action)[:_TITLE_LIMIT],
        description=without_secrets(one_line(spec.description))[:_DESCRIPTION_LIMIT],
        links=tuple(
            each.model_copy(update={"url": without_secrets(each.url)}) for each in spec.links
        ),
        approval_id=request.metadata.uid,
        request=request.metadata.name,
        request_namespace=request.metadata.namespace,
        namespace=namespaces[0],
        namespaces=namespaces,
        operation_type=status.operation or "unknown",
        target=one_line(request.targets or "unknown"),
        signers=_signers(request),
        required_signatures=required,
        affected_pods=max(estimate.affected_pods, measured.pods),
        estimated_downtime=one_line(estimate.estimated_downtime),
        related_services=tuple(dict.fromkeys(services)),
        data_impact=one_line(estimate.data_impact),
        duration_ms=status.result.duration_milliseconds if status.result else 0,
        error=_error(request) if result not in (None, NotificationStatus.SUCCESS) else None,
        risk_level=str(status.risk_level or spec.risk_level or "unknown"),
        proposer=one_line(spec.requested_by or "unknown"),
        author=spec.author and one_line(spec.author),
        # Searched for in the original action: ``action`` is hidden if it contains a secret.
        incident=one_line(spec.incident or "") or incident_name(request, spec.action or action),
        automatic=is_automatic(request),
        break_glass=bool(status.approval and status.approval.mode is ApprovalMode.BREAK_GLASS),
        own_request=request.is_approved_by_requester,
        plan=_digest(request),
        created_at=request.metadata.creation_timestamp,
        expires_at=status.expires_at,
        time=now,
        approval_request=request,
        action=action,
    )


def _status(request: ApprovalRequest, step: NotificationStep) -> NotificationStatus | None:
    if request.phase is Phase.SUCCEEDED and step is NotificationStep.EXECUTED:
        return NotificationStatus.SUCCESS
    if request.phase is not Phase.FAILED:
        return None
    if request.reports_each_step and request.progress is not None:
        return NotificationStatus.FAILED  # Steps have run, whatever the error is.
    blocked = _failed_plan_reason(request) in _BLOCKED or "not found" in _error(request).lower()
    return NotificationStatus.DRY_RUN_BLOCKED if blocked else NotificationStatus.FAILED


def _error(request: ApprovalRequest) -> str:
    error = clip(result_text(request) or "unknown reason")
    if request.status.operation is None and _failed_plan_reason(request) == "Unparseable":
        return clip(f"Could not parse operation type: {error}")
    return error


def _signers(request: ApprovalRequest) -> tuple[Signer, ...]:
    """Return whose approvals counted, or before the decision whose are valid for the plan."""
    signatures = [each for each in request.spec.signatures if each.decision == "Approve"]
    if request.status.approval is not None:
        counted = request.status.approval.signers
        signatures = [each for each in signatures if each.signer in counted]
    else:
        signatures = [each for each in signatures if each.plan in (None, _digest(request))]
    return tuple(
        Signer(name=one_line(each.signer), comment=one_line(each.comment) if each.comment else None)
        for each in signatures
    )


def _namespaces(request: ApprovalRequest) -> tuple[str, ...]:
    """Return the namespaces of all targets, or the request's if there is none."""
    targets = [each.target for each in request.status.plan.steps] if request.status.plan else []
    names = (each.name if each.kind == "Namespace" else each.namespace for each in targets)
    return tuple(dict.fromkeys(filter(None, names))) or (request.metadata.namespace,)


def _failed_plan_reason(request: ApprovalRequest) -> str | None:
    planned = request.status.condition(ConditionType.PLANNED)
    return planned.reason if planned is not None and planned.status == "False" else None


def _digest(request: ApprovalRequest) -> str | None:
    return request.status.plan.digest if request.status.plan else None
