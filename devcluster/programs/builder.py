"""Downloads programs or builds them from Go modules, and caches them."""

from __future__ import annotations

import fcntl
import os
import shutil
import tempfile
from collections.abc import Callable, Generator
from contextlib import contextmanager
from pathlib import Path

from devcluster.programs.binaries import binaries_folder, cache_root
from devcluster.programs.downloads import download
from devcluster.programs.go import Go, find_go
from devcluster.programs.pins import CONTROL_PLANE, Bundle, Extract
from devcluster.system.processes import Guard
from devcluster.system.progress import Reporter, reporter

_TEMPORARY_PREFIX = ".building-"


def build(
    bundle: Bundle = CONTROL_PLANE,
    *,
    quiet: bool = False,
    root: Path | None = None,
    find: Callable[[Path], Go] = find_go,
) -> Path:
    """Build or download a bundle, unless it is in the cache, and return the folder of its binaries.

    Only one process builds at a time. After an interruption, the next build resumes, because Go has
    its own cache. Raises BuildError and MissingToolError.
    """
    root = root or cache_root()
    target = binaries_folder(root, bundle)
    if target.is_dir():
        return target
    target.parent.mkdir(parents=True, exist_ok=True)
    with (
        reporter(quiet=quiet) as progress,
        _lock(root / "build.lock", progress),
    ):
        if not target.is_dir():  # another process may have built it while we waited
            _build(bundle, target, find(root / "go"), progress)
            if not os.environ.get("COUNTERSIGN_KEEP_GO_CACHE"):
                progress.say("Removing Go's caches (COUNTERSIGN_KEEP_GO_CACHE=1 keeps them)")
                shutil.rmtree(root / "go", ignore_errors=True)
    return target


def _build(bundle: Bundle, target: Path, go: Go, progress: Reporter) -> None:
    for stale in target.parent.glob(f"{_TEMPORARY_PREFIX}*"):  # after a power failure
        shutil.rmtree(stale, ignore_errors=True)
    temporary = Path(tempfile.mkdtemp(prefix=_TEMPORARY_PREFIX, dir=target.parent))
    guard = Guard(temporary)  # removes the folder if the build is interrupted
    try:
        if not download(bundle, temporary, progress):
            progress.say(f"Building {bundle.title} from its Go modules: {bundle.expected}, once")
            go.build(bundle, temporary, guard=guard, reporter=progress)
        if bundle.extract is not None:
            source = go.module_folder(bundle, bundle.extract.module, temporary)
            _copy(bundle.extract, source, temporary / bundle.extract.target)
        temporary.chmod(0o755)
        temporary.rename(target)
    finally:
        guard.end()


def _copy(extract: Extract, module: Path, target: Path) -> None:
    target.mkdir()
    for folder in extract.folders:
        for file in sorted((module / extract.base / folder).glob("*.yaml")):
            if file.name != "kustomization.yaml":
                (target / file.name).write_bytes(file.read_bytes())


@contextmanager
def _lock(path: Path, progress: Reporter) -> Generator[None]:
    """Hold an exclusive lock, which the operating system releases if the process ends."""
    with path.open("w", encoding="utf-8") as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            progress.say("Another process is building; waiting for it")
            fcntl.flock(file, fcntl.LOCK_EX)
        yield
