"""The shortest time in which a workload can make a pod with a change available."""

from __future__ import annotations

from countersign.cluster.objects import listed, number, part
from countersign.operations.model.affected_pods import continued_rollout, rollout
from countersign.operations.model.operation import Draft
from countersign.operations.model.workloads import WORKLOADS
from countersign.operations.objects.rollout_status import wanted_pods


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
