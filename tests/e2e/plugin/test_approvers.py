"""Who can approve pending requests, according to the API server and as each user sees it."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from typing import IO

import pytest

from tests.support.cluster.caller import request_object
from tests.support.cluster.plugin import People, Said
from tests.support.cluster.policies import apply_policy, delete_policies

RESTART = "kubectl rollout restart deployment/web"


@pytest.fixture
def two(people: People) -> Iterator[People]:
    """An SRE and an owner have to approve."""
    names = {"SRE": "sre", "owner": "owners"}
    apply_policy(people.team, from_=[{"name": name, "groups": [at]} for name, at in names.items()])
    yield people
    delete_policies(people.team)


def approvers(said: Said) -> dict[str, str]:
    """The column APPROVERS by the names of requests."""
    heading, *rows = said.out.splitlines()
    start, end = heading.index("APPROVERS"), heading.index("REQUESTED-BY")
    return {row.split()[0]: row[start:end].strip() for row in rows if row[0] != " "}


def test_a_viewer_sees_pending_requests_and_who_can_approve_them(two: People) -> None:
    team = two.team
    team.propose("over", action=RESTART, dryRun=True)
    team.ended("over")
    team.propose("medium", action=RESTART)
    team.planned("medium")
    team.propose("risky", action=RESTART, riskLevel="high")
    team.planned("risky")
    # Owners and SREs may not approve high risk. Others may, but the policy does not count them.
    assert approvers(two.run("eve", "list")) == {"risky": "nobody", "medium": "sre, owners"}
    why = "group sre and group owners may not approve high risk. Bind the ClusterRole"
    assert why in two.run("eve", "explain", "risky").out
    assert [*approvers(two.run("eve", "list"))] == ["risky", "medium"], "newest first"
    team.sign("medium", user="alice")
    team.when("medium", lambda status: status["signed"] == "1/2")
    assert approvers(two.run("eve", "list", "--phase", "pending"))["medium"] == "owners"
    assert "group owners." in two.run("eve", "show", "medium").out
    wide = team.kubectl("get", "approvals", "-o", "wide", user="eve").stdout.splitlines()
    start = wide[0].index("APPROVERS")
    shown = {row.split()[0]: row[start:].split()[0] for row in wide}
    assert (shown["medium"], shown["risky"]) == ("owners", "nobody")


@pytest.mark.extended
def test_no_one_is_asked_for_a_signature_that_would_not_count(two: People) -> None:
    team = two.team
    team.propose("r", action=RESTART)
    team.planned("r")
    team.sign("r", user="alice")
    team.when("r", lambda status: status["signed"] == "1/2")
    reasons = {
        "bob": "cannot: it needs approval from other users.",
        "carol": "cannot: it needs approval from other users.",
        "alice": "cannot: you have already approved it.",
        "agent": "cannot: you proposed it.",
        "eve": "cannot: you may not approve medium risk; that requires the role countersign-approver-m",
        "dave": f"can: kubectl countersign approve r -n {team.namespace}{two.options('dave')}\n",
    }
    for user, why in reasons.items():
        printed = two.run(user, "explain", "r").out
        assert "Who can approve\n  group owners\n" in printed
        assert f"  You ({user}) {why}" in printed
        assert ("kubectl countersign approve" in printed) == (user == "dave")
        offered = two.run(user, "list", "--to-sign")
        assert (offered.out != "") == (user == "dave"), offered
    assert "1 more is waiting for other approvers." in two.run("bob", "list", "--to-sign").err


@pytest.mark.extended
def test_explain_lists_previous_approvers_who_can_approve_this_request(people: People) -> None:
    team = people.team
    team.propose("r", action=RESTART, riskLevel="high")
    team.planned("r")
    for user in ("alice", "carol"):
        team.executed(f"by-{user}", action=RESTART, user=user)
    team.sign("r", user="carol")
    team.when("r", lambda status: status["signed"] == "1/2")
    printed = people.run("eve", "explain", "r").out
    assert "Missing: 1 more approval from any approver." in printed
    assert "  group sre-leads\n" in printed
    assert "  group sre\n" not in printed, "SREs may not sign high risk"


@contextmanager
def watching(people: People, *options: str) -> Iterator[IO[str]]:
    """What ``list --watch`` writes into a pipe."""
    place = ("--context", "eve", "-n", people.team.namespace)
    command = ["kubectl", "countersign", "list", "-w", *options, *place]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=people.env) as process:
        assert process.stdout is not None
        yield process.stdout
        process.terminate()


@pytest.mark.extended
def test_changes_can_be_watched_in_a_pipe(people: People) -> None:
    team = people.team
    team.propose("one", action=RESTART)
    team.planned("one")
    with watching(people) as output, watching(people, "-o", "yaml") as documents:
        rows = (line.split()[:2] for line in output if line[0] != " ")
        assert [next(rows), next(rows)] == [["NAME", "PHASE"], ["one", "Pending"]]
        assert next(documents) == "---\n"
        team.sign("one")
        assert ["one", "Succeeded"] in rows
        team.propose("two", action=RESTART)
        assert next(rows) == ["two", "Pending"], "nothing more of what has ended"
        assert "  phase: Succeeded\n" in documents


def test_an_approver_is_told_why_an_approval_in_git_does_not_count(people: People) -> None:
    team = people.team
    entries = [
        {"signer": name, "decision": "Approve", "recordedBy": "gitops"}
        for name in ("carol", "erin")
    ]
    spec = {"action": "kubectl scale deployment/web --replicas=0", "requestedBy": "bob"}

    def sync() -> None:
        body = request_object("stop", signatures=entries, **spec)
        team.by("gitops").apply(body, team.namespace, manager="gitops").accepted()

    sync()
    digest = team.when("stop", lambda status: "does not count" in status.get("message", ""))[
        "plan"
    ]["digest"]
    for command in (("show",), ("approve", "-y")):
        said = people.run("carol", *command, "stop")
        assert f"Correct your entry there, with plan: {digest}" in " ".join(
            (said.out + said.err).split()
        )
    entries = [entry | {"plan": digest} for entry in entries]
    sync()
    assert team.ended("stop")["phase"] == "Succeeded"


def test_an_approval_that_became_a_denial_is_not_counted(people: People) -> None:
    team = people.team
    team.propose("stop", action="kubectl scale deployment/web --replicas=0")
    digest = team.planned("stop")["plan"]["digest"]
    team.sign("stop", user="carol", plan=digest)
    team.when("stop", lambda status: status["signed"] == "1/2")
    team.sign("stop", user="carol", plan=digest, decision="Deny")
    assert team.ended("stop")["signed"] == "0/2"
