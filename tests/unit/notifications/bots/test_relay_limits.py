"""The limits of approval in chat that depend on time and on policies."""

from datetime import timedelta
from typing import Any

from countersign.api.chat_link import ChatLink, hash_of
from countersign.api.signature import Signature
from countersign.operations.model.operation import OPERATIONS
from countersign.policy.assessment import PolicyContext, assess
from countersign.policy.decide import decide
from countersign.policy.decision import Deny, Wait
from countersign.policy.requirements.chat import (
    CHAT_OPERATIONS,
    ChatOperations,
    against_link,
    barred_operation,
)
from tests.support.for_each import for_each
from tests.support.objects.builders import plan, planned, request
from tests.support.virtual_time import START

ENTRY = Signature(signer="alice", chat_link="slack-a", recorded_by="relay", plan=plan().digest)


def link(**status: str) -> ChatLink:
    spec = {"user": "alice", "service": "slack", "codeHash": hash_of("code", "alice")}
    about = {"name": "slack-a", "creationTimestamp": START}
    return ChatLink.model_validate({"metadata": about, "spec": spec, "status": status})


def test_a_link_lasts_30_days_and_its_code_10_minutes() -> None:
    assert against_link(ENTRY, link(account="U1"), START + timedelta(days=29)) is None
    assert against_link(ENTRY, link(account="U1"), START + timedelta(days=30)) is not None
    assert against_link(ENTRY, link(), START) is not None
    assert [link().has_ended(START + timedelta(minutes=each)) for each in (9, 10)] == [False, True]


def test_a_relayed_entry_counts_only_after_the_operator_has_checked_it() -> None:
    signed = planned(request(signatures=[ENTRY.to_json()]))
    for relayed, counts in ((None, False), ({}, False), ({"alice": None}, True)):
        found = assess(signed, plan(), PolicyContext((), relayed=relayed), START)
        assert bool(found.quorum.approvals) is counts


@for_each(("decision", "counts"), [("Approve", False), ("Deny", True)])
def test_chat_cannot_approve_a_value_that_it_does_not_show_but_can_deny_it(decision, counts):
    entry = ENTRY.to_json() | {"decision": decision}
    signed = planned(request(signatures=[entry], not_passwords=["TOKEN"]))
    decided = decide(signed, PolicyContext((), relayed={"alice": None}), START)
    assert isinstance(decided, Deny if counts else Wait), decided


def test_the_operations_that_need_no_policy_exist() -> None:
    assert CHAT_OPERATIONS.issubset(each.__name__ for each in OPERATIONS.values())


@for_each(
    ("policies", "barred"),
    [
        ([], True),
        ([(["Scale"], False), (None, False)], False),
        ([(["Scale"], True)], True),
        ([(["Scale"], False), ([], True)], True),
    ],
)
def test_the_strictest_policy_decides_on_other_operations(
    policies: Any, barred: bool, monkeypatch: Any
) -> None:
    monkeypatch.setattr("countersign.policy.requirements.chat.CHAT_OPERATIONS", frozenset())
    stated = [(ChatOperations(chat_operations=names), partial) for names, partial in policies]
    assert (barred_operation(plan(), stated) is not None) is barred
