"""The releases, as their users have them: the source, the operator and the plugin of each."""

import io
import os
import shutil
import subprocess
import sys
import tarfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import fasteners
import httpx
from packaging.version import Version

from devcluster import Cluster
from devcluster.operator_process import NAMESPACE, SERVICE_ACCOUNT
from devcluster.programs.binaries import cache_root
from devcluster.system.ports import free_port
from devcluster.system.processes import Process
from tests.support.cluster.plugin import Said
from tests.support.eventually import eventually

RELEASES = {
    "0.1.0": "ae20537d07641550c281dbc20d0ada13adc90f16",
    "0.2.0": "bc8fe1afc322906b500af27b129937086cb47c39",
    "0.3.0": "a811ed479cc94cf279d1e7cdd6a2c8a1723855b8",
    "0.4.0": "32c7c075ff5c30d5f59031e6450ace85119cb34a",
    "0.5.0": "f90b98265969b5f8cb91921a85092c323ff75504",
    "0.6.0": "d0a68c30b26f8c8c54d369cf43eafebe25f03c9e",
    "0.7.0": "23921b9c2f3fb992415d0fd40645d075613b5879",
    "0.8.0": "b6c0a774d7bd72dbba593d1dfc74647b29bfbf59",
    "0.9.0": "f64b74f52a068e8936f14aabd5a6dd083b5e85b8",
    "0.10.0": "a424e7d9baf442b27c3c1c12ce10834d03c07cef",
    "0.11.0": "8cac6400e46266671439bcfcd4602096ef610f24",
    "0.12.0": "738bbba920bf9291e653882ff4d5b10c846031b5",
}
"""The commit of each release, oldest first."""
FIRST, *_, LATEST = RELEASES
ROOT = Path(__file__).parents[3]


def is_before(release: str, other: str) -> bool:
    return Version(release) < Version(other)


def check_out(folder: Path, version: str = FIRST) -> Path:
    """Write the files of a release into a new folder, and return it."""
    commit = RELEASES[version]
    archive = subprocess.run(
        ["git", "archive", "--format=tar", commit], cwd=ROOT, capture_output=True, check=False
    )
    if archive.returncode:
        said = archive.stderr.decode().strip()
        raise RuntimeError(
            f"Release {version} is not in this clone: {said}. If it is shallow, run "
            "'git fetch --unshallow'."
        )
    folder.mkdir(parents=True)
    with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
        files.extractall(folder)
    return folder


def install(version: str = FIRST) -> Path:
    """Install a release with its own locked libraries. Returns the folder of its programs.

    This takes some seconds, once: the user's cache keeps it.
    """
    folder = cache_root() / "released" / f"{RELEASES[version]}-{sys.implementation.cache_tag}"
    programs, installed = folder / "venv" / "bin", folder / "installed"
    folder.parent.mkdir(parents=True, exist_ok=True)
    with fasteners.InterProcessLock(folder.with_suffix(".lock")):
        if not (installed.exists() and (programs / "python").exists()):
            shutil.rmtree(folder, ignore_errors=True)
            source = check_out(folder / "source", version)
            _uv("venv", "--python", sys.executable, programs.parent)
            locked = source / "requirements-extras.lock"
            here = ("--compile-bytecode", "--python", programs.parent)
            _uv("pip", "sync", *here, "--require-hashes", locked)
            _uv("pip", "install", *here, "--no-deps", source)
            installed.touch()
    return programs


def _uv(*arguments: str | Path) -> None:
    subprocess.run([ROOT / ".tools" / "bin" / "uv", "--quiet", *arguments], check=True)


@contextmanager
def operator(cluster: Cluster, version: str = FIRST, **env: str) -> Iterator[Process]:
    """Run a release's operator in place of this version's, which runs again after the block."""
    port = free_port()
    settings = {
        "KUBECONFIG": str(cluster.service_account_kubeconfig(NAMESPACE, SERVICE_ACCOUNT)),
        "COUNTERSIGN_PROBE_PORT": str(port),
        "COUNTERSIGN_SWEEP_SECONDS": "5",
    }
    command = [install(version) / "countersign", "run"]
    process = cluster.process("released-operator", command, env=os.environ | settings | env)

    def ready() -> bool:
        process.check()
        try:
            return httpx.get(f"http://127.0.0.1:{port}/readyz").is_success
        except httpx.TransportError:
            return False

    with cluster.operators_stopped():
        process.start()
        try:
            eventually(ready, what="the released operator to be ready")
            yield process
        finally:
            if process.alive():
                process.terminate()


def plugin(cluster: Cluster, user: str, *arguments: str, version: str = FIRST, **env: str) -> Said:
    """Run a release's ``kubectl countersign``."""
    env = cluster.env | {"PATH": f"{install(version)}{os.pathsep}{os.environ['PATH']}"} | env
    command = ["kubectl", "countersign", *arguments, "--context", user]
    done = subprocess.run(
        command, env=env, capture_output=True, text=True, check=False, timeout=120
    )
    return Said(done.stdout, done.stderr, done.returncode)
