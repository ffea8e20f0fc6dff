"""A step cannot be used to avoid a policy, a cooldown or the list of allowed operations.

tests/unit/policy/test_steps.py has more combinations of policies and steps.
"""

import pytest

from tests.support.cluster.caller import request_object
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy
from tests.support.cluster.steps import planned_steps, states, steps
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.objects.workloads import config_map, node, on_node, workload

RESTART = "kubectl rollout restart deployment/web"
SCALE = "kubectl scale deployment/web --replicas=2"
QUEUE = "kubectl set env deployment/web QUEUE=orders"
LABEL = "kubectl label deployment/web tier=front"


def decision(team: Team, name: str) -> JsonObject:
    """The condition Approved, once the policies were evaluated."""

    def is_assessed(status: JsonObject) -> bool:
        return condition(status, "Approved").get("reason") not in (None, "Deciding", "NotPlanned")

    return condition(team.when(name, is_assessed), "Approved")


def test_policies_apply_to_each_step(web: Team) -> None:
    automatic = {"riskAtMost": "high", "operations": ["RestartRollout"]}
    apply_policy(web, "restarts", autoApprove=automatic)
    apply_policy(web, "labels", match={"operations": ["Label"]}, deny={"message": "No labels."})
    web.propose("hidden", **steps(RESTART, QUEUE))
    web.propose("denied", **steps(SCALE, LABEL))
    assert decision(web, "hidden")["reason"] == "SignaturesMissing"
    assert web.ended("denied")["phase"] == "Denied"
    web.propose("allowed", **steps(RESTART))
    assert web.ended("allowed")["approval"]["mode"] == "Automatic"


@pytest.mark.extended
def test_a_cooldown_does_not_count_earlier_steps_but_holds_back_the_next_request(web: Team) -> None:
    web.deploy("db", replicas=0)
    apply_policy(web, cooldown="1h")
    assert web.executed("first", **steps(SCALE, QUEUE))["phase"] == "Succeeded"
    web.propose("second", **steps("kubectl label deployment/db tier=back", LABEL))
    web.planned("second")
    web.approve("second")
    status = web.when("second", lambda each: "result" in each or "cooldown" in each["message"])
    assert (status["phase"], condition(status, "Approved")["reason"]) == ("Pending", "Cooldown")


def test_the_account_has_to_allow_each_step_when_it_is_planned_and_when_it_runs(web: Team) -> None:
    web.propose("revoked", **steps(SCALE, QUEUE, rollbackOnFailure=True))
    web.planned("revoked")
    web.allow("Scale")
    web.propose("rejected", **steps(SCALE, QUEUE))
    rejected = web.ended("rejected")
    assert ("plan" not in rejected, rejected["message"][:10]) == (True, "Action 2: ")
    web.approve("revoked")
    status = web.ended("revoked")
    assert states(status, "rollback") == [(0, "Succeeded")]
    assert "The change was rolled back. Step 2 failed." in status["message"]
    assert "SetEnv" in status["message"]
    assert web.revisions() == 1


@pytest.mark.extended
def test_only_all_reverse_steps_in_their_order_are_an_undo(web: Team) -> None:
    apply_policy(web, signatures=1, undoAlone={"within": "1h"})
    web.propose("fix", **steps(SCALE, QUEUE))
    web.sign("fix", plan=web.planned("fix")["plan"]["digest"])
    back = [{"operation": each["undo"]} for each in reversed(planned_steps(web.ended("fix")))]
    fields = {"user": "alice", "undoes": "fix", "requesterGroups": ["sre"]}
    for name, wrong in (("part", back[:1]), ("order", back[::-1]), ("more", [*back, back[0]])):
        web.propose(name, steps=wrong, **fields)
        assert condition(web.ended(name), "Planned")["reason"] == "Invalid"
    web.propose("whole", steps=back, **fields)
    assert decision(web, "whole")["status"] == "True"
    status = web.ended("whole")
    assert (status["phase"], status["approval"]["mode"]) == ("Succeeded", "Automatic")
    assert web.when("fix", lambda each: each.get("undoneBy"))["undoneBy"] == "whole"


def test_a_secret_in_a_later_step_is_rejected_and_not_repeated(web: Team) -> None:
    secret = "kubectl exec deploy/web -- mysql -phunter2hunter2"  # Admission does not know it.
    web.propose("leak", **steps(SCALE, secret))
    status = web.ended("leak")
    assert "is exposed" in status["message"]
    assert "hunter2" not in str(status)


def test_steps_and_safeguards_cannot_be_changed_added_or_removed(web: Team) -> None:
    guarded = steps(SCALE, QUEUE, rollbackOnFailure=True, observeFor="1m")
    web.propose("guarded", **guarded)
    web.propose("plain", **steps(SCALE))
    for name, change in (
        ("guarded", steps(QUEUE, SCALE)),
        ("guarded", steps(SCALE, QUEUE, LABEL)),
        ("guarded", {"observeFor": "1s"}),
        ("guarded", {"observeFor": None}),
        ("guarded", {"observeFor": None, "rollbackOnFailure": None}),
        ("plain", {"rollbackOnFailure": True}),
        ("plain", {"hold": "1h"}),
        ("plain", {"steps": None, "action": SCALE}),
    ):
        answer = web.by("admin").merge("ApprovalRequest", web.namespace, name, {"spec": change})
        assert "cannot be changed" in answer.message, change
    for wrong in (
        steps(SCALE, action=SCALE),
        steps(*[SCALE] * 11),
        steps(SCALE, observeFor="2h"),
    ):
        assert web.by("agent").create(request_object("wrong", **wrong), web.namespace).code == 422


@pytest.mark.parametrize(
    ("action", "is_automatic"),
    [
        ("kubectl set env deployment/web QUEUE=orders", True),
        ("kubectl rollout restart deployment/web", True),
        ("kubectl set env deployment/web API_TOKEN-", True),  # The old revision has the value.
        ("kubectl delete configmap settings", False),
    ],
)
def test_a_step_without_the_required_rollback_needs_a_user(web, action, is_automatic):
    web.create(config_map())
    web.kubectl("set", "env", "deployment/web", "API_TOKEN=abcdef123456")
    web.settled()
    apply_policy(web, rollbackOnFailure=True, observeFor="1s", autoApprove={"riskAtMost": "high"})
    web.propose("fix", action=action)
    status = web.when(
        "fix",
        lambda s: "approval" in s or condition(s, "Approved").get("reason") == "SignaturesMissing",
    )
    assert ("approval" in status) == is_automatic


@pytest.mark.extended
@pytest.mark.parametrize(
    ("command", "is_automatic"),
    [("cordon {}", True), ("taint node {} k=v:NoExecute", False), ("drain {}", False)],
)
def test_evicting_pods_needs_a_user_if_a_rollback_is_required(web, command, is_automatic):
    name, resident = f"node-{web.namespace}", workload("Deployment", "resident")
    resident["spec"]["template"]["spec"] |= on_node(name)
    web.create(node(name), web.binding("ClusterRoleBinding", "countersign-can-nodes"))
    web.add(resident)
    try:
        apply_policy(web, rollbackOnFailure=True, autoApprove={"riskAtMost": "high"})
        web.propose("fix", action=f"kubectl {command.format(name)}")
        web.planned("fix")
        explained = People(web).run("admin", "explain", "fix").out
        assert ("cannot fully undo step 1" in " ".join(explained.split())) != is_automatic
    finally:
        web.delete("Node", name)


def test_resuming_a_rollout_with_an_untried_template_needs_a_user(web):
    web.kubectl("rollout", "pause", "deployment/web")
    web.kubectl("set", "env", "deployment/web", "QUEUE=orders")
    web.becomes(
        "Deployment", "web", lambda live: not live["status"].get("updatedReplicas"), "to wait"
    )
    apply_policy(web, rollbackOnFailure=True, autoApprove={"riskAtMost": "high"})
    web.propose("fix", action="kubectl rollout resume deployment/web")
    web.planned("fix")
    assert "cannot fully undo step 1" in People(web).run("admin", "explain", "fix").out


def test_a_failed_check_names_nothing_that_its_selector_has_matched(web):
    [pod] = web.every("Pod")
    checks = {
        "gone": "kubectl wait --for=delete pod -l app --timeout=1s",
        "unready": "kubectl wait --for=condition=Ready=False pod -l app --timeout=1s",
    }
    for name, check in checks.items():
        status = web.executed(name, **steps(check, "kubectl label deployment/web tier=front"))
        assert status["phase"] == "Failed"
        assert pod["metadata"]["name"] not in str(status)
