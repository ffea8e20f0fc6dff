"""Incidents and playbooks on a real API server: who may write what, and how the operator reacts.

In the test cluster, alice and bob judge incidents, and carol also approves playbooks. agent reports
incidents and drafts playbooks, and eve only reads.
"""

import json
import uuid
from dataclasses import dataclass
from typing import Any

import pytest

from countersign.api.incident import IncidentSpec
from devcluster import Cluster
from tests.support.cluster.audit_trail import AuditTrail, once_logged
from tests.support.cluster.caller import Answer, Caller
from tests.support.cluster.team import Team
from tests.support.cluster.users import grant
from tests.support.eventually import eventually
from tests.support.objects.builders import LABELS, incident, playbook

pytestmark = pytest.mark.usefixtures("cluster_wide_roles_in_module")

JsonObject = dict[str, Any]
OPERATOR = "system:serviceaccount:countersign-system:countersign-operator"
JUDGED: dict[str, object] = {
    "effectivenessScore": 5,
    "learningNotes": "ssh node-7 systemctl restart kubelet",
    "closed": True,
}
DECIDED: dict[str, object] = {
    "title": "Another",
    "description": "Another",
    "category": "another",
    "symptoms": {"alertname": "Another"},
    "state": "Draft",
}
OWNER = {"apiVersion": "v1", "kind": "ConfigMap", "name": "gone", "uid": "gone"}


@dataclass(frozen=True)
class StatusWriter:
    """A namespace, and what users do to the incidents and playbooks in it."""

    cluster: Cluster
    namespace: str

    def create(self, user: str, kind: str, name: str, spec: JsonObject, **others: Any) -> Answer:
        body = {
            "apiVersion": "countersign.dev/v1alpha1",
            "kind": kind,
            "metadata": {"name": name},
            "spec": spec,
            **others,
        }
        return self.by(user).create(body, self.namespace)

    def patch(self, user: str, what: str, change: JsonObject, *, sub: str = "") -> Answer:
        """A merge patch."""
        kind, name = what.split("/")
        return self.by(user).merge(kind, self.namespace, name, change, sub=sub)

    def spec(self, user: str, what: str, **fields: object) -> Answer:
        return self.patch(user, what, {"spec": fields})

    def get(self, what: str) -> JsonObject:
        kind, name = what.split("/")
        return self.by("admin").get(kind, self.namespace, name)

    def reported(self, name: str = "inc-1", user: str = "agent", **spec: Any) -> str:
        accepted(self.create(user, "Incident", name, incident(**spec).spec.to_json()))
        return f"incident/{name}"

    def drafted(self, name: str = "restart-web", user: str = "agent", **spec: Any) -> str:
        usual: JsonObject = {
            "title": "Restart web",
            "symptoms": {"alertname": "A"},
            "category": "b",
        }
        usual |= {"description": "It helps."}
        made = playbook(**(usual | spec)).spec.to_json()
        accepted(self.create(user, "Playbook", name, made))
        return f"playbook/{name}"

    def approved(self, name: str = "restart-web", state: str = "Approved") -> str:
        what = self.drafted(name)
        accepted(self.spec("carol", what, state=state))
        return what

    def by(self, user: str) -> Caller:
        """A user. An administrator impersonates users that the cluster does not know."""
        known = user in self.cluster.users
        return Caller(self.cluster, user) if known else Caller(self.cluster).acting_as(user)


def accepted(answer: Answer) -> Answer:
    answer.accepted()
    return answer


def refused(answer: Answer, sentence: str) -> None:
    assert answer.is_refusal, f"this should have been refused: {answer.body}"
    assert sentence in answer.message, answer.message


@pytest.fixture
def status_writer(cluster: Cluster) -> StatusWriter:
    """A namespace of the test's own; no operator is needed."""
    name = f"incidents-{uuid.uuid4().hex[:8]}"
    admin = Caller(cluster)
    admin.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}).accepted()
    return StatusWriter(cluster, name)


class TestIncidents:
    def test_a_requester_can_create_and_update_an_incident(
        self, status_writer: StatusWriter
    ) -> None:
        what = status_writer.reported()
        accepted(status_writer.spec("agent", what, summary="It is worse", affectedServices=["pay"]))
        accepted(status_writer.patch("agent", what, {"metadata": {"labels": {"team": "shop"}}}))

    def test_a_reader_cannot_report_an_incident(self, status_writer: StatusWriter) -> None:
        refused(status_writer.create("eve", "Incident", "inc-1", {}), "cannot create resource")

    @pytest.mark.parametrize("field", JUDGED)
    def test_a_requester_cannot_judge_an_incident(
        self, status_writer: StatusWriter, field: str
    ) -> None:
        sentence = "requires the judge verb on incidents, which agent does not have"
        refused(
            status_writer.create("agent", "Incident", "inc-0", {field: JUDGED[field]}), sentence
        )
        what = status_writer.reported()
        refused(status_writer.spec("agent", what, **{field: JUDGED[field]}), sentence)

    @pytest.mark.parametrize("field", JUDGED)
    def test_a_requester_cannot_remove_a_judgment(
        self, status_writer: StatusWriter, field: str
    ) -> None:
        what = status_writer.reported()
        accepted(status_writer.spec("alice", what, **{field: JUDGED[field]}))
        refused(status_writer.spec("agent", what, **{field: None}), "requires the judge verb")
        accepted(status_writer.spec("agent", what, summary="This is not a judgement"))
        accepted(status_writer.spec("bob", what, **{field: None}))

    def test_the_judged_fields_are_those_of_the_type(self) -> None:
        assert {each.alias for each in IncidentSpec.model_fields.values()} >= set(JUDGED)

    @pytest.mark.parametrize("score", [0, 6])
    def test_a_score_is_one_to_five(self, status_writer: StatusWriter, score: int) -> None:
        refused(
            status_writer.spec("alice", status_writer.reported(), effectivenessScore=score),
            "is invalid",
        )

    def test_an_owner_reference_cannot_be_used_to_delete_an_incident(
        self, status_writer: StatusWriter
    ) -> None:
        owned = {"metadata": {"ownerReferences": [OWNER]}}
        what = status_writer.reported()
        refused(status_writer.patch("agent", what, owned), "requires the delete verb on incidents")
        accepted(status_writer.patch("admin", what, owned))

    def test_changing_the_owners_requires_the_delete_verb_and_not_the_judge_verb(
        self, status_writer: StatusWriter
    ) -> None:
        what, sentence = status_writer.reported(), "requires the delete verb on incidents"
        for user, verbs in (("judy", "patch,judge"), ("fred", "patch,delete")):
            grant(status_writer.cluster, status_writer.namespace, user, "incidents", verbs)
        owned = {"metadata": {"ownerReferences": [OWNER]}}
        refused(status_writer.patch("judy", what, owned), sentence)
        # An owner that exists keeps the garbage collector away.
        uid = status_writer.by("admin").get("Namespace", "", "default")["metadata"]["uid"]
        owner = OWNER | {"kind": "Namespace", "name": "default", "uid": uid}
        accepted(status_writer.patch("fred", what, {"metadata": {"ownerReferences": [owner]}}))
        accepted(status_writer.patch("judy", what, {"metadata": {"labels": {"team": "shop"}}}))
        refused(
            status_writer.patch("judy", what, {"metadata": {"ownerReferences": None}}), sentence
        )

    def test_what_is_resolved_or_closed_stays_so(self, status_writer: StatusWriter) -> None:
        for name, phase in (("inc-1", "Resolved"), ("inc-2", "Closed")):
            what = status_writer.reported(name)
            accepted(
                status_writer.patch("admin", what, {"status": {"phase": "Open"}}, sub="status")
            )
            accepted(status_writer.patch("admin", what, {"status": {"phase": phase}}, sub="status"))
            for other in (
                {"status": {"phase": "Open"}},
                {"status": {"phase": None}},
                {"status": None},
            ):
                answer = status_writer.patch("admin", what, other, sub="status")
                refused(answer, "Create a new Incident")


class TestPlaybooks:
    def test_a_requester_can_create_a_draft(self, status_writer: StatusWriter) -> None:
        what = status_writer.drafted()
        assert status_writer.get(what)["spec"]["state"] == "Draft"
        accepted(status_writer.spec("agent", what, title="Restart it", symptoms={"alertname": "B"}))

    @pytest.mark.parametrize("user", ["agent", "bob"])
    def test_approving_a_playbook_requires_the_approve_verb(
        self, status_writer: StatusWriter, user: str
    ) -> None:
        sentence = f"requires the approve verb on playbooks, which {user} does not have"
        spec = playbook(state="Approved").spec.to_json()
        refused(status_writer.create(user, "Playbook", "mine", spec), sentence)
        refused(status_writer.spec(user, status_writer.drafted(), state="Approved"), sentence)

    def test_an_approver_and_the_operator_can_approve_a_playbook(
        self, status_writer: StatusWriter
    ) -> None:
        assert status_writer.get(status_writer.approved())["spec"]["state"] == "Approved"
        what = status_writer.drafted("another")
        accepted(status_writer.spec(OPERATOR, what, state="Approved"))

    @pytest.mark.parametrize("state", ["Approved", "Retired"])
    @pytest.mark.parametrize("field", DECIDED)
    def test_what_was_decided_is_changed_by_approvers_alone(
        self, status_writer: StatusWriter, state: str, field: str
    ) -> None:
        what = status_writer.approved(state=state)
        sentence = f"This playbook is {state}. Changing it requires the approve verb on playbooks"
        refused(status_writer.spec("agent", what, **{field: DECIDED[field]}), sentence)
        refused(status_writer.spec("agent", what, **{field: None}), sentence)
        accepted(status_writer.spec("carol", what, **{field: DECIDED[field]}))

    def test_a_requester_cannot_retire_or_reactivate_a_playbook(
        self, status_writer: StatusWriter
    ) -> None:
        refused(
            status_writer.spec("agent", status_writer.approved(), state="Retired"),
            "This playbook is Approved",
        )
        retired = status_writer.approved("another", state="Retired")
        refused(status_writer.spec("agent", retired, state="Approved"), "requires the approve verb")

    def test_its_incidents_and_labels_are_not_what_was_decided(
        self, status_writer: StatusWriter
    ) -> None:
        what = status_writer.approved()
        accepted(status_writer.spec("agent", what, sourceIncidents=["inc-1"]))
        accepted(status_writer.patch("agent", what, {"metadata": {"labels": {"team": "shop"}}}))

    def test_no_one_changes_its_steps(self, status_writer: StatusWriter) -> None:
        what = status_writer.drafted()
        for steps in (
            [],
            [{"ssh": "ssh node-7"}],
            [status_writer.get(what)["spec"]["steps"][0]] * 2,
        ):
            answer = status_writer.spec("admin", what, steps=steps)
            refused(answer, "cannot be changed" if steps else "is invalid")

    @pytest.mark.parametrize(
        ("step", "sentence"),
        [
            ({}, "Set exactly one of operation and ssh."),
            ({"ssh": "ssh a", "operation": {}}, "Set exactly one of operation and ssh."),
            (
                {"operation": {"type": "Scale", "target": {"kind": "Deployment", "name": "web"}}},
                "scale is only valid with type Scale",
            ),
        ],
    )
    def test_a_step_is_an_operation_as_a_request_has_it_or_a_text(
        self, status_writer: StatusWriter, step: JsonObject, sentence: str
    ) -> None:
        if step.get("operation") == {}:
            step = step | {"operation": playbook().spec.to_json()["steps"][0]["operation"]}
        refused(status_writer.create("agent", "Playbook", "mine", {"steps": [step]}), sentence)

    def test_an_owner_reference_cannot_be_used_to_delete_a_playbook(
        self, status_writer: StatusWriter
    ) -> None:
        owned = {"metadata": {"ownerReferences": [OWNER]}}
        what = status_writer.approved()
        refused(status_writer.patch("agent", what, owned), "requires the delete verb on playbooks")
        accepted(status_writer.patch("admin", what, owned))

    def test_changing_the_owners_requires_the_delete_verb_and_not_the_approve_verb(
        self, status_writer: StatusWriter
    ) -> None:
        what, sentence = status_writer.approved(), "requires the delete verb on playbooks"
        for user, verbs in (("judy", "patch,approve"), ("fred", "patch,delete")):
            grant(status_writer.cluster, status_writer.namespace, user, "playbooks", verbs)
        owned = {"metadata": {"ownerReferences": [OWNER]}}
        refused(status_writer.patch("judy", what, owned), sentence)
        # An owner that exists keeps the garbage collector away.
        uid = status_writer.by("admin").get("Namespace", "", "default")["metadata"]["uid"]
        owner = OWNER | {"kind": "Namespace", "name": "default", "uid": uid}
        accepted(status_writer.patch("fred", what, {"metadata": {"ownerReferences": [owner]}}))
        accepted(status_writer.patch("judy", what, {"metadata": {"labels": {"team": "shop"}}}))
        refused(
            status_writer.patch("judy", what, {"metadata": {"ownerReferences": None}}), sentence
        )

    def test_one_that_is_made_again_under_its_name_begins_without_trust(
        self, status_writer: StatusWriter
    ) -> None:
        what = status_writer.approved()
        status = {"status": {"executions": 9, "successes": 9, "trust": 0.7}}
        accepted(status_writer.patch("admin", what, status, sub="status"))
        old = status_writer.get(what)
        status_writer.by("admin").delete(
            "Playbook", status_writer.namespace, "restart-web"
        ).accepted()
        spec = playbook().spec.to_json()
        accepted(
            status_writer.create("agent", "Playbook", "restart-web", spec, status=old["status"])
        )
        assert "status" not in status_writer.get(what)


class TestStatus:
    @pytest.mark.parametrize(
        ("kind", "an"), [("incident", "an incident"), ("playbook", "a playbook")]
    )
    def test_only_the_operator_writes_it_whatever_rbac_lets_through(
        self, status_writer: StatusWriter, kind: str, an: str
    ) -> None:
        what = status_writer.reported() if kind == "incident" else status_writer.drafted()
        change = {"status": {"uid": status_writer.get(what)["metadata"]["uid"]}}
        role = ("--verb=get,patch", f"--resource={kind}s.countersign.dev/status")
        place = ("--namespace", status_writer.namespace)
        status_writer.cluster.kubectl("create", "role", "writes", *role, *place)
        status_writer.cluster.kubectl(
            "create", "rolebinding", "w", "--role=writes", "--user=mallory", *place
        )
        sentence = (
            f"Only the operator writes the status of {an}; mallory lacks the operate verb on "
            f"{kind}s/status"
        )

        def mallory() -> Answer:
            return status_writer.patch("mallory", what, change, sub="status")

        eventually(lambda: "cannot" not in mallory().message, what="mallory's Role to be in force")
        refused(mallory(), sentence)

    @pytest.mark.parametrize("kind", ["incident", "playbook"])
    def test_the_status_of_a_deleted_object_is_not_written_to_its_replacement(
        self, status_writer: StatusWriter, kind: str
    ) -> None:
        what = status_writer.reported() if kind == "incident" else status_writer.drafted()
        answer = status_writer.patch("admin", what, {"status": {"uid": "old"}}, sub="status")
        refused(answer, "belongs to a deleted object")


class TestOperator:
    @pytest.fixture
    def status_writer(self, team: Team) -> StatusWriter:
        """A namespace with a running operator."""
        return StatusWriter(team.cluster, team.namespace)

    def status(self, status_writer: StatusWriter, what: str, phase: str) -> JsonObject:
        def look() -> JsonObject | None:
            status: JsonObject = status_writer.get(what).get("status") or {}
            return status if status.get("phase") == phase else None

        return eventually(look, what=f"{what} to be {phase}")

    def test_a_new_incident_is_open_and_counted_among_those_like_it(
        self, status_writer: StatusWriter, audit: AuditTrail
    ) -> None:
        labels = LABELS | {"namespace": status_writer.namespace}
        first = self.status(status_writer, status_writer.reported("inc-1", labels=labels), "Open")
        again = labels | {"pod": "web-another", "instance": "10.0.0.9:8080"}
        second = self.status(status_writer, status_writer.reported("inc-2", labels=again), "Open")
        third = self.status(
            status_writer,
            status_writer.reported("inc-3", labels={"alertname": status_writer.namespace}),
            "Open",
        )
        keys = [each["anomaly"]["key"] for each in (first, second, third)]
        assert keys[0] == keys[1] != keys[2]
        assert keys[0].startswith("KubePodCrashLooping/")
        counts = [each["anomaly"]["lastHour"] for each in (first, second, third)]
        assert counts == [1, 2, 1]
        assert first["uid"] == status_writer.get("incident/inc-1")["metadata"]["uid"]
        lines = status_writer.cluster.kubectl(
            "get", "inc", "--namespace", status_writer.namespace
        ).stdout
        assert "Open" in lines
        assert "availability" in lines
        path = f"/namespaces/{status_writer.namespace}/incidents/inc-1/status"
        writes = once_logged(1, lambda: audit.by_operator(path))
        assert [(each.verb, each.code) for each in writes] == [("patch", 200)]

    def test_users_can_close_an_incident(self, status_writer: StatusWriter) -> None:
        what = status_writer.reported()
        self.status(status_writer, what, "Open")
        accepted(status_writer.spec("alice", what, closed=True))
        status = self.status(status_writer, what, "Closed")
        assert "resolvedAt" not in status
        assert status["anomaly"]["lastHour"] >= 1

    def test_what_users_have_repaired_by_hand_is_remembered(
        self, status_writer: StatusWriter
    ) -> None:
        what = status_writer.reported()
        self.status(status_writer, what, "Open")
        notes = "ssh node-7 systemctl restart kubelet"
        accepted(status_writer.spec("alice", what, closed=True, learningNotes=notes))
        status = self.status(status_writer, what, "Closed")
        assert status["knowledge"]["entry"] == status["uid"]
        listed = status_writer.by("admin").every("Playbook", status_writer.namespace)
        assert [(each["spec"]["state"], each["spec"]["steps"]) for each in listed] == [
            ("Draft", [{"ssh": notes}])
        ]

    def test_what_others_wrote_into_labels_is_shown_without_harm(
        self, status_writer: StatusWriter
    ) -> None:
        hostile = {"alertname": "[31mevil\n" + "x" * 900, "pod\u0007": "\t<b>"}
        status = self.status(status_writer, status_writer.reported(labels=hostile), "Open")
        assert status["anomaly"]["key"].isprintable()
        assert len(status["anomaly"]["key"]) <= 128


class TestRepair:
    """From an alert to a playbook: how a success and a failure affect an incident."""

    ACTION = "kubectl rollout restart deployment/web"

    @pytest.fixture
    def status_writer(self, team: Team) -> StatusWriter:
        """A namespace with a running operator and a Deployment."""
        team.deploy()
        team.settled()
        return StatusWriter(team.cluster, team.namespace)

    def recorded(self, team: Team, name: str, **spec: Any) -> JsonObject:
        """A request that is approved, executed and fully recorded."""
        usual = {"action": self.ACTION, "verify": {"enabled": False}}
        return team.executed(name, **(usual | spec))

    def only_playbook(self, status_writer: StatusWriter) -> JsonObject:
        [found] = status_writer.by("admin").every("Playbook", status_writer.namespace)
        one: JsonObject = found
        return one

    def test_a_success_resolves_the_incident_and_teaches_a_playbook(
        self, status_writer: StatusWriter, team: Team
    ) -> None:
        status_writer.reported("inc-2031")
        effects = self.recorded(team, "r", description="For INC-2031.")["effects"]
        names = ("knowledge", "incident", "playbook", "learning")
        assert {effects[name]["state"] for name in names} == {"Done"}
        status = status_writer.get("incident/inc-2031")["status"]
        assert (status["phase"], status["outcome"]) == (
            "Resolved",
            {"executionSuccess": True, "effectivenessScore": 4, "learningNotes": self.ACTION},
        )
        [disposition] = status["dispositions"]
        assert (disposition["request"], disposition["disposition"]) == ("r", "human_approved")
        assert status["resolvedAt"] == disposition["at"]
        assert status["knowledge"]["entry"] == status["uid"]
        drawn = self.only_playbook(status_writer)
        assert drawn["metadata"]["name"].startswith("kube-pod-crash-looping-restart-rollout-")
        assert (drawn["spec"]["state"], drawn["spec"]["sourceIncidents"]) == ("Draft", ["inc-2031"])
        assert drawn["spec"]["symptoms"]["alertname"] == "KubePodCrashLooping"
        assert "pod" not in drawn["spec"]["symptoms"]
        [step] = drawn["spec"]["steps"]
        assert (step["operation"]["type"], step["operation"]["target"]["name"]) == (
            "RestartRollout",
            "web",
        )
        counts = (drawn["status"]["executions"], drawn["status"]["successes"])
        assert counts == (1, 1)
        assert 0 < drawn["status"]["trust"] < 1

    def test_the_same_repair_again_grows_the_playbook_and_the_next_incident_knows(
        self, status_writer: StatusWriter, team: Team
    ) -> None:
        labels = LABELS | {"namespace": status_writer.namespace}
        for number in (1, 2):
            pod = {"pod": f"web-{number}"}
            status_writer.reported(f"inc-{number}", labels=labels | pod)
            eventually(
                lambda name=f"inc-{number}": (
                    status_writer.get(f"incident/{name}").get("status", {}).get("anomaly")
                ),
                what="it to be counted",
            )
            self.recorded(team, f"r{number}", incident=f"INC-{number}")
        drawn = self.only_playbook(status_writer)
        assert drawn["spec"]["sourceIncidents"] == ["inc-1", "inc-2"]
        assert drawn["status"]["successes"] == 2
        status_writer.reported("inc-3", labels=labels | {"pod": "web-3"})
        anomaly = eventually(
            lambda: status_writer.get("incident/inc-3").get("status", {}).get("anomaly"),
            what="the third to be counted",
        )
        assert (anomaly["lastHour"], anomaly["humanApproved"], anomaly["autoExecuted"]) == (3, 2, 0)

    def test_a_repair_with_the_best_rating_is_approved_immediately(
        self, status_writer: StatusWriter, team: Team
    ) -> None:
        what = status_writer.reported("inc-5")
        accepted(
            status_writer.spec("alice", what, effectivenessScore=5, learningNotes="Restart it.")
        )
        self.recorded(team, "r", incident="inc-5")
        outcome = status_writer.get(what)["status"]["outcome"]
        assert (outcome["effectivenessScore"], outcome["learningNotes"]) == (5, "Restart it.")
        assert self.only_playbook(status_writer)["spec"]["state"] == "Approved"

    def test_a_repair_that_gets_the_best_rating_later_is_approved_then(
        self, status_writer: StatusWriter, team: Team
    ) -> None:
        what = status_writer.reported("inc-7")
        self.recorded(team, "r", incident="inc-7")
        assert self.only_playbook(status_writer)["spec"]["state"] == "Draft"
        accepted(
            status_writer.spec(
                "alice", what, effectivenessScore=5, learningNotes="It leaks, still."
            )
        )
        eventually(
            lambda: status_writer.get(what)["status"]["outcome"]["effectivenessScore"] == 5,
            what="the score to be in the outcome",
        )
        assert self.only_playbook(status_writer)["spec"]["state"] == "Approved"
        place = status_writer.get(what)["status"]["knowledge"][
            "location"
        ]  # ConfigMap NAMESPACE/NAME, key …
        namespace, name = place.split()[1].strip(",").split("/")
        shard = status_writer.by("admin").get("ConfigMap", namespace, name)
        entry = json.loads(shard["data"][status_writer.get(what)["metadata"]["uid"]])
        assert "It leaks, still." in entry["content"]

    def test_a_failure_leaves_the_incident_open(
        self, status_writer: StatusWriter, team: Team
    ) -> None:
        what = status_writer.reported("inc-6")
        action = "kubectl scale deployment/web --replicas=9 --current-replicas=3"
        team.propose("r", action=action, incident="inc-6")
        team.planned("r")
        team.take_rights()
        team.sign("r")
        assert team.ended("r")["phase"] == "Failed"
        status = status_writer.get(what)["status"]
        assert status["phase"] == "Open"
        assert "outcome" not in status
        assert team.every("Playbook") == []
