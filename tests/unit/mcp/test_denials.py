"""An agent whose request a policy denies learns which arguments to add."""

from typing import Any

from countersign.lifecycle.approval.transitions import ended_unapproved
from countersign.mcp.denials import denial_message
from countersign.policy.decide import decide
from countersign.policy.decision import Deny
from tests.support.objects.builders import pending, planned, policy, request, under
from tests.support.virtual_time import START

TICKET = {"name": "ticket", "urlPrefix": "https://tickets.example.com"}


def message_under(**require: Any) -> str:
    proposed = planned(request())
    decision = decide(proposed, under(policy(**require)), START)
    assert isinstance(decision, Deny)
    status = ended_unapproved(proposed, decision, START)
    return denial_message(proposed.model_copy(update={"status": status}))


def test_the_advice_names_the_arguments_of_the_tool() -> None:
    assert message_under(description=True, links=[TICKET]) == (
        "Denied by policy p: A description is required. Propose it again with a reason. A link "
        "named ticket to a page under https://tickets.example.com is required. Propose it again "
        'with {"name": "ticket", "url": URL} in links. If you have no such URL, ask the human.'
    )


def test_a_prohibition_is_reported_without_advice_that_cannot_help() -> None:
    message = message_under(links=[TICKET], deny={"message": "Not here."})
    assert "Not here." in message
    assert "again" not in message


def test_a_denial_by_an_approver_or_an_older_operator_keeps_its_message() -> None:
    assert denial_message(pending(phase="Denied")) == ""
