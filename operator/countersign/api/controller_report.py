"""``status.controllerReports``: what other controllers say about the objects that steps changed."""

from pydantic import Field

from countersign.operations.model.plan_format import MAX_STEPS
from countersign.schema.models import Model, Time

REPORT_LIMIT = 400


class ControllerReport(Model):
    """The latest state of an autoscaler or a custom resource, or the fault of another object."""

    step: int = Field(
        description="The last step on the object, as an index in plan.steps.",
        ge=0,
        le=MAX_STEPS - 1,
    )
    health: str = Field(
        description="Progressing, Healthy, Failing or Unknown. Accept other values too.",
        max_length=63,
    )
    message: str = Field(description="The state in words.", max_length=REPORT_LIMIT)
    missing_permission: str | None = Field(
        default=None,
        description="The permission that the executor service account lacks to read the state, "
        "for example get deployments.apps.",
        max_length=REPORT_LIMIT,
    )
    after_rollback: bool | None = Field(
        default=None, description="True if it was read after the rollback of the step."
    )
    since: Time = Field(
        description="When the object was first read after the step or its rollback."
    )
    changed_at: Time = Field(description="When the operator first saw the present health.")
