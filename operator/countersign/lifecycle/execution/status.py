"""Builds the status of a request during and after its execution.

All executions get their final status here, also one that was interrupted.
"""

from dataclasses import dataclass, field
from datetime import datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import Retry
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.causes import Cause, Failure, Problem
from countersign.api.command_output import CommandOutput
from countersign.api.conditions import NO_CHANGE, OBSERVING, SUSPENDED, ConditionType, Status
from countersign.api.progress import ExecutionProgress, StepProgress
from countersign.api.status import Attempt, OldValuesStatus, Result, ResultNote
from countersign.api.status_draft import StatusDraft
from countersign.api.workloads import FinalPodCounts
from countersign.errors import is_transient
from countersign.evidence.changes.change_state import change_state_of
from countersign.evidence.pods.baseline import without_starting_pods
from countersign.evidence.results.readings import readings_of
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.schema.object_key import ObjectKey
from countersign.text.untrusted import clip, clip_before

_ATTEMPTS_KEPT = 16
_MAX_RETRY_AFTER = timedelta(hours=1)


@dataclass(frozen=True)
class Ending:
    """How an execution ended. ``verified`` is None if nothing was verified."""

    message: str
    attempt: Attempt
    reason: str
    """The reason of the condition ``Verified``, and of ``Executed`` unless all steps ran."""
    cause: str | None = None
    executed: bool = True
    verified: bool | None = None
    changed: bool = False
    overwritten: bool = False
    output: str = ""
    command: CommandOutput | None = None
    pod_specs: dict[ObjectKey, str] = field(default_factory=dict)
    note: ResultNote | None = None
    interruption: Failure | None = None
    """Set if the execution has ended without its journal, so that it is unknown what it did."""

    @property
    def success(self) -> bool:
        """Whether the request has succeeded: all steps ran, and no verification failed."""
        return self.executed and self.verified is not False


def outcome_unknown(summary: str, why: str, now: datetime) -> Ending:
    """Return the ending of an interrupted execution whose effect no attempt can find out."""
    advice = (
        ". It may or may not have run, and is not retried: check the target, and create a new "
        "request if it is still needed."
    )
    message = clip_before(f"{summary}: {why}", advice)
    return _interrupted(Problem(Cause.COMMAND_UNKNOWN, message), now)


def broken(error: Exception, now: datetime) -> Ending:
    """Return the ending of an execution that a bug in the operator has interrupted."""
    advice = (
        ". The change may have been applied: look for this request's UID in the target's "
        "annotation countersign.dev/executed."
    )
    return _interrupted(Problem(Cause.INTERNAL_ERROR, f"{internal_error(error)}{advice}"), now)


def internal_error(error: Exception) -> str:
    """Describe an unexpected exception in a few words for the status."""
    return f"Internal error ({clip(f'{type(error).__name__}: {error}', VALUE_LIMIT // 2)})"


def _interrupted(problem: Problem, now: datetime) -> Ending:
    """Return the ending of a request that has failed without a record of what it did."""
    failure = problem.failure
    attempt = Attempt(started_at=now, finished_at=now, error=failure.message, transient=False)
    reason, cause = failure.reason, failure.cause
    return Ending(problem.message, attempt, reason, cause, executed=False, interruption=failure)


def retry_delay(error: Exception, number: int, retry: Retry) -> timedelta | None:
    """Return the time until the retry after attempt ``number``; None if there is no retry.

    Only transient errors are retried. If the server's Retry-After is longer than the request's
    delay, it is respected, up to an hour.
    """
    if not is_transient(error) or number > retry.limit:
        return None
    seconds = min(getattr(error, "retry_after", None) or 0, _MAX_RETRY_AFTER.total_seconds())
    return max(retry.delay, timedelta(seconds=seconds))


def starting(request: ApprovalRequest, message: str, now: datetime) -> ApprovalRequestStatus:
    """Return the status before the first write. It stays Approved, and can still get a new plan."""
    draft = StatusDraft(request, now)
    draft.fields["next_attempt_at"] = None
    return draft.done(message)


def running(
    request: ApprovalRequest, plan: Plan, progress: ExecutionProgress, message: str, now: datetime
) -> ApprovalRequestStatus:
    """Return the status of an executing request. ``Executed`` is true once all is applied."""
    draft = StatusDraft(request, now)
    if progress.has_applied(len(plan.steps)):
        reason = "Verifying" if progress.observed_since is None else OBSERVING
        draft.set(ConditionType.EXECUTED, "True", "Applied", "The change has been applied.")
        draft.set(
            ConditionType.VERIFIED,
            "Unknown",
            "RollingBack" if progress.rollback else reason,
            message,
        )
    else:
        reason = "Begun" if len(plan.steps) == 1 and not plan.repeatable else "Running"
        _set_unfinished(draft, "RollingBack" if progress.rollback else reason, message)
    draft.fields["next_attempt_at"] = None
    return draft.done(message)


def retrying(
    request: ApprovalRequest,
    attempt: Attempt,
    delay: timedelta,
    retry: str,
    now: datetime,
    *,
    has_started: bool = True,
) -> ApprovalRequestStatus:
    """Return the status after a transient error; the attempt ``retry`` follows after ``delay``.

    Unless the step has started, the phase stays Approved, so that the approval is checked again.
    """
    draft = StatusDraft(request, now)
    message = f"{retry} in {delay.total_seconds():g} s: {attempt.error}"
    executed = request.status.condition(ConditionType.EXECUTED)
    if has_started and (executed is None or executed.status != "True"):
        _set_unfinished(draft, "Retrying", message)
    draft.add_event("exec", "warning", retry, message)
    draft.fields |= {"attempts": _attempts(request, attempt), "next_attempt_at": now + delay}
    return draft.done(message)


def suspended(
    request: ApprovalRequest, reason: str, message: str, now: datetime
) -> ApprovalRequestStatus:
    """Return the status of a request paused before its next step. ``reason`` names the policy."""
    draft = StatusDraft(request, now)
    _set_unfinished(draft, SUSPENDED, reason)
    draft.add_event("exec", "warning", SUSPENDED, message, role="policy")
    draft.fields["next_attempt_at"] = None
    return draft.done(message)


def _set_unfinished(draft: StatusDraft, reason: str, message: str) -> None:
    """Set the conditions of a request whose steps have started, but are not all applied."""
    draft.set(ConditionType.EXECUTED, "Unknown", reason, message)
    draft.drop(ConditionType.VERIFIED)


def finished(request: ApprovalRequest, ending: Ending, now: datetime) -> ApprovalRequestStatus:
    """Return the final status of an execution, without its follow-up tasks."""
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
    error = ending.note.cause if ending.note else ending.message
    if ending.success:
        where = f"{request.status.target} @ {_target_namespace(request)}, {duration} ms"
        draft.add_event("exec", "success", "Executed", where)
    elif ending.cause == Cause.LATER_REQUEST and not request.rollback_outcome:
        draft.add_event("exec", "warning", "Overwritten", error)
    else:
        draft.add_event("exec", "error", "Failed", error)
    if not ending.changed:
        draft.fields["undo"] = None
    draft.fields |= {
        "attempts": _attempts(request, ending.attempt),
        "next_attempt_at": None,
        "result": Result(
            duration_milliseconds=duration,
            message=clip(ending.message, VALUE_LIMIT),
            note=ending.note,
            cause=ending.cause,
            changed=ending.changed,
            overwritten=ending.overwritten or None,
            output=ending.output or None,
            command=ending.command,
            pod_specs=ending.pod_specs,
        ),
        "progress": _final_progress(request, ending, now),
        "old_values": _retention_of_old_values(request, now),
    }
    return _with_final_measurements(request.with_status(draft.done(ending.message)))


def _final_progress(
    request: ApprovalRequest, ending: Ending, now: datetime
) -> ExecutionProgress | None:
    """Return the record that a finished request keeps. Its output has moved to the result."""
    plan, progress = request.status.plan, request.progress
    if ending.interruption is None:
        return progress and progress.model_copy(update={"output": None, "command": None})
    if plan is None or request.reports_each_step:
        return progress
    # The journal was not written ahead, so any step without an entry may have run too.
    known = progress or ExecutionProgress(writer="")
    steps = tuple(
        known.of_step(index) or StepProgress(step=index, state="Failed", started_at=now)
        for index in range(len(plan.steps))
    )
    return known.model_copy(update={"steps": steps, "failure": ending.interruption})


def _with_final_measurements(ended: ApprovalRequest) -> ApprovalRequestStatus:
    """Return the final status with the outcome in its result, which later polls cannot change."""
    if (result := ended.status.result) is None:
        return ended.status
    readings = readings_of(ended)
    counted = (reading.latest for reading in readings.workloads if reading.latest)
    final = {
        "health": readings.health,
        "change": change_state_of(ended) if result.note else None,
        "workloads": tuple(map(FinalPodCounts.of, counted)),
    }
    workloads = tuple(map(without_starting_pods, ended.status.workloads))
    fields = {"result": result.model_copy(update=final), "workloads": workloads}
    return ended.status.model_copy(update=fields)


def _retention_of_old_values(request: ApprovalRequest, now: datetime) -> OldValuesStatus | None:
    """Return until when the saved values of ConfigMaps are retained; None if there is no limit.

    It is also None if no step has saved any values.
    """
    seconds = request.status.plan.keeps_old_values_seconds if request.status.plan else None
    saving = (step for step in request.steps if step.forward and step.saves_old_values)
    # After a crash, a copy can exist without a record.
    if not seconds or all(step.planned.removes_password and step.lacks_copy for step in saving):
        return None
    return OldValuesStatus(state="Kept", until=now + timedelta(seconds=seconds))


def _attempts(request: ApprovalRequest, attempt: Attempt) -> tuple[Attempt, ...]:
    """Return ``status.attempts`` with one more attempt. The oldest ones are dropped."""
    return (*request.status.attempts, attempt)[-_ATTEMPTS_KEPT:]


def milliseconds(attempt: Attempt) -> int:
    """Return the duration of an attempt; 0 if it has not finished."""
    if attempt.finished_at is None:
        return 0
    return max(0, round((attempt.finished_at - attempt.started_at).total_seconds() * 1000))


def _target_namespace(request: ApprovalRequest) -> str:
    """Return the namespace of the first target, or the request's if the target has none."""
    plan = request.status.plan
    return (plan.steps[0].target.namespace if plan else None) or request.metadata.namespace
