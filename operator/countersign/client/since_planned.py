"""Finds out what has happened to the targets of a pending request since it was planned.

The operator reads them again only after the approval, so approvers read them as themselves.
"""

from dataclasses import dataclass, replace

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import SETBACK_STATE
from countersign.api.phase import Phase
from countersign.client.api import Client
from countersign.client.targets.live_objects import read_revisions
from countersign.client.transport import listing
from countersign.client.transport.decoding import read_or_none
from countersign.client.transport.gather import gather
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.kinds import built_in
from countersign.errors import AbsentError, ApiError, RejectedError, StaleError
from countersign.evidence.related_requests import related
from countersign.evidence.setbacks import compare, values_of
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.template_version import TemplateVersion
from countersign.schema.resources import API_VERSION, PLURAL
lazy from countersign.client.proposals import denied_like
lazy from countersign.policy.requirements.undo import changed_since
lazy from countersign.view.setback import setback_notice

TARGET_DELETED = "its target was deleted"
_PLANNED_AGAIN = (
    "After the last approval, it will be planned again. If only a rollback has changed it, it can "
    "then run at once. Otherwise, it needs new approvals."
)
_WILL_FAIL = "If the request is approved now, it will fail."


@dataclass(frozen=True)
class Targets:
    """What has become of a plan's objects: all were deleted, or how one of them has changed."""

    deleted: bool = False
    change: str | None = None
    fails: bool = False
    """Whether that change makes the request fail, instead of getting it a new plan."""

    @property
    def obstacle(self) -> str | None:
        """Why the request can no longer run, even with a new plan; None if it may."""
        if self.deleted:
            return TARGET_DELETED
        return "its target has changed, so it would fail" if self.fails else None


async def targets_and_notice(
    client: Client, request: ApprovalRequest
) -> tuple[Targets, str | None]:
    """Read a Pending request's targets, and any warning about what its status does not show."""
    if request.phase is not Phase.PENDING:
        return Targets(), None
    body = {"metadata": {"namespace": request.metadata.namespace}, "spec": request.spec.to_json()}
    targets, denied, overwritten, setback = await gather(
        look_at_targets(client, request),
        denied_like(client, body),
        _later_changes(client, request),
        _new_setback(client, request),
    )
    consequence = _WILL_FAIL if targets.fails else _PLANNED_AGAIN
    changes = " ".join(filter(None, (targets.change, setback)))
    texts = [f"{changes} {consequence}"] if changes else []
    texts += (
        f"{name} has changed since request {request.spec.undoes}. This undo overwrites that too."
        for name in overwritten
    )
    if denied is not None:
        texts.append(f"{denied.key} proposed the same. {denied.status.message}")
    return targets, " ".join(texts) or None


async def _new_setback(client: Client, request: ApprovalRequest) -> str | None:
    """Return the warning that the plan brings back what was rolled back after it was made."""
    plan = request.current_plan
    if plan is None or not values_of(plan.steps):
        return None
    try:
        pages = client.pages(request.metadata.namespace, f"{SETBACK_STATE}=Active")
        items = [*page async for page in pages]
    except ApiError:
        return None
    others = filter(None, map(read_or_none, related(items, plan.steps)))
    found = compare(request, plan.steps, others, client.now()).setback
    is_known = found and plan.setback and plan.setback.request == found.request
    if found is None or found.is_outdated or is_known:
        return None
    return setback_notice(request, found).text


async def _later_changes(client: Client, request: ApprovalRequest) -> list[str]:
    """Return the targets in which an undo reverses more than the request that it names."""
    if (name := request.spec.undoes) is None or (plan := request.current_plan) is None:
        return []
    path = ObjectPath(API_VERSION, PLURAL, request.metadata.namespace, name)
    try:
        undone = read_or_none(await client.connection.request(Call("GET", path.url)))
    except ApiError:
        return []
    return [*map(str, changed_since(plan, undone))] if undone else []


async def look_at_targets(client: Client, request: ApprovalRequest) -> Targets:
    """Read the objects of the plan, which the operator does only after it was approved.

    What the user may not read counts as unchanged.
    """
    plan = request.current_plan
    if plan is None:
        return Targets()
    # A later step on the same object starts from what the earlier ones leave.
    first = {step.target.identity: step for step in reversed(plan.steps)}
    found = await gather(*(_check_target(client, step) for step in reversed(first.values())))
    worst = max(found, key=lambda each: (each.fails, each.change is not None), default=Targets())
    return replace(worst, deleted=all(each.deleted for each in found))


async def _check_target(client: Client, step: PlanStep) -> Targets:
    """Read the target of a step, and report whether it was deleted or changed since the plan."""
    target, operation = step.target, step.operation
    resource = built_in(target.kind, target.api_version)
    if resource is None or target.uid is None:
        return Targets()
    path = ObjectPath(target.api_version, resource.plural, target.namespace, target.name)
    # Other plans depend on more than their target.
    is_compared = not operation.other_permissions and target.kind != "Secret"
    accept = (
        "application/json"
        if is_compared or operation.restores_revision
        else listing.METADATA_OF_ONE
    )
    try:
        live = await client.connection.request(Call("GET", path.url, accept=accept))
        if operation.restores_revision:
            await _check_revisions(client, step, live)
        elif is_compared:
            operation.check_as_planned(step.planned, live)
        if accept != listing.METADATA_OF_ONE:
            step.planned.check_same_template(TemplateVersion.of(live))
    except (StaleError, RejectedError) as error:
        return Targets(change=str(error), fails=isinstance(error, RejectedError))
    except ApiError as error:
        return Targets(deleted=isinstance(error, AbsentError))
    return Targets()


async def _check_revisions(client: Client, step: PlanStep, live: JsonObject) -> None:
    """Check a ``rollout undo`` against its workload's revisions, if the user may list them."""
    if (keepers := await read_revisions(client, step.target, live)) is not None:
        step.operation.check_revisions(step.planned, live, keepers)
