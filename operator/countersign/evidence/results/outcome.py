"""``outcome_of`` says whether production works, and whether the change is in place.

The operator stores its value for kubectl. Every other interface calls it, so that stored requests
without that field have an outcome too.
"""

from dataclasses import dataclass
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.conditions import ConditionType
from countersign.api.outcome import ChangeState, Health, RequestOutcome
from countersign.api.readiness import with_readiness
from countersign.api.status_updates import status_changes
from countersign.api.upgrade import needs_readiness
from countersign.cluster.interface import JsonObject
from countersign.evidence.changes import leftovers
from countersign.evidence.changes.change_state import change_state_of, paused_again, step_state_of
from countersign.evidence.results.readings import Readings, readings_of
from countersign.evidence.setbacks import setback_period_of
from countersign.operations.impact.stops import only_stops_workloads
from countersign.schema.caching import once_per_model
from countersign.schema.object_key import ObjectKey


def outcome_of(request: ApprovalRequest, now: datetime | None = None) -> RequestOutcome:
    """Compute a request's health, and whether its change is in place, from its stored status.

    Pass ``now`` if you have just measured a running request. Otherwise, its outcome has the time at
    which the operator last wrote it.
    """
    outcome = _stored_outcome(request)
    is_measured = now is not None and _is_running(request)
    return outcome.model_copy(update={"observed_at": now}) if is_measured else outcome


def _is_running(request: ApprovalRequest) -> bool:
    return request.progress is not None and not request.phase.terminal


@once_per_model
def _stored_outcome(request: ApprovalRequest) -> RequestOutcome:
    change, writer = change_state_of(request), None
    if change in (ChangeState.OVERWRITTEN, ChangeState.PARTIAL):
        writers = (step.request or step.manager for step in request.status.overwritten_steps)
        writer = next(filter(None, writers), None)
    readings, stored = readings_of(request), request.status.outcome
    observed_at = readings.at
    if _is_running(request):
        observed_at = stored.observed_at if stored else None
    is_marked = readings.health == Health.FAILING and _is_not_a_repair(request, readings)
    return RequestOutcome(
        health=readings.health,
        change=change,
        by=writer,
        not_a_repair=is_marked or None,
        observed_at=observed_at,
    )


def _is_not_a_repair(request: ApprovalRequest, readings: Readings) -> bool:
    """Whether a request prepares a sync, as a migration does, and that sync may end the outage."""
    steps = [step.planned for step in request.steps]
    if only_stops_workloads(steps):
        return True
    if readings.controllers or any(each.is_running_the_change for each in readings.workloads):
        return False
    return any(step.runs_program and not step.is_test for step in steps)


@dataclass(frozen=True)
class ChangeDetails:
    """What has become of each step of a request, and what the request has left behind."""

    step_states: tuple[ChangeState, ...] = ()
    stopped_workloads: tuple[ObjectKey, ...] = ()
    unverified_steps: tuple[int, ...] = ()
    steps_still_needed: tuple[int, ...] = ()
    """The steps that a rollback has left, because a step that stays needs them."""
    paused_steps: tuple[int, ...] = ()
    """The steps whose rollback has paused a rollout again, so that their new pods stay."""
    command_may_still_run: bool = False


def change_details_of(request: ApprovalRequest) -> ChangeDetails:
    """Return the details behind the ``change`` of a request's outcome."""
    plan, progress = request.status.plan, request.progress
    states = tuple(step_state_of(request, step) for step in request.steps)
    if plan is None or progress is None:
        return ChangeDetails(states)
    return ChangeDetails(
        step_states=states,
        stopped_workloads=tuple(leftovers.stopped_workloads(plan, progress)),
        unverified_steps=tuple(leftovers.unverified_steps(plan, progress)),
        steps_still_needed=tuple(leftovers.steps_still_needed(plan, progress)),
        paused_steps=tuple(paused_again(request)),
        command_may_still_run=leftovers.command_may_still_run(plan, progress),
    )


def status_patch(
    request: ApprovalRequest, status: ApprovalRequestStatus, now: datetime
) -> JsonObject:
    """Return the merge patch that writes a request's next status, and what follows from it.

    That is its outcome, the period of its setback, and the conditions of its readiness.
    """
    before, written = request.status, request.with_status(status)
    outcome, conditions = outcome_of(written, now), status.conditions
    if before.phase is None or before.condition(ConditionType.READY) or needs_readiness(before):
        conditions = with_readiness(status, outcome, now)
    derived = {
        "outcome": before.outcome,
        "memory": status.memory or before.memory,  # A draft can be older than the last write.
        "conditions": conditions,
        "observed_generation": None,
    }
    patch = status_changes(request, status.model_copy(update=derived))
    if not patch:
        return patch
    # A plain plan ends without a precondition, so the stored status can be newer than ``request``.
    # The nulls remove what such a write has added.
    patch["outcome"] = outcome.model_dump(mode="json", by_alias=True)
    if (memory := setback_period_of(written)) is not None:
        patch["memory"] = memory.to_json()
    if not status.overwritten_steps:
        patch["overwrittenSteps"] = None
    return patch
