"""Lists the workloads and Services that each step affects, with their ready pods.

The verification and the observation use this list.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from countersign.cluster.interface import Api, ObjectPath
from countersign.cluster.metadata import name_of
from countersign.cluster.objects import has_condition
from countersign.cluster.pods import Pod, shared_selector
from countersign.errors import RefusedError
from countersign.evidence.judging.reader import Evidence
from countersign.evidence.pods.baseline import Snapshot
from countersign.evidence.pods.blocking_pods import gets_template, waits_for_ready_pods
from countersign.lifecycle.planning.effects.affected_services import affected_services
from countersign.lifecycle.planning.rollback.rollback_plan import RollbackPlanner
from countersign.lifecycle.planning.steps.plan_builder import PlanBuilder
from countersign.operations.impact.affected_workloads import changes_workload, workload_of
from countersign.operations.impact.blast_radius import FoundPods, Impact
from countersign.operations.impact.restarts import affected_by
from countersign.operations.model.affected_pods import continued_rollout
from countersign.operations.model.operation import Draft
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_format import MAX_AFFECTED, MAX_NAMES
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.workloads import (
    LABELS_LIMIT,
    MAX_LISTED,
    WORKLOADS,
    Affected,
    How,
    WorkloadState,
)
from countersign.operations.objects.rollout_status import wanted_pods
from countersign.operations.reverse.dependencies import is_created
from countersign.schema.object_key import ObjectKey


async def with_affected(
    plan: Plan, api: Api, builder: PlanBuilder, impact: Impact, rollbacks: RollbackPlanner
) -> Plan:
    """Return the plan with what its steps affect, and with the workloads that are unhealthy.

    Raises ``ApiError`` if a retry may help.
    """
    drafts, evidence, lists = [draft for _, draft in builder.drafts], Evidence(api), []
    for index, (step, draft) in enumerate(zip(plan.steps, drafts, strict=True)):
        if (workload := workload_of(step)) is not None and draft.live is not None:
            evidence.add_read(workload, draft.live)  # Only that of its first step is kept.
        services = await affected_services(api, builder.view, drafts, index)
        blocked = await _blocked_by_quota(api, step)
        workloads = _affected_workloads(step, draft, impact.of_steps[index])
        lists.append([*workloads, *blocked, *services])
    plan = plan.model_copy(update={"steps": tuple(_with_affected_entries(plan, lists))})
    await evidence.add_baselines(plan, plan.planned_at)
    steps = [
        await _with_stuck_pods(step, draft, evidence.snapshots, rollbacks)
        for step, draft in zip(plan.steps, drafts, strict=True)
    ]
    has_gaps = any(entry.unobserved for step in steps for entry in step.affects or ())
    may_be_stuck = any(step.target.kind == "StatefulSet" for step in steps)
    if (has_gaps or may_be_stuck) and (error := evidence.transient_error):
        raise error
    unhealthy = tuple(
        WorkloadState(name=r.name, ready=r.ready, desired=r.desired, fault=r.fault)
        for r in evidence.records.values()
        if r.baseline is not None and r.baseline.is_unhealthy
    )
    return plan.model_copy(update={"steps": tuple(steps), "unhealthy": unhealthy or None})


async def _with_stuck_pods(
    step: PlanStep,
    draft: Draft,
    snapshots: Mapping[ObjectKey, Snapshot],
    rollbacks: RollbackPlanner,
) -> PlanStep:
    """Return a step with the pods that would block its rollout, and whether it deletes them."""
    entries = tuple(_with_pods(entry, step, draft, snapshots) for entry in step.affects or ())
    stuck = tuple(name for entry in entries if entry.how == "Spec" for name in entry.unready_pods)
    may_delete = stuck and await rollbacks.may_delete(step.target.namespace or "", stuck[0])
    fields = {"affects": entries, "replaces_stuck_pods": stuck if may_delete else None}
    return step.model_copy(update=fields)


def _affected_workloads(step: PlanStep, draft: Draft, found: FoundPods) -> Iterator[Affected]:
    """Yield the workloads that a step affects, and how.

    A step can change a workload's spec, delete or evict its pods, or change an object that they
    use.
    """
    if not step.changes:
        return
    if changes_workload(step):
        yield Affected(name=step.key, how="Spec")
    elif step.is_deletion and step.target.kind == "Pod":
        yield from _workloads_of_pods(found.stopping, "Deletion")
    elif found.leave_node:  # A DaemonSet does not replace its pod on another node.
        yield from (
            e for e in _workloads_of_pods(found.stopping, "Eviction") if e.name.kind != "DaemonSet"
        )
    else:
        using = _workloads_of_pods(
            affected_by(draft, found.using), "Unblocking" if is_created(step) else "Configuration"
        )
        yield from (entry for entry in using if entry.name.kind in WORKLOADS)


def _workloads_of_pods(affected: Iterable[Pod], how: How) -> Iterator[Affected]:
    """Group pods by the workload that would replace them, and yield an entry per workload."""
    by_workload: dict[ObjectKey, list[Pod]] = {}
    for pod in affected:
        if (workload := pod.replacing_workload) is not None:
            by_workload.setdefault(workload, []).append(pod)
    for workload, own in sorted(by_workload.items()):
        unready = tuple(pod.name for pod in own if how == "Deletion" and not pod.is_ready)
        yield Affected(name=workload, how=how, unready_pods=unready)


async def _blocked_by_quota(api: Api, step: PlanStep) -> list[Affected]:
    """For a step on an existing quota or LimitRange, list Deployments that cannot create pods.

    For any other step, the list is empty. The plan reports any other impact of such a step as
    unknown.
    """
    target = step.target
    if target.kind not in ("ResourceQuota", "LimitRange") or not step.changes or is_created(step):
        return []
    try:
        return [
            Affected(name=f"Deployment {'/'.join(name_of(live))}", how="Unblocking")
            async for live in api.select(ObjectPath("apps/v1", "deployments", target.namespace))
            if has_condition(live, "ReplicaFailure")
        ]
    except RefusedError:
        return []


def _with_affected_entries(plan: Plan, lists: Sequence[list[Affected]]) -> Iterator[PlanStep]:
    """Yield each step with its list of affected workloads and Services.

    A plan observes at most ``MAX_NAMES`` of them: its targets, and then the most affected. The
    others are marked as unobserved.
    """
    names = dict.fromkeys(entry.name for entries in lists for entry in entries)
    worst = (w.name for w in (plan.blast_radius.affected if plan.blast_radius else ()))
    ranked = dict.fromkeys((*(step.key for step in plan.steps), *worst, *names))
    observed = [name for name in ranked if name in names][:MAX_NAMES]
    for step, entries in zip(plan.steps, lists, strict=True):
        kept = [entry for entry in entries if entry.name in observed]
        kept += (
            Affected(name=entry.name, how=entry.how, unobserved="TooMany")
            for entry in entries
            if entry.name not in observed
        )
        yield step.model_copy(update={"affects": tuple(kept[:MAX_AFFECTED])})


def _with_pods(
    entry: Affected, step: PlanStep, draft: Draft, snapshots: Mapping[ObjectKey, Snapshot]
) -> Affected:
    """Return a workload's entry with its stuck pods, or with labels that select its pods.

    If the workload cannot be read, its selector is unknown. The labels that its pods share then
    take the selector's place.
    """
    snapshot = snapshots.get(entry.name)
    if snapshot is not None and snapshot.live is not None:
        stuck = _stuck_pods(step, draft, snapshot) if entry.how == "Spec" else entry.unready_pods
        return entry.model_copy(update={"unready_pods": stuck})
    labels = shared_selector(snapshot.all_pods) if snapshot and snapshot.all_pods else ""
    return entry.model_copy(
        update={
            "pod_labels": labels if len(labels) <= LABELS_LIMIT else "",
            "unobserved": entry.unobserved or ("Unreadable" if entry.how == "Eviction" else None),
        }
    )


def _stuck_pods(step: PlanStep, draft: Draft, snapshot: Snapshot) -> tuple[str, ...]:
    """Return the pods that would keep a StatefulSet from rolling out a step."""
    kind, after = step.target.kind, draft.after or draft.live or {}
    if kind != "StatefulSet" or not waits_for_ready_pods(after) or not wanted_pods(kind, after):
        return ()
    if not (step.changes_template or continued_rollout(kind, draft.changes, draft.live or {}).pods):
        return ()
    failing = (pod for pod in snapshot.pods if pod.name in snapshot.faults or not pod.is_ready)
    stuck = (pod.name for pod in failing if gets_template(pod, after))
    return tuple(sorted(stuck))[:MAX_LISTED]
