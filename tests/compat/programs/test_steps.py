"""Older operators execute no part of a plan of a newer format, and their plugins can show it."""

from __future__ import annotations

import json
from datetime import UTC, datetime

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.api.status_updates import status_changes
from countersign.client import split_steps
from countersign.lifecycle.approval import transitions
from countersign.parsing import parse
from tests.support.cases.objects import apply
from tests.support.cluster.audit_trail import OPERATOR
from tests.support.cluster.caller import FORMS, place
from tests.support.cluster.holds import argo_cd_applies, held, in_git, outcome, sync
from tests.support.cluster.on_call import OnCall
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.steps import partial_repair, pod_of_test, smoke, states, steps
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.objects.builders import approval_of
from tests.support.objects.workloads import config_map, workload
from tests.support.releases import released
from tests.support.services.shop_page import shop_page

pytestmark = pytest.mark.extended

SCALE = "kubectl scale deployment/web --replicas=2"
QUEUE = "kubectl set env deployment/web QUEUE=orders"
SPECS = {"steps": steps(SCALE, QUEUE), "action": {"action": SCALE}}
"""A policy adds the rollback to both. An older operator can read the second one."""


def record_approval(team: Team, name: str) -> None:
    """Write the status that this version writes right before it executes a request."""
    team.approve(name)
    request = ApprovalRequest.model_validate(team.request(name))
    status = transitions.approved(request, approval_of(request), datetime.now(UTC))
    body = {"status": status_changes(request, status)}
    operator = team.by("admin").acting_as(OPERATOR)
    path = place("ApprovalRequest", team.namespace, name, "status")
    written = operator.ask("PATCH", path, body, FORMS["merge"]).accepted()
    assert written["status"]["phase"] == "Approved"


def assert_shown(team: Team, release: str) -> None:
    def output(*arguments: str) -> str:
        said = released.plugin(
            team.cluster, "alice", *arguments, "-n", team.namespace, version=release
        )
        assert said.status == 0, said.err
        return " ".join(said.out.split())

    assert "planned-steps" in output("list")
    shown = output("show", "planned-steps")
    assert all(each in shown for each in ("spec.replicas", "QUEUE", "rolls back on failure")), shown


@pytest.mark.parametrize("release", released.BEFORE_FORMAT_5)
def test_its_operator_executes_no_part_of_a_sequence(upgraded, release):
    team = Team.new(upgraded, "all")
    team.add(workload("Deployment"))
    apply_policy(team, rollbackOnFailure=True)
    for name, spec in SPECS.items():
        for state in ("planned", "approved"):
            team.propose(f"{state}-{name}", **spec)
            plan = team.planned(f"{state}-{name}")["plan"]
            assert (plan["safeguards"]["rollback"], plan["steps"][1]["format"]) == (True, 5)
    if release in released.BEFORE_STEPS:
        other = Team.new(upgraded, "all")  # Without a rollback, its plan has format 3.
        other.add(workload("Deployment"))
        other.propose("own", **steps(SCALE))
        assert other.planned("own")["plan"]["steps"][1]["format"] == 3
    assert_shown(team, release)
    with upgraded.operators_stopped():
        for name in SPECS:
            record_approval(team, f"approved-{name}")
        with released.operator(upgraded, release):
            if release in released.BEFORE_STEPS:
                team.propose("new", **steps(SCALE, rollbackOnFailure=True))
                other.approve("own")
                assert other.ended("own", recorded=False)["phase"] == "Failed"
                assert other.get("Deployment", "web")["metadata"]["generation"] == 1
            for name in SPECS:
                team.approve(f"planned-{name}")
            ended = team.all_ended()
    delete_policies(team)
    assert {each["status"]["phase"] for each in ended.values()} == {"Failed"}
    assert team.get("Deployment", "web")["metadata"]["generation"] == 1


def test_the_operator_of_0_6_0_runs_nothing_with_a_value_that_is_stated_to_be_no_password(upgraded):
    team = Team.new(upgraded, "all")
    team.add(workload("Deployment"))
    spec = {"action": "kubectl set env deployment/web TOKEN=eos", "notPasswords": ["TOKEN"]}
    team.propose("planned", **spec)
    team.planned("planned")
    with upgraded.operators_stopped(), released.operator(upgraded, "0.6.0"):
        team.approve("planned")
        team.propose("new", **spec)
        ended = team.all_ended()
    assert [request["status"]["phase"] for request in ended.values()] == ["Failed"] * 2
    assert team.get("Deployment", "web")["metadata"]["generation"] == 1


def test_the_operator_of_0_6_0_leaves_a_listed_command_waiting(upgraded):
    team = Team.new(upgraded, "all")
    team.add(workload("Deployment"))
    apply_policy(team, approvedCommands=[["df", "-h"]])
    with upgraded.operators_stopped(), released.operator(upgraded, "0.6.0"):
        team.propose("df", action="kubectl exec deploy/web -- df -h")
        status = team.when("df", lambda status: "Waiting for approval" in status.get("message", ""))
        assert (status["phase"], status["signed"]) == ("Pending", "0/2")
    assert team.ended("df")["approval"]["listedCommand"]
    shown = released.plugin(upgraded, "alice", "show", "df", "-n", team.namespace, version="0.6.0")
    assert (shown.status, "df -h" in shown.out) == (0, True), shown.err
    delete_policies(team)


def test_the_operator_of_0_6_0_executes_no_part_of_a_plan_with_a_url_check(upgraded):
    """It plans new requests without the check, as the downgrade notes say."""
    team = Team.new(upgraded, "all")
    team.add(workload("Deployment"))
    with shop_page() as page:
        apply_policy(team, rollbackOnFailure=True, urlChecks=[{"name": "cart", "url": page.url}])
        for name, spec in SPECS.items():
            for state in ("planned", "approved"):
                team.propose(f"{state}-{name}", **spec)
                assert team.planned(f"{state}-{name}")["plan"]["steps"][1]["format"] == 7
        said = released.plugin(
            upgraded, "alice", "show", "planned-steps", "-n", team.namespace, version="0.6.0"
        )
        assert (said.status, "QUEUE" in said.out) == (0, True), said.err
        with upgraded.operators_stopped():
            for name in SPECS:
                record_approval(team, f"approved-{name}")
            with released.operator(upgraded, "0.6.0"):
                for name in SPECS:
                    team.approve(f"planned-{name}")
                ended = team.all_ended()
                team.propose("new", **SPECS["steps"])
                assert "urlChecks" not in team.planned("new")["plan"]["safeguards"]
        eventually(
            lambda: "urlChecks" in team.request("new")["status"]["plan"]["safeguards"],
            what="a new plan after the upgrade",
        )
    delete_policies(team)
    assert {request["status"]["phase"] for request in ended.values()} == {"Failed"}
    assert team.get("Deployment", "web")["metadata"]["generation"] == 1


def test_the_operator_of_0_7_0_executes_no_part_of_a_plan_of_format_8(upgraded):
    headers = {"httpHeaders": [{"name": "Host", "value": "shop.example.com"}]}
    checks = {"headers": headers, "status": {"expectStatus": 302}}
    teams = {name: Team.new(upgraded, "all") for name in (*checks, "file")}
    teams["file"].patch("ConfigMap", "old", config_map("old"), form="apply", manager="helm")
    file = {"operation": apply(config_map("new"), config_map("old", colour="blue"))}
    with shop_page() as page:
        for name, team in teams.items():
            team.add(workload("Deployment"))
            if name in checks:
                apply_policy(team, urlChecks=[{"name": "cart", "url": page.url, **checks[name]}])
            for state in ("planned", "approved"):
                team.propose(state, **(SPECS["action"] if name in checks else file))
                assert team.planned(state)["plan"]["steps"][1]["format"] == 8
        where = ("-n", teams["status"].namespace)
        said = released.plugin(upgraded, "alice", "show", "planned", *where, version="0.7.0")
        assert (said.status, "replicas" in said.out) == (0, True), said.err
        with upgraded.operators_stopped():
            for team in teams.values():
                record_approval(team, "approved")
            with released.operator(upgraded, "0.7.0"):
                for team in teams.values():
                    team.approve("planned")
                ended = [
                    request for team in teams.values() for request in team.all_ended().values()
                ]
    assert [request["status"]["phase"] for request in ended] == ["Failed"] * 6
    for team in teams.values():
        delete_policies(team)
        assert team.get("Deployment", "web")["metadata"]["generation"] == 1
        assert team.find("ConfigMap", "new") is None


def test_the_operator_of_0_7_0_ignores_own_approvals_and_leaves_a_review_open(upgraded):
    team = Team.new(upgraded, "all")
    night = OnCall.of(team)
    night.repair("done", action=SCALE)
    night.propose("planned", action=QUEUE)
    with upgraded.operators_stopped(), released.operator(upgraded, "0.7.0"):
        review = {"spec": {"review": {"reviewer": "alice", "verdict": "Accept"}}}
        team.patch("ApprovalRequest", "done", review, user="alice")
        night.propose("new", action=QUEUE)
        for name in ("planned", "new"):
            night.sign(name).accepted()
            assert night.why_ignored(name) == "requesters cannot approve their own requests"
            team.delete("ApprovalRequest", name)
        status = team.request("done")["status"]
        assert (status["review"]["state"], status.get("completedOn")) == ("Open", None)
    assert (
        team.when("done", lambda status: status.get("completedOn"))["review"]["state"] == "Accepted"
    )
    shown = released.plugin(
        upgraded, "alice", "show", "done", "-n", team.namespace, version="0.7.0"
    )
    assert (shown.status, "break-glass" in shown.out) == (0, True), shown.err
    assert team.revisions() == 1
    delete_policies(team)


def test_the_operator_of_0_4_0_executes_no_part_of_an_action_that_deletes_stuck_pods(upgraded):
    team = Team.new(upgraded, "all")
    db = workload("StatefulSet", "db")
    db["spec"]["template"]["spec"]["containers"][0]["resources"] = {"requests": {"cpu": "9000"}}
    team.create(db)
    stuck = team.becomes("Pod", "db-0", lambda pod: "Unschedulable" in str(pod), "to be stuck")
    for name in ("planned", "approved"):
        team.propose(name, action="kubectl set resources statefulset/db --requests=cpu=10m")
        assert team.planned(name)["plan"]["steps"][-1]["replacesStuckPods"] == ["db-0"]
    with upgraded.operators_stopped():
        record_approval(team, "approved")
        with released.operator(upgraded, "0.4.0"):
            team.approve("planned")
            ended = team.all_ended()
    assert [request["status"]["phase"] for request in ended.values()] == ["Failed"] * 2
    assert team.get("StatefulSet", "db")["metadata"]["generation"] == 1
    assert team.get("Pod", "db-0")["metadata"]["uid"] == stuck["metadata"]["uid"]


def test_the_operator_of_0_4_0_does_not_hold_replicas_that_the_plan_leaves_out(upgraded):
    team = Team.new(upgraded, "all")
    sync(team, in_git(QUEUE="old"))
    team.kubectl("autoscale", "deployment/web", "--min=1", "--max=5")
    team.propose("fix", **steps(QUEUE, SCALE, hold="1h"))
    assert team.planned("fix")["plan"]["steps"][-1]["notHeld"] == ["spec.replicas"]
    with upgraded.operators_stopped(), released.operator(upgraded, "0.4.0"):
        team.approve("fix")
        assert team.ended("fix", recorded=False)["phase"] == "Failed"
    assert team.get("Deployment", "web")["metadata"]["generation"] == 1


@pytest.mark.parametrize("release", ["0.3.0", "0.4.0"])
def test_the_loss_of_a_hold_that_an_earlier_operator_began_is_announced(upgraded, release):
    team = Team.new(upgraded, "all")
    argo_cd_applies(team, in_git())
    with upgraded.operators_stopped(), released.operator(upgraded, release):
        held(team, "fix", SCALE)
    assert argo_cd_applies(team, in_git())["spec"]["replicas"] == 2
    assert argo_cd_applies(team, in_git(3))["spec"]["replicas"] == 3
    assert outcome(team, "fix") == "Superseded"
    assert team.request("fix")["status"]["hold"]["objects"][0]["reason"] == "FieldSynced"
    team.assert_event("fix", "HoldSuperseded")


def test_a_request_that_0_3_0_planned_keeps_its_rollback(upgraded):
    """It reverses a changed list with `rollout undo`, and omits that a policy requires it."""
    team = Team.new(upgraded, "all")
    team.add(workload("Deployment"))
    before = team.get("Deployment", "web")["spec"]
    pod = {"spec": {"containers": [{"name": "main", "args": ["--new"]}]}}
    patch = f"kubectl patch deployment/web -p '{json.dumps({'spec': {'template': pod}})}'"
    apply_policy(team, rollbackOnFailure=True)
    with upgraded.operators_stopped(), released.operator(upgraded, "0.3.0"):
        team.propose("fix", **steps(patch, QUEUE))
        plan = team.planned("fix")["plan"]
    assert plan["steps"][1]["undo"]["type"] == "RollbackRollout"
    team.approve("fix")
    team.when("fix", lambda status: status.get("progress", {}).get("observedSince"))
    team.patch(
        "ApprovalRequest", "fix", {"spec": {"cancelled": True, "rollBack": True}}, user="agent"
    )
    status = team.ended("fix")
    delete_policies(team)
    assert status["plan"]["digest"] == plan["digest"]
    assert sorted(states(status, "rollback")) == [(0, "Succeeded"), (1, "Succeeded")]
    assert team.get("Deployment", "web")["spec"] == before


def test_a_request_that_0_4_0_planned_is_rolled_back_although_it_has_helped(upgraded):
    """Its approvers have not seen the rule that such a change stays."""
    team = Team.new(upgraded, "all")
    spec = partial_repair(team)
    with upgraded.operators_stopped(), released.operator(upgraded, "0.4.0"):
        team.propose("fix", **spec)
        plan = team.planned("fix")["plan"]
    team.approve("fix")
    status = team.ended("fix")
    assert status["plan"]["digest"] == plan["digest"]
    assert any(change["ready"] == 2 for change in status["workloads"][0]["readyChanges"])
    [recovery] = status["progress"]["recovery"]
    assert (recovery["recovered"], recovery["asBefore"]) == (False, True)
    assert status["progress"]["rollback"][0]["state"] == "Succeeded"


@pytest.mark.parametrize("release", released.BEFORE_FORMAT_4)
def test_its_plugin_undoes_a_change_to_a_list(upgraded, release):
    team = Team.new(upgraded, "all")
    team.add(workload("Deployment"))
    before = team.get("Deployment", "web")["spec"]
    pod = {"spec": {"containers": [{"name": "main", "args": ["--new"]}]}}
    team.executed(
        "fix", action=f"kubectl patch deploy/web -p '{json.dumps({'spec': {'template': pod}})}'"
    )
    said = released.plugin(upgraded, "agent", "undo", "fix", "-n", team.namespace, version=release)
    assert said.status == 0, said.err
    [undo] = team.requests().keys() - {"fix"}
    team.planned(undo)
    team.approve(undo)
    assert team.ended(undo)["phase"] == "Succeeded"
    assert team.get("Deployment", "web")["spec"] == before


def test_the_operator_of_0_3_0_executes_no_part_of_a_request_with_a_wait(upgraded):
    team = Team.new(upgraded, "all")
    team.add(workload("Deployment"))
    waits = {"sleep": "sleep 1", "wait": "kubectl wait --for=condition=Available deployment/web"}
    for name, wait in waits.items():
        for state in ("planned", "approved"):
            team.propose(f"{state}-{name}", **steps(SCALE, wait))
            team.planned(f"{state}-{name}")
    with upgraded.operators_stopped():
        for name in waits:
            record_approval(team, f"approved-{name}")
        with released.operator(upgraded, "0.3.0"):
            for name, wait in waits.items():
                team.propose(f"new-{name}", **steps(SCALE, wait))
                team.approve(f"planned-{name}")
            ended = team.all_ended()
    assert [request["status"]["phase"] for request in ended.values()] == ["Failed"] * 6
    assert team.get("Deployment", "web")["metadata"]["generation"] == 1


def test_the_operator_of_0_4_0_skips_no_check(upgraded):
    team = Team.new(upgraded, "all")
    team.add(workload("Deployment"))
    texts = {
        "rollout": f"kubectl rollout status deployment/green && {SCALE}",
        "first": f"kubectl get configmap backup\n{SCALE}",
        "later": f"{QUEUE}\nkubectl get configmap backup\n{SCALE}",
    }
    for name, text in texts.items():
        for state in ("planned", "approved"):
            team.propose(f"{state}-{name}", steps=split_steps(text))
            team.planned(f"{state}-{name}")
    arguments = ("show", "planned-later", "-n", team.namespace)
    shown = released.plugin(upgraded, "alice", *arguments, version="0.4.0")
    assert "backup has been created" in " ".join(shown.out.split()), shown.err
    with upgraded.operators_stopped():
        for name in texts:
            record_approval(team, f"approved-{name}")
        with released.operator(upgraded, "0.4.0"):
            for name, text in texts.items():
                team.propose(f"new-{name}", steps=split_steps(text))
                team.approve(f"planned-{name}")
            ended = team.all_ended()
    assert [request["status"]["phase"] for request in ended.values()] == ["Failed"] * 9
    assert team.get("Deployment", "web")["metadata"]["generation"] == 1


def test_the_operator_of_0_5_0_executes_no_part_of_a_plan_of_format_6(upgraded):
    team = Team.new(upgraded, "all")
    team.add(workload("Deployment"), config_map("old"))
    test, deletion = smoke("example/passes"), "kubectl delete configmap old --timeout=10s"
    typed = {
        "steps": [
            {"action": SCALE},
            {"operation": {"type": "Apply", "apply": {"manifest": parse(test).manifest}}},
        ]
    }
    specs = {"test": steps(SCALE, test), "typed": typed, "timeout": {"action": deletion}}
    for name, spec in specs.items():
        for state in ("planned", "approved"):
            team.propose(f"{state}-{name}", **spec)
            assert team.planned(f"{state}-{name}")["plan"]["steps"][-1]["format"] == 6
    arguments = ("show", "planned-test", "-n", team.namespace)
    shown = released.plugin(upgraded, "alice", *arguments, version="0.5.0")
    assert "curl" in shown.out, shown.err
    with upgraded.operators_stopped():
        for name in specs:
            record_approval(team, f"approved-{name}")
        with released.operator(upgraded, "0.5.0"):
            for name in specs:
                team.approve(f"planned-{name}")
            for name in ("test", "typed"):
                team.propose(f"new-{name}", **specs[name])
            ended = team.all_ended()
    assert [request["status"]["phase"] for request in ended.values()] == ["Failed"] * 8
    assert team.get("Deployment", "web")["metadata"]["generation"] == 1
    assert team.find("ConfigMap", "old")
    assert not pod_of_test(team)


def test_a_long_patch_does_not_disturb_the_other_requests_of_0_5_0(upgraded):
    team = Team.new(upgraded, "all")
    team.add(workload("Deployment"), config_map("rules", text="old"))
    patch = {"type": "merge", "patch": json.dumps({"data": {"text": "rule " * 5000}})}
    target = {"kind": "ConfigMap", "name": "rules"}
    team.propose("long", operation={"type": "Patch", "target": target, "patch": patch})
    team.planned("long")
    with upgraded.operators_stopped(), released.operator(upgraded, "0.5.0"):
        assert team.executed("short", action=SCALE)["phase"] == "Succeeded"
    shown = released.plugin(
        upgraded, "alice", "show", "long", "-n", team.namespace, version="0.5.0"
    )
    assert "Use the plugin version that matches the operator" in " ".join(shown.err.split())
    team.approve("long")
    assert team.ended("long")["phase"] == "Succeeded"
