"""Decides which workloads need a restart, so that their pods read the present ConfigMaps.

A dry run reports the result, and ``propose --if-changed`` only adds those steps. Its requester may
be unable to read pods, or to tell what the executor service account is allowed to do.
"""

from collections.abc import AsyncIterator, Collection, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import ChangeState
from countersign.cluster.interface import Api, Cluster
from countersign.cluster.objects import part
from countersign.cluster.pods import NOT_ENDED, Pod, list_pods
from countersign.errors import RefusedError, RejectedError
from countersign.evidence.changes.change_state import step_state_of
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.lifecycle.planning.dry_runs.stamped_requests import StampedRequests
from countersign.operations.impact.blast_radius import affected_pods_of
from countersign.operations.impact.restarts import (
    ChangedKeys,
    Unread,
    mounting_workloads,
    unread_after,
)
from countersign.operations.model.config_map_user import ConfigMapUser, RestartReason
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan_format import MAX_NAMES
from countersign.operations.model.plan_step import restart_of
from countersign.operations.model.target import ObjectReference
from countersign.operations.model.workloads import RESTARTABLE
from countersign.schema.object_key import ObjectKey, keys_in
from countersign.schema.resources import ADDED_RESTARTS

_RELOADED_AFTER = timedelta(hours=1)
"""Many programs reload a mounted file. After so long, pods that stay are assumed to have."""


@dataclass(frozen=True)
class NeededRestarts:
    """Serves one plan. Its methods raise ``ApiError`` if a retry may help."""

    cluster: Cluster
    request: ApprovalRequest
    earlier: StampedRequests
    now: datetime

    async def after(self, drafts: Sequence[Drafted]) -> tuple[ConfigMapUser, ...]:
        """Return the workloads that use the ConfigMaps of the steps, with the need of each."""
        request, namespace = self.request, self.request.metadata.namespace
        config_maps = {
            draft.target.name: draft
            for operation, draft in reversed(drafts)  # The first step on each has its present data.
            if (operation.one.group_kind, draft.target.namespace) == ("ConfigMap", namespace)
        }
        if not config_maps:
            return ()
        api = self.cluster.acting_as(request.service_account)
        pods = await _pods_that_use(api, namespace, config_maps)
        oldest, rolling = _oldest_pods(pods), _rolling_deployments(drafts)
        restartable = {
            name for name in rolling & {*oldest} if await _may_restart(self.cluster, request, name)
        }
        overdue = [
            each
            for draft in config_maps.values()
            async for each in self._overdue(draft.target, pods, restartable)
        ]
        unread = unread_after([own for _, own in drafts], affected_pods_of(drafts), pods, overdue)
        mounting = {name: mounting_workloads(draft, pods) for name, draft in config_maps.items()}
        return tuple(
            ConfigMapUser(
                name=name,
                oldest_pod_at=oldest[name],
                mounts=tuple(sorted(own for own in mounting if name in mounting[own])) or None,
                restartable=name in restartable or None,
                restart=_reason(name, unread.get(name, ()), restartable),
            )
            for name in sorted(oldest, key=lambda name: (name not in unread, name))[:MAX_NAMES]
        )

    def is_added(self, operation: Operation) -> bool:
        """Whether it is a restart that a run of ``propose --if-changed`` has added."""
        if not operation.is_restart:
            return False
        added = keys_in((self.request.metadata.annotations or {}).get(ADDED_RESTARTS, ""))
        targets = operation.in_namespace(self.request.metadata.namespace).all_targets
        return any(target.key in added for target in targets)

    async def is_needless(self, operation: Operation, drafts: Sequence[Drafted]) -> bool:
        """Whether it is a restart that a run has added, and whose reason has gone since.

        Another request may have made the same change, with the same restart.
        """
        if not self.is_added(operation):
            return False
        name = operation.one.key
        return any(user.name == name and not user.is_restarted for user in await self.after(drafts))

    async def _overdue(
        self, config_map: ObjectReference, pods: Sequence[Pod], restartable: Collection[ObjectKey]
    ) -> AsyncIterator[Unread]:
        """Yield the pods that are older than an earlier request's change to keys that they read.

        That request may have failed before its restart, or old pods have outlasted a bad rollout.
        """
        using = [pod for pod in pods if config_map.name in pod.spec.references("ConfigMap")]
        if not using:
            return
        async for other in self.earlier.on(config_map):
            if not _older_than(other.ended_at or self.now, using):
                return  # All further requests have written the ConfigMap before this one.
            is_recent = self.now - (other.ended_at or self.now) <= _RELOADED_AFTER
            planned = {own.planned.key for own in other.steps if own.planned.operation.is_restart}
            for step in other.steps:
                is_own = step.planned.target.identity == config_map.identity
                if not (
                    is_own and step.forward and step_state_of(other, step) is ChangeState.APPLIED
                ):
                    continue
                older = _older_than(step.forward.started_at, using)
                for pod, only_at_start, _ in ChangedKeys.of_step(step.planned).readers_among(older):
                    is_required = only_at_start or pod.workload_key in planned
                    if is_required or is_recent or pod.workload_key in restartable:
                        yield Unread(pod, is_required, is_overdue=True)


def _reason(
    workload: ObjectKey, unread: Sequence[Unread], restartable: Collection[ObjectKey]
) -> RestartReason | None:
    if not (unread and workload.kind in RESTARTABLE):
        return None
    causes = [each for each in unread if each.only_at_start or workload in restartable]
    if not causes:
        return "Unasked"
    return "Overdue" if all(each.is_overdue for each in causes) else "Changed"


def _older_than(time: datetime, pods: Sequence[Pod]) -> list[Pod]:
    second = time.replace(microsecond=0)  # The time of a pod has only whole seconds.
    return [pod for pod in pods if pod.created is not None and pod.created < second]


def _oldest_pods(pods: Sequence[Pod]) -> dict[ObjectKey, datetime]:
    """Return when the oldest pod of each workload was created."""
    oldest: dict[ObjectKey, datetime] = {}
    for pod in pods:
        if pod.workload is not None and pod.created is not None:
            oldest[pod.workload_key] = min(pod.created, oldest.get(pod.workload_key, pod.created))
    return oldest


async def _pods_that_use(api: Api, namespace: str, names: Collection[str]) -> list[Pod]:
    def uses(pod: Pod) -> bool:
        return pod.is_active and any(name in names for name in pod.spec.references("ConfigMap"))

    try:
        return await list_pods(api, namespace, fields=NOT_ENDED, keep=uses)
    except RefusedError:
        return []  # The plan of a change to such a ConfigMap reports the missing permission.


def _rolling_deployments(drafts: Sequence[Drafted]) -> set[ObjectKey]:
    """Return the Deployments of files that keep serving while their pods are replaced."""
    specs = {
        draft.target.key: part(draft.after, "spec")
        for operation, draft in drafts
        if operation.manifest and operation.one.group_kind == "Deployment"
    }
    return {
        name
        for name, spec in specs.items()
        if not spec.get("paused") and part(spec, "strategy").get("type") != "Recreate"
    }


async def _may_restart(cluster: Cluster, request: ApprovalRequest, workload: ObjectKey) -> bool:
    restart = restart_of(workload)
    api = cluster.acting_as(replace(request.service_account, operation=restart.type))
    try:
        await api.check_account()
        await restart.plan(api)
    except RefusedError, RejectedError:
        return False
    return True
