"""An engineer on call approves their own request, and a colleague reviews it afterward.

Each abuse is tried against the real API server and the operator.
"""

import csv
import io
import json
from dataclasses import replace

import pytest

from tests.support.cluster.caller import request_object
from tests.support.cluster.on_call import BREAK_GLASS, OnCall
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies, policy_object
from tests.support.cluster.steps import env_of
from tests.support.cluster.team import condition, temporary_team
from tests.support.cluster.users import grant
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, workload

pytestmark = pytest.mark.oldest
RESTART = "kubectl rollout restart deployment/web"
QUEUE = "kubectl set env deployment/web QUEUE=orders"
TO_ZERO = "kubectl scale deployment/web --replicas=0"
NOT_OWN = "proposed this request and cannot approve or deny it"


@pytest.fixture
def night(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        yield OnCall.of(team)
        delete_policies(team)


def is_untouched(team):
    return team.get("Deployment", "web")["metadata"]["generation"] == 1


def review(team, caller, **fields):
    entry = {"reviewer": caller.name, "verdict": "Accept"} | fields
    return caller.merge("ApprovalRequest", team.namespace, "r", {"spec": {"review": entry}})


@pytest.mark.core
def test_one_engineer_repairs_alone_and_a_colleague_reviews_it(night):
    team, people = night.team, People(night.team)

    def olga(*arguments):
        return people.run("admin", *arguments, "--as=olga", "--as-group=on-call")

    assert "approve r" in olga("propose", RESTART, "--name=r").err.partition("approve it alone")[2]
    assert "members of on-call can approve their own" in " ".join(olga("approve", "r").err.split())
    assert olga("approve", "r", "--break-glass", "-m", "It is down.", "-y").status == 0
    assert olga("wait", "r", "--for=end").status == 0

    status = team.ended("r")
    assert (status["phase"], status["signed"], team.revisions()) == ("Succeeded", "alone", 2)
    approval = {"mode": "BreakGlass", "signers": ["olga"], "reason": "It is down."}
    assert status["approval"] == approval | {"ownRequest": True, "reviewWithin": "72h"}
    assert (status["review"]["state"], status.get("completedOn")) == ("Open", None)
    assert condition(status, "Approved")["message"].startswith(
        "Proposed and approved by olga alone"
    )
    assert "by the requester alone" in team.knowledge(status["uid"])["content"]

    assert "you proposed it" in olga("review", "r", "--accept").err
    assert not olga("list", "--to-sign", "-o", "name").out
    assert "has to review this" in " ".join(people.run("alice", "list", "--to-sign").out.split())
    assert not people.run("alice", "list", "--to-sign", "--phase=Pending", "-o", "name").out
    assert "review r" in people.run("alice", "show", "r").out.partition("To object to it")[2]
    assert people.run("alice", "review", "r", "--object", "-m", "=It could wait.").status == 0

    reviewed = team.when("r", lambda status: status.get("completedOn"))
    assert (reviewed["review"]["state"], reviewed["result"]) == ("Objected", status["result"])
    team.assert_event("r", "ReviewObjected")
    assert "alice has already reviewed it" in people.run("bob", "review", "r", "--accept").err
    assert not people.run("bob", "list", "--to-sign", "-o", "name").out
    history = " ".join(people.run("alice", "history").out.split())
    assert "by olga alone. alice has reviewed it, and objects." in history
    [row] = csv.DictReader(io.StringIO(people.run("alice", "history", "-o", "csv").out))
    assert row["Approval"] == "break-glass by the requester alone: It is down."
    assert (row["Reviewed by"], row["Review"]) == ("alice", "Objected")
    assert (row["Reviewed at"][:2], row["Review comment"]) == ("20", "'=It could wait.")


@pytest.mark.extended
def test_the_requester_learns_of_a_freeze_before_they_approve(night):
    frozen = {"from": "2020-01-01T00:00:00Z", "to": "2100-01-01T00:00:00Z"}
    night.allow(freezeWindows=[{"name": "sale", "absolute": frozen}])
    for command in (("propose", RESTART, "--name=r"), ("approve", "r", "--break-glass", "-m=Down")):
        said = People(night.team).run("admin", *command, "--as=olga", "--as-group=on-call").err
        assert (
            "sale" in " ".join(said.split()).partition("Your own approval will not start it yet")[2]
        )
    assert not night.team.request("r")["spec"].get("signatures")


def test_only_a_user_with_the_named_verb_can_approve_their_own_request(night):
    team, admin = night.team, night.team.by("admin")
    bot = admin.acting_as(f"system:serviceaccount:{team.namespace}:bot", "on-call")
    grant(team.cluster, team.namespace, "wild", "approvalrequests", "*")
    grant(team.cluster, team.namespace, "wild", "approvalrequests", "*", "medium")
    team.kubectl(
        "create", "rolebinding", "g", "--clusterrole=countersign-break-glass", "--user=carol"
    )
    callers = {
        "developer": admin.acting_as("dana", "agents"),
        "agent": team.by("agent"),
        "account": replace(bot, acting=(*bot.acting, ("Impersonate-Uid", "as-with-a-token"))),
        "wildcard": admin.acting_as("wild"),
        "wildcard-on-call": admin.acting_as("wild", "on-call"),
        "administrator": admin.acting_as("root", "system:masters", "on-call"),
        "approver": team.by("carol"),
    }
    for name, caller in callers.items():
        night.propose(name, caller, action=RESTART)
        night.sign(name, caller, groups=[]).refused(NOT_OWN)
    assert is_untouched(team)


def test_the_verb_allows_nothing_but_the_requester_s_own_break_glass(night):
    team, gitops = night.team, night.team.by("gitops")
    night.propose("r", action=RESTART)
    night.sign("r", breakGlass=False).refused(NOT_OWN)
    night.sign("r", decision="Deny").refused(NOT_OWN)
    night.sign("r", recordedBy="olga").refused("requires the sign-as verb")
    night.sign("r", comment=" ").refused("breakGlass requires a comment", 422)
    night.sign("r", signer="alice", groups=[]).refused("cannot approve or deny for alice")
    night.sign("r", team.by("admin").acting_as("otto", "on-call")).refused(
        "cannot approve resource"
    )

    night.propose("agents", team.by("agent"), action=RESTART)
    night.sign("agents").refused("cannot approve resource")
    alone = ("approve", "agents", "--break-glass", "-m=Down", "--as=olga", "--as-group=on-call")
    assert "propose the change yourself" in " ".join(People(team).run("admin", *alone).err.split())

    # Git and chat record entries for others, and Git also proposes for them.
    night.sign("r", gitops, signer="olga", recordedBy="gitops").refused(NOT_OWN)
    grant(team.cluster, team.namespace, "relay", "approvalrequests", "get,patch")
    grant(team.cluster, team.namespace, "relay", "approvalrequests", "relay", "medium")
    chat = {"signer": "olga", "recordedBy": "relay", "chatLink": "telegram-1"}
    night.sign("r", team.by("admin").acting_as("relay"), **chat).refused(NOT_OWN)
    night.propose("git", gitops, action=RESTART, requestedBy="olga", submittedBy="gitops")
    night.sign("git").refused(NOT_OWN)

    entry = {"signer": "olga", "groups": ["on-call"], "breakGlass": True, "comment": "Down."}
    unplanned = request_object("early", action=RESTART, signatures=[entry])
    night.engineer.create(unplanned, team.namespace).refused(NOT_OWN)
    night.propose("critical", action=RESTART, riskLevel="critical")
    night.sign("critical").refused(NOT_OWN)
    assert is_untouched(team)


def test_the_operator_ignores_an_own_approval_of_a_plan_that_needs_other_users(night):
    team = night.team
    team.create(config_map("old"))

    def patch(**container):
        template = {"spec": {"containers": [{"name": "main", **container}]}}
        body = json.dumps({"spec": {"template": template}})
        return {"action": f"kubectl patch deploy/web -p '{body}'"}

    new = {"type": "Apply", "apply": {"manifest": json.dumps(workload("Deployment", "new"))}}
    cases = {
        "command": ({"action": "kubectl exec deploy/web -- ls"}, "needs an approver"),
        "deletion": ({"action": "kubectl delete configmap old"}, "deletes an object"),
        "root": (patch(securityContext={"runAsUser": 0}), "securityContext.runAsUser"),
        "secret": (patch(envFrom=[{"secretRef": {"name": "db"}}]), "secretRef.name"),
        "image": (
            {"action": "kubectl set image deploy/web main=other/app:1"},
            "another image repository",
        ),
        "workload": ({"operation": new}, "of the kind Deployment"),
        "others": ({"action": RESTART, "requiredSignatures": 1}, "requires other approvers"),
    }
    for name, (spec, reason) in cases.items():
        assert reason in night.propose(name, **spec)["ownApproval"]["whyNot"], name
        night.sign(name).accepted()
        assert reason in night.why_ignored(name)
    said = People(team).run("admin", "show", "command", "--as=olga", "--as-group=on-call")
    assert "break-glass is not possible either" in " ".join(said.out.split())
    assert is_untouched(team)


def test_an_own_approval_is_no_part_of_a_quorum_and_needs_every_policy(night):
    team = night.team
    night.allow(ownRequests={"riskAtMost": "medium"})
    assert night.propose("high", action=TO_ZERO)["requiredSignatures"] == 2
    night.sign("high").accepted()
    team.sign("high", user="carol", plan=team.planned("high")["plan"]["digest"])
    assert "allows at most medium" in night.why_ignored("high")
    assert team.request("high")["status"]["signed"] == "1/2"

    for stricter in ({"signatures": 2}, {"breakGlass": {"groups": ["on-call"]}}):
        name = apply_policy(team, "stricter", **stricter)
        request = next(iter(stricter)).lower()
        night.propose(request, action=RESTART)
        night.sign(request).accepted()
        assert night.why_ignored(request) == f"policy {name} has no breakGlass.ownRequests"
    said = People(team).run("admin", "withdraw", request, "--as=olga", "--as-group=on-call")
    assert (said.status, team.request(request)["spec"].get("signatures", [])) == (0, [])
    assert is_untouched(team)


def test_an_own_approval_is_for_one_plan(night):
    team = night.team
    first = night.propose("r", action=QUEUE)["plan"]["digest"]
    team.kubectl("set", "env", "deployment/web", "QUEUE=other")
    night.sign("r").accepted()
    team.planned("r", revision=2)
    assert "the plan digest" in night.why_ignored("r")
    night.sign("r", plan=first, comment="Again.").refused("for a different plan", 422)
    assert env_of(team.get("Deployment", "web")) == {"QUEUE": "other"}


def test_the_requester_can_neither_keep_the_change_nor_avoid_its_rollback(night):
    team = night.team
    night.allow(observe_for="1h")
    night.propose("r", action=QUEUE)
    night.sign("r").accepted()
    team.when("r", lambda status: status.get("progress", {}).get("observedSince"))

    def cancel(**spec):
        change = {"spec": {"cancelled": True, "cancelledBy": "olga", **spec}}
        return night.engineer.merge("ApprovalRequest", team.namespace, "r", change)

    review(team, team.by("alice")).refused("cannot be reviewed yet", 422)
    cancel(keep=True).refused("cannot turn off its checks")
    cancel().accepted()
    status = team.ended("r")
    assert (status["outcome"]["change"], status["review"]["state"]) == ("RolledBack", "Open")
    assert not env_of(team.get("Deployment", "web"))


def test_an_undo_breaks_the_glass_again(night):
    night.allow(undoAlone={"within": "1h"})
    night.repair("r", action=QUEUE)
    said = People(night.team).run("admin", "undo", "r", "--as=olga", "--as-group=on-call")
    [undo] = night.team.requests().keys() - {"r"}
    assert (f"approve {undo}" in said.err, "did not approve" in said.err) == (True, False)
    assert night.team.planned(undo)["phase"] == "Pending"
    night.sign(undo).accepted()
    assert night.team.ended(undo)["review"]["state"] == "Open"
    assert not env_of(night.team.get("Deployment", "web"))
    night.team.when("r", lambda status: status.get("undoneBy"))
    inbox = " ".join(People(night.team).run("alice", "list", "--to-sign").out.split())
    assert f"was undone by {undo}" in inbox


def test_only_another_approver_of_its_risk_can_review_and_only_once(night):
    team, admin = night.team, night.team.by("admin")
    night.repair("r", action=TO_ZERO)
    review(team, night.engineer).refused("cannot review it")
    review(team, admin.acting_as("olga", "sre-leads")).refused("cannot review it")
    review(team, team.by("alice")).refused("requires the role countersign-approver-high")
    review(team, team.by("gitops"), reviewer="carol").refused("requires the role")
    account = admin.acting_as(f"system:serviceaccount:{team.namespace}:bot", "sre-leads")
    review(team, account).refused("Service accounts cannot review")
    review(team, team.by("carol"), reviewer="erin").refused("requires your own name")
    review(team, team.by("carol"), verdict="Object").refused("requires a comment", 422)

    review(team, team.by("carol")).accepted()
    team.when("r", lambda status: status["review"]["state"] == "Accepted")
    review(team, team.by("erin")).refused("cannot be changed", 422)
    removal = {"spec": {"review": None}}
    admin.merge("ApprovalRequest", team.namespace, "r", removal).refused("cannot be removed", 422)


def test_break_glass_for_another_user_is_reviewed_by_a_third_and_an_approval_is_not(night):
    team = night.team
    night.allow(signatures=2, groups=["sre-leads"])
    team.kubectl(
        "create", "rolebinding", "g", "--clusterrole=countersign-break-glass", "--user=carol"
    )
    may = {"sub": "medium", "namespace": team.namespace}
    eventually(
        lambda: team.by("carol").may("break-glass", "approvalrequests", **may), what="a role"
    )
    night.propose("r", team.by("agent"), action=RESTART)
    night.sign("r", team.by("carol"), groups=["sre-leads"]).accepted()
    assert "ownRequest" not in team.ended("r")["approval"]
    review(team, team.by("carol")).refused("cannot review it")
    review(team, team.by("alice")).accepted()

    assert "review" not in team.executed("usual", action=QUEUE)
    entry = {"spec": {"review": {"reviewer": "alice", "verdict": "Accept"}}}
    team.by("alice").merge("ApprovalRequest", team.namespace, "usual", entry).refused(
        "no open review"
    )


def test_a_request_that_is_created_with_a_review_never_runs(night):
    forged = request_object("r", action=RESTART, review={"reviewer": "alice", "verdict": "Accept"})
    night.engineer.create(forged, night.team.namespace).accepted()
    status = night.team.ended("r")
    assert (condition(status, "Planned")["reason"], status.get("review")) == ("Restored", None)
    assert is_untouched(night.team)


def test_a_policy_cannot_allow_own_requests_without_a_review_and_a_rollback(night):
    def create(**require):
        body = policy_object(night.team.namespace, night.team.namespace, **require)
        return night.team.by("admin").create(body, dryRun="All")

    unreviewed = {key: value for key, value in BREAK_GLASS.items() if key != "reviewWithin"}
    critical = BREAK_GLASS | {"ownRequests": {"riskAtMost": "critical"}}
    create(breakGlass=BREAK_GLASS).refused("requires rollbackOnFailure", 422)
    create(breakGlass=unreviewed, rollbackOnFailure=True).refused("requires reviewWithin", 422)
    create(breakGlass=critical, rollbackOnFailure=True).refused("Unsupported value", 422)
