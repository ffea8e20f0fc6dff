"""What a plan records about workloads: how a step affects them, and their health."""

from datetime import timedelta
from typing import Annotated, Literal

from pydantic import Field

from countersign.schema.models import LeanModel, Model
from countersign.schema.object_key import ObjectKey

ROLLED_OUT = ("Deployment", "StatefulSet", "DaemonSet")
"""The built-in kinds that replace their pods when their template changes, and keep revisions."""
RESTARTABLE = (*ROLLED_OUT, "Rollout")
WORKLOADS = (*ROLLED_OUT, "ReplicaSet")
OF_RELEASES = (*WORKLOADS, "CronJob", "Rollout")
"""The kinds that count as the workloads of a release. The name of a Job usually has its version."""
FAULT_LIMIT = 128
MAX_LISTED = 32
LABELS_LIMIT = 1024
MOUNT_DELAY = timedelta(minutes=2)
"""How long pods need to react to a mounted file. The kubelet updates it every 60 to 90 seconds."""

# The faults of pods, as the status stores them.
CRASH_LOOP = "CrashLoopBackOff"
NOT_READY = "running, but not ready"
UNSCHEDULABLE = "Unschedulable"
CANNOT_PULL = "ImagePullBackOff"
CANNOT_CREATE = "ReplicaFailure"
CRASHING = "crashing: "
"""The start of the fault of a pod that crashes. The reason of its exit follows."""

Names = Annotated[
    tuple[str, ...],
    Field(max_length=MAX_LISTED, json_schema_extra={"items": {"type": "string", "maxLength": 253}}),
]
ObjectKeys = Annotated[tuple[ObjectKey, ...], Field(max_length=MAX_LISTED)]
How = Literal["Spec", "Configuration", "Unblocking", "Deletion", "Eviction", "Traffic"]


class WorkloadState(Model):
    """The health of a workload at one time."""

    name: ObjectKey = Field(description="For example, Deployment shop/web.")
    ready: int = Field(
        description="The number of its ready pods, without those that are between two crashes.",
        ge=0,
    )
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
        return f"{self.name} has {self.counts}"

    @property
    def counts(self) -> str:
        """Its ready pods and its fault. During a rollout, the failing pods can be extra ones."""
        counts = f"{self.ready} of {self.desired} pods ready"
        if self.fault and 0 < self.desired <= self.ready:
            return f"{counts}, but others are failing ({self.fault})"
        return f"{counts} ({self.fault})" if self.fault else counts


class Endpoints(LeanModel):
    """The ready pods that a Service sends traffic to, as counted when the plan was made."""

    before: int | None = Field(
        default=None,
        description="Their number before the step. Absent if the Service is new, or had no "
        "selector.",
        ge=0,
    )
    after: int | None = Field(
        default=None,
        description="Their number after the step. Absent if that depends on an earlier step, or "
        "if the Service has no selector.",
        ge=0,
    )
    depends_on: int | None = Field(
        default=None,
        description="The index of an earlier step that changes those pods, or of a later step "
        "without which the Service has none.",
        ge=0,
    )
    required_ports: Names = Field(
        default=(),
        description="While the Service has one of these target ports, a pod counts only if it "
        "declares or probes that port.",
    )
    undeclared_ports: Names = Field(
        default=(), description="The new target ports that no selected pod declares or probes."
    )
    removed_ports: Names = Field(
        default=(), description="The ports that the Service no longer offers to its clients."
    )


class Affected(LeanModel):
    """A workload or Service in which a step takes effect."""

    name: ObjectKey = Field(description="For example, Deployment shop/web.")
    how: How = Field(
        description="Spec: the step changes the workload. Configuration: it changes an object that "
        "the pods use. Unblocking: it changes an object that the workload may be waiting for. "
        "Deletion: it deletes or evicts one pod. Eviction: it removes the pods from a node. "
        "Traffic: it changes where a Service sends traffic."
    )
    unobserved: Literal["Unreadable", "TooMany"] | None = Field(
        default=None, description="Why it is not observed. The step is then not verified."
    )
    pod_labels: str = Field(
        default="",
        description="A label selector for its pods. It is used if the workload itself cannot be "
        "read.",
        max_length=LABELS_LIMIT,
    )
    unready_pods: Names = Field(
        default=(),
        description="For a Deletion: the pod, if it was not ready when the plan was made. For a "
        "Spec: the pods that were not ready, and block the rollout of this StatefulSet.",
    )
    endpoints: Endpoints | None = Field(default=None, description="For a Service: its ready pods.")

    @property
    def removes_pods(self) -> bool:
        return self.how in ("Deletion", "Eviction")
