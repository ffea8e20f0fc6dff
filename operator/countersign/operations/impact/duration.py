"""The shortest time in which a workload can make the pods of a change available."""

from __future__ import annotations

from math import ceil

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import int_or_percent, listed, number, part
from countersign.operations.bases.pod_template import WORKLOADS
from countersign.operations.model.affected_pods import continued_rollout, rollout
from countersign.operations.model.operation import Draft
from countersign.operations.objects.rollout_status import wanted_pods


def least_seconds(draft: Draft) -> int:
    """A lower bound from the workload's own delays. Pulling images and starting take longer."""
    kind, live, after = draft.target.kind, draft.live, draft.after
    if after is None or kind not in WORKLOADS or draft.target.api_version != "apps/v1":
        return 0
    spec = part(after, "spec")
    added = max(0, wanted_pods(kind, after) - (wanted_pods(kind, live) if live else 0))
    is_ordered = kind == "StatefulSet" and spec.get("podManagementPolicy") != "Parallel"
    rounds, replaced = added if is_ordered else min(added, 1), 0
    if live is not None and part(live, "spec", "template") != part(spec, "template"):
        replaced = min(rollout(kind, after).pods, wanted_pods(kind, after))
    elif live is not None:
        replaced = continued_rollout(kind, draft.changes, live).pods
    rounds = max(rounds, ceil(replaced / _at_once(kind, after)))
    probes = (
        part(container, probe)
        for container in listed(part(spec, "template", "spec"), "containers")
        for probe in ("readinessProbe", "startupProbe")
    )
    delay = max((number(probe, "initialDelaySeconds") for probe in probes), default=0)
    return rounds * (delay + number(spec, "minReadySeconds"))


def _at_once(kind: str, live: JsonObject) -> int:
    """How many pods a rollout may replace at the same time."""
    wanted = wanted_pods(kind, live)
    strategy = part(live, "spec", "strategy" if kind == "Deployment" else "updateStrategy")
    if strategy.get("type") == "Recreate":
        return max(wanted, 1)
    rolling = part(strategy, "rollingUpdate")
    surge = int_or_percent(rolling.get("maxSurge"), wanted, up=True)
    unavailable = int_or_percent(rolling.get("maxUnavailable"), wanted, up=kind != "Deployment")
    return max((surge or 0) + (unavailable or 0), 1)
