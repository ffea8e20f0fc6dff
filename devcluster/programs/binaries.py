"""Finds the binaries of a control plane: in KUBEBUILDER_ASSETS, in the cache, or by a build."""

import os
import subprocess
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path

from devcluster.errors import MissingToolError
from devcluster.options import Source
from devcluster.programs.pins import CONTROL_PLANE, KWOK_STAGES, Bundle, cache_key, control_plane


def cache_root(environ: Mapping[str, str] = os.environ) -> Path:
    """Return `$COUNTERSIGN_CACHE`, `$XDG_CACHE_HOME/countersign` or `~/.cache/countersign`."""
    if own := environ.get("COUNTERSIGN_CACHE"):
        return Path(own).expanduser().absolute()
    base = environ.get("XDG_CACHE_HOME") or Path.home() / ".cache"
    return Path(base) / "countersign"


def binaries_folder(root: Path, bundle: Bundle = CONTROL_PLANE) -> Path:
    """Return the folder in the cache for a bundle's binaries. It exists once they are built."""
    return root / bundle.name / cache_key(bundle)


@dataclass(frozen=True)
class Binaries:
    """A folder with the programs of a control plane, and with kwok's Stage files in `stages`."""

    folder: Path

    def path(self, program: str) -> Path:
        """Return the path of a program, which may not exist."""
        return self.folder / program

    @property
    def stages(self) -> tuple[Path, ...]:
        """The paths of the Stage files."""
        return tuple(sorted((self.folder / KWOK_STAGES.target).glob("*.yaml")))

    @property
    def version(self) -> str:
        """The version of Kubernetes, as the API server reports it: `1.37.2`."""
        output = subprocess.check_output([self.path("kube-apiserver"), "--version"], text=True)
        return output.strip().removeprefix("Kubernetes v")

    @property
    def has_controllers(self) -> bool:
        """Whether there are controllers and a scheduler, not only etcd and the API server."""
        programs = map(self.path, ("kube-controller-manager", "kube-scheduler"))
        return all(program.is_file() for program in programs)

    @property
    def has_kwok(self) -> bool:
        """Whether kwok and its stages are there."""
        return self.path("kwok").is_file() and bool(self.stages)


def find_binaries(
    source: Source,
    build: Callable[[Bundle], Path],
    environ: Mapping[str, str] = os.environ,
) -> Binaries:
    """Find the binaries, or build them with `build`, which returns their folder.

    Raises MissingToolError if KUBEBUILDER_ASSETS is set, but has no control plane, and
    UnsupportedError if COUNTERSIGN_KUBERNETES is not one of our versions.
    """
    assets = environ.get("KUBEBUILDER_ASSETS")
    if not assets or source is not Source.AUTO:
        bundle = control_plane(environ)
        cached = binaries_folder(cache_root(environ), bundle)
        return Binaries(cached if cached.is_dir() else build(bundle))
    binaries = Binaries(Path(assets).absolute())
    missing = [name for name in ("etcd", "kube-apiserver") if not binaries.path(name).is_file()]
    if missing:
        raise MissingToolError(
            f"KUBEBUILDER_ASSETS is {assets}, which has no {' and no '.join(missing)}: "
            "correct it, or unset it to use the control plane that is built here"
        )
    return binaries
