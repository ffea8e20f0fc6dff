"""What happens to the target, and how its outcome is judged."""

import json
from typing import Any

import pytest

from tests.support.cluster.team import EXECUTOR, Team, condition
from tests.support.eventually import eventually

RESTART = "kubectl rollout restart deployment/web"


def deploy_stuck(team: Team, **spec: Any) -> None:
    """A Deployment of one ready pod, whose next pods fit on no node."""
    team.deploy("web", replicas=1, **spec)
    team.settled()
    nowhere = {"spec": {"template": {"spec": {"nodeSelector": {"no": "such-node"}}}}}
    team.kubectl("patch", "deployment", "web", "-p", json.dumps(nowhere))


def signed(team: Team, **spec: Any) -> None:
    team.propose("r", **spec)
    team.planned("r")
    team.sign("r")


def test_a_paused_deployment_is_not_restarted_and_the_plan_reports_so(team: Team) -> None:
    team.deploy("web", replicas=1, paused=True)
    team.propose("r", action=RESTART)
    status = team.ended("r")
    assert status["phase"] == "Failed"
    planned = condition(status, "Planned")
    assert planned["reason"] == "Invalid"
    assert "is paused; resume its rollout first." in planned["message"]
    assert team.get("deployment", "web")["metadata"]["generation"] == 1


def test_a_rollout_that_does_not_end_in_time_has_failed(team: Team) -> None:
    deploy_stuck(team)
    signed(team, action=RESTART, verify={"timeout": "6s"})
    under_way = team.when("r", lambda status: status.get("phase") == "Executing")
    assert condition(under_way, "Executed")["status"] == "True"
    assert condition(under_way, "Verified")["reason"] == "Verifying"
    status = team.ended("r")
    assert status["phase"] == "Failed"
    assert condition(status, "Executed")["status"] == "True"
    verified = condition(status, "Verified")
    assert (verified["status"], verified["reason"]) == ("False", "Timeout")
    assert verified["message"] == status["message"]
    assert condition(status, "Recorded")["status"] == "True"
    assert status["result"]["changed"] is True
    team.assert_event("r", "Failed")
    team.assert_events("r", "Planned", "Approved", "Failed")


def test_an_outcome_is_not_awaited_if_verification_is_off(team: Team) -> None:
    deploy_stuck(team)
    signed(team, action=RESTART, verify={"enabled": False})
    status = team.ended("r")
    assert status["phase"] == "Succeeded"
    assert condition(status, "Verified") == {}
    assert "It was not verified." in status["message"]


@pytest.mark.parametrize("allowed", [False, True])
def test_another_namespace_is_reached_only_by_an_account_with_permissions_there(
    team: Team, allowed: bool
) -> None:
    other = Team.new(team.cluster, account=None)
    other.deploy("web", replicas=1)
    other.settled()
    if allowed:
        role = (
            "create",
            "role",
            "restart",
            "--verb=get,patch,watch",
            "--resource=deployments.apps",
        )
        other.kubectl(*role)
        account = f"--serviceaccount={team.namespace}:countersign-executor"
        other.kubectl("create", "rolebinding", "restart", "--role=restart", account)
        eventually(lambda: team.has_rights(other.namespace), what="its rights there")
    team.propose("r", action=f"{RESTART} -n {other.namespace}")
    if not allowed:
        status = team.ended("r")
        planned = condition(status, "Planned")
        assert (status["phase"], planned["reason"]) == ("Failed", "Forbidden")
        assert f"to get deployments.apps in {other.namespace}" in planned["message"]
        assert f"If namespace {other.namespace} exists" in planned["message"]
        assert other.revisions("web") == 1
        return
    team.planned("r")
    team.sign("r")
    assert team.ended("r")["phase"] == "Succeeded"
    assert other.revisions("web") == 2


def test_deleting_the_account_stops_what_is_approved_although_its_role_is_still_bound(
    team: Team,
) -> None:
    team.deploy("web", replicas=1)
    team.settled()
    team.propose("r", action=RESTART)
    team.planned("r")
    team.delete("ServiceAccount", EXECUTOR)
    team.sign("r")
    status = team.ended("r")
    assert (status["phase"], condition(status, "Executed")["reason"]) == ("Failed", "Forbidden")
    assert f"Service account {team.namespace}/{EXECUTOR} does not exist" in status["message"]
    team.propose("new", action=RESTART)
    planned = condition(team.ended("new"), "Planned")
    assert (planned["status"], planned["reason"]) == ("False", "Forbidden")
    assert team.has_rights()
    team.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": EXECUTOR}})
    assert team.executed("again", action=RESTART)["phase"] == "Succeeded"
    assert team.revisions("web") == 2
