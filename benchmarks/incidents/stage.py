"""What generated incidents and those of the shop both need in the cluster."""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from benchmarks.incidents.incident import JsonObject
from devcluster import Cluster
from tests.support.cluster.team import TERMINAL, Team

_LONGEST = 1500
"""Seconds after which a request that has not ended is an error."""


@contextmanager
def namespace(cluster: Cluster) -> Iterator[Team]:
    """A new namespace, which is deleted when the block ends."""
    team = Team.new(cluster, "all")
    try:
        yield team
    finally:
        team.kubectl("delete", "namespace", team.namespace, "--wait=false")


def last_node(team: Team) -> tuple[str, str]:
    """Return the name and the address of a node that runs pods."""
    node = max(team.every("Node"), key=lambda each: each["metadata"]["name"])
    address = next(a["address"] for a in node["status"]["addresses"] if a["type"] == "InternalIP")
    return node["metadata"]["name"], address


def approve(team: Team, name: str, spec: JsonObject) -> None:
    """Propose a request, and approve its plan."""
    team.propose(name, **spec)
    team.planned(name)
    team.approve(name)


def wait_for_the_end(team: Team, name: str) -> None:
    until(lambda: team.request(name)["status"]["phase"] in TERMINAL, f"the end of {name}")


def until(is_done: Callable[[], bool], what: str, seconds: float = _LONGEST) -> None:
    """Wait for a condition. Raises TimeoutError."""
    deadline = time.monotonic() + seconds
    while not is_done():
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited {seconds} s for {what}")
        time.sleep(1)
