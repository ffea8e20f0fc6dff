"""A control plane without the operator, and a request on it as far as people have brought it.

The people are those of the test cluster: alice and bob may sign low and medium, carol and erin every
tier, dave low and medium (but propose nothing); agent only proposes, eve only reads, gitops records.
"""

from __future__ import annotations

import uuid
from collections.abc import Iterator

import pytest

from devcluster import Cluster
from tests.support.cluster.admission import ACTION, Request, accepted, create
from tests.support.cluster.caller import Caller
from tests.support.cluster.own_operators import without_operator
from tests.support.cluster.roles import bind_team_roles


def new_namespace(cluster: Cluster) -> str:
    """A namespace; it goes with the cluster."""
    name, admin = f"admission-{uuid.uuid4().hex[:8]}", Caller(cluster)
    admin.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}).accepted()
    bind_team_roles(cluster, name)
    return name


@pytest.fixture(scope="package")
def cluster(cluster: Cluster) -> Iterator[Cluster]:
    """No operator may plan or decide what these tests leave undecided."""
    with without_operator(cluster):
        yield cluster


@pytest.fixture
def namespace(cluster: Cluster) -> str:
    """A namespace of the test's own."""
    return new_namespace(cluster)


@pytest.fixture
def proposed(cluster: Cluster, namespace: str) -> Request:
    """A request of agent's that nobody has planned yet."""
    accepted(create(cluster, namespace, "agent", {"action": ACTION}))
    return Request(cluster, namespace, "fix")


@pytest.fixture
def planned(proposed: Request) -> Request:
    """A request of agent's, planned, of low risk."""
    return proposed.plan()


@pytest.fixture(scope="module")
def shared_namespace(cluster: Cluster) -> str:
    """A namespace for tests that change nothing in it."""
    return new_namespace(cluster)
