"""Records for auditors, on a real API server."""

import csv
import io
from datetime import UTC, datetime

import pytest

from countersign.cli.plugin.exits import Exit
from countersign.operations.model.change import APPROVAL_TIME
from tests.support.cluster.plugin import People, without_colours
from tests.support.cluster.users import grant

RESTART = "kubectl rollout restart deployment/web"


def test_history_marks_dry_runs_as_planned_only(people: People) -> None:
    people.team.propose("look", action=RESTART, dryRun=True)
    assert people.team.ended("look")["phase"] == "Succeeded"
    [_, row, _] = people.run("bob", "history", "--dry-runs").out.splitlines()
    assert "planned only" in row
    assert "Succeeded" not in row


@pytest.mark.usefixtures("cluster_wide_roles")
def test_an_auditor_gets_a_table_of_who_approved_what_and_when(people: People) -> None:
    team, today = people.team, f"{datetime.now(UTC):%Y-%m-%d}"
    done = team.executed("restart", user="alice", action=RESTART)
    team.propose("odd", action=RESTART)
    team.planned("odd")
    team.sign("odd", user="bob", decision="Deny", comment="=1+1")
    assert team.ended("odd")["phase"] == "Denied"

    period = ("--since", today, "--until", f"{datetime.now(UTC):%Y-%m-%d}")
    said = people.kubectl("eve", "history", *period, "-o", "csv")
    only = f"Showing namespace {team.namespace}. Use -A for all namespaces.\n"
    assert (said.status, said.err) == (Exit.DONE, only)
    denied, restarted = csv.DictReader(io.StringIO(said.out.removeprefix("\ufeff")))
    assert restarted == {
        "Proposed at": team.request("restart")["metadata"]["creationTimestamp"],
        "Namespace": team.namespace,
        "Name": "restart",
        "Requested by": "agent",
        "Change": "Restart web",
        "Target": "Deployment/web",
        "Risk": done["riskLevel"],
        "Signed by": "alice",
        "Signed at": _seconds(done["approvedAt"]),
        "Approval": "signatures",
        "Began at": _seconds(done["attempts"][0]["startedAt"]),
        "Ended at": restarted["Ended at"],
        "Outcome": "Succeeded",
        "Why not": "",
        "Taken back by": "",
        "Reason": "",
        "Comments": "",
        "UID": team.request("restart")["metadata"]["uid"],
        "Digest": done["plan"]["digest"],
        "Command": f"{RESTART} --namespace={team.namespace}",
        "Policies": done["policies"][0]["name"],
        "Required approvals": "1",
        "Steps": "",
        "Still applied": "",
        "Safeguards": "",
        "Cluster": "",
        "Incident": "",
        "Links": "",
        "Old values": f"Deployment {team.namespace}/web "
        "spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]: (not set)",
        "New values": f"Deployment {team.namespace}/web "
        f"spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]: {APPROVAL_TIME}",
        "Net change": f"Deployment {team.namespace}/web: restart",
        "Cancellation": "",
        "Health": "Healthy",
        "Change state": "Applied",
        "Reviewed by": "",
        "Reviewed at": "",
        "Review": "",
        "Review comment": "",
        "Health at the end": "Healthy",
        "Counts at the end": "Ready pods: before 1/1, at the end 1/1",
        "State": "Succeeded, healthy",
        "Author": "",
    }
    assert restarted["Began at"] <= restarted["Ended at"] <= denied["Signed at"]
    assert denied["Signed by"] == "bob (denied)"
    assert denied["Why not"] == "Denied by bob: =1+1"
    nothing = people.run("eve", "history", "--until", "2026-01-31", "-o", "csv")
    assert nothing.out.removeprefix("\ufeff").count("\n") == 1
    other = people.run("eve", "list", "-o", "csv")
    assert other.status == Exit.REFUSED


def test_history_names_an_execution_whose_request_was_deleted(people: People) -> None:
    team = people.team
    team.executed("gone", user="alice", action=RESTART)
    assert "knowledge base" not in people.run("admin", "history").err
    team.delete("ApprovalRequest", "gone")
    for output in ((), ("-o", "csv")):
        said = people.run("admin", "history", *output)
        assert said.status == Exit.DONE
        assert f"{team.namespace}/gone." in said.err
        assert "No request has ended" not in said.err


@pytest.mark.extended
def test_a_table_reports_that_the_knowledge_base_could_not_be_read(people: People) -> None:
    team = people.team
    grant(team.cluster, team.namespace, "fred", "approvalrequests", "list")
    as_fred = ("admin", "history", "--as", "fred")
    said = people.kubectl(*as_fred, "-o", "csv")
    assert said.status == Exit.UNSUCCESSFUL  # Fred cannot read the archive's report either.
    assert "requires the role countersign-knowledge-reader" in " ".join(said.err.split())
    assert "knowledge" not in people.kubectl(*as_fred).err


@pytest.mark.extended
@pytest.mark.usefixtures("cluster_wide_roles")
def test_a_narrow_terminal_shows_the_requester_and_the_approvers(people: People) -> None:
    name = "restart-web-after-the-connections-piled-up"
    people.team.executed(name, user="alice", action=RESTART)
    for everywhere in ((), ("-A",)):
        shown = people.typed("bob", "history", "deploy/web", *everywhere, width=80)
        text = without_colours(shown.out)
        assert "agent" in text
        assert "alice" in text
        assert "Columns omitted: TOOK." in text


def _seconds(time: str) -> str:
    return f"{time[:19]}Z"
