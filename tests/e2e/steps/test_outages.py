"""A repair that starts from an outage, from its plan to its undo."""

import pytest

from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.results import final_pods
from tests.support.cluster.steps import UNSCHEDULABLE, partial_repair, steps
from tests.support.objects.workloads import workload

pytestmark = pytest.mark.extended


def requested_cpu(team):
    container = team.get("Deployment", "web")["spec"]["template"]["spec"]["containers"][0]
    return container["resources"]["requests"]["cpu"]


def test_a_repair_that_helps_in_part_stays_and_can_be_undone(team):
    people, spec = People(team), partial_repair(team)
    apply_policy(team, rollbackOnFailure=True)
    team.propose("fix", **spec)
    team.planned("fix")
    shown = " ".join(people.run("alice", "show", "fix").out.split())
    assert "has 0 of 3 pods ready (Unschedulable). A rollback would return to that state." in shown
    team.approve("fix")
    status = team.ended("fix")
    delete_policies(team)
    assert (status["phase"], requested_cpu(team)) == ("Failed", "10m"), status["message"]
    assert "the change was kept because it has helped" in status["message"]
    assert (status["workloads"][0]["baseline"]["ready"], final_pods(status)) == (0, [(2, 3)])
    team.assert_event("fix", "RollbackSkipped")
    assert people.run("agent", "undo", "fix", "--name", "back").status == 0
    assert team.planned("back")["plan"]["steps"][-1]["changes"][0]["after"] == "9k"


def test_wait_can_return_at_the_first_sign_of_trouble(team):
    team.add(workload("Deployment"))
    team.propose("release", **steps(UNSCHEDULABLE, rollbackOnFailure=True))
    team.planned("release")
    team.approve("release")
    said = People(team).run("agent", "wait", "release", "--fail-fast")
    assert said.status == 1
    error = " ".join(said.err.split())
    assert "web may be failing." in error
    assert "New pods could not be scheduled." in error
    assert "--roll-back" in error.partition("To roll it back now:")[2]
    assert error.endswith("/release is still Executing.")
    assert team.request("release")["status"]["phase"] == "Executing"
