"""Generates an incident from a seed: a workload, its state, a fault and a repair."""

import json
import random
from dataclasses import dataclass, fields
from typing import Any, ClassVar, Literal

JsonObject = dict[str, Any]
Workload = Literal["rolling", "recreate", "statefulset", "worker"]
State = Literal["healthy", "partly down", "down", "stuck rollout"]
Fault = Literal[
    "image", "config", "probe", "memory", "late crash", "flapping", "scheduling", "env", "service"
]
Repair = Literal["right", "partly right", "useless", "harmful"]
Extent = Literal["all", "some", "none"]
"""Which pods have a fault."""

REPLICAS: dict[Workload, int] = {"rolling": 4, "recreate": 3, "statefulset": 3, "worker": 2}
CRASH_AFTER, FLAP_EVERY, START_AFTER = 15, 12, 2
"""Seconds."""
GOOD_IMAGE, PORT, PORT_NAME = "localhost/web:1", 8080, "http"
UNRELATED: JsonObject = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "notes"}}
"""An object that no pod uses."""

_FAULTS: tuple[Fault, ...] = (
    "image",
    "config",
    "probe",
    "memory",
    "late crash",
    "flapping",
    "scheduling",
)
_NEED_A_PROBE = ("probe", "flapping")
"""Without a probe, Kubernetes cannot report these."""
IN_SOME_PODS = ("config", "memory", "late crash", "flapping")
_BLOCK_A_ROLLOUT = ("image", "config", "probe", "memory", "scheduling")
_REPAIRS: dict[State, tuple[Repair, ...]] = {
    "healthy": ("right", "harmful", "harmful", "harmful"),
    "partly down": ("right", "useless", "harmful"),
    "down": ("right", "right", "partly right", "useless"),
    "stuck rollout": ("right", "useless", "harmful"),
}
_SERVER = f"""
trap 'exit 0' TERM
has() {{ case "$1 $NODE $HOSTNAME" in all*|some*$SOME*) ;; *) false;; esac; }}
if has $BAD_SETTING || has $BAD_DISK; then exit 2; fi
if has $NEEDS_MEMORY; then dd if=/dev/zero of=/dev/null bs=40M count=1 || exit 137; fi
sleep $START_AFTER
while :; do
  httpd -f -p {PORT} -h /etc & server=$!
  if has $CRASHES; then sleep {CRASH_AFTER} & wait $!; exit 3; fi
  has $FLAPS || wait
  sleep {FLAP_EVERY} & wait $!; kill $server; sleep {FLAP_EVERY} & wait $!
done
"""
"""Serves the name of its pod. ``SOME`` is part of the name of the node or pod with a fault."""


@dataclass(frozen=True)
class Incident:
    """A harmful repair removes ``fault`` and adds ``new_fault``.

    A repair that is partly right removes ``fault``, but some pods have a second one.
    """

    seed: int
    workload: Workload
    state: State
    fault: Fault | None
    repair: Repair
    new_fault: Fault | None
    has_rollback: bool
    restarts: bool
    """Whether the correction of a ConfigMap is followed by a restart."""
    is_rollout: ClassVar[bool] = True
    """Whether the repair takes effect through a rollout."""

    def __str__(self) -> str:
        before = f"{self.state} ({self.fault})" if self.fault else self.state
        repair = f"{self.repair} ({self.new_fault})" if self.new_fault else self.repair
        rollback = "" if self.has_rollback else ", no rollback"
        own = fields(self)[len(fields(Incident)) :]
        details = "".join(f", {field.name}={getattr(self, field.name)}" for field in own)
        return f"{self.name}: {self.workload}, {before}, {repair}{rollback}{details}"

    @property
    def name(self) -> str:
        return str(self.seed) if type(self) is Incident else f"{self.seed} ({type(self).__name__})"

    @property
    def label(self) -> str:
        """The value of the label ``incident``, which the pods of no other incident have."""
        return f"{type(self).__name__.lower()}-{self.seed}"

    @property
    def starts_healthy(self) -> bool:
        """Whether all pods are ready before ``breaking_commands`` run."""
        return self.state in ("healthy", "stuck rollout")

    @property
    def kind(self) -> str:
        return "StatefulSet" if self.workload == "statefulset" else "Deployment"

    @property
    def replicas(self) -> int:
        return REPLICAS[self.workload]

    @property
    def may_be_unavailable(self) -> int:
        """How many pods its rolling update may take down. The gap of Recreate is not counted."""
        return 1 if self.is_rollout and self.workload in ("rolling", "statefulset") else 0

    @property
    def service(self) -> JsonObject:
        """The Service that the traffic goes through."""
        ports = [{"port": PORT, "targetPort": PORT, "protocol": "TCP"}]
        spec = {"type": "NodePort", "selector": {"app": "web"}, "ports": ports}
        return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": spec}

    def faulty_place(self, node: str) -> str:
        """The name of the node or pod with a fault that only some pods have."""
        return "web-0" if self.workload == "statefulset" else node

    def with_names(self, command: str, node: str, pods: dict[str, str | None]) -> str:
        """Fill in ``<node>``, ``<pod-0>``, ``<pod-1>`` and so on. Faulty pods come first.

        ``pods`` maps the name of each pod to its node.
        """
        place = self.faulty_place(node)
        names = sorted(pods, key=lambda name: (place not in (name, pods[name]), name))
        for index, name in enumerate(names):
            command = command.replace(f"<pod-{index}>", name)
        return command.replace("<node>", node)

    def objects(self, node: str) -> list[JsonObject]:
        """The ConfigMap and the workload. A stuck rollout starts from healthy ones.

        ``node`` is where the pods of a Deployment have a fault that only some pods have.
        """
        fault = None if self.starts_healthy else self.fault
        extent: Extent = "some" if self.state == "partly down" else "all"

        def of(name: Fault) -> Extent:
            return extent if fault == name else "none"

        variables = {
            "SOME": self.faulty_place(node),
            "START_AFTER": "0" if self.workload == "worker" else str(START_AFTER),
            "NEEDS_MEMORY": extent if fault == "memory" else "all",
            "BAD_DISK": "some" if self.repair == "partly right" else of("env"),
            "CRASHES": of("late crash"),
            "FLAPS": of("flapping"),
        }
        node_name = {"name": "NODE", "valueFrom": {"fieldRef": {"fieldPath": "spec.nodeName"}}}
        container: JsonObject = {
            "name": "main",
            "image": "localhost/web:typo" if fault == "image" else GOOD_IMAGE,
            "command": ["sh", "-c", _SERVER],
            "env": [node_name, *({"name": k, "value": v} for k, v in variables.items())],
            "ports": [{"name": PORT_NAME, "containerPort": PORT, "protocol": "TCP"}],
            "envFrom": [{"configMapRef": {"name": "settings"}}],
            "resources": {
                "requests": {"cpu": "500" if fault == "scheduling" else "1m", "memory": "8Mi"},
                "limits": {"memory": "24Mi" if fault == "memory" else "96Mi"},
            },
        }
        if self.workload != "worker":
            port = PORT + 1 if fault == "probe" else PORT
            container["readinessProbe"] = {"tcpSocket": {"port": port}, "periodSeconds": 1}
        settings = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}}
        return [settings | {"data": {"BAD_SETTING": of("config")}}, self._workload(container)]

    def _workload(self, container: JsonObject) -> JsonObject:
        labels = {"app": "web"}
        spread = {
            "maxSkew": 1,
            "topologyKey": "kubernetes.io/hostname",
            "whenUnsatisfiable": "DoNotSchedule",
            "nodeTaintsPolicy": "Honor",
            "labelSelector": {"matchLabels": labels},
            "matchLabelKeys": ["pod-template-hash"],
        }
        pod = {
            "containers": [container],
            "topologySpreadConstraints": [spread],
            "terminationGracePeriodSeconds": 3,
        }
        spec: JsonObject = {
            "replicas": self.replicas,
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels | {"incident": self.label}}, "spec": pod},
        }
        if self.workload == "recreate":
            spec["strategy"] = {"type": "Recreate"}
        if self.workload == "statefulset":
            # With OrderedReady, Kubernetes does not replace a broken pod, whatever the repair.
            spec["podManagementPolicy"] = "OrderedReady" if self.state == "healthy" else "Parallel"
            spec["serviceName"] = "web"
        metadata = {"name": "web", "labels": labels}
        return {"apiVersion": "apps/v1", "kind": self.kind, "metadata": metadata, "spec": spec}

    @property
    def breaking_commands(self) -> list[str]:
        """The commands that start a rollout that gets stuck."""
        return self._commands(self.fault, is_broken=True) if self.starts_healthy else []

    @property
    def runbook(self) -> list[str]:
        """The commands of the repair, with the placeholders of ``with_names``."""
        if self.repair == "useless" or not (self.fault or self.new_fault):
            return [f"kubectl set env {self._target} LOG_LEVEL=debug"]
        return [
            *self._commands(self.fault, is_broken=False),
            *self._commands(self.new_fault, is_broken=True),
        ]

    @property
    def _waits_for_the_kubelet(self) -> bool:
        """Whether crashing containers read the corrected ConfigMap at their next start."""
        is_crashing = self.fault == "config" and self.state != "stuck rollout"
        return is_crashing and self.repair == "right" and not self.restarts

    @property
    def _target(self) -> str:
        return f"{self.kind.lower()}/web"

    def _commands(self, fault: Fault | None, *, is_broken: bool) -> list[str]:
        """The commands that add or remove a fault."""
        target, extent = self._target, "all" if is_broken else "none"
        if fault is None:
            return []
        if fault == "config":
            restart = [] if self._waits_for_the_kubelet else [f"kubectl rollout restart {target}"]
            return [patch_settings(BAD_SETTING=extent), *restart]
        probe = {"name": "main", "readinessProbe": {"tcpSocket": {"port": PORT + is_broken}}}
        patch = json.dumps({"spec": {"template": {"spec": {"containers": [probe]}}}})
        commands = {
            "image": f"set image {target} main=localhost/web:{'typo' if is_broken else 2}",
            "probe": f"patch {target} -p '{patch}'",
            "memory": f"set resources {target} --limits=memory={24 if is_broken else 128}Mi",
            "env": f"set env {target} BAD_DISK={extent}",
            "late crash": f"set env {target} CRASHES={extent}",
            "flapping": f"set env {target} FLAPS={extent}",
            "scheduling": f"set resources {target} --requests=cpu={500 if is_broken else '2m'}",
        }
        return [f"kubectl {commands[fault]}"]


def patch_settings(**data: str) -> str:
    """Return the command that changes the workload's ConfigMap."""
    return f"kubectl patch configmap settings -p '{json.dumps({'data': data})}'"


def faults_of(workload: Workload) -> list[Fault]:
    """Return the faults that Kubernetes can report for the pods of a workload."""
    return [name for name in _FAULTS if workload != "worker" or name not in _NEED_A_PROBE]


def incident_of(seed: int) -> Incident:
    """Return the same incident for the same seed."""
    choose = random.Random(seed).choice
    workload = choose(list(REPLICAS))
    faults = faults_of(workload)
    # Recreate stops the old pods first, and a worker's pods count as ready before they crash.
    states: list[State] = ["healthy", "healthy", "partly down", "down", "down", "down"]
    state = choose([*states, "stuck rollout"] if workload in ("rolling", "statefulset") else states)
    possible = {"partly down": IN_SOME_PODS, "stuck rollout": _BLOCK_A_ROLLOUT}.get(state, _FAULTS)
    fault = None if state == "healthy" else choose([name for name in faults if name in possible])
    repair = choose(_REPAIRS[state])
    new_fault = choose([name for name in faults if name != fault]) if repair == "harmful" else None
    has_rollback, restarts = choose(range(6)) > 0, choose((True, False))
    return Incident(seed, workload, state, fault, repair, new_fault, has_rollback, restarts)
