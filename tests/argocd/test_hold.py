"""A held change outlasts the syncs of the real Argo CD, until Git or the deadline ends the hold."""

from __future__ import annotations

import uuid
from collections.abc import Callable
from datetime import UTC, datetime, timedelta

import pytest

from countersign.schema.models import format_seconds
from countersign.schema.resources import PROTECTION_LABEL, WRITERS_ANNOTATION
from tests.support.cluster.caller import FORMS, Caller, place
from tests.support.cluster.holds import HELD, HOLD, HOLD_ENDED, held, in_git, lines, outcome, values
from tests.support.cluster.team import EXECUTOR, JsonObject, Team
from tests.support.eventually import eventually
from tests.support.services.gitops import Application, Repository, operation_of

V1, V2 = "example/web:1", "example/web:2"


@pytest.mark.parametrize("server_side", [False, True], ids=["client-side", "server-side"])
def test_a_hold_lasts_until_git_has_another_value_or_the_time_is_up(
    team: Team, repository: Repository, follow: Callable[..., Application], server_side: bool
) -> None:
    team.delete("Deployment", "web")
    team.kubectl("create", "rolebinding", "gitops-edits", "--clusterrole=edit", "--group=gitops")
    revision = repository.commit(in_git())
    application = follow(server_side=server_side)
    application.synced(revision)
    protect(team)

    def becomes(replicas: int, image: str, *, is_held: bool) -> None:
        def is_so(live: JsonObject) -> bool:
            return values(live) == (replicas, image) and bool(lines(live)) == is_held

        team.becomes("Deployment", "web", is_so, f"to have {replicas}, {image}, held: {is_held}")

    def merge(replicas: int, image: str) -> None:
        revision = repository.commit(in_git(replicas, image))
        application.refresh()
        application.when(lambda status: status["sync"]["revision"] == revision, "to compare")

    assert held(team, "fix", "kubectl scale deployment/web --replicas=3")["hold"]["state"] == "Held"
    after_self_heal(application)
    becomes(3, V1, is_held=True)
    merge(1, V2)
    becomes(3, V2, is_held=True)
    sync(application)
    assert values(team.get("Deployment", "web")) == (3, V2)
    assert "completedOn" not in team.request("fix")["status"]

    # This commit changes nothing in the cluster. Argo CD must still see a difference, and write.
    merge(3, V2)
    becomes(3, V2, is_held=False)
    assert outcome(team, "fix") == "Persisted"

    held(team, "more", "kubectl scale deployment/web --replicas=4")
    merge(2, V2)
    becomes(2, V2, is_held=False)
    assert outcome(team, "more") == "Superseded"

    # No request has these marks, so only the policy's clock can end them.
    until = (datetime.now(UTC) + timedelta(seconds=3)).replace(microsecond=0)
    mark_without_operator(team, f"spec/replicas\t2\t5\t{format_seconds(until)}\tgone", replicas=5)
    eventually(lambda: datetime.now(UTC) > until, what="the deadline")
    sync(application)
    live = team.get("Deployment", "web")
    assert (values(live), lines(live)) == ((2, V2), [])
    assert live["metadata"]["annotations"][HOLD_ENDED].startswith("gone=Expired,")


def protect(team: Team) -> None:
    metadata = {
        "labels": {PROTECTION_LABEL: "refuse"},
        "annotations": {WRITERS_ANNOTATION: "user:gitops"},
    }
    team.patch("Namespace", team.namespace, {"metadata": metadata})
    path = place("Deployment", team.namespace, "web")

    def is_protected() -> bool:
        body = {"metadata": {"labels": {"by": uuid.uuid4().hex}}}
        return team.by("admin").ask("PATCH", path, body, FORMS["merge"]).is_refusal

    eventually(is_protected, what="the namespace to be protected")


def after_self_heal(application: Application) -> None:
    """With server-side apply, the dry run shows no difference, so there is nothing to heal."""
    application.refresh()
    eventually(lambda: not application.get()["metadata"].get("annotations"), what="the refresh")
    if application.server_side:
        application.when(lambda status: status["sync"]["status"] == "Synced", "to be synced")
        return

    def has_healed(status: JsonObject) -> bool:
        last = operation_of(status)
        is_heal = last.get("operation", {}).get("sync", {}).get("autoHealAttemptsCount")
        return bool(is_heal) and last["phase"] == "Succeeded"

    application.when(has_healed, "to heal")


def sync(application: Application) -> None:
    """What the Sync button does. Argo CD drops an operation that is set while another runs."""
    argocd, user = Team(application.cluster, "argocd"), uuid.uuid4().hex
    path = f"/apis/argoproj.io/v1alpha1/namespaces/argocd/applications/{application.name}"

    def start() -> bool:
        found = argocd.by("admin").ask("GET", path).accepted()
        options = found["spec"]["syncPolicy"]["syncOptions"]
        body = {
            "metadata": {"resourceVersion": found["metadata"]["resourceVersion"]},
            "operation": {"initiatedBy": {"username": user}, "sync": {"syncOptions": options}},
        }
        if "operation" in found:
            return False
        return not argocd.by("admin").ask("PATCH", path, body, FORMS["merge"]).is_refusal

    def has_synced(status: JsonObject) -> bool:
        return any(each["initiatedBy"].get("username") == user for each in status["history"])

    eventually(start, what="a manual sync to start")
    application.when(has_synced, "to finish the manual sync")


def mark_without_operator(team: Team, line: str, *, replicas: int) -> None:
    """Leave what an operator leaves that stops for good after the change."""
    acting = (
        ("Impersonate-User", f"system:serviceaccount:{team.namespace}:{EXECUTOR}"),
        ("Impersonate-Extra-countersign.dev%2Frequest", f"{team.namespace}/gone"),
    )
    uid = team.get("Deployment", "web")["metadata"]["uid"]
    metadata = {"labels": {HELD: uid}, "annotations": {HOLD: line}}
    body = {"metadata": metadata, "spec": {"replicas": replicas}}
    path = place("Deployment", team.namespace, "web")
    Caller(team.cluster, "admin", acting).ask("PATCH", path, body, FORMS["merge"]).accepted()
