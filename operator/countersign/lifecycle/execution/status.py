"""The status during and after an execution, and how it ended.

All executions get their final status here, also one that was interrupted.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import Retry
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.conditions import NO_CHANGE, ConditionType, Status
from countersign.api.status import Attempt, Result, StepResult
from countersign.api.status_draft import StatusDraft
from countersign.errors import OUTCOME_UNKNOWN, is_transient
from countersign.lifecycle.followups.tasks import with_tasks
from countersign.operations.model.plan import VALUE_LIMIT
from countersign.text.untrusted import clip, clip_before

STOPPED = "Stopped"
"""Reason of the condition if the request was cancelled while it was executed."""
_ATTEMPTS_KEPT = 16
_MAX_RETRY_AFTER = timedelta(hours=1)


@dataclass(frozen=True)
class Ending:
    """How an execution ended. ``verified`` is None if nothing was verified.

    ``results`` are empty if the plan has only one step.
    """

    message: str
    attempt: Attempt
    reason: str
    """Of the condition ``Verified``, or of ``Executed`` if not all steps were executed."""
    executed: bool = True
    verified: bool | None = None
    changed: bool = False
    results: tuple[StepResult, ...] = ()
    output: str = ""

    @property
    def success(self) -> bool:
        return self.executed and self.verified is not False


def outcome_unknown(summary: str, why: str, now: datetime, output: str = "") -> Ending:
    """An operation that cannot be repeated was interrupted, after it had printed ``output``."""
    message = clip_before(f"{summary}: {why}", unknown_advice(has_printed=bool(output)))
    return replace(_interrupted(OUTCOME_UNKNOWN, message, now), output=output)


def unknown_advice(*, has_printed: bool) -> str:
    """What follows the reason why the outcome of a command is unknown."""
    advice = (
        ". It may or may not have run, and is not retried: check the target, and create a new "
        "request if it is still needed."
    )
    if has_printed:
        advice = (
            ". The command has started and may still be running. Check its output so far and the "
            "pod before you propose it again."
        )
    return advice


def broken(error: Exception, now: datetime) -> Ending:
    """The operator itself has a bug."""
    advice = (
        "). The change may have been applied: look for this request's UID in the target's "
        "annotation countersign.dev/executed."
    )
    problem = f"Internal error ({type(error).__name__}: {error}"
    return _interrupted("InternalError", clip_before(problem, advice), now)


def _interrupted(reason: str, message: str, now: datetime) -> Ending:
    error = clip(message, VALUE_LIMIT)
    attempt = Attempt(started_at=now, finished_at=now, error=error, transient=False)
    return Ending(message, attempt, reason, executed=False)


def retry_delay(error: Exception, number: int, retry: Retry) -> timedelta | None:
    """The time until the next attempt, after attempt ``number`` has failed; None if there is none.

    A longer Retry-After of the server is respected, up to an hour.
    """
    if not is_transient(error) or number > retry.limit:
        return None
    seconds = min(getattr(error, "retry_after", None) or 0, _MAX_RETRY_AFTER.total_seconds())
    return max(retry.delay, timedelta(seconds=seconds))


def retrying(
    request: ApprovalRequest, attempt: Attempt, delay: timedelta, number: int, now: datetime
) -> ApprovalRequestStatus:
    """An attempt met a transient error; the next one follows after ``delay``."""
    draft = StatusDraft(request, now)
    retry = f"Retry {number}/{request.spec.retry.limit}"
    message = f"{retry} in {delay.total_seconds():g} s: {attempt.error}"
    # Format 3 stays Approved until its first step starts, so that it is checked again before.
    is_sequence = request.status.plan is not None and request.status.plan.is_sequence
    if not (was_applied(request) or is_sequence):
        draft.set(ConditionType.EXECUTED, "Unknown", "Retrying", message)
    draft.add_event("exec", "warning", retry, message)
    draft.fields |= {"attempts": _attempts(request, attempt), "next_attempt_at": now + delay}
    return draft.done(message)


def beginning(request: ApprovalRequest, now: datetime) -> ApprovalRequestStatus:
    """An operation that cannot be repeated is about to begin."""
    draft = StatusDraft(request, now)
    message = "Started; this action cannot be retried."
    draft.set(ConditionType.EXECUTED, "Unknown", "Begun", message)
    return draft.done(message)


def verifying(request: ApprovalRequest, seen: str, now: datetime) -> ApprovalRequestStatus:
    """The change was applied, and its verification takes a while; ``seen`` is its progress."""
    draft = StatusDraft(request, now)
    message = f"Applied; {seen or 'verifying the result'}."
    draft.set(ConditionType.EXECUTED, "True", "Applied", "The change has been applied.")
    draft.set(ConditionType.VERIFIED, "Unknown", "Verifying", message)
    draft.fields["next_attempt_at"] = None
    return draft.done(message)


def was_applied(request: ApprovalRequest) -> bool:
    """Whether the status says that the change was made.

    False if the plan has several steps: the status does not say which of them were executed.
    """
    plan, executed = request.status.plan, request.status.condition(ConditionType.EXECUTED)
    if plan is None or len(plan.steps) > 1 or not plan.changes_anything:
        return False
    return executed is not None and executed.status == "True"


def finished(request: ApprovalRequest, ending: Ending, now: datetime) -> ApprovalRequestStatus:
    """The final status of an execution. It also lists the follow-up tasks."""
    draft = StatusDraft(request, now)
    if ending.executed:
        reason = "Applied" if ending.changed else NO_CHANGE
        draft.set(ConditionType.EXECUTED, "True", reason, "The change has been applied.")
    else:
        draft.set(ConditionType.EXECUTED, "False", ending.reason, ending.message)
    if ending.verified is None:
        draft.drop(ConditionType.VERIFIED)  # From a verification that was interrupted.
    else:
        verified: Status = "True" if ending.verified else "False"
        draft.set(ConditionType.VERIFIED, verified, ending.reason, ending.message)
    duration = milliseconds(ending.attempt)
    if ending.success:
        where = f"{request.status.target} @ {_target_namespace(request)}, {duration} ms"
        draft.add_event("exec", "success", "Executed", f"{where}. {ending.message}")
    else:
        draft.add_event("exec", "error", "Failed", ending.message)
    if not ending.changed:
        draft.fields["undo"] = None
    draft.fields |= {
        "attempts": _attempts(request, ending.attempt),
        "next_attempt_at": None,
        "result": Result(
            duration_milliseconds=duration,
            message=clip(ending.message, VALUE_LIMIT),
            changed=ending.changed,
            output=ending.output or None,
            steps=ending.results,
        ),
    }
    return with_tasks(request.with_status(draft.done(ending.message)), now)


def _attempts(request: ApprovalRequest, attempt: Attempt) -> tuple[Attempt, ...]:
    """The latest attempts, with one more."""
    return (*request.status.attempts, attempt)[-_ATTEMPTS_KEPT:]


def milliseconds(attempt: Attempt) -> int:
    """The duration of an attempt."""
    if attempt.finished_at is None:
        return 0
    return max(0, round((attempt.finished_at - attempt.started_at).total_seconds() * 1000))


def _target_namespace(request: ApprovalRequest) -> str:
    plan = request.status.plan
    return (plan.steps[0].target.namespace if plan else None) or request.metadata.namespace
