"""Whether a user's approval would count, and for which requests."""

from typing import Any

import pytest

from countersign.client import since_planned
from countersign.client.approvers import (
    missing_role,
    objection,
    own_signature,
)
from countersign.client.person import Person, Tier
from countersign.client.since_planned import Targets, look_at_targets, targets_and_notice
from countersign.client.transport.listing import METADATA_OF_ONE
from countersign.cluster.connection import Call
from tests.support.fakes.api_server import forbidden, not_found
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.objects.builders import OTHER, after, item, pending, plan_step, signed_by
from tests.support.objects.rollout_history import KINDS, THREE, RolloutHistory, keeper, template
from tests.support.objects.setbacks import HOUR, image, rolled_back, setting

ALICE = Person("alice", ("sre", "system:authenticated"))
NOT_WAITING = "it is not waiting for approval"
SIGNED = "you have already approved it"
PROPOSED = "you proposed it"

RUN_JOB = {"type": "RunJob", "target": {"kind": "CronJob", "name": "web", "namespace": "shop"}}


def missing(*groups: str) -> dict[str, Any]:
    """A status in which a policy requires an approver from these groups."""
    threshold = {"count": 1, "what": "owner", "policy": "prod", "groups": list(groups)}
    return {"missingSignatures": [threshold]}


@for_each(
    ("parts", "why"),
    [
        ({}, None),
        ({"spec": {"signatures": [signed_by("alice")]}}, SIGNED),
        ({"spec": {"signatures": [signed_by("alice", plan=OTHER)]}}, None),
        ({"spec": {"signatures": [signed_by("bob")]}}, None),
        ({"status": {"missingSignatures": []}}, NOT_WAITING),
        ({"status": missing("owners", "sre")}, None),
        (
            {"status": missing("owners")},
            "it needs approval from other users",
        ),
        ({"spec": {"submittedBy": "alice"}}, PROPOSED),
        ({"spec": {"requestedBy": "alice"}}, PROPOSED),
        ({"spec": {"dryRun": True}}, NOT_WAITING),
        ({"spec": {"cancelled": True}}, NOT_WAITING),
        ({"status": {"plan": None, "conditions": [], "riskLevel": None}}, NOT_WAITING),
    ],
)
def test_a_signature_counts_if_one_is_missing(parts: dict[str, Any], why: str | None) -> None:
    assert objection(pending(**parts), ALICE) == why


@for_each(
    ("verbs", "groups", "why", "alone"),
    [
        ({"approve"}, (), None, False),
        ({"approve", "break-glass"}, ("sre",), None, True),
        ({"approve", "break-glass"}, ("on-call",), None, False),
        ({"approve"}, ("sre",), None, False),
        (
            {"break-glass"},
            ("sre",),
            "you may not approve medium risk; that requires the role countersign-approver-medium",
            False,
        ),
    ],
)
async def test_own_signature_respects_rbac(
    verbs: set[str], groups: tuple[str, ...], why: str | None, alone: bool
) -> None:
    def answer(call: Call) -> Any:
        if call.method == "GET":
            return deployment(replicas=3)
        if call.body["kind"] == "SelfSubjectReview":
            return {"status": {"userInfo": {"username": "alice", "groups": ["sre"]}}}
        verb = call.body["spec"]["resourceAttributes"]["verb"]
        return {"status": {"allowed": verb in verbs}}

    found = await own_signature(Server(*[answer] * 8).client, pending(), groups)
    assert (found.user, found.objection, found.breaks_glass) == ("alice", why, alone)


@for_each(
    ("phase", "allowed", "may_cancel"),
    [
        ("Pending", "low", False),
        ("Pending", "medium", True),
        ("Executing", "low", True),
        ("Executing", "none", False),
    ],
)
async def test_anyone_who_may_approve_anything_may_stop_what_runs(
    phase: str, allowed: str, may_cancel: bool
) -> None:
    def answer(call: Call) -> Any:
        if call.method == "GET":
            return deployment(replicas=3)
        if call.body["kind"] == "SelfSubjectReview":
            return {"status": {"userInfo": {"username": "alice"}}}
        risk = call.body["spec"]["resourceAttributes"]["subresource"]
        return {"status": {"allowed": risk == allowed}}

    found = await own_signature(Server(*[answer] * 12).client, pending(phase=phase))
    assert found.may_cancel is may_cancel


async def test_approvers_see_what_has_changed_and_earlier_denials_of_the_same_change() -> None:
    def answer(call: Call) -> Any:
        if call.path.endswith("/approvalrequests"):
            return {"items": [item(name="first", phase="Denied", status={"message": "Not now."})]}
        return deployment(replicas=8) if call.method == "GET" else {"status": {"allowed": True}}

    found = await own_signature(Server(*[answer] * 6).client, pending(), person=ALICE)
    assert found.notice == (
        "Deployment shop/web has changed since the plan (now: spec.replicas: 8). After the last "
        "approval, it will be planned again. If only a rollback has changed it, it can then run at once. "
        "Otherwise, it needs new approvals. "
        "shop/first proposed the same. Not now."
    )


def test_an_approver_for_other_risk_levels_sees_which_role_is_missing() -> None:
    assert missing_role(Tier("low", "shop"), {Tier("high", "shop"), Tier("medium", "shop")}) == (
        "you may approve medium and high risk, but not low; that requires the role "
        "countersign-approver-low"
    )


def deployment(uid: str = "uid-of-web", **spec: Any) -> dict[str, Any]:
    return {"metadata": {"uid": uid}, "spec": spec}


@for_each(
    ("answer", "change"),
    [
        (deployment(replicas=3), None),
        (deployment(replicas=3, paused=True), None),  # That does not matter for its replicas.
        (deployment(replicas=8), "has changed since the plan (now: spec.replicas: 8)."),
        (deployment(replicas=5), "has changed since the plan (spec.replicas)."),
        (deployment("another", replicas=3), "was deleted and recreated after the plan was made."),
        (forbidden(), None),
        (not_found(), None),
    ],
)
async def test_a_changed_target_is_noticed_before_the_operator_does(
    answer: Any, change: str | None
) -> None:
    expected = change and f"Deployment shop/web {change}"
    assert (await look_at_targets(Server(answer).client, pending())).change == expected


async def test_a_target_is_not_compared_if_its_plan_depends_on_other_objects() -> None:
    step = plan_step("web") | {"operation": RUN_JOB}
    plan = {**item()["status"]["plan"], "steps": [step]}
    server = Server({})
    assert (await look_at_targets(server.client, pending(status={"plan": plan}))) == Targets()
    assert server.calls[0].accept == METADATA_OF_ONE


@for_each("target", [{"kind": "Canary", "apiVersion": "flagger.app/v1beta1"}, {"uid": None}])
async def test_a_target_that_is_not_built_in_or_not_there_yet_is_not_read(target: Any) -> None:
    step = plan_step()
    step["target"] |= target
    plan = {**item()["status"]["plan"], "steps": [step]}
    assert await look_at_targets(Server().client, pending(status={"plan": plan})) == Targets()


@for_each(
    ("answers", "deleted"),
    [
        ([not_found(), not_found()], True),
        ([not_found(), deployment("uid-of-db")], False),  # That one can still be changed.
        ([deployment(), not_found()], False),
        ([forbidden(), not_found()], False),
    ],
)
async def test_the_target_is_deleted_if_all_objects_are(answers: list[Any], deleted: bool) -> None:
    plan = {**item()["status"]["plan"], "steps": [plan_step("web"), plan_step("db")]}
    server = Server(*answers)
    targets = await look_at_targets(server.client, pending(status={"plan": plan}))
    assert targets.deleted is deleted
    assert server.calls[0].path == "/apis/apps/v1/namespaces/shop/deployments/web"
    assert not server.answers


async def notice_of_rollback(
    kind: str, revision: int | None, *later: Any, keepers: Any = None
) -> str:
    """Plan a rollback of the third revision, and return its notice after these later templates."""
    history = RolloutHistory(kind, *THREE)
    step = await (history.plan_to(revision) if revision else history.plan())
    templates = (*THREE, *later)
    live = RolloutHistory(kind, *templates).live
    items = [keeper(kind, number, of) for number, of in enumerate(templates, 1)]

    def answer(call: Call) -> Any:
        if call.path.endswith(("/replicasets", "/controllerrevisions")):
            return keepers or {"items": [with_uid(each) for each in items]}
        return live if call.path.endswith("/web") else {"items": []}

    def with_uid(of: Any) -> Any:
        known = (history.cluster.objects[path]["metadata"] for path in history.keepers)
        uid = next((own["uid"] for own in known if own["name"] == of["metadata"]["name"]), "new")
        return of | {"metadata": of["metadata"] | {"uid": uid}}

    plan = {**item()["status"]["plan"], "steps": [step.to_json()]}
    _, notice = await targets_and_notice(
        Server(*[answer] * 4).client, pending(status={"plan": plan})
    )
    return notice or ""


@for_each("kind", KINDS)
async def test_approvers_learn_that_a_rollback_is_outdated(kind: str) -> None:
    assert await notice_of_rollback(kind, None) == ""
    assert await notice_of_rollback(kind, None, template("web:4")) == (
        f"{kind} shop/web has had another rollout since the plan, and this would now go back to "
        "another revision. Propose it again if it is still needed. If the request is approved now, "
        "it will fail."
    )


async def test_an_outdated_rollback_to_a_named_revision_is_planned_again() -> None:
    notice = await notice_of_rollback("Deployment", 1, template("web:4"))
    assert "has changed since the plan (now: spec.template: revision 4" in notice
    assert notice.endswith("Otherwise, it needs new approvals.")


@for_each("error", [forbidden(), not_found()])
async def test_a_rollback_counts_as_current_if_its_revisions_cannot_be_read(error: Any) -> None:
    assert await notice_of_rollback("Deployment", None, template("web:4"), keepers=error) == ""


async def test_approvers_learn_of_a_new_rollback_without_models_of_unrelated_requests(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    same = setting(image(2))
    others = [rolled_back("monday", same), rolled_back("api", setting(image(2), name="api"))]
    validated, read = [], since_planned.read_or_none

    def counted(stored: Any) -> Any:
        validated.append(stored["metadata"]["name"])
        return read(stored)

    def answer(call: Call) -> Any:
        if call.path.endswith("/web"):
            raise forbidden()
        is_memory = "memory" in dict(call.query).get("fieldSelector", "")
        return {"items": [other.to_json() for other in others if is_memory]}

    client = Server(*[answer] * 4).client
    monkeypatch.setattr(since_planned, "read_or_none", counted)
    monkeypatch.setattr(client, "now", lambda: after(HOUR))
    plan = {**item()["status"]["plan"], "steps": [same.to_json()]}
    _, notice = await targets_and_notice(client, pending(status={"plan": plan}))
    assert "monday" in (notice or "")
    assert validated == ["monday"]
