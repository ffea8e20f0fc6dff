"""``outcome_of`` says whether production works, and whether the change is in place.

The operator stores its value for kubectl. Every other interface calls it, so that the requests of
older operators have an outcome too.
"""

from __future__ import annotations

from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.conditions import ConditionType
from countersign.api.outcome import ChangeState, Health, RequestOutcome
from countersign.api.status_updates import status_changes
from countersign.cluster.interface import JsonObject
from countersign.evidence.change_state import change_state_of
from countersign.evidence.health import health_of
from countersign.evidence.verdicts import UNHEALTHY


def outcome_of(request: ApprovalRequest, now: datetime | None = None) -> RequestOutcome:
    """Compute a request's health, and whether its change is in place, from its stored status.

    Pass ``now`` if you have just measured a running request. Otherwise, its outcome has the time at
    which the operator last wrote it.
    """
    change, writer = change_state_of(request), None
    if change in (ChangeState.OVERWRITTEN, ChangeState.PARTIAL):
        writers = (step.request or step.manager for step in request.status.overwritten_steps)
        writer = next(filter(None, writers), None)
    health, observed_at = None, None
    if request.progress is not None and request.phase.terminal:
        health, observed_at = _since_the_end(request)
    elif request.progress is not None:
        stored = request.status.outcome
        health, observed_at = health_of(request), now or (stored.observed_at if stored else None)
    return RequestOutcome(health=health, change=change, by=writer, observed_at=observed_at)


def _since_the_end(request: ApprovalRequest) -> tuple[str | None, datetime | None]:
    """Return the health of a finished request, and the time of the latest news about it.

    The later check replaces the pod counts, so the health at the end is stored in the result.
    Nothing later makes it Healthy, because another repair may have done that.
    """
    status, helped = request.status, request.status.helped
    finished = status.condition(ConditionType.FINISHED)
    ended_at = finished.last_transition_time if finished else None
    health = (status.result.health if status.result else None) or health_of(request)
    if status.undone_by or status.undone_steps:  # The undo has measured what followed.
        times = filter(None, (undone.at for undone in status.undone_steps))
        return health and Health.UNKNOWN, max(times, default=None)
    if helped is not None and helped.answer == "No" and helped.reason == UNHEALTHY:
        return health and Health.FAILING, helped.at
    news = [step.at for step in status.overwritten_steps if ended_at and step.at > ended_at]
    if reverted := status.condition(ConditionType.REVERTED):
        news.append(reverted.last_transition_time)
    if not news:
        return health, ended_at
    # The poll that has found the other writer has counted the pods too.
    is_down = any(
        record.fault and record.desired and not record.ready for record in status.workloads
    )
    if reverted and is_down:
        return health and Health.FAILING, max(news)
    is_whole = all(record.ready >= record.desired for record in status.workloads)
    is_still_healthy = health == Health.HEALTHY and is_whole and bool(status.workloads)
    return health and (Health.HEALTHY if is_still_healthy else Health.UNKNOWN), max(news)


def status_patch(
    request: ApprovalRequest, status: ApprovalRequestStatus, now: datetime | None = None
) -> JsonObject:
    """Return the merge patch that writes a request's next status with its outcome."""
    patch = status_changes(request, status.model_copy(update={"outcome": request.status.outcome}))
    if not patch:
        return patch
    # A single action is written without a precondition, so the stored status can be newer than
    # ``request``. The nulls remove what such a write has added.
    outcome = outcome_of(request.with_status(status), now)
    patch["outcome"] = outcome.model_dump(mode="json", by_alias=True)
    if not status.overwritten_steps:
        patch["overwrittenSteps"] = None
    return patch
