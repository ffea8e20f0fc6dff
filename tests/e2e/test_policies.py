"""ApprovalPolicies on the real control plane: who has to approve what, and when it may run."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from devcluster import Cluster, OperatorProcess
from tests.support.cluster.audit_trail import AuditTrail, assert_cost, now
from tests.support.cluster.caller import Caller, RejectedError, request_object
from tests.support.cluster.own_operators import kill
from tests.support.cluster.policies import (
    apply_policy,
    delete_policies,
    let_break_glass,
    policy_object,
    verdict,
)
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.eventually import eventually

RESTART = "kubectl rollout restart deployment/web"
LABEL = "kubectl label deployment/web team=a"


@pytest.fixture
def web(team: Team) -> Iterator[Team]:
    """A namespace with a Deployment; its policies are deleted after the test."""
    team.deploy("web", replicas=1)
    team.settled()
    team.allow("Label", "RestartRollout", "Scale", "SetImage")
    yield team
    delete_policies(team)


def propose(team: Team, name: str = "r", **spec: Any) -> JsonObject:
    team.propose(name, **{"action": RESTART, **spec})
    return team.planned(name)


def waits_for(team: Team, reason: str, name: str = "r") -> JsonObject:
    """Wait until the operator has read what was written last, and waits for such a reason."""

    def look() -> JsonObject | None:
        found = team.request(name)
        approved = condition(found["status"], "Approved")
        read = approved.get("observedGeneration") == found["metadata"]["generation"]
        return found["status"] if read and approved.get("reason") == reason else None

    status = eventually(look, what=f"{name} to wait for {reason}")
    assert status["phase"] == "Pending"
    return status


def untouched(team: Team) -> bool:
    return bool(team.get("deployment", "web")["metadata"]["generation"] == 1)


def in_(seconds: float) -> str:
    return (datetime.now(UTC) + timedelta(seconds=seconds)).isoformat()


def moment(text: str) -> datetime:
    return datetime.fromisoformat(text)


def assert_told(team: Team, said: str, name: str = "r") -> None:
    """The timeline of a request contains this text, and an Event eventually does too."""
    assert said in [each.get("description") for each in team.request(name)["status"]["timeline"]]
    eventually(lambda: said in [each["note"] for each in team.events(name)], what="its Event")


# --- Who has to approve ---------------------------------------------------------------------------


def test_a_policy_sets_the_number_of_approvals_and_is_recorded_with_its_digest(web: Team) -> None:
    name = apply_policy(web, signatures=2)
    assert propose(web)["signed"] == "0/2"
    web.sign("r", user="alice")
    web.when("r", lambda status: status["signed"] == "1/2")
    assert untouched(web)
    web.sign("r", user="bob")
    status = web.ended("r")
    assert status["phase"] == "Succeeded"
    assert status["approval"] == {"mode": "Signatures", "signers": ["alice", "bob"]}
    recorded = {policy["name"]: policy["digest"] for policy in status["policies"]}
    assert recorded.keys() == {"default", name}
    assert all(digest.startswith("sha256:") for digest in recorded.values())


def test_one_sre_and_one_owner_have_to_sign(web: Team) -> None:
    apply_policy(
        web, from_=[{"name": "SRE", "groups": ["sre"]}, {"name": "owner", "groups": ["owners"]}]
    )
    assert propose(web)["signed"] == "0/2"
    web.sign("r", user="alice")
    web.sign("r", user="bob")
    status = web.when("r", lambda status: "approved by alice, bob" in status["message"])
    assert "1 for owner (group owners)" in status["message"]
    assert status["signed"] == "1/2"
    assert status["phase"] == "Pending"
    web.sign("r", user="dave")
    assert web.ended("r")["approval"]["signers"] == ["alice", "bob", "dave"]


def test_an_approval_without_a_comment_does_not_count_where_one_is_demanded(web: Team) -> None:
    apply_policy(web, comment=True)
    propose(web)
    web.sign("r", user="alice")
    web.when("r", lambda status: "alice's approval does not count" in status["message"])
    assert untouched(web)
    web.sign("r", user="bob", comment="Seen the graphs.")
    assert web.ended("r")["approval"]["signers"] == ["bob"]


def test_of_two_policies_the_stricter_wins_in_each_thing(web: Team) -> None:
    one = apply_policy(web, "one", signatures=3, expiresAfter="24h")
    two = apply_policy(web, "two", signatures=1, expiresAfter="1h")
    created = moment(propose(web)["timeline"][0]["time"])
    status = web.request("r")["status"]
    assert status["signed"] == "0/3"
    assert moment(status["expiresAt"]) == created + timedelta(hours=1)
    assert {policy["name"] for policy in status["policies"]} >= {one, two}


def test_a_policy_that_requires_one_approval_makes_high_risk_need_one(web: Team) -> None:
    apply_policy(web, signatures=1)
    status = propose(web, action="kubectl scale deployment/web --replicas=0")
    assert (status["riskLevel"], status["signed"]) == ("high", "0/1")


@pytest.mark.extended
def test_a_policy_matches_by_operation_kind_name_risk_and_requester(web: Team) -> None:
    fitting = {
        "operations": ["RestartRollout"],
        "targetKinds": ["Deployment"],
        "targetNames": ["we*"],
        "riskLevels": ["medium"],
        "requesters": {"users": ["ag*"]},
    }
    apply_policy(web, "fits", match=fitting, signatures=3)
    apply_policy(web, "other", match=fitting | {"targetNames": ["db*"]}, signatures=4)
    assert propose(web)["signed"] == "0/3"
    assert propose(web, "other", action=LABEL)["signed"] == "0/1"


def test_a_signature_that_was_withdrawn_while_a_window_is_closed_does_not_count(web: Team) -> None:
    apply_policy(web, freezeWindows=[window(in_(-60), in_(3600))])
    propose(web)
    web.sign("r", user="alice")
    waits_for(web, "FreezeWindow")
    body = request_object("r", signatures=[])
    web.by("alice").apply(body, web.namespace, manager="alice").accepted()
    assert waits_for(web, "SignaturesMissing")["signed"] == "0/1"


# --- When it may run ------------------------------------------------------------------------------


def window(begins: str, ends: str, **more: Any) -> JsonObject:
    return {"name": "release", "absolute": {"from": begins, "to": ends}, **more}


def test_a_policy_lets_requests_expire(web: Team) -> None:
    apply_policy(web, expiresAfter="2s")
    web.propose("r", action=RESTART)
    assert web.ended("r")["phase"] == "Expired"
    assert untouched(web)


def test_in_a_freeze_window_an_approved_request_waits_and_reports_until_when(web: Team) -> None:
    ends = in_(3600)
    apply_policy(web, freezeWindows=[window(in_(-60), ends, timeZone="Europe/Berlin")])
    propose(web)
    web.sign("r")
    status = waits_for(web, "FreezeWindow")
    assert ends[:19] in status["message"]
    assert "in Europe/Berlin" in status["message"]
    assert untouched(web)
    ends = in_(3)
    apply_policy(web, freezeWindows=[window(in_(-60), ends)])
    status = web.ended("r")
    assert status["phase"] == "Succeeded"
    assert moment(status["approvedAt"]) >= moment(ends)


def test_a_signature_of_the_override_group_lifts_a_freeze_window(web: Team) -> None:
    apply_policy(web, freezeWindows=[window(in_(-60), in_(3600), overrideGroups=["owners"])])
    propose(web)
    web.sign("r", user="alice")
    assert "an approval from owners overrides it" in waits_for(web, "FreezeWindow")["message"]
    web.sign("r", user="dave")
    assert web.ended("r")["phase"] == "Succeeded"


def test_a_target_is_left_alone_for_the_cooldown(web: Team) -> None:
    name = apply_policy(web, cooldown="1h")
    first = (propose(web, "first") and web.sign("first")) or web.ended("first")
    assert first["phase"] == "Succeeded"
    propose(web, "second", action=LABEL)
    web.sign("second")
    status = waits_for(web, "Cooldown", "second")
    assert name in status["message"]
    apply_policy(web, cooldown="3s")
    second = web.ended("second")
    gap = moment(second["approvedAt"]) - moment(first["attempts"][-1]["finishedAt"])
    assert gap >= timedelta(seconds=3)


def test_the_rate_limit_holds_when_many_requests_are_approved_concurrently(web: Team) -> None:
    apply_policy(web, rateLimit={"count": 1, "per": "2s"})
    for name in ("one", "two"):
        propose(web, name, action=f"kubectl label deployment/web {name}=x")
    for name in ("one", "two"):
        web.sign(name)
    web.when("two", lambda status: status["phase"] == "Succeeded")
    times = sorted(moment(web.ended(name)["approvedAt"]) for name in ("one", "two"))
    assert times[1] - times[0] >= timedelta(seconds=2)
    reasons = [
        event["title"]
        for name in ("one", "two")
        for event in web.request(name)["status"]["timeline"]
    ]
    assert "Approved" in reasons


# --- Automatic approval and denial ----------------------------------------------------------------


def test_what_a_policy_approves_automatically_is_marked_so_everywhere(web: Team) -> None:
    who = {"operations": ["RestartRollout"], "requesters": {"users": ["ali*"]}}
    auto = {"riskAtMost": "medium", "limitPerHour": 1, **who}
    name = apply_policy(web, from_=[{"name": "SRE", "groups": ["sre"]}], autoApprove=auto)
    propose(web, "other", action=LABEL)
    waits_for(web, "SignaturesMissing", "other")
    web.propose("r", user="alice", action=RESTART)  # A user, who states no confidence.
    status = web.ended("r")
    assert status["phase"] == "Succeeded"
    assert condition(status, "Approved")["reason"] == "AutoApproved"
    assert status["approval"]["mode"] == "Automatic"
    assert name in status["approval"]["reason"]
    web.assert_event("r", "AutoApproved")
    web.propose("second", user="alice", action=RESTART)
    web.when("second", lambda status: "which is its limit" in (status.get("message") or ""))


@pytest.mark.parametrize("spec", [{"confidence": 0.7}, {}, {"riskLevel": "high", "confidence": 1}])
def test_what_is_not_sure_or_not_harmless_enough_needs_users(web: Team, spec: JsonObject) -> None:
    apply_policy(web, autoApprove={"riskAtMost": "medium", "confidenceAtLeast": 0.8})
    propose(web, **spec)
    waits_for(web, "SignaturesMissing")
    assert untouched(web)


def test_what_waits_outside_the_times_of_automatic_approval_is_approved_when_one_begins(
    web: Team,
) -> None:
    auto: JsonObject = {"riskAtMost": "medium", "during": [window(in_(3600), in_(7200))]}
    apply_policy(web, autoApprove=auto)
    propose(web)
    begins = moment(auto["during"][0]["absolute"]["from"])
    web.when("r", lambda status: f"begins at {begins:%FT%TZ}" in status["message"])
    assert untouched(web)
    soon = in_(5)
    apply_policy(web, autoApprove=auto | {"during": [window(soon, in_(3600))]})
    status = web.ended("r")
    assert status["approval"]["mode"] == "Automatic"
    assert moment(status["approvedAt"]) >= moment(soon)


def test_a_policy_denies_with_its_own_words(web: Team) -> None:
    name = apply_policy(web, deny={"message": "Use the release pipeline."})
    web.propose("r", action=RESTART)
    status = web.ended("r")
    assert status["phase"] == "Denied"
    assert status["message"] == f"Denied by policy {name}: Use the release pipeline."
    assert [policy["name"] for policy in status["policies"]] == ["default", name]
    assert untouched(web)


# --- The kill switch ------------------------------------------------------------------------------


def test_nothing_begins_while_a_policy_suspends_and_all_goes_on_afterwards(web: Team) -> None:
    name = apply_policy(web, suspend=True, suspendMessage="Incident 42.")
    propose(web)
    web.sign("r")
    status = waits_for(web, "Suspended")
    assert status["message"] == f"Suspended by policy {name}: Incident 42."
    assert status["signed"] == "1/1"
    assert untouched(web)
    apply_policy(web, suspend=False)
    assert web.ended("r")["phase"] == "Succeeded"


def test_what_was_approved_but_has_not_begun_is_held_back_by_the_kill_switch(web: Team) -> None:
    apply_policy(web, suspend=True)
    propose(web)
    web.sign("r")
    status = waits_for(web, "Suspended")
    # The state that an operator leaves if it stops between the claim and the effect.
    claimed = [
        {**each, "status": "True", "reason": "QuorumReached"}
        if each["type"] == "Approved"
        else each
        for each in status["conditions"]
    ]
    claim = {"phase": "Approved", "approvedAt": in_(0), "conditions": claimed}
    change = {"status": claim}
    web.by("admin").merge("ApprovalRequest", web.namespace, "r", change, sub="status").accepted()
    status = waits_for(web, "Suspended")
    assert "approvedAt" not in status
    eventually(
        lambda: "HeldBack" in [event["reason"] for event in web.events("r")], what="its Event"
    )
    assert untouched(web)
    apply_policy(web, suspend=False)
    assert web.ended("r")["phase"] == "Succeeded"
    assert web.revisions("web") == 2


# --- Break-glass ----------------------------------------------------------------------------------


def test_in_an_emergency_one_signature_with_a_reason_stands_for_the_quorum(web: Team) -> None:
    apply_policy(web, signatures=3, breakGlass={"groups": ["sre"]})
    propose(web)
    with pytest.raises(RejectedError, match="A break-glass approval requires the break-glass verb"):
        web.sign("r", breakGlass=True, comment="Site is down.")
    let_break_glass(web, "alice")
    with pytest.raises(RejectedError, match="breakGlass requires a comment"):
        web.sign("r", breakGlass=True)
    web.sign("r", breakGlass=True, comment="Site is down.")
    status = web.ended("r")
    assert status["phase"] == "Succeeded"
    assert status["approval"] == {
        "mode": "BreakGlass",
        "signers": ["alice"],
        "reason": "Site is down.",
    }
    assert condition(status, "Approved")["reason"] == "BreakGlass"
    web.assert_event("r", "BreakGlass")
    [event] = [event for event in web.events("r") if event["reason"] == "BreakGlass"]
    assert event["type"] == "Warning"
    assert "Site is down." in event["note"]
    assert "break_glass" in web.knowledge(status["uid"])["tags"]


def test_no_one_breaks_the_glass_in_another_user_s_name(web: Team) -> None:
    apply_policy(web, signatures=3, breakGlass={"groups": ["sre"]})
    propose(web, requestedBy="agent")
    entry = {"signer": "alice", "groups": ["sre"], "recordedBy": "gitops", "comment": "Down."}
    with pytest.raises(RejectedError, match="cannot be combined with recordedBy"):
        web.sign("r", user="gitops", breakGlass=True, **entry)
    assert untouched(web)


def test_break_glass_does_not_get_past_the_kill_switch(web: Team) -> None:
    apply_policy(web, signatures=3, breakGlass={"groups": ["sre"]}, suspend=True)
    let_break_glass(web, "alice")
    propose(web)
    web.sign("r", breakGlass=True, comment="Site is down.")
    waits_for(web, "Suspended")
    assert untouched(web)


def test_break_glass_is_of_no_use_to_a_group_that_no_policy_names(web: Team) -> None:
    apply_policy(web, signatures=2, breakGlass={"groups": ["sre-leads"]})
    let_break_glass(web, "alice")
    propose(web)
    web.sign("r", breakGlass=True, comment="Site is down.")
    assert web.when("r", lambda s: s["signed"] == "1/2")["phase"] == "Pending"


# --- Policies that change, and policies that are wrong --------------------------------------------


def test_a_policy_that_has_become_stricter_since_the_signature_is_the_one_that_counts(
    web: Team,
) -> None:
    apply_policy(web, signatures=1, freezeWindows=[window(in_(-60), in_(3600))])
    propose(web)
    web.sign("r")
    waits_for(web, "FreezeWindow")
    apply_policy(web, signatures=2)
    assert waits_for(web, "SignaturesMissing")["signed"] == "1/2"
    web.sign("r", user="bob")
    assert web.ended("r")["phase"] == "Succeeded"


def test_a_deleted_policy_blocks_nothing(web: Team) -> None:
    name = apply_policy(web, signatures=2)
    propose(web)
    web.sign("r")
    web.when("r", lambda status: status["signed"] == "1/2")
    web.delete("ApprovalPolicy", name)
    assert web.ended("r")["phase"] == "Succeeded"
    said = f"Approved by alice. While the request was pending, policy {name} no longer applies."
    assert_told(web, said)


def test_a_namespace_that_gets_a_label_comes_under_the_policies_for_it(web: Team) -> None:
    tier = f"tier-{web.namespace}"
    selector = {"matchLabels": {tier: "prod"}}
    apply_policy(web, match={"namespaceSelector": selector}, signatures=4)
    assert propose(web, requiredSignatures=2)["signed"] == "0/2"
    web.cluster.kubectl("label", "namespace", web.namespace, f"{tier}=prod")
    web.when("r", lambda status: status["signed"] == "0/4")


@pytest.mark.extended
def test_a_namespace_that_loses_a_label_releases_requests_and_their_timeline_reports_so(
    web: Team,
) -> None:
    tier = f"tier-{web.namespace}"
    web.cluster.kubectl("label", "namespace", web.namespace, f"{tier}=prod")
    selector = {"matchLabels": {tier: "prod"}}
    production = apply_policy(
        web, "production", match={"namespaceSelector": selector}, signatures=2
    )
    relaxed = apply_policy(web, "relaxed", autoApprove={"riskAtMost": "medium"})
    assert propose(web)["signed"] == "0/2"
    web.cluster.kubectl("label", "namespace", web.namespace, f"{tier}-")
    assert web.ended("r")["phase"] == "Succeeded"
    released = f"While the request was pending, policy {production} no longer applies."
    timeline = [each.get("description") for each in web.request("r")["status"]["timeline"]]
    assert f"autoApprove of {relaxed}. {released}" in timeline
    note = f"Approved automatically (autoApprove of {relaxed}). {released}"
    eventually(lambda: note in [each["note"] for each in web.events("r")], what="its Event")


def test_an_unknown_time_zone_blocks_requests_and_is_reported_on_the_policy(web: Team) -> None:
    broken = [window(in_(-9), in_(-5), timeZone="Europe/Atlantis")]
    name = apply_policy(web, freezeWindows=broken)
    found = verdict(web, name)
    assert (found["status"], found["reason"]) == ("False", "Invalid")
    assert "there is no time zone Europe/Atlantis" in found["message"]
    propose(web)
    web.sign("r")
    assert "Europe/Atlantis" in waits_for(web, "PolicyInvalid")["message"]
    assert untouched(web)
    apply_policy(web, freezeWindows=[window(in_(-9), in_(-5), timeZone="Europe/Athens")])
    assert verdict(web, name)["status"] == "True"
    assert web.ended("r")["phase"] == "Succeeded"


WEEKLY = {"days": ["Friday"], "from": "18:00", "to": "24:00"}
REFUSED: dict[str, tuple[JsonObject, str]] = {
    "nothing demanded": ({}, "An empty require has no effect"),
    "no signature": ({"signatures": 0}, "greater than or equal to 1"),
    "a threshold of nobody": ({"from": [{"name": "SRE"}]}, "Specify the users or groups"),
    "two thresholds of one name": (
        {"from": [{"name": "a", "users": ["x"]}, {"name": "a", "users": ["y"]}]},
        "Duplicate value",
    ),
    "no expiry at all": ({"expiresAfter": "0s"}, "greater than 0"),
    "an expiry of years": ({"expiresAfter": "99999h"}, "at most 8784h"),
    "a duration that is none": ({"cooldown": "a while"}, "should match"),
    "a long cooldown": ({"cooldown": "200h"}, "at most 168h"),
    "a rate for ever": ({"rateLimit": {"count": 1, "per": "999h"}}, "at most 168h"),
    "a window of nothing": ({"freezeWindows": [{"name": "w"}]}, "exactly one of weekly"),
    "a window of both": (
        {
            "freezeWindows": [
                {
                    **window("2026-01-01T00:00:00Z", "2026-01-02T00:00:00Z"),
                    "weekly": WEEKLY,
                }
            ]
        },
        "exactly one of weekly",
    ),
    "a window that ends first": (
        {"freezeWindows": [window("2026-01-02T00:00:00Z", "2026-01-01T00:00:00Z")]},
        "from must be earlier than to",
    ),
    "a window of no length": (
        {"freezeWindows": [{"name": "w", "weekly": WEEKLY | {"to": "18:00"}}]},
        "from and to must differ",
    ),
    "a window that begins at 24:00": (
        {"freezeWindows": [{"name": "w", "weekly": WEEKLY | {"from": "24:00", "to": "01:00"}}]},
        "cannot be 24:00",
    ),
    "an hour that there is not": (
        {"freezeWindows": [{"name": "w", "weekly": WEEKLY | {"from": "25:00"}}]},
        "should match",
    ),
    "a zone with a path": (
        {"freezeWindows": [{"name": "w", "weekly": WEEKLY, "timeZone": "../etc"}]},
        "should match",
    ),
    "critical without people": ({"autoApprove": {"riskAtMost": "critical"}}, "Unsupported value"),
    "more than sure": (
        {"autoApprove": {"riskAtMost": "low", "confidenceAtLeast": 1.5}},
        "less than or equal to 1",
    ),
    "deny and approve": (
        {"deny": {"message": "No."}, "autoApprove": {"riskAtMost": "low"}},
        "cannot both be set",
    ),
    "an emergency for nobody": ({"breakGlass": {"groups": []}}, "at least 1 item"),
}


@pytest.mark.parametrize("what", REFUSED)
def test_the_api_server_rejects_an_invalid_policy(cluster: Cluster, what: str) -> None:
    require, said = REFUSED[what]
    body = policy_object("refused", "nowhere", **require)
    answer = Caller(cluster).create(body, dryRun="All")
    assert answer.is_refusal
    assert said in answer.message


def test_no_policy_can_be_called_as_the_built_in_one(cluster: Cluster) -> None:
    body = policy_object("default", "nowhere", signatures=1)
    assert "Use another name" in Caller(cluster).create(body, dryRun="All").message


@pytest.mark.parametrize("user", ["alice", "carol", "dave", "agent", "gitops"])
@pytest.mark.usefixtures("cluster_wide_roles")
def test_anyone_who_proposes_or_signs_cannot_change_policies(cluster: Cluster, user: str) -> None:
    for verb, may in (("get", True), ("update", False), ("create", False), ("delete", False)):
        assert Caller(cluster, user).may(verb, "approvalpolicies") == may, verb


# --- What it costs, and what survives -------------------------------------------------------------


def test_policies_cost_no_request_of_the_operator_to_the_api_server(
    web: Team, audit: AuditTrail
) -> None:
    apply_policy(
        web,
        signatures=1,
        cooldown="1s",
        rateLimit={"count": 9, "per": "1h"},
        freezeWindows=[window(in_(-9), in_(-5))],
    )
    since = now()
    propose(web)
    web.sign("r")
    assert web.ended("r")["phase"] == "Succeeded"
    assert_cost(audit.for_requests_in(web.namespace, since=since), 23)


def test_deadlines_and_limits_are_found_again_after_a_restart(
    web: Team, operator: OperatorProcess
) -> None:
    restarts, labels = {"operations": ["RestartRollout"]}, {"operations": ["Label"]}
    apply_policy(web, "cooldown", match=labels, cooldown="1h")
    propose(web, "first", action="kubectl label deployment/web first=x")
    web.sign("first")
    assert web.ended("first")["phase"] == "Succeeded"
    apply_policy(web, "freeze", match=restarts, freezeWindows=[window(in_(-60), in_(3600))])
    propose(web, "frozen")
    propose(web, "cooling", action=LABEL)
    for name, reason in (("frozen", "FreezeWindow"), ("cooling", "Cooldown")):
        web.sign(name)
        waits_for(web, reason, name)
    ends = in_(5)
    apply_policy(web, "freeze", match=restarts, freezeWindows=[window(in_(-60), ends)])
    kill(web.cluster, operator)
    operator.start()
    operator.wait_until_ready()
    frozen = web.ended("frozen")
    assert frozen["phase"] == "Succeeded"
    assert moment(frozen["approvedAt"]) >= moment(ends)
    # It was executed just now, by this process; `first` by the one before.
    assert web.request("cooling")["status"]["phase"] == "Pending"
    apply_policy(web, "freeze", match=restarts, signatures=1)
    propose(web, "another", action="kubectl label deployment/web another=x")
    web.sign("another")
    waits_for(web, "Cooldown", "another")
    apply_policy(web, "cooldown", match=labels, cooldown="1ms")
    for name in ("cooling", "another"):
        assert web.ended(name)["phase"] == "Succeeded"
