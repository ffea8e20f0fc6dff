"""A chat message states each change once, and names a revert and an undo as what they are."""

import pytest

from countersign.i18n.language import Language, Locale
from countersign.notifications.bots.bot import Card
from countersign.notifications.bots.cards import card_of
from countersign.notifications.bots.confirmation import whole_plan
from countersign.notifications.channels.webhook import cloud_event
from countersign.notifications.message import message_about, message_of
from countersign.notifications.request_updates import News, NewsKind
from countersign.notifications.text.payload import headline
from countersign.operations.model.change import HIDDEN
from tests.support.for_each import for_each
from tests.support.harnesses.cards import BOT, text_of
from tests.support.harnesses.reconciler import SCALE
from tests.support.objects.aftermath import afterward, answered_no, overwritten, scaled
from tests.support.objects.builders import pending
from tests.support.objects.messages import CHATS
from tests.support.objects.patch_steps import env, patch, pod
from tests.support.objects.plans import with_steps
from tests.support.objects.sequences import RESTART, scale, sequence, setting, workload_step
from tests.support.virtual_time import START, in_virtual_time

OVERWRITTEN = "Another writer has overwritten the change."
IMAGE = workload_step(
    "SetImage",
    with_={"images": [{"container": "main", "image": "web:2.1"}]},
    changes=[
        {
            "field": "spec.template.spec.containers[main].image",
            "before": "web:1.9",
            "after": "web:2.1",
        }
    ],
)


def about(request, kind=NewsKind.EXECUTED, action=SCALE):
    return message_about(News(kind), request, action, START)


def texts(message):
    """The message in each channel without its small print, and as the card of a bot."""
    bodies = (text_in(message).rpartition("\n")[0] for text_in in CHATS.values())
    return [*bodies, text_of(card_of(message, BOT))]


def asking(request):
    message = message_of(request, "signature-wanted-1", SCALE, START)
    return [*texts(message), text_of(Card(whole_plan(message, BOT)))]


@pytest.mark.slow
@for_each(
    ("request_", "words"),
    [
        (with_steps(scale(31, 57)), ("31", "57", "replicas")),
        (with_steps(IMAGE), ("1.9", "2.1")),
        (with_steps(patch(pod(), pod(image="web:777"))), ("777",)),
        (with_steps(RESTART), ("estart",)),
        (sequence(setting("old-mode"), RESTART), ("old-mode", "estart", "Change mode")),
    ],
)
def test_a_request_for_approval_states_each_change_once(request_, words) -> None:
    for text in asking(request_):
        body = text.replace("Risk: the number of replicas", "")
        assert [body.count(word) for word in words] == [1] * len(words), text
        assert "Deployment shop/web" in text


@pytest.mark.slow
def test_a_danger_and_a_value_that_the_net_change_shortens_are_still_shown() -> None:
    assert all("⚠️ replicas 3 → 0" in text for text in asking(with_steps(scale(3, 0))))
    long = "x" * 120
    request = sequence(setting(), patch(env(A=f"{long}a"), env(A=f"{long}b")))
    for text in asking(request):
        assert f"{long}b" in text
        assert "data.mode" not in text


def test_the_steps_are_listed_unless_the_title_has_their_order() -> None:
    for text in asking(sequence(scale(3, 4), setting(), RESTART)):
        assert "Step 3: Restart" in text


@pytest.mark.slow
@in_virtual_time
async def test_a_result_states_the_change_once() -> None:
    message = about(await scaled())
    for text in texts(message):
        assert (text.count("replicas"), text.count("The change is in place.")) == (1, 1)
    assert cloud_event(message)["data"]["message"].count("The change is in place.") == 1


@pytest.mark.slow
@in_virtual_time
async def test_a_later_revert_is_not_announced_as_a_change_that_did_not_help() -> None:
    success = await scaled()
    for reason, symbol in (("Reverted", "🟠"), ("Unhealthy", "🔴")):
        message = about(answered_no(success, reason, "Evidence."), NewsKind.DID_NOT_HELP)
        heading = headline(message)
        assert heading.startswith(symbol)
        assert (OVERWRITTEN in heading) == (reason == "Reverted")
        assert ("did not help" in heading) == (reason == "Unhealthy")
        assert all("Evidence." in text for text in texts(message))
        data = cloud_event(message)["data"]
        assert (data["id"].split("/")[1], data["status"]) == ("did-not-help", "FAILED")


@pytest.mark.slow
@in_virtual_time
async def test_a_revert_during_the_execution_is_announced_as_one() -> None:
    reverted = about(await overwritten(3))
    assert OVERWRITTEN in headline(reverted)
    assert "變更已被其他寫入者覆寫" in headline(reverted, Language(Locale.ZH_TW))
    assert all("was changed back" in text for text in texts(reverted))
    assert all("was changed again" in text for text in texts(about(await overwritten(1))))


@in_virtual_time
async def test_a_request_that_was_undone_is_neither_a_success_nor_a_failure() -> None:
    success = await scaled()
    undone = afterward(success, undoneBy="undo")
    repair = answered_no(undone, "Undone", "It was undone by request undo.")
    assert headline(about(undone)) == "⚪ The change was undone by undo."
    assert headline(about(repair, NewsKind.DID_NOT_HELP)) == headline(about(undone))
    partly = afterward(success, undoneSteps=[{"step": 0, "by": "undo"}])
    assert headline(about(partly)) == "⚪ Part of the change was undone by undo."


def test_an_undo_is_recognizable_although_its_action_is_hidden() -> None:
    hidden = about(pending(spec={"undoes": "first"}), NewsKind.SIGNATURE_WANTED, HIDDEN)
    assert all("Undo first: " in text for text in texts(hidden))
