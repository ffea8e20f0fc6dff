"""The health of the workloads that a request changes: ``status.workloads``."""

from datetime import datetime, timedelta

from pydantic import Field

from countersign.operations.model.plan_format import MAX_STEPS, VALUE_LIMIT
from countersign.operations.model.workloads import FAULT_LIMIT, WorkloadState
from countersign.schema.models import Model, Time

MAX_PODS = 10
"""How many pods of a workload are recorded by name."""
MAX_READY_CHANGES = 20
"""For all workloads of a request together."""
IDLE_NEIGHBORS_LIMIT = 8192
"""Characters, which are enough for 1,024 workloads."""


class Baseline(Model):
    """The health of a workload just before the first step of the request."""

    at: Time = Field(description="When it was recorded.")
    ready: int = Field(description="The number of ready pods that were not failing.", ge=0)
    desired: int = Field(description="The number of pods that the workload should have had.", ge=0)
    starting: int = Field(
        default=0,
        description="The number of pods that were starting without a fault. For a required "
        "rollback, it includes those that were ready between two crashes.",
        ge=0,
    )
    crashed_recently: int | None = Field(
        default=None, description="The number of ready pods that were between two crashes.", ge=0
    )
    fault: str | None = Field(
        default=None,
        description="The most common reason why pods were failing.",
        max_length=FAULT_LIMIT,
    )
    failing_pods: tuple[str, ...] = Field(
        default=(),
        description="The names of the first pods that were failing.",
        max_length=MAX_PODS,
        json_schema_extra={"items": {"type": "string", "maxLength": 253}},
    )
    stay_up_seconds: int = Field(
        default=0,
        description="If pods were crashing or losing their readiness: for how long a pod has to "
        "be ready before it counts as healthy.",
        ge=0,
    )
    startup_seconds: int = Field(
        default=0, description="The shortest startup time of its ready pods.", ge=0
    )
    probes: str | None = Field(
        default=None,
        description="A digest of the probes, ports and labels that decide which pods are ready "
        "and selected.",
        max_length=64,
    )
    idle_neighbors: str | None = Field(
        default=None,
        description="A digest of each workload in its namespace that had no ready pod. Only one "
        "workload of a namespace has this field, and none if they could not be listed.",
        max_length=IDLE_NEIGHBORS_LIMIT,
    )
    has_canaries: bool | None = Field(
        default=None,
        description="True if Flagger or an Argo Rollout releases its template.",
    )

    @property
    def ready_pods(self) -> int:
        """The number of pods that kubectl showed as ready."""
        return self.ready + (self.crashed_recently or 0)

    @property
    def was_stopped(self) -> bool:
        """Whether the workload was scaled to zero, and had no failing pods."""
        return not (self.desired or self.fault)

    @property
    def lacks_pods(self) -> bool:
        """Whether fewer pods than desired were ready or starting."""
        return self.ready + self.starting < self.desired

    @property
    def is_unhealthy(self) -> bool:
        """Whether the workload had failing pods, or too few that were ready or starting."""
        return self.fault is not None or self.lacks_pods


class Gain(Model):
    """More pods than at the baseline have stayed ready."""

    ready: int = Field(description="Their number.", ge=0)
    earned: bool = Field(
        description="False if changed probes, added replicas or pods that were already starting "
        "can explain it."
    )
    steps: tuple[int, ...] = Field(
        default=(), description="The indexes of the steps that led to it.", max_length=MAX_STEPS
    )


class ReadyChange(Model):
    """A change of the number of ready pods."""

    at: Time = Field(description="When the operator saw it.")
    ready: int = Field(description="The new number.", ge=0)


class MissingPods(Model):
    """The times in which a workload had fewer ready pods than earlier, even tolerated ones."""

    seconds: int = Field(default=0, description="The total of ended shortages.", ge=0)
    since: Time | None = Field(default=None, description="The start of the present one.")
    fewest_ready: int = Field(description="The fewest ready pods.", ge=0)

    def seconds_until(self, now: datetime) -> int:
        """Return for how many seconds in total the workload has lacked pods, up to ``now``."""
        return self.seconds + max(0, round((now - (self.since or now)).total_seconds()))


class Interruption(Model):
    """A pod that runs the change, and has stopped being ready without a restart."""

    pod: str = Field(description="The name of the pod.", max_length=253)
    since: Time = Field(description="When its readiness last changed.")
    ready: bool = Field(description="Whether it is ready again.")
    repeated: bool | None = Field(default=None, description="True if it did so repeatedly.")


class PodCounts(WorkloadState):
    """The pods of a workload at one time.

    Verdicts use ``ready``, which distrusts pods after a crash. Users are shown ``ready_pods``.
    """

    crashed_recently: int | None = Field(
        default=None, description="The number of its ready pods that are between two crashes.", ge=0
    )
    updated: int | None = Field(
        default=None,
        description="If its strategy keeps some pods at an earlier template, as a partition does: "
        "the number of pods that have the present one.",
        ge=0,
    )

    @property
    def ready_pods(self) -> int:
        """The number of pods that kubectl shows as ready."""
        return self.ready + (self.crashed_recently or 0)

    @property
    def counts(self) -> str:
        """The pod counts as text, such as ``2 of 3 pods ready``, with recent crashes and faults."""
        if not self.crashed_recently:
            return super().counts
        counts = f"{self.ready_pods} of {self.desired} pods ready"
        fault = f" ({self.fault})" if self.fault else ""
        return f"{counts}, but {self.crashed_recently} crashed recently{fault}"


class FinalPodCounts(PodCounts):
    """The pods of a workload when its request ended."""

    missing_pods: MissingPods | None = Field(
        default=None, description="Its shortages of ready pods during the request."
    )
    untried: bool | None = Field(
        default=None, description="True if its pods showed nothing about the change."
    )

    @classmethod
    def of(cls, pods: PodCounts) -> FinalPodCounts:
        """Return the part of a workload's record that the result keeps."""
        return cls(**{name: getattr(pods, name) for name in cls.model_fields})


class WorkloadRecord(PodCounts):
    """The latest health of a workload, and what the operator has seen since the request started."""

    trouble: str | None = Field(
        default=None,
        description="What is wrong with the pods that run the change, even if it may still pass.",
        max_length=VALUE_LIMIT,
    )
    fault_of_new_pods: str | None = Field(
        default=None,
        description="Why a pod that the request has started is failing.",
        max_length=FAULT_LIMIT,
    )
    starting: int | None = Field(
        default=None,
        description="While the request runs: how many of the pods that it lacks still have time to "
        "start. Absent if the counts are from before the end of its last step.",
        ge=0,
    )
    untried: bool | None = Field(
        default=None,
        description="While the request runs: true if its pods show nothing about the change, for "
        "example because none has been restarted to read a changed ConfigMap.",
    )
    baseline: Baseline | None = Field(
        default=None,
        description="Its health before the first step. Absent if that is unknown, or if the "
        "request has created the workload.",
    )
    short_since: Time | None = Field(
        default=None,
        description="Since when it has had fewer ready pods than its baseline allows, without "
        "enough pods that are starting.",
    )
    short_seconds: int | None = Field(
        default=None, description="How much its earlier shortages count, in seconds.", ge=0
    )
    missing_pods: MissingPods | None = Field(
        default=None, description="Its shortages of ready pods."
    )
    gain: Gain | None = Field(
        default=None, description="Its latest gain over the baseline, even if it has ended."
    )
    interruptions: tuple[Interruption, ...] = Field(
        default=(),
        description="Pods that lost readiness. Only 0.5.0 recorded them.",
        max_length=MAX_PODS,
    )
    ready_changes: tuple[ReadyChange, ...] = Field(
        default=(),
        description="The changes of its number of ready pods. A request keeps 20: the first and "
        "the latest.",
        max_length=MAX_READY_CHANGES,
    )

    @property
    def lacked_pods(self) -> bool:
        """Whether the workload had too few ready or starting pods before the request."""
        return self.baseline is not None and self.baseline.lacks_pods

    @property
    def has_canaries(self) -> bool:
        """Whether another controller releases its template, and decides whether that stays."""
        return self.baseline is not None and bool(self.baseline.has_canaries)

    def short_for(self, now: datetime) -> timedelta:
        """Return how long the workload has lacked pods in total; zero if it lacks none now."""
        earlier = timedelta(seconds=self.short_seconds or 0)
        return timedelta() if self.short_since is None else earlier + (now - self.short_since)

    @property
    def comparison_sentence(self) -> str:
        """A sentence, without a period, on the workload's ready pods now and before the request."""
        state = self if self.ready < self.desired else self.model_copy(update={"fault": None})
        baseline = self.baseline
        before = f", and had {baseline.ready_pods} before the request" if baseline else ""
        return f"{state.described}{before}"
