"""A policy that requires a description and a ticket, as requesters and auditors meet it."""

import csv
import io
import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.cluster.caller import RejectedError
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies, policy_object
from tests.support.cluster.team import Team

SCALE = "kubectl scale deployment/web --replicas=2"
TICKETS = "https://tickets.example.com"
REQUIRED = {"description": True, "links": [{"name": "ticket", "urlPrefix": TICKETS}]}
TICKET = {"name": "ticket", "url": f"{TICKETS}/OPS-1"}
LINK = ("--link", f"ticket={TICKETS}/OPS-1")


@pytest.fixture
def people(web: Team) -> Iterator[People]:
    yield People(web)
    delete_policies(web)


@pytest.mark.extended
def test_a_requester_adds_what_the_denial_names(people: People) -> None:
    team = people.team
    apply_policy(team, **REQUIRED, autoApprove={"riskAtMost": "high"})
    said = people.run("agent", "propose", SCALE, "--name", "bare")
    assert said.status == 1
    assert "--description TEXT" in " ".join(said.err.split())
    assert "--link ticket=URL" in " ".join(people.run("agent", "explain", "bare").out.split())
    other_host = f"ticket={TICKETS}.evil.test/OPS-1"
    people.run("agent", "propose", SCALE, "--name", "evil", "-d", "Load.", "--link", other_host)
    assert [team.ended(name)["phase"] for name in ("bare", "evil")] == ["Denied", "Denied"]
    assert team.get("Deployment", "web")["spec"]["replicas"] == 1

    said = people.run("agent", "propose", SCALE, "--name", "good", "-d", "For INC-7.", *LINK)
    assert "proposed the same" not in said.err
    assert team.ended("good")["approval"]["mode"] == "Automatic"
    table = people.run("eve", "history", "--phase", "Succeeded", "-o", "csv").out
    [row] = csv.DictReader(io.StringIO(table))
    assert (row["Cluster"], row["Incident"], row["Links"]) == ("", "inc-7", LINK[1])


def test_a_user_name_cannot_stand_in_for_the_host(people: People) -> None:
    disguised = {"name": "ticket", "url": f"{TICKETS}@evil.test/OPS-1"}
    with pytest.raises(RejectedError, match=r"spec.links\[0\].url"):
        people.team.propose("disguised", action=SCALE, links=[disguised])


@pytest.mark.usefixtures("cluster_wide_roles")
def test_a_new_policy_denies_only_the_pending_requests_that_lack_something(people: People) -> None:
    team = people.team
    team.propose("bare", action=SCALE)
    team.propose("good", action=SCALE, description="Load.", links=[TICKET])
    assert [team.planned(name)["phase"] for name in ("bare", "good")] == ["Pending", "Pending"]
    name = apply_policy(team, **REQUIRED)
    assert team.ended("bare")["phase"] == "Denied"
    assert f"✓ link ticket for policy {name}" in people.run("alice", "explain", "good").out
    team.sign("good")
    assert team.ended("good")["phase"] == "Succeeded"


@pytest.mark.extended
def test_an_undo_has_the_ticket_of_its_request_or_another(people: People) -> None:
    team = people.team
    apply_policy(team, **REQUIRED)
    team.executed("more", user="alice", action=SCALE, description="Load.", links=[TICKET])
    other = {"name": "ticket", "url": f"{TICKETS}/OPS-2"}
    people.run("agent", "undo", "more", "--name", "own", "--link", f"ticket={other['url']}")
    people.run("agent", "undo", "more", "--name", "same")
    assert [team.request(name)["spec"]["links"] for name in ("own", "same")] == [[other], [TICKET]]
    team.sign("same")
    assert team.ended("same")["phase"] == "Succeeded"


@pytest.mark.extended
@pytest.mark.usefixtures("cluster_wide_roles")
def test_a_policy_test_lists_past_requests_without_a_ticket(people: People, tmp_path: Path) -> None:
    team = people.team
    team.executed("good", user="alice", action=SCALE, description="Load.", links=[TICKET])
    team.executed("bare", user="alice", action=SCALE.replace("2", "1"), description="Less load.")
    file = tmp_path / "policy.json"
    file.write_text(json.dumps(policy_object("changes", team.namespace, **REQUIRED)))
    [stopped] = people.run("alice", "policy", "test", str(file), "-o", "json").json["stopped"]
    assert (stopped["request"], stopped["reason"]) == (f"{team.namespace}/bare", "Denied")
    assert "--link ticket=URL" in stopped["why"]
