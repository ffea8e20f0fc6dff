"""How a workload is doing at one time, and its record in ``status.workloads``.

The record has the workload's baseline, which is its state before the first step, and what each poll
has shown since.
"""

import math
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cached_property

from countersign.api.workloads import (
    MAX_PODS,
    MAX_READY_CHANGES,
    Baseline,
    PodCounts,
    ReadyChange,
    WorkloadRecord,
)
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import has_condition, listed, part
from countersign.cluster.pods import Pod
from countersign.evidence.pods import pod_state
from countersign.evidence.pods.missing_pods import with_missing_pods
from countersign.evidence.pods.pod_state import STEADY, Crash
from countersign.operations.model.change import digest_of_changes
from countersign.operations.model.plan_format import MAX_NAMES
from countersign.operations.model.workloads import CANNOT_CREATE
from countersign.operations.objects.hiding import differences
from countersign.operations.objects.rollout_status import (
    available_pods,
    partly_updated_pods,
    wanted_pods,
)
from countersign.schema.object_key import ObjectKey

_OF_READINESS = ("name", "ports", "readinessProbe", "startupProbe", "livenessProbe")


@dataclass(frozen=True)
class Snapshot:
    """A workload and its pods at one time. ``live`` is None if only the pods may be read.

    If a request ``began`` earlier, the crashes since then count however long a pod had run.
    """

    workload: ObjectKey
    live: JsonObject | None
    all_pods: Sequence[Pod]
    now: datetime
    began: datetime | None = None

    @cached_property
    def pods(self) -> list[Pod]:
        """The pods that show how the workload is doing, without those that are leaving or lost."""
        return [pod for pod in self.all_pods if pod_state.is_evidence(pod)]

    @property
    def desired(self) -> int:
        """How many pods the workload should have. If it cannot be read, how many it has."""
        if self.live is None:
            return sum(pod.is_active for pod in self.all_pods)
        return wanted_pods(self.workload.kind, self.live)

    @cached_property
    def serving(self) -> list[Pod]:
        """The ready pods, without those that are only between two failures."""
        return [pod for pod in self.pods if pod.is_ready and pod.name not in self.faults]

    def serving_for(self, duration: timedelta) -> list[Pod]:
        """Return the pods that have been serving for some time."""
        if not duration:  # The clock of a node can be ahead.
            return self.serving
        return [p for p in self.serving if pod_state.has_been_ready_for(p, duration, self.now)]

    def ready_for(self, duration: timedelta) -> int:
        """Count the pods that have served for this long. If no pod was listed, trust the status."""
        if self.live is not None and not self.all_pods:
            return available_pods(self.live)
        return len(self.serving_for(duration))

    @property
    def ready(self) -> int:
        """The number of serving pods."""
        return self.ready_for(timedelta())

    @cached_property
    def crashes(self) -> dict[str, Crash]:
        """The recent crash of each pod that has one, by its name.

        An eviction for a pod's own limit counts as a crash of the pod that has replaced it.
        """
        now, began = self.now, self.began
        crashes = {pod.name: pod_state.last_crash(pod, now, began) for pod in self.pods}
        evictions = [e for e in map(pod_state.own_eviction, self.all_pods) if e and e.finished]
        during = sum(pod_state.is_after(e.finished, began or now) for e in evictions)
        count = math.ceil(during / max(self.desired, 1))
        for ended, pod in zip(
            sorted(evictions, key=lambda ended: ended.finished or now, reverse=True),
            sorted(self.pods, key=lambda pod: pod.created or now, reverse=True),
            strict=False,
        ):
            eviction = pod_state.recent_crash(ended, ended.finished, count, now, began)
            crashes[pod.name] = crashes[pod.name] or eviction
        return {name: crash for name, crash in crashes.items() if crash}

    @cached_property
    def faults(self) -> dict[str, str]:
        """What is wrong with each pod that has a fault, by its name."""
        faults = {
            pod.name: pod_state.fault_of(pod, self.crashes.get(pod.name), self.now)
            for pod in self.pods
        }
        return {name: fault for name, fault in sorted(faults.items()) if fault}

    @property
    def cannot_create_pods(self) -> bool:
        """Whether the controller reports that it fails to create pods, as under a quota."""
        return has_condition(self.live, "ReplicaFailure")

    @property
    def state(self) -> PodCounts:
        """The numbers of serving and desired pods, with the most common fault of the pods."""
        common = [fault for fault, _ in Counter(self.faults.values()).most_common(1)]
        fault = next(iter(common), CANNOT_CREATE if self.cannot_create_pods else None)
        crashed = sum(pod.is_ready and pod.name in self.faults for pod in self.pods)
        return PodCounts(
            name=self.workload,
            ready=self.ready,
            crashed_recently=crashed or None,
            updated=partly_updated_pods(self.workload.kind, self.live) if self.live else None,
            desired=self.desired,
            fault=fault,
        )

    @property
    def probes(self) -> str | None:
        """A digest of the fields that decide which pods count as ready, such as probes and labels.

        If the digest changes, more ready pods do not prove a repair. It omits the values that a
        plan would hide, because more users can read the status than the workload.
        """
        if self.live is None:
            return None
        template = part(self.live, "spec", "template")
        spec = part(template, "spec")
        containers = (*listed(spec, "initContainers"), *listed(spec, "containers"))
        fields = {
            "containers": [_readiness_fields(container) for container in containers],
            "gates": listed(spec, "readinessGates"),
            "labels": part(template, "metadata", "labels"),
            "selector": part(self.live, "spec", "selector"),
        }
        return digest_of_changes(differences({}, fields, written=fields))[-16:]

    @property
    def stay_up(self) -> timedelta:
        """How long a pod has to stay ready to show that the present faults are gone.

        That is clearly longer than the pods now last between two crashes. For a fault that prevents
        pods from becoming ready at all, becoming ready is proof enough.
        """
        times = []
        for pod in self.pods:
            if crash := self.crashes.get(pod.name):
                was_ready = pod.is_ready or pod_state.is_after(pod.readiness_changed, crash.started)
                times.append(pod_state.clearly_longer(crash.ran if was_ready else timedelta()))
            elif pod_state.has_lost_readiness(pod) or pod_state.has_just_flapped(pod, self.now):
                times.append(STEADY)
        return max(times, default=timedelta())


def _readiness_fields(container: JsonObject) -> JsonObject:
    """Return the fields of a container that decide when it counts as ready."""
    return {name: container[name] for name in _OF_READINESS if name in container}


def baseline_of(snapshot: Snapshot, longest_start: timedelta, *, is_required: bool) -> Baseline:
    """Return a workload's baseline: its serving pods and faults just before the first step.

    ``longest_start`` is the time that the workload's rollout gets. Kubernetes records only when a
    pod last became ready. If that was later than ``longest_start`` after its start, the pod has
    probably been unready in between, so its startup time is unknown.

    If a rollback ``is_required``, ready pods with a recent fault count as starting. A requester
    then gains nothing by making pods crash just before the request.
    """
    healthy = [pod for pod in snapshot.pods if pod.name not in snapshot.faults]
    startups = (pod_state.startup_time(pod) for pod in healthy if pod.is_ready)
    startup = min((t for t in startups if t is not None and t <= longest_start), default=None)
    oldest = snapshot.now - longest_start
    starting = sum(not pod.is_ready and pod_state.is_created_since(pod, oldest) for pod in healthy)
    unsteady = sum(pod.is_ready and pod.name in snapshot.faults for pod in snapshot.pods)
    ready = snapshot.ready - sum(pod.name in snapshot.faults for pod in snapshot.serving)
    return Baseline(
        at=snapshot.now,
        ready=ready,
        crashed_recently=snapshot.state.ready_pods - ready or None,
        desired=snapshot.desired,
        starting=starting + unsteady if is_required else starting,
        fault=snapshot.state.fault,
        failing_pods=tuple(snapshot.faults)[:MAX_PODS],
        stay_up_seconds=math.ceil(snapshot.stay_up.total_seconds()),
        startup_seconds=max(0, math.ceil(startup.total_seconds())) if startup else 0,
        probes=snapshot.probes,
    )


def usual_startup(baseline: Baseline | None) -> timedelta:
    """Return how long new pods may need to become ready, judging by the old ones."""
    seconds = baseline.startup_seconds if baseline else 0
    return pod_state.clearly_longer(timedelta(seconds=seconds))


def stay_up_time(baseline: Baseline | None, limit: timedelta) -> timedelta:
    """Return how long pods must stay ready to show that the baseline's faults are gone.

    The result is at most ``limit``, which is normally the verification timeout.
    """
    return min(timedelta(seconds=baseline.stay_up_seconds if baseline else 0), limit)


def with_snapshot(
    record: WorkloadRecord | None,
    snapshot: Snapshot,
    *,
    is_short: bool = False,
    is_settled: bool = False,
) -> WorkloadRecord:
    """Add a poll to a workload's record: its serving pods, and for how long it has lacked some.

    ``is_short`` means that too few pods are available now, and ``is_settled`` that the steps are
    complete.
    """
    state, now, half = snapshot.state, snapshot.now, STEADY / 2
    record = without_starting_pods(record) if record else WorkloadRecord(**dict(state))
    update = dict(state) | {"short_since": (record.short_since or now) if is_short else None}
    if state.ready_pods != record.ready_pods:
        change = ReadyChange(at=now, ready=state.ready_pods)
        update["ready_changes"] = (*record.ready_changes, change)
    if record.short_since and not is_short:
        # The operator may have been down, so a shortage that has ended counts for at most half of
        # the time that makes a workload worse. A total outage always counts for that much, because
        # polls miss a part of it.
        length = min(now - record.short_since, half) if record.ready else half
        update["short_seconds"] = (record.short_seconds or 0) + length.seconds
    return with_missing_pods(record.model_copy(update=update), now, is_settled=is_settled)


def with_starting_pods(
    record: WorkloadRecord, available: int | None = None, *, is_tried: bool = True
) -> WorkloadRecord:
    """Return a workload's record with the number of pods that are still starting.

    That number marks the record as a measurement after the workload's steps. ``available`` is how
    many pods are serving or have time to start. If that was not counted, the missing pods are taken
    to be starting, unless one shows a fault.
    """
    if available is None:
        available = record.ready if record.fault else record.desired
    starting = max(0, min(available, record.desired) - record.ready)
    return record.model_copy(update={"starting": starting, "untried": not is_tried or None})


def without_starting_pods(record: WorkloadRecord) -> WorkloadRecord:
    """Return a record without ``starting`` and ``untried``, which hold only until the next poll."""
    return record.model_copy(update={"starting": None, "untried": None})


def without_trouble(record: WorkloadRecord) -> WorkloadRecord:
    """Return a record without its signs of harm, if those must not count against the request."""
    return record.model_copy(
        update={"trouble": None, "fault_of_new_pods": None, "short_since": None}
    )


def bounded(records: Iterable[WorkloadRecord]) -> tuple[WorkloadRecord, ...]:
    """Shorten the workloads' records to what the status can hold.

    Only the first ``MAX_NAMES`` records stay. If their histories of ready counts are too long in
    total, entries are dropped from the middle of the longest.
    """
    kept = list(records)[:MAX_NAMES]
    while sum(len(record.ready_changes) for record in kept) > MAX_READY_CHANGES:
        index = max(range(len(kept)), key=lambda at: len(kept[at].ready_changes))
        changes = list(kept[index].ready_changes)
        del changes[(len(changes) - 1) // 2]
        kept[index] = kept[index].model_copy(update={"ready_changes": tuple(changes)})
    return tuple(kept)
