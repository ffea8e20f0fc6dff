"""Measures the CPU time and the memory of a process. Linux only."""

import time
from pathlib import Path

import psutil


def usage_when_idle(pid: int) -> tuple[float, float]:
    """Wait until a process is idle. Returns its CPU time in seconds, and its peak memory in MiB."""
    process, cpu = psutil.Process(pid), -1.0
    while (used := sum(process.cpu_times()[:2])) > cpu + 0.05:
        cpu = used
        time.sleep(2)
    return used, peak_memory(pid)


def peak_memory(pid: int) -> float:
    """The most memory that a process has used so far, in MiB; 0 if it has just ended."""
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    return next((int(line.split()[1]) / 1024 for line in lines if line.startswith("VmHWM")), 0.0)
