"""The messages before a hold expires, and after it is lost."""

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.api.hold import HeldObject, HoldState, HoldStatus
from countersign.notifications.message import message_of
from countersign.view.state import label_of
from tests.support.objects.builders import after, approved, finished, with_status
from tests.support.objects.messages import message_after, slack_text


def holding(state: HoldState, message: str = "", *, soon: bool | None = None) -> ApprovalRequest:
    of = finished(approved(), "")
    hold = HoldStatus(state=state, message=message, until=after(3600), expires_soon=soon)
    return with_status(of, of.status.model_copy(update={"hold": hold}))


def test_the_warning_is_sent_once_and_asks_for_no_approval() -> None:
    soon = holding("Held", "Merge the change.", soon=True)
    sent = message_after(holding("Held"), soon)
    assert sent is not None
    assert (sent.step, sent.status, sent.expires_at) == ("expiring-soon", None, after(3600))
    text = slack_text(sent)
    assert "The hold expires soon" in text
    assert "Merge the change." in text
    assert "not approved" not in text
    assert message_after(soon, soon) is None


def test_the_warning_is_dropped_if_the_hold_has_ended_meanwhile() -> None:
    assert message_of(holding("Persisted"), "hold-expiring", "", after(1)) is None


@pytest.mark.parametrize("state", ["Superseded", "Expired"])
def test_the_loss_of_a_hold_is_announced_once(state) -> None:
    ended = holding(state, "Git's values apply.")
    sent = message_after(holding("Held", soon=True), ended)
    assert (sent.step, sent.id.rpartition("/")[2]) == ("expiring-soon", "hold-lost")
    text = slack_text(sent)
    assert "The hold has ended" in text
    assert "values apply." in text
    assert message_after(ended, ended) is None


@pytest.mark.parametrize("state", ["Persisted", "Ended"])
def test_the_intended_end_of_a_hold_is_not_announced(state) -> None:
    assert message_after(holding("Held"), holding(state)) is None


def test_each_object_that_loses_its_hold_is_announced_while_others_are_held() -> None:
    def after_deletions(count):
        request = holding("Held", "It was deleted.")
        lost = [HeldObject(step=i, state="Ended", reason="ObjectDeleted") for i in range(count)]
        objects = (*lost, HeldObject(step=2, state="Held"))
        hold = request.status.hold.model_copy(update={"objects": objects})
        return with_status(request, request.status.model_copy(update={"hold": hold}))

    first, second = (message_after(after_deletions(n), after_deletions(n + 1)) for n in (0, 1))
    assert first.id != second.id
    assert "Part of the hold has ended" in slack_text(second)
    assert label_of(after_deletions(1)) == "Succeeded, hold partly lost"


def test_the_end_of_a_hold_on_several_objects_has_the_same_name_as_for_one() -> None:
    request = holding("Expired")
    objects = tuple(HeldObject(step=step, state="Expired") for step in (0, 1))
    hold = request.status.hold.model_copy(update={"objects": objects})
    ended = with_status(request, request.status.model_copy(update={"hold": hold}))
    assert message_after(holding("Held"), ended).id.endswith("/hold-lost")
