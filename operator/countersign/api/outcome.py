"""``status.outcome``: whether production works, and whether the change is in place.

``outcome_of`` in ``evidence/results/outcome.py`` computes it. The schema lists no values for these
fields, so that a later release can add some without making requests unreadable for this one.
"""

from enum import StrEnum

from pydantic import Field

from countersign.operations.model.plan_format import MAX_STEPS
from countersign.schema.models import Model, Time

WRITER_LIMIT = 253


class Health(StrEnum):
    """Whether the workloads, URLs, metrics and tests of a request work."""

    PROGRESSING = "Progressing"
    FAILING = "Failing"
    UNKNOWN = "Unknown"
    HEALTHY = "Healthy"


class ChangeState(StrEnum):
    """Whether the changes of a request, or of one of its steps, are in place."""

    NONE = "None"
    APPLIED = "Applied"
    PARTIAL = "Partial"
    ROLLED_BACK = "RolledBack"
    UNDONE = "Undone"
    OVERWRITTEN = "Overwritten"
    UNKNOWN = "Unknown"


HEALTH_DESCRIPTION = (
    "Whether the request's workloads and checks work: Progressing, Healthy, Failing or Unknown. "
    "Absent if nothing has run, or if there is nothing to measure. Accept other values too."
)
CHANGE_DESCRIPTION = (
    "Whether the change is in place: None, Applied, Partial, RolledBack, Undone, Overwritten or "
    "Unknown. Accept other values too."
)


class RequestOutcome(Model):
    """Whether production works, and whether the change is in place."""

    health: str | None = Field(default=None, description=HEALTH_DESCRIPTION, max_length=63)
    change: str = Field(description=CHANGE_DESCRIPTION, max_length=63)
    by: str | None = Field(
        default=None,
        description="If changes were overwritten: the later request or the field manager that did "
        "it, if that is known.",
        max_length=WRITER_LIMIT,
    )
    not_a_repair: bool | None = Field(
        default=None,
        description="True if the health is Failing, but the request was not meant to change that: "
        "it only stops workloads, or it runs a Job or a command and changes no running workload. "
        "Argo CD and Flux then continue after its success.",
    )
    observed_at: Time | None = Field(
        default=None,
        description="The time at which the health was true. Absent if nothing has run.",
    )


class OverwrittenStep(Model):
    """A step whose values another writer has replaced."""

    step: int = Field(description="The index in plan.steps, from 0.", ge=0, le=MAX_STEPS - 1)
    at: Time = Field(description="When the operator noticed it.")
    request: str | None = Field(
        default=None,
        description="The later approved request that has set the present values.",
        max_length=WRITER_LIMIT,
    )
    is_undo: bool | None = Field(
        default=None, description="True if that request is an undo of this one."
    )
    manager: str | None = Field(
        default=None,
        description="Otherwise: the field manager that has set them, if it is known.",
        max_length=WRITER_LIMIT,
    )
    partly: bool | None = Field(
        default=None, description="True if other values of the step are still in place."
    )
