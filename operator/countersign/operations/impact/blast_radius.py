"""The impact of an action: the affected pods, their Services and disruption budgets.

It is measured as the executor service account and with few requests: Services and budgets are
listed once for each namespace with affected pods, and pods only if the object itself does not tell
their number and labels (see docs/reference/risk.md). ``unknown`` lists what was not measured.
"""

import asyncio
from collections import Counter
from collections.abc import Awaitable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

import structlog

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import name_of
from countersign.cluster.objects import matches, number, part, selects, strings
from countersign.cluster.pods import NOT_ENDED, Pod, list_pods, shared_selector
from countersign.errors import ApiError, ForbiddenError, RefusedError
from countersign.operations.impact.argo_rollout_pods import using_template
from countersign.operations.impact.disruption_budgets import is_violated
from countersign.operations.impact.restarts import outdated_workloads
from countersign.operations.impact.unmeasured import is_only_a_template, unmeasured
from countersign.operations.model.affected_pods import (
    AffectedPods,
    Disruption,
    PodSearch,
    that_refer_to,
)
from countersign.operations.model.measured_radius import AffectedWorkload, MeasuredRadius
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.plan_format import MAX_NAMES, VALUE_LIMIT
from countersign.schema.object_key import ObjectKey
from countersign.text.untrusted import clip

log = structlog.get_logger()

_ERROR_LIMIT = 160


@dataclass
class _Lists:
    """Lists objects as a service account, and collects what it is not permitted to list."""

    api: Api
    unknown: list[str] = field(default_factory=list)
    has_all_pods: bool = True

    async def pods(self, search: PodSearch) -> list[Pod]:
        namespace, labels, fields = search.query
        listing = list_pods(self.api, namespace, labels=labels, fields=fields, keep=search.matches)
        return await self._or_unknown("Pods", namespace, listing)

    async def objects(self, what: str, api_version: str, namespace: str) -> list[JsonObject]:
        """Return the name, spec and status of each object. ``what`` is the plural of their kind."""

        async def listing() -> list[JsonObject]:
            path = ObjectPath(api_version, what.lower(), namespace)
            return [
                live | {"metadata": {"namespace": namespace, "name": name_of(live)[1]}}
                async for live in self.api.select(path)
            ]

        return await self._or_unknown(what, namespace, listing())

    async def _or_unknown[T](
        self, what: str, namespace: str | None, listing: Awaitable[list[T]]
    ) -> list[T]:
        """Return a list, or an empty one if the API server rejects the request for it.

        A transient error is raised. A plan without the list could have too low a risk, and would
        not observe the workloads in it.
        """
        try:
            return await listing
        except RefusedError as error:
            self.has_all_pods &= what != "Pods"
            where = f"{what} in {namespace}" if namespace else what
            log.info("blast radius: objects could not be listed", what=where, error=str(error))
            self.unknown.append(f"{where}: {_why(error, what.lower(), namespace)}")
            return []


@dataclass(frozen=True)
class FoundPods:
    """Pods that stop, and pods that only use a changed or deleted object."""

    stopping: list[Pod] = field(default_factory=list)
    using: list[Pod] = field(default_factory=list)
    whole_namespace: bool = False
    leave_node: bool = False


@dataclass(frozen=True)
class _Namespace:
    """The objects of a namespace that tell how it is affected.

    ``replicas`` are all pods of the workloads whose pods stop.
    """

    name: str
    services: list[JsonObject]
    budgets: list[JsonObject]
    replicas: list[Pod]


class Impact(NamedTuple):
    """The impact of a plan, and the pods that use an object that it changes or deletes.

    ``of_steps`` has the pods that were found for each step. ``has_all_pods`` is false if the
    account may not list some of them.
    """

    radius: MeasuredRadius
    using: list[Pod]
    of_steps: list[FoundPods]
    has_all_pods: bool


async def measure(
    api: Api,
    drafts: Sequence[tuple[Operation, Draft]],
    combined: Iterable[tuple[Operation, Draft]] = (),
    in_turn: Collection[int] = (),
) -> Impact:
    """Measure the impact of several operations together.

    ``combined`` are the later steps on an object, each as one change from its present state.
    ``in_turn`` has the indexes of the deletions of pods whose replacements are awaited. Raises
    ``ApiError`` if a retry may help.
    """
    affected = affected_pods_of(drafts)
    lists = _Lists(api, [of_step.unknown for of_step in affected if of_step.unknown])
    of_rollouts = await _rollouts_or_unknown(lists, drafts)
    found = await _find_pods(lists, affected)
    lists.unknown += _bound_volumes(found)
    wholes = [
        step.disruption for step in (*affected, *affected_pods_of(combined)) if step.disruption
    ]
    disruptions = _per_workload([*wholes, *of_rollouts], _single_pods(found))
    namespaces = await _read_namespaces(lists, disruptions, _ready_pods(found))
    at_once = found
    # The operator awaits only pods that it can list, and only so many workloads.
    observed = len({loss.workload for loss in disruptions}) + len(drafts) - len(in_turn)
    if in_turn and lists.has_all_pods and observed <= MAX_NAMES:
        at_once = _stopping_at_once(found, in_turn)
        disruptions = _per_workload([*wholes, *of_rollouts], _single_pods(at_once))
    without_replicas = {loss.workload for loss in disruptions if loss.all_replicas}
    without_replicas |= _stopped_workloads(at_once, namespaces) - _protected(
        drafts, found, namespaces
    )
    using = [*of_step.using for of_step in found]
    outdated = outdated_workloads([draft for _, draft in drafts], affected, using)
    counts = _count_pods(disruptions, without_replicas, outdated)
    counts += [AffectedWorkload(name=name) for of_step in affected for name in of_step.workloads]
    radius = MeasuredRadius(
        pods=sum(loss.pods for loss in disruptions),
        workloads=tuple(map(_describe, counts[:MAX_NAMES])),
        affected=tuple(counts[:MAX_NAMES]),
        all_replicas=bool(without_replicas),
        services=_bounded("Services", _services(affected, namespaces, disruptions), lists.unknown),
        disruption_budgets=_bounded(
            "PodDisruptionBudgets", _violated(namespaces, disruptions), lists.unknown
        ),
        unknown=clip("; ".join(sorted(set(lists.unknown))), VALUE_LIMIT) or None,
    )
    return Impact(radius, using, found, lists.has_all_pods)


def affected_pods_of(drafts: Iterable[tuple[Operation, Draft]]) -> list[AffectedPods]:
    """Return which pods each step affects."""
    return [
        that_refer_to(operation.one)
        if draft.live is None
        else operation.affected_pods(draft.changes, draft.live)
        for operation, draft in drafts
    ]


def _per_workload(wholes: list[Disruption], single_pods: list[Disruption]) -> list[Disruption]:
    """Merge disruptions to the worst for each workload, whose steps affect the same replicas."""
    worst: dict[ObjectKey, Disruption] = {}
    for whole in (disruption for disruption in wholes if disruption.pods):
        worst[whole.workload] = worst.get(whole.workload, whole).combined(whole)
    for name, whole in worst.items():
        stopped = sum(pod.unavailable for pod in single_pods if pod.workload == name)
        worst[name] = whole.combined(replace(whole, pods=stopped, unavailable=stopped))
    return [*worst.values(), *(pod for pod in single_pods if pod.workload not in worst)]


async def _rollouts_or_unknown(
    lists: _Lists, drafts: Sequence[tuple[Operation, Draft]]
) -> list[Disruption]:
    """The Argo Rollouts that use a changed template. Notes what is unknown of the other drafts."""
    found: dict[ObjectKey, Disruption] = {}
    states = ((d.target.identity, state) for _, d in drafts for state in (d.live, d.after))
    with_replicas = {key for key, state in states if part(state, "spec").get("replicas")}
    for operation, draft in drafts:
        is_template = is_only_a_template(operation, draft)
        if is_template and draft.target.identity in with_replicas:
            continue  # It has none only between two steps.
        rollouts = await using_template(lists.api, draft.after or {}) if is_template else []
        found |= {each.workload: each for each in rollouts}
        if not rollouts and (unknown := unmeasured(operation, draft)):
            lists.unknown.append(unknown)
    return list(found.values())


async def _find_pods(lists: _Lists, affected: Sequence[AffectedPods]) -> list[FoundPods]:
    """Find the pods of each operation. Equal queries are made once."""
    searches = [of_step.search for of_step in affected if of_step.search is not None]
    queries = {search.query: search for search in searches}

    async def read(search: PodSearch) -> list[Pod]:
        tests = [other.matches for other in searches if other.query == search.query]
        return await lists.pods(replace(search, matches=lambda pod: any(t(pod) for t in tests)))

    listed = dict(zip(queries, await asyncio.gather(*map(read, queries.values())), strict=True))
    found = []
    for of_step in affected:
        if (search := of_step.search) is None:
            found.append(FoundPods(stopping=[] if of_step.pod is None else [of_step.pod]))
            continue
        await asyncio.sleep(0)  # Thousands of pods for each of several objects take a while.
        matching = [pod for pod in listed[search.query] if search.matches(pod)]
        if search.stops:
            found.append(FoundPods(matching, [], search.whole_namespace, search.leave_node))
        else:
            found.append(FoundPods(using=matching))
    return found


def _stopping_at_once(found: Sequence[FoundPods], in_turn: Collection[int]) -> list[FoundPods]:
    """Return the pods of each step, of which only those that can be down together are stopping.

    Of the ready pods that are replaced in turn, that is one for each workload. The others are still
    affected, like pods that only use an object.
    """
    at_once, workloads = list(found), set()
    for index in in_turn:
        for pod in found[index].stopping:
            if pod.is_ready and pod.replacing_workload is not None:
                if pod.workload in workloads:
                    at_once[index] = FoundPods(using=[pod])
                workloads.add(pod.workload)
    return at_once


def _single_pods(found: Sequence[FoundPods]) -> list[Disruption]:
    """One disruption for all pods of a workload that have the same labels. Each pod counts once."""
    using = {pod.key: pod for of_step in found for pod in of_step.using}
    stopping = {pod.key: pod for of_step in found for pod in of_step.stopping}
    groups: dict[object, list[Pod]] = {}
    for pod in (using | stopping).values():
        groups.setdefault((pod.workload_key, *pod.labels.items()), []).append(pod)
    return [
        Disruption(
            group[0].workload_key,
            group[0].labels,
            pods=len(group),
            unavailable=sum(pod.key in stopping and pod.is_ready for pod in group),
        )
        for group in groups.values()
    ]


def _ready_pods(found: Sequence[FoundPods]) -> list[Pod]:
    """The ready pods that stop, and whose workload may have other ready replicas."""
    return [
        pod for each in found if not each.whole_namespace for pod in each.stopping if pod.is_ready
    ]


async def _read_namespaces(
    lists: _Lists, disruptions: Sequence[Disruption], stopping: Sequence[Pod]
) -> list[_Namespace]:
    names = sorted({each.workload.namespace for each in disruptions})
    # A rollout that follows its strategy violates no budget, so none has to be read for it.
    with_budgets = {
        each.workload.namespace for each in disruptions if each.unavailable or each.scaled_down
    }
    return await asyncio.gather(
        *(
            _read_namespace(lists, name, stopping, with_budgets=name in with_budgets)
            for name in names
        )
    )


async def _read_namespace(
    lists: _Lists, name: str, stopping: Iterable[Pod], *, with_budgets: bool
) -> _Namespace:
    services, budgets, replicas = await asyncio.gather(
        lists.objects("Services", "v1", name),
        lists.objects("PodDisruptionBudgets", "policy/v1", name) if with_budgets else _nothing(),
        _replicas(lists, name, [pod for pod in stopping if pod.namespace == name]),
    )
    return _Namespace(name, services, budgets, replicas)


async def _nothing() -> list[JsonObject]:
    return []


async def _replicas(lists: _Lists, namespace: str, stopping: Sequence[Pod]) -> list[Pod]:
    """All pods of the workloads that the stopping pods belong to."""
    if not (owned := [pod for pod in stopping if pod.workload is not None]):
        return []
    workloads, labels = {pod.workload for pod in owned}, shared_selector(owned)
    return await lists.pods(
        PodSearch(namespace, lambda p: p.workload in workloads, NOT_ENDED, labels)
    )


def _count_pods(
    disruptions: Iterable[Disruption],
    without_replicas: Collection[ObjectKey],
    outdated: Collection[ObjectKey],
) -> list[AffectedWorkload]:
    """Return each workload with its number of affected pods.

    Workloads that lose all replicas come first, and then those with the most affected pods.
    """
    counts = Counter[ObjectKey]()
    for each in disruptions:
        counts[each.workload] += each.pods
    order = sorted(counts, key=lambda name: (name not in without_replicas, -counts[name], name))
    return [
        AffectedWorkload(
            name=name,
            pods=counts[name],
            all_replicas=name in without_replicas,
            needs_restart=name in outdated,
        )
        for name in order
    ]


def _describe(workload: AffectedWorkload) -> str:
    if not workload.pods:
        return str(workload.name)
    count = f"{workload.pods} pod{'s' * (workload.pods != 1)}"
    return f"{workload.name}: {count}{', all ready replicas' * workload.all_replicas}"


def _bound_volumes(found: Sequence[FoundPods]) -> list[str]:
    """Name the workloads whose volumes may be bound to the node that their pods leave."""
    return [
        f"whether the volumes of {pod.workload_key} are available on another node"
        for each in found
        if each.leave_node
        for pod in each.stopping
        if pod.spec.references("PersistentVolumeClaim")
    ]


def _protected(
    drafts: Sequence[tuple[Operation, Draft]],
    of_steps: Sequence[FoundPods],
    namespaces: Iterable[_Namespace],
) -> set[ObjectKey]:
    """Return the workloads that only drains take pods from, and of which a budget keeps some."""
    budgets = {namespace.name: namespace.budgets for namespace in namespaces}
    protected, exposed = set[ObjectKey](), set[ObjectKey]()
    for (operation, _), own in zip(drafts, of_steps, strict=True):
        for pod in own.stopping:
            is_kept = operation.empties_node and any(
                number(part(budget, "status"), "desiredHealthy")
                and matches(part(budget, "spec").get("selector"), pod.labels)
                for budget in budgets.get(pod.namespace, ())
            )
            (protected if is_kept else exposed).add(pod.workload_key)
    return protected - exposed


def _stopped_workloads(
    found: Sequence[FoundPods], namespaces: Iterable[_Namespace]
) -> set[ObjectKey]:
    """The workloads that have no ready replica left when the pods stop."""
    whole_namespaces = {
        pod.workload_key
        for each in found
        if each.whole_namespace
        for pod in each.stopping
        if pod.is_ready
    }
    stopping = {pod.key for each in found for pod in each.stopping}
    replicas = {each.name: each.replicas for each in namespaces}
    still_ready = {
        pod.workload
        for listed in replicas.values()
        for pod in listed
        if pod.is_ready and pod.key not in stopping
    }

    def is_last(pod: Pod) -> bool:
        if pod.controller is None:
            return True
        # If the replicas could not be listed, ``unknown`` reports that.
        could_list = bool(replicas.get(pod.namespace))
        return could_list and pod.workload not in still_ready

    return whole_namespaces | {pod.workload_key for pod in _ready_pods(found) if is_last(pod)}


def _services(
    affected: Iterable[AffectedPods], namespaces: Iterable[_Namespace], losses: Sequence[Disruption]
) -> Iterator[str]:
    """Yield the Services that the steps change, and those that select disrupted pods."""
    yield from (*of_step.services for of_step in affected)
    for namespace in namespaces:
        with_label: dict[tuple[str, str], list[Disruption]] = {}
        for loss in (loss for loss in losses if loss.workload.namespace == namespace.name):
            for label in loss.labels.items():
                with_label.setdefault(label, []).append(loss)
        for service in namespace.services:  # It can select only the pods with its rarest label.
            selector = strings(service, "spec", "selector")
            lists = (with_label.get(label, []) for label in selector.items())
            if any(selects(service, loss.labels) for loss in min(lists, key=len, default=[])):
                yield "/".join(name_of(service))


def _violated(namespaces: Iterable[_Namespace], losses: Sequence[Disruption]) -> Iterator[str]:
    """Yield the disruption budgets that would be violated."""
    for namespace in namespaces:
        here = [loss for loss in losses if loss.workload.namespace == namespace.name]
        for budget in namespace.budgets:
            selector = part(budget, "spec").get("selector")
            selected = [loss for loss in here if matches(selector, loss.labels)]
            unavailable = sum(loss.unavailable for loss in selected)
            if is_violated(budget, unavailable, sum(loss.scaled_down for loss in selected)):
                yield "/".join(name_of(budget))


def _bounded(what: str, names: Iterable[str], unknown: list[str]) -> tuple[str, ...]:
    found = sorted(set(names))
    if len(found) > MAX_NAMES:
        unknown.append(f"{what}: {len(found) - MAX_NAMES} more")
    return tuple(found[:MAX_NAMES])


def _why(error: ApiError, plural: str, namespace: str | None) -> str:
    if not isinstance(error, ForbiddenError):
        return clip(str(error), _ERROR_LIMIT)
    role = "" if namespace else " in a ClusterRole"
    return f"permission denied (grant the service account the list verb on {plural}{role})"
