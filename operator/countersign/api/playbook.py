"""The custom resource Playbook."""

from enum import StrEnum
from typing import Any

from pydantic import ConfigDict, Field

from countersign.api.metadata import Metadata
from countersign.operations.model.operation import Operation
from countersign.operations.model.parameters import several_lines
from countersign.schema.models import SEVERAL_LINES, LeanModel, Model, Time, rule, schema

MAX_STEPS = 8
MAX_SOURCES = 64
MAX_OUTCOMES = 50
_ATOMIC = schema(list_type="atomic")


class PlaybookState(StrEnum):
    """Whether a playbook has been approved."""

    DRAFT = "Draft"
    APPROVED = "Approved"
    RETIRED = "Retired"


def _add_step_rule(json_schema: dict[str, Any]) -> None:
    """Add the CRD's validation rule that a step has exactly one of operation and ssh."""
    text = "Set exactly one of operation and ssh."
    json_schema.update(schema(validations=[rule("has(self.operation) != has(self.ssh)", text)]))


class PlaybookStep(LeanModel):
    """A step: either an operation, or a repair over ssh."""

    model_config = ConfigDict(json_schema_extra=_add_step_rule)

    operation: Operation | None = Field(
        default=None,
        description="The operation to propose. A target's name can be a placeholder for a label "
        "of the alert, such as $(deployment). Set exactly one of operation and ssh.",
    )
    ssh: str | None = Field(
        default=None,
        description="An ssh command, which you can propose through a bastion, or instructions to "
        "follow manually. The operator never runs or proposes it.",
        max_length=4096,
        json_schema_extra=SEVERAL_LINES,
    )


class PlaybookSpec(LeanModel):
    """The repair, and the alerts that it is for."""

    title: str = Field(
        default="",
        description="One-line summary of the repair.",
        max_length=256,
        json_schema_extra=SEVERAL_LINES,
    )
    description: str = Field(
        default="",
        description="Notes for users, such as when to use the playbook and why it works.",
        max_length=4096,
        json_schema_extra=SEVERAL_LINES,
    )
    state: PlaybookState = Field(
        default=PlaybookState.DRAFT,
        description="Review state of the playbook. Policies trust only Approved playbooks. "
        "Approving a playbook, or changing one that is Approved or Retired, requires the approve "
        "verb on playbooks.",
    )
    category: str | None = Field(
        default=None,
        description="The alert category that the playbook applies to, for example network.",
        max_length=128,
        json_schema_extra=SEVERAL_LINES,
    )
    symptoms: dict[str, str] = Field(
        default={},
        description="The labels that identify the alert that the playbook applies to, such as "
        "alertname and namespace.",
        json_schema_extra={"additionalProperties": several_lines(1024), "maxProperties": 64},
    )
    steps: tuple[PlaybookStep, ...] = Field(
        description="The steps of the repair, in order. They are immutable, because the "
        "playbook's trust is based on them.",
        min_length=1,
        max_length=MAX_STEPS,
        json_schema_extra=_ATOMIC,
    )
    source_incidents: tuple[str, ...] = Field(
        default=(),
        description="The Incidents that the playbook was learned from, oldest first: NAME, or "
        "NAMESPACE/NAME for another namespace.",
        max_length=MAX_SOURCES,
        json_schema_extra={"items": {"type": "string", "maxLength": 253}, **_ATOMIC},
    )


class PlaybookOutcome(Model):
    """An execution of the playbook."""

    uid: str = Field(description="UID of the ApprovalRequest.", max_length=64)
    at: Time = Field(description="When the execution ended.")
    success: bool = Field(description="Whether the execution succeeded.")
    all_steps: bool | None = Field(
        default=None,
        description="For a playbook with several steps: true if the execution covered all of "
        "them. Other executions do not count toward trust.",
    )


class PlaybookStatus(Model):
    """How well the playbook has worked, written by the operator."""

    uid: str | None = Field(
        default=None, description="UID of the playbook that this status belongs to.", max_length=64
    )
    executions: int = Field(default=0, description="Number of executions.", ge=0)
    successes: int = Field(default=0, description="Number of successful executions.", ge=0)
    last_used: Time | None = Field(default=None, description="When the playbook last ran.")
    trust: float = Field(
        default=0.0,
        description="Trust as of lastUsed: a lower bound of the success rate, in which older "
        "executions have less weight.",
        ge=0,
        le=1,
    )
    outcomes: tuple[PlaybookOutcome, ...] = Field(
        default=(),
        description="The most recent executions, oldest first. Trust is calculated from them.",
        max_length=MAX_OUTCOMES,
    )


def _add_rule(json_schema: dict[str, Any]) -> None:
    """Add the CRD's validation rule that makes the steps of a playbook immutable."""
    text = "The steps of a playbook cannot be changed; create a new one."
    same = rule("self.spec.steps == oldSelf.spec.steps", text)
    json_schema.update(schema(validations=[same]))


class Playbook(Model):
    """A reusable repair that can be proposed for incidents with the same symptoms."""

    model_config = ConfigDict(json_schema_extra=_add_rule)

    metadata: Metadata
    spec: PlaybookSpec
    status: PlaybookStatus = Field(default=PlaybookStatus())

    @property
    def has_placeholders(self) -> bool:
        """Whether the alert names a target. Its runs then count for a playbook of that target."""
        operations = (step.operation for step in self.spec.steps if step.operation)
        return any(target.placeholder for own in operations for target in own.all_targets)
