"""What users see after they apply a policy: its warnings and its effect."""

from collections.abc import Iterator
from typing import Any

import pytest

from devcluster import Cluster
from tests.support.cluster.caller import Caller
from tests.support.cluster.policies import apply_policy, delete_policies, name_of, policy_object
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually

WEEKEND = {"days": ["Saturday", "Sunday"], "from": "00:00", "to": "24:00"}


@pytest.fixture
def policies(team: Team) -> Iterator[Team]:
    """A namespace whose policies are deleted after the test."""
    yield team
    delete_policies(team)


def window(zone: str) -> JsonObject:
    return {"name": "weekend", "timeZone": zone, "weekly": WEEKEND}


# --- kubectl get ----------------------------------------------------------------------------------


def shown(team: Team, name: str = "policy") -> dict[str, str]:
    """The columns of a policy that are not empty, by their headers."""
    head, line = team.kubectl("get", "approvalpolicies", name_of(team, name)).stdout.splitlines()
    starts = [at for at in range(len(head)) if head[at] != " " and (at == 0 or head[at - 1] == " ")]
    cells = [slice(*each) for each in zip(starts, [*starts[1:], None], strict=True)]
    return {head[cell].strip(): found for cell in cells if (found := line[cell].strip())}


def test_kubectl_get_shows_what_a_policy_demands_and_approves(policies: Team) -> None:
    apply_policy(policies, signatures=2, suspend=True, autoApprove={"riskAtMost": "high"})
    columns = shown(policies)
    assert columns.pop("AGE")
    assert columns == {
        "NAME": name_of(policies, "policy"),
        "ACCEPTED": "True",
        "SIGNATURES": "2",
        "SUSPEND": "true",
        "AUTOMATIC": "everything up to high risk",
        "NAMESPACES": "1",
    }


def test_kubectl_get_shows_that_a_policy_matches_no_namespace_until_one_has_its_labels(
    policies: Team,
) -> None:
    tier = f"tier-{policies.namespace}"
    selector = {"matchLabels": {tier: "production"}}
    apply_policy(policies, match={"namespaceSelector": selector}, signatures=2)
    found = eventually(lambda: shown(policies).get("PROBLEM"), what="the problem to be shown")
    assert found == f"Matches no namespace: none has {tier}=production"
    assert shown(policies)["NAMESPACES"] == "none"
    policies.cluster.kubectl("label", "namespace", policies.namespace, f"{tier}=production")
    eventually(lambda: shown(policies)["NAMESPACES"] == "1", what="the namespace to be counted")
    assert "PROBLEM" not in shown(policies)


def test_kubectl_get_shows_why_a_policy_cannot_be_applied(policies: Team) -> None:
    apply_policy(policies, freezeWindows=[window("Europe/Atlantis")])
    columns = shown(policies)
    assert columns["ACCEPTED"] == "False"
    assert "there is no time zone Europe/Atlantis" in columns["PROBLEM"]


# --- Warnings of kubectl apply --------------------------------------------------------------------


def users(name: str, count: int, *names: str) -> JsonObject:
    return {"name": name, "count": count, "users": list(names)}


AUTO = {"riskAtMost": "high"}
EVERYWHERE: JsonObject = {"namespaceSelector": {}}
APPROVES_ALL, LOCKED_OUT = (
    "approved automatically, up to high risk",
    "This policy cannot be satisfied",
)
WARNINGS: dict[str, tuple[JsonObject, str]] = {
    "approves everything": ({"autoApprove": AUTO}, APPROVES_ALL),
    "approves some operations": ({"autoApprove": AUTO | {"operations": ["Scale"]}}, ""),
    "approves for some": ({"autoApprove": AUTO | {"requesters": {"users": ["a"]}}}, ""),
    "matches some operations": ({"match": {"operations": ["Scale"]}, "autoApprove": AUTO}, ""),
    "matches some requesters": (
        {"match": {"requesters": {"users": ["a"]}}, "autoApprove": AUTO},
        "",
    ),
    "denies everything": (
        {"match": EVERYWHERE, "deny": {"message": "No."}},
        "denies every request",
    ),
    "denies in one namespace": ({"deny": {"message": "No."}}, ""),
    "denies some risks": (
        {"match": EVERYWHERE | {"riskLevels": ["critical"]}, "deny": {"message": "No."}},
        "",
    ),
    **{
        f"denies by {field}": (
            {"match": EVERYWHERE | {field: value}, "deny": {"message": "No."}},
            "",
        )
        for field, value in {
            "operations": ["Scale"],
            "requesters": {"users": ["a"]},
            "targetKinds": ["Deployment"],
            "targetNames": ["web"],
            "namespaceSelector": {"matchExpressions": [{"key": "tier", "operator": "Exists"}]},
        }.items()
    },
    "suspends one namespace": ({"suspend": True}, ""),
    "suspends everything": ({"match": EVERYWHERE, "suspend": True}, "stops every request"),
    "is a kill switch that is off": ({"match": EVERYWHERE, "suspend": False}, ""),
    "wants more people than it names": ({"from": [users("a", 2, "alice")]}, LOCKED_OUT),
    "wants the same person twice": (
        {"from": [users("a", 1, "alice"), users("b", 1, "alice")]},
        LOCKED_OUT,
    ),
    "wants two of two": ({"from": [users("a", 1, "alice"), users("b", 1, "alice", "bob")]}, ""),
    "wants one of a group as well": (
        {"from": [users("a", 2, "alice") | {"groups": ["sre"]}, users("b", 1, "alice")]},
        "",
    ),
    "has a window in no time zone": (
        {"freezeWindows": [window("Europe/Berlin"), window("Europe/Atlantis") | {"name": "b"}]},
        "unknown time zone Europe/Atlantis",
    ),
    "approves in no time zone": (
        {"autoApprove": AUTO | {"operations": ["Scale"], "during": [window("Europe/Atlantis")]}},
        "unknown time zone Europe/Atlantis",
    ),
    "has windows": (
        {"freezeWindows": [window("Europe/Berlin"), window("UTC") | {"name": "b"}]},
        "",
    ),
}


@pytest.mark.parametrize("what", WARNINGS)
def test_kubectl_apply_warns_if_a_policy(cluster: Cluster, what: str) -> None:
    spec, said = WARNINGS[what]
    answer = Caller(cluster).create(policy_object("warned", "nowhere", **spec), dryRun="All")
    assert not answer.is_refusal, answer.message
    warned: Any = " ".join(answer.warnings)
    assert said in warned
    assert bool(said) == bool(warned), warned
