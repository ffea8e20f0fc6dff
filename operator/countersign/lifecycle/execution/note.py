"""The result of an execution in parts: the state now, what happened, the cause, and what to do."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from countersign.api.approval_request import ApprovalRequest
from countersign.api.progress import ExecutionProgress, Failure, Recovery
from countersign.api.status import ResultNote
from countersign.errors import OUTCOME_UNKNOWN
from countersign.evidence.diagnosis.next_step import undo_advice
from countersign.lifecycle.execution import result
from countersign.lifecycle.execution.rollback_order import recovering
from countersign.lifecycle.execution.status import STOPPED
from countersign.operations.model.plan import Plan
from countersign.schema.notices import MAX_ADVICE, Notice, sentence
from countersign.text.untrusted import clip_words

_UNTESTED = "The test has no result, so it is unknown whether the change works."


def note_of(
    request: ApprovalRequest, plan: Plan, progress: ExecutionProgress, holds: Sequence[Notice]
) -> ResultNote:
    """``holds`` are the warnings about holds of other requests, which follow the advice."""
    if (failure := progress.failure) is None:
        state = sentence(result.success_message(request, plan, progress))
        return ResultNote(
            state=clip_words(state),
            needs_attention=bool(progress.outages),
            advice=tuple(holds[:MAX_ADVICE]),
        )
    changes, is_left = _state_of_changes(plan, progress, failure)
    errors = tuple(result.rollback_errors(plan, progress))[:1]  # Each step has its own.
    state, *workloads = result.workload_states(
        plan, _briefly(progress) if errors else progress
    ) or (changes,)
    steps = tuple(result.step_states(plan, progress)) if len(plan.steps) > 1 else (changes,)
    left = {*progress.possibly_applied} - {*progress.rolled_back}
    if progress.recovery and not any(plan.steps[index].operation.leaves_a_change for index in left):
        is_left = False  # Only restarts.
    if progress.kept and left <= {*progress.kept}:
        steps = () if len(plan.steps) == 1 else steps  # The state reports what was kept.
        is_left = any(w.ready <= w.ready_before for w in progress.improved or ())
    events = (_event(plan, progress, failure), *steps, *workloads)
    cause = failure.diagnosis.cause if failure.diagnosis else failure.message
    advice = dict.fromkeys((*_advice(request, plan, progress, failure), *holds))
    return ResultNote(
        state=clip_words(state),
        needs_attention=is_left or not _has_recovered(plan, progress),
        happened=clip_words(" ".join(event for event in events if event != state)),
        cause=clip_words(" ".join((sentence(cause), *errors))),
        advice=tuple(advice)[:MAX_ADVICE],
    )


def _briefly(progress: ExecutionProgress) -> ExecutionProgress:
    """Leave out why a recovery is unknown, which the error of the rollback explains."""
    recovery = tuple(
        Recovery(workload=state.workload, deleted_pods=state.deleted_pods)
        if state.recovered is None
        else state
        for state in progress.recovery or ()
    )
    return progress.model_copy(update={"recovery": recovery})


def _has_recovered(plan: Plan, progress: ExecutionProgress) -> bool:
    if progress.recovery:
        return all(workload.recovered for workload in progress.recovery)
    return not recovering(plan, progress)


def _is_unknown(plan: Plan, progress: ExecutionProgress, failure: Failure) -> bool:
    """Whether a change may be applied. An interrupted attempt can have made a plan stale."""
    entries = (*progress.steps, *progress.rollback)
    if any(e.changed is None and e.step not in progress.rolled_back for e in entries):
        return True
    return failure.reason == "Stale" and len(plan.steps) == 1 and not progress.rolled_back


def _state_of_changes(
    plan: Plan, progress: ExecutionProgress, failure: Failure
) -> tuple[str, bool]:
    """Return a sentence about what is left of the changes, and whether that needs attention."""
    is_one_step = len(plan.steps) == 1
    if _is_unknown(plan, progress, failure):
        return "It is unknown which changes are applied.", True
    if not progress.in_effect:
        restored = "The change was rolled back." if is_one_step else "The changes were rolled back."
        return restored if progress.rolled_back else result.unchanged(progress), False
    if {*progress.in_effect} <= {*progress.overwritten}:
        return "The change was overwritten, or its target was deleted.", True
    if result.ends_hold(plan, progress):
        return result.HOLD_ENDS, True
    if is_one_step and not plan.repeatable:
        return "The command has run.", True
    is_whole = progress.has_applied(len(plan.steps)) and not (
        progress.rollback or progress.overwritten
    )
    whole = "The change is still applied." if is_one_step else "All changes are still applied."
    return whole if is_whole else "Some changes are still applied.", True


def _event(plan: Plan, progress: ExecutionProgress, failure: Failure) -> str:
    """Report in the past tense at which point the request has failed."""
    if failure.reason == result.NOT_MET:
        return "A check before the first step failed."
    if failure.wait is not None and failure.step is not None:
        return f"A check after step {failure.step + 1} failed."
    if failure.step is not None and plan.steps[failure.step].is_test:
        by_result = {result.CHECK_FAILED: "The test failed.", OUTCOME_UNKNOWN: _UNTESTED}
        if failure.reason in by_result:
            return by_result[failure.reason]
    if len(plan.steps) > 1:
        return result.where_it_ended(plan, failure)
    by_reason = {
        STOPPED: "The request was stopped.",
        OUTCOME_UNKNOWN: "The outcome could not be determined.",
    }
    is_later = progress.failed_verification or failure.step is None
    return by_reason.get(failure.reason) or (
        "The verification failed." if is_later else "The action failed."
    )


def _advice(
    request: ApprovalRequest, plan: Plan, progress: ExecutionProgress, failure: Failure
) -> Iterator[Notice]:
    """The advice of a failed step no longer applies once that step is rolled back."""
    is_current = failure.step not in progress.rolled_back
    if own := failure.diagnosis.advice if failure.diagnosis and is_current else ():
        yield from own
    elif _is_unknown(plan, progress, failure) or progress.rollback_outcome == "rollback failed":
        yield Notice.of("CheckTarget", "Check the target before you propose the change again.")
    yield from result.order_advice(plan, progress)
    # The undo of a rollback would restore the broken revision.
    is_rollback = all(step.operation.restores_revision for step in plan.steps)
    if result.can_undo_the_rest(plan, progress) and not is_rollback:
        yield undo_advice(request.metadata)
