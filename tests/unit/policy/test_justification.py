"""Policies that require a description or links."""

from typing import Any

from countersign.policy.decide import decide, reconsider
from countersign.policy.decision import Approve, Deny, FinishDryRun, PolicyDecision, Wait
from countersign.policy.explain import explain
from countersign.policy.replay import Replay, finished_request
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    approved,
    plan,
    planned,
    policy,
    request,
    signature,
    signed,
    under,
)
from tests.support.virtual_time import START

TICKETS = "https://tickets.example.com"
REQUIRED = {"description": True, "links": [{"name": "ticket", "urlPrefix": TICKETS}]}
TICKET = {"name": "ticket", "url": f"{TICKETS}/OPS-1"}
GIVEN = {"description": "It leaks memory.", "links": [TICKET]}


def decided(require: dict[str, Any], **spec: Any) -> PolicyDecision:
    return decide(planned(request(**spec)), under(policy(**require)), START)


def test_one_denial_names_everything_to_add() -> None:
    assert decided(REQUIRED) == Deny(
        "p",
        "A description is required. Create a new request with --description TEXT "
        "(spec.description). A link named ticket to a page under https://tickets.example.com is "
        "required. Create a new request with --link ticket=URL (spec.links).",
        by_policy=True,
    )


@for_each(
    ("spec", "outcome"),
    [
        (GIVEN, Wait),
        (GIVEN | {"description": " \n\t\u3000"}, Deny),
        (GIVEN | {"links": [TICKET | {"name": "runbook"}]}, Deny),
        (GIVEN | {"links": [TICKET | {"url": "https://other.example.com/1"}, TICKET]}, Wait),
        (GIVEN | {"description": "\u3164 \u200b\u2800"}, Deny),
        (GIVEN | {"description": "\ufe0f"}, Deny),
        ({"dry_run": True}, FinishDryRun),
    ],
)
def test_a_request_needs_text_and_a_link_of_that_name(spec: dict[str, Any], outcome: type) -> None:
    assert type(decided(REQUIRED, **spec)) is outcome


@for_each(
    ("prefix", "url", "accepted"),
    [
        (TICKETS, TICKETS, True),
        (TICKETS, f"{TICKETS}?id=1", True),
        (f"{TICKETS}/", f"{TICKETS}#1", True),
        (TICKETS, "https://Tickets.EXAMPLE.com:443/1", True),
        ("https://TICKETS.example.com:443", f"{TICKETS}/1", True),
        (TICKETS, f"{TICKETS}.evil.test/1", False),
        (TICKETS, f"{TICKETS}munity.test/1", False),
        (TICKETS, "https://evil.tickets.example.com/1", False),
        (TICKETS, f"https://evil.test/{TICKETS}", False),
        (TICKETS, "https://evil.test#@tickets.example.com", False),
        (TICKETS, "https://evil.test[tickets.example.com]/1", False),
        (TICKETS, "https://[tickets.example.com/1", False),
        (TICKETS, f"{TICKETS}:8443/1", False),
        (TICKETS, f"{TICKETS}:80/1", False),
        (TICKETS, "http://tickets.example.com/1", False),
        (f"{TICKETS}/ops", f"{TICKETS}/ops/1", True),
        (f"{TICKETS}/ops", f"{TICKETS}/ops?id=1&next=/../", True),
        (f"{TICKETS}/ops/", f"{TICKETS}/ops/v1...v2", True),
        (f"{TICKETS}/browse/OPS-", f"{TICKETS}/browse/OPS-12", True),
        (f"{TICKETS}/browse/OPS-", f"{TICKETS}/browse/DEV-12", False),
        (f"{TICKETS}/browse/", f"{TICKETS}/browse/", False),
        (f"{TICKETS}/browse/", f"{TICKETS}/browse//%20?#", False),
        (f"{TICKETS}/browse/OPS-", f"{TICKETS}/browse/OPS-", False),
        (f"{TICKETS}/browse/OPS-", f"{TICKETS}/browse/OPS-?tab=1", False),
        (f"{TICKETS}/browse/", f"{TICKETS}/browse/?id=1", True),
        (f"{TICKETS}/browse/OPS-1", f"{TICKETS}/browse/OPS-1", True),
        (f"{TICKETS}/ops", f"{TICKETS}/ops-evil/1", False),
        (f"{TICKETS}/ops", f"{TICKETS}/OPS/1", False),
        (f"{TICKETS}/ops", f"{TICKETS}?/ops", False),
        (f"{TICKETS}/ops", f"{TICKETS}/ops/../evil", False),
        (f"{TICKETS}/ops", f"{TICKETS}/ops/%2e%2E/evil", False),
        (f"{TICKETS}/ops", f"{TICKETS}/ops/.%252e/evil", False),
        (f"{TICKETS}/ops", f"{TICKETS}/ops/..;/evil", False),
        (f"{TICKETS}/ops", f"{TICKETS}/ops/1%5c..%5c..%5cevil", False),
    ],
)
def test_urls_are_compared_by_their_parts(prefix: str, url: str, accepted: bool) -> None:
    require = {"links": [{"name": "ticket", "urlPrefix": prefix}]}
    found = decided(require, links=[{"name": "ticket", "url": url}])
    assert type(found) is (Wait if accepted else Deny)


@for_each(
    "prefix",
    ["tickets.example.com", "https://", "https://me@example.com", f"{TICKETS}/?id=", "ftp://a"],
)
def test_a_policy_with_an_unusable_prefix_approves_nothing(prefix: str) -> None:
    found = decided({"links": [{"name": "ticket", "urlPrefix": prefix}]}, **GIVEN)
    assert isinstance(found, Wait)
    assert found.reason == "PolicyInvalid"


def test_neither_automatic_approval_nor_break_glass_replaces_it() -> None:
    automatic = policy("fast", autoApprove={"riskAtMost": "high"})
    emergency = policy("emergency", signatures=3, breakGlass={"groups": ["sre"]})
    entry = signature("alice", plan=plan().digest, groups=("sre",), comment="!", break_glass=True)
    for exemption, entries in ((automatic, ()), (emergency, (entry,))):
        context = under(exemption, policy(**REQUIRED))
        for spec, outcome in ((GIVEN, Approve), ({}, Deny)):
            waiting = signed(planned(request(**spec)), *entries)
            assert type(decide(waiting, context, START)) is outcome


def test_a_new_policy_denies_an_approved_request_that_has_not_begun() -> None:
    context = under(policy(**REQUIRED))
    assert isinstance(reconsider(approved(), context, START), Deny)
    assert reconsider(approved(request(**GIVEN)), context, START) is None


def test_the_explanation_lists_what_is_met_and_what_is_missing() -> None:
    context = under(policy(**REQUIRED))
    complete = explain(planned(request(**GIVEN)), context, START)
    assert complete.met == ("description for policy p", "link ticket for policy p")
    lacking = explain(planned(request(links=[TICKET])), context, START)
    assert (lacking.next_step, lacking.met) == ("Deny", ("link ticket for policy p",))
    assert [each.reason for each in lacking.obstructions] == ["Denied"]


def test_a_replay_stops_only_the_requests_that_lacked_something() -> None:
    specs = {
        "complete": GIVEN | {"description": "\n\u3164 It leaks memory."},
        "no-link": GIVEN | {"links": []},
        "blank": GIVEN | {"description": " "},
    }
    past = [
        finished_request(approved(request(uid=uid, **spec)), plan(), START, START)
        for uid, spec in specs.items()
    ]
    differences = Replay(under(policy(**REQUIRED))).run(past, [])
    assert {one.facts.uid: each.reason for one, each in differences} == {
        "no-link": "Denied",
        "blank": "Denied",
    }
