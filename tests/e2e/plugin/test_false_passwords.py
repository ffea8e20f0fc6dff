"""A requester can state that a value is no password, and an approver then checks it."""

import json

import pytest

from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.steps import env_of, planned_steps
from tests.support.cluster.team import condition, temporary_team
from tests.support.objects.workloads import config_map


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        yield team
        delete_policies(team)


def test_the_error_shows_the_option_and_no_policy_approves_the_statement(people: People):
    team, action = people.team, "kubectl set env deployment/web STOP_TOKEN=end-of-text"
    apply_policy(team, autoApprove={"riskAtMost": "high"}, rollbackOnFailure=True, observeFor="1s")
    rejected = people.run("agent", "propose", action)
    assert "--not-password=STOP_TOKEN" in rejected.err
    assert not team.requests()

    people.run("agent", "propose", action, "--name=fix", "--not-password=STOP_TOKEN")
    status = team.when("fix", lambda status: status.get("missingSignatures"))
    shown = " ".join(people.run("carol", "show", "fix").out.split())
    assert "states that there is no password in STOP_TOKEN" in shown
    assert "end-of-text" in shown
    withdrawn = team.kubectl(
        "patch", "approval/fix", "--type=merge", '-p={"spec":{"notPasswords":null}}', check=False
    )
    assert "spec.notPasswords cannot be changed" in withdrawn.stderr

    team.approve("fix")
    status = team.ended("fix")
    assert condition(status, "Verified")["status"] == "True", status["message"]
    assert env_of(team.get("Deployment", "web")) == {"STOP_TOKEN": "end-of-text"}
    assert "end-of-text" not in json.dumps([team.knowledge(status["uid"]), team.events("fix")])
    team.propose("plain", action="kubectl set env deployment/web STOP_TOKEN-")
    assert team.ended("plain")["phase"] == "Succeeded"  # It states nothing, so the policy applies.


def test_a_file_with_a_stated_value_is_shown_and_rolled_back(people: People):
    team = people.team
    team.create(config_map("app", ini="stop_token = eos\nauth = on\n"))
    patch = json.dumps({"data": {"ini": "stop_token = eos\nauth = off\n"}})
    actions = f"kubectl patch cm app -p '{patch}' && kubectl wait --for=delete cm/app --timeout=1s"
    options = ("--name=fix", "--not-password=stop_token", "--rollback-on-failure")
    assert people.run("agent", "propose", actions, *options).status == 0
    team.planned("fix")
    assert "auth = off" in people.run("carol", "show", "fix").out
    team.approve("fix")
    assert team.ended("fix")["phase"] == "Failed"
    assert team.get("ConfigMap", "app")["data"]["ini"].endswith("auth = on\n")


def test_approvers_see_an_argument_that_is_added_beside_an_old_password(people: People):
    team, path = people.team, "/spec/template/spec/containers/0/args"
    old = [{"op": "add", "path": path, "value": ["--password", "hunter2"]}]
    team.patch("Deployment", "web", old, form="json")
    patch = json.dumps([{"op": "add", "path": f"{path}/-", "value": "--insecure"}])
    team.propose("fix", action=f"kubectl patch deployment web --type=json -p '{patch}'")
    assert "hunter2" not in json.dumps(team.planned("fix"))
    assert "--insecure" in people.run("carol", "show", "fix").out


@pytest.mark.extended
def test_stated_values_that_a_patch_has_added_are_rolled_back(people: People):
    team = people.team
    before = team.get("Deployment", "web")["spec"]
    added = {"args": ["--page-token", "eos"], "env": [{"name": "STOP_TOKEN", "value": "eos"}]}
    patch = {"spec": {"template": {"spec": {"containers": [{"name": "main", **added}]}}}}
    fails = "kubectl wait --for=delete deploy/web --timeout=1s"
    actions = f"kubectl patch deploy web -p '{json.dumps(patch)}' && {fails}"
    options = ("--name=fix", "--not-password=--page-token,STOP_TOKEN", "--rollback-on-failure")
    assert people.run("agent", "propose", actions, *options).status == 0
    [step] = planned_steps(team.planned("fix"))
    assert "eos" not in json.dumps(step["undo"])
    team.approve("fix")
    assert team.ended("fix")["phase"] == "Failed"
    assert team.get("Deployment", "web")["spec"] == before
