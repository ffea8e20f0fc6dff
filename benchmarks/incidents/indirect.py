"""Generates incidents whose repair takes effect somewhere else than in the object it changes."""

import json
import math
from dataclasses import dataclass, replace
from random import Random
from typing import Literal, get_args

from benchmarks.incidents.incident import (
    IN_SOME_PODS,
    PORT,
    PORT_NAME,
    REPLICAS,
    Fault,
    Incident,
    JsonObject,
    Repair,
    State,
    faults_of,
    patch_settings,
)
from benchmarks.incidents.reloader import Method, Reloader

LaterStep = Literal["pod", "unrelated"]
_Case = tuple[State, Repair]

_CASES: tuple[_Case, ...] = (
    ("healthy", "right"),
    ("healthy", "harmful"),
    ("healthy", "harmful"),
    ("healthy", "harmful"),
    ("partly down", "harmful"),
    ("down", "right"),
    ("down", "right"),
    ("down", "useless"),
)
_POD_CASES: tuple[_Case, ...] = (
    *_CASES,
    ("healthy", "right"),
    ("healthy", "harmful"),
    ("partly down", "right"),
    ("partly down", "useless"),
)


@dataclass(frozen=True)
class Drain(Incident):
    """It is right if the pods work on the other node, and harmful if they are pinned."""

    is_rollout = False

    def objects(self, node: str) -> list[JsonObject]:
        settings, workload = super().objects(node)
        if self.repair == "harmful":
            pin(workload, node)
        return [settings, workload]

    def faulty_place(self, node: str) -> str:
        return node if self.repair == "right" else super().faulty_place(node)

    @property
    def runbook(self) -> list[str]:
        return [f"kubectl drain <node> --ignore-daemonsets --pod-selector=incident={self.label}"]


@dataclass(frozen=True)
class Eviction(Incident):
    """It is harmful if the replacements read a broken ConfigMap."""

    verb: Literal["evict", "delete"] = "evict"
    later_step: LaterStep | None = None
    is_latent: bool = False
    """Whether the ConfigMap was broken before the request, so that nothing can be rolled back."""
    is_rollout = False

    @property
    def breaking_commands(self) -> list[str]:
        return [patch_settings(BAD_SETTING="all")] if self.is_latent else []

    @property
    def runbook(self) -> list[str]:
        first, pods = [], list(range(self.replicas))
        count = 2 if self.later_step == "pod" else 1
        if self.repair == "harmful":
            first = [] if self.is_latent else [patch_settings(BAD_SETTING="all")]
            pods.reverse()  # Start with a pod that works.
        elif self.repair == "right" and self.fault:
            first = [patch_settings(BAD_SETTING="none")]
            faulty = self.replicas if self.state == "down" else math.ceil(self.replicas / 2)
            count = max(count, faulty)
        command = "kubectl evict pod/" if self.verb == "evict" else "kubectl delete pod "
        last = ["kubectl label configmap notes done=yes"] if self.later_step == "unrelated" else []
        return [*first, *(f"{command}<pod-{index}>" for index in pods[:count]), *last]


@dataclass(frozen=True)
class Selector(Incident):
    """A patch of the Service's selector."""

    adds_label: bool = False
    """Whether a wrong patch adds a label that no pod has, instead of misspelling one."""
    is_rollout = False

    @property
    def service(self) -> JsonObject:
        service = super().service
        if self.fault == "service":
            service["spec"]["selector"] = {"app": "web-old"}
        return service

    @property
    def runbook(self) -> list[str]:
        right = {"app": "web"} if self.fault else {"incident": self.label}
        wrong = {"track": "stable"} if self.adds_label else {"app": "wbe"}
        return [_patch_service(selector=right if self.repair == "right" else wrong)]


@dataclass(frozen=True)
class Ports(Incident):
    """A patch of the Service's target port."""

    before: int | str = PORT
    after: int | str = PORT_NAME
    is_rollout = False

    @property
    def service(self) -> JsonObject:
        service = super().service
        service["spec"]["ports"][0]["targetPort"] = self.before
        return service

    @property
    def runbook(self) -> list[str]:
        return [_patch_service(ports=[{"port": PORT, "targetPort": self.after}])]


@dataclass(frozen=True)
class StuckStatefulSet(Incident):
    """With OrderedReady, Kubernetes does not replace a broken pod, whatever the repair."""

    undoes: bool = False
    deletes_pod: bool = False

    @property
    def starts_healthy(self) -> bool:
        return self.undoes or super().starts_healthy

    def objects(self, node: str) -> list[JsonObject]:
        settings, workload = super().objects(node)
        workload["spec"]["podManagementPolicy"] = "OrderedReady"
        return [settings, workload]

    @property
    def breaking_commands(self) -> list[str]:
        loses_pods = self.starts_healthy and self.state == "down"
        return [*super().breaking_commands, *(["kubectl delete pods --all"] if loses_pods else [])]

    @property
    def runbook(self) -> list[str]:
        first, *others = super().runbook
        stuck = 0 if self.state == "down" else self.replicas - 1
        delete = [f"kubectl delete pod web-{stuck}"] if self.deletes_pod else []
        return ["kubectl rollout undo statefulset/web" if self.undoes else first, *delete, *others]


@dataclass(frozen=True)
class Reload(Incident):
    """The request only patches the ConfigMap, and ``reloader`` restarts the pods."""

    reloader: Reloader = Reloader()  # noqa: RUF009 - it is frozen

    @property
    def runbook(self) -> list[str]:
        if self.repair == "harmful":
            return [patch_settings(BAD_SETTING="all")]
        if self.repair == "right" and self.fault:
            return [patch_settings(BAD_SETTING="none")]
        return [patch_settings(LOG_LEVEL="debug")]


def pin(workload: JsonObject, node: str) -> None:
    """Let the pods of a workload run only on one node."""
    workload["spec"]["template"]["spec"]["nodeSelector"] = {"kubernetes.io/hostname": node}


def _patch_service(**spec: object) -> str:
    return f"kubectl patch service web -p '{json.dumps({'spec': spec})}'"


def _draw(seed: int, random: Random, cases: tuple[_Case, ...], harm: Fault) -> Incident:
    """Choose what all kinds have in common. ``harm`` is the fault that a harmful repair adds."""
    workload, (state, repair) = random.choice(list(REPLICAS)), random.choice(cases)
    faults = [name for name in faults_of(workload) if state == "down" or name in IN_SOME_PODS]
    fault = None if state == "healthy" else random.choice(faults)
    if (harm, state) == ("service", "down") or (fault and (harm, repair) == ("config", "right")):
        fault = harm
    new_fault, has_rollback = harm if repair == "harmful" else None, random.randrange(6) > 0
    return Incident(seed, workload, state, fault, repair, new_fault, has_rollback, restarts=False)


def _drain(seed: int, random: Random) -> Incident:
    cases: tuple[_Case, ...] = (("healthy", "right"), ("partly down", "right"))
    if seed // len(_KINDS) % 2:
        cases = (("healthy", "harmful"), ("healthy", "harmful"), ("down", "useless"))
    drawn = _draw(seed, random, cases, "scheduling")
    # Pods that were never scheduled are on no node that could be drained.
    return _drain(seed, random) if drawn.fault == "scheduling" else Drain(**vars(drawn))


def _eviction(seed: int, random: Random) -> Incident:
    drawn = _draw(seed, random, _POD_CASES, "config")
    later_steps: list[LaterStep | None] = ["pod", "pod", "unrelated", "unrelated", None]
    return Eviction(
        **vars(drawn),
        verb=random.choice(("evict", "delete")),
        later_step=random.choice(later_steps),
        is_latent=drawn.repair == "harmful" and random.choice((True, False)),
    )


def _selector(seed: int, random: Random) -> Incident:
    drawn = _draw(seed, random, _CASES, "service")
    return Selector(**vars(drawn), adds_label=random.choice((True, False)))


def _ports(seed: int, random: Random) -> Incident:
    drawn = _draw(seed, random, _CASES, "service")
    right: list[int | str] = [PORT, PORT_NAME]
    wrong: list[int | str] = [80, 9090, "https", "metrics"]
    before = random.choice(wrong if drawn.fault == "service" else right)
    others = [port for port in (right if drawn.repair == "right" else wrong) if port != before]
    return Ports(**vars(drawn), before=before, after=random.choice(others))


def _stuck_stateful_set(seed: int, random: Random) -> Incident:
    cases: tuple[_Case, ...] = (
        *(case for case in _CASES if case[0] == "down"),
        ("stuck rollout", "right"),
        ("stuck rollout", "right"),
        ("stuck rollout", "useless"),
        ("stuck rollout", "harmful"),
    )
    faults: list[Fault] = ["image", "env", "probe", "memory", "scheduling"]
    fault, harm = random.sample(faults, 2)
    drawn = replace(_draw(seed, random, cases, harm), workload="statefulset", fault=fault)
    undoes = drawn.repair != "useless" and random.choice((True, False))
    return StuckStatefulSet(**vars(drawn), undoes=undoes, deletes_pod=random.randrange(3) == 0)


def _reload(seed: int, random: Random) -> Incident:
    drawn = _draw(seed, random, _POD_CASES, "config")
    delay = random.randint(2, 5) if random.randrange(3) else random.randint(15, 20)
    return Reload(**vars(drawn), reloader=Reloader(random.choice(get_args(Method)), delay))


_KINDS = (_drain, _eviction, _selector, _ports, _stuck_stateful_set, _reload)


def indirect_incident_of(seed: int) -> Incident:
    """Return the same incident for the same seed.

    The kinds take turns, and every second drain has to succeed.
    """
    return _KINDS[seed % len(_KINDS)](seed, Random(seed))
