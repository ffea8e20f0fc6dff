"""The shared cluster without its operator, because these tests kill operators and servers."""

from collections.abc import Iterator, Mapping
from contextlib import ExitStack
from typing import Protocol

import pytest

from devcluster import Cluster, OperatorProcess
from tests.support.cluster.own_operators import without_operator

SETTINGS = {"COUNTERSIGN_SWEEP_SECONDS": "5"}
"""With the usual Lease of 15 seconds, because a busy machine loses shorter ones."""


@pytest.fixture(scope="package")
def cluster(cluster: Cluster) -> Iterator[Cluster]:
    """No operator runs but those that a test starts."""
    with without_operator(cluster):
        yield cluster


class StartOperator(Protocol):
    """Start one more operator."""

    def __call__(
        self, name: str, env: Mapping[str, str] = SETTINGS, *, wait: bool = True
    ) -> OperatorProcess: ...


@pytest.fixture
def start_operator(cluster: Cluster) -> Iterator[StartOperator]:
    """Stop what a test starts, even if it fails, so that the next operator leads alone."""
    with ExitStack() as stack:

        def start_one(
            name: str, env: Mapping[str, str] = SETTINGS, *, wait: bool = True
        ) -> OperatorProcess:
            operator = cluster.start_operator(name=name, env=env, wait=wait)
            stack.callback(lambda: operator.alive() and operator.terminate())
            return operator

        yield start_one
