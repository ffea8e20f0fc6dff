"""Argo Rollouts: the commands, what a plan is bound to, and interrupted executions."""

from datetime import UTC, datetime
from typing import Any

import pytest

from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import Resource
from countersign.errors import ApiError, RejectedError, StaleError, is_transient
from countersign.operations.bases.stamp import STAMP
from countersign.operations.impact.blast_radius import measure
from countersign.operations.model.operation import Operation
from countersign.operations.model.outcome import Trace
from countersign.operations.objects.argo_rollout import ArgoRollout
from countersign.parsing import parse
from countersign.parsing.rejection import Rejection
from countersign.parsing.render import render
from tests.support.for_each import for_each
from tests.support.harnesses.operation import OperationHarness, patch
from tests.support.objects.builders import UID, workload

API_VERSION = "argoproj.io/v1alpha1"
PAUSED = {"controllerPause": True, "pauseConditions": [{"reason": "CanaryPauseStep"}]}
RUNNING = {"controllerPause": False, "pauseConditions": [], "currentStepIndex": 0}
ABORTED = {**RUNNING, "abort": True}
INCONCLUSIVE = {"canary": {"currentStepAnalysisRunStatus": {"status": "Inconclusive"}}}


def read(words: str) -> Any:
    return parse(f"kubectl argo rollouts {words}")


def harness(words: str, status: JsonObject | None = None, **spec: Any) -> OperationHarness:
    """A canary at its first pause, unless ``status`` differs."""
    made = OperationHarness(read(f"{words} web -n shop"))
    made.cluster.custom += (Resource("Rollout", API_VERSION, "rollouts"),)
    strategy = {"canary": {"steps": [{"setWeight": 50}, {"pause": {}}, {"pause": {}}]}}
    hashes = {"currentPodHash": "new", "stableRS": "old", "observedGeneration": "1"}
    made.path = made.cluster.put(
        {
            "apiVersion": API_VERSION,
            "kind": "Rollout",
            "metadata": {"name": "web", "namespace": "shop", "generation": 1},
            "spec": {"replicas": 4, "strategy": strategy, **spec},
            "status": {**hashes, **PAUSED, "currentStepIndex": 1, **(status or {})},
        }
    )
    return made


def report(made: OperationHarness, **status: Any) -> None:
    made.cluster.change(made.path, lambda live: live["status"].update(status))


def stamp(made: OperationHarness) -> None:
    """What an attempt leaves that is interrupted between its two writes."""
    made.cluster.change(made.path, lambda live: live["metadata"].update(annotations={STAMP: UID}))


@for_each("words", ["abort web", "retry rollout web", "promote web --full", "restart web"])
def test_a_command_is_written_as_users_type_it(words: str) -> None:
    operation = read(words)
    assert isinstance(operation, Operation), operation
    assert (operation.one.kind, operation.one.name) == ("Rollout", "web")
    assert render(operation) == f"kubectl argo rollouts {words}"


@for_each(
    ("words", "says"),
    [
        ("retry experiment web", "Experiments are not supported"),
        ("undo web", "Write abort, retry, promote or restart"),
        ("get rollout web", "changes nothing"),
        ("abort web --full", "--full"),
    ],
)
def test_other_commands_are_rejected(words: str, says: str) -> None:
    rejection = read(words)
    assert isinstance(rejection, Rejection)
    assert says in rejection.message


@for_each(
    ("status", "step", "risk"),
    [({}, 1, "medium"), (RUNNING, 1, "high"), (INCONCLUSIVE, 2, "high")],
)
async def test_a_promotion_ends_a_pause_or_skips_a_step(
    status: JsonObject, step: int, risk: str
) -> None:
    made = harness("promote", status)
    assert made.of.risk(made.live)[0] == risk
    await made.execute(await made.plan())
    assert made.live["status"]["currentStepIndex"] == step
    assert "pauseConditions" not in made.live["status"]


@for_each(
    ("words", "status", "says"),
    [
        ("abort", {"stableRS": "new"}, "no update in progress"),
        ("abort", {"currentPodHash": ""}, "has not reported"),
        ("promote", ABORTED, "retry it first"),
        ("promote", {"pauseConditions": []}, "is not waiting"),
    ],
)
async def test_a_command_that_cannot_work_is_rejected(
    words: str, status: JsonObject, says: str
) -> None:
    with pytest.raises(RejectedError, match=says):
        await harness(words, status).plan()


@for_each("words", ["abort", "promote", "promote --full", "restart", "retry"])
async def test_an_approval_applies_to_one_revision_and_step(words: str) -> None:
    for later in ({"currentPodHash": "newer"}, {"currentStepIndex": 2}, {"stableRS": "other"}):
        made = harness(words, ABORTED if words == "retry" else {})
        step = await made.plan()
        report(made, **later)
        with pytest.raises(StaleError, match="has changed since the plan"):
            await made.execute(step)
        assert made.effects() == 0


async def test_a_restart_includes_the_pods_that_have_started_since_the_approval() -> None:
    made, before = harness("restart"), datetime.now(UTC)
    await made.execute(await made.plan())
    restart_at = datetime.fromisoformat(made.live["spec"]["restartAt"])
    assert 0 < (restart_at - before).total_seconds() < 60


async def test_a_command_waits_until_the_controller_has_seen_the_spec() -> None:
    made = harness("promote", {"observedGeneration": "0"})
    with pytest.raises(ApiError) as raised:
        await made.execute(await made.plan())
    assert is_transient(raised.value)
    assert made.effects() == 0


@for_each(("observed", "is_current"), [("2", False), ("3", True), (None, True)])
def test_the_status_is_current_once_the_controller_has_seen_the_referenced_workload(
    observed: str | None, is_current: bool
) -> None:
    made = harness("promote", {"workloadObservedGeneration": observed}, workloadRef={"name": "web"})
    made.live["metadata"]["annotations"] = {"rollout.argoproj.io/workload-generation": "3"}
    assert ArgoRollout(made.live).is_observed is is_current
    del made.live["spec"]["workloadRef"]
    assert ArgoRollout(made.live).is_observed


@for_each(
    ("words", "before", "after", "state"),
    [
        ("abort", {"updatedReplicas": 2}, {"abortedAt": "now"}, "unverified"),
        ("abort", {"updatedReplicas": 2}, {}, "underway"),
        ("abort", {"updatedReplicas": 0}, {"abortedAt": "now"}, "done"),
        ("retry", ABORTED, {"phase": "Paused"}, "unverified"),
    ],
)
async def test_a_command_does_not_wait_for_a_rollout_that_a_user_has_paused(
    words: str, before: JsonObject, after: JsonObject, state: str
) -> None:
    made = harness(words, {"availableReplicas": 4, **before}, paused=True)
    assert bool((await made.of.plan(made.api)).warnings) is (state != "done")
    step = await made.plan()
    await made.execute(step)
    report(made, **after)
    assert made.of.progress(step.planned, made.live).state == state


@for_each(
    ("strategy", "pods", "available", "warns"),
    [
        ({"canary": {}}, 4, 4, False),
        ({"canary": {}}, 4, 3, True),
        ({"canary": {}}, 5, 4, True),
        ({"canary": {"maxUnavailable": 0}}, 4, 4, False),
        ({"canary": {"maxUnavailable": 2}}, 4, 3, False),
        ({"blueGreen": {}}, 8, 4, False),  # Only the active pods count as available.
        ({"blueGreen": {}}, 8, 3, True),
    ],
)
async def test_the_plan_warns_if_too_few_pods_are_available_for_a_restart(
    strategy: JsonObject, pods: int, available: int, warns: bool
) -> None:
    made = harness("restart", {"replicas": pods, "availableReplicas": available}, strategy=strategy)
    assert bool((await made.of.plan(made.api)).warnings) is warns


@for_each("words", ["abort", "promote", "promote --full", "retry"])
async def test_an_attempt_after_the_stamp_gives_the_command_once(words: str) -> None:
    made = harness(words, ABORTED if words == "retry" else {})
    step = await made.plan()
    stamp(made)
    assert await made.trace(step) is Trace.NONE
    assert not (await made.execute(step)).earlier
    given = made.live["metadata"]["resourceVersion"]
    assert (await made.execute(step)).earlier
    assert await made.trace(step) is Trace.DONE
    assert made.live["metadata"]["resourceVersion"] == given


async def test_an_interrupted_promotion_does_not_end_the_next_pause() -> None:
    made = harness("promote")
    step = await made.plan()
    await made.execute(step)
    report(made, **PAUSED, currentStepIndex=2)
    assert (await made.execute(step)).earlier
    assert made.live["status"]["pauseConditions"]


@for_each(
    "later",
    [
        {"currentPodHash": "newer"},
        {"conditions": [{"type": "Progressing", "lastTransitionTime": "2999-01-01T00:00:00Z"}]},
    ],
)
async def test_an_interrupted_abort_is_not_repeated_on_a_rollout_that_has_moved(
    later: JsonObject,
) -> None:
    made = harness("abort")
    step = await made.plan()
    stamp(made)
    report(made, **later)
    with pytest.raises(RejectedError, match="It is unknown whether"):
        await made.execute(step)
    assert made.effects() == 0


@for_each(
    ("words", "later", "state"),
    [
        ("promote", {}, "underway"),
        ("promote", {**PAUSED, "currentStepIndex": 2}, "done"),
        ("promote", {"abort": True}, "degraded"),
        ("promote", {"currentPodHash": "newer"}, "superseded"),
        ("promote --full", {}, "underway"),
        ("abort", {}, "underway"),
        ("abort", {"abortedAt": "now", "availableReplicas": 4, "updatedReplicas": 1}, "underway"),
        ("abort", {"abortedAt": "now", "availableReplicas": 4}, "done"),
        ("abort", {"abort": False}, "reverted"),
        ("restart", {}, "underway"),
    ],
)
async def test_a_command_is_done_when_the_controller_has_executed_it(
    words: str, later: JsonObject, state: str
) -> None:
    made = harness(words)
    step = await made.plan()
    await made.execute(step)
    report(made, **later)
    assert made.of.progress(step.planned, made.live).state == state


@for_each(("name", "workloads"), [("web", ("Rollout shop/web: 4 pods",)), ("other", ())])
async def test_the_template_of_a_deployment_affects_the_rollout_that_refers_to_it(
    name: str, workloads: tuple[str, ...]
) -> None:
    reference = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name}
    made = harness("abort", workloadRef=reference)
    deployment = workload()
    deployment["spec"]["replicas"], deployment["status"] = 0, {}
    made.cluster.put(deployment)
    change = patch({"spec": {"template": {"metadata": {"annotations": {"a": "b"}}}}})
    radius, *_ = await measure(made.api, [(change, await change.plan(made.api))])
    assert radius.workloads == workloads
    assert (radius.unknown is None) is bool(workloads)
