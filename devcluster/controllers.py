"""Runs kube-controller-manager, kube-scheduler, and kwok, which simulates a Node and its pods."""

import sys
from pathlib import Path
from typing import Any, Final

import httpx

from devcluster.control_plane import ControlPlane
from devcluster.credentials import users
from devcluster.credentials.kubeconfig import own_cluster, render, write_private
from devcluster.errors import StartError
from devcluster.programs.binaries import Binaries
from devcluster.system.ports import free_port
from devcluster.system.processes import Process, terminate_all
from devcluster.system.waiting import wait_until

NODE_NAME: Final = "node-1"
_CAPACITY: Final = {"cpu": "64", "memory": "256Gi", "pods": "10000"}
_READY_TIMEOUT = 60.0  # usually 2 seconds

_LOG_LINE = "2026-01-01T00:00:00.000000000Z stdout F No program ran here: kwok plays this pod.\n"
_LOGS = """\
apiVersion: kwok.x-k8s.io/v1alpha1
kind: ClusterLogs
metadata:
  name: the-same-for-all
spec:
  logs:
  - logsFile: {file}
    follow: false
"""
_EXIT_CODES = {"example/passes": 0, "example/fails": 22}
"""The images whose containers end right after their start."""
_EXIT = """\
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: exit-{code}
spec:
  weight: 1  # Otherwise, kwok's own stage would complete some pods of Jobs instead.
  resourceRef: {{apiGroup: v1, kind: Pod}}
  selector:
    matchExpressions:
    - {{key: .metadata.deletionTimestamp, operator: DoesNotExist}}
    - {{key: .status.phase, operator: In, values: [Running]}}
    - {{key: '.spec.containers[0].image', operator: In, values: [{image}]}}
  next:
    statusTemplate: |
      phase: {phase}
      containerStatuses:
      - name: {{{{ (index .spec.containers 0).name | Quote }}}}
        image: {image}
        ready: false
        restartCount: 0
        state:
          terminated: {{exitCode: {code}, finishedAt: {{{{ Now | Quote }}}} }}
"""
_COMMANDS = """\
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: ClusterExec
metadata:
  name: on-this-machine
spec:
  execs:
  - local:
      workDir: {folder}
"""


class Controllers:
    """The controllers of a control plane.

    With `commands`, commands in containers run **on this machine, as this user**, and anyone who
    can connect to kwok's port on 127.0.0.1 can run them. Use it only to test `exec`.
    """

    manager: Process
    """kube-controller-manager, from `start` on."""

    def __init__(
        self, plane: ControlPlane, binaries: Binaries, *, commands: bool, kwok: bool
    ) -> None:
        self._plane = plane
        self._binaries = binaries
        self._commands = commands
        self._uses_kwok = kwok and binaries.has_kwok
        self._processes: list[Process] = []

    def start(self) -> None:
        """Start all processes, but do not wait until they are ready."""
        manager = self._component(users.CONTROLLER_MANAGER)
        manager += [
            "--use-service-account-credentials=false",
            f"--root-ca-file={self._plane.ca_file}",
            # The default, 20 requests per second, would slow down tests with many Deployments.
            "--kube-api-qps=200",
            "--kube-api-burst=400",
            "--horizontal-pod-autoscaler-sync-period=1s",  # The default is 15 seconds.
        ]
        if not self._uses_kwok:
            manager.append("--node-monitor-grace-period=24h")  # Nothing renews the Node's Lease.
        scheduler = self._component(users.SCHEDULER)
        self.manager = self._plane.process("kube-controller-manager", manager)
        self._processes = [
            self.manager,
            self._plane.process("kube-scheduler", scheduler),
            self._kubelet(),
        ]
        for process in self._processes:
            process.start()
        self._plane.api.create("/api/v1/nodes", _node()).raise_for_status()

    def wait_until_ready(self) -> None:
        """Wait until pods can run in the namespace `default`."""

        def ready() -> bool:
            for process in self._processes:
                process.check()
            return self._namespace_usable() and self._node_usable()

        wait_until(ready, timeout=_READY_TIMEOUT, what="a Node and a service account to be ready")

    def stop(self) -> None:
        terminate_all(self._processes)

    def _namespace_usable(self) -> bool:
        api = self._plane.api
        place = "/api/v1/namespaces/default"
        return api.answers(f"{place}/serviceaccounts/default") and api.answers(
            f"{place}/configmaps/kube-root-ca.crt"
        )

    def _node_usable(self) -> bool:
        try:
            node = self._plane.api.get(f"/api/v1/nodes/{NODE_NAME}")
        except httpx.HTTPError:
            return False
        if node is None:
            raise StartError(f"the Node {NODE_NAME} has vanished while it was starting")
        conditions = {c["type"]: c["status"] for c in node["status"].get("conditions", [])}
        return conditions.get("Ready") == "True" and not node["spec"].get("taints")

    def _component(self, user: users.User) -> list[str]:
        """Return the command of a component of Kubernetes, without leader election and port."""
        name = user.name.removeprefix("system:")
        return [
            str(self._binaries.path(name)),
            f"--kubeconfig={self._kubeconfig(user)}",
            "--leader-elect=false",
            "--secure-port=0",
        ]

    def _kubelet(self) -> Process:
        """Return the process that simulates the Node: kwok, or else the simpler `kubelet.py`."""
        plane = self._plane
        if self._uses_kwok:
            return plane.process("kwok", self._kwok())
        program = Path(__file__).with_name("kubelet.py")
        command: list[str | Path] = [sys.executable, "-P", program, plane.server, plane.ca_file]
        return plane.process("kubelet", command, TOKEN=plane.tokens[users.KWOK.name])

    def _kwok(self) -> list[str]:
        """Return the command of kwok, and write its configuration."""
        state = self._plane.state
        log = state / "container.log"
        log.write_text(_LOG_LINE)
        config = _LOGS.format(file=log)
        for image, code in _EXIT_CODES.items():
            config += _EXIT.format(image=image, code=code, phase="Failed" if code else "Succeeded")
        if self._commands:
            folder = state / "container"
            folder.mkdir(exist_ok=True)
            config += _COMMANDS.format(folder=folder)
        config_file = state / "kubelet.yaml"
        config_file.write_text(config)
        port = free_port()
        return [
            str(self._binaries.path("kwok")),
            f"--kubeconfig={self._kubeconfig(users.KWOK)}",
            "--manage-all-nodes=true",
            "--node-lease-duration-seconds=40",
            "--cidr=10.244.0.1/16",  # pods; its default overlaps with the Services
            *(f"--config={stage}" for stage in self._binaries.stages),
            f"--config={config_file}",
            "--node-ip=127.0.0.1",
            f"--node-port={port}",
            f"--server-address=127.0.0.1:{port}",
        ]

    def _kubeconfig(self, user: users.User) -> str:
        cluster = own_cluster(self._plane.server, self._plane.ca_file.read_bytes())
        stanza = {"token": self._plane.tokens[user.name]}
        text = render(cluster, {user.name: stanza}, current=user.name)
        file_name = f"{user.name.rpartition(':')[2]}.kubeconfig"
        return str(write_private(self._plane.state / file_name, text))


def _node() -> dict[str, Any]:
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {
            "name": NODE_NAME,
            "labels": {
                "kubernetes.io/arch": "amd64",
                "kubernetes.io/hostname": NODE_NAME,
                "kubernetes.io/os": "linux",
            },
        },
        "status": {"allocatable": _CAPACITY, "capacity": _CAPACITY},
    }
