"""The outcome of an execution and its messages: the state that it leaves, the cause, what to do.

A plan with one step is described by its summary, and any other by the numbers of its steps.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from countersign.api.approval_request import ApprovalRequest
from countersign.api.progress import ExecutionProgress, Failure, Recovery
from countersign.api.status import Attempt
from countersign.api.workloads import WorkloadRecord
from countersign.errors import OUTCOME_UNKNOWN
from countersign.evidence.diagnosis.next_step import undo_advice
from countersign.evidence.neighbors import outage_message
from countersign.evidence.recovery import deleted_pods, recovery_sentences
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.rollback_order import (
    kept_steps,
    recovering,
    still_to_roll_back,
)
from countersign.lifecycle.execution.status import STOPPED, Ending
from countersign.operations.model.plan import VALUE_LIMIT, Plan, PlanStep
from countersign.operations.reverse.outlook import undo_outlook
from countersign.schema.notices import Notice, sentence
from countersign.text.untrusted import clip, clip_before, clip_words

CHECK_FAILED = "CheckFailed"
REASONS = {
    "done": "Done",
    "degraded": "Degraded",
    "reverted": "Degraded",
    "superseded": "Superseded",
    "underway": "Timeout",
    "stopped": STOPPED,
    "test-failed": CHECK_FAILED,
    "untested": OUTCOME_UNKNOWN,
}
"""Reasons of the condition ``Verified``, by how the verification ended."""
COMMAND_FAILED = "CommandFailed"
NOT_MET = "PreconditionFailed"
"""The reason if a check before the first step has failed."""
HOLD_ENDS = "The hold ends with the request, so syncs revert the fields that it held."
NOTHING_LEFT = "Nothing is left to restore"
_MAYBE_APPLIED = (
    " An earlier attempt may have been applied: check the target, and create a new request if "
    "the action is still needed."
)
_APPLIED_ANYWAY = ". The change was applied anyway, at least in part: check the target."
_NOT_KNOWN = ". It is unknown whether the change was applied: check the target."


def ending_of(
    request: ApprovalRequest, plan: Plan, progress: ExecutionProgress, attempt: Attempt
) -> Ending:
    """How the request ended.

    It is verified only if all its changes are. Otherwise a success has no condition ``Verified``:
    with the status Unknown, the phase would be Executing.
    """
    failure = progress.failure
    verified: bool | None
    if failure is None:
        is_in_doubt = _unverified(plan, progress) or progress.outages
        verified = (request.verification.enabled and not is_in_doubt) or None
    else:
        verified = False if progress.failed_verification else None
    message = outcome_message(request, plan, progress)
    return Ending(
        clip_words(f"{HOLD_ENDS} {message}") if ends_hold(plan, progress) else message,
        attempt,
        reason=failure.reason if failure else REASONS["done"],
        executed=progress.has_applied(len(plan.steps)),
        verified=verified,
        changed=any(entry.changed for entry in progress.steps),
        overwritten=0 < len(progress.overwritten) == len(progress.in_effect),
        output=progress.output or "",
        pod_specs=progress.pod_specs,
    )


def outcome_message(request: ApprovalRequest, plan: Plan, progress: ExecutionProgress) -> str:
    failure, is_one_step = progress.failure, len(plan.steps) == 1
    if failure is None:
        summary = f"{plan.steps[0].bare_summary}: " if is_one_step else ""
        return clip(summary + success_message(request, plan, progress), VALUE_LIMIT)
    if failure.reason == NOT_MET:
        return clip(f"Nothing was changed. Error: {failure.message}.", VALUE_LIMIT)
    remaining = still_to_roll_back(plan, progress)
    if is_one_step and plan.steps[0].is_test:
        return clip(sentence(failure.message), VALUE_LIMIT)
    if is_one_step and not (progress.rollback or remaining or progress.kept):
        return _action_failed(request, plan, progress, failure)
    state = " ".join(
        (
            *workload_states(plan, progress),
            where_it_ended(plan, failure),
            *step_states(plan, progress),
        )
    )
    causes = (f"Error: {failure.message.rstrip('.')}.", *rollback_errors(plan, progress))
    order = "".join(f" {advice.written}" for advice in order_advice(plan, progress))
    return clip_before(f"{state} {' '.join(causes)}", order + _undo_advice(request, plan, progress))


def unchanged(progress: ExecutionProgress) -> str:
    """Report that no step is applied. What the command of a test has done is not known."""
    if any(entry.removed for entry in progress.steps):
        return "Nothing was changed, except by the test."
    return "Nothing was changed."


def order_advice(plan: Plan, progress: ExecutionProgress) -> Iterator[Notice]:
    """Advise another order if a step has failed while it may have waited for a later one."""
    failure = progress.failure
    if failure is None or failure.step is None or progress.overwritten:
        return
    has_waited = failure.reason in (REASONS["underway"], REASONS["degraded"])
    if has_waited and any(step.stays_applied for step in plan.steps[len(progress.steps) :]):
        number = failure.step + 1
        text = f"If step {number} needs a later step, reorder the steps or split the request."
        yield Notice.of("Reorder", text)


def ends_hold(plan: Plan, progress: ExecutionProgress) -> bool:
    """Whether a failure leaves changes applied that only the request's hold has protected."""
    if progress.failure is None or progress.kept:
        return False
    held = {step.target.uid for step in plan.steps if step.held}
    applied = {*progress.in_effect} - {*progress.overwritten}
    return any(plan.steps[index].target.uid in held for index in applied)


def success_message(request: ApprovalRequest, plan: Plan, progress: ExecutionProgress) -> str:
    """Report what was done and seen. For one step, it starts with a lowercase letter."""
    is_one_step = len(plan.steps) == 1
    start = _action_done(request, plan, progress) if is_one_step else _steps_done(plan, progress)
    checks = "All metric checks passed." if progress.checks else ""
    outages = outage_message(progress.outages) if progress.outages else ""
    tests = {"Still applied": [at for at in progress.in_effect if plan.steps[at].is_test]}
    sentences = (
        start,
        outages,
        *_listed(tests),
        *deleted_pods(progress.steps),
        progress.observation,
        checks,
    )
    return " ".join(filter(None, sentences))


def rollback_errors(plan: Plan, progress: ExecutionProgress) -> Iterator[str]:
    for entry in progress.rollback_entries:
        if entry.state == "Failed":
            yield f"Rollback of step {entry.step + 1}: {(entry.message or '').rstrip('.')}."
    if still_to_roll_back(plan, progress):
        yield "The rollback was stopped."


def workload_states(plan: Plan, progress: ExecutionProgress) -> tuple[str, ...]:
    """Whether the workloads have recovered after a rollback, which users need to know first."""
    unknown = (Recovery(workload=workload.described) for workload in recovering(plan, progress))
    return recovery_sentences(plan, progress, progress.recovery or tuple(unknown))


# --- While it runs --------------------------------------------------------------------------------


def starting_message(plan: Plan, ref: StepRef, step: PlanStep) -> str:
    if title := _title(plan, ref):
        return f"{title}: {step.summary}."
    return "Started." if step.operation.repeatable else "Started; this action cannot be retried."


def verifying_message(plan: Plan, ref: StepRef, seen: str) -> str:
    """``seen`` is the state of the target; empty if it is not known yet."""
    title = _title(plan, ref)
    return f"{f'{title}: applied' if title else 'Applied'}; {seen or 'verifying the result'}."


def with_health(message: str, workloads: Sequence[WorkloadRecord]) -> str:
    """Add the health of the workload that is doing worst, unless that would repeat it."""
    worst = min(
        workloads, key=lambda w: (not w.trouble, not w.fault, w.ready - w.desired), default=None
    )
    if worst is None or worst.described in message:
        return message
    return clip_before(message, f" {worst.described}.")


def error_message(plan: Plan, ref: StepRef, error: Exception) -> str:
    return ": ".join(filter(None, (_title(plan, ref), str(error))))


def suspended_message(progress: ExecutionProgress, index: int, reason: str) -> str:
    """What is applied, that the step with this index waits, and the ``reason`` of the policy."""
    unknown = [entry.step for entry in progress.steps if entry.changed is None]
    groups = {"Applied": progress.in_effect, "Unknown whether applied": unknown}
    state = " ".join(_listed(groups)) or unchanged(progress)
    return f"{state} Waiting before step {index + 1}. {reason}"


def _title(plan: Plan, ref: StepRef) -> str:
    """Empty for the only step of a plan."""
    number, count = ref.index + 1, len(plan.steps)
    if ref.is_rollback:
        return f"Rolling back step {number} of {count}"
    return f"Step {number} of {count}" if count > 1 else ""


# --- One step -------------------------------------------------------------------------------------


def _action_done(request: ApprovalRequest, plan: Plan, progress: ExecutionProgress) -> str:
    is_verified = request.verification.enabled
    outcome = "applied, not verified" if is_verified and _unverified(plan, progress) else "done"
    text = outcome if progress.steps[0].changed else "nothing to change"
    if retries := len(request.status.attempts):
        text += f", succeeded after {retries} {'retry' if retries == 1 else 'retries'}"
    text = "; ".join(filter(None, (text, progress.steps[0].message)))
    return f"{text}." if is_verified else f"{text}. Not verified."


def _action_failed(
    request: ApprovalRequest, plan: Plan, progress: ExecutionProgress, failure: Failure
) -> str:
    cause, entry = failure.message, progress.of_step(0)
    changed = entry.changed if entry else False
    if failure.step is None and entry and not entry.overwritten and failure.reason != STOPPED:
        text = f"Failed after the change was applied. Error: {cause.rstrip('.')}."
        return clip_before(text, _undo_advice(request, plan, progress))
    if progress.failed_verification:
        text = f"{'Applied' if changed else 'Nothing to change'}, but {cause}."
        # Otherwise the verification has named the command.
        lacks_undo = failure.step is None or plan.safeguards.rollback
        return clip_before(text, _undo_advice(request, plan, progress) if lacks_undo else "")
    if failure.reason == "Stale":
        return clip_before(cause, _MAYBE_APPLIED)
    if failure.reason == OUTCOME_UNKNOWN and not plan.repeatable:
        return f"{clip(plan.steps[0].summary, max(VALUE_LIMIT - len(cause) - 2, 64))}: {cause}"
    if failure.reason == STOPPED:
        cause = f"No further changes are made: {cause}."
    if changed is False or failure.reason in (OUTCOME_UNKNOWN, COMMAND_FAILED):
        return cause
    return clip_before(cause.removesuffix("."), _APPLIED_ANYWAY if changed else _NOT_KNOWN)


# --- Several steps --------------------------------------------------------------------------------


def _steps_done(plan: Plan, progress: ExecutionProgress) -> str:
    if not any(entry.changed for entry in progress.steps):
        return "No step had anything to change."
    unverified = _listed({"Applied, not verified": _unverified(plan, progress)})
    entries = (progress.of_step(index) for index in _unverified(plan, progress))
    reasons = [f"Step {e.step + 1}: {e.message}." for e in entries if e and e.message]
    return " ".join((f"All {len(plan.steps)} steps succeeded.", *unverified, *reasons[:1]))


def _unverified(plan: Plan, progress: ExecutionProgress) -> list[int]:
    """The steps whose effect was not seen. A command has its exit status instead."""
    changed = (entry.step for entry in progress.steps if entry.changed and not entry.verified)
    return [index for index in changed if plan.steps[index].operation.repeatable]


def where_it_ended(plan: Plan, failure: Failure) -> str:
    is_stopped = failure.reason == STOPPED
    if failure.step is None:
        return "Stopped after the last step." if is_stopped else "Failed after the last step."
    position = f"{failure.step + 1} of {len(plan.steps)}"
    return f"Stopped at step {position}." if is_stopped else f"Step {position} failed."


def step_states(plan: Plan, progress: ExecutionProgress) -> Iterator[str]:
    """Accounts for every step that changed something, may have, or did not run."""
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
    yield from list(_listed(groups)) or [unchanged(progress)]
    ran = {entry.step for entry in progress.steps if not entry.has_done_nothing}
    not_run = [index for index in range(len(plan.steps)) if index not in ran]
    yield from _listed({"Not run": not_run})


def _listed(groups: Mapping[str, Sequence[int]]) -> Iterator[str]:
    """A sentence for each group that has steps, such as ``Rolled back: step 1, step 2``."""
    for name, indexes in groups.items():
        if indexes:
            yield f"{name}: {', '.join(f'step {index + 1}' for index in indexes)}."


def can_undo_the_rest(plan: Plan, progress: ExecutionProgress) -> bool:
    """Whether an undo reverses everything that is still applied, and no rollback has tried to."""
    applied = [index for index in progress.in_effect if index not in progress.overwritten]
    outlook, was_tried = undo_outlook(plan, applied), progress.rollback and not progress.kept
    return bool(outlook.undone) and not (was_tried or outlook.lasting)


def _undo_advice(request: ApprovalRequest, plan: Plan, progress: ExecutionProgress) -> str:
    return f" {undo_advice(request.metadata).written}" if can_undo_the_rest(plan, progress) else ""
