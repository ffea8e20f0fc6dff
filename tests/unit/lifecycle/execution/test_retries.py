"""Retries after transient errors."""

from datetime import timedelta

import pytest

from countersign.api.approval_request_spec import Retry
from countersign.api.phase import Phase
from countersign.errors import ApiError
from countersign.lifecycle.execution.status import retry_delay
from tests.support.fakes.api_server import LostResponse, unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import UNWATCHED, approved_harness
from tests.support.objects.builders import after
from tests.support.virtual_time import in_virtual_time

pytestmark = pytest.mark.usefixtures("form")


@in_virtual_time
async def test_a_transient_error_is_retried_after_the_delay() -> None:
    harness = await approved_harness(**UNWATCHED)
    harness.cluster.faults["patch"].append(unavailable())
    step = await harness.reconcile()
    assert step.requeue_at == after(30)
    assert (harness.phase, harness.condition("Executed")) == (Phase.EXECUTING, "Unknown/Retrying")
    assert harness.request.status.next_attempt_at == after(30)
    [attempt] = harness.request.status.attempts
    assert (attempt.error, attempt.transient) == ("service unavailable", True)
    last = harness.request.status.timeline[-1]
    assert (last.type, last.status) == ("exec", "warning")
    assert "1/2" in last.title
    assert await harness.entry() is None
    assert ("retried", "Scale") in harness.meter.counted
    assert [(step_, type_) for step_, type_, _ in harness.events()] == [("retry-1-1", "Warning")]


RETRIES = {1: "succeeded after 1 retry", 2: "succeeded after 2 retries"}


@for_each("retries", RETRIES)
@in_virtual_time
async def test_a_success_after_retries_names_the_retries(retries: int) -> None:
    harness = await approved_harness(**UNWATCHED)
    harness.cluster.faults["patch"].extend([unavailable()] * retries)
    for _ in range(retries):
        step = await harness.reconcile()
        await harness.until(step.requeue_at)
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED
    assert RETRIES[retries] in harness.message
    assert len(harness.request.status.attempts) == retries + 1
    assert harness.request.status.next_attempt_at is None
    entry = await harness.entry()
    assert entry is not None
    assert "success" in entry.tags


@in_virtual_time
async def test_an_execution_fails_after_two_retries() -> None:
    harness = await approved_harness(**UNWATCHED)
    harness.cluster.faults["patch"].extend([unavailable()] * 9)
    attempts = 0
    while harness.phase is not Phase.FAILED:
        step = await harness.reconcile()
        attempts += 1
        if step.requeue_at is not None:
            await harness.until(step.requeue_at)
    assert attempts == harness.cluster.count("patch") == 3
    assert harness.condition("Executed") == "False/RetriesExhausted"
    assert "Gave up after 2 retries: service unavailable" in harness.message
    assert harness.events() == [
        ("retry-1-1", "Warning", "Retrying"),
        ("retry-1-2", "Warning", "Retrying"),
        ("end", "Warning", "Failed"),
    ]
    entry = await harness.entry()
    assert entry is not None
    assert "execution_failed" in entry.tags


@in_virtual_time
async def test_the_request_sets_number_and_delay_of_retries() -> None:
    harness = await approved_harness(**UNWATCHED, retry={"limit": 1, "delay": "5s"})
    harness.cluster.faults["patch"].extend([unavailable()] * 9)
    step = await harness.reconcile()
    assert step.requeue_at == after(5)
    await harness.pass_time(5)
    await harness.reconcile()
    assert harness.phase is Phase.FAILED


@in_virtual_time
async def test_a_retry_does_not_start_before_its_time() -> None:
    harness = await approved_harness(**UNWATCHED)
    harness.cluster.faults["patch"].append(unavailable())
    await harness.reconcile()
    harness.cluster.calls.clear()
    await harness.pass_time(10)
    step = await harness.reconcile()
    assert step.status is None
    assert harness.cluster.calls == []
    assert len(harness.request.status.attempts) == 1
    await harness.pass_time(19.5)  # Timers are not exact.
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED


@in_virtual_time
async def test_a_retry_finds_its_own_change_after_a_lost_response() -> None:
    harness = await approved_harness(**UNWATCHED)
    harness.cluster.faults["patch"].append(LostResponse())
    await harness.reconcile()
    assert harness.phase is Phase.EXECUTING
    await harness.pass_time(30)
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED
    assert harness.journal.count("effect") == 1


# --- The delay ------------------------------------------------------------------------------------


@for_each("limit", [0, 1, 5, 10])
def test_the_request_limits_the_number_of_retries(limit: int) -> None:
    made = [retry_delay(ApiError("timeout"), n, Retry(limit=limit)) for n in range(1, 15)]
    assert [each is not None for each in made] == [n <= limit for n in range(1, 15)]


DELAYS = {
    "the request's own delay": (None, 30),
    "a Retry-After that asks for less": (5.0, 30),
    "a Retry-After that asks for more": (90.0, 90),
    "a Retry-After of nothing": (0.0, 30),
    "a Retry-After of years": (2.0**31, 3600),
    "a Retry-After beyond all time": (1e300, 3600),
}


@for_each("what", DELAYS)
def test_a_longer_retry_after_is_respected_up_to_an_hour(what: str) -> None:
    retry_after, seconds = DELAYS[what]
    error = ApiError("slow", code=429, retry_after=retry_after)
    assert retry_delay(error, 1, Retry()) == timedelta(seconds=seconds)
