"""What the operator learns from the managers of fields, and from the times of their writes."""

import asyncio
import json
from copy import deepcopy
from math import inf

import pytest

from countersign.cluster.interface import ObjectPath
from countersign.cluster.kinds import Resource
from countersign.evidence.changes.drift import drift
from countersign.schema.models import format_seconds
from tests.support.fakes.incident_pods import Behavior
from tests.support.fakes.pod_controller import PodController
from tests.support.harnesses import rollbacks
from tests.support.harnesses.files import planned, web, with_metadata
from tests.support.harnesses.reconciler import ReconcilerHarness, approved_harness
from tests.support.harnesses.timelines import Timeline, Workload, proposed
from tests.support.virtual_time import LoopClock, in_virtual_time

pytestmark = pytest.mark.slow


def written(harness, manager, **spec_fields):
    """Return an edit that makes a manager the owner of some fields of the spec."""

    def edit(live):
        fields = {"f:spec": {f"f:{name}": value for name, value in spec_fields.items()}}
        entry = {"manager": manager, "time": format_seconds(harness.clock.now())}
        live["metadata"]["managedFields"] = [entry | {"fieldsV1": fields}]

    return edit


@pytest.mark.parametrize(
    ("field", "phase", "replicas"), [("replicas", "Failed", 3), ("paused", "Succeeded", 5)]
)
@in_virtual_time
async def test_a_change_is_not_repeated_if_another_writer_may_have_reverted_it_in_a_crash(
    field, phase, replicas
):
    harness = await approved_harness(verify={"enabled": False}, rollbackOnFailure=False)
    before = deepcopy(harness.cluster.objects[harness.path])
    await harness.crash_before_the_outcome()
    await asyncio.sleep(5)

    def replace_from_git(live):
        live["spec"], live["metadata"]["annotations"] = before["spec"], {}
        written(harness, "argocd-controller", **{field: {}})(live)

    harness.cluster.change(harness.path, replace_from_git)
    await asyncio.sleep(5)
    await harness.reconcile()
    assert (harness.phase, harness.replicas) == (phase, replicas), harness.message


@pytest.mark.parametrize(("is_released", "health"), [(False, "Unknown"), (True, "Healthy")])
@in_virtual_time
async def test_a_neighbor_with_a_release_of_its_own_casts_no_doubt(is_released, health):
    worker = Workload(2, Behavior(unready=((5, inf),)), change="none")
    harness = await proposed(Timeline("", (), Workload(2), worker))
    await harness.approve()
    if is_released:
        [path] = (
            p for p in harness.cluster.objects if (p.plural, p.name) == ("deployments", "worker")
        )
        harness.later(15, written(harness, "helm", template={"f:spec": {}}), path)
    await harness.execute()
    assert harness.request.status.outcome.health == health, harness.message


@pytest.mark.parametrize(("duration", "is_left"), [("2160h0m0s", False), ("1h0m0s", True)])
@in_virtual_time
async def test_a_rollback_deletes_a_new_object_that_its_controller_has_only_respelled(
    duration, is_left
):
    manifest = {"apiVersion": "tls.example.com/v1", "kind": "Certificate"}
    manifest |= {"metadata": {"name": "shop"}, "spec": {"duration": "2160h"}}
    steps = [
        {"operation": {"type": "Apply", "parameters": {"manifest": json.dumps(manifest)}}},
        {"action": f"kubectl {rollbacks.IMAGE}"},
    ]
    harness = ReconcilerHarness(clock=LoopClock(), action=None, steps=steps, rollbackOnFailure=True)
    harness.cluster.custom.append(Resource("Certificate", "tls.example.com/v1", "certificates"))
    PodController(harness).fault_of = rollbacks.crashes_with_the_new_image(harness)
    path = ObjectPath("tls.example.com/v1", "certificates", "shop", "shop")

    def respell(live):
        live["spec"]["duration"] = duration
        written(harness, "controller", duration={})(live)

    harness.later(20, respell, path)
    await rollbacks.executed(harness)
    assert (harness.phase, path in harness.cluster.objects) == ("Failed", is_left), harness.message


@in_virtual_time
async def test_a_write_just_before_the_first_one_leads_to_a_new_plan():
    harness, _ = rollbacks.proposed("set env deployment/web MODE=new")
    await harness.approve()
    save = harness.status_writer.save_if_unchanged

    async def save_and_race(request, status):
        if status.progress:
            harness.cluster.change(harness.path, set_mode)
        return await save(request, status)

    def set_mode(live):
        live["spec"]["template"]["spec"]["containers"][0]["env"][0]["value"] = "other"

    harness.status_writer.save_if_unchanged = save_and_race
    await harness.reconcile()
    assert (harness.phase, harness.request.status.progress) == ("Pending", None), harness.message


@in_virtual_time
async def test_an_attempt_in_the_second_after_the_approval_needs_no_further_read():
    calls = []
    for delay in (0, 1):
        harness = await approved_harness(verify={"enabled": False}, rollbackOnFailure=False)
        await asyncio.sleep(delay)
        await harness.reconcile()
        calls.append(harness.cluster.calls)
    assert calls[0] == calls[1]


@pytest.mark.parametrize("field", ["annotations", "labels"])
async def test_a_controller_may_fill_a_map_that_a_new_object_has_left_empty(field):
    step = (await planned(with_metadata(web("new"), **{field: {}}))).request.status.plan.steps[0]
    written = with_metadata(web("new"), **{field: {"stamp": "1"}})
    assert drift(step, with_metadata(written, **{field: {"revision": "1"}}), written) == ()
