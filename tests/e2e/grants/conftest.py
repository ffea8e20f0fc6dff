"""A namespace for which nothing has been granted."""

from collections.abc import Iterator

import pytest

from devcluster import Cluster, OperatorProcess
from tests.support.cluster.policies import delete_policies
from tests.support.cluster.team import Team, temporary_team


@pytest.fixture
def team(cluster: Cluster, operator: OperatorProcess) -> Iterator[Team]:
    """It has no executor service account."""
    with temporary_team(cluster, operator, None) as team:
        yield team
        delete_policies(team)
