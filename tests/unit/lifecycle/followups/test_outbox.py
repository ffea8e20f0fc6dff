"""Follow-up tasks: each is done once, whatever fails."""

import asyncio
from collections.abc import Callable
from typing import Any

import pytest
from structlog.testing import capture_logs

from countersign.api.incident import Incident, IncidentPhase
from countersign.api.phase import Phase
from countersign.api.playbook import Playbook, PlaybookState, PlaybookStatus
from countersign.api.status import KnowledgeReference
from countersign.api.tasks import INCIDENT, KNOWLEDGE, LEARNING, PLAYBOOK
from countersign.errors import ApiError, StoreError
from countersign.i18n.language import Language, Locale
from countersign.incidents.status import NO_INCIDENT
from countersign.stores.records import ExecutionFilter
from tests.support.fakes.api_server import LostResponse, conflict, forbidden, unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import UNWATCHED, ReconcilerHarness, approved_harness
from tests.support.objects.builders import (
    INCIDENT_UID,
    UID,
    after,
    incident,
    playbook,
    request,
    with_status,
)
from tests.support.virtual_time import LoopClock, in_virtual_time

SCALE = "kubectl scale deployment/web --replicas=5"
NAME = "inc-2031"
LATE = (INCIDENT, PLAYBOOK, LEARNING)


class Killed(BaseException):
    """The operator was killed."""


class KillingJournal(list[str]):
    """Kills the operator before the write after ``last`` entries."""

    last: int | None = None

    def append(self, entry: str) -> None:
        if self.last is not None and len(self) >= self.last:
            self.last = None
            raise Killed
        super().append(entry)


async def approved(*things: Incident | Playbook, **spec: Any) -> ReconcilerHarness:
    usual = {"action": SCALE, "verify": {"enabled": False}, "incident": "INC-2031"}
    harness = ReconcilerHarness(clock=LoopClock(), journal=KillingJournal(), **(usual | spec))
    harness.incident_repository.put(*things)
    await harness.approve()
    return harness


async def executed(
    *things: Incident | Playbook, fails: bool = False, **spec: Any
) -> ReconcilerHarness:
    harness = await approved(*things, **spec)
    if fails:
        harness.cluster.faults["patch"].append(forbidden())
    await harness.reconcile()
    return harness


async def to_the_end(harness: ReconcilerHarness, *, rounds: int = 12) -> None:
    """Reconcile until all tasks are done."""
    for _ in range(rounds):
        step = await harness.reconcile()
        if harness.condition("Recorded") == "True/Recorded":
            assert step.requeue_at is None
            return
        if step.requeue_at is not None:
            await harness.until(step.requeue_at)
    raise AssertionError(f"it does not end: {states(harness)}")


def states(harness: ReconcilerHarness) -> dict[str, str]:
    return {name: str(each.state) for name, each in harness.request.status.tasks.items()}


def why(harness: ReconcilerHarness, name: str) -> str:
    return harness.request.status.tasks[name].message or ""


def the_incident(harness: ReconcilerHarness) -> Incident:
    return harness.incident_repository.incidents["shop", NAME]


def the_playbook(harness: ReconcilerHarness) -> Playbook:
    [found] = harness.incident_repository.playbooks.values()
    return found


async def assert_all_is_written_once(harness: ReconcilerHarness) -> None:
    assert states(harness) == dict.fromkeys((KNOWLEDGE, *LATE), "Done")
    assert harness.condition("Recorded") == "True/Recorded"
    assert the_incident(harness).phase is IncidentPhase.RESOLVED
    assert [each.uid for each in the_incident(harness).status.dispositions] == [UID]
    learned = the_playbook(harness)
    assert learned.spec.source_incidents == (NAME,)
    assert (learned.status.executions, learned.status.successes) == (1, 1)
    assert {each.id for each in await harness.store.latest(9)} == {UID, INCIDENT_UID}
    assert [each.id for each in await harness.store.executions(ExecutionFilter())] == [UID]


# --- Without an incident --------------------------------------------------------------------------


@pytest.mark.slow
@for_each("fails", [False, True])
@in_virtual_time
async def test_without_an_incident_no_task_is_left_after_the_final_status(fails: bool) -> None:
    harness = await executed(incident=None, fails=fails)
    assert states(harness) == {KNOWLEDGE: "Done"} | ({} if fails else {PLAYBOOK: "Skipped"})
    assert fails or why(harness, PLAYBOOK) == NO_INCIDENT
    assert harness.condition("Recorded") == "True/Recorded"
    assert harness.incident_repository.server.calls == []
    assert (await harness.reconcile()).status is None


@in_virtual_time
async def test_tasks_about_a_missing_incident_are_skipped_with_the_reason() -> None:
    harness = await executed()
    with capture_logs() as logs:
        await to_the_end(harness)
    assert states(harness) == {KNOWLEDGE: "Done"} | dict.fromkeys(LATE, "Skipped")
    skipped = {line["task"]: line["why"] for line in logs if "why" in line}
    assert skipped == {name: why(harness, name) for name in LATE}
    assert why(harness, INCIDENT) == "There is no Incident inc-2031 in namespace shop."
    assert why(harness, PLAYBOOK) == why(harness, INCIDENT)


# --- With an incident -----------------------------------------------------------------------------


@in_virtual_time
async def test_a_success_lists_its_follow_up_tasks_and_then_runs_them() -> None:
    harness = await executed(incident())
    assert states(harness) == {KNOWLEDGE: "Done"} | dict.fromkeys(LATE, "Pending")
    assert harness.condition("Recorded") == "False/Outstanding"
    assert the_incident(harness).phase is IncidentPhase.OPEN
    await to_the_end(harness)
    await assert_all_is_written_once(harness)


@in_virtual_time
async def test_knowledge_entry_and_execution_record_describe_the_incident() -> None:
    harness = await executed(incident())
    entry = await harness.entry()
    assert entry is not None
    assert "KubePodCrashLooping" in entry.title
    assert entry.category == "availability"
    [lesson] = await harness.store.executions(ExecutionFilter())
    assert (lesson.incident, lesson.success, lesson.disposition) == (NAME, True, "human_approved")
    assert lesson.anomaly is not None
    await to_the_end(harness)
    assert lesson.playbook == the_playbook(harness).metadata.name
    timeline = await harness.store.timeline(UID)
    assert [each.title for each in timeline][-1] == "Executed"


@in_virtual_time
async def test_the_knowledge_entry_is_written_without_an_unreadable_incident() -> None:
    harness = await approved(incident())
    harness.incident_repository.server.faults["get incidents"].append(unavailable())
    await harness.reconcile()
    assert states(harness)[KNOWLEDGE] == "Done"
    entry = await harness.entry()
    assert entry is not None
    assert "KubePodCrashLooping" not in entry.title
    await to_the_end(harness)
    await assert_all_is_written_once(harness)


@in_virtual_time
async def test_an_incident_in_the_description_is_linked_too() -> None:
    harness = await executed(incident(), incident=None, description="Repairs INC-2031, we hope.")
    await to_the_end(harness)
    await assert_all_is_written_once(harness)


@in_virtual_time
async def test_an_incident_takes_five_requests_and_one_knowledge_entry() -> None:
    harness = await executed(incident())
    assert harness.incident_repository.server.calls == ["get incidents"]
    harness.incident_repository.server.calls.clear()
    harness.journal.clear()
    assert (await harness.reconcile()).status is not None
    assert harness.incident_repository.server.calls == [
        "get incidents", "patch incidents/status", "get playbooks", "create playbooks", "patch playbooks/status",
    ]  # fmt: skip
    assert harness.journal.count("knowledge") == 1  # The incident's entry.
    assert (await harness.reconcile()).status is None
    assert len(harness.incident_repository.server.calls) == 5


@in_virtual_time
async def test_a_failure_leaves_the_incident_open_and_counts_against_the_playbook() -> None:
    harness = await executed(incident())
    await to_the_end(harness)
    unused = the_playbook(harness).model_copy(update={"status": PlaybookStatus()})
    again = await executed(incident(), unused, fails=True)
    assert again.phase is Phase.FAILED
    assert states(again) == {KNOWLEDGE: "Done", LEARNING: "Pending"}
    await to_the_end(again)
    assert the_incident(again).phase is IncidentPhase.OPEN
    assert the_playbook(again).spec == unused.spec
    assert (the_playbook(again).status.executions, the_playbook(again).status.successes) == (1, 0)


@in_virtual_time
async def test_a_failure_without_a_playbook_skips_learning() -> None:
    harness = await executed(incident(), fails=True)
    await to_the_end(harness)
    assert states(harness)[LEARNING] == "Skipped"
    assert harness.incident_repository.playbooks == {}


@in_virtual_time
async def test_a_repair_with_the_best_rating_creates_an_approved_playbook() -> None:
    harness = await executed(incident(effectiveness_score=5))
    await to_the_end(harness)
    assert the_playbook(harness).spec.state is PlaybookState.APPROVED


@in_virtual_time
async def test_an_execution_does_not_count_for_a_playbook_over_ssh() -> None:
    harness = await executed(incident(learning_notes="ssh node-7 systemctl restart kubelet"))
    await to_the_end(harness)
    assert the_playbook(harness).status.executions == 0
    assert states(harness)[LEARNING] == "Skipped"
    assert "describes a manual repair" in why(harness, LEARNING)


@in_virtual_time
async def test_the_same_repair_again_extends_its_playbook() -> None:
    harness = await executed(incident())
    await to_the_end(harness)
    known = the_playbook(harness)
    again = await executed(incident(name="inc-7", uid="7"), known, incident="INC-7")
    await to_the_end(again)
    assert the_playbook(again).spec.source_incidents == (NAME, "inc-7")


@pytest.mark.slow
@in_virtual_time
async def test_a_playbook_of_the_same_name_with_other_steps_is_not_changed() -> None:
    harness = await executed(incident())
    await to_the_end(harness)
    other = playbook(name=the_playbook(harness).metadata.name)
    again = await executed(incident(), other)
    await to_the_end(again)
    assert states(again)[PLAYBOOK] == states(again)[LEARNING] == "Skipped"
    assert "has different steps" in why(again, PLAYBOOK)
    name = other.metadata.name
    assert why(again, LEARNING) == f"Playbook {name} does not match the executed steps."
    assert (the_playbook(again).spec, the_playbook(again).status) == (other.spec, other.status)


# --- The playbook that was followed ---------------------------------------------------------------


RESTART = "kubectl rollout restart deployment/web"


@in_virtual_time
async def test_an_execution_updates_the_playbook_that_it_followed() -> None:
    harness = await executed(incident(), playbook(), action=RESTART, playbook="restart-web")
    await to_the_end(harness)
    followed = the_playbook(harness)
    assert followed.metadata.name == "restart-web"
    assert followed.spec.source_incidents == (NAME,)
    assert followed.status.successes == 1


@in_virtual_time
async def test_an_execution_does_not_count_for_a_playbook_with_other_steps() -> None:
    harness = await executed(playbook(), incident=None, playbook="restart-web")
    assert states(harness)[LEARNING] == "Pending"
    await to_the_end(harness)
    assert states(harness)[LEARNING] == "Skipped"
    assert "its steps differ" in why(harness, LEARNING)
    assert the_playbook(harness).status.executions == 0


@in_virtual_time
async def test_a_failure_counts_for_the_playbook_that_was_followed() -> None:
    harness = await executed(
        playbook(), incident=None, action=RESTART, playbook="restart-web", fails=True
    )
    await to_the_end(harness)
    assert (the_playbook(harness).status.executions, the_playbook(harness).status.successes) == (
        1,
        0,
    )


# --- Failing tasks --------------------------------------------------------------------------------


async def _hang() -> None:
    await asyncio.Event().wait()


async def hang_instead(*_: Any) -> KnowledgeReference:
    await _hang()
    raise AssertionError("an Event that nobody sets was set")


async def refuse(*_: Any) -> None:
    raise unavailable()


def _raise(error: Exception) -> Callable[[], None]:
    def fault() -> None:
        raise error

    return fault


TROUBLE: dict[str, tuple[str, Any, str]] = {
    "the API server is down": (INCIDENT, unavailable(), "service unavailable"),
    "no answer comes back": (PLAYBOOK, ApiError("connection reset"), "connection reset"),
    "it is forbidden": (LEARNING, forbidden(), str(forbidden())),
    "it changes all the time": (INCIDENT, [conflict()] * 5, str(conflict())),
    "it hangs": (PLAYBOOK, _hang, "The task timed out."),
    "it has a defect": (LEARNING, _raise(ValueError("it has a secret in its text")), "ValueError"),
}
CALLS = {
    INCIDENT: "patch incidents/status",
    PLAYBOOK: "create playbooks",
    LEARNING: "patch playbooks/status",
}


@pytest.mark.slow
@for_each("what", TROUBLE)
@in_virtual_time
async def test_a_failing_task_affects_neither_the_outcome_nor_other_tasks(what: str) -> None:
    harness = await executed(incident())
    name, trouble, error = TROUBLE[what]
    harness.incident_repository.server.faults[CALLS[name]].extend(
        trouble if isinstance(trouble, list) else [trouble]
    )
    before = harness.request.status
    with capture_logs() as logs:
        step = await harness.reconcile()
    expected = {each: "Pending" if each == name else "Done" for each in (KNOWLEDGE, *LATE)}
    if name == PLAYBOOK:
        expected[LEARNING] = "Pending"  # There is no playbook to update yet.
    assert states(harness) == expected
    assert why(harness, name) == error
    assert (name, error) in [(line.get("task"), line.get("error")) for line in logs]
    assert harness.condition("Recorded") == "False/Outstanding"
    assert step.requeue_at is not None
    assert step.requeue_at >= after(30)
    assert (harness.phase, harness.message) == (before.phase, before.message)
    assert harness.request.status.result == before.result
    assert ("failed effect", name) in harness.meter.counted
    await to_the_end(harness)
    await assert_all_is_written_once(harness)


@for_each("error", [StoreError("The database cannot be reached."), OSError("The disk is full.")])
@in_virtual_time
async def test_incidents_are_resolved_while_the_store_is_down(error: Exception) -> None:
    harness = await approved(incident())
    harness.store.error = error
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED
    await harness.reconcile()
    assert states(harness) == {
        KNOWLEDGE: "Pending", INCIDENT: "Pending", PLAYBOOK: "Done", LEARNING: "Done",
    }  # fmt: skip
    assert the_incident(harness).phase is IncidentPhase.RESOLVED
    assert the_incident(harness).status.knowledge is None
    harness.store.error = None
    await to_the_end(harness)
    await assert_all_is_written_once(harness)
    assert the_incident(harness).status.knowledge is not None


@in_virtual_time
async def test_an_incidents_entry_lists_repairs_from_while_the_store_was_down() -> None:
    earlier = {"request": "first", "uid": "1", "disposition": "human_approved", "at": after(-9)}
    known = {"store": "memory", "entry": INCIDENT_UID, "location": "memory"}
    harness = await executed(
        incident(status={"phase": "Resolved", "dispositions": [earlier], "knowledge": known})
    )
    harness.store.error = unavailable()
    await harness.reconcile()
    assert states(harness)[INCIDENT] == "Pending"
    harness.store.error = None
    await to_the_end(harness)
    entry = await harness.store.get(INCIDENT_UID)
    assert entry is not None
    assert "restart-web (human_approved)" in entry.content
    assert the_incident(harness).status.knowledge is not None


@in_virtual_time
async def test_a_store_that_hangs_delays_the_outcome_by_ten_seconds_at_most() -> None:
    harness = await approved(incident=None)
    harness.store.save = hang_instead  # type: ignore[method-assign, assignment]
    began = harness.clock.now()
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED
    assert (harness.clock.now() - began).total_seconds() <= 10
    assert why(harness, KNOWLEDGE) == "The task timed out."
    assert harness.condition("Recorded") == "False/StoreUnavailable"


@pytest.mark.slow
@in_virtual_time
async def test_failing_tasks_are_retried_with_exponential_backoff() -> None:
    harness = await executed(incident())
    harness.incident_repository.server.error = unavailable()
    waited, writes = [], 0
    for _ in range(8):
        step = await harness.reconcile()
        writes += step.status is not None
        assert step.requeue_at is not None
        waited.append((step.requeue_at - harness.clock.now()).total_seconds())
        again = await harness.reconcile()  # An earlier reconcile changes nothing.
        assert (again.status, again.requeue_at) == (None, step.requeue_at)
        await harness.pass_time(waited[-1])
    assert waited == [30, 60, 120, 240, 480, 600, 600, 600]
    assert writes == 1  # The failure causes only one write.
    harness.incident_repository.server.error = None
    await to_the_end(harness)
    await assert_all_is_written_once(harness)


@in_virtual_time
async def test_a_conflicting_change_of_the_incident_is_kept() -> None:
    harness = await executed(incident())

    def close() -> None:
        live = the_incident(harness)
        status = live.status.model_copy(update={"phase": IncidentPhase.CLOSED})
        harness.incident_repository.put(live.model_copy(update={"status": status}))

    harness.incident_repository.server.faults["patch incidents/status"].append(close)
    await harness.reconcile()
    assert ("failed effect", INCIDENT) not in harness.meter.counted
    assert the_incident(harness).phase is IncidentPhase.CLOSED
    assert [each.uid for each in the_incident(harness).status.dispositions] == [UID]


# --- Crashes and lost status writes ---------------------------------------------------------------


@in_virtual_time
async def test_a_task_finds_its_own_write_after_a_lost_response() -> None:
    harness = await executed(incident())
    for write in CALLS.values():
        harness.incident_repository.server.faults[write].append(LostResponse())
    await to_the_end(harness)
    await assert_all_is_written_once(harness)
    assert [harness.journal.count(write) for write in CALLS.values()] == [1, 1, 1]
    assert {("failed effect", name) for name in LATE} <= set(harness.meter.counted)


@pytest.mark.slow
@for_each("at", range(7))
@in_virtual_time
async def test_a_new_process_completes_all_tasks_once_after_a_kill_between_any_two_writes(
    at: int,
) -> None:
    harness = await approved(incident())
    assert isinstance(harness.journal, KillingJournal)
    harness.journal.last = at
    killed = 0
    while harness.condition("Recorded") != "True/Recorded":
        try:
            await harness.reconcile()
        except Killed:
            killed += 1
            harness.reconciler = harness.started()
    assert killed == 1, harness.journal
    await assert_all_is_written_once(harness)
    assert harness.replicas == 5


@in_virtual_time
async def test_tasks_find_their_results_after_a_lost_status_write() -> None:
    harness = await executed(incident())
    before = harness.request
    await to_the_end(harness)
    writes = [each for each in harness.journal if "_" in each]
    harness.request = before  # The status write was lost.
    harness.reconciler = harness.started()
    await to_the_end(harness)
    await assert_all_is_written_once(harness)
    assert [each for each in harness.journal if "_" in each] == writes


# --- The timeline ---------------------------------------------------------------------------------


@in_virtual_time
async def test_events_that_leave_the_timeline_are_kept_in_the_store() -> None:
    harness = await approved(incident=None)
    events = harness.request.status.timeline
    many = tuple(
        events[-1].model_copy(update={"title": f"{n}", "time": after(-n)}) for n in range(18)
    )
    status = harness.request.status.model_copy(update={"timeline": (*many, *events)[-20:]})
    harness.request = with_status(harness.request, status)
    before = {each.title for each in status.timeline}
    await harness.reconcile()
    kept = {each.title for each in await harness.store.timeline(UID)}
    assert kept == before | {"Executed"}
    assert len(harness.request.status.timeline) == 20


@in_virtual_time
async def test_the_request_continues_if_the_store_rejects_its_timeline() -> None:
    harness = await approved(incident=None)
    events = harness.request.status.timeline
    many = tuple(events[-1].model_copy(update={"title": f"{n}"}) for n in range(20))
    harness.request = with_status(
        harness.request, harness.request.status.model_copy(update={"timeline": many})
    )
    harness.store.add_events = refuse  # type: ignore[method-assign, assignment]
    with capture_logs() as logs:
        await harness.reconcile()
    assert [line["count"] for line in logs if line["event"] == "events are lost"] == [1]
    assert harness.phase is Phase.SUCCEEDED
    assert states(harness)[KNOWLEDGE] == "Pending"
    assert ("failed effect", "timeline") in harness.meter.counted


async def test_the_timeline_is_in_the_language_of_the_team_and_the_status_in_english() -> None:
    of = request(verify={"enabled": False}, description="Approved")
    harness = ReconcilerHarness(of, language=Language(Locale.ZH_TW))
    await harness.reconcile()
    harness.sign("alice", "bob")
    await harness.reconcile()
    await harness.reconcile()
    timeline = [(each.title, each.description) for each in harness.request.status.timeline]
    restart = "重新啟動 Deployment shop/web（3 個 Pod）"
    assert timeline == [
        ("已提案", "Approved"),  # This is the requester's own text.
        ("已規劃", restart),
        ("已核准", "已由 alice, bob 核准。"),
        ("已執行", "Deployment/web @ shop，耗時 0 毫秒"),
    ]
    assert tuple(await harness.store.timeline(UID)) == harness.request.status.timeline
    assert harness.request.status.message == (
        "The health of web is unknown. The change was made. It was not verified. "
        "Check whether it works."
    )


# --- Requests that are deleted meanwhile ----------------------------------------------------------


@pytest.mark.slow
@in_virtual_time
async def test_tasks_of_a_deleted_request_finish_when_the_store_is_back() -> None:
    harness = await approved(incident())
    harness.store.error = StoreError("the database is down")
    await harness.reconcile()
    assert states(harness)[KNOWLEDGE] == "Pending"
    harness.status_writer.saved.clear()
    harness.outbox.deleted(harness.request)
    harness.outbox.deleted(harness.request)
    harness.outbox.forget(UID)
    assert harness.outbox.next_run(harness.request) is None
    with capture_logs() as logs:
        await harness.pass_time(3600)
    left = [line["left"] for line in logs if "left" in line]
    assert left == [["knowledge", "incident"]] * 10  # The pauses become longer.
    assert the_incident(harness).phase is IncidentPhase.RESOLVED  # It does not wait for the store.
    assert await harness.store.get(UID) is None
    harness.store.error = None
    with capture_logs() as logs:
        await harness.pass_time(601)
    assert [line["event"] for line in logs] == ["all tasks of a deleted request are done"]
    assert {each.id for each in await harness.store.latest(9)} == {UID, INCIDENT_UID}
    assert [each.id for each in await harness.store.executions(ExecutionFilter())] == [UID]
    assert (the_playbook(harness).status.executions, the_playbook(harness).status.successes) == (
        1,
        1,
    )
    assert harness.outbox.next_run(harness.request) is None
    assert harness.status_writer.saved == []


@in_virtual_time
async def test_tasks_of_deleted_requests_end_with_the_process() -> None:
    harness = await approved(incident())
    harness.store.error = StoreError("the database is down")
    await harness.reconcile()
    harness.outbox.deleted(harness.request)
    await harness.pass_time(60)
    with capture_logs() as logs:
        await harness.outbox.flush(5)
    assert [line["event"] for line in logs] == ["tasks of deleted requests are lost"]
    assert asyncio.all_tasks() == {asyncio.current_task()}
    harness.store.error = None
    await harness.pass_time(3600)
    assert await harness.store.get(UID) is None


@in_virtual_time
async def test_a_deleted_request_without_pending_tasks_causes_no_requests() -> None:
    harness = await executed(incident())
    await to_the_end(harness)
    calls = list(harness.incident_repository.server.calls)
    harness.outbox.deleted(harness.request)
    await harness.pass_time(60)
    assert harness.incident_repository.server.calls == calls


@in_virtual_time
async def test_deleting_a_request_between_two_attempts_is_recorded_as_a_failure() -> None:
    harness = await approved(incident())
    harness.cluster.faults["patch"].append(unavailable())
    await harness.reconcile()
    assert harness.phase is Phase.EXECUTING
    harness.reconciler.deleted(harness.request, None)
    await harness.pass_time(1)
    entry = await harness.store.get(UID)
    assert entry is not None
    assert "failure" in entry.tags
    assert "the request was deleted before it finished. It may or may not have run" in entry.content
    [execution] = await harness.store.executions(ExecutionFilter())
    assert not execution.success
    assert the_incident(harness).phase is IncidentPhase.OPEN


DOWN: dict[str, Exception] = {
    "the API server is down": unavailable(),
    "the disk is full": OSError("no space left on device"),
    "it has a defect": ValueError("a defect"),
}


@for_each("what", DOWN)
@in_virtual_time
async def test_a_store_that_is_down_does_not_change_the_outcome(what: str) -> None:
    harness = await approved_harness(**UNWATCHED)
    harness.store.error = DOWN[what]
    step = await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED
    assert harness.condition("Executed") == "True/Applied"
    assert harness.condition("Recorded") == "False/StoreUnavailable"
    assert step.requeue_at == after(30)
    assert harness.events() == [("end", "Normal", "Succeeded")]
    assert ("failed effect", "knowledge") in harness.meter.counted


@in_virtual_time
async def test_the_knowledge_entry_is_written_when_the_store_is_back() -> None:
    for fault in (None, forbidden()):
        harness = await approved_harness(**UNWATCHED)
        harness.cluster.faults["patch"].append(fault)
        harness.store.error = unavailable()
        await harness.reconcile()
        outcome = harness.request.status.result
        for _ in range(3):
            step = await harness.reconcile()
            assert step.status is None
            assert step.requeue_at is not None
            await harness.pass_time(30)
        harness.store.error = None
        step = await harness.reconcile()
        assert harness.condition("Recorded") == "True/Recorded"
        assert harness.request.status.result == outcome
        assert step.requeue_at is None
        entry = await harness.entry()
        assert entry is not None
        assert entry.tags[1] == ("success" if fault is None else "failure")
        assert (await harness.reconcile()).status is None


@for_each("what", DOWN)
@in_virtual_time
async def test_an_event_that_cannot_be_posted_does_not_affect_the_request(what: str) -> None:
    harness = await approved_harness(**UNWATCHED)
    harness.status_writer.post_error = DOWN[what]
    with capture_logs() as logs:
        await harness.reconcile()
    assert "event could not be posted" in [line["event"] for line in logs]
    assert harness.phase is Phase.SUCCEEDED
    assert harness.condition("Recorded") == "True/Recorded"
    assert ("failed effect", "event") in harness.meter.counted


@pytest.mark.parametrize(("end", "is_resolved"), [({}, False), ({"endsAt": after(-1)}, True)])
@in_virtual_time
async def test_a_repair_does_not_resolve_an_incident_while_another_target_fires(end, is_resolved):
    alerts = [{"labels": {"app": "web"}}, {"labels": {"app": "cart"}} | end]
    harness = await executed(incident(signals=alerts))
    await to_the_end(harness)
    assert (the_incident(harness).phase is IncidentPhase.RESOLVED) == is_resolved
    assert [done.uid for done in the_incident(harness).status.dispositions] == [UID]
