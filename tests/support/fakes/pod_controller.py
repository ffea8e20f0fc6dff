"""A workload's controller and its kubelets, for the fake API server on virtual time."""

import asyncio
import itertools
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal

from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.schema.models import format_seconds
from tests.support.fakes.api_server.patches import copied
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import workload

Fault = Literal["crashes", "unready"] | None
_START = timedelta(seconds=3)


@dataclass
class _Pod:
    name: str
    template: JsonObject
    created: datetime
    starts: datetime
    fault: Fault = None
    faulty_since: datetime | None = None
    gone_at: datetime | None = None


class PodController:
    """Runs the pods of the workload `web`. A rollout starts all new pods before it stops old ones.

    `fault_of` returns what is wrong with a pod at the present time, given its name and container.
    """

    def __init__(self, harness: ReconcilerHarness, kind: str = "Deployment", count: int = 2, **env):
        self._harness, self._kind, self._numbers = harness, kind, itertools.count()
        self.is_scalable = kind != "DaemonSet"
        self.nodes, self.next_start, self.shutdown = count, _START, timedelta()
        self.fault_of: Callable[[str, JsonObject], Fault] = lambda _name, _container: None
        variables = [{"name": name, "value": value} for name, value in env.items()]
        container = {"name": "main", "image": "web:1"} | ({"env": variables} if env else {})
        template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [container]}}
        selector = {"matchLabels": {"app": "web"}}
        live = workload(kind, replicas=count, template=template, selector=selector)
        harness.path = harness.cluster.put(live)
        long_ago = harness.clock.now() - timedelta(hours=1)
        self.pods = [self._new(template, long_ago) for _ in range(count)]
        for pod in self.pods:
            self._store(pod)
        self.tick()

    @property
    def container(self) -> JsonObject:
        return self._live["spec"]["template"]["spec"]["containers"][0]

    @property
    def running(self) -> list[_Pod]:
        return [pod for pod in self.pods if pod.gone_at is None]

    def write(self, manager: str, edit: Callable[[JsonObject], None], **entry: str) -> None:
        """Another client changes the workload. With `subresource`, it owns the replicas."""

        def change(live: JsonObject) -> None:
            edit(live)
            live["metadata"]["generation"] += 1
            own = {"f:replicas": {}} if entry else {"f:template": {"f:metadata": {}}}
            fields = {"f:spec": own}
            time = format_seconds(self._harness.clock.now())
            written = {"manager": manager, "time": time, "fieldsV1": fields, **entry}
            live["metadata"].setdefault("managedFields", []).append(written)

        self._harness.cluster.change(self._harness.path, change)

    def delete(self, pod: _Pod) -> None:
        pod.gone_at = self._harness.clock.now() + self.shutdown

    def tick(self) -> None:
        """Act once, and again every second."""
        live, now = self._live, self._harness.clock.now()
        template, wanted = live["spec"]["template"], live["spec"].get("replicas", self.nodes)
        cluster = self._harness.cluster
        for pod in self.running:
            if pod.fault is None and now >= pod.starts:
                pod.fault = self.fault_of(pod.name, pod.template["spec"]["containers"][0])
                pod.faulty_since = now if pod.fault else None
            if pod.created < now and self._path(pod) not in cluster.objects:
                self.pods.remove(pod)  # A request has deleted it.
        updated = [pod for pod in self.running if pod.template == template]
        self.pods += [self._new(template, now) for _ in range(wanted - len(updated))]
        old = [pod for pod in self.running if pod.template != template]
        missing = wanted - sum(map(self._is_ready, updated))
        for pod in (*updated[wanted:], *sorted(old, key=self._is_ready)[::-1][max(missing, 0) :]):
            self.delete(pod)
        for pod in list(self.pods):
            if pod.gone_at is not None and pod.gone_at <= now:
                self.pods.remove(pod)
                if self._path(pod) in cluster.objects:
                    cluster.vanish(self._path(pod))
            else:
                self._store(pod)
        if (status := self._status(live, wanted)) != live["status"]:
            cluster.change(self._harness.path, lambda stored: stored.update(status=status))
        asyncio.get_running_loop().call_later(1, self.tick)

    @property
    def _live(self) -> JsonObject:
        return self._harness.cluster.objects[self._harness.path]

    def _new(self, template: JsonObject, now: datetime) -> _Pod:
        starts, self.next_start = now + self.next_start, _START
        return _Pod(f"web-{next(self._numbers)}", copied(template), now, starts)

    def _is_ready(self, pod: _Pod) -> bool:
        return pod.fault is None and self._harness.clock.now() >= pod.starts

    def _path(self, pod: _Pod) -> ObjectPath:
        return ObjectPath("v1", "pods", "shop", pod.name)

    def _status(self, live: JsonObject, wanted: int) -> JsonObject:
        total, ready = len(self.running), sum(map(self._is_ready, self.running))
        updated = sum(pod.template == live["spec"]["template"] for pod in self.running)
        counts = {"replicas": total, "updatedReplicas": updated}
        counts |= {"readyReplicas": ready, "availableReplicas": ready}
        if self._kind == "DaemonSet":
            counts = {"desiredNumberScheduled": wanted, "currentNumberScheduled": total}
            # A node counts as updated and available only when its old pod is gone.
            updated -= total - updated
            counts |= {"updatedNumberScheduled": max(updated, 0), "numberAvailable": ready}
        return {"observedGeneration": live["metadata"]["generation"], **counts}

    def _store(self, pod: _Pod) -> None:
        now, is_ready = self._harness.clock.now(), self._is_ready(pod)
        container: JsonObject = {"name": "main", "ready": is_ready, "restartCount": 0}
        changed = pod.starts if is_ready else pod.created
        if now >= pod.starts:
            container["state"] = {"running": {"startedAt": format_seconds(pod.starts)}}
        if pod.faulty_since is not None and pod.faulty_since > pod.starts:
            changed = pod.faulty_since
        if pod.fault == "crashes" and pod.faulty_since is not None:
            restarts = (now - pod.faulty_since) // timedelta(seconds=10)
            ended = format_seconds(pod.faulty_since + timedelta(seconds=10 * restarts))
            container |= {
                "restartCount": restarts + 1,
                "state": {"waiting": {"reason": "CrashLoopBackOff"}},
                "lastState": {"terminated": {"exitCode": 1, "finishedAt": ended}},
            }
        ready = {"status": str(is_ready), "lastTransitionTime": format_seconds(changed)}
        status = {
            "phase": "Running" if now >= pod.starts else "Pending",
            "conditions": [{"type": "Ready", **ready}],
            "containerStatuses": [container],
        }
        owner = {"kind": self._kind, "name": "web", "controller": True}
        metadata = {"name": pod.name, "namespace": "shop", "uid": pod.name}
        metadata |= {"creationTimestamp": format_seconds(pod.created), "ownerReferences": [owner]}
        metadata |= {"deletionTimestamp": format_seconds(pod.gone_at)} if pod.gone_at else {}
        stored = self._harness.cluster.objects.get(self._path(pod))
        if not stored or stored["status"] != status or pod.gone_at:
            body = {**pod.template, "metadata": pod.template["metadata"] | metadata}
            self._harness.cluster.put({"apiVersion": "v1", "kind": "Pod", **body, "status": status})
