"""Records in the journal what other writers have done to the steps of a running request."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import Cause, Problem
from countersign.api.progress import LaterRequestWait
from countersign.cluster.interface import JsonObject
from countersign.evidence.changes.effect import Effect
from countersign.evidence.changes.net_change import watched_steps
from countersign.evidence.changes.overwrites import changes_only
from countersign.evidence.judging.failure_cause import problem_of
from countersign.evidence.judging.reader import Evidence
from countersign.evidence.pods.changed_workloads import pod_spec_digest
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.later_requests import LaterRequests
from countersign.lifecycle.execution.observation.health_watch import new_evidence
from countersign.operations.impact.affected_workloads import workload_of
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan_format import MAX_NAMES

LONGEST_WAIT = timedelta(hours=1)
"""For how long a request waits for later ones, from the start of its first wait."""


async def note_other_writers(
    journal: Journal,
    later_requests: LaterRequests,
    effects: Mapping[int, Effect],
    targets: Mapping[int, JsonObject | None],
    *,
    may_wait: bool = True,
) -> None:
    """Record which of the steps that were just read are overwritten, and by which request.

    A step whose values a later approved request has replaced is marked, so that a rollback does not
    reverse that request's work. If that request is still running, this one will wait for it, unless
    ``may_wait`` is false.
    """
    journal.overwritten_steps = await later_requests.updated(
        journal.request,
        journal.overwritten_steps,
        steps=dict(enumerate(journal.plan.steps)),
        effects=effects,
        targets=targets,
        now=journal.clock.now(),
    )
    records = {record.step: record for record in journal.overwritten_steps}
    for index, effect in effects.items():
        record, entry = records.get(index), journal.progress.of_step(index)
        later = later_requests.named(record.request) if record else None
        if later is None and entry is not None and entry.left_to_later_request:
            # The later request was rolled back, or yet another writer has followed it.
            journal.note(StepRef(index), left_to_later_request=None, overwritten=None)
        if later is None:
            continue
        journal.note(StepRef(index), left_to_later_request=not effect.is_partial or None)
        if may_wait and _wait_for(journal, later, index):
            continue
        step, live = journal.plan.steps[index], targets[index]
        has_other_changes = effect.is_partial or len(journal.progress.in_effect) > 1
        is_only_reverted = effect.state in ("reverted", "restored") and changes_only(
            later, step, effect.lost_fields
        )
        is_workload = workload_of(step) is not None
        pods_still_count = is_workload and has_other_changes and is_only_reverted
        if live and pods_still_count:
            # No other release has changed the pods, so they remain evidence for the other changes.
            digest = {step.key: pod_spec_digest(live)}
            journal.update(pod_specs=journal.progress.pod_specs | digest)


async def read_if_replaced(execution: Execution, index: int) -> Evidence | None:
    """Read the target of a step, and return that if a later request has set the step's fields."""
    journal = execution.journal
    step = watched_steps(journal.plan, {*journal.progress.in_effect, index}).get(index)
    if step is None:
        return None
    evidence, steps = new_evidence(execution.cluster, journal), {index: step}
    await evidence.add_effects(journal.plan, steps, journal.request.metadata.uid)
    effects, targets, now = evidence.effects, evidence.targets, journal.clock.now()
    found = await execution.later_requests.updated(
        journal.request, (), steps=steps, effects=effects, targets=targets, now=now
    )
    return evidence if any(record.request for record in found) else None


def _wait_for(journal: Journal, later: ApprovalRequest, index: int) -> bool:
    """Note that the request has to wait for a later one that has replaced a step, if it does.

    A single action never waits, because it has no rollback or check that could decide anything.
    """
    now, name = journal.clock.now(), later.metadata.name
    wait = journal.progress.later_requests or LaterRequestWait(since=now)
    running = tuple(dict.fromkeys((*wait.running, name)))
    is_used_up = now >= wait.since + LONGEST_WAIT or len(running) + len(wait.ended) > MAX_NAMES
    has_ended = later.phase.terminal or name in wait.ended
    if not journal.request.reports_each_step or has_ended or is_used_up:
        return False
    steps = tuple(sorted({*wait.steps, index}))
    journal.update(later_requests=wait.model_copy(update={"running": running, "steps": steps}))
    return True


def record_failed_verification(journal: Journal, ref: StepRef, progress: Progress) -> Problem:
    """Mark a step as not verified in the journal, and return the problem to report.

    An approved request that has replaced the step's values is not harm. The values that it has left
    in place can still do harm, so they are observed, and can be rolled back.
    """
    records = (record for record in journal.overwritten_steps if record.step == ref.index)
    record = next(records, None) if progress.overwritten and not ref.is_rollback else None
    if record is None or record.request is None:
        journal.note(ref, verified=False, overwritten=progress.overwritten or None)
        return problem_of(progress)
    journal.note(ref, verified=False, overwritten=not record.partly or None)
    message = (
        f"request {record.request} has replaced {'some of ' if record.partly else ''}its values"
    )
    return replace(problem_of(progress), cause=Cause.LATER_REQUEST, message=message, advice=())
