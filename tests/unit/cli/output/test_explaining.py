"""``explain``: what a request still needs, and who could give it."""

import json
from typing import Any

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from countersign.cli.plugin.output.explanation import explanation
from countersign.client.approvers import OwnSignature
from countersign.policy.approval_policy import ParsedPolicy, parse_policy
from countersign.policy.assessment import PolicyContext
from countersign.policy.explain import explain
from tests.support.fakes.api_over_http import StoringApi
from tests.support.for_each import for_each
from tests.support.harnesses.terminals import plain
from tests.support.objects.builders import NOW, item, pending, signed_by


def named(name: str, **require: Any) -> ParsedPolicy:
    """A policy for everything."""
    return parse_policy({"metadata": {"name": name}, "spec": {"require": require}})


def explained(request: ApprovalRequest, *policies: ParsedPolicy, **more: Any) -> str:
    """What is printed of a request under these policies."""
    return plain(explanation(request, explain(request, PolicyContext(policies), NOW), **more))


def test_the_risk_is_explained() -> None:
    one = pending()
    assert one.status.plan is not None
    plan = one.status.plan.model_copy(update={"risk_reasons": ("it loses data", "it is forced")})
    shown = explained(one.with_status(one.status.model_copy(update={"plan": plan})))
    assert "Why: it loses data; it is forced." in shown


def test_missing_signatures_and_possible_approvers_are_explained() -> None:
    high = {"riskLevel": "high", "approvers": {"groups": ["leads"], "users": ["dave"]}}
    one = pending(spec={"signatures": [signed_by("alice")]}, status=high)
    shown = explained(one, unseen=["You see little."])
    assert "Risk high, under policy default." in shown
    assert "Missing: 1 more approval from any approver." in shown
    assert "it must name the plan" in shown
    assert "Who can approve\n  group leads\n  user dave\n" in shown
    assert shown.endswith("\nYou see little.\n")
    powerless = {"riskLevel": "high", "approvers": {"withoutRight": ["group sre"]}}
    assert "group sre may not approve high risk." in explained(pending(status=powerless))
    unknown = explained(pending(status={"approvers": None}))
    assert (
        "  unknown. Approving requires the approve verb on approvalrequests/medium in namesp"
        in unknown
    )


COMMAND = "kubectl countersign approve scale-web -n shop"


@for_each(
    ("own", "said"),
    [
        (OwnSignature("dave", None), f"You (dave) can: {COMMAND} -m COMMENT\n"),
        (OwnSignature("dave", "you proposed it"), "You (dave) cannot: you proposed it.\n"),
    ],
)
def test_users_are_asked_to_approve_only_if_their_approval_would_count(
    own: OwnSignature, said: str
) -> None:
    shown = explained(pending(), named("one", comment=True), own=own)
    assert f"  {said}" in shown
    assert (COMMAND in shown) == (own.objection is None)


def test_only_users_who_may_break_the_glass_see_the_command() -> None:
    policy = named("one", signatures=1, breakGlass={"groups": ["on-call"]})
    for may in (False, True):
        shown = explained(pending(), policy, own=OwnSignature("eve", "no", breaks_glass=may))
        assert "  in an emergency, any one member of on-call (break-glass), but for" in shown
        assert (f"{COMMAND} --break-glass -m REASON" in shown) == may


def test_the_requirements_of_policies_are_explained() -> None:
    policy = named(
        "shop",
        signatures=2,
        comment=True,
        **{"from": [{"name": "owners", "groups": ["owners"], "users": ["dave"]}]},
        suspend=True,
        suspendMessage="A migration runs",
    )
    shown = explained(pending(spec={"signatures": [signed_by("alice")]}), policy)
    assert "under policy default, shop." in shown
    assert "Missing: 1 more approval for owners (policy shop): group owners, user dave." in shown
    assert "For an approval to count, it must have a comment." in shown
    assert "alice's approval does not count: it must have a comment" in shown
    assert shown.count("Suspended by policy shop: A migration runs") == 1


def test_requests_that_need_nothing_more_are_explained_as_well() -> None:
    signed = pending(spec={"signatures": [signed_by("alice")]})
    assert "✓ 1/1 signatures\n" in explained(signed)
    denied = pending(spec={"signatures": [signed_by("bob", decision="Deny")]})
    assert "It is denied by bob." in explained(denied)
    over = pending(phase="Failed", status={"message": "It failed."})
    assert explained(over) == "shop/scale-web  Failed\nIt failed.\n"
    unplanned = pending(status={"plan": None, "conditions": []})
    assert "The request has no plan yet" in explained(unplanned)


def test_the_beginning_of_a_freeze_is_announced() -> None:
    times = {"from": "2099-12-24T00:00:00Z", "to": "2099-12-27T00:00:00Z"}
    window = {"name": "holidays", "absolute": times}
    assert "A change freeze starts at 2099-12-24 00:00:00Z." in explained(
        pending(), named("holidays", freezeWindows=[window])
    )


def test_each_blocker_is_named_once() -> None:
    later = {"notBefore": "2099-01-01T00:00:00Z", "expiresAfter": "24h"}
    signed = pending(spec={"signatures": [signed_by("alice")], **later})
    policies = (
        named("stop", suspend=True),
        named("halt", suspend=True, suspendMessage="A migration runs"),
        named("auto", autoApprove={"riskAtMost": "low"}),
    )
    assert explained(signed, *policies).splitlines()[1:9] == [
        "Suspended by policy stop.",
        "Risk medium, under policy default, stop, halt, auto.",
        "✓ 1/1 signatures",
        "! Suspended by policy halt: A migration runs.",
        "! Waits until 2099-01-01T00:00:00Z, as its requester has asked.",
        "  Not automatic: Policy auto: the risk is medium, more than low.",
        "Expires at 2026-11-28 11:56:50Z.",
        "",
    ]


def test_programs_get_the_request_or_its_explanation(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("approvalrequests", item())
    assert invoke(["show", "scale-web", "-o", "json"]) == Exit.DONE
    assert json.loads(capsys.readouterr().out) == item()
    assert invoke(["explain", "scale-web", "-o", "json"]) == Exit.DONE
    assert json.loads(capsys.readouterr().out)["missing"] == item()["status"]["missingSignatures"]
    assert invoke(["explain", "scale-web", "-o", "name"]) == Exit.DONE
    assert capsys.readouterr().out == "shop/scale-web\n"
