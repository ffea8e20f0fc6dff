"""A drain or a taint is judged by the workloads whose pods leave the node."""

import asyncio

import pytest

from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.schema.object_key import ObjectKey
from countersign.view.request import view_of
from tests.support.harnesses.incidents import IncidentHarness, incident
from tests.support.objects.builders import workload
from tests.support.objects.workloads import pod
from tests.support.virtual_time import in_virtual_time

pytestmark = pytest.mark.slow

DRAIN = "kubectl drain node-2"


def add_workloads(harness, count, *, has_room=True):
    """Add StatefulSets with one pod on node-2. If there is room, it is replaced on node-1."""
    cluster = harness.cluster

    def start(name, node):
        owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": name, "controller": True}
        status = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
        body = pod(name, node=node, owner=owner)
        body["metadata"]["creationTimestamp"] = "2026-01-01T00:00:00Z"
        return cluster.put(body | {"status": status if node else {"phase": "Pending"}})

    def replace_evicted():
        for path in paths:
            if path not in cluster.objects:
                start(path.name, "node-1" if has_room else None)
        asyncio.get_running_loop().call_later(1, replace_evicted)

    names = [f"db{number:02}" for number in range(count)]
    for name in names:
        selector = {"matchLabels": {"app": name}}
        cluster.put(workload("StatefulSet", name, replicas=1, uid=name, selector=selector))
    paths = [start(name, "node-2") for name in names]
    replace_evicted()


async def drained(*, planned=0, arriving=0, has_room=True, has_rollback=True):
    """Drain a node with the Deployment `web`, and others that come before or after the plan."""
    times = {"verify": {"timeout": "15s"}, "observeFor": "10s" if has_rollback else None}
    harness = IncidentHarness(incident(has_rollback=has_rollback), DRAIN, **times)
    await harness.break_it()
    add_workloads(harness, planned)
    await harness.approve()
    add_workloads(harness, arriving, has_room=has_room)
    await harness.reconcile()
    return harness


def observed(harness):
    return [record.name for record in harness.request.status.workloads if record.baseline]


def assert_valid_statuses(harness):
    for status in harness.status_writer.saved:
        ApprovalRequestStatus.model_validate(status.to_json())
        assert len(status.progress.pod_specs) <= 64  # Only the CRD enforces this limit.


@pytest.mark.parametrize(("is_pinned", "phase"), [(False, "Succeeded"), (True, "Failed")])
@in_virtual_time
async def test_a_no_execute_taint_waits_for_the_evictions_and_the_replacements(is_pinned, phase):
    taint = "kubectl taint node node-2 broken=disk:NoExecute"
    harness = IncidentHarness(incident(has_rollback=False), taint)
    if is_pinned:
        harness.pin()
    await harness.break_it()
    for path, live in harness.cluster.objects.items():
        if path.plural == "pods" and live["spec"]["nodeName"] == "node-2":
            asyncio.get_running_loop().call_later(20, harness.cluster.vanish, path)
    await harness.repaired()
    [entry] = harness.request.status.plan.steps[0].affects
    assert (str(entry.name), entry.how, harness.phase) == ("Deployment shop/web", "Eviction", phase)
    assert {live.node for live in harness.workload.pods} == {None if is_pinned else "node-1"}
    assert harness.workload.serving[-1] == (0 if is_pinned else 3)


@pytest.mark.parametrize(("has_room", "verified"), [(True, "True/Done"), (False, "False/Timeout")])
@in_virtual_time
async def test_a_drain_follows_a_workload_that_arrives_after_planning(has_room, verified):
    harness = await drained(arriving=1, has_room=has_room)
    [entry] = harness.request.status.plan.steps[0].affects
    assert {*observed(harness)} == {entry.name, ObjectKey("shop", "StatefulSet", "db00")}
    assert harness.condition("Verified") == verified, harness.message


@pytest.mark.parametrize("has_rollback", [False, True])
@pytest.mark.parametrize(("count", "verified"), [(32, "True/Done"), (33, None), (70, None)])
@in_virtual_time
async def test_a_drain_of_more_than_32_workloads_is_not_verified(count, verified, has_rollback):
    harness = await drained(planned=count - 1, has_rollback=has_rollback)
    assert ("Only 32 of the affected" in str(view_of(harness.request).warnings)) == (count > 32)
    assert (harness.phase, harness.condition("Verified")) == ("Succeeded", verified), (
        harness.message
    )
    assert len(observed(harness)) == 32
    assert_valid_statuses(harness)


@in_virtual_time
async def test_a_plan_is_stale_if_arrivals_exceed_the_limit_without_a_warning():
    harness = await drained(arriving=70)
    assert harness.phase == "Pending"
    assert "more workloads than can be observed" in harness.message


@in_virtual_time
async def test_arrivals_beyond_a_limit_that_the_plan_warns_of_are_not_observed():
    harness = await drained(planned=33, arriving=70)
    assert (harness.phase, harness.condition("Verified")) == ("Succeeded", None), harness.message
    planned = harness.request.status.plan.steps[0].affects
    assert {*observed(harness)} == {entry.name for entry in planned if not entry.unobserved}
    await harness.follow_up()
    assert_valid_statuses(harness)
