"""The restarts that a dry run reports as needed. ``planning/needed_restarts.py`` decides them."""

from collections.abc import Collection
from dataclasses import dataclass

from countersign.api.approval_request import ApprovalRequest
from countersign.operations.model.config_map_user import RestartReason
from countersign.operations.model.plan import Plan
from countersign.schema.object_key import ObjectKey


@dataclass(frozen=True)
class Restarts:
    """The workloads whose pods would keep old settings, by names like ``Deployment shop/web``."""

    for_changes: tuple[ObjectKey, ...] = ()
    """To restart, because the run changes their ConfigMaps."""
    overdue: tuple[ObjectKey, ...] = ()
    """To restart, because an earlier request has changed those and did not replace the pods."""
    left: tuple[ObjectKey, ...] = ()
    """Not to restart unasked, like a database that mounts a changed ConfigMap as a folder."""
    leaving: tuple[ObjectKey, ...] = ()
    """Not to restart, because the run will delete them. Their keys may be gone too."""

    @classmethod
    def of(cls, plan: Plan, to_delete: Collection[ObjectKey] = ()) -> Restarts:
        needs = {user.name: user.restart for user in plan.config_map_users or () if user.restart}
        leaving = {name for name in needs if name in to_delete}

        def named(reason: RestartReason) -> tuple[ObjectKey, ...]:
            return tuple(sorted(name for name in needs.keys() - leaving if needs[name] == reason))

        return cls(named("Changed"), named("Overdue"), named("Unasked"), tuple(sorted(leaving)))

    @property
    def added(self) -> tuple[ObjectKey, ...]:
        return (*self.for_changes, *self.overdue)


def restarted_by(request: ApprovalRequest) -> set[ObjectKey]:
    return {step.planned.key for step in request.steps if step.planned.operation.is_restart}
