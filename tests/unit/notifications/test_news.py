"""The one list of news, from which channels and bots take what they send."""

from datetime import timedelta

from countersign.api.hold import HoldStatus
from countersign.api.phase import Phase
from countersign.api.status import ApprovalMode
from countersign.notifications.request_updates import latest_news, named_news, news, news_since
from tests.support.objects.builders import after, approved, finished, planned, request, with_status
from tests.support.virtual_time import START

AT = int(START.timestamp())


def changed(of, **status):
    return with_status(of, of.status.model_copy(update=status))


def holding(state, *, soon=None):
    hold = HoldStatus(state=state, message="", until=after(3600), expires_soon=soon)
    return changed(finished(), hold=hold)


def test_news_lists_the_items_of_a_request_and_marks_those_that_need_attention() -> None:
    emergency = approved().status.approval.model_copy(update={"mode": ApprovalMode.BREAK_GLASS})
    was_approved, executed = (f"approved-{AT}", None), ("executed", None)
    for state, expected in (
        (request(), []),
        (planned(), [("signature-wanted-1", "plan-1"), ("expiring-1", "expiring")]),
        (changed(planned(), phase=Phase.DENIED), [("decided", None)]),
        (changed(planned(), phase=Phase.EXPIRED), [("decided", "failed")]),
        (changed(approved(), approval=emergency), [(f"approved-{AT}", "break-glass")]),
        (finished(error="No."), [was_approved, ("executed", "failed")]),
        (holding("Held"), [was_approved, executed]),
        (holding("Held", soon=True), [was_approved, executed, ("hold-expiring", "hold-expiring")]),
        (holding("Expired"), [was_approved, executed, ("hold-lost", "hold-lost")]),
        (holding("Persisted"), [was_approved, executed]),
    ):
        assert [(item.name, item.reply) for item in news(state)] == expected
        assert all(named_news(state, item.name) == item for item in news(state))


def test_a_reminder_is_due_an_hour_before_or_with_a_quarter_of_the_time_left() -> None:
    for lifetime, due in (("24h", timedelta(hours=23)), ("1h", timedelta(minutes=45))):
        waiting = planned(request(expires_after=lifetime))
        assert [item.due for item in news(waiting)] == [None, START + due]
        assert latest_news(waiting).name == "signature-wanted-1"
        assert [item.name for item in news_since(request(), waiting)] == ["signature-wanted-1"]


def test_two_items_of_one_status_are_both_sent() -> None:
    items = news_since(approved(), holding("Held", soon=True))
    assert [item.name for item in items] == ["executed", "hold-expiring"]
