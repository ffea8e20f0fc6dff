"""When a rollback waits, and what it reports about the workloads."""

import asyncio
from datetime import timedelta

import pytest

from countersign.api.progress import RollbackOutcome
from tests.support.fakes.api_server import unavailable
from tests.support.fakes.pod_controller import PodController
from tests.support.harnesses.reconciler import OperatorHarness
from tests.support.harnesses.rollbacks import (
    ENV,
    IMAGE,
    crashes_with_the_new_image,
    executed,
    proposed,
    spec_of,
)
from tests.support.objects.builders import after
from tests.support.objects.interrupted_requests import config_map
from tests.support.virtual_time import in_virtual_time

SCALE = "scale deployment/web --replicas={}".format


def container_of(live):
    return live["spec"]["template"]["spec"]["containers"][0]


@pytest.mark.slow
@in_virtual_time
async def test_a_rollback_does_not_wait_for_a_state_that_still_has_the_harmful_step():
    harness, pods = proposed(IMAGE, ENV)
    pods.fault_of = crashes_with_the_new_image(harness)
    await executed(harness)
    assert harness.request.progress.failure.step is None
    assert harness.request.rollback_outcome == RollbackOutcome.COMPLETE
    assert harness.clock.now() < after(70)


@pytest.mark.slow
@in_virtual_time
async def test_the_old_version_starts_only_after_the_new_one_has_stopped():
    harness, pods = proposed(SCALE(0), IMAGE, SCALE(2))
    pods.fault_of = crashes_with_the_new_image(harness, 60)
    pods.shutdown = timedelta(seconds=30)
    await executed(harness)
    scaled_down, _, scaled_up = harness.request.progress.rollback
    assert scaled_up.started_at - scaled_down.started_at >= timedelta(seconds=29)
    assert harness.request.rollback_outcome == RollbackOutcome.COMPLETE


@pytest.mark.slow
@pytest.mark.parametrize(
    ("limit", "errors", "outcome"),
    [
        ("15s", 29, RollbackOutcome.COMPLETE),
        ("15s", 32, RollbackOutcome.FAILED),
        ("10m", 55, RollbackOutcome.COMPLETE),
    ],
)
@in_virtual_time
async def test_a_rollback_is_retried_for_minutes_whatever_the_request_says(limit, errors, outcome):
    harness, pods = proposed(IMAGE, retry={"limit": 0, "delay": "1h"}, verify={"timeout": limit})
    pods.fault_of = crashes_with_the_new_image(harness)
    await harness.approve()
    harness.cluster.faults["patch"].extend([None, *[unavailable()] * errors])
    while (again := (await harness.reconcile()).requeue_at) and not harness.phase.terminal:
        await harness.until(again)
    assert harness.request.rollback_outcome == outcome
    assert (pods.container["image"] == "web:1") == (outcome == RollbackOutcome.COMPLETE)


@pytest.mark.slow
@pytest.mark.parametrize(("fault", "seconds"), [("crashes", 120), ("unready", 450)])
@in_virtual_time
async def test_the_first_sentence_reports_that_a_workload_has_not_recovered(fault, seconds):
    harness, pods = proposed(IMAGE)
    pods.fault_of = lambda _name, _container: fault if harness.clock.now() >= after(40) else None
    await executed(harness)
    assert harness.message.startswith("web is down. "), harness.message
    assert "2 pods of web still have the change." in harness.message
    assert "kubectl delete pod/web-2 pod/web-3" in harness.message
    assert harness.request.progress.rolled_back == (0,)
    assert harness.request.rollback_outcome == RollbackOutcome.FAILED
    assert harness.clock.now() < after(seconds)


@pytest.mark.slow
@in_virtual_time
async def test_without_verification_the_recovery_is_unknown():
    harness, pods = proposed(IMAGE, verify={"enabled": False})
    pods.fault_of = crashes_with_the_new_image(harness)
    await executed(harness)
    assert harness.message.startswith("The health of web is unknown.")
    assert [state.recovered for state in harness.request.progress.recovery] == [None]


@pytest.mark.slow
@in_virtual_time
async def test_pods_that_another_writer_started_with_the_new_values_are_reported():
    harness, pods = proposed("""patch configmap/settings -p '{"data": {"new": "1"}}'""")
    harness.cluster.put(config_map("settings"))
    uses = [{"configMapRef": {"name": "settings"}}]
    pods.write("kubectl", lambda live: container_of(live).update(envFrom=uses))
    await asyncio.sleep(10)
    asyncio.get_running_loop().call_later(10, lambda: pods.delete(pods.running[0]))
    await harness.approve()
    attempt = asyncio.create_task(harness.reconcile())
    await asyncio.sleep(40)
    attempt.cancel()
    cancellation = {"cancelled": True, "roll_back": True}
    harness.request = harness.request.model_copy(
        update={"spec": harness.request.spec.model_copy(update=cancellation)}
    )
    await harness.reconcile()
    assert "started with the new values of ConfigMap shop/settings still run" in harness.message


@pytest.mark.slow
@pytest.mark.parametrize("seconds", [1, 5, 30])
@pytest.mark.parametrize("roll_back", [True, None])
@in_virtual_time
async def test_a_cancellation_runs_the_rollback_only_if_it_asks_for_it(seconds, roll_back):
    harness = OperatorHarness(**spec_of(IMAGE, ENV))
    pods = PodController(harness, MODE="old")
    await harness.carried_out()
    await asyncio.sleep(seconds)
    cancellation = {"cancelled": True, "roll_back": roll_back}
    harness.request = harness.request.model_copy(
        update={"spec": harness.request.spec.model_copy(update=cancellation)}
    )
    await asyncio.sleep(30 if roll_back else 150)
    assert harness.phase == "Failed"
    assert pods.container["image"] == ("web:1" if roll_back else "web:2")
    assert (harness.request.rollback_outcome == RollbackOutcome.COMPLETE) == bool(roll_back)


@pytest.mark.slow
@pytest.mark.parametrize(("restarts", "verified"), [(True, "True/Done"), (False, None)])
@in_virtual_time
async def test_a_config_map_change_is_verified_by_a_later_restart(restarts, verified):
    actions = [
        """patch configmap/settings -p '{"data": {"new": "1"}}'""",
        "rollout restart deploy/web",
    ]
    harness, pods = proposed(*(actions if restarts else reversed(actions)))
    harness.cluster.put(config_map("settings"))
    uses = [{"configMapRef": {"name": "settings"}}]
    pods.write("kubectl", lambda live: container_of(live).update(envFrom=uses))
    await asyncio.sleep(100)
    await executed(harness)
    assert (harness.phase, harness.condition("Verified")) == ("Succeeded", verified)
