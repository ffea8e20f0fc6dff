"""The follow-up tasks in the status of a request."""

from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import ConditionType
from countersign.api.phase import Phase
from countersign.api.status import KnowledgeReference
from countersign.api.tasks import (
    INCIDENT,
    KNOWLEDGE,
    LEARNING,
    MAX_TASKS,
    PLAYBOOK,
    TaskResult,
    TaskState,
    TaskStatus,
)
from countersign.lifecycle.followups.task_status import MAX_MESSAGES, with_message, with_results
from countersign.policy.decide import decide
from countersign.policy.decision import Done, Record
from tests.support.for_each import for_each
from tests.support.objects.builders import ALONE, after, approved, finished, request, with_status
from tests.support.virtual_time import START

LATE = (INCIDENT, PLAYBOOK, LEARNING)
ENTRY = KnowledgeReference(store="memory", entry="7d1f", location="here")
DONE, FAILED = TaskResult(TaskState.DONE), TaskResult(TaskState.PENDING, "connection refused")


def ended(*, well: bool = True, entry: KnowledgeReference | None = ENTRY, **spec: Any) -> Any:
    of = approved(request(**{"incident": "INC-1", **spec}))
    of = finished(of, "" if well else "No.", now=after(5))
    if entry is None:
        return of
    written = TaskResult(TaskState.DONE, knowledge=entry)
    return with_status(of, with_results(of, {KNOWLEDGE: written}, after(5)))


def states(of: ApprovalRequest) -> dict[str, str]:
    return {name: str(each.state) for name, each in of.status.tasks.items()}


def said(of: ApprovalRequest) -> tuple[str, str, str]:
    found = of.status.condition(ConditionType.RECORDED)
    assert found is not None
    return found.status, found.reason, found.message


EFFECTS: dict[str, tuple[dict[str, Any], dict[str, str]]] = {
    "a success without an incident": (
        {"incident": None},
        {"knowledge": "Done", "playbook": "Skipped"},
    ),
    "a failure without an incident": ({"incident": None, "well": False}, {"knowledge": "Done"}),
    "a success for an incident": ({}, {"knowledge": "Done"} | dict.fromkeys(LATE, "Pending")),
    "a failure for an incident": (
        {"well": False},
        {"knowledge": "Done", "learning": "Pending"},
    ),
    "a success by a playbook": (
        {"incident": None, "playbook": "restart"},
        {"knowledge": "Done", "playbook": "Skipped", "learning": "Pending"},
    ),
    "a store that is down": (
        {"incident": None, "well": False, "entry": None},
        {"knowledge": "Pending"},
    ),
}


@for_each("what", EFFECTS)
def test_the_final_status_lists_the_follow_up_tasks(what: str) -> None:
    spec, expected = EFFECTS[what]
    of = ended(**spec)
    assert states(of) == expected
    left = "Pending" in expected.values()
    assert of.status.completed_on == (None if left else START.date())
    assert isinstance(decide(of, ALONE, after(9)), Record if left else Done)
    assert said(of)[0] == ("False" if left else "True")


def test_the_condition_recorded_names_pending_tasks() -> None:
    reason = ("False", "Outstanding", "Pending tasks: incident, playbook, learning.")
    assert said(ended()) == reason
    assert said(ended(incident=None, entry=None))[:2] == ("False", "Outstanding")
    assert said(ended(entry=None))[:2] == ("False", "Outstanding")


def test_a_result_changes_only_its_own_task() -> None:
    of = ended()
    status = with_results(of, {INCIDENT: DONE}, after(9))
    assert status is not None
    assert states(with_status(of, status)) == states(of) | {INCIDENT: "Done"}
    assert status.tasks[INCIDENT].since == after(9)
    assert status.tasks["playbook"].since == after(5)
    assert (status.phase, status.message, status.timeline) == (
        of.phase,
        of.status.message,
        of.status.timeline,
    )


def test_completed_on_is_the_day_of_the_last_task() -> None:
    of, day = ended(), 24 * 3600
    for number, name in enumerate(LATE, start=1):
        assert of.status.completed_on is None
        of = with_status(of, with_results(of, {name: DONE}, after(number * day)))
    assert of.status.completed_on == after(len(LATE) * day).date()
    again = with_results(of, {LATE[0]: TaskResult(TaskState.DONE, "Once more.")}, after(9 * day))
    assert again is not None
    assert again.completed_on == of.status.completed_on


def test_a_repeated_failure_does_not_change_the_status() -> None:
    of = ended()
    first = with_results(of, {INCIDENT: FAILED}, after(9))
    assert first is not None
    assert first.tasks[INCIDENT].message == "connection refused"
    assert first.tasks[INCIDENT].since == after(5)
    assert with_results(with_status(of, first), {INCIDENT: FAILED}, after(39)) == first


def test_without_results_the_status_stays_the_same() -> None:
    assert with_results(ended(), {}, after(9)) == ended().status


def test_a_denied_request_has_messages_but_no_condition_recorded() -> None:
    of = approved()
    denied = of.status.model_copy(update={"phase": Phase.DENIED, "conditions": ()})
    due = with_message(of, denied, "message-decided", after(1))
    ended_ = with_status(of, due.model_copy(update={"phase": Phase.DENIED}))
    assert ended_.status.completed_on is None
    assert ended_.status.tasks == due.tasks
    assert due.condition(ConditionType.RECORDED) is None


def test_a_message_about_the_outcome_is_outstanding_until_it_is_delivered() -> None:
    of = ended(incident=None)
    due = with_status(of, with_message(of, of.status, "message-executed", after(5)))
    assert said(due) == ("False", "Outstanding", "Pending tasks: message-executed.")
    status = with_results(due, {"message-executed": DONE}, after(9))
    assert status is not None
    assert said(with_status(of, status)) == ("True", "Recorded", "here")


def test_delivered_messages_are_removed_first_to_make_room() -> None:
    def entry(n: int) -> TaskStatus:
        state = TaskState.DONE if n % 2 else TaskState.PENDING
        return TaskStatus(state=state, since=after(n))

    of = approved()
    many = {f"message-stale-{n}": entry(n) for n in range(2 * MAX_MESSAGES)}
    status = of.status.model_copy(update={"tasks": many})
    kept = with_message(of, status, "message-new", after(99)).tasks
    assert len(kept) == MAX_MESSAGES
    assert len(kept) + len((KNOWLEDGE, *LATE)) <= MAX_TASKS
    assert "message-new" in kept
    assert all(each.state is TaskState.PENDING for each in kept.values())


def test_long_messages_of_tasks_are_cut_to_the_limit_of_the_crd() -> None:
    of = ended()
    status = with_results(of, {INCIDENT: TaskResult(TaskState.PENDING, "x\x1b[2J" * 5000)}, START)
    assert status is not None
    message = status.tasks[INCIDENT].message or ""
    assert len(message) <= 1024
    assert "\x1b" not in message
