"""Requests that were rolled back, undone or succeeded, and plans that meet them again."""

from countersign.api.approval_request import ApprovalRequest
from countersign.api.status import UndoneStep
from countersign.evidence.setbacks import setback_period_of
from countersign.operations.model.change import Change
from countersign.operations.model.operation import OPERATIONS
from countersign.operations.model.plan_format import SEQUENCE_FORMAT
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import Target
from tests.support.objects.builders import after, plan_of, request, step

CONTAINER = "spec.template.spec.containers[main]"
HOUR, DAY = 3600, 86_400


def image(new: object, old: object = 1) -> Change:
    return Change(
        field=f"{CONTAINER}.image", before=f"example/web:{old}", after=f"example/web:{new}"
    )


def variable(new: str | None, old: str | None = None, name: str = "MODE") -> Change:
    return Change(field=f"{CONTAINER}.env[{name}].value", before=old, after=new)


def back(change: Change) -> Change:
    return Change(field=change.field, before=change.after, after=change.before)


def setting(*changes: Change, name: str = "web", kind: str = "Deployment") -> PlanStep:
    """A step that writes these changes."""
    target = Target(kind=kind, name=name, namespace="shop")
    patch = {"type": "Patch", "target": target, "patch": {"patch": "{}"}}
    return step(OPERATIONS["Patch"].model_validate(patch), changes=changes)


def returning(*changes: Change) -> PlanStep:
    """A ``rollout undo`` of web with these changes."""
    target = Target(kind="Deployment", name="web", namespace="shop")
    revision = Change(field="spec.template", before="revision 3", after="revision 2")
    return step(OPERATIONS["RollbackRollout"](target=target), changes=(revision, *changes))


def ran(
    name: str,
    *steps: PlanStep,
    at: float = 0,
    progress: dict | None = None,
    phase="Succeeded",
    **spec,
) -> ApprovalRequest:
    """A request whose steps have run ``at`` seconds after the start, with its memory."""
    planned = plan_of(*(own.model_copy(update={"format": SEQUENCE_FORMAT}) for own in steps))
    planned = planned.model_copy(update={"tries_again": spec.pop("tries_again", None)})
    entries = [
        {"step": index, "state": "Succeeded", "changed": True, "started_at": after(at)}
        for index in range(len(steps))
    ]
    status = {
        "phase": phase,
        "plan": planned,
        "approved_at": after(at),
        "progress": {"writer": "", "steps": entries, **(progress or {})},
    }
    return remembered(request(name=name, uid=name, status=status, **{"created": after(at)} | spec))


def rolled_back(
    name: str, *steps: PlanStep, at: float = 0, restored=None, failure=None, **spec
) -> ApprovalRequest:
    """A request that its URL has rolled back. ``restored`` are the only changes that it reversed."""
    rollback = [
        {
            "step": index,
            "state": "Succeeded",
            "changed": True,
            "started_at": after(at),
            "reversal": {"target": own.target, "changes": [*map(back, restored or own.changes)]},
        }
        for index, own in enumerate(steps)
    ]
    by_url = {"cause": "UrlWorse", "symptom": {"url_check": "cart"}}
    failure = {"reason": "CheckFailed", "message": "", "roll_back": True, **(failure or by_url)}
    progress = {"rollback": rollback, "failure": failure}
    return ran(name, *steps, at=at, progress=progress, **{"phase": "Failed"} | spec)


def undone(original: ApprovalRequest, by: str, at: float = 0) -> ApprovalRequest:
    steps = tuple(UndoneStep(step=own.index, by=by, at=after(at)) for own in original.steps)
    status = original.status.model_copy(update={"undone_steps": steps, "undone_by": by})
    return remembered(original.with_status(status))


def remembered(of: ApprovalRequest) -> ApprovalRequest:
    return of.with_status(of.status.model_copy(update={"memory": setback_period_of(of)}))
