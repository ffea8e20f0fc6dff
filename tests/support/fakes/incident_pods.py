"""A pod of an incident: how it behaves, where it can run, and what its kubelet does with it.

Times are whole seconds of the virtual clock.
"""

from collections.abc import Container as Seconds
from dataclasses import dataclass, field
from datetime import timedelta
from math import inf
from typing import Literal

from benchmarks.incidents.incident import CRASH_AFTER, FLAP_EVERY, PORT
from countersign.schema.models import format_seconds
from tests.support.virtual_time import START

_BACK_OFF_RESET = 600


def stamp(second):
    return format_seconds(START + timedelta(seconds=second))


@dataclass(frozen=True)
class Behavior:
    """What a pod does. Its main container gets a behavior at each start."""

    ready_after: float = 3
    """Seconds from a start until it answers, or until an init container completes."""
    crashes_after: float | tuple[float, ...] = ()
    """The length of every run, or the lengths of the first runs."""
    exit: tuple[int, str] = (1, "Error")
    pending: float = 1
    """Seconds from the creation of the pod to the first start."""
    waits_for: Literal["pull", "missing image", "node"] = "pull"
    flaps_every: int = 0
    unready: tuple[tuple[float, float], ...] = ()
    """From when until when it does not answer."""
    crashes_at: Seconds[int] = ()
    evicted_after: float = inf
    """Seconds from its first start until it exceeds its limit for local storage."""
    init: Behavior | None = None
    sidecar: Behavior | None = None
    """These two apply if the template has such containers."""


_HELPER = Behavior(ready_after=1)


def scripted(pod, settings):
    """Return what the script in `benchmarks/incidents/incident.py` does on real nodes."""
    variables = settings | {entry["name"]: entry.get("value") for entry in pod.container["env"]}

    def has(name):
        is_one_of_some = variables["SOME"] in (pod.node, pod.name)
        return variables[name] == "all" or (variables[name] == "some" and is_one_of_some)

    if "typo" in pod.container["image"]:
        return Behavior(pending=inf, waits_for="missing image")
    start = int(variables["START_AFTER"])
    if has("BAD_SETTING") or has("BAD_DISK"):
        return Behavior(start, 0, (2, "Error"))
    if has("NEEDS_MEMORY") and pod.container["resources"]["limits"]["memory"] == "24Mi":
        return Behavior(start, 0, (137, "OOMKilled"))
    if has("CRASHES"):
        return Behavior(start, start + int(variables.get("CRASH_AFTER", CRASH_AFTER)), (3, "Error"))
    return Behavior(start, flaps_every=FLAP_EVERY if has("FLAPS") else 0)


@dataclass
class Run:
    """One run of a container."""

    started: int
    listens: float
    ends: float = inf
    exit: tuple[int, str] = (0, "Completed")
    flaps_every: int = 0

    def serves(self, now):
        if not self.listens <= now < self.ends:
            return False
        return not self.flaps_every or (now - self.listens) // self.flaps_every % 2 == 0

    @property
    def terminated(self):
        times = {"startedAt": stamp(self.started), "finishedAt": stamp(self.ends)}
        return {"terminated": {"exitCode": self.exit[0], "reason": self.exit[1], **times}}


@dataclass(eq=False)
class Container:
    spec: dict
    role: Literal["init", "sidecar", "main"]
    runs: list[Run] = field(default_factory=list)
    next_start: float = -inf
    crashes: int = 0
    """Since its back-off was last reset."""
    answers: bool = False
    is_ready: bool = False

    def has_completed(self, now):
        if self.role != "init" or not self.runs:
            return False
        return self.runs[-1].ends <= now and self.runs[-1].exit[0] == 0

    def state(self, now):
        if not self.runs:
            return "new"
        ends = self.runs[-1].ends
        if now < ends:
            return "running"
        return "terminated" if now <= ends + 1 or self.has_completed(now) else "backing off"

    def start(self, now, behavior):
        lasts = behavior.crashes_after
        if isinstance(lasts, tuple):
            lasts = (*lasts[len(self.runs) :], inf)[0]
        run = Run(now, now + behavior.ready_after, flaps_every=behavior.flaps_every)
        self.runs.append(run)
        self.next_start = inf
        if lasts < inf:
            self.crash(now + lasts, behavior.exit)
        elif self.role == "init":
            run.ends = run.listens

    def crash(self, second, how):
        """The kubelet restarts a container immediately the first time, and then backs off."""
        run = self.runs[-1]
        run.ends, run.exit = second, how
        self.crashes = 1 if second - run.started > _BACK_OFF_RESET else self.crashes + 1
        delay = 1 if self.crashes == 1 else min(300, 10 * 2 ** (self.crashes - 2))
        self.next_start = second + delay

    def probe(self, now, behavior):
        run = self.runs[-1]
        if now in behavior.crashes_at and now < run.ends:
            self.crash(now, behavior.exit)
        self.answers = run.serves(now)
        if behavior.unready and any(start <= now < end for start, end in behavior.unready):
            self.answers = False
        if self.role == "init":
            self.is_ready = self.has_completed(now)
        elif probe := self.spec.get("readinessProbe"):
            self.is_ready = self.answers and probe["tcpSocket"]["port"] == PORT
        else:
            self.is_ready = now < run.ends


@dataclass(eq=False)
class Pod:
    name: str
    template: dict
    revision: str
    slot: int
    """Its ordinal, the index of its node, or the lowest number that is free in its ReplicaSet."""
    created: int
    behavior: Behavior = Behavior()
    node: str | None = None
    is_ready: bool = False
    is_mounted: bool = True
    is_pull_failing: bool = False
    deleted: tuple[int, int] | None = None
    """When it was deleted, and its grace period."""
    gone_at: float | None = None
    evicted_at: int | None = None
    """When its kubelet evicted it for its own limit."""
    lost_at: int | None = None
    """When its node stopped reporting."""
    disrupted_at: int | None = None

    def __post_init__(self):
        self.uid = f"{self.name}-{self.created}"
        self.scheduled = self.changed = self.created
        """`changed` is when `is_ready` last changed."""
        spec = self.template["spec"]
        self.main = Container(self.container, "main")
        self.init_containers = [
            Container(each, "sidecar" if each.get("restartPolicy") == "Always" else "init")
            for each in spec.get("initContainers", ())
        ]
        self.containers = [self.main, *(Container(c, "sidecar") for c in spec["containers"][1:])]
        self.all_containers = self.init_containers + self.containers

    @property
    def container(self):
        return self.template["spec"]["containers"][0]

    @property
    def runs(self):
        return self.main.runs

    @property
    def is_active(self):
        """Whether its controller counts it."""
        return self.gone_at is None and self.evicted_at is None

    @property
    def answers(self):
        """Whether it gets traffic, and answers it."""
        return self.is_ready and self.main.answers

    def advance(self, now, behave, *, can_pull):
        """Do what the kubelet does in one second. `behave` returns the pod's next behavior."""
        if self.node is None or self.lost_at is not None or self.evicted_at is not None:
            return
        if now <= self.scheduled or not self.is_mounted:
            return
        if self.runs and now - self.runs[0].started >= self.behavior.evicted_after:
            self._evict(now)
            return
        is_ready = True
        for each in self.all_containers:
            if now >= each.next_start and self.gone_at is None:
                self._start(each, now, behave, can_pull=can_pull)
            if each.runs:
                each.probe(now, self._behavior_of(each))
            is_ready = is_ready and each.is_ready
            if each.role == "init" and not each.is_ready:
                break
        self.set_ready(now, is_ready=is_ready)

    def set_ready(self, now, *, is_ready):
        if is_ready != self.is_ready:
            self.is_ready, self.changed = is_ready, now

    def backdate(self, seconds):
        """Let all that has happened to it have happened earlier."""
        self.created -= seconds
        self.scheduled -= seconds
        self.changed -= seconds
        for run in (*each.runs for each in self.all_containers):
            run.started -= seconds
            run.listens -= seconds
            run.ends -= seconds

    def add_restart(self, container, second, lasted):
        """Let a running container have crashed at an earlier second, after `lasted` seconds."""
        run, began = container.runs[-1], second - lasted
        startup = run.listens - run.started
        first = Run(run.started, run.listens, began - 1, (255, "Unknown"))
        container.runs[-1:-1] = [first, Run(began, began + startup, second, (1, "Error"))]
        run.started, run.listens = second + 1, second + 1 + startup
        if self.is_ready:
            self.changed = run.listens if "readinessProbe" in container.spec else run.started

    def _behavior_of(self, container):
        if container is self.main:
            return self.behavior
        return getattr(self.behavior, container.role) or _HELPER

    def _start(self, container, now, behave, *, can_pull):
        if container is self.main:
            if not self.runs:
                is_due = now >= self.created + self.behavior.pending
                is_missing = not is_due and self.behavior.waits_for == "missing image"
                self.is_pull_failing = is_missing or not can_pull
                if not is_due or not can_pull:
                    return
            self.behavior = behave(self)
        container.start(now, self._behavior_of(container))

    def _evict(self, now):
        self.evicted_at = now
        self.set_ready(now, is_ready=False)
        for each in self.all_containers:
            if each.state(now) == "running":
                each.crash(now, (137, "Error"))
                each.is_ready = False

    def fits(self, node, now, *, is_daemon=False):
        is_closed = node["spec"].get("unschedulable") or node["spec"].get("taints")
        is_early = now + 1 < self.created + self.behavior.pending
        return (
            self.container["resources"]["requests"]["cpu"] != "500"
            and not (is_early and self.behavior.waits_for == "node")
            and (is_daemon or not is_closed)
            and selects(self.template, node)
        )

    def is_behind(self, service):
        """Whether a Service sends traffic to the port that the container listens on."""
        selector, port = service["spec"].get("selector"), service["spec"]["ports"][0]
        target = port.get("targetPort", port["port"])
        named = {
            each.get("name"): each["containerPort"] for each in self.container.get("ports", ())
        }
        labels = self.template["metadata"]["labels"]
        return (
            bool(selector)
            and selector.items() <= labels.items()
            and named.get(target, target) == PORT
        )


def selects(template, node):
    return template["spec"].get("nodeSelector", {}).items() <= node["metadata"]["labels"].items()


def add_container(template, kind):
    """Add an `init` container, a `sidecar`, or a `native sidecar` to a pod template."""
    container = {"name": kind.replace(" ", "-"), "image": "localhost/helper:1"}
    if kind == "native sidecar":
        container["restartPolicy"] = "Always"
    key = "containers" if kind == "sidecar" else "initContainers"
    template["spec"].setdefault(key, []).append(container)
