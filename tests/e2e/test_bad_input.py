"""Whatever is sent in: it ends in a condition with a reason and a sentence, and the operator lives."""

import json
from dataclasses import dataclass
from typing import Any

import pytest

from devcluster import Cluster, OperatorProcess
from devcluster.errors import CommandError
from tests.support.cluster.caller import RejectedError, request_object
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.eventually import eventually

RESTART = "kubectl rollout restart deployment/web"
NOWHERE = {"template": {"spec": {"nodeSelector": {"no": "such-node"}}}}


@dataclass(frozen=True)
class Bad:
    """What is wrong, the condition's reason, and words from the message with the fix."""

    spec: dict[str, Any]
    reason: str
    words: tuple[str, ...]


def text(action: str, *words: str) -> Bad:
    return Bad({"action": action}, "Unparseable", words)


def typed(type_: str, name: str, **rest: Any) -> dict[str, Any]:
    target = {"kind": "Deployment", "name": name}
    return {"operation": {"type": type_, "target": target, **rest}}


BAD = {
    "empty": text("", "The action is empty. Write a kubectl command."),
    "blank": text(" \n\t ", "The action is empty. Write a kubectl command."),
    "four-kib": text("x" * 4096, "Write a kubectl command"),
    "four-kib-of-three-byte-signs": text("重" * 4096, "For example, use"),
    "no-command": text("make it so", '"make"', "Write a kubectl command"),
    "unknown-kind": text(
        "kubectl rollout restart gizmo/web", "works on Deployment, StatefulSet", "not on gizmo"
    ),
    "unknown-verb": text(
        "kubectl frobnicate deployment/web", "frobnicate", "docs/reference/operations.md"
    ),
    "read-only": text("kubectl get pods", "changes nothing", "With the role view"),
    "negative-replicas": text(
        "kubectl scale deployment/web --replicas=-1",
        '"-1"',
        "Write a whole number from 0 to 10000.",
    ),
    "semicolon": text(f"{RESTART}; kubectl delete namespace prod", ";", "Write plain commands"),
    "substitution": text(f"{RESTART} -n $(cat ns)", "substitution", "the inner command, run it"),
    "backticks": text(f"{RESTART} -n `cat ns`", "substitution", "the inner command, run it"),
    "emoji": text("restart 🚀 the deployment web", "🚀", "For example, use"),
    "right-to-left": text(f"{RESTART}\u202e", "RIGHT-TO-LEFT OVERRIDE", "Type the text again"),
    "zero-width": text("kubectl rollout restart deployment/we\u200bb", "ZERO WIDTH SPACE", "again"),
    "no-target": Bad(
        {"action": "kubectl rollout restart deployment/gone"},
        "TargetNotFound",
        ("/gone was not found.", "Check the kind, name and namespace."),
    ),
    "text-for-a-number": Bad(
        {"action": """kubectl patch deploy/web -p '{"spec": {"replicas": "5"}}'"""},
        "DryRunBlocked",
        ("unrecognized type: int32", "see spec.replicas: numbers and booleans must not be quoted"),
    ),
    "no-target-typed": Bad(
        typed("Scale", "gone", scale={"replicas": 2}),
        "TargetNotFound",
        ("/gone was not found.", "Check the kind, name and namespace."),
    ),
    "no-service-account": Bad(
        {"action": RESTART, "serviceAccountName": "nobody"},
        "Forbidden",
        (
            "not allowed to impersonate service account",
            "/nobody. Allow it",
            "spec.serviceAccountName",
        ),
    ),
    "powerless-service-account": Bad(
        {"action": RESTART, "serviceAccountName": "powerless"},
        "Forbidden",
        ("/powerless", "a role that allows it"),
    ),
    "service-account-not-opened": Bad(
        {"action": RESTART, "serviceAccountName": "default"},
        "Forbidden",
        ("not allowed to impersonate service account", "/default. Allow it in that namespace"),
    ),
    "not-as-many-replicas": Bad(
        typed("Scale", "web", scale={"replicas": 2, "currentReplicas": 9}),
        "Invalid",
        ("has 1 replicas, not 9.",),
    ),
}


@pytest.fixture(scope="module")
def refused(cluster: Cluster, operator: OperatorProcess) -> dict[str, JsonObject]:
    """Create all requests together, and return their statuses."""
    team = Team.new(cluster)
    team.deploy("web", replicas=1)
    _open_account(team, "powerless")
    _let_agents_choose(team)
    team.allow("RestartRollout", "Scale", "Patch")
    team.create(*(request_object(name, **bad.spec) for name, bad in BAD.items()), user="agent")
    found = team.all_ended()
    assert operator.alive()
    assert team.executed("good", action=RESTART)["phase"] == "Succeeded"
    assert team.revisions("web") == 2
    return found


@pytest.mark.parametrize("name", BAD)
def test_bad_input_ends_in_a_condition_that_reports_what_to_change(
    refused: dict[str, JsonObject], name: str
) -> None:
    bad, status = BAD[name], refused[name]["status"]
    planned = condition(status, "Planned")
    assert status["phase"] == "Failed"
    assert planned["status"] == "False"
    assert planned["reason"] == bad.reason, planned
    for words in bad.words:
        assert words in planned["message"]
    assert status["message"] == planned["message"]
    [event] = [event for event in status["timeline"] if event["status"] == "error"]
    assert event["type"] == ("exec" if bad.reason == "Unparseable" else "plan")


@pytest.mark.parametrize(
    ("spec", "words"),
    [
        ({"action": "x" * 4097}, "4096"),
        ({}, "Set exactly one of action, operation and steps."),
        ({"action": RESTART, **typed("RestartRollout", "web")}, "exactly one of action"),
        (typed("Scale", "web", scale={"replicas": -1}), "greater than or equal to 0"),
        (typed("Scale", "web"), "scale is only valid with type Scale"),
        (typed("Frobnicate", "web"), "Unsupported value"),
        ({"action": RESTART, "retry": {"delay": "soon"}}, "spec.retry.delay"),
        ({"action": RESTART, "serviceAccountName": "../other"}, "spec.serviceAccountName"),
    ],
)
def test_what_the_schema_excludes_is_rejected_by_the_api_server(
    team: Team, spec: dict[str, Any], words: str
) -> None:
    with pytest.raises(RejectedError) as rejection:
        team.propose("r", **spec)
    assert words in str(rejection.value)


@pytest.mark.extended
def test_two_hundred_requests_at_once_all_end(team: Team, operator: OperatorProcess) -> None:
    team.deploy("web", replicas=1)
    _let_agents_choose(team)
    kinds: list[tuple[str, dict[str, Any]]] = [
        ("dry", {"action": RESTART, "dryRun": True}),
        ("prose", {"action": "make it so"}),
        ("gone", {"action": "kubectl rollout restart deployment/gone"}),
        ("nobody", {"action": RESTART, "serviceAccountName": "nobody"}),
    ]
    sent = [
        request_object(f"{kind}-{number}", **spec) for number in range(50) for kind, spec in kinds
    ]
    team.create(*sent, user="agent")
    ended = team.all_ended()
    assert len(ended) == 200
    reasons = {
        kind: {
            (item["status"]["phase"], condition(item["status"], "Planned")["reason"])
            for name, item in ended.items()
            if name.startswith(kind)
        }
        for kind, _ in kinds
    }
    assert reasons == {
        "dry": {("Succeeded", "Planned")},
        "prose": {("Failed", "Unparseable")},
        "gone": {("Failed", "TargetNotFound")},
        "nobody": {("Failed", "Forbidden")},
    }
    assert team.get("deployment", "web")["metadata"]["generation"] == 1
    assert operator.alive()


# --- Deleted while it is executed -----------------------------------------------------------------


def _under_way(team: Team) -> JsonObject:
    """The status of a request whose Deployment cannot become ready: it ends when the Deployment is deleted."""
    team.deploy("stuck", replicas=1)
    team.kubectl("patch", "deployment", "stuck", "-p", json.dumps({"spec": NOWHERE}))
    team.propose("r", action="kubectl rollout restart deployment/stuck")
    team.planned("r")
    team.sign("r")
    return team.when("r", lambda status: status.get("phase") == "Executing")


def test_a_request_that_is_executed_cannot_be_deleted_by_those_who_may_delete(
    team: Team,
) -> None:
    role = (
        "create",
        "role",
        "deleter",
        "--verb=delete",
        "--resource=approvalrequests.countersign.dev",
    )
    team.kubectl(*role)
    team.kubectl("create", "rolebinding", "deleter", "--role=deleter", "--user=bob")
    _under_way(team)
    with pytest.raises(CommandError, match="cannot be deleted until it has finished"):
        team.kubectl("delete", "approvalrequest", "r", user="bob")
    team.delete("Deployment", "stuck")
    assert team.ended("r")["phase"] == "Failed"
    team.kubectl("delete", "approvalrequest", "r", user="bob")


def test_the_operator_survives_that_a_request_is_deleted_while_it_is_executed(
    team: Team, operator: OperatorProcess
) -> None:
    uid = _under_way(team)["uid"]
    team.kubectl("delete", "approvalrequest", "r")
    team.delete("Deployment", "stuck")
    eventually(lambda: team.knowledge(uid), what="the knowledge entry of the deleted request")
    assert operator.alive()
    team.deploy("web", replicas=1)
    team.settled()
    assert team.executed("good", action=RESTART)["phase"] == "Succeeded"
    assert list(team.requests()) == ["good"]


def _let_agents_choose(team: Team) -> None:
    """The agent may propose as any service account."""
    role = {
        "apiVersion": "rbac.authorization.k8s.io/v1",
        "kind": "Role",
        "metadata": {"name": "use"},
        "rules": [{"apiGroups": [""], "resources": ["serviceaccounts"], "verbs": ["use"]}],
    }
    team.create(role)
    team.kubectl("create", "rolebinding", "use", "--role=use", "--group=agents")
    eventually(
        lambda: team.by("agent").may("use", "serviceaccounts", namespace=team.namespace),
        what="the agent to be allowed to use any service account",
    )


def _open_account(team: Team, name: str) -> None:
    """A service account that the operator may act as, and that may do nothing."""
    team.kubectl("create", "serviceaccount", name)
    team.kubectl(
        "create", "role", name,
        "--verb=get,impersonate", "--resource=serviceaccounts", f"--resource-name={name}",
    )  # fmt: skip
    operator = "--serviceaccount=countersign-system:countersign-operator"
    team.kubectl("create", "rolebinding", name, f"--role={name}", operator)
