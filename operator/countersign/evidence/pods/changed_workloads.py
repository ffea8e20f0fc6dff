"""The workloads that the applied steps of a plan have changed, and which pods run the change."""

import json
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import lru_cache

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part
from countersign.cluster.pods import Pod
from countersign.evidence.changes.drift import drift
from countersign.evidence.changes.net_change import net_steps
from countersign.evidence.pods.baseline import Snapshot
from countersign.evidence.pods.pod_state import is_created_since
from countersign.operations.bases.dry_run_changes import without_record
from countersign.operations.impact.affected_workloads import (
    affected_by,
    all_affected,
    judged_workloads,
    workload_of,
)
from countersign.operations.model.affected_pods import USED_BY_PODS
from countersign.operations.model.change import digest_of_changes, touches
from countersign.operations.model.field_path import FieldPath, Keys
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_format import MAX_NAMES
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.workloads import Affected, How
from countersign.operations.objects.fields import value_at
from countersign.operations.objects.hiding import differences
from countersign.operations.objects.rollout_status import (
    has_only_updated_pods,
    updated_and_total_pods,
)
from countersign.schema.object_key import ObjectKey

_PLACEMENT = [f"spec.template.spec.{name}" for name in ("nodeSelector", "affinity", "tolerations")]
_RELOADER = "STAKATER_"
"""The prefix of the variables with which Reloader restarts pods. Other tools use annotations."""


@dataclass(frozen=True, eq=False)
class ChangedWorkload:
    """A workload, and what the applied steps of a request have done to it."""

    workload: ObjectKey
    indexes: tuple[int, ...]
    """The steps that change its pods."""
    planned_at: datetime
    writes: tuple[PlanStep, ...] = ()
    """Those of them that write the workload itself, with their net changes."""
    needs_restart: bool = False
    """Whether the pods read a changed configuration only when they start."""
    entries: tuple[Affected, ...] = ()
    """How each of the steps affects it."""
    configuration: tuple[int, ...] = ()
    """The steps that change an object that its pods use, such as a ConfigMap."""
    templates: Mapping[int, PlanStep] = field(default_factory=dict)
    """The steps that change its pod template, as they were planned."""
    changes_only_probes: bool = False
    """Whether the whole request changes nothing but probes."""

    def is_only(self, *ways: How) -> bool:
        """Whether the steps affect the workload in no other way than these."""
        return bool(self.entries) and all(entry.how in ways for entry in self.entries)

    @property
    def is_observed(self) -> bool:
        """Whether the plan states that the operator observes this workload's pods."""
        return not any(entry.unobserved for entry in self.entries)

    @property
    def selects_nodes(self) -> bool:
        """Whether the steps change the nodes on which a DaemonSet runs."""
        return any(map(selects_nodes, self.writes))

    @property
    def resizes(self) -> bool:
        """Whether the steps change how many pods the workload should have."""
        return self.selects_nodes or any(step.replicas for step in self.writes)

    @property
    def changes_template(self) -> bool:
        """Whether the steps change the workload's pod template."""
        return any(step.changes_template for step in self.writes)

    @property
    def allowed_by_old_probes(self) -> timedelta:
        """How long pods may take to start, as far as the steps have not extended that time."""
        times = (timedelta(seconds=step.allowed_seconds or 0) for step in self.writes)
        return min(times, default=timedelta.max)

    @property
    def is_stopped(self) -> bool:
        """Whether the steps scale the workload to zero."""
        return any(step.scales_to_zero for step in self.writes)

    def templates_of(self, snapshot: Snapshot) -> dict[str, list[int]]:
        """Return for each pod's name the steps whose changes to the pod template that pod has."""
        if not self.changes_template:
            return {pod.name: list(self.templates) for pod in snapshot.pods}
        updated = _updated_pods(self.writes, snapshot, self.planned_at)
        earlier = list(self.templates.items())[:-1]
        return {
            pod.name: list(self.templates)
            if pod.name in updated
            else [index for index, step in earlier if not _other_values([step], snapshot, pod)]
            for pod in snapshot.pods
        }

    def steps_in_use(self, snapshot: Snapshot, pods: Sequence[Pod]) -> tuple[int, ...]:
        """Return the indexes of the workload's steps that these pods owe their state to.

        The pods of an earlier step keep running when the rollout of a later one gets stuck. The
        last changes to the template are therefore left out if none of the pods has them, and so are
        the changes to ConfigMaps that only those rollouts were meant to apply.
        """
        templates = self.templates_of(snapshot)
        last = max((*templates[pod.name] for pod in pods), default=-1)
        unused = {index: step for index, step in self.templates.items() if index > last}
        settings = {at for s in unused.values() for at in s.restart_after or () if at > last >= 0}
        return tuple(index for index in self.indexes if index not in {*unused, *settings})


def _updated_pods(steps: Sequence[PlanStep], snapshot: Snapshot, since: datetime) -> set[str]:
    """Return the names of the pods that have what some steps have written into their template.

    Admission can rewrite the values of pods, as for an image mirror. If none has the planned values
    although the controller reports updated pods, those are the pods of the newest revision. So are
    those of another revision ``since`` the plan that has the same values, as after a restart.
    """
    live = snapshot.live
    if live is None or has_only_updated_pods(live):
        return {pod.name for pod in snapshot.pods}
    values = {pod.name: _other_values(steps, snapshot, pod) for pod in snapshot.pods}
    updated, _ = updated_and_total_pods(live) or (0, 0)
    if not (updated and all(values.values())) or _template_drift(steps, live):
        return {name for name, others in values.items() if not others}
    older = {pod.revision for pod in snapshot.all_pods if not is_created_since(pod, since)}
    new = [pod for pod in snapshot.pods if pod.revision and pod.revision not in older]
    newest = max(new, key=lambda pod: pod.created or since, default=None)
    return {pod.name for pod in new if newest and values[pod.name] == values[newest.name]}


def _other_values(steps: Iterable[PlanStep], snapshot: Snapshot, pod: Pod) -> dict[Keys, object]:
    """Return the fields of the template in which a pod lacks a planned value, with its own."""
    live = snapshot.live or {}
    with_pod = {**live, "spec": {**part(live, "spec"), "template": pod.as_template()}}
    return {path: value_at(with_pod, path) for path in _template_drift(steps, with_pod)}


def _template_drift(steps: Iterable[PlanStep], live: JsonObject) -> list[FieldPath]:
    paths = (other.path for step in steps for other in drift(step, live))
    return [path for path in paths if path.is_within("spec.template")]


def pod_spec_digest(live: JsonObject) -> str:
    """Return a digest of a workload's pod spec, to detect a later release.

    It omits a reloader's variables, which only restart pods, and passwords.
    """
    spec = dict(part(live, "spec", "template", "spec"))
    for name in {"containers", "initContainers"} & spec.keys():
        spec[name] = [_without_reloader(container) for container in listed(spec, name)]
    return _digest(spec)


def is_released(live: JsonObject | None, pod_spec: str | None) -> bool:
    """Whether another writer has changed a workload's pod spec since the digest was taken."""
    if live is None or pod_spec in (None, pod_spec_digest(live)):
        return False
    return pod_spec != _digest(part(live, "spec", "template", "spec"))  # As 0.5.0 stored it.


def _without_reloader(container: JsonObject) -> JsonObject:
    """Return a container without the variables that Reloader sets to restart it."""
    env = [v for v in listed(container, "env") if not str(v.get("name")).startswith(_RELOADER)]
    others = {key: value for key, value in container.items() if key != "env"}
    return others | {"env": env} if env else others


def _digest(spec: JsonObject) -> str:
    """Return a short digest of a pod spec, without its passwords."""
    return _digest_of_json(json.dumps(spec))


@lru_cache(maxsize=128)
def _digest_of_json(spec: str) -> str:
    """Cache the digest: each poll needs it, and searching a spec for passwords is slow."""
    fields = json.loads(spec)
    return digest_of_changes(differences({}, fields, written=fields))[-16:]


def changed_workloads(plan: Plan, applied: Collection[int]) -> list[ChangedWorkload]:
    """Return the workloads whose pods the applied steps have changed, except deleted ones."""
    net, entries = net_steps(plan, applied), dict[ObjectKey, dict[int, Affected]]()
    for index, entry in judged_workloads(plan):
        if index in applied:
            entries.setdefault(entry.name, {})[index] = entry
    for step in net.values():
        if step.is_deletion and step.changes:
            entries.pop(step.key, None)
    affected = plan.blast_radius.affected if plan.blast_radius else ()
    outdated = {workload.name for workload in affected if workload.needs_restart}
    changes = (*without_record(step.in_full) for step in plan.steps)
    changes_only_probes = all(change.path.local.is_within("*Probe") for change in changes)

    def changed(name: ObjectKey, by_step: dict[int, Affected]) -> ChangedWorkload:
        writing = [index for index, entry in by_step.items() if entry.how == "Spec"]
        return ChangedWorkload(
            workload=name,
            indexes=tuple(by_step),
            planned_at=plan.planned_at,
            writes=tuple(net[index] for index in writing),
            needs_restart=name in outdated,
            entries=tuple(by_step.values()),
            configuration=tuple(i for i in by_step if net[i].target.kind in USED_BY_PODS),
            templates={i: plan.steps[i] for i in writing if plan.steps[i].changes_template},
            changes_only_probes=changes_only_probes,
        )

    return [changed(name, by_step) for name, by_step in entries.items()]


def with_arrivals(plan: Plan, names: Iterable[ObjectKey]) -> Plan:
    """Return a plan whose drains also affect the workloads that may have arrived on the node.

    Those are the ``names`` that the plan does not know, and the workloads whose pods earlier steps
    have moved or replaced.
    """
    known = {entry.name for _, entry in all_affected(plan)}
    new = [name for name in names if name not in known][: max(0, MAX_NAMES - len(known))]
    arrived = {name: Affected(name=name, how="Eviction") for name in new}
    steps = list(plan.steps)
    for index, step in enumerate(plan.steps):
        own = {entry.name: entry for entry in step.affects or ()}
        if is_followed_drain(step):
            steps[index] = step.model_copy(update={"affects": tuple((arrived | own).values())})
        for name, entry in own.items():
            if (entry.removes_pods or entry.how == "Spec") and entry.name.kind != "DaemonSet":
                arrived[name] = entry.model_copy(update={"how": "Eviction", "unready_pods": ()})
    return plan.model_copy(update={"steps": tuple(steps)})


def has_outgrown(plan: Plan, names: Iterable[ObjectKey]) -> bool:
    """Whether the drained nodes now have more workloads than can be observed, without a warning."""
    entries = [entry for _, entry in all_affected(plan)]
    is_warned = any(entry.unobserved == "TooMany" for entry in entries)
    known = {entry.name for entry in entries}
    return not is_warned and len(known.union(names)) > max(MAX_NAMES, len(known))


def is_followed_drain(step: PlanStep) -> bool:
    """Whether a step drains a node, and its plan is new enough to list the evicted workloads."""
    return step.operation.empties_node and bool(step.changes) and not step.affects_is_inferred


def due_after(plan: Plan, index: int, entry: Affected) -> int:
    """Return the index of the step after which a workload or Service has to be ready again.

    ``entry`` is what the step ``index`` affects. It is normally due after that same step, unless
    later steps provide what the Service or the new pods need.
    """
    if entry.endpoints is not None:
        return max(index, entry.endpoints.depends_on or 0)
    due = index
    for at in range(index + 1, len(plan.steps)) if entry.removes_pods else ():
        others = affected_by(plan, at)
        is_next_removal = any(other.removes_pods and other.name == entry.name for other in others)
        if is_next_removal or plan.steps[at].is_test:
            break
        if _may_run_first(plan.steps[at], others, entry):
            due = at
        elif plan.steps[at].changes and not entry.unready_pods:
            break
    return due


def _may_run_first(step: PlanStep, affects: Sequence[Affected], removal: Affected) -> bool:
    """Whether the replacements of removed pods may need a later step, such as an uncordon."""
    if not (step.changes and step.operation.repeatable):
        return False
    if any(entry.removes_pods for entry in affects):
        return False
    if step.target.kind == "Node":
        return not (step.operation.is_suspension or step.is_deletion)
    return removal.name in (step.key, *(entry.name for entry in affects))


def selects_nodes(step: PlanStep) -> bool:
    """Whether a step changes the nodes on which a DaemonSet runs."""
    return step.target.kind == "DaemonSet" and touches(step.in_full, *_PLACEMENT)


def scales_down(step: PlanStep) -> bool:
    """Whether a step lowers the replicas of a workload."""
    replicas = step.replicas if workload_of(step) is not None else None
    return replicas is not None and replicas.after < (replicas.before or 0)
