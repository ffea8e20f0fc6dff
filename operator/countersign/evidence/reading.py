"""Reads the targets and pods of a request's applied steps, and has each of them judged."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from http import HTTPStatus

from countersign.api.workloads import WorkloadRecord
from countersign.cluster import pods
from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import part, selector_query
from countersign.cluster.pods import Workload
from countersign.errors import ApiError, RejectedError
from countersign.evidence.baseline import LISTED_PODS, Snapshot, baseline_of
from countersign.evidence.changed_workloads import (
    ChangedWorkload,
    existing_workloads,
    pod_spec_digest,
)
from countersign.evidence.effect import Effect, effect_of
from countersign.evidence.health import Health, health_of
from countersign.evidence.history import Period, with_poll
from countersign.evidence.symptoms import reasons_to_look_up, with_causes
from countersign.operations.bases.stamp import path_of
from countersign.operations.model.plan import MAX_NAMES, Plan, PlanStep

_EVENTS = 500


@dataclass
class Evidence:
    """One look at the targets, each of which is read once. Errors are collected, not raised."""

    api: Api
    records: dict[str, WorkloadRecord] = field(default_factory=dict)
    """What is known of each workload, by its name. This look is added to them."""
    effects: dict[int, Effect] = field(default_factory=dict)
    health: dict[ChangedWorkload, Health] = field(default_factory=dict)
    snapshots: dict[Workload, Snapshot] = field(default_factory=dict)
    pod_specs: dict[str, str] = field(default_factory=dict)
    """The digests of the workloads that were read."""
    errors: list[ApiError] = field(default_factory=list)
    has_unread_steps: bool = False
    """Whether an error has left an effect unknown, and not only the health of pods."""
    _objects: dict[ObjectPath, JsonObject | None] = field(default_factory=dict)

    @classmethod
    def after(cls, records: Iterable[WorkloadRecord], api: Api) -> Evidence:
        """Return a new look that continues the records of earlier ones."""
        return cls(api, {record.name: record for record in records})

    def add_read(self, workload: Workload, live: JsonObject) -> None:
        """Use a workload that you have just read, instead of reading it again."""
        self._objects.setdefault(_path_of(workload), live)

    async def add_baselines(self, plan: Plan, now: datetime) -> None:
        """Record how the workloads of a plan are doing. Those that cannot be read are left out."""
        for workload in existing_workloads(plan)[:MAX_NAMES]:
            try:
                snapshot = await self._snapshot(workload, now, may_be_forbidden=True)
            except ApiError as error:
                self.errors.append(error)
                continue
            if snapshot is not None:
                record = WorkloadRecord(**dict(snapshot.state), baseline=baseline_of(snapshot))
                self.records[workload.described] = record

    async def add_effects(
        self,
        plan: Plan,
        steps: Mapping[int, PlanStep],
        request_uid: str,
        written: Mapping[int, JsonObject | None] | None = None,
    ) -> None:
        """``written`` has the API server's responses to the steps, as far as you have them."""
        for index, step in steps.items():
            try:
                live = await self._read(await path_of(self.api, step.target))
            except RejectedError:  # Its kind no longer exists.
                live = None
            except ApiError as error:
                self.errors.append(error)
                self.has_unread_steps = True
                continue
            self.effects[index] = effect_of(
                step,
                live,
                (written or {}).get(index),
                request_uid=request_uid,
                is_managed=plan.may_be_overwritten,
            )

    async def add_health(
        self, changes: Iterable[ChangedWorkload], period: Period, pod_specs: Mapping[str, str]
    ) -> None:
        for change in changes:
            try:
                self.health[change] = await self._health(change, period, pod_specs)
            except ApiError as error:
                self.errors.append(error)

    async def _health(
        self, change: ChangedWorkload, period: Period, pod_specs: Mapping[str, str]
    ) -> Health:
        workload, name = change.workload, change.workload.described
        snapshot = await self._snapshot(workload, period.now, may_be_forbidden=not change.writes)
        if snapshot is None:
            return Health("released", f"{name} was deleted after this request.")
        if snapshot.live is not None:
            self.pod_specs[name] = pod_spec_digest(snapshot.live)
        self.snapshots[workload] = snapshot
        self.records[name] = record = with_poll(self.records.get(name), change, snapshot, period)
        return health_of(change, snapshot, period, record, pod_specs.get(name))

    async def _snapshot(
        self, workload: Workload, now: datetime, *, may_be_forbidden: bool
    ) -> Snapshot | None:
        """Read a workload and its pods; None if it does not exist. Raises ``ApiError``."""
        try:
            if (live := await self._read(_path_of(workload))) is None:
                return None
        except ApiError as error:
            if error.code != HTTPStatus.FORBIDDEN or not may_be_forbidden:
                raise
            live = None  # An account that only deletes pods cannot read their workload.
        own_pods = await pods_of(self.api, workload, live)
        return Snapshot(workload, live, await self._with_causes(workload, own_pods, now), now)

    async def _with_causes(
        self, workload: Workload, own_pods: list[JsonObject], now: datetime
    ) -> list[JsonObject]:
        """Add what Events report about pods. Events are read only if a pod gives reason to."""
        reasons = {pod["metadata"].get("uid"): reasons_to_look_up(pod, now) for pod in own_pods}
        events: dict[str | None, list[JsonObject]] = {}
        for reason in sorted(set[str]().union(*reasons.values())):
            path = ObjectPath("v1", "events", workload.namespace)
            with suppress(ApiError):
                for event in await self.api.select(path, fields=f"reason={reason}", limit=_EVENTS):
                    if reason in reasons.get(uid := part(event, "involvedObject").get("uid"), ()):
                        events.setdefault(uid, []).append(event)
        return [
            with_causes(pod, events[uid]) if (uid := pod["metadata"].get("uid")) in events else pod
            for pod in own_pods
        ]

    async def _read(self, path: ObjectPath) -> JsonObject | None:
        if path not in self._objects:
            try:
                self._objects[path] = await self.api.get(path)
            except ApiError as error:
                if not error.not_found:
                    raise
                self._objects[path] = None
        return self._objects[path]


async def pods_of(api: Api, workload: Workload, live: JsonObject | None) -> list[JsonObject]:
    """The pods of a workload; ``live`` has its selector, if you have it. Raises ``ApiError``."""
    selector = part(live, "spec", "selector")
    if workload.kind == "ReplicationController":
        selector = {"matchLabels": selector}
    labels = selector_query(selector)
    if live is not None and not labels:
        return []
    path = ObjectPath("v1", "pods", workload.namespace)
    selected = await api.select(path, labels=labels, limit=LISTED_PODS)
    return [pod for pod in selected if workload in (pods.workload_of(pod), _controller(pod))]


def _path_of(workload: Workload) -> ObjectPath:
    return ObjectPath("apps/v1", f"{workload.kind.lower()}s", workload.namespace, workload.name)


def _controller(pod: JsonObject) -> Workload:
    """For a pod of a Deployment, its ReplicaSet."""
    owner = pods.controller_of(pod) or {}
    return Workload(pods.name_of(pod)[0], str(owner.get("kind")), str(owner.get("name")))
