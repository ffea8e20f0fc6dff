"""What the buttons of a playbook would propose for an incident."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import product

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident, Signal
from countersign.api.playbook import Playbook
from countersign.client.proposals import operations_of
from countersign.errors import RejectedError
from countersign.incidents.matching import alerts_for, fill
from countersign.operations.model.change import digest_of
from countersign.operations.model.operation import Operation


@dataclass(frozen=True)
class Repair:
    """A whole playbook, or its ``step`` if some of its steps are manual."""

    step: int | None
    operations: Sequence[Operation] = ()
    """With the alert's labels in place of the placeholders, if it has them."""
    manual: str | None = None
    shown: str | None = None
    """What its form sends back. None if it cannot be proposed."""
    waiting: ApprovalRequest | None = None
    """An open request for the same incident that proposes it already."""
    alert: Signal | None = None


def repairs_of(
    playbook: Playbook, incident: Incident, requests: Sequence[ApprovalRequest]
) -> list[Repair]:
    """Return one repair for each target with a firing alert. ``requests`` are the incident's."""
    steps, repairs = playbook.spec.steps, dict[object, Repair]()
    operations = [step.operation for step in steps if step.operation]
    parts: list[tuple[int | None, list[Operation]]] = [(None, operations)]
    if len(operations) < len(steps):
        parts = [
            (at, [step.operation] if step.operation else []) for at, step in enumerate(steps, 1)
        ]
    for (position, own), alert in product(parts, alerts_for(playbook, incident)):
        repair = _repair(position, own, alert, playbook, incident, requests)
        if position and not own:
            repair = Repair(position, manual=steps[position - 1].ssh)
        repairs.setdefault((position, repair.shown), repair)
    return list(repairs.values())


def _repair(
    step: int | None,
    operations: Sequence[Operation],
    alert: Signal,
    playbook: Playbook,
    incident: Incident,
    requests: Sequence[ApprovalRequest],
) -> Repair:
    namespace = playbook.metadata.namespace
    try:
        filled = [fill(each, alert).in_namespace(namespace) for each in operations]
    except RejectedError:
        return Repair(step, operations)
    shown = digest_of([incident.metadata.uid, *(each.to_json() for each in filled)])
    for request in requests:
        may_run = not (request.phase.terminal or request.spec.dry_run or request.spec.cancelled)
        if may_run and operations_of(request.spec.to_json(), request.metadata.namespace) == filled:
            return Repair(step, filled, shown=shown, waiting=request, alert=alert)
    return Repair(step, filled, shown=shown, alert=alert)
