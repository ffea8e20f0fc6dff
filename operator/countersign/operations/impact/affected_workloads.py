"""The workloads in which a plan takes effect, and by whose pods it is judged.

A Service counts as a workload whose pods are those that it sends traffic to.
"""

from collections.abc import Iterator

from countersign.operations.model.affected_pods import ROLLOUT_SETTINGS
from countersign.operations.model.change import REPLICAS, touches
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import FUTURE_UID
from countersign.operations.model.workloads import WORKLOADS, Affected
from countersign.operations.reverse.dependencies import is_created
from countersign.schema.object_key import ObjectKey

_OF_PODS = ("spec.template", "spec.ordinals", REPLICAS, *ROLLOUT_SETTINGS)


def affected_by(plan: Plan, index: int) -> tuple[Affected, ...]:
    """Return the workloads and Services in which a step takes effect."""
    return plan.steps[index].affects or ()


def all_affected(plan: Plan) -> Iterator[tuple[int, Affected]]:
    """Yield what each step affects, with the index of the step."""
    return ((i, entry) for i in range(len(plan.steps)) for entry in affected_by(plan, i))


def workloads_of(plan: Plan) -> tuple[ObjectKey, ...]:
    """Return the workloads that are observed after the last step, and in the later check."""
    return tuple(dict.fromkeys(e.name for _, e in judged_workloads(plan) if not e.unobserved))


def has_something_to_observe(plan: Plan) -> bool:
    """Whether pods, a Service, a URL or a metric can show harm after the last step."""
    return bool(workloads_of(plan)) or plan.safeguards.has_checks


def can_fail_after_a_change(plan: Plan) -> bool:
    """Whether an observation, a later step or a wait can find a fault that a rollback would end."""
    return has_something_to_observe(plan) or len(plan.steps) > 1 or bool(plan.steps[0].waits)


def existing_workloads(plan: Plan) -> dict[ObjectKey, list[Affected]]:
    """Return the workloads that were there before the request, and how the steps affect them."""
    created = {workload_of(step) for step in plan.steps if is_created(step)}
    existing: dict[ObjectKey, list[Affected]] = {}
    for _, entry in judged_workloads(plan):
        if entry.name not in created:
            existing.setdefault(entry.name, []).append(entry)
    return existing


def untouched_workloads(plan: Plan) -> list[ObjectKey]:
    """Return those of ``unchanged_workloads`` whose pods use nothing that the plan changes."""
    touched = {entry.name for _, entry in all_affected(plan) if entry.how != "Spec"}
    return [workload for workload in unchanged_workloads(plan) if workload not in touched]


def unchanged_workloads(plan: Plan) -> list[ObjectKey]:
    """Return the workloads that steps write or leave as they are, with the same pods.

    Most workloads of a file are such. A plan that changes nothing has none, because it is only
    about them. Neither does a command that labels a workload, as nothing is awaited for it.
    """
    changed, named = set(), []
    for step in plan.steps if plan.changes_anything else ():
        if (workload := workload_of(step)) is None:
            continue
        is_write = step.operation.writes_fields and step.target.uid not in (None, FUTURE_UID)
        if not is_write or touches(step.in_full, *_OF_PODS):
            changed.add(workload)
        elif step.operation.manifest or changes_content(step) or not step.changes:
            named.append(workload)
    return [workload for workload in dict.fromkeys(named) if workload not in changed]


def checks_only_readiness(plan: Plan) -> bool:
    """Whether a plan is judged only by its pods, without a URL, a metric or a test."""
    is_tested = plan.safeguards.has_checks or any(step.is_test for step in plan.steps)
    return not is_tested and bool(workloads_of(plan))


def changes_workload(step: PlanStep) -> bool:
    """Whether a step changes the spec of a workload, other than by pausing it."""
    is_write = step.operation.writes_fields and not step.operation.is_suspension
    return workload_of(step) is not None and is_write and changes_content(step)


def workload_of(step: PlanStep) -> ObjectKey | None:
    """Return the target of a step if it is a workload; otherwise None."""
    target = step.target
    is_workload = target.kind in WORKLOADS and target.api_version == "apps/v1"
    return ObjectKey(target.namespace or "", target.kind, target.name) if is_workload else None


def judged_workloads(plan: Plan) -> Iterator[tuple[int, Affected]]:
    """Yield each step's index with the workloads and Services that count for the verdict.

    A new Service does not count, because it has no traffic to lose.
    """
    for index, entry in all_affected(plan):
        is_new_service = entry.how == "Traffic" and is_created(plan.steps[index])
        if entry.unobserved != "TooMany" and not is_new_service:
            yield index, entry


def changes_content(step: PlanStep) -> bool:
    """Whether a step changes anything besides its target's metadata."""
    return any(not change.is_metadata for change in step.changes)
