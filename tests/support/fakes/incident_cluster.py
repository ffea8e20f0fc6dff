"""One workload of an incident with its controller and kubelets, for the fake API server.

It runs on virtual time. For several workloads, create several of these with the same harness.
"""

import asyncio
import itertools
import json
import zlib
from collections import Counter, defaultdict
from math import inf

from countersign.cluster.interface import ObjectPath, PatchType
from tests.support.fakes.api_server.patches import copied, patched
from tests.support.fakes.incident_controllers import CONTROLLERS
from tests.support.fakes.incident_pods import Pod, scripted, stamp
from tests.support.fakes.incident_statuses import status_of, summary_of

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


def as_daemon_set(live, max_unavailable=1):
    """Turn a workload into a DaemonSet. Its size is then the `nodes` of the `IncidentCluster`."""
    strategy = {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": max_unavailable}}
    kept = {key: live["spec"][key] for key in ("selector", "template")}
    live |= {"kind": "DaemonSet", "spec": kept | {"updateStrategy": strategy}}


class IncidentCluster:
    """Acts once a second. `objects` are a ConfigMap and the workload.

    - `behave(pod, settings)` returns the `Behavior` of a pod, given the data of the ConfigMap.
    - With an `age`, the workload was created that many seconds ago.
    - `events` are pairs of a second, which can be in that past, and a function of this object.

    For each second since this object was created, `answering` has the pods that answer, and
    `desired` the number that the workload wants. `serving` has the number of pods that answer, up
    to the desired one. With a `service`, `serving` counts only the pods that it reaches.
    """

    def __init__(
        self, harness, objects, service=None, *, behave=scripted, nodes=2, age=0, events=()
    ):
        self._cluster, self._numbers, self._behavior = harness.cluster, itertools.count(), behave
        self.pods, self.serving, self.answering, self.desired = [], [], [], []
        self.shutdown, self.pull_fails_until = 1, -inf
        self.mirror = ""
        """What admission puts before each image of a pod. Call `store_pods` after setting it."""
        self.quota, self.rejected = inf, []
        """How many pods the workload may have, and the seconds in which that was too few."""
        *settings, live = objects
        for body in objects:
            uid = f"uid-of-{body['metadata']['name']}"
            body["metadata"] |= {"namespace": "shop", "uid": uid, "generation": 1}
        self._settings = self._cluster.put(settings[0])
        self.path = self._cluster.put(live | {"status": {}})
        self._kind, self.name = live["kind"], live["metadata"]["name"]
        self._controller = CONTROLLERS[self._kind](self)
        self._service = service and self._cluster.put(service)
        self._nodes = [self._cluster.put(_node(f"node-{i + 1}")) for i in range(nodes)]
        self.reloader, self._loaded = None, dict(self.settings)
        self._revisions, self._templates, self._stored = [], {}, {}
        self._events = defaultdict(list)
        for second, event in events:
            self.at(second, event)
        started = round(asyncio.get_running_loop().time())
        for self._now in range(started - age, started):
            self._act()
        self._tick()

    @property
    def live(self):
        """The workload. Once it is deleted, it wants no pods, as if they were collected."""
        if self.path in self._cluster.objects:
            self._last_live = self._cluster.objects[self.path]
            return self._last_live
        return self._last_live | {"spec": self._last_live["spec"] | {"replicas": 0}}

    @property
    def settings(self):
        return self._cluster.objects[self._settings]["data"]

    @property
    def nodes(self):
        return list(filter(None, map(self._cluster.objects.get, self._nodes)))

    @property
    def active(self):
        return [pod for pod in self.pods if pod.is_active]

    # --- What others do to it ---------------------------------------------------------------------

    def at(self, second, event):
        """Call a function with this object, before the controller acts in that second."""
        self._events[second].append(event)

    def roll_out(self, template):
        """Replace the pod template as another client."""

        def edit(live):
            live["spec"]["template"] = template
            live["metadata"]["generation"] += 1

        self._cluster.change(self.path, edit)

    def patch_container(self, **fields):
        """Change the main container as another client, for example its `image` or `env`."""
        containers = [{"name": "main", **fields}]
        self._patch({"spec": {"template": {"spec": {"containers": containers}}}})

    def restart(self):
        """Run `kubectl rollout restart` as another client."""
        annotations = {"kubectl.kubernetes.io/restartedAt": stamp(self._now)}
        self._patch({"spec": {"template": {"metadata": {"annotations": annotations}}}})

    def autoscale(self, replicas):
        """Set the replicas as a HorizontalPodAutoscaler does."""
        entry = {"manager": "kube-controller-manager", "operation": "Update"}
        entry |= {"subresource": "scale", "time": stamp(self._now), "apiVersion": "apps/v1"}
        entry |= {"fieldsType": "FieldsV1", "fieldsV1": {"f:spec": {"f:replicas": {}}}}

        def edit(live):
            live["spec"]["replicas"], live["metadata"]["managedFields"] = replicas, [entry]
            live["metadata"]["generation"] += 1

        if replicas != self.live["spec"]["replicas"]:
            self._cluster.change(self.path, edit)

    def delete_pods(self):
        self.delete(self.active)

    def delete(self, pods, *, get_stuck=False):
        for pod in pods:
            period = pod.template["spec"].get("terminationGracePeriodSeconds", 30)
            pod.deleted = self._now, max(period, self.shutdown)
            pod.gone_at = inf if get_stuck else self._now + self.shutdown

    def lose(self, pod, deleted_after=300, gone_after=inf):
        """The pod's node stops reporting. The pod stays terminating until the node is removed."""

        def disrupt(_):
            self.delete([pod] if pod.is_active else [])
            pod.disrupted_at, pod.gone_at = self._now, pod.lost_at + gone_after

        pod.lost_at = self._now
        pod.set_ready(self._now, is_ready=False)
        self.at(self._now + deleted_after, disrupt)

    def store_pods(self):
        """Write the pods immediately, after a test has edited them."""
        self._stored.clear()
        for pod in self.pods:
            self._store(pod)

    def _patch(self, patch):
        self.roll_out(patched(self.live, patch, PatchType.STRATEGIC)["spec"]["template"])

    # --- Each second ------------------------------------------------------------------------------

    def _tick(self):
        self._now = round(asyncio.get_running_loop().time())
        for pod in self.pods:
            if pod in self._stored and self._stored[pod][0] not in self._cluster.objects:
                pod.gone_at = self._now  # A request has deleted it.
        self._act()
        for pod in self.pods:
            self._store(pod)
        status = {"observedGeneration": self.live["metadata"]["generation"]}
        status |= self._controller.status(self._revisions[-1])
        if status != self.live["status"] and self.path in self._cluster.objects:
            self._cluster.change(self.path, lambda stored: stored.update(status=status))
        self._measure()
        asyncio.get_running_loop().call_later(1, self._tick)

    def _act(self):
        for event in self._events.pop(self._now, ()):
            event(self)
        self._follow_settings()
        for pod in [p for p in self.pods if p.gone_at is not None and p.gone_at <= self._now]:
            self.pods.remove(pod)
            if self._stored.pop(pod, None) and self._path(pod) in self._cluster.objects:
                self._cluster.vanish(self._path(pod))
        self._controller.act(self._record(self.live["spec"]["template"]))
        self._schedule([pod for pod in self.pods if pod.node is None])
        can_pull = self._now >= self.pull_fails_until
        for pod in self.pods:
            pod.advance(self._now, self._behave, can_pull=can_pull)

    def _measure(self):
        pods = [pod for pod in self.pods if pod.gone_at is None and pod.answers]
        self.answering.append(pods)
        self.desired.append(self._controller.wanted)
        if self._service:
            service = self._cluster.objects.get(self._service)
            examples = {pod.revision: pod for pod in pods}
            reached = {r for r, pod in examples.items() if service and pod.is_behind(service)}
            pods = [pod for pod in pods if pod.revision in reached]
        self.serving.append(min(len(pods), self._controller.wanted))

    def _behave(self, pod):
        return self._behavior(pod, self._loaded)

    def _follow_settings(self):
        data = self._cluster.objects.get(self._settings, {}).get("data", {})
        if data == self._loaded:
            return
        self._loaded = dict(data)
        for pod in self.pods:
            if pod.template["spec"].get("volumes"):  # It reads the mounted file again.
                pod.behavior = self._behave(pod)
        if self.reloader:
            patch = self.reloader.patch(data)
            asyncio.get_running_loop().call_later(self.reloader.delay - 0.25, self._reload, patch)

    def _reload(self, patch):
        if patch is None:
            self.delete_pods()
        else:
            self._patch(patch)

    def create(self, revision, slot, name=None):
        """Create a pod for the controller. Return whether the quota admits it."""
        if self.quota < inf and sum(pod.evicted_at is None for pod in self.pods) >= self.quota:
            self.rejected.append(self._now)
            return False
        name = name or f"{self.name}-{revision}-{next(self._numbers)}"
        pod = Pod(name, self._templates[revision], revision, slot, self._now)
        pod.behavior = self._behave(pod)
        pod.is_mounted = all(  # Of the ConfigMaps, only the workload's own can be mounted.
            volume.get("configMap", {}).get("name") == self._settings.name
            for volume in pod.template["spec"].get("volumes") or ()
            if "persistentVolumeClaim" not in volume
        )
        self.pods.append(pod)
        return True

    def _schedule(self, pods):
        if not pods:
            return
        nodes, is_daemon = self.nodes, self._kind == "DaemonSet"
        placed = Counter((pod.revision, pod.node) for pod in self.active)
        for pod in pods:
            own = [nodes[pod.slot]] if is_daemon else nodes
            fitting = (node for node in own if pod.fits(node, self._now, is_daemon=is_daemon))
            places = [(pod.revision, node["metadata"]["name"]) for node in fitting]
            if place := min(places, key=placed.__getitem__, default=None):
                placed[place] += 1
                pod.node, pod.scheduled, pod.changed = place[1], self._now, self._now

    # --- Objects ----------------------------------------------------------------------------------

    def _labels(self, revision, template):
        own = {
            "Deployment": {"pod-template-hash": revision},
            "StatefulSet": {"controller-revision-hash": f"{self.name}-{revision}"},
            "DaemonSet": {"controller-revision-hash": revision},
        }
        return template["metadata"]["labels"] | own[self._kind]

    def _record(self, template):
        """Return its revision. Store a new one as a ControllerRevision or an empty ReplicaSet."""
        if self._revisions and self._templates[self._revisions[-1]] == template:
            return self._revisions[-1]
        revision = f"{zlib.crc32(json.dumps(template, sort_keys=True).encode()):x}"
        self._revisions.append(revision)
        self._templates[revision] = copied(template)
        name, number = f"{self.name}-{revision}", len(self._revisions)
        labels, owners = self._labels(revision, template), [_owner(self._kind, self.name)]
        metadata = {
            "name": name,
            "uid": f"uid-of-{name}",
            "labels": labels,
            "ownerReferences": owners,
        }
        if self._kind == "Deployment":
            metadata["annotations"] = {"deployment.kubernetes.io/revision": str(number)}
            spec = {"selector": {"matchLabels": labels}, "template": template}
            body = {"kind": "ReplicaSet", "spec": spec}
        else:
            data = {"spec": {"template": template | {"$patch": "replace"}}}
            body = {"kind": "ControllerRevision", "revision": number, "data": data}
        self._cluster.put({"apiVersion": "apps/v1", "metadata": metadata, **body})
        return revision

    def _path(self, pod):
        return ObjectPath("v1", "pods", "shop", pod.name)

    def _store(self, pod):
        summary = summary_of(pod, self._now)
        if pod in self._stored and self._stored[pod][1] == summary:
            return
        owner = _owner(self._kind, self.name)
        if self._kind == "Deployment":
            owner = _owner("ReplicaSet", f"{self.name}-{pod.revision}")
        metadata = {"name": pod.name, "namespace": "shop", "uid": pod.uid}
        metadata |= {"creationTimestamp": stamp(pod.created), "ownerReferences": [owner]}
        metadata |= {"labels": self._labels(pod.revision, pod.template)}
        if pod.deleted:
            since, period = pod.deleted
            metadata["deletionTimestamp"] = stamp(since + period)
            metadata["deletionGracePeriodSeconds"] = period
        spec = pod.template["spec"] | ({"nodeName": pod.node} if pod.node else {})
        if self.mirror:
            for kind in spec.keys() & {"containers", "initContainers"}:
                spec[kind] = [each | {"image": self.mirror + each["image"]} for each in spec[kind]]
        body = {
            "apiVersion": "v1",
            "kind": "Pod",
            "spec": spec,
            "status": status_of(pod, self._now),
        }
        path = self._cluster.put(body | {"metadata": pod.template["metadata"] | metadata})
        self._stored[pod] = path, summary
