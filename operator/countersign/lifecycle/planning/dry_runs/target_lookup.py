"""Finds the workload for a name without a kind, and the pod for ``kubectl exec deploy/web``.

The plan then is the same as if the request had named that object. So approvers, policies and the
digest see the object that is acted on.
"""

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Api
from countersign.cluster.pods import Pod, selected_pods
from countersign.errors import AbsentError, RefusedError, RejectedError
from countersign.lifecycle.api_errors import explanation
from countersign.operations.bases.stamp import path_of
from countersign.operations.model.lookup import kinds_to_search, needs_lookup
from countersign.operations.model.operation import Operation
from countersign.operations.model.target import Target


async def look_up(request: ApprovalRequest, operation: Operation, api: Api) -> Operation:
    """Return the operation with a concrete target: a named workload's kind, or a pod for exec.

    Raises ``RejectedError`` if the request has to be changed, ``ApiError`` if a retry may help.
    """
    if not needs_lookup(operation):
        return operation
    target = operation.one
    try:
        found = await (_pod_of(target, api) if target.kind else _find_workload(operation, api))
    except RefusedError as error:
        # The advice depends on a kind, and the built-in roles cover all workloads or none.
        named = operation.on(target.of_kind(target.kind or "Deployment"))
        raise RejectedError(*explanation(request, named, error)) from error
    return operation.on(found)


async def _find_workload(operation: Operation, api: Api) -> Target:
    """Find the one workload, of any kind, that has the name of the operation's target.

    Raises ``RejectedError`` if there is none, if there are several, or if the operation does not
    support its kind. Raises ``ApiError`` if a kind cannot be read.
    """
    target = operation.one
    candidates = map(target.of_kind, kinds_to_search(type(operation)))
    found = [each for each in candidates if await _exists(each, api)]
    if not found:
        raise RejectedError(
            "TargetNotFound",
            f"Namespace {target.namespace} has no workload named {target.name}. Check the name "
            "and the namespace, or write KIND/NAME.",
        )
    if len(found) > 1:
        names = ", ".join(each.short.lower() for each in found)
        raise RejectedError(
            "Invalid", f"Several workloads are named {target.name}. Write one of these: {names}."
        )
    if not operation.works_on(found[0]):
        raise RejectedError(
            "Unsupported",
            f"{operation.type} does not work on {found[0].described}. To change it, propose "
            "kubectl patch.",
        )
    return found[0]


async def _exists(target: Target, api: Api) -> bool:
    """Whether the target exists in the cluster. Raises ``ApiError`` if it cannot be read."""
    try:
        await api.get(await path_of(api, target))
    except AbsentError:
        return False
    return True


async def _pod_of(target: Target, api: Api) -> Target:
    """Choose a running pod of the target, as kubectl does. Raises ``RejectedError`` if none."""
    selected = await selected_pods(api, await api.get(await path_of(api, target)), target.kind)
    running = [pod for pod in selected if pod.phase == "Running" and not pod.is_leaving]
    if not running:
        raise RejectedError(
            "TargetNotFound",
            f"{target.described} has no running pod. Propose the command again when it has one.",
        )
    name = min(running, key=_preference).name
    return Target(kind="Pod", name=name, namespace=target.namespace)


def _preference(pod: Pod) -> tuple[bool, str, int, str, str]:
    """Return the key that sorts pods as kubectl does.

    Ready pods come first, then those that are ready for longest, have the fewest restarts, and are
    oldest.
    """
    ready_since = pod.readiness_changed if pod.is_ready else None
    restarts = max((c.restarts for c in pod.containers if not c.is_init), default=0)
    return not pod.is_ready, str(ready_since or ""), restarts, str(pod.created or ""), pod.name
