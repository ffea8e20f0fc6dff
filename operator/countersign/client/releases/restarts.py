"""The restarts that a dry run reports as needed. ``planning/needed_restarts.py`` decides them."""

from collections.abc import Collection
from dataclasses import dataclass

from countersign.api.approval_request import ApprovalRequest
from countersign.operations.model.config_map_user import RestartReason
from countersign.operations.model.plan import Plan


@dataclass(frozen=True)
class Restarts:
    """The workloads whose pods would keep old settings, by names like ``Deployment shop/web``."""

    for_changes: tuple[str, ...] = ()
    """To restart, because the run changes their ConfigMaps."""
    overdue: tuple[str, ...] = ()
    """To restart, because an earlier request has changed those and did not replace the pods."""
    left: tuple[str, ...] = ()
    """Not to restart unasked, like a database that mounts a changed ConfigMap as a folder."""
    leaving: tuple[str, ...] = ()
    """Not to restart, because the run will delete them. Their keys may be gone too."""

    @classmethod
    def of(cls, plan: Plan, to_delete: Collection[str] = ()) -> Restarts:
        needs = {user.name: user.restart for user in plan.config_map_users or () if user.restart}
        leaving = {name for name in needs if name in to_delete}

        def named(reason: RestartReason) -> tuple[str, ...]:
            return tuple(sorted(name for name in needs.keys() - leaving if needs[name] == reason))

        return cls(named("Changed"), named("Overdue"), named("Unasked"), tuple(sorted(leaving)))

    @property
    def added(self) -> tuple[str, ...]:
        return (*self.for_changes, *self.overdue)


def restarted_by(request: ApprovalRequest) -> set[str]:
    return {step.planned.described for step in request.steps if step.planned.operation.is_restart}
