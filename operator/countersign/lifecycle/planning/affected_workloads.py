"""Lists the workloads and Services that each step affects, with their ready pods.

The verification and the observation use this list.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import Workload, name_of
from countersign.cluster.objects import has_condition, part, selects
from countersign.cluster.pods import Pod, selected_pods, shared_selector
from countersign.errors import ApiError, is_transient
from countersign.evidence.baseline import Snapshot
from countersign.evidence.blocking_pods import gets_template, waits_for_ready_pods
from countersign.evidence.changed_workloads import changes_workload, workload_of
from countersign.evidence.reader import Evidence
from countersign.evidence.services import (
    has_selector,
    reaches,
    serving_pods,
    target_ports,
    undeclared_ports,
)
from countersign.lifecycle.planning.plan_builder import PlanBuilder
from countersign.lifecycle.planning.rollback_plan import RollbackPlanner
from countersign.operations.bases.pod_template import WORKLOADS
from countersign.operations.impact.blast_radius import FoundPods, Impact
from countersign.operations.model.affected_pods import continued_rollout
from countersign.operations.model.change import keys_of, touches
from countersign.operations.model.operation import Draft
from countersign.operations.model.plan import MAX_AFFECTED, MAX_NAMES, Plan, PlanStep
from countersign.operations.model.workloads import (
    LABELS_LIMIT,
    MAX_LISTED,
    Affected,
    Endpoints,
    How,
    WorkloadState,
)
from countersign.operations.objects.rollout_status import wanted_pods
from countersign.operations.reverse.dependencies import is_created

_ROUTING = ("spec.selector", "spec.ports", "spec.publishNotReadyAddresses", "spec.externalName")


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
        lists.append([*_workloads(step, impact.of_steps[index]), *blocked, *services])
    plan = plan.model_copy(update={"steps": tuple(_within_limit(plan, lists))})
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
    step: PlanStep, draft: Draft, snapshots: Mapping[Workload, Snapshot], rollbacks: RollbackPlanner
) -> PlanStep:
    """Return a step with the pods that block its rollout, and whether it may replace them."""
    entries = tuple(_with_pods(entry, step, draft, snapshots) for entry in step.affects or ())
    stuck = tuple(name for entry in entries if entry.how == "Spec" for name in entry.unready_pods)
    may_delete = stuck and await rollbacks.may_delete(step.target.namespace or "", stuck[0])
    fields = {"affects": entries, "replaces_stuck_pods": stuck if may_delete else None}
    return step.model_copy(update=fields)


def _workloads(step: PlanStep, found: FoundPods) -> Iterator[Affected]:
    if not step.changes:
        return
    if changes_workload(step):
        yield Affected(name=step.described, how="Spec")
    elif step.is_deletion and step.target.kind == "Pod":
        yield from _of_pods(found.stopping, "Deletion")
    elif found.leave_node:  # A DaemonSet does not replace its pod on another node.
        yield from (
            e for e in _of_pods(found.stopping, "Eviction") if e.workload.kind != "DaemonSet"
        )
    else:
        using = _of_pods(found.using, "Unblocking" if is_created(step) else "Configuration")
        yield from (entry for entry in using if entry.workload.kind in WORKLOADS)


def _of_pods(affected: Iterable[Pod], how: How) -> Iterator[Affected]:
    by_workload: dict[Workload, list[Pod]] = {}
    for pod in affected:
        if (workload := pod.replacing_workload) is not None:
            by_workload.setdefault(workload, []).append(pod)
    for workload, own in sorted(by_workload.items()):
        unready = tuple(pod.name for pod in own if how == "Deletion" and not pod.is_ready)
        yield Affected(name=workload.described, how=how, unready_pods=unready)


async def _blocked_by_quota(api: Api, step: PlanStep) -> list[Affected]:
    """Return the Deployments that cannot create pods. The plan calls any other impact unknown."""
    target = step.target
    if target.kind not in ("ResourceQuota", "LimitRange") or not step.changes or is_created(step):
        return []
    try:
        return [
            Affected(name=f"Deployment {'/'.join(name_of(live))}", how="Unblocking")
            async for live in api.select(ObjectPath("apps/v1", "deployments", target.namespace))
            if has_condition(live, "ReplicaFailure")
        ]
    except ApiError as error:
        if is_transient(error):
            raise
        return []


def _within_limit(plan: Plan, lists: Sequence[list[Affected]]) -> Iterator[PlanStep]:
    """Yield the steps with their lists. Only the most affected workloads are observed."""
    names = dict.fromkeys(entry.name for entries in lists for entry in entries)
    worst = (w.name for w in (plan.blast_radius.affected if plan.blast_radius else ()))
    ranked = dict.fromkeys((*(step.described for step in plan.steps), *worst, *names))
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
    entry: Affected, step: PlanStep, draft: Draft, snapshots: Mapping[Workload, Snapshot]
) -> Affected:
    """Return an entry with the pods that block its rollout, or with a way to find its pods.

    If the workload cannot be read, its selector is unknown. The labels that its pods share then
    take its place.
    """
    snapshot = snapshots.get(entry.workload)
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


async def affected_services(
    api: Api, view: Api, drafts: Sequence[Draft], index: int
) -> list[Affected]:
    """Return the Services whose pods a step changes. Raises ``ApiError`` if a retry may help.

    ``view`` is the cluster after all steps.
    """
    draft, name = drafts[index], drafts[index].target.described
    is_service = (draft.target.api_version, draft.target.kind) == ("v1", "Service")
    if draft.after is None or (is_service and not _changes_routing(draft)):
        return []
    try:
        if is_service:
            return [
                Affected(name=name, how="Traffic", endpoints=await _endpoints(api, drafts, index))
            ]
        return await _abandoned_services(api, view, draft)
    except ApiError as error:
        if is_transient(error):
            raise
        return [Affected(name=name, how="Traffic", unobserved="Unreadable")] if is_service else []


def _changes_routing(draft: Draft) -> bool:
    return touches(draft.changes, *_ROUTING) and any(map(has_selector, (draft.live, draft.after)))


async def _endpoints(api: Api, drafts: Sequence[Draft], index: int) -> Endpoints:
    """Count the ready pods of a Service before and after the step with this index."""
    live, after = drafts[index].live or {}, drafts[index].after or {}
    old_pods = new_pods = [pod for pod in await selected_pods(api, live) if pod.is_active]
    if part(live, "spec", "selector") != part(after, "spec", "selector"):
        new_pods = [pod for pod in await selected_pods(api, after) if pod.is_active]
    staying = [pod for pod in new_pods if selects(live, pod.labels)]
    required = sorted({*_required_ports(live, after, staying)})
    before = len(serving_pods(live, old_pods, required)) if has_selector(live) else None
    if not has_selector(after):
        return Endpoints(before=before)
    count = len(serving_pods(after, new_pods, required))
    old, new = target_ports(live), target_ports(after)
    others = [at for at in _steps_on_pods(drafts, index, required) if at < index or not count]
    earlier = [at for at in others if at < index]
    depends_on = max(earlier, default=min(others, default=None))
    added = {*new.values()} - {*old.values()} if live and new_pods and not others else set()
    return Endpoints(
        before=before,
        after=None if earlier else count,
        depends_on=depends_on,
        required_ports=tuple(required[:MAX_LISTED]),
        undeclared_ports=tuple(undeclared_ports(added, new_pods)[:MAX_LISTED]),
        removed_ports=tuple(port for port in old if port not in new)[:MAX_LISTED],
    )


def _required_ports(live: JsonObject, after: JsonObject, staying: Sequence[Pod]) -> Iterator[str]:
    """Yield the old and new targets of changed ports that a pod has to declare in order to count.

    Kubernetes requires that of a name. A number is held to it only if a probe shows that the pods
    listen on the other one of the two.
    """
    old, new = target_ports(live), target_ports(after)
    probed = set[str]().union(*(pod.spec.probed_ports for pod in staying if pod.is_ready))
    for targets in (
        {old[port], new[port]} for port in old if new.get(port, old[port]) != old[port]
    ):
        yield from (target for target in targets if not target.isdecimal() or targets & probed)


def _steps_on_pods(drafts: Sequence[Draft], index: int, required: Collection[str]) -> Iterator[int]:
    """Yield the other steps that change pods of a Service, and later ones that change it again."""
    own = drafts[index]
    for at, draft in enumerate(drafts):
        if at == index or draft.target.namespace != own.target.namespace:
            continue
        versions = (draft.live, draft.after) if at < index else (draft.after,)
        is_pod = draft.target.kind == "Pod"
        templates = (
            version or {} if is_pod else part(version, "spec", "template") for version in versions
        )
        if draft.target.key == own.target.key:
            is_related = at > index and _changes_routing(draft)
        else:
            is_related = any(reaches(own.after or {}, Pod.of(t), required) for t in templates)
        if is_related and (
            is_pod or any(keys_of(c.field)[:1] != ("metadata",) for c in draft.changes)
        ):
            yield at


async def _abandoned_services(api: Api, view: Api, draft: Draft) -> list[Affected]:
    """Return the Services that lose all their pods because of new labels or port names."""
    old, new = (Pod.of(part(v, "spec", "template")) for v in (draft.live, draft.after))
    lost = (keys_of(change.field) for change in draft.changes if change.before is not None)
    if not any("template" in keys and {"labels", "ports"} & {*keys} for keys in lost):
        return []
    abandoned = []
    async for service in view.select(ObjectPath("v1", "services", draft.target.namespace)):
        if reaches(service, old) and not reaches(service, new):
            serving = serving_pods(service, await selected_pods(api, service))
            if {pod.workload_name for pod in serving} == {draft.target.described}:
                name = f"Service {'/'.join(name_of(service))}"
                endpoints = Endpoints(before=len(serving), after=0)
                abandoned.append(Affected(name=name, how="Traffic", endpoints=endpoints))
    return abandoned
