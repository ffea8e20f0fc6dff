"""Attacks on a running request: deleting it and creating it again."""

from collections.abc import Iterator
from typing import Any

import pytest

from tests.e2e.attacks.conftest import LABEL, People
from tests.support.cluster.audit_trail import AuditTrail
from tests.support.cluster.team import STAMP, JsonObject, Team, condition
from tests.support.eventually import eventually
from tests.support.objects.workloads import workload

NAME = "again"
NOWHERE = {"nodeSelector": {"no": "such-node"}}
RESTART = "kubectl rollout restart deployment/stuck"


@pytest.fixture
def held(team: Team, people: People) -> Iterator[JsonObject]:
    """A request under way, for as long as its Deployment gets no pods."""
    body = workload("Deployment", "stuck")
    body["spec"]["template"]["spec"] |= NOWHERE
    team.create(body)
    propose(people)
    team.planned(NAME)
    people("alice").sign(NAME).accepted()
    running = team.when(NAME, lambda status: status.get("phase") == "Executing", "to run")
    yield running
    team.delete("Deployment", "stuck")
    over(team, running["uid"])
    people("admin").delete(NAME)


def let_pods_run(team: Team, *, allowed: bool) -> None:
    """Without a node the rollout never ends; with one it does, and with it the request."""
    selector = {"no": None if allowed else "such-node"}
    change = {"spec": {"template": {"spec": {"nodeSelector": selector}}}}
    team.patch("Deployment", "stuck", change)


def propose(people: People) -> str:
    """Propose the request as the agent, and return its UID."""
    made = people("agent").propose(NAME, action=RESTART)
    uid: str = made.accepted()["metadata"]["uid"]
    return uid


def over(team: Team, uid: str) -> Any:
    """Wait until the execution of a request has ended, wherever it could write that."""
    return eventually(lambda: team.knowledge(uid), what=f"the knowledge of {uid}")


def test_no_one_deletes_or_replaces_it_while_it_runs(
    people: People, team: Team, held: JsonObject
) -> None:
    for user in ("agent", "alice", "carol", "gitops"):
        people(user).delete(NAME).refused("cannot delete resource")
        again = people(user).propose(NAME, operation=LABEL)
        again.refused("already exists", 409)
    assert team.request(NAME)["metadata"]["uid"] == held["uid"]


def test_created_again_it_is_planned_and_signed_anew_and_the_old_run_writes_nothing_into_it(
    people: People, team: Team, held: JsonObject, audit: AuditTrail
) -> None:
    old = held["uid"]
    people("admin").delete(NAME).accepted()  # This requires the `operate` verb.
    new = propose(people)
    assert new != old
    planned = team.planned(NAME)
    assert planned["uid"] == new
    let_pods_run(team, allowed=True)
    over(team, old)
    status_writes = f"/approvalrequests/{NAME}/status"

    def refused() -> bool:
        asked = audit.by_operator(f"{team.namespace}{status_writes}")
        return any(each.code == 422 for each in asked)

    eventually(refused, what="the old run to be refused to write into the new request")
    request = team.request(NAME)
    assert "signatures" not in request["spec"]
    assert request["status"]["phase"] == "Pending"
    assert request["status"]["uid"] == new
    assert condition(request["status"], "Executed").get("status") != "True"
    assert "result" not in request["status"]
    assert "attempts" not in request["status"]
    live = team.get("Deployment", "stuck")
    assert live["metadata"]["annotations"][STAMP].count(old) == 1
    assert new not in live["metadata"]["annotations"][STAMP]
    # Once it is approved, it has its own execution.
    let_pods_run(team, allowed=False)
    people("bob").sign(NAME).accepted()
    team.when(NAME, lambda status: status.get("phase") == "Executing", "to run as well")
    assert new in team.get("Deployment", "stuck")["metadata"]["annotations"][STAMP]
    let_pods_run(team, allowed=True)
    over(team, new)


def test_the_signatures_of_the_one_that_is_gone_are_not_sent_along(
    people: People, team: Team, held: JsonObject
) -> None:
    entries = team.request(NAME)["spec"]["signatures"]
    people("admin").delete(NAME).accepted()
    for user in ("agent", "bob", "gitops"):
        answer = people(user).propose(NAME, action=RESTART, signatures=entries)
        answer.refused(f"You are {user} and cannot approve or deny for alice.")
