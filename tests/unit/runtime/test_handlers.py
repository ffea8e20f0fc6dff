"""Kopf runs approved actions, and retries them on ``TemporaryError``."""

import asyncio
import logging

import kopf
import pytest
from structlog.testing import capture_logs

from countersign.api.phase import Phase
from countersign.runtime.handlers import handlers
from countersign.runtime.tracked import TrackedRequest
from tests.support.fakes.api_server import forbidden, unavailable
from tests.support.fakes.api_server.clients import body_of
from tests.support.harnesses.reconciler import SWEEP, UNWATCHED, OperatorHarness
from tests.support.objects.builders import after, request
from tests.support.virtual_time import in_virtual_time, settle


@pytest.fixture
def kopfs_errors(caplog):
    """What Kopf has logged as a warning or an error."""
    caplog.set_level(logging.WARNING, "kopf")
    return lambda: [each.message for each in caplog.records if each.name.startswith("kopf")]


async def waiting_for_a_retry(**spec):
    harness = OperatorHarness(**UNWATCHED, **spec)
    harness.cluster.faults["patch"].append(unavailable())
    await harness.carried_out()
    assert harness.condition("Executed") == "Unknown/Retrying"
    return harness


def change(harness, part, **fields):
    changed = getattr(harness.request, part).model_copy(update=fields)
    harness.request = harness.request.model_copy(update={part: changed})


@in_virtual_time
async def test_nothing_but_kopfs_daemon_runs_an_action():
    harness = OperatorHarness(**UNWATCHED)
    harness.status_writer.watchers = [harness.controller.observe]
    await harness.carried_out()
    await asyncio.sleep(3600)
    assert (harness.phase, harness.cluster.count("patch")) == (Phase.APPROVED, 0)


@pytest.mark.parametrize("delay", ["100ms", "30s"])
@in_virtual_time
async def test_nothing_but_kopfs_backoff_retries_an_action(delay, monkeypatch):
    monkeypatch.setattr(kopf, "TemporaryError", lambda text, **_: kopf.PermanentError(text))
    harness = await waiting_for_a_retry(retry={"delay": delay})
    change(harness, "metadata", annotations={"note": "This is an event."})
    await asyncio.sleep(3600)
    assert (harness.phase, harness.cluster.count("patch")) == (Phase.EXECUTING, 1)


@in_virtual_time
async def test_kopf_sees_only_the_attempts_that_are_retried(kopfs_errors):
    harness = OperatorHarness(**UNWATCHED)
    harness.cluster.faults["patch"].extend([unavailable(), unavailable(), forbidden()])
    await harness.carried_out()
    await asyncio.sleep(3600)
    await harness.kopf.processed()
    assert harness.phase is Phase.FAILED
    assert kopfs_errors() == [
        f"Daemon 'execute' failed temporarily: shop/restart-web: Retry {number}/2 in 30 s: service unavailable"
        for number in (1, 2)
    ]
    assert asyncio.all_tasks() == {asyncio.current_task()}


@in_virtual_time
async def test_a_new_process_keeps_the_time_of_a_retry():
    harness = await waiting_for_a_retry()
    await asyncio.sleep(10)
    await harness.controller.drain(0)
    harness.start()
    await asyncio.sleep(19)
    assert harness.cluster.count("patch") == 1
    await asyncio.sleep(2)
    assert (harness.phase, harness.cluster.count("patch")) == (Phase.SUCCEEDED, 2)


@in_virtual_time
async def test_a_retry_finds_a_cancellation_that_the_watch_has_missed():
    harness = await waiting_for_a_retry()
    harness.status_writer.watchers.clear()
    change(harness, "spec", cancelled=True)
    await asyncio.sleep(31)
    assert (harness.condition("Executed"), harness.replicas) == ("False/Stopped", 3)


@pytest.mark.parametrize(
    ("part", "fields"),
    [("spec", {"cancelled": True}), ("metadata", {"deletion_timestamp": after(0)})],
    ids=["cancelled", "held by a finalizer"],
)
@in_virtual_time
async def test_a_request_ends_during_the_backoff_if_it_must_not_run_any_more(part, fields):
    harness = await waiting_for_a_retry()
    change(harness, part, **fields)
    await settle(100)
    assert harness.condition("Executed") == "False/Stopped"
    assert await harness.entry() is not None
    await asyncio.sleep(3600)
    assert harness.cluster.count("patch") == 1


@in_virtual_time
async def test_kopf_writes_nothing_while_it_waits_for_the_daemon_of_a_deleted_request():
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    slow_down(harness, 100)
    await harness.sign_it()
    change(harness, "metadata", deletion_timestamp=after(0))
    await asyncio.sleep(3600)
    await harness.kopf.processed()
    assert harness.phase is Phase.SUCCEEDED


@in_virtual_time
async def test_a_request_that_is_approved_again_after_a_stale_plan_is_executed(kopfs_errors):
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    target = harness.cluster.objects[harness.path]
    harness.cluster.put(target | {"spec": target["spec"] | {"replicas": 4}})
    await harness.sign_it()
    assert (harness.phase, harness.replicas) == (Phase.PENDING, 4)
    change(harness, "spec", signatures=())
    await harness.sign_it()
    assert (harness.phase, harness.replicas) == (Phase.SUCCEEDED, 5)
    assert kopfs_errors() == []


@in_virtual_time
async def test_a_late_event_of_the_phase_pending_does_not_cost_a_retry():
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    pending = body_of(harness.request)
    slow_down(harness, 5)
    harness.cluster.faults["patch"].append(unavailable())
    await harness.sign_it()
    harness.status_writer.watchers.clear()
    for body in (pending, body_of(harness.request)):
        harness.kopf.deliver("MODIFIED", body)
    await asyncio.sleep(41)
    assert (harness.phase, harness.cluster.count("patch")) == (Phase.SUCCEEDED, 2)


@in_virtual_time
async def test_a_new_process_ends_a_deleted_request_for_which_kopf_starts_no_daemon():
    harness = await waiting_for_a_retry()
    await harness.controller.drain(0)
    change(harness, "metadata", deletion_timestamp=after(0))
    harness.start()
    await settle(100)
    assert (harness.condition("Executed"), harness.replicas) == ("False/Stopped", 3)


@in_virtual_time
async def test_a_request_is_executed_later_after_an_unexpected_error():
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    execute = harness.reconciler.execute

    async def broken(*_):
        harness.reconciler.execute = execute
        raise KeyError("status")

    harness.reconciler.execute = broken
    await harness.sign_it()
    assert harness.phase is Phase.APPROVED
    await asyncio.sleep(SWEEP + 1)
    assert harness.phase is Phase.SUCCEEDED


@pytest.mark.parametrize("field", ["latest", "removed"])
def test_the_daemon_takes_no_request_that_has_a_newer_event(field):
    entry, approved = TrackedRequest("uid", "shop", "web"), request()
    entry.hand_over(approved)
    assert entry.take_approved() is approved
    setattr(entry, field, {"spec": {"cancelled": True}})
    entry.hand_over(approved)
    assert entry.take_approved() is None


@in_virtual_time
async def test_an_attempt_that_takes_too_long_does_not_keep_the_process():
    harness = OperatorHarness(**UNWATCHED)
    await harness.propose()
    slow_down(harness, 1000)
    await harness.sign_it()
    with capture_logs() as logs:
        await harness.controller.drain(15)
    await settle()
    assert asyncio.get_running_loop().time() == 15
    assert [line["event"] for line in logs] == ["stopped with executions in progress"]
    assert asyncio.all_tasks() == {asyncio.current_task()}


def slow_down(harness, seconds):
    patch = harness.cluster.patch

    async def slow(*args, **kwargs):
        await asyncio.sleep(seconds)
        return await patch(*args, **kwargs)

    harness.cluster.patch = slow


async def test_events_of_incidents_reach_their_controller():
    class Incidents:
        def observe(self, kind, body):
            seen.append((kind, body))

    class Index:
        def observe(self, body):
            seen.append(body)

    seen = []
    _, handler = handlers(None, Incidents(), Index())._watching.get_all_handlers()
    await handler.fn(event={"type": "ADDED", "object": {"kind": "Incident"}})
    assert seen == [("ADDED", {"kind": "Incident"}), {"kind": "Incident"}]
