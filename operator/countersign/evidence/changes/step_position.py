"""What the verification of a step needs to know about the other steps of its request."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from countersign.api.progress import ExecutionProgress
from countersign.api.workloads import WorkloadRecord
from countersign.evidence.changes.net_change import net_steps
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.schema.object_key import ObjectKey


@dataclass(frozen=True)
class StepPosition:
    """Where a step stands in its request when it is verified. For a rollback, it is empty."""

    net: PlanStep | None = None
    """The step with its share of the net change."""
    index: int | None = None
    following: tuple[PlanStep, ...] = ()
    """The steps that have not started."""
    records: tuple[WorkloadRecord, ...] = ()
    is_last_on_target: bool = True
    pod_specs: Mapping[ObjectKey, str] = field(default_factory=dict)


def position_of(
    plan: Plan, progress: ExecutionProgress, records: Iterable[WorkloadRecord], index: int
) -> StepPosition:
    """Collect what the verification of the step with this index must know of the other steps."""
    started = {entry.step for entry in progress.steps}
    applied, own = tuple(sorted({*progress.in_effect, index})), plan.steps[index].target.identity
    return StepPosition(
        net=net_steps(plan, applied)[index],
        index=index,
        records=tuple(records),
        following=tuple(step for at, step in enumerate(plan.steps) if at not in started),
        is_last_on_target=all(
            plan.steps[at].target.identity != own for at in applied if at > index
        ),
        pod_specs=progress.pod_specs,
    )
