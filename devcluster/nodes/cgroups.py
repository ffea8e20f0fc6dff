"""The cgroups (v1) of a confined cluster. As a script, it removes the cgroups that it is given."""

import contextlib
import os
import sys
import time
from pathlib import Path

HIERARCHIES = (
    "cpu",
    "cpuacct",
    "cpuset",
    "memory",
    "devices",
    "freezer",
    "blkio",
    "pids",
    "systemd",
)
_REMOVAL_TIMEOUT = 60.0  # seconds for killed processes to end; usually 1


def own_cgroups(membership: str) -> dict[str, Path]:
    """Return the folder of each cgroup in `membership`, which is the text of /proc/self/cgroup.

    Omits cgroup v2, and hierarchies that have several controllers.
    """
    rows = (line.split(":", 2) for line in membership.splitlines())
    paths = {name.removeprefix("name="): path for _, name, path in rows}
    return {
        name: Path(f"/sys/fs/cgroup/{name}{paths[name]}") for name in HIERARCHIES if name in paths
    }


def remove(folders: list[Path]) -> None:
    """Remove cgroups and their descendants as soon as their processes have ended."""
    deadline = time.monotonic() + _REMOVAL_TIMEOUT
    while (left := [each for each in folders if each.exists()]) and time.monotonic() < deadline:
        for folder in left:
            for cgroup, _, _ in os.walk(folder, topdown=False):
                with contextlib.suppress(OSError):  # It still has processes.
                    Path(cgroup).rmdir()
        time.sleep(0.05)


if __name__ == "__main__":
    remove([Path(argument) for argument in sys.argv[1:]])
