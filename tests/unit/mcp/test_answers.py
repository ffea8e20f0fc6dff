"""What agents see of a request."""

from typing import Any

from countersign.client.proposals import Proposal
from countersign.mcp import knowledge_answers
from countersign.mcp.answers import details, repeated
from countersign.operations.model.change import Change
from tests.support.for_each import for_each
from tests.support.objects.builders import operation, pending, plan, planned, playbook, request


def test_an_answer_describes_the_action_with_or_without_a_plan() -> None:
    unplanned = pending(status={"plan": None, "missingSignatures": None})
    answer = details(unplanned, None)
    assert (answer.action, answer.tell_the_human) == ("Scale Deployment/web", "")
    assert details(pending(), None).action == "Scale web from 3 to 5 replicas"


@for_each(
    ("approvers", "page", "text"),
    [
        ({"users": ["bob"]}, "https://x/r", "user bob can approve or deny it: https://x/r"),
        (
            None,
            None,
            "Another user can approve or deny it: kubectl countersign approve scale-web -n shop",
        ),
    ],
)
def test_the_text_for_the_user_names_who_can_approve_and_where(
    approvers: Any, page: str | None, text: str
) -> None:
    assert details(pending(status={"approvers": approvers}), page).tell_the_human == text


def test_the_author_of_a_request_without_a_requester_is_unknown() -> None:
    answer = details(pending(spec={"requestedBy": None}), None)
    assert (answer.requested_by, answer.reason.written_by) == ("", "unknown")


@for_each(("length", "shown"), [(2000, "x" * 2000), (2001, "x" * 2000 + "…")])
def test_a_long_text_is_shortened(length: int, shown: str) -> None:
    assert details(pending(spec={"description": "x" * length}), None).reason.text == shown


def test_a_long_value_is_shortened() -> None:
    change = Change(field="data.a", after="b" * 301)
    answer = details(planned(request(), plan(changes=(change,))), None)
    assert answer.plan is not None
    assert answer.plan.changes == (Change(field="data.a", after="b" * 299 + "…"),)


OTHERS = pending(spec={"requestedBy": "bob"})


@for_each(
    ("proposal", "note"),
    [
        (Proposal({}, created=True), ""),
        (Proposal({}, created=False, other=OTHERS), "You have already proposed this, so no new"),
        (Proposal({}, created=True, other=OTHERS), "bob has proposed the same: shop/scale-web."),
        (Proposal({}, created=True, denied=OTHERS), "The same action was recently denied: shop/"),
    ],
)
def test_an_agent_sees_whether_the_same_change_was_proposed_before(
    proposal: Proposal, note: str
) -> None:
    assert repeated(proposal)[: len(note) or None] == note


def test_an_agent_reads_the_steps_of_a_playbook() -> None:
    steps = [{"operation": operation().to_json()}, {"ssh": "ssh node-7 reboot"}]
    answer = knowledge_answers.playbook(
        playbook(title="Restart", description="It helps.", steps=steps)
    )
    assert answer.content.text.splitlines() == [
        "Restart",
        "It helps.",
        "Step 1: kubectl rollout restart deployment/web --namespace=shop",
        "Step 2: by hand: ssh node-7 reboot",
    ]


@for_each(("count", "shown", "more"), [(30, 30, None), (31, 30, 1), (40, 30, 10)])
def test_an_agent_sees_how_many_changes_of_a_long_plan_are_omitted(
    count: int, shown: int, more: int | None
) -> None:
    changes = tuple(Change(field=f"data.k{n}", before="a", after="b") for n in range(count))
    answer = details(planned(request(), plan(changes=changes)), page=None)
    assert answer.plan is not None
    assert (len(answer.plan.changes), answer.plan.more_changes) == (shown, more)
