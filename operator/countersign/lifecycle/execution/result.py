"""How an execution has ended, and the messages while it runs. ``note.py`` words the result."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import Cause, Problem
from countersign.api.progress import ExecutionProgress
from countersign.api.status import Attempt, ResultNote
from countersign.api.workloads import WorkloadRecord
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.status import Ending
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan import Plan, PlanStep
from countersign.text.untrusted import clip, clip_before

_CAUSES = {
    "degraded": Cause.UNHEALTHY,
    "reverted": Cause.REVERTED,
    "deleted": Cause.TARGET_DELETED,
    "superseded": Cause.SUPERSEDED,
    "overtaken": Cause.OVERTAKEN,
    "underway": Cause.TIMEOUT,
    "stopped": Cause.STOPPED,
    "test-failed": Cause.TEST_FAILED,
    "untested": Cause.UNTESTED,
}
"""By how a verification has ended."""
COMMAND_FAILED = "CommandFailed"
NOTHING_LEFT = "Nothing is left to restore"


def problem_of(progress: Progress) -> Problem:
    """Return the report of a verification that has not succeeded."""
    return Problem(_CAUSES[progress.state], progress.message, advice=progress.advice)


def ending_of(
    request: ApprovalRequest,
    plan: Plan,
    progress: ExecutionProgress,
    attempt: Attempt,
    note: ResultNote,
) -> Ending:
    """How the request ended.

    It is verified only if all its changes are. Otherwise a success has no condition ``Verified``:
    with the status Unknown, the phase would be Executing.
    """
    failure = progress.failure
    verified: bool | None
    if failure is None:
        doubts = (progress.kept_by, progress.outages, progress.still_failing_urls)
        is_in_doubt = any(doubts) or unverified_steps(plan, progress)
        verified = (request.verification.enabled and not is_in_doubt) or None
    else:
        verified = False if progress.failed_verification else None
    message = note.written
    if failure is None and len(plan.steps) == 1:
        message = clip(f"{plan.steps[0].bare_summary}: {message[0].lower()}{message[1:]}")
    return Ending(
        message,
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


def unverified_steps(plan: Plan, progress: ExecutionProgress) -> list[int]:
    """The steps whose effect was not seen. A command has its exit status instead."""
    changed = (entry.step for entry in progress.steps if entry.changed and not entry.verified)
    return [index for index in changed if plan.steps[index].operation.repeatable]


def unchanged(progress: ExecutionProgress) -> str:
    """Report that no step is applied. What the command of a test has done is not known."""
    if any(entry.removed for entry in progress.steps):
        return "Nothing was changed, except by the test."
    return "Nothing was changed."


def listed_steps(groups: Mapping[str, Sequence[int]]) -> Iterator[str]:
    """A sentence for each group that has steps, such as ``Rolled back: step 1, step 2``."""
    for name, indexes in groups.items():
        if indexes:
            yield f"{name}: {', '.join(f'step {index + 1}' for index in indexes)}."


# --- While it runs --------------------------------------------------------------------------------


def starting_message(plan: Plan, ref: StepRef, step: PlanStep) -> str:
    if title := _title(plan, ref):
        return f"{title}: {step.bare_summary}."
    return "Started." if step.operation.repeatable else "Started; this action cannot be retried."


def verifying_message(plan: Plan, ref: StepRef, seen: str) -> str:
    """Return the message while a step is verified. ``seen`` is its target's state, or empty."""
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
    state = " ".join(listed_steps(groups)) or unchanged(progress)
    return f"{state} Waiting before step {index + 1}. {reason}"


def _title(plan: Plan, ref: StepRef) -> str:
    """Return a title such as ``Step 2 of 3``; empty for the only step of a plan."""
    number, count = ref.index + 1, len(plan.steps)
    if ref.is_rollback:
        return f"Rolling back step {number} of {count}"
    return f"Step {number} of {count}" if count > 1 else ""
