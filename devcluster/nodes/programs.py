"""Downloads the programs of a node into the cache. Nothing is installed, and no service starts."""

from __future__ import annotations

import platform
import shutil
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path

from devcluster.errors import MissingToolError
from devcluster.programs.binaries import cache_root

# A kubelet can be at most three minor versions older than the API server.
_KUBELET_VERSION = "1.34.3"


def kubernetes_node() -> Path:
    """Return a folder with kubelet and kube-proxy, from conda-forge. Raises MissingToolError."""

    def download(work: Path, target: Path) -> None:
        place = ("--yes", "--quiet", f"--root-prefix={work / 'root'}", f"--prefix={work / 'env'}")
        source = ("--override-channels", "--channel=conda-forge")
        _run(work, "micromamba", "create", *place, *source, f"kubernetes-node={_KUBELET_VERSION}")
        for name in ("kubelet", "kube-proxy"):
            shutil.copy(work / "env" / "bin" / name, target)
        # Otherwise the user's list of environments would keep this one.
        _run(work, "micromamba", "env", "remove", *place)

    return _cached(f"kubernetes-node-{_KUBELET_VERSION}", download)


def debian_packages(*names: str) -> Path:
    """Return a folder with the files of Debian packages. Raises MissingToolError."""

    def download(work: Path, target: Path) -> None:
        _run(work, "apt-get", "download", *names)
        for package in work.glob("*.deb"):
            _run(work, "dpkg-deb", "--extract", str(package), str(target))

    return _cached("_".join(names), download)


def _cached(name: str, download: Callable[[Path, Path], None]) -> Path:
    folder = cache_root() / "node" / f"{name}_{platform.machine()}"
    if not folder.is_dir():
        folder.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=folder.parent) as work:
            target = Path(work) / "files"
            target.mkdir()
            download(Path(work), target)
            target.rename(folder)
    return folder


def _run(folder: Path, *command: str) -> None:
    try:
        done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    except FileNotFoundError:
        raise MissingToolError(f"{command[0]} was not found") from None
    if done.returncode:
        raise MissingToolError(f"`{command[0]} {command[1]}` failed:\n{done.stderr.strip()}")
