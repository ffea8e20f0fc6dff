"""The few facts about a request that policies need, also of earlier requests."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import NamedTuple

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import COMPLETED_ON
from countersign.api.conditions import ConditionType
from countersign.api.phase import MOVING, Phase
from countersign.api.progress import ExecutionProgress
from countersign.api.status import ApprovalMode
from countersign.api.url_progress import UrlProgress
from countersign.errors import OUTCOME_UNKNOWN
from countersign.operations.model.change import digest_of
from countersign.operations.model.checks import Page
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.risk import Risk
from countersign.operations.model.target import FUTURE_UID

_CLOCK_SKEW = timedelta(minutes=5)


@dataclass(frozen=True, slots=True)
class TargetRef:
    """One object that a request changes; ``exists`` is false if the request creates it.

    The pod of a test has the name that was proposed, and the UID of its request in ``test_of``.
    """

    kind: str
    namespace: str | None
    name: str
    exists: bool = True
    test_of: str | None = None

    @property
    def in_namespace(self) -> str | None:
        """The target's namespace: its name for a Namespace, None for other cluster-scoped kinds."""
        return self.name if self.kind == "Namespace" else self.namespace


@dataclass(frozen=True, slots=True)
class RequestFacts:
    """What a request does to which objects, how risky that is, and who proposed it.

    ``steps`` has a digest of each operation with its target and parameters. ``undoes`` is the name
    of the request that it undoes.
    """

    uid: str
    namespace: str
    name: str
    requester: str
    risk: Risk
    operations: tuple[str, ...]
    targets: tuple[TargetRef, ...]
    steps: frozenset[str] = frozenset()
    undoes: str | None = None
    parts: tuple[RequestFacts, ...] = ()
    """For a sequence, the facts about each step, with that step's risk."""
    implied: tuple[RequestFacts, ...] = ()
    """What can run in addition to the steps: their rollbacks, and deletions of stuck pods."""
    reached: frozenset[str] = frozenset()
    """The namespaces in which a controller changes objects for it. They may not exist here."""
    size: int = 1
    """How often it counts toward a limit: once for each object that it changes."""
    commands: frozenset[tuple[str, ...]] = frozenset()
    """The words of each step, if the request only runs commands in containers."""
    is_critical_for_reading_files: bool = False
    """Whether the risk is critical only because the pod of a command has read-only mounts."""

    @property
    def at_overall_risk(self) -> tuple[RequestFacts, ...]:
        """Each step with the risk of the request; without parts, the request itself."""
        return tuple(replace(each, risk=self.risk) for each in self.parts) or (self,)

    @property
    def views(self) -> tuple[RequestFacts, ...]:
        """The sets of facts that a policy is matched against; one match is enough.

        Each step and each implied operation appears with its own risk and with that of the request,
        so that adding a riskier step does not hide another step from a policy.
        """
        raised = (replace(each, risk=self.risk) for each in self.implied)
        return (*self.at_overall_risk, *self.parts, *self.implied, *raised)

    @property
    def other_namespaces(self) -> frozenset[str]:
        """The namespaces of its targets and those that it reaches, without its own."""
        return (_namespaces(self.targets) | self.reached) - {self.namespace}

    @property
    def existing_namespaces(self) -> frozenset[str]:
        """Its own namespace and those of its targets, without those that it creates."""
        existing = (each for each in self.targets if each.exists or each.kind != "Namespace")
        return _namespaces(existing) | {self.namespace}


def _namespaces(targets: Iterable[TargetRef]) -> frozenset[str]:
    return frozenset(each.in_namespace for each in targets if each.in_namespace is not None)


def facts_of(request: ApprovalRequest, plan: Plan, risk: Risk | None = None) -> RequestFacts:
    """The facts about a request and its plan. An unknown risk counts as critical."""
    facts = _facts(request, plan.steps, risk or request.status.risk_level or Risk.CRITICAL)
    facts = replace(facts, is_critical_for_reading_files=bool(plan.critical_for_reading_files))
    if all(step.risk is None for step in plan.steps):
        return facts  # The objects of a single action are assessed together.
    parts = tuple(_facts(request, (step,), step.risk or facts.risk) for step in plan.steps)
    rollbacks = tuple(
        facts
        for part, step in zip(parts, plan.steps, strict=True)
        if plan.has_rollback
        for facts in _rollback_facts(part, step)
    )
    deletions = tuple(
        _deletion_facts(part, step, step.replaces_stuck_pods)
        for part, step in zip(parts, plan.steps, strict=True)
        if step.replaces_stuck_pods
    )
    return replace(facts, parts=parts, implied=(*rollbacks, *deletions))


def _rollback_facts(part: RequestFacts, step: PlanStep) -> Iterator[RequestFacts]:
    """Each operation that the rollback of a step can run."""
    namespace = step.target.namespace
    if step.rollback and step.undo is not None:
        yield replace(part, operations=(step.undo.type,))
    if step.restart_after:
        workload = TargetRef(step.restart.one.kind, namespace, step.restart.one.name or "")
        yield replace(part, operations=(step.restart.type,), targets=(workload,))
    if step.deletes_stuck_pods:
        yield _deletion_facts(part, step, [f"{step.restart.one.name}-0"])


def _deletion_facts(part: RequestFacts, step: PlanStep, pods: Iterable[str]) -> RequestFacts:
    targets = (TargetRef("Pod", step.target.namespace, name) for name in pods)
    return replace(part, operations=("DeletePod",), targets=(*part.targets, *targets))


def _facts(request: ApprovalRequest, steps: Sequence[PlanStep], risk: Risk) -> RequestFacts:
    uid = request.metadata.uid
    return RequestFacts(
        uid=uid,
        namespace=request.metadata.namespace,
        name=request.metadata.name,
        requester=request.spec.requested_by or "",
        risk=risk,
        operations=tuple(dict.fromkeys(step.operation.type for step in steps)),
        targets=tuple(_target(step, uid) for step in steps),
        steps=frozenset(digest_of(step.operation.as_proposed(uid).to_json()) for step in steps),
        undoes=request.spec.undoes,
        size=len({step.target.identity for step in steps if step.changes}) or 1,
        reached=frozenset(
            name for step in steps for name in step.operation.reached_namespaces(step.in_full)
        ),
        commands=_commands(steps),
    )


def only_runs_commands(plan: Plan | None) -> bool:
    """Whether a plan could be that of a listed command."""
    return plan is not None and bool(_commands(plan.steps))


def _commands(steps: Sequence[PlanStep]) -> frozenset[tuple[str, ...]]:
    if any(not step.operation.argv or step.waits or step.waits_before for step in steps):
        return frozenset()
    return frozenset(tuple(step.operation.argv) for step in steps)


def _target(step: PlanStep, request_uid: str) -> TargetRef:
    target = step.target
    if step.is_test:
        name = step.operation.as_proposed(request_uid).one.name or ""
        return TargetRef(target.kind, target.namespace, name, exists=False, test_of=request_uid)
    exists = target.uid not in (None, FUTURE_UID)
    return TargetRef(target.kind, target.namespace, target.name, exists)


# --- Earlier approvals ----------------------------------------------------------------------------


class GuardedUrl(NamedTuple):
    """A URL that a running request checks, with its rounds so far."""

    page: Page
    progress: UrlProgress


@dataclass(frozen=True, slots=True)
class PastApproval:
    """A request that was approved, and when it was last active.

    ``recorded`` are the times in its status, which may be in the future if a clock was wrong.
    ``version`` is the request's resource version, ``ended_version`` the first one after its
    execution. ``failed`` means that it has changed nothing. ``urls`` are those that it checks, if
    it has made a change, and ``changed_until`` is the end of its changes; None while they go on.
    """

    facts: RequestFacts
    approved_at: datetime
    last_active: datetime
    automatic: bool = False
    recorded: tuple[datetime, ...] = ()
    version: int = 0
    running: bool = False
    ended_version: int = 0
    failed: bool = False
    urls: frozenset[Page] = frozenset()
    changed_until: datetime | None = None
    is_listed_command: bool = False
    guarded_urls: tuple[GuardedUrl, ...] = ()
    """The URLs that it checks, while it can still roll back its changes or is doing so."""
    waited_for: tuple[str, ...] = ()
    """The later requests that have replaced its values before it could prove them."""
    changed: frozenset[TargetRef] = frozenset()
    """The targets that it has changed, or may have. A file leaves most of its objects alone."""
    proposed_at: datetime | None = None
    has_setback: bool = False
    """Whether it has ``status.memory``, so that a plan from before it may need a warning."""

    def has_changed(self, url: Page, since: datetime) -> bool:
        """Whether it checks a URL, and has changed something since a time."""
        return url in self.urls and (self.changed_until is None or self.changed_until >= since)

    def repeats(self, facts: RequestFacts, proposed_at: datetime, first_version: int) -> bool:
        """Whether it does, or has done, a step of a request after that was proposed.

        ``proposed_at`` is only exact to a second, so resource versions show what came first. If the
        request's ``first_version`` is not known (0), one of the same second counts as earlier.
        """
        if self.failed or self.facts.steps.isdisjoint(facts.steps):
            return False
        if self.running:
            return True
        if self.ended_version and first_version:
            return self.ended_version > first_version
        return self.last_active >= proposed_at


def past_approval(
    request: ApprovalRequest, now: datetime, known: PastApproval | None = None
) -> PastApproval | None:
    """The approval of a request; None if it is not approved, or not anymore.

    A time in the future is replaced by ``now``, or by the time in ``known``, an earlier result.
    """
    plan, approved_at = request.status.plan, request.status.approved_at
    if plan is None or approved_at is None:
        return None
    finished = (attempt.finished_at for attempt in request.status.attempts)
    recorded = (approved_at, *(each for each in finished if each))
    approval = request.status.approval
    if known is None or known.recorded != recorded:
        latest = min(max(recorded), now)
        known = PastApproval(facts_of(request, plan), min(approved_at, now), latest)
    running, version = request.phase in MOVING, request.metadata.version
    progress = request.progress if plan.safeguards.url_checks else None
    if progress is not None and progress.possibly_applied:
        steps_ended = None if progress.rollback else progress.observed_since
        known = replace(
            known,
            urls=frozenset(check.page for check in plan.safeguards.url_checks),
            changed_until=steps_ended or (None if running else known.last_active),
        )
    wait = request.progress.later_requests if request.progress else None
    is_guarding = running and not (request.has_planned_downtime or request.awaited_request)
    return replace(
        known,
        automatic=approval is not None and approval.mode is ApprovalMode.AUTOMATIC,
        is_listed_command=request.is_listed_command,
        recorded=recorded,
        version=version,
        running=running,
        ended_version=0 if running else known.ended_version or version,
        failed=_has_changed_nothing(request),
        changed=_changed_targets(request, known.facts),
        proposed_at=request.metadata.creation_timestamp,
        has_setback=request.status.memory is not None,
        waited_for=wait.running if wait else (),
        guarded_urls=_guarded_urls(plan, progress) if is_guarding and progress else (),
    )


def _changed_targets(request: ApprovalRequest, facts: RequestFacts) -> frozenset[TargetRef]:
    applied = request.progress.possibly_applied if request.progress else ()
    steps = (step for step in request.steps if step.index in applied and step.planned.changes)
    return frozenset(facts.targets[step.index] for step in steps)


def _guarded_urls(plan: Plan, progress: ExecutionProgress) -> tuple[GuardedUrl, ...]:
    has_rollback = any(plan.steps[index].rollback for index in progress.possibly_applied)
    failure = progress.failure
    leaves_changes = failure is not None and not (failure.roll_back or failure.observe)
    if not has_rollback or leaves_changes:
        return ()
    measured = zip(plan.safeguards.url_checks, progress.url_checks, strict=False)
    return tuple(GuardedUrl(check.page, url) for check, url in measured)


def _has_changed_nothing(request: ApprovalRequest) -> bool:
    """Whether a request has failed and certainly changed nothing."""
    result, executed = request.status.result, request.status.condition(ConditionType.EXECUTED)
    if request.phase is not Phase.FAILED or (result is not None and result.changed):
        return False
    return executed is None or executed.reason != OUTCOME_UNKNOWN


def earlier_approvals(
    past: Collection[PastApproval], request: ApprovalRequest, *, with_listed_commands: bool = False
) -> Iterator[PastApproval]:
    """The approvals of other requests, if this one is approved only those before it."""
    uid, approved_at = request.metadata.uid, request.status.approved_at
    for each in past:
        if each.facts.uid == uid or (each.is_listed_command and not with_listed_commands):
            continue
        if approved_at is None or (each.approved_at, each.facts.uid) < (approved_at, uid):
            yield each


def history_selectors(back: timedelta, now: datetime) -> tuple[str, ...]:
    """Field selectors for all requests that were active in the last ``back``.

    The first one selects incomplete requests, the others complete ones day by day. In this order
    no request is missed that becomes complete in the meantime.
    """
    first, last = (now - back - _CLOCK_SKEW).date(), (now + _CLOCK_SKEW).date()
    days = (first + timedelta(days=number) for number in range((last - first).days + 1))
    return (f"{COMPLETED_ON}=", *(f"{COMPLETED_ON}={day}" for day in days))
