"""The service account as which an action runs code of the requester's choice."""

from countersign.cluster.interface import JsonObject, ServiceAccount
from countersign.cluster.objects import part
from countersign.cluster.pod_spec import POD_SPECS
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.objects.differences import compare


def account_of_new_code(operation: Operation, draft: Draft) -> ServiceAccount | None:
    """The service account of pods in which the requester chooses what runs; None if in none.

    That is a command, or any change of a pod's spec except its resources.
    """
    if operation.argv:
        return _account(operation, part(draft.live, "spec"))
    for path in POD_SPECS:
        spec = part(draft.after, *path)
        differences = compare(part(draft.live, *path), spec) if "containers" in spec else ()
        if any(difference.path[2:3] != ("resources",) for difference in differences):
            return _account(operation, spec)
    return None


def _account(operation: Operation, spec: JsonObject) -> ServiceAccount:
    name = str(spec.get("serviceAccountName") or "default")
    return ServiceAccount(operation.one.namespace or "", name)
