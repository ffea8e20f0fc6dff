"""``answer_for`` decides what a run does next, from its latest dry run and the other requests.

It is pure. A run asks it again after each step, also after its own request has succeeded, so a
first run and its retry are judged alike.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import dropwhile

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import ChangeState, Health
from countersign.api.phase import MOVING, Phase
from countersign.api.step_states import Step
from countersign.client.goal import Goal
from countersign.client.releases.restarts import Restarts, restarted_by
from countersign.client.releases.runs import (
    History,
    Key,
    Run,
    changed_objects,
    content_of,
    goal_for,
    is_cleanup,
    is_first_dry_run,
    is_recent,
    objects_of,
)
from countersign.client.waiting import has_reached, is_unseen
from countersign.evidence.changes.change_state import change_state_of, step_state_of
from countersign.evidence.results.readings import readings_of
from countersign.operations.model.change import REPLICAS, Change, is_hidden
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.leftover import Fate, Leftover
from countersign.operations.model.plan import Plan, PresentHealth
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.reverse.dependencies import is_created
from countersign.schema.notices import AUTOSCALED
from countersign.schema.object_key import ObjectKey

_MAY_BE_IN_PLACE = (ChangeState.APPLIED, ChangeState.PARTIAL, ChangeState.UNKNOWN)


@dataclass(frozen=True)
class Situation:
    """What a run knows. ``plan`` is that of its latest dry run, and ``others`` were read after it.

    ``own`` are the requests that the run has followed, and that have reached its goal. ``goal`` is
    None if it waits for nothing.
    """

    run: Run
    plan: Plan
    goal: Goal | None
    others: Sequence[ApprovalRequest] = ()
    own: Sequence[ApprovalRequest] = ()
    history: History = field(default_factory=History)

    @property
    def to_delete(self) -> tuple[Leftover, ...]:
        """The leftovers that hold no data, and whose deletion no approver has denied."""
        denied = {*objects_of(request) for request in self.history.denials}
        without_data = (left for left in self.plan.leftovers or () if left.fate is not Fate.NAME)
        return tuple(left for left in without_data if left.target.identity not in denied)

    @property
    def restarts(self) -> Restarts:
        return Restarts.of(self.plan, {leftover.target.key for leftover in self.to_delete})


@dataclass(frozen=True)
class Cancel:
    """Cancel the pending requests that the run supersedes, and ask again."""

    requests: tuple[ApprovalRequest, ...]


@dataclass(frozen=True)
class Await:
    """Wait while another request is under way, and repeat the dry run."""

    request: ApprovalRequest


@dataclass(frozen=True)
class Follow:
    """Take the result of an earlier run's request, which is under way with the same content."""

    request: ApprovalRequest


@dataclass(frozen=True)
class Repeat:
    """Repeat the dry run, because a request has changed the objects since."""


@dataclass(frozen=True)
class Propose:
    """Propose the files with these restarts, or after the run's own request only the restarts."""

    restarts: Restarts


@dataclass(frozen=True)
class DeleteFirst:
    """Propose to delete the autoscalers that would take the files' replicas, and ask again."""

    leftovers: tuple[Leftover, ...]


@dataclass(frozen=True)
class Pass:
    """Pass, once an approver has decided on the deletion of any ``leftovers``.

    ``seen`` is None if the goal needs no health, or the run's own request has shown it.
    """

    seen: PresentHealth | None = None
    leftovers: tuple[Leftover, ...] = ()


@dataclass(frozen=True)
class Outdated:
    """Fail, because a newer run of the pipeline has other files. ``request`` is one of its own."""

    request: ApprovalRequest


@dataclass(frozen=True)
class Blocked:
    """Fail, because an earlier run's request can still give the objects other content."""

    request: ApprovalRequest


@dataclass(frozen=True)
class ChangedSince:
    """Fail, because another writer has changed objects during the run's own request."""

    objects: tuple[ObjectKey, ...]


@dataclass(frozen=True)
class NotRestarted:
    """Fail, because workloads have old pods even after the run has restarted them."""

    workloads: tuple[ObjectKey, ...]


@dataclass(frozen=True)
class EndedBadly:
    """Fail with the result of a recent request, whose change is in place."""

    request: ApprovalRequest


@dataclass(frozen=True)
class MaybeUnread:
    """Fail, because pods that were not restarted may not have read a mounted ConfigMap."""

    workloads: tuple[ObjectKey, ...]


@dataclass(frozen=True)
class NotHealthy:
    """Fail with what the dry run has seen."""

    seen: PresentHealth


type Failure = (
    Outdated | Blocked | ChangedSince | NotRestarted | EndedBadly | MaybeUnread | NotHealthy
)
type Answer = Cancel | Await | Follow | Repeat | DeleteFirst | Propose | Pass | Failure


def answer_for(situation: Situation) -> Answer:
    """Return the first that applies: about other requests, about the objects, about the health."""
    answer = _about_requests(situation) or _about_objects(situation) or _about_health(situation)
    if isinstance(answer, Pass) and situation.to_delete:
        return outdated(situation) or Pass(answer.seen, situation.to_delete)
    return answer


# --- Other requests -------------------------------------------------------------------------------


def _about_requests(situation: Situation) -> Answer | None:
    run, pending = situation.run, rivals_in(situation)
    if superseded := tuple(request for request in _pending(situation) if _supersedes(run, request)):
        # A newer run can have gone back to the files of such a request, and be following it.
        return outdated(situation) or Cancel(superseded)
    changing = [request for request in situation.others if _changes_objects(situation, request)]
    if request := next(filter(is_under_way, changing), None):
        is_same = request.spec.requested_by == run.requester and content_of(request) == run.content
        return Follow(request) if is_same and not request.spec.cancelled else Await(request)
    started = (request for request in changing if request.progress is not None)
    if any(own.ended_at and own.ended_at > situation.plan.planned_at for own in started):
        return Repeat()
    return next((Blocked(request) for request in pending if _earlier_run(run, request)), None)


def is_under_way(request: ApprovalRequest) -> bool:
    """Whether a request has started, or the operator is about to decide whether it does."""
    if request.phase is not Phase.PENDING or request.current_plan is None:
        return request.phase in MOVING
    is_undecided = is_unseen(request) or not has_reached(request, Goal.PLANNED)
    return is_undecided and not request.spec.cancelled


def rivals_in(situation: Situation) -> list[ApprovalRequest]:
    """Return the pending requests that would give some of the run's objects other content."""
    own = situation.run.content

    def is_rival(request: ApprovalRequest) -> bool:
        # What its plan leaves unchanged counts too, because it is planned again once that differs.
        theirs = content_of(request)
        return any(theirs[key] != own[key] for key in own.keys() & theirs.keys())

    return list(filter(is_rival, _pending(situation)))


def _pending(situation: Situation) -> Iterator[ApprovalRequest]:
    """Yield the requests that wait for approvers or for their time."""
    for request in situation.others:
        may_run = not (request.spec.dry_run or request.spec.cancelled)
        if may_run and request.phase is Phase.PENDING and not is_under_way(request):
            yield request


def _changes_objects(situation: Situation, request: ApprovalRequest) -> bool:
    objects = {*situation.run.content, *(step.target.identity for step in situation.plan.steps)}
    return not request.spec.dry_run and not objects.isdisjoint(changed_objects(request))


def _earlier_run(run: Run, request: ApprovalRequest) -> Run | None:
    """Return the run that has made a request, if it is an earlier one of the same requester."""
    other = Run.of(request)
    is_earlier = other and other.requester == run.requester and other.started < run.started
    return other if is_earlier else None


def _supersedes(run: Run, request: ApprovalRequest) -> bool:
    """Whether canceling a pending request loses nothing that the run does not replace."""
    other = _earlier_run(run, request)
    if other is None or other.release != run.release or other.content == run.content:
        return False
    # Approvers have decided about a request that only waits for its time.
    has_approvals = request.current_plan is not None and not request.status.missing_signatures
    if is_cleanup(request):  # The run proposes again to delete what its files still lack.
        return not has_approvals and not objects_of(request).isdisjoint(run.content)
    steps = (step.planned for step in request.steps if step.planned.stays_applied)
    lasting = (step for step in steps if not (step.clears_hook or step.operation.is_restart))
    existing = (step for step in lasting if not is_created(step))
    return not has_approvals and all(step.target.identity in run.content for step in existing)


# --- The objects ----------------------------------------------------------------------------------


def _about_objects(situation: Situation) -> Answer | None:
    own, restarts = situation.own, situation.restarts
    if first := tuple(left for left in situation.to_delete if left.fate is Fate.DELETE_FIRST):
        return outdated(situation) or DeleteFirst(first)
    if own:
        if changed := tuple(_changed_since(situation)):
            return ChangedSince(changed)
        restarted = {*restarted_by(request) for request in own}
        if in_vain := tuple(name for name in restarts.overdue if name in restarted):
            return NotRestarted(in_vain)
        restarts = Restarts(overdue=restarts.overdue, leaving=restarts.leaving)
    if not (restarts.added or (not own and has_news(situation))):
        return None
    return outdated(situation) or Propose(restarts)


def has_news(situation: Situation) -> bool:
    """Whether the files need a request, apart from restarts."""
    plan, last = situation.plan, situation.history.last_release
    if plan.does_more_than_hooks:
        return True
    ran: list[Step] = []
    if last is not None and (last_plan := last.status.plan):
        ran = [step for step in last.steps if _runs_hook(last_plan, step.planned)]
    if any(step.state != "Succeeded" for step in ran):
        return True
    wanted = [step.operation.written() for step in plan.steps if _runs_hook(plan, step)]
    return bool(wanted) and wanted != [step.planned.operation.written() for step in ran]


def _runs_hook(plan: Plan, step: PlanStep) -> bool:
    return plan.is_repeated(step) and not step.is_deletion


def outdated(situation: Situation) -> Outdated | None:
    """Return the answer if a run with other files has started while this one was waiting."""
    newer = (request for request in situation.others if _is_of_newer_run(situation.run, request))
    return next(map(Outdated, newer), None)


def _is_of_newer_run(run: Run, request: ApprovalRequest) -> bool:
    other = Run.of(request)
    if other is None or other.started <= run.started or not _has_whole_content(request):
        return False
    return other.release == run.release and other.content != run.content


def _has_whole_content(request: ApprovalRequest) -> bool:
    """Whether it is the first dry run or the release of its run."""
    if request.spec.dry_run:
        return is_first_dry_run(request)
    return bool(content_of(request)) and not is_cleanup(request)


def _changed_since(situation: Situation) -> Iterator[ObjectKey]:
    """Yield the objects that differ from the files, although the run's request has succeeded.

    A value can differ on purpose: an autoscaler has taken it, or a later step has set it again.
    """
    notices = situation.plan.notices or ()
    autoscaled = {notice.target for notice in notices if notice.reason == AUTOSCALED}
    own = [step.planned for request in situation.own for step in request.steps]
    first = {step.target.identity: step for step in reversed(situation.plan.steps)}
    for key, step in reversed(first.items()):
        on_object = (other for other in own if other.target.identity == key)
        later = list(dropwhile(lambda other: not other.operation.manifest, on_object))[1:]
        if any(other.is_deletion for other in later):
            continue
        values = {change.path: change.after for other in later for change in other.in_full}
        is_autoscaled = step.key in autoscaled
        differing = (c for c in step.in_full if not (is_autoscaled and c.path.matches(REPLICAS)))
        if not all(_has_value(change, values) for change in differing):
            yield step.key


def _has_value(change: Change, values: Mapping[FieldPath, str | None]) -> bool:
    """Whether a dry run has found the value of a later step. A hidden one cannot be compared."""
    is_set = change.path in values
    return is_set and (is_hidden(change.before) or change.before == values[change.path])


# --- The health -----------------------------------------------------------------------------------


def _about_health(situation: Situation) -> Answer:
    goal, seen = situation.goal, situation.plan.present_health
    if goal not in (Goal.END, Goal.HEALTHY):
        return Pass()
    results = (_bad_result_on(key, situation, goal) for key in situation.run.content)
    request = next(filter(None, results), None)
    left = situation.restarts.left
    if left and goal is Goal.HEALTHY and (request is None or request.phase is Phase.SUCCEEDED):
        return MaybeUnread(left)
    if request is not None:
        return EndedBadly(request)
    if goal is Goal.END or seen is None:  # Without objects, nothing has a health.
        return Pass()
    return Pass(seen) if seen.health == Health.HEALTHY else NotHealthy(seen)


def _bad_result_on(key: Key, situation: Situation, goal: Goal) -> ApprovalRequest | None:
    """Return the recent request that has left an object as it is, if it has missed the goal."""
    plan = situation.plan
    recent = [each for each in (*situation.others, *situation.own) if is_recent(each, plan)]
    executed = [each for each in recent if each.progress is not None and key in objects_of(each)]
    for request in sorted(
        executed, key=lambda each: each.ended_at or plan.planned_at, reverse=True
    ):
        is_overwritten = change_state_of(request) not in (ChangeState.APPLIED, ChangeState.NONE)
        is_good = has_reached(request, goal_for(request, goal))
        # The dry run has looked at the neighbors again.
        is_decided_anew = is_overwritten or readings_of(request).doubts_only_neighbors
        if is_good or (request.phase is Phase.SUCCEEDED and is_decided_anew):
            return None
        if steps := [step for step in request.steps if _has_left(request, step, key)]:
            # No one follows up on a failure, so only the files show that others have replaced it.
            is_file = any(step.planned.operation.manifest for step in steps)
            has_other_file = is_file and content_of(request)[key] != situation.run.content[key]
            return None if has_other_file else request
    return None


def _has_left(request: ApprovalRequest, step: Step, key: Key) -> bool:
    is_on_object = step.planned.target.identity == key and step.planned.stays_applied
    return is_on_object and step_state_of(request, step) in _MAY_BE_IN_PLACE
