"""Turns the journal of an execution that has ended into what the final status stores."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from countersign.api.causes import Cause, Failure
from countersign.api.outcome import Health
from countersign.api.progress import ExecutionProgress
from countersign.api.status import Attempt, ResultNote
from countersign.evidence.changes.leftovers import unverified_steps
from countersign.evidence.checks.urls import checked_urls
from countersign.lifecycle.execution import status
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.status import Ending
from countersign.operations.model.plan import Plan
from countersign.schema.notices import MAX_ADVICE, Notice, sentence
from countersign.text.untrusted import clip_words
from countersign.view.result.message import stored_result


def ending_of(journal: Journal, attempt: Attempt, warnings: Sequence[Notice]) -> Ending:
    """Return how a request has ended. ``warnings`` become advice, such as about other holds.

    The message is built from the facts exactly as the status will store them. Clients build it
    again from there, in their own language, and so tell the same story.
    """
    plan, progress, failure = journal.plan, journal.progress, journal.progress.failure
    own = _advice(plan, progress, failure) if failure else ()
    advice = tuple(dict.fromkeys((*own, *warnings)))[:MAX_ADVICE]
    messages = (failure.harm or "", failure.explanation) if failure else ()
    evidence = clip_words(" ".join(map(sentence, messages)))
    facts = _facts(journal, attempt, ResultNote(state="", cause=evidence, advice=advice))
    request = journal.current
    ended = request.with_status(status.finished(request, facts, journal.clock.now()))
    message, note = stored_result(ended)
    return replace(facts, message=message, note=note)


def _facts(journal: Journal, attempt: Attempt, note: ResultNote) -> Ending:
    """Return how the request has ended, with an empty message.

    The request counts as verified only if all its changes are. Otherwise, a success has no
    condition ``Verified`` at all, because the status Unknown would mean the phase Executing.
    """
    plan, progress, failure = journal.plan, journal.progress, journal.progress.failure
    verified: bool | None
    if failure is None:
        urls = checked_urls(plan, progress)
        doubtful = [url for url in urls if url.is_down or url.progress.is_in_doubt]
        doubts = (progress.kept_by, progress.outages, progress.still_failing_urls, doubtful)
        is_degraded = any(each.health == Health.FAILING for each in journal.controller_reports)
        is_in_doubt = any(doubts) or is_degraded or unverified_steps(plan, progress)
        verified = (journal.request.verification.enabled and not is_in_doubt) or None
    else:
        verified = False if progress.failed_verification else None
    return Ending(
        "",
        attempt,
        reason=failure.reason if failure else "Done",
        cause=failure.cause if failure else None,
        executed=progress.has_applied(len(plan.steps)),
        verified=verified,
        changed=any(entry.changed for entry in progress.steps),
        overwritten=0 < len(progress.overwritten) == len(progress.in_effect),
        output=progress.output or "",
        command=progress.command,
        pod_specs=progress.pod_specs,
        note=note,
    )


def _advice(plan: Plan, progress: ExecutionProgress, failure: Failure) -> Iterator[Notice]:
    """Yield advice for the user after a failure, such as deleting pods or reordering the steps."""
    if failure.diagnosis and failure.step not in progress.rolled_back:
        yield from failure.diagnosis.advice
    for recovery in (recovery for recovery in progress.recovery or () if recovery.command):
        text = "If its pods stay as they are, a user with permission has to delete them"
        yield Notice.of("DeletePods", text, recovery.workload, recovery.command or "")
    has_waited = failure.may_be(Cause.TIMEOUT, Cause.WAIT_FAILED, Cause.UNHEALTHY)
    has_later_steps = any(step.stays_applied for step in plan.steps[len(progress.steps) :])
    is_plausible = has_waited and has_later_steps and not progress.overwritten
    if failure.step is not None and is_plausible and not plan.steps[failure.step].runs_program:
        number = failure.step + 1
        text = f"If step {number} needs a later step, reorder the steps or split the request."
        yield Notice.of("Reorder", text)
