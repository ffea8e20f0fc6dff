"""The steps in these tests use all kinds of operations."""

import pytest

from tests.support.cluster.team import temporary_team


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        yield team
