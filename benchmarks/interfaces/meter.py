"""Measures the CPU time of clients, and the bytes that they receive from the API server."""

import json
import resource
import socket
import subprocess
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urlsplit

import psutil

from devcluster import Cluster


class Cost(NamedTuple):
    """``cpu`` is in seconds. ``kilobytes`` are compressed, as on the wire."""

    cpu: float
    kilobytes: float


class Meter:
    """Runs one client at a time, with the code of a checkout, through a proxy that counts."""

    def __init__(self, cluster: Cluster, checkout: Path) -> None:
        self._received, self._lock = 0, threading.Lock()
        self._server = urlsplit(cluster.server)
        listener = socket.create_server(("127.0.0.1", 0))
        threading.Thread(target=self._accept, args=[listener], daemon=True).start()
        port = listener.getsockname()[1]
        config = json.loads(cluster.kubectl("config", "view", "--raw", "-o=json").stdout)
        config["clusters"][0]["cluster"]["server"] = f"https://127.0.0.1:{port}"
        file = cluster.state / f"metered-{port}.kubeconfig"
        file.write_text(json.dumps(config))
        self._env = cluster.env | {"KUBECONFIG": str(file), "PYTHONPATH": f"{checkout}/operator"}
        self._env.pop("PYTHONDONTWRITEBYTECODE", None)  # An installed plugin has bytecode.

    def kubectl(self, *words: str | Path) -> Cost:
        """Run kubectl or the plugin. Exits if it fails."""

        def run() -> None:
            command = ["kubectl", *words]
            done = subprocess.run(command, env=self._env, capture_output=True, check=False)
            if done.returncode:
                raise SystemExit(f"{command} failed: {done.stderr.decode()}")

        return self._cost(run, _cpu_of_children)

    @contextmanager
    def serving(self, *words: str) -> Iterator[subprocess.Popen[str]]:
        """Run a command of the plugin in the background."""
        command, pipe = ["kubectl-countersign", *words], subprocess.PIPE
        with subprocess.Popen(
            command, env=self._env, stdin=pipe, stdout=pipe, stderr=subprocess.DEVNULL, text=True
        ) as process:
            try:
                yield process
            finally:
                process.terminate()

    def cost_for(self, pid: int, action: Callable[[], object]) -> Cost:
        """Return what an action costs a running process."""
        return self._cost(action, lambda: sum(psutil.Process(pid).cpu_times()[:2]))

    def _cost(self, action: Callable[[], object], cpu: Callable[[], float]) -> Cost:
        used, received = cpu(), self._received
        action()
        return Cost(cpu() - used, (self._received - received) / 1000)

    def _accept(self, listener: socket.socket) -> None:
        while True:
            near = listener.accept()[0]
            threading.Thread(target=self._connect, args=[near], daemon=True).start()

    def _connect(self, near: socket.socket) -> None:
        with near, socket.create_connection((self._server.hostname, self._server.port or 0)) as far:
            threading.Thread(target=_carry, args=[near, far, lambda _: None], daemon=True).start()
            _carry(far, near, self._count)

    def _count(self, size: int) -> None:
        with self._lock:
            self._received += size


def _carry(source: socket.socket, sink: socket.socket, count: Callable[[int], None]) -> None:
    with suppress(OSError):
        while data := source.recv(1 << 18):
            count(len(data))
            sink.sendall(data)
        sink.shutdown(socket.SHUT_WR)


def _cpu_of_children() -> float:
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime
