"""Starts clusters."""

import os
import tempfile
from collections.abc import Generator, Mapping, Sequence
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path

from devcluster import older_kubernetes
from devcluster.access import borrowed_access, own_access
from devcluster.cluster import Cluster
from devcluster.control_plane import ControlPlane
from devcluster.controllers import Controllers
from devcluster.credentials.kubeconfig import write_private
from devcluster.credentials.users import PEOPLE, new_tokens, token_file
from devcluster.errors import AddressInUseError, MissingToolError
from devcluster.kind import KindCluster
from devcluster.kubectl import Kubectl
from devcluster.options import EXTRA_IMAGE, Options, Source
from devcluster.programs.binaries import Binaries, find_binaries
from devcluster.programs.builder import build
from devcluster.system.processes import Guard
from devcluster.system.progress import spinner

_ATTEMPTS = 5


def start(options: Options | None = None, binaries: Binaries | None = None) -> Cluster:
    """Start a cluster and return it when it is ready. Raises DevclusterError.

    All its processes and files are removed when this process ends, however it ends. `binaries`
    replace those that `find_binaries` would choose for a local control plane.
    """
    options = options or Options()
    match options.source:
        case Source.CURRENT:
            kubeconfig = os.environ.get("KUBECONFIG") or Path.home() / ".kube" / "config"
            with _new_state() as (state, guard):
                return _use_existing(Path(kubeconfig), state, guard, options)
        case Source.KIND:
            kind = KindCluster()
            with _new_state(on_end=kind.deletion()) as (state, guard):
                kubeconfig, tokens = state / "kind.kubeconfig", new_tokens(PEOPLE)
                file = write_private(state / "tokens.csv", token_file(PEOPLE, tokens))
                extra = [Path(path)] if (path := os.environ.get(EXTRA_IMAGE)) else []
                images = [*options.kind_images, *extra]
                kind.create(kubeconfig, file, workers=options.kind_workers, images=images)
                return _use_existing(kubeconfig, state, guard, options, tokens)
        case Source.AUTO | Source.BUILD:
            return _start_control_plane(options, binaries)


def _use_existing(
    kubeconfig: Path,
    state: Path,
    guard: Guard,
    options: Options,
    tokens: Mapping[str, str] | None = None,
) -> Cluster:
    access = borrowed_access(Kubectl(kubeconfig, state / "kubectl-cache"), tokens)
    cluster = Cluster(state=state, guard=guard, access=access)
    if options.install:
        cluster.install_project()
    return cluster


def _start_control_plane(options: Options, binaries: Binaries | None) -> Cluster:
    binaries = binaries or find_binaries(options.source, partial(build, quiet=options.quiet))
    if options.controllers and not binaries.has_controllers:
        raise MissingToolError(
            f"{binaries.folder} has no controllers, so Deployments would not roll out: unset "
            "KUBEBUILDER_ASSETS, or ask for no controllers"
        )
    with spinner("Starting Kubernetes", quiet=options.quiet):
        for _ in range(_ATTEMPTS - 1):
            with suppress(AddressInUseError):  # The next attempt uses other ports.
                return _start_processes(binaries, options)
        return _start_processes(binaries, options)


def _start_processes(binaries: Binaries, options: Options) -> Cluster:
    with _new_state() as (state, guard):
        is_older = older_kubernetes.is_older(binaries.folder)
        flags = (*(older_kubernetes.APISERVER_FLAGS if is_older else ()), *options.apiserver_flags)
        plane = ControlPlane(binaries, state, guard, audit=options.audit, apiserver_flags=flags)
        plane.start()
        controllers = None
        if options.controllers:
            controllers = Controllers(plane, binaries, commands=options.commands, kwok=options.kwok)
        cluster = Cluster(
            state=state, guard=guard, access=own_access(plane), plane=plane, controllers=controllers
        )
        start_controllers = controllers.start if controllers else lambda: None
        if options.install:
            # The controllers start during the installation, but only when the custom resources are
            # served: the garbage collector looks for new ones only every 30 seconds.
            manifests = older_kubernetes.MANIFESTS if is_older else None
            cluster.install_project(manifests, before_enforcement=start_controllers)
        else:
            start_controllers()
        if controllers:
            controllers.wait_until_ready()
        return cluster


@contextmanager
def _new_state(on_end: Sequence[str] = ()) -> Generator[tuple[Path, Guard]]:
    """Create a temporary folder and its guard. If the block fails, the guard removes everything."""
    state = Path(tempfile.mkdtemp(prefix="countersign-"))
    guard = Guard(state, on_end)
    try:
        yield state, guard
    except BaseException:
        guard.end()
        raise
