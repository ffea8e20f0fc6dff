"""Words the result of an execution: the state now, what happened, the cause, and what to do.

Every interface shows these parts, and ``status.message`` has them in one line.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import REASONS, Cause, Failure
from countersign.api.outcome import ChangeState
from countersign.api.progress import ExecutionProgress, Recovery, RollbackOutcome
from countersign.api.status import ResultNote
from countersign.api.workloads import WorkloadRecord
from countersign.errors import OUTCOME_UNKNOWN
from countersign.evidence.change_state import change_state_of
from countersign.evidence.missing_pods import missing_pods
from countersign.evidence.neighbors import outage_message
from countersign.evidence.recovery import deleted_pods, recovery_sentences, stopped_workloads
from countersign.evidence.urls import CheckedUrl, checked_urls, counts_of
from countersign.evidence.verdicts import checks_only_readiness
from countersign.lifecycle.execution import result
from countersign.lifecycle.execution.result import listed_steps, unverified_steps
from countersign.lifecycle.execution.rollback_order import (
    command_may_still_run,
    kept_steps,
    recovering,
    still_to_roll_back,
)
from countersign.operations.impact.stops import only_stops_workloads
from countersign.operations.model.change import ORPHANED
from countersign.operations.model.plan import Plan
from countersign.operations.reverse.secret_owners import may_own_secret
from countersign.schema.notices import MAX_ADVICE, Notice, sentence
from countersign.text.untrusted import clip_before, clip_words

HOLD_ENDS = "The hold ends with the request, so syncs revert the fields that it held."
_UNTESTED = "The test has no result, so it is unknown whether the change works."
_CHECK_URL = Notice.of("CheckUrl", "Check the service. If it works, correct its URL in the policy.")


def note_of(
    request: ApprovalRequest,
    plan: Plan,
    progress: ExecutionProgress,
    warnings: Sequence[Notice],
    records: Sequence[WorkloadRecord] = (),
    *,
    now: datetime,
) -> ResultNote:
    """Return the result of a request that has ended.

    ``warnings`` become advice, such as about other requests' holds. ``records`` has the pod counts.
    """
    if (later := request.later_request) is not None:
        note = _overwritten_note(request, later, warnings)
    elif progress.failure is not None:
        note = _failure_note(plan, progress, progress.failure, warnings, records, now)
    else:
        note = _success_note(request, plan, progress, warnings, records, now)
    caveats = (*_spared_secrets(request, plan, progress), *_doubtful_baselines(progress))
    return note.model_copy(update={"state": clip_before(note.state, _after_space(caveats))})


def _after_space(sentences: Sequence[str]) -> str:
    return "".join(f" {text}" for text in sentences)


def _spared_secrets(
    request: ApprovalRequest, plan: Plan, progress: ExecutionProgress
) -> Iterator[str]:
    """Report that a rollback or an undo has deleted the owner of a Secret, but not the Secret."""
    deletions = [
        (entry.reversal.target, entry.reversal.changes)
        for entry in progress.rollback
        if entry.changed and entry.reversal
    ]
    if request.spec.undoes is not None:
        deletions += ((plan.steps[at].target, plan.steps[at].changes) for at in progress.in_effect)
    owners = [
        target.described
        for target, changes in deletions
        if may_own_secret(target) and any(change.field == ORPHANED for change in changes)
    ]
    if len(owners) == 1:
        yield f"{owners[0]} was deleted, but any Secret that it wrote stays, with its values."
    elif owners:
        yield (
            f"{len(owners)} owners of Secrets were deleted, but any Secret that they wrote stays, "
            "with its values."
        )


def _doubtful_baselines(progress: ExecutionProgress) -> Iterator[str]:
    """Report that the request has stopped waiting for another one. See ``url_baselines.py``."""
    others = (url.started_during for url in progress.url_checks if url.started_during)
    if progress.possibly_applied and (other := next(others, None)):
        yield (
            f"It started after waiting two minutes for request {other}, while a URL was failing, "
            "so that URL may not show harm."
        )


def _overwritten_note(
    request: ApprovalRequest, later: str, warnings: Sequence[Notice]
) -> ResultNote:
    """Report that a later request has replaced changes, and that nothing else went wrong."""
    plan, progress = request.status.plan, request.progress
    if plan is None or progress is None:
        raise ValueError("an overwritten request has no plan or no progress")
    state = f"Request {later} has replaced this change."
    if change_state_of(request) is not ChangeState.OVERWRITTEN:
        state = f"Request {later} has replaced part of this change."
    not_run = [index for index in range(len(plan.steps)) if progress.of_step(index) is None]
    stopped = [f"{name} was left with 0 replicas." for name in stopped_workloads(plan, progress)]
    failing = (
        f"{r.described}." for r in request.status.workloads if r.fault and r.ready < r.desired
    )
    return ResultNote(
        state=_joined(
            *(stopped if not_run else ()),
            state,
            next(failing, ""),
            outage_message(progress.outages) if progress.outages else "",
            *listed_steps({"Not run": not_run}),
            counts_of(checked_urls(plan, progress)),
        ),
        advice=tuple(warnings)[:MAX_ADVICE],
    )


def _success_note(
    request: ApprovalRequest,
    plan: Plan,
    progress: ExecutionProgress,
    warnings: Sequence[Notice],
    records: Sequence[WorkloadRecord],
    now: datetime,
) -> ResultNote:
    # A URL that worked until another request made its change is not mistyped.
    unexplained = [url for url in progress.still_failing_urls if not url.started_during]
    is_unexplained = unexplained and not only_stops_workloads(plan.steps)
    advice = (_CHECK_URL, *warnings) if is_unexplained else tuple(warnings)
    return ResultNote(
        state=_joined(*_success(request, plan, progress, records), missing_pods(records, now)),
        needs_attention=bool(progress.outages or progress.still_failing_urls),
        advice=advice[:MAX_ADVICE],
    )


def _failure_note(
    plan: Plan,
    progress: ExecutionProgress,
    failure: Failure,
    warnings: Sequence[Notice],
    records: Sequence[WorkloadRecord],
    now: datetime,
) -> ResultNote:
    changes, is_left = _state_of_changes(plan, progress, failure)
    errors = tuple(_rollback_errors(plan, progress))[:1]  # Each step has its own.
    unknown = (Recovery(workload=workload.described) for workload in recovering(plan, progress))
    recovery = (_briefly(progress) if errors else progress.recovery) or tuple(unknown)
    state, *workloads = recovery_sentences(plan, progress, recovery, records) or (changes,)
    steps = tuple(_step_states(plan, progress)) if len(plan.steps) > 1 else (changes,)
    left = {*progress.possibly_applied} - {*progress.rolled_back}
    are_only_restarts_left = not any(plan.steps[at].operation.leaves_a_change for at in left)
    is_all_kept = bool(progress.kept) and left <= {*progress.kept}
    is_kept_early = bool(progress.was_kept_early and records)
    if is_kept_early:
        worst = min(records, key=lambda record: record.ready - record.desired)
        state, is_left = f"{state} {worst.compared}.", worst.ready < worst.desired
    elif is_all_kept:
        is_no_better = any(
            w.url_check or w.ready <= w.ready_before for w in progress.improved or ()
        )
        is_left = is_no_better or failure.may_be(
            Cause.TEST_FAILED, Cause.METRIC_FAILED, Cause.URL_WORSE
        )
    elif progress.recovery and are_only_restarts_left:
        is_left = False
    if len(plan.steps) == 1 and (is_all_kept or is_kept_early):
        steps = ()  # The state reports what was kept.
    unfinished = tuple(_unfinished(plan, progress, failure))
    observed = progress.observation if failure.step is not None and not unfinished else None
    events = (_event(plan, progress, failure), *steps, *workloads, observed)
    hold = HOLD_ENDS if _ends_hold(plan, progress) else ""
    urls = _current_urls(plan, progress)
    is_left = is_left or any(url.is_down for url in urls)
    check_url = (_CHECK_URL,) if any(url.seems_wrong for url in urls) else ()
    advice = dict.fromkeys((*_advice(plan, progress, failure), *check_url, *warnings))
    return ResultNote(
        state=_joined(*unfinished, state, counts_of(urls), hold),
        needs_attention=is_left or bool(unfinished) or not _has_recovered(plan, progress),
        happened=_joined(
            *(event for event in events if event != state), missing_pods(records, now)
        ),
        cause=_joined(sentence(failure.harm or ""), sentence(failure.explanation), *errors),
        advice=tuple(advice)[:MAX_ADVICE],
    )


def _current_urls(plan: Plan, progress: ExecutionProgress) -> list[CheckedUrl]:
    """Return the URLs whose latest round shows the state after a failure, and is not its cause."""
    urls = [url for url in checked_urls(plan, progress) if url.progress.was_requested_again]
    if progress.rollback:
        return [url for url in urls if url.is_after_rollback]
    return [url for url in urls if url.progress.result != "Worse"]


def _joined(*sentences: str | None) -> str:
    return clip_words(" ".join(filter(None, sentences)))


def _unfinished(plan: Plan, progress: ExecutionProgress, failure: Failure) -> Iterator[str]:
    """Name what a failure leaves behind: stopped workloads, a command, and the work of a Job."""
    for name in () if progress.was_kept_early else stopped_workloads(plan, progress):
        yield f"{name} was left with 0 replicas."
    if len(plan.steps) > 1 and failure.step is not None and command_may_still_run(plan, progress):
        yield f"The command of step {failure.step + 1} may still be running."
    for job in (plan.steps[at] for at in progress.rolled_back if plan.steps[at].creates_job):
        yield f"{job.described} was deleted, but what it did is not undone."


def _success(
    request: ApprovalRequest,
    plan: Plan,
    progress: ExecutionProgress,
    records: Sequence[WorkloadRecord],
) -> Iterator[str]:
    """Yield the sentences about a request that has succeeded: what was done and seen."""
    unverified = unverified_steps(plan, progress)
    if len(plan.steps) == 1:
        is_verified = request.verification.enabled
        outcome = "Applied, not verified" if is_verified and unverified else "Done"
        text = outcome if progress.steps[0].changed else "Nothing to change"
        if retries := len(request.status.attempts):
            text += f", succeeded after {retries} {'retry' if retries == 1 else 'retries'}"
        text = "; ".join(filter(None, (text, progress.steps[0].message)))
        yield f"{text}." if is_verified else f"{text}. Not verified."
    elif any(entry.changed for entry in progress.steps):
        yield f"All {len(plan.steps)} steps succeeded."
        yield from listed_steps({"Applied, not verified": unverified})
        entries = (progress.of_step(index) for index in unverified)
        yield next((f"Step {e.step + 1}: {e.message}." for e in entries if e and e.message), "")
    else:
        yield "No step had anything to change."
    yield "A URL is failing." if progress.still_failing_urls else ""
    yield counts_of(checked_urls(plan, progress))
    yield outage_message(progress.outages) if progress.outages else ""
    tests = [index for index in progress.in_effect if plan.steps[index].is_test]
    yield from listed_steps({"Still applied": tests})
    yield from deleted_pods(progress.steps)
    yield progress.observation or next(filter(None, map(_shortage_before, records)), "")
    yield "All metric checks passed." if progress.has_passed_checks else ""
    if request.verification.enabled and progress.in_effect and checks_only_readiness(plan):
        yield "Only readiness was checked."


def _shortage_before(record: WorkloadRecord) -> str:
    """Report how many pods a workload had before the request, if it lacked some."""
    if record.baseline is None or not record.lacked_pods:
        return ""
    counts = f"{record.baseline.ready} of {record.baseline.desired} pods ready"
    return f"Before the request, {record.name} had {counts}."


def _ends_hold(plan: Plan, progress: ExecutionProgress) -> bool:
    """Whether a failure leaves changes applied that only the request's hold has protected."""
    held = {step.target.uid for step in plan.steps if step.held}
    applied = {*progress.in_effect} - {*progress.overwritten}
    return not progress.is_kept and any(plan.steps[index].target.uid in held for index in applied)


def _rollback_errors(plan: Plan, progress: ExecutionProgress) -> Iterator[str]:
    for entry in progress.rollback_entries:
        if entry.state == "Failed":
            yield f"Rollback of step {entry.step + 1}: {(entry.message or '').rstrip('.')}."
    if still_to_roll_back(plan, progress):
        yield "The rollback was stopped."


def _step_states(plan: Plan, progress: ExecutionProgress) -> Iterator[str]:
    """Account for every step that changed something, may have, or did not run."""
    entries = (*progress.steps, *progress.rollback)
    unknown = {entry.step for entry in entries if entry.changed is None} - {*progress.rolled_back}
    left = [index for index in progress.in_effect if index not in unknown]
    kept = [index for index in kept_steps(plan, progress) if index not in progress.overwritten]
    groups = {
        "Rolled back": progress.rolled_back,
        "Still applied": [index for index in left if index not in (*progress.overwritten, *kept)],
        "Kept because it is still in use": [index for index in left if index in kept],
        "Overwritten": [index for index in left if index in progress.overwritten],
        "Unknown whether applied": sorted(unknown),
    }
    yield from list(listed_steps(groups)) or [result.unchanged(progress)]
    ran = {entry.step for entry in progress.steps if not entry.has_done_nothing}
    yield from listed_steps({"Not run": [at for at in range(len(plan.steps)) if at not in ran]})


def _briefly(progress: ExecutionProgress) -> tuple[Recovery, ...]:
    """Return the recoveries without the reason for an unknown one: the rollback's error has it."""
    return tuple(
        Recovery(workload=state.workload, deleted_pods=state.deleted_pods)
        if state.recovered is None
        else state
        for state in progress.recovery or ()
    )


def _has_recovered(plan: Plan, progress: ExecutionProgress) -> bool:
    if progress.recovery:
        return all(workload.recovered for workload in progress.recovery)
    return not recovering(plan, progress)


def _is_unknown(plan: Plan, progress: ExecutionProgress, failure: Failure) -> bool:
    """Whether it is unknown if a change is applied.

    A stale plan counts, because an interrupted attempt of this request can have made it stale.
    """
    entries = (*progress.steps, *progress.rollback)
    if any(e.changed is None and e.step not in progress.rolled_back for e in entries):
        return True
    return failure.may_be(Cause.STALE) and len(plan.steps) == 1 and not progress.rolled_back


def _is_reverted(progress: ExecutionProgress) -> bool:
    """Whether other writers have restored all old values, so that the rollback changed nothing."""
    is_unchanged = not any(entry.changed for entry in progress.rollback)
    return bool(progress.overwritten) and is_unchanged


def _state_of_changes(
    plan: Plan, progress: ExecutionProgress, failure: Failure
) -> tuple[str, bool]:
    """Return a sentence about what is left of the changes, and whether that needs attention."""
    is_one_step = len(plan.steps) == 1
    if _is_unknown(plan, progress, failure):
        unknown = "whether the change is" if is_one_step else "which changes are"
        return f"It is unknown {unknown} applied.", True
    if not progress.in_effect and any(entry.state == "Failed" for entry in progress.rollback):
        return "The old values are back, but their verification failed.", True
    if not progress.in_effect and not _is_reverted(progress):
        restored = "The change was rolled back." if is_one_step else "The changes were rolled back."
        return restored if progress.rolled_back else result.unchanged(progress), False
    if {*progress.in_effect} <= {*progress.overwritten}:
        return "The change was overwritten, or its target was deleted.", True
    if is_one_step and not plan.repeatable:
        return "The command has run.", True
    is_whole = progress.has_applied(len(plan.steps)) and not (
        progress.rollback or progress.overwritten
    )
    whole = "The change is still applied." if is_one_step else "All changes are still applied."
    part = (
        "The change is applied, at least in part."
        if is_one_step
        else "Some changes are still applied."
    )
    return whole if is_whole else part, not progress.was_kept_early


def _event(plan: Plan, progress: ExecutionProgress, failure: Failure) -> str:
    """Report in the past tense at which point the request has failed."""
    if failure.may_be(Cause.PRECONDITION_FAILED):
        return "A check before the first step failed."
    if failure.wait is not None and failure.step is not None:
        return f"A check after step {failure.step + 1} failed."
    if failure.step is not None and plan.steps[failure.step].is_test:
        if failure.may_be(Cause.TEST_FAILED):
            return "The test failed."
        if failure.may_be(Cause.UNTESTED):
            return _UNTESTED
    if progress.was_kept_early:
        return "The observation was ended early, so the result is not verified."
    return _where(plan, progress, failure) if len(plan.steps) > 1 else _what(progress, failure)


def _where(plan: Plan, progress: ExecutionProgress, failure: Failure) -> str:
    """Name the step at which a plan with several steps has ended."""
    is_stopped = failure.may_be(Cause.STOPPED, Cause.ROLLBACK_REQUESTED)
    if failure.step is None and len(progress.steps) < len(plan.steps) and not is_stopped:
        return f"Failed after step {len(progress.steps)}."  # A URL got worse during its wait.
    if failure.step is None:
        return "Stopped after the last step." if is_stopped else "Failed after the last step."
    position = f"{failure.step + 1} of {len(plan.steps)}"
    return f"Stopped at step {position}." if is_stopped else f"Step {position} failed."


def _what(progress: ExecutionProgress, failure: Failure) -> str:
    """Name the stage at which the only step of a plan has ended."""
    if failure.may_be(Cause.STOPPED, Cause.ROLLBACK_REQUESTED):
        return "The request was stopped."
    if failure.may_be(*REASONS[OUTCOME_UNKNOWN]):
        return "The outcome could not be determined."
    is_later = progress.failed_verification or failure.step is None
    return "The verification failed." if is_later else "The action failed."


def _advice(plan: Plan, progress: ExecutionProgress, failure: Failure) -> Iterator[Notice]:
    """Yield what to do, except for an undo, which depends on the user: see ``view/offers.py``."""
    is_current = failure.step not in progress.rolled_back
    if own := failure.diagnosis.advice if failure.diagnosis and is_current else ():
        yield from own
    elif (
        _is_unknown(plan, progress, failure) or progress.rollback_outcome is RollbackOutcome.FAILED
    ):
        yield Notice.of("CheckTarget", "Check the target before you propose the change again.")
    has_waited = failure.may_be(Cause.TIMEOUT, Cause.WAIT_FAILED, Cause.UNHEALTHY)
    has_later_steps = any(step.stays_applied for step in plan.steps[len(progress.steps) :])
    if failure.step is not None and has_waited and has_later_steps and not progress.overwritten:
        number = failure.step + 1
        text = f"If step {number} needs a later step, reorder the steps or split the request."
        yield Notice.of("Reorder", text)
