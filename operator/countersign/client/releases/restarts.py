"""Decides which workloads a run restarts, so that their pods read the present ConfigMaps."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import ChangeState
from countersign.evidence.change_state import step_state_of
from countersign.operations.model.plan import Plan, PlanStep
from countersign.view.restarts import can_be_restarted, needing_restart


@dataclass(frozen=True)
class Restarts:
    """The workloads whose pods would keep old settings, by names like ``Deployment shop/web``."""

    for_changes: tuple[str, ...] = ()
    """To restart, because the run changes their ConfigMaps."""
    overdue: tuple[str, ...] = ()
    """To restart, because an earlier request has changed those and did not replace the pods."""
    left: tuple[str, ...] = ()
    """Not to restart unasked, like a database that mounts a changed ConfigMap as a folder."""

    @property
    def added(self) -> tuple[str, ...]:
        return (*self.for_changes, *self.overdue)


def restarts_for(plan: Plan, earlier: Iterable[ApprovalRequest]) -> Restarts:
    """Return the restarts that the plan of a dry run lacks. ``earlier`` are other requests."""
    restartable = {user.name for user in plan.config_map_users or () if user.restartable}
    replaced = {step.described for step in plan.steps if step.changes_template}
    users = {name for step in plan.steps for name in _users_of(step)} - replaced
    wanted = {*needing_restart(plan), *users.intersection(restartable)}
    overdue = {name for request in earlier for name in _outdated_by(request, plan, restartable)}
    return Restarts(
        for_changes=_in_order(wanted),
        overdue=_in_order(overdue - wanted - replaced),
        left=_in_order(users - wanted - overdue),
    )


def restarted_by(request: ApprovalRequest) -> set[str]:
    return {step.planned.described for step in request.steps if step.planned.operation.is_restart}


def _in_order(names: set[str]) -> tuple[str, ...]:
    return tuple(sorted(filter(can_be_restarted, names)))


def _users_of(step: PlanStep) -> list[str]:
    """Name the workloads whose pods use the data that a step changes in a ConfigMap."""
    entries = (step.affects or ()) if step.target.kind == "ConfigMap" else ()
    return [entry.name for entry in entries if entry.how == "Configuration"]


def _outdated_by(request: ApprovalRequest, plan: Plan, restartable: set[str]) -> Iterator[str]:
    """Yield the workloads with pods from before a request that has changed one of the ConfigMaps.

    That request may have failed before its restart. Or the old pods have outlasted a bad rollout.
    """
    their_plan, approved_at = request.status.plan, request.status.approved_at
    if their_plan is None or approved_at is None:
        return
    objects = {step.target.key for step in plan.steps}
    steps = (step for step in request.steps if step.planned.target.key in objects)
    in_place = (step for step in steps if step_state_of(request, step) is ChangeState.APPLIED)
    users = {name for step in in_place for name in _users_of(step.planned)}
    needed = users & {*needing_restart(their_plan), *restarted_by(request), *restartable}
    for user in plan.config_map_users or ():
        # The time of a pod has only whole seconds.
        if user.name in needed and user.oldest_pod_at < approved_at.replace(microsecond=0):
            yield user.name
