"""Runs a timeline: workloads with given behaviors, and a request that changes them.

The request is approved at second 0. Earlier times are negative.
"""

import asyncio
import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import partial
from math import inf
from typing import Literal

from benchmarks.incidents.incident import GOOD_IMAGE, PORT, patch_settings
from tests.support.fakes.commands import play_commands
from tests.support.fakes.incident_cluster import NODES, IncidentCluster, as_daemon_set
from tests.support.fakes.incident_pods import Behavior, add_container
from tests.support.fakes.metrics import CHECK, StoredMetrics, since_the_change
from tests.support.fakes.pages import CART, pages
from tests.support.harnesses.incidents import IncidentHarness, incident
from tests.support.objects.builders import policy, under

OK = Behavior()
NEW_IMAGE = "localhost/web:2"
METRIC_CHECK = CHECK | {"query": 'e{app="web"}'}
_NAMES = ("web", "worker")
Behaviors = Behavior | list[Behavior]
"""A list has one behavior for each pod. Its last one also applies to all further pods."""
Change = Literal[
    "release",
    "ConfigMap and restart",
    "ConfigMap",
    "mounted file",
    "scale",
    "delete pods",
    "drain",
    "node selector",
    "Service selector",
    "Service port",
    "none",
]
_OF_CONFIG_MAP = ("ConfigMap and restart", "ConfigMap", "mounted file")
_WRITERS = {
    "image": lambda cluster: cluster.patch_container(image="localhost/web:3"),
    "env": lambda cluster: cluster.patch_container(env=[{"name": "MODE", "value": "other"}]),
    "reloader": lambda cluster: cluster.patch_container(
        env=[{"name": "STAKATER_SETTINGS_CONFIGMAP", "value": "2"}]
    ),
    "restart": IncidentCluster.restart,
}


@dataclass(frozen=True)
class Workload:
    """Its pods behave as `old` without the change, and as `new` with it."""

    replicas: int
    old: Behaviors = OK
    new: Behaviors = OK
    change: Change = "release"
    kind: Literal["Deployment", "Recreate", "StatefulSet", "DaemonSet"] = "Deployment"
    rolling: tuple[int, int] | None = None
    """`maxSurge` and `maxUnavailable`."""
    to: int | None = None
    """The replicas or nodes that the request sets."""
    removes: int = 0
    """How many pods the request deletes or drains."""
    age: int = 700
    probes: Mapping[str, dict | None] = field(default_factory=dict)
    new_probe: dict | None = field(default_factory=dict)
    """A patch of the readiness probe that is part of the release."""
    shutdown: int = 1
    quota: float = inf
    autoscaled: Mapping[int, int] = field(default_factory=dict)
    """When an autoscaler sets how many replicas."""
    pod_deleted_at: int | None = None
    pod_stuck_at: int | None = None
    """When a pod is deleted that never finishes terminating."""
    node_lost_at: int | None = None
    """When the node of one pod stops reporting."""
    writer: tuple[int, str, Behavior] | None = None
    """When another client changes the template, how, and what the pods do then."""


@dataclass(frozen=True, init=False)
class Timeline:
    name: str
    right: tuple[str, ...]
    """The acceptable verdicts."""
    workloads: tuple[Workload, ...]
    within: float = inf
    """The latest start of the rollback."""
    may_help: bool = True
    """Whether `helped: Yes` is acceptable."""
    rollback: Literal["requested", "required"] | None = "requested"
    timeout: int | None = None
    observe: int | None = None
    then: str | None = None
    """More commands, one per line. The Job `smoke` never ends, and a new Job fails at second 45.
    `fakes/commands.py` plays tests and commands in containers."""
    metric: list[float] | None = None
    """What Prometheus answers after the change for a policy's check. 0 passes, and 1 fails."""
    url: Callable[[IncidentHarness], object] | None = None
    """What each request gets for a URL that a policy names. See `fakes/pages.py`."""
    allowed_operations: tuple[str, ...] = ()
    canceled_at: int | None = None
    operator_down: tuple[int, int] | None = None

    def __init__(self, name, right, *workloads, **fields):
        assert fields.keys() <= self.__dataclass_fields__.keys()
        vars(self).update(fields, name=name, right=right, workloads=workloads)

    def having(self, **fields):
        changed = vars(self) | fields
        return Timeline(
            changed.pop("name"), changed.pop("right"), *changed.pop("workloads"), **changed
        )


async def result_of(timeline):
    """Return the verdict, followed by `late` or `helped` if that is wrong, and the harness."""
    harness = await proposed(timeline)
    await harness.approve()
    await harness.execute(down=timeline.operator_down, canceled_at=timeline.canceled_at)
    result = timed_verdict(timeline, harness)
    if not timeline.may_help:
        await harness.follow_up()
        helped = harness.request.status.helped
        result += ", helped" if helped and helped.answer == "Yes" else ""
    return result, harness


def timed_verdict(timeline, harness):
    """Return the verdict right after the execution, followed by `late` if the rollback was."""
    is_late = (harness.record.rolled_back or 0) > timeline.within
    return f"{harness.verdict}, late" if is_late else harness.verdict


async def proposed(timeline):
    """Return the harness of a timeline, before its request is planned."""
    harness = _harness(timeline)
    await asyncio.sleep(0.5)  # Never at the same instant as the controllers.
    return harness


def _harness(timeline):
    harness = IncidentHarness(incident())
    named = list(zip(_NAMES, timeline.workloads, strict=False))
    clusters = [_create(harness, name, workload) for name, workload in named]
    harness.workload, harness.workloads = clusters[0], clusters
    commands = []
    if any(workload.change in _OF_CONFIG_MAP for workload in timeline.workloads):
        commands.append(patch_settings(VERSION="2"))
    commands += filter(None, map(_command, timeline.workloads, clusters, strict=False))
    if timeline.then:
        commands += timeline.then.splitlines()
        _add_jobs(harness.cluster)
        play_commands(harness.cluster)
    harness.propose(
        commands,
        rollbackOnFailure=bool(timeline.rollback),
        observeFor=f"{timeline.observe}s"
        if timeline.observe
        else None
        if timeline.rollback
        else "0s",
        verify={"timeout": f"{timeline.timeout}s"} if timeline.timeout else {},
    )
    require = {"rollbackOnFailure": True} if timeline.rollback == "required" else {}
    require |= {} if timeline.metric is None else {"checks": [METRIC_CHECK]}
    require |= {} if timeline.url is None else {"urlChecks": [CART]}
    if require:
        harness.url_rounds = pages(lambda _: timeline.url(harness))
        harness.policies.circumstances = under(policy(**require))
        harness.prometheus = StoredMetrics(since_the_change(harness, timeline.metric))
        harness.reconciler = harness.started()
    harness.cluster.allowed_operations = timeline.allowed_operations
    return harness


def _create(harness, name, of):
    settings = {"kind": "ConfigMap", "metadata": {"name": "settings"}, "data": {"VERSION": "1"}}
    cluster = IncidentCluster(
        harness,
        [settings, manifest_of(name, of)],
        incident().service if name == "web" else None,
        behave=partial(_behavior, of),
        nodes=max(2, of.replicas) if of.kind == "DaemonSet" else 2,
        age=of.age,
        events=_events(of),
    )
    cluster.shutdown, cluster.quota = of.shutdown, of.quota
    if of.change == "drain":
        for pod in cluster.pods:
            pod.node = NODES[pod.slot < of.removes]
        cluster.store_pods()
    if of.change == "node selector":
        for node in cluster.nodes[: of.to]:
            node["metadata"]["labels"]["pool"] = "small"
    return cluster


def _events(of):
    for second, replicas in of.autoscaled.items():
        yield second, partial(IncidentCluster.autoscale, replicas=replicas)
    if of.pod_deleted_at is not None:
        yield of.pod_deleted_at, lambda cluster: cluster.delete(cluster.active[:1])
    if of.pod_stuck_at is not None:
        yield of.pod_stuck_at, lambda cluster: cluster.delete(cluster.active[:1], get_stuck=True)
    if of.node_lost_at is not None:
        yield of.node_lost_at, lambda cluster: cluster.lose(cluster.active[0])
    if of.writer:
        yield of.writer[0], _WRITERS[of.writer[1]]


def _listed(behaviors):
    return behaviors if isinstance(behaviors, list) else [behaviors]


def _template(name, of):
    container = {"name": "main", "image": GOOD_IMAGE, "resources": {"requests": {"cpu": "1m"}}}
    container["ports"] = [{"containerPort": PORT, "protocol": "TCP"}]
    for key, probe in {"readinessProbe": {}, **of.probes}.items():
        if probe is not None:
            container[key] = {"tcpSocket": {"port": PORT}, "periodSeconds": 10, **probe}
            container[key].setdefault("failureThreshold", 3)
    pod = {"containers": [container], "terminationGracePeriodSeconds": max(30, of.shutdown)}
    if of.change == "mounted file":
        pod["volumes"] = [{"name": "settings", "configMap": {"name": "settings"}}]
        container["volumeMounts"] = [{"name": "settings", "mountPath": "/etc/settings"}]
    elif of.change in _OF_CONFIG_MAP:
        container["envFrom"] = [{"configMapRef": {"name": "settings"}}]
    template = {"metadata": {"labels": {"app": name}}, "spec": pod}
    for kind in ("init", "sidecar"):
        if any(getattr(each, kind) for each in _listed(of.old) + _listed(of.new)):
            add_container(template, kind)
    return template


def manifest_of(name, of):
    spec = {"replicas": of.replicas, "selector": {"matchLabels": {"app": name}}}
    live = {"kind": "Deployment", "metadata": {"name": name}, "spec": spec}
    spec["template"] = _template(name, of)
    if of.rolling:
        limits = dict(zip(("maxSurge", "maxUnavailable"), of.rolling, strict=True))
        spec["strategy"] = {"type": "RollingUpdate", "rollingUpdate": limits}
    elif of.kind == "Recreate":
        spec["strategy"] = {"type": "Recreate"}
    elif of.kind == "StatefulSet":
        live["kind"], spec["podManagementPolicy"] = "StatefulSet", "OrderedReady"
    elif of.kind == "DaemonSet":
        as_daemon_set(live)
    return live


def _behavior(of, pod, settings):
    if of.change in _OF_CONFIG_MAP:
        has_change = settings["VERSION"] == "2"
    elif of.change == "release":
        has_change = pod.container["image"] != GOOD_IMAGE
    else:
        has_change = pod.created > 0
    behaviors = _listed(of.new if has_change else of.old)
    if of.writer and pod.created >= of.writer[0]:
        marks = {
            "image": pod.container["image"] == "localhost/web:3",
            "restart": has_change and "annotations" in pod.template["metadata"],
            "reloader": has_change and "env" in pod.container,
            "env": "env" in pod.container,
        }
        behaviors = [of.writer[2]] if marks[of.writer[1]] else behaviors
    return behaviors[min(pod.slot, len(behaviors) - 1)]


def _command(of, cluster):
    target = f"{cluster.live['kind'].lower()}/{cluster.name}"

    def patch(what, **spec):
        return f"kubectl patch {what} -p '{json.dumps({'spec': spec})}'"

    if of.change == "release" and (of.to or of.new_probe != {}):
        container = {"name": "main", "image": NEW_IMAGE, "readinessProbe": of.new_probe}
        replicas = {"replicas": of.to} if of.to else {}
        return patch(target, template={"spec": {"containers": [container]}}, **replicas)
    removed = " ".join(pod.name for pod in cluster.active[: of.removes])
    return {
        "release": f"kubectl set image {target} main={NEW_IMAGE}",
        "ConfigMap and restart": f"kubectl rollout restart {target}",
        "scale": f"kubectl scale {target} --replicas={of.to}",
        "delete pods": f"kubectl delete pod {removed}",
        "drain": f"kubectl drain {NODES[1]}",
        "node selector": patch(target, template={"spec": {"nodeSelector": {"pool": "small"}}}),
        "Service selector": patch("service/web", selector={"app": "wbe"}),
        "Service port": patch("service/web --type=merge", ports=[{"port": 80, "targetPort": PORT}]),
    }.get(of.change)


def _add_jobs(cluster):
    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": GOOD_IMAGE}]}
    job, metadata = {"spec": {"template": {"spec": pod}}}, {"name": "smoke"}
    schedule = {"schedule": "0 0 * * *", "jobTemplate": job}
    cluster.put({"kind": "CronJob", "metadata": metadata, "spec": schedule})
    cluster.put({"kind": "Job", "metadata": metadata, **job, "status": {"active": 1}})

    def fail():
        failed = {"type": "Failed", "status": "True", "reason": "BackoffLimitExceeded"}
        for path in [p for p in cluster.objects if p.plural == "jobs" and p.name != "smoke"]:
            cluster.change(path, lambda live: live.update(status={"conditions": [failed]}))

    asyncio.get_running_loop().call_later(45, fail)


async def executed(timeline):
    harness = await proposed(timeline)
    await harness.approve()
    await harness.execute(down=timeline.operator_down, canceled_at=timeline.canceled_at)
    return harness
