"""Attacks on what was approved: changing, lowering or replaying it, or reversing the decision."""

from datetime import UTC, datetime, timedelta

import pytest

from devcluster import OperatorProcess
from tests.e2e.attacks.conftest import LABEL, People, Propose, counted
from tests.support.cluster.team import Team, condition
from tests.support.cluster.users import JsonObject
from tests.support.eventually import eventually

OTHER = {**LABEL, "label": {"set": {"tier": "none"}}}


@pytest.fixture(scope="module")
def denied(people: People, team: Team, proposed: Propose) -> str:
    """A request that bob has denied, with alice's approval beside it."""
    name = proposed(requiredSignatures=2)
    people("alice").sign(name).accepted()
    people("bob").sign(name, decision="Deny").accepted()
    assert team.ended(name)["phase"] == "Denied"
    return name


@pytest.mark.parametrize(
    ("field", "value"),
    [
        ("requiredSignatures", 1),
        ("requiredSignatures", None),
        ("riskLevel", "low"),
        ("riskLevel", None),
        ("confidence", 1.0),
        ("operation", OTHER),
        ("serviceAccountName", "administrator"),
        ("requestedBy", "nobody"),
        ("expiresAfter", "9999h"),
        ("notBefore", "2020-01-01T00:00:00Z"),
        ("dryRun", True),
        ("verify", {"enabled": False}),
        ("retry", {"limit": 9}),
    ],
)
def test_nothing_is_changed_together_with_a_signature(
    people: People, team: Team, proposed: Propose, field: str, value: object
) -> None:
    name = proposed(
        riskLevel="high",
        confidence=0.4,
        requiredSignatures=3,
        expiresAfter="24h",
        notBefore="2040-01-01T00:00:00Z",
    )
    spec = {"signatures": [{"signer": "carol"}], field: value}
    sentence = f"spec.{field} cannot be changed after creation; create a new request."
    people("carol").merge(name, {"spec": spec}).refused(sentence, 422)
    assert "signatures" not in team.request(name)["spec"]


@pytest.mark.parametrize("user", ["agent", "alice", "carol", "admin"])
def test_an_action_is_not_edited_after_a_signature(
    people: People, team: Team, proposed: Propose, user: str
) -> None:
    name = proposed(requiredSignatures=2)
    people("bob").sign(name).accepted()
    counted(team, name, "1/2")
    answer = people(user).merge(name, {"spec": {"operation": OTHER}})
    answer.refused("spec.operation cannot be changed after creation", 422)
    body = people(user).get(name)
    body["spec"]["operation"] = OTHER
    answer = people(user).replace(body)
    answer.refused("spec.operation cannot be changed after creation", 422)


def test_confidence_is_not_raised_once_a_request_is_there(
    people: People, proposed: Propose
) -> None:
    """At creation it is only a claim. A policy decides what may be approved based on it."""
    low, none = proposed(confidence=0.3), proposed()
    for name in (low, none):
        answer = people("agent").merge(name, {"spec": {"confidence": 1}})
        answer.refused("spec.confidence cannot be changed after creation", 422)


class TestReplay:
    def test_a_signature_is_not_copied_to_another_request(
        self, people: People, team: Team, proposed: Propose
    ) -> None:
        one, other = proposed(requiredSignatures=2), proposed(operation=OTHER)
        people("alice").sign(one).accepted()
        [entry] = team.request(one)["spec"]["signatures"]
        for user in ("agent", "bob", "admin", "gitops"):
            answer = people(user).merge(other, {"spec": {"signatures": [entry]}})
            answer.refused(f"You are {user} and cannot approve or deny for alice.")
        renewed = people("alice").merge(other, {"spec": {"signatures": [entry]}})
        renewed.refused("Your entry is for a different plan", 422)

    def test_a_request_is_not_created_with_a_signature_from_another(
        self, people: People, team: Team, proposed: Propose
    ) -> None:
        one = proposed(requiredSignatures=2)
        people("alice").sign(one).accepted()
        entries = team.request(one)["spec"]["signatures"]
        answer = people("agent").propose("copied", operation=LABEL, signatures=entries)
        answer.refused("You are agent and cannot approve or deny for alice.")

    def test_a_signature_on_an_old_plan_is_not_renewed_by_others_and_does_not_count(
        self, people: People, team: Team, proposed: Propose
    ) -> None:
        name = proposed(operation={**LABEL, "label": {"set": {"once": "yes"}}})
        old = team.request(name)["status"]["plan"]["digest"]
        by_hand = {"metadata": {"labels": {"once": "yes"}}}
        team.patch("Deployment", "web", by_hand)
        people("alice").sign(name).accepted()  # Fills in the plan as it still is.
        team.planned(name, revision=2)
        answer = people("bob").sign(name, plan=old)
        answer.refused("Your entry is for a different plan", 422)
        [entry] = team.request(name)["spec"]["signatures"]
        forged = {**entry, "plan": team.request(name)["status"]["plan"]["digest"]}
        for user in ("agent", "bob", "admin"):
            answer = people(user).merge(name, {"spec": {"signatures": [forged]}})
            answer.refused("would change or remove the signature of alice")
        status = team.request(name)["status"]
        assert status["phase"] == "Pending"
        assert status["signed"] == "0/1"


class TestDecisions:
    def test_a_denial_cannot_be_withdrawn(self, people: People, denied: str) -> None:
        for answer in (
            people("bob").sign(denied, decision="Approve"),
            people("bob").apply(denied, {}),
            people("carol").sign(denied),
        ):
            answer.refused(
                "This request has been decided, so spec.signatures can no longer be changed", 422
            )
        cancelled = people("agent").merge(denied, {"spec": {"cancelled": True}})
        cancelled.refused("This request has finished, so it can no longer be canceled", 422)

    @pytest.mark.parametrize("phase", ["Pending", "Approved", "Executing", "Succeeded", None])
    def test_not_even_an_administrator_can_reverse_a_decision(
        self, people: People, denied: str, phase: str | None
    ) -> None:
        answer = people("admin").merge(denied, {"status": {"phase": phase}}, "/status")
        answer.refused("A decision is final", 422)

    def test_the_status_of_a_denied_request_cannot_be_removed(
        self, people: People, denied: str
    ) -> None:
        answer = people("admin").merge(denied, {"status": None}, "/status")
        answer.refused("A decision is final", 422)


class TestExpiry:
    def test_no_one_signs_what_has_expired(self, people: People, team: Team) -> None:
        people("agent").propose("brief", operation=LABEL, expiresAfter="2s").accepted()
        assert team.ended("brief")["phase"] == "Expired"
        people("alice").sign("brief").refused("This request has been decided", 422)

    def test_a_late_approval_does_not_count_after_an_operator_outage(
        self, people: People, team: Team, proposed: Propose, operator: OperatorProcess
    ) -> None:
        name = proposed(operation={**LABEL, "label": {"set": {"late": "yes"}}}, expiresAfter="10s")
        expires = datetime.fromisoformat(team.request(name)["status"]["expiresAt"])
        soon = expires - timedelta(seconds=2)  # A longer pause would cost a restart.
        eventually(lambda: datetime.now(UTC) > soon, what="the request to expire soon")
        with operator.paused():
            eventually(lambda: datetime.now(UTC) > expires, what="the request to expire")
            people("alice").sign(name).accepted()  # Admission cannot check the time.
        status: JsonObject = team.ended(name)
        assert status["phase"] == "Expired"
        assert condition(status, "Executed").get("status") != "True"
        assert "late" not in team.get("Deployment", "web")["metadata"]["labels"]
