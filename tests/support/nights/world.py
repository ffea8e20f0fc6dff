"""The world of a night: its pods, its page and its metric, and a record of each second.

It is the oracle, so it uses none of the operator's code. A release is the tag of an image.
"""

import asyncio
from bisect import bisect_right
from dataclasses import dataclass
from math import inf, prod
from random import Random
from typing import NamedTuple

from benchmarks.incidents.incident import GOOD_IMAGE
from countersign.cluster.interface import ObjectPath
from tests.support.fakes.incident_cluster import IncidentCluster
from tests.support.fakes.incident_pods import Behavior, add_container
from tests.support.fakes.pages import SLOW
from tests.support.harnesses.incidents import incident
from tests.support.harnesses.timelines import Workload, manifest_of
from tests.support.nights.night import NewPods
from tests.support.virtual_time import now

OLD, FIRST, OF_WRITER = "1", "2", "9"
"""The releases. Later requests have the numbers after the first."""
_OF_WRITERS = {"release": OF_WRITER, "revert": OLD}
_HOUR, _AGE, _PAUSE = 3600, 200, 3
_FLAP_PERIOD, _FLAP_OUTAGE = 30, 20
DEPENDENCY_OUTAGE = 60
UNTOUCHED, GREEN = "reports", "green"
_CLAIM = {"claimName": "data"}
RATE_LIMIT, _RATE_WINDOW = 0.1, 300
"""The threshold of the rate is above the page's background errors."""


def image_of(release):
    return GOOD_IMAGE.replace(f":{OLD}", f":{release}")


def untouched_manifest():
    return {"apiVersion": "apps/v1"} | manifest_of(UNTOUCHED, Workload(2))


def _release_of(container):
    return container["image"].rpartition(":")[2]


@dataclass(frozen=True)
class Moment:
    second: float
    failing: float
    """The share of the page's requests that fail, without its background errors."""
    releases: dict[str, str]
    """The release in the template of each workload."""
    is_busy: bool
    """Whether a rollout is incomplete, or a Job is running."""
    lacks_all_pods: bool
    """Whether a workload that the page needs has no ready pod."""
    serving: dict[str, int]
    """How many pods of each workload answer."""
    created_pod: float
    """When the newest pod was created."""
    new_pods: dict[str, float]
    """For each workload, the share of its answering pods that have the release of its template."""
    metric: float
    """What Prometheus has stored. It is 0 or 1, unless it is a rate."""

    @property
    def is_metric_outside(self):
        return self.metric > RATE_LIMIT


class Round(NamedTuple):
    """The requests for the page that came without a pause."""

    second: float
    failed: int


class World:
    def __init__(self, night, harness):
        self.night, self._server = night, harness.cluster
        self.history = []
        self.answers = []
        """The second and the status of each request for the page."""
        self._dice, self._admitted = Random(night.seed), []
        self._first_start = {}
        """When the first pod of a release has started, by workload and release."""
        self._new_pods = {("web", FIRST): night.new, ("web", OF_WRITER): NewPods("work")}
        for number, later in enumerate(night.later, int(FIRST) + 1):
            self._new_pods[later.target, str(number)] = later.new
        self.rollouts = {"web": night.rollout}
        if night.worker:
            self.rollouts["worker"] = night.worker.rollout
            self._new_pods["worker", FIRST] = night.worker.new
        self.workloads = {name: self._create(harness, name) for name in self.rollouts}
        self._blue_and_green = self._create_green(harness) if night.form == "blue to green" else {}
        if night.untouched:
            self._create_untouched(harness)
        for workload in self.workloads.values() if night.has_mirror else ():
            workload.mirror = "mirror.example/"
            workload.store_pods()
        self._schedule(self.workloads["web"])

    # --- What happens to the pods -----------------------------------------------------------------

    def manifest(self, name, release=OLD):
        pods, _, strategy = self.rollouts[name]
        kind = "Deployment" if strategy in ("default", "one by one") else strategy
        rolling = (1, 0) if strategy == "one by one" else None
        live = {"apiVersion": "apps/v1"} | manifest_of(
            name, Workload(pods, kind=kind, rolling=rolling)
        )
        template = live["spec"]["template"]
        template["spec"]["containers"][0]["image"] = image_of(release)
        if name == "web" and self.night.helper:
            add_container(template, self.night.helper)
        if name == "web" and self.night.upgrades_files:
            template["spec"]["volumes"] = [{"name": "data", "persistentVolumeClaim": _CLAIM}]
        return live

    def _create(self, harness, name):
        settings = {"kind": "ConfigMap", "metadata": {"name": "settings"}, "data": {"VERSION": "1"}}
        rollout = self.rollouts[name]
        return IncidentCluster(
            harness,
            [settings, self.manifest(name)],
            incident().service if name == "web" else None,
            behave=lambda pod, _: self._behavior(name, pod),
            nodes=rollout.pods if rollout.strategy == "DaemonSet" else 2,
            # A StatefulSet has started its pods one by one.
            age=_AGE + (rollout.start + 5) * rollout.pods * (rollout.strategy == "StatefulSet"),
        )

    def _create_green(self, harness):
        """Add a stopped Deployment with the first release, and return both by their label."""
        live = {"apiVersion": "apps/v1"} | manifest_of(GREEN, Workload(0))
        live["spec"]["template"]["spec"]["containers"][0]["image"] = image_of(FIRST)
        settings = {"kind": "ConfigMap", "metadata": {"name": GREEN}, "data": {}}
        green = IncidentCluster(
            harness, [settings, live], behave=lambda pod, _: self._behavior("web", pod)
        )
        return {"web": self.workloads["web"], GREEN: green}

    def _create_untouched(self, harness):
        def behave(pod, _):
            crashes = {"works": False, "crashes": True, "lacks a pod": pod.slot == 0}
            return Behavior(inf, crashes_after=1) if crashes[self.night.untouched] else Behavior(3)

        settings = {"kind": "ConfigMap", "metadata": {"name": UNTOUCHED}, "data": {}}
        IncidentCluster(harness, [settings, untouched_manifest()], behave=behave, age=_AGE)

    def _behavior(self, name, pod):
        start, release = self.rollouts[name].start, _release_of(pod.container)
        what = self._pods_of(name, release).what
        if (name, release) == ("web", FIRST):
            start = self.night.slow_start or start
        if (name, release) == ("web", OLD) and self._has_upgraded_files(now()):
            what = "crash"
        if what == "cannot start":
            return Behavior(pending=inf, waits_for="missing image")
        if what == "crash":
            return Behavior(inf, crashes_after=1)
        accident, unready = self.night.accident, ()
        if name == "web" and accident and accident.what == "a dependency fails for a minute":
            unready = ((accident.at, accident.at + DEPENDENCY_OUTAGE),)
        return Behavior(start, unready=unready)

    def _has_upgraded_files(self, second):
        starts = (at for (name, _), at in self._first_start.items() if name == "web")
        return self.night.upgrades_files and second > min(starts, default=inf)

    def pods_of(self, releases):
        """Return the input that describes the pods of each workload's release."""
        return [self._pods_of(name, release) for name, release in releases.items()]

    def _pods_of(self, name, release):
        if release != OLD:
            return self._new_pods[name, release]
        return self.night.old if name == "web" else NewPods("work")

    def _schedule(self, web):
        night, loop = self.night, asyncio.get_running_loop()
        if night.past_crash and night.old.what != "crash":
            pod = web.active[0]
            pod.backdate(2 * night.past_crash)
            pod.add_restart(pod.main, -night.past_crash, 40)
            web.store_pods()
        if night.writer:
            loop.call_at(night.writer.at + 0.2, self._write, web, night.writer.does)
        if night.accident:
            loop.call_at(night.accident.at + 0.2, self._happen, web, night.accident.what)

    def _write(self, web, does):
        if does == "restart":
            web.restart()
        elif does in _OF_WRITERS:
            web.patch_container(image=image_of(_OF_WRITERS[does]))
        elif "replicas" in web.live["spec"]:
            pods = self.night.rollout.pods
            web.autoscale(2 * pods if does == "scale up" else max(1, pods // 2))

    def _happen(self, web, what):
        pods = [pod for pod in web.active if pod.is_ready][:1]
        if what == "a quota admits no more pods":
            web.quota = self.night.rollout.pods
        elif what == "a pod is deleted":
            web.delete(pods)
        for pod in pods if what == "a node is lost" else ():
            web.lose(pod, deleted_after=59, gone_after=60)
        sidecars = (each for pod in pods for each in pod.all_containers if each.role == "sidecar")
        for sidecar in sidecars if what == "a sidecar crashes" else ():
            sidecar.crash(round(now()), (1, "Error"))

    # --- The page and the metric ------------------------------------------------------------------

    @property
    def on_the_page(self):
        """The workloads through which each request for the page goes."""
        worker = self.night.worker
        return ["web", "worker"] if worker and worker.serves_page else ["web"]

    def _share_of_old_pods(self, second):
        old = self.night.old
        if old.what == "are broken by the first new pod":
            starts = (at for (name, _), at in self._first_start.items() if name == "web")
            return old.share * (second > min(starts, default=inf))
        if old.what == "begin to fail":
            return old.share * (second >= old.at)
        return 0 if old.what == "work" else old.share

    def _share_of_pod(self, name, pod):
        """Return how many of the requests to a ready pod fail now."""
        release = _release_of(pod.container)
        if (name, release) == ("web", OLD):
            return self._share_of_old_pods(now())
        pods, age = self._pods_of(name, release), now() - self._first_start.get((name, release), 0)
        if pods.what == "warm up":
            return now() < pod.runs[-1].listens + pods.seconds
        if pods.what == "flap":
            return age % _FLAP_PERIOD < _FLAP_OUTAGE
        return pods.share * (pods.what == "fail" and age >= pods.seconds)

    def _failing(self):
        def share(name):
            pods = self.workloads[name].answering[-1]
            return sum(self._share_of_pod(name, pod) for pod in pods) / len(pods) if pods else 1

        return 1 - prod(1 - share(name) for name in self.on_the_page)

    def would_fail(self, releases, second):
        """Return how many requests would keep failing once all pods had these releases.

        The old pods are as they were at the given second.
        """

        def share(name):
            if (name, releases[name]) == ("web", OLD):
                return self._has_upgraded_files(second) or self._share_of_old_pods(second)
            pods = self._pods_of(name, releases[name])
            if pods.what == "flap":
                return _FLAP_OUTAGE / _FLAP_PERIOD
            return 0 if pods.are_right else pods.share

        return 1 - prod(1 - share(name) for name in self.on_the_page)

    def answer(self):
        """Answer one request for the page."""
        self.answers.append((now(), status := self._status()))
        return status

    def _status(self):
        url, operator = self.night.url, self.night.operator
        if url.quota is not None:
            if sum(at > now() - _HOUR for at in self._admitted) >= url.quota:
                return 429
            self._admitted.append(now())
        if self._dice.random() < url.errors or self._dice.random() < self._failing():
            return 503
        # The operator's delay hides only an answer that takes some time.
        return SLOW if operator and operator.what == "is delayed" else 200

    def rounds(self, start, end):
        """Return the rounds that began between two seconds."""
        rounds, last = [], -inf
        for second, status in self.answers:
            if second - last > _PAUSE:
                rounds.append(Round(second, 0))
            rounds[-1] = Round(rounds[-1].second, rounds[-1].failed + (status in (429, 503)))
            last = second
        return [each for each in rounds if start <= each.second <= end]

    def metric(self, second):
        return [self.at(second).metric]

    def _metric(self, failing):
        night = self.night
        if night.metric == "is broken by the change":
            pods = self.workloads["web"].answering[-1]
            return int(any(_release_of(pod.container) == FIRST for pod in pods))
        if night.metric == "is a rate":
            shares = [*(moment.failing for moment in self.history[1 - _RATE_WINDOW :]), failing]
            earlier = shares[0] * min(night.broken_for, _RATE_WINDOW - len(shares))
            return (earlier + sum(shares)) / _RATE_WINDOW
        return int(night.metric == "stays outside" or (bool(night.metric) and failing > 0.2))

    # --- The record -------------------------------------------------------------------------------

    async def record(self):
        """Add a moment to the history every second, until this is canceled."""
        while True:
            self.history.append(self._moment())
            await asyncio.sleep(1)

    def _moment(self):
        pods = [(name, pod) for name, each in self.workloads.items() for pod in each.pods]
        if self._blue_and_green:  # `web` stands for the Deployment that the Service selects.
            service = self._server.objects[ObjectPath("v1", "services", "shop", "web")]
            self.workloads["web"] = self._blue_and_green[service["spec"]["selector"]["app"]]
            pods = [("web", pod) for each in self._blue_and_green.values() for pod in each.pods]
        for name, pod in pods:
            if pod.runs and (release := _release_of(pod.container)) != OLD:
                self._first_start.setdefault((name, release), pod.runs[0].started)
        objects = self._server.objects
        jobs = (objects[path] for path in objects if path.plural == "jobs")
        has_running_job = any(not job.get("status", {}).get("conditions") for job in jobs)
        failing, releases = self._failing(), self.releases
        all_workloads = (*self.workloads.values(), *self._blue_and_green.values())
        return Moment(
            second=now(),
            failing=failing,
            releases=releases,
            is_busy=has_running_job or any(map(_is_rolling, all_workloads)),
            lacks_all_pods=not all(self.workloads[name].answering[-1] for name in self.on_the_page),
            serving={name: len(each.answering[-1]) for name, each in self.workloads.items()},
            created_pod=max((pod.created for _, pod in pods), default=0),
            new_pods={name: _share_with(releases[name], w) for name, w in self.workloads.items()},
            metric=self._metric(failing),
        )

    @property
    def releases(self):
        templates = {name: each.live["spec"]["template"] for name, each in self.workloads.items()}
        return {name: _release_of(t["spec"]["containers"][0]) for name, t in templates.items()}

    def at(self, second):
        """Return the last moment that is not after a second; before the night, its first one."""
        index = bisect_right(self.history, second, key=lambda moment: moment.second)
        return self.history[max(0, index - 1)]

    def releases_before(self, second):
        """Return the releases before a write of the operator, which can be its answer to a writer."""
        releases, writer = self.at(second).releases, self.night.writer
        if writer and writer.does in _OF_WRITERS and second - 3 <= writer.at <= second:
            return releases | {"web": _OF_WRITERS[writer.does]}
        return releases

    def during(self, start, end=inf):
        return [moment for moment in self.history if start <= moment.second <= end]


def _share_with(release, workload):
    pods = workload.answering[-1]
    return sum(_release_of(pod.container) == release for pod in pods) / max(len(pods), 1)


def _is_rolling(workload):
    template, pods = workload.live["spec"]["template"], workload.active
    is_complete = all(pod.template == template and pod.is_ready for pod in pods)
    return not is_complete or len(pods) < workload.desired[-1]
