"""The controller: watch events, our own writes, timers, and deleted and complete requests."""

import asyncio
from collections import Counter
from typing import Any

import pytest
from structlog.testing import capture_logs

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.phase import Phase
from countersign.cluster.interface import JsonObject, ObjectPath, ServiceAccount
from countersign.errors import ApiError
from countersign.runtime import controller
from countersign.stores.records import ExecutionFilter
from tests.support.fakes.api_server import forbidden, unavailable
from tests.support.fakes.api_server.clients import body_of
from tests.support.fakes.pod_controller import PodController
from tests.support.fakes.reconciler_parts import FakeNotifier
from tests.support.harnesses.reconciler import SWEEP, UNWATCHED, OperatorHarness, without_safeguards
from tests.support.objects.builders import UID, after, policy_body, request, roll_out, with_status
from tests.support.virtual_time import in_virtual_time, settle

TOO_LARGE = ApiError("Request entity too large", code=413)


# --- From the proposal to the end -----------------------------------------------------------------


@in_virtual_time
async def test_a_request_is_completed_without_reading_it_again() -> None:
    harness = OperatorHarness(**UNWATCHED)
    with capture_logs() as logs:
        await harness.carried_out()
    assert [line["to"] for line in logs] == ["Pending", "Approved", "Succeeded"]
    assert harness.phase is Phase.SUCCEEDED, harness.message
    statuses = [each for each in harness.journal if each.startswith("status")]
    assert statuses == ["status Pending", "status Approved", "status Succeeded"]
    assert harness.status_writer.reads == []
    await asyncio.sleep(10 * SWEEP)
    assert harness.status_writer.reads == []
    assert harness.controller._entries == {}


@in_virtual_time
@pytest.mark.parametrize(("delay", "reads"), [(1, 0), (10 * SWEEP, 1)], ids=["late", "lost"])
async def test_a_complete_request_is_only_read_again_if_the_event_of_its_completion_is_lost(
    delay: float, reads: int
) -> None:
    harness = OperatorHarness(**UNWATCHED)
    patch = harness.cluster.patch

    async def woken_meanwhile(*args: Any, **options: Any) -> JsonObject:
        for _ in range(2):  # The events of progress updates do this during a long rollout.
            harness.controller.requeue([UID])
            await settle()
        return await patch(*args, **options)

    def late_at_the_end(kind: str | None, body: JsonObject) -> None:
        seconds = delay if kind == "DELETED" else 0
        asyncio.get_running_loop().call_later(seconds, harness.kopf.deliver, kind, body)

    await harness.propose()
    harness.cluster.patch = woken_meanwhile
    harness.status_writer.watchers = [late_at_the_end]
    await harness.sign_it()
    await asyncio.sleep(SWEEP - 1)
    assert (harness.phase, harness.status_writer.reads) == (Phase.SUCCEEDED, [])
    await asyncio.sleep(2)
    assert len(harness.status_writer.reads) == reads
    assert harness.controller._entries == {}


@in_virtual_time
async def test_a_request_that_is_no_longer_complete_is_read_again_without_delay() -> None:
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    incomplete, deliver = harness.request, harness.kopf.deliver
    harness.status_writer.watchers = [lambda kind, body: kind == "DELETED" or deliver(kind, body)]
    await harness.sign_it()
    assert harness.request.status.completed_on is not None
    harness.request = incomplete
    await settle()
    harness.controller.requeue([UID])
    await settle()
    assert len(harness.status_writer.reads) == 1


@in_virtual_time
async def test_events_older_than_our_last_write_are_ignored() -> None:
    harness = OperatorHarness(**UNWATCHED)
    seen: list[tuple[str | None, JsonObject]] = []
    harness.status_writer.watchers.append(lambda kind, body: seen.append((kind, body)))
    await harness.carried_out()
    harness = OperatorHarness(**UNWATCHED)
    harness.status_writer.watchers.clear()  # Its watch events are late.
    harness.status_writer.put(harness.request)
    harness.kopf.deliver("ADDED", body_of(harness.request))
    await settle()
    harness.sign("alice")
    harness.kopf.deliver("MODIFIED", body_of(harness.request))
    await settle(100)
    harness.kopf.deliver("MODIFIED", body_of(harness.request))  # The approval starts the daemon.
    await settle(100)
    assert harness.phase is Phase.SUCCEEDED
    await harness.outbox.until_posted()
    harness.journal.clear()
    for kind, body in seen[:-1]:
        harness.kopf.deliver(kind, body)
        await settle()
    assert harness.journal == []
    harness.kopf.deliver(*seen[-1])
    await settle()
    assert harness.journal == []
    assert harness.controller._entries == {}


@in_virtual_time
async def test_a_resource_version_that_is_not_a_number_is_accepted() -> None:
    harness = OperatorHarness(**UNWATCHED)
    harness.status_writer.watchers.clear()
    harness.kopf.deliver("ADDED", body_of(request(version="abc", **UNWATCHED)))
    await settle()
    assert harness.journal == ["status Pending"]


@in_virtual_time
async def test_a_new_process_continues_after_the_previous_one() -> None:
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    harness.status_writer.watchers = []
    await harness.controller.drain(0)
    harness.sign("alice")
    harness.start()
    await settle(100)
    assert harness.phase is Phase.SUCCEEDED
    assert harness.journal.count("effect") == 1


# --- Reconciling again ----------------------------------------------------------------------------


@in_virtual_time
async def test_a_request_that_waits_for_a_time_is_read_again_at_that_time() -> None:
    harness = OperatorHarness(expires_after="1h")
    await harness.propose()
    await asyncio.sleep(3599)
    assert (harness.phase, harness.status_writer.reads) == (Phase.PENDING, [])
    await asyncio.sleep(2)
    assert (harness.phase, len(harness.status_writer.reads)) == (Phase.EXPIRED, 1)


@in_virtual_time
@pytest.mark.parametrize("edited", [False, True])
async def test_a_request_that_someone_has_edited_is_read_before_a_message_is_recorded(
    edited: bool,
) -> None:
    harness = OperatorHarness()
    await harness.propose()
    sent = harness.request
    if edited:
        harness.request = sent
        await settle()
    harness.outbox.messages.on_results(sent)
    await settle()
    assert len(harness.status_writer.reads) == edited


@in_virtual_time
async def test_a_retry_starts_at_its_time() -> None:
    harness = OperatorHarness(**UNWATCHED)
    harness.cluster.faults["patch"].append(unavailable())
    await harness.carried_out()
    assert harness.phase is Phase.EXECUTING
    await asyncio.sleep(29)
    assert harness.cluster.count("patch") == 1
    await asyncio.sleep(2)
    assert (harness.phase, harness.cluster.count("patch")) == (Phase.SUCCEEDED, 2)


@pytest.mark.parametrize(
    ("error", "again"), [(unavailable(), 2), (TOO_LARGE, SWEEP)], ids=["down", "refused"]
)
def test_a_decision_that_cannot_be_written_is_made_again(error: ApiError, again: float) -> None:
    @in_virtual_time
    async def go() -> None:
        harness = OperatorHarness(**UNWATCHED)
        harness.status_writer.error = error
        with capture_logs() as logs:
            await harness.propose()
        assert ("shop/restart-web", str(error)) in [
            (line.get("request"), line.get("error")) for line in logs
        ]
        assert harness.journal.count("status Pending") == 1
        harness.status_writer.error = None
        await asyncio.sleep(again - 0.1)
        assert harness.journal.count("status Pending") == 1
        await asyncio.sleep(0.2)
        assert harness.condition("Planned") == "True/Planned"

    go()


@in_virtual_time
async def test_a_conflicting_decision_is_made_again_from_the_next_event() -> None:
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    claim = harness.status_writer.save_if_unchanged

    async def late(*args: object) -> object:
        harness.status_writer.save_if_unchanged = claim  # type: ignore[method-assign]
        harness.status_writer.put(harness.request)  # Another writer is faster.
        return await claim(*args)  # type: ignore[arg-type]

    harness.status_writer.save_if_unchanged = late  # type: ignore[assignment,method-assign]
    with capture_logs() as logs:
        await harness.sign_it()
    assert "reconciliation failed; retrying" not in [line["event"] for line in logs]
    assert harness.phase is Phase.SUCCEEDED
    assert harness.status_writer.reads == []


@in_virtual_time
async def test_planning_is_retried_after_an_internal_error() -> None:
    harness = OperatorHarness(**UNWATCHED)
    harness.cluster.faults["get"].append(KeyError("spec"))  # type: ignore[arg-type]
    with capture_logs() as logs:
        await harness.propose()
    assert (logs[0]["event"], logs[0]["exc_info"]) == (
        "internal error while processing a request",
        True,
    )
    assert harness.condition("Planned") == "Unknown/InternalError"
    await asyncio.sleep(31)
    assert harness.condition("Planned") == "True/Planned"


@in_virtual_time
async def test_a_write_that_changes_nothing_is_not_repeated_immediately() -> None:
    """This happens if the installed CRD is older than the operator, and drops a field."""
    harness = OperatorHarness(**UNWATCHED)
    calls = []

    async def dropped(of: ApprovalRequest, status: ApprovalRequestStatus) -> ApprovalRequest:
        calls.append(status)
        return of

    harness.status_writer.save_if_unchanged = dropped  # type: ignore[method-assign]
    await harness.propose()
    assert len(calls) == 1
    await asyncio.sleep(SWEEP + 1)
    assert len(calls) == 2


@in_virtual_time
async def test_a_changed_policy_reconciles_waiting_requests() -> None:
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    harness.controller.requeue(harness.policy_cache.update_policy(policy_body(signatures=2)))
    await settle()
    assert harness.request.status.signed == "0/2"
    assert len(harness.status_writer.reads) == 1
    harness.controller.requeue(["unknown"])


@in_virtual_time
async def test_a_request_is_approved_automatically_once_another_one_has_failed_to_do_the_same() -> (
    None
):
    harness = OperatorHarness(**UNWATCHED)
    harness.policy_cache.update_policy(policy_body(autoApprove={"riskAtMost": "medium"}))
    harness.policy_cache.history_loaded(harness.policy_cache.required_history)
    harness.cluster.faults["patch"].extend([unavailable(), forbidden()])
    await harness.propose()
    await settle(100)
    assert harness.phase is Phase.EXECUTING
    second = harness.status_writer.put(request(name="second", uid="second", **UNWATCHED))
    await asyncio.sleep(29)
    assert harness.status_writer.live(second).phase is Phase.PENDING
    await asyncio.sleep(2)
    assert harness.phase is Phase.FAILED
    assert harness.status_writer.live(second).phase is Phase.SUCCEEDED


@in_virtual_time
async def test_a_policy_that_changes_during_a_write_reconciles_the_request_again() -> None:
    harness = OperatorHarness(required_signatures=3, **UNWATCHED)
    await harness.propose()
    claim = harness.status_writer.save_if_unchanged

    async def slow(*args: object) -> object:
        await asyncio.sleep(5)
        return await claim(*args)  # type: ignore[arg-type]

    harness.status_writer.save_if_unchanged = slow  # type: ignore[assignment,method-assign]
    await harness.sign_it()
    harness.controller.requeue(harness.policy_cache.update_policy(policy_body(signatures=4)))
    await asyncio.sleep(11)
    assert harness.request.status.signed == "1/4"


@pytest.mark.slow
@in_virtual_time
async def test_planning_is_limited_in_all_and_per_namespace(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(controller, "_MAX_PLANS", 6)
    harness = OperatorHarness()
    asking, most, last = Counter[str](), Counter[str](), dict[str, float]()
    read = harness.cluster.get

    async def slow(path: ObjectPath, account: ServiceAccount) -> JsonObject:
        where = path.namespace or ""
        for each in (where, "all"):
            asking[each] += 1
            most[each] = max(most[each], asking[each])
        await asyncio.sleep(1)
        asking.subtract((where, "all"))
        last[where] = asyncio.get_running_loop().time()
        return await read(path, account)

    harness.cluster.get = slow  # type: ignore[method-assign]
    loud = [request(name=f"r-{n}", namespace="loud", uid=f"loud-{n}") for n in range(12)]
    others = [request(namespace=f"ns-{n}", uid=f"other-{n}") for n in range(8)]
    for each in (*loud, *others):
        harness.status_writer.put(each)
    await asyncio.sleep(300)
    assert (most["loud"], most["all"]) == (4, 6)
    assert last["ns-7"] < last["loud"]


@in_virtual_time
async def test_slow_planning_delays_neither_approval_nor_execution_of_other_requests() -> None:
    async def hang(*_: Any) -> JsonObject:
        return await asyncio.get_running_loop().create_future()

    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    harness.cluster.get = hang  # type: ignore[method-assign]
    for number in range(9):
        harness.status_writer.put(request(name=f"r-{number}", uid=f"{number}"))
    await harness.sign_it()
    assert harness.phase is Phase.SUCCEEDED


# --- The outcome of an execution ------------------------------------------------------------------


@in_virtual_time
async def test_an_outcome_is_written_once_the_api_server_is_back() -> None:
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    harness.status_writer.save_error = unavailable()
    with capture_logs() as logs:
        await harness.sign_it()
    assert logs[-1]["event"] == "failed to write the outcome; retrying"
    assert harness.phase is Phase.APPROVED
    await asyncio.sleep(60)
    harness.status_writer.save_error = None
    await asyncio.sleep(3)
    assert harness.phase is Phase.SUCCEEDED
    assert harness.cluster.count("patch") == 1


@pytest.mark.slow
@in_virtual_time
async def test_an_outcome_that_is_rejected_is_found_again_on_the_target() -> None:
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    harness.status_writer.save_error = TOO_LARGE
    with capture_logs() as logs:
        await harness.sign_it()
    assert (logs[-1]["event"], logs[-1]["error"]) == (
        "outcome could not be written",
        str(TOO_LARGE),
    )
    harness.status_writer.save_error = None
    await asyncio.sleep(SWEEP + 1)
    assert harness.phase is Phase.SUCCEEDED
    assert harness.journal.count("effect") == 1


# --- Complete requests (which the watch reports as deleted) and deleted requests ------------------


@pytest.mark.parametrize("fails", [False, True])
@in_virtual_time
async def test_a_complete_request_does_not_count_as_deleted(fails: bool) -> None:
    harness = OperatorHarness(**UNWATCHED)
    harness.cluster.faults["patch"].append(forbidden() if fails else None)
    await harness.carried_out()
    assert harness.request.status.completed_on is not None
    assert [step for step, _, _ in harness.events()] == ["planned-1", "end", "approved-1"]
    [earlier] = harness.policy_cache.snapshot().past
    assert earlier.failed == fails
    assert earlier.last_active == after(0)  # A cooldown begins at the end.


@in_virtual_time
async def test_a_deletion_is_checked_until_the_api_server_answers() -> None:
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    harness.status_writer.error = ApiError("connection refused")
    harness.status_writer.vanish(harness.request)
    await asyncio.sleep(10)
    assert harness.controller._entries.keys() == {UID}
    harness.status_writer.error = None
    await asyncio.sleep(3)
    assert harness.controller._entries == {}


@in_virtual_time
async def test_a_deletion_is_believed_if_it_must_not_be_checked() -> None:
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    harness.status_writer.error = forbidden()
    with capture_logs() as logs:
        harness.status_writer.vanish(harness.request)
        await settle()
    assert harness.controller._entries == {}
    assert [line["event"] for line in logs] == ["failed to look up a removed request"]


@pytest.mark.parametrize("watched", [True, False])
@in_virtual_time
async def test_the_outcome_of_a_request_deleted_during_its_execution_is_recorded(
    watched: bool,
) -> None:
    notifier = FakeNotifier()
    harness = OperatorHarness(notifier=notifier, **UNWATCHED)
    await harness.propose()
    last = harness.request

    def vanish() -> None:
        if not watched:
            harness.status_writer.watchers.clear()
        harness.status_writer.vanish(last)

    harness.cluster.faults["patch"].append(vanish)
    await harness.sign_it()
    await asyncio.sleep(0 if watched else SWEEP + 1)
    assert harness.replicas == 5
    assert (await harness.entry()) is not None
    assert [message.step for message in notifier.messages][-1] == "executed"
    assert [event for event in harness.events() if event[0] == "end"] == [
        ("end", "Normal", "Succeeded")
    ]
    assert harness.controller._entries == {}


@in_virtual_time
async def test_deleting_a_request_ends_its_observation() -> None:
    steps = [{"action": "kubectl rollout restart deployment/web"}]
    harness = OperatorHarness(action=None, steps=steps, rollbackOnFailure=True, observeFor="1h")
    PodController(harness)
    await harness.carried_out()
    await asyncio.sleep(30)
    assert harness.request.progress.observed_since is not None
    harness.status_writer.vanish(harness.request)
    await asyncio.sleep(1)
    harness.cluster.calls.clear()
    await asyncio.sleep(60)
    assert (harness.cluster.calls, harness.controller._entries) == ([], {})
    assert (await harness.entry()) is not None


@in_virtual_time
async def test_a_request_that_is_deleted_between_two_attempts_is_not_retried() -> None:
    notifier = FakeNotifier()
    harness = OperatorHarness(notifier=notifier, **UNWATCHED)
    harness.cluster.faults["patch"].append(unavailable())
    await harness.carried_out()
    harness.status_writer.vanish(harness.request)
    await asyncio.sleep(100)
    assert harness.cluster.count("patch") == 1
    entry = await harness.entry()
    assert entry is not None
    assert "from 3 to 5 replicas: the request was deleted before it finished" in entry.content
    assert notifier.messages[-1].step == "executed"
    assert "deleted before it finished" in str(notifier.messages[-1])


@in_virtual_time
async def test_no_event_announces_a_retry_of_a_request_that_is_deleted_meanwhile() -> None:
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()

    def vanish() -> None:
        harness.status_writer.vanish(harness.request)
        raise unavailable()

    harness.cluster.faults["patch"].append(vanish)
    await harness.sign_it()
    assert [reason for _, _, reason in harness.events()] == ["Planned", "Approved"]
    assert await harness.entry() is not None


@in_virtual_time
async def test_pending_tasks_of_a_deleted_request_are_done() -> None:
    harness = OperatorHarness(**UNWATCHED)
    harness.store.error = unavailable()
    await harness.carried_out()
    assert harness.condition("Recorded") == "False/StoreUnavailable"
    harness.status_writer.vanish(harness.request)
    await settle()
    harness.store.error = None
    assert await harness.entry() is None
    await asyncio.sleep(60)
    assert await harness.entry() is not None


@in_virtual_time
async def test_a_pending_request_that_is_deleted_leaves_nothing() -> None:
    harness = OperatorHarness(expires_after="1h")
    await harness.propose()
    harness.status_writer.vanish(harness.request)
    await asyncio.sleep(7200)
    assert harness.controller._entries == {}
    assert harness.status_writer.reads == []
    assert await harness.entry() is None
    assert harness.policy_cache.update_policy(policy_body(signatures=3)) == []


@pytest.mark.parametrize("ends", ["deleted", "complete"])
@in_virtual_time
async def test_an_end_without_an_event_is_found_at_the_next_read(ends: str) -> None:
    harness = OperatorHarness(expires_after="1h")
    await harness.propose()
    harness.status_writer.watchers.clear()
    if ends == "deleted":
        harness.status_writer.vanish(harness.request)
    await asyncio.sleep(3601 + SWEEP)
    assert harness.controller._entries == {}


# --- Shutdown -------------------------------------------------------------------------------------


@in_virtual_time
async def test_executions_finish_before_the_process_ends() -> None:
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    patch = harness.cluster.patch

    async def slow(*args: Any, **kwargs: Any) -> JsonObject:
        await asyncio.sleep(5)
        return await patch(*args, **kwargs)

    harness.cluster.patch = slow  # type: ignore[method-assign]
    await harness.sign_it()
    assert harness.phase is Phase.APPROVED
    await harness.controller.drain(15)
    assert asyncio.get_running_loop().time() == 5
    assert harness.phase is Phase.SUCCEEDED


@without_safeguards
@in_virtual_time
async def test_a_rollout_that_is_only_watched_is_left_to_the_next_leader() -> None:
    harness = OperatorHarness(action="kubectl scale deployment/web --replicas=5")
    await harness.carried_out()
    with capture_logs() as logs:
        await harness.controller.drain(15)
    assert asyncio.get_running_loop().time() == 2  # Until the status has recorded the change.
    assert (harness.condition("Verified"), logs) == ("Unknown/Verifying", [])
    roll_out(harness.cluster.objects[harness.path])
    harness.start()
    await settle(100)
    assert (harness.phase, harness.condition("Verified")) == (Phase.SUCCEEDED, "True/Done")
    assert harness.replicas == 5


@pytest.mark.parametrize(
    ("spec", "is_recorded"),
    [
        ({"action": "kubectl rollout restart deployment/missing"}, True),
        ({"action": "kubectl rollout restart deployment/missing", "dry_run": True}, False),
        ({"action": "do something"}, False),
    ],
)
@in_virtual_time
async def test_a_missing_target_gets_a_knowledge_entry_but_no_execution(
    spec: dict[str, Any], is_recorded: bool
) -> None:
    harness = OperatorHarness(**spec)
    await harness.propose()
    await settle(100)
    assert harness.phase is Phase.FAILED
    assert harness.request.status.completed_on is not None
    entry = await harness.entry()
    assert (entry is not None) == is_recorded
    if entry is not None:
        assert entry.title == f"[Not executed] {spec['action']}"
        assert entry.tags == ("not_executed", "failure", "general")
        assert harness.message in entry.content
    assert await harness.store.executions(ExecutionFilter()) == []


@in_virtual_time
async def test_no_execution_starts_while_the_process_ends() -> None:
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    await harness.controller.drain(15)
    harness.sign("alice")
    await asyncio.sleep(100)
    assert harness.phase is Phase.PENDING
    assert asyncio.get_running_loop().time() == 100  # Nothing was waited for.


@in_virtual_time
async def test_a_request_that_cannot_be_parsed_is_left_unchanged(
    caplog: pytest.LogCaptureFixture,
) -> None:
    harness = OperatorHarness(**UNWATCHED)
    body = body_of(request(uid="another"))
    body["spec"]["riskLevel"] = "harmless"
    harness.kopf.deliver("ADDED", body)
    await settle()
    assert f"shop/{body['metadata']['name']} cannot be read" in caplog.text
    [event_draft] = harness.status_writer.posted
    assert event_draft.reason == "Unreadable"
    assert "spec.riskLevel" in event_draft.note
    assert not any(each.startswith("status") for each in harness.status_writer.journal)
    await harness.carried_out()
    assert harness.phase is Phase.SUCCEEDED


@in_virtual_time
async def test_a_finished_request_that_someone_edits_becomes_complete_again() -> None:
    harness = OperatorHarness(**UNWATCHED)
    await harness.carried_out()
    done = harness.request.status
    harness.journal.clear()
    harness.request = with_status(harness.request, done.model_copy(update={"completed_on": None}))
    await settle()
    assert harness.request.status == done
    assert harness.journal == ["status Succeeded"]  # Nothing is done twice.
