"""Signatures from merges and from users, and how Argo CD treats them."""

from collections.abc import Callable

import pytest

from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually
from tests.support.services.gitops import Application, Repository, merged, request_in_git

Follow = Callable[..., Application]
APPLY = pytest.mark.parametrize("server_side", [True, False], ids=["server-side", "client-side"])


@APPLY
def test_a_live_signature_survives_self_heal(
    team: Team, repository: Repository, follow: Follow, server_side: bool
) -> None:
    wanted = request_in_git("restart-web", labels={"team": "shop"}, requiredSignatures=2)
    application = follow(server_side=server_side)
    application.synced(repository.commit(wanted))
    team.planned("restart-web")
    team.sign("restart-web")
    signed = signatures(team)
    team.kubectl("label", "--overwrite", "approval", "restart-web", "team=somebody-else")
    heals(application, team, "team", "shop")
    assert signatures(team) == signed
    assert set(signed) == {"alice"}
    team.sign("restart-web", user="bob")
    assert team.ended("restart-web")["phase"] == "Succeeded"
    application.health("restart-web", "Healthy")


@APPLY
def test_merging_a_signature_approves(
    team: Team, repository: Repository, follow: Follow, server_side: bool
) -> None:
    application = follow(server_side=server_side)
    application.synced(repository.commit(request_in_git("restart-web")))
    application.health("restart-web", "Suspended")
    entry = merged("alice", comment="Reviewed in pull request 12.")
    revision = repository.commit(request_in_git("restart-web", signatures=[entry]))
    application.refresh()
    application.health("restart-web", "Healthy")
    assert team.ended("restart-web")["phase"] == "Succeeded"
    assert team.request("restart-web")["spec"]["signatures"] == [entry]
    assert team.revisions() == 2
    application.synced(revision)


def test_a_request_can_bring_its_signature_along(
    team: Team, repository: Repository, follow: Follow
) -> None:
    wanted = request_in_git("restart-web", signatures=[merged("alice")])
    revision = repository.commit(wanted)
    application = follow()
    application.synced(revision)
    application.health("restart-web", "Healthy")
    assert team.ended("restart-web")["phase"] == "Succeeded"
    assert team.revisions() == 2


def test_with_server_side_apply_signatures_of_git_and_of_users_add_up(
    team: Team, repository: Repository, follow: Follow
) -> None:
    wanted = request_in_git(
        "restart-web", labels={"team": "shop"}, requiredSignatures=3, signatures=[merged("dave")]
    )
    application = follow()
    application.synced(repository.commit(wanted))
    team.planned("restart-web")
    team.sign("restart-web")
    team.kubectl("label", "--overwrite", "approval", "restart-web", "team=somebody-else")
    heals(application, team, "team", "shop")
    assert set(signatures(team)) == {"alice", "dave"}
    wanted["spec"]["signatures"].append(merged("carol"))
    application.synced(repository.commit(wanted))
    ended = team.ended("restart-web")
    assert ended["phase"] == "Succeeded"
    assert set(signatures(team)) == {"alice", "carol", "dave"}


def test_with_client_side_apply_argocd_cannot_drop_the_signature_of_a_user(
    team: Team, repository: Repository, follow: Follow
) -> None:
    wanted = request_in_git("restart-web", requiredSignatures=3, signatures=[merged("dave")])
    application = follow(server_side=False)
    revision = repository.commit(wanted)
    application.synced(revision)
    team.planned("restart-web")
    team.sign("restart-web")
    before = signatures(team)
    said = application.refused(revision)
    assert "would change or remove the signature of alice" in said
    assert "ServerSideApply=true" in said
    assert signatures(team) == before
    assert set(before) == {"alice", "dave"}


@pytest.mark.parametrize(
    ("entry", "why"),
    [
        ({"signer": "alice", "decision": "Approve"}, "cannot approve or deny for alice"),
        (merged("alice", recordedBy="alice"), "recordedBy is the account that records an entry"),
        (merged("erin"), "erin proposed this request and cannot approve or deny it"),
        (
            {"signer": "gitops", "decision": "Approve"},
            "created this request for erin and cannot approve or deny it",
        ),
    ],
    ids=["without recordedBy", "recorded by another", "by the author", "by Argo CD itself"],
)
def test_argocd_cannot_record_an_invalid_signature_from_git(
    team: Team, repository: Repository, follow: Follow, entry: JsonObject, why: str
) -> None:
    application = follow()
    application.synced(repository.commit(request_in_git("restart-web")))
    team.planned("restart-web")
    revision = repository.commit(request_in_git("restart-web", signatures=[entry]))
    assert why in application.refused(revision)
    assert signatures(team) == {}
    assert team.request("restart-web")["status"]["phase"] == "Pending"


def test_without_an_author_argocd_proposes_and_cannot_record_signatures(
    team: Team, repository: Repository, follow: Follow
) -> None:
    wanted = request_in_git("restart-web")
    del wanted["spec"]["requestedBy"]
    application = follow()
    application.synced(repository.commit(wanted))
    team.planned("restart-web")
    assert team.request("restart-web")["spec"]["requestedBy"] == "gitops"
    wanted["spec"]["signatures"] = [merged("alice")]
    said = application.refused(repository.commit(wanted))
    assert "Create the request with the name of its author" in said


def signatures(team: Team) -> dict[str, JsonObject]:
    """The signatures on the request, by signer."""
    entries = team.request("restart-web")["spec"].get("signatures", [])
    return {entry["signer"]: entry for entry in entries}


def heals(application: Application, team: Team, label: str, value: str) -> None:
    """Wait until Argo CD has set a label of the request back, and is done."""
    eventually(
        lambda: team.request("restart-web")["metadata"]["labels"][label] == value,
        what="self-heal to set the label back",
    )
    application.when(lambda status: status["sync"]["status"] == "Synced", "to be Synced again")
