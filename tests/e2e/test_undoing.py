"""An allowed action can be undone, without a second user if a policy permits it."""

import pytest

from tests.support.cluster.caller import request_object
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.cluster.users import grant
from tests.support.eventually import eventually
from tests.support.objects.workloads import workload

SCALE = "kubectl scale deployment/web --replicas=2"


def undo(team: Team, user: str, name: str) -> JsonObject:
    """Run `kubectl countersign undo` as a user, and return the new request."""
    said = People(team).run(user, "undo", name, "-o", "json")
    assert said.status == 0, said.err
    made: JsonObject = said.json
    return made


def replicas(team: Team) -> int:
    count: int = team.get("Deployment", "web")["spec"]["replicas"]
    return count


@pytest.mark.usefixtures("cluster_wide_roles")
def test_alice_can_undo_what_she_approved_without_a_second_approver(web: Team) -> None:
    apply_policy(web, signatures=1, undoAlone={"within": "1h"})
    assert web.executed("more", user="alice", action=SCALE)["phase"] == "Succeeded"
    name = undo(web, "alice", "more")["metadata"]["name"]
    status = web.ended(name)
    assert status["approval"]["mode"] == "Automatic"
    assert "undoAlone" in status["approval"]["reason"]
    assert replicas(web) == 1
    assert web.request("more")["status"]["undoneBy"] == name
    assert "Undone" in People(web).run("alice", "history").out
    # Neither the same again, nor the undo of the undo.
    web.patch("Deployment", "web", {"spec": {"replicas": 2}})
    for again in ("more", name):
        other = undo(web, "alice", again)["metadata"]["name"]
        web.when(
            other,
            lambda status: condition(status, "Approved").get("reason") == "SignaturesMissing",
            "to wait for somebody else",
        )
    said = People(web).run("alice", "undo", "more")
    assert "was undone before" in " ".join(said.err.split())


def test_without_such_a_policy_another_user_must_approve(web: Team) -> None:
    web.executed("more", user="alice", action=SCALE)
    name = undo(web, "alice", "more")["metadata"]["name"]
    web.planned(name)
    web.sign(name, user="bob")
    assert web.ended(name)["approval"]["signers"] == ["bob"]
    assert replicas(web) == 1


def test_an_account_that_may_pause_a_rollout_may_undo_that(web: Team) -> None:
    web.allow("PauseRollout")
    web.executed("pause", action="kubectl rollout pause deployment/web")
    web.propose("resume", action="kubectl rollout resume deployment/web")
    assert "allows only PauseRollout, not ResumeRollout" in web.ended("resume")["message"]
    name = undo(web, "bob", "pause")["metadata"]["name"]
    web.planned(name)
    web.approve(name)
    assert web.ended(name)["phase"] == "Succeeded"
    assert "paused" not in web.get("Deployment", "web")["spec"]


def test_nothing_else_is_done_in_the_name_of_an_undo(web: Team) -> None:
    apply_policy(web, signatures=1, undoAlone={"within": "1h"})
    web.executed("more", user="alice", action=SCALE)
    scale = "kubectl scale deployment/web --replicas=9"
    web.propose("forged", user="alice", action=scale, undoes="more")
    status = web.ended("forged")
    assert status["phase"] == "Failed"
    assert "This does not undo" in status["message"]


@pytest.mark.oldest
def test_a_user_who_has_left_the_approvers_group_cannot_undo_alone(web: Team) -> None:
    apply_policy(web, signatures=1, undoAlone={"within": "1h"})
    web.propose("more", action=SCALE, requestedBy="agent")
    web.sign("more", groups=["sre"], plan=web.planned("more")["plan"]["digest"])
    spec = {"operation": web.ended("more")["undo"], "undoes": "more", "requestedBy": "alice"}
    grant(web.cluster, web.namespace, "alice", "approvalrequests", "create")
    moved = web.by("admin").acting_as("alice", "developers")
    for name, groups in (("unlisted", {}), ("listed", {"requesterGroups": ["developers"]})):
        moved.create(request_object(name, **spec, **groups), web.namespace).accepted()
        status = web.when(name, is_assessed)
        assert condition(status, "Approved")["reason"] == "SignaturesMissing"
    web.propose("member", user="alice", **spec, requesterGroups=["sre"])
    assert web.ended("member")["approval"]["mode"] == "Automatic"


def is_assessed(status: JsonObject) -> bool:
    return condition(status, "Approved").get("reason") not in (None, "Deciding")


@pytest.mark.extended
def test_an_undo_of_two_operations_is_one_request(web: Team) -> None:
    apply_policy(web, signatures=1, undoAlone={"within": "1h"})
    web.deploy("db", replicas=2)
    action = "kubectl scale deployment/web deployment/db --replicas=3"
    assert web.executed("both", user="alice", action=action)["phase"] == "Succeeded"
    said = People(web).run("alice", "undo", "both", "--name", "back", "-o", "name")
    assert said.status == 0, said.err
    assert web.ended("back")["phase"] == "Succeeded"
    assert (replicas(web), web.get("Deployment", "db")["spec"]["replicas"]) == (1, 2)
    status = web.request("both")["status"]
    assert [(s["step"], s["by"]) for s in status["undoneSteps"]] == [(0, "back"), (1, "back")]
    assert (status["outcome"]["change"], status["outcome"]["health"]) == ("Undone", "Unknown")
    assert status["undoneBy"] == "back"
    uid = web.request("both")["metadata"]["uid"]
    eventually(lambda: "was undone by back" in web.knowledge(uid)["content"], what="the new entry")
    assert web.when("both", lambda status: status.get("completedOn"), "to be complete again")


@pytest.mark.oldest
def test_the_plugin_lists_your_groups_so_that_you_can_undo_alone(web: Team) -> None:
    apply_policy(web, signatures=1, undoAlone={"within": "1h"})
    web.propose("more", action=SCALE, requestedBy="agent")
    web.sign("more", plan=web.planned("more")["plan"]["digest"])
    web.ended("more")
    made = undo(web, "alice", "more")
    assert made["spec"]["requesterGroups"] == ["sre"]
    assert web.ended(made["metadata"]["name"])["approval"]["mode"] == "Automatic"


@pytest.mark.parametrize(("kind", "warns"), [("StatefulSet", True), ("Deployment", False)])
def test_the_undo_of_an_image_warns_if_stored_data_may_be_upgraded(team, kind, warns):
    team.allow("SetImage")
    team.add(workload(kind, replicas=1))
    team.executed("fix", action=f"kubectl set image {kind.lower()}/web '*=example/web:9'")
    assert People(team).run("alice", "undo", "fix", "--name=back", "-o", "name").status == 0
    warnings = team.planned("back")["plan"].get("warnings", ())
    assert any("may have upgraded stored data" in text for text in warnings) == warns
