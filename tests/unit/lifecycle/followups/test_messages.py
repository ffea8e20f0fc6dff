"""Messages are listed in the status until they are delivered, and sent by any process."""

import asyncio
from datetime import timedelta
from typing import Any

import pytest
from structlog.testing import capture_logs

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.api.tasks import KNOWLEDGE, PLAYBOOK
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError
from countersign.lifecycle.followups.task_status import MAX_MESSAGES
from tests.support.fakes.api_server import forbidden, unavailable
from tests.support.fakes.reconciler_parts import FakeNotifier
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import SWEEP, UNWATCHED, OperatorHarness, ReconcilerHarness
from tests.support.objects.builders import UID, incident, policy, under, with_status
from tests.support.virtual_time import START, in_virtual_time, settle

WANTED, APPROVED, EXECUTED = "signature-wanted-1", f"approved-{int(START.timestamp())}", "executed"


class NotifyingOperator(OperatorHarness):
    """An operator with a notification channel."""

    def __init__(self, of: ApprovalRequest | None = None, **spec: Any) -> None:
        self.notifier = FakeNotifier()
        super().__init__(of, notifier=self.notifier, **(UNWATCHED | spec))

    async def restart(self, *, wanted: bool = True) -> None:
        """Kill the operator, and start another process."""
        self.status_writer.watchers = []
        await self.controller.drain(0)
        self._notifier = self.notifier = FakeNotifier()
        self.notifier.wanted = wanted
        self.start()
        await settle(100)

    async def deliver(self, *messages: str, given_up: tuple[str, ...] = ()) -> None:
        """Let the channel deliver messages, and wait until their results can be written."""
        for each in messages:
            self.notifier.deliver(each, *given_up)
        await asyncio.sleep(2)

    @property
    def sent(self) -> list[str]:
        return [message.id.removeprefix(f"{UID}/") for message in self.notifier.messages]

    @property
    def states(self) -> dict[str, str]:
        """The state of each message and follow-up task."""
        effects = self.request.status.tasks.items()
        return {name.removeprefix("message-"): str(each.state) for name, each in effects}

    @property
    def writes(self) -> int:
        return len(self.status_writer.saved)


@in_virtual_time
async def test_a_message_is_listed_with_the_status_that_requires_it_until_it_is_delivered() -> None:
    operator = NotifyingOperator()
    await operator.propose()
    assert operator.states == {WANTED: "Pending"}
    assert (operator.sent, operator.writes) == ([WANTED], 1)
    await operator.deliver(WANTED)
    assert operator.states == {WANTED: "Done"}
    assert (operator.sent, operator.writes) == ([WANTED], 2)
    assert operator.outbox.messages.unwritten() == []
    assert operator.status_writer.reads == []


@in_virtual_time
async def test_a_message_is_sent_after_its_status_is_written_and_before_events() -> None:
    operator = NotifyingOperator(expires_after=timedelta(hours=2), cancelled=True)
    operator.notifier.journal = operator.journal
    await operator.propose()
    assert operator.journal == ["status Cancelled", "message decided", "event end"]


@in_virtual_time
async def test_a_status_that_cannot_be_written_sends_no_message() -> None:
    operator = NotifyingOperator()
    operator.status_writer.error = unavailable()
    await operator.propose()
    assert operator.sent == []


@in_virtual_time
async def test_a_notifier_that_fails_does_not_affect_the_request() -> None:
    operator = NotifyingOperator(expires_after=timedelta(hours=2))
    operator.notifier.error = RuntimeError("down")
    await operator.carried_out()
    assert operator.phase is Phase.SUCCEEDED
    assert await operator.entry() is not None
    assert ("failed effect", "notification") in operator.meter.counted


@in_virtual_time
async def test_a_password_in_a_proposal_is_in_no_message_status_or_event() -> None:
    operator = NotifyingOperator(
        action="kubectl set env deployment/web DB_PASSWORD=hunter2",
        description="The password: hunter2",
        links=[{"name": "graph", "url": "https://grafana.example/d?token=hunter2"}],
    )
    await operator.propose()
    assert "seems to contain a password or token" in operator.message
    [message] = operator.notifier.messages
    assert message.action_title == "(hidden)"
    assert "hunter2" not in repr((operator.request.status, message, operator.status_writer.posted))


@in_virtual_time
async def test_the_data_of_a_secret_is_in_no_message_status_or_event() -> None:
    operator = NotifyingOperator(action="kubectl patch secret a -p 'stringData: {a: sk_live_1}'")
    await operator.propose()
    [message] = operator.notifier.messages
    assert "sk_live" not in repr((operator.request.status, message, operator.status_writer.posted))


@in_virtual_time
async def test_a_secret_in_the_action_is_not_sent_but_its_incident_is() -> None:
    operator = NotifyingOperator(
        action="For INC-2031: `kubectl set env deployment/web API_TOKEN=hunter2`"
    )
    await operator.propose()
    [message] = operator.notifier.messages
    assert message.incident == "inc-2031"
    assert "hunter2" not in str(message)


@in_virtual_time
async def test_the_results_of_several_messages_are_written_together() -> None:
    operator = NotifyingOperator()
    await operator.carried_out()
    assert operator.states == {
        WANTED: "Pending", APPROVED: "Pending", EXECUTED: "Pending",
        KNOWLEDGE: "Done", PLAYBOOK: "Skipped",
    }  # fmt: skip
    assert operator.sent == [WANTED, APPROVED, EXECUTED]
    assert operator.condition("Recorded") == "False/Outstanding"
    before = operator.writes
    await operator.deliver(WANTED, APPROVED, EXECUTED)
    assert set(operator.states.values()) == {"Done", "Skipped"}
    assert operator.condition("Recorded") == "True/Recorded"
    assert operator.writes == before + 1
    assert operator.status_writer.reads == []
    assert operator.cluster.calls == ["get", "dry-run", "select", "patch"]  # As without messages.


@in_virtual_time
async def test_results_that_arrive_during_an_execution_are_written_with_its_outcome() -> None:
    operator = NotifyingOperator()
    await operator.propose()
    patch = operator.cluster.patch

    async def slow(*args: Any, **options: Any) -> JsonObject:
        await asyncio.sleep(10)
        return await patch(*args, **options)

    operator.cluster.patch = slow  # type: ignore[method-assign]
    await operator.sign_it()
    before = operator.writes
    await operator.deliver(WANTED, APPROVED)
    assert (operator.phase, operator.writes) == (Phase.APPROVED, before)
    await asyncio.sleep(10)
    assert (operator.phase, operator.writes) == (Phase.SUCCEEDED, before + 1)
    assert (operator.states[APPROVED], operator.states[EXECUTED]) == ("Done", "Pending")


@in_virtual_time
async def test_results_that_arrive_during_a_follow_up_task_are_written_with_its_result() -> None:
    operator = NotifyingOperator(incident="INC-2031")
    operator.incident_repository.put(incident())
    faults = operator.incident_repository.server.faults
    faults["patch incidents/status"].append(lambda: asyncio.sleep(20))
    await operator.carried_out()
    before = operator.writes
    await operator.deliver(WANTED, APPROVED, EXECUTED)
    assert operator.writes == before
    await asyncio.sleep(20)
    assert operator.condition("Recorded") == "True/Recorded"
    assert operator.writes == before + 1


@pytest.mark.slow
@in_virtual_time
async def test_a_message_that_is_given_up_is_dead_and_names_the_channels() -> None:
    operator = NotifyingOperator()
    await operator.carried_out()
    await operator.deliver(WANTED, APPROVED)
    await operator.deliver(EXECUTED, given_up=("slack", "pager"))
    assert operator.states[EXECUTED] == "Dead"
    assert operator.request.status.tasks["message-executed"].message == "Abandoned: slack, pager."
    recorded = operator.request.status.condition("Recorded")
    assert (recorded.status, recorded.message) == ("True", "memory Abandoned: message-executed.")


@in_virtual_time
async def test_without_a_channel_for_it_a_message_is_not_listed_and_costs_no_request() -> None:
    operator = NotifyingOperator()
    operator.notifier.wanted = False
    await operator.carried_out()
    await asyncio.sleep(2)
    assert operator.states == {KNOWLEDGE: "Done", PLAYBOOK: "Skipped"}
    assert operator.condition("Recorded") == "True/Recorded"
    assert (operator.sent, operator.writes) == ([], 3)


@in_virtual_time
async def test_a_canceled_request_is_complete_once_its_message_is_delivered() -> None:
    operator = NotifyingOperator(cancelled=True)
    await operator.propose()
    assert (operator.phase, operator.states) == (Phase.CANCELLED, {"decided": "Pending"})
    assert operator.request.status.completed_on is None
    await operator.deliver("decided")
    assert operator.states == {"decided": "Done"}
    assert operator.condition("Recorded") is None
    assert operator.request.status.completed_on is not None


# --- Who is asked to approve ----------------------------------------------------------------------


async def test_approvers_are_not_notified_of_what_a_policy_approves() -> None:
    notifier = FakeNotifier()
    harness = ReconcilerHarness(notifier=notifier, **UNWATCHED)
    harness.policies.circumstances = under(policy("auto", autoApprove={"riskAtMost": "high"}))
    for _ in range(3):
        await harness.reconcile()
    assert [message.step for message in notifier.messages] == ["decided", "executed"]


@for_each("require", [{"description": True}, {"deny": {"message": "Never."}}])
async def test_no_one_is_asked_to_approve_what_a_policy_denies(require: JsonObject) -> None:
    notifier = FakeNotifier()
    harness = ReconcilerHarness(notifier=notifier, **UNWATCHED)
    harness.policies.circumstances = under(policy(**require))
    await harness.reconcile()
    assert [message.step for message in notifier.messages] == ["decided"]
    assert harness.request.denied_by_policy


async def test_approval_is_requested_once_a_policy_no_longer_approves_automatically() -> None:
    notifier = FakeNotifier()
    harness = ReconcilerHarness(notifier=notifier, **UNWATCHED)
    off = policy("off", suspend=True)
    harness.policies.circumstances = under(policy("auto", autoApprove={"riskAtMost": "high"}), off)
    for _ in range(2):
        await harness.reconcile()
    assert notifier.messages == []
    harness.policies.circumstances = under(off)
    for _ in range(2):
        await harness.reconcile()
    assert [message.step for message in notifier.messages] == ["signature-wanted"]


@for_each("ends", ["it is signed", "it is deleted"])
@in_virtual_time
async def test_a_reminder_is_scheduled_until_the_request_is_approved_or_deleted(ends: str) -> None:
    operator = NotifyingOperator(expires_after=timedelta(hours=2))
    await operator.propose()
    assert operator.notifier.reminders[UID].expires_at == START + timedelta(hours=2)
    if ends == "it is signed":
        await operator.sign_it()
    else:
        operator.status_writer.vanish(operator.request)
        await settle()
    assert operator.notifier.reminders == {}


@in_virtual_time
async def test_a_request_has_no_reminder_while_its_lifetime_stops() -> None:
    notifier = FakeNotifier()
    harness = ReconcilerHarness(notifier=notifier, **UNWATCHED)
    for _ in range(2):
        await harness.reconcile()
    assert len(notifier.reminders) == 1
    harness.policies.circumstances = under(policy(suspend=True))
    for _ in range(2):
        await harness.reconcile()
    assert notifier.reminders == {}


# --- Another process ------------------------------------------------------------------------------


@in_virtual_time
async def test_a_new_process_sends_again_what_was_not_delivered() -> None:
    operator = NotifyingOperator()
    await operator.propose()
    await operator.restart()
    assert operator.sent == [WANTED]
    await operator.deliver(WANTED)
    assert operator.states == {WANTED: "Done"}


@in_virtual_time
async def test_a_new_process_skips_messages_that_are_out_of_date() -> None:
    operator = NotifyingOperator()
    await operator.carried_out()
    await operator.restart()
    assert operator.sent == [APPROVED, EXECUTED]
    assert operator.states[WANTED] == "Skipped"
    approval = operator.notifier.messages[0]
    assert (approval.phase, approval.status) == (Phase.APPROVED, None)
    assert "alice" in approval.message
    await operator.deliver(APPROVED, EXECUTED)
    assert operator.condition("Recorded") == "True/Recorded"


@pytest.mark.slow
@for_each("removed", ["the channel", "all notifications"])
@in_virtual_time
async def test_messages_to_a_channel_that_was_removed_are_skipped(removed: str) -> None:
    operator = NotifyingOperator()
    await operator.carried_out()
    if removed == "the channel":
        await operator.restart(wanted=False)
    else:
        silent = OperatorHarness(operator.request)
        silent.status_writer = operator.status_writer
        silent.start()
        await settle(100)
    assert operator.states[EXECUTED] == "Skipped"
    assert operator.condition("Recorded") == "True/Recorded"


@in_virtual_time
async def test_results_are_written_before_the_process_ends() -> None:
    operator = NotifyingOperator()
    await operator.carried_out()
    await operator.controller.drain(5)
    for each in (WANTED, APPROVED, EXECUTED):
        operator.notifier.deliver(each)
    await operator.outbox.flush(5)
    assert operator.condition("Recorded") == "True/Recorded"


# --- When a result cannot be written --------------------------------------------------------------


@pytest.mark.slow
@for_each(
    ("fault", "said"),
    [
        (unavailable(), "failed to record notification deliveries"),
        (
            lambda: asyncio.sleep(60),
            "failed to record some deliveries; those notifications will be sent again",
        ),
    ],
)
@in_virtual_time
async def test_a_process_ends_within_seconds_although_results_cannot_be_written(
    fault: Any, said: str
) -> None:
    operator = NotifyingOperator()
    await operator.propose()
    await operator.controller.drain(0)
    operator.notifier.deliver(WANTED)
    operator.status_writer.server.faults["patch approvalrequests/status"].append(fault)
    with capture_logs() as logs:
        await operator.outbox.flush(5)
    assert [line["event"] for line in logs] == [said]
    assert asyncio.get_running_loop().time() <= 5


@in_virtual_time
async def test_a_result_is_written_although_someone_else_changes_the_request() -> None:
    operator = NotifyingOperator()
    await operator.propose()
    watchers, operator.status_writer.watchers = operator.status_writer.watchers, []
    changed = operator.status_writer.put(operator.request)
    await operator.deliver(WANTED)
    assert operator.states == {WANTED: "Pending"}  # The operator does not know the change yet.
    operator.status_writer.watchers = watchers
    operator.status_writer.put(changed)
    await settle()
    assert operator.states == {WANTED: "Done"}
    assert operator.sent == [WANTED]


@pytest.mark.slow
@for_each("error", [unavailable(), forbidden(), ValueError("a defect")])
@in_virtual_time
async def test_a_result_that_cannot_be_written_is_written_later(error: ApiError) -> None:
    operator = NotifyingOperator()
    await operator.propose()
    operator.status_writer.error = error
    await operator.deliver(WANTED)
    operator.status_writer.error = None
    assert operator.states == {WANTED: "Pending"}
    await asyncio.sleep(SWEEP)
    assert operator.states == {WANTED: "Done"}
    assert operator.sent == [WANTED]


@in_virtual_time
async def test_nothing_is_written_about_messages_of_a_deleted_request() -> None:
    operator = NotifyingOperator()
    await operator.propose()
    operator.status_writer.vanish(operator.request)
    await operator.deliver(WANTED)
    await asyncio.sleep(10 * SWEEP)
    assert operator.writes == 1
    assert operator.outbox.messages.unwritten() == []


@in_virtual_time
async def test_old_messages_make_room_for_new_ones() -> None:
    operator = NotifyingOperator()
    await operator.propose()
    [entry] = operator.request.status.tasks.values()
    many = {f"message-stale-{n}": entry for n in range(40)}
    status = operator.request.status.model_copy(update={"tasks": many})
    operator.request = with_status(operator.request, status)
    await operator.sign_it()
    messages = [name for name in operator.request.status.tasks if name.startswith("message-")]
    assert len(messages) <= MAX_MESSAGES
    assert f"message-{APPROVED}" in messages
