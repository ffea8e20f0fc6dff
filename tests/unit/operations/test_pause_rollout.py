"""PauseRollout and ResumeRollout: a Deployment waits, goes on, and is watched then."""

from typing import Any

from countersign.operations.model.plan_step import PlanStep
from countersign.operations.objects.rollout_status import change_progress
from tests.support.for_each import for_each
from tests.support.harnesses.patch_operations import asked, done
from tests.support.objects.builders import step as step_of
from tests.support.objects.builders import workload

PAUSE, RESUME = asked("PauseRollout"), asked("ResumeRollout")
RUNNING, PAUSED = workload(), workload(paused=True)


def test_a_deployment_is_paused() -> None:
    PAUSE.check(RUNNING)
    [change] = PAUSE.changes(RUNNING)
    assert (change.field, change.before, change.after) == ("spec.paused", "false", "true")
    assert done(PAUSE, RUNNING)["spec"] == RUNNING["spec"] | {"paused": True}
    assert PAUSE.summary(RUNNING) == "Pause the rollout of Deployment shop/web"
    assert PAUSE.undo(RUNNING) == RESUME


def test_a_paused_deployment_is_resumed() -> None:
    RESUME.check(PAUSED)
    [change] = RESUME.changes(PAUSED)
    assert (change.field, change.before, change.after) == ("spec.paused", "true", "false")
    assert done(RESUME, PAUSED)["spec"].get("paused") is None
    assert RESUME.summary(PAUSED) == "Resume the rollout of Deployment shop/web"
    assert RESUME.undo(PAUSED) == PAUSE


def test_pausing_a_paused_deployment_changes_nothing() -> None:
    assert PAUSE.changes(PAUSED) == ()
    assert PAUSE.undo(PAUSED) is None
    assert PAUSE.summary(PAUSED) == "The rollout of Deployment shop/web is already paused"


@for_each("spec", [{}, {"paused": False}, {"paused": None}])
def test_resuming_a_deployment_that_is_not_paused_changes_nothing(spec: dict[str, Any]) -> None:
    live = workload(**spec)
    assert RESUME.changes(live) == ()
    assert RESUME.undo(live) is None
    assert RESUME.summary(live) == "The rollout of Deployment shop/web is not paused"


def test_what_was_held_back_is_waited_for() -> None:
    live = workload()
    live["status"]["updatedReplicas"] = 1
    assert step_of(RESUME).operation.progress(step_of(RESUME).planned, live).state == "underway"
    live["status"]["updatedReplicas"] = 3
    assert step_of(RESUME).operation.progress(step_of(RESUME).planned, live).state == "done"


def set_image(kind: str) -> PlanStep:
    images = [{"container": "main", "image": "web:2"}]
    return step_of(asked("SetImage", kind, setImage={"images": images}), changes=())


@for_each("of", [PAUSE, RESUME])
def test_a_paused_deployment_has_nothing_to_wait_for(of: Any) -> None:
    live = workload(paused=True)
    live["status"] |= {"observedGeneration": 0, "updatedReplicas": 1}
    progress = of.progress(step_of(of, changes=()).planned, live)
    assert (progress.state, "paused" in progress.message) == ("done", True)


@for_each("kind", ["StatefulSet", "DaemonSet"])
def test_pods_that_change_only_when_deleted_are_not_waited_for(kind: str) -> None:
    live = workload(kind, updateStrategy={"type": "OnDelete"})
    live["status"] = {}
    progress = change_progress(set_image(kind), live)
    assert (progress.state, "OnDelete" in progress.message) == ("done", True)


@for_each("kind", ["DaemonSet", "StatefulSet", "ReplicaSet"])
def test_only_a_deployment_can_be_paused(kind: str) -> None:
    live = workload(kind, paused=True)
    live["status"] = {}
    assert change_progress(set_image(kind), live).state == "underway"
