"""Recognizes a plan that may take a service down on purpose."""

from collections.abc import Iterable

from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.workloads import WORKLOADS


def only_stops_workloads(steps: Iterable[PlanStep]) -> bool:
    """Whether every step that changes something scales a workload to zero or deletes one."""
    changing = [step for step in steps if step.stays_applied]
    return bool(changing) and all(
        step.scales_to_zero or (step.is_deletion and step.target.kind in WORKLOADS)
        for step in changing
    )
