"""DeletePod deletes exactly the pod that was approved, and no other."""

from typing import Any

import pytest

from countersign.cluster.interface import JsonObject
from countersign.errors import AbsentError, ApiError, RejectedError, StaleError
from countersign.operations.bases.delete_operation import TRIES
from countersign.operations.delete_pod import DeletePodParameters
from tests.support.fakes.api_server import LostResponse, conflict, forbidden, not_found, unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.operation import OperationHarness, on, pod, recreated


class Harness(OperationHarness):
    """One pod, and DeletePod."""

    def __init__(self, live: JsonObject | None = None, **parameters: Any) -> None:
        given = DeletePodParameters(**parameters) if parameters else None
        of = on("DeletePod", "Pod", "web-abc-1", parameters=given)
        super().__init__(of)
        self.path = self.cluster.put(live or pod())


def touch(live: JsonObject) -> None:
    live["status"]["conditions"] = [{"type": "Ready", "status": "False"}]


# --- Planning -------------------------------------------------------------------------------------


async def test_planning_reads_the_pod_and_tries_its_deletion() -> None:
    harness = Harness()
    draft = await harness.of.plan(harness.api)
    uid = harness.cluster.objects[harness.path]["metadata"]["uid"]
    assert harness.cluster.calls == ["get", "dry-run"]
    assert harness.cluster.bodies == [{"preconditions": {"uid": uid}}]
    assert harness.path in harness.cluster.objects
    assert (draft.target.uid, draft.undo) == (uid, None)
    [change] = draft.changes
    assert (change.field, change.after) == ("pod", None)
    assert change.before == "Running, of ReplicaSet web-abc: a new one is made"
    assert draft.summary == "Delete Pod shop/web-abc-1"


@for_each(
    ("live", "words"),
    [
        (pod(owner=None), "Running, no controller: it does not come back"),
        (pod(empty_dir=True), "its emptyDir data is lost"),
        (pod(phase="Failed"), "Failed, of ReplicaSet"),
        (pod(annotations={"kubernetes.io/config.mirror": "x"}), "only its mirror image goes"),
        (
            pod(owner={"kind": "Job", "name": "backup", "controller": True}),
            "of Job backup, which decides",
        ),
        (pod(owner={"kind": "Thing", "name": "x"}), "no controller"),
    ],
)
async def test_the_plan_reports_what_becomes_of_the_pod(live: JsonObject, words: str) -> None:
    draft = await Harness().of.plan(Harness(live).api)
    assert words in (draft.changes[0].before or "")


async def test_the_summary_warns_of_a_pod_that_does_not_come_back() -> None:
    draft = await Harness(force=True).of.plan(Harness(pod(owner=None), force=True).api)
    assert draft.summary == (
        "Delete Pod shop/web-abc-1 immediately, without waiting for its node (no controller "
        "recreates it)"
    )


async def test_force_and_a_grace_period_contradict_each_other() -> None:
    harness = Harness(force=True, grace_period_seconds=5)
    with pytest.raises(RejectedError, match="Remove one of them"):
        await harness.plan()


@for_each(
    ("parameters", "seconds"),
    [
        ({}, None),
        ({"grace_period_seconds": 5}, 5),
        ({"grace_period_seconds": 0}, 1),
        ({"force": True}, 0),
        ({"force": True, "grace_period_seconds": 0}, 0),
    ],
)
async def test_the_grace_period_is_kubectls(
    parameters: dict[str, Any], seconds: int | None
) -> None:
    harness = Harness(**parameters)
    await harness.execute(await harness.plan())
    assert harness.cluster.bodies[0].get("gracePeriodSeconds") == seconds


async def test_a_rejection_of_the_dry_run_is_passed_on() -> None:
    harness = Harness()
    harness.cluster.faults["dry-run"].append(forbidden())
    with pytest.raises(ApiError):
        await harness.plan()


async def test_a_pod_that_is_being_deleted_already_needs_nothing() -> None:
    harness = Harness(pod(deletionTimestamp="x", deletionGracePeriodSeconds=30))
    step = await harness.plan()
    assert step.changes == ()
    outcome = await harness.execute(step)
    assert (outcome.changed, outcome.watched) == (False, harness.path)
    assert harness.cluster.calls == ["get"]


async def test_force_ends_a_pod_that_hangs_in_its_deletion() -> None:
    harness = Harness(pod(deletionTimestamp="x", deletionGracePeriodSeconds=30), force=True)
    step = await harness.plan()
    assert step.changes
    assert (await harness.execute(step)).changed
    assert harness.path not in harness.cluster.objects


# --- Execution ------------------------------------------------------------------------------------


async def test_the_deletion_names_the_uid_and_the_version_that_were_compared() -> None:
    harness = Harness()
    metadata = harness.cluster.objects[harness.path]["metadata"]
    outcome = await harness.execute(await harness.plan())
    assert harness.cluster.calls == ["get", "delete"]
    assert harness.cluster.bodies[0]["preconditions"] == {
        "uid": metadata["uid"],
        "resourceVersion": metadata["resourceVersion"],
    }
    assert outcome.changed
    assert outcome.watched == harness.path


async def test_an_unscheduled_pod_is_gone_immediately_although_the_response_is_the_pod() -> None:
    harness = Harness(pod(node=""))
    outcome = await harness.execute(await harness.plan())
    assert harness.cluster.calls == ["get", "delete", "get"]
    assert (outcome.changed, outcome.watched, outcome.live) == (True, None, None)


async def test_a_pod_that_takes_its_time_is_watched_until_it_is_gone() -> None:
    harness = Harness()
    harness.cluster.lingering = True
    step = await harness.plan()
    outcome = await harness.execute(step)
    assert outcome.watched == harness.path
    assert outcome.live is not None
    assert step.operation.progress(step.planned, outcome.live).state == "underway"
    assert step.operation.gone(step.planned).state == "done"
    again = await harness.execute(step)
    assert (again.changed, again.message) == (False, "it is already being deleted")
    assert harness.effects() == 1


async def test_finalizers_that_hold_it_are_named() -> None:
    harness = Harness(pod(finalizers=["example.com/hold", "b", "c", "d"]))
    step = await harness.plan()
    outcome = await harness.execute(step)
    assert outcome.live is not None
    assert "example.com/hold, b, c)" in step.operation.progress(step.planned, outcome.live).message


async def test_a_pod_of_the_same_name_means_that_it_is_gone() -> None:
    harness = Harness()
    step = await harness.plan()
    recreated(harness.path, harness.cluster)
    assert (
        step.operation.progress(step.planned, harness.cluster.objects[harness.path]).state == "done"
    )
    outcome = await harness.execute(step)
    assert (outcome.changed, outcome.watched, outcome.message) == (
        False,
        None,
        "it was already deleted",
    )
    assert harness.path in harness.cluster.objects
    assert harness.effects() == 0


async def test_a_pod_that_is_already_gone_counts_as_deleted() -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.vanish(harness.path)
    outcome = await harness.execute(step)
    assert (outcome.changed, outcome.watched, outcome.message) == (
        False,
        None,
        "it was already deleted",
    )


async def test_a_pod_that_goes_between_read_and_deletion_is_gone() -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.faults["delete"].append(lambda: harness.cluster.vanish(harness.path))
    assert not (await harness.execute(step)).changed


async def test_a_pod_that_is_replaced_between_read_and_deletion_survives() -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.faults["delete"].append(lambda: recreated(harness.path, harness.cluster))
    assert not (await harness.execute(step)).changed
    assert harness.path in harness.cluster.objects


async def test_a_status_that_moves_meanwhile_is_read_again() -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.faults["delete"].append(lambda: harness.cluster.change(harness.path, touch))
    assert (await harness.execute(step)).changed
    assert harness.cluster.calls == ["get", "delete", "get", "delete"]


async def test_a_pod_that_keeps_changing_ends_in_a_conflict() -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.faults["delete"].extend([conflict()] * TRIES)
    with pytest.raises(ApiError) as caught:
        await harness.execute(step)
    assert caught.value.code == 409
    assert harness.cluster.count("delete") == TRIES


async def test_a_pod_that_lost_its_controller_since_is_not_deleted() -> None:
    harness = Harness()
    step = await harness.plan()

    def orphan(live: JsonObject) -> None:
        live["metadata"]["ownerReferences"] = []

    harness.cluster.change(harness.path, orphan)
    with pytest.raises(StaleError, match="does not come back"):
        await harness.execute(step)
    assert harness.effects() == 0


async def test_a_pod_that_changes_between_read_and_deletion_is_compared_again() -> None:
    harness = Harness()
    step = await harness.plan()

    def orphan(live: JsonObject) -> None:
        live["metadata"]["ownerReferences"] = []

    harness.cluster.faults["delete"].append(lambda: harness.cluster.change(harness.path, orphan))
    with pytest.raises(StaleError):
        await harness.execute(step)
    assert harness.path in harness.cluster.objects


@for_each("verb", ["get", "delete"])
@for_each("fault", [unavailable(), ApiError("429", code=429), forbidden()])
async def test_errors_of_the_server_are_passed_on(verb: str, fault: ApiError) -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.faults[verb].append(fault)
    with pytest.raises(ApiError) as caught:
        await harness.execute(step)
    assert caught.value is fault
    assert (await harness.execute(step)).changed


@for_each("lingering", [False, True])
async def test_the_next_run_finds_the_object_deleted_after_a_lost_response(lingering: bool) -> None:
    harness = Harness()
    harness.cluster.lingering = lingering
    step = await harness.plan()
    harness.cluster.faults["delete"].append(LostResponse())
    with pytest.raises(ApiError):
        await harness.execute(step)
    outcome = await harness.execute(step)
    assert not outcome.changed
    assert harness.effects() == 1


async def test_a_404_on_planning_is_passed_on() -> None:
    harness = Harness()
    harness.cluster.vanish(harness.path)
    with pytest.raises(ApiError) as caught:
        await harness.plan()
    assert isinstance(caught.value, AbsentError)
    assert isinstance(not_found(), AbsentError)
