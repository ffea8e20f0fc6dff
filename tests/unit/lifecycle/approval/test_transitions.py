"""The status that each step writes."""

from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Any

from hypothesis import given
from hypothesis import strategies as st

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.conditions import ConditionType
from countersign.api.phase import Phase, may_follow
from countersign.api.status import Attempt, KnowledgeReference
from countersign.api.tasks import KNOWLEDGE, TaskResult, TaskState
from countersign.lifecycle.approval import transitions
from countersign.lifecycle.execution import status as execution_status
from countersign.lifecycle.execution.status import Ending, milliseconds
from countersign.lifecycle.followups.task_status import with_results
from countersign.lifecycle.followups.tasks import with_tasks
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.risk import Risk
from countersign.parsing import parse
from countersign.policy.assessment import assess
from countersign.policy.decide import decide
from countersign.policy.decision import Cancel, Deny, Expire, FinishDryRun, Wait
from countersign.text.untrusted import clip
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    ALONE,
    after,
    approval_of,
    approved,
    being_verified,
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
from tests.support.properties import examples
from tests.support.virtual_time import START

PLAN = plan()
LOCATION = KnowledgeReference(store="memory", entry="7d1f", location="memory")
ATTEMPT = Attempt(started_at=START, finished_at=after(1.5), error="timeout", transient=True)
DELAY = timedelta(seconds=30)
LONG = "é" * 5000


def last_event(status: ApprovalRequestStatus) -> tuple[str, ...]:
    """Fields of the last event in the timeline, without its text."""
    last = status.timeline[-1]
    return (last.type, last.status, last.actor, last.actor_role)


def late(of: ApprovalRequest, seconds: float) -> ApprovalRequestStatus:
    """The knowledge entry of a finished request is written late, because the store was down."""
    failed = with_results(of, {KNOWLEDGE: TaskResult(TaskState.PENDING, "It is down.")}, after(5))
    entry = TaskResult(TaskState.DONE, knowledge=LOCATION)
    status = with_results(with_status(of, failed or of.status), {KNOWLEDGE: entry}, after(seconds))
    assert status is not None
    return status


def conditions(status: ApprovalRequestStatus) -> dict[str, str]:
    return {str(each.type): f"{each.status}/{each.reason}" for each in status.conditions}


def ending(**how: Any) -> Ending:
    fine: dict[str, Any] = {
        "message": "Scaled. 5 of 5 replicas are available.",
        "attempt": Attempt(started_at=START, finished_at=after(1.5)),
        "reason": "Done",
        "verified": True,
        "changed": True,
    }
    return Ending(**(fine | how))


FAILED = ending(executed=False, reason="Forbidden", message="No.", changed=False, verified=None)


def executing() -> ApprovalRequest:
    of = approved()
    return with_status(of, execution_status.retrying(of, ATTEMPT, DELAY, "Retry 1/2", after(2)))


def verifying() -> ApprovalRequest:
    of = approved()
    return with_status(of, being_verified(of, after(2)))


# --- Step by step ---------------------------------------------------------------------------------


def test_a_planned_request_has_everything_that_approvers_need() -> None:
    of = request(expires_after="1h")
    undo = operation(replicas=3)
    made = plan(undo=undo)
    status = transitions.planned(of, made, Risk.HIGH, ALONE, after(1))
    assert status.phase is Phase.PENDING
    assert conditions(status) == {
        "Planned": "True/Planned",
        "Approved": "False/SignaturesMissing",
    }
    assert status.plan == made
    assert (status.risk_level, status.required_signatures, status.signed) == (Risk.HIGH, 2, "0/2")
    assert status.target is not None
    assert "web" in status.target
    assert status.expires_at == START + timedelta(hours=1)
    assert status.undo == undo
    assert last_event(status) == ("plan", "success", "countersign", "planner")
    assert status.message is not None
    assert PLAN.summary in status.message
    assert "(0 of 2)" in status.message


def test_the_timeline_begins_with_the_proposal() -> None:
    of = planned(request(description="Memory leak.", created=after(-60)), PLAN)
    first = of.status.timeline[0]
    assert (first.type, first.actor, first.actor_role) == ("propose", "agent", "requester")
    assert (first.description, first.time) == ("Memory leak.", after(-60))
    again = transitions.planned(of, plan(revision=2), Risk.LOW, ALONE, START)
    assert [each.type for each in again.timeline] == ["propose", "plan", "plan"]


def test_a_plan_that_changes_nothing_is_reported_as_such() -> None:
    status = transitions.planned(request(), plan(changes=()), Risk.LOW, ALONE, START)
    assert conditions(status)["Planned"] == "True/NoChange"
    assert status.phase is Phase.PENDING
    assert "Nothing would change now: cancel the request" in (status.message or "")


def test_a_plan_clears_the_time_of_the_next_attempt() -> None:
    of = request()
    of = with_status(of, transitions.planning_later(of, "timeout", timedelta(seconds=30), START))
    status = transitions.planned(of, PLAN, Risk.LOW, ALONE, after(30))
    assert status.next_attempt_at is None


def test_a_request_that_cannot_be_planned_fails_with_a_reason() -> None:
    status = transitions.rejected(request(), "TargetNotFound", "No such thing.", None, START)
    assert status.phase is Phase.FAILED
    assert conditions(status) == {"Planned": "False/TargetNotFound", "Finished": "True/Failed"}
    assert status.message == "No such thing."
    assert last_event(status)[:2] == ("plan", "error")


def test_a_plan_of_several_steps_names_one_object_and_counts_the_others() -> None:
    steps = [
        step(operation(name=name, replicas=5), undo=operation(name=name, replicas=3))
        for name in "ab"
    ]
    status = transitions.planned(request(), plan_of(*steps), Risk.LOW, ALONE, START)
    assert (status.target, status.undo) == ("Deployment/a +1", None)
    mixed = [step(), step(operation("StatefulSet", "db", replicas=5))]
    status = transitions.planned(request(), plan_of(*mixed), Risk.LOW, ALONE, START)
    assert status.target == "Deployment/web +1"


def test_the_target_is_a_changed_workload_and_unchanged_objects_are_not_counted() -> None:
    def label(name: str, **of_step: Any) -> PlanStep:
        return step(parse(f"kubectl label configmap/{name} a=b -n shop"), **of_step)

    steps = (label("same", changes=()), label("settings"), step())
    status = transitions.planned(request(), plan_of(*steps), Risk.LOW, ALONE, START)
    assert status.target == "Deployment/web +1"


def test_an_action_that_cannot_be_parsed_is_an_error_of_type_exec() -> None:
    status = transitions.rejected(request(), "Unparseable", "Write a command.", None, START)
    assert last_event(status)[:2] == ("exec", "error")
    assert status.timeline[-1].title.lower() == "cannot parse the operation"
    assert status.phase is Phase.FAILED


def test_a_request_stays_pending_while_planning_is_retried() -> None:
    status = transitions.planning_later(request(), "timeout", timedelta(seconds=30), START)
    assert status.phase is Phase.PENDING
    assert conditions(status) == {"Planned": "Unknown/Retrying"}
    assert status.next_attempt_at == after(30)
    assert status.message is not None
    assert "timeout" in status.message


def test_a_signature_is_written_with_its_signer() -> None:
    of = signed(planned(made=PLAN, risk=Risk.HIGH), signature("alice", plan=PLAN.digest))
    decision = decide(of, ALONE, after(5))
    assert isinstance(decision, Wait)
    status = transitions.waiting(of, decision, after(5))
    assert status is not None
    assert status.signed == "1/2"
    assert last_event(status) == ("sign", "success", "alice", "signer")
    assert status.phase is Phase.PENDING
    approved_condition = status.condition(ConditionType.APPROVED)
    assert approved_condition is not None
    assert approved_condition.last_transition_time == START


def test_nothing_is_written_while_nothing_has_changed() -> None:
    of = signed(planned(made=PLAN, risk=Risk.HIGH), signature("alice", plan=PLAN.digest))
    decision = decide(of, ALONE, START)
    assert isinstance(decision, Wait)
    first = transitions.waiting(of, decision, START)
    assert transitions.waiting(with_status(of, first), decision, after(60)) is None
    assert transitions.waiting(request(), Wait("Retrying", "later"), START) is None


def test_the_status_shows_that_an_ineffective_signature_was_counted() -> None:
    before = planned(made=PLAN)
    of = signed(before, signature("agent", plan=PLAN.digest))
    decision = decide(of, ALONE, START)
    assert isinstance(decision, Wait)
    status = transitions.waiting(of, decision, START)
    assert status is not None
    assert (status.signed, status.timeline) == ("0/1", before.status.timeline)
    seen = status.condition(ConditionType.APPROVED)
    assert seen is not None
    assert seen.observed_generation == of.metadata.generation


def test_a_withdrawn_signature_is_in_the_timeline() -> None:
    of = signed(planned(made=PLAN, risk=Risk.HIGH), signature("alice", plan=PLAN.digest))
    decision = decide(of, ALONE, START)
    assert isinstance(decision, Wait)
    of = signed(with_status(of, transitions.waiting(of, decision, START)))
    decision = decide(of, ALONE, START)
    assert isinstance(decision, Wait)
    status = transitions.waiting(of, decision, START)
    assert status is not None
    assert status.signed == "0/2"
    assert last_event(status) == ("sign", "warning", "countersign", "policy")


def test_waiting_for_a_time_is_written_once() -> None:
    of = signed(
        planned(request(not_before=after(3600)), PLAN), signature("alice", plan=PLAN.digest)
    )
    decision = decide(of, ALONE, START)
    assert isinstance(decision, Wait)
    status = transitions.waiting(of, decision, START)
    assert status is not None
    assert conditions(status)["Approved"] == "False/NotBefore"
    assert transitions.waiting(with_status(of, status), decision, after(1)) is None


def test_the_message_names_the_latest_approver() -> None:
    of = planned(made=PLAN, risk=Risk.HIGH)
    for signer in ("alice", "bob"):
        of = signed(of, signature(signer, plan=PLAN.digest))
        decision = decide(of, ALONE, START)
        assert isinstance(decision, Wait)
        of = with_status(of, transitions.waiting(of, decision, START) or of.status)
    assert of.status.message is not None
    assert "bob" in of.status.message


def test_the_approval_records_the_approvers_the_policy_and_the_time() -> None:
    of = approved(now=after(9))
    assert of.phase is Phase.APPROVED
    assert conditions(of.status)["Approved"] == "True/QuorumReached"
    assert of.status.approved_at == after(9)
    assert of.status.signed == "1/1"
    assert [policy.name for policy in of.status.policies] == ["default"]
    assert last_event(of.status) == ("sign", "success", "alice", "signer")


ENDS: dict[str, tuple[Deny | Expire | Cancel | FinishDryRun, Phase, str, str]] = {
    "denied": (Deny("bob", "not on a Friday"), Phase.DENIED, "Denied", "not on a Friday"),
    "denied without a word": (Deny("bob", None), Phase.DENIED, "Denied", "Denied by bob."),
    "expired": (Expire(after(3600)), Phase.EXPIRED, "Expired", "2026-03-01T13:00:00"),
    "called off": (Cancel(), Phase.CANCELLED, "Cancelled", "nothing was done"),
    "planned only": (FinishDryRun(), Phase.SUCCEEDED, "DryRun", "nothing was done"),
}


@for_each("what", ENDS)
def test_an_end_without_an_execution_reports_why(what: str) -> None:
    decision, phase, reason, words = ENDS[what]
    status = transitions.ended_unapproved(planned(made=PLAN), decision, after(5))
    assert status.phase is phase
    assert conditions(status)["Approved"] == f"False/{reason}"
    assert words in (status.message or "")
    assert last_event(status)[:2] == ("decide", "success")
    assert "Recorded" not in conditions(status)
    assert status.approved_at is None


def cancelled_by(who: str | None) -> ApprovalRequest:
    return planned(request(cancelled=True, cancelled_by=who), PLAN)


@for_each(
    ("of", "decision", "actor"),
    [
        (planned(), Deny("bob", None), ("bob", "signer")),
        (planned(), Deny("night", None, by_policy=True), ("night", "policy")),
        (cancelled_by("agent"), Cancel(), ("agent", "requester")),
        (cancelled_by("bob"), Cancel(), ("bob", "signer")),
        (cancelled_by(None), Cancel(), ("countersign", "executor")),
    ],
)
def test_the_actor_of_the_final_event_is_the_one_who_decided_it(
    of: ApprovalRequest, decision: Deny | Cancel, actor: tuple[str, str]
) -> None:
    assert last_event(transitions.ended_unapproved(of, decision, START))[2:] == actor


def test_a_stale_plan_voids_the_approval() -> None:
    for of in (approved(), executing()):
        status = transitions.stale(of, "Deployment shop/web has changed.", after(9))
        assert status.phase is Phase.PENDING
        assert conditions(status) == {"Planned": "False/Stale", "Approved": "False/Stale"}
        assert (status.approved_at, status.attempts, status.next_attempt_at) == (None, (), None)
        assert status.plan == of.status.plan  # Its revision is what the next one counts up from.
        assert last_event(status)[:2] == ("plan", "warning")
        assert "needs new approvals" in (status.message or "")


@for_each(
    ("revision", "seconds"), [(1, 0), (3, 0), (4, 30), (5, 60), (10, 1920), (11, 3600), (999, 3600)]
)
def test_after_three_stale_plans_the_next_ones_are_delayed_up_to_an_hour(
    revision: int, seconds: int
) -> None:
    status = transitions.stale(approved(made=plan(revision=revision)), "It has changed.", START)
    assert status.next_attempt_at == (after(seconds) if seconds else None)
    assert ("That starts at" in (status.message or "")) == bool(seconds)


def test_a_retry_reports_its_number_time_and_reason() -> None:
    of = executing()
    assert of.phase is Phase.EXECUTING
    assert conditions(of.status)["Executed"] == "Unknown/Retrying"
    assert of.status.next_attempt_at == after(32)
    assert of.status.attempts == (ATTEMPT,)
    assert last_event(of.status)[:2] == ("exec", "warning")
    for words in ("1/2", "30 s", "timeout"):
        assert words in of.status.timeline[-1].description


def test_a_verification_is_announced_as_executing() -> None:
    of = verifying()
    assert of.phase is Phase.EXECUTING
    assert conditions(of.status)["Executed"] == "True/Applied"
    assert conditions(of.status)["Verified"] == "Unknown/Verifying"


@for_each(("names", "applied"), [("a", True), ("ab", False)])
def test_only_a_single_step_is_marked_as_applied_during_verification(
    names: str, applied: bool
) -> None:
    of = approved(made=plan_of(*(step(operation(name=name, replicas=5)) for name in names)))
    assert not any(step.applied for step in of.steps)
    of = with_status(of, being_verified(of, after(2)))
    assert any(step.applied for step in of.steps) == applied


def _recorded_at_once(of: ApprovalRequest, end: Ending, now: datetime) -> ApprovalRequestStatus:
    """The final status, with the knowledge entry written before it."""
    ended = with_status(of, execution_status.finished(of, end, now))
    entry = TaskResult(TaskState.DONE, knowledge=LOCATION)
    status = with_results(ended, {KNOWLEDGE: entry}, now)
    assert status is not None
    return status


def test_the_status_of_a_success_has_duration_target_and_knowledge_entry() -> None:
    status = _recorded_at_once(executing(), ending(), after(40))
    assert status.phase is Phase.SUCCEEDED
    assert conditions(status) == {
        "Planned": "True/Planned",
        "Approved": "True/QuorumReached",
        "Executed": "True/Applied",
        "Verified": "True/Done",
        "Finished": "True/Succeeded",
        "Recorded": "True/Recorded",
    }
    assert status.result is not None
    assert (status.result.duration_milliseconds, status.result.changed) == (1500, True)
    assert status.knowledge == LOCATION
    assert status.next_attempt_at is None
    assert len(status.attempts) == 2
    assert last_event(status) == ("exec", "success", "countersign", "executor")
    for words in ("web", "@ shop", "1500 ms"):
        assert words in status.timeline[-1].description


def test_the_status_of_a_failure_has_its_error() -> None:
    status = execution_status.finished(approved(), FAILED, after(5))
    assert status.phase is Phase.FAILED
    assert conditions(status)["Executed"] == "False/Forbidden"
    assert "Verified" not in conditions(status)
    assert last_event(status)[:2] == ("exec", "error")
    assert status.timeline[-1].description == "No."
    assert status.message == "No."


def test_a_failed_verification_is_a_failure_of_an_applied_change() -> None:
    bad = ending(verified=False, reason="Timeout", message="Applied, but.")
    status = execution_status.finished(approved(), bad, after(300))
    assert status.phase is Phase.FAILED
    assert conditions(status)["Executed"] == "True/Applied"
    assert conditions(status)["Verified"] == "False/Timeout"
    assert last_event(status)[:2] == ("exec", "error")


def test_a_success_without_changes_has_the_reason_no_change() -> None:
    status = execution_status.finished(approved(), ending(changed=False), after(5))
    assert conditions(status)["Executed"] == "True/NoChange"


def test_a_final_status_has_no_unknown_condition() -> None:
    status = execution_status.finished(verifying(), FAILED, after(60))
    assert status.phase is Phase.FAILED
    assert [each.type for each in status.conditions if each.status == "Unknown"] == []


def test_without_a_knowledge_entry_the_request_is_not_recorded() -> None:
    ended = with_status(approved(), execution_status.finished(approved(), ending(), after(5)))
    status = with_tasks(ended, after(5))
    assert status.phase is Phase.SUCCEEDED
    assert conditions(status)["Recorded"] == "False/Outstanding"
    assert status.knowledge is None


@for_each("end", [ending(), FAILED])
def test_a_late_knowledge_entry_does_not_change_the_outcome(end: Ending) -> None:
    of = with_status(approved(), execution_status.finished(approved(), end, after(5)))
    status = late(of, 35)
    assert conditions(status)["Recorded"] == "True/Recorded"
    assert (status.phase, status.message, status.result) == (
        of.phase,
        of.status.message,
        of.status.result,
    )
    assert status.knowledge == LOCATION
    assert last_event(status)[:2] == ("record", "success")
    assert (of.phase is Phase.SUCCEEDED) == end.success


def test_the_timeline_names_the_namespace_of_the_target() -> None:
    of = finished(approved(made=plan(operation(namespace="bank"))))
    assert "@ bank, " in of.status.timeline[-1].description


def test_interrupted_executions_end_with_advice_however_long_the_reason_is() -> None:
    unknown = execution_status.outcome_unknown("Run " + "a" * 600, "b" * 3000, START)
    broken = execution_status.broken(KeyError("c" * 3000), START)
    for ending, reason, words in (
        (unknown, "OutcomeUnknown", "is not retried: check the target, and"),
        (broken, "InternalError", "look for this request's UID in the target's annotation"),
    ):
        assert (ending.success, ending.executed, ending.reason) == (False, False, reason)
        assert words in clip(ending.message)
        assert words in str(ending.attempt.error)


DURATIONS = {
    "a second and a half": (after(1.5), 1500),
    "no end": (None, 0),
    "a clock that was set back": (after(-5), 0),
    "next to nothing": (after(0.0004), 0),
}


@for_each("what", DURATIONS)
def test_the_duration_of_an_attempt_is_in_whole_milliseconds(what: str) -> None:
    finished, expected = DURATIONS[what]
    assert milliseconds(Attempt(started_at=START, finished_at=finished)) == expected


# --- What holds for all of them -------------------------------------------------------------------

Write = Callable[[ApprovalRequest, str], ApprovalRequestStatus | None]


def _approve(of: ApprovalRequest, text: str) -> ApprovalRequestStatus | None:
    many = [signature(f"{text[:200]}-{n}", plan=PLAN.digest) for n in range(32)]
    return (
        transitions.approved(of, approval_of(signed(of, *many)), after(5))
        if of.status.plan
        else None
    )


def _wait(of: ApprovalRequest, text: str) -> ApprovalRequestStatus | None:
    made, one = of.current_plan, signed(of, signature("alice", plan=PLAN.digest))
    found = assess(one, made, ALONE, START) if made is not None else None
    return transitions.waiting(of, Wait("NotBefore", text, None, found), after(5))


PENDING = {"a new request": request(), "a planned request": planned(made=PLAN)}
PENDING["a request whose plan went stale"] = with_status(
    approved(), transitions.stale(approved(), "Changed.", START)
)
PENDING["a request to be planned later"] = with_status(
    request(), transitions.planning_later(request(), "timeout", timedelta(seconds=30), START)
)
MOVING = {
    "an approved request": approved(),
    "a request to be tried again": executing(),
    "a request that is being watched": verifying(),
}
ENDED = {
    "a good end": with_status(approved(), execution_status.finished(approved(), ending(), START)),
    "a bad end": with_status(approved(), execution_status.finished(approved(), FAILED, START)),
}
WRITES: dict[str, tuple[dict[str, ApprovalRequest], Write]] = {
    "planned": (
        PENDING,
        lambda of, text: transitions.planned(
            of, plan(revision=2, summary=text[:1024]), Risk.LOW, ALONE, after(5)
        ),
    ),
    "refused": (
        PENDING,
        lambda of, text: transitions.rejected(of, "Invalid", text, operation(), after(5)),
    ),
    "planning later": (
        PENDING,
        lambda of, text: transitions.planning_later(of, text, timedelta(seconds=30), after(5)),
    ),
    "waiting": (PENDING, _wait),
    "approved": ({"a planned request": PENDING["a planned request"]}, _approve),
    "denied": (
        PENDING,
        lambda of, text: transitions.ended_unapproved(of, Deny("bob", text), after(5)),
    ),
    "expired": (
        PENDING,
        lambda of, _: transitions.ended_unapproved(of, Expire(START), after(5)),
    ),
    "cancelled": (PENDING, lambda of, _: transitions.ended_unapproved(of, Cancel(), after(5))),
    "dry run": (PENDING, lambda of, _: transitions.ended_unapproved(of, FinishDryRun(), after(5))),
    "stale": (
        {"an approved request": MOVING["an approved request"]},
        lambda of, text: transitions.stale(of, text, after(5)),
    ),
    "retrying": (
        MOVING,
        lambda of, text: execution_status.retrying(
            of, ATTEMPT.model_copy(update={"error": text[:1024]}), DELAY, "Retry 1/2", after(5)
        ),
    ),
    "verifying": (MOVING, lambda of, _: being_verified(of, after(5))),
    "finished well": (
        MOVING,
        lambda of, text: _recorded_at_once(of, ending(message=text), after(5)),
    ),
    "finished badly": (
        MOVING,
        lambda of, text: execution_status.finished(
            of, ending(verified=False, reason="Timeout", message=text), after(5)
        ),
    ),
    "failed": (
        MOVING,
        lambda of, text: execution_status.finished(
            of,
            ending(executed=False, reason="X", message=text, changed=False, verified=None),
            after(5),
        ),
    ),
    "recorded": (ENDED, lambda of, _: late(of, 5)),
}
STEPS = [(name, of) for name, (froms, _) in WRITES.items() for of in froms]


@for_each(("name", "of"), STEPS)
def test_every_status_is_valid_for_the_crd(name: str, of: str) -> None:
    froms, write = WRITES[name]
    before = froms[of]
    status = write(before, LONG)
    if status is not None:
        assert status.phase is not None
        assert may_follow(before.status.phase, status.phase)
        read = ApprovalRequestStatus.model_validate(status.to_json())
        assert read == status


@examples(20)
@given(
    st.lists(st.sampled_from(["retrying", "verifying"]), min_size=25, max_size=60),
    st.sampled_from(sorted(MOVING)),
)
def test_timeline_and_attempts_keep_the_latest_entries(names: list[str], start: str) -> None:
    of = MOVING[start]
    for number, name in enumerate(["retrying"] * 20 + names):
        status = WRITES[name][1](of, f"attempt {number}")
        of = with_status(of, status)
    assert len(of.status.timeline) == 20
    assert len(of.status.attempts) == 16
    assert ApprovalRequestStatus.model_validate(of.status.to_json()) == of.status


def test_an_extra_approval_is_in_the_timeline_when_it_is_counted_not_when_the_wait_ends() -> None:
    of = planned(request(not_before=after(3600)), PLAN)
    for seconds, signers in ((1, ["alice"]), (2, ["alice", "bob"]), (3, ["bob"]), (4, ["bob"])):
        of = signed(of, *(signature(each, plan=PLAN.digest) for each in signers))
        decision = decide(of, ALONE, after(seconds))
        assert isinstance(decision, Wait)
        of = with_status(of, transitions.waiting(of, decision, after(seconds)) or of.status)
    assert [(each.time, each.signers) for each in of.status.timeline if each.type == "sign"] == [
        (after(1), ("alice",)),
        (after(2), ("alice", "bob")),
        (after(3), ("bob",)),
    ]
