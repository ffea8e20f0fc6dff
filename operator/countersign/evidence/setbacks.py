"""Finds out whether a plan brings back what was reversed, or is outdated.

docs/contributing/rules/setbacks.md has the reasons for these rules.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import CANCELLATIONS, Cause
from countersign.api.status import SetbackPeriod
from countersign.api.step_states import Step
from countersign.operations.model.change import REPLICAS, SCALED_REPLICAS, Change, is_hidden
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.first_format import MAX_CHANGES, MORE_CHANGES, NEW_OBJECT
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.setback import TEXT_LIMIT, Setback, SetbackReason
from countersign.operations.model.target import Identity
from countersign.operations.model.version_marks import is_version_field
from countersign.operations.objects.differences import EMPTIED, LAST_APPLIED, unquoted
from countersign.operations.objects.fields import is_time
from countersign.operations.objects.revisions import TEMPLATE_RECORDS
from countersign.operations.objects.secrets import without_secrets
from countersign.text.untrusted import clip, one_line

SETBACK_PERIOD = timedelta(days=8)
"""A weekly job still meets what was reversed after its last run."""
_SCALE = (REPLICAS, SCALED_REPLICAS)
_TEMPORARY = (
    *_SCALE,
    *("spec.minReplicas", "spec.maxReplicas", "spec.minReplicaCount", "spec.maxReplicaCount"),
    *("spec.unschedulable", "spec.suspend", "spec.paused"),
)
"""Undoing these is routine, and says nothing against setting them again."""
_TEMPLATES = (("spec", "template"), ("spec", "jobTemplate"))
_BOOKKEEPING = (LAST_APPLIED, *TEMPLATE_RECORDS, "generation")
_CONTAINERS = (EMPTIED, "{}", "[]")
"""What a map or list held has changes of its own."""


class Value(NamedTuple):
    """What a field of an object is set to. ``text`` is None if the field is removed."""

    target: Identity
    keys: FieldPath
    text: str | None


type Values = Mapping[Value, Change]
"""Each value with the change that sets it."""
type _JobContent = frozenset[tuple[FieldPath, str | None]]
"""The fields of a new Job with their values, without what names the release."""


@dataclass(frozen=True)
class _PastSetback:
    """Values that were removed together, with the fields of the warning about them."""

    values: frozenset[Value]
    at: datetime
    facts: Mapping[str, Any]
    failed_job: _JobContent | None = None
    """The Job whose failure has caused the rollback, if one has."""

    def blames(self, target: Identity) -> bool:
        """Whether a rollback has named this workload, or a user may have had it in mind."""
        cause = self.facts.get("cause")
        return (
            cause is None or cause in CANCELLATIONS or self.facts.get("subject") == str(target[1])
        )


@dataclass(frozen=True)
class Comparison:
    """``tries_again`` is whether the plan sets any value that was reversed, even unwarned."""

    setback: Setback | None = None
    tries_again: bool = False


def compare(
    request: ApprovalRequest,
    steps: Sequence[PlanStep],
    others: Iterable[ApprovalRequest],
    now: datetime,
) -> Comparison:
    """Compare the steps of a request's plan with the other requests of its namespace."""
    own = request.metadata
    neighbors = {
        other.metadata.name: other
        for other in others
        if other.metadata.namespace == own.namespace and other.metadata.uid != own.uid
    }
    values, current = values_of(steps), _current_setbacks(neighbors, now)
    for past in current:
        if returning := _returning(steps, frozenset(values), past):
            common = {value: change for value, change in values.items() if value in returning}
            return Comparison(_warning(common, past.at, past.facts), tries_again=True)
    tries_again = any(not past.values.isdisjoint(values) for past in current)
    return Comparison(_outdated(request, steps, neighbors.values()), tries_again)


def setback_period_of(request: ApprovalRequest) -> SetbackPeriod | None:
    """Return until when plans have to be compared with a request; None if they need not be."""
    times = [past.at for past in _setbacks_of(request, {})]
    plan = request.status.plan
    if plan is not None and plan.tries_again and _has_worked(request):
        times += filter(None, [request.status.approved_at])
    if not times:
        return None
    until, stored = max(times).replace(microsecond=0) + SETBACK_PERIOD, request.status.memory
    return (
        stored if stored and stored.until == until else SetbackPeriod(state="Active", until=until)
    )


# --- Values ---------------------------------------------------------------------------------------


def lasting_changes(step: PlanStep) -> Iterator[Change]:
    """Yield the changes of a step that stay in its object, without restarts and version marks."""
    operation = step.operation
    if step.runs_program or not (operation.writes_fields and operation.leaves_a_change):
        return
    for change in step.in_full:
        keys = change.path
        is_metadata = "metadata" in keys
        # A restart sets a time in an annotation, whichever tool makes it.
        is_restart = is_metadata and (is_time(change.before) or is_time(change.after))
        is_bookkeeping = change.field == MORE_CHANGES or (is_metadata and keys[-1] in _BOOKKEEPING)
        is_mark = is_restart or is_bookkeeping or is_version_field(keys)
        if not (is_mark or operation.in_words(change)):
            yield change


def values_of(steps: Iterable[PlanStep]) -> Values:
    """Return the values that steps set, as far as taking them back says something about them."""
    return _values((step, change) for step in steps for change in lasting_changes(step))


def _replaced_values(steps: Iterable[PlanStep]) -> Values:
    """Like ``values_of``, for the values that the steps replace."""
    return _values(
        (step, Change(field=change.field, before=change.after, after=change.before))
        for step in steps
        for change in lasting_changes(step)
    )


def _values(changes: Iterable[tuple[PlanStep, Change]]) -> Values:
    values = {}
    for step, change in changes:
        is_unknown = is_hidden(change.after) or step.operation.is_generated(change)
        if not (is_unknown or change.path.matches(*_TEMPORARY) or change.after in _CONTAINERS):
            values[_value(step, change)] = change
    return values


def _value(step: PlanStep, change: Change) -> Value:
    # Operations differ in how they write a path, and in whether they quote a number.
    return Value(step.target.identity, change.path, unquoted(change.after))


# --- What was reversed --------------------------------------------------------------------------


def _current_setbacks(requests: Mapping[str, ApprovalRequest], now: datetime) -> list[_PastSetback]:
    """Return what was reversed recently and has not worked since, the latest first."""
    successes = [
        (request.status.approved_at, request.metadata.name, values_of(_applied(request)).keys())
        for request in requests.values()
        if request.status.approved_at and request.status.memory and _has_worked(request)
    ]
    current = []
    for request in requests.values():
        for past in _setbacks_of(request, requests):
            proven = (
                values
                for approved_at, name, values in successes
                if approved_at >= past.at and name != past.facts["request"]
            )
            if (left := past.values.difference(*proven)) and now < past.at + SETBACK_PERIOD:
                current.append(replace(past, values=left))
    return sorted(current, key=lambda past: past.at, reverse=True)


def _has_worked(request: ApprovalRequest) -> bool:
    return request.successful and not request.ended_failing


def _applied(request: ApprovalRequest) -> list[PlanStep]:
    return [step.planned for step in _steps_in_effect(request)]


def _steps_in_effect(request: ApprovalRequest) -> list[Step]:
    """Return the steps that have changed something, and were neither rolled back nor undone."""
    in_effect = request.progress.in_effect if request.progress else ()
    return [step for step in request.steps if step.index in in_effect and step.state != "Undone"]


def _setbacks_of(
    request: ApprovalRequest, others: Mapping[str, ApprovalRequest]
) -> Iterator[_PastSetback]:
    """Yield what a request's record shows to have been reversed, from it or by it."""
    found = (_rolled_back(request), _undone(request, others), _reversed_by(request, others))
    return (past for past in found if past is not None and past.values)


def _rolled_back(request: ApprovalRequest) -> _PastSetback | None:
    values, times = set[Value](), []
    for step in request.steps:
        if (entry := step.rollback) is None or not entry.changed:
            continue
        own = values_of([step.planned])
        restored = entry.reversal.changes if entry.reversal else ()
        fields = {change.path for change in restored}
        # A rollback leaves the fields that a later request has replaced. Its list can be cut, and
        # the deletion of a new object has none.
        names_all = step.planned.target.uid is not None and 0 < len(restored) < MAX_CHANGES
        values |= {value for value in own if value.keys in fields or not names_all}
        times.append(entry.started_at)
    if not times:
        return None
    facts = {"reason": SetbackReason.ROLLED_BACK, "request": request.metadata.name}
    failure = request.progress.failure if request.progress else None
    failed = (step.planned for step in request.steps if failure and step.index == failure.step)
    job = next((_content_of(step) for step in failed if step.creates_job), None)
    return _PastSetback(frozenset(values), max(times), facts | _cause_of_rollback(request), job)


def _content_of(job: PlanStep) -> _JobContent:
    return frozenset(
        (change.path, change.after)
        for change in job.in_full
        if change.is_spec and "metadata" not in change.path
    )


def _cause_of_rollback(request: ApprovalRequest) -> dict[str, str | None]:
    plan, progress = request.status.plan, request.progress
    if plan is None or progress is None or (failure := progress.failure) is None:
        return {}
    if failure.cause in CANCELLATIONS:
        return {"cause": failure.cause, "comment": _comment(request.spec.cancel_comment)}
    if failure.cause == Cause.METRIC_FAILED:
        checks = zip(plan.safeguards.checks, progress.checks, strict=False)
        failed = (check.name for check, measured in checks if measured.shows_harm(check))
        return {"cause": failure.cause, "subject": next(failed, None)}
    symptom = failure.symptom
    if symptom is not None and symptom.url_check:
        return {"cause": Cause.URL_WORSE, "subject": symptom.url_check}
    step = None if failure.step is None else plan.steps[failure.step].key
    workload = (symptom and symptom.workload) or step
    return {"cause": failure.cause, "subject": None if workload is None else str(workload)}


def _undone(request: ApprovalRequest, others: Mapping[str, ApprovalRequest]) -> _PastSetback | None:
    """Return the undone values of a request. Its own plan has those that its undo's plan hides."""
    records = [(record.at, record.by) for record in request.status.undone_steps if record.at]
    if not records:
        return None
    at, name = max(records)
    values = values_of(step.planned for step in request.steps if step.state == "Undone")
    return _PastSetback(frozenset(values), at, _undo_facts(request.metadata.name, name, others))


def _reversed_by(
    request: ApprovalRequest, others: Mapping[str, ApprovalRequest]
) -> _PastSetback | None:
    """Return what an undo or a ``rollout undo`` has removed, even if it is still running."""
    name, original = request.metadata.name, request.spec.undoes
    if original is not None and original in others and name in others[original].undone_by:
        return None  # The original has the record now.
    steps = _steps_in_effect(request)
    steps = [step for step in steps if original or step.planned.operation.restores_revision]
    if not (times := [step.forward.started_at for step in steps if step.forward]):
        return None
    facts: Mapping[str, Any] = {
        "reason": SetbackReason.RETURNED,
        "request": name,
        "comment": _comment(request.spec.description),
    }
    if original:
        facts = _undo_facts(original, name, {name: request})
    values = _replaced_values(step.planned for step in steps)
    return _PastSetback(frozenset(values), max(times), facts)


def _undo_facts(
    original: str, name: str, requests: Mapping[str, ApprovalRequest]
) -> dict[str, Any]:
    undo = requests.get(name)
    comment = None if undo is None or undo.has_default_reason else undo.spec.description
    return {
        "reason": SetbackReason.UNDONE,
        "request": original,
        "undone_by": name,
        "comment": _comment(comment),
    }


def _comment(text: str | None) -> str | None:
    return clip(one_line(without_secrets(text)), TEXT_LIMIT) if text else None


# --- The two warnings -----------------------------------------------------------------------------


def _returning(
    steps: Sequence[PlanStep], values: frozenset[Value], past: _PastSetback
) -> frozenset[Value]:
    """Return the values that come back: all that were reversed, or nothing but some of them."""
    if _is_corrected(steps, values, past):
        return frozenset()
    if past.values <= values or past.values >= values:
        return past.values & values
    templates: dict[Identity, set[Value]] = {}
    for value in sorted(past.values | values, key=lambda value: value.target):
        if value.keys[:2] in _TEMPLATES:
            templates.setdefault(value.target, set()).add(value)
    shared = {value for value in past.values | values if value.target not in templates}
    revisions = {step.target.identity for step in steps if step.operation.restores_revision}
    for target, template in templates.items():
        # A new version of another workload corrects nothing in this one. A revision has only one
        # workload's part of a release.
        compared = template if target in revisions else template | shared
        before, now = past.values & compared, values & compared
        is_same = before <= now or (before >= now and target not in revisions)
        if is_same and template & before & now and (target in revisions or past.blames(target)):
            return before & now
    return frozenset()


def _is_corrected(steps: Sequence[PlanStep], values: frozenset[Value], past: _PastSetback) -> bool:
    """Whether a plan no longer has what a rollback has named as its cause.

    That is a Job, which it replaces by another. Or it is a workload, which it leaves alone together
    with all that the workload may read.
    """
    if past.failed_job is not None:
        jobs = {_content_of(step) for step in steps if step.creates_job}
        return bool(jobs) and past.failed_job not in jobs
    workloads = {value.target for value in past.values if value.keys[:2] in _TEMPLATES}
    others = {target for target in workloads if not past.blames(target)}
    return others != workloads and all(value.target in others for value in values & past.values)


def _outdated(
    request: ApprovalRequest, steps: Sequence[PlanStep], others: Iterable[ApprovalRequest]
) -> Setback | None:
    """Warn of the last request that was proposed later, and has set a planned field."""
    # A scheduled request is meant to set the replicas whatever has happened during the day.
    is_scheduled = request.spec.not_before is not None
    fields = {
        _value(step, change)[:2]
        for step in steps
        for change in lasting_changes(step)
        if not (is_scheduled and change.path.matches(*_SCALE))
    }
    proposed_at, found = request.metadata.creation_timestamp, []
    for other in (other for other in others if other.metadata.creation_timestamp > proposed_at):
        changed = {
            _value(step, change): change
            for step in _applied(other)
            for change in lasting_changes(step)
        }
        common = {value: change for value, change in changed.items() if value[:2] in fields}
        if common and (at := other.status.approved_at):
            facts = {"reason": SetbackReason.OUTDATED, "request": other.metadata.name}
            found.append(_warning(common, at, facts))
    return max(found, key=lambda setback: setback.at, default=None)


def _warning(values: Values, at: datetime, facts: Mapping[str, Any]) -> Setback:
    """Build a warning that names the most telling of these values: an image, or a new object."""

    def rank(value: Value) -> tuple[bool, bool, bool]:
        change = values[value]
        is_image = change.is_image and change.after is not None
        is_init = "initContainers" in value.keys
        return not is_image, is_init, change.field != NEW_OBJECT

    value = min(values, key=rank)
    return Setback(at=at, target=value.target[1], change=shortened(values[value]), **facts)


def shortened(change: Change) -> Change:
    """Cut the values of a change, so that a warning does not repeat a whole file."""
    before, after = (text and text[:TEXT_LIMIT] for text in (change.before, change.after))
    return Change(field=change.field, before=before, after=after)
