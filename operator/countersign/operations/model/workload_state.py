"""How many pods of a workload are ready, and why the others are not."""

from __future__ import annotations

from pydantic import Field

from countersign.schema.models import Model

FAULT_LIMIT = 128


class WorkloadState(Model):
    """The health of a workload at one time."""

    name: str = Field(description="For example, Deployment shop/web.", max_length=400)
    ready: int = Field(description="The number of its ready pods.", ge=0)
    desired: int = Field(description="The number of pods that it should have.", ge=0)
    fault: str | None = Field(
        default=None,
        description="The most common reason why its pods are failing, for example "
        "ImagePullBackOff. Absent if no pod is failing.",
        max_length=FAULT_LIMIT,
    )

    @property
    def described(self) -> str:
        """The state in a sentence without a full stop."""
        fault = f" ({self.fault})" if self.fault else ""
        return f"{self.name} has {self.ready} of {self.desired} pods ready{fault}"
