"""Approvers read hidden values themselves, and hiding them turns off no safeguard."""

import json
import shlex

import pytest

from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy
from tests.support.cluster.steps import steps
from tests.support.cluster.team import temporary_team

OLD = {"COMMIT": "9f86d08", "STRIPE_KEY": "made-up-old-key"}
RELEASE = "kubectl set env deployment/web COMMIT=60303ae"


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        team.deploy(replicas=1)
        set_env(team, **OLD)
        yield team


def set_env(team, **values):
    team.kubectl("set", "env", "deployment/web", *(f"{k}={v}" for k, v in values.items()))
    team.settled()


def variables(team):
    [main] = team.get("Deployment", "web")["spec"]["template"]["spec"]["containers"]
    return {each["name"]: each["value"] for each in main["env"]}


def test_a_reader_of_the_object_sees_its_old_values_and_a_log_no_credential(team):
    people = People(team)
    team.propose("it", action=f"{RELEASE} STRIPE_KEY-")
    team.planned("it")
    in_log = people.run("admin", "show", "it").out
    assert "9f86d08 → 60303ae" in in_log
    assert OLD["STRIPE_KEY"] not in in_log
    assert OLD["STRIPE_KEY"] in people.typed("admin", "show", "it").out
    team.kubectl("create", "rolebinding", "a", "--clusterrole=countersign-viewer", "--user=audit")
    assert "(hidden) → 60303ae" in people.run("admin", "show", "it", "--as=audit").out

    team.approve("it")
    team.ended("it")
    assert "9f86d08 → 60303ae" in people.run("admin", "show", "it").out
    people.run("agent", "undo", "it", "--name=undo")
    team.planned("undo")
    assert "60303ae → 9f86d08" in people.run("admin", "show", "undo").out

    team.propose("back", action="kubectl rollout undo deployment/web")
    team.planned("back")
    shown = people.run("admin", "show", "back").out
    assert "60303ae → 9f86d08" in shown
    assert "Only its readers" not in shown
    assert "Only its readers can see them." in people.run("admin", "show", "back", "--as=audit").out


@pytest.mark.extended
def test_a_hidden_argument_that_stays_does_not_look_changed(team):
    def patch(path, value):
        step = {"op": "add", "path": f"/spec/template/spec/containers/0/{path}", "value": value}
        return ["patch", "deployment/web", "--type=json", "-p", json.dumps([step])]

    team.kubectl(*patch("args", ["--config=/etc/web.yaml"]))
    team.settled()
    team.propose("it", action=shlex.join(["kubectl", *patch("args/0", "--verbose")]))
    team.planned("it")
    shown = People(team).run("admin", "show", "it").out
    assert "'--config=(hidden)' → --verbose '--config=(hidden)'" in " ".join(shown.split())


def test_scaling_leaves_the_plan_valid_and_a_hotfix_does_not(team):
    for name in ("scaled", "fixed"):
        team.propose(name, action=f"kubectl set env deployment/web COMMIT={name}-1")
        team.planned(name)
        if name == "scaled":
            team.kubectl("scale", "deployment/web", "--replicas=2")
            team.settled()
            team.approve(name)
            assert team.ended(name)["plan"]["revision"] == 1
    set_env(team, COMMIT="hotfix-1")
    shown = People(team).run("admin", "show", "fixed").out
    assert "possibly in a hidden value" in " ".join(shown.split())
    assert "hotfix-1" not in shown  # It is not the value that the plan was made for.
    team.approve("fixed")
    assert team.planned("fixed", revision=2)["phase"] == "Pending"
    assert variables(team)["COMMIT"] == "hotfix-1"


@pytest.mark.extended
def test_a_release_with_a_commit_is_rolled_back_by_default_and_recognized_later(team):
    main = {"name": "main", "env": [{"name": "COMMIT", "value": "60303ae"}]}
    pod = {"containers": [main], "nodeSelector": {"no": "node"}}
    patch = json.dumps({"spec": {"progressDeadlineSeconds": 2, "template": {"spec": pod}}})
    action = f"kubectl patch deployment/web -p '{patch}'"
    status = team.executed("release", action=action, observeFor="1s")
    assert (status["outcome"]["change"], variables(team)) == ("RolledBack", OLD)
    assert OLD["COMMIT"] not in json.dumps(status)

    team.propose("again", action=action)
    assert team.planned("again")["plan"]["setback"]["request"] == "release"


@pytest.mark.extended
def test_the_only_approver_can_undo_a_hidden_value_alone(team):
    apply_policy(team, undoAlone={"within": "1h"})
    team.executed("release", action=RELEASE, user="alice")
    People(team).run("alice", "undo", "release", "--name=undo", "--yes")
    assert (team.ended("undo")["phase"], variables(team)) == ("Succeeded", OLD)


def test_renaming_a_variable_does_not_reveal_it_to_the_next_step(team):
    set_env(team, SALT="swordfish")
    step = {"op": "replace", "path": "/spec/template/spec/containers/0/env/2/name", "value": "A"}
    rename = f"kubectl patch deployment/web --type=json -p '{json.dumps([step])}'"
    team.propose("one", action=rename, dryRun=True)
    team.propose("two", **steps(rename, "kubectl set env deployment/web A-"), dryRun=True)
    assert team.ended("one")["phase"] == "Succeeded"
    assert "moves a hidden value" in team.ended("two")["message"]
    assert "swordfish" not in json.dumps(team.requests())
