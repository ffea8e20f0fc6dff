"""Separates the pods that a step has created from older ones, and reports their state.

Old pods are often broken, which is why the step was proposed. They must not make it fail.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from countersign.cluster.interface import JsonObject
from countersign.cluster.pods import Pod
from countersign.evidence.changed_workloads import ChangedWorkload
from countersign.evidence.pod_state import is_created_since
from countersign.evidence.symptoms import cannot_start

_PRESENT = (
    "the new pods cannot start",
    "{broken} of {new} new pods cannot start",
    "No old pod is ready",
    "1 old pod is still ready",
    "{ready} old pods are still ready",
)
_PAST = (
    "the new pods could not start",
    "{broken} of {new} new pods could not start",
    "No old pod was ready",
    "1 old pod was still ready",
    "{ready} old pods were still ready",
)


@dataclass(frozen=True)
class WorkloadPods:
    """The pods of a workload that are not being deleted."""

    new: Sequence[Pod] = ()
    old: Sequence[Pod] = ()

    @classmethod
    def of(
        cls,
        change: ChangedWorkload,
        live: JsonObject,
        own_pods: Sequence[Pod],
        began: datetime,
    ) -> WorkloadPods:
        """A pod is new if it was created after the request ``began`` and runs the change."""
        new: list[Pod] = []
        old: list[Pod] = []
        for pod in (pod for pod in own_pods if not pod.is_leaving):
            is_new = is_created_since(pod, began) and change.runs_change(live, pod)
            (new if is_new else old).append(pod)
        return cls(new, old)

    @property
    def only_old_are_faulty(self) -> bool:
        return all(pod.is_ready for pod in self.new) and not all(pod.is_ready for pod in self.old)

    def state(self, *, past: bool = False) -> str:
        """Sentences without the last full stop; empty unless new pods cannot start."""
        broken, ready = sum(map(cannot_start, self.new)), sum(pod.is_ready for pod in self.old)
        if not broken:
            return ""
        all_new, some_new, *old = _PAST if past else _PRESENT
        text = f"{some_new if broken < len(self.new) else all_new}. {old[min(ready, 2)]}"
        return text.format(broken=broken, new=len(self.new), ready=ready)
