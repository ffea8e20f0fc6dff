"""The workloads whose pods a plan changes, and which of their pods run the change."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from datetime import datetime

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.cluster.pods import Workload
from countersign.evidence.drift import drift
from countersign.evidence.net_change import net_steps
from countersign.operations.bases.pod_template import WORKLOADS
from countersign.operations.model.affected_pods import USED_BY_PODS
from countersign.operations.model.change import digest_of_changes
from countersign.operations.model.plan import Plan, PlanStep
from countersign.operations.model.target import FUTURE_UID
from countersign.operations.objects.differences import differences
from countersign.operations.objects.rollout_status import has_only_updated_pods
from countersign.operations.reverse.dependencies import is_created
from countersign.schema.models import format_seconds


@dataclass(frozen=True, eq=False)
class ChangedWorkload:
    """A workload, and what the applied steps of a request have done to it."""

    workload: Workload
    indexes: tuple[int, ...]
    """The steps that change its pods."""
    writes: tuple[PlanStep, ...] = ()
    """Those of them that write the workload itself, with their net changes."""
    changes_configuration: bool = False
    """Whether they change an object that its pods use, such as a ConfigMap."""
    needs_restart: bool = False
    """Whether the pods read that configuration only when they start."""

    @property
    def affects_all_pods(self) -> bool:
        """Whether pods that stay get another configuration, or the load of removed ones."""
        return self.changes_configuration or any(map(scales_down, self.writes))

    @property
    def changes_template(self) -> bool:
        return any(step.changes_template for step in self.writes)

    @property
    def is_stopped(self) -> bool:
        """Whether the steps scale it to zero."""
        return any(step.scales_to_zero for step in self.writes)

    def runs_change(self, live: JsonObject | None, pod: JsonObject) -> bool:
        """Whether a pod was created from the changed template.

        Admission can alter the values of a pod, so it is enough if the controller reports that all
        pods are updated.
        """
        if live is None or not self.changes_template or has_only_updated_pods(live):
            return True
        with_pod = {**live, "spec": {**part(live, "spec"), "template": pod}}
        fields = (other.field for step in self.writes for other in drift(step, with_pod))
        return not any(field.startswith("spec.template") for field in fields)

    def has_changed(self, pod: JsonObject, began: datetime) -> bool:
        """Whether the request, which ``began`` at that time, can have caused a fault of a pod."""
        return self.affects_all_pods or is_created_since(pod, began)


def is_created_since(pod: JsonObject, moment: datetime) -> bool:
    return str(part(pod, "metadata").get("creationTimestamp")) >= format_seconds(moment)


def pod_spec_digest(live: JsonObject) -> str:
    """A digest to detect a later release. It omits the values that a plan would hide."""
    return digest_of_changes(differences({}, part(live, "spec", "template", "spec")))[-16:]


def workloads_of(plan: Plan) -> tuple[Workload, ...]:
    """The workloads whose pods a plan changes."""
    return tuple(dict.fromkeys(workload for _, workload in _workloads(plan)))


def existing_workloads(plan: Plan) -> list[Workload]:
    """Those of them that were there before the request."""
    created = {workload_of(step) for step in plan.steps if is_created(step)}
    return [workload for workload in workloads_of(plan) if workload not in created]


def changed_workloads(plan: Plan, applied: Collection[int]) -> list[ChangedWorkload]:
    """The workloads whose pods the applied steps have changed, and that no later one deletes."""
    net, indexes = net_steps(plan, applied), dict[Workload, list[int]]()
    for index, workload in _workloads(plan):
        if index in applied:
            indexes.setdefault(workload, []).append(index)
    for index, step in net.items():
        deleted = workload_of(step) if step.is_deletion else None
        if deleted in indexes and step.changes and max(indexes[deleted]) < index:
            del indexes[deleted]
    affected = plan.blast_radius.affected if plan.blast_radius else ()
    outdated = {workload.name for workload in affected if workload.needs_restart}
    return [
        ChangedWorkload(
            workload,
            tuple(own),
            tuple(net[index] for index in own if workload_of(net[index]) == workload),
            any(_is_configuration(net[index]) for index in own),
            workload.described in outdated,
        )
        for workload, own in indexes.items()
    ]


def workload_of(step: PlanStep) -> Workload | None:
    """The target of a step, if it is a workload."""
    target = step.target
    is_workload = target.kind in WORKLOADS and target.api_version == "apps/v1"
    return Workload(target.namespace or "", target.kind, target.name) if is_workload else None


def scales_down(step: PlanStep) -> bool:
    """Whether a step lowers the replicas of a workload."""
    replicas = step.replicas if workload_of(step) is not None else None
    return replicas is not None and replicas.after < (replicas.before or 0)


def observes_consumers(plan: Plan) -> bool:
    """Whether workloads are observed because they use an object that a step changes."""
    return any(_is_configuration(plan.steps[index]) for index, _ in _workloads(plan))


def _is_configuration(step: PlanStep) -> bool:
    """Whether pods can use its target already. A plan lists none for a new object."""
    target = step.target
    is_used = target.kind in USED_BY_PODS and target.api_version == "v1"
    return is_used and target.uid not in (None, FUTURE_UID)


def _workloads(plan: Plan) -> Iterator[tuple[int, Workload]]:
    listed = plan.blast_radius.affected if plan.blast_radius else ()
    affected = [w for w in (Workload.parse(a.name) for a in listed) if w.kind in WORKLOADS]
    for index, step in enumerate(plan.steps):
        changes_spec = any(not change.field.startswith("metadata.") for change in step.changes)
        target, operation = workload_of(step), step.operation
        if target and changes_spec and operation.writes_fields and not operation.is_suspension:
            yield index, target
        elif operation.removes_pod:
            yield from ((index, w) for w in affected if step.workload in (None, w.described))
        elif plan.safeguards.rollback and changes_spec and _is_configuration(step):
            yield from ((index, w) for w in affected if w.namespace == step.target.namespace)
