"""A namespace for each test, and its users at their terminals."""

import pytest

from tests.support.cluster.plugin import People
from tests.support.cluster.team import Team


@pytest.fixture
def people(team: Team) -> People:
    """All users. Deployment web has one replica and is rolled out."""
    team.deploy(replicas=1)
    team.settled()
    return People(team)
