"""Computes trust: how likely an operation is to succeed, from earlier executions.

Policies use it in ``autoApprove.trustAtLeast``. docs/concepts/trust.md explains the rules.
"""

import asyncio
from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from math import sqrt

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.playbook import Playbook, PlaybookOutcome, PlaybookState
from countersign.errors import RejectedError
from countersign.incidents.backends import Backends
from countersign.operations.flux import without_sources
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan import SEVERAL_OPERATIONS, Plan
from countersign.policy.requirement import TrustScore
from countersign.stores.records import Execution, ExecutionFilter

log = structlog.get_logger()
TRUST_RETRY_AFTER = timedelta(minutes=1)
_TRUST_TIMEOUT = 10.0
"""Seconds. Manual approval works even if the store hangs."""
HALF_LIFE = timedelta(days=30)
"""The age at which an execution counts half."""
Z = 1.96
"""Standard deviations for a confidence level of 95 %."""


class TrustProvider:
    """Calculates the trust in a request from playbooks and earlier executions."""

    def __init__(self, backends: Backends) -> None:
        self._store = backends.store
        self._incidents = backends.repository
        self._clock = backends.clock

    async def look_up(self, request: ApprovalRequest, plan: Plan) -> TrustScore:
        """The trust in a plan. Never raises: if it cannot be read, it is unknown."""
        by_playbook = request.spec.playbook is not None
        try:
            async with asyncio.timeout(_TRUST_TIMEOUT):
                if by_playbook:
                    return await self._by_playbook(request, plan)
                return await self._by_record(request, plan)
        except Exception as error:  # noqa: BLE001 - fall back to manual approval
            log.warning("trust could not be looked up", error=str(error) or type(error).__name__)
            what = "the playbook" if by_playbook else "the execution history"
            retry_at = self._clock.now() + TRUST_RETRY_AFTER
            return TrustScore(None, f"{what} cannot be read at the moment", retry_at)

    async def _by_playbook(self, request: ApprovalRequest, plan: Plan) -> TrustScore:
        name = request.spec.playbook or ""
        playbook = await self._incidents.playbook(request.metadata.namespace, name)
        return trust_by_playbook(request, plan, playbook, self._clock.now())

    async def _by_record(self, request: ApprovalRequest, plan: Plan) -> TrustScore:
        if not has_record(plan):
            what = f"{plan.type} earns trust only through a playbook, and the request follows none"
            return TrustScore(None, what)
        for playbook in await self._incidents.list_playbooks(
            request.metadata.namespace, PlaybookState.RETIRED
        ):
            if follows(request, plan, playbook):
                what = f"playbook {playbook.metadata.name}, which does the same, is Retired"
                return TrustScore(None, what)
        found = [(each, await self._store.executions(each)) for each in record_of(plan)]
        return trust_by_record(request, found, self._clock.now())


def _evidence_time(request: ApprovalRequest, now: datetime) -> datetime:
    """Return the time for which trust is computed.

    After the approval this is the time of the approval, so that trust does not decrease before the
    execution only because time passes.
    """
    return request.status.approved_at or now


# --- Trust in a playbook --------------------------------------------------------------------------


def trust_by_playbook(
    request: ApprovalRequest, plan: Plan, playbook: Playbook | None, now: datetime
) -> TrustScore:
    """Compute the trust in ``spec.playbook``, if the plan is the whole playbook."""
    name = request.spec.playbook
    if playbook is None:
        where = request.metadata.namespace
        return TrustScore(None, f"there is no playbook {name} in namespace {where}")
    if playbook.spec.state is not PlaybookState.APPROVED:
        return TrustScore(None, f"playbook {name} is {playbook.spec.state}, not Approved")
    if not follows(request, plan, playbook):
        if len(playbook.spec.steps) > 1:
            return TrustScore(None, f"playbook {name} is trusted only with all its steps in order")
        return TrustScore(None, f"no step of playbook {name} matches the plan")
    return TrustScore(playbook_trust(playbook, _evidence_time(request, now)), f"playbook {name}")


def playbook_trust(playbook: Playbook, now: datetime) -> float:
    """Compute the trust in a playbook from its outcomes."""
    if playbook.status.uid != playbook.metadata.uid:  # A deleted playbook of the same name.
        return 0.0
    return trust_of_outcomes(playbook, playbook.status.outcomes, now)


def trust_of_outcomes(
    playbook: Playbook, outcomes: Iterable[PlaybookOutcome], now: datetime
) -> float:
    """Compute the trust from those outcomes that are about the whole playbook."""
    whole = (each for each in outcomes if each.all_steps or len(playbook.spec.steps) == 1)
    return trust(((each.at, each.success) for each in whole), now)


def follows(request: ApprovalRequest, plan: Plan, playbook: Playbook) -> bool:
    """Whether the plan does exactly what all steps of the playbook do, in the same order.

    A step with a label selector never matches: anyone who can set labels could pick its targets.
    """
    namespace = request.metadata.namespace
    whole: list[Operation] = []
    for step in playbook.spec.steps:
        singles = per_object(step.operation, namespace) if step.operation else None
        if not singles:
            return False
        whole += singles
    return _as_proposed(request, whole) in _planned(request, plan)


def is_part_of(request: ApprovalRequest, plan: Plan, playbook: Playbook) -> bool:
    """Whether the plan is one of several steps of the playbook."""
    namespace, steps = request.metadata.namespace, playbook.spec.steps
    singles = (per_object(each.operation, namespace) for each in steps if each.operation)
    return len(steps) > 1 and any(
        _as_proposed(request, single) in _planned(request, plan) for single in singles if single
    )


def _planned(request: ApprovalRequest, plan: Plan) -> list[tuple[Operation, ...]]:
    """The operations of a plan, with and without the Flux sources, which a playbook may imply."""
    forms = ([step.operation for step in plan.steps], without_sources(plan))
    return [_as_proposed(request, form) for form in forms]


def _as_proposed(
    request: ApprovalRequest, operations: Iterable[Operation]
) -> tuple[Operation, ...]:
    namespace, uid = request.metadata.namespace, request.metadata.uid
    return tuple(operation.in_namespace(namespace).as_proposed(uid) for operation in operations)


def per_object(operation: Operation, namespace: str) -> tuple[Operation, ...] | None:
    """Split an operation into one per object, as in plans. None if its manifest is invalid."""
    try:
        parts = operation.in_namespace(namespace).split(namespace)
    except RejectedError:
        return None
    singles = (part.on(target) for part in parts for target in part.all_targets)
    return tuple(each.in_namespace(namespace) for each in singles)


# --- Trust in an operation ------------------------------------------------------------------------


def has_record(plan: Plan) -> bool:
    """Whether an operation can be trusted because of earlier executions.

    It cannot if its effect depends on its parameters, as that of ``Exec`` and ``Patch`` does.
    Several steps earn trust only as a playbook.
    """
    return plan.type != SEVERAL_OPERATIONS and plan.steps[0].operation.earns_trust


def record_of(plan: Plan) -> tuple[ExecutionFilter, ...]:
    """Return a filter for each target, which selects earlier executions of the same operation."""
    targets = (step.target for step in plan.steps)
    names = dict.fromkeys(f"{each.namespace or ''}/{each.kind}/{each.name}" for each in targets)
    return tuple(ExecutionFilter(operation=str(plan.type), target=name) for name in names)


def trust_by_record(
    request: ApprovalRequest,
    found: Iterable[tuple[ExecutionFilter, Sequence[Execution]]],
    now: datetime,
) -> TrustScore:
    """Compute the trust in an operation: the lowest of all targets.

    ``found`` has the filters of ``record_of``, each with the executions that match it.
    """
    at = _evidence_time(request, now)
    scores = {
        wanted: trust(
            ((each.finished_at, each.success) for each in executions if not each.inconclusive), at
        )
        for wanted, executions in found
    }
    lowest = min(scores, key=scores.__getitem__)
    target = (lowest.target or "").lstrip("/")
    return TrustScore(scores[lowest], f"{lowest.operation} of {target}")


# --- The score ------------------------------------------------------------------------------------


def trust(outcomes: Iterable[tuple[datetime, bool]], now: datetime) -> float:
    """Return a lower bound of the success rate, from 0 to 1; 0 without outcomes.

    This is the lower end of the Wilson score interval. ``outcomes`` has the time of each execution,
    and whether it succeeded. Their weights halve every ``HALF_LIFE``.
    """
    successes = failures = 0.0
    for at, success in outcomes:
        age = max(0.0, (now - at) / HALF_LIFE)  # Clocks differ, so it could be negative.
        if success:
            successes += 0.5**age
        else:
            failures += 0.5**age
    if successes == 0:
        return 0.0
    # The usual formula subtracts similar numbers, which is inexact for few successes.
    share = successes / (successes + failures)
    spread = Z * sqrt(share * failures + Z**2 / 4)
    return min(1.0, share * successes / (successes + Z**2 / 2 + spread))
