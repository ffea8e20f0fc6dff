"""A request cannot move a namespace out of its protection, or from one policy to another."""

import json

import pytest

from tests.support.cluster.grants import applying, setup
from tests.support.cluster.policies import apply_policy
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.for_each import for_each

PROTECTION = "countersign.dev/protection"


@pytest.fixture
def team(team: Team) -> Team:
    """It may change its Namespace, which has the label tier=production."""
    setup(team, f"--allow-object=namespace/{team.namespace}")
    team.kubectl("label", "namespace", team.namespace, "tier=production")
    return team


def select(team: Team, **labels: str) -> str:
    selector = {"matchLabels": {"kubernetes.io/metadata.name": team.namespace, **labels}}
    return apply_policy(team, match={"namespaceSelector": selector}, signatures=2)


def labels_of(team: Team) -> JsonObject:
    return dict(team.get("Namespace", team.namespace)["metadata"]["labels"])


def manifest(team: Team, **labels: str) -> JsonObject:
    metadata = {"name": team.namespace, "labels": labels}
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": metadata}


def assert_rejected(team: Team, name: str, cause: str) -> None:
    status = team.ended(name, recorded=False)
    assert condition(status, "Planned")["status"] == "False", status["message"]
    assert cause in status["message"]


@for_each(
    "action",
    [
        "kubectl label ns NAME tier-",
        "kubectl label ns NAME tier=test --overwrite",
        """kubectl patch ns NAME -p '{"metadata":{"labels":{"tier":null}}}'""",
        """kubectl patch ns NAME --type=json -p '[{"op":"add","path":"/metadata/labels","value":{}}]'""",
    ],
)
def test_a_namespace_cannot_leave_a_policy(team: Team, action: str) -> None:
    policy = select(team, tier="production")
    name = f"leave-{len(team.requests())}"
    team.propose(name, action=action.replace("NAME", team.namespace))
    assert_rejected(team, name, policy)


def test_a_namespace_cannot_join_a_policy_in_several_steps(team: Team) -> None:
    policy = select(team, a="1", b="2")
    first = {"action": f"kubectl label ns {team.namespace} a=1"}
    team.propose("join", steps=[first, {"operation": applying(manifest(team, b="2"))}])
    assert_rejected(team, "join", policy)
    assert team.executed("half", steps=[first])["phase"] == "Succeeded"


def test_a_manifest_cannot_end_the_protection_by_omitting_it(team: Team) -> None:
    team.kubectl("apply", "-f", "-", input=json.dumps(manifest(team, **{PROTECTION: "audit"})))
    operation = applying(manifest(team, mesh="on"))
    operation["apply"]["clientSide"] = True
    team.propose("end", operation=operation)
    assert_rejected(team, "end", "protection")


def test_a_policy_that_is_created_after_the_plan_counts(team: Team) -> None:
    team.propose("leave", action=f"kubectl label ns {team.namespace} tier-")
    team.planned("leave")
    policy = select(team, tier="production")
    team.approve("leave")
    assert_rejected(team, "leave", policy)
    assert labels_of(team)["tier"] == "production"
