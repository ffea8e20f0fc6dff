"""What an undo would change, and whether it would wait for an approver, before it is proposed.

Only the operator can plan it. The preview reverses the plan of the request, so it assumes that the
targets still have the values that the request has set.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Literal

from countersign.api.approval_request import ApprovalRequest
from countersign.client import policies
from countersign.client.api import Client, Person, gather
from countersign.client.proposals import undo_spec
from countersign.client.proposing.undo_operations import caveats
from countersign.client.targets import old_values
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.operations.model.change import Change
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan import Plan, PlanStep
from countersign.operations.model.risk import Risk
from countersign.operations.model.safeguards import NO_SAFEGUARDS
from countersign.operations.objects.differences import EMPTIED
from countersign.operations.objects.secrets import HIDDEN
from countersign.policy.assessment import assess
from countersign.view.changes.net import net_change
from countersign.view.model import NetChange

Start = Literal["immediately", "unknown", "after approval"]
_STARTS: dict[Start, Phrase] = {
    "immediately": Phrase("It runs immediately, unless its targets have changed or it is riskier."),
    "unknown": Phrase("It may run immediately, if a policy allows that."),
    "after approval": Phrase("It runs only after another user approves it."),
}
_RESTARTED = Change(field="spec.template.metadata.annotations.restartedAt", after="now")


@dataclass(frozen=True)
class UndoPreview:
    """``warnings`` name what it leaves out, and the unhealthy workloads that it can bring back."""

    change: NetChange
    warnings: tuple[str, ...]
    start: Start
    when: str


async def preview_undo(
    client: Client, request: ApprovalRequest, person: Person, language: Language
) -> UndoPreview:
    """Preview the undo of a request that has ``undoable_steps``. Raises ``ApiError``."""
    plan = expected_plan(request)
    spec = undo_spec(request, None, person) | {"requestedBy": person.name}
    metadata = {"name": "undo", "namespace": request.metadata.namespace, "uid": ""}
    undo = ApprovalRequest.model_validate(
        {
            "metadata": metadata | {"creationTimestamp": client.now(), "resourceVersion": ""},
            "spec": spec | {"operation": plan.steps[0].operation},
        }
    )
    undo = undo.with_status(undo.status.model_copy(update={"plan": plan}))
    values, start = await gather(
        old_values.read(client, undo), _start(client, undo, plan, request.status.risk_level)
    )
    before = Phrase("Unhealthy before the request: {state}")
    states = (language.translate(f"{workload.described}.") for workload in plan.unhealthy or ())
    warnings = (
        *(language.word(before.of(state=state)) for state in states),
        language.translate(caveats(request)),
    )
    change = net_change(plan, language, values)
    return UndoPreview(change, tuple(filter(None, warnings)), start, language.word(_STARTS[start]))


async def _start(client: Client, undo: ApprovalRequest, plan: Plan, risk: Risk | None) -> Start:
    """Apply the policies. An undo usually has the risk of its request, but can have another."""
    context = await policies.whole_context(client, undo)
    if context is None:
        return "unknown"
    by_risk = {other: assess(undo, plan, context, client.now(), other) for other in Risk}
    usual = by_risk[risk or Risk.CRITICAL]
    if usual.approval is not None and not (usual.blockers or usual.delays):
        return "immediately"
    is_possible = any(other.approval or other.may_be_automatic for other in by_risk.values())
    return "unknown" if is_possible else "after approval"


def expected_plan(request: ApprovalRequest) -> Plan:
    """Return the plan of a request with the reverse of each step that is left to undo."""
    if (plan := request.status.plan) is None:
        raise ValueError("a request without a plan has nothing to undo")
    undoing = request.undo_of(request.left_to_undo or request.undoable_steps)
    steps = tuple(_reversed(step.planned, undo) for step, undo in undoing)
    return plan.model_copy(update={"steps": steps, "safeguards": NO_SAFEGUARDS})


def _reversed(done: PlanStep, undo: Operation) -> PlanStep:
    target = done.target.model_copy(update={"kind": undo.one.kind, "name": undo.one.name})
    return PlanStep.model_construct(
        operation=undo,
        target=target,
        summary="",
        changes=(_RESTARTED,) if undo.is_restart else tuple(_reversed_changes(done)),
        undo=None if undo.is_restart or undo.is_deletion or undo.values_from else done.operation,
    )


def _reversed_changes(done: PlanStep) -> Iterator[Change]:
    for change in done.in_full:
        if change.before != EMPTIED and not done.operation.in_words(change):
            after = HIDDEN if (change.before or "").startswith(HIDDEN) else change.before
            yield Change(field=change.field, before=change.after, after=after)
