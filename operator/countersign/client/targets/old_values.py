"""The present values of a ConfigMap, which plans leave out because more users can read plans."""

from __future__ import annotations

from collections.abc import Mapping

from countersign.api.approval_request import ApprovalRequest
from countersign.client.api import Client, gather
from countersign.cluster.connection import Call
from countersign.cluster.interface import ObjectPath
from countersign.cluster.objects import part, strings
from countersign.errors import ApiError
from countersign.operations.model.plan import PlanStep
from countersign.operations.objects.differences import field_path
from countersign.operations.objects.secrets import HIDDEN
from countersign.view.request import OldValues


async def read(client: Client, request: ApprovalRequest) -> OldValues:
    """The values that the plan hides, as far as the user may read them.

    They stay hidden if the ConfigMap has changed since the plan was made.
    """
    steps = request.status.plan.steps if request.status.plan else ()
    found = await gather(*(_of_step(client, each) for each in steps))
    values: dict[str, dict[str, str]] = {}
    for step, each in zip(steps, found, strict=True):
        if each:  # Several steps can change one object.
            values.setdefault(step.target.uid or "", {}).update(each)
    return values


async def _of_step(client: Client, step: PlanStep) -> Mapping[str, str]:
    target, prefix = step.target, f"{HIDDEN} version "
    hidden = {
        each.field: each.before for each in step.in_full if (each.before or "").startswith(prefix)
    }
    if target.kind != "ConfigMap" or not hidden:
        return {}
    try:
        path = ObjectPath("v1", "configmaps", target.namespace, target.name)
        live = await client.connection.request(Call("GET", path.url))
    except ApiError:  # The user may not read it, or it was deleted.
        return {}
    if set(hidden.values()) != {f"{prefix}{part(live, 'metadata').get('resourceVersion')}"}:
        return {}
    values = {field_path("data", key): value for key, value in strings(live, "data").items()}
    return {field: value for field, value in values.items() if field in hidden}
