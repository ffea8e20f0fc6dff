"""The command line `python -m devcluster`."""

import sys
from enum import StrEnum
from typing import Annotated

import typer
from rich.console import Console

from devcluster.command import run_command
from devcluster.errors import DevclusterError
from devcluster.older_kubernetes import build_as_last_resort
from devcluster.options import Options, Source
from devcluster.programs.binaries import cache_root, find_binaries
from devcluster.programs.builder import build, cached
from devcluster.programs.pins import (
    ALERTMANAGER_BUNDLE,
    ARGOCD_BUNDLE,
    FLUX_BUNDLE,
    HELM_BUNDLE,
    PROMETHEUS_BUNDLE,
    ROLLOUTS_BUNDLE,
    YQ_BUNDLE,
    Bundle,
    control_plane,
)

app = typer.Typer(
    help="A real Kubernetes control plane without a container engine.",
    no_args_is_help=True,
    add_completion=False,
    pretty_exceptions_enable=False,
)


_OTHERS = (
    ARGOCD_BUNDLE,
    ROLLOUTS_BUNDLE,
    FLUX_BUNDLE,
    ALERTMANAGER_BUNDLE,
    HELM_BUNDLE,
    PROMETHEUS_BUNDLE,
    YQ_BUNDLE,
)


class Build(StrEnum):
    """A bundle that can be built."""

    CONTROL_PLANE = "control-plane"
    ARGOCD = "argocd"
    ALERTMANAGER = "alertmanager"
    ARGO_ROLLOUTS = "argo-rollouts"
    FLUX = "flux"
    HELM = "helm"
    PROMETHEUS = "prometheus"
    YQ = "yq"

    @property
    def bundle(self) -> Bundle:
        if self is Build.CONTROL_PLANE:
            return control_plane()
        return next(each for each in _OTHERS if each.name == self.value)


_Bundle = Annotated[Build, typer.Argument(help="The programs to build.")]


@app.command("run")
def run(
    command: Annotated[
        list[str], typer.Argument(help="The command to run, after `--`.", metavar="CMD…")
    ],
    *,
    cluster: Annotated[
        Source, typer.Option(envvar="COUNTERSIGN_CLUSTER", help="Where the cluster comes from.")
    ] = Source.AUTO,
    operator: Annotated[bool, typer.Option("--operator", help="Run the operator as well.")] = False,
    no_controllers: Annotated[
        bool, typer.Option("--no-controllers", help="Only etcd and the API server.")
    ] = False,
    no_install: Annotated[
        bool, typer.Option("--no-install", help="Install no manifests and no role bindings.")
    ] = False,
    audit: Annotated[
        bool, typer.Option("--audit", help="Write an audit log, named by $COUNTERSIGN_AUDIT_LOG.")
    ] = False,
) -> None:
    """Start a cluster, run CMD with KUBECONFIG set, stop everything, exit as CMD did."""
    options = Options(
        source=cluster, controllers=not no_controllers, install=not no_install, audit=audit
    )
    raise typer.Exit(run_command(command, options, operator=operator))


@app.command("build")
def build_binaries(what: _Bundle = Build.CONTROL_PLANE) -> None:
    """Make sure that the binaries are in the cache; print their folder."""
    print(build(what.bundle))


@app.command("obtain")
def obtain() -> None:
    """Print the folder of a control plane, for KUBEBUILDER_ASSETS. An older one avoids a build."""
    print(find_binaries(Source.AUTO, build_as_last_resort).folder)


@app.command("path")
def path(what: _Bundle = Build.CONTROL_PLANE) -> None:
    """Print the folder of the binaries; exit with 1 if they are not built."""
    folder = cached(what.bundle, cache_root())
    if folder is None:
        print(f"not built: `python -m devcluster build {what}` does it", file=sys.stderr)
        raise typer.Exit(1)
    print(folder)


def main() -> None:
    """Run the command line. DevclusterErrors are shown without a traceback."""
    try:
        app(prog_name="python -m devcluster")
    except DevclusterError as error:
        Console(stderr=True).print(f"[red]error:[/red] {error}", highlight=False, soft_wrap=True)
        sys.exit(1)
