"""Only an approver of its risk can end an observed request as a success."""

import re

import pytest

from countersign.cli.plugin.exits import Exit
from countersign.lifecycle.execution.observation.early_finish import EARLY_FINISH_POLICY
from tests.support.cluster.caller import request_object
from tests.support.cluster.plugin import People, without_colours
from tests.support.cluster.policies import wait_for_admission_policy
from tests.support.cluster.steps import UNSCHEDULABLE, env_of, steps
from tests.support.cluster.team import condition
from tests.support.cluster.users import grant

QUEUE = "kubectl set env deployment/web QUEUE=orders"
OBSERVED = steps(QUEUE, rollbackOnFailure=True, observeFor="1h")


def observe(team):
    wait_for_admission_policy(team, EARLY_FINISH_POLICY)
    team.propose("fix", **OBSERVED)
    team.planned("fix")
    team.approve("fix")
    team.when("fix", lambda status: status.get("progress", {}).get("observedSince"))


def patch(team, caller, **spec):
    return caller.merge("ApprovalRequest", team.namespace, "fix", {"spec": spec})


@pytest.mark.oldest
def test_an_approver_keeps_a_healthy_change_and_the_pipeline_continues(web):
    observe(web)
    people = People(web)
    assert "cancel fix" in people.run("alice", "show", "fix").out.partition("To keep it now")[2]
    assert "To keep it now" not in people.run("agent", "show", "fix").out
    assert "cannot turn off its checks" in people.run("agent", "cancel", "fix", "--keep").err

    left = people.typed("agent", "wait", "fix", keys="\x03", after=" more.", width=200)
    watched = " ".join(without_colours(left.out).split())
    assert left.status == Exit.INTERRUPTED
    assert watched.count("The change is in place.") == 1
    assert watched.count("The operator continues to observe it if you leave.") == 1
    assert re.search(r"\[[#-]{20}\] Observing for (1h|5\dm(\d+s)?) more\.", watched)

    assert people.run("alice", "cancel", "fix", "--keep", "-m", "Looks good.").status == 0
    waited = people.run("agent", "wait", "fix")
    assert waited.status == 0
    assert re.search(r"BEFORE +AT \d\d:\d\dZ\n +Ready pods +1/1 +1/1\n", waited.out)
    status = web.ended("fix")
    assert (status["progress"]["keptBy"], condition(status, "Verified")) == ("alice", {})
    assert env_of(web.get("Deployment", "web")) == {"QUEUE": "orders"}
    assert "Kept by alice (Looks good.)" in people.run("bob", "show", "fix").out
    patch(web, web.by("alice"), keep=False).refused("cannot be changed")


@pytest.mark.oldest
def test_admission_rejects_every_other_way_to_set_the_field(web):
    observe(web)
    alice, admin, keep = web.by("alice"), web.by("admin"), {"cancelled": True, "keep": True}
    patch(web, alice, keep=True).refused("only with spec.cancelled")
    patch(web, alice, **keep, rollBack=True).refused("cannot be combined")
    patch(web, alice, **keep, cancelledBy="").refused("requires your name")

    grant(web.cluster, web.namespace, "lou", "approvalrequests", "get,patch")
    grant(web.cluster, web.namespace, "lou", "approvalrequests", "approve", "low")
    patch(web, admin.acting_as("lou"), **keep).refused("countersign-approver-medium")

    agent = admin.acting_as(f"system:serviceaccount:{web.namespace}:bot", "system:masters")
    patch(web, agent, **keep).refused("Agents cannot")

    # A plain cancellation does not make any of that easier.
    patch(web, admin.acting_as("lou"), cancelled=True, cancelledBy="lou").accepted()
    patch(web, admin.acting_as("lou"), keep=True).refused("countersign-approver-medium")
    patch(web, web.by("agent"), keep=True, cancelledBy="agent").refused("proposed this request")
    patch(web, alice, keep=True).refused("cancelledBy")
    patch(web, web.by("agent"), cancelledBy="agent").refused("cannot be changed")
    patch(web, web.by("agent"), rollBack=True, cancelledBy="alice").refused("cancelledBy: agent")
    grant(web.cluster, web.namespace, "eve", "approvalrequests", "get,patch")
    patch(web, admin.acting_as("eve"), rollBack=True, cancelledBy="eve").refused("can stop it")
    assert web.request("fix")["status"]["phase"] == "Executing"

    patch(web, alice, keep=True, cancelledBy="alice").accepted()
    patch(web, web.by("bob"), rollBack=True, cancelledBy="bob").refused("spec.")
    assert web.ended("fix")["phase"] == "Failed"
    assert env_of(web.get("Deployment", "web")) == {"QUEUE": "orders"}


def test_the_default_rollback_can_still_be_started_after_a_plain_cancellation(web):
    web.propose("fix", action=QUEUE, observeFor="1h")
    web.planned("fix")
    web.approve("fix")
    web.when("fix", lambda status: status.get("progress", {}).get("observedSince"))
    people = People(web)
    assert "still observed" in people.run("alice", "cancel", "fix").out
    web.when("fix", lambda status: "It is still observed" in status["message"])
    assert people.run("bob", "cancel", "fix", "--roll-back").status == 0
    assert web.ended("fix")["outcome"]["change"] == "RolledBack"
    assert env_of(web.get("Deployment", "web")) == {}


def test_keeping_an_unfinished_change_is_no_success(web):
    web.propose("fix", action=UNSCHEDULABLE)
    web.planned("fix")
    web.approve("fix")
    web.when("fix", lambda status: status.get("outcome", {}).get("change") == "Applied")
    assert People(web).run("alice", "cancel", "fix", "--keep").status == 0
    status = web.ended("fix")
    assert (status["phase"], status["outcome"]["change"]) == ("Failed", "Applied")


@pytest.mark.parametrize("proposer", ["requestedBy", "submittedBy"])
def test_a_user_who_may_approve_cannot_keep_what_they_proposed(web, proposer):
    names = {"requestedBy": "bob", "submittedBy": "admin"}
    web.create(request_object("fix", **OBSERVED, **names), user="admin")
    web.planned("fix")
    caller = web.by(names[proposer])
    patch(web, caller, cancelled=True, keep=True).refused("proposed this request")


def test_only_a_canceled_request_can_be_created_with_the_field(web):
    agent = web.by("agent")
    running = request_object("fix", **OBSERVED, keep=True)
    agent.create(running, web.namespace).refused("only with spec.cancelled")
    web.propose("copy", **OBSERVED, keep=True, cancelled=True)
    assert web.ended("copy")["phase"] == "Cancelled"
