"""Lists the workloads whose pods use the ConfigMaps of a dry run.

``propose --if-changed`` decides from this which of them to restart. Its requester may be unable to
read pods, or to tell what the executor service account is allowed to do.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Api, Cluster
from countersign.cluster.objects import part
from countersign.cluster.pods import NOT_ENDED, Pod, list_pods
from countersign.errors import ApiError, RejectedError, is_transient
from countersign.lifecycle.planning.dependencies import Drafted
from countersign.operations.impact.restarts import mounting_workloads
from countersign.operations.model.plan import MAX_NAMES, ConfigMapUser, Plan, restart_of


async def with_config_map_users(
    plan: Plan, cluster: Cluster, request: ApprovalRequest, drafts: Sequence[Drafted]
) -> Plan:
    """Return the plan with ``configMapUsers``. Raises ``ApiError`` if a retry may help."""
    namespace = request.metadata.namespace
    config_maps = {
        draft.target.name: draft
        for operation, draft in reversed(drafts)  # The first step on each has its present data.
        if (operation.one.group_kind, draft.target.namespace) == ("ConfigMap", namespace)
    }
    if not config_maps:
        return plan
    pods = await _pods_that_use(cluster.acting_as(request.service_account), namespace, config_maps)
    mounting = {name: mounting_workloads(draft, pods) for name, draft in config_maps.items()}
    oldest, rolling, users = _oldest_pods(pods), _rolling_deployments(drafts), []
    for name in sorted(oldest, key=lambda name: (name not in rolling, name))[:MAX_NAMES]:
        can_restart = name in rolling and await _may_restart(cluster, request, name)
        users.append(
            ConfigMapUser(
                name=name,
                oldest_pod_at=oldest[name],
                mounts=tuple(sorted(own for own in mounting if name in mounting[own])) or None,
                restartable=can_restart or None,
            )
        )
    return plan.model_copy(update={"config_map_users": tuple(users) or None})


def _oldest_pods(pods: Sequence[Pod]) -> dict[str, datetime]:
    """Return when the oldest pod of each workload was created."""
    oldest: dict[str, datetime] = {}
    for pod in pods:
        if pod.workload is not None and pod.created is not None:
            oldest[pod.workload_name] = min(pod.created, oldest.get(pod.workload_name, pod.created))
    return oldest


async def _pods_that_use(api: Api, namespace: str, names: Collection[str]) -> list[Pod]:
    def uses(pod: Pod) -> bool:
        return pod.is_active and any(name in names for name in pod.spec.references("ConfigMap"))

    try:
        return await list_pods(api, namespace, fields=NOT_ENDED, keep=uses)
    except ApiError as error:
        if is_transient(error):
            raise
        return []  # The plan of a change to such a ConfigMap reports the missing permission.


def _rolling_deployments(drafts: Sequence[Drafted]) -> set[str]:
    """Return the Deployments of files that keep serving while their pods are replaced."""
    specs = {
        draft.target.described: part(draft.after, "spec")
        for operation, draft in drafts
        if operation.manifest and operation.one.group_kind == "Deployment"
    }
    return {
        name
        for name, spec in specs.items()
        if not spec.get("paused") and part(spec, "strategy").get("type") != "Recreate"
    }


async def _may_restart(cluster: Cluster, request: ApprovalRequest, workload: str) -> bool:
    restart = restart_of(workload)
    api = cluster.acting_as(replace(request.service_account, operation=restart.type))
    try:
        await api.check_account()
        await restart.plan(api)
    except (ApiError, RejectedError) as error:
        if is_transient(error):
            raise
        return False
    return True
