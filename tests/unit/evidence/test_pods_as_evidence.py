"""Steps wait for their effect on pods, and the verdict rests on the pods that run the change."""

import asyncio
from dataclasses import replace
from datetime import timedelta

import pytest

from countersign.api.progress import RollbackOutcome
from countersign.view.request import view_of
from countersign.view.result.message import result_text
from tests.support.fakes.api_server import forbidden
from tests.support.fakes.pod_controller import PodController
from tests.support.harnesses.reconciler import ReconcilerHarness, without_safeguards
from tests.support.objects.builders import after, policy, roll_out, under, workload
from tests.support.objects.interrupted_requests import config_map
from tests.support.virtual_time import LoopClock, in_virtual_time

pytestmark = pytest.mark.slow

ENV, IMAGE = "set env deployment/web MODE=new", "set image deployment/web main=web:2"
OTHER = "label deployment/other tier=a"


def scale(replicas):
    return f"scale deployment/web --replicas={replicas}"


def proposed(*actions, count=2, **spec):
    steps = [{"action": f"kubectl {action}"} for action in actions]
    harness = ReconcilerHarness(clock=LoopClock(), action=None, steps=steps, **spec)
    harness.cluster.put(workload(name="other", uid="other"))
    return harness, PodController(harness, count=count, MODE="old")


async def executed(harness):
    await harness.approve()
    await harness.reconcile()
    return harness.condition("Verified")


def started(harness, index):
    return harness.request.progress.of_step(index).started_at


def later(seconds, call, *arguments):
    asyncio.get_running_loop().call_later(seconds, call, *arguments)


def from_then_on(harness, seconds, fault, is_affected=lambda _name: True):
    def fault_of(name, _container):
        return fault if harness.clock.now() >= after(seconds) and is_affected(name) else None

    return fault_of


@in_virtual_time
async def test_the_next_step_waits_until_the_pods_of_a_scale_down_are_gone():
    harness, pods = proposed(scale(0), ENV, scale(2))
    pods.shutdown = timedelta(seconds=90)
    assert await executed(harness) == "True/Done"
    assert after(90) < started(harness, 1) < after(100)


@pytest.mark.parametrize(("then", "verified"), [((), None), ((ENV,), "False/Timeout")])
@in_virtual_time
async def test_pods_that_outlast_the_timeout_fail_a_request_only_if_a_step_follows(then, verified):
    harness, pods = proposed(scale(0), *then)
    pods.shutdown = timedelta(hours=1)
    assert await executed(harness) == verified
    assert "2 surplus replicas are pending termination" in harness.details


@pytest.mark.usefixtures("form")
@in_virtual_time
async def test_a_ready_pod_is_deleted_only_after_the_previous_one_has_a_ready_replacement():
    harness = ReconcilerHarness(clock=LoopClock(), action="kubectl delete pod web-0 web-1 web-2")
    pods = PodController(harness, count=3)
    pods.fault_of = lambda name, _: "unready" if name == "web-4" else None
    assert await executed(harness) == "False/Timeout"
    assert [pod.name for pod in pods.running] == ["web-2", "web-3", "web-4"]
    assert harness.request.progress.failure.step == 1


@in_virtual_time
async def test_pods_that_are_not_ready_are_deleted_without_waiting():
    harness, pods = proposed("delete pod web-0", "delete pod web-1")
    pods.fault_of = lambda *_: "crashes"
    await asyncio.sleep(2)
    assert await executed(harness) == "False/Degraded"  # Their replacements crash too.
    assert started(harness, 1) == started(harness, 0)


@in_virtual_time
async def test_a_repair_in_two_parts_is_verified_after_the_second():
    harness, pods = proposed(ENV, OTHER, IMAGE)

    def fault_of(_name, container):
        return (
            None
            if (container["image"], container["env"][0]["value"]) == ("web:2", "new")
            else "crashes"
        )

    pods.fault_of = fault_of
    await asyncio.sleep(2)
    await harness.reconcile()
    assert any("verified together" in warning for warning in view_of(harness.request).warnings)
    assert await executed(harness) == "True/Done"
    plan = harness.request.status.plan
    assert [step.verified_after for step in plan.steps] == [2, None, None]
    assert "verified together after step 3" in plan.warnings[0]
    assert not view_of(harness.request).warnings, "the workload is available now"


@in_virtual_time
async def test_a_broken_workload_is_still_stopped_before_the_next_step():
    harness, pods = proposed(scale(0), ENV, scale(2))
    pods.fault_of = lambda name, _: "crashes" if name in ("web-0", "web-1") else None
    pods.shutdown = timedelta(seconds=90)
    await asyncio.sleep(2)
    assert await executed(harness) == "True/Done"
    assert started(harness, 1) > after(90)


@in_virtual_time
async def test_a_template_that_no_pod_runs_is_not_verified():
    harness, _ = proposed(IMAGE, count=0, rollback_on_failure=True)
    assert (await executed(harness), harness.phase) == (None, "Succeeded")
    assert harness.result.caveats == ("No pod of web is known to run the change yet.",)


@pytest.mark.parametrize(
    ("value", "verified", "says"),
    [("old", "False/Degraded", "was changed back"), ("third", None, "was changed again")],
)
@without_safeguards
@in_virtual_time
async def test_an_earlier_step_is_looked_at_again_after_the_last_one(value, verified, says):
    harness, pods = proposed("label deployment/other tier=new --overwrite", ENV)
    other = harness.cluster.put(workload(name="other", uid="other"))
    harness.cluster.change(other, lambda live: live["metadata"].update(labels={"tier": "old"}))
    harness.later(2, lambda live: live["metadata"].update(labels={"tier": value}), other)
    assert await executed(harness) == verified
    assert says in result_text(harness.request)
    assert pods.container["env"][0]["value"] == "new"


@in_virtual_time
async def test_the_value_from_before_the_first_step_is_the_old_one():
    harness, pods = proposed(scale(0), scale(3), rollback_on_failure=True)
    later(60, pods.write, "argocd-controller", lambda live: live["spec"].update(replicas=2))
    assert await executed(harness) == "False/Degraded"
    assert "spec.replicas was changed back" in harness.message


@pytest.mark.parametrize(("replicas", "phase", "left"), [(3, "Succeeded", 3), (1, "Failed", 2)])
@in_virtual_time
async def test_a_fault_of_an_old_pod_rolls_back_only_if_pods_are_lost(replicas, phase, left):
    harness, pods = proposed(scale(replicas), rollback_on_failure=True)
    pods.fault_of = from_then_on(harness, 60, "crashes", lambda name: name == "web-0")
    assert await executed(harness) != "True/Done"
    assert (harness.phase, harness.replicas) == (phase, left)


@pytest.mark.parametrize(("recovers", "verified"), [(True, "True/Done"), (False, "False/Degraded")])
@in_virtual_time
async def test_a_pod_that_stops_being_ready_at_the_end_gets_time_to_recover(recovers, verified):
    harness, pods = proposed(ENV, rollback_on_failure=True)
    pods.fault_of = from_then_on(harness, 120, "unready", lambda name: name == "web-2")

    def recover():
        pods.fault_of = lambda *_: None
        pods.running[0].fault = pods.running[0].faulty_since = None

    later(135 if recovers else 999, recover)
    assert await executed(harness) == verified


@in_virtual_time
async def test_a_target_that_cannot_be_read_does_not_hide_harm_to_another():
    harness, pods = proposed(OTHER, ENV, rollback_on_failure=True)
    pods.fault_of = from_then_on(harness, 60, "crashes", lambda name: name == "web-2")
    later(20, harness.cluster.faults["get"].append, forbidden())
    assert await executed(harness) == "False/Degraded"
    assert harness.request.rollback_outcome == RollbackOutcome.COMPLETE


@in_virtual_time
async def test_a_required_rollback_implies_verification():
    harness, pods = proposed(IMAGE, verify={"enabled": False})
    harness.policies.circumstances = under(policy(rollbackOnFailure=True, observeFor="0s"))
    pods.fault_of = lambda _, container: "unready" if container["image"] == "web:2" else None
    assert await executed(harness) == "False/Timeout"
    assert pods.container["image"] == "web:1"


@pytest.mark.parametrize(("limit", "warns"), [("5m", True), ("10m", False)])
@in_virtual_time
async def test_the_plan_shows_the_timeout_and_warns_if_the_rollout_needs_longer(limit, warns):
    harness, _ = proposed(IMAGE, count=8, verify={"timeout": limit})
    slow = {"minReadySeconds": 400, "strategy": {"rollingUpdate": {"maxSurge": 1}}}
    harness.cluster.change(harness.path, lambda live: live["spec"].update(slow))
    await harness.reconcile()
    view = view_of(harness.request)
    assert view.sections[-1].lines == (
        f"A step fails if it neither completes nor advances for {limit}.",
    )
    assert any("takes at least 6m40s" in text for text in view.warnings) == warns


@in_virtual_time
async def test_a_later_step_can_restore_a_field_that_its_plan_spells_differently():
    patch = """patch deployment/other -p '{"metadata": {"labels": {"tier": null}}}'"""
    harness, _ = proposed(OTHER, patch)
    assert await executed(harness) == "True/Done"


@pytest.mark.parametrize("action", [scale(4), """patch deploy/web -p '{"spec":{"replicas":4}}'"""])
@pytest.mark.parametrize(("replicas", "phase"), [(4, "Succeeded"), (5, "Failed")])
@in_virtual_time
async def test_a_later_step_whose_value_is_already_there_succeeds(action, replicas, phase):
    """An autoscaler can do that, after an earlier step has raised its minimum."""
    harness, pods = proposed(ENV, action)
    later(1.5, pods.write, "autoscaler", lambda live: live["spec"].update(replicas=replicas))
    await executed(harness)
    assert (harness.phase, harness.replicas) == (phase, replicas)
    assert not harness.request.steps[1].applied


@pytest.mark.parametrize(
    ("then", "says"),
    [((), "Its pods read the change only after a restart."), ((IMAGE,), "web is healthy.")],
)
@in_virtual_time
async def test_pods_that_have_not_read_a_changed_config_map_are_not_evidence(then, says):
    patch = """patch configmap/settings -p '{"data": {"new": "1"}}'"""
    harness, _ = proposed(patch, *then, rollback_on_failure=True)
    harness.cluster.put(config_map("settings"))
    for path, live in harness.cluster.objects.items():
        if path.plural == "pods":
            live["spec"]["containers"][0]["envFrom"] = [{"configMapRef": {"name": "settings"}}]
    await executed(harness)
    assert says in harness.message
    assert harness.counts()[-1] == "2/2"


@in_virtual_time
async def test_a_change_by_an_interrupted_attempt_is_not_a_later_release():
    harness, pods = proposed(scale(3), ENV, rollback_on_failure=True)
    await harness.approve()
    await harness.crash_before_the_outcome()
    pods.fault_of = lambda *_: "crashes"
    await asyncio.sleep(2)
    await harness.reconcile()
    assert pods.container["env"][0]["value"] == "old", harness.message


@in_virtual_time
async def test_a_step_does_not_wait_for_a_pod_that_an_autoscaler_adds():
    harness, pods = proposed(ENV, rollback_on_failure=True)

    def add_a_pod():
        pods.next_start = timedelta(hours=1)
        pods.write("autoscaler", lambda live: live["spec"].update(replicas=3), subresource="scale")

    later(2.5, add_a_pod)
    later(6, lambda: [pods.delete(pod) for pod in pods.running if pod.name in ("web-0", "web-1")])
    assert (await executed(harness), harness.phase) == (None, "Succeeded")  # One pod is missing.
    assert harness.clock.now() < after(130)


@in_virtual_time
async def test_a_rollout_that_a_later_release_breaks_is_not_rolled_back():
    harness, pods = proposed(ENV, rollback_on_failure=True)
    pods.fault_of = lambda _, container: "crashes" if container["image"] == "web:9" else None

    def release(live):
        live["spec"]["template"]["spec"]["containers"][0]["image"] = "web:9"

    later(2.5, pods.write, "helm", release)
    assert await executed(harness) == "False/Superseded"
    assert pods.container["env"][0]["value"] == "new"


@in_virtual_time
async def test_a_pod_that_is_being_evicted_is_not_evidence():
    harness, pods = proposed(ENV, rollback_on_failure=True)

    def disrupt():
        pod = next(live for path, live in harness.cluster.objects.items() if path.name == "web-2")
        metadata = pod["metadata"] | {"name": "evicted", "uid": "evicted"}
        conditions = [{"type": "Ready", "status": "False"}]
        conditions.append({"type": "DisruptionTarget", "status": "True"})
        harness.cluster.put({**pod, "metadata": metadata, "status": {"conditions": conditions}})

    later(60, disrupt)
    assert await executed(harness) == "True/Done"
    assert pods.container["env"][0]["value"] == "new"


@without_safeguards
@in_virtual_time
async def test_a_crash_loop_after_an_earlier_step_fails_a_request_without_an_observation():
    harness, pods = proposed(ENV, "scale deployment/other --replicas=4")
    pods.fault_of = from_then_on(harness, 20, "crashes")
    harness.later(90, roll_out, replace(harness.path, name="other"))
    assert await executed(harness) == "False/Degraded"
    assert harness.request.progress.failure.step == 1
    assert harness.clock.now() < after(50)
