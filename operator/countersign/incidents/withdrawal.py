"""Withdraws the success of a finished request, after an undo or a low score."""

from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.conditions import ConditionType
from countersign.api.helped import Helped
from countersign.api.status_draft import StatusDraft
from countersign.api.tasks import (
    KNOWLEDGE,
    LEARNING,
    REVERT_CHECK,
    WITHDRAWAL,
    TaskState,
    TaskStatus,
)


def is_routine(request: ApprovalRequest) -> bool:
    """Whether the change is meant to be temporary, so that an undo does not mean that it failed."""
    plan = request.status.plan
    return plan is not None and all(step.operation.is_suspension for step in plan.steps)


def add_answer(draft: StatusDraft, helped: Helped) -> dict[str, TaskStatus]:
    """Add the answer to a status. Returns the tasks that have to run because of it."""
    draft.fields["helped"] = helped
    if helped.answer == "Unknown":
        return {}
    names = [KNOWLEDGE]
    if helped.answer == "No":
        title = "Did not help"
        if helped.reason == "Reverted":
            title = "Reverted"
            draft.set(ConditionType.REVERTED, "True", "Reverted", helped.message)
        draft.add_event("verify", "warning", title, helped.message)
        names += [WITHDRAWAL, *({LEARNING} & draft.request.status.tasks.keys())]
    return dict.fromkeys(names, TaskStatus(state=TaskState.PENDING, since=draft.now))


def withdrawn(
    request: ApprovalRequest, reason: str, message: str, now: datetime
) -> ApprovalRequestStatus:
    """Return the status with the answer No. Its pending tasks make the operator read it again."""
    if not request.successful:
        return request.status
    draft, tasks = StatusDraft(request, now), dict(request.status.tasks)
    if request.awaits_check:
        tasks[REVERT_CHECK] = TaskStatus(state=TaskState.SKIPPED, message=message, since=now)
    helped = Helped(answer="No", reason=reason, message=message, at=now)
    draft.fields["tasks"] = tasks | add_answer(draft, helped)
    return draft.done(request.status.message or "")
