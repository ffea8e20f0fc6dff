"""Starts the cluster of the demo."""

import time
from collections.abc import Generator
from contextlib import contextmanager
from pathlib import Path

import yaml

from devcluster import Cluster, OperatorProcess, Options, Source, start
from devcluster.credentials.kubeconfig import write_private
from devcluster.demo.chat import Chat
from devcluster.demo.story import Story
from devcluster.demo.terminal import Terminal
from devcluster.older_kubernetes import build_as_last_resort
from devcluster.programs.binaries import find_binaries
from devcluster.programs.builder import build
from devcluster.system.progress import spinner

_NAMESPACE = "shop"
_OPERATOR_ENV = {
    "COUNTERSIGN_APPROVER_GROUPS": '["sre", "owners", "sre-leads"]',
    "COUNTERSIGN_OBSERVE_SECONDS": "5",
}


@contextmanager
def demo_cluster(
    terminal: Terminal,
    story: Story,
    chat: Chat | None = None,
    *,
    may_be_older: bool = False,
    kwok: bool = False,
) -> Generator[tuple[Cluster, OperatorProcess]]:
    """Start a cluster with the operator and two Deployments, and stop it at the end.

    With `may_be_older`, an older Kubernetes is preferred to a build: see `older_kubernetes`. With
    `kwok`, pods have logs and run Jobs, but the outage of the story does not happen.
    """
    # Not the default source, which could be an existing cluster.
    binaries = find_binaries(Source.AUTO, build_as_last_resort if may_be_older else build)
    terminal.say(story.starting.format(cluster=f"Kubernetes {binaries.version}"))
    started = time.monotonic()
    cluster = start(Options(Source.AUTO, kwok=kwok), binaries)
    try:
        with spinner("Starting the operator", quiet=False):
            env = {**_OPERATOR_ENV, **story.settings}
            env |= chat.settings(cluster.state) if chat is not None else {}
            operator = cluster.start_operator(env=env, wait=False)
            _create_namespace(cluster)
            operator.wait_until_ready()
        terminal.lines(story.started.format(seconds=time.monotonic() - started))
        with operator.restarted():
            yield cluster, operator
    finally:
        with spinner("Stopping everything", quiet=False):
            cluster.stop()


def _create_namespace(cluster: Cluster) -> None:
    """Create the namespace with its Deployments, and make it the default of all users."""
    cluster.kubectl("create", "namespace", _NAMESPACE)
    config = yaml.safe_load(cluster.kubeconfig.read_text())
    for item in config["contexts"]:
        item["context"]["namespace"] = _NAMESPACE
    write_private(cluster.kubeconfig, yaml.safe_dump(config, sort_keys=False))
    cluster.kubectl("countersign", "setup", "--allow", "restart,scale,env,patch,image,resources")
    cluster.kubectl("create", "--filename", Path(__file__).with_name("checkout.yaml"))
    cluster.kubectl("create", "deployment", "web", "--image=example/web:1", "--replicas=3")
    cluster.kubectl("rollout", "status", "deployment/web", "--timeout=60s")
    cluster.kubectl("wait", "deployment/checkout", "--for=jsonpath={.status.replicas}=3")
    cluster.kubectl("wait", "pods", "--selector=app=checkout", "--for=condition=Initialized")
