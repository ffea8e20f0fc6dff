"""Every pod is read, but only when that can change the verdict, and only those that matter."""

import asyncio

import pytest

from countersign.view.state import label_of
from tests.support.fakes.api_server import forbidden, unavailable
from tests.support.fakes.incident_pods import Run
from tests.support.harnesses.incidents import IncidentHarness, incident
from tests.support.virtual_time import in_virtual_time

pytestmark = pytest.mark.slow

PATCH = "kubectl patch configmap settings --type=merge -p '{\"data\": {%s}}'"
OTHER_SETTING = PATCH % '"COLOR": "red"'
REMOVE_KEY = PATCH % '"BAD_SETTING": null'
PODS = 60


def add_other_pods(harness, count):
    """Their names sort before those of `web`."""
    for number in range(count):
        metadata = {"name": f"api-{number}", "namespace": "shop", "labels": {"app": "api"}}
        harness.cluster.put({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {}})


def keep_crashing(harness):
    harness.workload.settings["BAD_SETTING"] = "all"
    for pod in harness.workload.pods:
        pod.main.crash(harness.workload._now, (1, "Error"))


async def observed(period="5m"):
    """Return a running request for a large and healthy workload, 20 seconds after its approval."""
    harness = IncidentHarness(incident(), OTHER_SETTING, observeFor=period)
    harness.objects[-1]["spec"]["replicas"] = PODS
    await harness.break_it()
    await harness.approve()
    running = asyncio.create_task(harness.reconcile())
    await asyncio.sleep(20)
    harness.cluster.listed.clear()
    return harness, running


@in_virtual_time
async def test_a_config_map_is_rolled_back_for_pods_that_come_after_many_others():
    harness = IncidentHarness(incident(), OTHER_SETTING)
    add_other_pods(harness, 600)
    await harness.break_it()
    asyncio.get_running_loop().call_later(20, keep_crashing, harness)
    await harness.repaired()
    assert harness.record.rolled_back < 60, harness.message


@pytest.mark.parametrize("obstacle", ["other pods", "outage", "permission"])
@in_virtual_time
async def test_pods_that_are_hard_to_list_do_not_lower_the_risk_of_removing_a_key(obstacle):
    harness = IncidentHarness(incident(), REMOVE_KEY)
    add_other_pods(harness, 600)
    await harness.break_it()
    errors = {"outage": [unavailable()], "permission": [forbidden()]}
    harness.cluster.faults["select"].extend(errors.get(obstacle, ()))
    while harness.request.status.plan is None:
        if again := (await harness.reconcile()).requeue_at:
            await harness.until(min(again, harness.clock.now().replace(minute=10)))
    assert harness.request.status.risk_level == "high"


@in_virtual_time
async def test_the_pods_of_a_quiet_workload_are_read_once_a_minute():
    harness, running = await observed()
    await asyncio.sleep(120)
    assert harness.cluster.listed["pods"] == 2 * PODS
    await running
    assert label_of(harness.request) == "Succeeded", harness.message


@in_virtual_time
async def test_a_crash_in_a_quiet_workload_is_seen_at_the_next_poll():
    harness, running = await observed()
    keep_crashing(harness)
    await running
    assert harness.request.progress.failure.roll_back
    assert harness.record.rolled_back <= 20 + 30 + 10


@in_virtual_time
async def test_a_restart_that_leaves_the_status_unchanged_is_seen_before_the_observation_ends():
    harness, running = await observed("33s")
    pod, now = harness.workload.pods[0], harness.workload._now
    version = harness.workload.live["metadata"]["resourceVersion"]
    pod.runs[-1].ends, pod.runs[-1].exit = now, (1, "Error")
    pod.runs.append(Run(now, now))
    await running
    assert harness.workload.live["metadata"]["resourceVersion"] == version
    assert harness.request.status.workloads[0].ready == PODS - 1
    assert harness.verdict == "unverified"


@in_virtual_time
async def test_the_later_check_reads_a_quiet_workload_once_a_minute():
    harness, running = await observed("30s")
    await running
    harness.cluster.listed.clear()
    await harness.follow_up(330)
    assert harness.request.status.helped is not None
    assert harness.cluster.listed["pods"] <= 6 * PODS


def without_deployments(harness):
    get = harness.cluster.get

    async def get_unless_forbidden(path, account):
        if path.plural == "deployments":
            raise forbidden()
        return await get(path, account)

    harness.cluster.get = get_unless_forbidden


@pytest.mark.parametrize("is_readable", [True, False])
@in_virtual_time
async def test_the_pods_of_other_workloads_are_not_read_to_judge_a_workload(is_readable):
    harness = IncidentHarness(incident(), "kubectl delete pod <pod-0>")
    add_other_pods(harness, 600)
    if not is_readable:
        without_deployments(harness)
    await harness.break_it()
    await harness.approve()
    asyncio.get_running_loop().call_later(1, harness.cluster.listed.clear)  # It is replaced.
    await harness.reconcile()
    assert label_of(harness.request) == "Succeeded", harness.message
    assert 0 < harness.cluster.listed["pods"] < 600


@in_virtual_time
async def test_a_replacement_with_other_labels_is_found_without_its_workload():
    harness = IncidentHarness(incident(), "kubectl delete pod <pod-0>")
    without_deployments(harness)
    await harness.break_it()
    for pod in harness.workload.pods:
        harness.cluster.objects[harness.workload._path(pod)]["metadata"]["labels"]["zone"] = "a"
    await harness.repaired()
    assert "zone=a" in harness.request.status.plan.steps[0].affects[0].pod_labels
    assert harness.condition("Verified") == "True/Done", harness.message
