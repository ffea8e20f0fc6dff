"""Puts the objects of a manifest with hooks into the order in which Helm runs them."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import NamedTuple, cast

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.objects import has_condition
from countersign.errors import AbsentError, ApiError, RejectedError
from countersign.lifecycle.planning.dry_runs.dry_run import explained
from countersign.lifecycle.planning.dry_runs.stamped_requests import StampedRequests
from countersign.operations.bases.stamp import path_of
from countersign.operations.model.hook_phase import HookPhase
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import FUTURE_UID, Identity
from countersign.operations.model.workloads import OF_RELEASES
from countersign.operations.objects.hooks import is_for_installations, phases_of, weight_of

_PLACES = (HookPhase.BEFORE, None, HookPhase.TOGETHER, HookPhase.AFTER)
_OF_ACCESS = ("ServiceAccount", "Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding")


class Placed(NamedTuple):
    """An operation on one object. ``hook`` is None for an ordinary object."""

    operation: Operation
    hook: HookPhase | None


async def in_order(request: ApprovalRequest, apply: Operation, api: Api) -> list[Placed]:
    """Return an operation for each object of a manifest. Raises ``RejectedError``, ``ApiError``."""
    parts = apply.split(request.metadata.namespace)
    manifests = [cast("JsonObject", part.written()) for part in parts]
    may_differ = any(map(is_for_installations, manifests))
    is_installation = may_differ and await _are_workloads_new(request, parts, api)
    ranked = []
    for part, manifest in zip(parts, manifests, strict=True):
        phases = phases_of(manifest, is_installation=is_installation)
        if phases and part.one.group_kind == "Pod":
            message = f"The hook {part.one.described} cannot be awaited. Make it a Job."
            raise RejectedError("Unsupported", message)
        # Helm orders by weight, then by name, and then by kind, with a Job after what it needs.
        is_job = part.one.group_kind == "Job"
        order = (weight_of(manifest), part.one.name, is_job) if phases else ()
        places: Sequence[HookPhase | None] = phases if is_job else phases[:1]
        ranked += [((_PLACES.index(at), *order), Placed(part, at)) for at in places or [None]]
    return [placed for _, placed in sorted(ranked, key=lambda pair: pair[0])]


async def deletion_before(request: ApprovalRequest, placed: Placed, api: Api) -> Operation | None:
    """Return the deletion that frees the name of a hook's Job; None if it is free.

    Raises ``RejectedError`` if that Job is running, and ``ApiError``. A dry run plans as if it had
    ended, because a pipeline learns from it whether an earlier run's request is under way.
    """
    job = placed.operation.one
    if placed.hook is None or job.group_kind != "Job":
        return None
    if (live := await _live(request, placed.operation, api)) is None:
        return None
    has_ended = has_condition(live, "Complete") or has_condition(live, "Failed")
    is_awaited = live["metadata"]["uid"] == FUTURE_UID  # An earlier phase runs it.
    if not (has_ended or is_awaited or request.spec.dry_run):
        raise RejectedError(
            "Conflict",
            f"The hook {job.described} is still running, so it is not replaced. Propose this again "
            f"after it has ended. If it is stuck, first propose kubectl delete job/{job.name}.",
        )
    return OPERATIONS["DeleteResource"](target=job)


async def last_runs(
    steps: Sequence[PlanStep], earlier: StampedRequests
) -> dict[Identity, JsonObject]:
    """Return the manifests with which hooks have last succeeded, for those whose Jobs are gone.

    They come from the latest request that has written each other object. Raises ``ApiError``.
    """
    deleted = {step.target.identity for step in steps if step.is_deletion}
    gone = {step.target.identity for step in steps if step.is_hook_job} - deleted
    latest = [await anext(earlier.on(step.target), None) for step in steps] if gone else []
    ended = [(request.ended_at, request) for request in latest if request and request.ended_at]
    return {
        step.planned.target.identity: cast("JsonObject", step.planned.operation.written())
        for _, request in sorted(ended, key=lambda pair: pair[0])
        for step in request.steps
        if step.planned.target.identity in gone and step.planned.creates_job
        if step.state == "Succeeded"
    }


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


async def _are_workloads_new(
    request: ApprovalRequest, parts: Sequence[Operation], api: Api
) -> bool:
    workloads = [part for part in parts if part.one.kind in OF_RELEASES]
    for workload in workloads:
        if await _live(request, workload, api) is not None:
            return False
    return bool(workloads)


async def _live(request: ApprovalRequest, operation: Operation, api: Api) -> JsonObject | None:
    try:
        return await api.get(await path_of(api, operation.one))
    except (ApiError, RejectedError) as error:
        if isinstance(error, AbsentError):
            return None
        raise explained(request, operation, error) from error
