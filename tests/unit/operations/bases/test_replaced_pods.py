"""Plans report how many pods a rollout replaces, whatever starts it."""

import re

from countersign.cluster.interface import JsonObject
from countersign.operations.model.target import Target
from tests.support.for_each import for_each
from tests.support.harnesses.operation import OperationHarness, PatchHarness, on, patch
from tests.support.objects.builders import workload

STAGED = {"updateStrategy": {"rollingUpdate": {"partition": 2}}}
ON_DELETE = {"updateStrategy": {"type": "OnDelete"}}
TEMPLATE = {"template": {"spec": {"hostNetwork": True}}}


@for_each(
    ("kind", "spec", "change", "pods"),
    [
        ("Deployment", {}, TEMPLATE, "3 pods"),
        ("Deployment", {"replicas": 1}, TEMPLATE, "1 pod"),
        ("Deployment", {"paused": True}, TEMPLATE, "no pods; its rollout is paused"),
        ("Deployment", {}, {**TEMPLATE, "paused": True}, "no pods; its rollout is paused"),
        ("Deployment", {"paused": True}, {**TEMPLATE, "paused": False}, "3 pods"),
        ("Deployment", {}, {"minReadySeconds": 5}, None),
        ("Deployment", {"paused": True}, {"minReadySeconds": 5}, None),
        ("StatefulSet", {}, TEMPLATE, "3 pods"),
        ("StatefulSet", STAGED, TEMPLATE, "1 of 3 pods; its partition keeps the others"),
        ("StatefulSet", ON_DELETE, TEMPLATE, "no pods; its update strategy is OnDelete"),
        ("DaemonSet", {}, TEMPLATE, "3 pods"),
        ("DaemonSet", ON_DELETE, TEMPLATE, "no pods; its update strategy is OnDelete"),
        ("ReplicaSet", {}, TEMPLATE, "no pods; a ReplicaSet keeps its pods"),
    ],
)
async def test_a_plan_reports_how_many_pods_a_rollout_replaces(
    kind: str, spec: JsonObject, change: JsonObject, pods: str | None
) -> None:
    harness = PatchHarness(workload(kind, **spec))
    target = Target(kind=kind, name="web", namespace="shop")
    step = await harness.plan(patch({"spec": change}, target=target))
    said = re.search(r" \((.*)\)", step.summary)
    assert (said and said[1]) == pods


async def test_a_plan_reports_how_many_pods_wait_for_a_paused_rollout() -> None:
    live = workload(paused=True)
    live["status"]["updatedReplicas"] = 1
    harness = OperationHarness(on("ResumeRollout", "Deployment", "web"))
    harness.cluster.put(live)
    step = await harness.plan()
    assert step.summary == "Resume the rollout of Deployment shop/web (2 pods)"


async def test_a_daemon_set_without_nodes_replaces_no_pods() -> None:
    live = workload("DaemonSet")
    live["status"] = {"observedGeneration": 1, "desiredNumberScheduled": 0}
    harness = OperationHarness(on("RestartRollout", "DaemonSet", "web"))
    harness.cluster.put(live)
    step = await harness.plan()
    assert step.summary == "Restart DaemonSet shop/web (no pods; no node matches it)"


async def test_a_change_of_metadata_alone_waits_for_no_rollout() -> None:
    live = workload()
    live["status"]["availableReplicas"] = 0
    harness = PatchHarness(live)
    for change, state in (({"metadata": {"finalizers": ["a/b"]}}, "done"), ({}, "underway")):
        step = await harness.plan(patch(change))
        assert step.operation.progress(step.planned, live).state == state


async def test_a_new_template_does_not_wait_for_pods_that_a_replica_set_keeps() -> None:
    live = workload("ReplicaSet")
    live["status"]["availableReplicas"] = 0
    harness = PatchHarness(live)
    target = Target(kind="ReplicaSet", name="web", namespace="shop")
    for change, state in ((TEMPLATE, "unverified"), ({"minReadySeconds": 5}, "underway")):
        step = await harness.plan(patch({"spec": change}, target=target))
        assert step.operation.progress(step.planned, live).state == state
