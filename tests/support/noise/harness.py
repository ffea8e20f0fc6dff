"""Runs an incident with its noise, and keeps what really happened to the pods."""

from __future__ import annotations

import asyncio
import math
from dataclasses import replace

from benchmarks.incidents import rules
from benchmarks.incidents.incident import Incident
from benchmarks.incidents.indirect import Drain, Eviction, StuckStatefulSet
from tests.support.fakes.api_server.patches import copied
from tests.support.fakes.incident_cluster import NODES, IncidentCluster, as_daemon_set
from tests.support.fakes.incident_pods import Behavior, add_container, scripted
from tests.support.harnesses.incidents import IncidentHarness
from tests.support.noise.generator import DAY, OUTAGE
from tests.support.virtual_time import VirtualTimeLoop

_MOST_EVICTIONS = 8
"""A request has at most ten steps."""
_SECOND_RELEASES = {"harmless release": ("COLOR", "red"), "crashing release": ("BAD_DISK", "all")}


def run(incident, noise):
    """Return the harness after the verdict and the tasks that follow it."""

    async def to_the_end():
        harness = NoisyHarness(incident, noise)
        await harness.break_it(harness.lead)
        harness.add_noise()
        await harness.approve()
        await harness.execute(down=noise.operator_down)
        await harness.follow_up(rules.AFTER + 5 if type(incident) is Incident else 330)
        return harness

    with asyncio.Runner(loop_factory=VirtualTimeLoop) as runner:
        return runner.run(to_the_end())


def _resized(incident, noise):
    """Return the incident with the size and the kind of workload that the noise gives it."""
    replicas, kind = noise.replicas or incident.replicas, incident.kind
    if isinstance(incident, Eviction):  # Each of its steps names a pod.
        replicas = max(replicas, 2 if incident.later_step == "pod" else 1)
        is_each_pod = incident.repair == "right" and incident.fault
        replicas = min(replicas, _MOST_EVICTIONS) if is_each_pod else replicas
    unavailable = 0 if incident.workload == "recreate" else replicas // 4
    if noise.daemon_set and not isinstance(incident, Drain | StuckStatefulSet):
        kind, unavailable = "DaemonSet", math.ceil(replicas / 10)
        if incident.workload != "worker":
            incident = replace(incident, workload="rolling")
    unavailable = 1 if kind == "StatefulSet" else unavailable
    own = {"replicas": replicas, "kind": kind}
    own["may_be_unavailable"] = unavailable if incident.is_rollout else 0
    return type(type(incident).__name__, (type(incident),), own)(**vars(incident))


class NoisyHarness(IncidentHarness):
    """A second request is played by another client, because the harness has only one request."""

    def __init__(self, incident, noise):
        super().__init__(_resized(incident, noise))
        self.noise, self.lead = noise, rules.BEFORE + 15 + noise.phase
        self.approval = self.lead + (20 if self.incident.breaking_commands else 0)
        """The second of the virtual clock in which the request is approved."""
        self.happened = {}
        """When each kind of noise that can take pods away did happen, since the approval."""
        self._shape(self.objects[-1])

    @property
    def record(self):
        """The traffic shows nothing about the neighbor, so what is said about it is left out."""
        record = super().record
        progress = record.status.get("progress", {})
        progress["recovery"] = [
            entry for entry in progress.get("recovery", ()) if "mailer" not in entry["workload"]
        ]
        return record

    def _shape(self, live):
        if self.incident.kind == "DaemonSet":
            as_daemon_set(live, "10%")
        for kind in filter(None, (self.noise.init and "init", self.noise.sidecar)):
            add_container(live["spec"]["template"], kind)

    def _broken_objects(self):
        objects = super()._broken_objects()
        self._shape(objects[-1])
        return objects

    def _create_workload(self):
        incident, live, events = self.incident, self.objects[-1], []
        if self.noise.neighbor is not None:
            self._create_neighbor()
        if incident.starts_healthy and (policy := live["spec"].get("podManagementPolicy")):
            # Its pods were created long ago, so do not wait for them one by one.
            live["spec"]["podManagementPolicy"] = "Parallel"
            events = [(1, lambda cluster: cluster.live["spec"].update(podManagementPolicy=policy))]
        if isinstance(incident, Drain) and incident.replicas == 1:  # It has to be on that node.
            events.append((1, lambda cluster: setattr(cluster.pods[0], "node", NODES[-1])))
        return IncidentCluster(
            self,
            self.objects,
            self.service,
            behave=self._behave,
            nodes=incident.replicas if incident.kind == "DaemonSet" else 2,
            age=self.noise.init_seconds,
            events=events,
        )

    def _create_neighbor(self):
        labels = {"app": "mailer"}
        template = {
            "metadata": {"labels": labels},
            "spec": {"containers": [copied(self.container)]},
        }
        template["spec"]["containers"][0]["resources"]["requests"]["cpu"] = "1m"
        spec = {"replicas": 1, "selector": {"matchLabels": labels}, "template": template}
        live = {"kind": "Deployment", "metadata": {"name": "mailer"}, "spec": spec}
        crashing = Behavior(ready_after=math.inf, crashes_after=1)
        objects = [self.objects[0], live]
        IncidentCluster(self, objects, behave=lambda *_: crashing, age=self.noise.neighbor)

    def _behave(self, pod, settings):
        behavior, noise = scripted(pod, settings), self.noise
        if noise.init:
            attempts = (1,) * noise.init.retries
            behavior = replace(behavior, init=Behavior(noise.init.seconds, attempts))
        if noise.dependency:
            start = self.approval + noise.dependency.at
            if noise.dependency.pods == "crash":
                return replace(behavior, crashes_at=range(start, start + OUTAGE))
            return replace(behavior, unready=((start, start + OUTAGE),))
        return behavior

    def add_noise(self):
        """Just before the approval: give the pods their past, and schedule what will happen."""
        noise, workload = self.noise, self.workload
        if noise.past:
            self._add_past(noise.past)
        self.ready_before = [pod for pod in workload.active if pod.is_ready]
        if noise.quota is not None:
            workload.quota = self.incident.replicas + noise.quota
        if noise.dependency:
            self.happened["dependency"] = noise.dependency.at
        if noise.sidecar_crash:
            self._schedule("sidecar crash", noise.sidecar_crash, self._crash_sidecar)
        if noise.lost_pod:
            self._schedule("lost pod", noise.lost_pod.at, self._lose_pod)
        if noise.autoscaler and self.incident.kind != "DaemonSet":
            self._schedule("autoscaler", noise.autoscaler.at, self._autoscale)
        if noise.second_request:
            self._schedule("second request", noise.second_request.at, self._request_more)

    def _add_past(self, past):
        """Pods that crash or flap have a present instead."""
        pods = [
            pod
            for pod in self.workload.active
            if pod.runs and pod.runs[-1].ends == math.inf and not pod.runs[-1].flaps_every
        ]
        for pod in pods:
            pod.backdate(4 * DAY)
        then = self.approval - past.ago
        for pod in pods if past.of_all_pods else pods[:1]:
            if past.what == "unready" and pod.is_ready:
                pod.changed = then
            elif past.what in ("restart", "sidecar restart"):
                sidecars = _sidecars([pod]) if past.what == "sidecar restart" else []
                pod.add_restart([*sidecars, pod.main][0], then, past.lasted)
        self.workload.store_pods()

    def _schedule(self, name, at, event):
        def happen(workload):
            if event(workload):
                self.happened[name] = at

        self.workload.at(self.approval + at, happen)

    def _crash_sidecar(self, workload):
        sidecars = _sidecars(pod for pod in workload.active if pod.is_ready)
        for sidecar in sidecars[:1]:
            sidecar.crash(self.approval + self.noise.sidecar_crash, (1, "Error"))
        return bool(sidecars)

    def _lose_pod(self, workload):
        pods, after = [p for p in workload.active if p.node], self.noise.lost_pod.removed_after
        for pod in pods[-1:]:
            workload.lose(pod, deleted_after=min(300, after - 1), gone_after=after)
        return bool(pods)

    def _autoscale(self, workload):
        replicas = min(500, math.ceil(self.incident.replicas * self.noise.autoscaler.factor))
        workload.autoscale(replicas)
        return replicas != self.incident.replicas

    def _request_more(self, workload):
        if release := _SECOND_RELEASES.get(self.noise.second_request.does):
            workload.patch_container(env=[{"name": release[0], "value": release[1]}])
        else:
            workload.restart()
        return True


def _sidecars(pods):
    return [each for pod in pods for each in pod.all_containers if each.role == "sidecar"]
