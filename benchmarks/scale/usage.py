"""Measures what an operator or kubectl uses."""

import json
import os
import resource
import signal
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

import psutil

from benchmarks.processes import peak_memory, usage_when_idle
from devcluster import Cluster
from tests.support.eventually import eventually

PROBE = Path(__file__).with_name("probe")


@dataclass(frozen=True)
class Usage:
    """Times are in CPU seconds, and ``peak`` is in MiB. For kubectl, the others are unknown."""

    cpu: float
    peak: float
    requests: float | None = None
    megabytes: float | None = None
    longest_turn: float | None = None


class Operator:
    """A new operator process from a checkout, which has finished starting."""

    def __init__(self, cluster: Cluster, checkout: Path) -> None:
        self._file, self._cpu = cluster.state / "probe.json", 0.0
        path = f"{PROBE}{os.pathsep}{checkout / 'operator'}"
        env = {"PYTHONPATH": path, "PROBE_FILE": str(self._file)}
        self.process = cluster.start_operator(env=env)
        usage_when_idle(self.process.pid)
        if not self.usage().megabytes:
            raise RuntimeError("The probe has seen no response. Does the operator use aiohttp?")

    def usage(self) -> Usage:
        """What it has used since the last call. The peak is that of its whole life."""
        self._file.unlink(missing_ok=True)
        self.process.signal(signal.SIGUSR1)

        def has_reported() -> bool:
            self.process.check()
            return self._file.exists()

        eventually(has_reported, what="the counters of the probe")
        counters = json.loads(self._file.read_text())
        before, self._cpu = self._cpu, sum(psutil.Process(self.process.pid).cpu_times()[:2])
        return Usage(
            cpu=self._cpu - before,
            peak=peak_memory(self.process.pid),
            requests=counters.get("requests", 0),
            megabytes=counters.get("received", 0) / 1e6,
            longest_turn=counters.get("longest_turn", 0),
        )


def kubectl_usage(cluster: Cluster, *arguments: str, seconds: float | None = None) -> Usage:
    """Run kubectl until it ends, or a watch for so many seconds. Raises if it fails."""
    before, peak, began = _cpu_of_children(), 0.0, time.monotonic()
    command = ["kubectl", *arguments]
    with subprocess.Popen(command, env=cluster.env, stdout=subprocess.DEVNULL) as kubectl:
        while kubectl.poll() is None:
            # The kernel's own figure for an ended child includes the memory of its parent.
            peak = max(peak, peak_memory(kubectl.pid))
            if seconds is not None and time.monotonic() - began > seconds:
                kubectl.kill()  # After SIGTERM, its status would be that of a failure.
            time.sleep(0.005 if seconds is None else 0.2)
    if kubectl.returncode != (0 if seconds is None else -signal.SIGKILL):
        raise RuntimeError(f"{' '.join(command)} has ended with status {kubectl.returncode}.")
    return Usage(cpu=_cpu_of_children() - before, peak=peak)


def _cpu_of_children() -> float:
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime
