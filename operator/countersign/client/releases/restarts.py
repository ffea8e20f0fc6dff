"""Decides which workloads a run restarts, so that their pods read the present ConfigMaps."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import ChangeState
from countersign.client.releases.runs import is_recent
from countersign.evidence.change_state import step_state_of
from countersign.operations.model.plan import Plan, PlanStep
from countersign.view.restarts import can_be_restarted, needing_restart


class _Use(NamedTuple):
    workload: str
    config_map: str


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


def restarts_for(plan: Plan, earlier: Sequence[ApprovalRequest]) -> Restarts:
    """Return the restarts that the plan of a dry run lacks. ``earlier`` are other requests."""
    restartable = {user.name for user in plan.config_map_users or () if user.restartable}
    replaced = {step.described for step in plan.steps if step.changes_template}
    uses = [use for step in plan.steps for use in _uses_of(step)]
    wanted = {*needing_restart(plan), *({use.workload for use in uses} & restartable - replaced)}
    overdue = set[str]()
    for request in earlier:
        unread = _unread_uses(request, plan)
        overdue |= {use.workload for use in unread} & (_meant_to_restart(request) | restartable)
        # Many programs reload a mounted file. After an hour, healthy pods are assumed to have.
        uses += unread if is_recent(request, plan) else ()
    users = plan.config_map_users or ()
    mounts = {_Use(user.name, name) for user in users for name in user.mounts or ()}
    mounting = {use.workload for use in mounts.intersection(uses)}
    return Restarts(
        for_changes=_in_order(wanted),
        overdue=_in_order(overdue - wanted - replaced),
        left=_in_order(mounting - wanted - overdue - replaced),
    )


def restarted_by(request: ApprovalRequest) -> set[str]:
    return {step.planned.described for step in request.steps if step.planned.operation.is_restart}


def _in_order(names: set[str]) -> tuple[str, ...]:
    return tuple(sorted(filter(can_be_restarted, names)))


def _meant_to_restart(request: ApprovalRequest) -> set[str]:
    """Name the workloads that a request restarts, or that its plan says need a restart."""
    plan = request.status.plan
    return restarted_by(request).union(needing_restart(plan) if plan else ())


def _uses_of(step: PlanStep) -> list[_Use]:
    """Return the uses of a ConfigMap whose data a step changes."""
    entries = (step.affects or ()) if step.target.kind == "ConfigMap" else ()
    return [_Use(entry.name, step.target.name) for entry in entries if entry.how == "Configuration"]


def _unread_uses(request: ApprovalRequest, plan: Plan) -> list[_Use]:
    """Return the uses by pods that are older than a request's change to one of the ConfigMaps.

    That request may have failed before its restart. Or the old pods have outlasted a bad rollout.
    """
    if (approved_at := request.status.approved_at) is None:
        return []
    second = approved_at.replace(microsecond=0)  # The time of a pod has only whole seconds.
    older = {user.name for user in plan.config_map_users or () if user.oldest_pod_at < second}
    objects = {step.target.key for step in plan.steps}
    steps = (step for step in request.steps if step.planned.target.key in objects)
    in_place = (step for step in steps if step_state_of(request, step) is ChangeState.APPLIED)
    return [use for step in in_place for use in _uses_of(step.planned) if use.workload in older]
