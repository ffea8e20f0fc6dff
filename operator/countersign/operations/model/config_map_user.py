"""What a dry run reports about the workloads that use its ConfigMaps."""

from typing import Literal

from pydantic import Field

from countersign.operations.model.workloads import Names
from countersign.schema.models import Model, Time
from countersign.schema.object_key import ObjectKey

type RestartReason = Literal["Changed", "Overdue", "Unasked"]


class ConfigMapUser(Model):
    """A workload whose pods use a ConfigMap of a dry run."""

    name: ObjectKey = Field(description="For example, Deployment shop/web.")
    oldest_pod_at: Time = Field(description="When the oldest of those pods was created.")
    mounts: Names | None = Field(
        default=None, description="Those ConfigMaps that it mounts as folders."
    )
    restartable: bool | None = Field(
        default=None,
        description="True if it is a rolling Deployment of the plan that the executor may restart.",
    )
    restart: RestartReason | None = Field(
        default=None,
        description="Why it needs a restart: keys that it reads are Changed, or an earlier change "
        "is Overdue. Unasked: it only mounts them, and is not restartable.",
    )

    @property
    def is_restarted(self) -> bool:
        """Whether a pipeline's run adds a restart for it."""
        return self.restart in ("Changed", "Overdue")
