"""Runs the controller of Argo Rollouts, or Flux's kustomize-controller, for a cluster."""

from collections.abc import Generator
from contextlib import contextmanager
from pathlib import Path

from devcluster.cluster import Cluster
from devcluster.programs.builder import build
from devcluster.programs.pins import FLUX_BUNDLE, ROLLOUTS_BUNDLE
from devcluster.system.processes import Process, terminate_all

ROLLOUTS_ACCOUNT = ("argo-rollouts", "argo-rollouts")
FLUX_ACCOUNT = ("flux-system", "kustomize-controller")
"""The namespace and the name of each controller's service account."""


@contextmanager
def argo_rollouts(cluster: Cluster) -> Generator[Process]:
    """Install Argo Rollouts and run its controller, with the ClusterRole of its manifests."""
    binaries = build(ROLLOUTS_BUNDLE)
    kubeconfig = _install(cluster, binaries, ROLLOUTS_ACCOUNT, role="argo-rollouts")
    # It can only listen on all interfaces. With an invalid port, it logs an error and continues.
    flags = ("--healthzPort=-1", "--metricsPort=-1", "--leader-elect=false")
    env = {"POD_NAMESPACE": ROLLOUTS_ACCOUNT[0]}
    with _running(cluster, binaries / "rollouts-controller", flags, kubeconfig, env) as process:
        yield process


@contextmanager
def kustomize_controller(cluster: Cluster) -> Generator[Process]:
    """Install and run kustomize-controller. The CRDs of Flux's sources must be installed."""
    binaries = build(FLUX_BUNDLE)
    kubeconfig = _install(cluster, binaries, FLUX_ACCOUNT, role="cluster-admin")
    flags = ("--metrics-addr=0", "--health-addr=0", "--no-remote-bases")
    env = {"RUNTIME_NAMESPACE": FLUX_ACCOUNT[0]}
    with _running(cluster, binaries / "kustomize-controller", flags, kubeconfig, env) as process:
        yield process


def _install(cluster: Cluster, binaries: Path, account: tuple[str, str], *, role: str) -> Path:
    """Apply the manifests of a bundle, and return the kubeconfig of its service account."""
    namespace, name = account
    applied = cluster.kubectl("apply", "--server-side", "-o", "name", "-f", binaries / "manifests")
    cluster.wait_until_in_force(applied.stdout.split())
    cluster.kubectl("create", "namespace", namespace)
    cluster.kubectl("create", "serviceaccount", name, "--namespace", namespace)
    binding = (f"--clusterrole={role}", f"--serviceaccount={namespace}:{name}")
    cluster.kubectl("create", "clusterrolebinding", name, *binding)
    return cluster.service_account_kubeconfig(namespace, name)


@contextmanager
def _running(
    cluster: Cluster, program: Path, flags: tuple[str, ...], kubeconfig: Path, env: dict[str, str]
) -> Generator[Process]:
    home = cluster.state / program.name
    home.mkdir()
    env = {"HOME": str(home), "TMPDIR": str(home), "KUBECONFIG": str(kubeconfig), **env}
    process = cluster.process(program.name, [program, *flags], env=env)
    process.start()
    try:
        yield process
    finally:
        terminate_all([process])
