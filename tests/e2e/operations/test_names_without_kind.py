"""A name without a kind is looked up with the permissions of the executor service account."""

import pytest

from tests.support.cluster.team import Team, condition


@pytest.mark.extended
def test_a_name_is_accepted_while_exactly_one_workload_has_it(team: Team) -> None:
    team.deploy(replicas=1)
    team.settled()
    status = team.executed("one", action="擴容 web 到 2 個副本")
    assert (status["phase"], status["target"]) == ("Succeeded", "Deployment/web")
    assert team.get("Deployment", "web")["spec"]["replicas"] == 2

    team.deploy(kind="StatefulSet", replicas=1)
    team.propose("two", action="restart web")
    assert condition(team.ended("two"), "Planned")["reason"] == "Invalid"
    team.propose("none", action="restart api")
    assert condition(team.ended("none"), "Planned")["reason"] == "TargetNotFound"
