"""Reads the targets and pods of a request's applied steps, and has each of them judged."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from http import HTTPStatus

from countersign.cluster import pods
from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import part, selector_query
from countersign.cluster.pods import Workload
from countersign.errors import ApiError, RejectedError
from countersign.evidence.changed_workloads import ChangedWorkload, pod_spec_digest
from countersign.evidence.effect import Effect, effect_of
from countersign.evidence.health import Health, Period, health_of
from countersign.operations.bases.stamp import path_of
from countersign.operations.model.plan import Plan, PlanStep

_MAX_PODS = 500


@dataclass
class Evidence:
    """One look at the targets, each of which is read once. Errors are collected, not raised."""

    api: Api
    effects: dict[int, Effect] = field(default_factory=dict)
    health: dict[ChangedWorkload, Health] = field(default_factory=dict)
    pod_specs: dict[str, str] = field(default_factory=dict)
    """The digests of the workloads that were read."""
    errors: list[ApiError] = field(default_factory=list)
    has_unread_steps: bool = False
    """Whether an error has left an effect unknown, and not only the health of pods."""
    _objects: dict[ObjectPath, JsonObject | None] = field(default_factory=dict)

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
        path = ObjectPath("apps/v1", f"{workload.kind.lower()}s", workload.namespace, workload.name)
        try:
            if (live := await self._read(path)) is None:
                return Health("released", f"{name} was deleted after this request.")
            self.pod_specs[name] = pod_spec_digest(live)
        except ApiError as error:
            if error.code != HTTPStatus.FORBIDDEN or change.writes:
                raise
            live = None  # An account that only deletes pods cannot read their workload.
        own_pods = await pods_of(self.api, workload, live)
        return health_of(change, live, own_pods, period, pod_specs.get(name))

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
    selected = await api.select(path, labels=labels, limit=_MAX_PODS)
    return [pod for pod in selected if workload in (pods.workload_of(pod), _controller(pod))]


def _controller(pod: JsonObject) -> Workload:
    """For a pod of a Deployment, its ReplicaSet."""
    owner = pods.controller_of(pod) or {}
    return Workload(pods.name_of(pod)[0], str(owner.get("kind")), str(owner.get("name")))
