"""Whether a step is complete: its rollout has run, and the pods that it removes are dealt with."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from countersign.cluster import pods
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import number, part
from countersign.evidence.changed_workloads import is_created_since, workload_of
from countersign.operations.model.change import touches
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan import Plan, PlanStep
from countersign.operations.objects.rollout_status import (
    available_pods,
    has_only_updated_pods,
    rollout_progress,
    wanted_pods,
)

_PLACEMENT = [f"spec.template.spec.{name}" for name in ("nodeSelector", "affinity", "tolerations")]


def completion_of(step: PlanStep, live: JsonObject, written: JsonObject | None) -> Progress:
    """How far a step that is in effect has come. ``written`` is its target right after it."""
    progress, kind = step.operation.progress(step.planned, live), step.target.kind
    if progress.state != "underway" or written is None or workload_of(step) is None:
        return progress
    if kind == "DaemonSet" and touches(step.in_full, *_PLACEMENT):
        return progress
    # Do not wait for pods that an autoscaler or a new node has added since.
    available, wanted = available_pods(live), wanted_pods(kind, live)
    if 0 < wanted_pods(kind, written) <= available < wanted and has_only_updated_pods(live):
        return Progress("done", f"{available} of {wanted} pods are available")
    return progress


def removal_of(own_pods: Sequence[JsonObject], *, is_needed: bool) -> Progress | None:
    """The progress of a scale-down whose pods still run; None once they are gone.

    ``is_needed`` means that a later step may rely on that.
    """
    count = sum(pods.is_leaving(pod) and not pods.has_ended(pod) for pod in own_pods)
    message = f"{count} surplus replicas are pending termination"
    return Progress("underway", message, inconclusive=not is_needed) if count else None


def replacement_of(
    deleted: Sequence[PlanStep],
    following: Sequence[PlanStep],
    own_pods: Sequence[JsonObject],
    began: datetime,
) -> Progress | None:
    """The progress while the next pod of a workload must not be deleted; None once it may be.

    ``deleted`` and ``following`` are the steps on its pods. A pod that is not ready does not count
    as a loss.
    """
    ready = {pod["metadata"].get("uid"): pod for pod in own_pods if pods.is_ready(pod)}
    if following[0].target.uid not in ready:
        return None
    named = {step.target.uid for step in (*deleted, *following)}
    replacements = sum(
        is_created_since(pod, began) for uid, pod in ready.items() if uid not in named
    )
    if replacements >= len(deleted):
        return None
    return Progress("underway", "the pod is deleted, but its replacement is not ready")


def interruption_of(plan: Plan, step: PlanStep, live: JsonObject) -> Progress | None:
    """The result if a planned rollout cannot run anymore; otherwise None."""
    if not _replaces_pods(plan, step):
        return None
    fields, kind, spec = (
        {change.field for change in step.in_full},
        step.target.kind,
        part(live, "spec"),
    )
    if kind != "DaemonSet" and step.replicas is None and not wanted_pods(kind, live):
        return Progress("superseded", "it was scaled to 0 before its rollout was verified")
    keeps_pods = any(field.startswith(("spec.paused", "spec.strategy")) for field in fields)
    if kind != "Deployment" or not spec.get("paused") or keeps_pods:
        return None
    resumed = rollout_progress("Deployment", {**live, "spec": {**spec, "paused": False}})
    seen = number(part(live, "status"), "observedGeneration")
    if resumed.state == "done" or seen < number(live["metadata"], "generation"):
        return resumed
    return Progress("superseded", "its rollout was paused before it was complete")


def _replaces_pods(plan: Plan, step: PlanStep) -> bool:
    """Whether the plan states that the step starts or resumes a rollout."""
    radius, target = plan.blast_radius, step.target
    if radius is None or not target.api_version.startswith("apps/"):
        return False
    if not step.starts_rollout:
        return False
    if step.pods is not None:
        return step.pods > 0
    if len(plan.steps) == 1 and not radius.affected:
        return radius.pods > 0
    return any(affected.pods for affected in radius.affected if affected.name == target.described)
