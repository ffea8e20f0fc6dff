"""What follows an approval, row by row: outcome, timeline, message, knowledge, incident, playbook.

Every combination of success and failure, a user and ``auto_approve``, with an incident (named, or
only mentioned) and without, with a blast radius and without. One operator executes all of them
concurrently, and each is then checked separately.
"""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import product
from pathlib import Path
from typing import Any

import pytest

from devcluster import Cluster
from tests.support.cluster.caller import Caller, request_object
from tests.support.cluster.own_operators import without_operator
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.eventually import eventually
from tests.support.services.http_receivers import KEY, Hook

pytestmark = pytest.mark.usefixtures("cluster_wide_roles_in_module")

RADIUS = {
    "affectedPods": 7,
    "estimatedDowntime": "30s",
    "relatedServices": ["checkout"],
    "dataImpact": "read-only",
}


@dataclass(frozen=True)
class Case:
    """One combination; ``incident``: none, named in the field, or mentioned in the description."""

    success: bool
    automatic: bool
    incident: str
    radius: bool

    @property
    def name(self) -> str:
        """The request's name, and its Deployment's."""
        words = (
            "good" if self.success else "bad",
            "auto" if self.automatic else "human",
            self.incident,
            "wide" if self.radius else "plain",
        )
        return "-".join(words)

    @property
    def incident_name(self) -> str:
        """The Incident's name in the cluster, where there is one."""
        return f"inc-{self.name}"

    @property
    def mode(self) -> str:
        """The tag that names the requester."""
        return "auto_executed" if self.automatic else "human_approved"

    @property
    def action(self) -> str:
        """What is proposed."""
        return f"kubectl rollout restart deployment/{self.name}"

    @property
    def description(self) -> str:
        """The description, which may mention an incident."""
        mentioned = f" See INC-{self.name.upper()}." if self.incident == "mentioned" else ""
        return f"Connections pile up.{mentioned}"

    def request(self) -> JsonObject:
        """The ApprovalRequest."""
        spec: JsonObject = {"action": self.action, "description": self.description}
        if self.incident == "named":
            spec["incident"] = self.incident_name
        if self.radius:
            spec["blastRadius"] = RADIUS
        if self.automatic:
            spec["requestedBy"] = "auto_approve"
        return request_object(self.name, **spec)

    def incident_object(self) -> JsonObject:
        """The Incident."""
        return {
            "apiVersion": "countersign.dev/v1alpha1",
            "kind": "Incident",
            "metadata": {"name": self.incident_name},
            "spec": {
                "summary": "Connections pile up",
                "alertCategory": "saturation",
                "affectedServices": ["checkout", "cart"],
                "signals": [
                    {"labels": {"alertname": "TooManyConnections", "deployment": self.name}}
                ],
            },
        }


CASES = [
    Case(*values)
    for values in product(
        (True, False), (False, True), ("none", "named", "mentioned"), (False, True)
    )
]
each_case = pytest.mark.parametrize("case", CASES, ids=lambda case: case.name)
with_incident = pytest.mark.parametrize(
    "case", [case for case in CASES if case.incident != "none"], ids=lambda case: case.name
)


@dataclass
class Record:
    """Two namespaces. In ``bad``, the executor loses its permissions before the approval."""

    cluster: Cluster
    good: Team
    bad: Team
    hook: Hook

    def of(self, case: Case) -> Team:
        """The namespace in which a case is executed."""
        return self.good if case.success else self.bad

    def request(self, case: Case) -> JsonObject:
        """The request, once it is fully recorded."""

        def recorded() -> JsonObject | None:
            found = self.of(case).request(case.name)
            done = condition(found["status"], "Recorded").get("status") == "True"
            return found if done else None

        return eventually(recorded, what=f"{case.name} to be recorded")

    def entry(self, uid: str) -> JsonObject:
        """The knowledge entry under an id."""
        for shard in self._shards():
            if uid in (shard.get("data") or {}):
                found: JsonObject = json.loads(shard["data"][uid])
                return found
        raise AssertionError(f"no entry {uid}")

    def message(self, uid: str, step: str) -> JsonObject:
        """The message about one step of a request, once it has come."""
        return eventually(lambda: self.hook.message(uid, step), what=f"the message {step}")

    def _shards(self) -> list[JsonObject]:
        labels = "countersign.dev/store=knowledge"
        return Caller(self.cluster).every("ConfigMap", "countersign-system", labels)

    def playbooks(self, case: Case) -> list[JsonObject]:
        """The playbooks that were learned from the case's incident."""
        return [
            each
            for each in self.of(case).every("Playbook")
            if case.incident_name in each["spec"].get("sourceIncidents", [])
        ]


@pytest.fixture(scope="module")
def record(cluster: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Record]:
    with Hook() as hook, without_operator(cluster):
        env = hook.environment(tmp_path_factory.mktemp("record"))
        env["COUNTERSIGN_SWEEP_SECONDS"] = "5"
        operator = cluster.start_operator(name="record", env=env)
        found = Record(cluster, Team.new(cluster), Team.new(cluster), hook)
        for team, success in ((found.good, True), (found.bad, False)):
            carry_out(team, [case for case in CASES if case.success is success])
        yield found
        assert operator.terminate() == 0


def carry_out(team: Team, cases: list[Case]) -> None:
    """Propose, approve and wait for all requests. Those that must fail have no permissions."""
    for case in cases:
        team.deploy(case.name, replicas=1)
    for case in cases:
        team.settled(case.name)  # The pods of a restart are counted during planning.
    incidents = [case.incident_object() for case in cases if case.incident != "none"]
    team.create(*incidents)
    team.create(*(case.request() for case in cases if case.automatic), user="gitops")
    team.create(*(case.request() for case in cases if not case.automatic), user="agent")
    for case in cases:
        team.planned(case.name)
    if not cases[0].success:
        team.take_rights()
    for case in cases:
        team.sign(case.name, comment="go ahead")
    team.all_ended()


# --- The outcome and the timeline -----------------------------------------------------------------


@each_case
def test_the_outcome_is_on_the_request(record: Record, case: Case) -> None:
    status = record.request(case)["status"]
    assert status["phase"] == ("Succeeded" if case.success else "Failed")
    assert condition(status, "Executed")["status"] == ("True" if case.success else "False")


@each_case
def test_the_timeline_ends_with_the_execution(record: Record, case: Case) -> None:
    status = record.request(case)["status"]
    [event] = [each for each in status["timeline"] if each["type"] == "exec"]
    assert event["status"] == ("success" if case.success else "error")
    assert (event["actor"], event["actorRole"]) == ("countersign", "executor")
    if case.success:
        where = f"Deployment/{case.name} @ {record.of(case).namespace}"
        assert re.fullmatch(rf"{where}, \d+ ms", event["description"])
    else:
        assert "forbidden" in event["description"].lower()


# --- The message ----------------------------------------------------------------------------------


@each_case
def test_the_message_has_every_field(record: Record, case: Case) -> None:
    uid = record.request(case)["metadata"]["uid"]
    message = record.message(uid, "executed")
    assert message["status"] == ("SUCCESS" if case.success else "FAILED")
    assert message["actionTitle"] == case.action[:100]
    assert message["description"] == case.description[:200]
    assert message["approvalId"] == uid
    assert message["signers"] == [{"name": "alice", "comment": "go ahead"}]
    assert message["requiredSignatures"] == 1
    assert message["namespace"] == record.of(case).namespace
    assert message["operationType"] == "RestartRollout"
    assert isinstance(message["durationMs"], int)
    assert message["riskLevel"] == "medium"
    assert message["proposer"] == ("auto_approve" if case.automatic else "agent")
    assert ("forbidden" in (message["error"] or "").lower()) is not case.success
    said = (message["estimatedDowntime"], message["dataImpact"], message["relatedServices"])
    if case.radius:
        assert message["affectedPods"] == RADIUS["affectedPods"]
        assert said == ("30s", "read-only", ["checkout"])
    else:
        assert message["affectedPods"] == 1  # As measured.
        assert said == ("N/A", "none", [])


# --- The knowledge --------------------------------------------------------------------------------


@each_case
def test_there_is_a_knowledge_entry(record: Record, case: Case) -> None:
    request = record.request(case)
    uid = request["metadata"]["uid"]
    entry = record.entry(uid)
    alert, category, services = "", "general", ""
    if case.incident != "none":
        alert, category, services = "TooManyConnections", "saturation", "checkout, cart"
    mode = "Automatic" if case.automatic else "Human-approved"
    subject = f"{alert}: {case.action[:50]}" if alert else case.action[:50]
    assert entry["title"].startswith(f"[{mode} repair] {subject}")
    outcome = ["success"] if case.success else ["failure"]
    failed = [] if case.success else ["execution_failed"]
    assert entry["tags"] == [case.mode, *outcome, category, "execution", *failed]
    assert (entry["type"], entry["source"]) == ("INCIDENT_CASE", "AI_EXTRACTED")
    assert entry["category"] == category
    assert entry["createdBy"] == ("auto_execute" if case.automatic else "approval_execution")
    assert entry.get("relatedIncident") == (case.incident_name if alert else None)
    content = entry["content"]
    assert content.startswith(f"# {'✅' if case.success else '❌'} {mode} repair")
    for label, value in (
        ("Alert name", alert),
        ("Category", category),
        ("Affected services", services),
        ("Command", f"`{case.action}`"),
        ("Risk level", "medium"),
        ("Path", "automatic" if case.automatic else "approved manually"),
        ("Incident ID", case.incident_name if alert else ""),
    ):
        assert f"- **{label}**: {value}\n" in content if value else label not in content
    assert uid in content
    assert (re.search(r"\*\*Result\*\*: failed: ", content) is None) is case.success
    assert content.endswith(case.description)


# --- The incident, its disposition and the playbook -----------------------------------------------


@with_incident
def test_success_resolves_the_incident_and_failure_does_not(record: Record, case: Case) -> None:
    request = record.request(case)
    incident = record.of(case).get("incident", case.incident_name)
    status = incident["status"]
    if not case.success:
        assert status["phase"] == "Open"
        assert "outcome" not in status
        return
    assert status["phase"] == "Resolved"
    assert status["resolvedAt"] >= request["status"]["attempts"][-1]["startedAt"][:19]
    assert status["outcome"] == {
        "executionSuccess": True,
        "effectivenessScore": 4,
        "learningNotes": case.action,
    }


@with_incident
def test_success_is_counted_by_its_disposition(record: Record, case: Case) -> None:
    request = record.request(case)
    status = record.of(case).get("incident", case.incident_name)["status"]
    found = [(each["uid"], each["disposition"]) for each in status.get("dispositions", [])]
    assert found == ([(request["metadata"]["uid"], case.mode)] if case.success else [])


@with_incident
def test_a_resolved_incident_is_knowledge_too(record: Record, case: Case) -> None:
    record.request(case)
    incident = record.of(case).get("incident", case.incident_name)
    if not case.success:
        assert "knowledge" not in incident["status"]
        return
    entry = record.entry(incident["metadata"]["uid"])
    assert "TooManyConnections" in entry["title"]
    assert entry["category"] == "saturation"


@with_incident
def test_success_becomes_a_playbook_and_failure_does_not(record: Record, case: Case) -> None:
    record.request(case)
    playbooks = record.playbooks(case)
    if not case.success:
        assert playbooks == []
        return
    [playbook] = playbooks
    spec = playbook["spec"]
    assert spec["state"] == "Draft"
    assert spec["symptoms"]["alertname"] == "TooManyConnections"
    [step] = spec["steps"]
    assert step["operation"]["type"] == "RestartRollout"
    assert step["operation"]["target"]["name"] == case.name
    assert (playbook["status"]["executions"], playbook["status"]["successes"]) == (1, 1)


@pytest.mark.parametrize("case", [c for c in CASES if c.incident == "none"], ids=lambda c: c.name)
def test_without_an_incident_it_is_reported_why_there_is_no_playbook(
    record: Record, case: Case
) -> None:
    effects: dict[str, Any] = record.request(case)["status"]["effects"]
    assert {each["state"] for each in effects.values()} <= {"Done", "Skipped"}
    assert effects["knowledge"]["state"] == "Done"
    assert record.playbooks(case) == []


def test_what_cannot_be_parsed_fails_and_is_notified_and_not_executed(record: Record) -> None:
    team = record.good
    team.propose("prose", action="please make the shop faster")
    status = team.ended("prose")
    assert status["phase"] == "Failed"
    assert [(e["type"], e["status"], e["title"]) for e in status["timeline"]][-1] == (
        "exec",
        "error",
        "Cannot parse the operation",
    )
    message = record.message(status["uid"], "decided")
    assert (message["status"], message["operationType"]) == ("FAILED", "unknown")
    assert message["error"].startswith("Could not parse operation type")
    assert "attempts" not in status or status["attempts"] == []


def test_a_missing_target_is_notified_as_dry_run_blocked(record: Record) -> None:
    team = record.good
    team.propose("missing", action="kubectl rollout restart deployment/nowhere")
    message = record.message(team.ended("missing")["uid"], "decided")
    assert message["status"] == "DRY_RUN_BLOCKED"
    assert "not found" in message["error"]


def test_an_unknown_incident_is_skipped_with_the_reason(record: Record) -> None:
    team = record.good
    team.deploy("lonely", replicas=1)
    action = "kubectl rollout restart deployment/lonely"
    effects = team.executed("lonely", action=action, description="INC-404 it is")["effects"]
    for name in ("incident", "playbook"):
        assert effects[name]["state"] == "Skipped"
        assert "inc-404" in effects[name]["message"]


def test_the_same_repair_again_updates_the_playbook(record: Record) -> None:
    team = record.good
    team.deploy("again", replicas=1)
    first = Case(True, False, "named", False)
    for round_ in (1, 2):
        incident = first.incident_object()
        incident["metadata"]["name"] = f"inc-again-{round_}"
        incident["spec"]["signals"][0]["labels"]["deployment"] = "again"
        team.create(incident)
        action = "kubectl rollout restart deployment/again"
        team.executed(f"again-{round_}", action=action, incident=f"inc-again-{round_}")
    listed = team.every("Playbook")
    [playbook] = [p for p in listed if "inc-again-1" in p["spec"].get("sourceIncidents", [])]
    assert playbook["spec"]["sourceIncidents"] == ["inc-again-1", "inc-again-2"]
    status = playbook["status"]
    assert (status["executions"], status["successes"]) == (2, 2)
    assert 0 < status["trust"] < 1


def test_a_repair_that_users_call_the_best_is_an_approved_playbook(record: Record) -> None:
    team = record.good
    team.deploy("best", replicas=1)
    incident = Case(True, False, "named", False).incident_object()
    incident["metadata"]["name"] = "inc-best"
    incident["spec"] |= {
        "effectivenessScore": 5,
        "learningNotes": "ssh web-1 sudo systemctl restart",
    }
    team.create(incident, user="alice")
    action = "kubectl rollout restart deployment/best"
    team.executed("best", action=action, incident="inc-best")
    outcome = team.get("incident", "inc-best")["status"]["outcome"]
    assert outcome["effectivenessScore"] == 5
    assert outcome["learningNotes"].startswith("ssh web-1")
    listed = team.every("Playbook")
    [playbook] = [p for p in listed if "inc-best" in p["spec"].get("sourceIncidents", [])]
    assert playbook["spec"]["state"] == "Approved"
    assert playbook["spec"]["steps"] == [{"ssh": "ssh web-1 sudo systemctl restart"}]


def test_no_secret_is_written_anywhere(record: Record, tmp_path: Path) -> None:
    everything = "".join(
        record.cluster.kubectl("get", kind, "-A", "-o", "json").stdout
        for kind in ("approvals,incidents,playbooks,configmaps,events.events.k8s.io",)
    )
    (tmp_path / "all.json").write_text(everything)
    assert "s3cr3t" not in everything
    assert KEY not in everything
