"""What the buttons of a playbook would propose for an incident."""

from collections.abc import Sequence
from dataclasses import dataclass

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident
from countersign.api.playbook import Playbook
from countersign.client.proposals import operations_of
from countersign.errors import RejectedError
from countersign.incidents.matching import fill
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


def repairs_of(
    playbook: Playbook, incident: Incident, requests: Sequence[ApprovalRequest]
) -> list[Repair]:
    """``requests`` are those for the incident."""
    steps = playbook.spec.steps
    if len(operations := [step.operation for step in steps if step.operation]) == len(steps):
        return [_repair(None, operations, playbook, incident, requests)]
    return [
        _repair(number, [step.operation], playbook, incident, requests)
        if step.operation
        else Repair(number, manual=step.ssh)
        for number, step in enumerate(steps, 1)
    ]


def _repair(
    step: int | None,
    operations: Sequence[Operation],
    playbook: Playbook,
    incident: Incident,
    requests: Sequence[ApprovalRequest],
) -> Repair:
    namespace = playbook.metadata.namespace
    try:
        filled = [fill(each, playbook, incident).in_namespace(namespace) for each in operations]
    except RejectedError:
        return Repair(step, operations)
    shown = digest_of([incident.metadata.uid, *(each.to_json() for each in filled)])
    for request in requests:
        may_run = not (request.phase.terminal or request.spec.dry_run or request.spec.cancelled)
        if may_run and operations_of(request.spec.to_json(), request.metadata.namespace) == filled:
            return Repair(step, filled, shown=shown, waiting=request)
    return Repair(step, filled, shown=shown)
