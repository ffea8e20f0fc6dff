"""Messages that the notifier does not accept, and reminders that are no longer needed."""

import structlog

from countersign.api.tasks import TaskState, TaskStatus
from countersign.notifications.outgoing import OutgoingMessages
from tests.support.fakes.reconciler_parts import FakeMeter, FakeNotifier
from tests.support.objects.builders import UID, approved, planned, request, with_status
from tests.support.virtual_time import START, FakeClock


def test_a_message_that_the_notifier_does_not_take_is_unsent_until_it_does() -> None:
    notifier, of = FakeNotifier(), planned()
    outgoing = OutgoingMessages(notifier, FakeClock(), FakeMeter())  # type: ignore[arg-type]
    [name] = outgoing.due(request(), of)
    pending = {name: TaskStatus(state=TaskState.PENDING, since=START)}
    of = with_status(of, of.status.model_copy(update={"tasks": pending}))
    assert outgoing.unsent(of)
    notifier.error = RuntimeError("https://hooks.example/s3cr3t")
    with structlog.testing.capture_logs() as lines:
        outgoing.send(of)
    assert [(each["event"], each["error"]) for each in lines] == [
        ("message could not be sent", "RuntimeError")
    ]
    assert outgoing.unsent(of)
    notifier.error = None
    outgoing.send(of)
    assert not outgoing.unsent(of)


def test_a_request_that_was_approved_needs_no_reminder() -> None:
    notifier, of = FakeNotifier(), planned(request(expires_after="2h"))
    outgoing = OutgoingMessages(notifier, FakeClock(), FakeMeter())  # type: ignore[arg-type]
    outgoing.remind(of)
    outgoing.send(of)
    assert notifier.reminders.keys() == {UID}
    outgoing.send(approved())
    assert notifier.reminders == {}
