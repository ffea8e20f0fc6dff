"""How long the pods of a step need at least, and how long their own settings allow."""

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, number, part
from countersign.cluster.pod_spec import PodSpec
from countersign.operations.impact.affected_workloads import changes_workload
from countersign.operations.model.affected_pods import continued_rollout, rollout
from countersign.operations.model.operation import Draft
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.workloads import WORKLOADS
from countersign.operations.objects.rollout_status import wanted_pods

_LONGEST_JOB = 24 * 60 * 60
_STOPPING_JOB = 60
"""Seconds. After its deadline, a Job reports its failure only when its pods have ended."""


def least_seconds(draft: Draft) -> int:
    """Return a lower bound from the workload's own delays; zero if the change starts no pod.

    Only the first pod matters, because each available one restarts the timeout.
    """
    kind, live, after = draft.target.kind, draft.live, draft.after
    if after is None or kind not in WORKLOADS or draft.target.api_version != "apps/v1":
        return 0
    spec, started = part(after, "spec"), wanted_pods(kind, after)
    if live is not None and started <= wanted_pods(kind, live):
        is_new = part(live, "spec", "template") != part(spec, "template")
        replaced = rollout(kind, after) if is_new else continued_rollout(kind, draft.changes, live)
        started = min(started, replaced.pods)
    probes = (
        part(container, probe)
        for container in listed(part(spec, "template", "spec"), "containers")
        for probe in ("readinessProbe", "startupProbe")
    )
    delay = max((number(probe, "initialDelaySeconds") for probe in probes), default=0)
    return delay + number(spec, "minReadySeconds") if started else 0


def allowed_seconds(step: PlanStep, draft: Draft) -> int:
    """Return the time that a step's Job has until its deadline, or that its pods have to start.

    Slower probes do not count for the request that sets them, which could otherwise postpone a
    required rollback.
    """
    if step.starts_job:
        job = draft.after if step.creates_job else part(draft.live, "spec", "jobTemplate")
        deadline = number(part(job, "spec"), "activeDeadlineSeconds")
        return min(deadline, _LONGEST_JOB) + _STOPPING_JOB if deadline else 0
    if step.workload:  # It deletes a pod, whose replacement has the same probes.
        return _seconds_to_start(part(draft.live, "spec"))
    if not changes_workload(step):
        return 0
    versions = (draft.live, draft.after or draft.live)
    return min(_seconds_to_start(part(each, "spec", "template", "spec")) for each in versions)


def _seconds_to_start(pod_spec: JsonObject) -> int:
    return int(PodSpec.of(pod_spec).startup_budget.total_seconds())
