"""Finds the objects that an operation targets, and dry-runs the operation on each."""

from collections.abc import AsyncIterator
from dataclasses import replace

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.kinds import Resource, built_in
from countersign.cluster.metadata import name_of
from countersign.cluster.server_warnings import collected_warnings
from countersign.errors import ApiError, ConflictError, RejectedError, is_transient
from countersign.lifecycle.api_errors import explanation
from countersign.operations.bases.stamp import path_of
from countersign.operations.impact.data_loss import with_data_loss
from countersign.operations.impact.target_state import state_of
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.plan_format import MAX_STEPS, SERVER_WARNING_LIMIT
from countersign.operations.model.target import ALL, Target
from countersign.operations.objects.secrets import without_secrets
from countersign.schema.models import is_our_group
from countersign.text.untrusted import clip

_DRY_RUN_ATTEMPTS = 5


async def split(
    request: ApprovalRequest, operation: Operation, api: Api
) -> AsyncIterator[Operation]:
    """Yield one operation for each object that an operation names, selects or has in a manifest.

    The sources of a Flux object come before that object. A source that several objects share is
    yielded once.
    """
    steps: list[Operation] = []
    for part in operation.split(request.metadata.namespace):
        for target in part.all_targets:
            async for found in _resolve(request, operation, target, api):
                *sources, own = await _with_sources(request, part.on(found), api)
                for step in [*(source for source in sources if source not in steps), own]:
                    steps.append(step)
                    _check_count(operation, len(steps))
                    yield step


async def _with_sources(
    request: ApprovalRequest, operation: Operation, api: Api
) -> list[Operation]:
    """Return the operation, preceded by those on its Flux sources if it asks for them."""

    async def read(step: Operation) -> JsonObject:
        """Read the target of an operation, and explain a failure to the requester."""
        try:
            return await api.get(await path_of(api, step.one))
        except (ApiError, RejectedError) as error:
            raise explained(request, step, error) from error

    return await operation.with_sources(read)


async def _resolve(
    request: ApprovalRequest, operation: Operation, target: Target, api: Api
) -> AsyncIterator[Target]:
    """Yield each object that a target names or selects, with the API server's name of its kind.

    Raises ``RejectedError`` if a selector matches nothing, or if an object protects Countersign.
    """
    try:
        resource = await api.resource(target.kind, target.api_version)
        target = as_named(target, resource)
        if target.selector is None:
            _check_not_protected(resource, target.name or "")
            yield target
            return
        where = ObjectPath(resource.api_version, resource.plural, target.namespace)
        names = [name_of(live)[1] async for live in api.select(where, labels=target.selector)]
    except (ApiError, RejectedError) as error:
        raise explained(request, operation.on(target), error) from error
    if not names:
        raise RejectedError("TargetNotFound", _nothing_selected(target))
    for name in sorted(names):
        _check_not_protected(resource, name)
        yield target.model_copy(update={"name": name, "selector": None})


def _nothing_selected(target: Target) -> str:
    """Report that a selector, or ``--all``, matches no object."""
    if target.selector == ALL:
        return f"There is no {target.described}. Check the labels and the namespace."
    place = f" in namespace {target.namespace}" if target.namespace else ""
    return f"No {target.kind}{place} matches {target.selector}. Check the labels and the namespace."


async def dry_run(request: ApprovalRequest, operation: Operation, api: Api) -> Draft:
    """Dry-run an operation on one object, and return its changes with the server's warnings.

    A write conflict is retried a few times. Raises ``RejectedError`` if the request has to be
    changed, and ``ApiError`` if a later retry may help.
    """
    attempts = 1
    while True:
        try:
            with collected_warnings() as warnings:
                draft = with_data_loss(operation, await operation.plan(api))
            state = state_of(operation.one, draft.live)
            return replace(
                draft, state=state, server_warnings=tuple(map(_storable_warning, warnings))
            )
        except (ApiError, RejectedError) as error:
            # A controller may write the target between our read and our dry run.
            conflict = isinstance(error, ConflictError)
            if not (conflict and error.reason == "Conflict") or attempts == _DRY_RUN_ATTEMPTS:
                raise explained(request, operation, error) from error
        attempts += 1


def _storable_warning(text: str) -> str:
    """Return a warning of the API server without secrets, and short enough to store."""
    return clip(without_secrets(text), SERVER_WARNING_LIMIT)


def explained(
    request: ApprovalRequest, operation: Operation, error: ApiError | RejectedError
) -> ApiError | RejectedError:
    """Return a transient error as it is, and any other as a ``RejectedError`` with advice."""
    if is_transient(error):
        return error
    return RejectedError(*explanation(request, operation, error))


def _check_not_protected(resource: Resource, name: str) -> None:
    """Raise ``RejectedError`` for Countersign's own admission policies and CRDs.

    Approvals depend on those objects. Changes to Countersign's custom resources are rejected by the
    operations themselves.
    """
    is_admission = resource.group == "admissionregistration.k8s.io"
    is_crd = resource.group == "apiextensions.k8s.io"
    is_our_policy = is_admission and name.startswith("countersign-")
    is_our_crd = is_crd and is_our_group(name.partition(".")[2])
    if is_our_policy or is_our_crd:
        message = f"{resource.kind} {name} protects requests, so a request cannot change it."
        raise RejectedError("Invalid", f"{message} Use kubectl.")


def as_named(target: Target, resource: Resource) -> Target:
    """Return a target with its kind, API version and scope as the API server defines them."""
    own = built_in(resource.kind, resource.api_version)
    found = {"kind": resource.kind, "api_version": None if own else resource.api_version}
    scope = {} if resource.namespaced else {"namespace": None}
    return target.model_copy(update=found | scope)


def _check_count(operation: Operation, count: int) -> None:
    """Raise ``RejectedError`` if an operation targets more objects than one request allows."""
    if count > MAX_STEPS:
        message = (
            f"The request selects more than {MAX_STEPS} objects. Split it into several requests."
        )
        raise RejectedError("Invalid", message)
    if count > 1 and not operation.repeatable:
        message = (
            f"{operation.type} supports only one object per request. Create a request for each "
            "object."
        )
        raise RejectedError("Unsupported", message)
