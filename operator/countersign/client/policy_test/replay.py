"""Reports what policies would have changed for the requests that have ended."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta
from functools import reduce

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import ConditionType
from countersign.api.phase import MOVING, Phase
from countersign.api.status import ApprovalMode
from countersign.client.api import Client
from countersign.client.permitted import PermittedReader
from countersign.client.policy_test.report import (
    LeftOut,
    ReplayedRequest,
    ReplayReport,
    TestedPolicy,
)
from countersign.client.transport.decoding import read_or_none
from countersign.client.transport.gather import gather
from countersign.cluster.interface import ObjectPath
from countersign.cluster.objects import selector_query, strings
from countersign.errors import ForbiddenError
from countersign.operations.model.plan import Plan
from countersign.operations.model.safeguards import Safeguards
from countersign.operations.reverse.outlook import undo_outlook
from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.assessment import PolicyContext
from countersign.policy.emergency import Emergency
from countersign.policy.facts import PastApproval, facts_of
from countersign.policy.match import NamespaceLabels
from countersign.policy.mistakes import likely_mistakes
from countersign.policy.replay import (
    DifferenceKind,
    FinishedRequest,
    Replay,
    ReplayDifference,
    finished_request,
)
from countersign.policy.requirement import MAX_HISTORY

_NOT_RUNNING = ",".join(f"status.phase!={each}" for each in MOVING)


async def replay(client: Client, tested: Sequence[ParsedPolicy], back: timedelta) -> ReplayReport:
    """Replay the requests that ended in the last ``back`` with these policies added or replaced.

    Looks at the chosen namespace, or else at all that the user may see. Raises ``ApiError``.
    """
    reader = PermittedReader(client)
    scope = await _scope(reader)
    present, namespaces = await gather(reader.policies(), reader.namespaces())
    if not namespaces.complete and scope is not None:
        namespaces = await _labels_of(reader, scope)
    now = client.now()
    history = _History(tested, present or (), namespaces, now - back)
    async for page in client.pages(scope, _NOT_RUNNING):
        for each in page:
            history.add(read_or_none(each), now)
    limits = [each.require.cooldown or each.require.rate_limit for each in history.context.policies]
    if scope is not None and any(limits):
        reader.unseen.append(
            f"Cooldowns and rate limits are calculated from namespace {scope} only."
        )
    return history.report(reader.unseen)


async def _scope(reader: PermittedReader) -> str | None:
    """The namespace to look at; None for all."""
    client = reader.client
    if client.chosen_namespace is not None:
        return client.chosen_namespace
    try:
        await client.version(None)
    except ForbiddenError:
        reader.unseen.append(f"You may not read requests outside of namespace {client.namespace}.")
        return client.namespace
    return None


async def _labels_of(reader: PermittedReader, namespace: str) -> NamespaceLabels:
    found = await reader.get(ObjectPath("v1", "namespaces", None, namespace))
    return NamespaceLabels({namespace: strings(found, "metadata", "labels")} if found else {})


class _History:
    """Keeps what is needed of each request that has ended."""

    def __init__(
        self,
        tested: Sequence[ParsedPolicy],
        present: Sequence[ParsedPolicy],
        namespaces: NamespaceLabels,
        start: datetime,
    ) -> None:
        names = {each.name for each in tested}
        replaced = [each for each in present if each.name in names]
        others = [each for each in present if each.name not in names]
        policies = sorted((*tested, *others), key=lambda each: each.name)
        self.context = PolicyContext(tuple(policies), namespaces)
        self._tested = tested
        self._replaced = {each.name for each in replaced}
        self._changed = PolicyContext((*tested, *replaced), namespaces)
        self._start = start
        self._oldest: datetime | None = None
        self._number = 0
        self._matches = Counter[str]()
        self._concerned: list[FinishedRequest] = []
        self._endings: dict[str, _Ending] = {}
        self._safeguarded: list[ReplayedRequest] = []
        self._own: list[ReplayedRequest] = []
        self._others: list[PastApproval] = []
        self._left_out = Counter[str]()

    def add(self, request: ApprovalRequest | None, now: datetime) -> None:
        """Add a request; None if this version cannot read it."""
        if request is None:
            self._left_out["unreadable"] += 1
            return
        created, plan = request.metadata.creation_timestamp, request.status.plan
        if request.phase is Phase.PENDING:
            if plan is not None and self._changed.matching(facts_of(request, plan)):
                self._left_out["waiting"] += 1
            return
        self._oldest = min(created, self._oldest or created)
        ended_at = request.ended_at or created
        is_of_interest = request.phase.terminal and not request.spec.dry_run
        if not is_of_interest or ended_at < self._start - MAX_HISTORY:
            return
        is_recent = ended_at >= self._start
        self._number += is_recent
        if plan is None:
            self._left_out["without_plan"] += is_recent
            return
        one = finished_request(request, plan, ended_at, now)
        if is_recent and self._changed.matching(one.facts):
            self._matches.update(each.name for each in self.context.matching(one.facts))
            self._concerned.append(one)
            self._endings[one.facts.uid] = _ending(request, plan, ended_at)
            self._note_safeguards(one, plan)
            if self._could_be_own(request, plan, one):
                self._own.append(self._endings[one.facts.uid].replayed())
        elif one.approval is not None:
            self._others.append(one.approval)

    def _could_be_own(self, request: ApprovalRequest, plan: Plan, one: FinishedRequest) -> bool:
        """Whether a requester on call could have done without the approver of a change."""
        approval = request.status.approval
        had_no_approver = approval and (
            approval.own_request or approval.mode is ApprovalMode.AUTOMATIC
        )
        if had_no_approver or not plan.changes_anything:
            return False
        matching = self.context.matching(one.facts)
        return Emergency(request, plan, one.facts, matching).has_only_own_changes

    def _note_safeguards(self, one: FinishedRequest, plan: Plan) -> None:
        """Remember a request if the tested policies would have added to its plan."""
        tested = PolicyContext(tuple(self._tested), self.context.namespaces).matching(one.facts)
        required = (each.safeguards(one.facts, self.context.namespaces) for each in tested)
        safeguards = reduce(Safeguards.combined, required, plan.safeguards)
        if safeguards == plan.safeguards:
            return
        if one.assessed(self.context, one.planned_at, signed=False).is_listed_command:
            return
        irreversible = len(undo_outlook(plan).lasting)
        added = {
            "safeguards": safeguards,
            "irreversible_steps": irreversible if safeguards.rollback else None,
        }
        self._safeguarded.append(self._endings[one.facts.uid].replayed().model_copy(update=added))

    def report(self, unseen: Sequence[str]) -> ReplayReport:
        """Replay the collected requests."""
        found: dict[DifferenceKind, list[ReplayedRequest]] = {each: [] for each in DifferenceKind}
        for one, difference in Replay(self.context).run(self._concerned, self._others):
            ending = self._endings[one.facts.uid]
            found[difference.kind].append(ending.with_difference(difference))
        for each in (*found.values(), self._safeguarded, self._own):
            each.sort(key=lambda one: one.ended_at, reverse=True)
        return ReplayReport(
            since=self._start,
            oldest=self._oldest,
            requests=self._number,
            policies=tuple(self._of_policy(each) for each in self._tested),
            other_policies=tuple(
                sorted(self._matches.keys() - {each.name for each in self._tested})
            ),
            by_labels=any(each.selects_namespaces for each in self.context.policies),
            without_people=tuple(found[DifferenceKind.WITHOUT_PEOPLE]),
            enough_signatures=tuple(found[DifferenceKind.ENOUGH_SIGNATURES]),
            not_denied=tuple(found[DifferenceKind.NOT_DENIED]),
            more_signatures=tuple(found[DifferenceKind.MORE_SIGNATURES]),
            stopped=tuple(found[DifferenceKind.STOPPED]),
            more_safeguards=tuple(self._safeguarded),
            own_requests=tuple(self._own),
            left_out=LeftOut(
                trust_unknown=len(found[DifferenceKind.TRUST_UNKNOWN]),
                undo_unknown=len(found[DifferenceKind.UNDO_UNKNOWN]),
                namespace_unknown=len(found[DifferenceKind.NAMESPACE_UNKNOWN]),
                **self._left_out,
            ),
            unseen=tuple(unseen),
        )

    def _of_policy(self, policy: ParsedPolicy) -> TestedPolicy:
        namespaces = self.context.namespaces
        selector = policy.namespace_selector
        selected = [namespaces.selected(selector, each) for each in namespaces.known]
        return TestedPolicy(
            name=policy.name,
            replaces=policy.name in self._replaced,
            requests=self._matches[policy.name],
            selector=selector_query(selector.to_json()) if selector is not None else None,
            namespaces=selected.count(True) if namespaces.complete else None,
            warnings=tuple(likely_mistakes(policy)) or None,
        )


@dataclass(frozen=True, slots=True)
class _Ending:
    """What the report shows of a request. A model would take much more memory."""

    request: str
    summary: str
    ended_at: datetime
    phase: Phase
    reverted: bool
    ended_badly: bool
    message: str

    def replayed(self) -> ReplayedRequest:
        return ReplayedRequest(**asdict(self))

    def with_difference(self, difference: ReplayDifference) -> ReplayedRequest:
        fields = {
            "missing": difference.missing,
            "reason": difference.reason,
            "why": difference.message,
            "until": difference.until,
        }
        return self.replayed().model_copy(update=fields)


def _ending(request: ApprovalRequest, plan: Plan, ended_at: datetime) -> _Ending:
    reverted = request.status.condition(ConditionType.REVERTED)
    message = reverted.message if reverted is not None else request.status.message
    return _Ending(
        request=request.key,
        summary=plan.summary,
        ended_at=ended_at,
        phase=request.phase,
        reverted=reverted is not None,
        ended_badly=reverted is not None or request.needs_alarm or request.phase is Phase.DENIED,
        message=message or "",
    )
