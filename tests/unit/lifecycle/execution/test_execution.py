"""Executions without errors."""

import asyncio
from typing import Any

import pytest

from countersign.api.phase import Phase
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError
from countersign.operations.bases.stamp import STAMP
from countersign.timing.stopping import Stop
from tests.support.fakes.api_server import EXECUTOR, conflict, forbidden, not_found, unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import SCALE, UNWATCHED, ReconcilerHarness, approved_harness
from tests.support.objects.builders import (
    OLD_DIGEST,
    UID,
    operation,
    signature,
    signed,
    with_status,
    workload,
)
from tests.support.objects.rollout_history import LABELS, keeper, template
from tests.support.virtual_time import LoopClock, in_virtual_time


@in_virtual_time
async def test_change_entry_event_and_status_are_written_in_this_order() -> None:
    harness = await approved_harness(**UNWATCHED)
    step = await harness.reconcile()
    assert harness.journal == ["effect", "knowledge", "event end", "status Succeeded"]
    assert step.status is not None
    assert step.status.phase is Phase.SUCCEEDED
    assert harness.replicas == 5
    assert harness.cluster.objects[harness.path]["metadata"]["annotations"][STAMP] == UID
    assert harness.cluster.calls == ["patch"]
    assert harness.cluster.asked_as == {EXECUTOR}


@in_virtual_time
async def test_the_status_describes_a_success() -> None:
    harness = await approved_harness(**UNWATCHED)
    step = await harness.reconcile()
    status = harness.request.status
    assert harness.condition("Executed") == "True/Applied"
    assert harness.condition("Recorded") == "True/Recorded"
    assert harness.condition("Verified") is None
    assert status.knowledge is not None
    assert status.knowledge.entry == UID
    assert status.result is not None
    assert (status.result.changed, status.result.message) == (True, harness.message)
    assert len(status.attempts) == 1
    assert status.attempts[0].error is None
    assert "The change is in place. It was not verified." in harness.message
    assert "retr" not in harness.message
    assert step.requeue_at is None
    assert harness.events() == [("end", "Normal", "Succeeded")]
    assert ("finished", "Scale", "Succeeded", 0.0) in harness.meter.counted


@in_virtual_time
async def test_a_success_has_a_knowledge_entry() -> None:
    harness = await approved_harness(**UNWATCHED, incident="INC-42")
    await harness.reconcile()
    entry = await harness.entry()
    assert entry is not None
    assert entry.tags == ("human_approved", "success", "general", "execution")
    assert SCALE in entry.content
    assert entry.related_incident == "INC-42"


@in_virtual_time
async def test_the_entry_of_a_typed_operation_has_its_command() -> None:
    harness = await approved_harness(
        action=None, operation=operation(replicas=5), verify={"enabled": False}
    )
    await harness.reconcile()
    entry = await harness.entry()
    assert entry is not None
    assert "kubectl scale deployment/web --replicas=5 --namespace=shop" in entry.content


@in_virtual_time
async def test_the_entry_names_only_approvers_whose_approvals_count() -> None:
    harness = ReconcilerHarness(clock=LoopClock(), **UNWATCHED)
    await harness.reconcile()
    others = [
        signature("mallory", plan=OLD_DIGEST),
        signature("agent"),
        signature("zoe", "Deny", plan=OLD_DIGEST),
    ]
    harness.request = signed(harness.request, *others)
    harness.sign("alice", "bob")
    await harness.reconcile()
    await harness.reconcile()
    entry = await harness.entry()
    assert entry is not None
    assert "- **Approved by**: alice, bob\n" in entry.content


@in_virtual_time
async def test_a_plan_that_changes_nothing_succeeds_without_a_write() -> None:
    harness = await approved_harness(action="kubectl scale deployment/web --replicas=3")
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED
    assert harness.condition("Executed") == "True/NoChange"
    assert harness.cluster.calls == ["get"]
    assert harness.message == "Nothing had to be changed."
    assert harness.request.status.result is not None
    assert not harness.request.status.result.changed
    assert await harness.entry() is not None


@in_virtual_time
async def test_an_execution_finds_its_own_change_after_a_lost_status_write() -> None:
    harness = await approved_harness(
        action="kubectl rollout restart deployment/web", verify={"enabled": False}
    )
    approved_request = harness.request
    await harness.reconcile()
    live = dict(harness.cluster.objects[harness.path])
    harness.request = approved_request  # The process was killed before the status was written.
    harness.journal.clear()
    await harness.reconcile()
    assert harness.journal == ["knowledge", "event end", "status Succeeded"]
    assert harness.cluster.objects[harness.path] == live
    assert harness.phase is Phase.SUCCEEDED
    assert len(await harness.store.latest(10)) == 1


@in_virtual_time
async def test_the_number_of_parallel_changes_is_limited() -> None:
    harness = ReconcilerHarness(clock=LoopClock(), parallel=2, **UNWATCHED)
    await harness.approve()
    under_way, most = 0, 0
    patch = harness.cluster.patch

    async def slow(*args: Any, **kwargs: Any) -> JsonObject:
        nonlocal under_way, most
        under_way += 1
        most = max(most, under_way)
        await asyncio.sleep(1)
        under_way -= 1
        return await patch(*args, **kwargs)

    harness.cluster.patch = slow  # type: ignore[method-assign]
    await asyncio.gather(*(harness.reconciler.execute(harness.request, Stop()) for _ in range(6)))
    assert most == 2


async def test_a_phase_that_someone_sets_approves_nothing() -> None:
    harness = ReconcilerHarness(**UNWATCHED)
    await harness.reconcile()
    status = harness.request.status.model_copy(update={"phase": Phase.APPROVED})
    harness.request = with_status(harness.request, status)
    step = await harness.reconcile()
    assert harness.phase is Phase.PENDING
    [event_draft] = step.events
    assert "To approve it, run: kubectl countersign approve restart-web -n shop" in event_draft.note
    assert harness.condition("Approved") == "False/Deciding"
    assert harness.request.status.timeline[-1].title == "Not approved"
    await harness.approve()
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED


async def test_a_successful_request_takes_at_most_fourteen_requests() -> None:
    """Three writes of the status, an Event, the knowledge entry, a question about who can approve,
    and requests about the target."""
    harness = ReconcilerHarness(
        action="kubectl scale deployment/web --replicas=5", verify={"enabled": False}
    )
    await harness.reconcile()
    harness.sign("alice")
    await harness.reconcile()
    await harness.reconcile()
    assert harness.cluster.calls == [
        "get",
        "dry-run",
        "select",
        "patch",
    ]  # The select finds autoscalers.
    writes = ["effect", "knowledge", "event end", "status Succeeded"]
    before = ["status Pending", "event planned-1", "status Approved", "event approved-1"]
    assert harness.journal == [*before, *writes]
    assert harness.cluster.accounts_checked == 2  # For the plan, and right before the effect.
    others = [each for each in harness.journal if each != "effect"]
    assert harness.access.asked == ["sre"]
    asked = len(harness.cluster.calls) + harness.cluster.accounts_checked + 1
    assert len(others) + asked <= 14
    assert harness.incident_repository.server.calls == []
    assert (await harness.reconcile()).status is None


# --- Failures -------------------------------------------------------------------------------------


PERMANENT: dict[str, tuple[ApiError, str]] = {
    "a permission that was taken away": (forbidden(), "Forbidden"),
    "a target that is gone": (not_found(), "TargetNotFound"),
    "a refusal of an admission policy": (
        ApiError("denied request: at most 4 replicas", code=422, reason="Invalid"),
        "Blocked",
    ),
}


@for_each("what", PERMANENT)
@in_virtual_time
async def test_a_permanent_error_is_not_retried(what: str) -> None:
    error, reason = PERMANENT[what]
    harness = await approved_harness(**UNWATCHED)
    harness.cluster.faults["patch"].append(error)
    step = await harness.reconcile()
    assert step.requeue_at is None
    assert (harness.phase, harness.condition("Executed")) == (Phase.FAILED, f"False/{reason}")
    assert harness.journal == ["knowledge", "event end", "status Failed"]
    assert harness.events() == [("end", "Warning", "Failed")]
    assert harness.request.status.result is not None
    assert not harness.request.status.result.changed
    assert harness.request.status.undo is None
    assert harness.request.status.attempts[0].transient is False
    entry = await harness.entry()
    assert entry is not None
    assert entry.tags[1] == "failure"
    assert harness.meter.counted[-1][:3] == ("finished", "Scale", "Failed")


@pytest.mark.slow
@in_virtual_time
async def test_repeated_conflicts_are_retried_with_their_reason() -> None:
    harness = await approved_harness(**UNWATCHED)
    harness.cluster.faults["patch"].extend([conflict()] * 9)
    step = await harness.reconcile()
    assert step.requeue_at is not None
    assert "keeps changing" in harness.message


@in_virtual_time
async def test_a_stale_plan_needs_new_signatures() -> None:
    harness = await approved_harness(**UNWATCHED)
    harness.cluster.change(harness.path, lambda live: live["spec"].update(replicas=4))
    step = await harness.reconcile()
    assert (harness.phase, harness.condition("Planned")) == (Phase.PENDING, "False/Stale")
    assert harness.journal == ["status Pending", "event stale-1"]
    assert [
        (event_draft.step, event_draft.type, event_draft.reason) for event_draft in step.events
    ] == [("stale-1", "Warning", "Stale")]
    assert ("decided", "Stale") in harness.meter.counted
    assert harness.replicas == 4
    assert await harness.entry() is None
    await harness.reconcile()
    assert harness.request.status.plan is not None
    assert harness.request.status.plan.revision == 2
    assert harness.request.status.signed == "0/1"
    assert (await harness.reconcile()).status is None  # The old signatures are void.
    harness.sign("carol")
    await harness.reconcile()
    await harness.reconcile()
    assert (harness.phase, harness.replicas) == (Phase.SUCCEEDED, 5)


@in_virtual_time
async def test_a_rollback_is_rejected_once_it_would_go_back_to_another_revision() -> None:
    harness = ReconcilerHarness(action="kubectl rollout undo deployment/web")
    selector = {"matchLabels": LABELS}
    harness.cluster.put(workload(selector=selector, template=template("web:2")))
    for number in (1, 2):
        harness.cluster.put(keeper("Deployment", number, template(f"web:{number}")))
    await harness.approve()
    harness.cluster.put(workload(selector=selector, template=template("web:3")))
    harness.cluster.put(keeper("Deployment", 3, template("web:3")))
    for _ in range(2):
        await harness.reconcile()
    assert harness.condition("Planned") == "False/Conflict", harness.message
    assert "Deployment shop/web has had another rollout since the plan" in harness.message


@in_virtual_time
async def test_a_higher_risk_needs_new_signatures() -> None:
    harness = ReconcilerHarness(
        clock=LoopClock(),
        action="kubectl rollout restart deployment/web",
        verify={"enabled": False},
    )

    def have_pods(live: JsonObject, ready: int, replicas: int = 3) -> None:
        live["spec"] |= {"replicas": replicas, "strategy": {"type": "Recreate"}}
        live["status"] |= dict.fromkeys(("readyReplicas", "availableReplicas"), ready)

    harness.cluster.change(harness.path, lambda live: have_pods(live, 0))
    await harness.approve()
    assert harness.request.status.risk_level == "medium"
    await harness.pass_time(60)
    harness.cluster.change(harness.path, lambda live: have_pods(live, 3))
    await harness.reconcile()
    assert (harness.phase, harness.condition("Planned")) == (Phase.PENDING, "False/Stale")
    assert "The risk was medium when it was planned, and is high now: " in harness.message
    await harness.approve()
    await harness.pass_time(60)
    harness.cluster.change(harness.path, lambda live: have_pods(live, 6, replicas=6))
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED, "an autoscaler does not void signatures"


@in_virtual_time
async def test_a_plan_that_becomes_stale_between_attempts_fails() -> None:
    harness = await approved_harness(**UNWATCHED)
    harness.cluster.faults["patch"].append(unavailable())
    await harness.reconcile()
    await harness.pass_time(30)
    harness.cluster.change(harness.path, lambda live: live["spec"].update(replicas=4))
    step = await harness.reconcile()
    assert (harness.phase, harness.condition("Executed")) == (Phase.FAILED, "False/Stale")
    assert step.requeue_at is None
    assert ("decided", "Stale") in harness.meter.counted
    assert harness.replicas == 4
    assert await harness.entry() is not None


@for_each(
    ("missing", "condition", "reason"),
    [("plan", "Planned", "False/Restored"), ("approved_at", "Executed", "False/InternalError")],
)
@in_virtual_time
async def test_an_approved_request_without_plan_or_time_is_not_executed(
    missing: str, condition: str, reason: str
) -> None:
    harness = await approved_harness(**UNWATCHED)
    status = harness.request.status.model_copy(update={missing: None})
    harness.request = with_status(harness.request, status)
    await harness.reconcile()
    assert (harness.phase, harness.condition(condition)) == (Phase.FAILED, reason)
    assert harness.replicas == 3


@in_virtual_time
async def test_an_internal_error_reports_that_the_change_may_have_been_applied() -> None:
    harness = await approved_harness(**UNWATCHED)
    harness.cluster.faults["patch"].append(KeyError("spec"))
    await harness.reconcile()
    assert (harness.phase, harness.condition("Executed")) == (Phase.FAILED, "False/InternalError")
    assert "may have been applied" in harness.message
    assert await harness.entry() is not None
