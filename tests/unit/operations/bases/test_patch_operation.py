"""An operation is executed exactly once, whatever the harness does meanwhile."""

import copy
from collections.abc import Callable
from typing import Any

import pytest

from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError, ConflictError, RejectedError, StaleError
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.operation import Operation
from countersign.operations.model.outcome import StepContext, Trace
from countersign.operations.restart_rollout import RESTARTED_AT
from tests.support.fakes.api_server import EXECUTOR, LostResponse, conflict, forbidden
from tests.support.for_each import for_each
from tests.support.harnesses.operation import OperationHarness
from tests.support.objects.builders import UID, after, operation, workload
from tests.support.objects.builders import step as step_of
from tests.support.virtual_time import START

SCALE, RESTART = operation(replicas=5), operation()
OTHERS = [f"00000000-0000-4000-8000-{number:012d}" for number in range(12)]


class Harness(OperationHarness):
    """One Deployment, and an operation on it."""

    def __init__(self, of: Operation = SCALE, **live: Any) -> None:
        super().__init__(of, workload(**live))

    def stamps(self) -> list[str]:
        return str(self.live["metadata"]["annotations"].get(STAMP, "")).split(",")

    def happens(self, how: Callable[[JsonObject], None]) -> Callable[[], None]:
        return lambda: self.cluster.change(self.path, how)


def update_status(live: JsonObject) -> None:
    live["status"]["observedGeneration"] = live["status"].get("observedGeneration", 0) + 1


def scale_to(replicas: int) -> Callable[[JsonObject], None]:
    def change(live: JsonObject) -> None:
        live["spec"]["replicas"] = replicas

    return change


def recreate(live: JsonObject) -> None:
    live["metadata"]["uid"] = "another-uid"


# --- Planning -------------------------------------------------------------------------------------


async def test_planning_takes_one_read_and_one_dry_run_and_changes_nothing() -> None:
    harness = Harness()
    before = copy.deepcopy(harness.live)
    await SCALE.plan(harness.api)
    assert harness.cluster.calls == ["get", "dry-run"]
    assert harness.cluster.asked_as == {EXECUTOR}
    assert harness.live == before


async def test_the_draft_names_the_exact_object_that_was_read() -> None:
    harness = Harness(annotations={STAMP: OTHERS[0]})
    draft = await SCALE.plan(harness.api)
    metadata = harness.live["metadata"]
    assert draft.target.uid == metadata["uid"]
    assert draft.target.resource_version == metadata["resourceVersion"]
    assert draft.target.executed == OTHERS[0]
    assert (draft.target.kind, draft.target.namespace, draft.target.name) == (
        "Deployment",
        "shop",
        "web",
    )
    assert draft.undo == operation(replicas=3)


async def test_planning_fails_if_the_operation_rejects_the_target() -> None:
    harness = Harness(operation(replicas=5, current=9))
    with pytest.raises(RejectedError):
        await harness.of.plan(harness.api)


async def test_a_plan_that_changes_nothing_needs_no_dry_run() -> None:
    harness = Harness(operation(replicas=3))
    plan = await harness.plan()
    assert plan.changes == ()
    await harness.of.plan(harness.api)
    assert harness.cluster.calls == ["get"]


@for_each("of", [SCALE, RESTART])
async def test_the_dry_run_is_the_same_patch_except_for_stamp_and_time(of: Operation) -> None:
    harness = Harness(of)
    plan = await harness.plan()
    await of.plan(harness.api)
    await harness.execute(plan)
    assert harness.cluster.calls == ["get", "dry-run", "patch"]
    rehearsed, done = harness.cluster.bodies
    assert done["metadata"]["annotations"].pop(STAMP) == UID
    assert rehearsed["metadata"]["annotations"].pop(STAMP) not in ("", UID)
    for body in (rehearsed, done):
        if of is RESTART:
            assert body["spec"]["template"]["metadata"]["annotations"].pop(RESTARTED_AT)
    assert rehearsed == done


async def test_a_rejection_of_the_dry_run_is_passed_on() -> None:
    harness = Harness()
    harness.cluster.faults["dry-run"].append(forbidden())
    with pytest.raises(ApiError) as caught:
        await SCALE.plan(harness.api)
    assert caught.value.code == 403


async def test_a_target_that_changes_between_read_and_dry_run_is_read_again() -> None:
    harness = Harness()
    harness.cluster.faults["dry-run"].append(harness.happens(update_status))
    await SCALE.plan(harness.api)
    assert harness.cluster.calls == ["get", "dry-run", "get", "dry-run"]
    harness.cluster.faults["dry-run"].extend([conflict()] * 2)
    with pytest.raises(ApiError, match="keeps changing") as caught:
        await SCALE.plan(harness.api)
    assert isinstance(caught.value, ConflictError)


# --- Execution ------------------------------------------------------------------------------------


@for_each("of", [SCALE, RESTART])
async def test_an_untouched_target_takes_one_patch_and_nothing_else(of: Operation) -> None:
    harness = Harness(of)
    plan = await harness.plan()
    outcome = await harness.execute(plan)
    assert harness.cluster.calls == ["patch"]
    assert (outcome.changed, outcome.earlier) == (True, False)
    assert outcome.live == harness.live
    assert harness.stamps() == [UID]


async def test_the_patch_has_the_targets_uid_and_version_as_preconditions() -> None:
    harness = Harness()
    plan = await harness.plan()
    await harness.execute(plan)
    [body] = harness.cluster.bodies
    assert body["metadata"]["uid"] == plan.target.uid
    assert body["metadata"]["resourceVersion"] == plan.target.resource_version
    assert body["spec"] == {"replicas": 5}


async def test_a_second_run_finds_the_stamp_and_changes_nothing() -> None:
    harness = Harness(RESTART)
    plan = await harness.plan()
    await harness.execute(plan)
    after_first = copy.deepcopy(harness.live)
    outcome = await harness.execute(plan)
    assert (outcome.changed, outcome.earlier) == (True, True)
    assert harness.live == after_first
    assert harness.cluster.journal == ["effect"]


async def test_a_second_run_keeps_later_changes_by_users() -> None:
    harness = Harness()
    plan = await harness.plan()
    await harness.execute(plan)
    harness.cluster.change(harness.path, scale_to(8))
    outcome = await harness.execute(plan)
    assert outcome.earlier
    assert harness.live["spec"]["replicas"] == 8


async def test_a_change_whose_response_was_lost_is_found() -> None:
    harness = Harness()
    plan = await harness.plan()
    harness.cluster.faults["patch"].append(LostResponse())
    with pytest.raises(ApiError, match="connection reset"):
        await harness.execute(plan)
    outcome = await harness.execute(plan)
    assert outcome.earlier
    assert harness.cluster.journal == ["effect"]


async def test_two_concurrent_runs_make_one_change() -> None:
    harness = Harness(RESTART)
    plan = await harness.plan()

    def the_other_was_first() -> None:
        context = {STAMP: UID}
        harness.cluster.change(
            harness.path, lambda live: live["metadata"]["annotations"].update(context)
        )

    harness.cluster.faults["patch"].append(the_other_was_first)
    outcome = await harness.execute(plan)
    assert outcome.earlier
    assert harness.cluster.journal == []
    assert harness.cluster.calls == ["patch", "get"]


async def test_a_target_whose_status_changed_is_patched_at_its_new_version() -> None:
    harness = Harness()
    plan = await harness.plan()
    harness.cluster.change(harness.path, update_status)
    version = harness.live["metadata"]["resourceVersion"]
    outcome = await harness.execute(plan)
    assert harness.cluster.calls == ["patch", "get", "patch"]
    assert harness.cluster.bodies[1]["metadata"]["resourceVersion"] == version
    assert (outcome.changed, outcome.earlier) == (True, False)
    assert harness.live["spec"]["replicas"] == 5


CHANGED: dict[str, tuple[Operation, Callable[[JsonObject], None], str]] = {
    "somebody scaled it": (SCALE, scale_to(4), r"\(now: spec\.replicas: 4\)"),
    "somebody scaled it to that very number": (SCALE, scale_to(5), "spec.replicas"),
    "somebody restarted it": (
        RESTART,
        lambda live: live["spec"]["template"]["metadata"]["annotations"].update(
            {RESTARTED_AT: "2026-03-01T11:00:00Z"}
        ),
        "restartedAt",
    ),
    "somebody paused it": (RESTART, lambda live: live["spec"].update(paused=True), "paused"),
    "the precondition holds no longer": (
        operation(replicas=5, current=3),
        scale_to(4),
        "has 4 replicas, not 3",
    ),
    "it was deleted and recreated": (SCALE, recreate, "deleted and recreated"),
}


@for_each("what", CHANGED)
async def test_a_plan_that_would_now_change_the_target_differently_is_stale(what: str) -> None:
    of, change, words = CHANGED[what]
    harness = Harness(of)
    plan = await harness.plan()
    harness.cluster.change(harness.path, change)
    with pytest.raises(StaleError, match=words):
        await harness.execute(plan)
    assert harness.cluster.journal == []
    assert STAMP not in harness.live["metadata"]["annotations"]


async def test_a_target_that_was_created_again_with_the_same_stamp_is_ours() -> None:
    harness = Harness()
    plan = await harness.plan()
    await harness.execute(plan)
    harness.cluster.change(harness.path, recreate)  # A backup that was restored, stamp and all.
    outcome = await harness.execute(plan)
    assert outcome.earlier


async def test_a_target_that_keeps_changing_is_given_up_after_five_tries_as_a_conflict() -> None:
    harness = Harness()
    plan = await harness.plan()
    harness.cluster.faults["patch"].extend([conflict()] * 9)
    with pytest.raises(ApiError, match="keeps changing") as caught:
        await harness.execute(plan)
    assert caught.value.code == 409
    assert harness.cluster.count("patch") == 5
    assert harness.cluster.journal == []


async def test_any_other_error_is_raised_immediately() -> None:
    harness = Harness()
    plan = await harness.plan()
    harness.cluster.faults["patch"].append(forbidden())
    with pytest.raises(ApiError) as caught:
        await harness.execute(plan)
    assert caught.value.code == 403
    assert harness.cluster.calls == ["patch"]


async def test_a_deleted_target_is_not_found() -> None:
    harness = Harness()
    plan = await harness.plan()
    harness.cluster.vanish(harness.path)
    with pytest.raises(ApiError) as caught:
        await harness.execute(plan)
    assert caught.value.code == 404


@for_each("of", [SCALE, RESTART])
async def test_a_change_that_someone_has_reverted_is_not_made_again(of: Operation) -> None:
    harness = Harness(of)
    plan = await harness.plan()
    harness.cluster.change(harness.path, update_status)
    with pytest.raises(StaleError, match="was changed as approved, and has since been reverted"):
        await harness.execute(plan, StepContext(UID, START, applied=True))
    assert harness.effects() == 0


# --- Stamps ---------------------------------------------------------------------------------------


async def test_a_stamp_survives_the_stamps_of_other_requests() -> None:
    harness = Harness()
    plan = await harness.plan()
    await harness.execute(plan)
    for number, other in enumerate(OTHERS[:7]):
        harness.of = operation(replicas=10 + number)
        other_plan = await harness.plan()
        await harness.execute(other_plan, StepContext(other, after(number)))
    assert harness.stamps() == [*reversed(OTHERS[:7]), UID]
    outcome = await harness.execute(plan)
    assert outcome.earlier
    assert harness.live["spec"]["replicas"] == 16


async def test_the_list_of_stamps_is_bounded_and_keeps_the_latest() -> None:
    harness = Harness()
    for number, other in enumerate(OTHERS):
        harness.of = operation(replicas=10 + number)
        plan = await harness.plan()
        await harness.execute(plan, StepContext(other, after(number)))
    assert harness.stamps() == list(reversed(OTHERS))[:8]


async def test_a_stamp_that_someone_else_put_there_meanwhile_is_kept() -> None:
    harness = Harness(RESTART)
    plan = await harness.plan()
    harness.cluster.change(
        harness.path, lambda live: live["metadata"]["annotations"].update({STAMP: OTHERS[0]})
    )
    await harness.execute(plan)
    assert harness.stamps() == [UID, OTHERS[0]]


async def test_an_annotation_that_is_not_our_stamp_does_not_block_the_patch() -> None:
    for odd in ("x" * 600, "", ",,,", "a,b"):
        harness = Harness(annotations={STAMP: odd})
        plan = await harness.plan()
        await harness.execute(plan)
        assert harness.stamps()[0] == UID
        assert len(harness.live["metadata"]["annotations"][STAMP]) <= 512


async def test_a_uid_within_another_is_not_a_stamp() -> None:
    harness = Harness(annotations={STAMP: UID + "0"})
    plan = await harness.plan()
    outcome = await harness.execute(plan)
    assert not outcome.earlier


async def test_a_target_shows_whether_the_request_was_executed_on_it() -> None:
    harness = Harness()
    plan = await harness.plan()
    assert await harness.trace(plan) is Trace.NONE
    await harness.execute(plan)
    assert await harness.trace(plan) is Trace.DONE
    harness.cluster.put(workload(uid="another-uid"))
    assert await harness.trace(plan) is Trace.GONE
    harness.cluster.vanish(harness.path)
    assert await harness.trace(plan) is Trace.GONE
    assert await harness.trace(step_of(SCALE, uid=None)) is Trace.NONE, "it was to be created"


# --- Nothing to change ----------------------------------------------------------------------------


async def test_where_nothing_is_to_change_nothing_is_sent() -> None:
    harness = Harness(operation(replicas=3))
    plan = await harness.plan()
    outcome = await harness.execute(plan)
    assert harness.cluster.calls == ["get"]
    assert (outcome.changed, outcome.live) == (False, harness.live)


@for_each("change", [scale_to(4), recreate])
async def test_a_plan_without_changes_is_stale_if_it_would_now_change_something(
    change: Callable[[JsonObject], None],
) -> None:
    harness = Harness(operation(replicas=3))
    plan = await harness.plan()
    harness.cluster.change(harness.path, change)
    with pytest.raises(StaleError):
        await harness.execute(plan)


# --- Where it is ----------------------------------------------------------------------


@for_each(
    ("kind", "plural"),
    [
        ("Deployment", "deployments"),
        ("StatefulSet", "statefulsets"),
        ("ReplicaSet", "replicasets"),
    ],
)
async def test_the_target_is_looked_for_where_its_kind_is_kept(kind: str, plural: str) -> None:
    harness = Harness(operation(kind, replicas=5), kind=kind)
    plan = await harness.plan()
    path = (await harness.execute(plan)).watched
    assert path is not None
    assert (path.api_version, path.plural, path.namespace, path.name) == (
        "apps/v1",
        plural,
        "shop",
        "web",
    )
