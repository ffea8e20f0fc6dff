"""What a dry run reports about the workloads that use its ConfigMaps."""

from __future__ import annotations

from typing import Literal

from pydantic import Field

from countersign.operations.model.workloads import Names
from countersign.schema.models import Model, Time

type RestartReason = Literal["Changed", "Overdue", "Unasked"]


class ConfigMapUser(Model):
    """A workload whose pods use a ConfigMap of a dry run."""

    name: str = Field(description="For example, Deployment shop/web.", max_length=400)
    oldest_pod_at: Time = Field(description="When the oldest of those pods was created.")
    mounts: Names | None = Field(
        default=None, description="The names of those ConfigMaps that it mounts as folders."
    )
    restartable: bool | None = Field(
        default=None,
        description="True if it is one of the plan's Deployments, has an unpaused rolling update, "
        "and the executor service account may restart it.",
    )
    restart: RestartReason | None = Field(
        default=None,
        description="Why it needs a restart after the steps. Changed: they change keys that it "
        "reads. Overdue: an earlier request has. Unasked: it mounts changed keys, but is not "
        "restartable.",
    )

    @property
    def is_restarted(self) -> bool:
        """Whether a pipeline's run adds a restart for it."""
        return self.restart in ("Changed", "Overdue")
