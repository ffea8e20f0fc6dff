"""What a dry run reports about objects that it would leave unchanged."""

import asyncio
from copy import deepcopy

import pytest

from tests.support.cases.objects import apply
from tests.support.harnesses.releases import Files, Releases
from tests.support.objects.workloads import workload
from tests.support.virtual_time import in_virtual_time

pytestmark = pytest.mark.slow


async def seen_in(shop, *objects):
    await asyncio.sleep(10.5)
    body = {"metadata": {}, "spec": {"operation": apply(*objects, forceConflicts=True)}}
    return (await shop.plan_again(body)).present_health


def put(shop, body):
    live = deepcopy(body)
    live["metadata"] |= {"namespace": "shop", "uid": f"uid-of-the-{body['kind']}"}
    shop.base.cluster.put(live)
    return body


def without_replicas(files):
    objects = files.objects
    for body in objects[1:]:
        del body["spec"]["replicas"]
    return objects


@pytest.mark.parametrize(
    ("stopped", "health"),
    [((), "Healthy"), (("worker",), "Healthy"), (("web", "worker"), "Unknown")],
)
@in_virtual_time
async def test_a_workload_without_pods_is_idle_only_beside_one_that_has_some(stopped, health):
    shop = Releases(Files())
    for name in stopped:
        getattr(shop, name).autoscale(0)
    assert (await seen_in(shop, *without_replicas(Files()))).health == health


@in_virtual_time
async def test_the_template_of_a_canary_is_not_idle():
    shop = Releases(Files())
    shop.web.autoscale(0)
    put(shop, workload("Deployment", "web-primary"))
    seen = await seen_in(shop, *without_replicas(Files()))
    assert (seen.health, "template of a canary" in seen.message) == ("Unknown", True)


@pytest.mark.parametrize(
    ("selector", "health"),
    [({"app": "web"}, "Healthy"), ({"app": "worker"}, "Healthy"), ({"app": "wep"}, "Unknown")],
    ids=["pods", "an idle workload", "nothing"],
)
@in_virtual_time
async def test_a_service_has_to_select_pods_or_a_workload_of_the_files(selector, health):
    shop = Releases(Files())
    shop.worker.autoscale(0)
    spec = {"selector": selector, "ports": [{"port": 80}]}
    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "shop"}, "spec": spec}
    assert (await seen_in(shop, *without_replicas(Files()), put(shop, service))).health == health
