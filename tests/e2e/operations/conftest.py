"""A namespace for each test, cleaned up afterward, and one operator for each worker."""

from collections.abc import Iterator

import pytest

from devcluster import Cluster, OperatorProcess
from tests.support.cases import Case
from tests.support.cluster.team import Team, temporary_team
from tests.support.objects.workloads import WIDGET_CRD


@pytest.fixture(scope="session")
def widgets(cluster: Cluster) -> None:
    """Install a third-party kind."""
    Team(cluster, "default").create(WIDGET_CRD)
    cluster.wait_until_in_force([f"customresourcedefinition/{WIDGET_CRD['metadata']['name']}"])


@pytest.fixture
def team(cluster: Cluster, operator: OperatorProcess, widgets: None) -> Iterator[Team]:
    """A namespace for one test. Objects that the test creates outside it are also removed."""
    with temporary_team(cluster, operator, "all") as team:
        yield team


def named(case: Case) -> str:
    """A case's id in the names of tests."""
    return case.name
