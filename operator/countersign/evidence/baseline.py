"""How a workload is doing, whatever a request changes. Before the first step, that is its baseline.

The state before a repair is usually broken, so a fault that the baseline has is no evidence
against the change.
"""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cached_property

from countersign.api.workloads import MAX_PODS, Baseline
from countersign.cluster.interface import JsonObject
from countersign.cluster.metadata import Workload
from countersign.cluster.objects import has_condition, listed, part
from countersign.cluster.pods import Pod
from countersign.evidence import pod_state
from countersign.evidence.changed_workloads import pod_spec_digest
from countersign.evidence.pod_state import RECOVERY, UNSTEADY, is_created_since
from countersign.operations.model.change import digest_of_changes
from countersign.operations.model.workloads import WorkloadState
from countersign.operations.objects.differences import differences
from countersign.operations.objects.rollout_status import available_pods, wanted_pods

_OF_READINESS = ("name", "ports", "readinessProbe", "startupProbe", "livenessProbe")


@dataclass(frozen=True)
class Snapshot:
    """A workload and its pods at one time. ``live`` is None if only the pods may be read."""

    workload: Workload
    live: JsonObject | None
    all_pods: Sequence[Pod]
    now: datetime

    @cached_property
    def pods(self) -> list[Pod]:
        """The pods that count as evidence."""
        return [pod for pod in self.all_pods if pod_state.is_evidence(pod)]

    @property
    def desired(self) -> int:
        if self.live is None:
            return sum(pod.is_active for pod in self.all_pods)
        return wanted_pods(self.workload.kind, self.live)

    @property
    def ready(self) -> int:
        if self.live is not None and not self.all_pods:
            return available_pods(self.live)
        return sum(pod.is_ready for pod in self.all_pods)

    @property
    def reliably_ready(self) -> int:
        """The ready pods, without those that are only between two failures."""
        failing = (pod for pod in self.pods if pod.name in self.faults)
        return max(0, self.ready - sum(pod.is_ready for pod in failing))

    @cached_property
    def faults(self) -> dict[str, str]:
        """Why each failing pod is failing, by its name."""
        faults = {pod.name: pod_state.fault_of(pod, self.now) for pod in self.pods}
        return {name: fault for name, fault in sorted(faults.items()) if fault}

    @property
    def cannot_create_pods(self) -> bool:
        return has_condition(self.live, "ReplicaFailure")

    @cached_property
    def pod_spec(self) -> str | None:
        """The digest of the workload's pod spec."""
        return None if self.live is None else pod_spec_digest(self.live)

    @property
    def state(self) -> WorkloadState:
        common = [fault for fault, _ in Counter(self.faults.values()).most_common(1)]
        fault = next(iter(common), "ReplicaFailure" if self.cannot_create_pods else None)
        return WorkloadState(
            name=self.workload.described,
            ready=self.ready,
            desired=self.desired,
            fault=fault,
        )

    @property
    def probes(self) -> str | None:
        """A digest of the fields that can make pods count as ready without repairing them.

        It omits the values that a plan would hide, because more users can read it.
        """
        if self.live is None:
            return None
        template = part(self.live, "spec", "template")
        spec = part(template, "spec")
        containers = (*listed(spec, "initContainers"), *listed(spec, "containers"))
        fields = {
            "containers": [
                {name: c[name] for name in _OF_READINESS if name in c} for c in containers
            ],
            "gates": listed(spec, "readinessGates"),
            "labels": part(template, "metadata", "labels"),
            "selector": part(self.live, "spec", "selector"),
        }
        return digest_of_changes(differences({}, fields))[-16:]

    @property
    def stay_up(self) -> timedelta:
        """How long a pod has to be ready to show that the present faults are gone.

        It is zero for a fault that keeps pods from becoming ready at all.
        """
        times = []
        for pod in self.pods:
            is_unsteady = self.faults.get(pod.name) == UNSTEADY
            if crash := pod_state.last_crash(pod, self.now):
                times.append(pod_state.clearly_longer(crash.ran))
            elif is_unsteady or pod_state.has_lost_readiness(pod):
                times.append(RECOVERY)
        return max(times, default=timedelta())


def baseline_of(snapshot: Snapshot, longest_start: timedelta) -> Baseline:
    """Return the baseline of a workload. ``longest_start`` is the time that its rollout gets.

    Kubernetes records only when a pod last became ready. If that was later than ``longest_start``
    after its start, the pod has probably been unready in between, so its startup time is unknown.
    """
    healthy = [pod for pod in snapshot.pods if pod.name not in snapshot.faults]
    startups = (pod_state.startup_time(pod) for pod in healthy if pod.is_ready)
    startup = min((t for t in startups if t is not None and t <= longest_start), default=None)
    return Baseline(
        at=snapshot.now,
        ready=snapshot.reliably_ready,
        desired=snapshot.desired,
        starting=sum(not pod.is_ready for pod in healthy),
        fault=snapshot.state.fault,
        failing_pods=tuple(snapshot.faults)[:MAX_PODS],
        stay_up_seconds=math.ceil(snapshot.stay_up.total_seconds()),
        startup_seconds=max(0, math.ceil(startup.total_seconds())) if startup else 0,
        probes=snapshot.probes,
    )


def was_failing(pod: Pod, baseline: Baseline | None) -> bool:
    """Whether a pod was already failing at the baseline."""
    if baseline is None or baseline.fault is None or is_created_since(pod, baseline.at):
        return False
    if pod.name in baseline.failing_pods or not baseline.ready + baseline.starting:
        return True
    changed = pod.readiness_changed
    is_unready_since = not pod.is_ready and changed is not None and changed <= baseline.at
    return is_unready_since and len(baseline.failing_pods) == MAX_PODS


def usual_startup(baseline: Baseline | None) -> timedelta:
    """Return how long new pods may need to become ready, judging by the old ones."""
    seconds = baseline.startup_seconds if baseline else 0
    return pod_state.clearly_longer(timedelta(seconds=seconds))


def stay_up_time(baseline: Baseline | None, limit: timedelta) -> timedelta:
    """Return how long pods have to be ready. ``limit`` is the verification timeout."""
    return min(timedelta(seconds=baseline.stay_up_seconds if baseline else 0), limit)
