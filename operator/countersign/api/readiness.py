"""Whether a request is open, has ended well, or has ended badly, and the conditions that say so.

Helm 4 and Flux read ``Reconciling`` and ``Stalled``, and ``kubectl wait`` can wait for ``Ready``.
``manifests/argocd/health.lua`` makes the same decision for Argo CD.
"""

from datetime import datetime
from enum import Enum, auto

from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.conditions import Condition, ConditionType, Status, with_condition
from countersign.api.outcome import Health, RequestOutcome
from countersign.api.phase import Phase


class Readiness(Enum):
    """The answer for a program that waits for a request."""

    OPEN = auto()
    ENDED_WELL = auto()
    ENDED_BADLY = auto()


_TRUE_CONDITION = {
    Readiness.OPEN: ConditionType.RECONCILING,
    Readiness.ENDED_WELL: ConditionType.READY,
    Readiness.ENDED_BADLY: ConditionType.STALLED,
}


def readiness_of(phase: Phase, outcome: RequestOutcome) -> Readiness:
    """A request has ended well if it has succeeded, unless it is a repair that is still Failing."""
    if not phase.terminal:
        return Readiness.OPEN
    is_failed_repair = outcome.health == Health.FAILING and not outcome.not_a_repair
    is_good = phase is Phase.SUCCEEDED and not is_failed_repair
    return Readiness.ENDED_WELL if is_good else Readiness.ENDED_BADLY


def with_readiness(
    status: ApprovalRequestStatus, outcome: RequestOutcome, now: datetime
) -> tuple[Condition, ...]:
    """Return the conditions of a status, with ``Ready`` and perhaps one of the other two."""
    phase = status.phase or Phase.PENDING
    readiness = readiness_of(phase, outcome)
    reason, message = str(phase), f"The request is {phase}."
    if readiness is Readiness.ENDED_BADLY and phase is Phase.SUCCEEDED:
        reason, message = Health.FAILING, "The request has succeeded, but its health is Failing."
    elif readiness is Readiness.ENDED_BADLY:
        message = status.message or message  # Helm shows it as its error.
    wanted: dict[ConditionType, Status] = {ConditionType.READY: "False"}
    wanted[_TRUE_CONDITION[readiness]] = "True"
    outdated = {*_TRUE_CONDITION.values()} - {*wanted}
    conditions = tuple(each for each in status.conditions if each.type not in outdated)
    for kind, value in wanted.items():
        # They name no generation, or `kubectl wait` would ignore them after a review raises it.
        conditions = with_condition(
            conditions, kind, value, reason, message, now=now, generation=None
        )
    return conditions
