"""The tasks that follow an execution, each with one row in ``TASKS``."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.tasks import (
    HOLD,
    INCIDENT,
    KNOWLEDGE,
    LEARNING,
    PLAYBOOK,
    RECOVERY,
    REVERT_CHECK,
    REVIEW,
    UNDO,
    WITHDRAWAL,
    TaskResult,
    TaskState,
)
from countersign.incidents.repair import (
    ExecutedRequest,
    count_outcome,
    reopen_incident,
    resolve_incident,
    save_knowledge,
    save_playbook,
)
from countersign.incidents.status import NO_INCIDENT, incident_name
from countersign.incidents.withdrawal import is_routine, withdrawn
from countersign.lifecycle.followups.helped import check_helped
from countersign.lifecycle.followups.hold import follow_hold, hold_needed
from countersign.lifecycle.followups.recovery import failing_workloads, look_for_recovery
from countersign.lifecycle.followups.review import follow_review, review_needed
from countersign.lifecycle.followups.task_status import with_results
from countersign.operations.impact.affected_workloads import workloads_of
from countersign.parsing.render import action_text
from countersign.policy.requirements.undo import undone_status

_PENDING = TaskResult(TaskState.PENDING)


@dataclass(frozen=True)
class Task:
    """A follow-up task."""

    name: str
    """Its name in ``status.effects``."""
    needed: Callable[[ApprovalRequest], TaskResult | None]
    """Returns its state at the end of an execution, or None if it is not needed."""
    run: Callable[[ExecutedRequest], Awaitable[TaskResult]]
    """Does it. Whatever it raises, it is called again later."""
    delayed: bool = False
    """Whether it runs some minutes later than the others."""


def with_tasks(request: ApprovalRequest, now: datetime) -> ApprovalRequestStatus:
    """Return the status of a request that has just been executed, with its follow-up tasks."""
    if request.is_listed_command:  # It repairs nothing, even if it names an incident.
        return with_results(request, {KNOWLEDGE: _PENDING}, now)
    tasks = {task.name: task.needed(request) for task in TASKS}
    return with_results(request, {name: each for name, each in tasks.items() if each}, now)


def with_check(request: ApprovalRequest, now: datetime) -> ApprovalRequestStatus:
    """Return the status with a pending task to check later whether the request helped.

    The task is added only for a successful request with a workload, a checked URL or an incident.
    A failed one gets a later look at its failing workloads instead.
    """
    plan = request.status.plan
    if failing_workloads(request):
        return with_results(request, {RECOVERY: _PENDING}, now)
    if not request.successful or plan is None or REVERT_CHECK in request.status.tasks:
        return request.status
    has_subject = workloads_of(plan) or plan.safeguards.url_checks or _has_incident(request)
    if not has_subject or request.is_listed_command:
        return request.status
    return with_results(request, {REVERT_CHECK: _PENDING}, now)


def _incident_needed(request: ApprovalRequest) -> TaskResult | None:
    """Return a pending task to resolve the incident of a successful request; else None."""
    return _PENDING if request.successful and _has_incident(request) else None


def _playbook_needed(request: ApprovalRequest) -> TaskResult | None:
    """Return the initial state of the task that saves a playbook; None after a failure.

    The task is pending if the request has an incident, and is skipped otherwise.
    """
    if not request.successful:
        return None
    return _PENDING if _has_incident(request) else TaskResult(TaskState.SKIPPED, NO_INCIDENT)


def _learning_needed(request: ApprovalRequest) -> TaskResult | None:
    """Return a pending task to count the outcome of a repair; None for any other request."""
    return _PENDING if _is_repair(request) else None


def _is_repair(request: ApprovalRequest) -> bool:
    """Whether the request follows a playbook, or is linked to an incident."""
    return request.spec.playbook is not None or _has_incident(request)


def _has_incident(request: ApprovalRequest) -> bool:
    """Whether the request names an incident, in ``spec.incident`` or in its text."""
    return incident_name(request, action_text(request)) is not None


def _check_needed(request: ApprovalRequest) -> TaskResult | None:
    """Return a pending check if a successful request's change may be overwritten; else None."""
    plan = request.status.plan
    return _PENDING if request.successful and plan and plan.may_be_overwritten else None


def _undo_needed(request: ApprovalRequest) -> TaskResult | None:
    """Return a pending task to mark the original of an undo that made changes; else None."""
    return _PENDING if request.spec.undoes is not None and request.changed_steps else None


async def mark_undone(executed: ExecutedRequest) -> TaskResult:
    """Record in the original request which of its steps this undo has reverted.

    If a repair is undone completely, it is also marked as not having helped.
    """
    name = executed.request.spec.undoes or ""
    undone = await executed.repository.request(executed.namespace, name)
    if undone is None or not undone.phase.terminal:
        return TaskResult(TaskState.SKIPPED, f"Request {name} no longer exists.")
    status = undone_status(undone, executed.request)
    # A step without an undo, such as a restart, does not keep the rest of a repair a success.
    is_undone = status.undone_steps and not undone.with_status(status).left_to_undo
    is_undone_repair = is_undone and _is_repair(undone)
    if is_undone_repair and not (is_routine(undone) or undone.spec.undoes):
        message = f"It was undone by request {status.undone_by or executed.request.metadata.name}."
        status = withdrawn(undone.with_status(status), "Undone", message, executed.now)
    # The knowledge entry states the outcome. Those of releases before 0.8.0 do not, and stay.
    states_outcome = status.result is not None and status.result.change is not None
    if states_outcome and status != undone.status and KNOWLEDGE in status.tasks:
        status = with_results(undone.with_status(status), {KNOWLEDGE: _PENDING}, executed.now)
    await executed.repository.mark_undone(undone, status, executed.now)
    what = "undone" if status.undone_by else "partly undone"
    return TaskResult(TaskState.DONE, f"Request {name} was marked as {what}.")


TASKS = (
    Task(HOLD, hold_needed, follow_hold),
    Task(REVERT_CHECK, _check_needed, check_helped, delayed=True),
    Task(RECOVERY, lambda _: None, look_for_recovery, delayed=True),
    Task(KNOWLEDGE, lambda _: _PENDING, save_knowledge),
    Task(INCIDENT, _incident_needed, resolve_incident),
    Task(WITHDRAWAL, lambda _: None, reopen_incident),
    Task(PLAYBOOK, _playbook_needed, save_playbook),
    Task(LEARNING, _learning_needed, count_outcome),
    Task(UNDO, _undo_needed, mark_undone),
    Task(REVIEW, review_needed, follow_review),
)
"""In the order of execution. The others depend on the answer of the check."""
