"""Requests from a backup: nothing that was executed is executed again."""

import json
from collections.abc import Iterator

import pytest

from tests.support.cluster.caller import request_object
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.team import JsonObject, Team, condition

pytestmark = pytest.mark.oldest

RESTART = "kubectl rollout restart deployment/web"


@pytest.fixture
def web(team: Team) -> Iterator[Team]:
    """A namespace with a Deployment; its policies are deleted after the test."""
    team.deploy(replicas=1)
    team.settled()
    yield team
    delete_policies(team)


def backup(team: Team, name: str) -> JsonObject:
    """Delete a request. Returns what `kubectl get -o yaml` has printed and can be created again."""
    saved = team.request(name)
    team.delete("ApprovalRequest", name)
    annotations = saved["metadata"].get("annotations", {})
    return saved | {"metadata": {"name": name, "annotations": annotations}}


@pytest.mark.parametrize(
    ("requester", "with_status"), [("agent", False), ("admin", True), ("admin", False)]
)
def test_the_copy_of_an_automatically_approved_request_fails(
    web: Team, requester: str, with_status: bool
) -> None:
    """Restore as the administrator. Some tools omit the status."""
    apply_policy(web, autoApprove={"riskAtMost": "medium"})
    web.propose("r", user=requester, action=RESTART)
    assert web.ended("r")["phase"] == "Succeeded"
    saved = backup(web, "r")
    web.create({key: value for key, value in saved.items() if with_status or key != "status"})
    assert condition(web.ended("r", recorded=False), "Planned")["reason"] == "Restored"
    body = {"status": {"uid": saved["status"]["uid"]}}
    answer = web.by("admin").merge("approval", web.namespace, "r", body, sub="status")
    assert "This status belongs to a deleted object" in answer.message
    assert web.revisions() == 2


def test_a_signed_request_cannot_be_restored(web: Team) -> None:
    assert web.executed("r", action=RESTART)["phase"] == "Succeeded"
    answer = web.by("admin").create(backup(web, "r"), web.namespace)
    assert "You are admin and cannot approve or deny for carol." in answer.message


def test_velero_s_label_identifies_a_copy_without_any_other_mark(web: Team) -> None:
    apply_policy(web, autoApprove={"riskAtMost": "medium"})
    body = request_object("r", action=RESTART)
    body["metadata"]["labels"] = {"velero.io/restore-name": "nightly"}
    web.create(body)
    assert condition(web.ended("r", recorded=False), "Planned")["reason"] == "Restored"


def test_a_forged_mark_neither_fails_a_planned_request_nor_closes_an_open_incident(
    web: Team,
) -> None:
    mark = {"metadata": {"annotations": {"countersign.dev/original": "another"}}}
    about = {
        "apiVersion": "countersign.dev/v1alpha1",
        "kind": "Incident",
        "metadata": {"name": "i"},
    }
    web.create(about | {"spec": {"summary": "web is slow"}})
    web.becomes("Incident", "i", lambda live: live.get("status", {}).get("phase"), "to be open")
    web.propose("r", action=RESTART, incident="i")
    web.planned("r")
    web.patch("ApprovalRequest", "r", mark)
    web.patch("Incident", "i", mark)
    web.approve("r")
    assert web.ended("r")["phase"] == "Succeeded"
    web.becomes("Incident", "i", lambda live: live["status"]["phase"] == "Resolved", "to resolve")


def test_an_exported_request_can_be_proposed_again(web: Team, tmp_path) -> None:
    web.executed("r", action=RESTART)
    exported = web.request("r")
    del exported["status"], exported["spec"]["signatures"]
    exported["metadata"] |= {"name": "again", "annotations": {}}
    (tmp_path / "again.json").write_text(json.dumps(exported))
    assert People(web).run("agent", "propose", "-f", str(tmp_path / "again.json")).status == 0
    assert web.planned("again")["phase"] == "Pending"
