"""Verification: success, failure and timeout."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Any

import pytest
from structlog.testing import capture_logs

from countersign.api.phase import Phase
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError
from countersign.timing.stopping import Stop
from countersign.view.result.build import result_of
from tests.support.fakes.api_server import unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.operation import node, pod
from tests.support.harnesses.reconciler import (
    SCALE,
    ReconcilerHarness,
    approved_harness,
    without_safeguards,
)
from tests.support.objects.builders import after, roll_out, with_status, workload
from tests.support.objects.rollout_history import replica
from tests.support.virtual_time import LoopClock, in_virtual_time, settle


def degrade(live: JsonObject) -> None:
    live["status"]["observedGeneration"] = live["metadata"]["generation"]
    live["status"]["conditions"] = [
        {"type": "Progressing", "reason": "ProgressDeadlineExceeded", "message": "pull failed"}
    ]


@without_safeguards
@in_virtual_time
async def test_a_rollout_is_watched_until_it_is_complete() -> None:
    harness = await approved_harness()
    harness.later(1, lambda live: live["status"].update(observedGeneration=2))
    harness.later(1.5, roll_out)
    await harness.reconcile()
    assert (harness.phase, harness.condition("Verified")) == (Phase.SUCCEEDED, "True/Done")
    assert harness.counts() == ("3/3", None, "5/5")
    neighbors = ["select"] * 3  # Each get is for its own health.
    assert harness.cluster.calls == ["get", *neighbors, "patch", "watch", "get", *neighbors]
    assert harness.clock.now() == after(1.5)
    await harness.pass_time(60)
    [status] = harness.status_writer.saved  # It ended too soon to report progress.
    assert status.phase is Phase.SUCCEEDED


@in_virtual_time
async def test_a_complete_rollout_needs_no_watch() -> None:
    harness = await approved_harness(action="kubectl scale deployment/web --replicas=3")
    await harness.reconcile()
    assert harness.condition("Verified") == "True/Done"
    assert "watch" not in harness.cluster.calls


@pytest.mark.parametrize("replicas", [3, 5], ids=["nothing to change", "a change"])
@without_safeguards
@in_virtual_time
async def test_a_long_verification_writes_the_phase_executing_once(replicas: int) -> None:
    harness = await approved_harness(action=f"kubectl scale deployment/web --replicas={replicas}")
    harness.cluster.change(harness.path, lambda live: live["status"].update(availableReplicas=1))
    harness.later(60, roll_out)
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED
    announced, _ = harness.status_writer.saved
    assert announced.phase is Phase.EXECUTING
    assert [each for each in harness.journal if each != "effect"] == [
        "status Executing", "knowledge", "event end", "status Succeeded",
    ]  # fmt: skip


@without_safeguards
@in_virtual_time
async def test_the_status_reports_why_there_is_no_progress() -> None:
    harness = await approved_harness()
    harness.cluster.put(
        {
            "apiVersion": "v1",
            "kind": "Event",
            "metadata": {"name": "web", "namespace": "shop"},
            "involvedObject": {"kind": "ReplicaSet", "name": "web-abc"},
            "type": "Warning",
            "reason": "FailedCreate",
            "message": "exceeded quota",
        }
    )
    harness.later(20, lambda live: live["status"].update(observedGeneration=2))
    harness.later(70, roll_out)
    await harness.reconcile()
    saved = harness.status_writer.saved[1:3]
    waiting, cause = "Applied; 3 of 5 replicas are updated.", "FailedCreate: exceeded quota."
    assert [status.message for status in saved] == [waiting, f"{waiting} {cause}"]
    results = (result_of(harness.request.with_status(status)) for status in saved)
    assert [result.table[0].now.value for result in results] == ["3/5", "3/5"]
    assert harness.cluster.count("select") == 1 + 2 * 3  # The Events, and the other workloads.


@without_safeguards
@in_virtual_time
async def test_progress_that_cannot_be_written_does_not_affect_the_verification() -> None:
    harness = await approved_harness()
    harness.status_writer.save_error = unavailable()

    def back_again(live: JsonObject) -> None:
        harness.status_writer.save_error = None
        roll_out(live)

    harness.later(60, back_again)
    with capture_logs() as logs:
        await harness.reconcile()
    assert "progress could not be written" in [line["event"] for line in logs]
    assert (harness.phase, harness.condition("Verified")) == (Phase.SUCCEEDED, "True/Done")


@without_safeguards
@in_virtual_time
async def test_a_verification_that_times_out_is_a_failure() -> None:
    harness = await approved_harness(verify={"timeout": "2m"})
    await harness.reconcile()
    assert (harness.phase, harness.condition("Verified")) == (Phase.FAILED, "False/Timeout")
    assert harness.condition("Executed") == "True/Applied"
    assert harness.message == (
        "web is partly down. The rollout did not finish in time, and the change is still in place. "
        "It needs an undo or a fix. Kubernetes continues to apply the change."
    )
    assert harness.details.startswith(
        "It did not complete within 120 s (spec.verify.timeout): its controller has not seen the "
        "change yet."
    )
    assert harness.counts() == ("3/3", None, "3/5")
    assert harness.clock.now() == after(120)
    assert harness.events()[-1] == ("end", "Warning", "Failed")
    assert harness.request.status.result is not None
    assert harness.request.status.result.changed
    entry = await harness.entry()
    assert entry is not None
    assert "failure" in entry.tags


HELD = "1 pod is left; shop/web-abc-1 is blocked by a budget"
LEFT = "shop/web-abc-1 still exists"


@pytest.mark.slow
@for_each(
    ("cordoned", "fault", "end"),
    [
        (False, None, f": {HELD}. {LEFT}."),
        (True, None, f": {HELD}. {LEFT}."),
        (False, unavailable(), "."),
    ],
)
@in_virtual_time
async def test_a_drain_that_times_out_reports_what_it_has_seen_and_what_stays(
    cordoned: bool, fault: ApiError | None, end: str
) -> None:
    harness = ReconcilerHarness(
        clock=LoopClock(), action="kubectl drain node-1", verify={"timeout": "1m"}
    )
    for live in (node(cordoned=cordoned), pod()):
        harness.cluster.put(live)
    await harness.approve()
    harness.cluster.faults["evict"].extend([ApiError("a budget", code=429)] * 99)
    before_the_first_poll = [None] * 4  # Two lists for the baseline, and two for the step.
    harness.cluster.faults["select"].extend([*before_the_first_poll, *[fault] * 99])
    with capture_logs() as logs:
        await harness.reconcile()
    assert harness.request.status.result.note.cause.partition(" (spec.verify.timeout)")[2] == end
    assert harness.message.endswith("The node stays cordoned.")
    assert ("failed to poll the operation" in [line["event"] for line in logs]) == (
        fault is not None
    )


@pytest.mark.slow
@without_safeguards
@in_virtual_time
async def test_a_statefulset_that_waits_for_broken_pods_reports_which_to_delete() -> None:
    harness = ReconcilerHarness(action="kubectl scale statefulset/db --replicas=5")
    live = workload("StatefulSet", "db", selector={"matchLabels": {"app": "db"}})
    path = harness.cluster.put(live)
    harness.cluster.put(replica(2, "bad"))
    await harness.approve()
    seen = {"observedGeneration": 9, "updateRevision": "good"}
    harness.later(1, lambda live: live["status"].update(seen), path)
    await harness.reconcile()
    assert harness.condition("Verified") == "False/Timeout"
    proposal = "kubectl countersign propose -n shop 'kubectl delete pod/db-2 --namespace=shop'"
    assert f"delete them: {proposal}" in harness.message


@without_safeguards
@in_virtual_time
async def test_a_degraded_rollout_is_a_failure() -> None:
    harness = await approved_harness()
    harness.later(10, degrade)
    await harness.reconcile()
    assert (harness.phase, harness.condition("Verified")) == (Phase.FAILED, "False/Degraded")
    assert "pull failed" in harness.message
    advice = harness.request.status.result.note.advice
    assert [notice.reason for notice in advice] == ["NextStep", "Continues"]
    assert harness.clock.now() == after(12)


@in_virtual_time
@pytest.mark.parametrize(
    ("changed", "ended"),
    [
        ({"image": "web:1"}, "False/Degraded"),
        ({"imagePullPolicy": "Always"}, "True/Done"),
    ],
)
@without_safeguards
async def test_a_rollout_counts_only_if_it_has_what_was_approved(
    changed: JsonObject, ended: str
) -> None:
    harness = ReconcilerHarness(clock=LoopClock(), action="kubectl set image deploy/web web=web:2")
    containers = [{"name": "web", "image": "web:1"}]
    harness.cluster.put(workload(template={"spec": {"containers": containers}}))
    await harness.approve()

    def replace(live: JsonObject) -> None:
        live["spec"]["template"]["spec"]["containers"][0] |= changed
        roll_out(live)

    harness.later(10, replace)
    await harness.reconcile()
    assert harness.condition("Verified") == ended


@in_virtual_time
async def test_a_failure_from_before_the_change_is_ignored() -> None:
    harness = await approved_harness()
    harness.cluster.change(
        harness.path, degrade
    )  # Left from before; its controller is about to look.
    harness.later(1, roll_out)
    await harness.reconcile()
    assert (harness.phase, harness.condition("Verified")) == (Phase.SUCCEEDED, "True/Done")


@in_virtual_time
async def test_a_target_that_is_deleted_during_the_watch_is_a_failure() -> None:
    harness = await approved_harness()

    async def later() -> None:
        await asyncio.sleep(10)
        harness.cluster.vanish(harness.path)

    deleting = asyncio.create_task(later())
    await harness.reconcile()
    await deleting
    assert (harness.phase, harness.condition("Verified")) == (Phase.FAILED, "False/Degraded")
    assert "deleted in the meantime" in harness.message
    assert harness.clock.now() == after(10)


@in_virtual_time
async def test_a_target_that_is_deleted_between_two_watches_is_a_failure() -> None:
    harness = await approved_harness()
    harness.cluster.faults["watch"].append(unavailable())

    async def later() -> None:
        await settle()
        harness.cluster.vanish(harness.path)

    deleting = asyncio.create_task(later())
    await harness.reconcile()
    await deleting
    assert harness.condition("Verified") == "False/Degraded"


@without_safeguards
@in_virtual_time
async def test_a_watch_that_ends_is_continued() -> None:
    harness = await approved_harness()

    async def later() -> None:
        for _ in range(3):
            await asyncio.sleep(10)
            harness.cluster.end_streams()
        harness.cluster.change(harness.path, roll_out)

    ending = asyncio.create_task(later())
    await harness.reconcile()
    await ending
    assert harness.condition("Verified") == "True/Done"
    assert harness.cluster.count("watch") >= 3
    assert harness.clock.now() <= after(32)


@without_safeguards
@in_virtual_time
async def test_a_watch_that_fails_is_retried_until_the_timeout() -> None:
    harness = await approved_harness(verify={"timeout": "1m"})
    harness.cluster.faults["watch"].extend([unavailable()] * 1000)
    harness.cluster.faults["get"].extend([unavailable()] * 5)
    harness.later(30, roll_out)
    with capture_logs() as logs:
        await harness.reconcile()
    events = {line["event"] for line in logs}
    assert {"watch interrupted", "target could not be read"} <= events
    assert harness.condition("Verified") == "True/Done"
    assert harness.clock.now() <= after(32)
    assert harness.cluster.count("watch") <= 40


def break_silently(harness: ReconcilerHarness) -> None:
    """Keep watches open without events, like a firewall that drops a connection."""

    @asynccontextmanager
    async def silence(*_: Any) -> AsyncIterator[AsyncIterator[JsonObject]]:
        async def versions() -> AsyncIterator[JsonObject]:
            await asyncio.Event().wait()
            yield {}

        harness.cluster.calls.append("watch")
        yield versions()

    harness.cluster.watch = silence  # type: ignore[assignment,method-assign]


@without_safeguards
@in_virtual_time
async def test_a_silent_watch_is_replaced_by_a_read() -> None:
    harness = await approved_harness()
    break_silently(harness)
    harness.later(20, roll_out)
    await harness.reconcile()
    assert harness.condition("Verified") == "True/Done"
    assert harness.clock.now() <= after(60)


@without_safeguards
@in_virtual_time
async def test_a_silent_watch_ends_with_the_timeout() -> None:
    harness = await approved_harness(verify={"timeout": "2m"})
    break_silently(harness)
    await harness.reconcile()
    assert harness.condition("Verified") == "False/Timeout"
    assert harness.clock.now() == after(120)


@pytest.mark.parametrize(
    ("how", "verified"),
    [(roll_out, "True/Done"), (degrade, "False/Degraded"), (lambda _: None, "False/Timeout")],
    ids=["good", "bad", "neither"],
)
@without_safeguards
@in_virtual_time
async def test_the_target_is_read_once_more_after_the_timeout(
    how: Callable[[JsonObject], None], verified: str
) -> None:
    harness = await approved_harness(verify={"timeout": "10s"})
    break_silently(harness)
    harness.later(9, how)
    await harness.reconcile()
    assert harness.condition("Verified") == verified
    assert harness.clock.now() == after(10)


@without_safeguards
@in_virtual_time
async def test_a_failed_last_read_counts_as_a_timeout() -> None:
    harness = await approved_harness(verify={"timeout": "10s"})
    break_silently(harness)
    harness.cluster.faults["get"].append(unavailable())
    await harness.reconcile()
    assert harness.condition("Verified") == "False/Timeout"


@pytest.mark.slow
@in_virtual_time
async def test_a_verification_does_not_block_other_executions() -> None:
    harness = ReconcilerHarness(clock=LoopClock(), parallel=1, action=SCALE)
    await harness.approve()
    first = asyncio.create_task(harness.reconciler.execute(harness.request, Stop()))
    await asyncio.sleep(5)
    second = asyncio.create_task(harness.reconciler.execute(harness.request, Stop()))
    await asyncio.sleep(5)
    assert harness.cluster.count("patch") == 2
    harness.cluster.change(harness.path, roll_out)
    await asyncio.gather(first, second)


@in_virtual_time
async def test_a_new_process_continues_the_verification() -> None:
    harness = await approved_harness()
    executing = asyncio.create_task(harness.reconcile())
    await asyncio.sleep(5)
    executing.cancel()
    await asyncio.wait([executing])
    harness.request = with_status(
        harness.request, next(s for s in harness.status_writer.saved if s.phase is Phase.EXECUTING)
    )
    harness.later(5, roll_out)
    await harness.reconcile()
    assert (harness.phase, harness.condition("Verified")) == (Phase.SUCCEEDED, "True/Done")
    assert harness.journal.count("effect") == 1
