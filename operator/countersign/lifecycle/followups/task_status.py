"""Records the follow-up tasks of a request in its ``status.effects``.

The condition ``Recorded`` becomes True when no task is Pending. It waits for the check whether the
request helped only if the plan has warned that a controller may overwrite the change. It does not
wait for the end of a hold, for a review, or for a recovery.
"""

from collections.abc import Mapping
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.conditions import ConditionType
from countersign.api.outcome import OverwrittenStep
from countersign.api.review import ReviewState, ReviewStatus
from countersign.api.status import KnowledgeReference
from countersign.api.status_draft import StatusDraft
from countersign.api.tasks import (
    HOLD,
    KNOWLEDGE,
    LEARNING,
    MESSAGE,
    RECOVERY,
    REVERT_CHECK,
    REVIEW,
    TaskResult,
    TaskState,
    TaskStatus,
    pending,
)
from countersign.incidents.withdrawal import add_answer
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.text.untrusted import clip

MAX_MESSAGES = 16
"""Maximum number of messages in the status."""


def with_results(
    request: ApprovalRequest, results: Mapping[str, TaskResult], now: datetime
) -> ApprovalRequestStatus:
    """Return a request's status with the results of follow-up tasks recorded in it."""
    draft, tasks = StatusDraft(request, now), dict(request.status.tasks)
    for name, result in results.items():
        before, tasks[name] = tasks.get(name), _task_status(tasks.get(name), result, now)
        if result.knowledge is not None:
            draft.fields["knowledge"] = result.knowledge
            if before is not None and before.message is not None:
                # An earlier attempt failed, so the timeline shows the recovery.
                draft.add_event("record", "success", "Recorded", result.knowledge.location)
        if result.hold is not None:
            draft.fields["hold"] = result.hold
        if result.workloads is not None:
            draft.fields["workloads"] = result.workloads
        if result.overwritten_steps is not None:
            tasks |= _add_overwritten_steps(draft, result.overwritten_steps)
        if result.review is not None:
            _add_review(draft, result.review, result.message)
        if result.helped is not None:
            tasks |= add_answer(draft, result.helped)
        if name == RECOVERY and result.state is TaskState.DONE:  # The entry states the outcome.
            tasks[KNOWLEDGE] = TaskStatus(state=TaskState.PENDING, since=now)
    draft.fields["tasks"] = tasks
    _set_recorded(draft)
    return draft.done(request.status.message or "")


def _add_overwritten_steps(
    draft: StatusDraft, steps: tuple[OverwrittenStep, ...]
) -> dict[str, TaskStatus]:
    """Record overwritten steps in a status draft, and return the tasks that must run again."""
    draft.fields["overwritten_steps"] = steps
    if steps == draft.request.status.overwritten_steps:
        return {}
    # The knowledge entry states the outcome, so it has to be written again.
    return {KNOWLEDGE: TaskStatus(state=TaskState.PENDING, since=draft.now)}


def _add_review(draft: StatusDraft, status: ReviewStatus, message: str | None) -> None:
    """Record the state of a review in a status draft, and its end in the timeline."""
    draft.fields["review"], review = status, draft.request.spec.review
    if status.state is ReviewState.NOT_REVIEWED:
        draft.add_event("record", "warning", "Not reviewed", message or "", role="policy")
    elif status.state is not ReviewState.OPEN and review is not None:
        is_accepted = status.state is ReviewState.ACCEPTED
        draft.add_event(
            "record",
            "success" if is_accepted else "warning",
            "Accepted in the review" if is_accepted else "Objection in the review",
            f"Reviewed by {review.reviewer}: {review.comment}" if review.comment else "",
            actor=review.reviewer,
            role="signer",
        )


def with_message(
    request: ApprovalRequest, status: ApprovalRequestStatus, name: str, now: datetime
) -> ApprovalRequestStatus:
    """Return the status with a pending task to send the notification ``name``.

    If there are too many such tasks, the oldest are removed, starting with those that are no longer
    pending.
    """
    draft = StatusDraft(request.with_status(status), now)
    others = {key: each for key, each in status.tasks.items() if key != name}
    messages = [key for key in others if key.startswith(MESSAGE)]
    messages.sort(key=lambda key: (not others[key].state.settled, others[key].since))
    dropped = messages[: max(0, len(messages) + 1 - MAX_MESSAGES)]
    kept = {key: each for key, each in others.items() if key not in dropped}
    to_do = TaskStatus(state=TaskState.PENDING, since=now)
    draft.fields["tasks"] = {**kept, name: to_do}
    _set_recorded(draft)
    return draft.done(status.message or "")


def _task_status(before: TaskStatus | None, result: TaskResult, now: datetime) -> TaskStatus:
    """Convert a task's result to its status entry. ``since`` changes only with the state."""
    message = clip(result.message, VALUE_LIMIT) if result.message else None
    unchanged = before is not None and before.state is result.state
    since = before.since if before is not None and unchanged else now
    return TaskStatus(state=result.state, message=message, since=since)


def _set_recorded(draft: StatusDraft) -> None:
    """Set the condition Recorded, which reports whether follow-up tasks are still pending.

    A request without a knowledge task does not get this condition.
    """
    tasks: Mapping[str, TaskStatus] = draft.fields["tasks"]
    if KNOWLEDGE not in tasks:
        return
    entry: KnowledgeReference | None = draft.fields.get("knowledge", draft.request.status.knowledge)
    left = tuple(name for name in pending(tasks) if name not in (REVIEW, RECOVERY))
    plan = draft.request.status.plan
    if draft.fields.get("hold", draft.request.status.hold) is not None:
        left = tuple(name for name in left if name != HOLD)
    if REVERT_CHECK in left and not (plan and plan.may_be_overwritten):
        left = tuple(name for name in left if name not in (REVERT_CHECK, LEARNING))
    if left == (KNOWLEDGE,) and tasks[KNOWLEDGE].message is not None:  # An attempt has failed.
        text = "The knowledge entry could not be written. The operator keeps retrying."
        draft.set(ConditionType.RECORDED, "False", "StoreUnavailable", text)
    elif left:
        text = f"Pending tasks: {', '.join(left)}."
        draft.set(ConditionType.RECORDED, "False", "Outstanding", text)
    else:
        dead = [name for name, each in tasks.items() if each.state is TaskState.DEAD]
        given_up = f" Abandoned: {', '.join(dead)}." if dead else ""
        where = entry.location if entry is not None else "No tasks are pending."
        draft.set(ConditionType.RECORDED, "True", "Recorded", f"{where}{given_up}")
