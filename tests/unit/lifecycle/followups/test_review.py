"""The review of a break-glass approval, on virtual time.

`tests/e2e/test_own_requests.py` tests who may approve and review.
"""

import asyncio
from datetime import timedelta
from unittest.mock import AsyncMock

import pytest

from countersign.api.review import Review
from countersign.client.records import audit
from countersign.i18n.language import ENGLISH, Language, Locale
from countersign.incidents.knowledge import execution_record
from countersign.mcp.answers import details
from countersign.notifications.request_updates import latest_news, news
from countersign.notifications.text.layout import ChatFormat, lay_out
from tests.support.fakes.api_server import unavailable
from tests.support.fakes.reconciler_parts import FakeNotifier
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import absolute, policy, signature, signed, under
from tests.support.virtual_time import LoopClock, in_virtual_time

RULES = {"groups": ["on-call"], "ownRequests": {"riskAtMost": "high"}, "reviewWithin": "72h"}
CHAT = ChatFormat(str, 4000)


def team(name="team", rules=RULES, **require):
    return policy(name, rollbackOnFailure=True, observeFor="1s", breakGlass=rules, **require)


async def signed_alone(*policies, **entry):
    notifier = FakeNotifier()
    action = "kubectl annotate deployment/web kubernetes.io/change-cause=night"
    harness = ReconcilerHarness(
        clock=LoopClock(), notifier=notifier, action=action, requested_by="olga"
    )
    harness.notifier, harness.policies.circumstances = notifier, under(*policies or [team()])
    harness.incident_repository.is_checked_by = AsyncMock(return_value=True)
    await harness.reconcile()
    fields = {"groups": ("on-call",), "break_glass": True, "comment": "It is down."} | entry
    digest = harness.request.status.plan.digest
    harness.request = signed(harness.request, signature("olga", plan=digest, **fields))
    await harness.reconcile()
    return harness


async def finished(*policies):
    harness = await signed_alone(*policies)
    await harness.reconcile()
    assert harness.phase == "Succeeded", harness.message
    await settled(harness)
    return harness


async def settled(harness):
    """Deliver all messages, and reconcile until nothing is written. Returns when to look again."""
    while True:
        for name in list(harness.request.status.tasks):
            if (
                name.startswith("message-")
                and harness.request.status.tasks[name].state == "Pending"
            ):
                harness.notifier.deliver(name.removeprefix("message-"))
        if (step := await harness.reconcile()).status is None:
            return step.requeue_at


def write_review(harness, verdict="Accept"):
    review = Review(reviewer="alice", verdict=verdict, comment="Fine.")
    spec = harness.request.spec.model_copy(update={"review": review})
    harness.request = harness.request.model_copy(update={"spec": spec})


def exported(harness):
    return audit.row(harness.request)[audit.COLUMNS.index("Reviewed by") :][:4]


@in_virtual_time
async def test_the_chat_is_told_that_one_user_decided():
    harness = await finished()
    [approved] = (item for item in news(harness.request) if item.reply)
    [message] = (each for each in harness.notifier.messages if each.id.endswith(approved.name))
    chat = lay_out(message, ENGLISH, CHAT)
    assert chat.headline.startswith("🚨 Approved · BREAK-GLASS · OWN REQUEST")
    assert chat.outcome == "Proposed and approved by olga alone: It is down."
    assert "alone" not in lay_out(message, Language(Locale.ZH_TW), CHAT).outcome
    assert "has to review" in " ".join(lay_out(harness.notifier.messages[-1], ENGLISH, CHAT).lines)


@in_virtual_time
async def test_an_agent_is_told_who_decided_and_what_happened_afterward():
    harness = await finished()
    answer = details(harness.request, None)
    assert answer.review.startswith("Proposed and approved by olga alone. Another approver has")

    write_review(harness, "Object")
    await settled(harness)
    status = harness.request.status.model_copy(update={"undone_by": "undo-r"})
    answer = details(harness.request.with_status(status), None)
    assert (answer.comments[-1].written_by, answer.comments[-1].text) == ("alice", "Fine.")
    assert "undone by undo-r" in answer.message


@pytest.mark.slow
@in_virtual_time
async def test_an_open_review_gets_one_reminder_and_is_closed_after_30_days():
    harness = await finished(team(), team("sooner", RULES | {"reviewWithin": "24h"}))
    ended = harness.clock.now()
    assert (harness.condition("Recorded"), harness.request.status.completed_on) == (
        "True/Recorded",
        None,
    )
    await harness.until(await settled(harness))
    assert round((harness.clock.now() - ended) / timedelta(hours=1)) == 24
    closes_at = await settled(harness)
    assert exported(harness) == ["", "", "Overdue", ""]
    assert latest_news(harness.request).kind == "executed"

    harness.reconciler = harness.started()
    await settled(harness)
    await harness.until(closes_at)
    assert await settled(harness) is None
    assert round((harness.clock.now() - ended) / timedelta(days=1)) == 30
    assert exported(harness) == ["", "", "NotReviewed", ""]
    assert (harness.phase, bool(harness.request.status.completed_on)) == ("Succeeded", True)
    [reminder] = (message for message in harness.notifier.messages if message.review_overdue)
    chat = lay_out(reminder, ENGLISH, CHAT)
    assert (reminder.status, "The review is overdue" in chat.headline) == (None, True)
    assert ("was due at" in chat.outcome, "countersign show" in chat.command) == (True, True)
    reasons = [reason for _, _, reason in harness.events()]
    assert reasons[-2:] == ["ReviewOverdue", "NotReviewed"]


@in_virtual_time
async def test_a_review_that_no_admission_policy_has_checked_does_not_count():
    harness = await finished()
    harness.incident_repository.is_checked_by = AsyncMock(return_value=False)
    write_review(harness)
    await settled(harness)
    assert exported(harness) == ["", "", "NotReviewed", ""]
    assert "predates the policy" in harness.request.status.timeline[-1].description


@in_virtual_time
async def test_a_late_review_is_retried_without_haste_while_the_policy_cannot_be_read():
    harness = await finished()
    await harness.pass_time(timedelta(days=4).total_seconds())
    harness.incident_repository.is_checked_by = AsyncMock(side_effect=[unavailable(), True])
    write_review(harness)
    retry_at = await settled(harness)
    assert (exported(harness)[2], retry_at > harness.clock.now()) == ("Open", True)
    await harness.until(retry_at)
    await settled(harness)
    reviewer, _, *verdict = exported(harness)
    assert (reviewer, verdict) == ("alice", ["Accepted", "Fine."])


@in_virtual_time
async def test_the_review_of_a_deleted_request_is_not_waited_for():
    harness = await finished()
    before = asyncio.all_tasks()
    harness.reconciler.deleted(harness.request, None)
    await asyncio.sleep(1)
    assert asyncio.all_tasks() <= before


@in_virtual_time
async def test_its_success_earns_no_trust():
    harness = await finished()
    record = execution_record(harness.request, harness.clock.now())
    assert (record.success, record.inconclusive) == (True, True)


@pytest.mark.slow
@for_each(
    ("require", "entry", "reason"),
    [
        ({"suspend": True}, {}, "Suspended"),
        ({"freezeWindows": [absolute(-1, 1, overrideGroups=["on-call"])]}, {}, "FreezeWindow"),
        ({}, {"groups": ("sre",)}, "SignaturesMissing"),
        ({}, {"recorded_by": "gitops"}, "SignaturesMissing"),
        ({}, {"break_glass": None}, "SignaturesMissing"),
        ({}, {"decision": "Deny"}, "SignaturesMissing"),
    ],
)
@in_virtual_time
async def test_what_stops_break_glass_stops_an_own_approval(require, entry, reason):
    harness = await signed_alone(team(**require), **entry)
    assert (harness.phase, harness.condition("Approved")) == ("Pending", f"False/{reason}")
    assert harness.request.status.signed == ("0/1" if reason == "SignaturesMissing" else "alone")
