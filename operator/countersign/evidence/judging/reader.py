"""Reads the targets and pods of a request's applied steps, and collects the judgment of each."""

import asyncio
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import NamedTuple

from countersign.api.approval_request_spec import DEFAULT_TIMEOUT
from countersign.api.workloads import Baseline, WorkloadRecord
from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import part
from countersign.cluster.pods import Pod, list_pods, selected_pods
from countersign.errors import AbsentError, ApiError, ForbiddenError, RejectedError, is_transient
from countersign.evidence.changes.effect import Effect, effect_of
from countersign.evidence.pods.baseline import Snapshot, baseline_of
from countersign.evidence.pods.canaries import is_template
from countersign.evidence.pods.changed_workloads import (
    ChangedWorkload,
    is_followed_drain,
    pod_spec_digest,
)
from countersign.evidence.pods.comparison import Comparison, Period, compare
from countersign.evidence.pods.neighbors import Neighbor, idle_neighbors, list_neighbors
from countersign.evidence.pods.pod_state import STEADY, is_after, is_created_since
from countersign.evidence.pods.services import ServiceSnapshot, compare_service
from countersign.evidence.pods.symptoms import events_about, reason_to_look_up, with_causes
from countersign.evidence.pods.waits import matching
from countersign.operations.bases.stamp import path_of
from countersign.operations.impact.affected_workloads import existing_workloads, untouched_workloads
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_format import MAX_NAMES
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import Target
from countersign.operations.model.workloads import WORKLOADS, Affected
from countersign.operations.objects.rollout_status import rollout_progress
from countersign.schema.object_key import ObjectKey

_REST_PER_POD, _LONGEST_REST = timedelta(seconds=1), timedelta(minutes=1)
"""How long the pods of a quiet workload are not read. The time grows with the cost of reading them.

A container can restart so quickly that the status of its workload does not change.
"""


class Quiet(NamedTuple):
    """A comparison that can be reused ``until`` some time, while the workload is unchanged."""

    comparison: Comparison
    version: str
    until: datetime


QuietWorkloads = dict[ObjectKey, Quiet]


@dataclass
class Evidence:
    """One poll of a request's targets, each of which is read once.

    The ``add_`` methods fill its fields. They collect errors in ``errors``, instead of raising
    them.
    """

    api: Api
    records: dict[ObjectKey, WorkloadRecord] = field(default_factory=dict)
    """What is known of each workload, by its name. This look is added to them."""
    quiet: QuietWorkloads = field(default_factory=dict)
    """The workloads whose pods need not be read. A look that ends a period starts without any."""
    effects: dict[int, Effect] = field(default_factory=dict)
    targets: dict[int, JsonObject | None] = field(default_factory=dict)
    """The object behind each of the ``effects``; None if it does not exist."""
    comparisons: dict[ChangedWorkload, Comparison] = field(default_factory=dict)
    snapshots: dict[ObjectKey, Snapshot] = field(default_factory=dict)
    pod_specs: dict[ObjectKey, str] = field(default_factory=dict)
    """The digests of the workloads that were read."""
    errors: list[ApiError] = field(default_factory=list)
    has_unread_steps: bool = False
    """Whether an error has left an effect unknown, and not only the health of pods."""
    _objects: dict[ObjectPath, JsonObject | None] = field(default_factory=dict)
    _pods: dict[str, list[Pod]] = field(default_factory=dict)
    """The pods of the namespace that was listed last."""
    _neighbors: dict[str, Sequence[Neighbor] | None] = field(default_factory=dict)
    """The workloads of each namespace that was listed; None if that has failed."""

    @classmethod
    def after(
        cls, records: Iterable[WorkloadRecord], api: Api, quiet: QuietWorkloads | None = None
    ) -> Evidence:
        """Return an empty poll that continues the workloads' records from earlier polls."""
        return cls(api, {record.name: record for record in records}, {} if quiet is None else quiet)

    @property
    def transient_error(self) -> ApiError | None:
        """The first error after which a retry may help."""
        return next(filter(is_transient, self.errors), None)

    def add_read(self, workload: ObjectKey, live: JsonObject) -> None:
        """Use a workload that you have just read, instead of reading it again."""
        self._objects.setdefault(_path_of(workload), live)

    def baseline(self, workload: ObjectKey) -> Baseline | None:
        """Return a workload's state before the first step; None if it was not recorded."""
        record = self.records.get(workload)
        return record.baseline if record else None

    async def add_baselines(
        self, plan: Plan, now: datetime, limit: timedelta | None = None
    ) -> None:
        """Record the present state of a plan's workloads as their baselines, if they can be read.

        When a request starts, pass its timeout as ``limit``. One baseline of each namespace then
        also lists the workloads there that have no ready pods, so that a later outage of another
        one can be noticed. A drain is exempt, because it has too many namespaces.
        """
        listed = set[str]()
        judged = existing_workloads(plan)
        judged |= await self._unfinished(w for w in untouched_workloads(plan) if w not in judged)
        for workload, entries in list(judged.items())[:MAX_NAMES]:
            is_drained = all(entry.how == "Eviction" for entry in entries)
            is_listed = limit is not None and not is_drained
            try:
                record = await self.first_record(
                    plan, workload, entries, now, limit, is_listed=is_listed
                )
            except ApiError as error:
                self.errors.append(error)
                continue
            if record is None or record.baseline is None:
                continue
            if is_listed and workload.namespace not in listed:
                listed.add(workload.namespace)
                idle = idle_neighbors(self._neighbors[workload.namespace])
                baseline = record.baseline.model_copy(update={"idle_neighbors": idle})
                record = record.model_copy(update={"baseline": baseline})
            self.records[workload] = record

    async def _unfinished(self, workloads: Iterable[ObjectKey]) -> dict[ObjectKey, list[Affected]]:
        """Select the untouched workloads that need a baseline, because they lack pods or may."""
        unfinished = {}
        for workload in workloads:
            try:
                live = await self._read(_path_of(workload))
            except ApiError as error:
                self.errors.append(error)
                continue
            if live is not None and rollout_progress(workload.kind, live).state != "done":
                unfinished[workload] = [Affected(name=workload, how="Spec")]
        return unfinished

    async def first_record(
        self,
        plan: Plan,
        workload: ObjectKey,
        entries: Sequence[Affected],
        now: datetime,
        limit: timedelta | None,
        *,
        is_listed: bool = False,
    ) -> WorkloadRecord | None:
        """Return a record whose baseline is a workload's present state; None if it does not exist.

        With a ``limit``, it also finds out whether the workload is only the template of a canary.
        If it ``is_listed``, its neighbors are read at the same time. Raises ``ApiError``.
        """
        listing = self._list_neighbors(workload.namespace, is_wanted=is_listed)
        snapshot, _ = await asyncio.gather(self.snapshot(workload, entries, now), listing)
        if snapshot is None:
            return None
        is_required = bool(plan.safeguards.rollback_required)
        baseline = baseline_of(snapshot, limit or DEFAULT_TIMEOUT, is_required=is_required)
        neighbors = self._neighbors.get(workload.namespace)
        if neighbors is not None:  # No request writes the copy that Flagger manages.
            written = {step.key for step in plan.steps}
            neighbors = [other for other in neighbors if other.workload not in written]
        is_changed = any(entry.how == "Spec" for entry in entries)
        if limit and await is_template(self.api, snapshot, neighbors if is_changed else ()):
            baseline = baseline.model_copy(update={"has_canaries": True})
        return WorkloadRecord(**dict(snapshot.state), baseline=baseline)

    async def _list_neighbors(self, namespace: str, *, is_wanted: bool) -> None:
        if is_wanted and namespace not in self._neighbors:
            self._neighbors[namespace] = await list_neighbors(self.api, namespace)

    async def workloads_to_evict(self, plan: Plan) -> list[ObjectKey]:
        """Return the workloads with pods on the nodes that a plan drains. Raises ``ApiError``."""
        workloads: list[ObjectKey | None] = []
        for step in filter(is_followed_drain, plan.steps):
            workloads += (pod.replacing_workload for pod in await leaving_pods(self.api, step))
        return sorted({workload for workload in workloads if workload})

    async def add_effects(
        self,
        plan: Plan,
        steps: Mapping[int, PlanStep],
        request_uid: str,
        written: Mapping[int, JsonObject | None] | None = None,
    ) -> None:
        """Read the target of each step, and record whether the step is in effect.

        ``written`` has the API server's responses to the steps, as far as you have them.
        """
        for index, step in steps.items():
            try:
                live = await self._read(await path_of(self.api, step.target))
            except RejectedError:  # Its kind no longer exists.
                live = None
            except ApiError as error:
                self.errors.append(error)
                self.has_unread_steps = True
                continue
            self.targets[index] = live
            self.effects[index] = effect_of(
                step,
                live,
                (written or {}).get(index),
                request_uid=request_uid,
                is_managed=plan.may_be_overwritten,
            )

    async def add_comparisons(
        self, changes: Iterable[ChangedWorkload], period: Period, pod_specs: Mapping[ObjectKey, str]
    ) -> None:
        """Read each workload with its pods, and compare it with its baseline."""
        for change in changes:
            try:
                self.comparisons[change] = await self._compare(change, period, pod_specs)
            except ApiError as error:
                self.errors.append(error)

    async def _compare(
        self, change: ChangedWorkload, period: Period, pod_specs: Mapping[ObjectKey, str]
    ) -> Comparison:
        """Compare one workload with its baseline. A quiet workload's last comparison is reused."""
        workload, name = change.workload, change.workload
        if (quiet := self.quiet.pop(workload, None)) and period.now < quiet.until:
            live = await self._read(_path_of(workload))
            if part(live, "metadata").get("resourceVersion") == quiet.version:
                self.quiet[workload] = quiet
                return quiet.comparison
        snapshot = await self.snapshot(workload, change.entries, period.now, period.began)
        if snapshot is None:
            if name in self.records:  # Its last counts must not pass for present ones.
                self.records[name] = self.records[name].model_copy(update={"untried": True})
            deleted = WorkloadRecord(name=name, ready=0, desired=0)
            return Comparison("released", f"{name} was deleted after this request.", deleted)
        record, live = self.records.get(name), snapshot.live
        if isinstance(snapshot, ServiceSnapshot):
            comparison, live = compare_service(change, snapshot, period, record), None
        else:
            comparison = compare(change, snapshot, period, record, pod_specs.get(name))
        self.records[name] = comparison.record
        if live is not None and _is_quiet(snapshot, comparison, period):
            longest = STEADY if comparison.may_improve else _LONGEST_REST  # A gain takes that long.
            until = period.now + min(_REST_PER_POD * len(snapshot.all_pods), longest)
            self.quiet[workload] = Quiet(comparison, live["metadata"]["resourceVersion"], until)
        return comparison

    async def snapshot(
        self,
        workload: ObjectKey,
        entries: Sequence[Affected],
        now: datetime,
        began: datetime | None = None,
    ) -> Snapshot | None:
        """Read a workload and its pods; None if it does not exist. Raises ``ApiError``."""
        read = self._service if any(entry.how == "Traffic" for entry in entries) else self._workload
        if (snapshot := await read(workload, entries, now)) is not None:
            self.snapshots[workload] = snapshot = replace(snapshot, began=began)
        return snapshot

    async def _service(
        self, service: ObjectKey, entries: Sequence[Affected], now: datetime
    ) -> Snapshot | None:
        """Read a Service and the pods that it selects; None if the Service does not exist."""
        target = Target(kind=service.kind, name=service.name, namespace=service.namespace)
        async for live in matching(self.api, target):
            planned = [entry.endpoints for entry in entries if entry.endpoints]
            return ServiceSnapshot(
                service, live, await selected_pods(self.api, live), now, planned=planned
            )
        return None

    async def _workload(
        self, workload: ObjectKey, entries: Sequence[Affected], now: datetime
    ) -> Snapshot | None:
        """Read a workload and its pods; None if the workload is gone.

        An account that only removes pods cannot read their workload. The snapshot then has only the
        pods.
        """
        live, is_gone, is_target = None, False, any(entry.how == "Spec" for entry in entries)
        if workload.kind in WORKLOADS and not any(entry.unobserved for entry in entries):
            try:
                is_gone = (live := await self._read(_path_of(workload))) is None
            except ForbiddenError:
                if is_target:
                    raise
        if live is not None:
            own_pods = await pods_of(self.api, workload, live)
        else:
            own_pods = [] if is_target else await self._pods_by_owner(workload, entries, now)
        # A custom kind can be named like a built-in one.
        if is_gone and not any(pod.is_active for pod in own_pods):
            return None
        if live is not None:
            self.pod_specs[workload] = pod_spec_digest(live)
        return Snapshot(workload, live, await _with_causes(self.api, own_pods, now), now)

    async def _pods_by_owner(
        self, workload: ObjectKey, entries: Sequence[Affected], now: datetime
    ) -> list[Pod]:
        """Return the pods of a workload whose selector is unknown, by the labels that they had.

        New pods can have other labels, so the whole namespace is read if some are missing.
        """
        namespace, baseline = workload.namespace, self.baseline(workload)
        if entries and (labels := entries[-1].pod_labels):
            own = _owned_by(workload, await list_pods(self.api, namespace, labels=labels))
            count = sum(pod.is_active or is_after(pod.deadline, now) for pod in own)
            if count >= max(1, baseline.desired if baseline else 0):
                return own
        if namespace not in self._pods:
            self._pods = {namespace: await list_pods(self.api, namespace)}
        return _owned_by(workload, self._pods[namespace])

    async def _read(self, path: ObjectPath) -> JsonObject | None:
        """Return an object, which is read only once in this poll; None if it does not exist."""
        if path not in self._objects:
            try:
                self._objects[path] = await self.api.get(path)
            except AbsentError:
                self._objects[path] = None
        return self._objects[path]


async def pods_of(api: Api, workload: ObjectKey, live: JsonObject) -> list[Pod]:
    """Return the pods of a workload, by the selector in ``live``. Raises ``ApiError``."""
    return _owned_by(workload, await selected_pods(api, live, workload.kind))


async def leaving_pods(api: Api, step: PlanStep) -> list[Pod]:
    """Return the running pods that a step on a node makes leave. Raises ``ApiError``."""
    node = {"metadata": {"name": step.target.name}}
    if (search := step.operation.affected_pods(step.in_full, node).search) is None:
        return []
    return await list_pods(
        api, None, labels=search.labels, fields=search.fields, keep=search.matches
    )


def _is_quiet(snapshot: Snapshot, comparison: Comparison, period: Period) -> bool:
    """Whether a workload's pods need not be read again while the workload itself is unchanged.

    That is so if it could get worse only by losing a ready pod, which its status would show.
    """
    if comparison.is_open or not snapshot.ready:
        return False
    return all(pod.is_ready or not is_created_since(pod, period.began) for pod in snapshot.pods)


async def _with_causes(api: Api, pods: Sequence[Pod], now: datetime) -> list[Pod]:
    """Add what Events report about pods. Events are read only if a pod gives reason to."""
    reasons = {pod.name: reason_to_look_up(pod, now) for pod in pods}
    events: dict[str, list[JsonObject]] = {}
    for reason in sorted(set(filter(None, reasons.values()))):
        unexplained = [pod for pod in pods if reasons[pod.name] == reason]
        events |= await events_about(api, unexplained, f"reason={reason}")
    return [with_causes(pod, events[pod.name]) if pod.name in events else pod for pod in pods]


def _owned_by(workload: ObjectKey, pods: Iterable[Pod]) -> list[Pod]:
    """Return those of the pods that belong to a workload."""
    return [pod for pod in pods if workload in (pod.workload, pod.controller)]


def _path_of(workload: ObjectKey) -> ObjectPath:
    return ObjectPath("apps/v1", f"{workload.kind.lower()}s", workload.namespace, workload.name)
