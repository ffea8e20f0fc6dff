"""Targets that only the text of an action can have, and that are looked up for the plan.

These are a name without a kind (``restart web``), and an object that stands for one of its pods
(``kubectl exec deploy/web``). An operation with such a target is not valid in a custom resource:
never store it. Plans contain the object that was found.
"""

from countersign.operations.model.definition import Definition
from countersign.operations.model.operation import Operation
from countersign.operations.model.target import Target
from countersign.operations.model.workloads import ROLLED_OUT

WITH_PODS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job", "Service")
"""The kinds that can stand for one of their pods."""


def kinds_to_search(definition: type[Definition]) -> tuple[str, ...]:
    """The kinds that a name without a kind can have; empty if the operation requires the kind.

    Operations that work on any kind require it, because ``delete web`` could mean a Service.
    """
    kinds = definition.kinds or ()
    if "Deployment" not in kinds:
        return ()
    return (*ROLLED_OUT, "CronJob") if "CronJob" in kinds else ROLLED_OUT


def stands_for_pod(definition: type[Definition], target: Target) -> bool:
    """Whether the operation runs a program in one of the target's pods."""
    command = definition.command
    return command is not None and command.runs_program and target.group_kind in WITH_PODS


def needs_lookup(operation: Operation) -> bool:
    """Whether the operation has a target that has to be looked up."""
    return any(
        not each.kind or stands_for_pod(type(operation), each) for each in operation.all_targets
    )
