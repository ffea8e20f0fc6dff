"""RollbackRollout: what is written, and that it is written once."""

import copy

import pytest

from countersign.errors import ApiError, StaleError
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.outcome import StepContext
from tests.support.fakes.api_server import LostResponse
from tests.support.for_each import for_each
from tests.support.objects.builders import UID
from tests.support.objects.rollout_history import KINDS, NUMBER, THREE, RolloutHistory, template
from tests.support.virtual_time import START

STAMPED = StepContext(UID, START)
CAUSE = "kubernetes.io/change-cause"


# --- What is written ------------------------------------------------------------------------------


@for_each("kind", KINDS)
async def test_nothing_of_the_current_template_is_left(kind: str) -> None:
    new = template("web:2", NEW="x")
    new["metadata"]["annotations"] = {"kubectl.kubernetes.io/restartedAt": "now"}
    new["spec"] |= {"nodeSelector": {"disk": "ssd"}, "volumes": [{"name": "v", "emptyDir": {}}]}
    history = RolloutHistory(kind, template("web:1"), new)
    await history.execute(await history.plan())
    assert history.live["spec"]["template"] == template("web:1")


async def test_a_deployment_gets_the_annotations_of_that_time_but_for_those_that_stay() -> None:
    now = {CAUSE: "third", "only-now": "x", STAMP: "old-uid", NUMBER: "3"}
    now |= {"kubectl.kubernetes.io/last-applied-configuration": "{}"}
    history = RolloutHistory("Deployment", *THREE, annotations=now)
    then = {CAUSE: "second", "only-then": "y", STAMP: "forged"}
    history.keepers[1] = history.keep(2, THREE[1], **then)
    step = await history.plan()
    changes = {change.field: (change.before, change.after) for change in step.changes}
    assert changes[f"metadata.annotations[{CAUSE}]"] == ("third", "second")
    assert changes["metadata.annotations.only-now"] == ("x", None)
    assert changes["metadata.annotations.only-then"] == (None, "y")
    assert len([field for field in changes if "annotations" in field]) == 3
    await history.execute(step)
    assert history.live["metadata"]["annotations"] == {
        CAUSE: "second",
        "only-then": "y",
        STAMP: f"{UID},old-uid",
        NUMBER: "3",
        "kubectl.kubernetes.io/last-applied-configuration": "{}",
    }


@for_each("kind", ["StatefulSet", "DaemonSet"])
async def test_other_kinds_keep_their_annotations(kind: str) -> None:
    history = RolloutHistory(kind, *THREE, annotations={CAUSE: "third"})
    await history.execute(await history.plan())
    assert history.live["metadata"]["annotations"] == {CAUSE: "third", STAMP: UID}


# --- Once -----------------------------------------------------------------------------------------


@for_each("kind", KINDS)
async def test_a_second_run_finds_the_stamp_though_the_revisions_were_renumbered(
    kind: str,
) -> None:
    history = RolloutHistory(kind, *THREE)
    step = await history.plan()
    history.cluster.faults["patch"].append(LostResponse())
    with pytest.raises(ApiError):
        await history.execute(step)
    history.renumber(2, 4)
    history.cluster.calls.clear()
    outcome = await history.execute(step)
    assert (outcome.changed, outcome.earlier) == (True, True)
    assert history.image == "web:2"
    assert history.cluster.calls == ["get"]  # The revisions are not even read.


@for_each("kind", KINDS)
async def test_a_revision_that_is_gone_makes_the_plan_stale(kind: str) -> None:
    history = RolloutHistory(kind, *THREE)
    step = await history.plan_to(1)
    history.cluster.vanish(history.keepers[0])
    with pytest.raises(StaleError, match="no revision 1; it has 2, 3"):
        await history.execute(step)
    assert history.image == "web:3"


async def test_a_revision_that_was_rewritten_makes_the_plan_stale() -> None:
    for rewritten in (template("evil"), template("web:2", DB_PASSWORD="other")):
        history = RolloutHistory(
            "Deployment", template("web:2", DB_PASSWORD="x"), template("web:3")
        )
        step = await history.plan()
        history.cluster.change(
            history.keepers[0], lambda live, to=rewritten: live["spec"].update(template=to)
        )
        with pytest.raises(StaleError, match="has changed since the plan"):
            await history.execute(step)
        assert history.image == "web:3"


@for_each("kind", KINDS)
async def test_a_template_that_was_changed_meanwhile_makes_the_plan_stale(kind: str) -> None:
    history = RolloutHistory(kind, *THREE)
    step = await history.plan_to(1)
    history.cluster.change(
        history.path, lambda live: live["spec"].update(template=template("web:4"))
    )
    history.keep(4, template("web:4"))
    with pytest.raises(StaleError):
        await history.execute(step)
    assert history.image == "web:4"


@for_each("kind", KINDS)
async def test_a_status_that_was_updated_meanwhile_makes_no_difference(kind: str) -> None:
    history = RolloutHistory(kind, *THREE)
    step = await history.plan()
    history.cluster.change(history.path, lambda live: live["status"].update(replicas=9))
    assert (await history.execute(step)).changed
    assert history.image == "web:2"


async def test_progress_follows_the_rollout_and_a_deleted_workload_is_a_failure() -> None:
    history = RolloutHistory("Deployment", *THREE)
    step = await history.plan()
    assert step.operation.progress(step.planned, history.live).state == "done"
    live = copy.deepcopy(history.live)
    live["status"]["updatedReplicas"] = 0
    assert step.operation.progress(step.planned, live).state == "underway"
    assert step.operation.gone(step.planned).state == "deleted"
