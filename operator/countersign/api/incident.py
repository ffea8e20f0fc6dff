"""The custom resource Incident."""

from collections.abc import Sequence
from enum import StrEnum
from typing import Any, Literal

from pydantic import ConfigDict, Field

from countersign.api.metadata import Metadata
from countersign.api.status import KnowledgeReference
from countersign.operations.model.parameters import several_lines
from countersign.schema.models import SEVERAL_LINES, LeanModel, Model, Time, rule, schema
from countersign.text.untrusted import MESSAGE_LIMIT

MAX_SIGNALS = 32
MAX_SERVICES = 64
MAX_LABELS = 64
MAX_DISPOSITIONS = 64
_LABELS: dict[str, Any] = {"additionalProperties": several_lines(1024), "maxProperties": MAX_LABELS}


class Signal(LeanModel):
    """One alert, as a monitoring system sent it."""

    labels: dict[str, str] = Field(
        default={},
        description="Labels of the alert. The alertname label is its name.",
        json_schema_extra=_LABELS,
    )
    summary: str = Field(
        default="",
        description="Summary of the alert.",
        max_length=1024,
        json_schema_extra=SEVERAL_LINES,
    )
    starts_at: Time | None = Field(default=None, description="When the alert started firing.")
    ends_at: Time | None = Field(default=None, description="When the alert stopped firing.")


def present_alerts(signals: Sequence[Signal]) -> Sequence[Signal]:
    """Return the alerts that a repair would be for: those that are firing, or else all."""
    return [signal for signal in signals if signal.ends_at is None] or signals


class IncidentSpec(LeanModel):
    """The problem, and your assessment of its repair."""

    summary: str = Field(
        default="",
        description="One-sentence summary of the problem.",
        max_length=1024,
        json_schema_extra=SEVERAL_LINES,
    )
    signals: tuple[Signal, ...] = Field(
        default=(),
        description="The alerts that reported the problem, oldest first.",
        max_length=MAX_SIGNALS,
    )
    alert_category: str | None = Field(
        default=None,
        description="Category of the problem as free text, for example network, storage or memory.",
        max_length=128,
        json_schema_extra=SEVERAL_LINES,
    )
    affected_services: tuple[str, ...] = Field(
        default=(),
        description="Names of the affected services.",
        max_length=MAX_SERVICES,
        json_schema_extra={"items": several_lines(253)},
    )
    effectiveness_score: int | None = Field(
        default=None,
        description="Your rating of the repair, from 1 to 5. A score of 5 approves the playbook "
        "that is created from the repair. A score of 1 or 2 after the repair reopens the incident "
        "and counts the repair as a failure. Requires the judge verb on incidents.",
        ge=1,
        le=5,
    )
    learning_notes: str | None = Field(
        default=None,
        description="Your notes on what fixed the problem. Text that starts with ssh becomes an "
        "SSH step of the playbook. Requires the judge verb on incidents.",
        max_length=4096,
        json_schema_extra=SEVERAL_LINES,
    )
    closed: bool = Field(
        default=False,
        description="Set to true to close the incident without a repair. Requires the judge verb "
        "on incidents.",
    )


class IncidentPhase(StrEnum):
    """The phase of an incident."""

    OPEN = "Open"
    RESOLVED = "Resolved"
    CLOSED = "Closed"


INCIDENT_PHASE = "status.phase"
OPEN_INCIDENTS = ",".join(
    f"{INCIDENT_PHASE}!={each}" for each in IncidentPhase if each is not IncidentPhase.OPEN
)
"""The field selector for open incidents, including new ones, which have no phase yet."""


class IncidentOutcome(Model):
    """The outcome of the repair."""

    execution_success: bool = Field(description="Whether a repair ran and remained effective.")
    effectiveness_score: int = Field(
        description="How well the repair worked, from 1 to 5.", ge=1, le=5
    )
    learning_notes: str = Field(description="What fixed the problem.", max_length=4096)


class Disposition(Model):
    """A repair that was executed, with or without human approval."""

    request: str = Field(description="Name of the ApprovalRequest.", max_length=253)
    namespace: str | None = Field(
        default=None,
        description="Namespace of the request, if it differs from the incident's.",
        max_length=63,
    )
    uid: str = Field(description="UID of the request.", max_length=64)
    disposition: Literal["human_approved", "auto_executed"] = Field(
        description="Whether the request was approved by users or automatically."
    )
    at: Time = Field(description="When the repair finished.")


class Anomaly(Model):
    """How often similar incidents happen."""

    key: str = Field(
        description="The alert name and a hash of the identifying labels. Recurrences of a "
        "problem have the same key.",
        max_length=128,
    )
    last_hour: int = Field(description="Incidents with this key in the last hour.", ge=0)
    last_day: int = Field(description="Incidents with this key in the last 24 hours.", ge=0)
    last_week: int = Field(description="Incidents with this key in the last seven days.", ge=0)
    human_approved: int = Field(
        default=0, description="Number of repairs that users approved.", ge=0
    )
    auto_executed: int = Field(
        default=0, description="Number of repairs that were approved automatically.", ge=0
    )
    counted_at: Time = Field(description="When these numbers were calculated.")


class IncidentResponse(Model):
    """What the operator did when the incident opened."""

    request: str | None = Field(
        default=None,
        description="Name of the ApprovalRequest that proposes a playbook.",
        max_length=253,
    )
    message: str | None = Field(
        default=None, description="Why no playbook was proposed.", max_length=MESSAGE_LIMIT
    )


class IncidentStatus(Model):
    """The state of an incident, written by the operator."""

    uid: str | None = Field(
        default=None, description="UID of the incident that this status belongs to.", max_length=64
    )
    phase: IncidentPhase | None = Field(default=None, description="Current phase of the incident.")
    resolved_at: Time | None = Field(default=None, description="When the incident was resolved.")
    score_at_repair: int | None = Field(
        default=None,
        description="spec.effectivenessScore when a repair resolved the incident; 0 if it had "
        "none. Only a later low score reopens the incident.",
        ge=0,
        le=5,
    )
    response: IncidentResponse | None = Field(
        default=None,
        description="What the operator proposed, if the namespace has the service account "
        "countersign-responder.",
    )
    outcome: IncidentOutcome | None = Field(default=None, description="Outcome of the repair.")
    dispositions: tuple[Disposition, ...] = Field(
        default=(),
        description="The repairs that succeeded, oldest first.",
        max_length=MAX_DISPOSITIONS,
        json_schema_extra=schema(list_type="map", list_map_keys=["uid"]),
    )
    anomaly: Anomaly | None = Field(default=None, description="How often this problem occurs.")
    knowledge: KnowledgeReference | None = Field(
        default=None, description="The incident's entry in the knowledge base."
    )


def _add_rule(json_schema: dict[str, Any]) -> None:
    """Add the CRD's validation rule that limits when an incident's phase can change again.

    A closed incident stays closed, and a resolved one reopens only if its repair failed.
    """
    over = "has(oldSelf.status) && has(oldSelf.status.phase) && oldSelf.status.phase != 'Open'"
    stays = (
        "has(self.status) && has(self.status.phase) && self.status.phase == oldSelf.status.phase"
    )
    reopens = (
        "oldSelf.status.phase == 'Resolved' && has(self.status) && has(self.status.phase) && "
        "self.status.phase in ['Open', 'Closed'] && "
        "has(self.status.outcome) && !self.status.outcome.executionSuccess"
    )
    text = (
        "A closed incident stays closed, and a resolved one reopens only if its repair failed. "
        "Create a new Incident."
    )
    json_schema.update(schema(validations=[rule(f"!({over}) || ({stays}) || ({reopens})", text)]))


class Incident(Model):
    """A problem that alerts have reported, and its repair."""

    model_config = ConfigDict(json_schema_extra=_add_rule)

    metadata: Metadata
    spec: IncidentSpec
    status: IncidentStatus = Field(default=IncidentStatus())

    @property
    def phase(self) -> IncidentPhase:
        """The phase; Open if the operator has not processed the incident yet."""
        return self.status.phase or IncidentPhase.OPEN
