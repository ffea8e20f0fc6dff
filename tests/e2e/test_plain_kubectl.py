"""Users who create, approve and follow requests with kubectl alone."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from countersign.client.records.retention import is_managed
from tests.support.cluster.caller import request_object
from tests.support.cluster.policies import apply_policy
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually

pytestmark = pytest.mark.oldest


def apply_request(team: Team, **labels: str) -> None:
    action = "kubectl scale deployment/web --replicas=2"
    spec = {"action": action, "requestedBy": "agent", "requiredSignatures": 2}
    body = request_object("fix", {"labels": labels}, **spec)
    team.kubectl("apply", "-f-", user="agent", input=json.dumps(body))


def apply_approval(team: Team, user: str, *, withdraw: bool = False) -> str:
    """Run the command of docs/getting-started/kubectl.md, and return its warnings."""
    digest = team.planned("fix")["plan"]["digest"]
    entry = {"signer": user, "decision": "Approve", "plan": digest, "groups": ["sre"]}
    body = json.dumps(request_object("fix", signatures=[] if withdraw else [entry]))
    command = ("apply", "--server-side", f"--field-manager={user}", "-f-")
    return team.kubectl(*command, user=user, input=body).stderr


@pytest.fixture
def applied(team: Team) -> Team:
    """A namespace with the request ``fix``, which was created with kubectl apply."""
    team.deploy("web", replicas=1)
    team.settled()
    apply_request(team, team_name="shop")
    team.planned("fix")
    return team


@pytest.mark.core
def test_two_users_approve_an_applied_request_at_the_same_time(applied: Team) -> None:
    with ThreadPoolExecutor() as pool:
        warnings = list(pool.map(lambda user: apply_approval(applied, user), ("alice", "bob")))
    assert warnings == ["", ""]
    status = applied.ended("fix")
    applied.assert_events("fix", "Planned", "Approved", "Succeeded")
    _, approval, result = applied.events("fix")
    approvers = ", ".join(status["approval"]["signers"])
    assert sorted(approvers.split(", ")) == ["alice", "bob"]
    assert (approval["note"], result["note"]) == (f"Approved by {approvers}.", status["message"])
    metadata = applied.request("fix")["metadata"]
    assert metadata["labels"] == {"team_name": "shop"}
    assert is_managed(metadata)


@pytest.mark.core
def test_an_approval_of_an_applied_request_can_be_withdrawn(applied: Team) -> None:
    apply_approval(applied, "alice")
    assert apply_approval(applied, "alice", withdraw=True) == ""
    assert not applied.request("fix")["spec"].get("signatures")


@pytest.mark.core
def test_a_request_that_was_applied_again_is_approved_without_a_warning(applied: Team) -> None:
    def is_released() -> bool:
        entries: list[JsonObject] = applied.request("fix")["metadata"]["managedFields"]
        return "last-applied-configuration" not in json.dumps(entries)

    apply_request(applied, team_name="payments")
    eventually(is_released, what="the annotation to have no owner")
    assert apply_approval(applied, "alice") == ""
    assert applied.request("fix")["metadata"]["labels"] == {"team_name": "payments"}


@pytest.mark.extended
def test_an_action_to_which_a_policy_has_added_a_rollback_can_be_undone(web: Team) -> None:
    apply_policy(web, rollbackOnFailure=True, observeFor="1s")
    status = web.executed("fix", action="kubectl scale deployment/web --replicas=2")
    assert status["undo"] == status["plan"]["steps"][-1]["undo"]
    undo = web.executed("undo", undoes="fix", operation=status["plan"]["steps"][-1]["undo"])
    assert undo["phase"] == "Succeeded", undo["message"]
    assert web.get("Deployment", "web")["spec"]["replicas"] == 1
