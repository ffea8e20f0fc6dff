"""The controllers of Deployments, StatefulSets and DaemonSets, for an `IncidentCluster`.

Each one creates and deletes pods in `act`, and returns the workload's status from `status`.
"""

import itertools
import math
from collections import Counter, defaultdict

from tests.support.fakes.incident_pods import selects


def _amount(value, total, rounded):
    return value if isinstance(value, int) else rounded(int(value.rstrip("%")) * total / 100)


class _Controller:
    def __init__(self, workload):
        self.workload = workload

    @property
    def wanted(self):
        return self.workload.live["spec"]["replicas"]

    def _counts(self, revision):
        """Return the numbers of all pods, of the updated ones and of the ready ones."""
        pods = self.workload.active
        updated = sum(pod.revision == revision for pod in pods)
        return len(pods), updated, sum(pod.is_ready for pod in pods)

    def status(self, revision):
        total, updated, ready = self._counts(revision)
        counts = {"replicas": total, "updatedReplicas": updated}
        return counts | {"readyReplicas": ready, "availableReplicas": ready}

    def _delete_evicted(self):
        pods = self.workload.pods
        self.workload.delete(p for p in pods if p.evicted_at is not None and p.gone_at is None)


class Deployment(_Controller):
    """Also acts for its ReplicaSets, so a lost pod is replaced by one of the same revision."""

    def __init__(self, workload):
        super().__init__(workload)
        self._sizes, self._scaled_to, self._is_blocked = Counter(), None, False

    def act(self, revision):
        pods = defaultdict(list)
        for pod in self.workload.active:
            pods[pod.revision].append(pod)
        strategy = self.workload.live["spec"].get("strategy", {})
        if strategy.get("type") == "Recreate":
            is_clear = all(
                pod.revision == revision or pod.evicted_at is not None for pod in self.workload.pods
            )
            self._sizes = Counter({revision: self.wanted if is_clear else 0})
        else:
            self._roll(revision, pods, strategy.get("rollingUpdate", {}))
        self._is_blocked = False
        for each in dict.fromkeys([*pods, *self._sizes]):
            if len(pods[each]) != self._sizes[each]:
                self._resize(each, pods[each][::-1] if each == revision else pods[each])

    def _roll(self, revision, pods, limits):
        sizes, wanted = self._sizes, self.wanted
        most = wanted + _amount(limits.get("maxSurge", "25%"), wanted, math.ceil)
        least = wanted - _amount(limits.get("maxUnavailable", "25%"), wanted, math.floor)
        if wanted != self._scaled_to:
            self._scale(wanted, most)
        sizes[revision] = min(wanted, sizes[revision] + max(0, most - sizes.total()))
        if not (old := [each for each, size in sizes.items() if size and each != revision]):
            return
        ready = {each: sum(pod.is_ready for pod in pods[each]) for each in sizes}
        spare = sum(sizes[each] for each in old) + ready[revision] - least
        for keeps_ready, each in itertools.product((True, False), old):
            removed = max(0, min(spare, sizes[each] - ready[each] * keeps_ready))
            sizes[each] -= removed
            spare -= removed

    def _scale(self, wanted, most):
        """During a rollout, the ReplicaSets are scaled in proportion."""
        self._scaled_to, used = wanted, +self._sizes
        total = most if len(used) > 1 and wanted else wanted
        for each, size in used.items():
            self._sizes[each] = round(size * total / used.total())
        for each, _ in used.most_common(1):
            self._sizes[each] += total - self._sizes.total()

    def _resize(self, revision, pods):
        missing = self._sizes[revision] - len(pods)
        surplus = sorted(pods, key=lambda pod: (pod.is_ready, pod.node is not None))
        self.workload.delete(surplus[: max(0, -missing)])
        taken = {pod.slot for pod in pods}
        free = (slot for slot in itertools.count() if slot not in taken)
        for slot in itertools.islice(free, max(0, missing)):
            if not self.workload.create(revision, slot):
                self._is_blocked = True
                return

    def status(self, revision):
        failure = {"type": "ReplicaFailure", "status": "True", "reason": "FailedCreate"}
        failure["message"] = "pods is forbidden: exceeded quota: pods, requested: pods=1"
        return super().status(revision) | ({"conditions": [failure]} if self._is_blocked else {})


class StatefulSet(_Controller):
    _current = None

    def act(self, revision):
        workload, slots = self.workload, range(self.wanted)
        is_ordered = workload.live["spec"]["podManagementPolicy"] == "OrderedReady"
        pods = {pod.slot: pod for pod in workload.pods}
        self._delete_evicted()
        workload.delete(pod for pod in workload.active if pod.slot not in slots)
        for slot in slots:
            if slot not in pods:
                workload.create(revision, slot, f"{workload.name}-{slot}")
            if is_ordered and not (slot in pods and pods[slot].is_ready and pods[slot].is_active):
                return
        for pod in map(pods.get, reversed(slots)):
            if pod is not None and pod.is_active and pod.revision != revision:
                workload.delete([pod])
            if pod is None or not pod.is_active or not pod.is_ready:
                return

    def status(self, revision):
        _, updated, ready = self._counts(revision)
        name = f"{self.workload.name}-{revision}"
        if self._current is None or updated == ready == len(self.workload.pods) == self.wanted:
            self._current = name
        return super().status(revision) | {"updateRevision": name, "currentRevision": self._current}


class DaemonSet(_Controller):
    """The slot of a pod is the index of its node."""

    wanted = 0

    def act(self, revision):
        workload, spec = self.workload, self.workload.live["spec"]
        slots = {i for i, node in enumerate(workload.nodes) if selects(spec["template"], node)}
        self.wanted = len(slots)
        self._delete_evicted()
        workload.delete(pod for pod in workload.active if pod.slot not in slots)
        for slot in sorted(slots - {pod.slot for pod in workload.pods}):
            workload.create(revision, slot)
        limit = spec.get("updateStrategy", {}).get("rollingUpdate", {}).get("maxUnavailable", 1)
        ready = sum(pod.is_ready for pod in workload.active)
        spare = _amount(limit, self.wanted, math.ceil) - (self.wanted - ready)
        old = [pod for pod in workload.active if pod.revision != revision]
        workload.delete([pod for pod in old if pod.is_ready][: max(0, spare)])
        workload.delete(pod for pod in old if not pod.is_ready)

    def status(self, revision):
        total, updated, ready = self._counts(revision)
        status = {"desiredNumberScheduled": self.wanted, "currentNumberScheduled": total}
        status |= {"updatedNumberScheduled": updated, "numberMisscheduled": 0}
        return status | {"numberReady": ready, "numberAvailable": ready}


CONTROLLERS = {each.__name__: each for each in (Deployment, StatefulSet, DaemonSet)}
