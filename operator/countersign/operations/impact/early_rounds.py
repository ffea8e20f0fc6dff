"""Finds the steps of a plan during which its URLs may already be requested.

During any other step, a page can be down on purpose, or until a later step brings it back.
"""

from collections.abc import Sequence

from countersign.cluster.objects import part
from countersign.operations.model.change import starts_rollout
from countersign.operations.model.operation import Draft
from countersign.operations.model.plan_step import PlanStep, are_written_together
from countersign.operations.model.workloads import WORKLOADS

_WITHOUT_TRAFFIC = ("HorizontalPodAutoscaler", "CronJob")


def is_rolling_update(draft: Draft) -> bool:
    """Whether a step replaces the pods of a Deployment while its old pods keep serving."""
    is_deployment = (draft.target.api_version, draft.target.kind) == ("apps/v1", "Deployment")
    if not is_deployment or draft.live is None or not starts_rollout(draft.changes):
        return False
    return part(draft.after or draft.live, "spec", "strategy").get("type") != "Recreate"


def steps_with_early_rounds(steps: Sequence[PlanStep]) -> list[int]:
    """Return the indexes of the steps of a plan's last change, if that is a rolling update.

    Steps that are all written before any is verified, such as the objects of a file, count as one
    change. It can have several rolling updates, but nothing else that may take a page down.
    """
    changes = [index for index, step in enumerate(steps) if can_change_a_page(step)]
    if not changes:
        return []
    together = [at for at in range(len(steps)) if are_written_together(steps, at, changes[-1])]
    has_rolling_update = any(steps[index].rolling_update for index in together)
    has_downtime = any(_may_cause_downtime(steps[index]) for index in together)
    return together if has_rolling_update and not has_downtime else []


def _may_cause_downtime(step: PlanStep) -> bool:
    """Whether a page may be down until a step is complete, as during a migration or a Recreate."""
    return step.runs_program or (
        bool(step.pods) and step.starts_rollout and not step.rolling_update
    )


def can_change_a_page(step: PlanStep) -> bool:
    """Whether a step changes more than an autoscaler, a CronJob, or a workload's own metadata."""
    if not step.stays_applied or step.target.kind in _WITHOUT_TRAFFIC:
        return False
    is_only_metadata = all(change.is_metadata for change in step.in_full)
    return step.is_deletion or not (step.target.kind in WORKLOADS and is_only_metadata)
