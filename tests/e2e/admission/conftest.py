"""A control plane without the operator, and requests in several stages.

The users are those of the test cluster. alice and bob may approve low and medium risk, and carol
and erin every level. dave may approve low and medium risk, but not propose. agent only proposes,
eve only reads, and gitops records signatures.
"""

import uuid
from collections.abc import Iterator

import pytest

from devcluster import Cluster
from tests.support.cluster.admission import ACTION, Request, accepted, create
from tests.support.cluster.caller import Caller
from tests.support.cluster.own_operators import without_operator
from tests.support.cluster.roles import bind_team_roles


def new_namespace(cluster: Cluster) -> str:
    """A namespace that is removed with the cluster."""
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
    """A request by agent that is not planned yet."""
    accepted(create(cluster, namespace, "agent", {"action": ACTION}))
    return Request(cluster, namespace, "fix")


@pytest.fixture
def planned(proposed: Request) -> Request:
    """A planned low-risk request by agent."""
    return proposed.plan()


@pytest.fixture(scope="module")
def shared_namespace(cluster: Cluster) -> str:
    """A namespace for tests that change nothing in it."""
    return new_namespace(cluster)
