"""An operator process is stopped after a change, and the next one finds out what was done."""

import asyncio
from typing import Any

import pytest

from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.phase import Phase
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.errors import ApiError
from countersign.operations.bases.stamp import STAMP
from tests.support.fakes.api_server import LostResponse, forbidden, not_found, unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.operation import cron_job, node, pod
from tests.support.harnesses.reconciler import ReconcilerHarness, single_action, without_safeguards
from tests.support.objects.builders import UID, policy, roll_out, under, with_status, workload
from tests.support.objects.interrupted_requests import BEGUN, RUN, config_map, deletion
from tests.support.virtual_time import LoopClock, in_virtual_time

pytestmark = pytest.mark.usefixtures("form")
OFF = policy("off", suspend=True, suspendMessage="Incident.")
SCALE = "kubectl scale deployment/web --replicas=5"
JOB = ObjectPath("batch/v1", "jobs", "shop", "x")


async def approved(*objects: JsonObject, **spec: Any) -> ReconcilerHarness:
    harness = ReconcilerHarness(clock=LoopClock(), **({"verify": {"enabled": False}} | spec))
    for live in objects:
        harness.cluster.put(live)
    await harness.approve()
    return harness


async def cut_off(harness: ReconcilerHarness) -> None:
    """Execute the request, but lose the status that was to be written."""
    await harness.crash_before_the_outcome()
    assert harness.status_writer.saved[-1].phase is Phase.SUCCEEDED


# --- A started request is not reported as not started ---------------------------------------------


@pytest.mark.slow
@for_each("what", BEGUN)
@in_virtual_time
async def test_a_request_that_was_executed_before_a_restart_is_not_held_back(what: str) -> None:
    harness = await approved(*BEGUN[what].objects, **BEGUN[what].spec)
    await cut_off(harness)
    harness.policies.circumstances = under(OFF)
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED, harness.message
    assert harness.journal.count("effect") == 1


@in_virtual_time
async def test_the_deletion_of_a_recreated_pod_is_not_held_back() -> None:
    harness = await approved(pod("db-0"), action="kubectl delete pod db-0")
    live = harness.cluster.objects[ObjectPath("v1", "pods", "shop", "db-0")]
    await cut_off(harness)
    harness.cluster.put({**live, "metadata": {**live["metadata"], "uid": "another"}})
    harness.policies.circumstances = under(OFF)
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED, harness.message
    assert harness.journal.count("effect") == 1


@single_action
@for_each(("flag", "held"), [("", False), (" --force", True)])
@in_virtual_time
async def test_a_pod_that_is_already_terminating_counts_as_deleted_unless_forced(
    flag: str, held: bool
) -> None:
    harness = await approved(pod("db-0"), action=f"kubectl delete pod db-0{flag}")
    leaving = {"deletionTimestamp": "2026-03-01T12:00:00Z", "deletionGracePeriodSeconds": 30}
    path = ObjectPath("v1", "pods", "shop", "db-0")
    harness.cluster.change(path, lambda live: live["metadata"].update(leaving))
    harness.policies.circumstances = under(OFF)
    await harness.reconcile()
    assert (harness.phase is Phase.PENDING) is held, harness.message
    assert "effect" not in harness.journal


@in_virtual_time
async def test_a_deletion_is_held_back_if_only_some_objects_are_gone() -> None:
    harness = await approved(
        config_map("a"), config_map("b"), action=None, operation=deletion("a", "b")
    )
    harness.cluster.vanish(ObjectPath("v1", "configmaps", "shop", "a"))
    harness.policies.circumstances = under(OFF)
    await harness.reconcile()
    assert harness.condition("Approved") == "False/Suspended"
    assert "effect" not in harness.journal


@in_virtual_time
async def test_a_plan_without_changes_is_held_back() -> None:
    harness = await approved(action="kubectl scale deployment/web --replicas=3")
    harness.policies.circumstances = under(OFF)
    await harness.reconcile()
    assert harness.condition("Approved") == "False/Suspended"


async def after_a_slow_first_step() -> tuple[ReconcilerHarness, asyncio.Task[Any]]:
    """Two objects, of which the first needs no change but is still being rolled out."""
    harness = ReconcilerHarness(
        clock=LoopClock(), action="kubectl scale deployment/web deployment/db --replicas=3"
    )
    path = harness.cluster.put(workload(name="db", replicas=1))
    harness.cluster.change(harness.path, lambda live: live["status"].update(updatedReplicas=1))
    await harness.approve()
    executing = asyncio.create_task(harness.reconcile())
    await asyncio.sleep(5)
    assert harness.cluster.objects[path]["spec"]["replicas"] == 1
    assert harness.status_writer.saved == []  # It does not mention a change that was not made.
    return harness, executing


@single_action
@without_safeguards
@in_virtual_time
async def test_a_request_is_held_back_after_an_unchanged_first_object() -> None:
    harness, executing = await after_a_slow_first_step()
    harness.policies.circumstances = under(OFF)
    harness.cluster.change(harness.path, roll_out)
    await executing
    assert harness.condition("Approved") == "False/Suspended"
    assert "effect" not in harness.journal


@single_action
@without_safeguards
@in_virtual_time
async def test_a_plan_becomes_stale_after_an_unchanged_first_object() -> None:
    harness, executing = await after_a_slow_first_step()
    db = ObjectPath("apps/v1", "deployments", "shop", "db")
    harness.cluster.change(db, lambda live: live["spec"].update(replicas=2))
    harness.cluster.change(harness.path, roll_out)
    await executing
    assert (harness.phase, harness.condition("Planned")) == (Phase.PENDING, "False/Stale")


# --- A part that is done, and a rest that has changed ---------------------------------------------


@in_virtual_time
async def test_a_partial_deletion_fails_if_the_rest_has_changed() -> None:
    harness = await approved(
        config_map("a"), config_map("b"), action=None, operation=deletion("a", "b")
    )
    harness.cluster.faults["delete"] += [None, ApiError("connection reset")]
    await harness.crash_before_the_outcome()  # It was cut off between the two.
    b = ObjectPath("v1", "configmaps", "shop", "b")
    harness.cluster.change(b, lambda live: live.update(data={"changed": "since"}))
    await harness.reconcile()
    assert harness.condition("Executed") == "False/Stale", harness.message
    assert await harness.entry() is not None


# --- A change that is recorded as applied is not repeated -----------------------------------------


def last_report(harness: ReconcilerHarness) -> ApprovalRequestStatus:
    """The last status before the verification has ended."""
    saved = harness.status_writer.saved
    return [s for s in saved if not (s.result or (s.progress and s.progress.failure))][-1]


async def announced(*objects: JsonObject, **spec: Any) -> ReconcilerHarness:
    """The process was stopped during a verification, after it had written the phase Executing."""
    harness = await approved(*objects, verify={"timeout": "10s"}, **spec)
    await harness.reconcile()
    status = last_report(harness)
    assert status.phase is Phase.EXECUTING
    harness.request = with_status(harness.request, status)
    harness.cluster.journal.clear()
    return harness


@pytest.mark.slow
@for_each("refusals", [0, 1])
@in_virtual_time
async def test_a_deleted_job_is_not_created_again(refusals: int) -> None:
    harness = await announced(cron_job(), action=RUN)
    harness.cluster.vanish(JOB)
    harness.cluster.faults["get"].extend([unavailable()] * refusals)
    for _ in range(refusals):
        step = await harness.reconcile()
        assert step.requeue_at is not None
        await harness.until(step.requeue_at)
    await harness.reconcile()
    assert JOB not in harness.cluster.objects
    assert harness.condition("Executed") == "False/OutcomeUnknown"
    assert "It will not be created again" in harness.message
    assert harness.request.status.result is not None
    assert harness.request.status.result.changed


@in_virtual_time
async def test_an_existing_job_is_watched_until_it_ends() -> None:
    harness = await announced(cron_job(), action=RUN)
    done = {"conditions": [{"type": "Complete", "status": "True"}]}
    harness.cluster.change(JOB, lambda live: live.update(status=done))
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED
    assert harness.journal.count("effect") == 0


@in_virtual_time
async def test_a_change_that_was_replaced_is_not_applied_again() -> None:
    harness = await announced(action=SCALE)
    harness.cluster.put(workload())  # ``kubectl replace`` drops the stamp as well.
    await harness.reconcile()
    assert harness.replicas == 3
    assert harness.condition("Executed") == "False/Stale"
    assert "has since been reverted" in harness.message


@without_safeguards
@in_virtual_time
async def test_a_deleted_object_is_not_applied_again() -> None:
    manifest = '{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "new"}}'
    operation = {
        "type": "Apply",
        "target": {"kind": "Deployment", "name": "new"},
        "apply": {"manifest": manifest},
    }
    harness = await announced(action=None, operation=operation)
    path = ObjectPath("apps/v1", "deployments", "shop", "new")
    harness.cluster.vanish(path)
    await harness.reconcile()
    assert path not in harness.cluster.objects
    assert "has since been deleted" in harness.message


@in_virtual_time
async def test_a_plan_without_changes_is_verified_again_after_a_restart() -> None:
    harness = ReconcilerHarness(
        clock=LoopClock(),
        action="kubectl scale deployment/web --replicas=3",
        verify={"timeout": "10s"},
    )
    harness.cluster.change(harness.path, lambda live: live["status"].update(updatedReplicas=1))
    await harness.approve()
    await harness.reconcile()
    status = last_report(harness)
    harness.request = with_status(harness.request, status)
    harness.cluster.change(harness.path, roll_out)
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED, harness.message


# --- A failure names what was changed all the same ---------------------------------------------------


@without_safeguards
@in_virtual_time
async def test_a_failure_after_a_lost_response_reports_that_the_change_was_applied() -> None:
    harness = await approved(action=SCALE, retry={"limit": 0})
    harness.cluster.faults["patch"].append(LostResponse())
    await harness.reconcile()
    assert harness.replicas == 5
    assert harness.condition("Executed") == "False/RetriesExhausted"
    status = harness.request.status
    assert status.result is not None
    assert status.result.changed
    assert harness.request.left_to_undo
    assert status.undo is not None


@in_virtual_time
async def test_a_long_error_does_not_hide_that_the_change_was_applied() -> None:
    harness = await approved(node(), pod(), action="kubectl drain node-1")
    harness.cluster.faults["evict"].append(ApiError("no " * 900, code=403, reason="Forbidden"))
    await harness.reconcile()
    assert "rejected the change: no no" in harness.message
    assert "in place" in (start := harness.message.partition("The API server")[0])
    assert "part" in start.lower(), start  # The node is cordoned, but no pod was evicted.


@without_safeguards
@in_virtual_time
async def test_a_rejected_drain_reports_that_the_node_is_cordoned() -> None:
    harness = await approved(node(), pod(), action="kubectl drain node-1")
    harness.cluster.faults["evict"].append(forbidden())
    await harness.reconcile()
    assert harness.condition("Executed") == "False/Forbidden"
    status = harness.request.status
    assert status.result is not None
    assert status.result.changed
    assert harness.request.left_to_undo
    assert status.undo is not None


@single_action
@in_virtual_time
async def test_changes_of_an_earlier_attempt_are_reported() -> None:
    harness = await approved(
        workload(name="db", replicas=1),
        action="kubectl scale deployment/web deployment/db --replicas=3",
        retry={"limit": 1},
    )
    harness.cluster.faults["patch"].append(LostResponse())
    harness.cluster.faults["get"] += [None, unavailable()]
    for _ in range(2):
        step = await harness.reconcile()
        if step.requeue_at is not None:
            await harness.until(step.requeue_at)
    assert harness.condition("Executed") == "False/RetriesExhausted"
    assert harness.request.status.result is not None
    assert harness.request.status.result.changed
    assert [each.changed for each in harness.request.status.progress.steps] == [False, True]


@single_action
@in_virtual_time
async def test_changes_after_a_stale_object_are_reported() -> None:
    harness = await approved(
        workload(name="db", replicas=1),
        action="kubectl scale deployment/web deployment/db --replicas=3",
    )
    await harness.crash_before_the_outcome()
    harness.cluster.change(harness.path, lambda live: live["spec"].update(replicas=4))
    await harness.reconcile()
    assert harness.condition("Executed") == "False/Stale"
    assert harness.request.status.result is not None
    assert harness.request.status.result.changed


@in_virtual_time
async def test_a_failure_reports_if_the_target_cannot_be_read() -> None:
    harness = await approved(action=SCALE, retry={"limit": 0})
    harness.cluster.faults["patch"].append(LostResponse())
    get = harness.cluster.get

    async def down_after_the_change(*args: Any) -> JsonObject:
        if "effect" in harness.journal:
            raise unavailable()
        return await get(*args)

    harness.cluster.get = down_after_the_change
    await harness.reconcile()
    assert "unknown whether" in harness.message
    assert UID in harness.cluster.objects[harness.path]["metadata"]["annotations"][STAMP]


@in_virtual_time
async def test_a_permission_lost_after_a_lost_response_leaves_the_change_unknown() -> None:
    harness = await approved(action=SCALE)
    harness.cluster.faults["patch"].append(LostResponse())
    step = await harness.reconcile()
    assert step.requeue_at is not None
    await harness.until(step.requeue_at)
    harness.cluster.faults["patch"].append(forbidden())
    harness.cluster.faults["get"].extend([forbidden()] * 9)
    await harness.reconcile()
    assert harness.condition("Executed") == "False/Forbidden"
    assert "unknown whether" in harness.message


@pytest.mark.parametrize(
    ("answer", "reason", "words"),
    [
        (not_found('pods "web-abc-1"'), "TargetNotFound", "the command did not run"),
        (ApiError("page not found", code=404), "Invalid", "page not found"),
    ],
    ids=["the API server's", "somebody's on the way"],
)
@in_virtual_time
async def test_a_command_rejected_with_404_reports_by_whom(
    answer: ApiError, reason: str, words: str
) -> None:
    harness = await approved(pod(), action="kubectl exec web-abc-1 -- date")
    harness.cluster.endings.append(answer)
    step = await harness.reconcile()
    assert step.requeue_at is None
    assert harness.condition("Executed") == f"False/{reason}"
    assert words in harness.message
    assert "all the same" not in harness.message


@in_virtual_time
async def test_a_rejected_change_is_not_reported_as_applied() -> None:
    harness = await approved(action=SCALE)
    harness.cluster.faults["patch"].append(forbidden())
    await harness.reconcile()
    assert harness.condition("Executed") == "False/Forbidden"
    assert "all the same" not in harness.message
    assert harness.request.status.result is not None
    assert not harness.request.status.result.changed
