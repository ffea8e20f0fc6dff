"""``kubectl countersign policy test`` on a real API server: what it predicts is what happens."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from countersign.cli.plugin.exits import Exit
from countersign.client.errors import ClientError
from countersign.client.policy_test.policy_files import policies_of
from tests.support.cluster.plugin import People, without_colours
from tests.support.cluster.policies import apply_policy, delete_policies, name_of, policy_object
from tests.support.cluster.team import JsonObject, Team
from tests.support.for_each import for_each

pytestmark = pytest.mark.usefixtures("cluster_wide_roles_in_module")

RESTART = "kubectl rollout restart deployment/web"
LABEL = "kubectl label deployment/web team=a"
AUTOMATIC = {"riskAtMost": "medium"}


@pytest.fixture(autouse=True)
def no_policies(team: Team) -> Iterator[None]:
    """Delete a test's policies after the test."""
    yield
    delete_policies(team)


@pytest.mark.extended
def test_a_policy_is_tried_with_past_requests_before_it_applies(
    people: People, tmp_path: Path
) -> None:
    team = people.team
    team.allow("RestartRollout", "Label")
    assert team.executed("signed", user="alice", action=RESTART)["phase"] == "Succeeded"
    team.propose("denied", action=LABEL)
    team.planned("denied")
    team.sign("denied", user="bob", decision="Deny", comment="Not during the sale.")
    assert team.ended("denied")["phase"] == "Denied"

    file = tmp_path / "policy.json"
    file.write_text(
        json.dumps(policy_object(name_of(team, "policy"), team.namespace, autoApprove=AUTOMATIC))
    )
    said = people.typed("alice", "policy", "test", str(file), width=80)
    text = without_colours(said.out)
    assert said.status == Exit.DONE, text
    assert "2 would have been approved automatically:" in text
    assert "1 of these had been denied, had failed or were reverted:" in text
    assert "Denied by bob: Not during the sale." in " ".join(text.split())
    assert max(map(len, text.splitlines())) <= 80
    found = people.run("alice", "policy", "test", str(file), "-o", "json").json
    assert {each["request"] for each in found["withoutPeople"]} == {
        f"{team.namespace}/signed",
        f"{team.namespace}/denied",
    }
    assert found["policies"][0]["namespaces"] == 1
    everywhere = people.plain("policy", "test", str(file), "--context", "alice", "-o", "json").json
    assert everywhere["withoutPeople"] == found["withoutPeople"]

    owners = [{"name": "owner", "groups": ["owners"]}]
    file.write_text(json.dumps(policy_object("stricter", team.namespace, **{"from": owners})))
    [lacking] = people.run("alice", "policy", "test", str(file), "-o", "json").json[
        "moreSignatures"
    ]
    assert lacking["request"] == f"{team.namespace}/signed"
    assert lacking["missing"][0]["groups"] == ["owners"]

    assert team.find("ApprovalPolicy", name_of(team, "policy")) is None
    apply_policy(team, autoApprove=AUTOMATIC)
    team.propose("again", action=RESTART)
    assert team.ended("again")["approval"]["mode"] == "Automatic"


WINDOW = {"name": "w", "weekly": {"days": ["Monday"], "from": "00:00", "to": "24:00"}}
STARTS = (
    "2026-12-24",
    "2026-12-24T18:00Z",
    "2026-12-24T18:00:00",
    "2026-12-24 18:00:00Z",
    "2026-12-24T18:00:00+0800",
    "2026-12-24T24:00:00Z",
    "2026-02-30T18:00:00Z",
    "2026-12-24T18:00:00Z",
    "2026-12-24T18:00:00.5+08:00",
    "2026-12-27T07:00:00+08:00",
    "2026-12-26T20:00:00-08:00",
)
END = "2026-12-27T00:00:00Z"


@for_each(
    "spec",
    [
        {"require": {"signatures": 2}},
        {"match": None, "require": {"signatures": 2, "comment": None}},
        {"match": {"riskLevels": ["high"], "targetNames": ["pay-*"]}, "require": {"suspend": True}},
        {"require": {"freezeWindows": [WINDOW], "cooldown": "1h30m"}},
        {"require": {"autoAprove": {"riskAtMost": "low"}}},
        {"require": {}},
        {"match": {}},
        {"require": {"signatures": "2"}},
        {"require": {"signatures": 0}},
        {"require": {"signatures": 33}},
        {"require": {"signatures": True}},
        {"require": {"comment": "yes"}},
        {"require": {"autoApprove": {"riskAtMost": "critical"}}},
        {"require": {"autoApprove": AUTOMATIC, "deny": {"message": "No."}}},
        {"require": {"cooldown": "1d"}},
        {"require": {"cooldown": "0s"}},
        {"require": {"cooldown": f"{'9' * 30}h"}},
        {"require": {"checks": [{"name": "e", "query": "e", "atLeast": 0, "atMost": 0.5}]}},
        {"require": {"checks": [{"name": "e", "query": "e", "atLeast": 1, "atMost": 0.5}]}},
        {"require": {"rateLimit": {"count": 1, "per": "169h"}}},
        {"require": {"from": [{"name": "SRE"}]}},
        {"require": {"from": ["sre"]}},
        *(
            {"require": {"freezeWindows": [{"name": "w", "absolute": {"from": each, "to": END}}]}}
            for each in STARTS
        ),
        {"require": {"from": [{"name": "SRE", "users": ["a"]}, {"name": "SRE", "users": ["b"]}]}},
        {"require": {"freezeWindows": [WINDOW | {"timeZone": "Europe Berlin"}]}},
        {"require": {"freezeWindows": [{"name": "w"}]}},
        {"match": {"targetKinds": ["deployment"]}, "require": {"signatures": 2}},
        {"match": {"targetKinds": ["Deployment\n"]}, "require": {"signatures": 2}},
        {"match": {"riskLevels": ["low", "low"]}, "require": {"signatures": 2}},
        {"match": {"operations": "Scale"}, "require": {"signatures": 2}},
        {
            "match": {"namespaceSelector": {"matchExpressions": [{"key": "a", "operator": "In"}]}},
            "require": {"signatures": 2},
        },
    ],
)
def test_a_file_is_rejected_if_the_api_server_would_reject_it(team: Team, spec: JsonObject) -> None:
    body = policy_object(name_of(team, "p"), team.namespace) | {"spec": spec}
    answer = team.by("admin").create(body, dryRun="All")
    if answer.is_refusal:
        with pytest.raises(ClientError, match="spec"):
            policies_of(json.dumps(body))
    else:
        assert len(policies_of(json.dumps(body))) == 1
