"""Fixtures that several tests of the operator share."""

from collections.abc import Iterator

import pytest

from tests.support.cluster.policies import delete_policies
from tests.support.cluster.team import Team


@pytest.fixture
def web(team: Team) -> Iterator[Team]:
    """A namespace with a Deployment of one replica; its policies are deleted after the test."""
    team.deploy("web", replicas=1)
    team.settled()
    yield team
    delete_policies(team)
