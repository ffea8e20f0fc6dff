"""Downloads programs or builds them from Go modules, and caches them."""

import fcntl
import os
import shutil
import tempfile
from collections.abc import Callable, Generator
from contextlib import contextmanager
from pathlib import Path

from devcluster.errors import MissingToolError, NotDownloadedError
from devcluster.programs.binaries import binaries_folder, cache_root
from devcluster.programs.downloads import download
from devcluster.programs.go import Go, find_go
from devcluster.programs.packages import conda_folder, conda_programs
from devcluster.programs.pins import CONTROL_PLANE, KWOK_STAGES, Bundle, CondaPackages, Extract
from devcluster.system.processes import Guard
from devcluster.system.progress import LineReporter, Reporter, reporter

_TEMPORARY_PREFIX = ".building-"


def build(
    bundle: Bundle = CONTROL_PLANE,
    *,
    quiet: bool = False,
    root: Path | None = None,
    find: Callable[[Path], Go] = find_go,
    may_compile: bool = True,
) -> Path:
    """Build or download a bundle, unless it is in the cache, and return the folder of its binaries.

    Only one process builds at a time. After an interruption, the next build resumes, because Go has
    its own cache. Raises BuildError and MissingToolError. Without `may_compile`, it raises
    NotDownloadedError instead of building.
    """
    root = root or cache_root()
    if folder := cached(bundle, root):
        return folder

    say = (Reporter() if quiet else LineReporter()).say

    def add_etcd_and_kwok(folder: Path) -> None:
        """conda-forge has no kwok, and an old etcd. Those of the default control plane fit."""
        if missing := [name for name in bundle.programs if not (folder / name).exists()]:
            say(f"Taking {' and '.join(missing)} from the bundle of {CONTROL_PLANE.title}")
            default = build(quiet=quiet, root=root, find=find)
            for name in missing:
                shutil.copy(default / name, folder)
            shutil.copytree(default / KWOK_STAGES.target, folder / KWOK_STAGES.target)

    if bundle.conda and (
        folder := from_conda_forge(bundle.conda, root, add_etcd_and_kwok, quiet=quiet)
    ):
        return folder
    target = binaries_folder(root, bundle)
    target.parent.mkdir(parents=True, exist_ok=True)
    with (
        reporter(quiet=quiet) as progress,
        _lock(root / "build.lock", progress),
    ):
        if not target.is_dir():  # another process may have built it while we waited
            _build(bundle, target, find(root / "go"), progress, may_compile=may_compile)
            if not os.environ.get("COUNTERSIGN_KEEP_GO_CACHE"):
                progress.say("Removing Go's caches (COUNTERSIGN_KEEP_GO_CACHE=1 keeps them)")
                shutil.rmtree(root / "go", ignore_errors=True)
    return target


def cached(bundle: Bundle, root: Path) -> Path | None:
    """Return the folder of a bundle's binaries in the cache `root`, or None if it has none."""
    folders = [binaries_folder(root, bundle)]
    if bundle.conda:
        folders.append(conda_folder(bundle.conda, root))
    return next(filter(Path.is_dir, folders), None)


def from_conda_forge(
    packages: CondaPackages,
    root: Path | None = None,
    complete: Callable[[Path], None] = lambda _: None,
    *,
    quiet: bool = False,
) -> Path | None:
    """Like `conda_programs`, but return None if there is no micromamba, or if it fails."""
    if (folder := conda_folder(packages, root)).is_dir():
        return folder
    if not shutil.which("micromamba"):
        return None
    say = (Reporter() if quiet else LineReporter()).say
    names = " and ".join(f"{name} {version}" for name, version in packages.versions.items())
    say(f"Downloading {names} from conda-forge, once")
    try:
        return conda_programs(packages, root, complete)
    except MissingToolError as error:
        say(f"It could not be downloaded: {error}")
        return None


def _build(bundle: Bundle, target: Path, go: Go, progress: Reporter, *, may_compile: bool) -> None:
    for stale in target.parent.glob(f"{_TEMPORARY_PREFIX}*"):  # after a power failure
        shutil.rmtree(stale, ignore_errors=True)
    temporary = Path(tempfile.mkdtemp(prefix=_TEMPORARY_PREFIX, dir=target.parent))
    guard = Guard(temporary)  # removes the folder if the build is interrupted
    try:
        if not download(bundle, temporary, progress):
            if not may_compile:
                raise NotDownloadedError(f"{bundle.title} could not be downloaded")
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
    with path.open("w") as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            progress.say("Another process is building; waiting for it")
            fcntl.flock(file, fcntl.LOCK_EX)
        yield
