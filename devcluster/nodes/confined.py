"""Creates the namespaces and cgroups of a cluster with real nodes, and removes them."""

import os
import secrets
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path

from devcluster.errors import MissingToolError, StartError, UnsupportedError
from devcluster.nodes import cgroups, machine
from devcluster.options import EXTRA_IMAGE
from devcluster.programs.binaries import cache_root
from devcluster.programs.packages import conda_programs, debian_packages
from devcluster.programs.pins import NODE_PACKAGES
from devcluster.system.processes import Guard

_TOOLS = ("unshare", "nsenter", "ip", "iptables", "iptables-save", "openssl")
_PACKAGES = ("containerd", "runc", "containernetworking-plugins", "conntrack")
_NAMESPACES = ("--net", "--mount", "--pid", "--uts", "--ipc", "--cgroup", "--fork")
_HIDDEN = ("/run", "/dev/shm", "/var/lib", "/var/log")  # noqa: S108 - confine.sh replaces these
_SCRIPTS = Path(__file__).parent


def prepare() -> None:
    """Check that this machine can confine nodes, and download their programs.

    Raises UnsupportedError or MissingToolError with the reason if it cannot.
    """
    if sys.platform != "linux" or os.geteuid() != 0:
        raise UnsupportedError("confined nodes require root on Linux")
    own = _own_cgroups()
    for name in cgroups.HIERARCHIES:
        if name not in own or not os.access(own[name], os.W_OK):
            raise UnsupportedError(
                f"confined nodes require cgroup v1 with a separate, writable hierarchy for {name}"
            )
    if missing := [name for name in _TOOLS if not shutil.which(name)]:
        raise MissingToolError(f"confined nodes require these programs: {', '.join(missing)}")
    for path in (_SCRIPTS, cache_root(), Path(sys.prefix), Path(tempfile.gettempdir())):
        if any(path.resolve().is_relative_to(hidden) for hidden in _HIDDEN):
            raise UnsupportedError(f"confined nodes cannot access {path}")
    # In a network namespace that ends with the command.
    probe = "ip link add lan type bridge && ip link add type veth && iptables -t nat -N probe"
    command = ["unshare", *_NAMESPACES, "sh", "-c", probe]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise UnsupportedError(f"cannot create a network for nodes: {done.stderr.strip()}")
    conda_programs(NODE_PACKAGES)
    debian_packages(*_PACKAGES)


def run(command: Sequence[str], images: Path) -> int:
    """Run a command with KUBECONFIG set to a new cluster, and return its exit status.

    Call `prepare` first. The nodes import the archives `images/*.tar`, which must contain
    localhost/pause:1. The command can write only to TMPDIR and HOME. The cluster is removed when
    this process ends, however it ends. Raises StartError if the machine is not as it was before.
    """
    before = machine.settings()
    name = f"countersign-nodes-{secrets.token_hex(4)}"
    created = [parent / name for parent in _own_cgroups().values()]
    state = Path(tempfile.mkdtemp(prefix="countersign-"))
    guard = Guard(state, [sys.executable, "-I", cgroups.__file__, *map(str, created)])
    try:
        status = guard.spawn(
            ["bash", str(_SCRIPTS / "enter.sh"), name, *command],
            env=_environment(state, images),
            output=sys.stdout.fileno(),
            errors=sys.stderr.fileno(),
        ).wait()
    finally:
        guard.end()
    differences = sorted(before ^ machine.settings())
    differences += [str(path) for path in (*created, state) if path.exists()]
    if differences:
        raise StartError("\n".join(["the machine has changed while the nodes ran:", *differences]))
    return status


def _own_cgroups() -> dict[str, Path]:
    return cgroups.own_cgroups(Path("/proc/self/cgroup").read_text())


def _environment(state: Path, images: Path) -> Mapping[str, str]:
    packages = debian_packages(*_PACKAGES)
    folders = (conda_programs(NODE_PACKAGES), packages / "usr/bin", packages / "usr/sbin")
    return {
        "PATH": os.pathsep.join(map(str, (*folders, os.environ["PATH"]))),
        "HOME": str(state),
        "TMPDIR": str(state),
        "LANG": "C.UTF-8",
        "COUNTERSIGN_CACHE": str(cache_root()),
        "COUNTERSIGN_DOWNLOAD": "0",
        "PYTHON": sys.executable,
        "SCRIPTS": str(_SCRIPTS),
        "STATE": str(state),
        "IMAGES": str(images),
        "EXTRA_IMAGE": os.environ.get(EXTRA_IMAGE, ""),
        "CNI_PLUGINS": str(packages / "usr/lib/cni"),
        "HIERARCHIES": " ".join(cgroups.HIERARCHIES),
    }
