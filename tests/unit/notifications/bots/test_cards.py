"""What the messages, replies and confirmations of bots show."""

from datetime import timedelta

import pytest

from countersign.api.hold import HoldStatus
from countersign.api.phase import Phase
from countersign.notifications.bots.cards import card_of, mentions, present, replies
from countersign.notifications.bots.confirmation import TOO_LONG, ChatLimits, whole_plan
from countersign.operations.model.change import Change
from tests.support.harnesses.cards import BOT, CONFIG, text_of
from tests.support.objects.builders import (
    UID,
    after,
    finished,
    operation,
    plan,
    plan_of,
    planned,
    request,
    signature,
    signed,
    step,
    with_status,
)
from tests.support.virtual_time import START


def message_of(state):
    return present(state, CONFIG, "prod-eu", START)


def changed(of, **status):
    return with_status(of, of.status.model_copy(update=status))


def replies_to(state):
    return {reply.name: reply for reply in replies(message_of(state), BOT, CONFIG.routes, CONFIG)}


def test_who_and_why_follow_the_change_without_an_identifier() -> None:
    spec = {"description": "It hangs.", "expires_after": "2h", "service_account_name": "admin"}
    waiting = planned(request(not_before=after(3600), **spec))
    text = text_of(card_of(message_of(waiting), BOT, ChatLimits()))
    assert text.split("\n")[4] == "Requested by agent: “It hangs.”"
    assert "Runs as the service account admin." in text
    assert "Starts no earlier than 2026-03-01 14:00 CET." in text
    assert "Expires: 2026-03-01 15:00 CET" in text
    assert UID not in text
    assert "kubectl" not in text


def test_an_entry_that_does_not_count_is_not_shown_as_an_approval() -> None:
    waiting = planned(signed(request(), signature("mallory", chat_link="x", recorded_by="relay")))
    ignored = changed(waiting, message="mallory's approval does not count.")
    text = text_of(card_of(message_of(ignored), BOT, ChatLimits()))
    assert "mallory's approval does not count." in text
    assert "Approved by" not in text
    assert "relay" not in text


@pytest.mark.parametrize(
    ("limits", "decisions", "prompt"),
    [
        (ChatLimits(), ["Approve", "Deny"], ""),
        (ChatLimits(barred_operation="Exec"), ["Deny"], "No policy allows approving Exec"),
        (ChatLimits(needs_comment=True), ["Deny"], "A policy requires a comment."),
        (ChatLimits(is_open=False), [], "Requests of this risk cannot be decided in chat"),
    ],
)
def test_a_message_has_only_buttons_that_work_or_names_another_way(
    limits, decisions, prompt
) -> None:
    card = card_of(message_of(planned()), BOT, limits)
    assert [ticket.decision for ticket in card.tickets] == decisions
    assert prompt in card.text.prompt
    assert card.text.command == (prompt and "kubectl countersign approve restart-web -n shop")


@pytest.mark.parametrize("size", range(2600, 3400, 100))
def test_a_confirmation_has_all_of_a_value_and_fits_or_does_not_exist(size: int) -> None:
    value = f"{'😀' * (size // 2)}\u202eend"
    message = message_of(planned(made=plan(changes=(Change(field="data.url", after=value),))))
    chat, obstacle = whole_plan(message, BOT), ChatLimits().obstacle(message, BOT)
    assert (chat is None) == (obstacle is TOO_LONG)
    assert (chat is None) == (size > 3000) or 2600 < size <= 3000
    assert chat is None or chat.diff[-1].endswith(value.replace("\u202e", r"\u202e"))


def test_a_plan_that_stores_only_the_beginning_of_a_value_cannot_be_confirmed() -> None:
    whole = step(changes=(Change(field="data.url", after="a" * 2000),))
    assert whole_plan(message_of(planned(made=plan_of(whole))), BOT) is not None
    cut = whole.model_copy(update={"all_changes": ()})
    assert whole_plan(message_of(planned(made=plan_of(cut))), BOT) is None


def test_a_request_that_hides_a_secret_cannot_be_confirmed() -> None:
    waiting = planned(request(action="kubectl exec db -- mysql --password=hunter22"))
    assert whole_plan(message_of(waiting), BOT) is None


def test_only_a_request_that_waits_for_approval_has_a_reminder() -> None:
    reminder = replies_to(planned())["reminder-900-@late"]
    assert (reminder.due, reminder.card.mentions) == (START + timedelta(minutes=15), ("@late",))
    for phase in set(Phase) - {Phase.PENDING}:
        state = changed(planned(), phase=phase, approved_at=START)
        assert "reminder-900-@late" not in replies_to(state)


def test_every_reply_names_the_cluster_and_the_request() -> None:
    hold = HoldStatus(state="Expired", message="The hold has expired.", until=START)
    states = (
        planned(request(expires_after="2h")),
        finished(error="No."),
        changed(finished(), hold=hold),
    )
    due = [*replies_to(state).values() for state in states]
    assert len(due) == 5
    for reply in due:
        title, *lines = text_of(reply.card).split("\n")
        assert title.endswith(" · prod-eu")
        assert lines.count("Scale web from 3 to 5 replicas (shop/restart-web)") == 1
    assert card_of(message_of(states[-1]), BOT).title.startswith("⚠️ The hold has ended")


def test_a_route_without_a_reminder_mentions_users_in_what_it_matches() -> None:
    assert replies_to(finished(error="No."))["failed"].card.mentions == ("@failed",)
    assert mentions(CONFIG.routes, message_of(planned())) == ()


def test_the_reminder_of_an_expiry_has_its_time() -> None:
    reply = replies_to(planned(request(expires_after="2h")))["expiring"]
    assert "Expires: 2026-03-01 15:00 CET" in text_of(reply.card)


@pytest.mark.parametrize(("count", "end"), [(4, "w0, w1, w2 and w3 "), (14, "w2 and 11 more ")])
def test_a_title_names_at_most_four_objects(count: int, end: str) -> None:
    steps = (step(operation(name=f"w{n}", replicas=5), uid=f"u{n}") for n in range(count))
    assert end in card_of(message_of(planned(made=plan_of(*steps))), BOT).text.subject


def test_a_dry_run_gets_no_message():
    assert message_of(planned(request())) is not None
    assert message_of(planned(request(dry_run=True))) is None
