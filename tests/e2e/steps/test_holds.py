"""Holds on the real API server. The tests apply as Flux does; tests/argocd has the real Argo CD."""

import json
import os

import pytest

from countersign.operations.objects.gitops import TRACKING_ID
from tests.support.cluster.caller import FORMS, Answer, place, request_object
from tests.support.cluster.holds import (
    HELD,
    HOLD,
    argo_cd_applies,
    held,
    in_git,
    lines,
    outcome,
    scale,
    sync,
    values,
)
from tests.support.cluster.kubernetes import needs_holds
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.steps import FAILING_ROLLOUT, steps
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map

V1 = "example/web:1"
IMAGE = "spec/template/spec/containers/main/image"


def ask(team: Team, user: str, kind: str, name: str, body: JsonObject, sub: str = "") -> Answer:
    return team.by(user).ask("PATCH", place(kind, team.namespace, name, sub), body, FORMS["merge"])


@pytest.mark.oldest
@needs_holds
def test_a_hold_is_planned_only_where_it_can_work(team: Team) -> None:
    sync(team)
    team.propose("r", **steps(scale(3), hold="4h"))
    status = team.when("r", lambda status: "plan" in status or status.get("phase") == "Failed")
    if os.environ.get("COUNTERSIGN_KUBERNETES") == "1.31":
        assert status["phase"] == "Failed"
        assert "requires Kubernetes 1.36 or later" in status["message"]
        return
    assert status["plan"]["safeguards"]["holdSeconds"] == 4 * 3600
    assert status["plan"]["summary"].startswith("With a hold of 4h: Scale")
    assert not status["plan"].get("warnings")
    team.propose("plain", action=scale(3))
    [warning] = team.planned("plain")["plan"]["warnings"]
    assert warning.endswith(f"propose -n {team.namespace} --hold 4h '{scale(3)}'")
    team.propose("restart", **steps("kubectl rollout restart deployment/web", hold="1h"))
    assert "There is nothing to hold" in team.ended("restart")["message"]
    for spec, why in [
        (steps(scale(3), hold="169h"), "between 1s and 168h"),
        (steps(scale(3), hold="1h", holdEnded=True), "no hold that can be ended"),
    ]:
        team.by("agent").create(request_object("bad", **spec), team.namespace).refused(why, 422)


@needs_holds
def test_only_an_approved_request_starts_a_hold_and_only_its_users_end_it(team: Team) -> None:
    uid = sync(team)["metadata"]["uid"]
    forged = {HOLD: "spec/replicas\t1\t9\t2999-01-01T00:00:00Z\tr"}
    only_approved = "Only an approved request can start or change a hold"
    both = {"metadata": {"labels": {HELD: uid}, "annotations": forged}}
    assert lines(ask(team, "admin", "Deployment", "web", both).accepted()) == []
    copy_of = {**in_git(), "metadata": {"name": "forged", "annotations": forged}}
    own = {"metadata": {"labels": {HELD: team.create(copy_of)["metadata"]["uid"]}}}
    assert lines(ask(team, "admin", "Deployment", "forged", own).accepted()) == []

    people = People(team)
    assert (
        people.run(
            "agent", "propose", scale(3), "--name=r", "--hold=1h", "--wait", "--for=planned"
        ).status
        == 0
    )
    team.approve("r")
    team.when("r", lambda status: "hold" in status)
    live = team.get("Deployment", "web")
    assert lines(live) == [["spec/replicas", "1", "3"]]
    longer = {HOLD: live["metadata"]["annotations"][HOLD].replace("\t20", "\t29")}
    body = {"metadata": {"annotations": longer}}
    # No mutating policy sees a subresource, so this reaches the backstop.
    ask(team, "admin", "Deployment", "web", body, "status").refused(only_approved)
    edited = ask(team, "admin", "Deployment", "web", {**body, "spec": {"minReadySeconds": 1}})
    assert (
        edited.accepted()["metadata"]["annotations"][HOLD] == live["metadata"]["annotations"][HOLD]
    )
    copy = in_git(3)
    copy["metadata"] = {**both["metadata"], "name": "copy"}
    copy["metadata"]["annotations"] = {HOLD: live["metadata"]["annotations"][HOLD]}
    team.create(copy)
    assert values(sync(team, {**in_git(), "metadata": {"name": "copy"}})) == (1, V1)

    def end(user: str, **spec: object) -> Answer:
        return ask(team, user, "ApprovalRequest", "r", {"spec": {"holdEnded": True, **spec}})

    end("gitops").refused("Only the requester and users who can approve")
    end("alice", holdEndedBy="carol").refused("your own user name")
    end("alice", hold="9h").refused("cannot be changed", 422)
    assert "Deployment/web" in people.run("alice", "holds").out
    assert "The change is held until" in people.run("alice", "show", "r").out
    assert people.run("alice", "release", "r").status == 0
    assert outcome(team, "r") == "Ended"
    assert team.request("r")["status"]["hold"]["message"].startswith("The hold was ended by alice.")
    team.assert_event("r", "HoldEnded")
    end("alice", holdEnded=None).refused("cannot be resumed", 422)
    end("carol", holdEndedBy="carol").refused("no hold that can be ended", 422)
    assert json.loads(people.run("alice", "holds", "-o", "json").out)["items"] == []
    assert values(sync(team)) == (1, V1)


@pytest.mark.extended
def test_steps_a_rollback_and_an_undo_leave_the_right_fields_held(team: Team) -> None:
    git = in_git(A="1", B="2", C="3")
    sync(team, git)
    team.settled()
    image = "kubectl set image deployment/web main=example/web:fix"
    held(team, "first", scale(0), image, "kubectl set env deployment/web A- C-", scale(2))
    first = lines(team.get("Deployment", "web"))
    assert first[:2] == [["spec/replicas", "1", "2"], [IMAGE, f'"{V1}"', '"example/web:fix"']]
    live = sync(team, git)
    assert values(live) == (2, "example/web:fix")
    assert live["spec"]["template"]["spec"]["containers"][0]["env"] == [{"name": "B", "value": "2"}]

    rolls_back = {"rollbackOnFailure": True, "verify": {"enabled": True}}
    status = held(team, "fails", scale(3), FAILING_ROLLOUT, **rolls_back)
    assert (status["phase"], status["hold"]["state"]) == ("Failed", "Ended")
    live = sync(team, git)
    assert (values(live), lines(live)) == ((2, "example/web:fix"), first)

    held(team, "second", scale(4))
    assert values(sync(team, git)) == (4, "example/web:fix")
    team.executed("undo", action=scale(2), undoes="second", verify={"enabled": False})
    assert outcome(team, "second") == "Ended"
    assert team.request("second")["status"]["hold"]["message"].endswith("the change was undone.")
    live = sync(team, git)
    assert (values(live), lines(live)) == ((2, "example/web:fix"), first)
    status = team.when("first", lambda status: "helped" in status)
    assert status["helped"]["reason"] != "Reverted"
    assert "completedOn" not in status

    team.delete("ApprovalRequest", "first")
    team.becomes("Deployment", "web", lambda live: not lines(live), "to be released")


@pytest.mark.extended
def test_the_later_check_accepts_held_and_superseded_changes_and_a_hold_expires(team: Team) -> None:
    sync(team, config_map("kept", color='"red"\n'))
    sync(team, config_map("other", color="red", size="s"))
    sync(team)
    patch = json.dumps([{"op": "replace", "path": "/data/color", "value": "blue"}])
    held(team, "kept", f"kubectl patch configmap/kept --type=json -p '{patch}'")
    assert sync(team, config_map("kept", color='"red"\n'))["data"] == {"color": "blue"}
    manifest = json.dumps(config_map("other", color="blue", size="m"))
    apply = {"type": "Apply", "apply": {"manifest": manifest, "forceConflicts": True}}
    held(team, "other", steps=[{"operation": apply}])
    assert sync(team, config_map("other", color="red", size="s"))["data"]["size"] == "m"
    assert sync(team, config_map("other", color="green", size="s"))["data"]["size"] == "m"
    sync(team, config_map("other", color="green", size="m"))
    held(team, "short", scale(2), hold="8s")  # It also expires if the step comes later than that.

    status = team.when("short", lambda status: status["hold"]["state"] != "Held")
    assert status["hold"]["state"] == "Expired"
    assert lines(team.get("Deployment", "web")) == []
    assert team.ended("kept")["helped"]["answer"] == "Yes"
    status = team.when("other", lambda status: "completedOn" in status)
    assert (status["hold"]["state"], status["helped"]["answer"]) == ("Superseded", "Unknown")
    sync(team, config_map("kept", color="blue"))
    assert outcome(team, "kept") == "Persisted"
    team.when("kept", lambda status: "completedOn" in status)
    for name, state in (("short", "Expired"), ("other", "Superseded")):
        team.assert_event(name, f"Hold{state}")
        assert team.wide_row(name)["HOLD"] == state
    team.assert_event("kept", "Succeeded")
    team.assert_events("kept", "Planned", "Approved", "Succeeded")


def test_policies_limit_holds(team: Team) -> None:
    sync(team)
    team.propose("long", **steps(scale(2), hold="25h"))
    assert "The longest hold allowed is 24h" in team.ended("long")["message"]
    try:
        apply_policy(team, maxHold="48h", autoApprove={"riskAtMost": "high"})
        team.propose("manual", **steps(scale(2), hold="25h"))
        team.planned("manual")
        team.when("manual", lambda status: status.get("missingSignatures"))
        apply_policy(team, maxHold="2h", autoApprove={"riskAtMost": "high", "holdAtMost": "1h"})
        assert team.ended("manual")["phase"] == "Denied"
        team.propose("short", **steps(scale(2), hold="1h", verify={"enabled": False}))
        eventually(lambda: lines(team.get("Deployment", "web")), what="an automatic hold")
    finally:
        delete_policies(team)


@pytest.mark.extended
def test_a_rollback_to_a_revision_from_before_the_adoption_keeps_the_tracking_id(
    team: Team,
) -> None:
    team.create(in_git())
    team.settled()
    team.propose("early", **steps(scale(2), hold="1h"))
    assert "never synced it, sync it first" in team.ended("early")["message"]
    git = in_git(image="example/web:2")
    git["metadata"]["annotations"] = {TRACKING_ID: f"shop:apps/Deployment:{team.namespace}/web"}
    argo_cd_applies(team, git)
    team.settled()
    held(team, "back", "kubectl rollout undo deployment/web")
    live = team.get("Deployment", "web")
    assert [path for path, *_ in lines(live)] == [IMAGE]
    assert TRACKING_ID in live["metadata"]["annotations"]
