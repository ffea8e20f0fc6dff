"""Compares the hooks of a manifest with the cluster: what they replace, and whether they may."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import cast

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.objects import has_condition
from countersign.errors import AbsentError, ApiError, RefusedError, RejectedError
from countersign.lifecycle.planning.dry_runs.dry_run import explained
from countersign.lifecycle.planning.steps.stages import Placed
from countersign.operations.bases.stamp import path_of
from countersign.operations.model.operation import Operation
from countersign.operations.model.target import FUTURE_UID, Target
from countersign.operations.model.workloads import OF_RELEASES
from countersign.operations.objects.hooks import is_for_installations
from countersign.operations.objects.job_pods import has_running_container

_OF_ACCESS = ("ServiceAccount", "Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding")


async def is_installation(request: ApprovalRequest, objects: Sequence[Operation], api: Api) -> bool:
    """Whether a manifest has hooks for an installation, and none of its workloads exists yet."""
    if not any(is_for_installations(cast("JsonObject", file.written())) for file in objects):
        return False
    workloads = [file for file in objects if file.one.kind in OF_RELEASES]
    for workload in workloads:
        if await _live(request, workload, api) is not None:
            return False
    return bool(workloads)


async def has_last_run(request: ApprovalRequest, placed: Placed, api: Api) -> bool:
    """Whether an object has to be deleted, so that a hook can be created under its name.

    Raises ``RejectedError`` if that is a running Job, and ``ApiError``. A dry run plans as if it
    had ended, because a pipeline learns from it whether an earlier run's request is under way.
    """
    if not (placed.is_job or placed.is_temporary):
        return False
    live = await _live(request, placed.operation, api)
    if live is not None and placed.is_job and not request.spec.dry_run:
        await check_not_running(api, placed.operation.one, live)
    return live is not None


async def check_not_running(api: Api, job: Target, live: JsonObject) -> None:
    """Raise ``RejectedError`` if deleting a hook's Job could interrupt it, and ``ApiError``."""
    has_ended = has_condition(live, "Complete") or has_condition(live, "Failed")
    if has_ended or live["metadata"]["uid"] == FUTURE_UID:  # An earlier phase awaits the latter.
        return
    try:
        is_running = await has_running_container(api, live)
    except RefusedError:
        is_running = True
    if is_running:
        raise RejectedError(
            "Conflict",
            f"The hook {job.described} is still running, so it is not replaced. Propose this again "
            f"after it has ended. If it is stuck, first propose kubectl delete job/{job.name}.",
        )


@contextmanager
def with_advice(placed: Placed) -> Iterator[None]:
    """Say how a hook gets its account and its roles, which an executor usually may not write."""
    target = placed.operation.one
    try:
        yield
    except RejectedError as error:
        if not (placed.hook and target.kind in _OF_ACCESS and error.reason == "Forbidden"):
            raise
        selected = f'select(.kind == "{target.kind}" and .metadata.name == "{target.name}")'
        place = f" -n {target.namespace}" if target.namespace else ""
        command = f"kubectl apply -f <(yq '{selected}' FILE)" + place
        raise RejectedError(
            error.reason,
            f"The executor may not apply the hook {target.described}. The plugin leaves it out if "
            "the requester can read it and it is unchanged, but Helm may have deleted it. Ask an "
            f"administrator to run: {command}",
        ) from error


async def _live(request: ApprovalRequest, operation: Operation, api: Api) -> JsonObject | None:
    try:
        return await api.get(await path_of(api, operation.one))
    except AbsentError:
        return None
    except (ApiError, RejectedError) as error:
        raise explained(request, operation, error) from error
