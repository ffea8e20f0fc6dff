"""The controllers and kubelets of an incident's workload, for the fake API server on virtual time.

Its containers do what the script in `benchmarks/incidents/incident.py` does on real nodes.
"""

from __future__ import annotations

import asyncio
import itertools
import json
import math
import zlib

from benchmarks.incidents.incident import CRASH_AFTER, PORT
from countersign.cluster.interface import ObjectPath, PatchType
from tests.support.fakes.api_server.patches import copied, patched
from tests.support.fakes.incident_pods import Pod, Run, stamp

NODES = ("node-1", "node-2")


def _node(name):
    metadata = {"name": name, "uid": f"uid-of-{name}", "labels": {"kubernetes.io/hostname": name}}
    status = {"conditions": [{"type": "Ready", "status": "True"}]}
    return {"apiVersion": "v1", "kind": "Node", "metadata": metadata, "spec": {}, "status": status}


def _owner(kind, name):
    return {
        "apiVersion": "apps/v1",
        "kind": kind,
        "name": name,
        "uid": f"uid-of-{name}",
        "controller": True,
    }


class IncidentCluster:
    """Acts once a second. `serving` has the number of pods that answer, for each second.

    With a `service`, only the pods that it reaches count.
    """

    def __init__(self, harness, objects, service=None):
        self._cluster, self._numbers = harness.cluster, itertools.count()
        self.pods, self.serving = [], []
        self.shutdown, self.pull_fails_until = 1, 0
        *settings, live = objects
        for body in objects:
            uid = f"uid-of-{body['metadata']['name']}"
            body["metadata"] |= {"namespace": "shop", "uid": uid, "generation": 1}
        self._settings = self._cluster.put(settings[0])
        self.path = self._cluster.put(live | {"status": {}})
        self._kind, self._name = live["kind"], live["metadata"]["name"]
        self._service = service and self._cluster.put(service)
        self._nodes = [self._cluster.put(_node(name)) for name in NODES]
        self.reloader, self._loaded = None, dict(self.settings)
        self._revisions, self._current = [], None
        self._tick()

    @property
    def live(self):
        return self._cluster.objects[self.path]

    @property
    def settings(self):
        return self._cluster.objects[self._settings]["data"]

    @property
    def _now(self):
        return round(asyncio.get_running_loop().time())

    def roll_out(self, template):
        """Replace the pod template as another client."""

        def edit(live):
            live["spec"]["template"] = template
            live["metadata"]["generation"] += 1

        self._cluster.change(self.path, edit)

    def delete_pods(self):
        self._delete(self._running)

    def _tick(self):
        self._follow_settings()
        for pod in self.pods:
            if pod.gone_at is None and self._path(pod) not in self._cluster.objects:
                pod.gone_at = self._now  # A request has deleted it.
        for pod in [
            pod for pod in self.pods if pod.gone_at is not None and pod.gone_at <= self._now
        ]:
            self.pods.remove(pod)
            if self._path(pod) in self._cluster.objects:
                self._cluster.vanish(self._path(pod))
        template = self.live["spec"]["template"]
        revision = f"{zlib.crc32(json.dumps(template, sort_keys=True).encode()):x}"
        self._record(revision, template)
        (self._stateful_set if self._kind == "StatefulSet" else self._deployment)(revision)
        for pod in self.pods:
            self._schedule(pod)
            self._run(pod)
            self._store(pod)
        self._report(revision)
        answering = (
            pod for pod in self._running if pod.is_ready and pod.runs[-1].serves(self._now)
        )
        if self._service:
            service = self._cluster.objects.get(self._service)
            answering = (pod for pod in answering if service and pod.is_behind(service))
        self.serving.append(min(len(list(answering)), self.live["spec"]["replicas"]))
        asyncio.get_running_loop().call_later(1, self._tick)

    # --- Controllers ------------------------------------------------------------------------------

    @property
    def _running(self):
        return [pod for pod in self.pods if pod.gone_at is None]

    def _follow_settings(self):
        data = self._cluster.objects.get(self._settings, {}).get("data", {})
        if self.reloader and data != self._loaded:
            patch = self.reloader.patch(data)
            asyncio.get_running_loop().call_later(self.reloader.delay - 0.25, self._reload, patch)
        self._loaded = dict(data)

    def _reload(self, patch):
        if patch is None:
            self.delete_pods()
        else:
            self.roll_out(patched(self.live, patch, PatchType.STRATEGIC)["spec"]["template"])

    def _labels(self, revision, template):
        own = {"pod-template-hash": revision}
        if self._kind == "StatefulSet":
            own = {"controller-revision-hash": f"{self._name}-{revision}"}
        return template["metadata"]["labels"] | own

    def _record(self, revision, template):
        """Store a ControllerRevision, or a ReplicaSet without counts, as the newest revision."""
        if self._revisions[-1:] == [revision]:
            return
        self._revisions.append(revision)
        name, number = f"{self._name}-{revision}", len(self._revisions)
        labels, owners = self._labels(revision, template), [_owner(self._kind, self._name)]
        metadata = {
            "name": name,
            "uid": f"uid-of-{name}",
            "labels": labels,
            "ownerReferences": owners,
        }
        if self._kind == "StatefulSet":
            data = {"spec": {"template": template | {"$patch": "replace"}}}
            body = {"kind": "ControllerRevision", "revision": number, "data": data}
        else:
            metadata["annotations"] = {"deployment.kubernetes.io/revision": str(number)}
            spec = {"selector": {"matchLabels": labels}, "template": template}
            body = {"kind": "ReplicaSet", "spec": spec}
        self._cluster.put({"apiVersion": "apps/v1", "metadata": metadata, **body})

    def _schedule(self, pod):
        if pod.node is None:
            nodes = filter(None, map(self._cluster.objects.get, self._nodes))
            names = [node["metadata"]["name"] for node in nodes if pod.fits(node)]
            same = [other.node for other in self._running if other.revision == pod.revision]
            pod.node, pod.next_start = min(names, key=same.count, default=None), self._now + 1

    def _create(self, revision, name=None):
        name = name or f"{self._name}-{revision}-{next(self._numbers)}"
        template, now = copied(self.live["spec"]["template"]), self._now
        self.pods.append(Pod(name, template, revision, now, now + 1, now))

    def _delete(self, pods):
        for pod in pods:
            pod.gone_at = self._now + self.shutdown

    def _deployment(self, revision):
        spec = self.live["spec"]
        wanted = spec["replicas"]
        new = [pod for pod in self._running if pod.revision == revision]
        old = [pod for pod in self._running if pod.revision != revision]
        self._delete(sorted(new, key=lambda pod: not pod.is_ready)[wanted:])
        room = 0 if any(pod.revision != revision for pod in self.pods) else wanted
        if spec.get("strategy", {}).get("type") == "Recreate":
            self._delete(old)
        else:
            room = wanted + math.ceil(wanted / 4) - len(self._running)
            ready = sum(pod.is_ready for pod in new)
            spare = len(old) + ready - (wanted - wanted // 4)
            self._delete(sorted(old, key=lambda pod: pod.is_ready)[: max(0, spare)])
        for _ in range(min(room, wanted - len(new))):
            self._create(revision)

    def _stateful_set(self, revision):
        spec, pods = self.live["spec"], {pod.name: pod for pod in self.pods}
        names = [f"{self._name}-{ordinal}" for ordinal in range(spec["replicas"])]
        self._delete(pod for pod in self._running if pod.name not in names)
        for name in names:
            if name not in pods:
                self._create(revision, name)
            is_up = name in pods and pods[name].is_ready and pods[name].gone_at is None
            if not is_up and spec["podManagementPolicy"] == "OrderedReady":
                return
        for pod in map(pods.get, reversed(names)):
            if pod is not None and pod.gone_at is None and pod.revision != revision:
                self._delete([pod])
            if pod is None or pod.gone_at is not None or not pod.is_ready:
                return

    def _report(self, revision):
        running = self._running
        ready = sum(pod.is_ready for pod in running)
        updated = sum(pod.revision == revision for pod in running)
        status = {"observedGeneration": self.live["metadata"]["generation"]}
        status |= {"replicas": len(running), "updatedReplicas": updated}
        status |= {"readyReplicas": ready, "availableReplicas": ready}
        if self._kind == "StatefulSet":
            name = f"{self._name}-{revision}"
            if (
                self._current is None
                or updated == ready == len(self.pods) == self.live["spec"]["replicas"]
            ):
                self._current = name
            status |= {"updateRevision": name, "currentRevision": self._current}
        if status != self.live["status"]:
            self._cluster.change(self.path, lambda stored: stored.update(status=status))

    # --- Kubelets ---------------------------------------------------------------------------------

    def _is_pulled(self, pod):
        return (
            not pod.template["spec"].get("volumes")
            and "typo" not in pod.container["image"]
            and self._now >= self.pull_fails_until
        )

    def _run(self, pod):
        now = self._now
        may_start = pod.node and (pod.runs or self._is_pulled(pod))
        if now >= pod.next_start and may_start and (not pod.runs or pod.runs[-1].ends < now):
            pod.runs.append(run := self._start(pod))
            # The kubelet restarts a container immediately the first time, and then backs off.
            delay = 1 if len(pod.runs) == 1 else min(300, 10 * 2 ** (len(pod.runs) - 2))
            pod.next_start = run.ends + delay
        is_ready = bool(pod.runs) and now < pod.runs[-1].ends
        if probe := pod.container.get("readinessProbe"):
            is_ready = is_ready and pod.runs[-1].serves(now) and probe["tcpSocket"]["port"] == PORT
        if is_ready != pod.is_ready:
            pod.is_ready, pod.changed = is_ready, now

    def _start(self, pod):
        variables = {entry["name"]: entry.get("value") for entry in pod.container["env"]}
        variables, now = self.settings | variables, self._now

        def has(name):
            is_one_of_some = variables["SOME"] in (pod.node, pod.name)
            return variables[name] == "all" or (variables[name] == "some" and is_one_of_some)

        listens = now + int(variables["START_AFTER"])
        if has("BAD_SETTING") or has("BAD_DISK"):
            return Run(now, listens, now, (2, "Error"))
        if has("NEEDS_MEMORY") and pod.container["resources"]["limits"]["memory"] == "24Mi":
            return Run(now, listens, now, (137, "OOMKilled"))
        if has("CRASHES"):
            lasts = int(variables.get("CRASH_AFTER", CRASH_AFTER))
            return Run(now, listens, listens + lasts, (3, "Error"))
        return Run(now, listens, flaps=has("FLAPS"))

    def _container_status(self, pod):
        status = {"name": "main", "ready": pod.is_ready, "restartCount": max(0, len(pod.runs) - 1)}
        if not pod.runs:
            if pod.template["spec"].get("volumes"):  # They are never mounted.
                return status | {"state": {"waiting": {"reason": "ContainerCreating"}}}
            has_failed = self._now >= pod.next_start and not self._is_pulled(pod)
            reason = "ImagePullBackOff" if has_failed else "ContainerCreating"
            return status | {"state": {"waiting": {"reason": reason}}}
        *earlier, run = pod.runs
        if self._now > run.ends + 1:
            waiting = {"waiting": {"reason": "CrashLoopBackOff"}}
            return status | {"state": waiting, "lastState": run.terminated}
        running = {"running": {"startedAt": stamp(run.started)}}
        status["state"] = running if self._now < run.ends else run.terminated
        return status | ({"lastState": earlier[-1].terminated} if earlier else {})

    def _path(self, pod):
        return ObjectPath("v1", "pods", "shop", pod.name)

    def _store(self, pod):
        ready = {
            "type": "Ready",
            "status": str(pod.is_ready),
            "lastTransitionTime": stamp(pod.changed),
        }
        status = {"phase": "Running" if pod.runs else "Pending", "conditions": [ready]}
        if pod.node is None:
            unscheduled = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable"}
            status["conditions"] = [unscheduled]
        else:
            status["containerStatuses"] = [self._container_status(pod)]
            has_sandbox = not pod.template["spec"].get("volumes")
            status["conditions"] += [
                {"type": "PodReadyToStartContainers", "status": str(has_sandbox)}
            ]
        stored = self._cluster.objects.get(self._path(pod))
        if stored and stored["status"] == status and pod.gone_at is None:
            return
        owner = _owner(self._kind, self._name)
        if self._kind == "Deployment":
            owner = _owner("ReplicaSet", f"{self._name}-{pod.revision}")
        metadata = {"name": pod.name, "namespace": "shop", "uid": f"{pod.name}-{pod.created}"}
        metadata |= {"creationTimestamp": stamp(pod.created), "ownerReferences": [owner]}
        metadata |= {"labels": self._labels(pod.revision, pod.template)}
        metadata |= {"deletionTimestamp": stamp(pod.gone_at)} if pod.gone_at else {}
        spec = pod.template["spec"] | ({"nodeName": pod.node} if pod.node else {})
        body = {"metadata": pod.template["metadata"] | metadata, "spec": spec}
        self._cluster.put({"apiVersion": "v1", "kind": "Pod", **body, "status": status})
