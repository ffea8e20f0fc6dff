"""Reads the settings of this machine that a node would change if it were not confined."""

import contextlib
import re
import stat
import subprocess
from pathlib import Path

_LISTINGS = (("iptables-save",), ("ip", "-brief", "link"), ("ip", "-4", "route"))
# The kernel changes these itself.
_VOLATILE = {"ns_last_pid", "perf_event_max_sample_rate", "stat_refresh", "tainted"}


def settings() -> set[str]:
    """Return a line for each writable sysctl, firewall rule, network link and route."""
    lines = set()
    conntrack_size = Path("/sys/module/nf_conntrack/parameters/hashsize")
    for file in (*Path("/proc/sys").rglob("*"), conntrack_size):
        with contextlib.suppress(OSError):  # Some can only be written.
            if file.name not in _VOLATILE and file.stat().st_mode & stat.S_IWUSR:
                lines.add(f"{file}: {file.read_bytes().strip()!r}")
    for command in _LISTINGS:
        text = subprocess.run(command, capture_output=True, text=True, check=True).stdout
        without_dates_and_counters = re.sub(r"(?m)^#.*\n| \[\d+:\d+\]$", "", text)
        lines.update(f"{command[0]}: {line}" for line in without_dates_and_counters.splitlines())
    return lines
