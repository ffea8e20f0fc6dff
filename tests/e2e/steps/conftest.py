"""The steps in these tests use all kinds of operations."""

from __future__ import annotations

import pytest

from tests.support.cluster.team import Team


@pytest.fixture
def team(cluster, operator) -> Team:
    assert operator.alive()
    return Team.new(cluster, "all")
