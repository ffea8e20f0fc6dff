"""What was rolled back, undone or overtaken does not return without an approver who was warned."""

import json
import re
import shlex
from datetime import UTC, datetime

import pytest

from countersign.cli.plugin.exits import Exit
from tests.support.cluster.caller import place, request_object
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.team import condition, temporary_team
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, workload

UNDO = "kubectl rollout undo deployment/web"
STUCK = {
    "progressDeadlineSeconds": 1,
    "template": {
        "spec": {
            "nodeSelector": {"pool": "missing"},
            "containers": [{"name": "main", "image": "example/web:3"}],
        }
    },
}
BAD_RELEASE = f"kubectl patch deployment/web -p '{json.dumps({'spec': STUCK})}'"


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        team.deploy(replicas=1)
        team.settled()
        yield team
        delete_policies(team)


def image(tag):
    return f"kubectl set image deployment/web main=example/web:{tag}"


def setback(team, name, revision=1, **spec):
    if spec:
        team.propose(name, **spec)
    return team.planned(name, revision)["plan"].get("setback")


def shown(team, *words, user="carol"):
    said = People(team).run(user, *words)
    return " ".join(f"{said.out} {said.err}".split())


def undo(team, original, name):
    assert People(team).run("alice", "undo", original, "--name", name, "-y").status == 0
    team.planned(name)
    if team.when(name, is_decided)["phase"] == "Pending":
        team.sign(name, user="carol")
    assert team.ended(name)["phase"] == "Succeeded"
    team.when(original, lambda status: status.get("undoneBy"))


def is_decided(status):
    approved = condition(status, "Approved")
    return approved.get("status") == "True" or approved.get("reason") == "SignaturesMissing"


def after_the_second_of(request):
    """Creation times have whole seconds, and requests of the same second have no order."""
    created = datetime.fromisoformat(request["metadata"]["creationTimestamp"])
    eventually(lambda: (datetime.now(UTC) - created).total_seconds() > 1, what="the next second")


@pytest.mark.extended
def test_rollout_undo_after_a_rollback_is_warned_of_and_offers_another_revision(team):
    team.executed("second", action=image(2))
    ended = team.executed(
        "third", steps=[{"action": BAD_RELEASE}], rollbackOnFailure=True, observeFor="1s"
    )
    assert ended["outcome"]["change"] == "RolledBack"
    team.settled()
    proposed = shown(team, "propose", UNDO, "--name=night", user="alice")
    for text in (proposed, shown(team, "show", "night"), shown(team, "list", "--to-sign")):
        assert "Return web to image 3 ! Brings back image 3. Request third was rolled back" in text
    command = re.search(r"To return to image 1 instead: kubectl countersign (.*? -n \S+)", proposed)
    said = shown(team, *shlex.split(command[1]), "--name=instead", user="alice")
    assert "Return web to image 1" in said
    assert setback(team, "instead") is None
    assert "warning: Brings back image 3." in shown(team, "approve", "night", "-y")


def as_file():
    body = workload("Deployment", "web")
    body["spec"]["template"]["spec"]["containers"][0]["env"] = [{"name": "POOL", "value": "5"}]
    return {"type": "Apply", "apply": {"manifest": json.dumps(body)}}


@pytest.mark.extended
def test_an_undone_change_is_recognized_in_another_form_until_it_succeeds_again(team):
    team.executed("monday", action="kubectl set env deployment/web POOL=5")
    undo(team, "monday", "repair")
    apply_policy(team, autoApprove={"riskAtMost": "high"})
    assert setback(team, "dry", operation=as_file(), dryRun=True)["undoneBy"] == "repair"
    assert setback(team, "tuesday", operation=as_file())["request"] == "monday"
    # The plan is stored first, and the next write adds why it needs an approver.
    status = team.when("tuesday", lambda status: "Not approved automatically" in status["message"])
    assert status["phase"] == "Pending"
    team.approve("tuesday")
    assert team.ended("tuesday")["phase"] == "Succeeded"
    team.kubectl("set", "env", "deployment/web", "POOL-")
    assert setback(team, "wednesday", action="kubectl set env deployment/web POOL=5") is None


def test_an_undone_setting_of_a_config_map_is_remembered(team):
    team.create(config_map(pool="1"))
    action = """kubectl patch configmap/settings -p '{"data": {"pool": "9"}}'"""
    team.executed("monday", steps=[{"action": action}], rollbackOnFailure=True, observeFor="1s")
    undo(team, "monday", "repair")
    assert setback(team, "tuesday", action=action)["change"]["after"] == '"9"'


@pytest.mark.extended
def test_a_playbook_that_scales_up_is_approved_automatically_after_it_was_undone(team):
    scale = "kubectl scale deployment/web --replicas=2"
    target = {"kind": "Deployment", "name": "web"}
    operation = {"type": "Scale", "target": target, "scale": {"replicas": 2}}
    spec = {"title": "More pods", "state": "Approved", "steps": [{"operation": operation}]}
    team.create({**request_object("more"), "kind": "Playbook", "spec": spec})
    apply_policy(team, autoApprove={"riskAtMost": "medium", "requesters": {"users": ["agent"]}})
    for name in ("monday", "tuesday"):
        team.propose(name, action=scale, playbook="more")
        status = team.ended(name)
        assert (status["approval"]["mode"], status["plan"].get("setback")) == ("Automatic", None)
        undo(team, name, f"undo-{name}")
        after_the_second_of(team.request(f"undo-{name}"))


@pytest.mark.extended
def test_undo_alone_still_applies_and_shows_the_warning(team):
    team.executed("second", action=image(2))
    team.executed("night", user="alice", action=UNDO)
    apply_policy(team, undoAlone={"within": "1h"})
    assert "Brings back image 2." in shown(team, "undo", "night", "--name=u", "-y", user="alice")
    assert team.ended("u")["approval"]["mode"] == "Automatic"


@pytest.mark.extended
@pytest.mark.parametrize(("first", "is_outdated"), [("third", True), ("second", False)])
def test_a_request_is_outdated_only_by_a_later_one(team, first, is_outdated):
    after_the_second_of(team.propose("second", action=image(2)))
    team.propose("third", action=image(3))
    last = "second" if is_outdated else "third"
    for name in (first, last):
        team.planned(name)
    for name in (first, last):
        team.approve(name)
        team.ended(first)
    found = setback(team, last, revision=2)
    assert (found and (found["reason"], found["request"])) == (
        ("Outdated", "third") if is_outdated else None
    )


def test_a_requester_cannot_erase_the_memory(team):
    team.executed("monday", action=image(2))
    team.executed("night", action=UNDO)
    agent, path = team.by("agent"), place("ApprovalRequest", team.namespace)
    erased = {"status": {"memory": None}}
    assert agent.ask("DELETE", f"{path}/night").code == 403
    assert agent.merge("ApprovalRequest", team.namespace, "night", erased, sub="status").code == 403
    owner = {"apiVersion": "v1", "kind": "ConfigMap", "name": "gone", "uid": "gone"}
    orphaned = {"metadata": {"ownerReferences": [owner]}}
    assert agent.merge("ApprovalRequest", team.namespace, "night", orphaned).code == 403
    agent.merge("ApprovalRequest", team.namespace, "night", erased)  # The status is ignored here.
    team.propose("dry", action=image(2), dryRun=True)
    assert team.ended("dry")["phase"] == "Succeeded"
    team.propose("canceled", action=image(2))
    assert People(team).run("agent", "cancel", "canceled").status == 0
    assert setback(team, "tuesday", action=image(2))["request"] == "night"


def test_a_requester_learns_nothing_of_another_namespace(cluster, operator, team):
    team.executed("secret-project", action=image(2))
    team.executed("secret-repair", action=UNDO)
    with temporary_team(cluster, operator, "all") as other:
        account = f"--serviceaccount={other.namespace}:countersign-executor"
        team.kubectl("create", "rolebinding", "guest", "--clusterrole=edit", account)
        eventually(lambda: other.has_rights(team.namespace), what="the role binding")
        other.propose("guest", action=f"{image(2)} -n {team.namespace}")
        assert "secret-" not in json.dumps(other.planned("guest"))


def test_a_request_that_can_no_longer_run_is_last_in_the_inbox_and_is_not_approved(team):
    team.deploy("api", replicas=1)
    team.kubectl("create", "rolebinding", "reads", "--clusterrole=view", "--user=carol")
    team.propose("a-dead", action="kubectl set image deployment/api main=other/api:2")
    team.propose("alive", action="kubectl scale deployment/web --replicas=2")
    for name in ("a-dead", "alive"):
        team.planned(name)
    assert re.search("a-dead .* alive ", shown(team, "list", "--to-sign"))
    team.delete("Deployment", "api")
    inbox = shown(team, "list", "--to-sign")
    assert re.search("alive .* a-dead .* It can no longer run: its target was deleted", inbox)
    assert People(team).run("carol", "approve", "a-dead", "-y").status == Exit.REFUSED
    assert not team.request("a-dead")["spec"].get("signatures")
