"""Separates the pods that a step has created from older ones, and reports their state.

Old pods are often broken, which is why the step was proposed. They must not make it fail.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from countersign.cluster import pods
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, number, part
from countersign.evidence.drift import drift
from countersign.evidence.symptoms import cannot_start
from countersign.operations.model.plan import PlanStep
from countersign.schema.models import format_seconds

CRASH_LOOP_RESTARTS = 3
"""A container may fail once or twice while it waits for something else to start."""


@dataclass(frozen=True)
class WorkloadPods:
    """The pods of a workload that are not being deleted."""

    new: Sequence[JsonObject] = ()
    old: Sequence[JsonObject] = ()

    @classmethod
    def of(
        cls, step: PlanStep, live: JsonObject, found: Sequence[JsonObject], since: datetime
    ) -> WorkloadPods:
        """A pod is new if it was created after ``since`` and has the planned values."""
        new: list[JsonObject] = []
        old: list[JsonObject] = []
        for pod in (each for each in found if not pods.is_leaving(each)):
            is_recent = str(part(pod, "metadata").get("creationTimestamp")) >= format_seconds(since)
            (new if is_recent and _has_values(step, live, pod) else old).append(pod)
        return cls(new, old)

    @property
    def crash_loop(self) -> bool:
        """Whether a new pod keeps crashing."""
        return any(crashes(pod) >= CRASH_LOOP_RESTARTS for pod in self.new)

    @property
    def state(self) -> str:
        """Sentences without the last full stop; empty unless new pods cannot start."""
        broken = sum(map(cannot_start, self.new))
        if not broken:
            return ""
        text = "the new pods cannot start"
        if broken < len(self.new):
            text = f"{broken} of {len(self.new)} new pods cannot start"
        ready = sum(map(pods.is_ready, self.old))
        if ready == 0:
            return f"{text}. No old pod is ready"
        old = "1 old pod is still ready" if ready == 1 else f"{ready} old pods are still ready"
        return f"{text}. {old}"


def _has_values(step: PlanStep, live: JsonObject, pod: JsonObject) -> bool:
    with_pod = {**live, "spec": {**part(live, "spec"), "template": pod}}
    return not any(each.field.startswith("spec.template") for each in drift(step, with_pod))


def crashes(pod: JsonObject, before: JsonObject | None = None) -> int:
    """The most restarts of a container that is down after a crash, since the version ``before``."""
    earlier = {each.get("name"): number(each, "restartCount") for each in _containers(before)}
    return max(
        (
            number(each, "restartCount") - earlier.get(each.get("name"), 0)
            for each in _containers(pod)
            if part(each, "state", "waiting").get("reason") == "CrashLoopBackOff"
            or number(part(each, "state", "terminated"), "exitCode")
        ),
        default=0,
    )


def _containers(pod: JsonObject | None) -> list[JsonObject]:
    status = part(pod, "status")
    return [*listed(status, "initContainerStatuses"), *listed(status, "containerStatuses")]
