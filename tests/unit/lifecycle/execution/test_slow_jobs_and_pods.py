"""A Job gets the time of its deadline, and a pod that of its probes. Being late is no harm."""

import asyncio
from datetime import timedelta

import pytest

from countersign.cluster.interface import ObjectPath
from countersign.view.request import view_of
from tests.support.cases.objects import apply
from tests.support.fakes.commands import add_pod_of_job
from tests.support.fakes.incident_pods import Behavior
from tests.support.harnesses.incidents import ROLLED_BACK
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.harnesses.timelines import OK, Timeline, Workload, proposed, result_of
from tests.support.objects.builders import request
from tests.support.virtual_time import LoopClock, in_virtual_time

JOB = ObjectPath("batch/v1", "jobs", "shop", "migrate")
CANNOT_PULL = {"waiting": {"reason": "ImagePullBackOff"}}


async def migration(job=None, *, state=None, **spec):
    """Return the harness of an approved Job with a rollback, which has a pod after a second."""
    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "example/tools"}]}
    body = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": JOB.name}}
    operation = apply(body | {"spec": {"template": {"spec": pod}, **(job or {})}})
    spec |= {"action": None, "operation": operation, "rollbackOnFailure": True}
    harness = ReconcilerHarness(clock=LoopClock(), **spec)
    await harness.approve()
    asyncio.get_running_loop().call_later(
        1, lambda: add_pod_of_job(harness.cluster, harness.cluster.objects[JOB], state)
    )
    return harness


def ends(harness, second, condition):
    status = {"conditions": [{"type": condition, "status": "True", "reason": "Done"}]}
    harness.later(second, lambda live: live.update(status=status), JOB)


def timeouts(harness):
    sections = view_of(harness.request).sections
    return [*section.own_lines for section in sections if section.title == "Timeout"]


@pytest.mark.slow
@in_virtual_time
async def test_a_job_gets_its_own_deadline():
    harness = await migration({"activeDeadlineSeconds": 1800})
    assert timeouts(harness) == ["The request waits up to 31m for the Job migrate."]
    ends(harness, 1700, "Complete")
    await harness.reconcile()
    assert harness.phase == "Succeeded", harness.message


@pytest.mark.slow
@pytest.mark.parametrize(
    ("job", "spec", "seconds"),
    [({}, {}, 300), ({"activeDeadlineSeconds": 1800}, {"verify": {"timeout": "1m"}}, 60)],
    ids=["no deadline", "a shorter timeout"],
)
@in_virtual_time
async def test_a_running_job_continues_after_the_timeout(job, spec, seconds):
    harness = await migration(job, **spec)
    started = harness.clock.now()
    await harness.reconcile()
    assert abs(harness.clock.now() - started - timedelta(seconds=seconds)) < timedelta(seconds=10)
    assert (harness.phase, JOB in harness.cluster.objects) == ("Failed", True)
    assert "The Job migrate may still be running." in harness.message


@pytest.mark.slow
@in_virtual_time
async def test_a_job_that_cannot_start_is_rolled_back():
    harness = await migration(state=CANNOT_PULL)
    await harness.reconcile()
    assert (harness.phase, JOB in harness.cluster.objects) == ("Failed", False)


@in_virtual_time
async def test_a_failed_job_that_expires_immediately_is_reported_as_failed():
    harness = await migration({"ttlSecondsAfterFinished": 0})
    ends(harness, 20, "Failed")
    asyncio.get_running_loop().call_later(20.1, harness.cluster.objects.pop, JOB)
    await harness.reconcile()
    assert harness.request.progress.failure.cause == "Unhealthy"
    assert "Job migrate failed" in harness.message


@in_virtual_time
async def test_a_suspended_job_is_not_awaited():
    harness = await migration({"suspend": True})
    assert timeouts(harness) == []
    await harness.reconcile()
    assert harness.phase == "Succeeded", harness.message


@pytest.mark.slow
@pytest.mark.parametrize("seconds", [None, 1200])
@in_virtual_time
async def test_a_request_cannot_postpone_a_required_rollback_with_a_slower_probe(seconds):
    probe, never = {"initialDelaySeconds": 280, "failureThreshold": 90}, Behavior(ready_after=9999)
    web = Workload(1, OK, never, kind="Recreate", new_probe=probe)
    timeline = Timeline("", (), web, rollback="required", timeout=seconds, within=400)
    assert (await result_of(timeline))[0] == ROLLED_BACK


@pytest.mark.parametrize(
    ("pods", "spec", "is_outage"),
    [(2, {}, False), (1, {}, True), (2, {"verify": {"enabled": False}}, True)],
    ids=["awaited", "the only pod", "not awaited"],
)
@in_virtual_time
async def test_pods_that_are_replaced_in_turn_are_no_outage(pods, spec, is_outage):
    web = Workload(pods, change="delete pods", removes=pods)
    harness = await proposed(Timeline("", (), web, rollback=None))
    harness.request = request(action=None, steps=harness.request.spec.all_steps, **spec)
    await harness.reconcile()
    radius, risk = harness.request.status.plan.blast_radius, harness.request.status.risk_level
    assert (radius.pods, radius.all_replicas, risk == "high") == (pods, is_outage, is_outage)
