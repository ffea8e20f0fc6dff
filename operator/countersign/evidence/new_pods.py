"""Separates the pods that a step has created from older ones, and reports their state.

Old pods are often broken, which is why the step was proposed. They must not make it fail.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from countersign.cluster import pods
from countersign.cluster.interface import JsonObject
from countersign.evidence.changed_workloads import ChangedWorkload, is_created_since
from countersign.evidence.symptoms import cannot_start


@dataclass(frozen=True)
class WorkloadPods:
    """The pods of a workload that are not being deleted."""

    new: Sequence[JsonObject] = ()
    old: Sequence[JsonObject] = ()

    @classmethod
    def of(
        cls,
        change: ChangedWorkload,
        live: JsonObject,
        own_pods: Sequence[JsonObject],
        began: datetime,
    ) -> WorkloadPods:
        """A pod is new if it was created after the request ``began`` and runs the change."""
        new: list[JsonObject] = []
        old: list[JsonObject] = []
        for pod in (pod for pod in own_pods if not pods.is_leaving(pod)):
            is_new = is_created_since(pod, began) and change.runs_change(live, pod)
            (new if is_new else old).append(pod)
        return cls(new, old)

    @property
    def only_old_are_faulty(self) -> bool:
        is_ready = pods.is_ready
        return all(map(is_ready, self.new)) and not all(map(is_ready, self.old))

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
