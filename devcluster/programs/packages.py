"""Downloads packages of conda-forge and Debian into the cache. Nothing is installed system-wide."""

import hashlib
import json
import platform
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Sequence
from pathlib import Path

from devcluster.errors import MissingToolError
from devcluster.programs.binaries import cache_root
from devcluster.programs.pins import CondaPackages


def conda_folder(packages: CondaPackages, root: Path | None = None) -> Path:
    """Return the folder in the cache for the programs of conda packages. It may not exist yet."""
    name = "_".join(f"{package}-{version}" for package, version in packages.versions.items())
    return _folder(name, root)


def conda_programs(
    packages: CondaPackages,
    root: Path | None = None,
    complete: Callable[[Path], None] = lambda _: None,
) -> Path:
    """Return a folder with programs from conda-forge. Raises MissingToolError.

    After a download, `complete` can add files to the folder before it enters the cache.
    """

    def download(work: Path, target: Path) -> None:
        place = ("--yes", "--quiet", f"--root-prefix={work / 'root'}", f"--prefix={work / 'env'}")
        # Go programs need no libraries other than those of the system.
        source = ("--override-channels", "--channel=conda-forge", "--no-deps")
        wanted = (f"{package}={version}" for package, version in packages.versions.items())
        _run(work, "micromamba", "create", *place, *source, *wanted)
        for program in packages.programs:
            if not (file := work / "env" / "bin" / program).is_file():
                raise MissingToolError(f"the packages do not contain {program}")
            shutil.copy(file, target)
        # Otherwise the user's list of environments would keep this one.
        _run(work, "micromamba", "env", "remove", *place)
        complete(target)

    return _cached(conda_folder(packages, root), download)


def debian_packages(*names: str) -> Path:
    """Return a folder with the files of Debian packages. Raises MissingToolError."""

    def download(work: Path, target: Path) -> None:
        _run(work, "apt-get", "download", *names)
        for package in work.glob("*.deb"):
            _run(work, "dpkg-deb", "--extract", str(package), str(target))

    return _cached(_folder("_".join(names)), download)


def debian_image(name: str, packages: Sequence[str], command: Sequence[str]) -> Path:
    """Return the archive of an image with BusyBox and Debian packages. Raises MissingToolError.

    The packages are only extracted, which keeps the image small. One of them must depend on Python.
    """
    contents = (
        "--variant=extract",
        f"--include=base-files,busybox-static,{','.join(packages)}",
        *(f"--dpkgopt=path-exclude=/usr/share/{folder}/*" for folder in ("doc", "man", "locale")),
        '--extract-hook=chroot "$1" /usr/bin/busybox --install -s /usr/bin',
        '--extract-hook=chroot "$1" python3 -m compileall -q /usr/lib',
        "trixie",
    )
    settings = ("USER 65534", "ENV PATH=/usr/sbin:/usr/bin", f"CMD {json.dumps(command)}")

    def build(work: Path, target: Path) -> None:
        _run(work, "mmdebstrap", *contents, "root.tar")
        _run(work, "podman", "import", *(f"--change={each}" for each in settings), "root.tar", name)
        _run(work, "podman", "save", f"--output={target / 'image.tar'}", name)
        _run(work, "podman", "rmi", name)

    digest = hashlib.sha256(repr((name, contents, settings)).encode()).hexdigest()[:12]
    return _cached(_folder(f"image-{digest}"), build) / "image.tar"


def _folder(name: str, root: Path | None = None) -> Path:
    return (root or cache_root()) / "packages" / f"{name}_{platform.machine()}"


def _cached(folder: Path, download: Callable[[Path, Path], None]) -> Path:
    if not folder.is_dir():
        folder.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=folder.parent) as work:
            target = Path(work) / "files"
            target.mkdir()
            download(Path(work), target)
            if not folder.is_dir():  # Another process may have downloaded it in the meantime.
                target.rename(folder)
    return folder


def _run(folder: Path, *command: str) -> None:
    try:
        done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    except FileNotFoundError:
        raise MissingToolError(f"{command[0]} was not found") from None
    if done.returncode:
        raise MissingToolError(f"`{command[0]} {command[1]}` failed:\n{done.stderr.strip()}")
