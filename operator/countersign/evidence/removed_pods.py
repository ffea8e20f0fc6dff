"""Looks at the pods that a step has removed, whose state its target does not show."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.objects import part
from countersign.cluster.pods import Workload, shared_labels
from countersign.errors import ApiError, is_transient
from countersign.evidence.changed_workloads import scales_down, workload_of
from countersign.evidence.completion import removal_of, replacement_of
from countersign.evidence.position import Position
from countersign.evidence.reading import pods_of
from countersign.operations.bases.stamp import path_of
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan import PlanStep


@dataclass(frozen=True)
class RemovedPods:
    """Pods of a scale-down have to be gone, and a deleted pod replaced before the next one goes."""

    api: Api
    step: PlanStep
    position: Position
    began: datetime

    async def look(self, live: JsonObject | None) -> Progress | None:
        """The progress while the step is not complete; otherwise None. ``live`` is its target."""
        try:
            return await self._scale_down(live) or await self._deletion()
        except ApiError as error:
            message = "its pods could not be listed"
            return Progress("underway" if is_transient(error) else "unverified", message)

    async def _scale_down(self, live: JsonObject | None) -> Progress | None:
        workload = workload_of(self.step)
        # A StatefulSet counts its terminating pods as replicas, so those were waited for.
        if workload is None or workload.kind == "StatefulSet" or not scales_down(self.step):
            return None
        if live is None or part(live, "status").get("terminatingReplicas") == 0:
            return None
        is_needed = any(s.changes and not scales_down(s) for s in self.position.following)
        return removal_of(await pods_of(self.api, workload, live), is_needed=is_needed)

    async def _deletion(self) -> Progress | None:
        name, position = self.step.workload, self.position
        following = [step for step in position.following if step.workload == name]
        if name is None or not following:
            return None
        deleted = [step for step in position.started if step.workload == name]
        try:
            next_pod = await self.api.get(await path_of(self.api, following[0].target))
        except ApiError as error:
            if error.not_found:
                return None
            raise
        # A replacement can have other labels, and a list of the namespace can be incomplete.
        similar = {"spec": {"selector": {"matchLabels": shared_labels([next_pod])}}}
        workload = Workload.parse(name)
        own_pods = [next_pod, *await pods_of(self.api, workload, similar)]
        own_pods += await pods_of(self.api, workload, None)
        return replacement_of(deleted, following, own_pods, self.began)
