"""Keeps a request open while a later one that has replaced its values is running.

The rollback of the later request would restore this one's change, which is not proven yet. If this
request had ended by then, nothing would check that change, or roll it back.
"""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.evidence.net_change import watched_steps
from countersign.lifecycle.execution.actions import AwaitLaterRequests, StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.rollback_order import still_to_roll_back
from countersign.lifecycle.execution.watch.decision import Decision, Done, Failed
from countersign.lifecycle.execution.watch.later_request_samplers import is_still_judged
from countersign.lifecycle.execution.watch.loop import watch
from countersign.lifecycle.execution.watch.other_writers import note_other_writers
from countersign.lifecycle.execution.watch.polls import (
    new_evidence,
    poll_once_more,
    poll_targets,
)
from countersign.lifecycle.execution.watch.stages import Overlap
from countersign.timing.stopping import Stop


async def await_later_requests(
    execution: Execution, action: AwaitLaterRequests, stop: Stop
) -> None:
    """Wait until the later requests have ended, or until this one has failed for another reason.

    Raises ``TakenOverError``.
    """
    journal = execution.journal
    since = journal.progress.observed_since or execution.clock.now()
    ending: Decision[None] = await watch(
        execution, Overlap(since, since + action.health_period), stop=stop
    )
    if isinstance(ending, Failed):
        journal.fail(ending.problem)
    elif isinstance(ending, Done) and (wait := journal.progress.later_requests):
        ended = {"running": (), "steps": (), "ended": (*wait.ended, *wait.running)}
        journal.update(later_requests=wait.model_copy(update=ended))
        await _resume(execution, wait.steps, since)
    if journal.progress.failure is not None:  # A wait that was interrupted does not go on.
        for entry in journal.progress.steps:
            journal.note(StepRef(entry.step), waiting_since=None)


async def is_taken_by_later_request(execution: Execution, ref: StepRef) -> bool:
    """Whether a rollback has to postpone or skip a step, because a later request has replaced it.

    That request can have started since the last poll, so the target is read again.
    """
    journal, later_requests = execution.journal, execution.later_requests
    step = watched_steps(journal.plan, journal.progress.in_effect).get(ref.index)
    is_reverse = ref.is_rollback and not ref.is_restart
    has_started = journal.entry(ref) is not None
    if step is None or not is_reverse or has_started:
        return False
    evidence, steps = new_evidence(execution.cluster, journal), {ref.index: step}
    await evidence.add_effects(journal.plan, steps, journal.request.metadata.uid)
    effects, targets, now = evidence.effects, evidence.targets, journal.clock.now()
    found = await later_requests.updated(
        journal.request, (), steps=steps, effects=effects, targets=targets, now=now
    )
    if any(record.request for record in found):
        await note_other_writers(journal, later_requests, effects, targets)
    return ref not in still_to_roll_back(journal.plan, journal.progress)


def note_restored_request(execution: Execution) -> None:
    """Record an earlier request that was waiting for this one, if all of this is rolled back."""
    journal, own = execution.journal, execution.journal.request.metadata
    if not journal.progress.rolled_back or journal.progress.spared_steps:
        return
    earlier = (
        past
        for past in execution.sources.current_approvals(execution.clock.now())
        if past.facts.namespace == own.namespace and own.name in past.waited_for
    )
    latest = max(earlier, key=lambda past: past.approved_at, default=None)
    journal.update(restored_request=latest.facts.name if latest else None)


async def _resume(execution: Execution, steps: Iterable[int], since: datetime) -> None:
    """Find out which values of the replaced ``steps`` are back, and judge the change anew if so."""
    journal, later = execution.journal, execution.latest_poll.later_requests
    await poll_targets(execution, "observation", (), since)
    if not is_still_judged(journal):
        return
    are_values_back = bool({*steps} - {record.step for record in journal.overwritten_steps})
    was_rolled_back = any(_has_rolled_back(each) if each else are_values_back for each in later)
    for entry in (entry for entry in journal.progress.steps if entry.state == "Applied"):
        # The response to its write is outdated, so its verification has to read the target.
        execution.outcomes.pop(StepRef(entry.step), None)
        if was_rolled_back:  # Its rollout has started again.
            journal.note(StepRef(entry.step), verifying_since=None, updated_pods=None)
    if not was_rolled_back:  # The pods of the replaced steps were last counted before the wait.
        await poll_once_more(execution, since)
    # The rounds so far may have measured the later request.
    execution.early_series.clear()
    execution.trailing_waits = None
    # A metric check would otherwise catch up on the time in which the later request has run.
    if was_rolled_back or any(check.state == "Running" for check in journal.progress.checks):
        _forget_observation(journal)


def _has_rolled_back(request: ApprovalRequest) -> bool:
    return bool(request.progress and request.progress.rolled_back)


def _forget_observation(journal: Journal) -> None:
    """Let the observation start again. The baselines stay."""
    undecided = {"result": None, "other_request": None}
    urls = (
        url.without_doubts().model_copy(update=undecided) for url in journal.progress.url_checks
    )
    journal.update(
        observed_since=None,
        observed_until=None,
        observation=None,
        checks=(),
        url_checks=tuple(urls),
    )
