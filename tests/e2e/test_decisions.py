"""How requests are decided, by users and by time."""

import json
from datetime import UTC, datetime, timedelta

import pytest

from tests.support.cluster.caller import RejectedError, request_object
from tests.support.cluster.team import Team, condition
from tests.support.eventually import eventually

RESTART = "kubectl rollout restart deployment/web"
OTHER_PLAN = "sha256:" + "0" * 64


@pytest.fixture
def web(team: Team) -> Team:
    """A namespace with a Deployment that is rolled out."""
    team.deploy("web", replicas=1)
    team.settled()
    return team


def untouched(team: Team) -> bool:
    return bool(team.get("deployment", "web")["metadata"]["generation"] == 1)


def withdraw(team: Team, name: str, user: str) -> None:
    """A server-side apply without a signature withdraws the user's own."""
    body = request_object(name, signatures=[])
    team.by(user).apply(body, team.namespace, manager=user).accepted()


def call_off(team: Team, name: str, user: str) -> None:
    change = {"spec": {"cancelled": True}}
    team.by(user).merge("ApprovalRequest", team.namespace, name, change).accepted()


# --- Users ----------------------------------------------------------------------------------------


def test_one_denial_decides(web: Team) -> None:
    web.propose("r", action=RESTART, requiredSignatures=2)
    web.planned("r")
    web.sign("r", user="alice")
    web.sign("r", user="bob", decision="Deny", comment="not on a Friday")
    status = web.ended("r")
    assert status["phase"] == "Denied"
    approved = condition(status, "Approved")
    assert (approved["status"], approved["reason"]) == ("False", "Denied")
    assert "bob" in approved["message"]
    assert "not on a Friday" in approved["message"]
    with pytest.raises(RejectedError, match="has been decided"):
        web.sign("r", user="dave")
    web.assert_events("r", "Planned", "Denied")
    assert untouched(web)


def test_a_forged_phase_approves_nothing_and_users_can_still_sign(web: Team) -> None:
    web.propose("r", action=RESTART)
    web.planned("r")
    by_hand = json.dumps({"status": {"phase": "Approved"}})
    web.kubectl("patch", "approval", "r", "--subresource=status", "--type=merge", "-p", by_hand)
    web.assert_events("r", "Planned", "NotApproved")
    assert "To approve it, run" in web.events("r")[-1]["note"]
    web.when("r", lambda status: status["phase"] == "Pending")
    assert untouched(web)
    web.sign("r")
    assert web.ended("r")["phase"] == "Succeeded"


def test_the_requester_can_cancel_a_request(web: Team) -> None:
    web.propose("r", action=RESTART)
    web.planned("r")
    with pytest.raises(RejectedError):
        call_off(web, "r", "eve")
    call_off(web, "r", "agent")
    status = web.ended("r")
    assert status["phase"] == "Cancelled"
    assert condition(status, "Approved")["reason"] == "Cancelled"
    assert "nothing was done" in status["message"]
    with pytest.raises(RejectedError, match="has been decided"):
        web.sign("r")
    assert untouched(web)


def test_a_signature_can_be_withdrawn_and_given_again(web: Team) -> None:
    # Created, not applied: `kubectl apply --server-side` makes the fields of a client-side apply
    # its own at the first signature, and would take them away again with the second.
    web.propose("r", action=RESTART, requiredSignatures=2)
    assert web.planned("r")["signed"] == "0/2"
    web.sign("r", user="alice")
    web.when("r", lambda status: status["signed"] == "1/2")
    withdraw(web, "r", "alice")
    web.when("r", lambda status: status["signed"] == "0/2")
    web.sign("r", user="bob")
    web.when("r", lambda status: status["signed"] == "1/2")
    assert untouched(web)
    web.sign("r", user="dave")
    status = web.ended("r")
    assert (status["phase"], status["signed"]) == ("Succeeded", "2/2")
    approved = condition(status, "Approved")["message"]
    assert "bob" in approved
    assert "dave" in approved
    assert "alice" not in approved


def test_a_request_of_high_risk_needs_two_signatures_of_those_who_may(web: Team) -> None:
    web.propose("r", action="kubectl scale deployment/web --replicas=0")
    planned = web.planned("r")
    assert (planned["riskLevel"], planned["signed"]) == ("high", "0/2")
    with pytest.raises(RejectedError, match="is high risk"):
        web.sign("r", user="alice")
    web.sign("r", user="carol")
    web.when("r", lambda status: status["signed"] == "1/2")
    assert untouched(web)
    web.sign("r", user="admin")
    assert web.ended("r")["phase"] == "Succeeded"
    assert web.get("deployment", "web")["spec"]["replicas"] == 0


def test_the_requester_can_raise_the_risk_and_not_lower_it(web: Team) -> None:
    web.propose("raised", action=RESTART, riskLevel="critical")
    web.propose("lowered", action=RESTART, riskLevel="low")
    raised, lowered = web.planned("raised"), web.planned("lowered")
    assert (raised["riskLevel"], raised["requiredSignatures"]) == ("critical", 2)
    assert (lowered["riskLevel"], lowered["requiredSignatures"]) == ("medium", 1)
    with pytest.raises(RejectedError, match="is critical risk"):
        web.sign("raised", user="bob")


def test_the_requester_can_ask_for_more_signatures_and_not_for_fewer(web: Team) -> None:
    web.propose("more", action=RESTART, requiredSignatures=3)
    web.propose("fewer", action=f"{RESTART} ", riskLevel="high", requiredSignatures=1)
    assert web.planned("more")["signed"] == "0/3"
    assert web.planned("fewer")["signed"] == "0/2"
    for user in ("alice", "bob"):
        web.sign("more", user=user)
    web.when("more", lambda status: status["signed"] == "2/3")
    web.sign("more", user="dave")
    assert web.ended("more")["phase"] == "Succeeded"


# --- Time -----------------------------------------------------------------------------------------


def test_a_request_expires_by_itself(web: Team) -> None:
    web.propose("r", action=RESTART, expiresAfter="2s")
    status = web.ended("r")
    assert status["phase"] == "Expired"
    approved = condition(status, "Approved")
    assert (approved["status"], approved["reason"]) == ("False", "Expired")
    assert "create a new request" in approved["message"]
    with pytest.raises(RejectedError, match="has been decided"):
        web.sign("r")
    assert untouched(web)


def test_an_approved_request_waits_for_its_time_and_reports_until_when(web: Team) -> None:
    web.propose("r", action=RESTART, notBefore="2999-01-01T00:00:00Z")
    web.planned("r")
    web.sign("r")
    status = web.when("r", lambda s: condition(s, "Approved")["reason"] == "NotBefore")
    assert (status["phase"], status["signed"]) == ("Pending", "1/1")
    assert "2999-01-01T00:00:00" in status["message"]
    assert untouched(web)


def test_an_approved_request_runs_when_its_time_has_come(web: Team) -> None:
    moment = datetime.now(UTC) + timedelta(seconds=4)
    web.propose("r", action=RESTART, notBefore=moment.isoformat())
    web.planned("r")
    web.sign("r")
    status = web.ended("r")
    assert status["phase"] == "Succeeded"
    assert datetime.fromisoformat(status["approvedAt"]) >= moment


def test_a_dry_run_is_planned_and_no_more(web: Team) -> None:
    web.propose("r", action=RESTART, dryRun=True)
    status = web.ended("r")
    assert status["phase"] == "Succeeded"
    assert condition(status, "Planned")["status"] == "True"
    assert condition(status, "Approved")["reason"] == "DryRun"
    assert condition(status, "Executed") == {}
    assert status["plan"]["steps"][0]["changes"]
    assert untouched(web)


# --- Plans ----------------------------------------------------------------------------------------


def test_a_signature_on_another_plan_is_rejected(web: Team) -> None:
    web.propose("r", action=RESTART)
    web.planned("r")
    with pytest.raises(RejectedError, match="is for a different plan"):
        web.sign("r", plan=OTHER_PLAN)
    assert untouched(web)


def test_a_target_that_changed_before_the_signature_makes_the_plan_stale(web: Team) -> None:
    web.propose("r", action=RESTART)
    first = web.planned("r")["plan"]["digest"]
    web.kubectl("rollout", "restart", "deployment/web")
    web.settled()
    web.sign("r")
    status = web.planned("r", revision=2)
    assert status["phase"] == "Pending"
    assert status["signed"] == "0/1"
    assert status["plan"]["digest"] != first
    assert [entry["plan"] for entry in web.request("r")["spec"]["signatures"]] == [first]
    assert condition(status, "Executed") == {}
    assert "stale" in json.dumps(status["timeline"])
    [event] = eventually(
        lambda: [event for event in web.events("r") if event["reason"] == "Stale"],
        what="the Event",
    )
    assert "The operator tries to plan it again. That needs new approvals" in event["note"]
    assert web.revisions("web") == 2  # The one that came in between.
    # The same entry once more would change nothing in server-side apply: name the new plan.
    web.sign("r", plan=status["plan"]["digest"])
    done = web.ended("r")
    assert done["phase"] == "Succeeded"
    stamp = web.get("deployment", "web")["metadata"]["annotations"]["countersign.dev/executed"]
    assert stamp == done["uid"]
    assert web.revisions("web") == 3


def test_a_recreated_target_is_another_target(web: Team) -> None:
    web.propose("r", action=RESTART)
    first = web.planned("r")["plan"]["steps"][0]["target"]["uid"]
    web.kubectl("delete", "deployment", "web", "--cascade=foreground")
    web.deploy("web", replicas=1)
    new = web.settled()["metadata"]["uid"]
    web.sign("r")
    status = web.planned("r", revision=2)
    assert status["phase"] == "Pending"
    assert status["plan"]["steps"][0]["target"]["uid"] == new != first
    assert untouched(web)
    web.sign("r", user="bob")
    assert web.ended("r")["phase"] == "Succeeded"
    assert web.revisions("web") == 2


def test_a_change_that_the_signature_is_not_about_does_not_void_it(web: Team) -> None:
    web.propose("r", action=RESTART)
    web.planned("r")
    web.kubectl("label", "deployment", "web", "team=a")
    web.sign("r")
    status = web.ended("r")
    assert status["phase"] == "Succeeded"
    assert status["plan"]["revision"] == 1


def test_a_scale_to_the_current_number_changes_nothing(web: Team) -> None:
    web.propose("r", action="kubectl scale deployment/web --replicas=1")
    assert condition(web.planned("r"), "Planned")["reason"] == "NoChange"
    web.sign("r")
    status = web.ended("r")
    assert status["phase"] == "Succeeded"
    assert condition(status, "Executed")["reason"] == "NoChange"
    assert status["result"]["changed"] is False
    assert "undo" not in status
    assert untouched(web)
