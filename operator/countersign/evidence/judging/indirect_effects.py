"""Verifies what the target of a step does not show: removed pods, their replacements, Services."""

from dataclasses import dataclass, field, replace

from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.objects import part
from countersign.cluster.pods import Pod
from countersign.errors import ApiError, is_transient
from countersign.evidence.changes.step_position import StepPosition
from countersign.evidence.judging.reader import Evidence, leaving_pods, pods_of
from countersign.evidence.pods.baseline import Snapshot
from countersign.evidence.pods.changed_workloads import due_after, scales_down
from countersign.evidence.pods.comparison import Period
from countersign.evidence.pods.completion import (
    maturity_of,
    relocation_of,
    removal_of,
    replacement_of,
)
from countersign.evidence.pods.pod_state import STEADY
from countersign.evidence.pods.services import ServiceSnapshot, service_progress
from countersign.evidence.pods.waits import matching
from countersign.operations.impact.affected_workloads import affected_by, all_affected, workload_of
from countersign.operations.model.change import touches
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.workloads import Affected
from countersign.operations.reverse.dependencies import is_created
from countersign.schema.object_key import ObjectKey

_DONE = Progress("done", "")
_WORST_FIRST = ("degraded", "underway", "unverified", "done")


@dataclass(frozen=True)
class IndirectEffects:
    """The last part of the verification of a step, once its target is as planned."""

    api: Api
    plan: Plan
    step: PlanStep
    position: StepPosition
    snapshots: dict[ObjectKey, Snapshot]
    """Receives the latest state of each workload that is read."""
    _results: dict[ObjectKey, Progress] = field(default_factory=dict)
    """By workload. Only those that are underway are read again."""

    async def look(self, own: Progress, live: JsonObject | None, period: Period) -> Progress:
        """Poll the pods and Services that the step affects, and return the step's overall progress.

        ``own`` is the progress of the step's own target, and ``live`` is that target.
        """
        try:
            if waiting := await self._scale_down(live, period) or await self._taint():
                return waiting
            due = await self._due()
        except ApiError as error:
            return _unread(error)
        evidence = Evidence.after(self.position.records, self.api)
        for name, entry in due.items():
            if name not in self._results or self._results[name].state == "underway":
                try:
                    self._results[name] = await self._judge(evidence, entry, period)
                except ApiError as error:
                    self._results[name] = _unread(error)
        self.snapshots.update(evidence.snapshots)
        results = (self._results[name] for name in due)
        worst = min(
            results, key=lambda p: (_WORST_FIRST.index(p.state), p.inconclusive), default=own
        )
        if not due or worst.state != "done":
            return worst
        if self.step.key in due and _changes_only_routing(self.step):
            return self._results[self.step.key]
        if any(entry.how == "Eviction" for entry in due.values()):
            parts = (own.message, "the replacements are ready")
            return replace(own, message="; ".join(filter(None, parts)))
        return own

    async def _scale_down(self, live: JsonObject | None, period: Period) -> Progress | None:
        """Return the progress while the surplus pods of a scale-down terminate; otherwise None."""
        workload = workload_of(self.step)
        # A StatefulSet counts its terminating pods as replicas, so those were waited for.
        if workload is None or workload.kind == "StatefulSet" or not scales_down(self.step):
            return None
        if live is None or part(live, "status").get("terminatingReplicas") == 0:
            return None
        is_needed = any(s.changes and not scales_down(s) for s in self.position.following)
        own_pods, is_stop = await pods_of(self.api, workload, live), self.step.scales_to_zero
        return removal_of(own_pods, period.began, is_needed=is_needed, is_stop=is_stop)

    async def _taint(self) -> Progress | None:
        """Return the progress while a taint still evicts pods, which tolerations can delay."""
        index, operation = self.position.index, self.step.operation
        if index is None or operation.empties_node or operation.is_deletion:
            return None
        evicted = {e.name for e in affected_by(self.plan, index) if e.how == "Eviction"}
        left = await leaving_pods(self.api, self.step) if evicted else []
        if evicted.isdisjoint(pod.workload for pod in left):
            return None
        return Progress("underway", "its pods are being evicted", inconclusive=True)

    async def _due(self) -> dict[ObjectKey, Affected]:
        """Return the workloads and Services that have to be ready after this step, by name."""
        plan, index = self.plan, self.position.index
        if index is None:
            return {}
        entries = [
            entry
            for at, entry in all_affected(plan)
            if entry.how in ("Eviction", "Traffic") and not is_created(plan.steps[at])
            if at <= index == due_after(plan, at, entry)
        ]
        deletions = self._deletions(index)
        if deletions and await self._needs_replacements():
            entries = [*deletions, *entries]
        return {entry.name: entry for entry in entries}

    def _deletions(self, index: int) -> list[Affected]:
        """Return the workloads whose deleted pods have to be replaced after the step ``index``.

        In a series of deletions, that includes those of the earlier ones.
        """
        plan, first = self.plan, index
        while first > 0 and _deletes_pod(plan.steps[first]):
            first -= 1
        later = {step.workload for step in self.position.following}
        return [
            entry
            for at, entry in all_affected(plan)
            if entry.how == "Deletion" and at <= index
            if first <= due_after(plan, at, entry) <= index
            # An older plan does not show which of its later steps a replacement needs.
            if not self.step.affects_is_inferred or (at == index and entry.name in later)
        ]

    async def _needs_replacements(self) -> bool:
        """Whether to wait for replacements: not if the next step deletes an unready pod."""
        following = next((step for step in self.position.following if step.changes), None)
        if following is None or not _deletes_pod(following):
            return True
        pod = Pod.of(await anext(matching(self.api, following.operation.one), {}))
        return pod.is_ready and pod.uid == following.target.uid

    async def _judge(self, evidence: Evidence, entry: Affected, period: Period) -> Progress:
        """Read an affected workload or Service, and return whether it has ready pods again."""
        unobserved = Progress("unverified", f"{entry.name} is not observed")
        if entry.unobserved == "TooMany":
            return unobserved
        started = len(self.plan.steps) - len(self.position.following)
        own = {i: e for i, e in all_affected(self.plan) if e.name == entry.name and i < started}
        snapshot = await evidence.snapshot(entry.name, list(own.values()), period.now, period.began)
        baseline = evidence.baseline(entry.name)
        if snapshot is None:
            return _DONE if entry.removes_pods else unobserved
        if isinstance(snapshot, ServiceSnapshot):
            return service_progress(snapshot, baseline, period)
        if entry.how == "Deletion":
            deleted = [self.plan.steps[i] for i, other in own.items() if other.how == "Deletion"]
            progress = replacement_of(deleted, self.position.following, snapshot, period.began)
        else:
            progress = relocation_of(snapshot, baseline)
        if progress.state == "done":
            progress = maturity_of(snapshot, period.began)
            is_unread = snapshot.live is None and entry.how == "Eviction"
            return unobserved if is_unread and progress.state == "done" else progress
        # If no replacement appears, a workload that cannot be read may have been deleted or scaled.
        is_unknown = snapshot.ready == snapshot.desired and period.now - period.since >= STEADY
        is_over = is_unknown and not self.position.following
        return unobserved if is_over and snapshot.live is None else progress


def _deletes_pod(step: PlanStep) -> bool:
    """Whether a step deletes a pod."""
    return step.is_deletion and step.target.kind == "Pod"


def _changes_only_routing(step: PlanStep) -> bool:
    """Whether a step changes only a Service's selector, ports or metadata, as pods can show."""
    fields = ("metadata", "spec.selector", "spec.ports")
    return step.target.kind == "Service" and all(touches([c], *fields) for c in step.in_full)


def _unread(error: ApiError) -> Progress:
    """Return the progress after a failed read: wait on if it is transient, or else unverified."""
    return Progress(
        "underway" if is_transient(error) else "unverified", "its pods could not be listed"
    )
