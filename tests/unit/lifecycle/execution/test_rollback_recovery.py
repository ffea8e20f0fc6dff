"""The wait for a StatefulSet after a rollback, and which of its stuck pods are deleted."""

import asyncio

import pytest

from countersign.cluster.interface import ObjectPath
from countersign.schema.models import format_seconds
from tests.support.fakes.api_server import forbidden, unavailable
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import after, policy, under, workload
from tests.support.virtual_time import LoopClock, in_virtual_time

POD = ObjectPath("v1", "pods", "shop", "db-0")
RELEASE = [{"action": "kubectl set image statefulset/db main=db:2"}]


def stateful_set():
    """Only db:1 becomes ready, and only a ready pod is replaced."""
    spec = {"action": None, "steps": RELEASE, "rollbackOnFailure": True}
    harness = ReconcilerHarness(clock=LoopClock(), verify={"timeout": "10s"}, **spec)
    cluster, labels = harness.cluster, {"app": "db"}
    containers = [{"name": "main", "image": "db:1"}]
    template = {"metadata": {"labels": labels}, "spec": {"containers": containers}}
    live = workload("StatefulSet", replicas=1, template=template, selector={"matchLabels": labels})
    path = cluster.put(live | {"metadata": live["metadata"] | {"name": "db", "uid": "db"}})

    def start(image, created):
        owner = {"kind": "StatefulSet", "name": "db", "controller": True}
        metadata = {"name": POD.name, "creationTimestamp": format_seconds(created)}
        metadata |= {"labels": labels | {"controller-revision-hash": image}}
        status = {"conditions": [{"type": "Ready", "status": str(image == "db:1")}]}
        pod = {"metadata": metadata | {"ownerReferences": [owner]}, "status": status}
        spec = {"containers": [{"name": "main", "image": image}]}
        cluster.put({"apiVersion": "v1", "kind": "Pod", "spec": spec, **pod})

    def tick():
        live = cluster.objects[path]
        wanted = live["spec"]["template"]["spec"]["containers"][0]["image"]
        if POD not in cluster.objects or image_of(harness) == "db:1" != wanted:
            start(wanted, harness.clock.now())
        status = {"observedGeneration": live["metadata"]["generation"], "replicas": 1}
        status |= {"updateRevision": wanted, "currentRevision": image_of(harness)}
        status |= {"readyReplicas": int(image_of(harness) == "db:1")}
        cluster.change(path, lambda stored: stored.update(status=status))
        asyncio.get_running_loop().call_later(1, tick)

    start("db:1", after(-3600))
    tick()
    return harness


def image_of(harness):
    return harness.cluster.objects[POD]["spec"]["containers"][0]["image"]


async def recovery(harness):
    await harness.reconcile()
    [state] = harness.request.progress.recovery
    return state


@in_virtual_time
async def test_a_stuck_pod_is_deleted_as_an_operation_of_its_own():
    harness = stateful_set()
    harness.cluster.allowed_operations = ("SetImage", "DeletePod")
    await harness.approve()
    state = await recovery(harness)
    assert (state.recovered, state.deleted_pods, state.message) == (True, ("db-0",), None)


@pytest.mark.slow
@pytest.mark.parametrize("obstacle", ["not approved", "older", "forbidden", "not allowed"])
@in_virtual_time
async def test_a_stuck_pod_that_may_not_be_deleted_is_left_to_the_user(obstacle):
    harness = stateful_set()
    cluster = harness.cluster
    cluster.allowed_operations = ("SetImage",) if obstacle == "not approved" else None
    harness.policies.circumstances = under(policy(rollbackOnFailure=True))  # Nothing is kept.
    await harness.approve()
    if obstacle == "older":  # It breaks after the plan was made, so the plan does not name it.
        pod = cluster.objects[POD]
        pod["spec"]["containers"][0]["image"] = "db:0"
        pod["metadata"]["labels"]["controller-revision-hash"] = "db:0"
        pod["status"]["conditions"][0]["status"] = "False"
    cluster.allowed_operations = ("SetImage",) if obstacle == "not allowed" else None
    cluster.faults["delete"].extend([forbidden()] * 50 if obstacle == "forbidden" else [])
    state = await recovery(harness)
    assert (state.recovered, state.deleted_pods) == (False, None)
    assert state.command == "kubectl delete pod/db-0 --namespace=shop"
    assert state.command in harness.message


@pytest.mark.slow
@pytest.mark.parametrize(("error", "recovered"), [(unavailable(), True), (forbidden(), None)])
@in_virtual_time
async def test_a_workload_is_read_again_only_after_a_transient_error(error, recovered):
    harness = stateful_set()
    await harness.approve()
    attempt = asyncio.create_task(recovery(harness))
    while POD in harness.cluster.objects and not attempt.done():  # noqa: ASYNC110
        await asyncio.sleep(0.1)
    harness.cluster.faults["get"].append(error)
    assert (await attempt).recovered is recovered


@pytest.mark.slow
@in_virtual_time
async def test_the_replacement_of_a_stuck_pod_gets_time_if_the_operator_was_down_for_the_timeout():
    harness = stateful_set()
    await harness.approve()
    harness.cluster.faults["delete"].append(unavailable())
    attempt = asyncio.create_task(recovery(harness))
    while harness.cluster.faults["delete"]:  # noqa: ASYNC110
        await asyncio.sleep(0.1)
    attempt.cancel()
    await asyncio.sleep(60.5)
    assert image_of(harness) == "db:2"
    state = await recovery(harness)
    assert (state.recovered, state.deleted_pods) == (True, ("db-0",))
