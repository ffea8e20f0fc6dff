"""The cluster of `make test-node`, in which the chart is installed and the operator runs as pods."""

import os
from collections.abc import Iterator

import pytest

from devcluster import Cluster, Options, Source, start
from tests.support.cluster.team import Team


@pytest.fixture(scope="session")
def cluster() -> Iterator[Cluster]:
    # Without this check, the tests would drain a node of the user's current cluster.
    if not os.environ.get("COUNTERSIGN_NODE_TESTS"):
        pytest.skip("these tests require real nodes: run `make test-node`")
    with start(Options(Source.CURRENT, install=False)) as running:
        yield running


@pytest.fixture
def team(cluster: Cluster) -> Iterator[Team]:
    """A namespace in which all operations are allowed. Its pods are stopped after the test."""
    created = Team.new(cluster, "all")
    yield created
    created.kubectl("delete", "namespace", created.namespace, "--wait=false")
