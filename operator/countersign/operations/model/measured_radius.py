"""The pods, workloads and Services that a plan affects."""

from pydantic import Field

from countersign.operations.model.plan_format import MAX_NAMES, VALUE_LIMIT
from countersign.schema.models import Model
from countersign.schema.object_key import ObjectKey


class AffectedWorkload(Model):
    """A workload whose pods are affected."""

    name: ObjectKey = Field(
        description="Kind, namespace and name of the workload, for example Deployment shop/web."
    )
    pods: int = Field(
        default=0, description="The number of its affected pods; 0 if not counted.", ge=0
    )
    all_replicas: bool = Field(
        default=False, description="Whether it loses all its ready replicas at the same time."
    )
    needs_restart: bool = Field(
        default=False, description="Whether its pods see the change only after a restart."
    )


class MeasuredRadius(Model):
    """The impact of an action, as measured when the plan was made."""

    pods: int = Field(
        default=0,
        description="Pods that are replaced, removed or stopped, or that use the object.",
        ge=0,
    )
    workloads: tuple[str, ...] = Field(
        default=(),
        description="The affected workloads with their pod counts, most affected first.",
        max_length=MAX_NAMES,
        json_schema_extra={"items": {"type": "string", "maxLength": 400}},
    )
    affected: tuple[AffectedWorkload, ...] = Field(
        default=(),
        description="The affected workloads in structured form. Absent in older plans.",
        max_length=MAX_NAMES,
    )
    all_replicas: bool = Field(
        default=False,
        description="Whether any workload loses all its ready replicas at the same time.",
    )
    services: tuple[str, ...] = Field(
        default=(),
        description="Services that select the affected pods, as namespace/name.",
        max_length=MAX_NAMES,
        json_schema_extra={"items": {"type": "string", "maxLength": 320}},
    )
    disruption_budgets: tuple[str, ...] = Field(
        default=(),
        description="PodDisruptionBudgets that would be violated, as namespace/name.",
        max_length=MAX_NAMES,
        json_schema_extra={"items": {"type": "string", "maxLength": 320}},
    )
    unknown: str | None = Field(
        default=None, description="What could not be measured, and why.", max_length=VALUE_LIMIT
    )
