"""Keeps a request from changing the rules that decide on requests.

These are Countersign's role bindings, the protection of a namespace, and the labels by which
policies select it. RBAC cannot exclude a name or a label from a permission.
"""

from collections.abc import Iterable, Sequence

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Cluster, JsonObject
from countersign.cluster.kinds import built_in
from countersign.cluster.objects import matches, strings
from countersign.errors import RejectedError
from countersign.lifecycle.planning.dry_runs.dry_run import dry_run
from countersign.operations.bases.simulation import Simulation
from countersign.operations.grants.limits import is_own_object
from countersign.operations.model.plan_step import PlanStep
from countersign.policy.approval_policy import ParsedPolicy
from countersign.schema.resources import PROTECTION_LABEL, WRITERS_ANNOTATION

_BY_HAND = "Ask an administrator to make this change."


def check_role_bindings(steps: Iterable[PlanStep]) -> None:
    """Raise ``RejectedError`` if a step targets a RoleBinding of ``setup`` or the chart."""
    for target in (step.target for step in steps):
        resource = built_in(target.kind, target.api_version)
        if resource is not None and resource.namespaced and is_own_object(resource, target.name):
            raise RejectedError("Invalid", f"{target.described} belongs to Countersign. {_BY_HAND}")


def remaining_steps(request: ApprovalRequest) -> list[PlanStep]:
    """Return the steps of a request's plan that are not recorded as applied or ended."""
    plan, progress = request.status.plan, request.progress
    past = {
        entry.step for entry in (progress.steps if progress else ()) if entry.state != "Started"
    }
    return [step for index, step in enumerate(plan.steps if plan else ()) if index not in past]


async def namespace_objection(
    cluster: Cluster,
    request: ApprovalRequest,
    steps: Sequence[PlanStep],
    policies: Sequence[ParsedPolicy],
    *,
    is_running: bool = False,
) -> str | None:
    """Return why the steps must not change a Namespace as they would now; None if they may.

    A request must not change a namespace's protection, its owners, or which policies select it. The
    steps are dry-run again, because a plan has only descriptions of values, and the other labels
    may have changed.

    Raises the errors of ``dry_run``. If the request ``is_running``, a step that the API server
    rejects is skipped: it has been applied already, or it is about to fail.
    """
    view = Simulation(cluster.acting_as(request.service_account))
    originals: dict[str, JsonObject | None] = {}
    for step in steps:
        if (step.target.api_version, step.target.kind) != ("v1", "Namespace"):
            continue
        try:
            draft = await dry_run(request, step.operation, view)
        except RejectedError:
            if is_running:
                continue
            raise
        view.next_step()
        # Also for a Namespace that is deleted and created again. A new one has no rules to leave.
        before = originals.get(step.target.name) or draft.live
        originals[step.target.name] = before
        if before is None or not draft.changes or step.is_deletion:
            continue
        if objection := _objection(step.described, before, draft.after, policies):
            return f"{objection} {_BY_HAND}"
    return None


def _objection(
    namespace: str, before: JsonObject, after: JsonObject | None, policies: Sequence[ParsedPolicy]
) -> str | None:
    """Return why a change to a Namespace is forbidden; None if it is allowed.

    It is forbidden if it alters the protection, the owners, or which policies select the namespace.
    """
    if after is None or _protection(before) != _protection(after):
        return f"A request cannot change the protection of {namespace}."
    # The garbage collector deletes an object whose owner is missing, without the delete verb.
    if before["metadata"].get("ownerReferences") != after["metadata"].get("ownerReferences"):
        return f"A request cannot change the owners of {namespace}."
    old, new = (strings(state, "metadata", "labels") for state in (before, after))
    for policy in policies:
        selector = policy.namespace_selector
        if selector and matches(selector.to_json(), old) != matches(selector.to_json(), new):
            return f"A request cannot change whether policy {policy.name} selects {namespace}."
    return None


def _protection(namespace: JsonObject) -> tuple[str | None, str | None]:
    """Return a Namespace's protection label and its annotation that lists the writers."""
    return (
        strings(namespace, "metadata", "labels").get(PROTECTION_LABEL),
        strings(namespace, "metadata", "annotations").get(WRITERS_ANNOTATION),
    )
