"""The Events of a request show its plan, its approval and its result, and delay none of them."""

import asyncio
from typing import Any

import pytest
from structlog.testing import capture_logs

from countersign.api.events import EventDraft
from countersign.api.phase import Phase
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError
from countersign.lifecycle.followups.outbox import MAX_UNPOSTED, PARALLEL_POSTS, POST_DELAY
from countersign.schema.models import format_time
from tests.support.fakes.api_server import conflict, unavailable
from tests.support.harnesses.reconciler import UNWATCHED, OperatorHarness, ReconcilerHarness
from tests.support.virtual_time import LoopClock, in_virtual_time, settle


def stored(harness: ReconcilerHarness) -> list[JsonObject]:
    """The Events by name, as the API server lists them and ``kubectl describe`` shows them."""
    objects = harness.status_writer.server.objects
    events = (live for path, live in objects.items() if path.plural == "events")
    return sorted(events, key=lambda event: event["metadata"]["name"])


def reasons(harness: ReconcilerHarness) -> list[str]:
    return [event["reason"] for event in stored(harness)]


def slow_down(harness: ReconcilerHarness, seconds: float) -> None:
    """Make each Event take this long, except that of the result."""
    post = harness.status_writer.post

    async def slowly(request: Any, event_draft: EventDraft) -> None:
        if event_draft.step != "end":
            await asyncio.sleep(seconds)
        await post(request, event_draft)

    harness.status_writer.post = slowly  # type: ignore[method-assign]


async def approve_slowly(harness: ReconcilerHarness) -> None:
    """Plan and approve the request, with a second after each."""
    await harness.reconcile()
    await asyncio.sleep(1)
    harness.sign("alice")
    await harness.reconcile()
    await asyncio.sleep(1)


@in_virtual_time
async def test_a_request_has_an_event_for_its_plan_its_approval_and_its_result() -> None:
    harness = ReconcilerHarness(clock=LoopClock(), **UNWATCHED)
    await approve_slowly(harness)
    await harness.reconcile()
    assert [(event["type"], event["reason"], event["note"]) for event in stored(harness)] == [
        ("Normal", "Planned", "Risk: medium. Scale Deployment shop/web from 3 to 5 replicas."),
        ("Normal", "Approved", "Approved by alice."),
        ("Normal", "Succeeded", harness.message),
    ]


@in_virtual_time
async def test_each_revision_of_the_plan_has_its_events_in_order() -> None:
    harness = ReconcilerHarness(clock=LoopClock(), **UNWATCHED)
    await approve_slowly(harness)
    harness.cluster.change(harness.path, lambda live: live["spec"].update(replicas=4))
    await harness.reconcile()
    await asyncio.sleep(1)
    await approve_slowly(harness)
    await harness.reconcile()
    assert reasons(harness) == ["Planned", "Approved", "Stale", "Planned", "Approved", "Succeeded"]


async def test_a_dry_run_has_an_event_for_its_plan() -> None:
    harness = ReconcilerHarness(dry_run=True, **UNWATCHED)
    await harness.reconcile()
    assert reasons(harness) == ["Planned", "Succeeded"]


async def test_a_plan_or_an_approval_that_was_not_written_has_no_event() -> None:
    harness = ReconcilerHarness(**UNWATCHED)
    for expected in ([], ["Planned"]):
        harness.status_writer.error = conflict()
        with pytest.raises(ApiError):
            await harness.reconcile()
        harness.status_writer.error = None
        await settle()
        assert reasons(harness) == expected
        await harness.reconcile()
        harness.sign("alice")


@in_virtual_time
async def test_slow_events_delay_nothing_and_keep_the_time_of_their_transition() -> None:
    harness = OperatorHarness(**UNWATCHED)
    slow_down(harness, 20)
    planned_at = harness.clock.now()
    await harness.propose()
    await asyncio.sleep(1)
    approved_at = harness.clock.now()
    await harness.sign_it()
    assert (harness.phase, reasons(harness)) == (Phase.SUCCEEDED, ["Succeeded"])
    await asyncio.sleep(30)
    assert [(event["reason"], event["eventTime"]) for event in stored(harness)[:2]] == [
        ("Planned", format_time(planned_at)),
        ("Approved", format_time(approved_at)),
    ]


@pytest.mark.parametrize("is_complete", [True, False])
@in_virtual_time
async def test_the_event_of_an_approval_lets_the_execution_go_first(is_complete: bool) -> None:
    harness = ReconcilerHarness(clock=LoopClock(), **UNWATCHED)
    await harness.reconcile()
    await asyncio.sleep(1)
    harness.sign("alice")
    await harness.reconciler.reconcile(harness.request)
    await asyncio.sleep(POST_DELAY / 2)
    assert (harness.phase, reasons(harness)) == (Phase.APPROVED, ["Planned"])
    if is_complete:
        harness.reconciler.forget(harness.request.metadata.uid)
    await asyncio.sleep(0.01 if is_complete else POST_DELAY)
    assert reasons(harness) == ["Planned", "Approved"]


@in_virtual_time
async def test_events_that_fail_change_nothing_else() -> None:
    harness = OperatorHarness(**UNWATCHED)
    harness.status_writer.post_error = unavailable()
    await harness.carried_out()
    assert harness.phase is Phase.SUCCEEDED
    assert harness.meter.counted.count(("failed effect", "event")) == 3


@in_virtual_time
async def test_a_shutdown_waits_for_events() -> None:
    harness = OperatorHarness(**UNWATCHED)
    slow_down(harness, 2)
    await harness.propose()
    await harness.outbox.flush(5)
    assert reasons(harness) == ["Planned"]


@in_virtual_time
async def test_a_shutdown_gives_up_events_that_take_too_long() -> None:
    harness = OperatorHarness(**UNWATCHED)
    slow_down(harness, 20)
    await harness.propose()
    with capture_logs() as logs:
        await harness.outbox.flush(5)
    assert asyncio.get_running_loop().time() == 5
    assert [line["count"] for line in logs] == [1]
    await asyncio.sleep(30)
    assert reasons(harness) == []


@pytest.mark.slow
@in_virtual_time
async def test_few_events_are_posted_at_a_time_and_too_many_are_dropped() -> None:
    harness = ReconcilerHarness(clock=LoopClock())
    slow_down(harness, 1)
    for number in range(MAX_UNPOSTED + 2):
        event = EventDraft(f"planned-{number}", "Normal", "Planned", "")
        harness.outbox.post_in_background(harness.request, event)
    await asyncio.sleep(1.5)
    assert len(harness.status_writer.posted) == PARALLEL_POSTS
    await harness.outbox.until_posted()
    assert len(harness.status_writer.posted) == MAX_UNPOSTED
    assert harness.meter.counted.count(("failed effect", "event")) == 2
